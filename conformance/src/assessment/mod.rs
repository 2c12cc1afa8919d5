//! What a run has shown: its results, and every conclusion that is drawn from them. `report` only formats this.
//!
//! | Subject | File |
//! |---|---|
//! | the results of histories | `promises`, `situations`, `scope` |
//! | the result of each bug and each KIP | `diagnosis`, `kips`, `parts`, `named_bugs` |
//! | what must be tested before a run can pass | `requirements` |
//! | the failures by cause, each with the command that repeats it | `causes` |
//! | the exit code, and the conclusion in a sentence | `conclusion` |

pub(crate) mod causes;
mod conclusion;
pub(crate) mod diagnosis;
pub(crate) mod kips;
pub(crate) mod named_bugs;
mod parts;
pub(crate) mod promises;
pub(crate) mod requirements;
pub(crate) mod scope;
pub(crate) mod situations;

use std::collections::BTreeSet;

use fencepost_fixtures::TraceId;
use fencepost_fixtures::program::counted;

use self::diagnosis::Diagnosis;
pub(crate) use self::requirements::{Requirements, Tested};
use crate::replay::bugs::fixed_variant;
use crate::replay::expectations::Checked;
use crate::replay::fingerprint::Fingerprint;
use crate::replay::result::{Run, Totals, TraceResult};
use crate::replay::verdict::Verdict;
use crate::targets::{Abilities, Hello};

/// A run with its conclusions.
///
/// A command fills it in while it runs, and the expectation list adds `checked`. Neither changes a result.
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub(crate) struct Assessment {
    pub(crate) run: Run,
    pub(crate) target: Abilities,
    /// The command line that repeats a result, before and after the arguments that select it.
    pub(crate) command: [String; 2],
    /// True if only some tests were selected. An entry of the expectation list may then match no result.
    pub(crate) is_filtered: bool,
    /// True if the target need not pass the traces that record a bug. They only help to identify its variant.
    pub(crate) faults_apart: bool,
    /// True if the user has named a release, and so has accepted its bugs.
    pub(crate) accepts_release: bool,
    /// True for the report that a command writes before it runs.
    pub(crate) is_unfinished: bool,
    pub(crate) requirements: Requirements,
    /// The results of histories. Only `test` has them.
    pub(crate) tested: Option<Tested>,
    pub(crate) diagnosis: Diagnosis,
    /// The variants that the target behaves like, per protocol. Empty if the target can be set to a variant.
    pub(crate) fingerprints: Vec<Fingerprint>,
    /// The names of the operations that the target has skipped.
    pub(crate) skipped: BTreeSet<String>,
    /// The comparison with the expectation list, if there is one.
    pub(crate) checked: Option<Checked>,
    /// Errors outside any trace: invalid input, a driver that did not start, a failed write.
    pub(crate) errors: Vec<String>,
    /// Information that does not affect the exit code.
    pub(crate) notes: Vec<String>,
}

/// The five words for a result, the worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, strum::Display)]
#[strum(serialize_all = "UPPERCASE")]
pub(crate) enum Word {
    Error,
    Fail,
    /// A failure that the user has accepted.
    Known,
    Pass,
    Skip,
}

impl Assessment {
    pub(crate) fn new(run: Run, target: Abilities) -> Self {
        Self {
            run,
            target,
            command: Default::default(),
            is_filtered: false,
            faults_apart: false,
            accepts_release: false,
            is_unfinished: false,
            requirements: Requirements::default(),
            tested: None,
            diagnosis: Diagnosis::default(),
            fingerprints: Vec::new(),
            skipped: BTreeSet::new(),
            checked: None,
            errors: Vec::new(),
            notes: Vec::new(),
        }
    }

    /// A run in which the target of this name never started.
    pub(crate) fn empty(name: &str) -> Self {
        Self { is_filtered: true, ..Self::new(Run::new(Hello::named(name), Vec::new()), Abilities::DRIVER) }
    }

    fn is_apart(&self, result: &TraceResult) -> bool {
        self.faults_apart && result.holds_for.iter().all(|variant| variant != fixed_variant(result.protocol))
    }

    /// The results that the target must pass.
    pub(crate) fn planned(&self) -> impl Iterator<Item = &TraceResult> + Clone {
        self.run.results.iter().filter(|result| !self.is_apart(result))
    }

    /// The traces that record a bug and are left out of [`Self::planned`].
    pub(crate) fn faults(&self) -> impl Iterator<Item = &TraceResult> {
        self.run.results.iter().filter(|result| self.is_apart(result))
    }

    /// The planned results, and any other on which the driver broke.
    pub(crate) fn reported(&self) -> impl Iterator<Item = &TraceResult> {
        self.planned().chain(self.faults().filter(|result| result.is_broken()))
    }

    pub(crate) fn totals(&self) -> Totals {
        Totals::of(self.planned())
    }

    /// True if the result is a failure exactly as the expectation list says.
    pub(crate) fn is_listed(&self, result: &TraceResult) -> bool {
        self.checked.as_ref().is_some_and(|checked| checked.listed.contains(&result.id))
    }

    pub(crate) fn word(&self, result: &TraceResult) -> Word {
        match result.verdict() {
            _ if self.is_listed(result) => Word::Known,
            Verdict::KnownBug { .. } if self.accepts_release => Word::Known,
            // A bug's name judges the target by that bug alone, so it may have Kafka's others.
            Verdict::Passed | Verdict::KnownBug { .. } => Word::Pass,
            Verdict::Failed(_) => Word::Fail,
            verdict if result.is_broken() || verdict.loss().is_some() => Word::Error,
            _ => Word::Skip,
        }
    }

    /// The number of steps that were not played, because an accepted failure had ended their trace or history.
    pub(crate) fn unjudged_steps(&self) -> usize {
        let listed = self.planned().filter(|result| self.is_listed(result)).filter_map(TraceResult::failure);
        let promises = self.tested.iter().flat_map(|tested| &tested.judged).flat_map(|judged| &judged.promises);
        let allowed = promises.filter(|result| result.is_allowed).map(|result| result.unjudged);
        listed.map(|failure| failure.unjudged).chain(allowed).sum()
    }

    /// [`Self::unjudged_steps`] as something that the run has not covered.
    pub(crate) fn describe_unjudged_steps(&self) -> Option<String> {
        let count = self.unjudged_steps();
        let steps = counted(count, "step", "steps");
        (count > 0).then(|| {
            format!("{steps} of traces or histories after known failures, which left the target's state unknown.")
        })
    }

    /// The results with a wrong response or state that the user has not accepted.
    pub(crate) fn new_failures(&self) -> impl Iterator<Item = &TraceResult> {
        self.planned().filter(|result| self.word(result) == Word::Fail)
    }
}

/// Names the first `shown` ids and counts the rest.
pub(crate) fn some_ids<'a>(mut ids: impl Iterator<Item = &'a TraceId>, shown: usize) -> String {
    let first = ids.by_ref().take(shown).map(TraceId::as_str).collect::<Vec<_>>().join(", ");
    match ids.count() {
        0 => first,
        more => format!("{first} and {more} more"),
    }
}
