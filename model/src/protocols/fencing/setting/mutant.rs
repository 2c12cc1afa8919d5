//! Planted bugs that the properties must detect. Each removes a check or restores a publicly reported bug.
//!
//! Not among them is KAFKA-17507, a marker that is answered before its offsets count: the model's marker is one step.

use fencepost_fixtures::variants::Release;
use strum::{Display, EnumMessage, IntoStaticStr, VariantArray};

use super::bounds::{Bounds, ONE_PARTITION, ONE_TARGET, SMALL};
use crate::engine::protocol::Tier::Smoke;
use crate::protocols::fencing::partitions::Topics;
use crate::protocols::scenario::{EXPOSES, Scenarios};

/// A planted bug. Each one-line comment is also the mutant's [summary](Self::summary).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Display, EnumMessage, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "kebab-case")]
pub enum Mutant {
    /// No bug.
    #[default]
    None,
    /// KAFKA-16147: a partition that is granted back in a revocation looks free.
    RegrantForgetsOwner,
    /// KAFKA-16249: a newer target is taken up without a look at what is owned.
    #[strum(serialize = "acknowledgement-missed")]
    AckMissed,
    /// KAFKA-19431: the target is not filtered by the subscription.
    #[strum(serialize = "unsubscribed-kept")]
    KeepUnsubscribed,
    /// KAFKA-19233: a known member may not join again with epoch 0.
    RejoinFenced,
    /// KAFKA-20442: the target of a group that became empty stays behind.
    EmptyGroupLags,
    /// KAFKA-14505, KAFKA-5247: a marker's offsets replace a newer plain commit.
    MarkerWins,
    /// KAFKA-20634: a commit is answered before it is replicated.
    #[strum(serialize = "answered-above-the-high-watermark")]
    AnswersEarly,
    /// crabka #521: a partition is granted while another member still owns it.
    #[strum(serialize = "granted-at-once")]
    GrantsAtOnce,
    /// PR 21325: STRIP does not set the previous epoch.
    #[strum(serialize = "strip-keeps-previous-epoch")]
    NotStrippedPrevious,
    /// 2.5: an absent owned set counts as an empty one.
    #[strum(serialize = "absent-owned-is-empty")]
    AbsentIsEmpty,
    /// 2.5 NEXT: what is asked back counts as given up.
    #[strum(serialize = "revoked-at-once")]
    RevokesAtOnce,
    /// 2.5: what another member has been asked to give up counts as free.
    PendingIsFree,
    /// 2.5 NEXT: a partition that is kept gets the target's epoch.
    #[strum(serialize = "kept-partition-renewed")]
    KeepRenews,
    /// 2.5 NEXT: a partition that is granted anew keeps its assignment epoch.
    #[strum(serialize = "regrant-keeps-epoch")]
    GrantKeepsOld,
    /// 2.5 NEXT: a partition that is asked back gets the target's epoch.
    #[strum(serialize = "pending-partition-renewed")]
    PendingRenews,
    /// 2.5 NEXT: the member epoch rises before partitions are given up.
    #[strum(serialize = "member-epoch-before-revocation")]
    UnreleasedEarly,
    /// 3.3 row 3: a commit of a member that is gone is accepted.
    #[strum(serialize = "unknown-member-accepted")]
    UnknownAccepted,
    /// 3.3 row 6: a commit from above the member epoch is accepted.
    #[strum(serialize = "newer-epoch-accepted")]
    NewerAccepted,
    /// 3.3 row 7: ownership is enough.
    #[strum(serialize = "assignment-epoch-ignored")]
    EpochIgnored,
    /// 3.3 row 7: a partition that is not the member's is accepted.
    OwnershipIgnored,
    /// 3.3 row 7: what was asked back is not looked at.
    PendingRefused,
    /// 3.3 row 7: the epoch must be above the assignment epoch.
    #[strum(serialize = "first-epoch-refused")]
    OffByOne,
    /// 3.2 row 6: partitions before the refused one are stored.
    PartialCommit,
    /// 2.8: a removal does not raise the group epoch.
    #[strum(serialize = "removal-without-bump")]
    RemovalSilent,
    /// 2.7: the old id of a static member still commits.
    #[strum(serialize = "replaced-member-accepted")]
    ReplacedAccepted,
    /// 2.6: a static member that leaves for a while keeps what was asked back.
    #[strum(serialize = "leave-keeps-pending")]
    StaticLeaveKeepsPending,
    /// KAFKA-16249: each heartbeat restarts the rebalance timer.
    #[strum(serialize = "rebalance-timer-restarted")]
    RebalanceRestarts,
    /// 2.9: loading does not arm the timers.
    TimersNotArmed,
    /// 3.6: a fetch with an older epoch is answered.
    #[strum(serialize = "fetch-unchecked")]
    FetchRelaxed,
    /// 3.6: an offset on which a transaction is open is answered.
    #[strum(serialize = "unstable-offset-answered")]
    FetchIgnoresStaged,
    /// 3.7: assignment epochs that are missing are loaded as 0.
    #[strum(serialize = "missing-epochs-are-zero")]
    LoadsZero,
    /// 4.3: the new coordinator loses the committed offsets below the high watermark.
    #[strum(serialize = "high-watermark-ignored")]
    LoadForgets,
    /// H3: a refused commit is sent again with the new epoch, owned or not.
    #[strum(serialize = "retry-without-listener")]
    RetryAnywhere,
    /// kafka-go #1308: a client commits what it does not hold any more.
    #[strum(serialize = "commit-without-ownership")]
    CommitsUnowned,
    /// 2.3 row 4: any older epoch is accepted.
    #[strum(serialize = "any-older-heartbeat")]
    OlderHeartbeat,
    /// 2.3 row 2: an epoch above the member epoch is accepted.
    #[strum(serialize = "newer-heartbeat-accepted")]
    NewerHeartbeat,
    /// 3.3: a refused heartbeat raises the group epoch.
    RefusalBumps,
    /// KAFKA-19449: what a member itself was asked to give up counts as taken.
    OwnPendingTaken,
    /// KAFKA-18060: a transactional commit that names no member is refused.
    #[strum(serialize = "transaction-needs-member")]
    TxnNeedsMember,
}

