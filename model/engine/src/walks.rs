//! Checks a configuration by seeded random walks, if it has too many states to search. The result covers only the
//! states that the walks visit.
//!
//! A walk makes the same choices as the [random path](crate::simulate) with the same seed and number. Every
//! property is checked in each of its states. The walks are deterministic, so the matrix stores their counts too. A
//! reported violation is the shortest that the walks found, and a shorter one may exist.

use std::collections::HashSet;
use std::hash::BuildHasherDefault;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::atomic::Ordering;
use std::time::Instant;

use nohash_hasher::NoHashHasher;

use crate::flags::ones;
use crate::limits::{Limits, Observer, Progress, StopReason};
use crate::path::Indices;
use crate::protocol::{Claim, Protocol, Walks};
use crate::runs::{Cost, Counted, Shortest};
use crate::simulate::{Random, uniform_walk};
use crate::world::{World, WorldState};

/// Steps between two checks of the clock and the memory.
const WATCH_STEPS: u64 = 1024;

/// Takes the walks. `each` receives every state with the path to it, and returns false to end the current walk.
fn take<P: Protocol>(
    world: &World<P>,
    walks: Walks,
    limits: &Limits,
    observer: &dyn Observer,
    mut each: impl FnMut(&WorldState<P>, &Indices) -> bool,
) -> (Progress, Option<StopReason>) {
    let hasher = super::world::STATE_HASHER;
    let mut seen = HashSet::<u64, BuildHasherDefault<NoHashHasher<u64>>>::default();
    let mut progress = Progress::default();
    let walk_all = || {
        for number in 0..walks.number {
            let mut cut = None;
            uniform_walk(world, Random::new(walks.seed, number), |state, path| {
                cut = limits.exceeded(progress.unique);
                if progress.generated % WATCH_STEPS == 0 {
                    observer.progress(progress);
                    cut = limits.reached(progress.unique);
                }
                if cut.is_some() {
                    return false;
                }
                progress.generated += 1;
                progress.unique += u64::from(seen.insert(hasher.hash_one(state)));
                progress.depth = progress.depth.max(path.steps() as u64);
                each(state, path) && (path.steps() as u64) < walks.steps
            });
            if cut.is_some() {
                return cut;
            }
        }
        observer.progress(progress);
        limits.exceeded(progress.unique)
    };
    let cut = catch_unwind(AssertUnwindSafe(walk_all)).unwrap_or(Some(StopReason::Panicked));
    (progress, cut)
}

/// Checks all properties along the walks, and counts the states that they visit.
pub fn count<P: Protocol>(protocol: &P, walks: Walks, limits: &Limits, observer: &dyn Observer) -> Counted {
    let start = Instant::now();
    let world = World::new(protocol.clone());
    let (progress, cut) = take(&world, walks, limits, observer, |state, path| {
        let failed = || world.control.failed.load(Ordering::Relaxed);
        let before = failed();
        world.observe(state);
        ones(failed() & !before).for_each(|property| observer.violation(property, path));
        true
    });
    Counted {
        progress,
        failed: world.control.failed.load(Ordering::Relaxed),
        applied: world.control.applied.load(Ordering::Relaxed),
        ignored: world.control.ignored.get().cloned(),
        cut,
        cost: Cost::since(start),
    }
}

/// Returns the shortest prefix of any walk that violates `claim`.
pub fn shortest<P: Protocol>(
    protocol: &P,
    walks: Walks,
    claim: &Claim<P>,
    limits: &Limits,
    observer: &dyn Observer,
) -> Shortest {
    let start = Instant::now();
    let world = World::new(protocol.clone());
    let mut best: Option<Indices> = None;
    let (progress, cut) = take(&world, walks, limits, observer, |state, path| {
        let shorter = best.as_ref().is_none_or(|best| path.steps() < best.steps());
        if shorter && !(claim.holds)(&world, state) {
            best = Some(path.clone());
        }
        best.as_ref().is_none_or(|best| path.steps() + 1 < best.steps())
    });
    Shortest { path: best, progress, cut, cost: Cost::since(start) }
}
