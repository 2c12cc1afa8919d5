//! What makes the searches faster without changing their results: hashes, caches and forgetting.

pub(in crate::harness::fencing) mod forget;
pub(in crate::harness::fencing) mod hashing;
pub(in crate::harness::fencing) mod reads;
