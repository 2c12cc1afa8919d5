//! Single slips, each the undoing of one guard or one fix: what a test suite for a coordinator has to catch.
//!
//! A mutation is used at exactly one place in the code. Where a fix is also a rule of some release (KAFKA-19431, 19233,
//! 20442, 20747), the older release's value of that rule is the same slip, and both exist.

#![expect(missing_docs, reason = "strum generates `into_str` without documentation")]

use strum::{Display, IntoStaticStr, VariantArray};

/// A mutant (a planted bug) of the coordinator.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, Display, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "kebab-case", const_into_str)]
#[non_exhaustive]
pub enum Mutation {
    // 2.1 and 2.2
    /// 2.1: a request that contradicts itself is not refused.
    RequestsNotValidated,
    /// 2.2: the size limit of the group is ignored.
    GroupSizeUnlimited,
    /// 2.2: a static member that did not leave is replaced.
    InstanceIdNeverUnreleased,
    /// 2.2: a replaced static member is not told so by its instance id.
    InstanceIdNotFenced,
    // 2.3
    /// KAFKA-19233, 2.3 row 1: epoch 0 is an ordinary older epoch.
    RejoinFenced,
    /// 2.3 row 2: a heartbeat from the future passes.
    NewerHeartbeatAccepted,
    /// 2.3 row 4: any older epoch passes, not the previous one alone.
    AnyOlderHeartbeat,
    /// 2.3 row 4: what the member owns is not compared with what it was assigned.
    EpochCheckIgnoresOwned,
    /// 2.3 row 4: an absent owned set passes.
    EpochCheckAcceptsAbsentOwned,
    /// 2.3 row 4: partitions pending revocation count as assigned.
    EpochCheckCountsPending,
    // 2.4
    /// 2.4: a member that joins again starts with nothing.
    RejoinForgetsAssignment,
    /// 2.4 row 3: a change of the subscription does not bump the group epoch.
    SubscriptionChangeUnnoticed,
    /// 2.4 row 4: the target is not computed while an older one is there.
    TargetNeverRecomputed,
    /// 2.4 row 4: the assignment interval is not waited for.
    AssignmentIntervalIgnored,
    /// 2.4 row 7: the answer carries the assignment only when the member joins.
    AssignmentNotSent,
    // 2.5
    /// KAFKA-16249: a newer target breaks into a revocation that was not acknowledged, and the owned set is not read.
    AcknowledgementMissed,
    /// KAFKA-19449: a member's own pending partition is not free for it.
    OwnPendingTaken,
    /// KAFKA-19431: partitions of topics that the member left stay with it.
    UnsubscribedKept,
    /// KAFKA-19974: the exit from UNREVOKED bumps the epoch even if the member stays in it.
    UnrevokedExitBumpsEpoch,
    /// PR 21325: STRIP leaves the previous epoch behind.
    StripKeepsPreviousEpoch,
    /// crabka #521: the target is handed out whether its partitions are free or not.
    GrantedAtOnce,
    /// 2.5: what another member was asked to give up is free for the next.
    PendingIsFree,
    /// S13: an absent owned set counts as "owns nothing".
    AbsentOwnedIsEmpty,
    /// 2.5: partitions are taken away without being asked back.
    RevokedAtOnce,
    /// 2.5: kept partitions get a new assignment epoch with each member epoch.
    KeptPartitionRenewed,
    /// 2.5: what is asked back gets the target's epoch as its assignment epoch.
    PendingPartitionRenewed,
    /// 2.5: a member that is asked to give something up is at the target's epoch at once.
    MemberEpochBeforeRevocation,
    /// S7: a partition that comes back from pending revocation keeps its old assignment epoch.
    RegrantKeepsEpoch,
    /// 2.5: a set epoch leaves the previous epoch as it was.
    PreviousEpochNotKept,
    // 2.6 to 2.9
    /// 2.6: a static member that leaves for a while keeps its partitions pending revocation.
    LeaveKeepsPending,
    /// 2.6: a static member that leaves for a while keeps its assignment epochs.
    StaticLeaveKeepsAssignmentEpochs,
    /// 2.6: the instance id of a leave is not compared with the member id.
    LeaveIgnoresMemberId,
    /// 2.7: the member that was replaced stays.
    ReplacedMemberStays,
    /// 2.7: the member that was replaced is gone, and its commits are accepted.
    ReplacedMemberAccepted,
    /// 2.7: the successor of a static member starts without its partitions.
    ReplacementForgetsAssignment,
    /// 2.8: removal does not bump the group epoch.
    RemovalWithoutBump,
    /// KAFKA-20442: an empty group stays with an assignment epoch behind its group epoch.
    EmptyGroupLags,
    /// KAFKA-20747: the old mapping of a changed instance id stays.
    StaleInstanceMappingKept,
    /// 2.9: a heartbeat does not restart the session timer.
    SessionNotRestarted,
    /// 2.9: the rebalance timer removes the member whatever its epoch.
    RebalanceTimerIgnoresEpoch,
    /// KAFKA-16249: the rebalance timer starts again with each heartbeat.
    RebalanceTimerRestarted,
    /// 2.9: an acknowledged revocation does not stop the rebalance timer.
    RebalanceTimerNotCancelled,
    /// 2.9: no timers after a load.
    TimersNotArmed,
    /// KAFKA-20431: what is pending revocation is not described.
    PendingNotDescribed,
    // 2.11
    /// 2.11: the generation of a classic member is not checked.
    GenerationNotChecked,
    /// 2.11: a classic member behind the target is not told to rebalance.
    ClassicMemberNotRebalanced,
    // 3.2
    /// 3.2 row 3: a commit with an epoch makes the group that it lacks.
    CommitCreatesGroup,
    /// 3.2 row 5: text beyond the limit is stored.
    MetadataLimitIgnored,
    /// KAFKA-16371, 3.2 row 5: a partition refused for its text is pending for ever.
    OversizedMetadataLeavesPending,
    /// 3.2 row 6: fencing refuses the partition, not the request.
    CommitFencedByPartition,
    /// 3.2 row 6: the partitions before the one that fails are stored, though the request is refused.
    PartialCommit,
    /// The leader epoch of a commit is not stored (Redpanda #17260).
    LeaderEpochLost,
    // 3.3
    /// 3.3 row 1: a commit without an identity is accepted though the group has members.
    AnonymousCommitAccepted,
    /// KAFKA-18060, 3.3 row 2: a transactional commit without a member id is refused.
    TransactionNeedsMember,
    /// 3.3 row 3: a commit of an unknown member is accepted.
    UnknownMemberAccepted,
    /// 3.3 row 4: the version of the request is not checked.
    CommitVersionNotChecked,
    /// 3.3 row 5: an equal epoch need not own the partition: the oracle without its repair.
    CommitFastPath,
    /// 3.3 row 6: an epoch from the future is accepted.
    NewerEpochAccepted,
    /// KAFKA-20066, 3.3 row 7: any older epoch is refused.
    CommitRefusesOlderEpoch,
    /// 3.3 row 7: a partition that the member does not have is accepted.
    OwnershipIgnored,
    /// 3.3 row 7: the epoch is not compared with the assignment epoch.
    AssignmentEpochIgnored,
    /// 3.3 row 7: a commit from the assignment epoch itself is too old.
    FirstEpochRefused,
    /// 3.3 row 7: partitions pending revocation count as given up.
    PendingRefused,
    /// PR 16145, 3.3: classic members get an error that they cannot read.
    ClassicCommitStale,
    // 3.4
    /// KAFKA-5247, KAFKA-14505: a marker overwrites a plain commit that is later in the log.
    MarkerWins,
    /// 3.4: an aborted transaction's offsets become the committed ones.
    AbortCommits,
    /// 3.4: a transaction's offsets count as committed before its marker.
    TxnOffsetsCommittedAtOnce,
    /// KAFKA-17507: a marker is answered first and applied with the producer's next transaction.
    MarkerAppliedLate,
    /// 3.4: a producer with an older epoch is not refused.
    ProducerEpochNotChecked,
    /// KAFKA-19163: a group is deleted though a transaction is open on it.
    ExpiryForgetsTransactions,
    // 3.6
    /// 3.6: the member epoch of a fetch is not checked.
    FetchNotFenced,
    /// 3.6: a fetch with an older epoch passes.
    FetchUnchecked,
    /// 3.6: an unknown member may fetch.
    FetchAcceptsUnknownMember,
    /// 3.6: a stable fetch does not see open transactions.
    UnstableOffsetAnswered,
    /// 3.6: an ordinary fetch reads what is not replicated yet.
    FetchReadsUnreplicated,
    // 3.7, 3.8 and 4
    /// 3.7: a record without assignment epochs is loaded with epoch 0.
    MissingEpochsAreZero,
    /// S10: assignment epochs are not loaded.
    LoadIgnoresAssignmentEpochs,
    /// KAFKA-16147: partitions that move from pending to assigned of the same member are freed.
    RegrantForgetsOwner,
    /// KAFKA-19862: replay refuses a partition that has a holder, and a release by one who does not hold it.
    ReplayRefusesTakeover,
    /// KAFKA-17306: replay refuses tombstones for what is not there.
    ReplayRefusesAbsent,
    /// 4.2: the tombstone of an offset leaves the pending one.
    OffsetTombstoneKeepsPending,
    /// 4.3: a commit is answered before it is replicated.
    AnsweredAboveTheHighWatermark,
    /// 4.3: the new coordinator loses the committed offsets below the high watermark.
    HighWatermarkIgnored,
    /// S8: a heartbeat that is refused bumps the group epoch.
    RefusalBumps,
    /// KAFKA-20634: a high watermark of the next leader's log confirms this one's writes.
    HighWatermarkAfterLeadership,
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
