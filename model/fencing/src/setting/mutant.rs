//! Planted bugs that the properties must detect. Each removes a check or restores a publicly reported bug.
//!
//! KAFKA-17507 has no mutant. In that bug, a marker is acknowledged before its offsets are applied, but the model does
//! both in one step.

use strum::{Display, EnumMessage, IntoStaticStr, VariantArray};

/// A planted bug. Each one-line comment is also the mutant's summary.
#[derive(Debug, Default, Display, EnumMessage, IntoStaticStr, VariantArray, enumset::EnumSetType)]
#[enumset(no_ops)]
#[strum(serialize_all = "kebab-case")]
pub enum Mutant {
    /// No bug.
    #[default]
    None,
    /// KAFKA-16147: a partition that is assigned back to its owner during a revocation looks free.
    RegrantForgetsOwner,
    /// KAFKA-16249: when a newer target arrives during a revocation, the reported partitions are ignored.
    #[strum(serialize = "acknowledgement-missed")]
    AckMissed,
    /// KAFKA-19431: reconciliation keeps partitions of topics that the member no longer subscribes to.
    #[strum(serialize = "unsubscribed-kept")]
    KeepUnsubscribed,
    /// KAFKA-19233: a known member that rejoins with epoch 0 is fenced.
    RejoinFenced,
    /// KAFKA-20442: the target epoch of an empty group stays behind the group epoch.
    EmptyGroupLags,
    /// KAFKA-14505, KAFKA-5247: a transaction's offset overwrites a newer non-transactional commit.
    MarkerWins,
    /// KAFKA-20634: a commit is acknowledged before it is replicated.
    #[strum(serialize = "answered-above-the-high-watermark")]
    AnswersEarly,
    /// crabka #521: a partition is assigned while another member still owns it.
    #[strum(serialize = "granted-at-once")]
    GrantsAtOnce,
    /// PR 21325: revoking the partitions of an unsubscribed topic does not update the previous member epoch.
    #[strum(serialize = "strip-keeps-previous-epoch")]
    NotStrippedPrevious,
    /// A heartbeat that omits its owned partitions counts as owning none.
    #[strum(serialize = "absent-owned-is-empty")]
    AbsentIsEmpty,
    /// A partition is freed as soon as its revocation starts, without the client's acknowledgement.
    #[strum(serialize = "revoked-at-once")]
    RevokesAtOnce,
    /// A partition that is pending revocation can be assigned to another member.
    PendingIsFree,
    /// A partition that the member keeps gets the target epoch as its assignment epoch.
    #[strum(serialize = "kept-partition-renewed")]
    KeepRenews,
    /// A partition that is released and assigned again in one heartbeat keeps its old assignment epoch.
    #[strum(serialize = "regrant-keeps-epoch")]
    GrantKeepsOld,
    /// A partition that is pending revocation gets the target epoch as its assignment epoch.
    #[strum(serialize = "pending-partition-renewed")]
    PendingRenews,
    /// The member epoch advances before the member has revoked its partitions.
    #[strum(serialize = "member-epoch-before-revocation")]
    UnreleasedEarly,
    /// A commit from an unknown member is accepted.
    #[strum(serialize = "unknown-member-accepted")]
    UnknownAccepted,
    /// A commit with an epoch above the member epoch is accepted.
    #[strum(serialize = "newer-epoch-accepted")]
    NewerAccepted,
    /// An owner's commit is accepted even if its epoch is below the partition's assignment epoch.
    #[strum(serialize = "assignment-epoch-ignored")]
    EpochIgnored,
    /// A commit with an older epoch is accepted for a partition that the member does not own.
    OwnershipIgnored,
    /// A commit with an older epoch is rejected for a partition that is pending revocation.
    PendingRefused,
    /// A commit with an older epoch is rejected if that epoch equals the assignment epoch.
    #[strum(serialize = "first-epoch-refused")]
    OffByOne,
    /// A rejected commit still stores the partitions that precede the rejected one.
    PartialCommit,
    /// Removing a member does not raise the group epoch.
    #[strum(serialize = "removal-without-bump")]
    RemovalSilent,
    /// A commit with the old member id of a restarted static member is accepted.
    #[strum(serialize = "replaced-member-accepted")]
    ReplacedAccepted,
    /// A static member that leaves temporarily keeps its partitions that are pending revocation.
    #[strum(serialize = "leave-keeps-pending")]
    StaticLeaveKeepsPending,
    /// KAFKA-16249: each heartbeat restarts the rebalance timer.
    #[strum(serialize = "rebalance-timer-restarted")]
    RebalanceRestarts,
    /// A new coordinator does not start the session and rebalance timers.
    TimersNotArmed,
    /// An offset fetch is accepted with any member epoch.
    #[strum(serialize = "fetch-unchecked")]
    FetchRelaxed,
    /// A fetch of stable offsets succeeds while a transaction has staged an offset for the partition.
    #[strum(serialize = "unstable-offset-answered")]
    FetchIgnoresStaged,
    /// A new coordinator loads missing assignment epochs as 0 instead of the member epoch.
    #[strum(serialize = "missing-epochs-are-zero")]
    LoadsZero,
    /// A new coordinator loses the committed offsets below the high watermark.
    #[strum(serialize = "high-watermark-ignored")]
    LoadForgets,
    /// The client retries a rejected commit with its new epoch, even for a partition that it has lost (H3).
    #[strum(serialize = "retry-without-listener")]
    RetryAnywhere,
    /// kafka-go #1308: the client commits a partition that it no longer owns.
    #[strum(serialize = "commit-without-ownership")]
    CommitsUnowned,
    /// A heartbeat with any epoch below the member epoch is accepted.
    #[strum(serialize = "any-older-heartbeat")]
    OlderHeartbeat,
    /// A heartbeat with an epoch above the member epoch is accepted.
    #[strum(serialize = "newer-heartbeat-accepted")]
    NewerHeartbeat,
    /// A rejected heartbeat raises the group epoch.
    RefusalBumps,
    /// KAFKA-19449: a member's own pending partitions count as owned by another member.
    OwnPendingTaken,
    /// KAFKA-18060: a transactional commit without a member id is rejected.
    #[strum(serialize = "transaction-needs-member")]
    TxnNeedsMember,
}

impl Mutant {
    /// True if the bug is in the client, so the coordinator still behaves correctly.
    #[must_use]
    pub fn is_clients(self) -> bool {
        matches!(self, Self::RetryAnywhere | Self::CommitsUnowned)
    }

    /// The reason why no property detects this mutant, if none does.
    #[must_use]
    pub fn unseen(self) -> Option<&'static str> {
        match self {
            Self::NotStrippedPrevious => {
                Some("the previous epoch only decides which heartbeats are fenced, and a fenced client rejoins")
            }
            Self::OwnPendingTaken => Some("it costs one extra heartbeat, and no property counts heartbeats"),
            Self::TxnNeedsMember => Some("every client in the model sends its member id"),
            _ => None,
        }
    }

    /// The reason why no trace can detect this mutant, although a property of the model does. `None` for other mutants.
    #[must_use]
    pub fn untraced(self) -> Option<&'static str> {
        (self == Self::RebalanceRestarts)
            .then_some("a trace fires timers by name and has no clock: a timer that starts again is the same timer")
    }
}
