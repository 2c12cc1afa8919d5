//! Coverage labels, one for each case of the decision tables in `docs/protocols/replication.md`.
//!
//! A handler records its labels in its [`Labels`]. `check` reports every label that no configuration reaches, so cases
//! that cannot occur in the model have no label:
//!
//! - `AlterPartition` requests that only a faulty leader or a second controller could cause (checks 2, 3, 5 and 7 of
//!   section 4.7), and the responses that a leader would then ignore (4.5).
//! - A request for the end of an undefined epoch (1.3).
//! - A response whose epoch is above all of the follower's epochs (2.5, row 3).
//! - Fetched records from an epoch above the follower's current one (1.7).
//! - A leader that is re-elected in the very next epoch (4.2), because the epoch only increases when the leader
//!   changes.

use strum::{EnumMessage, IntoStaticStr, VariantArray, VariantNames};

use fencepost_engine::parts::label_set::LabelSet;
use fencepost_epoch_cache::Case;

/// A case of a decision table, or a state change.
///
/// Append new labels, and never reword a `serialize` string, because trace ids derive from it. Readers see `message`.
#[derive(Debug, enumset::EnumSetType, EnumMessage, IntoStaticStr, VariantArray, VariantNames)]
#[enumset(no_ops)]
#[allow(missing_docs, reason = "each label's text describes it")]
pub enum Label {
    #[strum(serialize = "1.3 assign: the first entry", message = "the epoch cache gets its first entry (1.3)")]
    AssignFirst,
    #[strum(serialize = "1.3 assign: the latest epoch again", message = "the epoch is already cached (1.3)")]
    AssignKnown,
    #[strum(serialize = "1.3 assign: a later epoch at a later offset", message = "a new epoch is cached (1.3)")]
    AssignNext,
    #[strum(
        serialize = "1.3 assign: a later epoch replaces an empty one",
        message = "a new epoch replaces an empty one in the cache (1.3)"
    )]
    AssignOverEmpty,
    #[strum(
        serialize = "1.3 assign: entries that contradict go",
        message = "conflicting epochs are removed from the cache (1.3)"
    )]
    AssignConflict,
    #[strum(
        serialize = "1.3 end offset: the latest epoch",
        message = "the requested epoch is the latest, so it ends at the log end (1.3)"
    )]
    EndLatest,
    #[strum(
        serialize = "1.3 end offset: an epoch above all",
        message = "the requested epoch is newer than every cached epoch (1.3)"
    )]
    EndFuture,
    #[strum(
        serialize = "1.3 end offset: an epoch below all",
        message = "the requested epoch is older than every cached epoch (1.3)"
    )]
    EndOlder,
    #[strum(
        serialize = "1.3 end offset: a known epoch",
        message = "the requested epoch ends where the next one starts (1.3)"
    )]
    EndExact,
    #[strum(
        serialize = "1.3 end offset: the floor of an epoch that is not known",
        message = "the requested epoch is not cached, so the previous one is used (1.3)"
    )]
    EndFloor,
    #[strum(
        serialize = "1.5 a follower takes the leader's high watermark",
        message = "the follower takes the leader's high watermark (1.5)"
    )]
    HighFromReply,
    #[strum(serialize = "1.5 a follower's high watermark falls", message = "the follower's high watermark falls (1.5)")]
    HighFalls,
    #[strum(
        serialize = "1.5 a truncation lowers the high watermark",
        message = "truncation lowers the high watermark (1.5)"
    )]
    HighCut,
    #[strum(
        serialize = "1.5 a high watermark is loaded from its checkpoint",
        message = "the high watermark is loaded from its checkpoint (1.5)"
    )]
    HighLoaded,
    #[strum(serialize = "1.6 a truncation at the log's end or above", message = "truncation removes no records (1.6)")]
    CutNothing,
    #[strum(serialize = "1.6 a truncation", message = "the log is truncated (1.6)")]
    Cut,
    #[strum(
        serialize = "1.6 a truncation below the high watermark",
        message = "the log is truncated below the high watermark (1.6)"
    )]
    CutBelowHigh,
    #[strum(
        serialize = "2.2 the leader epoch did not rise: the fetcher goes on",
        message = "the leader epoch is unchanged, so the fetcher continues (2.2)"
    )]
    FollowSameEpoch,
    #[strum(
        serialize = "2.2 no leader: the fetcher stops",
        message = "the partition has no leader, so the fetcher stops (2.2)"
    )]
    FollowNobody,
    #[strum(
        serialize = "2.2 a follower starts to fetch at its log's end",
        message = "the follower starts fetching at its log end offset (2.2)"
    )]
    FollowFetching,
    #[strum(
        serialize = "2.2 a follower without an epoch truncates to its high watermark",
        message = "the follower has no epochs, so it truncates to its high watermark (2.2)"
    )]
    FollowNoEpoch,
    #[strum(
        serialize = "2.2 a follower starts to truncate",
        message = "the follower must truncate before it fetches (2.2)"
    )]
    FollowTruncating,
    #[strum(
        serialize = "2.3 a follower truncates to its high watermark",
        message = "the follower truncates to its high watermark (2.3)"
    )]
    FollowHighWatermark,
    #[strum(
        serialize = "2.5 row 1: undefined, the high watermark",
        message = "the epoch's end is undefined, so the replica uses its fallback offset (2.5)"
    )]
    TargetFallback,
    #[strum(
        serialize = "2.5 row 2: an offset without an epoch",
        message = "the response has an end offset but no epoch (2.5)"
    )]
    TargetOffsetOnly,
    #[strum(
        serialize = "2.5 row 4: another epoch, ask again",
        message = "the replica lacks the response's epoch, so it must ask again (2.5)"
    )]
    TargetAgain,
    #[strum(
        serialize = "2.5 row 5: the same epoch",
        message = "both logs have the response's epoch, so truncation is complete (2.5)"
    )]
    TargetFound,
    #[strum(
        serialize = "2.5 an answer about epochs of an earlier leader epoch",
        message = "an OffsetsForLeaderEpoch response from an earlier leader epoch is ignored (2.5)"
    )]
    ReplyEpochChanged,
    #[strum(serialize = "2.6 a diverging answer", message = "the fetch response reports a divergence (2.6)")]
    ReplyDiverging,
    #[strum(serialize = "2.6 records are appended", message = "the follower appends the fetched records (2.6)")]
    ReplyRecords,
    #[strum(serialize = "2.6 an answer without records", message = "the fetch response has no records (2.6)")]
    ReplyEmpty,
    #[strum(
        serialize = "2.6 an answer to another fetch offset is dropped",
        message = "a response for another fetch offset is ignored (2.6)"
    )]
    ReplyOtherOffset,
    #[strum(
        serialize = "2.6 an answer of another leader epoch is dropped",
        message = "a fetch response from another leader epoch is ignored (2.6)"
    )]
    ReplyOtherEpoch,
    #[strum(
        serialize = "2.6 an answer while nothing is fetched",
        message = "the fetcher no longer needs the response (2.6)"
    )]
    ReplyNotReady,
    #[strum(
        serialize = "2.1 an answer to a request that was given up",
        message = "a response to an abandoned request is ignored (2.1)"
    )]
    ReplyOld,
    #[strum(
        serialize = "2.7 the leader's log ends below the follower's",
        message = "the leader's log ends before the follower's (2.7)"
    )]
    RangeLatestBelow,
    #[strum(
        serialize = "2.7 the follower's log is within the leader's",
        message = "the follower's log end is within the leader's log (2.7)"
    )]
    RangeNothing,
    #[strum(
        serialize = "3.1 row 1: the request's epoch is older",
        message = "the request's leader epoch is older than the broker's (3.1)"
    )]
    CheckFenced,
    #[strum(
        serialize = "3.1 row 2: the request's epoch is newer",
        message = "the request's leader epoch is newer than the broker's (3.1)"
    )]
    CheckUnknown,
    #[strum(serialize = "3.1 row 3: not the leader", message = "the broker is not the leader (3.1)")]
    CheckNotLeader,
    #[strum(serialize = "3.1 no metadata yet", message = "the broker has no metadata for the partition (3.1)")]
    CheckNoPartition,
    #[strum(
        serialize = "3.2 a fetch above the log's end",
        message = "the fetch offset is beyond the leader's log end (3.2)"
    )]
    FetchAboveEnd,
    #[strum(serialize = "3.2 a fetch of an earlier life", message = "the fetch has a stale broker epoch (3.2)")]
    FetchStaleBroker,
    #[strum(serialize = "3.2 a fetch with records", message = "the fetch returns records (3.2)")]
    FetchAnswered,
    #[strum(serialize = "3.2 a fetch waits", message = "the fetch is delayed until there are records (3.2)")]
    FetchParked,
    #[strum(
        serialize = "3.2 a parked fetch is answered with records",
        message = "a delayed fetch returns records (3.2)"
    )]
    ParkedAnswered,
    #[strum(
        serialize = "3.2 a parked fetch is refused",
        message = "a delayed fetch returns an error or a divergence (3.2)"
    )]
    ParkedRefused,
    #[strum(
        serialize = "3.2 a parked fetch is answered after its wait time",
        message = "a delayed fetch reaches its maximum wait time (3.2)"
    )]
    ParkedExpired,
    #[strum(
        serialize = "3.3 row 1: the epoch's end is undefined",
        message = "the leader cannot look up the last fetched epoch (3.3)"
    )]
    DivergeUndefined,
    #[strum(
        serialize = "3.3 row 3: another epoch",
        message = "the logs diverge, because the leader lacks the last fetched epoch (3.3)"
    )]
    DivergeEpoch,
    #[strum(
        serialize = "3.3 row 3: the epoch ends before",
        message = "the logs diverge, because the last fetched epoch ends earlier on the leader (3.3)"
    )]
    DivergeOffset,
    #[strum(serialize = "3.3 row 4: the logs agree", message = "the follower's log matches the leader's (3.3)")]
    DivergeNot,
    #[strum(
        serialize = "3.4 an epoch's end is answered",
        message = "the leader returns an epoch and its end offset (3.4)"
    )]
    EpochEndAnswered,
    #[strum(
        serialize = "3.4 an epoch's end is undefined",
        message = "the leader returns an undefined end offset (3.4)"
    )]
    EpochEndUndefined,
    #[strum(
        serialize = "3.4 an answer without an epoch",
        message = "the leader returns an end offset without an epoch (3.4)"
    )]
    EpochEndVersion0,
    #[strum(
        serialize = "3.4 a version that the leader does not know",
        message = "the leader does not support the request's version (3.4)"
    )]
    EpochEndUnsupported,
    #[strum(serialize = "3.5 the latest offset", message = "the leader returns its log end offset (3.5)")]
    ListLatest,
    #[strum(serialize = "3.5 the earliest offset", message = "the leader returns its log start offset (3.5)")]
    ListEarliest,
    #[strum(
        serialize = "3.6 fenced: the partition is failed",
        message = "the follower's epoch is fenced, so it marks the partition as failed (3.6)"
    )]
    ErrorFenced,
    #[strum(serialize = "3.6 retried", message = "the follower backs off before it retries (3.6)")]
    ErrorRetried,
    #[strum(serialize = "3.6 out of range", message = "the follower's fetch was out of range (3.6)")]
    ErrorRange,
    #[strum(serialize = "3.6 the connection is lost", message = "the follower's request times out (3.6)")]
    Failed,
    #[strum(
        serialize = "4.2 a record with an older partition epoch",
        message = "metadata with an older partition epoch is ignored (4.2)"
    )]
    ApplyOld,
    #[strum(
        serialize = "4.2 a record that does not change the partition",
        message = "the metadata does not change the partition (4.2)"
    )]
    ApplyNothing,
    #[strum(serialize = "4.2 a follower becomes leader", message = "the broker becomes the leader (4.2)")]
    LeadNewEpoch,
    #[strum(
        serialize = "4.2 a leader is elected again past an epoch",
        message = "the leader is re-elected without seeing the epoch in between (4.2)"
    )]
    LeadAgainSkipped,
    #[strum(
        serialize = "4.2 a leader's in-sync set changes",
        message = "the leader applies a partition change within its epoch (4.2)"
    )]
    LeadSameEpoch,
    #[strum(
        serialize = "4.2 metadata discards a pending proposal",
        message = "metadata discards a pending ISR change (4.2)"
    )]
    LeadWithPending,
    #[strum(
        serialize = "4.3 the in-sync set is too small",
        message = "the ISR is too small for the high watermark to advance (4.3)"
    )]
    HighBelowMinIsr,
    #[strum(serialize = "4.3 the high watermark rises")]
    HighRises,
    #[strum(
        serialize = "4.3 a member's end is not known",
        message = "the high watermark waits for a follower's first fetch (4.3)"
    )]
    HighWaitsUnknown,
    #[strum(
        serialize = "4.3 the high watermark waits for a replica that is being added",
        message = "the high watermark waits for a proposed ISR member (4.3)"
    )]
    HighWaitsMaximal,
    #[strum(
        serialize = "4.3 the high watermark waits for one that is about to join",
        message = "the high watermark waits for a caught-up replica outside the ISR (4.3)"
    )]
    HighWaitsCaughtUp,
    #[strum(serialize = "4.4 the follower has caught up", message = "the follower has caught up (4.4)")]
    UpdateCaughtUp,
    #[strum(
        serialize = "4.4 the follower has what the log had at its last fetch",
        message = "the follower has reached the leader's log end as of its previous fetch (4.4)"
    )]
    UpdateCaughtUpEarlier,
    #[strum(serialize = "4.4 the follower lags", message = "the follower has not caught up (4.4)")]
    UpdateLags,
    #[strum(serialize = "4.4 the follower's end goes down", message = "the follower's log end offset decreases (4.4)")]
    UpdateDown,
    #[strum(
        serialize = "4.5 no expansion: a proposal is pending",
        message = "the follower cannot join the ISR while another change is pending (4.5)"
    )]
    ExpandPending,
    #[strum(
        serialize = "4.5 no expansion: below the high watermark",
        message = "the follower cannot join the ISR below the high watermark (4.5)"
    )]
    ExpandBelowHigh,
    #[strum(
        serialize = "4.5 no expansion: below the start of the epoch",
        message = "the follower cannot join the ISR below the leader's epoch start (4.5)"
    )]
    ExpandBelowEpochStart,
    #[strum(
        serialize = "4.5 no expansion: fenced",
        message = "the follower cannot join the ISR while it is fenced or shutting down (4.5)"
    )]
    ExpandFenced,
    #[strum(
        serialize = "4.5 no expansion: another broker epoch",
        message = "the follower cannot join the ISR with a different broker epoch (4.5)"
    )]
    ExpandStale,
    #[strum(
        serialize = "4.5 an expansion is proposed",
        message = "the leader proposes adding the follower to the ISR (4.5)"
    )]
    Expand,
    #[strum(serialize = "4.5 nobody lags", message = "no follower lags, or an ISR change is already pending (4.5)")]
    ShrinkNobody,
    #[strum(
        serialize = "4.5 a shrink is proposed",
        message = "the leader proposes removing lagging followers from the ISR (4.5)"
    )]
    Shrink,
    #[strum(
        serialize = "4.5 an answer to a proposal that is no more",
        message = "the response to an obsolete ISR change is ignored (4.5)"
    )]
    AlterIgnoredOther,
    #[strum(serialize = "4.5 a proposal is committed", message = "the leader applies the accepted ISR change (4.5)")]
    AlterCommitted,
    #[strum(serialize = "4.5 a proposal is taken back", message = "the leader withdraws the rejected ISR change (4.5)")]
    AlterRolledBack,
    #[strum(
        serialize = "4.5 a refused proposal waits for metadata",
        message = "the ISR change is rejected, and the leader waits for metadata (4.5)"
    )]
    AlterWaits,
    #[strum(serialize = "4.6 a record is appended", message = "the leader appends a batch (4.6)")]
    Appended,
    #[strum(serialize = "4.6 acknowledged at once", message = "the append raises the high watermark at once (4.6)")]
    AckedAtOnce,
    #[strum(
        serialize = "4.6 acknowledged when the high watermark has risen",
        message = "the high watermark passes a batch, so the leader acknowledges it (4.6)"
    )]
    Acked,
    #[strum(
        serialize = "4.6 not enough replicas after the append",
        message = "the ISR became too small after the append (4.6)"
    )]
    AckedTooFew,
    #[strum(
        serialize = "4.6 leadership lost while waiting",
        message = "a waiting produce request fails, because the leader changed (4.6)"
    )]
    ProduceLost,
    #[strum(
        serialize = "4.7 check 0: the requester's broker epoch",
        message = "the AlterPartition request has a stale broker epoch (4.7)"
    )]
    AlterStaleBroker,
    #[strum(
        serialize = "4.7 check 4: an older leader epoch",
        message = "the AlterPartition request has an old leader epoch (4.7)"
    )]
    AlterFenced,
    #[strum(
        serialize = "4.7 check 6: an older partition epoch",
        message = "the AlterPartition request has an old partition epoch (4.7)"
    )]
    AlterOldVersion,
    #[strum(serialize = "4.7 check 9: a member is not eligible", message = "a proposed ISR member is ineligible (4.7)")]
    AlterIneligible,
    #[strum(serialize = "4.7 the set is changed", message = "the controller accepts the ISR change (4.7)")]
    AlterApplied,
    #[strum(serialize = "4.7 a broker is fenced", message = "the controller fences a broker (4.7)")]
    Fenced,
    #[strum(serialize = "4.7 a broker is unfenced", message = "the controller unfences a broker (4.7)")]
    Unfenced,
    #[strum(serialize = "4.7 a broker shuts down", message = "a broker starts a controlled shutdown (4.7)")]
    ShutDown,
    #[strum(serialize = "4.7 a new life registers", message = "a restarted broker registers (4.7)")]
    Registered,
    #[strum(
        serialize = "4.7 the old life is fenced first",
        message = "the restarted broker's previous incarnation is fenced first (4.7)"
    )]
    RegisterFences,
    #[strum(
        serialize = "4.7 a new life leaves the in-sync and the eligible replicas",
        message = "the restarted broker leaves the ISR and the ELR (4.7)"
    )]
    RegisterLeavesIsr,
    #[strum(
        serialize = "4.7 the last in-sync replica stays in the set",
        message = "the last in-sync replica stays in the ISR (4.7)"
    )]
    IsrKeepsLast,
    #[strum(
        serialize = "4.7 a replica becomes eligible",
        message = "a replica joins the eligible leader replicas (4.7)"
    )]
    ElrGrows,
    #[strum(
        serialize = "4.7 the eligible replicas are cleared",
        message = "the eligible leader replicas are cleared (4.7)"
    )]
    ElrCleared,
    #[strum(serialize = "4.7 the leader changes", message = "the leader changes (4.7)")]
    LeaderChanges,
    #[strum(serialize = "4.7 the preferred replica", message = "the preferred replica is elected (4.7)")]
    ElectPreferred,
    #[strum(serialize = "4.7 the replica that was named", message = "the requested replica is elected (4.7)")]
    ElectChosen,
    #[strum(serialize = "4.7 the leader stays", message = "the current leader stays (4.7)")]
    ElectCurrent,
    #[strum(serialize = "4.7 the first that is in sync", message = "the first active ISR member is elected (4.7)")]
    ElectFirst,
    #[strum(
        serialize = "4.7 the first that is eligible",
        message = "the first active eligible leader replica is elected (4.7)"
    )]
    ElectFromElr,
    #[strum(serialize = "4.7 the last known leader", message = "the last known leader is elected (4.7)")]
    ElectLastKnown,
    #[strum(serialize = "4.7 an unclean election", message = "a leader is elected uncleanly (4.7)")]
    ElectUnclean,
    #[strum(serialize = "4.7 nobody can lead", message = "no broker can be elected (4.7)")]
    ElectNobody,
    #[strum(serialize = "1.9 a crash loses the end of the log", message = "the crash lost the end of the log (1.9)")]
    Lost,
    #[strum(serialize = "1.9 a broker comes up", message = "the broker restarts (1.9)")]
    Restarted,
    #[strum(
        serialize = "4.2 a record that is known leaves the proposal",
        message = "the leader already has this metadata, and keeps its pending ISR change (4.2)"
    )]
    LeadKeepsPending,
    #[strum(
        serialize = "1.4 recovery finds epochs in the records",
        message = "recovery restores epochs from the records (1.4)"
    )]
    RestartRebuilds,
    #[strum(
        serialize = "1.4 loading drops epochs at the log's end",
        message = "startup removes cached epochs at or beyond the log end (1.4)"
    )]
    RestartTrims,
    #[strum(serialize = "1.6 a truncation inside a batch", message = "the truncation offset is inside a batch (1.6)")]
    CutInsideBatch,
    #[strum(
        serialize = "1.7 a batch from below the log's end is refused",
        message = "the follower rejects a batch that starts below its log end (1.7)"
    )]
    BatchBelowEnd,
    #[strum(
        serialize = "1.7 a batch that begins in the hole of a cut is refused",
        message = "the follower rejects a batch that starts in the gap left by a truncation (1.7)"
    )]
    BatchInHole,
    #[strum(
        serialize = "1.4 a record of an old format clears the epochs",
        message = "a record in an old message format clears the epoch cache (1.4)"
    )]
    OldFormat,
    #[strum(serialize = "2.10 a future replica begins", message = "a future replica is created (2.10)")]
    FutureBegins,
    #[strum(serialize = "2.10 a future replica truncates", message = "the future replica truncates (2.10)")]
    FutureCut,
    #[strum(serialize = "2.10 a future replica copies a batch", message = "the future replica copies a batch (2.10)")]
    FutureCopies,
    #[strum(
        serialize = "2.10 a future replica takes the current one's place",
        message = "the future replica replaces the current one (2.10)"
    )]
    FutureReplaces,
    #[strum(
        serialize = "2.10 a future replica is told that the current one has truncated",
        message = "the future replica is marked for truncation (2.10)"
    )]
    FutureMarked,
    #[strum(
        serialize = "2.10 a future replica's disk goes offline",
        message = "the future replica's disk goes offline (2.10)"
    )]
    FutureAway,
    #[strum(
        serialize = "2.10 a future replica's disk is back",
        message = "the future replica's disk comes back online (2.10)"
    )]
    FutureBack,
}

/// The name of each label, indexed by its discriminant.
pub const NAMES: &[&str] = <Label as VariantNames>::VARIANTS;

/// The text that a step's description shows for a label.
pub(crate) fn description(label: Label) -> &'static str {
    label.get_message().unwrap_or(label.into())
}

/// The labels that one step has reached.
pub type Labels = LabelSet<Label>;

impl From<Case> for Label {
    #[inline]
    fn from(case: Case) -> Self {
        match case {
            Case::AssignFirst => Self::AssignFirst,
            Case::AssignKnown => Self::AssignKnown,
            Case::AssignNext => Self::AssignNext,
            Case::AssignOverEmpty => Self::AssignOverEmpty,
            Case::AssignConflict => Self::AssignConflict,
            Case::EndLatest => Self::EndLatest,
            Case::EndFuture => Self::EndFuture,
            Case::EndOlder => Self::EndOlder,
            Case::EndExact => Self::EndExact,
            Case::EndFloor => Self::EndFloor,
        }
    }
}
