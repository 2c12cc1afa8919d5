//! Checks and shows the model [`controller`](crate).

#![allow(clippy::trivially_copy_pass_by_ref, reason = "a signature should not change with the size of a state")]

pub mod configurations;
#[cfg(test)]
mod corruptions;
pub mod display;
pub(crate) mod events;
mod goals;
pub(crate) mod lean;
pub(crate) mod outcome;
mod protocol;

use fencepost_engine::compiled::Compiled;
use fencepost_engine::state_space::StateSpace;

use crate::Controller;

/// The searches, which this crate optimises.
pub static COMPILED: Compiled<Controller> = Compiled::new(StateSpace::reducible);
