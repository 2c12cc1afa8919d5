//! Configurations in which a replica moves to another disk of its broker.
//!
//! They compare the truncation rules for future replicas from the review of KIP-279
//! (`docs/protocols/replication.md` 2.10).

use super::{FIXED, KAFKA, List};
use crate::bounds::{Bounds, Start, led_by};
use fencepost_engine::protocol::Tier::{Full, Smoke};

const MARKED: &str = "future-replica-marked";
const ASKS_ONCE: &str = "future-replica-asks-once";

/// Adds the configurations with a future replica.
pub(super) fn moves(list: &mut List) {
    let bounds = Bounds {
        start: Start { leader: 1, ..Bounds::BASE.start },
        chosen: 1,
        epochs: 1,
        writes: [1, 2, 0, 0],
        offsets: 2,
        moves: 0b10,
        outages: 1,
        ..Bounds::BASE
    };
    list.add(Smoke, "disk-away", bounds)
        .about("the current replica truncates while the future replica's disk is offline (review of KIP-279)")
        .under(&[MARKED, FIXED]);
    let bounds = Bounds { chosen: 2, epochs: 2, writes: [2, 2, 0, 0], offsets: 2, moves: 0b10, ..Bounds::BASE };
    list.add(Smoke, "epoch-that-the-current-replica-lost", bounds)
        .about("the current replica lacks the future replica's latest epoch, so one lookup is not enough")
        .under(&[ASKS_ONCE, FIXED]);
    let bounds = Bounds { chosen: 1, epochs: 1, writes: [2, 1, 0, 0], moves: 0b11, outages: 1, ..Bounds::BASE };
    list.add(Full, "both-move", bounds)
        .about("both replicas move to another disk while a disk goes offline and the leader changes")
        .under(&[MARKED, ASKS_ONCE, FIXED]);
    let bounds = Bounds {
        min_isr: 2,
        start: led_by(1, 1, 0b11),
        chosen: 4,
        epochs: 4,
        writes: [1, 2, 0, 0],
        offsets: 3,
        moves: 0b10,
        ..Bounds::BASE
    };
    list.add(Full, "stale-future-replica", bounds)
        .about("a follower truncates during a move between log directories, but its future replica does not")
        .under(&[KAFKA, FIXED]);
    list.add(
        Full,
        "move-in-an-empty-epoch",
        Bounds { chosen: 1, epochs: 1, writes: [0; 4], moves: 0b10, ..Bounds::BASE },
    )
    .about("a new leader moves its replica to another disk before its first append (KAFKA-15608)")
    .under(&[KAFKA, FIXED]);
}
