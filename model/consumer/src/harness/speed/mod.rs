//! What makes the searches faster without changing their results: hashes, caches and forgetting.

mod forget;
pub(in crate::harness) mod hashing;
pub(in crate::harness) mod reads;
