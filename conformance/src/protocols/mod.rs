//! One folder per protocol: how its states are compared (`mod.rs`), how reports word it (`phrases`), and how its traces
//! run on the reference (`adapter`).

pub mod compaction;
pub mod consumer;
pub mod fencing;
pub(crate) mod reference;
pub mod replayable;
pub mod replication;
