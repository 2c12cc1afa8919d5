//! A row for every slip, in bounds that show it.

use super::scenarios::READER;
use super::{List, ORACLE};
use crate::protocols::compaction::bounds::{Bounds, Grain};
use crate::protocols::compaction::mutant::Mutant;
use crate::protocols::mutant_case::{MutantCase, case};

pub(super) fn slips(list: &mut List) {
    list.add_cases(ORACLE, "small bounds that expose the mutant", cases());
}

/// Every mutant with its bounds, in the order of the report.
#[allow(clippy::too_many_lines, reason = "it is a table")]
pub(in crate::protocols) fn cases() -> Vec<MutantCase<Mutant, Bounds>> {
    let base = Bounds { keys: 2, offsets: 3, clock: 3, ..Bounds::BASE };
    let watched = Bounds { watch: true, retention: 1, rolls: 3, ..base };
    let transaction = Bounds { offsets: 4, clock: 3, ..Bounds::TRANSACTION };
    let partial = Bounds { map_least: 1, map_most: 1, ..transaction };
    // A map of one makes a round of each record, and so passes enough over a marker.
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
    vec![
        case(Mutant::HighWatermarkIgnored, ("lagging", Bounds { lagging: true, ..base }))
            .violates(
                "S1",
                "A round maps what is above the high watermark, and drops a value whose successor may yet be lost",
            )
            .violates("S12", "A round's bound is the first open transaction alone, above the high watermark"),
        case(Mutant::IndexOfMapped, small)
            .violates(
                "L3",
                "An aborted transaction above the mapped part is not known to the recopy, and its data stay",
            )
            .violates(
                "S1",
                "An aborted transaction above the mapped part is not known, and its data supersede a committed value",
            )
            .violates(
                "S10",
                "Aborted data lose their entry above the mapped part, and a read_committed reader gets them",
            )
            .violates(
                "S8",
                "A marker goes, since its aborted transaction above the mapped part was not known, and its data stay",
            )
            .violates("S9", "Aborted data above the mapped part lose their entry in the transaction index"),
        case(Mutant::TrackerPerGroup, ("many-passes-two-keys", Bounds { keys: 2, offsets: 4, ..passes })),
        case(Mutant::LastNotKept, ("unkeyed", unkeyed)).violates(
            "S17",
            "A round drops the last batch below the high watermark, and who copies the log never learns its end",
        ),
        case(Mutant::ProducerNotKept, ("idempotent", Bounds { idempotent: true, ..transaction }))
            .violates("S16", "A producer's last batch goes, and a replay does not know its last sequence")
            .violates("S16'", "A producer's last batch goes, and a replay does not know its epoch"),
        case(Mutant::ProducerBySequence, ("idempotent", Bounds { idempotent: true, ..transaction }))
            .violates("L1", "Every batch looks like its producer's last, and what should go stays as a header"),
        case(Mutant::EmptiedMarkerFails, many)
            .violates("L5", "The first record of an emptied marker is read, and the cleaner gives up"),
        case(Mutant::EmptyOutputFails, ("transaction-protocol-1", Bounds { protocol: 1, ..transaction }))
            .violates("L5", "A segment of headers alone can't be written, and the cleaner gives up"),
        case(Mutant::SegmentMustFit, ("map-of-one", Bounds { map_least: 1, map_most: 1, ..base }))
            .violates("L5", "A segment whose keys do not fit into the map stops the cleaner"),
        case(Mutant::FilteredTwice, markers).violates(
            "S1",
            "A segment is filtered a second time with the tracker of the first, and a committed value goes",
        ),
        case(Mutant::GapNotSkipped, ("unkeyed-abort", Bounds { grain: Grain::Steps, aborts: true, ..unkeyed }))
            .violates("L5", "The mapped part ends before a gap at a segment's end, and the round gets nowhere"),
        case(Mutant::AbortedStamped, markers)
            .violates("L1", "Aborted data get a horizon in place of going, and a superseded record stays")
            .violates("L3", "Aborted data get a horizon in place of going"),
        case(Mutant::MarkersByKey, markers),
        case(Mutant::MarkersMapped, markers)
            .violates(
                "S11",
                "A later ABORT supersedes an earlier one, and an entry of the transaction index has no marker",
            )
            .violates("S7", "A later marker supersedes an earlier one of its kind"),
        case(Mutant::MarkersAtOnce, markers)
            .violates("S1", "A marker goes with the first round that reads it, and a committed value is lost")
            .violates("S11", "An ABORT goes with the first round that reads it, and its entry stays")
            .violates(
                "S16",
                "A marker goes with the first round that reads it, and a replay does not know the last sequence",
            )
            .violates("S16'", "A marker goes with the first round that reads it, and a replay does not know the epoch")
            .violates(
                "S17",
                "The last batch below the high watermark is a marker, and goes with the first round that reads it",
            )
            .violates("S7", "A marker goes with the first round that reads it")
            .violates("S8", "A marker goes with the first round that reads it, before its data"),
        case(Mutant::ExpiresByData, ("expiry", Bounds { expiry: Some(1), ..transaction })),
        case(Mutant::AbortedUnknown, markers)
            .violates("L3", "A round does not know what was aborted, and aborted data stay")
            .violates("S1", "A round does not know what was aborted, and aborted data supersede a committed value")
            .violates("S10", "A round does not know what was aborted, and a read_committed reader gets aborted data")
            .violates(
                "S9",
                "A round does not know what was aborted, and aborted data lose their entry in the transaction index",
            ),
        case(Mutant::StaysAtHorizon, ("watched", watched))
            .violates("L2", "What expires now is kept, and a tombstone stays a round too long")
            .violates("L6", "What expires now is kept, and stays for ever in an idle log"),
        case(Mutant::HorizonRenewed, ("retention-of-two", Bounds { retention: 2, rolls: 2, clock: 2, ..base }))
            .under("kafka-4.4")
            .violates("S5", "Each rebuild sets the horizon anew"),
        case(Mutant::EmptyDataUnseen, many_protocol_1)
            .violates("S8", "An emptied data batch does not count as data, and the marker goes before it"),
        case(Mutant::TombstonesAtOnce, ("reader", Bounds { reader: READER, ..base }))
            .violates(
                "S3",
                "A tombstone goes with the round that maps it, and a reader who has just met the value misses it",
            )
            .violates("S3'", "A tombstone goes with the round that maps it, and a reader never hears of the deletion")
            .violates("S7", "A tombstone goes with the round that maps it"),
        case(Mutant::TombstoneNotMapped, plain)
            .violates("S13", "A tombstone does not count for the map, and the value below it stays"),
        case(Mutant::AbortedMapped, markers)
            .violates("S1", "Aborted data count for the map, and a committed value goes"),
        case(Mutant::DirtyFromBound, ("map-of-one", Bounds { map_least: 1, map_most: 1, ..base })).violates(
            "S13",
            "A partial round moves the first dirty offset to its bound, and what it did not map counts as clean",
        ),
        case(Mutant::CheckpointFirst, ("abort", Bounds { grain: Grain::Steps, aborts: true, ..base })).violates(
            "S13",
            "The checkpoint is written before the groups are swapped, and an aborted round leaves what counts as clean",
        ),
        case(Mutant::GroupsDescend, ("crash", old_files))
            .under("kafka-4.4")
            .violates(
                "S15",
                "Old files are renamed last first, and after a crash an older segment comes back between newer ones",
            )
            .violates("S2", "Old files are renamed last first, and after a crash a deleted key comes back")
            .violates("S7", "Old files are renamed last first, and a client's horizon lets the tombstone go at once"),
        case(Mutant::CheckpointNotReset, ("deleted-segments", Bounds { deletes: true, clock: 1, rolls: 3, ..base })),
        case(Mutant::StartInsideActive, ("deleted-records", deleted)),
        case(Mutant::EmptyRangeCleaned, ("deleted-records", deleted)),
        case(Mutant::IndexNotCopied, many_protocol_1)
            .violates("S8", "A cleaned segment gets no transaction index, and a marker goes before its data"),
    ]
}
