//! Presents a path of any protocol as text, as a diagram or as a trace.

pub(crate) mod bug;
pub(crate) mod check;
pub(crate) mod edits;
pub(crate) mod file_name;
pub(crate) mod saved;
pub(crate) mod scenario;
pub mod show;
pub(crate) mod steps;
pub(crate) mod text;
pub(crate) mod trace;
pub(crate) mod unmodelled;
