//! Gives the design and its baseline the same events, and finds the harms that only the design has after them.
//!
//! It first follows the events of each counterexample of both sides. Then it compares every sequence of events within the
//! least bounds of those counterexamples, and within the bounds that the ladder chooses. This can only add failures to those
//! of the hunt's searches, which reach far larger bounds.
//!
//! | module | subject |
//! |---|---|
//! | `bounds` | the sizes and seeds, under the user's pins |
//! | `ladder` | the order of the comparisons |
//! | `off` | a look at the events that are otherwise off |
//! | `harms` | the result of one comparison in the hunt's terms |
//! | `differences` | what clients see differently |

mod bounds;
mod differences;
mod harms;
pub(crate) mod ladder;
mod off;

use std::collections::{BTreeMap, BTreeSet};
use std::panic::resume_unwind;
use std::sync::Mutex;
use std::time::{Duration, Instant};

use fencepost_engine::comparison::Timing;
use fencepost_engine::limits::{Limits, StopReason};
use fencepost_engine::path::Indices;
use fencepost_engine::{assertion, effort};
use fencepost_registry::config::ResolvedConfig;
use serde::Serialize;

use self::bounds::Start;
pub(super) use self::differences::FoundDifference;
pub(crate) use self::harms::Cost;
use self::ladder::{Ladder, Rung};
use super::patch::Events;
use super::{Entry, Hunt};
use crate::compare::{Effect, Outcome, Sides};

/// This many comparisons are drawn together, and no more threads can be busy. Another number gives other reports.
const BATCH: usize = 8;
/// The limit of a graph that has only the events of one counterexample.
const ALONG_STATES: u64 = 20_000;
/// The search for differences adds one part in this many to the other work, and at most [`MOST_SEEKING`].
const SEEKING_SHARE: u32 = 4;
const MOST_SEEKING: Duration = Duration::from_secs(3);
/// The look at the events that are off adds at most one part in this many.
const OFF_SHARE: u32 = 8;

/// What the comparison of equal events has covered.
#[derive(Clone, Default, Serialize, serde::Deserialize, schemars::JsonSchema)]
#[serde(default)]
pub struct Covered {
    /// The sets of bounds in which both graphs were built and compared to the end.
    pub(super) bounds: usize,
    /// Those of them that were compared only without a race.
    pub(super) only_without_a_race: usize,
    /// Those in which the two designs differ.
    pub(super) with_effect: usize,
    /// Those in which some event of the design had no counterpart.
    pub(super) with_unmatched_events: usize,
    pub(super) unmatched_events: BTreeSet<String>,
    /// The counterexamples whose own events were compared.
    pub(super) counterexamples: usize,
    /// The seeds that were too large to compare in a race.
    #[serde(skip)]
    pub(super) too_large: BTreeSet<String>,
}

impl Covered {
    pub(super) fn is_empty(&self) -> bool {
        self.bounds + self.counterexamples == 0
    }
}

#[derive(Default)]
pub(super) struct EqualEvents {
    /// The worst first.
    pub(super) costs: Vec<Cost>,
    pub(super) differences: Vec<FoundDifference>,
    /// The events that each side has in the compared bounds.
    pub(super) events: Events,
    pub(super) covered: Covered,
    /// The counted work.
    pub(super) spent: Duration,
}

/// What the ladder and the coverage need from a finished comparison.
#[derive(Clone, Copy)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent")]
struct Finished {
    is_scout: bool,
    states: u64,
    acts: bool,
    has_unmatched_events: bool,
    /// False if the graphs fitted, but their comparison did not end.
    is_complete: bool,
}

struct Run<'h> {
    hunt: &'h Hunt<'h>,
    baseline: &'h Hunt<'h>,
    limits: &'h Limits,
    /// The sizes, and then the seeds.
    starts: Vec<Start>,
    ladder: Ladder,
    /// Several points can have the same bounds, so this has the names of the configurations.
    finished: BTreeMap<(String, Timing), Finished>,
    /// The work that the search for differences may still do.
    seeking: Duration,
    result: EqualEvents,
}

