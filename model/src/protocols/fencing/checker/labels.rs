//! What the coverage counts: which rows of the tables a step went through, and what it changed.
//!
//! The handlers mark rows on a [`Trail`] as they decide. A label that no configuration reaches is reported by `check`. So
//! rows that no client of the model can meet have none: requests that are malformed, of an older version, of no member,
//! or to a group that does not exist. Traces in `fixtures/written` cover those.

use strum::{EnumString, IntoStaticStr, VariantNames};

/// A row of a decision table, or a change of state. Append new labels, and never reword one: trace ids derive from them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, EnumString, IntoStaticStr, VariantNames)]
#[repr(u8)]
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
    #[strum(serialize = "2.3 row 4: the previous epoch, and all that is owned is assigned")]
    EpochPrevious,
    #[strum(serialize = "2.3 row 4: an older epoch that is not the previous one: FENCED_MEMBER_EPOCH")]
    EpochNotPrevious,
    #[strum(serialize = "2.3 row 4: the previous epoch without an owned set: FENCED_MEMBER_EPOCH")]
    EpochPreviousSilent,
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
    #[strum(serialize = "2.4 row 7: the answer carries the assignment")]
    AnswerWithAssignment,
    #[strum(serialize = "2.4 row 7: the answer carries no assignment")]
    AnswerWithout,
    #[strum(serialize = "2.5 STABLE behind the target: NEXT")]
    StableNext,
    #[strum(serialize = "2.5 STABLE at the target, subscription changed: STRIP")]
    StableStrip,
    #[strum(serialize = "2.5 UNREVOKED, still reported, subscription changed: STRIP")]
    UnrevokedStrip,
    #[strum(serialize = "2.5 UNREVOKED, still reported: waits")]
    UnrevokedWaits,
    #[strum(serialize = "2.5 UNREVOKED, still reported, a newer target is ignored")]
    UnrevokedWaitsNewer,
    #[strum(serialize = "2.5 UNREVOKED, given up: NEXT")]
    UnrevokedNext,
    #[strum(serialize = "2.5 UNRELEASED: NEXT")]
    UnreleasedNext,
    #[strum(serialize = "2.5 NEXT: partitions are asked back")]
    NextRevokes,
    #[strum(serialize = "2.5 NEXT: what is to be given up is not reported any more")]
    NextRevokedAlready,
    #[strum(serialize = "2.5 NEXT: partitions are granted")]
    NextGrants,
    #[strum(serialize = "2.5 NEXT: partitions are still another's")]
    NextBlocked,
    #[strum(serialize = "2.5 NEXT: a partition that was asked back is granted anew")]
    NextRegrants,
    #[strum(serialize = "2.5 STRIP: nothing of an unsubscribed topic")]
    StripNothing,
    #[strum(serialize = "2.5 STRIP: partitions are asked back")]
    StripRevokes,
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
    #[strum(serialize = "2.6 a static member leaves for a while in a revocation")]
    StaticLeftUnrevoked,
    #[strum(serialize = "2.8 the last member goes")]
    GroupEmptied,
    #[strum(serialize = "2.9 a session timer runs out")]
    SessionExpired,
    #[strum(serialize = "2.9 a rebalance timer runs out")]
    RebalanceExpired,
    #[strum(serialize = "2.9 a rebalance timer of an older epoch runs out")]
    RebalanceOutdated,
    #[strum(serialize = "2.4 the assignment interval is over")]
    IntervalOver,
    #[strum(serialize = "3.3 row 3: the member does not exist: UNKNOWN_MEMBER_ID")]
    CommitUnknown,
    #[strum(serialize = "3.3 row 5: the member epoch, by the owner")]
    CommitEqualOwner,
    #[strum(serialize = "3.3 row 5: the member epoch, of a partition that the member does not own")]
    CommitEqualNotOwner,
    #[strum(serialize = "3.3 row 5: the member epoch, of a partition that another member owns")]
    CommitEqualOthers,
    #[strum(serialize = "3.3 row 6: above the member epoch: stale")]
    CommitAbove,
    #[strum(serialize = "3.3 row 7: an older epoch: stale under the rule in force")]
    CommitOlderStale,
    #[strum(serialize = "3.3 row 7: an older epoch, not below the assignment epoch")]
    CommitOlderAccepted,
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
    #[strum(serialize = "3.7 assignment epochs are missing from the records: the member epoch stands in")]
    LoadedWithoutEpochs,
    #[strum(serialize = "3.8 an older broker takes over")]
    RolledBack,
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
        (0..128).filter(move |index| self.0 >> index & 1 == 1)
    }
}
