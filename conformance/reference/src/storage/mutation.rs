//! Single slips of the cleaner, each the undoing of one guard or one fix: what a test suite for a cleaner has to catch.
//!
//! A mutation is used at one place in the code. Where a fix is also a rule of some release
//! (KIP-534, KAFKA-17076, KAFKA-20452), the older value of that rule in [`Rules`](super::rules::Rules) is the slip.

#![expect(missing_docs, reason = "strum generates `into_str` without documentation")]

use strum::{Display, IntoStaticStr, VariantArray};

/// A mutant (a planted bug) of the cleaner.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, Display, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "kebab-case", const_into_str)]
#[non_exhaustive]
pub enum Mutation {
    // 2.4: the offset map
    /// 5.2, crabka: control records enter the offset map and are judged by their key.
    #[strum(serialize = "markers-mapped")]
    ControlRecordsKeyed,
    /// 2.4: records of aborted transactions enter the offset map.
    #[strum(serialize = "aborted-data-mapped")]
    AbortedRecordsMapped,
    /// 2.4: tombstones do not enter the offset map.
    TombstonesNotMapped,
    /// KAFKA-3587, KAFKA-3894: a segment with more keys than the map holds fails the round.
    #[strum(serialize = "segment-must-fit")]
    FullMapFails,
    /// 2.4: a full map still takes keys that it has.
    FullMapTakesKnownKeys,
    /// KAFKA-8764: an offset gap at the end of a segment holds the first dirty offset back.
    #[strum(serialize = "gap-not-skipped")]
    GapHoldsFirstDirtyBack,
    /// 2.4: what is mapped reaches to the end of the batch in which the map became full.
    FullMapCoversItsBatch,
    // 2.5: recopy
    /// KAFKA-8351: each group of segments starts with a transaction tracker of its own.
    TrackerPerGroup,
    /// KAFKA-13727: aborted transactions above what is mapped are not known to the recopy.
    #[strum(serialize = "index-of-mapped-part")]
    AbortedListEndsAtMapped,
    /// KAFKA-5413: a group may span more offsets than an index can tell.
    GroupsIgnoreOffsetRange,
    /// KAFKA-12889: an empty segment far from the base of a group is not merged into it.
    EmptySegmentsNotMerged,
    /// KAFKA-6854: a chunk of which nothing is retained looks like a buffer that is too small.
    DiscardedChunkLooksSmall,
    /// KAFKA-4019, KAFKA-6834: a batch above `max.message.bytes` fails the round.
    OversizedBatchFails,
    /// KAFKA-20036: a chunk is filtered again without its batches being untold to the tracker.
    #[strum(serialize = "filtered-twice")]
    ChunkFilteredTwice,
    /// KAFKA-7385: headers of empty batches do not count in a chunk's largest offset.
    #[strum(serialize = "empty-output-fails")]
    EmptyHeadersNotCounted,
    // 2.6 Table A
    /// 2.6 A1: records of an aborted transaction stay until they are superseded.
    AbortedRecordsKept,
    /// PR 10914, 2.6 A1: what is left of an aborted transaction's batch is stamped like a marker.
    AbortedDataStamped,
    /// 2.6 A3: a marker is discarded though data of its transaction were seen.
    MarkerIgnoresData,
    /// 2.6 A4: a marker goes in the pass that would stamp it.
    MarkerNotStamped,
    /// 2.6 A5: a marker goes before its horizon.
    MarkerIgnoresHorizon,
    /// 2.6 A6: a marker stays at its horizon and goes after it.
    MarkerStaysAtHorizon,
    /// KAFKA-7467, 2.6 A7: the first record of an empty control batch is read.
    #[strum(serialize = "emptied-marker-fails")]
    EmptyControlBatchRead,
    /// 2.6 A8: control records of other types are discarded like markers.
    OtherControlDiscarded,
    /// KAFKA-5490: the last data batch of a producer goes with its records.
    LastDataOfProducerDropped,
    /// KAFKA-8335: the marker that alone holds its producer's epoch goes.
    LastMarkerOfProducerDropped,
    // 2.6 Table B
    /// 2.6 B1: records above what is mapped are judged like the others.
    UnmappedJudged,
    /// 2.6 B2: records without a key stay.
    UnkeyedKept,
    /// 2.6 B3: a tombstone that is superseded waits for its horizon.
    SupersededTombstoneWaits,
    /// 2.6 B4: an empty value counts as a tombstone.
    EmptyValueIsTombstone,
    /// 2.6 B5: a tombstone without a horizon goes.
    #[strum(serialize = "tombstones-dropped-at-once")]
    UnstampedTombstoneDropped,
    /// 2.6 B6: a tombstone goes before its horizon.
    TombstoneIgnoresHorizon,
    /// 2.6 B7: a tombstone stays at its horizon and goes after it.
    TombstoneStaysAtHorizon,
    // 2.6 Table C and 1.8
    /// 1.7, 2.6 Table C: a batch with a tombstone gets a new horizon in each pass.
    HorizonRenewed,
    /// 2.6 Table C: a rebuilt batch loses its horizon.
    HorizonLostInRebuild,
    /// KAFKA-4529: the horizon is counted from the largest time of the records.
    HorizonFromRecordTimes,
    /// 1.7: stamping leaves the deltas, so that the records' times move.
    DeltasKeptWhenStamped,
    /// KAFKA-4298: a batch is copied though its records have another format.
    InnerMagicIgnored,
    /// 1.8: the last offset of a rebuilt batch is that of its last record.
    LastOffsetRecomputed,
    /// 1.8: the max timestamp of a rebuilt batch is that of the batch before.
    MaxTimestampKept,
    // 3.1: the tracker
    /// 3.1: empty batches are not data of their transaction.
    #[strum(serialize = "empty-data-unseen")]
    EmptyBatchesAreNoData,
    /// 3.1: the entry of an aborted transaction goes with its data, one pass early.
    AbortedEntryDropped,
    // 2.1, 2.2, 2.7: which log, and what is remembered
    /// KAFKA-13194: a round may go beyond the high watermark.
    #[strum(serialize = "high-watermark-ignored")]
    CleansAboveHighWatermark,
    /// KAFKA-9826: the bound of a round is not raised to its start.
    BoundBelowFirstDirty,
    /// KAFKA-8724, KAFKA-9133: a checkpoint outside of the log is believed.
    CheckpointNotReset,
    /// KAFKA-6266: a corrected checkpoint is not written.
    CorrectedCheckpointNotWritten,
    /// KIP-346, KAFKA-7215: a partition that fails is tried again and again.
    UncleanableNotMarked,
    /// KIP-354, KAFKA-7321: a log with little dirt is never cleaned, however old.
    MaxCompactionLagIgnored,
    // Wider slips, each of several rows or of the disk
    /// KAFKA-17076: no batch is kept for the end of the log.
    LastBatchNotKept,
    /// KAFKA-5490: a producer's last batch is not kept, be it data or a marker.
    ProducerNotKept,
    /// KAFKA-8335: every data batch looks like the last of its producer.
    ProducerByFirstSequence,
    /// Redpanda #8698: a marker goes with the first round that reads it.
    MarkersDroppedAtOnce,
    /// Redpanda #7143: a round does not know what was aborted.
    AbortedUnknown,
    /// 2.6 A6 and B7: what expires now is kept: `<=` for `<`.
    StaysAtTheHorizon,
    /// 2.7: a partial round moves the first dirty offset to its bound.
    DirtyFromTheBound,
    /// 2.7: the checkpoint is written before the groups are swapped in.
    CheckpointFirst,
    /// 2.7: the old files are renamed in descending order.
    OldFilesDeletedLastFirst,
    /// 3.1: a cleaned segment gets no transaction index.
    IndexNotCopied,
    /// KAFKA-8724: a checkpoint below the log start offset is not reset, and the round fails.
    #[strum(serialize = "checkpoint-below-the-start-taken")]
    CheckpointBelowStartFails,
    /// KAFKA-9826: the active segment counts as cleanable if the first dirty offset is inside it.
    EmptyRangeCleaned,
    /// KAFKA-9144: a marker does not delay its producer's expiration.
    ExpiresByData,
}

impl Mutation {
    /// Every value, in declaration order.
    pub const ALL: &'static [Self] = Self::VARIANTS;

    /// The name in traces and reports.
    #[must_use]
    pub const fn name(self) -> &'static str {
        self.into_str()
    }
}
