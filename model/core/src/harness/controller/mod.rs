//! Checks, shows and exports the model [`controller`](crate::protocols::controller).

#![allow(clippy::trivially_copy_pass_by_ref, reason = "a signature should not change with the size of a state")]

pub(crate) mod configurations;
#[cfg(test)]
mod corruptions;
pub(crate) mod display;
pub(crate) mod events;
pub(crate) mod export;
pub(crate) mod lean;
pub(crate) mod outcome;
mod protocol;
