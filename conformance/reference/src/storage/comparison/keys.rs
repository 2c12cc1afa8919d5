//! The keys of a log's records, by their hashes.

use twox_hash::XxHash3_128;

/// A set of record keys, each with its newest offset.
///
/// A key is stored as 80 bits of its hash: 16 choose a sorted bucket, and 64 are kept in it. That takes about 20 bytes per
/// key, where a hash table would take up to three times as much while it grows.
#[derive(Debug, Default)]
pub struct Keys {
    /// Each hash with its newest offset.
    buckets: Vec<Vec<(u64, i64)>>,
    count: usize,
}

impl Keys {
    /// Adds a record, and returns the newest other offset of its key.
    #[inline(never)]
    pub fn take(&mut self, key: &[u8], offset: i64) -> Option<i64> {
        self.insert(hash(key), offset)
    }

    /// Like [`Self::take`], for a key that is already hashed.
    pub(super) fn insert(&mut self, hash: u128, offset: i64) -> Option<i64> {
        let (bucket, hash) = split(hash);
        if self.buckets.is_empty() {
            self.buckets.resize_with(1 << u16::BITS, Vec::new);
        }
        let bucket = &mut self.buckets[bucket];
        match bucket.binary_search_by_key(&hash, |(hash, _)| *hash) {
            Ok(index) => {
                let (_, newest) = &mut bucket[index];
                Some(std::mem::replace(newest, offset.max(*newest)))
            }
            Err(index) => {
                if bucket.len() == bucket.capacity() {
                    bucket.reserve_exact(bucket.len() / 8 + 4);
                }
                bucket.insert(index, (hash, offset));
                self.count += 1;
                None
            }
        }
    }

    pub(super) fn get(&self, hash: u128) -> Option<i64> {
        let (bucket, hash) = split(hash);
        let bucket = self.buckets.get(bucket)?;
        Some(bucket[bucket.binary_search_by_key(&hash, |(hash, _)| *hash).ok()?].1)
    }

    pub(super) fn remove(&mut self, hash: u128) {
        let (bucket, hash) = split(hash);
        if self.count > 0
            && let Some(bucket) = self.buckets.get_mut(bucket)
            && let Ok(index) = bucket.binary_search_by_key(&hash, |(hash, _)| *hash)
        {
            bucket.remove(index);
            self.count -= 1;
        }
    }

    pub(super) fn lowest_offset(&self) -> Option<i64> {
        self.buckets.iter().flatten().map(|(_, offset)| *offset).min()
    }

    /// The number of distinct keys.
    #[must_use]
    pub fn count(&self) -> usize {
        self.count
    }
}

/// Returns the number of a hash's bucket, and the bits that are stored there.
fn split(hash: u128) -> (usize, u64) {
    let [first, second, _, _, _, _, _, _, stored @ ..] = hash.to_le_bytes();
    (u16::from_le_bytes([first, second]).into(), u64::from_le_bytes(stored))
}

pub(super) fn hash(key: &[u8]) -> u128 {
    XxHash3_128::oneshot(key)
}
