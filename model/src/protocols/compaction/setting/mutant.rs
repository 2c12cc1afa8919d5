//! Planted bugs that the properties must detect. Each removes a check or restores a publicly reported bug.
//!
//! Not among them is what the model has no word for: sizes of batches, buffers and segments (KAFKA-4019, KAFKA-5316,
//! KAFKA-5413, KAFKA-6264, KAFKA-6834, KAFKA-6854, KAFKA-9157, KAFKA-12889), record timestamps (KAFKA-4529), old formats
//! (KAFKA-4298), more than one log (KAFKA-7215, KAFKA-8725, KAFKA-6266, KAFKA-7321), and a consumer's own offsets
//! (KAFKA-7556).

use strum::{Display, EnumMessage, IntoStaticStr, VariantArray};

use super::bounds::{Bounds, Grain, Isolation};
use crate::engine::protocol::Tier::Smoke;
use crate::protocols::scenario::{EXPOSES, Scenarios};

/// A planted bug. Each one-line comment is also the mutant's [summary](Self::summary).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Display, EnumMessage, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "kebab-case")]
pub enum Mutant {
    /// No bug.
    #[default]
    None,
    /// KAFKA-13194: a round is bounded by the first open transaction alone.
    HighWatermarkIgnored,
    /// KAFKA-13727: aborted transactions above the mapped part are lost.
    #[strum(serialize = "index-of-mapped-part")]
    IndexOfMapped,
    /// KAFKA-8351: what is known of transactions is reset with each group.
    TrackerPerGroup,
    /// KAFKA-17076: no batch is kept for the end of the log.
    #[strum(serialize = "last-batch-not-kept")]
    LastNotKept,
    /// KAFKA-5490: a producer's last batch is not kept.
    ProducerNotKept,
    /// KAFKA-8335: every batch looks like its producer's last.
    #[strum(serialize = "producer-by-first-sequence")]
    ProducerBySequence,
    /// KAFKA-7467: the first record of an emptied marker is read.
    EmptiedMarkerFails,
    /// KAFKA-7385: a segment of empty batches alone can't be written.
    EmptyOutputFails,
    /// KAFKA-3587: a segment whose keys don't fit into the map stops the cleaner.
    SegmentMustFit,
    /// KAFKA-20036: a segment is filtered again, and the tracker is not set back.
    FilteredTwice,
    /// KAFKA-8764: the mapped part ends before a gap at a segment's end.
    GapNotSkipped,
    /// Review of PR 10914: aborted data are treated as a marker without data.
    #[strum(serialize = "aborted-data-stamped")]
    AbortedStamped,
    /// KAFKA-14055: markers are held against the map as if they had a key.
    MarkersByKey,
    /// crabka #528: markers enter the map; all of one kind share a key.
    MarkersMapped,
    /// Redpanda #8698: a marker goes with the first round that reads it.
    #[strum(serialize = "markers-dropped-at-once")]
    MarkersAtOnce,
    /// KAFKA-9144: a producer's age is that of its last data, not of its marker.
    ExpiresByData,
    /// Redpanda #7143: a round does not know what was aborted.
    AbortedUnknown,
    /// 2.6: what expires now is kept: `<=` for `<`.
    #[strum(serialize = "stays-at-the-horizon")]
    StaysAtHorizon,
    /// 2.6 Table C: each rebuild sets the horizon anew.
    HorizonRenewed,
    /// 3.1: an emptied data batch does not count as data of its transaction.
    EmptyDataUnseen,
    /// 2.6 B5: a tombstone goes with the round that maps it.
    #[strum(serialize = "tombstones-dropped-at-once")]
    TombstonesAtOnce,
    /// 2.4: a tombstone does not count for the map.
    #[strum(serialize = "tombstones-not-mapped")]
    TombstoneNotMapped,
    /// 2.4: aborted data count for the map.
    #[strum(serialize = "aborted-data-mapped")]
    AbortedMapped,
    /// 2.7: a partial round moves the first dirty offset to its bound.
    #[strum(serialize = "dirty-from-the-bound")]
    DirtyFromBound,
    /// 2.7: the checkpoint is written before the groups are swapped.
    CheckpointFirst,
    /// 2.7: old files are renamed in descending order.
    #[strum(serialize = "old-files-deleted-last-first")]
    GroupsDescend,
    /// KAFKA-8724: a checkpoint below the log's start is not set back, and the cleaner gives up.
    #[strum(serialize = "checkpoint-below-the-start-taken")]
    CheckpointNotReset,
    /// KAFKA-9133: a first dirty offset inside the active segment makes the cleaner give up.
    #[strum(serialize = "start-inside-the-active-segment-fails")]
    StartInsideActive,
    /// KAFKA-9826: the segment that holds the first dirty offset looks dirty though nothing in it may be cleaned.
    EmptyRangeCleaned,
    /// 3.1: a cleaned segment gets no transaction index.
    IndexNotCopied,
}

