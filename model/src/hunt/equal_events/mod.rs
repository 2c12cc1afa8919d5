//! Gives the design and its baseline the same events, and finds the harms that only the design has after them.
//!
//! It first repeats the harms that we have recorded, and follows the events of each counterexample of both sides. Then it compares every sequence of events within the
//! least bounds of those counterexamples, and within the bounds that the ladder chooses. This can only add failures to those
//! of the hunt's searches, which reach far larger bounds.
//!
//! | module | subject |
//! |---|---|
//! | `recorded` | the harms of our own rules |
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
mod recorded;

use std::collections::{BTreeMap, BTreeSet};
use std::panic::resume_unwind;
use std::sync::Mutex;
use std::time::Duration;

use fencepost_engine::comparison::Timing;
use fencepost_engine::limits::{Limits, StopReason};
use fencepost_engine::path::Indices;
use fencepost_engine::protocol::Walks;
use fencepost_engine::{assertion, effort};
use fencepost_registry::config::ComparedConfig;
use serde::Serialize;

use self::bounds::Start;
pub(super) use self::differences::FoundDifference;
pub(crate) use self::harms::Cost;
use self::ladder::{Ladder, MOST_STATES, Rung};
use self::recorded::{Witness, witnesses};
use super::Entry;
use super::blame::Pair;
use super::budget::{Share, Spent};
use super::patch::Events;
use super::review::Reviewer;
use super::watch::locked;
use crate::compare::{Effect, Outcome, Sides};
use crate::question::change::{Reach, takes_effect};

/// This many comparisons are drawn together, and no more threads can be busy. Another number gives other reports.
const BATCH: usize = 8;
/// The limit of a graph that has only the events of one counterexample.
const ALONG_STATES: u64 = 20_000;
/// The phase's share has this many parts. The look at the events that are off gets one, and these two get the rest.
const PARTS: u32 = 11;
const LADDER_PARTS: u32 = 8;
const SEEKING_PARTS: u32 = 2;
/// A report lists only the shortest differences, which this much work finds.
const MOST_SEEKING: Duration = Duration::from_secs(3);
/// The limit of the walks that look for the change's effect in bounds that are too large to compare.
const WALKS: Walks = Walks { seed: 0, number: 40, steps: 40 };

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
    /// The names of the design within the bounds that were compared in a race.
    pub configurations: Vec<String>,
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
    /// `None` if the hunt has ended early, or if the change consists of settings.
    pub(super) covered: Option<Covered>,
    /// The counted work.
    spent: Duration,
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

impl Spent for EqualEvents {
    fn spent(&self) -> Duration {
        self.spent
    }
}

struct Run<'h> {
    reviewer: &'h Reviewer<'h>,
    pair: Pair<'h>,
    limits: Limits,
    /// The sizes, and then the seeds.
    starts: Vec<Start>,
    ladder: Ladder,
    /// Several points can have the same bounds, so this has the names of the configurations.
    finished: BTreeMap<(String, Timing), Finished>,
    /// The work that the search for differences may still do.
    seeking: Duration,
    covered: Covered,
    result: EqualEvents,
}

/// Compares until that has used the share, or until a limit.
pub(super) fn compare(reviewer: &Reviewer<'_>, share: Share) -> EqualEvents {
    let pair = reviewer.pair;
    let options = &reviewer.hunt.options;
    if !pair.has_same_events() {
        return EqualEvents::default();
    }
    let mut run = Run {
        reviewer,
        pair,
        limits: Limits { deadline: share.deadline, ..options.limits.clone() },
        starts: Vec::new(),
        ladder: Ladder::default(),
        finished: BTreeMap::new(),
        seeking: (share.time / PARTS * SEEKING_PARTS).min(MOST_SEEKING),
        covered: Covered::default(),
        result: EqualEvents::default(),
    };
    // The ladder starts from the entries that the searches have found.
    let entries = reviewer.entries();
    if options.replays_stored {
        let ((), spent) = effort::measured(|| run.repeat_recorded_harms());
        run.result.spent += spent;
    }
    if reviewer.is_whole {
        run.climb(&entries, share);
    }
    if share.is_counted && run.limits.stopped() == Some(StopReason::Time) {
        reviewer.halt.out_of_time();
    }
    run.finish()
}

