//! Configurations with three brokers and all faults. They are too large to exhaust, so they use seeded random walks.
//!
//! Walks that find no violation prove nothing. The matrix only records their result and the number of states that they
//! visit.

use super::{FIXED, KAFKA, List};
use crate::bounds::Bounds;
use fencepost_engine::protocol::Tier::Full;
use fencepost_engine::protocol::Walks;

const WALKS: Walks = Walks { seed: 7, number: 5_000, steps: 100 };

/// Adds the configurations that are checked by random walks.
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
        .about("three brokers with elections, fencing, shutdowns, crashes and request timeouts")
        .sampled(WALKS)
        .under(&[KAFKA, FIXED]);
    list.add(Full, "three-brokers-lossy", Bounds { elr: true, lossy: 0b111, damages: 0, ..faults })
        .about("three brokers with all faults, crashes that lose records, and eligible leader replicas")
        .sampled(WALKS)
        .under(&[FIXED]);
    list.add(Full, "three-brokers-unclean", Bounds { unclean: 1, lossy: 0b111, ..faults })
        .about("three brokers with all faults, crashes that lose records, and an unclean election")
        .sampled(WALKS)
        .under(&[FIXED]);
    let bounds = Bounds { crashes: [0; 4], stops: 0, moves: 0b111, outages: 1, pairs: 0b001, ..faults };
    list.add(Full, "three-brokers-move", bounds)
        .about("three brokers move their replicas to other disks, with all faults except crashes")
        .sampled(WALKS)
        .under(&[FIXED]);
}
