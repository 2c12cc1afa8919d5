//! Whether the clean part of a log has each key once (S13).

use twox_hash::XxHash3_128;

/// The keys of committed records below the first dirty offset.
///
/// A key is stored as 80 bits of its hash: 16 choose a sorted bucket, and 64 are kept in it. That takes about 20 bytes per
/// key, where a hash table would take up to three times as much while it grows.
#[derive(Debug, Default)]
pub struct Keys {
    /// Each hash with its newest offset.
    buckets: Vec<Vec<(u64, i64)>>,
}

impl Keys {
    /// Adds a committed record, and returns the newest other offset of its key. Records may come in any order, because
    /// those of a transaction count only when its marker is read.
    pub fn take(&mut self, key: &[u8], offset: i64) -> Option<i64> {
        let [first, second, _, _, _, _, _, _, hash @ ..] = XxHash3_128::oneshot(key).to_le_bytes();
        let hash = u64::from_le_bytes(hash);
        self.buckets.resize_with(1 << u16::BITS, Vec::new);
        let bucket = &mut self.buckets[usize::from(u16::from_le_bytes([first, second]))];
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
                None
            }
        }
    }

    /// How many keys there are.
    #[must_use]
    pub fn count(&self) -> usize {
        self.buckets.iter().map(Vec::len).sum()
    }
}

/// A key as a report can show it.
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
    fn a_second_record_of_a_key_is_told_with_the_first() {
        let mut keys = Keys::default();
        assert_eq!(keys.take(b"k", 3), None);
        assert_eq!(keys.take(b"l", 1), None);
        assert_eq!(keys.take(b"k", 5), Some(3));
        assert_eq!(keys.take(b"k", 4), Some(5));
        assert_eq!(keys.count(), 2);
    }
}
