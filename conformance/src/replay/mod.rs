//! Selects traces, replays them on a target, and judges the results.

pub(crate) mod annotation;
pub(crate) mod attribution;
pub(crate) mod bugs;
pub(crate) mod cause;
pub(crate) mod compatibility;
pub(crate) mod design;
pub(crate) mod document;
pub(crate) mod expectations;
pub(crate) mod fingerprint;
mod forms;
pub(crate) mod harms;
mod likeness;
pub(crate) mod observed;
pub(crate) mod planted;
pub(crate) mod presence;
pub(crate) mod reason;
pub(crate) mod recording;
pub(crate) mod regression;
pub(crate) mod relay;
pub(crate) mod replayer;
pub(crate) mod runner;
pub(crate) mod second_plays;
pub(crate) mod selection;
pub(crate) mod smoke;
pub(crate) mod standard;
mod third_replica;
