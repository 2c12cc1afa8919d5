//! Checks and shows the model [`gaps`](crate::protocols::gaps).

pub mod configurations;
#[cfg(test)]
mod corruptions;
pub mod display;
pub(crate) mod events;
mod goals;
mod protocol;
