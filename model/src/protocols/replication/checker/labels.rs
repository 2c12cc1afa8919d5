//! What the coverage counts: which rows of the tables of `docs/replication.md` a step went through.
//!
//! The handlers mark rows on a [`Trail`] as they decide. A label that no configuration reaches is reported by `check`. So
//! rows that no behaviour of the model comes to have none: what only a wrong or a second controller would ask (4.7 checks 2,
//! 3, 5, 7, and the answers that 4.5 ignores after them), an undefined epoch that is asked for (1.3), an answer above all
//! that the follower asked with (2.5 row 3), records above the own epoch (1.7), and a leader that is elected again in the
//! very next epoch (4.2), since an epoch rises only when the leader changes.

use strum::{EnumMessage, IntoStaticStr, VariantArray, VariantNames};

/// A row of a decision table, or a change of state. Append new labels, and never reword one: trace ids derive from them.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, EnumMessage, IntoStaticStr, VariantArray, VariantNames,
)]
#[repr(u8)]
#[allow(missing_docs, reason = "each label's text describes it")]
pub enum Label {
    #[strum(serialize = "1.3 assign: the first entry")]
    AssignFirst,
    #[strum(serialize = "1.3 assign: the latest epoch again")]
    AssignKnown,
    #[strum(serialize = "1.3 assign: a later epoch at a later offset")]
    AssignNext,
    #[strum(serialize = "1.3 assign: a later epoch replaces an empty one")]
    AssignOverEmpty,
    #[strum(
        serialize = "1.3 assign: entries that contradict go",
        message = "1.3 assign: conflicting entries are removed"
    )]
    AssignConflict,
    #[strum(serialize = "1.3 end offset: the latest epoch")]
    EndLatest,
    #[strum(serialize = "1.3 end offset: an epoch above all")]
    EndFuture,
    #[strum(serialize = "1.3 end offset: an epoch below all")]
    EndOlder,
    #[strum(serialize = "1.3 end offset: a known epoch")]
    EndExact,
    #[strum(serialize = "1.3 end offset: the floor of an epoch that is not known")]
    EndFloor,
    #[strum(serialize = "1.5 a follower takes the leader's high watermark")]
    HighFromReply,
    #[strum(serialize = "1.5 a follower's high watermark falls")]
    HighFalls,
    #[strum(serialize = "1.5 a truncation lowers the high watermark")]
    HighCut,
    #[strum(serialize = "1.5 a high watermark is loaded from its checkpoint")]
    HighLoaded,
    #[strum(serialize = "1.6 a truncation at the log's end or above")]
    CutNothing,
    #[strum(serialize = "1.6 a truncation")]
    Cut,
    #[strum(serialize = "1.6 a truncation below the high watermark")]
    CutBelowHigh,
    #[strum(
        serialize = "2.2 the leader epoch did not rise: the fetcher goes on",
        message = "2.2 the leader epoch is unchanged, so the fetcher continues"
    )]
    FollowSameEpoch,
    #[strum(serialize = "2.2 no leader: the fetcher stops")]
    FollowNobody,
    #[strum(serialize = "2.2 a follower starts to fetch at its log's end")]
    FollowFetching,
    #[strum(serialize = "2.2 a follower without an epoch truncates to its high watermark")]
    FollowNoEpoch,
    #[strum(serialize = "2.2 a follower starts to truncate")]
    FollowTruncating,
    #[strum(serialize = "2.3 a follower truncates to its high watermark")]
    FollowHighWatermark,
    #[strum(serialize = "2.5 row 1: undefined, the high watermark")]
    TargetFallback,
    #[strum(serialize = "2.5 row 2: an offset without an epoch")]
    TargetOffsetOnly,
    #[strum(serialize = "2.5 row 4: another epoch, ask again")]
    TargetAgain,
    #[strum(serialize = "2.5 row 5: the same epoch")]
    TargetFound,
    #[strum(
        serialize = "2.5 an answer about epochs of an earlier leader epoch",
        message = "2.5 an OffsetsForLeaderEpoch response from an earlier leader epoch"
    )]
    ReplyEpochChanged,
    #[strum(serialize = "2.6 a diverging answer", message = "2.6 a diverging response")]
    ReplyDiverging,
    #[strum(serialize = "2.6 records are appended")]
    ReplyRecords,
    #[strum(serialize = "2.6 an answer without records", message = "2.6 a response without records")]
    ReplyEmpty,
    #[strum(
        serialize = "2.6 an answer to another fetch offset is dropped",
        message = "2.6 a response to another fetch offset is dropped"
    )]
    ReplyOtherOffset,
    #[strum(
        serialize = "2.6 an answer of another leader epoch is dropped",
        message = "2.6 a response of another leader epoch is dropped"
    )]
    ReplyOtherEpoch,
    #[strum(serialize = "2.6 an answer while nothing is fetched", message = "2.6 a response while nothing is fetched")]
    ReplyNotReady,
    #[strum(
        serialize = "2.1 an answer to a request that was given up",
        message = "2.1 a response to a request that was given up"
    )]
    ReplyOld,
    #[strum(serialize = "2.7 the leader's log ends below the follower's")]
    RangeLatestBelow,
    #[strum(serialize = "2.7 the follower's log is within the leader's")]
    RangeNothing,
    #[strum(serialize = "3.1 row 1: the request's epoch is older")]
    CheckFenced,
    #[strum(serialize = "3.1 row 2: the request's epoch is newer")]
    CheckUnknown,
    #[strum(serialize = "3.1 row 3: not the leader")]
    CheckNotLeader,
    #[strum(serialize = "3.1 no metadata yet")]
    CheckNoPartition,
    #[strum(serialize = "3.2 a fetch above the log's end")]
    FetchAboveEnd,
    #[strum(serialize = "3.2 a fetch of an earlier life", message = "3.2 a fetch with a stale broker epoch")]
    FetchStaleBroker,
    #[strum(serialize = "3.2 a fetch with records")]
    FetchAnswered,
    #[strum(serialize = "3.2 a fetch waits")]
    FetchParked,
    #[strum(serialize = "3.2 a parked fetch is answered with records")]
    ParkedAnswered,
    #[strum(serialize = "3.2 a parked fetch is refused")]
    ParkedRefused,
    #[strum(serialize = "3.2 a parked fetch is answered after its wait time")]
    ParkedExpired,
    #[strum(serialize = "3.3 row 1: the epoch's end is undefined")]
    DivergeUndefined,
    #[strum(serialize = "3.3 row 3: another epoch")]
    DivergeEpoch,
    #[strum(serialize = "3.3 row 3: the epoch ends before")]
    DivergeOffset,
    #[strum(serialize = "3.3 row 4: the logs agree")]
    DivergeNot,
    #[strum(serialize = "3.4 an epoch's end is answered")]
    EpochEndAnswered,
    #[strum(serialize = "3.4 an epoch's end is undefined")]
    EpochEndUndefined,
    #[strum(serialize = "3.4 an answer without an epoch", message = "3.4 a response without an epoch")]
    EpochEndVersion0,
    #[strum(serialize = "3.4 a version that the leader does not know")]
    EpochEndUnsupported,
    #[strum(serialize = "3.5 the latest offset")]
    ListLatest,
    #[strum(serialize = "3.5 the earliest offset")]
    ListEarliest,
    #[strum(serialize = "3.6 fenced: the partition is failed")]
    ErrorFenced,
    #[strum(serialize = "3.6 retried")]
    ErrorRetried,
    #[strum(serialize = "3.6 out of range")]
    ErrorRange,
    #[strum(serialize = "3.6 the connection is lost")]
    Failed,
    #[strum(serialize = "4.2 a record with an older partition epoch")]
    ApplyOld,
    #[strum(serialize = "4.2 a record that does not change the partition")]
    ApplyNothing,
    #[strum(serialize = "4.2 a follower becomes leader")]
    LeadNewEpoch,
    #[strum(
        serialize = "4.2 a leader is elected again past an epoch",
        message = "4.2 a leader is re-elected without seeing the epoch in between"
    )]
    LeadAgainSkipped,
    #[strum(serialize = "4.2 a leader's in-sync set changes")]
    LeadSameEpoch,
    #[strum(serialize = "4.2 metadata discards a pending proposal")]
    LeadWithPending,
    #[strum(serialize = "4.3 the in-sync set is too small")]
    HighBelowMinIsr,
    #[strum(serialize = "4.3 the high watermark rises")]
    HighRises,
    #[strum(serialize = "4.3 a member's end is not known")]
    HighWaitsUnknown,
    #[strum(serialize = "4.3 the high watermark waits for a replica that is being added")]
    HighWaitsMaximal,
    #[strum(serialize = "4.3 the high watermark waits for one that is about to join")]
    HighWaitsCaughtUp,
    #[strum(serialize = "4.4 the follower has caught up")]
    UpdateCaughtUp,
    #[strum(serialize = "4.4 the follower has what the log had at its last fetch")]
    UpdateCaughtUpEarlier,
    #[strum(serialize = "4.4 the follower lags")]
    UpdateLags,
    #[strum(serialize = "4.4 the follower's end goes down", message = "4.4 the follower's end offset decreases")]
    UpdateDown,
    #[strum(serialize = "4.5 no expansion: a proposal is pending")]
    ExpandPending,
    #[strum(serialize = "4.5 no expansion: below the high watermark")]
    ExpandBelowHigh,
    #[strum(serialize = "4.5 no expansion: below the start of the epoch")]
    ExpandBelowEpochStart,
    #[strum(serialize = "4.5 no expansion: fenced")]
    ExpandFenced,
    #[strum(serialize = "4.5 no expansion: another broker epoch")]
    ExpandStale,
    #[strum(serialize = "4.5 an expansion is proposed")]
    Expand,
    #[strum(serialize = "4.5 nobody lags")]
    ShrinkNobody,
    #[strum(serialize = "4.5 a shrink is proposed")]
    Shrink,
    #[strum(
        serialize = "4.5 an answer to a proposal that is no more",
        message = "4.5 a response to an obsolete proposal"
    )]
    AlterIgnoredOther,
    #[strum(serialize = "4.5 a proposal is committed")]
    AlterCommitted,
    #[strum(serialize = "4.5 a proposal is taken back")]
    AlterRolledBack,
    #[strum(serialize = "4.5 a refused proposal waits for metadata")]
    AlterWaits,
    #[strum(serialize = "4.6 a record is appended")]
    Appended,
    #[strum(serialize = "4.6 acknowledged at once")]
    AckedAtOnce,
    #[strum(serialize = "4.6 acknowledged when the high watermark has risen")]
    Acked,
    #[strum(serialize = "4.6 not enough replicas after the append")]
    AckedTooFew,
    #[strum(serialize = "4.6 leadership lost while waiting")]
    ProduceLost,
    #[strum(serialize = "4.7 check 0: the requester's broker epoch")]
    AlterStaleBroker,
    #[strum(serialize = "4.7 check 4: an older leader epoch")]
    AlterFenced,
    #[strum(serialize = "4.7 check 6: an older partition epoch")]
    AlterOldVersion,
    #[strum(serialize = "4.7 check 9: a member is not eligible")]
    AlterIneligible,
    #[strum(serialize = "4.7 the set is changed", message = "4.7 the ISR is changed")]
    AlterApplied,
    #[strum(serialize = "4.7 a broker is fenced")]
    Fenced,
    #[strum(serialize = "4.7 a broker is unfenced")]
    Unfenced,
    #[strum(serialize = "4.7 a broker shuts down")]
    ShutDown,
    #[strum(serialize = "4.7 a new life registers", message = "4.7 a restarted broker registers")]
    Registered,
    #[strum(serialize = "4.7 the old life is fenced first", message = "4.7 its previous incarnation is fenced first")]
    RegisterFences,
    #[strum(
        serialize = "4.7 a new life leaves the in-sync and the eligible replicas",
        message = "4.7 a restarted broker leaves the ISR and the ELR"
    )]
    RegisterLeavesIsr,
    #[strum(serialize = "4.7 the last in-sync replica stays in the set")]
    IsrKeepsLast,
    #[strum(serialize = "4.7 a replica becomes eligible")]
    ElrGrows,
    #[strum(serialize = "4.7 the eligible replicas are cleared")]
    ElrCleared,
    #[strum(serialize = "4.7 the leader changes")]
    LeaderChanges,
    #[strum(serialize = "4.7 the preferred replica")]
    ElectPreferred,
    #[strum(serialize = "4.7 the replica that was named")]
    ElectChosen,
    #[strum(serialize = "4.7 the leader stays")]
    ElectCurrent,
    #[strum(serialize = "4.7 the first that is in sync")]
    ElectFirst,
    #[strum(serialize = "4.7 the first that is eligible")]
    ElectFromElr,
    #[strum(serialize = "4.7 the last known leader")]
    ElectLastKnown,
    #[strum(serialize = "4.7 an unclean election")]
    ElectUnclean,
    #[strum(serialize = "4.7 nobody can lead")]
    ElectNobody,
    #[strum(serialize = "1.9 a crash loses the end of the log")]
    Lost,
    #[strum(serialize = "1.9 a broker comes up", message = "1.9 a broker restarts")]
    Restarted,
    #[strum(
        serialize = "4.2 a record that is known leaves the proposal",
        message = "4.2 an already known metadata record keeps the pending proposal"
    )]
    LeadKeepsPending,
    #[strum(serialize = "1.4 recovery finds epochs in the records")]
    RestartRebuilds,
    #[strum(serialize = "1.4 loading drops epochs at the log's end")]
    RestartTrims,
    #[strum(serialize = "1.6 a truncation inside a batch")]
    CutInsideBatch,
    #[strum(serialize = "1.7 a batch from below the log's end is refused")]
    BatchBelowEnd,
    #[strum(
        serialize = "1.7 a batch that begins in the hole of a cut is refused",
        message = "1.7 a batch that starts in the gap left by a truncation is rejected"
    )]
    BatchInHole,
    #[strum(serialize = "1.4 a record of an old format clears the epochs")]
    OldFormat,
    #[strum(serialize = "2.10 a future replica begins")]
    FutureBegins,
    #[strum(serialize = "2.10 a future replica truncates")]
    FutureCut,
    #[strum(serialize = "2.10 a future replica copies a batch")]
    FutureCopies,
    #[strum(serialize = "2.10 a future replica takes the current one's place")]
    FutureReplaces,
    #[strum(
        serialize = "2.10 a future replica is told that the current one has truncated",
        message = "2.10 a future replica is marked for truncation"
    )]
    FutureMarked,
    #[strum(serialize = "2.10 a future replica's disk goes offline")]
    FutureAway,
    #[strum(serialize = "2.10 a future replica's disk is back")]
    FutureBack,
}

/// The labels' names.
pub const NAMES: &[&str] = <Label as VariantNames>::VARIANTS;

/// The text that a step's description shows for the label with this index.
pub(crate) fn description(index: u16) -> &'static str {
    let label = <Label as VariantArray>::VARIANTS[usize::from(index)];
    label.get_message().unwrap_or(label.into())
}

/// The rows that one step went through, a bit a label.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Trail([u64; 4]);

impl Trail {
    /// Notes a row.
    pub fn mark(&mut self, label: Label) {
        let label = label as u8;
        self.0[usize::from(label >> 6)] |= 1 << (label & 63);
    }

    /// Whether a row was noted.
    #[must_use]
    pub fn has(&self, label: Label) -> bool {
        let label = label as u8;
        self.0[usize::from(label >> 6)] >> (label & 63) & 1 == 1
    }

    /// The indices of the rows, ascending.
    pub fn iter(self) -> impl Iterator<Item = u16> {
        (0..256_u16).filter(move |index| self.0[usize::from(*index >> 6)] >> (*index & 63) & 1 == 1)
    }
}
