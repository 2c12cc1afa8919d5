//! The third phase of a hunt: the policy's ruling on each harm, and the exit code that follows.

use std::time::Duration;

use fencepost_engine::assertion::FailedAssertion;
use fencepost_run::ledger::{Cause, Conclusion, Ledger};

use super::coverage::Coverage;
use super::details::{command, cost_command};
use super::equal_events::{self, Cost, EqualEvents};
use super::find::Findings;
use super::patch::{Runs, Unshared};
use super::recorded::RecordedHarm;
use super::review::{Review, UnseenFix};
use super::untested::idle_changes;
use super::watch::Ending;
use super::{Entry, Hunt};
use crate::check::counterexample::Counterexample;
use crate::question::{Harm, Policy, Ruling, Standing, Violation, change_in_words, name_of_change};
use crate::route::design_in_words;

/// What a report calls a hunt, and what it says about the design's files.
#[derive(Clone)]
pub struct Label {
    /// The question file, or else the same as `design`. It stays the same if the file is edited.
    pub(crate) name: String,
    pub(crate) file: Option<std::path::PathBuf>,
    /// The design, as the arguments of `hunt`.
    pub(crate) design: String,
    /// What the hunt did not take from the files.
    pub(crate) ignored: Vec<String>,
    /// What they expect of their own bounds in vain. It fails the hunt.
    pub(crate) unmet: Vec<String>,
}

impl Label {
    /// The label of a design that has no file.
    pub fn of(design: &str) -> Self {
        Self { name: design.to_owned(), file: None, design: design.to_owned(), ignored: Vec::new(), unmet: Vec::new() }
    }
}

/// An entry as a report has it.
#[derive(Clone)]
pub struct Judged {
    pub entry: Entry,
    /// The names of all properties that the cause was seen to violate. That of the entry's case comes first.
    pub(crate) properties: Vec<&'static str>,
    /// The worst ruling on any of them.
    pub ruling: Ruling,
    /// The steps of a new violation. A known one has a page.
    pub(super) counterexample: Option<Counterexample>,
    /// In a review, the short command that shows it.
    pub(super) command: Option<String>,
    /// For a patch, its steps on both sides.
    pub(super) runs: Option<Runs>,
    /// The events in its bounds that a hunt leaves off, each as the pin that rules it out and in words.
    pub(super) events_off: Vec<(String, String)>,
}

impl Judged {
    pub fn new(entry: Entry, properties: Vec<&'static str>, policy: &Policy) -> Self {
        let mut violation = Violation::of(entry.cause(), &entry.case, entry.compared.as_ref());
        violation.is_new |= entry.is_at_boundary;
        let rulings =
            properties.iter().map(|property| policy.judge(Harm::Violation(Violation { property, ..violation })));
        let ruling = rulings.min_by_key(|ruling| (!ruling.fails, ruling.standing)).expect("an entry has a property");
        Self { entry, properties, ruling, counterexample: None, command: None, runs: None, events_off: Vec::new() }
    }

    /// True if the change adds it or no known cause explains it, and the user does not accept that.
    pub fn is_new(&self) -> bool {
        matches!(self.ruling.standing, Standing::Added | Standing::Unexplained)
    }

    pub(super) fn is_expected(&self) -> bool {
        self.ruling.standing == Standing::Expected
    }

    /// True for a loss that the settings permit, but the question does not.
    pub(super) fn is_refused(&self) -> bool {
        self.ruling.standing == Standing::Permitted && self.ruling.fails
    }

    /// The new causes come first, then the findings, and then the known limits and permitted losses.
    fn order(&self) -> impl Ord + use<> {
        let entry = &self.entry;
        let place = entry.cause().finding().map(fencepost_bugs::Bug::rank);
        let remoteness = self.is_new().then(|| (!entry.is_added(), !entry.cause().is_new()));
        (!self.is_new(), remoteness, entry.cause().permitted().is_some(), place.is_none(), place, entry.harm())
    }

    /// Adds the steps. `is_safe` is false after a failed assertion, which the experiments would meet again.
    fn explained(mut self, hunt: &Hunt<'_>, is_safe: bool) -> Self {
        let Entry { case, diagnosis, .. } = &self.entry;
        self.events_off = hunt.design().events_off(&case.config);
        if hunt.pair().is_some() {
            let property = (!case.is_stall()).then(|| case.property_name());
            let short = hunt.design().short_command(&case.config, property, &case.path);
            self.command = Some(short.unwrap_or_else(|| command(case)));
        }
        if (self.is_new() || self.entry.is_undecided()) && !case.is_stall() {
            let instance = case.config.instance.as_ref();
            let mut steps = Counterexample::of(instance, &case.path, case.property_id());
            // The comparison explains an added violation, unless it is a known bug.
            if is_safe && (!self.entry.is_added() || diagnosis.known().is_some()) {
                steps.explain(hunt.design().diagnoser.registry, instance, Some(diagnosis));
            }
            self.counterexample = Some(steps);
        }
        self
    }
}

