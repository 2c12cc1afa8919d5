//! Finds duplicate keys in the cleaned part of a log, for the property `clean-keys-unique` (S13).

use fencepost_reference::storage::digest;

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
    /// Adds a committed record, and returns the newest other offset of its key. Records may come in any order, because
    /// those of a transaction count only when its marker is read.
    pub fn take(&mut self, key: &[u8], offset: i64) -> Option<i64> {
        self.insert(digest::of_key(key), offset)
    }

    /// Like [`Self::take`], for a key that is already hashed.
    pub(super) fn insert(&mut self, hash: u128, offset: i64) -> Option<i64> {
        let (bucket, hash) = split(hash);
        self.buckets.resize_with(1 << u16::BITS, Vec::new);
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
        if let Some(bucket) = self.buckets.get_mut(bucket)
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

/// Formats a key for a report: escaped, and shortened to 40 characters.
#[must_use]
pub fn shown(key: &[u8]) -> String {
    const SHOWN: usize = 40;
    let text: String = String::from_utf8_lossy(key).chars().take(SHOWN).flat_map(char::escape_default).collect();
    if key.len() > SHOWN { format!("`{text}...` ({} B)", key.len()) } else { format!("`{text}`") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_duplicate_key_returns_its_newest_other_offset() {
        let mut keys = Keys::default();
        assert_eq!(keys.take(b"k", 3), None);
        assert_eq!(keys.take(b"l", 1), None);
        assert_eq!(keys.take(b"k", 5), Some(3));
        assert_eq!(keys.take(b"k", 4), Some(5));
        assert_eq!(keys.count(), 2);
    }
}
