//! The set of visited states, in shards that threads own and that grow one at a time.
//!
//! A lookup is one cache miss, and the search waits for little else. A plain array lets it load the slots of many keys
//! together, which a general hash table does not offer.

use foldhash::HashSet;

use super::space::Key;

pub(super) const SHARDS: usize = 64;

/// A key after a one-to-one mix, so that its lower half also serves as its hash.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) struct Mixed {
    low: u64,
    high: u64,
}

#[expect(clippy::cast_possible_truncation, reason = "the casts select bits")]
impl Mixed {
    #[inline]
    pub(super) fn of(key: Key) -> Self {
        const ODD: u64 = 0x9e37_79b9_7f4a_7c15;
        let low = (key as u64).wrapping_mul(ODD);
        let low = (low ^ low >> 32).wrapping_mul(ODD);
        Self { low: low ^ low >> 32, high: (key >> 64) as u64 }
    }

    #[inline]
    pub(super) fn shard(self) -> usize {
        self.low as usize % SHARDS
    }
}

pub(super) struct Shard {
    /// Open addressing with linear probing. Zero is an empty slot.
    slots: Vec<u64>,
    used: usize,
    /// The keys that do not fit a slot: zero, and those of more than 64 bits.
    others: HashSet<Mixed>,
}

impl Shard {
    pub(super) fn new() -> Self {
        Self { slots: vec![0; 64], used: 0, others: HashSet::default() }
    }

    /// Keeps the keys nearly sorted, so that growing reads and writes sequentially.
    #[inline]
    fn home(&self, key: u64) -> usize {
        ((u128::from(key) * self.slots.len() as u128) >> 64) as usize
    }

    /// Reads the first slot that [`Self::insert`] will read.
    #[inline]
    pub(super) fn load(&self, key: Mixed) -> u64 {
        self.slots[self.home(key.low)]
    }

    /// Returns true if the key is new.
    #[inline]
    pub(super) fn insert(&mut self, key: Mixed) -> bool {
        if key.high != 0 || key.low == 0 {
            return self.others.insert(key);
        }
        let new = std::mem::replace(self.slot(key.low), key.low) == 0;
        self.used += usize::from(new);
        if self.used * 4 > self.slots.len() * 3 {
            self.grow();
        }
        new
    }

    #[inline]
    fn slot(&mut self, key: u64) -> &mut u64 {
        let mut at = self.home(key);
        while self.slots[at] != 0 && self.slots[at] != key {
            at = (at + 1) & (self.slots.len() - 1);
        }
        &mut self.slots[at]
    }

    #[cold]
    fn grow(&mut self) {
        let larger = vec![0; self.slots.len() * 2];
        for key in std::mem::replace(&mut self.slots, larger).into_iter().filter(|key| *key != 0) {
            *self.slot(key) = key;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_key_is_new_exactly_once_whatever_its_width() {
        let keys = || (0..5000_u128).chain((1..5000).flat_map(|number| [number << 50, number << 70 | 1]));
        let mut shard = Shard::new();
        assert!(keys().all(|key| shard.insert(Mixed::of(key))));
        assert!(keys().all(|key| !shard.insert(Mixed::of(key))));
    }
}
