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
//!
//! In this example, a follower asks where epoch 1 ends. The leader never had that epoch, so it responds with the end of
//! epoch 0 (KIP-279).
//!
//! ```
//! use fencepost_reference::storage::epoch_cache::{EpochCache, EpochEnd};
//! use fencepost_reference::storage::names::{LeaderEpoch, Offset};
//!
//! let mut leader = EpochCache::default();
//! leader.assign(LeaderEpoch(0), Offset(0)).expect("a valid entry");
//! leader.assign(LeaderEpoch(2), Offset(5)).expect("a valid entry");
//! let log_end = Offset(8);
//!
//! let response = leader.end_offset_for(LeaderEpoch(1), log_end);
//! assert_eq!(response, EpochEnd { epoch: LeaderEpoch(0), end_offset: Offset(5) });
//! ```

#![allow(rustdoc::private_intra_doc_links, reason = "these docs are for developers, who also read the private items")]

pub mod bugs;
pub mod client;
pub mod coordinator;
pub mod replica;
pub mod storage;
#[doc(hidden)]
pub mod testing;
