//! What a run came to, for whoever reads it: a person at a terminal, a CI server, a pull request, another program.
//!
//! | module | form |
//! |---|---|
//! | [`terminal`] | lines for a person |
//! | [`junit`] | `JUnit` XML |
//! | [`markdown`] | the summary of a CI run |
//! | [`json`] | everything, for programs |

mod causes;
pub mod json;
pub mod junit;
pub mod markdown;
pub mod show;
mod summary;
pub mod terminal;

use fencepost_fixtures::program::printable;

use crate::exit::Exit;
use crate::replay::annotation::Annotations;
use crate::replay::expectations::Checked;
use crate::replay::fingerprint::{Fingerprint, fingerprints, records_a_fault};
use crate::replay::runner::{Run, Totals, TraceResult};
pub(crate) use summary::{Summary, some_ids};

/// A run, and what it means.
#[derive(Debug)]
pub struct Assessment {
    /// The run.
    pub run: Run,
    /// Whether traces that record a fault stand apart: they are replayed for the fingerprint, and not planned.
    pub faults_apart: bool,
    /// What the target behaves like.
    pub fingerprints: Vec<Fingerprint>,
    /// How the run compares with the list of expected deviations, if there is one.
    pub checked: Option<Checked>,
}

impl Assessment {
    /// Assesses a run.
    #[must_use]
    pub fn new(run: Run, faults_apart: bool) -> Self {
        let fingerprints = if run.hello.variants.is_empty() { fingerprints(&run.results) } else { Vec::new() };
        Self { run, faults_apart, fingerprints, checked: None }
    }

    /// Assesses a run in which every trace counts. Fingerprints use the verdicts on the files' own responses.
    pub(crate) fn of_compatibility(run: Run, annotations: &Annotations) -> Self {
        let mut as_written = run.clone();
        for result in &mut as_written.results {
            let verdict = annotations.get(&result.id).and_then(|annotation| annotation.verdict_as_written.clone());
            result.verdict = verdict.or(result.verdict.take());
        }
        Self { run, ..Self::new(as_written, false) }
    }

    /// The traces that the target is held against.
    pub fn planned(&self) -> impl Iterator<Item = &TraceResult> {
        self.run.results.iter().filter(|result| !(self.faults_apart && records_a_fault(result)))
    }

    /// The traces that record a fault and stand apart.
    pub fn faults(&self) -> impl Iterator<Item = &TraceResult> {
        self.run.results.iter().filter(|result| self.faults_apart && records_a_fault(result))
    }

    /// How many of the planned traces ended how.
    #[must_use]
    pub fn totals(&self) -> Totals {
        Totals::of(self.planned())
    }

    /// Whether a trace failed as the list says it would.
    #[must_use]
    pub fn is_listed(&self, result: &TraceResult) -> bool {
        self.checked.as_ref().is_some_and(|checked| checked.listed.contains(&result.id))
    }

    /// How the run ends.
    #[must_use]
    pub fn exit(&self) -> Exit {
        Summary::new(self).exit()
    }
}

/// A path as one line of a report.
pub(crate) fn printable_path(path: &std::path::Path) -> String {
    printable(&path.to_string_lossy())
}

/// Applies [`printable`] to each line. Tabs, which stack traces use, become spaces.
pub(crate) fn printable_lines(text: &str) -> String {
    text.split('\n').map(|line| printable(&line.replace('\t', "    "))).collect::<Vec<_>>().join("\n")
}
