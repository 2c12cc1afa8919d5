//! The second phase of a hunt: what the user's change fixes and adds.
//!
//! Brief experiments compare each violation with the other side. Both designs then get the same events, and long
//! experiments decide what is still open.

#![expect(clippy::similar_names, reason = "a case has a cause")]

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Mutex;
use std::time::Duration;

use fencepost_bugs::Bug;
use fencepost_engine::assertion::FailedAssertion;
use fencepost_engine::effort;
use fencepost_engine::limits::Limits;

use super::blame::{FIRST_TIME, Pair};
use super::budget::{Budget, Phase, Share, Spent};
use super::design::SearchedDesign;
use super::equal_events::{self, Cost, EqualEvents};
use super::find::Findings;
use super::found::Found;
use super::kind::Kinds;
use super::watch::{Ending, Halt, Watched, Watcher, locked};
use super::{Entry, Hunt, Judged};
use crate::compare::{Compared, Comparison, Doubt, Effect, Origin, Presence, has_fix_of};

/// The comparison of a design with its baseline.
pub(super) struct Review {
    /// The design's violations, each with its comparison.
    pub(super) found: Found,
    /// The baseline's violations that the change fixes, or for which that is undecided.
    pub(super) fixed: Vec<Judged>,
    pub(super) unseen: Vec<UnseenFix>,
    pub(super) equal_events: EqualEvents,
    /// That of the baseline's searches and of the comparison.
    pub(super) ending: Ending,
}

/// A past bug whose fix only the design has, and of which no run of the baseline was found.
pub(super) struct UnseenFix {
    pub(super) bug: &'static Bug,
    /// False if the model has only its faulty step, and no harm.
    pub(super) can_show: bool,
}

/// The inputs of the phase, and the entries that it has so far.
pub(super) struct Reviewer<'r> {
    pub(super) hunt: &'r Hunt<'r>,
    pub(super) pair: Pair<'r>,
    pub(super) of_baseline: &'r [Entry],
    /// False if the searches have ended early. The hunt then claims no fix, and compares only the recorded harms.
    pub(super) is_whole: bool,
    pub(super) halt: Halt,
    pub(super) found: Mutex<Found>,
}

/// A part of the comparison, with its counted work.
struct Decided {
    /// The baseline's violations that the design may not have.
    fixed: Vec<Entry>,
    spent: Duration,
}

impl Spent for Decided {
    fn spent(&self) -> Duration {
        self.spent
    }
}

/// The findings are those of the design and of its baseline.
pub(super) fn compare<'r>(
    hunt: &'r Hunt<'r>,
    pair: Pair<'r>,
    [own, other]: [&Findings; 2],
    budget: &mut Budget,
    watcher: &mut Watcher<'_, '_>,
) -> Review {
    let reviewer = Reviewer {
        hunt,
        pair,
        of_baseline: &other.entries(),
        is_whole: own.is_whole() && other.is_whole(),
        halt: Halt::default(),
        found: Mutex::new(own.found.clone()),
    };
    let searched = own.ending.then(&other.ending);
    let experiments = || {
        effort::set_prices(pair.design.plan.prices());
        let (missing, first_cost) = effort::measured(|| reviewer.decide_briefly());
        // A hunt that was cut short fails anyway.
        let is_cut = searched.cut.is_some();
        let compare = |share| if is_cut { EqualEvents::default() } else { equal_events::compare(&reviewer, share) };
        let mut equal_events = budget.spend(Phase::EqualEvents, compare);
        let decide = |share: Share| {
            let (fixed, cost) = effort::measured(|| reviewer.decide(missing, &mut equal_events.costs, share.time));
            Decided { fixed, spent: first_cost + cost }
        };
        let fixed = budget.spend(Phase::Deciding, decide).fixed;
        (fixed, equal_events)
    };
    let phase = Watched { halt: &reviewer.halt, found: Some(&reviewer.found), status: &|| "comparing".to_owned() };
    // The experiments would meet a failed assertion again.
    let result = if searched.has_panicked {
        Ok(Default::default())
    } else {
        watcher.watch(&phase, || catch_unwind(AssertUnwindSafe(experiments)))
    };
    let (fixed, equal_events) = result.unwrap_or_else(|panic| {
        reviewer.halt.panicked("the comparison with the baseline", Some(FailedAssertion::of(&*panic)));
        Default::default()
    });
    let mut unseen = Vec::new();
    for bug in pair.baseline.bugs_beyond(pair.design) {
        let has_row = fixed.iter().chain(&reviewer.entries()).any(|entry| entry.name() == bug.name);
        if reviewer.is_whole && !has_row {
            unseen.push(UnseenFix { bug, can_show: pair.baseline.can_show(bug) });
        }
    }
    Review {
        unseen,
        found: locked(&reviewer.found).clone(),
        fixed: fixed.iter().map(|entry| other.found.judged(entry, &hunt.policy)).collect(),
        equal_events,
        ending: other.ending.then(&reviewer.halt.ending()),
    }
}

