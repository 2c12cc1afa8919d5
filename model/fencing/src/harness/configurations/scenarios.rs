//! The fencing scenarios: the base, and larger bounds in one dimension at a time.
//!
//! Each larger scenario is searched exhaustively under the fixed variant. It also runs under a Kafka release if that
//! dimension matters for the release's rules.

use fencepost_terms::variants::Release;

use super::FIXED;
use super::List;
use crate::bounds::{Bounds, ONE_PARTITION, ONE_TARGET, SMALL};
use fencepost_engine::parts::partitions::Topics;
use fencepost_engine::protocol::Tier::{Full, Smoke};

const EIGHT: [&str; 8] = [
    "no-fencing",
    "kafka-4.0",
    "kafka-4.2",
    "revocation-epoch-bumped",
    "revocation-epoch-kept",
    "assignment-epoch-bumped",
    "kafka-4.3",
    "assignment-epoch-owned",
];

pub(super) fn base(list: &mut List) {
    list.add(Smoke, "two-members-two-targets", Bounds::BASE)
        .about(
            "compares the commit checks with two members, two partitions, two target changes and one commit per member",
        )
        .under(&EIGHT);
}

/// Adds the scenarios that extend the base bounds in one dimension each.
pub(super) fn larger(list: &mut List) {
    for variant in ["kafka-4.4", FIXED] {
        list.add(Smoke, "one-lost-answer", Bounds { give_ups: 1, ..SMALL })
            .about("one heartbeat times out, and the client sends a full request next")
            .under(&[variant]);
        list.add(Smoke, "leave-and-return", Bounds { leaves: 1, returns: 1, ..SMALL })
            .about("a member leaves and rejoins with the same id")
            .under(&[variant]);
        list.add(Smoke, "session-timer", Bounds { sessions: 1, ..SMALL })
            .about("a live member's session times out")
            .under(&[variant]);
        list.add(Smoke, "rebalance-timer", Bounds { rebalances: 1, stuck: true, ..SMALL })
            .about("a member is removed because it does not revoke its partitions in time")
            .under(&[variant]);
        list.add(Smoke, "crash", Bounds { crashes: 1, sessions: 1, ..SMALL })
            .about("a member crashes, and its session timeout removes it")
            .under(&[variant]);
        list.add(Smoke, "join-from-outside", Bounds { outside: 1, ..ONE_TARGET })
            .about("one member starts outside the group")
            .under(&[variant]);
        let bounds =
            Bounds { topics: Topics { t: 1, u: 1 }, targets: 1, subscriptions: 1, interval: true, ..Bounds::BASE };
        list.add(Smoke, "smaller-subscription", bounds)
            .about("a subscription shrinks while the assignment interval delays the new target")
            .under(&[variant]);
        list.add(Smoke, "fetch", Bounds { fetches: 1, targets: 1, topics: ONE_PARTITION, ..Bounds::BASE })
            .about("the new owner reads the committed offset")
            .under(&[variant]);
        let bounds = Bounds { transactions: 1, commits: 1, targets: 1, topics: ONE_PARTITION, ..Bounds::BASE };
        list.add(Smoke, "transaction", bounds).about("a producer commits offsets in a transaction").under(&[variant]);
        list.add(Smoke, "static-restart", Bounds { statics: 1, restarts: 1, leaves: 1, ..SMALL })
            .about("a static member leaves temporarily and rejoins with a new member id")
            .under(&[variant]);
        list.add(
            Smoke,
            "fail-over",
            Bounds { fail_overs: 1, surviving_writes: true, topics: ONE_PARTITION, ..ONE_TARGET },
        )
        .about("the coordinator fails over, with or without the records above the high watermark")
        .under(&[variant]);
    }
    spent(list);
    faults(list);
    members(list);
    releases(list);
    clients(list);
}

