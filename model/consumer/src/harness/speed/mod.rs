//! What makes the searches faster without changing their results: hashes, caches and forgetting.

pub(in crate::harness::consumer) mod hashing;
pub(in crate::harness::consumer) mod reads;
