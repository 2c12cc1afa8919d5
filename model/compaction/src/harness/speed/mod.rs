//! What makes the searches faster without changing their results: hashes, caches and forgetting.

pub(in crate::harness::compaction) mod encoding;
pub(in crate::harness::compaction) mod forget;
pub(in crate::harness::compaction) mod hashing;
pub(in crate::harness::compaction) mod reads;
pub(in crate::harness::compaction) mod repeats;
