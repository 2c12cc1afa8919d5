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

use serde::Serialize;
use serde::de::DeserializeOwned;
use stateright::Model;
use timely::container::{CapacityContainerBuilder, DrainContainer};
use timely::dataflow::channels::pact::ExchangeCore;
use timely::dataflow::operators::generic::Operator;
use timely::dataflow::operators::{Capability, ConnectLoop, Feedback, Probe};
use timely::worker::Worker;

use super::expand::{Expand, Expander, Find};
use super::fingerprint::Fingerprint;
use super::known::{DEEPEST, Known};
use super::live::{Live, Stopped};
use super::records::{Record, Records};
use super::waiting::Waiting;

/// The number of states, per worker in the search, to expand before the operator yields. This is enough to fill one
/// container for each worker.
const CHUNK: usize = 256;

/// How long an idle worker parks before it checks the stop flag.
const PARK_TIMEOUT: Duration = Duration::from_millis(20);

/// One worker's partition of the state space.
pub(super) struct Owned<F: Fingerprint> {
    /// The visited states that this worker owns.
    pub known: Known<F>,
    /// The number of states that this worker generated, including duplicates.
    pub generated: u64,
    /// For each property, the first violation or example among this worker's states.
    pub first: Vec<Find<F>>,
}

struct Explorer<F: Fingerprint> {
    expander: Box<dyn Expand<F>>,
    owned: Owned<F>,
    /// This worker's index. `peers` is the total number of workers.
    index: u64,
    peers: u64,
    /// The error that stopped this worker, if any.
    broken: Option<String>,
}

impl<F: Fingerprint> Explorer<F> {
    fn new(expander: Box<dyn Expand<F>>, worker: &Worker) -> Self {
        let first = vec![None; expander.properties()];
        let owned = Owned { known: Known::default(), generated: 0, first };
        Self { expander, owned, index: worker.index() as u64, peers: worker.peers() as u64, broken: None }
    }

    /// Returns the initial states that this worker owns.
    fn start(&mut self) -> Waiting<F> {
        let mut waiting = Waiting::default();
        let Self { owned, index, peers, .. } = self;
        let started = self.expander.start(&mut |fingerprint, encoded| {
            if fingerprint.bits() % *peers == *index {
                owned.generated += 1;
                if owned.known.insert(fingerprint, fingerprint, 0) {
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
        let Self { expander, owned: Owned { known, generated, first }, index, peers, .. } = self;
        for _ in 0..CHUNK * usize::try_from(*peers).unwrap_or(1) {
            let Some((fingerprint, encoded)) = waiting.pop() else { break };
            let made = expander.expand(encoded, (depth, fingerprint), first, &mut |record| {
                if record.fingerprint.bits() % *peers != *index {
                    give(record);
                } else if known.insert(record.fingerprint, record.parent, depth + 1) {
                    deeper.push(record.fingerprint, record.encoded);
                }
            });
            match made {
                Ok(made) if made > 0 && depth >= DEEPEST => {
                    self.broken = Some(format!("a state is more than {DEEPEST} steps from the start"));
                    break;
                }
                Ok(made) => *generated += made,
                Err(broken) => {
                    self.broken = Some(broken);
                    break;
                }
            }
        }
    }
}

/// Searches all states of a model. Every worker must call this.
pub(super) fn explore<M, F>(worker: &mut Worker, model: M, live: &Live) -> Result<Owned<F>, Stopped>
where
    M: Model + 'static,
    M::State: Serialize + DeserializeOwned,
    F: Fingerprint,
{
    run(worker, Box::new(Expander::new(model)), live)
}

fn run<F: Fingerprint>(worker: &mut Worker, expander: Box<dyn Expand<F>>, live: &Live) -> Result<Owned<F>, Stopped> {
    let explorer = Rc::new(RefCell::new(Explorer::new(expander, worker)));
    let counters = live.counters(worker);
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
                            if explorer.owned.known.insert(fingerprint, parent, depth) {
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
                    let Owned { known, generated, .. } = &explorer.owned;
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
        Ok(explorer) => Ok(explorer.into_inner().owned),
        Err(_) => Err(live.broken("a dataflow that is over did not go".to_owned())),
    }
}

/// Runs one scheduling step of a worker, then checks the stop flag.
pub(super) fn step(worker: &mut Worker, live: &Live) -> Result<(), Stopped> {
    worker.step_or_park(Some(PARK_TIMEOUT));
    live.check()
}
