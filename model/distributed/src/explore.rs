//! The search as a dataflow: one operator in a feedback loop. A record's timestamp is the depth of its state.
//!
//! ```text
//!   +--> route by fingerprint to the owner --> drop if visited, else queue
//!   |                                                        |
//!   |                                                        v
//!   +------- successors, at depth + 1 <------- expand once the depth is complete
//! ```
//!
//! If a worker owns a successor that it generates, it queues that state directly and holds a capability for its depth.
//! So a single worker sends no records.
//!
//! The frontier passes a depth once all workers have received all records of that depth. Each state therefore has its
//! smallest depth, and its owner has seen all candidate parents. The operator expands states in chunks and yields
//! between them, so it receives pending records before it sends more.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::time::Duration;

use stateright::Expectation;
use timely::container::{CapacityContainerBuilder, DrainContainer};
use timely::dataflow::channels::pact::ExchangeCore;
use timely::dataflow::operators::generic::Operator;
use timely::dataflow::operators::{Capability, ConnectLoop, Feedback, Probe};
use timely::worker::Worker;

use super::fingerprint::Fingerprint;
use super::known::{DEEPEST, Known};
use super::live::{Live, Stopped};
use super::records::{Record, Records};
use super::waiting::Waiting;
use fencepost_engine::expand::{Expand, Find};

/// The number of states, per worker in the search, to expand before the operator yields. This is enough to fill one
/// container for each worker.
const CHUNK: usize = 256;

/// How long an idle worker parks before it checks the stop flag.
const PARK_TIMEOUT: Duration = Duration::from_millis(20);

/// One worker's partition of the state space after a search, with fingerprints of either width as `u128`.
pub(crate) struct Owned {
    pub model: Box<dyn Expand>,
    /// Hashes an encoded state.
    pub fingerprint: fn(&[u8]) -> u128,
    /// Returns the parent and depth of a state, or `None` if this worker does not own it.
    pub parent: Box<dyn Fn(u128) -> Option<(u128, u32)>>,
    /// The number of distinct states that this worker owns.
    pub unique: u64,
    /// The number of states that this worker generated, including duplicates.
    pub generated: u64,
    /// The greatest depth of this worker's states, in steps.
    pub depth: u32,
    /// For each property, the first violation or example among this worker's states.
    pub first: Vec<Find>,
}

struct Explorer<F: Fingerprint> {
    expander: Box<dyn Expand>,
    /// The visited states that this worker owns.
    known: Known<F>,
    generated: u64,
    first: Vec<Find>,
    /// This worker's index. `peers` is the total number of workers.
    index: u64,
    peers: u64,
    /// The error that stopped this worker, if any.
    broken: Option<String>,
}

impl<F: Fingerprint + Into<u128> + TryFrom<u128>> Explorer<F> {
    fn new(expander: Box<dyn Expand>, worker: &Worker) -> Self {
        let first = vec![None; expander.expectations().len()];
        let (index, peers) = (worker.index() as u64, worker.peers() as u64);
        Self { expander, known: Known::default(), generated: 0, first, index, peers, broken: None }
    }

    /// Returns the initial states that this worker owns.
    fn start(&mut self) -> Waiting<F> {
        let mut waiting = Waiting::default();
        let Self { known, generated, index, peers, .. } = self;
        let started = self.expander.start(&mut |_, encoded| {
            let fingerprint = F::of(encoded);
            if fingerprint.bits() % *peers == *index {
                *generated += 1;
                if known.insert(fingerprint, fingerprint, 0) {
                    waiting.push(fingerprint, encoded);
                }
            }
        });
        self.broken = started.err();
        waiting
    }