impl Reviewer<'_> {
    pub(super) fn entries(&self) -> Vec<Entry> {
        locked(&self.found).shown().cloned().collect()
    }

    /// Runs experiments on both designs. `known` has the entries of the user's.
    fn experiment<T>(&self, known: &[Entry], run: impl FnOnce(&Comparison<'_, SearchedDesign<'_>>) -> T) -> T {
        let design = self.pair.design.searched(known);
        let baseline = self.pair.baseline.searched(self.of_baseline);
        // A violation that was found before a time limit is still compared.
        let limits = Limits { deadline: None, ..self.hunt.options.limits.clone() };
        run(&Comparison { design: &design, baseline: &baseline, limits: &limits })
    }

    fn judge(&self, origin: Origin, entry: &Entry, known: &[Entry]) -> Judgement {
        let (cause, case) = (entry.cause(), &entry.case);
        self.experiment(known, |comparison| {
            let plain = comparison.judge(origin, cause, case);
            // If the baseline lacks the bug's fix too, the change is not to blame for what a repaired design would do.
            let may_differ = matches!(origin, Origin::Baseline) || has_fix_of(comparison.baseline, cause, case);
            if may_differ && entry.diagnosis.known().is_some() {
                return Judgement { alone: comparison.judge_alone(origin, cause, case, &plain), plain };
            }
            Judgement { plain, alone: None }
        })
    }

    fn blame(&self, entry: &mut Entry, known: &[Entry], time: Duration) {
        if !entry.compared.as_ref().is_some_and(|compared| matches!(compared.presence, Presence::Avoided { .. })) {
            let judgement = effort::within(time, || self.judge(Origin::Design, entry, known));
            entry.set_comparison(judgement.alone.unwrap_or(judgement.plain));
        }
    }

    /// Compares a violation of the baseline, and enters the design's own violation in its bounds.
    fn credit(&self, entry: &mut Entry, known: &[Entry], time: Duration) {
        let Judgement { plain, alone } = effort::within(time, || self.judge(Origin::Baseline, entry, known));
        if let Presence::Same(case) | Presence::Elsewhere(case) = &plain.presence {
            let diagnosis = self.pair.design.diagnoser.diagnose(case);
            let mut own = Entry { diagnosis, case: case.clone(), compared: None, ..entry.clone() };
            self.blame(&mut own, known, FIRST_TIME);
            locked(&self.found).record(self.with_known_cause(&own));
        }
        entry.set_comparison(alone.unwrap_or(plain));
    }

    /// Gives each entry its first comparison, and returns those of the baseline that the design may not have.
    fn decide_briefly(&self) -> Vec<Entry> {
        let known = self.entries();
        let mut own = known.clone();
        for entry in &mut own {
            self.blame(entry, &known, FIRST_TIME);
        }
        self.replace_entries(&own);

        let mut missing = self.of_baseline.to_vec();
        missing.retain(|entry| known.iter().all(|own| own.name() != entry.name()));
        for entry in &mut missing {
            self.credit(entry, &known, FIRST_TIME);
        }
        missing.retain(|entry| entry.effect() != Some(Effect::Unchanged));
        missing
    }

    /// Runs the long experiments within `time`, and returns what is left of `missing`.
    fn decide(&self, mut missing: Vec<Entry>, costs: &mut [Cost], time: Duration) -> Vec<Entry> {
        let ((), crediting) = effort::measured(|| self.credit_past_bugs(&mut missing, time / 4));
        let time = time.saturating_sub(crediting);
        let (missing, deciding) = effort::measured(|| self.decide_at_length(missing, time));
        self.name_kinds(&missing, costs, time.saturating_sub(deciding) / 4);
        missing
    }

    /// Judges each past bug whose fix only the design has on a run of its own, unless it is already known to be fixed.
    fn credit_past_bugs(&self, missing: &mut Vec<Entry>, time: Duration) {
        if !self.is_whole || !self.hunt.options.replays_stored {
            return;
        }
        let known = self.entries();
        let mut bugs = self.pair.baseline.bugs_beyond(self.pair.design);
        bugs.retain(|bug| !missing.iter().any(|entry| entry.name() == bug.name && is_fixed(entry)));
        let share = share_of(time, bugs.len());
        for bug in bugs {
            let Some((mut entry, fixes)) = effort::within(share, || self.pair.run_of(bug)) else { continue };
            let judge = |comparison: &Comparison<'_, SearchedDesign<'_>>| {
                comparison.judge_with(&fixes, Origin::Baseline, entry.cause(), &entry.case)
            };
            entry.set_comparison(effort::within(FIRST_TIME, || self.experiment(&known, judge)));
            if entry.effect() != Some(Effect::Unchanged) {
                missing.retain(|other| other.name() != bug.name);
                missing.push(entry);
            }
        }
    }

    /// Repeats the experiments that were too large.
    fn decide_at_length(&self, mut missing: Vec<Entry>, time: Duration) -> Vec<Entry> {
        let known = self.entries();
        // The fixes leave half of the time to a harm that may be added.
        let crediting = match (self.is_whole, known.iter().any(is_open)) {
            (false, _) => Duration::ZERO,
            (true, true) => time / 2,
            (true, false) => time,
        };
        let spent = share_among(&mut missing, crediting, &|entry, time| self.credit(entry, &known, time));
        let mut own = self.entries();
        share_among(&mut own, time.saturating_sub(spent), &|entry, time| self.blame(entry, &known, time));
        self.replace_entries(&own);
        missing.retain(|entry| entry.effect() != Some(Effect::Unchanged));
        // Several causes can stand for one finding.
        for entry in &mut missing {
            let label = entry.diagnosis.label();
            let remains = label.is_some() && own.iter().any(|other| other.diagnosis.label() == label);
            if let Some(compared) = entry.compared.as_mut().filter(|one| remains && one.effect == Effect::Fixed) {
                compared.effect = Effect::Undecided;
                compared.presence = Presence::Undecided(Doubt::FaultyStep);
            }
        }
        missing
    }

    fn replace_entries(&self, entries: &[Entry]) {
        let named: Vec<_> = entries.iter().map(|entry| self.with_known_cause(entry)).collect();
        let mut found = locked(&self.found);
        *found = found.with_entries(named);
    }

    /// The change can hide a known cause from the experiments, for example if it permits the same steps too.
    fn with_known_cause(&self, entry: &Entry) -> Entry {
        if let Some(Compared { presence: Presence::Same(there), .. }) = &entry.compared
            && entry.diagnosis.known().is_none()
        {
            let diagnosis = self.pair.baseline.diagnoser.diagnose(there);
            if !diagnosis.cause.is_new() {
                return Entry { diagnosis, ..entry.clone() };
            }
        }
        entry.clone()
    }

    /// The searches for the known bugs in the baseline share `time`.
    fn name_kinds(&self, fixed: &[Entry], costs: &mut [Cost], time: Duration) {
        let kinds = Kinds::new(self.pair.baseline, self.of_baseline, fixed);
        let mut entries = self.entries();
        let share = share_of(time, entries.iter().filter(|entry| entry.is_added()).count());
        for entry in entries.iter_mut().filter(|entry| entry.is_added()) {
            entry.kind = Some(effort::within(share, || kinds.of_violation(entry)));
        }
        for cost in costs {
            cost.known = self.known_cause_of(cost, &entries);
            cost.kind = kinds.of_cost(cost);
        }
        locked(&self.found).entries = entries;
    }
}