pub struct HuntResult {
    pub(crate) label: Label,
    /// The design in words, without the user's changes.
    pub(super) variant: String,
    /// True if it has such changes, so that each entry is compared with the baseline.
    pub(super) is_changed: bool,
    /// Those changes as the subject of a sentence.
    pub(super) subject: String,
    /// What they do.
    pub(super) change: Vec<String>,
    /// The assumptions that follow from the user's own rules and bounds.
    pub(super) notes: Vec<String>,
    /// If the design is a Kafka release, what its model assumes.
    pub(crate) assumptions: Vec<String>,
    pub entries: Vec<Judged>,
    /// The baseline's violations that the change fixes, or for which that is undecided.
    pub fixed: Vec<Judged>,
    /// The harms of the change that no property describes, the worst first.
    pub(crate) costs: Vec<Cost>,
    /// The harms of the change that no model shows.
    pub(super) recorded: Vec<RecordedHarm>,
    pub(super) unseen: Vec<UnseenFix>,
    /// What clients see differently. It never fails the hunt.
    pub(super) differences: Vec<equal_events::FoundDifference>,
    /// Set for the review of a patch.
    pub(super) unshared: Option<Unshared>,
    /// The name of the design on its first size, and that of its baseline there.
    pub(super) configurations: Vec<String>,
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
    /// The own names of what `--until` selects, and its argument if no entry has that cause or property.
    pub(super) wanted: Vec<String>,
    pub(crate) missed: Option<String>,
    /// True if the hunt ended at the cause of `--until`.
    pub(crate) has_found_wanted: bool,
}

/// Each hunt needs evidence of its own.
pub fn conclusion(outcomes: &[HuntResult]) -> Conclusion {
    let mut ledger = Ledger::default();
    for outcome in outcomes {
        outcome.enter(&mut ledger);
    }
    // A harm that was found counts, whatever else is undecided.
    if !outcomes.iter().any(HuntResult::has_new_harm) && outcomes.iter().any(HuntResult::is_undecided) {
        ledger.mark(Cause::Lost);
    }
    ledger.close()
}

impl HuntResult {
    /// `spent` is the counted work of the other phases.
    pub(super) fn new(hunt: &Hunt<'_>, label: Label, own: &Findings, review: Option<Review>, spent: Duration) -> Self {
        let Review { found, mut fixed, unseen, equal_events, ending } = review.unwrap_or_else(|| Review {
            found: own.found.clone(),
            fixed: Vec::new(),
            unseen: Vec::new(),
            equal_events: EqualEvents::default(),
            ending: Ending::default(),
        });
        let EqualEvents { mut costs, differences, events, covered, .. } = equal_events;
        let Ending { mut cut, has_panicked, failed_assertion } = own.ending.then(&ending);
        let design = hunt.design();
        let baseline = hunt.pair().map(|pair| pair.baseline);

        let judged = found.shown().map(|entry| found.judged(entry, &hunt.policy));
        let mut entries: Vec<_> = judged.map(|one| one.explained(hunt, !has_panicked)).collect();
        entries.sort_by_key(Judged::order);
        fixed.sort_by_key(Judged::order);
        for cost in &mut costs {
            let short = design.short_command(&cost.sides.changed, None, &cost.harmful.path);
            cost.command = short.unwrap_or_else(|| cost_command(cost));
        }
        let unshared = baseline.and_then(|baseline| Unshared::new(&design.config, &baseline.config, &events));
        if unshared.is_some() && !has_panicked {
            add_runs(entries.iter_mut().chain(&mut fixed), &mut costs);
        }

        let mut recorded: Vec<_> = hunt.cluster_losses().iter().map(RecordedHarm::on_cluster).collect();
        for bug in baseline.map_or_default(|baseline| design.bugs_beyond(baseline)) {
            let is_shown =
                entries.iter().any(|one| one.entry.is_added() && one.entry.diagnosis.kafka_bug() == Some(bug));
            if !design.can_show(bug) && !is_shown {
                recorded.push(RecordedHarm::in_history(bug, &hunt.policy));
            }
        }

        let mut coverage = own.coverage.clone();
        coverage.warnings.splice(..0, hunt.warnings());
        if let Some(covered) = covered {
            coverage.set_compared(covered);
        }
        if own.has_found_wanted && hunt.wanted.is_any_new() && !entries.iter().any(Judged::is_new) {
            cut.get_or_insert("the violation that ended it has a known cause after all; leave out --until".to_owned());
        }
        let is_listed = own.has_found_wanted || entries.iter().any(|one| hunt.wanted.names.contains(&one.entry.name()));
        let mut outcome = Self {
            label,
            variant: design_in_words(baseline.unwrap_or(design).general.instance.as_ref()),
            is_changed: baseline.is_some(),
            subject: baseline.map_or_default(|baseline| name_of_change(&design.given, &baseline.given)),
            change: baseline
                .map_or_default(|baseline| change_in_words(&design.given, &design.config, &baseline.config)),
            notes: design.config.notes.clone(),
            assumptions: Vec::from_iter(design.config.assumptions.clone()),
            entries,
            fixed,
            costs,
            recorded,
            unseen,
            differences,
            unshared,
            configurations: hunt.designs.iter().map(|one| one.config.instance.name().to_owned()).collect(),
            coverage,
            untested: Vec::new(),
            seconds: spent.as_secs_f64(),
            effort: hunt.options.effort,
            seed: hunt.options.seed,
            cut,
            failed_assertion,
            wanted: hunt.wanted.names.clone(),
            missed: hunt.wanted.until.clone().filter(|_| !hunt.wanted.is_any_new() && !is_listed),
            has_found_wanted: own.has_found_wanted,
        };
        // Only a pass needs to know that each change took effect.
        if own.is_whole() && outcome.cut.is_none() && !outcome.has_failure() && !outcome.is_undecided() {
            outcome.untested = [outcome.coverage.absent_pins.clone(), idle_changes(hunt, &outcome)].concat();
        }
        if outcome.effort.is_none() {
            outcome.seconds = hunt.start.elapsed().as_secs_f64();
        }
        outcome
    }

