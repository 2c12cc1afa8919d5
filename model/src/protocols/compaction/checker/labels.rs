//! What the coverage counts: which rows of the tables of `docs/compaction.md` a step went through.
//!
//! The handlers mark rows on a [`Trail`] as they decide. A label that no configuration reaches is reported by `check`. So
//! rows that the model has no word for have none: other control types (A8), old formats (B8), errors of files (2.7).

use strum::{EnumString, IntoStaticStr, VariantNames};

/// A row of a decision table, or a change of state. Append new labels, and never reword one: trace ids derive from them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, EnumString, IntoStaticStr, VariantNames)]
#[repr(u8)]
#[allow(missing_docs, reason = "each label's text describes it")]
pub enum Label {
    #[strum(serialize = "2.1 a log is worth a round: it is dirty")]
    ChosenDirty,
    #[strum(serialize = "2.1 a log is worth a round: a horizon has passed")]
    ChosenHorizon,
    #[strum(serialize = "2.2 the checkpoint is below the log's start")]
    CheckpointBelowStart,
    #[strum(serialize = "2.2 the checkpoint is above the log's end")]
    CheckpointAboveEnd,
    #[strum(serialize = "2.2 the bound is the last stable offset")]
    BoundStable,
    #[strum(serialize = "2.2 the bound is the active segment")]
    BoundActive,
    #[strum(serialize = "2.2 the bound is the minimum compaction lag")]
    BoundLag,
    #[strum(serialize = "2.4 mapping begins inside a segment")]
    MapInside,
    #[strum(serialize = "2.4 aborted data are not mapped")]
    MapAborted,
    #[strum(serialize = "2.4 an aborted transaction from before the first dirty offset is looked at")]
    MapStaleEntry,
    #[strum(serialize = "2.4 the map is full")]
    MapFull,
    #[strum(serialize = "2.4 the map is full, with the key already in it")]
    MapFullKnownKey,
    #[strum(serialize = "2.4 a gap at a segment's end is skipped")]
    MapGap,
    #[strum(serialize = "2.5 segments are merged")]
    GroupMerges,
    #[strum(serialize = "2.5 a group of one segment")]
    GroupOne,
    #[strum(serialize = "A1 aborted data: gone")]
    A1Gone,
    #[strum(serialize = "A1 aborted data: the header is kept")]
    A1Header,
    #[strum(serialize = "A2 data: nothing is left, gone")]
    A2Gone,
    #[strum(serialize = "A2 data: nothing is left, the header is kept")]
    A2Header,
    #[strum(serialize = "A3 a marker whose data are still there")]
    A3,
    #[strum(serialize = "A4 a marker without data is stamped")]
    A4,
    #[strum(serialize = "A5 a marker before its horizon")]
    A5,
    #[strum(serialize = "A6 a marker at its horizon: gone")]
    A6Gone,
    #[strum(serialize = "A6 a marker at its horizon: emptied")]
    A6Header,
    #[strum(serialize = "A7 an emptied marker: gone")]
    A7Gone,
    #[strum(serialize = "A7 an emptied marker: kept")]
    A7Header,
    #[strum(serialize = "B1 a record above the mapped part")]
    B1,
    #[strum(serialize = "B1 a tombstone above the mapped part, at its horizon")]
    B1Expired,
    #[strum(serialize = "B2 a record without a key")]
    B2,
    #[strum(serialize = "B3 a value that is superseded")]
    B3,
    #[strum(serialize = "B3 a tombstone that is superseded")]
    B3Tombstone,
    #[strum(serialize = "B4 a value that stays")]
    B4,
    #[strum(serialize = "B5 a tombstone without a horizon")]
    B5,
    #[strum(serialize = "B6 a tombstone before its horizon")]
    B6,
    #[strum(serialize = "B7 a tombstone at its horizon")]
    B7,
    #[strum(serialize = "C the batch is copied as it is")]
    CVerbatim,
    #[strum(serialize = "C the batch is rebuilt")]
    CRebuilt,
    #[strum(serialize = "C the batch is rebuilt with the horizon that it has")]
    CRebuiltHorizon,
    #[strum(serialize = "C the batch is stamped, all records retained")]
    CStamped,
    #[strum(serialize = "C the batch is stamped, some records retained")]
    CStampedRebuilt,
    #[strum(serialize = "C a tombstone above the mapped part is stamped")]
    CStampedAbove,
    #[strum(serialize = "2.6 the last data batch of its producer")]
    LastOfProducerData,
    #[strum(serialize = "2.6 the marker stands for its producer")]
    LastOfProducerMarker,
    #[strum(serialize = "2.6 the last batch of the round")]
    LastOfRound,
    #[strum(serialize = "2.7 a group is swapped")]
    Swapped,
    #[strum(serialize = "2.7 the checkpoint is written, all of it was mapped")]
    Checkpointed,
    #[strum(serialize = "2.7 the checkpoint is written, after a partial round")]
    CheckpointedPartial,
    #[strum(serialize = "2.7 a round is aborted, before any swap")]
    AbortedBefore,
    #[strum(serialize = "2.7 a round is aborted, between swaps")]
    AbortedBetween,
    #[strum(serialize = "2.7 a round is aborted, after the last swap")]
    AbortedAfter,
    #[strum(serialize = "2.7 a truncation lowers the checkpoint")]
    Truncated,
    #[strum(serialize = "2.7 a truncation above the checkpoint")]
    TruncatedAbove,
    #[strum(serialize = "2.7 a truncation does not lower the checkpoint")]
    TruncatedUnclamped,
    #[strum(serialize = "2.8 a crash outside a round")]
    CrashIdle,
    #[strum(serialize = "2.8 a crash: the cleaned files go")]
    CrashCleaned,
    #[strum(serialize = "2.8 a crash: the swap is completed")]
    CrashSwap,
    #[strum(serialize = "2.8 a crash: old segments come back")]
    CrashSuffix,
    #[strum(serialize = "2.8 a crash: some old files were renamed already")]
    CrashDeleted,
    #[strum(serialize = "2.8 a crash after the final rename")]
    CrashRenamed,
    #[strum(serialize = "2.8 a crash before the checkpoint")]
    CrashUnchecked,
    #[strum(serialize = "2.8 producers are replayed from the log")]
    Replayed,
    #[strum(serialize = "2.10 the oldest segment is deleted")]
    SegmentDeleted,
    #[strum(serialize = "3.1 an aborted transaction begins")]
    EndMovesIntoSet,
    #[strum(serialize = "3.1 data of an aborted transaction")]
    DataAborted,
    #[strum(serialize = "3.1 an emptied data batch of an aborted transaction")]
    DataAbortedEmpty,
    #[strum(serialize = "3.1 data of a transaction that is not aborted")]
    DataCommitted,
    #[strum(serialize = "3.1 an emptied data batch of a transaction that is not aborted")]
    DataCommittedEmpty,
    #[strum(serialize = "3.1 ABORT, data seen: the entry is kept")]
    AbortWithData,
    #[strum(serialize = "3.1 ABORT, the entry but no data: the entry goes")]
    AbortWithoutData,
    #[strum(serialize = "3.1 ABORT without an entry")]
    AbortWithoutEntry,
    #[strum(serialize = "3.1 COMMIT, data seen")]
    CommitWithData,
    #[strum(serialize = "3.1 COMMIT, no data seen")]
    CommitWithoutData,
    #[strum(serialize = "3.2 COMMIT of a transaction without data is stamped")]
    CommitOfEmpty,
    #[strum(serialize = "3.2 ABORT of a transaction without data is stamped")]
    AbortOfEmpty,
    #[strum(serialize = "3.2 COMMIT at its horizon")]
    CommitExpired,
    #[strum(serialize = "3.2 ABORT at its horizon")]
    AbortExpired,
    #[strum(serialize = "3.3 a transaction's data below the bound, its marker above")]
    OpenAcross,
    #[strum(serialize = "3.4 a producer is forgotten")]
    Expired,
    #[strum(serialize = "3.4 a marker of the same epoch leaves the last data batch")]
    MarkerKeepsBatches,
    #[strum(serialize = "3.4 a marker of the next epoch clears it")]
    MarkerClearsBatches,
    #[strum(serialize = "3.4 an emptied marker is replayed")]
    EmptiedReplayed,
    #[strum(serialize = "3.5 a reader skips aborted data")]
    ReadAborted,
    #[strum(serialize = "3.5 a reader reads a record")]
    ReadRecord,
    #[strum(serialize = "3.5 a reader passes over a gap")]
    ReadGap,
    #[strum(serialize = "3.5 a reader passes over an emptied batch")]
    ReadEmptied,
    #[strum(serialize = "6.1 a follower copies a batch with its horizon")]
    FetchedStamped,
    #[strum(serialize = "6.1 a follower passes over a gap")]
    FetchedGap,
    #[strum(serialize = "6.2 the second replica becomes leader")]
    Elected,
    #[strum(serialize = "N6 a client's horizon is kept")]
    HorizonFromClient,
    #[strum(serialize = "N6 a client's horizon is cleared")]
    HorizonCleared,
    #[strum(serialize = "4.1 the age of the file keeps it")]
    FileAge,
    #[strum(serialize = "4.1 the age of the file lets it go")]
    FileAgeOver,
    #[strum(serialize = "3.2 a marker goes, and that of an earlier transaction stays")]
    LaterMarkerFirst,
    #[strum(serialize = "2.1 a log is worth a round: it is overdue")]
    ChosenOverdue,
    #[strum(serialize = "2.1 a log is worth a round, and a dirtier one goes first")]
    DirtierFirst,
}

/// The labels' names.
pub const NAMES: &[&str] = <Label as VariantNames>::VARIANTS;

/// The rows that one step went through, a bit a label.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Trail(pub u128);

impl Trail {
    /// Notes a row.
    pub fn mark(&mut self, label: Label) {
        self.0 |= 1 << label as u8;
    }

    /// Whether a row was noted.
    #[must_use]
    pub fn has(self, label: Label) -> bool {
        self.0 >> label as u8 & 1 == 1
    }

    /// The indices of the rows, ascending.
    pub fn iter(self) -> impl Iterator<Item = u16> {
        let mut left = self.0;
        std::iter::from_fn(move || {
            let index = u16::try_from(left.trailing_zeros()).ok();
            left &= left.checked_sub(1)?;
            index
        })
    }
}