/// Adds scenarios with more commits, partitions, members or target changes than the base.
fn spent(list: &mut List) {
    let base = Bounds::BASE;
    for variant in [FIXED, "kafka-4.4"] {
        list.add(Full, "two-commits", Bounds { commits: 2, ..base })
            .about("a commit overtakes an earlier commit that has an older epoch")
            .under(&[variant]);
        list.add(Full, "three-partitions", Bounds { topics: Topics { t: 3, u: 0 }, ..base })
            .about("a member keeps one partition while two move")
            .under(&[variant]);
        list.add(Smoke, "three-members-one-target", Bounds { members: 3, targets: 1, ..base })
            .about("two members can wait for the same partition")
            .under(&[variant]);
        list.add(Smoke, "three-targets-one-partition", Bounds { targets: 3, topics: ONE_PARTITION, ..base })
            .about("a partition is assigned back to its previous owner")
            .under(&[variant]);
        list.add(Smoke, "grip", Bounds { grip: true, targets: 1, ..base })
            .about("tracks how long the client has owned each partition")
            .under(&[variant]);
        list.add(Full, "transaction-two-targets", Bounds { commits: 0, transactions: 1, ..base })
            .about("a transactional commit arrives two target changes late")
            .under(&[variant]);
    }
    list.add(Full, "grip", Bounds { grip: true, targets: 1, ..base })
        .about("before KIP-1251, a commit is rejected although the client never gave up the partition")
        .under(&["kafka-4.2"]);
    list.add(Full, "three-commits", Bounds { commits: 3, ..base })
        .about("the largest configuration: three delayed commits per consumer")
        .under(&[FIXED]);
    list.add(Full, "three-targets", Bounds { targets: 3, ..base }).about("three revocations in a row").under(&[FIXED]);
    list.add(Full, "three-members-without-commits", Bounds { members: 3, commits: 0, ..base })
        .about("three members rebalance without commits")
        .under(&[FIXED]);
    list.add(Full, "fail-over-two-targets", Bounds { fail_overs: 1, ..base })
        .about("the coordinator fails over during a revocation")
        .under(&[FIXED]);
}

/// Adds scenarios that combine faults, such as a lost response and a timeout, or a timeout and a commit.
fn faults(list: &mut List) {
    let narrow = Bounds { topics: ONE_PARTITION, ..SMALL };
    list.add(Smoke, "one-lost-answer-and-rebalance-timer", Bounds { give_ups: 1, rebalances: 1, ..narrow })
        .about("a delayed heartbeat makes a member miss its revocation, and the rebalance timeout removes the member")
        .under(&[FIXED]);
    list.add(Full, "one-lost-answer-two-targets", Bounds { give_ups: 1, targets: 2, ..narrow })
        .about("a delayed heartbeat reports partitions that the member no longer owns")
        .under(&[FIXED]);
    list.add(Full, "two-lost-answers", Bounds { give_ups: 2, ..narrow })
        .about("two heartbeats time out per client")
        .under(&[FIXED]);
    let bounds = Bounds { outside: 2, stuck: true, assign_step: true, give_ups: 1, ..narrow };
    list.add(Full, "stuck-after-a-lost-answer", bounds)
        .about("an outdated heartbeat releases a partition that the client then takes and keeps, so its commits fail")
        .under(&[FIXED]);
    list.add(Smoke, "rebalance-timer-two-targets", Bounds { rebalances: 1, targets: 2, ..SMALL })
        .about("the rebalance timeout expires for a slow member")
        .under(&[FIXED]);
    list.add(Smoke, "session-timer-and-commit", Bounds { sessions: 1, commits: 1, ..narrow })
        .about("a commit arrives after its member was removed")
        .under(&[FIXED]);
    list.add(Full, "leave-and-return-and-commit", Bounds { leaves: 1, returns: 1, commits: 1, ..narrow })
        .about("a commit arrives after its member left and rejoined")
        .under(&[FIXED]);
    list.add(Smoke, "session-timer-and-fetch", Bounds { sessions: 1, fetches: 1, ..narrow })
        .about("an offset fetch arrives after its member was removed or got a new epoch")
        .under(&[FIXED]);
}

