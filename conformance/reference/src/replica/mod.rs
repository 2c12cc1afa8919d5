//! The replication of one partition, as specified in docs/protocols/replication.md. It implements each version of
//! Kafka's protocol, from truncation to the high watermark up to Kafka 4.4.0, and proposed fixes.
//!
//! ```text
//!  Input ──▶ Broker ──▶ Effects: messages, client responses, truncations below the high watermark
//!               │
//!               ├── decisions: pure functions
//!               └── Log, on files (crate::storage)
//! ```
//!
//! Each decision has its own module:
//!
//! | Section | Module |
//! | --- | --- |
//! | 1.3 the epoch cache | [`epoch_cache`] |
//! | 2.2 becoming a follower | [`fetcher`] |
//! | 2.4, 2.5 truncation | [`truncation`] |
//! | 2.7 offset out of range | [`out_of_range`] |
//! | 3.1 epoch check | [`epoch_check`] |
//! | 3.3 divergence | [`divergence`] |
//! | 3.5 `ListOffsets` | [`list_offsets`] |
//! | 4.1, 4.4 the leader's view of a follower | [`remote_replica`] |
//! | 4.3 high watermark | [`high_watermark`] |
//! | 4.5 ISR | [`isr`] |
//! | 4.6 produce | [`produce`] |
//! | 4.7 controller | [`election`], [`alter_partition`], [`controller`], `partition_change`, `administration` |
//!
//! [`broker`] owns the files, and starts and stops the process. `process` holds a running broker's state, and
//! `role_change`, `leading`, `serving`, `following` and `future` handle its inputs. [`effects`] defines those inputs
//! and the outputs. [`message`] and [`metadata`] define what brokers and the controller exchange.
//!
//! There is no clock, randomness or thread here. [`rules`] holds the differences between variants, and [`mutant`] lists
//! the mutants.

pub mod administration;
pub mod alter_partition;
pub mod broker;
pub mod controller;
mod disk;
pub mod divergence;
pub mod effects;
pub mod election;
pub mod epoch_check;
pub mod error;
pub mod fetcher;
mod following;
mod future;
pub mod gaps;
pub mod high_watermark;
pub(crate) mod invariants;
pub mod isr;
mod leading;
mod list_offsets;
pub mod message;
pub mod metadata;
pub mod mutant;
pub mod names;
pub mod observe;
pub mod out_of_range;
mod partition_change;
mod process;
pub mod produce;
pub mod records;
pub mod remote_replica;
mod role_change;
pub mod rules;
mod serving;
pub mod tiering;
pub mod truncation;

pub use crate::storage::epoch_cache;
pub use disk::EpochFileFault;
