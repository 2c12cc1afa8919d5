//! The searches of `check --engine stateright`, which use Stateright's own checkers.
//!
//! [`count`] searches all states and checks all properties. It is normally depth-first, which needs 15 bytes per state.
//! It does not stop at a violation, so its state counts can be stored in the matrix.
//!
//! [`shortest`] searches for a violation of one property, breadth-first and on one thread. With a second property or
//! thread, Stateright's counterexample may not be the shortest.

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::sync::mpsc::{self, RecvTimeoutError};
use std::time::{Duration, Instant};

use stateright::{Checker, Model, Property};

use crate::erased::ErasedWorld;
use crate::limits::{Limits, Observer, Progress, StopReason, resident_bytes};
use crate::path::Indices;
use crate::protocol::{Claim, Protocol};
use crate::world::{Control, World};

/// How often [`watch`] checks the limits and reports progress.
const INTERVAL: Duration = Duration::from_millis(50);

/// The time and memory that a search used.
#[derive(Clone, Copy, Debug, Default, PartialEq, serde::Serialize, serde::Deserialize)]
pub struct Cost {
    /// The elapsed wall-clock time, in seconds.
    pub seconds: f64,
    /// The resident memory of the whole process when the search ended, in bytes. 0 if the system does not report it.
    pub memory_bytes: u64,
}

impl Cost {
    pub(crate) fn since(start: Instant) -> Self {
        Self { seconds: start.elapsed().as_secs_f64(), memory_bytes: resident_bytes().unwrap_or(0) }
    }
}

/// The result of a search that counts the states and checks all properties.
#[derive(Clone, Debug, PartialEq, serde::Serialize, serde::Deserialize)]
pub struct Counted {
    /// The state counts and the depth.
    pub progress: Progress,
    /// The properties that at least one state violates, one bit each.
    pub failed: u64,
    /// The properties whose precondition was true in some state, one bit each. Each further bit stands for one of the
    /// protocol's [conditions](Protocol::conditions), and is set if its excluded event happened.
    pub applied: u64,
    /// The description of an event whose handler neither changed state nor sent a message. This is a bug in the model.
    pub ignored: Option<String>,
    /// The reason why the search stopped early, if it did. The other fields are then incomplete.
    pub cut: Option<StopReason>,
    /// The time and memory used.
    pub cost: Cost,
}

/// The search order of [`count`]. Both orders give the same numbers of unique and generated states.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Order {
    /// Depth-first, which `check --engine stateright` uses.
    DepthFirst,
    /// Breadth-first, for comparing time and memory with the depth-first search.
    BreadthFirst,
}

/// Searches all states of a protocol on `threads` threads, and checks every property.
pub fn count<P: Protocol>(
    protocol: &P,
    order: Order,
    threads: usize,
    limits: &Limits,
    observer: &dyn Observer,
) -> Counted {
    let mut world = World::new(protocol.clone());
    // Register one property that is never found, so that the search covers the whole state space. Stateright
    // evaluates it once per unique state, so it also checks the real properties. Registering those separately would
    // cost one concurrent map lookup per property and state.
    world.properties = vec![Property::sometimes("exhausted", |world: &World<P>, state| {
        world.observe(state);
        false
    })];
    let control = Arc::clone(&world.control);
    count_erased(ErasedWorld::new(world), &control, order, threads, limits, observer)
}

fn count_erased(
    model: ErasedWorld,
    control: &Control,
    order: Order,
    threads: usize,
    limits: &Limits,
    observer: &dyn Observer,
) -> Counted {
    let start = Instant::now();
    let before = limits.reached(0);
    let checker = model.checker().threads(threads.max(1));
    let (progress, cut) = match (before, order) {
        (Some(cut), _) => (Progress::default(), Some(cut)),
        (None, Order::DepthFirst) => watch(&mut checker.spawn_dfs(), control, limits, observer),
        (None, Order::BreadthFirst) => watch(&mut checker.spawn_bfs(), control, limits, observer),
    };
    Counted {
        progress,
        failed: control.failed.load(Ordering::Relaxed),
        applied: control.applied.load(Ordering::Relaxed),
        ignored: control.ignored.get().cloned(),
        cut,
        cost: Cost::since(start),
    }
}

