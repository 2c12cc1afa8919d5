//! The configurations of the TLA+ ports.

pub mod configurations;
pub(crate) mod keys;
