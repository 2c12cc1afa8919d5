//! The searches of a hunt: exhaustive ones, weighted walks, and those that follow up a known cause.
//!
//! Each is a [`Task`] with three parts:
//!
//! 1. The scheduling thread prepares it. It chooses the bounds, and applies the fixes of the causes found so far.
//! 2. Any thread runs the search. That reads nothing which the hunt changes, so its timing cannot affect the report.
//! 3. The scheduling thread handles the result. It adds the coverage to the tally, and passes the violations to the triage.
//!
//! A set of properties is a `u64` with one bit per index, and every duration is counted work (see [`effort`]).

use std::time::Duration;

use fencepost_engine::effort;
use fencepost_engine::flags::PropertyFlags;
use fencepost_engine::limits::StopReason;
use fencepost_engine::path::Indices;
use fencepost_engine::runs::Counted;
use fencepost_engine::simulate::Random;
use fencepost_engine::survey::Strategy;
use fencepost_registry::config::{ComparedConfig, Question};
use fencepost_registry::{Found, Lean, Query, Until};

use super::Entry;
use super::find::Finder;
use super::ladder::Rung;
use crate::cause::{Case, Repair, harm_rank};

/// The steps of the walks on one set of bounds.
pub(super) const SAMPLE_STEPS: usize = 10_000;
const FOLLOW_UP_TIME: Duration = Duration::from_millis(150);
/// One follow-up in this many is an exhaustive search, and the others are walks.
const FOLLOW_UPS_PER_SEARCH: usize = 8;
const SYMBOLIC_BEYOND_STATES: u64 = 30_000;

/// Enters the result of a finished search into the hunt.
pub(super) type Handler<'h> = Box<dyn FnOnce() + Send + 'h>;

/// A prepared search.
pub(super) struct Task<'h> {
    /// The name to report if the model panics.
    pub(super) configuration: String,
    /// The most that the search is expected to cost.
    pub(super) reserved: Duration,
    pub(super) search: Box<dyn FnOnce() -> Handler<'h> + Send + 'h>,
}

impl<'h> Task<'h> {
    pub(super) fn new<R: Send + 'h>(
        config: ComparedConfig,
        reserved: Duration,
        search: impl FnOnce(&ComparedConfig) -> R + Send + 'h,
        handle: impl FnOnce(&ComparedConfig, R) + Send + 'h,
    ) -> Self {
        let configuration = config.instance.name().to_owned();
        let search = move || -> Handler<'h> {
            let result = search(&config);
            Box::new(move || handle(&config, result))
        };
        Self { configuration, reserved, search: Box::new(search) }
    }
}

/// The result of an exhaustive search.
pub(super) struct Searched {
    pub(super) counted: Counted,
    pub(super) time: Duration,
    /// The properties that the search left out because it was lean, one bit each.
    pub(super) skipped: u64,
    /// Each violated property, with its shortest counterexample.
    paths: Vec<(usize, Indices)>,
}

