//! Planted bugs that the properties must detect. Each removes a check or restores a publicly reported bug.
//!
//! KAFKA-17507 has no mutant. In that bug, a marker is acknowledged before its offsets are applied, but the model does
//! both in one step.

use fencepost_fixtures::variants::Release;
use strum::{Display, EnumMessage, IntoStaticStr, VariantArray};

use super::bounds::{Bounds, ONE_PARTITION, ONE_TARGET, SMALL};
use crate::engine::protocol::Tier::{Full, Smoke};
use crate::protocols::fencing::partitions::Topics;
use crate::protocols::shared::scenario::{EXPOSES, Scenarios};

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

/// Every mutant that a property detects, in the order of the report.
#[allow(clippy::too_many_lines, reason = "it is a table")]
pub(in crate::protocols) fn scenarios(list: &mut Scenarios<Mutant, Bounds>) {
    let narrow = Bounds { topics: ONE_PARTITION, ..ONE_TARGET };
    let still = Bounds { targets: 0, commits: 0, ..narrow };
    let fetch = ("fetch", Bounds { fetches: 1, ..narrow });
    let transaction = ("transaction", Bounds { transactions: 1, fetches: 1, ..narrow });
    let fail_over = ("fail-over", Bounds { fail_overs: 1, ..narrow });
    let lost_session = (
        "fail-over-and-session-timer",
        Bounds { fail_overs: 1, crashes: 1, sessions: 1, targets: 0, commits: 0, ..narrow },
    );
    let stuck = ("rebalance-timer", Bounds { rebalances: 1, stuck: true, commits: 0, ..Bounds::BASE });
    let shrink = (
        "smaller-subscription",
        Bounds { topics: Topics { t: 1, u: 1 }, targets: 1, subscriptions: 1, ..Bounds::BASE },
    );
    let crash = ("crash", Bounds { crashes: 1, sessions: 1, ..SMALL });
    let base = ("two-members-two-targets", Bounds::BASE);
    let session = ("session-timer", Bounds { sessions: 1, ..ONE_TARGET });
    let restart = ("static-restart", Bounds { statics: 1, restarts: 1, leaves: 1, ..ONE_TARGET });
    let wide = ("wide-commits", Bounds { wide_commits: true, answers: true, ..ONE_TARGET });
    list.add(Smoke, "no-answer-lost", Bounds { answers: true, ..narrow })
        .about("the client retries a commit with a new epoch for a partition that another member owns (H3)")
        .mutant("client-listener", Mutant::RetryAnywhere)
        .violates(&["S3"])
        .violates(&["S20"]);
    list.case(
        Mutant::RegrantForgetsOwner,
        ("three-targets-one-partition", Bounds { targets: 3, commits: 0, ..narrow }),
    )
    .violates(&["S1"])
    .violates(&["S2"]);
    list.add(Smoke, "two-members-one-target", ONE_TARGET)
        .about(EXPOSES)
        .mutant("kafka-4.4", Mutant::UnreleasedEarly)
        .violates(&["S3"]);
    list.case(Mutant::RemovalSilent, ("crash", Bounds { crashes: 1, sessions: 1, ..still })).violates(&["L6"]);
    list.case(
        Mutant::StaticLeaveKeepsPending,
        ("static-leave", Bounds { statics: 1, leaves: 1, commits: 0, ..narrow }),
    )
    .violates(&["L2"]);
    list.case(Mutant::TimersNotArmed, lost_session).violates(&["L6"]);
    list.case(Mutant::FetchRelaxed, ("fetch-two-targets", Bounds { fetches: 1, commits: 0, ..Bounds::BASE }))
        .violates(&["S9"]);
    list.case(
        Mutant::LoadsZero,
        ("rollback", Bounds { fail_overs: 2, other: Some(Release::V4_2), commits: 0, ..narrow }),
    )
    .violates(&["S10"]);
    list.add(Smoke, "no-target", Bounds { commits: 1, ..still })
        .about(EXPOSES)
        .mutant("kafka-4.4", Mutant::CommitsUnowned)
        .violates(&["S3"]);
    list.case(Mutant::AckMissed, stuck).violates(&["L2"]).violates(&["S13"]).violates(&["S2"]).violates(&["S6"]);
    list.case(Mutant::KeepUnsubscribed, shrink).violates(&["L1"]);
    list.case(Mutant::RejoinFenced, lost_session).violates(&["L5"]);
    list.case(Mutant::EmptyGroupLags, restart).violates(&["L1"]);
    list.case(Mutant::MarkerWins, transaction).violates(&["S12"]);
    list.case(Mutant::AnswersEarly, fail_over).violates(&["S10"]);
    list.case(Mutant::GrantsAtOnce, fetch).violates(&["S1"]).violates(&["S2"]).violates(&["S3"]).violates(&["S9"]);
    list.case(Mutant::AbsentIsEmpty, fetch).violates(&["S13"]).violates(&["S2"]);
    list.case(Mutant::RevokesAtOnce, fetch).violates(&["S13"]).violates(&["S2"]);
    list.case(Mutant::PendingIsFree, fetch).violates(&["S1"]).violates(&["S2"]).violates(&["S3"]).violates(&["S9"]);
    list.case(Mutant::KeepRenews, crash).violates(&["S6"]);
    list.case(Mutant::GrantKeepsOld, base).violates(&["S6"]);
    list.case(Mutant::PendingRenews, fetch).violates(&["S5"]).violates(&["S6"]);
    list.case(Mutant::UnknownAccepted, session).violates(&["S11"]).violates(&["S3"]);
    list.case(Mutant::NewerAccepted, restart).violates(&["S3"]);
    list.case(Mutant::EpochIgnored, session).violates(&["S7"]);
    list.case(Mutant::OwnershipIgnored, fetch).violates(&["S3"]).violates(&["S3'"]).violates(&["S9"]);
    list.case(Mutant::PendingRefused, session).violates(&["S4"]);
    list.case(Mutant::OffByOne, session).violates(&["S4"]);
    list.case(Mutant::PartialCommit, wide).violates(&["S8"]);
    list.case(Mutant::ReplacedAccepted, restart).violates(&["S11"]).violates(&["S3"]);
    list.case(Mutant::RebalanceRestarts, stuck);
    list.case(Mutant::FetchIgnoresStaged, transaction).violates(&["S9"]);
    list.case(Mutant::LoadForgets, fail_over).violates(&["S10"]);
    list.case(Mutant::RefusalBumps, lost_session).violates(&["S8"]);
    list.add(Full, "late-heartbeat-and-static-leave", Bounds { give_ups: 1, statics: 1, leaves: 1, ..still })
        .about(EXPOSES)
        .mutant("assignment-epoch-owned", Mutant::OlderHeartbeat)
        .mutant("assignment-epoch-owned", Mutant::NewerHeartbeat)
        .under(&["assignment-epoch-owned"]);
}
