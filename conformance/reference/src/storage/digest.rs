//! Hashes of keys and records for `verify-log`. They are in this crate because the replayer is built without optimisation.

use std::hash::{DefaultHasher, Hash, Hasher};

use twox_hash::XxHash3_128;

use super::record_view::RecordView;

/// Hashes a record's key.
#[must_use]
#[inline(never)]
pub fn of_key(key: &[u8]) -> u128 {
    XxHash3_128::oneshot(key)
}

/// Hashes the fields of a record that neither replication nor the cleaner changes.
#[must_use]
pub fn of_record(record: &RecordView<'_>, producer_id: i64) -> u64 {
    let mut hasher = DefaultHasher::new();
    (record.key, record.value, record.timestamp.0, producer_id).hash(&mut hasher);
    record.headers.iter().for_each(|header| (&header.key, &header.value).hash(&mut hasher));
    hasher.finish()
}