struct Judgement {
    /// The comparison of the two designs as they are.
    plain: Compared,
    /// Set if they differ in the bug only once other bugs are repaired.
    alone: Option<Compared>,
}

/// One of `parts` equal shares. Each experiment gets at least as much as the first ones.
fn share_of(time: Duration, parts: usize) -> Duration {
    (time / u32::try_from(parts.max(1)).expect("a hunt has few entries")).max(FIRST_TIME)
}

fn is_fixed(entry: &Entry) -> bool {
    entry.effect() == Some(Effect::Fixed)
}

fn is_open(entry: &Entry) -> bool {
    entry.compared.as_ref().is_some_and(Compared::needs_effort)
}

/// Calls `compare` for each entry whose experiments were too large, and returns their cost. Each leaves the time that it
/// does not need to the others.
fn share_among(entries: &mut [Entry], time: Duration, compare: &dyn Fn(&mut Entry, Duration)) -> Duration {
    let mut open: Vec<_> = entries.iter_mut().filter(|entry| is_open(entry)).collect();
    let mut spent = Duration::ZERO;
    while let Some(entry) = open.pop() {
        let share = time.saturating_sub(spent) / u32::try_from(open.len() + 1).expect("a hunt has few entries");
        // The first experiments have had as much.
        if share > FIRST_TIME {
            let ((), cost) = effort::measured(|| compare(entry, share));
            spent += cost;
        }
    }
    spent
}
