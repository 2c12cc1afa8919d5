//! The larger rows: what was looked at alone, together, and one dimension at a time deep.

use super::{List, ORACLE};
use crate::engine::protocol::Tier::{Full, Smoke};
use crate::protocols::replication::bounds::{Bounds, LOST_MESSAGE, Start};
use crate::protocols::replication::mutant::Mutant;
use crate::protocols::replication::rules::KAFKA;

const BELOW: &str = "kip-320-below-ibp-2.0";

/// One dimension at a time.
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
        .about("three brokers, an election by preference, three records")
        .under(&[KAFKA, ORACLE]);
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
        .about("metadata one by one: what S14 needs is not there")
        .under(&[KAFKA, ORACLE]);
    let bounds = Bounds {
        chosen: 3,
        epochs: 3,
        writes: [0; 4],
        start: Start { records: 1, ..Bounds::THREE.start },
        ..Bounds::THREE
    };
    list.add(Full, "three-epochs", bounds)
        .about("three brokers, three elections of anybody, a record that all have")
        .under(&[ORACLE]);
    list.add(Full, "two-failures", Bounds { fences: 2, epochs: 3, writes: [1, 0, 0, 0], min_isr: 1, ..Bounds::THREE })
        .about("two brokers of three are taken for dead")
        .under(&[ORACLE]);
    let bounds = Bounds { chosen: 1, epochs: 1, writes: [1, 0, 0, 0], fails: [1, 1, 0, 0], ..Bounds::THREE };
    list.add(Full, "late-requests", bounds)
        .about("followers give requests up, which the leader handles later")
        .under(&[KAFKA, ORACLE]);
    let bounds = Bounds { chosen: 1, epochs: 1, shrinks: 1, writes: [1, 0, 0, 0], min_isr: 1, ..Bounds::THREE };
    list.add(Full, "leaves-and-joins", bounds)
        .about("members lag, leave and come back, and a new leader decides on it")
        .under(&[ORACLE]);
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
        .about("two brokers: either crashes and comes back, the high watermark as it was written")
        .under(&[KAFKA, ORACLE]);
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
        .about("two brokers: either crashes, and may lose all that it has")
        .under(&[ORACLE]);
    let bounds =
        Bounds { fences: 1, unfences: 1, shutdowns: 1, unclean: 1, epochs: 4, writes: [1, 1, 0, 0], ..Bounds::BASE };
    list.add(Full, "unclean-elections", bounds)
        .about("two brokers: unclean elections, and a shutdown")
        .under(&[ORACLE]);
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
        .about("4.7: the leader leaves in an orderly way, stops, and comes back")
        .under(&[KAFKA, ORACLE]);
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
        .about("4.7: nobody is in sync or eligible any more, since both lost their disks")
        .under(&[ORACLE]);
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
        .about("P7: two brokers until nothing moves any more")
        .under(&[KAFKA, ORACLE]);
}

/// Mixed versions (2.12), and a damaged `leader-epoch-checkpoint` (1.4, 1.8).
pub(super) fn mixed(list: &mut List) {
    let diverged = Bounds { chosen: 2, epochs: 2, writes: [2, 1, 0, 0], ..Bounds::BASE };
    let back = Bounds { start: Start { leader: 1, ..diverged.start }, writes: [1, 2, 0, 0], ..diverged };
    // A broker of 2.0 does not mark its epoch yet. One that does asks for an epoch that the old one can't know.
    for (name, mutant, bounds) in [
        ("old-broker-lost-message", Mutant::None, LOST_MESSAGE),
        ("old-broker-lost-message", Mutant::EpochNotMarked, LOST_MESSAGE),
        ("old-broker-fast-fail-over", Mutant::None, diverged),
    ] {
        list.add(Smoke, name, bounds)
            .about("2.12 (a): A is older and answers without an epoch, B asks in version 0")
            .with_broker(0, "kip-101")
            .mutant(BELOW, mutant);
    }
    for (name, bounds) in [
        ("protocol-raised-at-a-lost-message", LOST_MESSAGE),
        ("protocol-raised-at-a-fast-fail-over", diverged),
        ("protocol-raised-at-a-fast-fail-over-back", back),
    ] {
        list.add(Smoke, name, bounds)
            .about("2.12 (c): A's inter-broker protocol is raised, B's is not yet")
            .with_broker(0, "kip-320")
            .under(&[BELOW]);
    }
    let bounds = Bounds { start: Start { records: 1, ..diverged.start }, writes: [0; 4], shrinks: 2, ..diverged };
    list.add(Smoke, "old-leader-refuses", bounds)
        .about("2.12 (e): B asks in version 1, which A, that is older, refuses")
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
        .about("1.8: a broker comes up with a damaged leader-epoch-checkpoint")
        .under(&[ORACLE]);
}
