//! Action-by-action ports of the public TLA+ modules of Kafka replication. They test the checker against TLC, and
//! reproduce the known bugs of each version of the protocol.
//!
//! The modules come from <https://github.com/hachikuji/kafka-specification> at commit `d68782b` (Apache-2.0). They are
//! five versions of the protocol that extend one base module, and `AsyncIsr`. With equal constants, a port and TLC must
//! give the same number of distinct states, the same depth and the same verdicts.
//!
//! | Rust module | contents |
//! |---|---|
//! | [`base`] | `KafkaReplication`, with `FiniteReplicatedLog` and `IdSequence`: the shared actions |
//! | [`variants`] | `KafkaTruncateToHighWatermark`, `Kip101`, `Kip279`, `Kip320FirstTry` and `Kip320` |
//! | [`invariants`] | the base module's invariants, and corrected forms of those that cannot hold |
//! | [`async_isr`] | `AsyncIsr` |
//! | [`state`] | the variables, packed into bits |
//! | [`module`] | the adapter that runs a module under [`World`](fencepost_engine::world::World) |
//! | [`display`] | steps and states as text |
//! | `harness::tla` | the constants that `check` runs |
//!
//! # How states are counted
//!
//! The numbers of *distinct* states match TLC's directly. The numbers of *generated* states match under three rules,
//! which follow from how TLC evaluates `Next`:
//!
//! 1. Each true disjunct generates a successor, even within one action. `Kip279` has a separate disjunct for a follower
//!    with an empty log, which the general one also covers. `Kip320` removes an ISR member that is not following *or*
//!    is behind. If both disjuncts are true, TLC generates two successors, so the port has two steps.
//! 2. A step that leaves the state unchanged still generates a state. This happens when `AsyncIsr` repeats a request.
//! 3. TLC counts a successor that a `CONSTRAINT` then discards, and Stateright does not. Only `AsyncIsr` has a
//!    constraint, and [`async_isr::AsyncIsr::discarded`] counts the difference.
//!
//! TLC measures a counterexample in states, including the initial one. The matrix uses steps, so its lengths are one
//! less.
//!
//! # Differences from the modules
//!
//! - The original `TypeOk` cannot be evaluated once a record exists, because it compares a record with the integer
//!   `Nil`. Here `Nil` is an `Option`, so [`invariants`] has only the corrected form.
//! - Each action that makes a replica a follower has a branch for a request without a leader. That branch is
//!   unreachable, because the leader is quantified over the replicas, so the ports omit it.
//! - Fairness is not modelled, because no property of the modules depends on it.

#![allow(missing_docs, clippy::missing_panics_doc, reason = "`pub` only gives fencepost's other crates access")]
#![allow(rustdoc::private_intra_doc_links, reason = "its readers work on it, and document the private items too")]

pub mod async_isr;
pub mod base;
pub mod display;
pub mod invariants;
pub mod module;
pub mod state;
pub mod variants;

#[doc(hidden)]
pub mod harness;

pub use module::{Module, Tla};
