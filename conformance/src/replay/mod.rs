//! Selects traces, replays them on a target, and judges the results.
//!
//! | Layer, from the bottom | Modules |
//! |---|---|
//! | the result of a play, which nothing changes after its judge has returned it | `reason`, `situations`, `harms`, `cause`, `presence`, `verdict`, `abridge`, `result` |
//! | one play of one trace | `relay`, `replayer`, `recording`, `bugs`, `design`, `document` |
//! | the responses that are acceptable in a trace | `attempts`, `compatibility`, `fixes`, `regression` |
//! | what the results show of a bug or a variant | `forms`, `observed`, `attribution`, `fingerprint` |
//! | a run of many traces | `selection`, `plan`, `expectations` |

pub(crate) mod abridge;
pub(crate) mod attempts;
pub(crate) mod attribution;
pub(crate) mod bugs;
pub(crate) mod built_in;
pub(crate) mod cause;
pub(crate) mod compatibility;
pub(crate) mod design;
#[warn(missing_docs)]
pub(crate) mod document;
pub(crate) mod expectations;
pub(crate) mod fingerprint;
pub(crate) mod fixes;
pub(crate) mod forms;
pub(crate) mod harms;
pub(crate) mod observed;
pub(crate) mod plan;
pub(crate) mod planted;
pub(crate) mod presence;
#[warn(missing_docs)]
pub(crate) mod reason;
pub(crate) mod recording;
pub(crate) mod regression;
pub(crate) mod relay;
pub(crate) mod replayer;
pub(crate) mod result;
pub(crate) mod second_plays;
pub(crate) mod selection;
pub(crate) mod situations;
#[warn(missing_docs)]
pub(crate) mod verdict;
