//! Checks and shows the model [`classic`](crate).

#![allow(clippy::trivially_copy_pass_by_ref, reason = "a signature should not change with the size of a state")]

pub mod configurations;
#[cfg(test)]
mod corruptions;
pub(crate) mod display;
pub(crate) mod events;
mod goals;
mod protocol;

use fencepost_engine::compiled::Compiled;
use fencepost_engine::state_space::StateSpace;

use crate::Classic;

/// The searches, which this crate optimises.
pub static COMPILED: Compiled<Classic> = Compiled::new(StateSpace::cached);
