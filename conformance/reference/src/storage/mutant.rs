//! The mutants of the log and its cleaner. Each is a planted bug that removes one check or reverts one fix, and a good
//! test suite must catch it.
//!
//! Fixes that also distinguish Kafka releases (KIP-534, KAFKA-17076, KAFKA-20452) can be reverted with the older value
//! in [`Rules`](super::rules::Rules). Numbers such as A1 and B2 are rows of the tables in
//! docs/protocols/compaction.md 2.6.

#![expect(missing_docs, reason = "strum generates `into_str` without documentation")]

use strum::{Display, IntoStaticStr, VariantArray};

/// A mutant (a planted bug) of the log or its cleaner.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, Display, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "kebab-case", const_into_str)]
pub enum Mutant {
    // Building the offset map (docs/protocols/compaction.md 2.4)
    /// Control records enter the offset map and are compacted by key, like data (a bug in crabka).
    #[strum(serialize = "markers-mapped")]
    ControlRecordsKeyed,
    /// Records of aborted transactions enter the offset map, so they supersede committed records.
    #[strum(serialize = "aborted-data-mapped")]
    AbortedRecordsMapped,
    /// Tombstones do not enter the offset map, so they do not supersede older values.
    TombstonesNotMapped,
    /// The round fails if the offset map fills up (KAFKA-3587, KAFKA-3894).
    #[strum(serialize = "segment-must-fit")]
    FullMapFails,
    /// A full offset map still accepts records whose keys it already has.
    FullMapTakesKnownKeys,
    /// An offset gap at the end of a segment stalls the first dirty offset (KAFKA-8764).
    #[strum(serialize = "gap-not-skipped")]
    GapHoldsFirstDirtyBack,
    /// If the offset map fills up in the middle of a batch, the whole batch counts as mapped.
    FullMapCoversItsBatch,
    // Copying segments (docs/protocols/compaction.md 2.5)
    /// The transaction tracker is reset for each group of segments (KAFKA-8351).
    TrackerPerGroup,
    /// While copying segments, the cleaner misses aborted transactions that start above the last mapped offset
    /// (KAFKA-13727).
    #[strum(serialize = "index-of-mapped-part")]
    AbortedListEndsAtMapped,
    /// A group can span more than the 2^31 offsets that an index can address (KAFKA-5413).
    GroupsIgnoreOffsetRange,
    /// An empty segment is not merged into a group whose base offset is more than 2^31 away (KAFKA-12889).
    EmptySegmentsNotMerged,
    /// A chunk with nothing to retain is mistaken for a buffer that is too small, and the round fails (KAFKA-6854).
    DiscardedChunkLooksSmall,
    /// A batch larger than `max.message.bytes` fails the round (KAFKA-4019, KAFKA-6834).
    OversizedBatchFails,
    /// Each chunk is filtered a second time without rewinding the transaction tracker (KAFKA-20036).
    #[strum(serialize = "filtered-twice")]
    ChunkFilteredTwice,
    /// Empty batches do not count towards a chunk's largest offset, so a chunk of them fails the round (KAFKA-7385).
    #[strum(serialize = "empty-output-fails")]
    EmptyHeadersNotCounted,
    // Decisions on whole batches (table A in docs/protocols/compaction.md 2.6)
    /// Aborted records stay until they are superseded (A1).
    AbortedRecordsKept,
    /// Aborted data is kept and given a delete horizon, like a marker (A1; PR 10914).
    AbortedDataStamped,
    /// An ABORT marker counts as discardable although the round has seen data of its transaction (A3).
    MarkerIgnoresData,
    /// A marker is removed by the round that should only set its delete horizon (A4).
    MarkerNotStamped,
    /// A marker is removed before its delete horizon (A5).
    MarkerIgnoresHorizon,
    /// A round that starts exactly at a marker's delete horizon keeps the marker (A6).
    MarkerStaysAtHorizon,
    /// The cleaner reads the first record of an empty control batch, and the round fails (A7; KAFKA-7467).
    #[strum(serialize = "emptied-marker-fails")]
    EmptyControlBatchRead,
    /// Control records that are not markers are discarded like markers (A8).
    OtherControlDiscarded,
    /// A producer's last data batch is removed when it loses all its records.
    LastDataOfProducerDropped,
    /// A marker's batch is removed although no other batch has its producer's current epoch (KAFKA-8335).
    LastMarkerOfProducerDropped,
    // Decisions on single records (table B in docs/protocols/compaction.md 2.6)
    /// Records above the last mapped offset are cleaned like mapped ones (B1).
    UnmappedJudged,
    /// Records without a key are kept (B2).
    UnkeyedKept,
    /// A superseded tombstone is kept until its delete horizon (B3).
    SupersededTombstoneWaits,
    /// A record with an empty value is treated as a tombstone (B4).
    EmptyValueIsTombstone,
    /// A tombstone is removed as soon as it is in the offset map (B5).
    #[strum(serialize = "tombstones-dropped-at-once")]
    UnstampedTombstoneDropped,
    /// A tombstone is removed before its delete horizon (B6).
    TombstoneIgnoresHorizon,
    /// A round that starts exactly at a tombstone's delete horizon keeps the tombstone (B7).
    TombstoneStaysAtHorizon,
    // Writing cleaned batches (table C in docs/protocols/compaction.md 2.6, and docs/protocols/compaction.md 1.8)
    /// Every round gives a batch with a tombstone a new delete horizon.
    HorizonRenewed,
    /// A rebuilt batch loses its delete horizon.
    HorizonLostInRebuild,
    /// The delete horizon is computed from the batch's max timestamp instead of the round's start time (KAFKA-4529).
    HorizonFromRecordTimes,
    /// Setting a delete horizon does not adjust the timestamp deltas, so the records' timestamps change.
    DeltasKeptWhenStamped,
    /// A v0 or v1 wrapper is copied although its inner records have a different magic (KAFKA-4298).
    InnerMagicIgnored,
    /// A rebuilt batch's last offset shrinks to that of its last retained record.
    LastOffsetRecomputed,
    /// A rebuilt batch keeps its old max timestamp instead of recomputing it.
    MaxTimestampKept,
    // The transaction tracker (docs/protocols/compaction.md 3.1)
    /// Empty batches do not count as data of their transaction, so its marker can be removed before them.
    #[strum(serialize = "empty-data-unseen")]
    EmptyBatchesAreNoData,
    /// An aborted transaction's index entry is removed together with its data, which is one round too early.
    AbortedEntryDropped,
    // Selecting the range and writing the checkpoint (docs/protocols/compaction.md 2.1, 2.2, 2.7)
    /// A round can clean beyond the high watermark (KAFKA-13194).
    #[strum(serialize = "high-watermark-ignored")]
    CleansAboveHighWatermark,
    /// A round's upper bound can be below its first dirty offset (KAFKA-9826).
    BoundBelowFirstDirty,
    /// A checkpoint outside the log is used instead of being reset (KAFKA-8724, KAFKA-9133).
    CheckpointNotReset,
    /// An invalid checkpoint is corrected in memory but not rewritten (KAFKA-6266).
    CorrectedCheckpointNotWritten,
    /// A partition whose round fails is not marked uncleanable, so it is retried forever (KIP-346, KAFKA-7215).
    UncleanableNotMarked,
    /// `max.compaction.lag.ms` is ignored, so a log with a low dirty ratio is never cleaned (KIP-354, KAFKA-7321).
    MaxCompactionLagIgnored,
    // Mutants that affect several rules, or the files on disk
    /// The last batch of the log is removed when it loses all its records (KAFKA-17076).
    LastBatchNotKept,
    /// A producer's last batch is removed when it loses all its records, whether it is data or a marker (resembles KAFKA-5490).
    ProducerNotKept,
    /// Every data batch of an active producer is treated as its last, so empty batches accumulate (resembles KAFKA-8335).
    ProducerByFirstSequence,
    /// A marker is removed by the first round that reads it (Redpanda #8698).
    MarkersDroppedAtOnce,
    /// The cleaner ignores the transaction index, so it treats aborted data as committed (Redpanda #7143).
    AbortedUnknown,
    /// A round that starts exactly at a delete horizon keeps the tombstone or marker (A6, B7).
    StaysAtTheHorizon,
    /// A partial round advances the first dirty offset to its upper bound, past records that it did not map.
    DirtyFromTheBound,
    /// The checkpoint is written before the cleaned segments are swapped in.
    CheckpointFirst,
    /// A swap deletes the old segments in descending order, so a crash can leave older records without newer ones.
    OldFilesDeletedLastFirst,
    /// A cleaned segment gets an empty transaction index.
    IndexNotCopied,
    /// KAFKA-8724: a checkpoint below the log start offset is not reset, and the round fails.
    #[strum(serialize = "checkpoint-below-the-start-taken")]
    CheckpointBelowStartFails,
    /// KAFKA-9826: the active segment counts as cleanable if the first dirty offset is inside it.
    EmptyRangeCleaned,
    /// KAFKA-9144: a marker does not delay its producer's expiration.
    ExpiresByData,
    // Events during a round
    /// A round continues after a truncation below the active segment, with an offset map of removed records (Redpanda
    /// #5991).
    TruncationKeepsRound,
    /// A round continues after `compact` was removed from the cleanup policy.
    PolicyChangeKeepsRound,
    // Producer admission (docs/protocols/compaction-producers.md)
    /// A retried batch is not recognised.
    DuplicatesNotDetected,
    /// Only a retry of the producer's last batch is recognised.
    OnlyLastBatchRemembered,
    /// A batch of another epoch counts as a retry if its sequence numbers match.
    DuplicateIgnoresEpoch,
    /// A batch may skip sequence numbers.
    SequenceGapAccepted,
    /// Sequence number 0 cannot follow the largest sequence number.
    SequenceDoesNotWrap,
    /// A new epoch can start at any sequence number.
    NewEpochTakesAnySequence,
    /// A log that never held a record accepts any first sequence number (KAFKA-15591).
    NewLogTakesAnySequence,
    /// Under transaction protocol 2, an unknown producer can start at any sequence number (KAFKA-18202).
    NewTransactionTakesAnySequence,
    /// A batch with an older producer epoch is accepted.
    FencedProducerAccepted,
    /// A transactional batch needs no valid verification, so a late one opens a hanging transaction (KIP-890).
    LateWriteAccepted,
    /// An unknown producer's batch can overtake an earlier one that is still being verified.
    BatchOvertakesVerification,
    /// Under transaction protocol 2, a marker with an unchanged epoch ends the open transaction (KIP-1228).
    LateMarkerAccepted,
    /// Under transaction protocol 2, a repeated marker is rejected (KAFKA-19999).
    RepeatedMarkerRejected,
    /// A marker from a replaced transaction coordinator is accepted.
    CoordinatorEpochIgnored,
    // Copying segments (docs/protocols/compaction.md 2.5)
    /// The retained records of a rebuilt batch are numbered from its base offset.
    RecordsRenumbered,
    /// A round copies only the dirty segments, so superseded records stay in the clean ones.
    CleanSegmentsSkipped,
    /// Under transaction protocol 2, a marker needs a higher epoch even at the largest one (KAFKA-20090).
    LargestEpochMarkerRejected,
}

crate::bugs::impl_mutant!(Mutant);

impl Mutant {
    /// Every value, in declaration order.
    pub const ALL: &'static [Self] = Self::VARIANTS;

    /// The name in traces and reports.
    #[must_use]
    pub const fn name(self) -> &'static str {
        self.into_str()
    }
}
