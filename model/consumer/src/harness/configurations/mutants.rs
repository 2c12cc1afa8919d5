//! The bounds that expose each mutant.

use super::{FIXED, KIP_320};
use crate::bounds::{Bounds, LOST, REACTS, RECREATED, Start, read};
use crate::message::Target;
use crate::mutant::Mutant;
use fencepost_engine::harness::scenario::Scenarios;
use fencepost_engine::protocol::Tier::Smoke;

/// The bounds that expose each mutant. They also run without it, to show that the mutant causes the violation.
pub(in crate::harness) fn scenarios(list: &mut Scenarios<Mutant, Bounds>) {
    let bounds = Bounds { start: read(2, 1, 0), unclean: 2, metadata: 2, appends: [0, 1, 0], ..Bounds::BASE };
    list.add(Smoke, "log-start", bounds)
        .about("the consumer resets to the earliest offset, and keeps the epoch from ListOffsets (Redpanda #30101)")
        .mutant("list-offsets-epoch", Mutant::ListsCurrentEpoch)
        .violates(&["P5-calm"])
        .citing(&["KIP-320"])
        .under(&["list-offsets-epoch"]);
    let bounds = Bounds { start: Start { epoch: 2, ..read(2, 2, 2) }, unclean: 0, metadata: 1, stale: 0, ..RECREATED };
    list.add(Smoke, "epoch-of-the-deleted-topic", bounds)
        .about("a recreated topic's leader lacks the position's higher epoch (KAFKA-9840, Redpanda #11864)")
        .mutant(KIP_320, Mutant::UndefinedIgnored)
        .violates(&["P5-java", "P5-told"])
        .citing(&["KAFKA-9840"])
        .mutant(KIP_320, Mutant::FutureEpochEndsAtLogEnd)
        .violates(&["P5-told", "P5-ALO"])
        .citing(&["KIP-320"])
        .under(&[KIP_320]);
    let bounds = Bounds {
        start: read(2, 1, 2),
        seeks: 1,
        targets: &[Target::Offset(1), Target::Beginning],
        appends: [0, 2, 0],
        ..Bounds::BASE
    };
    list.add(Smoke, "answer-after-a-seek", bounds)
        .about("the application seeks while a validation request is in flight (KAFKA-8429)")
        .mutant(FIXED, Mutant::ReplyAfterSeek)
        .violates(&["P5-calm"])
        .citing(&["KAFKA-8429"])
        .under(&[FIXED]);
    list.add(Smoke, "old-brokers", Bounds { old_brokers: true, ..LOST })
        .about("the brokers are too old to validate a position (KAFKA-8422, KAFKA-9724)")
        .mutant(FIXED, Mutant::VersionIgnored)
        .mutant(FIXED, Mutant::OldBrokersAwait)
        .under(&[FIXED]);
    let bounds = Bounds { reset: None, seeks: 1, targets: REACTS, metadata: 1, stale: 0, ..LOST };
    list.add(Smoke, "where-the-logs-part", bounds)
        .about("checks the position and divergent offset in LogTruncationException (KAFKA-10113)")
        .mutant(FIXED, Mutant::DivergentAsPosition)
        .violates(&["P5-exception"])
        .citing(&["KAFKA-10113"])
        .under(&[FIXED]);
    list.add(Smoke, "new-leader-during-a-reset", Bounds { start: read(2, 1, 0), metadata: 2, ..LOST })
        .about("the leader changes while an offset reset is pending (KAFKA-10123)")
        .mutant(FIXED, Mutant::ResetHasPosition)
        .under(&[FIXED]);
    let bounds =
        Bounds { late_hearing: true, start: read(2, 2, 1), appends: [1, 1, 0], metadata: 2, stale: 1, ..Bounds::BASE };
    list.add(Smoke, "epochs-at-odds", bounds)
        .about("the new leader learns of its election late, and the former leader still acts as leader")
        .mutant(FIXED, Mutant::EpochErrorThrown)
        .mutant(FIXED, Mutant::CurrentEpochAnswered)
        .violates(&["P5-calm"])
        .citing(&["KIP-320"])
        .mutant(FIXED, Mutant::FollowerAnswers)
        .under(&[FIXED]);
}
