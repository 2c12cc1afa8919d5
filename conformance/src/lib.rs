//! Replays fencepost's traces on an implementation and reports where it differs.
//!
//! To test a Rust implementation, implement [`target::Target`] and call a function of [`suite`]. For more control, use
//! [`runner`] and [`report`].
//!
//! The source has these layers. Each uses only those before it.
//!
//! | Folder | Contents |
//! | --- | --- |
//! | `targets` | the `Target` trait and the driver process |
//! | `protocols` | per protocol: state comparison, wording, and the adapter to the reference |
//! | `scenarios` | the format of the scenarios for group consumers |
//! | `replay` | the replayer, the runner and expectation lists |
//! | `bootstrap` | a running broker as a target |
//! | `serve` | scripted brokers that test an unmodified consumer |
//! | `fuzz` | random differential testing |
//! | `report` | terminal, `JUnit`, Markdown and JSON output |
//! | `commands` | the command line |

mod bootstrap;
mod codec;
mod commands;
pub mod exit;
mod fuzz;
pub mod pattern;
mod protocols;
mod released;
mod replay;
pub mod report;
mod scenarios;
mod serve;
pub mod suite;
mod targets;
pub mod verify_log;

pub use released::*;
