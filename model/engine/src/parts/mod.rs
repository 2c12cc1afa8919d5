//! What several models share. It has no rule of any protocol.

pub(crate) mod breaches;
pub mod bugs;
#[cfg(test)]
pub(crate) mod corruption;
pub mod label_set;
pub mod one_actor;
pub mod steps;
