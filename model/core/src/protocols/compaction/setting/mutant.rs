//! Planted bugs that the properties must detect. Each removes a check or restores a publicly reported bug.
//!
//! Some reported bugs have no mutant, because they involve details that the model omits:
//!
//! - Sizes of batches, buffers and segments: KAFKA-4019, KAFKA-5316, KAFKA-5413, KAFKA-6264, KAFKA-6834, KAFKA-6854,
//!   KAFKA-9157 and KAFKA-12889.
//! - Record timestamps: KAFKA-4529.
//! - Old message formats: KAFKA-4298.
//! - Multiple logs: KAFKA-7215, KAFKA-8725, KAFKA-6266 and KAFKA-7321.
//! - A consumer's own offsets: KAFKA-7556.

use strum::{Display, EnumMessage, IntoStaticStr, VariantArray};

use super::bounds::{Bounds, Grain, Isolation};
use crate::engine::protocol::Tier::{Full, Smoke};
use crate::protocols::shared::scenario::{EXPOSES, Scenarios};

/// A planted bug. Each one-line comment is also the mutant's summary.
#[derive(Debug, Default, Display, EnumMessage, IntoStaticStr, VariantArray, enumset::EnumSetType)]
#[enumset(no_ops)]
#[strum(serialize_all = "kebab-case")]
pub enum Mutant {
    /// No bug.
    #[default]
    None,
    /// The cleaner stops at the first open transaction, but not at the high watermark (KAFKA-13194).
    HighWatermarkIgnored,
    /// A partial round ignores aborted transactions that start after the mapped range (KAFKA-13727).
    #[strum(serialize = "index-of-mapped-part")]
    IndexOfMapped,
    /// The cleaner resets its transaction state for each group of segments (KAFKA-8351).
    TrackerPerGroup,
    /// The cleaner removes the last batch of the log, so followers cannot reach its end (KAFKA-17076).
    #[strum(serialize = "last-batch-not-kept")]
    LastNotKept,
    /// The cleaner removes a producer's last batch, which holds its sequence number (resembles KAFKA-5490).
    ProducerNotKept,
    /// The cleaner treats every data batch as its producer's last, and keeps its header (resembles KAFKA-8335).
    #[strum(serialize = "producer-by-first-sequence")]
    ProducerBySequence,
    /// The cleaner fails when it reads an empty control batch (KAFKA-7467).
    EmptiedMarkerFails,
    /// The cleaner fails if only empty batches remain of a segment (KAFKA-7385).
    EmptyOutputFails,
    /// The cleaner fails if a segment's keys do not fit into the offset map (KAFKA-3587).
    SegmentMustFit,
    /// The cleaner filters a segment twice without rewinding its transaction state (KAFKA-20036).
    FilteredTwice,
    /// The first dirty offset does not advance past a gap at the end of a segment (KAFKA-8764).
    GapNotSkipped,
    /// Aborted data gets a delete horizon instead of being removed (review of Kafka PR 10914).
    #[strum(serialize = "aborted-data-stamped")]
    AbortedStamped,
    /// A record whose key has the same bytes as a marker's key supersedes that marker (KAFKA-14055).
    MarkersByKey,
    /// Markers enter the offset map, so a marker supersedes earlier ones of its type (crabka #528).
    MarkersMapped,
    /// The first cleaning round that reads a marker removes it (Redpanda #8698).
    #[strum(serialize = "markers-dropped-at-once")]
    MarkersAtOnce,
    /// A producer's expiry counts from its last data batch instead of its last marker (KAFKA-9144).
    ExpiresByData,
    /// The cleaner ignores the transaction index, and treats aborted data as committed (Redpanda #7143).
    AbortedUnknown,
    /// A round that starts exactly at the delete horizon keeps the tombstone or marker.
    #[strum(serialize = "stays-at-the-horizon")]
    StaysAtHorizon,
    /// Every round that keeps a tombstone gives it a new delete horizon.
    HorizonRenewed,
    /// The cleaner ignores empty data batches when it decides if a marker's transaction still has data.
    EmptyDataUnseen,
    /// The round that maps a tombstone removes it, without waiting for delete.retention.ms.
    #[strum(serialize = "tombstones-dropped-at-once")]
    TombstonesAtOnce,
    /// The offset map omits tombstones, so they do not supersede older values.
    #[strum(serialize = "tombstones-not-mapped")]
    TombstoneNotMapped,
    /// The offset map includes aborted records, so they supersede committed ones.
    #[strum(serialize = "aborted-data-mapped")]
    AbortedMapped,
    /// A round whose offset map fills up still marks its whole range as clean.
    #[strum(serialize = "dirty-from-the-bound")]
    DirtyFromBound,
    /// The cleaner writes its checkpoint before it swaps in the cleaned segments.
    CheckpointFirst,
    /// A swap deletes the old segments newest first instead of oldest first.
    #[strum(serialize = "old-files-deleted-last-first")]
    GroupsDescend,
    /// The cleaner fails on a checkpoint below the log start offset instead of resetting it (KAFKA-8724).
    #[strum(serialize = "checkpoint-below-the-start-taken")]
    CheckpointNotReset,
    /// The cleaner fails if the first dirty offset is inside the active segment (KAFKA-9133).
    #[strum(serialize = "start-inside-the-active-segment-fails")]
    StartInsideActive,
    /// The cleaner keeps choosing a log whose cleanable range is empty (KAFKA-9826).
    EmptyRangeCleaned,
    /// A cleaned segment loses its transaction index.
    IndexNotCopied,
    /// The cleaner numbers the remaining records of a batch from its base offset.
    RecordsRenumbered,
    /// The cleaner rewrites only the dirty segments, so older values stay in the clean ones.
    CleanSegmentsSkipped,
}

impl Mutant {
    /// The reason why no property detects this mutant, if none does.
    #[must_use]
    pub fn unseen(self) -> Option<&'static str> {
        match self {
            Self::ExpiresByData => Some("it only affects the coordinator epoch, which the model omits"),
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
pub(in crate::protocols) fn untraced_scenarios(list: &mut Scenarios<Mutant, Bounds>) {
    let pair = Bounds { keys: 2, pairs: true, offsets: 3, rolls: 1, clock: 1, ..Bounds::BASE };
    list.add(Full, "pair-and-a-newer-record", pair)
        .about("a newer record supersedes the first of a batch's two records")
        .mutant("kafka-4.4", Mutant::RecordsRenumbered);
    list.add(Full, "two-rounds", Bounds { offsets: 2, clock: 1, ..Bounds::BASE })
        .about("a second cleaning round maps the tombstone of a value that is already clean")
        .mutant("kafka-4.4", Mutant::CleanSegmentsSkipped);
}
