//! Larger configurations, which combine several faults or raise one bound, and clusters of mixed versions.

use super::{FIXED, KAFKA, List};
use crate::bounds::{Bounds, LOST_MESSAGE, Start};
use crate::mutant::Mutant;
use fencepost_engine::protocol::Tier::{Full, Smoke};

const BELOW: &str = "kip-320-below-ibp-2.0";

/// Adds configurations that each explore one kind of event in more depth.
#[allow(clippy::too_many_lines, reason = "it is a table")]
pub(super) fn larger(list: &mut List) {
    let bounds = Bounds {
        start: Start { leader: 1, ..Bounds::THREE.start },
        preferred: 1,
        epochs: 1,
        writes: [1, 2, 0, 0],
        fails: [0, 0, 1, 0],
        ..Bounds::THREE
    };
    list.add(Full, "three-records", bounds)
        .about("three brokers, one preferred leader election and three records")
        .under(&[KAFKA, FIXED]);
    let bounds = Bounds {
        preferred: 1,
        fences: 1,
        fenced: 0b0001,
        epochs: 2,
        writes: [0, 1, 0, 0],
        start: Start { leader: 1, ..Bounds::THREE.start },
        batch: 1,
        ..Bounds::THREE
    };
    list.add(Full, "one-record-by-one", bounds)
        .about("brokers apply one metadata record at a time, so lost-ack cannot occur")
        .under(&[KAFKA, FIXED]);
    let bounds = Bounds {
        chosen: 3,
        epochs: 3,
        writes: [0; 4],
        start: Start { records: 1, ..Bounds::THREE.start },
        ..Bounds::THREE
    };
    list.add(Full, "three-epochs", bounds)
        .about("three brokers share one record, and any ISR member can win each of three elections")
        .under(&[FIXED]);
    list.add(Full, "two-failures", Bounds { fences: 2, epochs: 3, writes: [1, 0, 0, 0], min_isr: 1, ..Bounds::THREE })
        .about("the controller fences two of three brokers")
        .under(&[FIXED]);
    let bounds = Bounds { chosen: 1, epochs: 1, writes: [1, 0, 0, 0], fails: [1, 1, 0, 0], ..Bounds::THREE };
    list.add(Full, "late-requests", bounds)
        .about("followers' requests time out, and the leader still handles them later")
        .under(&[KAFKA, FIXED]);
    let bounds = Bounds { chosen: 1, epochs: 1, shrinks: 1, writes: [1, 0, 0, 0], min_isr: 1, ..Bounds::THREE };
    list.add(Full, "leaves-and-joins", bounds)
        .about("lagging replicas leave and rejoin the ISR while the leader changes")
        .under(&[FIXED]);
    let bounds = Bounds {
        crashes: [1, 1, 0, 0],
        unfences: 1,
        epochs: 3,
        writes: [1, 1, 0, 0],
        start: Start { records: 1, checkpointed: true, ..Bounds::BASE.start },
        expires: true,
        ..Bounds::BASE
    };
    list.add(Smoke, "two-brokers-crash", bounds)
        .about("each of two brokers can crash and restart from its checkpointed high watermark")
        .under(&[KAFKA, FIXED]);
    let bounds = Bounds {
        crashes: [1, 1, 0, 0],
        lossy: 0b11,
        unfences: 2,
        epochs: 4,
        writes: [1, 1, 0, 0],
        start: Start { records: 1, ..Bounds::BASE.start },
        ..Bounds::BASE
    };
    list.add(Full, "two-brokers-lossy", bounds)
        .about("each of two brokers can crash and lose its whole log")
        .under(&[FIXED]);
    let bounds =
        Bounds { fences: 1, unfences: 1, shutdowns: 1, unclean: 1, epochs: 4, writes: [1, 1, 0, 0], ..Bounds::BASE };
    list.add(Full, "unclean-elections", bounds)
        .about("two brokers with an unclean election and a controlled shutdown")
        .under(&[FIXED]);
    let bounds = Bounds {
        shutdowns: 1,
        unfences: 1,
        crashes: [1, 0, 0, 0],
        stops: 0b01,
        epochs: 3,
        writes: [1, 0, 0, 0],
        ..Bounds::BASE
    };
    list.add(Smoke, "controlled-shutdown", bounds)
        .about("the leader performs a controlled shutdown, stops and restarts")
        .under(&[KAFKA, FIXED]);
    let bounds = Bounds {
        min_isr: 2,
        elr: true,
        fences: 1,
        fenced: 0b10,
        crashes: [1, 1, 0, 0],
        lossy: 0b11,
        unfences: 1,
        epochs: 4,
        start: Start { records: 1, ..Bounds::BASE.start },
        writes: [0; 4],
        ..Bounds::BASE
    };
    list.add(Smoke, "last-known-leader", bounds)
        .about("both brokers lose their logs, so the ISR and the eligible leader replicas become empty")
        .under(&[FIXED]);
    let bounds = Bounds {
        chosen: 1,
        fences: 1,
        fenced: 0b10,
        unfences: 1,
        shrinks: 1,
        epochs: 2,
        writes: [1, 1, 0, 0],
        expires: true,
        ..Bounds::BASE
    };
    list.add(Full, "comes-to-rest", bounds)
        .about("two brokers run until they are idle; the ISR and the high watermark must recover")
        .under(&[KAFKA, FIXED]);
}

