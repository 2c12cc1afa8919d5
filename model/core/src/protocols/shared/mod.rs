//! What several models share. It has no rule of any protocol.

pub(super) mod breaches;
pub mod bugs;
#[cfg(test)]
pub(super) mod corruption;
pub(super) mod exporter;
pub(super) mod goal_list;
pub mod label_set;
pub(super) mod one_actor;
pub(super) mod rendering;
pub(super) mod scenario;
pub(super) mod steps;
pub(crate) mod tunable;
