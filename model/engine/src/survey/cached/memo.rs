//! A cache that answers many lookups at once, so that the processor can wait for their memory together.

use super::NONE;
use crate::survey::space::narrow;
use crate::survey::visited::home;

/// A cache's entries may always use this many bytes. Beyond that, they may use one byte per lookup that the cache has
/// served.
const FREE_BYTES: usize = 12 << 20;
const SLOTS_PER_ENTRY: usize = 3;

/// Maps `N` numbers of interned values to a result. Keys are compared in full.
pub(super) struct Memo<const N: usize, V> {
    /// Positions in `entries`, with linear probing. An empty slot holds 0.
    slots: Vec<u32>,
    /// The cached keys and results, oldest first, so that those needed at one search depth are close in memory. The
    /// first is a placeholder.
    entries: Vec<([u32; N], V)>,
    lookups: usize,
    /// The keys of the next [`Self::resolve`]. The result for a key that starts with [`NONE`] is never stored.
    pub(super) keys: Vec<[u32; N]>,
    candidates: Vec<u32>,
    values: Vec<V>,
}

#[inline]
fn hash<const N: usize>(key: &[u32; N]) -> u64 {
    key.chunks(2).fold(0, |hash: u64, pair| {
        let word = u64::from(pair[0]) | u64::from(pair.get(1).copied().unwrap_or(0)) << 32;
        (hash.rotate_left(26) ^ word).wrapping_mul(0x9e37_79b9_7f4a_7c15)
    })
}

impl<const N: usize, V: Copy + Default> Default for Memo<N, V> {
    fn default() -> Self {
        let entries = vec![([NONE; N], V::default())];
        Self { slots: vec![0; 256], entries, lookups: 0, keys: Vec::new(), candidates: Vec::new(), values: Vec::new() }
    }
}

impl<const N: usize, V: Copy + Default> Memo<N, V> {
    /// Returns the result of each of [`Self::keys`], and clears them. `compute` receives a key's position.
    pub(super) fn resolve(&mut self, compute: &mut dyn FnMut(usize, [u32; N]) -> V) -> &mut [V] {
        self.lookups += self.keys.len();
        self.make_room();
        let (slots, entries) = (self.slots.as_slice(), self.entries.as_slice());
        self.candidates.clear();
        self.candidates.extend(self.keys.iter().map(|key| slots[home(hash(key), slots.len())]));
        // Without branching, assume that each key is in the first slot that it hashes to. Reuse `candidates` to list
        // the keys for which that was wrong.
        let (candidates, mut wrong) = (self.candidates.as_mut_slice(), 0);
        self.values.clear();
        self.values.extend(self.keys.iter().zip(0_u32..).map(|(key, position)| {
            let (found, value) = &entries[candidates[position as usize] as usize];
            candidates[wrong] = position;
            wrong += usize::from(found != key);
            *value
        }));
        for at in 0..wrong {
            let position = self.candidates[at] as usize;
            let key = self.keys[position];
            self.values[position] = self.find_or_insert(key, || compute(position, key));
        }
        self.keys.clear();
        &mut self.values
    }

    /// Like [`Self::resolve`], for one key.
    pub(super) fn get(&mut self, key: [u32; N], compute: impl FnOnce() -> V) -> V {
        self.lookups += 1;
        self.make_room();
        self.find_or_insert(key, compute)
    }

    fn find_or_insert(&mut self, key: [u32; N], compute: impl FnOnce() -> V) -> V {
        if key[0] == NONE {
            return compute();
        }
        let home = home(hash(&key), self.slots.len());
        let mut at = home;
        while self.slots[at] != 0 && self.entries[self.slots[at] as usize].0 != key {
            at = (at + 1) & (self.slots.len() - 1);
        }
        if self.slots[at] == 0 {
            self.slots[at] = narrow(self.entries.len());
            self.entries.push((key, compute()));
        }
        // Move this entry to the first slot that its key probes, because it is likely to be needed again.
        self.slots.swap(at, home);
        self.entries[self.slots[home] as usize].1
    }

    /// Grows the table, or else drops its older half. The search seldom needs entries from earlier depths again.
    fn make_room(&mut self) {
        while (self.entries.len() + self.keys.len()) * SLOTS_PER_ENTRY > self.slots.len() {
            if 2 * size_of_val(self.entries.as_slice()) > FREE_BYTES + self.lookups {
                self.entries.drain(1..self.entries.len() / 2);
                self.slots.fill(0);
            } else {
                self.slots = vec![0; 2 * self.slots.len()];
                self.entries.reserve_exact(self.slots.len() / SLOTS_PER_ENTRY - self.entries.len());
            }
            for (position, (key, _)) in self.entries.iter().enumerate().skip(1).rev() {
                let mut at = home(hash(key), self.slots.len());
                while self.slots[at] != 0 {
                    at = (at + 1) & (self.slots.len() - 1);
                }
                self.slots[at] = narrow(position);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_result_is_computed_once_unless_its_key_is_marked() {
        let mut memo = Memo::default();
        memo.keys.extend([[1, 2], [NONE, 2], [1, 2], [NONE, 2], [2, 1]]);
        assert_eq!(memo.resolve(&mut |position, _| position), [0, 1, 0, 3, 4]);
    }

    #[test]
    fn a_full_cache_drops_old_entries_and_still_answers_correctly() {
        let mut memo = Memo::default();
        for number in 0..100_000 {
            memo.keys.extend([[number], [number / 2]]);
            assert_eq!(memo.resolve(&mut |_, [key]| [key; 32]), [[number; 32], [number / 2; 32]]);
        }
        assert!(memo.entries.len() < 100_000);
    }
}
