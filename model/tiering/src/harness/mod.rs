//! Checks and shows the model [`tiering`](crate::protocols::tiering).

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
