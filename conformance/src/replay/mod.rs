//! Selects traces, replays them on a target, and judges the results.

pub(crate) mod annotation;
pub(crate) mod attribution;
pub(crate) mod bugs;
pub(crate) mod cause;
pub(crate) mod compatibility;
pub(crate) mod design;
pub(crate) mod document;
pub mod expectations;
pub mod fingerprint;
mod forms;
mod likeness;
pub(crate) mod observed;
pub(crate) mod planted;
pub(crate) mod presence;
pub(crate) mod reason;
pub(crate) mod recording;
pub(crate) mod regression;
pub(crate) mod relay;
pub mod replayer;
pub mod runner;
pub(crate) mod second_plays;
pub mod selection;
pub mod smoke;
pub(crate) mod standard;
mod third_replica;

pub(crate) use crate::pattern;