    /// Expands one chunk of the states in `waiting`. New successors that this worker owns go to `deeper`, and those of
    /// other workers go to `give`.
    fn expand(
        &mut self,
        depth: u32,
        waiting: &mut Waiting<F>,
        deeper: &mut Waiting<F>,
        give: &mut dyn FnMut(Record<'_, F>),
    ) {
        let Self { expander, known, generated, first, index, peers, .. } = self;
        for _ in 0..CHUNK * usize::try_from(*peers).unwrap_or(1) {
            let Some((parent, encoded)) = waiting.pop() else { break };
            let before = *generated;
            let expanded = expander.expand(encoded, (depth, parent.into()), first, &mut |_, encoded| {
                *generated += 1;
                let fingerprint = F::of(encoded);
                if fingerprint.bits() % *peers != *index {
                    give(Record { fingerprint, parent, encoded });
                } else if known.insert(fingerprint, parent, depth + 1) {
                    deeper.push(fingerprint, encoded);
                }
            });
            let too_deep = *generated > before && depth >= DEEPEST;
            let too_deep = too_deep.then(|| format!("a state is more than {DEEPEST} steps from the start"));
            if let Some(broken) = expanded.err().or(too_deep) {
                self.broken = Some(broken);
                break;
            }
        }
    }

    fn finish(self) -> Owned {
        let Self { expander, known, generated, first, .. } = self;
        let (unique, depth) = (known.unique(), known.deepest());
        let parent = Box::new(move |state| {
            let (parent, depth) = known.parent(F::try_from(state).ok()?)?;
            Some((parent.into(), depth))
        });
        Owned { model: expander, fingerprint: |encoded| F::of(encoded).into(), parent, unique, generated, depth, first }
    }
}

/// Searches all states of a model, with fingerprints of the type `F`. Every worker must call this.
pub(crate) fn explore<F>(worker: &mut Worker, expander: Box<dyn Expand>, live: &Live) -> Result<Owned, Stopped>
where
    F: Fingerprint + Into<u128> + TryFrom<u128>,
{
    let explorer = Rc::new(RefCell::new(Explorer::<F>::new(expander, worker)));
    let counters = live.counters(worker);
    counters.violated().push(0);
    let expectations = explorer.borrow().expander.expectations();
    let inside = Rc::clone(&explorer);
    let probe = worker.dataflow::<u32, _, _>(|scope| {
        let (handle, arrivals) = scope.feedback::<Records<F>>(1);
        let to_owner = ExchangeCore::<CapacityContainerBuilder<Records<F>>, _>::new_core(|record: &Record<'_, F>| {
            record.fingerprint.bits()
        });
        let steps = arrivals.unary_frontier::<CapacityContainerBuilder<Records<F>>, _, _, _>(
            to_owner,
            "own and expand",
            |capability, info| {
                let again = scope.activator_for(info.address);
                // The queued states by depth. Usually only the current depth and the next are present.
                let mut levels: BTreeMap<u32, (Capability<u32>, Waiting<F>)> = BTreeMap::new();
                let start = inside.borrow_mut().start();
                if !start.is_empty() {
                    levels.insert(0, (capability, start));
                }
                move |(input, frontier), output| {
                    let mut explorer = inside.borrow_mut();
                    input.for_each(|capability, records| {
                        let Some(depth) = capability.least().copied() else { return };
                        let mut level = levels.remove(&depth);
                        for Record { fingerprint, parent, encoded } in records.drain() {
                            if explorer.known.insert(fingerprint, parent, depth) {
                                let (_, waiting) = level.get_or_insert_with(|| {
                                    (capability.delayed(&depth, output.output_index()), Waiting::default())
                                });
                                waiting.push(fingerprint, encoded);
                            }
                        }
                        levels.extend(level.map(|level| (depth, level)));
                    });
                    if let Some(level) = levels.first_entry()
                        && !frontier.less_equal(level.key())
                    {
                        let (depth, (capability, mut waiting)) = level.remove_entry();
                        let deeper = levels.remove(&(depth + 1));
                        let (hold, mut deeper) =
                            deeper.unwrap_or_else(|| (capability.delayed(&(depth + 1)), Waiting::default()));
                        let mut session = output.session(&capability);
                        explorer.expand(depth, &mut waiting, &mut deeper, &mut |record| session.give(record));
                        drop(session);
                        if !deeper.is_empty() {
                            levels.insert(depth + 1, (hold, deeper));
                        }
                        if !waiting.is_empty() {
                            levels.insert(depth, (capability, waiting));
                            again.activate();
                        }
                    }
                    let Explorer { known, generated, first, .. } = &*explorer;
                    for (property, (first, expectation)) in (0..u64::BITS).zip(first.iter().zip(&expectations)) {
                        if first.is_some() && *expectation == Expectation::Always {
                            *counters.violated().last_mut().expect("this search has an entry") |= 1 << property;
                        }
                    }
                    counters.set(known.unique(), *generated, known.deepest());
                }
            },
        );
        let (probe, steps) = steps.probe();
        steps.connect_loop(handle);
        probe
    });
    while !probe.done() {
        step(worker, live)?;
        if let Some(broken) = explorer.borrow_mut().broken.take() {
            return Err(live.broken(broken));
        }
    }
    // A finished dataflow keeps its reference to the explorer until the worker's next step drops it.
    while Rc::strong_count(&explorer) > 1 && worker.has_dataflows() {
        step(worker, live)?;
    }
    match Rc::try_unwrap(explorer) {
        Ok(explorer) => Ok(explorer.into_inner().finish()),
        Err(_) => Err(live.broken("a dataflow that is over did not go".to_owned())),
    }
}

/// Runs one scheduling step of a worker, then checks the stop flag.
pub(crate) fn step(worker: &mut Worker, live: &Live) -> Result<(), Stopped> {
    worker.step_or_park(Some(PARK_TIMEOUT));
    live.check()
}
