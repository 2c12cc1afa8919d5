//! Checks and shows the model [`consumer`](crate).

#![allow(
    clippy::trivially_copy_pass_by_ref,
    reason = "states and messages grow and shrink with the model; a signature should not change with their size"
)]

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

use fencepost_engine::compiled::Compiled;
use fencepost_engine::state_space::StateSpace;

use crate::Consumer;

/// The searches, which this crate optimises.
pub static COMPILED: Compiled<Consumer> = Compiled::with_stories(StateSpace::cached);

/// The titles of the generated traces.
pub const TITLES: &str = include_str!("titles.txt");
