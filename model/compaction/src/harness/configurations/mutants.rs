//! The bounds that expose each mutant.

use crate::bounds::{Bounds, Grain, Isolation};
use crate::mutant::Mutant;
use fencepost_engine::harness::scenario::{EXPOSES, Scenarios};
use fencepost_engine::protocol::Tier::{Full, Smoke};

/// Every mutant with its bounds, in the order of the report.
#[allow(clippy::too_many_lines, reason = "it is a table")]
pub(in crate::harness) fn scenarios(list: &mut Scenarios<Mutant, Bounds>) {
    let base = Bounds { keys: 2, offsets: 3, clock: 3, ..Bounds::BASE };
    let watched = Bounds { watch: true, retention: 1, rolls: 3, ..base };
    let transaction = Bounds { offsets: 4, clock: 3, ..Bounds::TRANSACTION };
    let partial = Bounds { map_least: 1, map_most: 1, ..transaction };
    // A one-key offset map needs a round per record, which gives enough rounds to stamp and remove a marker.
    let passes = Bounds { offsets: 5, retention: 1, clock: 2, deletable: 0, ..partial };
    let plain = ("plain", base);
    let markers = ("transaction", transaction);
    let small = ("transaction-map-of-one", partial);
    let many = ("many-passes", passes);
    let many_protocol_1 = ("many-passes-protocol-1", Bounds { protocol: 1, ..passes });
    let unkeyed = Bounds { unkeyed: true, rolls: 1, clock: 1, ..base };
    let deleted = Bounds { deletes_records: true, clock: 1, ..base };
    let old_files = Bounds {
        grain: Grain::Steps,
        crashes: true,
        capacity: 3,
        offsets: 4,
        rolls: 3,
        clock: 1,
        client_horizons: true,
        ..base
    };
    list.case(Mutant::HighWatermarkIgnored, ("lagging", Bounds { lagging: true, ..base }))
        .violates(&["S1"])
        .violates(&["S12"]);
    list.case(Mutant::IndexOfMapped, small)
        .violates(&["L3"])
        .violates(&["S1"])
        .violates(&["S10"])
        .violates(&["S8"])
        .violates(&["S9"]);
    list.case(Mutant::TrackerPerGroup, ("many-passes-two-keys", Bounds { keys: 2, offsets: 4, ..passes }));
    list.case(Mutant::LastNotKept, ("unkeyed", unkeyed)).violates(&["S17"]);
    list.case(Mutant::ProducerNotKept, ("idempotent", Bounds { idempotent: true, ..transaction }))
        .violates(&["S16"])
        .violates(&["S16'"]);
    list.case(Mutant::ProducerBySequence, ("idempotent", Bounds { idempotent: true, ..transaction })).violates(&["L1"]);
    list.case(Mutant::EmptiedMarkerFails, many).violates(&["L5"]);
    list.case(Mutant::EmptyOutputFails, ("transaction-protocol-1", Bounds { protocol: 1, ..transaction }))
        .violates(&["L5"]);
    list.case(Mutant::SegmentMustFit, ("map-of-one", Bounds { map_least: 1, map_most: 1, ..base })).violates(&["L5"]);
    list.case(Mutant::FilteredTwice, markers).violates(&["S1"]);
    list.case(Mutant::GapNotSkipped, ("unkeyed-abort", Bounds { grain: Grain::Steps, aborts: true, ..unkeyed }))
        .violates(&["L5"]);
    list.case(Mutant::AbortedStamped, markers).violates(&["L1"]).violates(&["L3"]);
    list.case(Mutant::MarkersByKey, markers);
    list.case(Mutant::MarkersMapped, markers).violates(&["S11"]).violates(&["S7"]);
    list.case(Mutant::MarkersAtOnce, markers)
        .violates(&["S1"])
        .violates(&["S11"])
        .violates(&["S16"])
        .violates(&["S16'"])
        .violates(&["S17"])
        .violates(&["S7"])
        .violates(&["S8"]);
    list.case(Mutant::ExpiresByData, ("expiry", Bounds { expiry: Some(1), ..transaction }));
    list.case(Mutant::AbortedUnknown, markers).violates(&["L3"]).violates(&["S1"]).violates(&["S10"]).violates(&["S9"]);
    list.case(Mutant::StaysAtHorizon, ("watched", watched))
        .violates(&["L2"])
        // Only `horizon-makes-dirty` satisfies `idle-log-drops-tombstones` without the planted bug, so only there can
        // the bug be blamed for a violation.
        .mutant("horizon-makes-dirty", Mutant::StaysAtHorizon)
        .violates(&["L6"]);
    list.add(Smoke, "retention-of-two", Bounds { retention: 2, rolls: 2, clock: 2, ..base })
        .about(EXPOSES)
        .mutant("kafka-4.4", Mutant::HorizonRenewed)
        .violates(&["S5"]);
    list.case(Mutant::EmptyDataUnseen, many_protocol_1).violates(&["S8"]);
    list.case(Mutant::TombstonesAtOnce, ("reader", Bounds { reader: Some(Isolation::ReadCommitted), ..base }))
        .violates(&["S3"])
        .violates(&["S3'"])
        .violates(&["S7"]);
    list.case(Mutant::TombstoneNotMapped, plain).violates(&["S13"]);
    list.case(Mutant::AbortedMapped, markers).violates(&["S1"]);
    list.case(Mutant::DirtyFromBound, ("map-of-one", Bounds { map_least: 1, map_most: 1, ..base })).violates(&["S13"]);
    let idle = Bounds { idempotence: true, map_least: 1, map_most: 1, ..unkeyed };
    list.case(Mutant::DirtyFromBound, ("unkeyed-idle-round", idle));
    list.case(Mutant::CheckpointFirst, ("abort", Bounds { grain: Grain::Steps, aborts: true, ..base }))
        .violates(&["S13"]);
    list.add(Smoke, "crash", old_files)
        .about(EXPOSES)
        .mutant("kafka-4.4", Mutant::GroupsDescend)
        .violates(&["S15"])
        .violates(&["S2"]);
    list.case(Mutant::CheckpointNotReset, ("deleted-segments", Bounds { deletes: true, clock: 1, rolls: 3, ..base }));
    list.case(Mutant::StartInsideActive, ("deleted-records", deleted));
    list.case(Mutant::EmptyRangeCleaned, ("deleted-records", deleted));
    list.case(Mutant::IndexNotCopied, many_protocol_1).violates(&["S8"]);
}

/// The bounds that expose the mutants that have no trace of their own.
pub(in crate::harness) fn untraced_scenarios(list: &mut Scenarios<Mutant, Bounds>) {
    let pair = Bounds { keys: 2, pairs: true, offsets: 3, rolls: 1, clock: 1, ..Bounds::BASE };
    list.add(Full, "pair-and-a-newer-record", pair)
        .about("a newer record supersedes the first of a batch's two records")
        .mutant("kafka-4.4", Mutant::RecordsRenumbered);
    list.add(Full, "two-rounds", Bounds { offsets: 2, clock: 1, ..Bounds::BASE })
        .about("a second cleaning round maps the tombstone of a value that is already clean")
        .mutant("kafka-4.4", Mutant::CleanSegmentsSkipped);
}
