//! The second phase of a hunt: what the user's change fixes and adds.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Mutex;
use std::time::Duration;

use fencepost_engine::assertion::FailedAssertion;
use fencepost_engine::effort;
use fencepost_engine::limits::Limits;

use super::blame::{FIRST_TIME, Pair};
use super::budget::{Budget, Phase, Share, Spent};
use super::equal_events::{self, EqualEvents};
use super::find::Findings;
use super::found::Found;
use super::watch::{Ending, Halt, Watched, Watcher, locked};
use super::{Entry, Hunt, Judged};
use crate::compare::{Compared, Comparison, Effect, Origin, Presence, Side};

/// The comparison of a design with its baseline.
pub(super) struct Review {
    /// The design's violations, each with its comparison.
    pub(super) found: Found,
    /// The baseline's violations that the change fixes, or for which that is undecided.
    pub(super) fixed: Vec<Judged>,
    pub(super) equal_events: EqualEvents,
    /// That of the baseline's searches and of the comparison.
    pub(super) ending: Ending,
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

struct Decided {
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
        let decided = budget.spend(Phase::Deciding, |share| reviewer.decide(share));
        // A hunt that was cut short fails anyway.
        let is_cut = searched.cut.is_some();
        let compare = |share| if is_cut { EqualEvents::default() } else { equal_events::compare(&reviewer, share) };
        let equal_events = budget.spend(Phase::EqualEvents, compare);
        reviewer.note_sooner();
        (decided.fixed, equal_events)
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
    Review {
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

    fn decide(&self, share: Share) -> Decided {
        let (fixed, spent) = effort::measured(|| self.compare_entries(share.time));
        Decided { fixed, spent }
    }

    /// Gives each entry its comparison, and returns those of the baseline that the design may not have. The entries that
    /// the first experiments leave undecided share `time`.
    fn compare_entries(&self, time: Duration) -> Vec<Entry> {
        let found = locked(&self.found).clone();
        let known = self.entries();
        let design = self.pair.design.searched(&known);
        let baseline = self.pair.baseline.searched(self.of_baseline);
        // A violation that was found before a time limit is still compared.
        let limits = Limits { deadline: None, ..self.hunt.options.limits.clone() };
        let comparison = Comparison { design: &design, baseline: &baseline, limits: &limits };
        let blame = |entry: &Entry| comparison.judge(Origin::Design, entry.cause(), &entry.case);
        let credit = |entry: &Entry| comparison.judge(Origin::Baseline, entry.cause(), &entry.case);

        let mut own = known.clone();
        for entry in &mut own {
            decide_briefly(entry, &blame);
        }
        let mut missing = self.of_baseline.to_vec();
        missing.retain(|entry| known.iter().all(|own| own.name() != entry.name()));
        for entry in &mut missing {
            decide_briefly(entry, &credit);
        }
        // The fixes leave half of the time to a harm that may be added.
        let crediting = match (self.is_whole, own.iter().any(is_open)) {
            (false, _) => Duration::ZERO,
            (true, true) => time / 2,
            (true, false) => time,
        };
        let left = time.saturating_sub(decide_at_length(&mut missing, crediting, &credit));

        let mut fixed = Vec::new();
        for entry in missing {
            let presence = entry.compared.as_ref().map(|compared| &compared.presence);
            let Some(Presence::Same(case) | Presence::Elsewhere(case)) = presence else {
                fixed.push(entry);
                continue;
            };
            let diagnosis = self.pair.design.diagnoser.diagnose(case);
            own.push(Entry { diagnosis, case: case.clone(), compared: None, ..entry.clone() });
        }
        let mut own = found.with_entries(own);
        for entry in own.entries.iter_mut().filter(|entry| entry.compared.is_none()) {
            decide_briefly(entry, &blame);
        }
        decide_at_length(&mut own.entries, left, &blame);
        *locked(&self.found) = own.with_entries(own.entries.iter().map(|entry| self.with_known_cause(entry)));
        fixed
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

    /// Marks each added violation whose cause the baseline has too.
    fn note_sooner(&self) {
        let baseline = self.pair.baseline.searched(self.of_baseline);
        let mut entries = self.entries();
        for Entry { diagnosis, case, compared, .. } in &mut entries {
            if let Some(compared) = compared.as_mut().filter(|one| one.effect == Effect::Added) {
                compared.is_sooner = baseline.elsewhere(&diagnosis.cause, case).is_some();
            }
        }
        locked(&self.found).entries = entries;
    }
}

fn is_open(entry: &Entry) -> bool {
    entry.compared.as_ref().is_some_and(Compared::needs_effort)
}

fn decide_briefly(entry: &mut Entry, compare: &dyn Fn(&Entry) -> Compared) {
    if !entry.compared.as_ref().is_some_and(|compared| matches!(compared.presence, Presence::Avoided { .. })) {
        entry.set_comparison(effort::within(FIRST_TIME, || compare(entry)));
    }
}

/// Repeats the experiments that were too large, and returns their cost. Each leaves what it does not need to the others.
fn decide_at_length(entries: &mut [Entry], time: Duration, compare: &dyn Fn(&Entry) -> Compared) -> Duration {
    let mut open: Vec<_> = entries.iter_mut().filter(|entry| is_open(entry)).collect();
    let mut spent = Duration::ZERO;
    while let Some(entry) = open.pop() {
        let share = time.saturating_sub(spent) / u32::try_from(open.len() + 1).expect("a hunt has few entries");
        // The first experiments have had as much.
        if share > FIRST_TIME {
            let (compared, cost) = effort::measured(|| effort::within(share, || compare(entry)));
            entry.set_comparison(compared);
            spent += cost;
        }
    }
    spent
}
