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