/// Adds scenarios for static members, subscription changes and a full group.
fn members(list: &mut List) {
    let narrow = Bounds { topics: ONE_PARTITION, ..SMALL };
    list.add(Smoke, "full-group", Bounds { members: 3, outside: 1, max_size: 2, ..narrow })
        .about("a full group rejects a third member with a fatal error, so fenced-client-rejoins (L5) fails")
        .under(&[FIXED]);
    list.add(Full, "two-static-members", Bounds { statics: 3, leaves: 1, restarts: 1, sessions: 1, ..narrow })
        .about("two static members restart with new member ids, and sessions time out")
        .under(&[FIXED]);
    list.add(
        Smoke,
        "static-leave-and-lost-answer",
        Bounds { statics: 1, leaves: 1, give_ups: 1, targets: 0, ..narrow },
    )
    .about("a delayed heartbeat arrives after a static member left temporarily")
    .under(&[FIXED]);
    list.add(Smoke, "static-leave-and-rebalance-timer", Bounds { statics: 1, leaves: 1, rebalances: 1, ..narrow })
        .about("the rebalance timeout expires for a member that left temporarily")
        .under(&[FIXED]);
    let bounds = Bounds { topics: Topics { t: 1, u: 1 }, subscriptions: 1, give_ups: 1, ..SMALL };
    list.add(Full, "smaller-subscription-and-lost-answer", bounds)
        .about("a subscription shrinks while an older heartbeat is in flight")
        .under(&[FIXED]);
    let bounds = Bounds {
        members: 1,
        outside: 1,
        topics: Topics { t: 1, u: 1 },
        targets: 0,
        subscriptions: 1,
        give_ups: 1,
        interval: true,
        assign_step: true,
        ..SMALL
    };
    list.add(Smoke, "alone-with-smaller-subscription", bounds)
        .about("a single member unsubscribes before it applies its assignment; a delayed join restores the partition at the same target epoch, so group-epochs-monotonic (S6) fails")
        .under(&[FIXED]);
    let bounds =
        Bounds { topics: Topics { t: 1, u: 1 }, subscriptions: 2, interval: true, targets: 0, commits: 1, ..SMALL };
    list.add(Smoke, "two-subscriptions-and-interval", bounds)
        .about("a subscription changes back during the assignment interval, and a revoked partition returns at the same epoch, so group-epochs-monotonic (S6) fails")
        .under(&[FIXED]);
    let bounds = Bounds { statics: 1, leaves: 1, restarts: 1, give_ups: 1, targets: 0, ..narrow };
    list.add(Smoke, "static-restart-and-lost-answer", bounds)
        .about("a delayed heartbeat carries a static member's previous member id")
        .under(&[FIXED]);
    list.add(Smoke, "two-subscriptions", Bounds { topics: Topics { t: 1, u: 1 }, subscriptions: 2, ..SMALL })
        .about("a member changes its subscription twice")
        .under(&[FIXED]);
    let alone = Bounds { members: 1, topics: Topics { t: 1, u: 1 }, targets: 0, commits: 0, ..Bounds::BASE };
    list.add(Full, "late-subscription", Bounds { subscriptions: 2, give_ups: 1, rebalances: 1, ..alone })
        .about("a late heartbeat restores an old subscription while the member is revoking a partition")
        .under(&["kafka-4.4"]);
    list.add(Full, "static-return", Bounds { statics: 1, leaves: 1, returns: 1, targets: 2, commits: 1, ..narrow })
        .about("a static member loses and regains a partition, and then leaves and returns with the same id")
        .under(&["kafka-4.4"]);
}

/// Adds scenarios for a fail-over to an older release, and for behaviour that only older releases have.
fn releases(list: &mut List) {
    let upgrade = Bounds { other: Some(Release::V4_2), fail_overs: 2, targets: 1, ..Bounds::BASE };
    let reason =
        "the coordinator fails over to Kafka 4.2 and back; 4.2 writes no assignment epochs and uses the strict check";
    list.add(Smoke, "rollback", Bounds { topics: ONE_PARTITION, ..upgrade }).about(reason).under(&[FIXED]);
    list.add(Smoke, "rollback", upgrade).about(reason).under(&["kafka-4.4"]);
    list.add(Smoke, "transaction", Bounds { transactions: 1, commits: 0, topics: ONE_PARTITION, ..ONE_TARGET })
        .about("before KIP-1319, a stale transactional commit gets ILLEGAL_GENERATION")
        .under(&["kafka-4.3"]);
    let bounds = Bounds { topics: Topics { t: 1, u: 1 }, subscriptions: 1, interval: true, ..ONE_TARGET };
    list.add(Smoke, "smaller-subscription", bounds)
        .about("a subscription shrinks while the assignment interval delays the new target (H2)")
        .under(&["kafka-4.3"]);
    let bounds = Bounds { sessions: 1, give_ups: 1, targets: 0, topics: ONE_PARTITION, ..SMALL };
    list.add(Smoke, "session-timer-and-lost-answer", bounds)
        .about("a removed client cannot rejoin if its join response is lost (KAFKA-19233)")
        .under(&["kafka-4.0"]);
}

/// Adds scenarios for the client rules that KIP-1251 rejected (`docs/protocols/fencing.md` 5), with and without a lost
/// response.
fn clients(list: &mut List) {
    let base = Bounds { answers: true, ..ONE_TARGET };
    for variant in ["client-exclusion", "client-listener"] {
        list.add(Smoke, "no-answer-lost", base)
            .about("checks the client rule when every response arrives")
            .under(&[variant]);
        list.add(Smoke, "one-commit-answer-lost", Bounds { commit_give_ups: 1, ..base })
            .about("one commit times out")
            .under(&[variant]);
        list.add(Smoke, "one-lost-answer", Bounds { give_ups: 1, topics: ONE_PARTITION, ..base })
            .about("one heartbeat times out")
            .under(&[variant]);
    }
    list.add(Smoke, "one-lost-answer-two-partitions", Bounds { give_ups: 1, ..base })
        .about("a timed-out heartbeat raises the member epoch while a commit is in flight")
        .under(&["client-exclusion"]);
}
