//! Checks and shows the model [`replication`](crate).

#![allow(
    clippy::trivially_copy_pass_by_ref,
    reason = "states and messages grow and shrink with the model; a signature should not change with their size"
)]
#![allow(clippy::doc_markdown, reason = "comments double as user-facing text, which has no backticks")]

pub mod configurations;
#[cfg(test)]
mod corruptions;
pub mod display;
pub(crate) mod events;
mod goals;
mod outputs;
mod protocol;
pub(crate) mod speed;
pub(crate) mod verbs;
mod writes;

use fencepost_engine::compiled::Compiled;
use fencepost_engine::state_space::StateSpace;

use crate::Replication;

/// The searches, which this crate optimises.
pub static COMPILED: Compiled<Replication> = Compiled::with_stories(StateSpace::cached);

/// The titles of the generated traces.
pub const TITLES: &str = include_str!("titles.txt");
