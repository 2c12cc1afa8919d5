//! What the harnesses of several models share.

#[cfg(test)]
pub(crate) mod corruptions;
pub mod goal_list;
pub(crate) mod scenario;
pub(crate) mod tunable;
