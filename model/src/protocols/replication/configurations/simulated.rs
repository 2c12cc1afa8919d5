//! Three brokers and all faults at once: beyond what can be exhausted, so that these rows are random walks of a seed.
//!
//! A walk that meets no violation proves nothing; what is pinned is that these walks meet none, and how many states they see.

use crate::engine::protocol::Tier::Full;
use crate::engine::protocol::Walks;
use crate::protocols::replication::bounds::Bounds;
use crate::protocols::replication::configurations::{List, ORACLE};
use crate::protocols::replication::rules::KAFKA;

const WALKS: Walks = Walks { seed: 7, number: 5_000, steps: 100 };

/// The rows.
pub(super) fn simulated(list: &mut List) {
    let faults = Bounds {
        preferred: 1,
        chosen: 2,
        fences: 2,
        unfences: 3,
        shutdowns: 1,
        crashes: [1, 1, 1, 0],
        stops: 0b111,
        fails: [1, 1, 1, 0],
        shrinks: 2,
        expires: true,
        checkpoints: true,
        epochs: 3,
        writes: [2, 2, 2, 0],
        ..Bounds::THREE
    };
    list.add(Full, "three-brokers-all-faults", faults)
        .about("three brokers: elections, failures, shutdowns, restarts, requests that are given up")
        .sampled(WALKS)
        .under(&[KAFKA, ORACLE]);
    list.add(Full, "three-brokers-lossy", Bounds { elr: true, lossy: 0b111, damages: 0, ..faults })
        .about("the same, where a crash loses records, with eligible leader replicas")
        .sampled(WALKS)
        .under(&[ORACLE]);
    list.add(Full, "three-brokers-unclean", Bounds { unclean: 1, lossy: 0b111, ..faults })
        .about("the same, with unclean elections")
        .sampled(WALKS)
        .under(&[ORACLE]);
    let bounds = Bounds { crashes: [0; 4], stops: 0, moves: 0b111, outages: 1, pairs: 0b001, ..faults };
    list.add(Full, "three-brokers-move", bounds)
        .about("the same without crashes, while replicas move to other disks")
        .sampled(WALKS)
        .under(&[ORACLE]);
}
