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

/// Maps a hash to one of `places`. It keeps the order, so a table that grows is read and written sequentially.
#[inline]
#[expect(clippy::cast_possible_truncation, reason = "the result is below `places`")]
pub(super) fn home(hash: u64, places: usize) -> usize {
    ((u128::from(hash) * places as u128) >> 64) as usize
}

/// One cache line: up to seven keys, then zeros.
#[derive(Clone, Copy, Default)]
#[repr(align(64))]
struct Bucket {
    keys: [u64; 7],
    used: usize,
}

pub(super) struct Shard {
    /// A full bucket overflows into its neighbour, which the processor loads with it.
    buckets: Vec<Bucket>,
    used: usize,
    /// The keys that do not fit a bucket: zero, and those of more than 64 bits.
    others: HashSet<Mixed>,
}

impl Shard {
    pub(super) fn new() -> Self {
        Self { buckets: vec![Bucket::default(); 8], used: 0, others: HashSet::default() }
    }

    /// Reads the bucket that [`Self::insert`] will read.
    #[inline]
    pub(super) fn load(&self, key: Mixed) -> usize {
        self.buckets[home(key.low, self.buckets.len())].used
    }

    /// Returns true if the key is new.
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "the body of the search's hottest loop")]
    pub(super) fn insert(&mut self, key: Mixed) -> bool {
        if key.high != 0 || key.low == 0 {
            return self.insert_other(key);
        }
        let new = place(&mut self.buckets, key.low);
        self.used += usize::from(new);
        if self.used > self.buckets.len() * 5 {
            self.grow();
        }
        new
    }

    #[inline(never)]
    fn insert_other(&mut self, key: Mixed) -> bool {
        self.others.insert(key)
    }

    #[cold]
    fn grow(&mut self) {
        let mut larger = vec![Bucket::default(); self.buckets.len() * 2];
        for bucket in &self.buckets {
            for key in &bucket.keys[..bucket.used] {
                place(&mut larger, *key);
            }
        }
        self.buckets = larger;
    }
}

/// Whether a key is new cannot be predicted, so the usual path does not branch on it.
#[inline]
fn place(buckets: &mut [Bucket], key: u64) -> bool {
    let (home, mut tries) = (home(key, buckets.len()), 0);
    loop {
        let bucket = &mut buckets[home ^ tries];
        let new = bucket.keys.iter().map(|other| other ^ key).fold(u64::MAX, u64::min) != 0;
        if let Some(free) = bucket.keys.get_mut(bucket.used) {
            *free = key * u64::from(new);
            bucket.used += usize::from(new);
            return new;
        }
        if !new {
            return false;
        }
        tries += 1;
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
