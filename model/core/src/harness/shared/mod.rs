//! What the harnesses of several models share.

#[cfg(test)]
pub(crate) mod corruptions;
pub(crate) mod exporter;
pub(crate) mod goal_list;
pub(crate) mod rendering;
pub(crate) mod scenario;
pub(crate) mod tunable;
