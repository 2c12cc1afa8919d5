//! What makes the searches faster without changing their results: hashes, caches and forgetting.

pub(in crate::harness::replication) mod forget;
pub(in crate::harness::replication) mod hashing;
pub(in crate::harness::replication) mod reads;
