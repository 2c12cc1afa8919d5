//! Judges a compacted log by histories (docs/reference/promises.md). `replay::replayer::own_cleaner` has the log's contract,
//! because traces need it too.
//!
//! | Subject | File |
//! |---|---|
//! | the steps of a history, and their operations | `history`, `steps` |
//! | the random histories | `draw` |
//! | the promises | `judge` |

mod draw;
mod history;
pub(crate) mod judge;
mod steps;
