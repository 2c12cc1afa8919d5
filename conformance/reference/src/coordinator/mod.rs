//! A group coordinator for consumer groups (KIP-848), as specified in docs/protocols/fencing.md. It implements the
//! rules of Kafka 4.4.0, those of earlier releases, and proposed fixes.
//!
//! ```text
//!              Request ──▶ Coordinator ──▶ Output: a response or an error, and the written records
//!                              │  ▲
//!       pure decisions create  │  │ replaying the records is the only way to change the state
//!                     records  ▼  │
//!                             Log (records in Kafka's format, and a high watermark)
//! ```
//!
//! Each section of docs/protocols/fencing.md has its own modules:
//!
//! | Section | Module |
//! | --- | --- |
//! | 1, 4.2 state and replay | `group`, `partition_epochs`, `state`, `replay`, `invariants` |
//! | 2.1 validation | `validation` |
//! | 2.2, 2.4 heartbeat | `heartbeat`, `membership`, `target` |
//! | 2.3 epoch check | [`epoch_check`] |
//! | 2.5 reconciliation | [`reconciliation`] |
//! | 2.6, 2.8 leave and removal | `leave` |
//! | 2.7 static members | `static_member` |
//! | 2.9 timers | [`timers`], `expiry` |
//! | 2.10 assignors | [`assignor`] |
//! | 2.11 classic members | `classic`, `upgrade` |
//! | 3.2, 3.4, 3.6 offsets | `offset_commit`, `offset_fetch`, `offsets`, `verification` |
//! | 3.3 commit check | [`commit_check`] |
//! | 4.1 records | [`records`] |
//! | 4.3 durability and failover | [`log`], `durability` |
//! | 6 classic groups | `classic_group` |
//!
//! The coordinator has no clock, randomness or threads. The caller supplies ids and the current time. [`Rules`] holds
//! the differences between releases, and a [`Mutant`] plants a bug.

pub(crate) mod assignor;
mod classic;
pub mod classic_group;
pub mod commit_check;
mod config;
pub mod describe;
mod draft;
mod durability;
mod encoded_log;
pub mod epoch_check;
mod error;
mod expiry;
mod group;
mod heartbeat;
pub(crate) mod invariants;
mod leave;
pub mod log;
mod machine;
mod membership;
mod mutant;
mod names;
mod offset_commit;
mod offset_fetch;
mod offsets;
mod partition_epochs;
pub mod reconciliation;
pub mod records;
mod replay;
mod replay_error;
pub mod request;
mod rules;
mod state;
mod static_member;
mod target;
pub mod timers;
mod topics;
mod upgrade;
mod validation;
mod verification;

pub use config::{Config, Replication, ScriptedTarget};
pub use durability::LoadError;
pub use encoded_log::StoredRecord;
pub use error::ErrorCode;
pub use machine::{Activity, Coordinator, Output, Reply, Survives, Ticket, UnknownTopic};
pub use mutant::Mutant;
pub use names::{Epoch, GroupId, InstanceId, MemberId, ProducerEpoch, ProducerId, TopicName, TopicPartition};
pub use replay_error::ReplayError;
pub use request::{Answer, Request, Response};
pub use rules::{
    CommitCheck, EmptyGroup, EpochZero, FullGroup, InstanceMapping, OwnPending, PreferredAssignor, ReplayChecks, Rules,
    StripPreviousEpoch, TxnErrors, UnrevokedExit, UnsubscribedTopics,
};
pub use topics::Topics;
pub use upgrade::{ClassicGroup, ClassicGroupMember};
