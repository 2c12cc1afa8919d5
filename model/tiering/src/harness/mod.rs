//! Checks and shows the model [`tiering`](crate).

pub mod configurations;
#[cfg(test)]
mod corruptions;
pub mod display;
pub(crate) mod events;
pub mod goals;
pub(crate) mod keys;
mod protocol;
#[cfg(test)]
mod tests;

use fencepost_engine::compiled::Compiled;
use fencepost_engine::state_space::StateSpace;

use crate::Tiering;

/// The searches, which this crate optimises.
pub static COMPILED: Compiled<Tiering> = Compiled::new(StateSpace::replayed);
