//! Checks, shows and exports the model [`tiering`](crate::protocols::tiering).

pub(crate) mod configurations;
#[cfg(test)]
mod corruptions;
pub(crate) mod display;
pub(crate) mod events;
pub(crate) mod export;
pub(crate) mod keys;
mod protocol;
#[cfg(test)]
mod tests;
