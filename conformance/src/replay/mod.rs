//! Selects traces, replays them on a target, and judges the results.

pub(crate) mod document;
pub mod expectations;
pub mod fingerprint;
pub mod pattern;
pub(crate) mod relay;
pub mod replayer;
pub mod runner;
pub mod selection;
pub mod smoke;