impl Hunt<'_> {
    /// Compares until that has cost `budget`, or until a limit. Returns `None` if the design differs from its baseline only
    /// in its settings, so that they have different events.
    pub(super) fn compare_events(&self, baseline: &Self, budget: Duration, limits: &Limits) -> Option<EqualEvents> {
        Sides::new(baseline, self, &self.given)?;
        let mut entries = self.entries();
        entries.extend(baseline.entries());
        entries.retain(|entry| !entry.case.is_stall());
        let (sizes, seeds) = (self.compared_sizes(), self.seeds(&entries));
        let mut ladder = Ladder::new(sizes.len(), seeds.len(), self.plan.faults.values().map(Vec::len).collect());
        // The change acts in the bounds of a violation that only one side has.
        let differs =
            |entry: &&Entry| self.shown(&entry.name()).is_none_or(|own| own.effect() != Some(Effect::Unchanged));
        for seed in entries.iter().filter(differs).flat_map(|entry| self.seeds_of(entry)) {
            ladder.note_effect(sizes.len() + seeds.get_index_of(&seed).expect("it is one of the seeds"));
        }
        let mut run = Run {
            hunt: self,
            baseline,
            limits,
            ladder,
            starts: sizes.into_iter().chain(seeds).collect(),
            finished: BTreeMap::new(),
            seeking: (budget / SEEKING_SHARE).min(MOST_SEEKING),
            result: EqualEvents::default(),
        };
        let follow_all = || entries.iter().filter(|entry| run.follow(&entry.case.config, &entry.case.path)).count();
        let (followed, following) = effort::measured(follow_all);
        run.result.covered.counterexamples = followed;
        // Without an effort, only the deadline limits the comparison.
        let left = limits.deadline.map_or(budget, |end| budget.min(end.saturating_duration_since(Instant::now())));
        let (with_more_events, looking) = self.broken_with_more_events(baseline, left / OFF_SHARE, limits);
        let mut spent = Duration::ZERO;
        while spent < budget && !run.is_over() {
            let Some(cost) = run.next_batch(budget.saturating_sub(spent)) else { break };
            spent += cost;
        }
        // These come last, so that the report prefers an example without those events.
        for (sides, harmful) in &with_more_events {
            self.enter_harm(sides, harmful, &mut run.result.costs);
        }
        run.result.spent += following + looking + spent;
        Some(run.finish())
    }
}

