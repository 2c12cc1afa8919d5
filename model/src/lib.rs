//! Stateright actor models of Kafka's epoch protocols, with a model checker and a trace exporter.
//!
//! This example finds a shortest path on which an in-sync replica lacks a committed record under the rules of KIP-101:
//!
//! ```
//! use fencepost_model::engine::limits::{Limits, Silent};
//! use fencepost_model::registry::Registry;
//!
//! let registry = Registry::shipped();
//! let model = registry.find("replication/kip-101/fast-fail-over").expect("a built-in configuration");
//! let index = model.properties().iter().position(|property| property.id == "P1c").expect("a property");
//!
//! let path = model.shortest(index, &Limits::default(), &Silent).path.expect("a counterexample");
//! for step in model.narrate(&path).expect("a path of this model") {
//!     println!("{step}");
//! }
//! let violated = model.violated(&path).expect("a path of this model");
//! assert!(violated.iter().any(|property| property.id == "P1c"));
//! ```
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

mod assessment;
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
mod question_file;
#[doc(hidden)]
pub mod record;
mod released;
pub mod render;
mod route;
mod settings;
mod story;

use fencepost_core::drawing;
#[doc(inline)]
pub use fencepost_core::{engine, findings, protocols, registry};
pub use released::*;
