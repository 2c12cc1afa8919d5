//! Counterexamples in a browser: an index, one page each, and Stateright's explorer.
//!
//! ```text
//! browser --> server --> pages     the index and the step-by-step pages, which `gallery` also writes to files
//!                    \-> proxy --> backend    a child process that runs Stateright's explorer for one configuration
//!                              \-> search     a child process that runs `check`'s search for "Run to completion"
//! ```
//!
//! A user's questions and reports take one way: a report, its `results`, and then a page for each entry (`report`).

pub(crate) mod address;
pub(crate) mod annotations;
pub(crate) mod backend;
pub(crate) mod catalogue;
pub(crate) mod http;
mod index;
pub(crate) mod manual;
pub(crate) mod own;
pub(crate) mod pages;
pub(crate) mod proxy;
pub(crate) mod report;
pub(crate) mod results;
pub(crate) mod review;
pub(crate) mod search;
pub(crate) mod server;
mod verdict;
