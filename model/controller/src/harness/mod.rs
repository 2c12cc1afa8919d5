//! Checks and shows the model [`controller`](crate::protocols::controller).

#![allow(clippy::trivially_copy_pass_by_ref, reason = "a signature should not change with the size of a state")]

pub mod configurations;
#[cfg(test)]
mod corruptions;
pub mod display;
pub(crate) mod events;
mod goals;
pub(crate) mod lean;
pub(crate) mod outcome;
mod protocol;