impl Finder<'_> {
    /// Searches for at most `time`, or until one of the `wanted` properties is violated.
    pub(super) fn survey(&self, config: &ComparedConfig, wanted: u64, time: Duration) -> Searched {
        let strategy = Strategy::Beyond(SYMBOLIC_BEYOND_STATES);
        let query = Query { properties: u64::MAX, until: Until::AnyFails(wanted), strategy, lean: Lean::Always };
        let (found, time) = effort::measured(|| effort::within(time, || config.instance.find(query, &self.limits)));
        let Found { counted, paths, skipped } = found.expect("a hunt's questions take no walks");
        Searched { counted, time, skipped, paths }
    }

    /// Enters a search's coverage and violations. Returns true if a known fix that the search lacked removes one of those.
    pub(super) fn enter(
        &self,
        (question, config): (&Question, &ComparedConfig),
        searched: &Searched,
        fixes: &[Repair],
    ) -> bool {
        let Counted { failed, applied, cut, .. } = searched.counted;
        self.work().tally.note(config, PropertyFlags { failed, applied });
        match cut {
            Some(StopReason::Panicked) => {
                self.halt.panicked(config.instance.name(), config.instance.failed_assertion(&self.limits));
            }
            Some(StopReason::Memory) => self.halt.out_of_memory(),
            _ => {}
        }
        self.triage_all(question, config, searched.paths.clone(), fixes)
    }

    /// Prepares the exhaustive search of one size with one set of faults, for at most the time `most`. Returns `None` if
    /// those bounds are invalid, or were exhausted before.
    pub(super) fn exhaust(&self, rung: Rung, most: Duration) -> Option<Task<'_>> {
        let (size, levels) = &rung.point;
        let Some((question, config)) =
            self.design.within(self.design.plan.combine(self.design.plan.sizes[*size].clone(), levels))
        else {
            self.work().ladder.skip(&rung);
            return None;
        };
        let fixes = self.fixes(&|found, repair| !rung.all_fixes && found.hides_cause(repair, &config));
        let (question, config) = self.design.with_fixes(&question, &fixes);
        let earlier_time = self.work().tally.time_of(&config);
        if let Some(time) = earlier_time {
            self.work().ladder.finish(&rung, time);
            return None;
        }
        // The first search stops at a violation, because the fix of its cause changes the states anyway.
        let stops_at = if rung.all_fixes { 0 } else { !self.unrepairable() };
        let (fixes_before, time) = (self.known_fixes(), rung.time().min(most));
        let handle = move |config: &ComparedConfig, searched: Searched| {
            let lacked_a_fix = self.enter((&question, config), &searched, &fixes);
            let has_new_fix = self.known_fixes() != fixes_before;
            let mut work = self.work();
            work.ladder.charge(&rung, searched.time);
            work.tally.enable(&rung.point.1);
            if lacked_a_fix || searched.counted.failed & stops_at != 0 {
                // The fix may uncover another cause. Without a new fix, the same search would stop there again.
                work.ladder.add(Rung { all_fixes: rung.all_fixes || !has_new_fix, ..rung });
            } else if searched.counted.cut.is_some() {
                // It ran out of time, and returns later with more.
                work.ladder.add(Rung { estimate: time.max(rung.estimate), late: true, ..rung });
            } else {
                work.tally.exhaust(config, &searched);
                work.ladder.finish(&rung, searched.time);
            }
        };
        Some(Task::new(config, time, move |config| self.survey(config, stops_at, time), handle))
    }

    /// The number of fixes that a search can apply.
    fn known_fixes(&self) -> usize {
        self.fixes(&|_, _| false).len()
    }

    /// The cost of the walks on one set of bounds.
    pub(super) fn sample_time(&self) -> Duration {
        Duration::from_nanos(self.design.plan.prices().step_ns * SAMPLE_STEPS as u64)
    }

    /// Prepares weighted walks with these `levels` of the faults. They continue the violation `from`, if it also occurs in
    /// these bounds.
    pub(super) fn sample(
        &self,
        question: &Question,
        fixes: Vec<Repair>,
        from: Option<&Case>,
        levels: Vec<usize>,
        mut random: Random,
    ) -> Task<'_> {
        let (question, config) = self.design.with_fixes(question, &fixes);
        let start = from
            .and_then(|case| self.design.diagnoser.moved(case, question.clone()))
            .map_or(Indices(vec![0]), |case| case.path);
        let unmet = self.work().tally.unmet(&config);
        let search = move |config: &ComparedConfig| {
            config.instance.sample(&start, &mut random, SAMPLE_STEPS, unmet, &self.limits)
        };
        Task::new(config, self.sample_time(), search, move |config, sample| {
            let failed = sample.violations.keys().map(|property| 1 << property).sum();
            let mut work = self.work();
            work.tally.note(config, PropertyFlags { failed, applied: sample.applied });
            work.tally.enable(&levels);
            work.tally.sample(sample.walks);
            drop(work);
            self.triage_all(&question, config, sample.violations.into_iter().collect(), &fixes);
        })
    }

    /// Prepares a search for a worse harm of the entry's cause. It applies the fixes of all other causes.
    pub(super) fn follow_up(
        &self,
        entry: &Entry,
        question: &Question,
        levels: Vec<usize>,
        mut random: Random,
    ) -> Task<'_> {
        let fixes = self.fixes(&|_, repair| Some(repair) == entry.cause().repair().as_ref());
        let property = match entry.worse_property() {
            Some(property) if random.choose(FOLLOW_UPS_PER_SEARCH) == Some(0) => property,
            _ => return self.sample(question, fixes, Some(&entry.case), levels, random),
        };
        let (question, config) = self.design.with_fixes(question, &fixes);
        let search = move |_: &ComparedConfig| {
            effort::within(FOLLOW_UP_TIME, || self.design.diagnoser.searched(question, property, &self.limits))
        };
        Task::new(config, FOLLOW_UP_TIME, search, move |_, case| {
            if let Some(case) = case {
                self.triage(&case, &fixes);
            }
        })
    }

    /// Passes the violations of one search to the triage, the most harmful first. Returns true as soon as a known fix that
    /// is not among `fixes` removes one. The remaining violations are then left to a search with that fix.
    fn triage_all(
        &self,
        question: &Question,
        config: &ComparedConfig,
        mut paths: Vec<(usize, Indices)>,
        fixes: &[Repair],
    ) -> bool {
        let properties = config.instance.properties();
        paths.sort_by_key(|(property, _)| harm_rank(config.model(), properties[*property].id));
        let mut cases = paths.iter().filter_map(|(property, path)| {
            self.design.diagnoser.case(question.clone(), *property, &config.instance.script(path))
        });
        cases.any(|case| self.triage(&case, fixes))
    }
}
