//! What the commands write besides their result: progress, report files, saved questions and state graphs.

pub(crate) mod announcer;
pub(crate) mod exporting;
pub(crate) mod graph;
pub(crate) mod reports;
pub(crate) mod saving;
