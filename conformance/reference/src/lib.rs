//! The reference implementation on which the traces are replayed: a group coordinator, a partition's log, its replicas
//! and a consumer. Each is written from its protocol page in `docs/`, and shares no logic with the models in
//! `fencepost-model`.
//!
//! | Module | Protocol |
//! | --- | --- |
//! | [`coordinator`] | Offset commit fencing: which commits are accepted while partitions move between consumers |
//! | [`storage`] | Log compaction: which records the cleaner may remove, and when |
//! | [`replica`] | Replication: leader epochs, truncation, the high watermark and the ISR |
//! | [`client`] | The consumer: detecting that consumed records were truncated (KIP-320) |
//!
//! The crate has no clock, randomness or threads. The caller supplies ids and the current time.

pub mod client;
pub mod coordinator;
pub mod replica;
pub mod storage;