impl Mutant {
    /// Every mutant except [`Mutant::None`].
    pub const ALL: &'static [Self] = Self::VARIANTS.split_at(1).1;

    /// The name that configurations use.
    #[must_use]
    pub fn name(self) -> &'static str {
        self.into()
    }

    /// The bug and its source, in one line.
    #[must_use]
    pub fn summary(self) -> &'static str {
        self.get_documentation().filter(|_| self != Self::None).unwrap_or_default()
    }

    /// Whether it is a client's, so that the coordinator does right all the same.
    #[must_use]
    pub fn is_clients(self) -> bool {
        matches!(self, Self::RetryAnywhere | Self::CommitsUnowned)
    }

    /// The reason why no property detects this mutant, if none does.
    #[must_use]
    pub fn unseen(self) -> Option<&'static str> {
        match self {
            Self::NotStrippedPrevious => {
                Some("the previous epoch decides who is fenced, and who is fenced joins again")
            }
            Self::OwnPendingTaken => Some("it costs one round more, and no property counts rounds"),
            Self::TxnNeedsMember => Some("every client of the model names its member"),
            Self::OlderHeartbeat => {
                Some("a report with the previous epoch, which is accepted, can be as outdated (H4); commits are fenced")
            }
            Self::NewerHeartbeat => Some(
                "no client knows an epoch above its member's, but one that left for a while and whose hold is gone",
            ),
            _ => None,
        }
    }

    /// Why no trace tells the slip from the right rules, though a property of the model does.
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
        .about("H3: a commit is retried with a new epoch for a partition that another member owns")
        .mutant("client-listener", Mutant::RetryAnywhere)
        .violates(
            &["S3"],
            "A client stamps a refused commit anew and sends it again, though the partition is another's",
        )
        .violates(
            &["S4"],
            "A client stamps a refused commit anew, and it is accepted for a partition that it does not own",
        );
    list.case(
        Mutant::RegrantForgetsOwner,
        ("three-targets-one-partition", Bounds { targets: 3, commits: 0, ..narrow }),
    )
    .violates(
        &["S1"],
        "A partition that its owner was granted back in a revocation is granted to another: it has two owners",
    )
    .violates(
        &["S2"],
        "A partition that its owner was granted back in a revocation is granted to another without being given up",
    );
    list.add(Smoke, "two-members-one-target", ONE_TARGET)
        .about(EXPOSES)
        .mutant("kafka-4.4", Mutant::UnreleasedEarly)
        .violates(
            &["S3"],
            "The member epoch rises with the request to give up, and a commit with it is accepted after the hand-over",
        );
    list.case(Mutant::RemovalSilent, ("crash", Bounds { crashes: 1, sessions: 1, ..still }))
        .violates(&["L6"], "A member is removed and the group epoch stays, so that nobody is given what it had");
    list.case(
        Mutant::StaticLeaveKeepsPending,
        ("static-leave", Bounds { statics: 1, leaves: 1, commits: 0, ..narrow }),
    )
    .violates(
        &["L2"],
        "A static member leaves for a while in a revocation, and nobody is ever given what it was giving up",
    );
    list.case(Mutant::TimersNotArmed, lost_session).violates(
        &["L6"],
        "A member crashes, another broker takes over without a timer for it, and it is a member for ever",
    );
    list.case(Mutant::FetchRelaxed, ("fetch-two-targets", Bounds { fetches: 1, commits: 0, ..Bounds::BASE }))
        .violates(&["S9"], "A fetch with an older epoch is answered as if it were the owner's");
    list.case(
        Mutant::LoadsZero,
        ("rollback", Bounds { fail_overs: 2, other: Some(Release::V4_2), commits: 0, ..narrow }),
    )
    .violates(
        &["S10"],
        "Assignment epochs that are missing from the records are loaded as 0, and more is accepted than before",
    );
    list.add(Smoke, "no-target", Bounds { commits: 1, ..still })
        .about(EXPOSES)
        .mutant("kafka-4.4", Mutant::CommitsUnowned)
        .violates(&["S3"], "A client commits a partition that is another's, and its epoch is the member epoch");
    list.case(Mutant::AckMissed, stuck)
        .violates(&["L2"], "A newer target breaks into a revocation, and the member is left in it for ever")
        .violates(&["S13"], "A newer target breaks into a revocation, and a heartbeat that reports nothing releases a partition")
        .violates(&["S2"], "A newer target breaks into a revocation, and a partition is released that nobody gave up")
        .violates(&["S6"], "A newer target breaks into a revocation, and a partition is the member's again at the same assignment epoch");
    list.case(Mutant::KeepUnsubscribed, shrink)
        .violates(&["L1"], "A member comes to rest with partitions of a topic that it does not subscribe to any more");
    list.case(Mutant::RejoinFenced, lost_session)
        .violates(&["L5"], "A member that the coordinator still knows joins again, and is fenced for ever");
    list.case(Mutant::EmptyGroupLags, restart)
        .violates(&["L1"], "The last member leaves, and the target stays behind the group's epoch");
    list.case(Mutant::MarkerWins, transaction)
        .violates(&["S12"], "A transaction's marker puts its offset over a plain commit that is later in the log");
    list.case(Mutant::AnswersEarly, fail_over)
        .violates(&["S10"], "A write is answered before it is replicated, and a fail-over loses what was acknowledged");
    list.case(Mutant::GrantsAtOnce, fetch)
        .violates(&["S1"], "A partition is granted while its owner still has it: it has two owners")
        .violates(&["S2"], "A partition is granted before its owner has given it up")
        .violates(&["S3"], "One of two owners commits, and nothing tells its commit from the other's")
        .violates(
            &["S9"],
            "The new owner reads the committed offset, and the previous owner's commit is still accepted",
        );
    list.case(Mutant::AbsentIsEmpty, fetch)
        .violates(&["S13"], "A heartbeat that does not report what is owned releases a partition")
        .violates(&["S2"], "A partition is another's to have, though its owner never reported that it gave it up");
    list.case(Mutant::RevokesAtOnce, fetch)
        .violates(&["S13"], "A partition that is asked back is released at once, though nothing was reported")
        .violates(&["S2"], "A partition that is asked back is another's to have, though its owner still uses it");
    list.case(Mutant::PendingIsFree, fetch)
        .violates(
            &["S1"],
            "A partition that its owner has been asked to give up is granted to another: it has two owners",
        )
        .violates(&["S2"], "A partition is granted while its owner has only been asked to give it up")
        .violates(
            &["S3"],
            "A commit of who has only been asked to give a partition up is accepted, though it has another owner",
        )
        .violates(
            &["S9"],
            "The new owner reads the committed offset while the previous one is still giving the partition up",
        );
    list.case(Mutant::KeepRenews, crash).violates(&["S6"], "A partition that is kept gets a new assignment epoch");
    list.case(Mutant::GrantKeepsOld, base)
        .violates(&["S6"], "A partition is given up and granted again, and its assignment epoch does not tell");
    list.case(Mutant::PendingRenews, fetch)
        .violates(&["S5"], "A partition that is asked back gets an assignment epoch above its member's epoch")
        .violates(&["S6"], "A partition that is asked back gets a new assignment epoch");
    list.case(Mutant::UnknownAccepted, session)
        .violates(&["S11"], "A commit of a member that was removed is accepted")
        .violates(
            &["S3"],
            "A commit of a member that was removed is accepted, though the partition is another's by now",
        );
    list.case(Mutant::NewerAccepted, restart)
        .violates(&["S3"], "A commit with an epoch above its member's is accepted, though the partition is another's");
    list.case(Mutant::EpochIgnored, session)
        .violates(&["S7"], "A commit from before a partition was granted anew is accepted, since its member owns it");
    list.case(Mutant::OwnershipIgnored, fetch)
        .violates(&["S3"], "A late commit for a partition that is another's by now is accepted")
        .violates(&["S3'"], "A late commit with an older epoch for a partition that is another's by now is accepted")
        .violates(
            &["S9"],
            "The new owner reads the committed offset, and a late commit of the previous one is still accepted",
        );
    list.case(Mutant::PendingRefused, session)
        .violates(&["S4"], "The owner's commit is refused for a partition that it is still giving up");
    list.case(Mutant::OffByOne, session)
        .violates(&["S4"], "The owner's commit is refused at the very epoch at which it was granted the partition");
    list.case(Mutant::PartialCommit, wide)
        .violates(&["S8"], "A commit is refused for one partition, and the one before it is stored all the same");
    list.case(Mutant::ReplacedAccepted, restart)
        .violates(&["S11"], "A commit under the old id of a static member is accepted after it started again")
        .violates(
            &["S3"],
            "A commit under the old id of a static member is accepted, though the partition is its successor's",
        );
    list.case(Mutant::RebalanceRestarts, stuck);
    list.case(Mutant::FetchIgnoresStaged, transaction).violates(
        &["S9"],
        "A new owner's fetch is answered while a transaction of the previous one is open on the offset",
    );
    list.case(Mutant::LoadForgets, fail_over)
        .violates(&["S10"], "A fail-over starts from below the high watermark, and loses what was acknowledged");
    list.case(Mutant::RefusalBumps, lost_session)
        .violates(&["S8"], "A heartbeat is refused, and the group epoch rises");
}
