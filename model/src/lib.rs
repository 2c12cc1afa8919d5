//! Stateright actor models of Kafka's epoch protocols, with a model checker and a trace exporter.
//!
//! | module | subject |
//! |---|---|
//! | [`engine`] | the `Protocol` trait and the searches |
//! | [`protocols`] | fencing, compaction, replication, consumer, and the ports of the TLA+ modules |
//! | [`registry`] | every configuration by name, behind one trait |
//! | [`check`], [`matrix`] | runs configurations and compares the results with the expected verdicts |
//! | [`export`] | writes and verifies the generated traces |
//! | [`render`] | a path as text, diagram or trace |
//! | [`measure`] | the time and memory that a configuration takes |
//! | [`cli`] | the command line |

mod bugs;
mod cause;
pub mod check;
pub mod cli;
mod commands;
mod embedded;
mod explorer;
pub mod export;
mod hunt;
pub mod matrix;
pub mod measure;
#[doc(hidden)]
pub mod record;
mod released;
pub mod render;
mod route;
mod settings;

use fencepost_core::drawing;
#[doc(inline)]
pub use fencepost_core::{engine, findings, protocols, registry};
pub use released::*;
