//! The bounds that expose each mutant.

use super::FIXED;
use crate::bounds::{Bounds, LATE_RESPONSE, LOST_MESSAGE, Start, led_by};
use crate::mutant::Mutant;
use fencepost_engine::harness::scenario::Scenarios;
use fencepost_engine::protocol::Tier::{Full, Smoke};

/// The bounds that expose each mutant. They also run without it, to show that the mutant causes the violation.
#[allow(clippy::too_many_lines, reason = "it is a table")]
pub(in crate::harness) fn scenarios(list: &mut Scenarios<Mutant, Bounds>) {
    list.add(Smoke, "lost-message", LOST_MESSAGE)
        .about("a follower truncates by an OffsetsForLeaderEpoch response without an epoch, and then leads (S1)")
        .mutant("kip-320-below-ibp-2.0", Mutant::NoEpochToHighWatermark)
        .violates(&["P1b", "P1c", "P1d", "P3'", "P4b", "P4d", "P4e"])
        .citing(&["KIP-279"])
        .mutant("kip-320-below-ibp-2.0", Mutant::MinWithHighWatermark)
        .violates(&["P1b", "P1c", "P1d", "P3'", "P4b", "P4d", "P4e"])
        .citing(&["KIP-279"])
        .under(&["kip-320-below-ibp-2.0"]);
    let bounds = Bounds { chosen: 4, epochs: 4, writes: [2, 2, 0, 0], offsets: 3, ..Bounds::BASE };
    list.add(Full, "several-elections", bounds)
        .about("after four elections, a follower needs several requests to find the divergence (S4)")
        .mutant("kip-320", Mutant::OneRound)
        .violates(&["P1a", "P1b", "P1c", "P1d", "P2a", "P2b", "P3", "P4e"])
        .citing(&["KIP-279"])
        .under(&["kip-320", FIXED]);
    list.add(Smoke, "leader-without-records", Bounds { chosen: 2, epochs: 2, writes: [1, 1, 0, 0], ..Bounds::BASE })
        .about("a follower requests an epoch's end from a leader that has written nothing (KAFKA-7415, S5)")
        .mutant("kip-320", Mutant::EpochNotMarked)
        .violates(&["P1c", "P4b"])
        .citing(&["KAFKA-7415"])
        .under(&["kip-320", FIXED]);
    let bounds = Bounds { chosen: 2, epochs: 2, writes: [1, 1, 0, 0], expires: true, ..Bounds::BASE };
    list.add(Smoke, "leader-without-records-on-fetch", bounds)
        .about("a follower sends its last fetched epoch to a leader that has written nothing (KAFKA-7415, S5)")
        .mutant(FIXED, Mutant::EpochNotMarked)
        .under(&[FIXED]);
    let bounds = Bounds { chosen: 2, epochs: 2, writes: [0; 4], start: led_by(0, 1, 0b11), ..Bounds::BASE };
    list.add(Smoke, "empty-epochs", bounds)
        .about("the leader and the follower each have an empty epoch that the other lacks (KAFKA-10706, S6)")
        .mutant(FIXED, Mutant::CacheNotCleaned)
        .violates(&["P7b"])
        .citing(&["KAFKA-10706"])
        .under(&[FIXED]);
    let bounds = Bounds { chosen: 1, preferred: 1, epochs: 2, writes: [3, 0, 0, 0], offsets: 2, ..Bounds::THREE };
    list.add(Full, "missed-epoch", bounds)
        .about("a follower misses an election, and its previous leader is re-elected (KAFKA-7164, S7)")
        .mutant("kip-320", Mutant::FollowsNewLeaderOnly)
        .violates(&["P1c", "P2a", "P2b", "P3"])
        .citing(&["KAFKA-7164"])
        .under(&["kip-320", FIXED]);
    let bounds = Bounds { start: led_by(0, 0, 0b011), chosen: 1, epochs: 1, ..Bounds::THREE };
    list.add(Smoke, "joins-at-high-watermark", bounds)
        .about("a replica catches up to a new leader's high watermark, which still lags (KAFKA-7128, S9)")
        .mutant(FIXED, Mutant::EpochStartIgnored)
        .violates(&["P1c"])
        .citing(&["KAFKA-7128"])
        .under(&[FIXED]);
    list.add(Smoke, "diverging-fetch", Bounds { chosen: 1, epochs: 1, writes: [1, 1, 0, 0], ..Bounds::BASE })
        .about("a follower fetches from the end of a log that diverges from the leader's (KAFKA-13141, S11)")
        .mutant(FIXED, Mutant::DivergingCounted)
        .violates(&["P1c", "P4b"])
        .citing(&["KAFKA-13141"])
        .under(&[FIXED]);
    let bounds = Bounds { fences: 1, fenced: 0b01, epochs: 1, writes: [1, 1, 0, 0], ..Bounds::BASE };
    list.add(Smoke, "diverging-high-watermark", bounds)
        .about("a diverging fetch response carries a high watermark above the divergence (KAFKA-14704, S12)")
        .mutant(FIXED, Mutant::DivergingHighWatermark)
        .violates(&["P4e"])
        .citing(&["KAFKA-14704"])
        .under(&[FIXED]);
    list.add(Full, "late-epoch-end", LATE_RESPONSE)
        .about("an OffsetsForLeaderEpoch response arrives after its sender was re-elected (KAFKA-7786)")
        .mutant("kip-320", Mutant::AnswerOfAnyEpoch)
        .under(&["kip-320", FIXED]);
    let bounds = Bounds { start: led_by(0, 0, 0b01), shrinks: 1, writes: [1, 0, 0, 0], ..Bounds::BASE };
    list.add(Smoke, "maximal-set", bounds)
        .about("the controller has added a replica to the ISR, but its response is delayed (KIP-497, S17)")
        .mutant(FIXED, Mutant::CommittedIsr)
        .violates(&["P1c", "P4b"])
        .citing(&["KIP-497"])
        .under(&[FIXED]);
    let bounds = Bounds {
        start: led_by(0, 1, 0b01),
        writes: [0; 4],
        crashes: [0, 1, 0, 0],
        lossy: 0b10,
        unfences: 1,
        epochs: 5,
        ..Bounds::BASE
    };
    list.add(Smoke, "wiped-replica", bounds)
        .about("a request to add a replica to the ISR arrives after that replica lost its log (KIP-903, S18)")
        .mutant(FIXED, Mutant::BrokerEpochUnchecked)
        .violates(&["P1c"])
        .citing(&["KIP-903"])
        .under(&[FIXED]);
    let bounds = Bounds {
        min_isr: 2,
        elr: true,
        start: led_by(0, 1, 0b11),
        fences: 1,
        fenced: 0b10,
        crashes: [1, 0, 0, 0],
        lossy: 0b01,
        unfences: 1,
        epochs: 3,
        writes: [1, 0, 0, 0],
        ..Bounds::BASE
    };
    list.add(Smoke, "last-replica-standing", bounds)
        .about("the last in-sync replica loses power and its unflushed records (KIP-966, S19)")
        .mutant(FIXED, Mutant::NoElr)
        .mutant(FIXED, Mutant::HighWatermarkBelowMinIsr)
        .violates(&["P1b", "P1c", "P4d"])
        .citing(&["KIP-966", "KAFKA-15583"])
        .under(&[FIXED]);
    list.add(Smoke, "visible-end", Bounds { chosen: 1, epochs: 1, writes: [1, 0, 0, 0], ..Bounds::BASE })
        .about("a client requests the latest offset while a new leader's high watermark lags (KIP-207)")
        .mutant(FIXED, Mutant::LatestAtOnce)
        .under(&[FIXED]);
    let bounds = Bounds {
        crashes: [1, 0, 0, 0],
        lossy: 0b01,
        writes: [2, 0, 0, 0],
        offsets: 2,
        unfences: 1,
        epochs: 2,
        ..Bounds::BASE
    };
    list.add(Smoke, "goes-on-in-its-epoch", bounds)
        .about("a leader loses records in a crash and restarts before the controller has fenced it")
        .mutant(FIXED, Mutant::RegistersUnfenced)
        .under(&[FIXED]);
    let bounds =
        Bounds { fences: 1, fenced: 0b010, unfences: 1, epochs: 0, writes: [2, 0, 0, 0], shrinks: 1, ..Bounds::THREE };
    list.add(Full, "old-proposal", bounds)
        .about("an AlterPartition request arrives after the controller has changed the ISR")
        .mutant(FIXED, Mutant::PartitionEpochUnchecked)
        .under(&[FIXED]);
    let bounds = Bounds { start: Start { records: 2, ..Bounds::BASE.start }, moves: 0b01, ..Bounds::BASE };
    list.add(Smoke, "takes-over", bounds)
        .about("the leader moves its replica to another disk, and the future replica replaces it")
        .mutant(FIXED, Mutant::FutureHighUnbounded)
        .violates(&["P4a"])
        .citing(&["PR #4882", "ReplicaAlterLogDirsThread"])
        .under(&[FIXED]);
}

/// The bounds that expose the mutants that have no trace of their own.
pub(in crate::harness) fn untraced_scenarios(list: &mut Scenarios<Mutant, Bounds>) {
    let election = Bounds { start: led_by(0, 1, 0b11), chosen: 1, epochs: 1, writes: [1, 1, 0, 0], ..Bounds::BASE };
    list.add(Full, "one-election", election)
        .about("two leaders in turn append a record to a log that already has one")
        .mutant(FIXED, Mutant::WatermarkAtLogEnd)
        .mutant(FIXED, Mutant::LeaderKeepsRole)
        .mutant(FIXED, Mutant::AppendKeepsLastEpoch);
    list.add(Full, "expand-then-shrink", Bounds { start: led_by(0, 0, 0b01), shrinks: 1, ..Bounds::BASE })
        .about("a leader changes the ISR twice before it applies the first change's metadata")
        .mutant(FIXED, Mutant::OldMetadataApplied);
}
