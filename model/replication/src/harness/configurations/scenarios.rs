//! Each scenario has the smallest bounds that it needs, and runs under variants that fail it and variants that do not.
//! The scenarios for mutants are in `mutants.rs`.

use super::{FIXED, KAFKA, List, RENEWED};
use crate::bounds::{Bounds, LATE_RESPONSE, LOST_MESSAGE, Start, led_by};
use fencepost_engine::protocol::Tier::{Full, Smoke};

/// Adds the scenarios that compare truncation rules (S1 to S3 in `docs/protocols/replication-scenarios.md`).
pub(super) fn truncation(list: &mut List) {
    list.add(Smoke, "lost-message", LOST_MESSAGE)
        .about("a follower truncates to its high watermark and then becomes the leader (KAFKA-1211, S1)")
        .under(&["high-watermark", "kip-101", FIXED]);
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
        .about("both brokers lose power; one loses a record that is below the other's high watermark (S2)")
        .under(&["high-watermark", "kip-101", FIXED]);
    list.add(Smoke, "fast-fail-over", Bounds { chosen: 2, epochs: 2, writes: [2, 1, 0, 0], ..Bounds::BASE })
        .about("after two quick elections, the leader lacks the follower's latest epoch (KAFKA-6361, S3)")
        .under(&["kip-101", "kip-320-below-ibp-2.0", "kip-279", "kip-320", FIXED]);
}

/// Adds the scenarios in which a request or a response belongs to an old leader epoch (S8, S10 and S13 in
/// `docs/protocols/replication-scenarios.md`).
pub(super) fn fencing(list: &mut List) {
    list.add(Smoke, "request-given-up", Bounds { fails: [0, 1, 0, 0], ..Bounds::BASE })
        .about("a follower's request times out, and the leader still handles it later")
        .under(&[FIXED]);
    let bounds = Bounds { chosen: 1, preferred: 1, epochs: 2, writes: [1, 0, 2, 0], offsets: 2, ..Bounds::THREE };
    list.add(Full, "zombie-follower", bounds)
        .about("a follower misses an election and keeps fetching from a re-elected leader (KAFKA-6880, S8)")
        .under(&["kip-279", "kip-320", FIXED]);
    let bounds =
        Bounds { min_isr: 1, chosen: 1, fences: 1, fenced: 0b010, epochs: 2, writes: [1, 1, 0, 0], ..Bounds::THREE };
    list.add(Full, "expected-epoch", bounds)
        .about("a follower fetches in an old leader epoch, which its last record's epoch does not reveal (S10)")
        .under(&["kip-320-first-try", "kip-320", FIXED]);
    list.add(Full, "late-diverging-answer", LATE_RESPONSE)
        .about("a diverging fetch response arrives after its sender was re-elected (KAFKA-18991, S13)")
        .under(&["kafka-4.0", KAFKA, FIXED]);
}

/// B leads, loses a preferred election to A, and leads again when A is fenced.
const SKIPPED_EPOCH: Bounds = Bounds {
    preferred: 1,
    fences: 1,
    fenced: 0b0001,
    epochs: 2,
    writes: [0, 1, 0, 0],
    start: led_by(1, 0, 0b111),
    ..Bounds::THREE
};

/// Adds the scenarios in which a leader handles a fetch in two steps.
pub(super) fn split_fetches(list: &mut List) {
    list.add(
        Full,
        "skipped-epoch-during-a-fetch",
        Bounds { fences: 2, fenced: 0b0011, epochs: 3, split_fetches: true, ..SKIPPED_EPOCH },
    )
    .about("a leader skips an epoch between reading a fetch and recording it (lost-ack, S14)")
    .under(&[FIXED]);
}

/// Adds the scenarios in which a leader resends one `AlterPartition` request.
pub(super) fn resends(list: &mut List) {
    let bounds =
        Bounds { start: led_by(0, 0, 0b01), fences: 2, unfences: 1, epochs: 1, writes: [1, 0, 0, 0], ..Bounds::BASE };
    list.add(Full, "resent-proposal", Bounds { resends: 1, ..bounds })
        .about("one copy of a proposal is rejected, the other is accepted later, and the leader fails")
        .under(&[KAFKA, FIXED]);
}

/// Adds the scenarios about the leader's view of the ISR, which expose bugs in Kafka 4.4.
pub(super) fn in_sync_set(list: &mut List) {
    let skipped = SKIPPED_EPOCH;
    list.add(Smoke, "skipped-epoch", skipped)
        .about("a leader is re-elected without seeing the epoch in between (lost-ack, S14)")
        .under(&[KAFKA, "remote-state-forgotten", RENEWED, FIXED]);
    list.add(Full, "skipped-epoch-then-failure", Bounds { fences: 2, fenced: 0b0011, epochs: 3, ..skipped })
        .about("a leader is re-elected without seeing the epoch in between, and then fails (lost-ack, S14)")
        .under(&[KAFKA, "remote-state-forgotten", RENEWED, FIXED]);
    let bounds =
        Bounds { shrinks: 1, fences: 1, fenced: 0b10, unfences: 1, epochs: 0, writes: [2, 0, 0, 0], ..Bounds::BASE };
    list.add(Smoke, "known-record", bounds)
        .about("a leader applies metadata that it already has while an ISR change is pending")
        .under(&[KAFKA, RENEWED, FIXED]);
    let bounds = Bounds { shrinks: 1, fences: 2, unfences: 1, epochs: 1, writes: [2, 0, 0, 0], ..Bounds::BASE };
    list.add(Smoke, "known-record-then-failure", bounds)
        .about("a leader applies metadata that it already has while an ISR change is pending, and then fails")
        .under(&[KAFKA, RENEWED, FIXED]);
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
        .about("a replica fails while it is joining the ISR, and the high watermark stalls")
        .under(&[KAFKA, FIXED]);
}
