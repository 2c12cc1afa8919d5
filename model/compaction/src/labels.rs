//! Coverage labels, one for each case of the decision tables in `docs/protocols/compaction.md`.
//!
//! A handler records its labels in its [`Labels`]. `check` reports every label that no configuration reaches, so cases
//! that the model omits have no label: other control batches (row A8), old message formats (row B8) and I/O errors
//! (section 2.7).

use strum::{EnumString, IntoStaticStr, VariantArray, VariantNames};

use fencepost_engine::parts::label_set::LabelSet;

/// A case of a decision table, or a state change.
///
/// Append new labels, and never reword a `serialize` string, because trace ids derive from it.
#[derive(Debug, enumset::EnumSetType, EnumString, IntoStaticStr, VariantArray, VariantNames)]
#[enumset(no_ops)]
#[allow(missing_docs, reason = "each label's text describes it")]
pub enum Label {
    /// The log is eligible because its dirty ratio is above the minimum.
    #[strum(serialize = "2.1 a log is worth a round: it is dirty")]
    ChosenDirty,
    /// The log is eligible because a delete horizon has passed.
    #[strum(serialize = "2.1 a log is worth a round: a horizon has passed")]
    ChosenHorizon,
    /// The cleaner resets a checkpoint that is below the log start offset.
    #[strum(serialize = "2.2 the checkpoint is below the log's start")]
    CheckpointBelowStart,
    /// The cleaner resets a checkpoint that is above the log end offset.
    #[strum(serialize = "2.2 the checkpoint is above the log's end")]
    CheckpointAboveEnd,
    /// The last stable offset limits the round.
    #[strum(serialize = "2.2 the bound is the last stable offset")]
    BoundStable,
    /// The active segment limits the round.
    #[strum(serialize = "2.2 the bound is the active segment")]
    BoundActive,
    /// `min.compaction.lag.ms` limits the round.
    #[strum(serialize = "2.2 the bound is the minimum compaction lag")]
    BoundLag,
    /// The first dirty offset is in the middle of a segment.
    #[strum(serialize = "2.4 mapping begins inside a segment")]
    MapInside,
    /// The offset map skips aborted records.
    #[strum(serialize = "2.4 aborted data are not mapped")]
    MapAborted,
    /// Mapping starts after an ABORT marker but still uses its index entry (finding N2).
    #[strum(serialize = "2.4 an aborted transaction from before the first dirty offset is looked at")]
    MapStaleEntry,
    /// Mapping stops at a new key because the map is full.
    #[strum(serialize = "2.4 the map is full")]
    MapFull,
    /// Mapping stops because the map is full, although it already has the next key.
    #[strum(serialize = "2.4 the map is full, with the key already in it")]
    MapFullKnownKey,
    /// The mapped range extends over a gap at the end of a segment.
    #[strum(serialize = "2.4 a gap at a segment's end is skipped")]
    MapGap,
    /// The cleaner merges several segments into one.
    #[strum(serialize = "2.5 segments are merged")]
    GroupMerges,
    /// The cleaner rewrites a single segment.
    #[strum(serialize = "2.5 a group of one segment")]
    GroupOne,
    /// An aborted batch is removed.
    #[strum(serialize = "A1 aborted data: gone")]
    A1Gone,
    /// An aborted batch is emptied, because its header is needed.
    #[strum(serialize = "A1 aborted data: the header is kept")]
    A1Header,
    /// A data batch loses all its records and is removed.
    #[strum(serialize = "A2 data: nothing is left, gone")]
    A2Gone,
    /// A data batch loses all its records, but its header is needed.
    #[strum(serialize = "A2 data: nothing is left, the header is kept")]
    A2Header,
    /// A marker stays because its transaction still has data.
    #[strum(serialize = "A3 a marker whose data are still there")]
    A3,
    /// A marker whose transaction has no data left gets its delete horizon.
    #[strum(serialize = "A4 a marker without data is stamped")]
    A4,
    /// A marker stays because its delete horizon has not been reached.
    #[strum(serialize = "A5 a marker before its horizon")]
    A5,
    /// An expired marker is removed.
    #[strum(serialize = "A6 a marker at its horizon: gone")]
    A6Gone,
    /// An expired marker is emptied, because its header is needed.
    #[strum(serialize = "A6 a marker at its horizon: emptied")]
    A6Header,
    /// An empty control batch is removed.
    #[strum(serialize = "A7 an emptied marker: gone")]
    A7Gone,
    /// An empty control batch stays because its header is needed.
    #[strum(serialize = "A7 an emptied marker: kept")]
    A7Header,
    /// A record stays because it is above the mapped range.
    #[strum(serialize = "B1 a record above the mapped part")]
    B1,
    /// An expired tombstone stays because it is above the mapped range.
    #[strum(serialize = "B1 a tombstone above the mapped part, at its horizon")]
    B1Expired,
    /// A record without a key is removed.
    #[strum(serialize = "B2 a record without a key")]
    B2,
    /// A superseded value is removed.
    #[strum(serialize = "B3 a value that is superseded")]
    B3,
    /// A superseded tombstone is removed.
    #[strum(serialize = "B3 a tombstone that is superseded")]
    B3Tombstone,
    /// A key's latest mapped value stays.
    #[strum(serialize = "B4 a value that stays")]
    B4,
    /// A tombstone stays because it has no delete horizon yet.
    #[strum(serialize = "B5 a tombstone without a horizon")]
    B5,
    /// A tombstone stays because its delete horizon has not been reached.
    #[strum(serialize = "B6 a tombstone before its horizon")]
    B6,
    /// An expired tombstone is removed.
    #[strum(serialize = "B7 a tombstone at its horizon")]
    B7,
    /// A batch is copied unchanged.
    #[strum(serialize = "C the batch is copied as it is")]
    CVerbatim,
    /// A batch without a delete horizon is rebuilt with fewer records.
    #[strum(serialize = "C the batch is rebuilt")]
    CRebuilt,
    /// A batch is rebuilt with fewer records and keeps its delete horizon.
    #[strum(serialize = "C the batch is rebuilt with the horizon that it has")]
    CRebuiltHorizon,
    /// A batch keeps all its records and gets a delete horizon.
    #[strum(serialize = "C the batch is stamped, all records retained")]
    CStamped,
    /// A batch loses a record and gets a delete horizon.
    #[strum(serialize = "C the batch is stamped, some records retained")]
    CStampedRebuilt,
    /// A tombstone above the mapped range gets a delete horizon (finding N1).
    #[strum(serialize = "C a tombstone above the mapped part is stamped")]
    CStampedAbove,
    /// A header stays because it belongs to its producer's last data batch.
    #[strum(serialize = "2.6 the last data batch of its producer")]
    LastOfProducerData,
    /// A marker's header stays because its producer has no data batch in that epoch.
    #[strum(serialize = "2.6 the marker stands for its producer")]
    LastOfProducerMarker,
    /// A header stays because it ends at the high watermark or, before Kafka 4.4, at the round's upper bound.
    #[strum(serialize = "2.6 the last batch of the round")]
    LastOfRound,
    /// A cleaned segment replaces its source segments.
    #[strum(serialize = "2.7 a group is swapped")]
    Swapped,
    /// A round that mapped its whole range writes the checkpoint.
    #[strum(serialize = "2.7 the checkpoint is written, all of it was mapped")]
    Checkpointed,
    /// A round whose offset map filled up writes the checkpoint.
    #[strum(serialize = "2.7 the checkpoint is written, after a partial round")]
    CheckpointedPartial,
    /// A round is aborted before its first swap.
    #[strum(serialize = "2.7 a round is aborted, before any swap")]
    AbortedBefore,
    /// A round is aborted between two swaps.
    #[strum(serialize = "2.7 a round is aborted, between swaps")]
    AbortedBetween,
    /// A round is aborted after its last swap, before it writes the checkpoint.
    #[strum(serialize = "2.7 a round is aborted, after the last swap")]
    AbortedAfter,
    /// A truncation lowers the cleaner's checkpoint.
    #[strum(serialize = "2.7 a truncation lowers the checkpoint")]
    Truncated,
    /// A truncation leaves all clean segments intact, so the checkpoint is still valid.
    #[strum(serialize = "2.7 a truncation above the checkpoint")]
    TruncatedAbove,
    /// A truncation leaves the checkpoint too high (finding N8).
    #[strum(serialize = "2.7 a truncation does not lower the checkpoint")]
    TruncatedUnclamped,
    /// The broker crashes while no round is in progress.
    #[strum(serialize = "2.8 a crash outside a round")]
    CrashIdle,
    /// Recovery deletes the `.cleaned` files and keeps the old segments.
    #[strum(serialize = "2.8 a crash: the cleaned files go")]
    CrashCleaned,
    /// Recovery completes a swap that had not touched the old segments yet.
    #[strum(serialize = "2.8 a crash: the swap is completed")]
    CrashSwap,
    /// Old segments above the cleaned segment's last batch survive recovery.
    #[strum(serialize = "2.8 a crash: old segments come back")]
    CrashSuffix,
    /// Recovery completes a swap that had already renamed old segments to `.deleted`.
    #[strum(serialize = "2.8 a crash: some old files were renamed already")]
    CrashDeleted,
    /// The broker crashes just after a swap has completed.
    #[strum(serialize = "2.8 a crash after the final rename")]
    CrashRenamed,
    /// The broker crashes after the last swap, before the checkpoint is written.
    #[strum(serialize = "2.8 a crash before the checkpoint")]
    CrashUnchecked,
    /// Recovery rebuilds the producer state from the log.
    #[strum(serialize = "2.8 producers are replayed from the log")]
    Replayed,
    /// Retention deletes the oldest segment.
    #[strum(serialize = "2.10 the oldest segment is deleted")]
    SegmentDeleted,
    /// The scan reaches the first offset of an aborted transaction.
    #[strum(serialize = "3.1 an aborted transaction begins")]
    EndMovesIntoSet,
    /// The scan sees data of an aborted transaction.
    #[strum(serialize = "3.1 data of an aborted transaction")]
    DataAborted,
    /// The scan sees an empty data batch of an aborted transaction.
    #[strum(serialize = "3.1 an emptied data batch of an aborted transaction")]
    DataAbortedEmpty,
    /// The scan sees transactional data that is not aborted.
    #[strum(serialize = "3.1 data of a transaction that is not aborted")]
    DataCommitted,
    /// The scan sees an empty transactional data batch that is not aborted.
    #[strum(serialize = "3.1 an emptied data batch of a transaction that is not aborted")]
    DataCommittedEmpty,
    /// An ABORT marker's transaction still has data, so its index entry stays.
    #[strum(serialize = "3.1 ABORT, data seen: the entry is kept")]
    AbortWithData,
    /// An ABORT marker's transaction has no data left, so its index entry is removed.
    #[strum(serialize = "3.1 ABORT, the entry but no data: the entry goes")]
    AbortWithoutData,
    /// An ABORT marker has no index entry.
    #[strum(serialize = "3.1 ABORT without an entry")]
    AbortWithoutEntry,
    /// A COMMIT marker's transaction still has data.
    #[strum(serialize = "3.1 COMMIT, data seen")]
    CommitWithData,
    /// A COMMIT marker's transaction has no data left.
    #[strum(serialize = "3.1 COMMIT, no data seen")]
    CommitWithoutData,
    /// A COMMIT marker gets its delete horizon, and its producer has no data below it.
    #[strum(serialize = "3.2 COMMIT of a transaction without data is stamped")]
    CommitOfEmpty,
    /// An ABORT marker gets its delete horizon, and its producer has no data below it.
    #[strum(serialize = "3.2 ABORT of a transaction without data is stamped")]
    AbortOfEmpty,
    /// A COMMIT marker expires.
    #[strum(serialize = "3.2 COMMIT at its horizon")]
    CommitExpired,
    /// An ABORT marker expires.
    #[strum(serialize = "3.2 ABORT at its horizon")]
    AbortExpired,
    /// A transaction has data below the round's upper bound, but no marker there.
    #[strum(serialize = "3.3 a transaction's data below the bound, its marker above")]
    OpenAcross,
    /// An idle producer expires.
    #[strum(serialize = "3.4 a producer is forgotten")]
    Expired,
    /// A marker has the producer's current epoch, so the producer state keeps its last data batch.
    #[strum(serialize = "3.4 a marker of the same epoch leaves the last data batch")]
    MarkerKeepsBatches,
    /// A marker has a new epoch, so the producer state drops its last data batch.
    #[strum(serialize = "3.4 a marker of the next epoch clears it")]
    MarkerClearsBatches,
    /// The producer state is updated from an empty control batch.
    #[strum(serialize = "3.4 an emptied marker is replayed")]
    EmptiedReplayed,
    /// A `read_committed` consumer skips an aborted batch.
    #[strum(serialize = "3.5 a reader skips aborted data")]
    ReadAborted,
    /// A consumer reads a batch that is neither empty nor skipped as aborted.
    #[strum(serialize = "3.5 a reader reads a record")]
    ReadRecord,
    /// A consumer's fetch offset is in a gap that compaction left.
    #[strum(serialize = "3.5 a reader passes over a gap")]
    ReadGap,
    /// A consumer skips an empty batch.
    #[strum(serialize = "3.5 a reader passes over an emptied batch")]
    ReadEmptied,
    /// A follower copies a batch that has a delete horizon.
    #[strum(serialize = "6.1 a follower copies a batch with its horizon")]
    FetchedStamped,
    /// A follower's fetch offset is in a gap that compaction left.
    #[strum(serialize = "6.1 a follower passes over a gap")]
    FetchedGap,
    /// The follower becomes the leader.
    #[strum(serialize = "6.2 the second replica becomes leader")]
    Elected,
    /// The broker keeps a delete horizon that a client set (finding N6).
    #[strum(serialize = "N6 a client's horizon is kept")]
    HorizonFromClient,
    /// The broker clears a delete horizon that a client set.
    #[strum(serialize = "N6 a client's horizon is cleared")]
    HorizonCleared,
    /// Under the rule before KIP-534, a segment's modification time keeps a tombstone or marker.
    #[strum(serialize = "4.1 the age of the file keeps it")]
    FileAge,
    /// Under the rule before KIP-534, a segment's modification time expires a tombstone or marker.
    #[strum(serialize = "4.1 the age of the file lets it go")]
    FileAgeOver,
    /// A marker expires while an earlier marker remains.
    #[strum(serialize = "3.2 a marker goes, and that of an earlier transaction stays")]
    LaterMarkerFirst,
    /// The log is eligible because of `max.compaction.lag.ms`.
    #[strum(serialize = "2.1 a log is worth a round: it is overdue")]
    ChosenOverdue,
    /// The log is eligible, but the cleaner takes the second log first.
    #[strum(serialize = "2.1 a log is worth a round, and a dirtier one goes first")]
    DirtierFirst,
}

/// The name of each label, indexed by its discriminant.
pub const NAMES: &[&str] = <Label as VariantNames>::VARIANTS;

/// The labels that one step has reached.
pub type Labels = LabelSet<Label>;
