//! An exhaustive search across several workers and machines, built on the `timely` dataflow engine.
//!
//! It works with any Stateright `Model` whose states implement serde's traits. Each state is encoded once and sent to
//! the worker that owns its fingerprint. That worker drops duplicates, and expands a new state once all states of its
//! depth have arrived. So one pass gives the same state counts as the local search, exact depths, and a shortest
//! violation of every property. `docs/internals/searches.md` explains how to run it.
//!
//! | module | subject |
//! |---|---|
//! | [`fingerprint`] | hashes that are the same on every machine |
//! | `records` | batches of encoded states sent between workers |
//! | `known` | a worker's visited states, with their parents |
//! | `waiting` | the queue of states to expand at one depth |
//! | `explore` | the search dataflow |
//! | [`settle`] | totals and counterexample paths, computed after the search |
//! | [`live`] | progress counters and the stop flag |
//! | [`hosts`] | the hosts file |
//! | [`meet`] | the startup handshake |
//! | `link` | heartbeats and other control messages |
//! | [`team`] | runs a list of searches on all processes |
//! | `threads` | this process's worker threads |
//! | [`watch`] | supervises the workers, the peers and the limits |

#![allow(missing_docs, clippy::missing_panics_doc, reason = "`pub` only gives fencepost's other crates access")]

mod explore;
pub mod fingerprint;
pub mod hosts;
mod known;
mod link;
pub mod live;
pub mod meet;
mod records;
pub mod settle;
pub mod team;
mod threads;
mod waiting;
pub mod watch;

use timely::worker::Worker;

use fencepost_engine::expand::Expand;
use fingerprint::Width;
use live::{Live, Stopped};
use settle::Explored;

/// Runs one worker's share of a search, and returns the combined result of all workers.
///
/// `remark` is called after the search, and supplies [`Explored::remark`].
pub fn explore(
    worker: &mut Worker,
    model: Box<dyn Expand>,
    width: Width,
    live: &Live,
    remark: impl FnOnce() -> Option<String>,
) -> Result<Explored, Stopped> {
    let owned = search(worker, model, width, live)?;
    settle::settle(worker, owned, remark(), live)
}

fn search(worker: &mut Worker, model: Box<dyn Expand>, width: Width, live: &Live) -> Result<explore::Owned, Stopped> {
    match width {
        Width::Short => explore::explore::<u64>(worker, model, live),
        Width::Exact => explore::explore::<u128>(worker, model, live),
    }
}