/// The result of a search for the shortest violation of one property.
#[derive(Clone, Debug, PartialEq)]
pub struct Shortest {
    /// The shortest path to a violating state. `None` if the property holds, or if the search stopped before it found
    /// one.
    pub path: Option<Indices>,
    /// The number of states searched.
    pub progress: Progress,
    /// The reason why the search stopped early, if it did.
    pub cut: Option<StopReason>,
    /// The time and memory used.
    pub cost: Cost,
}

/// Searches for the shortest path to a state that violates `claim`.
pub fn shortest<P: Protocol>(protocol: &P, claim: &Claim<P>, limits: &Limits, observer: &dyn Observer) -> Shortest {
    let mut world = World::new(protocol.clone());
    world.properties = vec![Property::always(claim.id, claim.holds)];
    let control = Arc::clone(&world.control);
    shortest_erased(ErasedWorld::new(world), &control, claim.id, limits, observer)
}

fn shortest_erased(
    model: ErasedWorld,
    control: &Control,
    property: &'static str,
    limits: &Limits,
    observer: &dyn Observer,
) -> Shortest {
    let start = Instant::now();
    if let Some(cut) = limits.reached(0) {
        return Shortest { path: None, progress: Progress::default(), cut: Some(cut), cost: Cost::since(start) };
    }
    let mut checker = model.checker().threads(1).spawn_bfs();
    let (progress, cut) = watch(&mut checker, control, limits, observer);
    // Stateright replays the path to rebuild it, and a stopped `World` lists no actions.
    control.stop.store(false, Ordering::Relaxed);
    let path = checker
        .discovery(property)
        .map(|path| Indices(path.encode(checker.model()).split('/').filter_map(|index| index.parse().ok()).collect()));
    // A breadth-first search finds the shortest violation first, so a later limit does not affect the result.
    let cut = if path.is_some() { None } else { cut };
    Shortest { path, progress, cut, cost: Cost::since(start) }
}

fn widen(number: usize) -> u64 {
    u64::try_from(number).unwrap_or(u64::MAX)
}

/// Waits for a Stateright checker to finish, and stops it if it reaches a limit.
///
/// Returns the final counters and the reason for an early stop, if any.
fn watch(
    checker: &mut impl Checker<ErasedWorld>,
    control: &Control,
    limits: &Limits,
    observer: &dyn Observer,
) -> (Progress, Option<StopReason>) {
    let handles = checker.handles();
    let (sender, ended) = mpsc::channel();
    let waiter = std::thread::spawn(move || {
        let panicked = handles.into_iter().filter_map(|handle| handle.join().err()).count() > 0;
        // The send fails only if the calling thread has panicked.
        let _ = sender.send(panicked);
    });
    let mut cut = None;
    let look = |checker: &dyn Checker<ErasedWorld>| Progress {
        unique: widen(checker.unique_state_count()),
        generated: widen(checker.state_count()),
        depth: widen(checker.max_depth()),
    };
    loop {
        match ended.recv_timeout(INTERVAL) {
            Ok(false) => break,
            Ok(true) | Err(RecvTimeoutError::Disconnected) => {
                cut = Some(StopReason::Panicked);
                break;
            }
            Err(RecvTimeoutError::Timeout) => {
                let progress = look(checker);
                observer.progress(progress);
                if cut.is_none() {
                    cut = limits.reached(progress.unique);
                    if cut.is_some() {
                        control.stop.store(true, Ordering::Relaxed);
                    }
                }
            }
        }
    }
    let _ = waiter.join();
    let progress = look(checker);
    observer.progress(progress);
    (progress, cut.or_else(|| limits.exceeded(progress.unique)))
}
