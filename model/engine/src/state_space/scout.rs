//! Seeded random walks beside a large search. A walk reaches a deep violation long before a breadth-first search does.
//!
//! A finished search finds every violation that a walk can find, by a path that is no longer. So the walks change a
//! result only if a limit ends the search, and their share of the time may depend on the clock.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use crate::flags::PropertyFlags;
use crate::limits::{Limits, Observer, Progress};
use crate::path::Indices;
use crate::protocol::Catalogue;
use crate::script::Script;
use crate::simulate::Random;
use crate::swarm::{self, Choice};
use crate::world::World;

/// A search is large once it has this many states, which take less than 0.1 seconds.
const LARGE_STATES: u64 = 40_000;
/// The steps of the walks that share a seed. They take about 10 milliseconds.
const BATCH_STEPS: u64 = 4_000;
/// Up to this many steps, the walks take one for each state of the search.
const FIRST_STEPS: u64 = 48_000;
/// Afterwards they get one part in this many of the time.
const SHARE: u32 = 25;
/// The pause between two looks for an idle thread.
const PAUSE: Duration = Duration::from_millis(20);

/// Takes walks in one configuration.
pub(super) trait Walker: Sync {
    /// Returns the violations of the properties in `open` that the batch with this number finds.
    fn walk(&self, batch: u64, open: u64, limits: &Limits) -> BTreeMap<usize, Indices>;
    /// Leaves out the steps that a violation does not need.
    fn shortened(&self, path: &Indices, property: usize) -> Indices;
}

impl<P: Catalogue> Walker for World<P> {
    fn walk(&self, batch: u64, open: u64, limits: &Limits) -> BTreeMap<usize, Indices> {
        // Some bugs need a very late message, and others need all faults close together.
        let choice = if batch.is_multiple_of(2) { Choice::Uniform } else { Choice::Weighted };
        let (wanted, random) = (PropertyFlags { failed: open, applied: 0 }, &mut Random::new(0, batch));
        let steps = usize::try_from(BATCH_STEPS).expect("a batch is small");
        swarm::sample(self, (&Indices(vec![0]), choice), random, steps, wanted, limits).violations
    }

    fn shortened(&self, path: &Indices, property: usize) -> Indices {
        let script = Script::of(self, path).expect("the walk took this path").shortened(self, property);
        script.follow(self, property).expect("the shortened steps still violate the property")
    }
}

/// Stands between a search and its observer, and takes walks whenever the search reports its progress.
pub(super) struct Scout<'a> {
    walker: &'a dyn Walker,
    observer: &'a dyn Observer,
    limits: &'a Limits,
    start: Instant,
    tally: Mutex<Tally>,
}

#[derive(Default)]
struct Tally {
    /// The highest state count that a search has reported.
    states: u64,
    batches: u64,
    spent: Duration,
    /// The properties whose violation nobody has announced, one bit each.
    open: u64,
    /// The violations that only the walks have found.
    found: BTreeMap<usize, Indices>,
}

impl<'a> Scout<'a> {
    pub(super) fn new(walker: &'a dyn Walker, properties: u64, limits: &'a Limits, observer: &'a dyn Observer) -> Self {
        let tally = Mutex::new(Tally { open: properties, ..Tally::default() });
        Self { walker, observer, limits, start: Instant::now(), tally }
    }

    fn tally(&self) -> MutexGuard<'_, Tally> {
        self.tally.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn has_turn(&self) -> bool {
        let Tally { states, batches, spent, .. } = *self.tally();
        let is_behind = batches * BATCH_STEPS < states.min(FIRST_STEPS) || spent * SHARE < self.start.elapsed();
        states >= LARGE_STATES && is_behind && self.limits.stopped().is_none()
    }

    fn take_batch(&self) {
        let (start, mut tally) = (Instant::now(), self.tally());
        let (batch, open) = (tally.batches, tally.open);
        tally.batches += 1;
        drop(tally);
        let violations = self.walker.walk(batch, open, self.limits);
        let mut tally = self.tally();
        tally.spent += start.elapsed();
        for (property, path) in violations {
            // The search or another walk may have found it in the meantime.
            if tally.open >> property & 1 == 1 {
                tally.open &= !(1 << property);
                self.observer.sampled_violation(property, &path);
                tally.found.insert(property, path);
            }
        }
    }

    /// The properties that neither a walk nor the search has violated.
    pub(super) fn open(&self) -> u64 {
        self.tally().open
    }

    /// Runs a search that uses one thread, and takes walks on the `spare` ones until it ends.
    pub(super) fn beside<T>(&self, spare: &AtomicUsize, search: impl FnOnce() -> T) -> T {
        let ended = AtomicBool::new(false);
        std::thread::scope(|scope| {
            let walks = scope.spawn(|| {
                while !ended.load(Ordering::Relaxed) && self.limits.stopped().is_none() {
                    self.use_idle_threads(spare);
                }
            });
            // The walks must also end if the search panics.
            let _end = std::mem::DropGuard::new(walks.thread(), |walks| {
                ended.store(true, Ordering::Relaxed);
                walks.unpark();
            });
            search()
        })
    }

    /// Borrows the threads for one batch each, because the search of another configuration may want them too.
    fn use_idle_threads(&self, spare: &AtomicUsize) {
        let borrowed = spare.swap(0, Ordering::Relaxed);
        if borrowed == 0 {
            return std::thread::park_timeout(PAUSE);
        }
        std::thread::scope(|scope| {
            for _ in 1..borrowed {
                scope.spawn(|| self.take_batch());
            }
            self.take_batch();
        });
        spare.fetch_add(borrowed, Ordering::Relaxed);
        // A search that wants the threads looks for them between two of its batches.
        std::thread::park_timeout(PAUSE / 40);
    }

    /// The violations for which the search has no path, without their needless steps.
    pub(super) fn finish(self) -> BTreeMap<usize, Indices> {
        let found = std::mem::take(&mut self.tally().found);
        found.into_iter().map(|(property, path)| (property, self.walker.shortened(&path, property))).collect()
    }
}

impl Observer for Scout<'_> {
    fn progress(&self, progress: Progress) {
        self.observer.progress(progress);
        let mut tally = self.tally();
        tally.states = tally.states.max(progress.unique);
        drop(tally);
        while self.has_turn() {
            self.take_batch();
        }
    }

    fn violation(&self, property: usize, path: &Indices) {
        let mut tally = self.tally();
        tally.open &= !(1 << property);
        tally.found.remove(&property);
        self.observer.violation(property, path);
    }
}