impl Mutant {
    /// Every mutant except [`Mutant::None`].
    pub const ALL: &'static [Self] = Self::VARIANTS.split_at(1).1;

    /// The name that configurations use.
    #[must_use]
    pub fn name(self) -> &'static str {
        self.into()
    }

    /// The bug and its source, in one line.
    #[must_use]
    pub fn summary(self) -> &'static str {
        self.get_documentation().filter(|_| self != Self::None).unwrap_or_default()
    }

    /// The reason why no property detects this mutant, if none does.
    #[must_use]
    pub fn unseen(self) -> Option<&'static str> {
        match self {
            Self::ExpiresByData => Some("what it breaks is the coordinator's epoch, which the model leaves out"),
            _ => None,
        }
    }
}

/// Every mutant with its bounds, in the order of the report.
#[allow(clippy::too_many_lines, reason = "it is a table")]
pub(in crate::protocols) fn scenarios(list: &mut Scenarios<Mutant, Bounds>) {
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
    list.case(Mutant::HighWatermarkIgnored, ("lagging", Bounds { lagging: true, ..base }))
        .violates(
            &["S1"],
            "A round maps what is above the high watermark, and drops a value whose successor may yet be lost",
        )
        .violates(&["S12"], "A round's bound is the first open transaction alone, above the high watermark");
    list.case(Mutant::IndexOfMapped, small)
        .violates(&["L3"], "An aborted transaction above the mapped part is not known to the recopy, and its data stay")
        .violates(
            &["S1"],
            "An aborted transaction above the mapped part is not known, and its data supersede a committed value",
        )
        .violates(
            &["S10"],
            "Aborted data lose their entry above the mapped part, and a read_committed reader gets them",
        )
        .violates(
            &["S8"],
            "A marker goes, since its aborted transaction above the mapped part was not known, and its data stay",
        )
        .violates(&["S9"], "Aborted data above the mapped part lose their entry in the transaction index");
    list.case(Mutant::TrackerPerGroup, ("many-passes-two-keys", Bounds { keys: 2, offsets: 4, ..passes }));
    list.case(Mutant::LastNotKept, ("unkeyed", unkeyed)).violates(
        &["S17"],
        "A round drops the last batch below the high watermark, and who copies the log never learns its end",
    );
    list.case(Mutant::ProducerNotKept, ("idempotent", Bounds { idempotent: true, ..transaction }))
        .violates(&["S16"], "A producer's last batch goes, and a replay does not know its last sequence")
        .violates(&["S16'"], "A producer's last batch goes, and a replay does not know its epoch");
    list.case(Mutant::ProducerBySequence, ("idempotent", Bounds { idempotent: true, ..transaction }))
        .violates(&["L1"], "Every batch looks like its producer's last, and what should go stays as a header");
    list.case(Mutant::EmptiedMarkerFails, many)
        .violates(&["L5"], "The first record of an emptied marker is read, and the cleaner gives up");
    list.case(Mutant::EmptyOutputFails, ("transaction-protocol-1", Bounds { protocol: 1, ..transaction }))
        .violates(&["L5"], "A segment of headers alone can't be written, and the cleaner gives up");
    list.case(Mutant::SegmentMustFit, ("map-of-one", Bounds { map_least: 1, map_most: 1, ..base }))
        .violates(&["L5"], "A segment whose keys do not fit into the map stops the cleaner");
    list.case(Mutant::FilteredTwice, markers).violates(
        &["S1"],
        "A segment is filtered a second time with the tracker of the first, and a committed value goes",
    );
    list.case(Mutant::GapNotSkipped, ("unkeyed-abort", Bounds { grain: Grain::Steps, aborts: true, ..unkeyed }))
        .violates(&["L5"], "The mapped part ends before a gap at a segment's end, and the round gets nowhere");
    list.case(Mutant::AbortedStamped, markers)
        .violates(&["L1"], "Aborted data get a horizon in place of going, and a superseded record stays")
        .violates(&["L3"], "Aborted data get a horizon in place of going");
    list.case(Mutant::MarkersByKey, markers);
    list.case(Mutant::MarkersMapped, markers)
        .violates(
            &["S11"],
            "A later ABORT supersedes an earlier one, and an entry of the transaction index has no marker",
        )
        .violates(&["S7"], "A later marker supersedes an earlier one of its kind");
    list.case(Mutant::MarkersAtOnce, markers)
        .violates(&["S1"], "A marker goes with the first round that reads it, and a committed value is lost")
        .violates(&["S11"], "An ABORT goes with the first round that reads it, and its entry stays")
        .violates(
            &["S16"],
            "A marker goes with the first round that reads it, and a replay does not know the last sequence",
        )
        .violates(&["S16'"], "A marker goes with the first round that reads it, and a replay does not know the epoch")
        .violates(
            &["S17"],
            "The last batch below the high watermark is a marker, and goes with the first round that reads it",
        )
        .violates(&["S7"], "A marker goes with the first round that reads it")
        .violates(&["S8"], "A marker goes with the first round that reads it, before its data");
    list.case(Mutant::ExpiresByData, ("expiry", Bounds { expiry: Some(1), ..transaction }));
    list.case(Mutant::AbortedUnknown, markers)
        .violates(&["L3"], "A round does not know what was aborted, and aborted data stay")
        .violates(&["S1"], "A round does not know what was aborted, and aborted data supersede a committed value")
        .violates(&["S10"], "A round does not know what was aborted, and a read_committed reader gets aborted data")
        .violates(
            &["S9"],
            "A round does not know what was aborted, and aborted data lose their entry in the transaction index",
        );
    list.case(Mutant::StaysAtHorizon, ("watched", watched))
        .violates(&["L2"], "What expires now is kept, and a tombstone stays a round too long")
        // Only this variant keeps L6 without the mutant.
        .mutant("horizon-makes-dirty", Mutant::StaysAtHorizon)
        .violates(&["L6"], "What expires now is kept, and stays for ever in an idle log");
    list.add(Smoke, "retention-of-two", Bounds { retention: 2, rolls: 2, clock: 2, ..base })
        .about(EXPOSES)
        .mutant("kafka-4.4", Mutant::HorizonRenewed)
        .violates(&["S5"], "Each rebuild sets the horizon anew");
    list.case(Mutant::EmptyDataUnseen, many_protocol_1)
        .violates(&["S8"], "An emptied data batch does not count as data, and the marker goes before it");
    list.case(Mutant::TombstonesAtOnce, ("reader", Bounds { reader: Some(Isolation::ReadCommitted), ..base }))
        .violates(
            &["S3"],
            "A tombstone goes with the round that maps it, and a reader who has just met the value misses it",
        )
        .violates(&["S3'"], "A tombstone goes with the round that maps it, and a reader never hears of the deletion")
        .violates(&["S7"], "A tombstone goes with the round that maps it");
    list.case(Mutant::TombstoneNotMapped, plain)
        .violates(&["S13"], "A tombstone does not count for the map, and the value below it stays");
    list.case(Mutant::AbortedMapped, markers)
        .violates(&["S1"], "Aborted data count for the map, and a committed value goes");
    list.case(Mutant::DirtyFromBound, ("map-of-one", Bounds { map_least: 1, map_most: 1, ..base })).violates(
        &["S13"],
        "A partial round moves the first dirty offset to its bound, and what it did not map counts as clean",
    );
    let idle = Bounds { idempotence: true, map_least: 1, map_most: 1, ..unkeyed };
    list.case(Mutant::DirtyFromBound, ("unkeyed-idle-round", idle));
    list.case(Mutant::CheckpointFirst, ("abort", Bounds { grain: Grain::Steps, aborts: true, ..base })).violates(
        &["S13"],
        "The checkpoint is written before the groups are swapped, and an aborted round leaves what counts as clean",
    );
    list.add(Smoke, "crash", old_files)
        .about(EXPOSES)
        .mutant("kafka-4.4", Mutant::GroupsDescend)
        .violates(
            &["S15"],
            "Old files are renamed last first, and after a crash an older segment comes back between newer ones",
        )
        .violates(&["S2"], "Old files are renamed last first, and after a crash a deleted key comes back");
    list.case(Mutant::CheckpointNotReset, ("deleted-segments", Bounds { deletes: true, clock: 1, rolls: 3, ..base }));
    list.case(Mutant::StartInsideActive, ("deleted-records", deleted));
    list.case(Mutant::EmptyRangeCleaned, ("deleted-records", deleted));
    list.case(Mutant::IndexNotCopied, many_protocol_1)
        .violates(&["S8"], "A cleaned segment gets no transaction index, and a marker goes before its data");
}
