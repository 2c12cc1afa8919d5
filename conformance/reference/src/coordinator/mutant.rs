//! The coordinator's mutants. Each disables one check or reverts one fix, and a good test suite must detect it.
//!
//! Some fixes (KAFKA-19431, 19233, 20442 and 20747) also distinguish two releases, so they exist both as a mutant and
//! as a value in `Rules`.

#![expect(missing_docs, reason = "strum generates `into_str` without documentation")]

use strum::{Display, IntoStaticStr, VariantArray};

/// A mutant (a planted bug) of the coordinator.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, Display, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "kebab-case", const_into_str)]
pub enum Mutant {
    // Request validation and membership (docs/protocols/fencing.md 2.1 and 2.2).
    /// Heartbeats with missing or inconsistent fields are accepted.
    RequestsNotValidated,
    /// The group's size limit is ignored.
    GroupSizeUnlimited,
    /// A joining static member replaces the holder of its instance id, although the holder has not left.
    InstanceIdNeverUnreleased,
    /// A replaced static member's heartbeat does not get `FENCED_INSTANCE_ID`.
    InstanceIdNotFenced,
    // The heartbeat's epoch check (docs/protocols/fencing.md 2.3).
    /// A rejoin with epoch 0 is treated like any older epoch (KAFKA-19233).
    RejoinFenced,
    /// A heartbeat with an epoch above the member epoch is accepted.
    NewerHeartbeatAccepted,
    /// A heartbeat with any older epoch is accepted.
    AnyOlderHeartbeat,
    /// A heartbeat with the previous epoch is accepted although it reports partitions that are not assigned.
    EpochCheckIgnoresOwned,
    /// A heartbeat with the previous epoch is accepted although it omits the owned partitions.
    EpochCheckAcceptsAbsentOwned,
    /// A heartbeat with the previous epoch is accepted although it reports partitions pending revocation.
    EpochCheckCountsPending,
    // Handling an accepted heartbeat (docs/protocols/fencing.md 2.4).
    /// A member that rejoins with epoch 0 loses its partitions.
    RejoinForgetsAssignment,
    /// A subscription change does not bump the group epoch.
    SubscriptionChangeUnnoticed,
    /// The first target assignment is never replaced.
    TargetNeverRecomputed,
    /// A new target assignment is computed before the assignment interval has passed.
    AssignmentIntervalIgnored,
    /// Only the response to a join includes the assignment.
    AssignmentNotSent,
    // Reconciliation (docs/protocols/fencing.md 2.5).
    /// A newer target assignment restarts a revocation, and the member's acknowledgement is ignored (KAFKA-16249).
    AcknowledgementMissed,
    /// A member cannot regain a partition directly from its own pending revocations (KAFKA-19449).
    OwnPendingTaken,
    /// A member keeps the partitions of topics that it has unsubscribed from (KAFKA-19431).
    UnsubscribedKept,
    /// The member epoch rises when one revocation directly follows another (KAFKA-19974).
    UnrevokedExitBumpsEpoch,
    /// Revoking an unsubscribed topic's partitions does not update the previous member epoch (Kafka PR 21325).
    StripKeepsPreviousEpoch,
    /// A member gets its target partitions while other members still own them (crabka issue 521).
    GrantedAtOnce,
    /// A partition that is pending revocation can be granted to another member.
    PendingIsFree,
    /// A heartbeat that omits the owned partitions counts as releasing them all.
    AbsentOwnedIsEmpty,
    /// Partitions are taken from a member without waiting for it to revoke them.
    RevokedAtOnce,
    /// Partitions that a member keeps get a new assignment epoch with each member epoch.
    KeptPartitionRenewed,
    /// Partitions that become pending revocation get the target's epoch as their assignment epoch.
    PendingPartitionRenewed,
    /// A member moves to the target's epoch before it has revoked its partitions.
    MemberEpochBeforeRevocation,
    /// A partition that is released and granted again in one step keeps its old assignment epoch.
    RegrantKeepsEpoch,
    /// Setting the member epoch does not update the previous member epoch.
    PreviousEpochNotKept,
    // Leaving, static members, removal and timers (docs/protocols/fencing.md 2.6 to 2.9).
    /// A static member that leaves temporarily keeps its partitions pending revocation.
    LeaveKeepsPending,
    /// A static member that leaves temporarily keeps its assignment epochs.
    StaticLeaveKeepsAssignmentEpochs,
    /// A leave request with an instance id is accepted from any member id.
    LeaveIgnoresMemberId,
    /// A replaced static member stays in the group.
    ReplacedMemberStays,
    /// A replaced static member is removed, but its commits are still accepted.
    ReplacedMemberAccepted,
    /// A static member's successor does not inherit its partitions.
    ReplacementForgetsAssignment,
    /// Removing a member does not bump the group epoch.
    RemovalWithoutBump,
    /// An empty group's assignment epoch stays behind its group epoch (KAFKA-20442).
    EmptyGroupLags,
    /// A member's old instance id still maps to it after the id has changed (KAFKA-20747).
    StaleInstanceMappingKept,
    /// A heartbeat does not restart the session timer.
    SessionNotRestarted,
    /// The rebalance timer removes a member even if its epoch has changed.
    RebalanceTimerIgnoresEpoch,
    /// Every heartbeat restarts the rebalance timer (KAFKA-16249).
    RebalanceTimerRestarted,
    /// Completing a revocation does not cancel the rebalance timer.
    RebalanceTimerNotCancelled,
    /// No timers are started after the log is loaded.
    TimersNotArmed,
    /// A group's description omits the partitions pending revocation (KAFKA-20431).
    PendingNotDescribed,
    // Classic members (docs/protocols/fencing.md 2.11).
    /// A classic member's generation is not checked.
    GenerationNotChecked,
    /// `SyncGroup` succeeds for a classic member that is behind the target assignment.
    ClassicMemberNotRebalanced,
    // `OffsetCommit` (docs/protocols/fencing.md 3.2).
    /// A commit with a member epoch creates its group if the group does not exist.
    CommitCreatesGroup,
    /// A commit is stored although its metadata string exceeds the limit.
    MetadataLimitIgnored,
    /// A partition that is rejected for oversized metadata stays pending forever (KAFKA-16371).
    OversizedMetadataLeavesPending,
    /// A stale epoch fails only the affected partition instead of the whole request.
    CommitFencedByPartition,
    /// A rejected commit still stores the partitions before the one that failed.
    PartialCommit,
    /// A commit's leader epoch is not stored (Redpanda issue 17260).
    LeaderEpochLost,
    // The commit check (docs/protocols/fencing.md 3.3).
    /// A commit without a member epoch is accepted although the group has members.
    AnonymousCommitAccepted,
    /// A transactional commit without a member id is rejected (KAFKA-18060).
    TransactionNeedsMember,
    /// A commit from an unknown member is accepted.
    UnknownMemberAccepted,
    /// A member of the consumer protocol can commit with a request version below 9.
    CommitVersionNotChecked,
    /// A commit with the current epoch skips the ownership check. This reverts the fixed variant to Kafka's rule.
    CommitFastPath,
    /// A commit with an epoch above the member epoch is accepted.
    NewerEpochAccepted,
    /// Every commit with an older epoch is rejected, as before KIP-1251 (KAFKA-20066).
    CommitRefusesOlderEpoch,
    /// A commit with an older epoch is accepted for a partition that the member does not own.
    OwnershipIgnored,
    /// A commit with an epoch below the partition's assignment epoch is accepted.
    AssignmentEpochIgnored,
    /// A commit with an older epoch is rejected if that epoch equals the partition's assignment epoch.
    FirstEpochRefused,
    /// A commit with an older epoch is rejected for a partition pending revocation.
    PendingRefused,
    /// A classic member's commit gets `STALE_MEMBER_EPOCH`, which classic clients do not understand (Kafka PR 16145).
    ClassicCommitStale,
    // Transactions (docs/protocols/fencing.md 3.4).
    /// A transaction's offset overwrites a non-transactional commit that is later in the log (KAFKA-5247, KAFKA-14505).
    MarkerWins,
    /// An aborted transaction's offsets are committed.
    AbortCommits,
    /// A transaction's offsets count as committed before its marker arrives.
    TxnOffsetsCommittedAtOnce,
    /// A marker is acknowledged at once, but applied only after the next transactional commit (KAFKA-17507).
    MarkerAppliedLate,
    /// A producer with an older epoch is accepted.
    ProducerEpochNotChecked,
    /// A group expires although it has offsets in an open transaction (KAFKA-19163).
    ExpiryForgetsTransactions,
    // `OffsetFetch` (docs/protocols/fencing.md 3.6).
    /// An offset fetch is accepted with any member epoch.
    FetchNotFenced,
    /// An offset fetch is accepted with an older member epoch.
    FetchUnchecked,
    /// An offset fetch from an unknown member is accepted.
    FetchAcceptsUnknownMember,
    /// A fetch that requires stable offsets ignores open transactions.
    UnstableOffsetAnswered,
    /// A fetch that does not require stable offsets returns unreplicated commits.
    FetchReadsUnreplicated,
    // Loading and durability (docs/protocols/fencing.md 3.7, 3.8 and 4).
    /// A record without assignment epochs is loaded with epoch 0 instead of the member epoch.
    MissingEpochsAreZero,
    /// Stored assignment epochs are ignored when the log is loaded.
    LoadIgnoresAssignmentEpochs,
    /// A partition counts as free after it moves from pending revocation back to the same member's assignment
    /// (KAFKA-16147).
    RegrantForgetsOwner,
    /// Replay fails if a partition is granted while it has an owner, or released by a member that is not its owner
    /// (KAFKA-19862).
    ReplayRefusesTakeover,
    /// Replay fails on a tombstone for something that does not exist (KAFKA-17306).
    ReplayRefusesAbsent,
    /// An offset's tombstone does not remove the partition's pending transactional offsets.
    OffsetTombstoneKeepsPending,
    /// A commit is acknowledged before it is replicated.
    AnsweredAboveTheHighWatermark,
    /// A failover loses the committed offsets below the high watermark.
    HighWatermarkIgnored,
    /// A rejected heartbeat bumps the group epoch.
    RefusalBumps,
    /// A former leader acknowledges its writes when the new leader's high watermark passes them (KAFKA-20634).
    HighWatermarkAfterLeadership,
    /// A transactional commit is written although its transaction has ended (KAFKA-15449).
    TransactionNotVerified,
    // Commits in a classic group (docs/protocols/fencing.md 6.2).
    /// A classic group accepts a commit from an unknown member that has the current generation.
    ClassicMemberNotChecked,
    /// A classic group accepts a commit from a replaced static member.
    ClassicInstanceNotChecked,
    /// A classic group accepts a member's commit with any generation.
    ClassicGenerationNotChecked,
    /// A classic group accepts a plain commit while the new generation waits for its assignment.
    ClassicCommitWhileCompleting,
    /// A classic group rejects a plain commit while it waits for its members to rejoin.
    ClassicCommitRefusedWhilePreparing,
    /// A classic group that has members accepts a plain commit without a member or a generation.
    ClassicAnonymousCommit,
    /// A classic group accepts every transactional commit, as before KIP-447.
    ClassicTransactionNotChecked,
    /// A classic group ignores an unknown instance id, and a transactional commit's missing member or generation, as
    /// before Kafka 3.0.
    ClassicPartialChecks,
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
