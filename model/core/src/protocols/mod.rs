//! The specifications of Kafka's protocols: their state, steps, rules and properties.
//!
//! | in a model's folder | contents |
//! |---|---|
//! | `mod.rs` | the problem, the algorithm, and what the model leaves out |
//! | `next.rs` | every step with its guard and its handler, in the four main models |
//! | `setting` | the parameters of a run: rules, bugs and bounds |
//! | `properties`, `monitor` | what must hold, and the observer that records the history for that |
//! | all others | the state, the messages and the handlers |
//!
//! The folder of the same name in `harness` checks and shows each model. [`tla`] ports the public TLA+ modules, and
//! shares no rules with the actors.

pub mod classic;
pub mod compaction;
pub mod consumer;
pub mod controller;
pub mod fencing;
pub mod gaps;
pub mod replication;
pub mod shared;
pub mod tiering;
pub mod tla;
