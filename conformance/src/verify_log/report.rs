//! What a look at a log found, for a person and for a program.

use std::path::PathBuf;

use super::inspection::{write_checks, write_facts};
use super::problems::{Check, Problem, Problems};
use super::{Finding, Rule};

/// What was read.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, serde::Serialize)]
pub struct Counts {
    /// Segments.
    pub segments: u64,
    /// Batches of format 2.
    pub batches: u64,
    /// Batches of formats 0 and 1.
    pub old_batches: u64,
    /// Records.
    pub records: u64,
    /// Keys below the cleaner's checkpoint.
    pub keys: u64,
}

/// What a look at a log found.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize)]
pub struct Report {
    /// The directory.
    pub directory: PathBuf,
    /// The cleaner's checkpoint, if there is one. Without it the clean part is not known, and S13 says nothing.
    pub first_dirty: Option<i64>,
    /// The high watermark of the broker's checkpoint, if it is known.
    pub high_watermark: Option<i64>,
    /// The offset after the last batch.
    pub log_end: i64,
    /// The first offset of the oldest transaction that is open.
    pub first_open: Option<i64>,
    /// Files of a swap that did not end.
    pub unfinished: Vec<PathBuf>,
    /// What was read.
    pub counts: Counts,
    /// What breaks a rule, in the order found, and at most 1,000 findings per rule.
    pub findings: Vec<Finding>,
}

impl Report {
    /// Whether a rule is broken. What only warns does not count.
    #[must_use]
    pub fn has_faults(&self) -> bool {
        self.findings.iter().any(|finding| finding.rule.is_fault())
    }

    /// The report for a person.
    #[must_use]
    pub fn text(&self) -> String {
        let mut problems = Problems::default();
        for Finding { rule, file, position, offset, text } in &self.findings {
            problems.add(Problem::new(*rule, file, *position, *offset, text.clone()));
        }
        for rule in [Rule::S13, Rule::N2].into_iter().filter(|_| self.first_dirty.is_none()) {
            problems.skip(rule, "no cleaner checkpoint");
        }
        let mut out = String::new();
        // Writing to a string does not fail.
        let _ = write_facts(&mut out, self);
        let _ = write_checks(&mut out, self, &problems, &Rule::ALL.map(Check::Rule));
        out
    }
}
