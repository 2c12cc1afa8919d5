//! The configurations of the TLA+ ports.

pub mod configurations;
pub(crate) mod keys;

use fencepost_engine::compiled::Compiled;
use fencepost_engine::state_space::StateSpace;

use crate::Tla;
use crate::async_isr::AsyncIsr;
use crate::variants::Replication;

/// The searches, which this crate optimises.
pub static REPLICATION: Compiled<Tla<Replication>> = Compiled::new(StateSpace::single);
pub static ASYNC_ISR: Compiled<Tla<AsyncIsr>> = Compiled::new(StateSpace::single);