/// Adds clusters of mixed versions (`docs/protocols/replication.md` 2.12) and a damaged `leader-epoch-checkpoint`
/// (1.9).
pub(super) fn mixed(list: &mut List) {
    let diverged = Bounds { chosen: 2, epochs: 2, writes: [2, 1, 0, 0], ..Bounds::BASE };
    let back = Bounds { start: Start { leader: 1, ..diverged.start }, writes: [1, 2, 0, 0], ..diverged };
    // `EpochNotMarked` stands for Kafka 2.0 here, which caches no empty epochs. A later broker can request the end of
    // an empty epoch that the old leader never saw.
    for (name, mutant, bounds) in [
        ("old-broker-lost-message", Mutant::None, LOST_MESSAGE),
        ("old-broker-lost-message", Mutant::EpochNotMarked, LOST_MESSAGE),
        ("old-broker-fast-fail-over", Mutant::None, diverged),
    ] {
        list.add(Smoke, name, bounds)
            .about("broker A predates KIP-279, so B uses OffsetsForLeaderEpoch v0, whose response has no epoch")
            .with_broker(0, "kip-101")
            .mutant(BELOW, mutant);
    }
    for (name, bounds) in [
        ("protocol-raised-at-a-lost-message", LOST_MESSAGE),
        ("protocol-raised-at-a-fast-fail-over", diverged),
        ("protocol-raised-at-a-fast-fail-over-back", back),
    ] {
        list.add(Smoke, name, bounds)
            .about("a rolling upgrade has raised the inter-broker protocol on broker A but not yet on B")
            .with_broker(0, "kip-320")
            .under(&[BELOW]);
    }
    let bounds = Bounds { start: Start { records: 1, ..diverged.start }, writes: [0; 4], shrinks: 2, ..diverged };
    list.add(Smoke, "old-leader-refuses", bounds)
        .about("broker B sends an OffsetsForLeaderEpoch version that the older broker A rejects")
        .with_broker(0, "kip-101")
        .under(&["kip-320"]);
    let damaged = Bounds {
        start: Start { records: 1, checkpointed: true, ..Bounds::BASE.start },
        chosen: 1,
        fences: 1,
        unfences: 1,
        crashes: [1, 0, 0, 0],
        stops: 0b01,
        damages: 0b01,
        epochs: 3,
        writes: [1, 1, 0, 0],
        ..Bounds::BASE
    };
    list.add(Full, "epoch-checkpoint-damaged", damaged)
        .about("a broker restarts with a damaged leader-epoch-checkpoint file")
        .under(&[FIXED]);
}