impl Run<'_> {
    fn is_over(&self) -> bool {
        let wants_any = self.hunt.options.until.as_deref() == Some("new");
        let has_cost = wants_any && self.result.costs.iter().any(Cost::fails);
        has_cost || self.hunt.has_found_wanted() || self.limits.stopped().is_some()
    }

    /// Compares the designs on the events of one path of `config`, in the user's size. Returns true if that has finished.
    fn follow(&mut self, config: &ResolvedConfig, path: &Indices) -> bool {
        let limits = Limits { states: Some(ALONG_STATES), ..self.limits.clone() };
        let script = config.instance.script(path);
        let mut has_finished = false;
        for (question, _) in self.hunt.in_own_size(config) {
            let Some(sides) = Sides::new(self.baseline, self.hunt, &question) else { continue };
            if let Ok(outcome) = sides.compared(Timing::Any, Some(&script), &limits) {
                has_finished |= outcome.comparison.cut.is_none();
                self.enter_harms(&sides, &outcome);
            }
        }
        has_finished
    }

    fn enter_harms(&mut self, sides: &Sides, outcome: &Outcome) {
        for harmful in &outcome.comparison.harms {
            self.hunt.enter_harm(sides, harmful, &mut self.result.costs);
        }
    }

    /// Runs the next comparisons, and returns their cost. Returns `None` if the ladder has none left.
    fn next_batch(&mut self, left: Duration) -> Option<Duration> {
        let (jobs, drawing) = effort::measured(|| self.draw(left));
        if jobs.is_empty() {
            return None;
        }
        let mut cost = drawing;
        let results = self.run_all(&jobs);
        for ((rung, sides), (result, comparing)) in jobs.into_iter().zip(results) {
            if let Ok(outcome) = &result {
                self.note_differences(&sides, outcome);
            }
            let ((), handling) = effort::measured(|| self.enter(rung, &sides, result));
            cost += comparing + handling;
        }
        Some(cost)
    }

    /// Its work has a budget of its own, so that it costs no comparison.
    fn note_differences(&mut self, sides: &Sides, outcome: &Outcome) {
        if self.hunt.design.is_patched {
            self.result.events.add(outcome);
        }
        if !self.seeking.is_zero() {
            let (found, cost) = effort::measured(|| differences::of(outcome, self.limits));
            differences::add(&mut self.result.differences, found, sides.changed.instance.name());
            self.seeking = self.seeking.saturating_sub(cost);
            self.result.spent += cost;
        }
    }

    /// Draws until the batch is full, or could take all the time that is `left`.
    fn draw(&mut self, left: Duration) -> Vec<(Rung, Sides)> {
        let mut jobs = Vec::new();
        let mut reserved = Duration::ZERO;
        while jobs.len() < BATCH && reserved < left {
            let Some(rung) = self.ladder.take() else { break };
            let Some(sides) = self.hunt.sides_at(&self.starts[rung.point.0], &rung.point.1) else { continue };
            let name = sides.changed.instance.name().to_owned();
            if let Some(known) = self.finished.get(&(name.clone(), rung.timing)) {
                self.ladder.finish(&rung, known.states, known.acts);
                continue;
            }
            if rung.is_seed() && !self.starts[rung.point.0].is_scout {
                self.result.covered.too_large.insert(name);
            }
            // A state has about four steps, and judging it counts as two more.
            reserved += Duration::from_nanos(6 * rung.limit() * self.hunt.plan.prices().successor_ns);
            jobs.push((rung, sides));
        }
        jobs
    }

    /// The result and the cost of each job, in their order.
    fn run_all(&self, jobs: &[(Rung, Sides)]) -> Vec<(Result<Outcome, StopReason>, Duration)> {
        let queue = Mutex::new(jobs.iter().enumerate());
        let next_job = || queue.lock().expect("taking a job does not panic").next();
        let (prices, limits) = (self.hunt.plan.prices(), self.limits);
        let work = || {
            effort::set_prices(prices);
            let mut results = Vec::new();
            while let Some((index, (rung, sides))) = next_job() {
                let limits = Limits { states: Some(rung.limit()), ..limits.clone() };
                let compare = || effort::measured(|| sides.compared(rung.timing, None, &limits));
                results.push((index, assertion::within(sides.changed.instance.name(), compare)));
            }
            results
        };
        let mut results: Vec<_> = std::thread::scope(|scope| {
            let threads: Vec<_> = (0..self.hunt.options.threads.min(jobs.len())).map(|_| scope.spawn(work)).collect();
            threads.into_iter().flat_map(|thread| thread.join().unwrap_or_else(|panic| resume_unwind(panic))).collect()
        });
        results.sort_by_key(|(index, _)| *index);
        results.into_iter().map(|(_, result)| result).collect()
    }

    fn enter(&mut self, rung: Rung, sides: &Sides, result: Result<Outcome, StopReason>) {
        let outcome = match result {
            Ok(outcome) => outcome,
            Err(StopReason::States) => return self.ladder.retry(rung, || !sides.differ_on_walks(self.limits)),
            // These bounds stay uncompared.
            Err(_) => return,
        };
        self.ladder.finish(&rung, outcome.states, outcome.acts);
        let is_scout = self.starts[rung.point.0].is_scout;
        let finished = Finished {
            is_scout,
            states: outcome.states,
            acts: outcome.acts,
            has_unmatched_events: !outcome.comparison.unmatched.is_empty(),
            is_complete: outcome.comparison.cut.is_none(),
        };
        self.finished.insert((sides.changed.instance.name().to_owned(), rung.timing), finished);
        if is_scout {
            for harmful in &outcome.comparison.harms {
                // A harm in the smaller size stands unless the user's size is shown to lack it.
                if !self.follow(&sides.changed, &harmful.path) {
                    self.hunt.enter_harm(sides, harmful, &mut self.result.costs);
                }
            }
            return;
        }
        self.result.covered.unmatched_events.extend(outcome.comparison.unmatched.iter().cloned());
        self.enter_harms(sides, &outcome);
    }

    fn finish(mut self) -> EqualEvents {
        let covered = &mut self.result.covered;
        let complete = |name: &String, timing| {
            self.finished.get(&(name.clone(), timing)).filter(|one| one.is_complete && !one.is_scout)
        };
        for name in self.finished.keys().map(|(name, _)| name).collect::<BTreeSet<_>>() {
            let in_race = complete(name, Timing::Any);
            let Some(finished) = in_race.or_else(|| complete(name, Timing::AtRest)) else { continue };
            covered.bounds += 1;
            covered.only_without_a_race += usize::from(in_race.is_none());
            covered.with_effect += usize::from(finished.acts);
            covered.with_unmatched_events += usize::from(finished.has_unmatched_events);
        }
        covered.too_large.retain(|name| complete(name, Timing::Any).is_none());
        self.result.differences = differences::most_telling(self.result.differences);
        self.result.costs.sort_by_key(|cost| cost.harmful.harm.rank());
        self.result
    }
}
