//! Presents a path of any protocol as text, as a diagram or as a trace.

mod canvas;
pub(crate) mod check;
pub mod diagram;
mod picture;
mod sequence;
pub mod show;
pub(crate) mod steps;
