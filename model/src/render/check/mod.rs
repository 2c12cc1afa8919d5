//! The result of `check` in each of its formats. Nothing here searches, or decides a verdict.
//!
//! `answer` puts each question's result into words, which `summary` and `ci` arrange. `bug` and `comparison` compare designs
//! in a `grid`. `details` has the paragraphs of the table format, which `--verbose` adds to a summary.

mod answer;
mod bug;
pub(crate) mod ci;
mod comparison;
mod counterexample;
mod details;
mod grid;
pub(crate) mod markdown;
mod overview;
pub(crate) mod question;
mod rejected;
pub(crate) mod scope;
pub(crate) mod summary;
pub(crate) mod table;
