//! Each scenario has the smallest bounds that it needs, and runs under variants that fail it and variants that do not.
//! The scenarios for mutants are in `setting/mutant.rs`.

use super::{List, ORACLE};
use crate::engine::protocol::Tier::{Full, Smoke};
use crate::protocols::replication::bounds::{Bounds, LATE_RESPONSE, LOST_MESSAGE, Start, led_by};
use crate::protocols::replication::rules::{KAFKA, RENEWED};

/// The scenarios of how a follower truncates: S1 to S7.
pub(super) fn truncation(list: &mut List) {
    list.add(Smoke, "lost-message", LOST_MESSAGE)
        .about("S1: a follower truncates to its high watermark, and leads next")
        .under(&["high-watermark", "kip-101", ORACLE]);
    let bounds = Bounds {
        start: Start { checkpointed: true, ..led_by(0, 2, 0b11) },
        writes: [0, 1, 0, 0],
        crashes: [1, 1, 0, 0],
        lossy: 0b10,
        flushed: 1,
        fences: 1,
        fenced: 0b01,
        unfences: 1,
        epochs: 3,
        ..Bounds::BASE
    };
    list.add(Full, "power-failure-of-both", bounds)
        .about("S2: both lose power, one loses a record, and the other trusts its high watermark")
        .under(&["high-watermark", "kip-101", ORACLE]);
    list.add(Smoke, "fast-fail-over", Bounds { chosen: 2, epochs: 2, writes: [2, 1, 0, 0], ..Bounds::BASE })
        .about("S3 (KAFKA-6361): the leader does not know the follower's epoch")
        .under(&["kip-101", "kip-320-below-ibp-2.0", "kip-279", "kip-320", ORACLE]);
}

/// The scenarios of fencing, S8 to S13.
pub(super) fn fencing(list: &mut List) {
    list.add(Smoke, "request-given-up", Bounds { fails: [0, 1, 0, 0], ..Bounds::BASE })
        .about("3.6: a follower gives a request up, and its leader handles it later")
        .under(&[ORACLE]);
    let bounds = Bounds { chosen: 1, preferred: 1, epochs: 2, writes: [1, 0, 2, 0], offsets: 2, ..Bounds::THREE };
    list.add(Full, "zombie-follower", bounds)
        .about("S8 (KAFKA-6880): a follower that misses an epoch fetches from who led before and leads again")
        .under(&["kip-279", "kip-320", ORACLE]);
    let bounds =
        Bounds { min_isr: 1, chosen: 1, fences: 1, fenced: 0b010, epochs: 2, writes: [1, 1, 0, 0], ..Bounds::THREE };
    list.add(Full, "expected-epoch", bounds)
        .about("S10: the epoch of the last record does not say which epoch the follower is in")
        .under(&["kip-320-first-try", "kip-320", ORACLE]);
    list.add(Full, "late-diverging-answer", LATE_RESPONSE)
        .about("S13 (KAFKA-18991): a diverging answer comes late, when its leader leads again")
        .under(&["kafka-4.0", KAFKA, ORACLE]);
}

/// The scenarios of the in-sync set, S14 and S17 to S19.
pub(super) fn in_sync_set(list: &mut List) {
    let skipped = Bounds {
        preferred: 1,
        fences: 1,
        fenced: 0b0001,
        epochs: 2,
        writes: [0, 1, 0, 0],
        start: led_by(1, 0, 0b111),
        ..Bounds::THREE
    };
    list.add(Smoke, "skipped-epoch", skipped)
        .about("S14: a leader is elected again past an epoch that it never saw")
        .under(&[KAFKA, "remote-state-forgotten", RENEWED, ORACLE]);
    list.add(Full, "skipped-epoch-then-failure", Bounds { fences: 2, fenced: 0b0011, epochs: 3, ..skipped })
        .about("S14 to its end: that leader fails before the follower has fetched")
        .under(&[KAFKA, "remote-state-forgotten", RENEWED, ORACLE]);
    let bounds =
        Bounds { shrinks: 1, fences: 1, fenced: 0b10, unfences: 1, epochs: 0, writes: [2, 0, 0, 0], ..Bounds::BASE };
    list.add(Smoke, "known-record", bounds)
        .about("4.2: a record that the leader knows from an answer comes while another proposal is unanswered")
        .under(&[KAFKA, RENEWED, ORACLE]);
    let bounds = Bounds { shrinks: 1, fences: 2, unfences: 1, epochs: 1, writes: [2, 0, 0, 0], ..Bounds::BASE };
    list.add(Smoke, "known-record-then-failure", bounds)
        .about("the same to its end: that leader fails, and the replica that it left out leads")
        .under(&[KAFKA, RENEWED, ORACLE]);
    let bounds = Bounds {
        start: led_by(0, 0, 0b01),
        fences: 1,
        fenced: 0b10,
        crashes: [0, 1, 0, 0],
        restarts: false,
        epochs: 0,
        writes: [1, 0, 0, 0],
        shrinks: 2,
        ..Bounds::BASE
    };
    list.add(Smoke, "proposal-taken-back", bounds)
        .about("4.3: a replica dies while it is about to join, and nothing raises the high watermark afterwards")
        .under(&[KAFKA, ORACLE]);
}
