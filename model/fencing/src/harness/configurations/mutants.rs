//! The bounds that expose each mutant.

use crate::bounds::{Bounds, ONE_PARTITION, ONE_TARGET, SMALL};
use crate::mutant::Mutant;
use fencepost_engine::harness::scenario::{EXPOSES, Scenarios};
use fencepost_engine::parts::partitions::Topics;
use fencepost_engine::protocol::Tier::{Full, Smoke};
use fencepost_terms::variants::Release;

/// Every mutant that a property detects, in the order of the report.
#[allow(clippy::too_many_lines, reason = "it is a table")]
pub(in crate::harness) fn scenarios(list: &mut Scenarios<Mutant, Bounds>) {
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
    list.case(Mutant::RemovalSilent, ("crash", Bounds { crashes: 1, sessions: 1, ..still })).violates(&["S16"]);
    list.case(
        Mutant::StaticLeaveKeepsPending,
        ("static-leave", Bounds { statics: 1, leaves: 1, commits: 0, ..narrow }),
    )
    .violates(&["L2"]);
    list.case(Mutant::TimersNotArmed, lost_session).violates(&["L6"]);
    list.case(Mutant::FetchRelaxed, ("fetch-two-targets", Bounds { fetches: 1, commits: 0, ..Bounds::BASE }))
        .violates(&["S22"]);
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
