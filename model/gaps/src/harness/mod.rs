//! Checks and shows the model [`gaps`](crate).

pub mod configurations;
#[cfg(test)]
mod corruptions;
pub mod display;
pub(crate) mod events;
mod goals;
mod protocol;

use fencepost_engine::compiled::Compiled;
use fencepost_engine::state_space::StateSpace;

use crate::Gaps;

/// The searches, which this crate optimises.
pub static COMPILED: Compiled<Gaps> = Compiled::new(StateSpace::replayed);
