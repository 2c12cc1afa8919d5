//! The fingerprints of the explicit search. They never leave the process.

use std::hash::{Hash, Hasher};

use twox_hash::XxHash3_64;

/// Mixes each field by itself, which suits a state of a few words.
#[inline]
pub(super) fn by_field(state: &impl Hash) -> u64 {
    crate::world::STATE_HASHER.hash_one(state)
}

const ROOM: usize = 512;

/// Most fields of a state are single bytes. Collecting them first is several times faster than mixing each.
pub struct Collector {
    /// The hash of the wider fields.
    words: u64,
    /// Beyond `ROOM`, the bytes overwrite each other, and the result is useless.
    length: usize,
    bytes: [u8; ROOM],
}

impl Collector {
    #[inline]
    pub(crate) fn new() -> Self {
        Self { words: 0, length: 0, bytes: [0; ROOM] }
    }

    /// Returns a 64-bit hash of a state.
    #[inline]
    pub fn hash_of(&mut self, state: &impl Hash) -> u64 {
        (self.words, self.length) = (0x243f_6a88_85a3_08d3, 0);
        state.hash(self);
        if self.length <= ROOM { self.finish() } else { by_field(state) }
    }
}

#[expect(clippy::cast_possible_truncation, reason = "the casts select bits")]
#[expect(clippy::inline_always, reason = "each is called for every field of every state")]
impl Hasher for Collector {
    #[inline(always)]
    fn write(&mut self, bytes: &[u8]) {
        if let Some(room) = self.bytes.get_mut(self.length..self.length + bytes.len()) {
            room.copy_from_slice(bytes);
        }
        self.length += bytes.len();
        self.write_usize(bytes.len());
    }

    #[inline(always)]
    fn write_u8(&mut self, byte: u8) {
        self.bytes[self.length % ROOM] = byte;
        self.length += 1;
    }

    #[inline(always)]
    fn write_u16(&mut self, word: u16) {
        self.write_u8(word as u8);
        self.write_u8((word >> 8) as u8);
    }

    #[inline(always)]
    fn write_u32(&mut self, word: u32) {
        self.write_u64(word.into());
    }

    #[inline(always)]
    fn write_u64(&mut self, word: u64) {
        let product = u128::from(self.words ^ word) * 0x5851_f42d_4c95_7f2d;
        // The length records the word's place among the bytes.
        self.words = (product as u64 ^ (product >> 64) as u64)
            .wrapping_add((self.length as u64).wrapping_mul(0x9e37_79b9_7f4a_7c15));
    }

    /// Lengths and discriminants are nearly always small.
    #[inline(always)]
    fn write_usize(&mut self, number: usize) {
        match u8::try_from(number) {
            Ok(byte) => self.write_u8(byte),
            Err(_) => self.write_u64(number as u64),
        }
    }

    #[inline]
    fn finish(&self) -> u64 {
        if self.length == 0 { self.words } else { self.words ^ XxHash3_64::oneshot(&self.bytes[..self.length]) }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::HashSet;

    use super::*;

    #[test]
    fn every_field_counts_in_a_state_of_any_size() {
        for length in [1, 100, ROOM / 2, ROOM, 2 * ROOM] {
            let mut hashes = HashSet::new();
            for (at, value) in (0..length).flat_map(|at| [(1_u8, 0_usize), (0, 1), (0, 256)].map(|value| (at, value))) {
                let mut state = vec![(0, 0); length];
                state[at] = value;
                assert!(hashes.insert(Collector::new().hash_of(&state)), "{value:?} at {at} of {length}");
            }
        }
    }
}
