//! Orders the comparisons of equal events.
//!
//! Most bounds give both designs the same graph, so the ladder prefers the *hot* ones: those next to bounds in which the
//! change acts. Each size has its own queues, with and without a race, which share the time. A graph that exceeds its limit
//! returns later with a higher one.
//!
//! A *seed* is a set of bounds that is known to matter, such as those of a counterexample. Faults are added to it only if
//! the change acts there.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet, BinaryHeap};

use fencepost_engine::comparison::Timing;

/// The limit of a first attempt.
const FIRST_STATES: u64 = 3_000;
/// A larger graph takes too much memory.
pub const MOST_STATES: u64 = 1_000_000;
/// One more fault takes about this many times as many states. So does a race, and a repeated attempt gets that many.
const GROWTH: u64 = 3;
/// Building two configurations takes as long as this many states.
const LEAST_WORK: u64 = 300;

/// The index of a size or a seed, and the level of each fault.
pub type Point = (usize, Vec<usize>);

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Rung {
    pub point: Point,
    pub timing: Timing,
    /// The expected number of states.
    pub estimate: u64,
    heat: Heat,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Heat {
    Seed,
    /// A large seed in which the change was not seen to act.
    IdleSeed,
    /// The change acts with one fault less, or with the other timing.
    Hot,
    Cold,
}

impl Rung {
    /// The most states that the baseline's graph may have.
    pub fn limit(&self) -> u64 {
        (GROWTH * self.estimate).clamp(FIRST_STATES, MOST_STATES)
    }

    pub(super) fn is_seed(&self) -> bool {
        self.heat == Heat::Seed
    }

    fn work(&self) -> u64 {
        self.estimate.max(LEAST_WORK)
    }
}

/// All seeds share their queues, which have no size.
type QueueKey = (Heat, Option<usize>, Timing);

#[derive(Default)]
struct Queue {
    /// By their cost.
    waiting: BinaryHeap<Reverse<(u64, Rung)>>,
    /// The states of its graphs so far.
    spent: u64,
}

#[derive(Default)]
pub struct Ladder {
    sizes: usize,
    /// The number of levels of each fault.
    levels: Vec<usize>,
    queues: BTreeMap<QueueKey, Queue>,
    /// The states of each finished comparison.
    finished: BTreeMap<(Timing, Point), u64>,
    heated: BTreeSet<(Timing, Point)>,
    acting: BTreeSet<Point>,
}

impl Ladder {
    /// The indices of the seeds follow those of the sizes.
    pub fn new(sizes: usize, seeds: usize, levels: Vec<usize>) -> Self {
        let mut ladder = Self { sizes, levels, ..Self::default() };
        for index in 0..sizes + seeds {
            let heat = if index < sizes { Heat::Cold } else { Heat::Seed };
            for timing in [Timing::AtRest, Timing::Any] {
                let point = (index, vec![0; ladder.levels.len()]);
                ladder.heated.extend((heat == Heat::Seed).then(|| (timing, point.clone())));
                ladder.add(Rung { point, timing, estimate: 0, heat });
            }
        }
        ladder
    }

    /// The change is known to act in the seed with this index.
    pub(super) fn note_effect(&mut self, seed: usize) {
        self.acting.insert((seed, vec![0; self.levels.len()]));
    }

    fn queue_of(&mut self, rung: &Rung) -> &mut Queue {
        let size = Some(rung.point.0).filter(|index| *index < self.sizes);
        self.queues.entry((rung.heat, size, rung.timing)).or_default()
    }

    fn add(&mut self, rung: Rung) {
        // Fewer kinds of fault go first, and then lower levels.
        let penalty: u64 = rung.point.1.iter().filter(|level| **level > 0).map(|level| 3 + *level as u64).product();
        self.queue_of(&rung).waiting.push(Reverse((rung.work().saturating_mul(penalty), rung)));
    }

    /// How fast a queue earns its next graph. The seeds together get about as much time as all sizes.
    fn share(&self, (heat, size, _): QueueKey) -> u64 {
        match (heat, size) {
            (Heat::Cold, _) => 1,
            (Heat::Hot, Some(_)) | (Heat::IdleSeed, _) => 3,
            (Heat::Hot, None) => self.sizes as u64,
            (Heat::Seed, _) => 4 * self.sizes as u64,
        }
    }

    /// The next comparison. Its expected work is charged at once, so that several can run together.
    pub fn take(&mut self) -> Option<Rung> {
        loop {
            let due = |(key, queue): (&QueueKey, &Queue)| {
                let Reverse((_, rung)) = queue.waiting.peek()?;
                Some(((queue.spent + rung.work()) / self.share(*key), *key))
            };
            let (_, key) = self.queues.iter().filter_map(due).min()?;
            let Reverse((_, rung)) = self.queues.get_mut(&key)?.waiting.pop()?;
            let key = (rung.timing, rung.point.clone());
            let has_hot_copy = rung.heat == Heat::Cold && self.heated.contains(&key);
            if !has_hot_copy && !self.finished.contains_key(&key) {
                self.queue_of(&rung).spent += rung.work();
                return Some(rung);
            }
        }
    }

    /// Returns a comparison whose graph had more states than its limit. `seems_idle` is asked once for a seed.
    pub fn retry(&mut self, mut rung: Rung, seems_idle: impl FnOnce() -> bool) {
        // It has cost only the baseline's graph.
        self.charge(&rung, rung.limit() / 2);
        if rung.is_seed() && rung.estimate == 0 && !self.acting.contains(&rung.point) && seems_idle() {
            rung.heat = Heat::IdleSeed;
        }
        if rung.limit() < MOST_STATES {
            self.add(Rung { estimate: 4 * rung.limit() / GROWTH, ..rung });
        }
    }

    fn charge(&mut self, rung: &Rung, states: u64) {
        let spent = &mut self.queue_of(rung).spent;
        *spent = *spent - rung.work() + states.max(LEAST_WORK);
    }

    /// `acts` is true if the two graphs differed.
    pub fn finish(&mut self, rung: &Rung, states: u64, acts: bool) {
        self.charge(rung, states);
        let Rung { point, timing, .. } = rung.clone();
        self.finished.insert((timing, point.clone()), states);
        if acts {
            self.acting.insert(point.clone());
            match timing {
                Timing::AtRest => self.heat(point.clone(), Timing::Any, GROWTH * states),
                Timing::Any => self.heat(point.clone(), Timing::AtRest, states / GROWTH),
            }
        }
        for fault in 0..self.levels.len() {
            if point.1[fault] == self.levels[fault] {
                continue;
            }
            let mut next = point.clone();
            next.1[fault] += 1;
            if acts {
                self.heat(next, timing, GROWTH * states);
            } else if let Some(largest) = self.largest_subset(&next, timing).filter(|_| point.0 < self.sizes) {
                self.add(Rung { point: next, timing, estimate: GROWTH * largest, heat: Heat::Cold });
            }
        }
    }

    fn heat(&mut self, point: Point, timing: Timing, estimate: u64) {
        if self.heated.insert((timing, point.clone())) {
            self.add(Rung { point, timing, estimate, heat: Heat::Hot });
        }
    }

    /// The most states among the points with one fault less, if all of those are finished.
    fn largest_subset(&self, point: &Point, timing: Timing) -> Option<u64> {
        let mut largest = 0;
        for fault in (0..point.1.len()).filter(|fault| point.1[*fault] > 0) {
            let mut subset = point.clone();
            subset.1[fault] -= 1;
            largest = largest.max(*self.finished.get(&(timing, subset))?);
        }
        Some(largest)
    }
}
