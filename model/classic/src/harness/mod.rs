//! Checks and shows the model [`classic`](crate::protocols::classic).

#![allow(clippy::trivially_copy_pass_by_ref, reason = "a signature should not change with the size of a state")]

pub mod configurations;
#[cfg(test)]
mod corruptions;
pub(crate) mod display;
pub(crate) mod events;
mod goals;
mod protocol;
