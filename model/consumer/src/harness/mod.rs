//! Checks and shows the model [`consumer`](crate::protocols::consumer).

#![allow(
    clippy::trivially_copy_pass_by_ref,
    reason = "states and messages grow and shrink with the model; a signature should not change with their size"
)]

pub mod configurations;
#[cfg(test)]
mod corruptions;
pub mod display;
pub(crate) mod events;
mod goals;
mod protocol;
pub(crate) mod speed;
pub(crate) mod verbs;
