//! What `export` prints, and its exit code.

use std::fmt::Write as _;

use fencepost_run::ledger::{Cause, Conclusion, Ledger};

/// Marks a line of [`Report::changes`] about a file that was left alone.
pub(super) const KEPT: &str = "kept (edited, or not written by export)";

/// The result of `export` or `export --check`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Report {
    /// One line per file that was written or removed, or kept although no goal produces it.
    pub changes: Vec<String>,
    /// The number of traces exported or checked.
    pub traces: usize,
    /// The number of traces that were omitted because they are a prefix of another trace.
    pub contained: usize,
    /// One sentence per problem, such as an unreachable goal or a trace that differs from the model.
    pub faults: Vec<String>,
    /// One sentence for each stored file that cannot be read as a trace.
    pub broken: Vec<String>,
    /// The number of stored paths that a search proved to be the shortest.
    pub proved: usize,
    /// True if a search was cut short.
    pub cut: bool,
    /// One line for each label or error that appears in no trace.
    pub gaps: Vec<String>,
}

impl Report {
    /// Of several problems, an unreadable file counts first, then a limit, then any other.
    /// `checked` is true for `export --check`, which must compare at least one trace.
    pub fn conclusion(&self, checked: bool) -> Conclusion {
        let (mut ledger, has_faults) = (Ledger::default(), !self.faults.is_empty());
        let has_evidence = !checked || has_faults || self.traces + self.contained > 0;
        ledger.require("the export", has_evidence, || "no goal has a trace, so nothing was checked".to_owned());
        let causes =
            [(!self.broken.is_empty(), Cause::Error), (self.cut, Cause::CutShort), (has_faults, Cause::Unexpected)];
        causes.into_iter().filter(|(applies, _)| *applies).for_each(|(_, cause)| ledger.mark(cause));
        ledger.close()
    }

    /// Adds the result of another export.
    pub(crate) fn add(&mut self, other: Self) {
        self.changes.extend(other.changes);
        self.faults.extend(other.faults);
        self.broken.extend(other.broken);
        self.gaps.extend(other.gaps);
        self.traces += other.traces;
        self.contained += other.contained;
        self.proved += other.proved;
        self.cut |= other.cut;
    }

    /// Formats the report. `checked` selects the wording of `export --check`.
    #[must_use]
    pub fn text(&self, checked: bool) -> String {
        let counts = format!("{} traces, {} goals covered by another trace.", self.traces, self.contained);
        self.text_with(&counts, checked.then_some(&format!("; {} proved to be the shortest", self.proved)))
    }

    /// Like [`Self::text`], for an export without goals.
    pub(crate) fn text_of_bugs(&self, checked: bool) -> String {
        self.text_with(&format!("{} traces.", self.traces), checked.then_some(""))
    }

    /// Only a check has `proofs`.
    fn text_with(&self, counts: &str, proofs: Option<&str>) -> String {
        let mut text = String::new();
        for line in self.changes.iter().chain(&self.broken).chain(&self.faults) {
            let _ = writeln!(text, "{line}");
        }
        if !self.gaps.is_empty() {
            let _ = writeln!(text, "No trace reaches:");
        }
        for line in &self.gaps {
            let _ = writeln!(text, "  {line}");
        }
        let _ = write!(text, "{counts} ");
        let faults = self.faults.len() + self.broken.len();
        let _ = match (proofs, faults) {
            (_, _) if self.cut => writeln!(text, "CUT SHORT: nothing was written."),
            (Some(proofs), 0) => writeln!(text, "All match the model{proofs}."),
            (None, 0) => {
                writeln!(text, "{} changes.", self.changes.iter().filter(|line| !line.starts_with(KEPT)).count())
            }
            (_, 1) => writeln!(text, "1 problem."),
            (_, faults) => writeln!(text, "{faults} problems."),
        };
        text
    }
}
