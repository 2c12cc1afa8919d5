//! Checks, shows and exports the model [`gaps`](crate::protocols::gaps).

pub(crate) mod configurations;
#[cfg(test)]
mod corruptions;
pub(crate) mod display;
pub(crate) mod events;
pub(crate) mod export;
mod protocol;