impl Run<'_> {
    fn is_over(&self) -> bool {
        let found = locked(&self.reviewer.found);
        let has_cost = found.wanted.is_any_new() && self.result.costs.iter().any(Cost::fails);
        has_cost || found.has_wanted(&self.reviewer.hunt.policy) || self.limits.stopped().is_some()
    }

    /// The share of a time limit does not end this, so that no short hunt passes a harm that we know.
    fn repeat_recorded_harms(&mut self) {
        let hunt = self.reviewer.hunt;
        let timed = std::mem::replace(&mut self.limits, Limits { deadline: None, ..hunt.options.limits.clone() });
        for Witness { config, path } in witnesses(self.pair.design) {
            if hunt.wanted.is_any_new() && self.is_over() {
                break;
            }
            self.follow(&config, path.as_ref());
        }
        self.limits = timed;
    }

    /// Follows the counterexamples of both sides, of which `own` has the design's, and then climbs the ladder.
    fn climb(&mut self, own: &[Entry], share: Share) {
        let design = self.pair.design;
        let mut entries = [own, self.reviewer.of_baseline].concat();
        entries.retain(|entry| !entry.case.is_stall());
        let sizes = design.compared_sizes();
        let seeds = design.seeds(&entries, self.reviewer.hunt.options.replays_stored);
        self.ladder = Ladder::new(sizes.len(), seeds.len(), design.plan.faults.values().map(Vec::len).collect());
        // The change acts in the bounds of a violation that only one side has.
        let is_shared =
            |entry: &Entry| own.iter().any(|own| own.name() == entry.name() && own.effect() == Some(Effect::Unchanged));
        for seed in entries.iter().filter(|entry| !is_shared(entry)).flat_map(|entry| design.seeds_of(entry)) {
            self.ladder.note_effect(sizes.len() + seeds.get_index_of(&seed).expect("it is one of the seeds"));
        }
        self.starts = sizes.into_iter().chain(seeds).collect();

        let follow_all =
            || entries.iter().filter(|entry| self.follow(&entry.case.config, Some(&entry.case.path))).count();
        let (followed, following) = effort::measured(follow_all);
        self.covered.counterexamples = followed;
        let (with_more_events, looking) = self.pair.broken_with_more_events(share.time / PARTS, &self.limits);
        // Without an effort, only the deadline ends the ladder.
        let budget = share.effort().map_or(Duration::MAX, |time| time / PARTS * LADDER_PARTS);
        let mut spent = Duration::ZERO;
        while spent < budget && !self.is_over() {
            let Some(cost) = self.next_batch(budget.saturating_sub(spent)) else { break };
            spent += cost;
        }
        // These come last, so that the report prefers an example without those events.
        for (sides, harmful) in &with_more_events {
            self.reviewer.enter_harm(sides, harmful, &mut self.result.costs);
        }
        self.result.spent += following + looking + spent;
    }

    /// Compares the designs on the events of one path of `config`, or else on all its events, in the user's size. Returns
    /// true if that has finished.
    fn follow(&mut self, config: &ComparedConfig, path: Option<&Indices>) -> bool {
        let states = if path.is_some() { ALONG_STATES } else { MOST_STATES };
        let limits = Limits { states: Some(states), ..self.limits.clone() };
        let script = path.map(|path| config.instance.script(path));
        let mut has_finished = false;
        for (question, _) in self.pair.design.in_own_size(config) {
            let Some(sides) = self.pair.sides(&question) else { continue };
            if let Ok(outcome) = sides.compared(Timing::Any, script.as_ref(), &limits) {
                has_finished |= outcome.comparison.cut.is_none();
                self.enter_harms(&sides, &outcome);
            }
        }
        has_finished
    }

    fn enter_harms(&mut self, sides: &Sides, outcome: &Outcome) {
        for harmful in &outcome.comparison.harms {
            self.reviewer.enter_harm(sides, harmful, &mut self.result.costs);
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
        if self.pair.design.config.is_patched {
            self.result.events.add(outcome);
        }
        if !self.seeking.is_zero() {
            let (found, cost) = effort::measured(|| differences::of(outcome, &self.limits));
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
            let question = self.pair.design.question_at(&self.starts[rung.point.0], &rung.point.1);
            let Some(sides) = question.and_then(|question| self.pair.sides(&question)) else { continue };
            let name = sides.changed.instance.name().to_owned();
            if let Some(known) = self.finished.get(&(name.clone(), rung.timing)) {
                self.ladder.finish(&rung, known.states, known.acts);
                continue;
            }
            if rung.is_seed() && !self.starts[rung.point.0].is_scout {
                self.covered.too_large.insert(name);
            }
            // A state has about four steps, and judging it counts as two more.
            reserved += Duration::from_nanos(6 * rung.limit() * self.pair.design.plan.prices().successor_ns);
            jobs.push((rung, sides));
        }
        jobs
    }

    /// The result and the cost of each job, in their order.
    fn run_all(&self, jobs: &[(Rung, Sides)]) -> Vec<(Result<Outcome, StopReason>, Duration)> {
        let queue = Mutex::new(jobs.iter().enumerate());
        let next_job = || queue.lock().expect("taking a job does not panic").next();
        let prices = self.pair.design.plan.prices();
        let limits = &self.limits;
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
            let threads: Vec<_> =
                (0..self.reviewer.hunt.options.threads.min(jobs.len())).map(|_| scope.spawn(work)).collect();
            threads.into_iter().flat_map(|thread| thread.join().unwrap_or_else(|panic| resume_unwind(panic))).collect()
        });
        results.sort_by_key(|(index, _)| *index);
        results.into_iter().map(|(_, result)| result).collect()
    }

    fn enter(&mut self, rung: Rung, sides: &Sides, result: Result<Outcome, StopReason>) {
        let outcome = match result {
            Ok(outcome) => outcome,
            Err(StopReason::States) => {
                let acts = || takes_effect(&sides.changed, &sides.baseline, Reach::Walks(WALKS), &self.limits);
                return self.ladder.retry(rung, || acts() != Ok(true));
            }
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
                if !self.follow(&sides.changed, Some(&harmful.path)) {
                    self.reviewer.enter_harm(sides, harmful, &mut self.result.costs);
                }
            }
            return;
        }
        self.covered.unmatched_events.extend(outcome.comparison.unmatched.iter().cloned());
        self.enter_harms(sides, &outcome);
    }

    fn finish(mut self) -> EqualEvents {
        let covered = &mut self.covered;
        let complete = |name: &String, timing| {
            self.finished.get(&(name.clone(), timing)).filter(|one| one.is_complete && !one.is_scout)
        };
        for name in self.finished.keys().map(|(name, _)| name).collect::<BTreeSet<_>>() {
            let in_race = complete(name, Timing::Any);
            let Some(finished) = in_race.or_else(|| complete(name, Timing::AtRest)) else { continue };
            covered.bounds += 1;
            covered.configurations.extend(in_race.map(|_| name.clone()));
            covered.only_without_a_race += usize::from(in_race.is_none());
            covered.with_effect += usize::from(finished.acts);
            covered.with_unmatched_events += usize::from(finished.has_unmatched_events);
        }
        covered.too_large.retain(|name| complete(name, Timing::Any).is_none());
        self.result.covered = self.reviewer.is_whole.then_some(self.covered);
        self.result.differences = differences::most_telling(self.result.differences);
        self.result.costs.sort_by_key(|cost| cost.harmful.harm.rank());
        self.result
    }
}
