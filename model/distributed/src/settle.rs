//! Combines the workers' results after a search, and reconstructs the counterexample paths.
//!
//! A path is rebuilt backwards, in rounds. In each round the owner of its earliest state broadcasts that state's parent.
//! The model then replays the resulting fingerprints, and takes the first action that leads to each.
//! Ties between violations and between parents go to the smallest fingerprint, so the path is the same for any number
//! of workers.

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use stateright::Expectation;
use timely::Bincode;
use timely::worker::Worker;

use fencepost_engine::limits::resident_bytes;
use fencepost_engine::path::Indices;

use super::explore::{Owned, step};
use super::live::{Live, Stopped};
use fencepost_engine::expand::Find;

/// One worker's statistics.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Share {
    /// The worker's index among the workers of all processes.
    pub worker: usize,
    /// The index of the worker's process.
    pub process: usize,
    /// The number of distinct states that the worker owns.
    pub unique: u64,
    /// The number of states that the worker generated, including duplicates.
    pub generated: u64,
    /// The resident memory of the worker's process at the end of the search, in bytes.
    pub memory_bytes: u64,
}

/// The first violation of an `always` property, or the first example of a `sometimes` property.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct First {
    /// The number of steps from the initial state.
    pub depth: u32,
    /// The path to a violation. `None` for an example.
    pub path: Option<Indices>,
}

/// The result of a search. Every worker receives the same value.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Explored {
    /// The statistics of each worker.
    pub shares: Vec<Share>,
    /// The depth of the deepest state, in steps.
    pub depth: u32,
    /// For each of the model's properties, its first violation or example, if any.
    pub first: Vec<Option<First>>,
    /// A note from the lowest-numbered worker that supplied one. `check` uses it to report an event that a handler
    /// ignored.
    pub remark: Option<String>,
}

impl Explored {
    /// Returns the total number of distinct states.
    #[must_use]
    pub fn unique(&self) -> u64 {
        self.shares.iter().map(|share| share.unique).sum()
    }

    /// Returns the total number of generated states, including duplicates.
    #[must_use]
    pub fn generated(&self) -> u64 {
        self.shares.iter().map(|share| share.generated).sum()
    }
}

#[derive(Serialize, Deserialize)]
struct Sum {
    share: Share,
    depth: u32,
    first: Vec<Find>,
    remark: Option<String>,
}

/// Combines the results of all workers, and rebuilds the path to each violation.
///
/// If several workers pass a `remark`, the result has that of the lowest-numbered one.
pub(crate) fn settle(
    worker: &mut Worker,
    mut owned: Owned,
    remark: Option<String>,
    live: &Live,
) -> Result<Explored, Stopped> {
    let share = Share {
        worker: worker.index(),
        process: live.process_of(worker),
        unique: owned.unique,
        generated: owned.generated,
        memory_bytes: resident_bytes().unwrap_or(0),
    };
    let sums = gather(worker, &Sum { share, depth: owned.depth, first: owned.first.clone(), remark }, live)?;
    let mut first = Vec::new();
    // The fingerprints of each violation's path, starting with its last state.
    let mut chains = Vec::new();
    for (property, expectation) in owned.model.expectations().into_iter().enumerate() {
        let find = sums.iter().filter_map(|sum| *sum.first.get(property)?).min();
        first.push(find.map(|(depth, _)| First { depth, path: None }));
        chains.push(if expectation == Expectation::Always { find.map(|(_, last)| vec![last]) } else { None });
    }
    // Every worker has the same chains, so all take the same number of rounds.
    let violations = first.iter().zip(&chains).filter_map(|(first, chain)| chain.as_ref().and(first.as_ref()));
    for _ in 0..violations.map(|first| first.depth).max().unwrap_or(0) {
        let parent = |chain: &Option<Vec<u128>>| (owned.parent)(*chain.as_ref()?.last()?);
        let parents: Vec<Vec<Option<(u128, u32)>>> = gather(worker, &chains.iter().map(parent).collect(), live)?;
        for (property, chain) in chains.iter_mut().enumerate() {
            let Some(chain) = chain else { continue };
            match parents.iter().find_map(|parents| *parents.get(property)?) {
                Some((_, 0)) => {}
                Some((parent, _)) => chain.push(parent),
                None => return Err(live.broken(format!("no worker knows the state {:?}", chain.last()))),
            }
        }
    }
    for (first, chain) in first.iter_mut().zip(&chains) {
        if let (Some(first), Some(chain)) = (first, chain) {
            first.path = Some(replay(&mut owned, chain).map_err(|why| live.broken(why))?);
        }
    }
    Ok(Explored {
        depth: sums.iter().map(|sum| sum.depth).max().unwrap_or(0),
        remark: sums.iter().find_map(|sum| sum.remark.clone()),
        shares: sums.into_iter().map(|sum| sum.share).collect(),
        first,
    })
}

/// Returns the union of all workers' sets, which have one bit per member. Every worker must call this.
pub fn united(worker: &mut Worker, bits: u64, live: &Live) -> Result<u64, Stopped> {
    Ok(gather(worker, &bits, live)?.into_iter().fold(0, |all, bits| all | bits))
}

/// Broadcasts one value from each worker, and returns the values in the order of the workers.
fn gather<D: Serialize + DeserializeOwned>(worker: &mut Worker, value: &D, live: &Live) -> Result<Vec<D>, Stopped> {
    let broken =
        |error: &dyn std::fmt::Display| live.broken(format!("the workers' results cannot be exchanged: {error}"));
    let values = gather_bytes(worker, postcard::to_vec(value).map_err(|error| broken(&error))?, live)?;
    values.iter().map(|bytes| postcard::from_bytes(bytes).map_err(|error| broken(&error))).collect()
}

/// This uses one of timely's channels directly, because a dataflow's operators take long to compile.
fn gather_bytes(worker: &mut Worker, bytes: Vec<u8>, live: &Live) -> Result<Vec<Vec<u8>>, Stopped> {
    // A message activates the operator at the channel's address. No dataflow has this index, so it only wakes the worker.
    let (mut sender, mut receiver) =
        worker.broadcast::<Bincode<(usize, Vec<u8>)>>(worker.new_identifier(), [usize::MAX].into());
    sender.send((worker.index(), bytes).into());
    sender.done();
    let mut values = vec![None; worker.peers()];
    // The first step also flushes this worker's message.
    while values.contains(&None) {
        step(worker, live)?;
        while let Some(Bincode { payload: (index, bytes) }) = receiver.recv() {
            values[index] = Some(bytes);
        }
    }
    Ok(values.into_iter().flatten().collect())
}

/// Converts a list of fingerprints, which starts with the last state, into action indices.
fn replay(owned: &mut Owned, fingerprints: &[u128]) -> Result<Indices, String> {
    let (mut path, mut state) = (Vec::new(), None::<Vec<u8>>);
    for (step, wanted) in fingerprints.iter().rev().enumerate() {
        let mut next = None;
        let mut give = |index, encoded: &[u8]| {
            if next.is_none() && (owned.fingerprint)(encoded) == *wanted {
                next = Some((index, encoded.to_vec()));
            }
        };
        match &state {
            None => owned.model.start(&mut give)?,
            Some(state) => owned.model.expand(state, (0, 0), &mut [], &mut give)?,
        }
        let (index, reached) =
            next.ok_or_else(|| format!("the model does not follow a path that it was found by, at step {step}"))?;
        path.push(index);
        state = Some(reached);
    }
    Ok(Indices(path))
}
