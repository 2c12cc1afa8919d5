//! The result of `check` in each of its formats.
//!
//! `answer` decides what each question's result means. `summary` and `ci` only format those answers, and hunts use the same
//! `counterexample` and `markdown`. `details` has the paragraphs of the table format, which `--verbose` adds to a summary.

pub(crate) mod answer;
pub(crate) mod ci;
mod comparison;
mod counterexample;
mod details;
mod grid;
mod kip;
pub(crate) mod markdown;
pub(crate) mod named;
mod overview;
pub(crate) mod scope;
pub(crate) mod summary;
pub(crate) mod table;