    pub(crate) fn conclusion(&self) -> Conclusion {
        conclusion(std::slice::from_ref(self))
    }

    /// True if something other than an entry fails the hunt.
    pub(super) fn has_other_harm(&self) -> bool {
        self.costs.iter().any(Cost::fails)
            || self.recorded.iter().any(|harm| harm.ruling.fails)
            || !self.label.unmet.is_empty()
    }

    pub(super) fn has_new_harm(&self) -> bool {
        self.has_other_harm() || self.entries.iter().any(|one| one.is_new() || one.is_refused())
    }

    fn has_failure(&self) -> bool {
        self.has_other_harm() || self.entries.iter().any(|one| one.ruling.fails)
    }

    /// The counterexamples that only the design is known to have, and that may be added.
    pub(super) fn undecided(&self) -> impl Iterator<Item = &Judged> {
        self.entries.iter().filter(|one| one.entry.is_undecided() && !one.is_expected())
    }

    /// True if the hunt cannot say that it has found no added harm.
    pub(super) fn is_undecided(&self) -> bool {
        let has_compared_nothing = self.coverage.equal_events.as_ref().is_some_and(equal_events::Covered::is_empty);
        let is_open = self.unshared.as_ref().is_some_and(Unshared::leaves_open);
        !self.has_found_wanted && (has_compared_nothing || is_open || self.undecided().next().is_some())
    }

    fn enter(&self, ledger: &mut Ledger) {
        // A limit costs only its own hunt, so the others still need their evidence.
        let is_explained = self.has_failure() || self.has_found_wanted || self.cut.is_some();
        ledger.require(&self.label.name, is_explained || self.coverage.has_evidence && self.untested.is_empty(), || {
            let limit = if self.effort.is_some() { "--effort" } else { "--time-limit" };
            if self.coverage.has_evidence {
                return format!("{} Raise {limit}, or add --more-events. A file can list a fault under `untested` in its `expect`, and a rule that takes effect in the file's own bounds.", self.untested.join(" "));
            }
            format!("No configuration that was searched in full had the model's work. Raise {limit}, or remove a --set that rules that work out.")
        });
        if self.cut.is_some() {
            ledger.mark(Cause::Lost);
        }
        if self.has_failure() {
            ledger.mark(Cause::Unexpected);
        }
    }
}

fn add_runs<'e>(entries: impl Iterator<Item = &'e mut Judged>, costs: &mut [Cost]) {
    for Judged { entry, runs, .. } in entries {
        let other = entry.compared.as_ref().and_then(|compared| compared.other.as_ref());
        *runs = Some(Runs::new(&entry.case.config, &entry.case.path, other));
    }
    for cost in costs {
        cost.runs = Some(Runs::new(&cost.sides.changed, &cost.harmful.path, Some(&cost.sides.baseline)));
    }
}
