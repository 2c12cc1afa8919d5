//! The models of Kafka's protocols.
//!
//! Each folder but `shared` has the same shape. Its top-level files are the protocol: actors, messages and properties.
//!
//! | subfolder | contents |
//! |---|---|
//! | `setting` | the parameters of a run: rules, mutants and bounds; `added.rs` has those that are not in the public API |
//! | `checker` | the `Protocol` implementation, state hashes, coverage labels and events |
//! | `configurations` | the variants and bounds that `check` runs |
//! | `export` | which paths become traces, and how |
//! | `display` | states and steps as text and pictures |
//!
//! `classic`, `gaps` and `tiering` are small, so most of these are single files there. [`tla`] ports the public TLA+ modules and shares no rules with the actors.

pub(crate) mod classic;
pub mod compaction;
pub mod consumer;
pub(crate) mod controller;
pub mod fencing;
pub(crate) mod gaps;
pub mod replication;
pub mod shared;
pub(crate) mod tiering;
pub mod tla;

/// The name of each protocol's least bounds, to which a hunt adds work and faults.
pub const GENERAL: &str = "general";

/// The name of the bounds from which a user's first question starts. Unlike all others, they have no conditions by default.
pub const STARTER: &str = "starter";
/// The names of all such bounds: the first and the latest of every model, and replication's for three brokers. Stored questions
/// name their bounds, so changed bounds get a new name.
pub const STARTERS: [&str; 3] = [STARTER, LATEST_STARTER, THREE_BROKER_STARTER];
pub const LATEST_STARTER: &str = "starter-2";
pub const THREE_BROKER_STARTER: &str = "starter-3-brokers";
