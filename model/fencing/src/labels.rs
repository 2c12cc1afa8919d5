//! Coverage labels: one for each branch of the coordinator's decisions, and for each change of member state.
//!
//! Handlers record labels in its [`Labels`], and `check` reports any label that no configuration reaches. Branches that
//! the model's clients cannot reach therefore have no label: malformed requests, old request versions, requests without
//! a member id, and requests for an unknown group. Traces in `fixtures/written` cover those.

use strum::{EnumString, IntoStaticStr, VariantArray, VariantNames};

use fencepost_engine::parts::label_set::LabelSet;

/// A branch of a decision, or a change of state. Its text starts with the section of `docs/protocols/fencing.md` that
/// has the rule.
///
/// Append new labels, and never reword a text: trace ids derive from them.
#[derive(Debug, enumset::EnumSetType, EnumString, IntoStaticStr, VariantArray, VariantNames)]
#[enumset(no_ops)]
#[allow(missing_docs, reason = "each label's text describes it")]
pub enum Label {
    #[strum(serialize = "2.2 the group is full: GROUP_MAX_SIZE_REACHED")]
    GroupFull,
    #[strum(serialize = "2.2 the member does not exist: UNKNOWN_MEMBER_ID")]
    MemberUnknown,
    #[strum(serialize = "2.2 a dynamic member is created")]
    MemberCreated,
    #[strum(serialize = "2.2 a static member is created")]
    StaticCreated,
    #[strum(serialize = "2.2 the instance id is in use: UNRELEASED_INSTANCE_ID")]
    StaticUnreleased,
    #[strum(serialize = "2.7 a static member is replaced")]
    StaticReplaced,
    #[strum(serialize = "2.2 no static member with this instance id: UNKNOWN_MEMBER_ID")]
    StaticUnknown,
    #[strum(serialize = "2.2 the instance id is another member's: FENCED_INSTANCE_ID")]
    StaticFenced,
    #[strum(serialize = "2.3 row 1: a known member joins again")]
    EpochZero,
    #[strum(serialize = "2.3 row 1 before 4.2: a known member may not join again: FENCED_MEMBER_EPOCH")]
    EpochZeroFenced,
    #[strum(serialize = "2.3 row 2: the epoch is above the member epoch: FENCED_MEMBER_EPOCH")]
    EpochAbove,
    #[strum(serialize = "2.3 row 3: the epoch is the member epoch")]
    EpochEqual,
    /// The heartbeat has the previous member epoch and reports only assigned partitions, so it is accepted.
    #[strum(serialize = "2.3 row 4: the previous epoch, and all that is owned is assigned")]
    EpochPrevious,
    #[strum(serialize = "2.3 row 4: an older epoch that is not the previous one: FENCED_MEMBER_EPOCH")]
    EpochNotPrevious,
    /// The heartbeat has the previous member epoch but omits its owned partitions, so it is fenced.
    #[strum(serialize = "2.3 row 4: the previous epoch without an owned set: FENCED_MEMBER_EPOCH")]
    EpochPreviousSilent,
    /// The heartbeat has the previous member epoch but reports a partition that is not assigned, so it is fenced.
    #[strum(serialize = "2.3 row 4: the previous epoch, owning what is not assigned: FENCED_MEMBER_EPOCH")]
    EpochPreviousForeign,
    #[strum(serialize = "2.4 a first subscription raises the group epoch")]
    BumpJoin,
    #[strum(serialize = "2.4 a changed subscription raises the group epoch")]
    BumpSubscription,
    #[strum(serialize = "2.4 changed metadata raises the group epoch")]
    BumpMetadata,
    #[strum(serialize = "2.4 row 4: a new target is computed")]
    TargetComputed,
    #[strum(serialize = "2.4 row 4: the new target waits for the assignment interval")]
    TargetDelayed,
    #[strum(serialize = "2.4 row 5: nothing to reconcile")]
    ReconcileSkipped,
    /// The heartbeat response includes the assignment.
    #[strum(serialize = "2.4 row 7: the answer carries the assignment")]
    AnswerWithAssignment,
    /// The heartbeat response omits the assignment.
    #[strum(serialize = "2.4 row 7: the answer carries no assignment")]
    AnswerWithout,
    /// A STABLE member starts to move towards a newer target.
    #[strum(serialize = "2.5 STABLE behind the target: NEXT")]
    StableNext,
    /// A STABLE member at the target epoch changes its subscription.
    #[strum(serialize = "2.5 STABLE at the target, subscription changed: STRIP")]
    StableStrip,
    /// A member changes its subscription before it has acknowledged a revocation.
    #[strum(serialize = "2.5 UNREVOKED, still reported, subscription changed: STRIP")]
    UnrevokedStrip,
    /// A member has not yet acknowledged its revocation, so nothing changes.
    #[strum(serialize = "2.5 UNREVOKED, still reported: waits")]
    UnrevokedWaits,
    /// A newer target must wait, because the member has not yet acknowledged its revocation.
    #[strum(serialize = "2.5 UNREVOKED, still reported, a newer target is ignored")]
    UnrevokedWaitsNewer,
    /// A member acknowledges its revocation and moves on.
    #[strum(serialize = "2.5 UNREVOKED, given up: NEXT")]
    UnrevokedNext,
    /// An UNRELEASED member checks if the partitions that it waits for are free.
    #[strum(serialize = "2.5 UNRELEASED: NEXT")]
    UnreleasedNext,
    /// Reconciliation starts a revocation.
    #[strum(serialize = "2.5 NEXT: partitions are asked back")]
    NextRevokes,
    /// Partitions are dropped without a revocation, because the client does not report them as owned.
    #[strum(serialize = "2.5 NEXT: what is to be given up is not reported any more")]
    NextRevokedAlready,
    /// Reconciliation assigns free partitions.
    #[strum(serialize = "2.5 NEXT: partitions are granted")]
    NextGrants,
    /// Part of the member's target still belongs to another member.
    #[strum(serialize = "2.5 NEXT: partitions are still another's")]
    NextBlocked,
    /// A partition that was pending revocation is assigned to the same member again.
    #[strum(serialize = "2.5 NEXT: a partition that was asked back is granted anew")]
    NextRegrants,
    /// The subscription changed, but the member has no partition of an unsubscribed topic.
    #[strum(serialize = "2.5 STRIP: nothing of an unsubscribed topic")]
    StripNothing,
    /// The member must revoke the partitions of an unsubscribed topic.
    #[strum(serialize = "2.5 STRIP: partitions are asked back")]
    StripRevokes,
    /// Partitions of an unsubscribed topic are dropped at once, because the client does not report them as owned.
    #[strum(serialize = "2.5 STRIP: partitions that are not reported are taken away")]
    StripDrops,
    #[strum(serialize = "2.5 from STABLE to STABLE")]
    StableToStable,
    #[strum(serialize = "2.5 from STABLE to UNREVOKED")]
    StableToUnrevoked,
    #[strum(serialize = "2.5 from STABLE to UNRELEASED")]
    StableToUnreleased,
    #[strum(serialize = "2.5 from UNREVOKED to STABLE")]
    UnrevokedToStable,
    #[strum(serialize = "2.5 from UNREVOKED to UNREVOKED")]
    UnrevokedToUnrevoked,
    #[strum(serialize = "2.5 from UNREVOKED to UNRELEASED")]
    UnrevokedToUnreleased,
    #[strum(serialize = "2.5 from UNRELEASED to STABLE")]
    UnreleasedToStable,
    #[strum(serialize = "2.5 from UNRELEASED to UNREVOKED")]
    UnreleasedToUnrevoked,
    #[strum(serialize = "2.5 from UNRELEASED to UNRELEASED")]
    UnreleasedToUnreleased,
    #[strum(serialize = "2.6 the member does not exist: UNKNOWN_MEMBER_ID")]
    LeaveUnknown,
    #[strum(serialize = "2.6 the instance id is another member's: FENCED_INSTANCE_ID")]
    LeaveFenced,
    #[strum(serialize = "2.6 a dynamic member leaves")]
    Left,
    #[strum(serialize = "2.6 a static member leaves for good")]
    StaticLeft,
    #[strum(serialize = "2.6 a static member leaves for a while")]
    StaticLeftForNow,
    /// A static member leaves temporarily while it has partitions pending revocation.
    #[strum(serialize = "2.6 a static member leaves for a while in a revocation")]
    StaticLeftUnrevoked,
    /// The last member is removed from the group.
    #[strum(serialize = "2.8 the last member goes")]
    GroupEmptied,
    #[strum(serialize = "2.9 a session timer runs out")]
    SessionExpired,
    #[strum(serialize = "2.9 a rebalance timer runs out")]
    RebalanceExpired,
    /// A rebalance timeout expires after the member epoch has changed, so the member stays.
    #[strum(serialize = "2.9 a rebalance timer of an older epoch runs out")]
    RebalanceOutdated,
    #[strum(serialize = "2.4 the assignment interval is over")]
    IntervalOver,
    #[strum(serialize = "3.3 row 3: the member does not exist: UNKNOWN_MEMBER_ID")]
    CommitUnknown,
    /// A commit has the current member epoch, and the member owns the partition.
    #[strum(serialize = "3.3 row 5: the member epoch, by the owner")]
    CommitEqualOwner,
    /// A commit has the current member epoch, and no member owns the partition.
    #[strum(serialize = "3.3 row 5: the member epoch, of a partition that the member does not own")]
    CommitEqualNotOwner,
    /// A commit has the current member epoch, but another member owns the partition.
    #[strum(serialize = "3.3 row 5: the member epoch, of a partition that another member owns")]
    CommitEqualOthers,
    #[strum(serialize = "3.3 row 6: above the member epoch: stale")]
    CommitAbove,
    /// The strict check or the revocation epoch rejects a commit with an older epoch.
    #[strum(serialize = "3.3 row 7: an older epoch: stale under the rule in force")]
    CommitOlderStale,
    #[strum(serialize = "3.3 row 7: an older epoch, not below the assignment epoch")]
    CommitOlderAccepted,
    /// A commit with an older epoch is accepted for a partition that is pending revocation.
    #[strum(serialize = "3.3 row 7: an older epoch, of a partition that was asked back")]
    CommitOlderPending,
    #[strum(serialize = "3.3 row 7: an older epoch, of a partition that is not the member's: stale")]
    CommitOlderNotAssigned,
    #[strum(serialize = "3.3 row 7: below the assignment epoch: stale")]
    CommitOlderThanAssignment,
    #[strum(serialize = "3.4 a stale transactional commit, before version 6: ILLEGAL_GENERATION")]
    TxnIllegalGeneration,
    #[strum(serialize = "3.4 a stale transactional commit: STALE_MEMBER_EPOCH")]
    TxnStale,
    #[strum(serialize = "3.4 a transactional commit is staged")]
    TxnStaged,
    #[strum(serialize = "3.4 a marker makes staged offsets the committed ones")]
    MarkerCommits,
    /// A COMMIT marker keeps a non-transactional commit that is newer than the staged offset.
    #[strum(serialize = "3.4 a marker meets a newer plain commit, which stays")]
    MarkerOlder,
    #[strum(serialize = "3.4 a marker drops staged offsets")]
    MarkerAborts,
    #[strum(serialize = "3.4 a marker of a producer that staged nothing")]
    MarkerNothing,
    #[strum(serialize = "3.6 the member does not exist: UNKNOWN_MEMBER_ID")]
    FetchUnknown,
    #[strum(serialize = "3.6 the epoch is not the member epoch: STALE_MEMBER_EPOCH")]
    FetchStale,
    #[strum(serialize = "3.6 a transaction is open on the offset: UNSTABLE_OFFSET_COMMIT")]
    FetchUnstable,
    #[strum(serialize = "3.6 nothing is committed")]
    FetchNothing,
    #[strum(serialize = "3.6 the committed offset")]
    FetchOffset,
    #[strum(serialize = "4.3 the high watermark rises")]
    Replicated,
    #[strum(serialize = "4.3 another broker takes over, nothing is lost")]
    FailedOver,
    #[strum(serialize = "4.3 another broker takes over, writes above the high watermark are lost")]
    FailedOverLoss,
    /// A new coordinator uses the member epoch for assignment epochs that are missing from the records.
    #[strum(serialize = "3.7 assignment epochs are missing from the records: the member epoch stands in")]
    LoadedWithoutEpochs,
    #[strum(serialize = "3.8 an older broker takes over")]
    RolledBack,
}

/// The text of each label, indexed by its discriminant.
pub const NAMES: &[&str] = <Label as VariantNames>::VARIANTS;

/// The labels that one step has reached.
pub type Labels = LabelSet<Label>;
