//! What a hunt has found, and the exit code that follows from it.

use std::time::Duration;

use fencepost_engine::assertion::FailedAssertion;
use fencepost_run::ledger::{Cause, Conclusion, Ledger};

use super::coverage::Coverage;
use super::equal_events::{self, Cost};
use super::patch::Unshared;
use super::triage::Entry;

/// What a report calls a hunt.
#[derive(Clone)]
pub struct Label {
    /// The question file, or else the same as `design`. It stays the same if the file is edited.
    pub(crate) name: String,
    pub(crate) file: Option<std::path::PathBuf>,
    /// The design, as the arguments of `hunt`.
    pub(crate) design: String,
    /// What the hunt did not take from the design's files.
    pub(crate) ignored: Vec<String>,
}

impl Label {
    /// The label of a design that has no file.
    pub fn of(design: &str) -> Self {
        Self { name: design.to_owned(), file: None, design: design.to_owned(), ignored: Vec::new() }
    }
}

/// The causes that fail a hunt.
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub enum FailOn {
    /// Every violation, also of a known finding or limit
    Any,
    /// Only a harm that your change adds, or a violation that has no known cause
    New,
}

#[expect(clippy::struct_excessive_bools, reason = "they are independent")]
pub struct HuntResult {
    pub(crate) label: Label,
    /// The design in words, without the user's changes.
    pub(super) variant: String,
    /// True if it has such changes, so that each entry is compared with the baseline.
    pub(super) is_changed: bool,
    /// The assumptions that follow from the user's own rules and bounds.
    pub(super) notes: Vec<String>,
    /// If the design is a Kafka release, what its model assumes.
    pub(crate) assumptions: Vec<String>,
    /// The new causes, then the findings, then the known limits and permitted losses. Each group is sorted by harm.
    pub entries: Vec<Entry>,
    /// The baseline's violations that the change fixes, or for which that is undecided.
    pub fixed: Vec<Entry>,
    /// The harms of the change that no property describes, the worst first.
    pub(crate) costs: Vec<Cost>,
    /// What clients see differently. It never fails the hunt.
    pub(super) differences: Vec<equal_events::FoundDifference>,
    /// Set for the review of a patch.
    pub(super) unshared: Option<Unshared>,
    pub coverage: Coverage,
    /// If nothing else fails the hunt, a sentence for each of the user's keys that had no effect.
    pub(super) untested: Vec<String>,
    /// With an effort, this is the counted work, so that the reports do not depend on the machine.
    pub seconds: f64,
    pub(super) effort: Option<Duration>,
    pub(crate) seed: u64,
    /// Why the hunt ended before its time, if that is a problem.
    pub cut: Option<String>,
    pub(super) failed_assertion: Option<FailedAssertion>,
    pub(super) fail_on: FailOn,
    pub(super) unconditional: bool,
    pub(super) refuses_losses: bool,
    /// The own names of what `--until` selects, and its argument if no entry has that cause or property.
    pub(super) wanted: Vec<String>,
    pub(crate) missed: Option<String>,
    /// True if the hunt ended at the cause of `--until`.
    pub(crate) has_found_wanted: bool,
}

/// Each hunt needs evidence of its own.
pub fn conclusion(outcomes: &[HuntResult]) -> Conclusion {
    ledger_of(outcomes).close()
}

fn ledger_of(outcomes: &[HuntResult]) -> Ledger {
    let mut ledger = Ledger::default();
    for outcome in outcomes {
        outcome.enter(&mut ledger);
    }
    // A harm that was found counts, whatever else is undecided.
    if !outcomes.iter().any(HuntResult::has_new_harm) && outcomes.iter().any(HuntResult::is_undecided) {
        ledger.mark(Cause::Lost);
    }
    ledger
}

impl HuntResult {
    pub(crate) fn conclusion(&self) -> Conclusion {
        conclusion(std::slice::from_ref(self))
    }

    pub(super) fn has_new_harm(&self) -> bool {
        self.costs.iter().any(Cost::fails) || self.entries.iter().any(|entry| entry.is_new() || self.refuses(entry))
    }

    /// The counterexamples that only the design is known to have, and that may be added.
    pub(super) fn undecided(&self) -> impl Iterator<Item = &Entry> {
        self.entries.iter().filter(|entry| entry.is_undecided() && !entry.is_expected)
    }

    /// True if the hunt cannot say that it has found no added harm.
    pub(super) fn is_undecided(&self) -> bool {
        let has_compared_nothing = self.coverage.equal_events.as_ref().is_some_and(equal_events::Covered::is_empty);
        let is_open = self.unshared.as_ref().is_some_and(Unshared::leaves_open);
        !self.has_found_wanted && (has_compared_nothing || is_open || self.undecided().next().is_some())
    }

    fn enter(&self, ledger: &mut Ledger) {
        let has_failure = self.costs.iter().any(Cost::fails) || self.entries.iter().any(|entry| self.fails(entry));
        // A limit costs only its own hunt, so the others still need their evidence.
        let is_explained = has_failure || self.has_found_wanted || self.cut.is_some();
        ledger.require(&self.label.name, is_explained || self.coverage.has_evidence && self.untested.is_empty(), || {
            let limit = if self.effort.is_some() { "--effort" } else { "--time-limit" };
            if self.coverage.has_evidence {
                return format!("{} Raise {limit}, or add --more-events. A file can list a fault under `untested` in its `expect`, and a rule that takes effect in the file's own bounds.", self.untested.join(" "));
            }
            format!("No search with the model's work was exhausted. Raise {limit}, or remove a --set that rules that work out.")
        });
        self.cut.iter().for_each(|_| ledger.mark(Cause::Lost));
        if has_failure {
            ledger.mark(Cause::Unexpected);
        }
    }

    /// A permitted loss is a violation only for a user who has dropped the conditions.
    pub(crate) fn fails(&self, entry: &Entry) -> bool {
        match self.fail_on {
            _ if self.refuses(entry) => true,
            FailOn::Any => entry.is_new() || self.unconditional || entry.cause().permitted().is_none(),
            FailOn::New => entry.is_new(),
        }
    }

    /// True for a loss that the settings of an unconditional file permit, and that the file does not expect.
    pub(super) fn refuses(&self, entry: &Entry) -> bool {
        self.refuses_losses && entry.cause().permitted().is_some() && !entry.is_expected
    }
}
