//! The rows of the matrix beside the eight of section 8: larger bounds, one dimension at a time, and every slip.
//!
//! Each larger bound is exhausted under the oracle, which has to hold there, and under the shipped rule where that is
//! about the dimension.

use fencepost_fixtures::variants::Release;

use super::List;
use crate::engine::protocol::Tier::{Full, Smoke};
use crate::protocols::fencing::bounds::{Bounds, ONE_PARTITION, ONE_TARGET, SMALL};
use crate::protocols::fencing::export::ORACLE;
use crate::protocols::fencing::mutant::{self, Mutant};
use crate::protocols::fencing::partitions::Topics;

/// Larger bounds, one dimension at a time.
pub(super) fn larger(list: &mut List) {
    for variant in ["kafka-4.4", ORACLE] {
        let mut add = |name, reason, bounds| list.add(Smoke, variant, Mutant::None, name, reason, bounds);
        add(
            "one-lost-answer",
            "one heartbeat times out, and the client sends a full request next",
            Bounds { give_ups: 1, ..SMALL },
        );
        add(
            "leave-and-return",
            "a member leaves and rejoins with the same id",
            Bounds { leaves: 1, returns: 1, ..SMALL },
        );
        add("session-timer", "a live member's session times out", Bounds { sessions: 1, ..SMALL });
        add(
            "rebalance-timer",
            "a member is removed because it does not revoke its partitions in time",
            Bounds { rebalances: 1, stuck: true, ..SMALL },
        );
        add(
            "crash",
            "a member crashes, and its session timeout removes it",
            Bounds { crashes: 1, sessions: 1, ..SMALL },
        );
        add("join-from-outside", "one member starts outside the group", Bounds { outside: 1, ..ONE_TARGET });
        add(
            "smaller-subscription",
            "a subscription shrinks while the assignment interval delays the new target",
            Bounds { topics: Topics { t: 1, u: 1 }, targets: 1, subscriptions: 1, interval: true, ..Bounds::BASE },
        );
        add(
            "fetch",
            "the new owner reads the committed offset",
            Bounds { fetches: 1, targets: 1, topics: ONE_PARTITION, ..Bounds::BASE },
        );
        add(
            "transaction",
            "a producer commits offsets in a transaction",
            Bounds { transactions: 1, commits: 1, targets: 1, topics: ONE_PARTITION, ..Bounds::BASE },
        );
        add(
            "static-restart",
            "a static member leaves temporarily and rejoins with a new member id",
            Bounds { statics: 1, restarts: 1, leaves: 1, ..SMALL },
        );
        add(
            "fail-over",
            "the coordinator fails over and loses the records above the high watermark",
            Bounds { fail_overs: 1, topics: ONE_PARTITION, targets: 1, ..Bounds::BASE },
        );
    }
    spent(list);
    faults(list);
    members(list);
    releases(list);
    clients(list);
}

/// The budget of the base, raised one number at a time.
fn spent(list: &mut List) {
    let base = Bounds::BASE;
    for variant in [ORACLE, "kafka-4.4"] {
        let mut add = |tier, name, reason, bounds| list.add(tier, variant, Mutant::None, name, reason, bounds);
        add(
            Full,
            "two-commits",
            "a commit overtakes an earlier commit that has an older epoch",
            Bounds { commits: 2, ..base },
        );
        add(
            Full,
            "three-partitions",
            "a member keeps one partition while two move",
            Bounds { topics: Topics { t: 3, u: 0 }, ..base },
        );
        add(
            Smoke,
            "three-members-one-target",
            "two members can wait for the same partition",
            Bounds { members: 3, targets: 1, ..base },
        );
        add(
            Smoke,
            "three-targets-one-partition",
            "a partition is assigned back to its previous owner",
            Bounds { targets: 3, topics: ONE_PARTITION, ..base },
        );
        add(
            Smoke,
            "grip",
            "tracks how long the client has owned each partition",
            Bounds { grip: true, targets: 1, ..base },
        );
        add(
            Full,
            "transaction-two-targets",
            "a transactional commit arrives two target changes late",
            Bounds { commits: 0, transactions: 1, ..base },
        );
    }
    let mut add = |name, reason, bounds| list.add(Full, ORACLE, Mutant::None, name, reason, bounds);
    add(
        "three-commits",
        "the largest configuration: three delayed commits per consumer",
        Bounds { commits: 3, ..base },
    );
    add("three-targets", "three revocations in a row", Bounds { targets: 3, ..base });
    add(
        "three-members-without-commits",
        "three members rebalance without commits",
        Bounds { members: 3, commits: 0, ..base },
    );
    add("fail-over-two-targets", "the coordinator fails over during a revocation", Bounds { fail_overs: 1, ..base });
}

/// Faults in pairs: a lost answer with a timer, timers with commits.
fn faults(list: &mut List) {
    let narrow = Bounds { topics: ONE_PARTITION, ..SMALL };
    let mut add = |tier, name, reason, bounds| list.add(tier, ORACLE, Mutant::None, name, reason, bounds);
    add(
        Smoke,
        "one-lost-answer-and-rebalance-timer",
        "a delayed heartbeat makes a member miss its revocation, and the rebalance timeout removes the member",
        Bounds { give_ups: 1, rebalances: 1, ..narrow },
    );
    add(
        Full,
        "one-lost-answer-two-targets",
        "a delayed heartbeat reports partitions that the member no longer owns",
        Bounds { give_ups: 1, targets: 2, ..narrow },
    );
    add(Full, "two-lost-answers", "two heartbeats time out per client", Bounds { give_ups: 2, ..narrow });
    add(
        Smoke,
        "rebalance-timer-two-targets",
        "the rebalance timeout expires for a slow member",
        Bounds { rebalances: 1, targets: 2, ..SMALL },
    );
    add(
        Smoke,
        "session-timer-and-commit",
        "a commit arrives after its member was removed",
        Bounds { sessions: 1, commits: 1, ..narrow },
    );
    add(
        Full,
        "leave-and-return-and-commit",
        "a commit arrives after its member left and rejoined",
        Bounds { leaves: 1, returns: 1, commits: 1, ..narrow },
    );
    add(
        Smoke,
        "session-timer-and-fetch",
        "an offset fetch arrives after its member was removed or got a new epoch",
        Bounds { sessions: 1, fetches: 1, ..narrow },
    );
}

/// What members do of their own accord: static ones that restart, subscriptions that change, a group that is full.
fn members(list: &mut List) {
    let narrow = Bounds { topics: ONE_PARTITION, ..SMALL };
    let mut add = |tier, name, reason, bounds| list.add(tier, ORACLE, Mutant::None, name, reason, bounds);
    add(
        Smoke,
        "full-group",
        "a full group rejects a third member; the error is fatal for the client, so L5 fails",
        Bounds { members: 3, outside: 1, max_size: 2, ..narrow },
    );
    add(
        Full,
        "two-static-members",
        "two static members restart with new member ids, and sessions time out",
        Bounds { statics: 3, leaves: 1, restarts: 1, sessions: 1, ..narrow },
    );
    add(
        Smoke,
        "static-leave-and-lost-answer",
        "a delayed heartbeat arrives after a static member left temporarily",
        Bounds { statics: 1, leaves: 1, give_ups: 1, targets: 0, ..narrow },
    );
    add(
        Smoke,
        "static-leave-and-rebalance-timer",
        "the rebalance timeout expires for a member that left temporarily",
        Bounds { statics: 1, leaves: 1, rebalances: 1, ..narrow },
    );
    add(
        Full,
        "smaller-subscription-and-lost-answer",
        "a subscription shrinks while an older heartbeat is in flight",
        Bounds { topics: Topics { t: 1, u: 1 }, subscriptions: 1, give_ups: 1, ..SMALL },
    );
    add(
        Smoke,
        "alone-with-smaller-subscription",
        "a single member unsubscribes before it applies its assignment; a delayed join restores the partition at the same target epoch (S6 fails)",
        Bounds {
            members: 1,
            outside: 1,
            topics: Topics { t: 1, u: 1 },
            targets: 0,
            subscriptions: 1,
            give_ups: 1,
            interval: true,
            assign_step: true,
            ..SMALL
        },
    );
    add(
        Smoke,
        "two-subscriptions-and-interval",
        "a subscription changes back during the assignment interval, so a revoked partition returns at the same epoch (S6 fails)",
        Bounds { topics: Topics { t: 1, u: 1 }, subscriptions: 2, interval: true, targets: 0, commits: 1, ..SMALL },
    );
    add(
        Smoke,
        "static-restart-and-lost-answer",
        "a delayed heartbeat carries a static member's previous member id",
        Bounds { statics: 1, leaves: 1, restarts: 1, give_ups: 1, targets: 0, ..narrow },
    );
    add(
        Smoke,
        "two-subscriptions",
        "a subscription changes back",
        Bounds { topics: Topics { t: 1, u: 1 }, subscriptions: 2, ..SMALL },
    );
}

/// Other releases: one that takes over, and what older ones do alone.
fn releases(list: &mut List) {
    let upgrade = Bounds { other: Some(Release::V4_2), fail_overs: 2, targets: 1, ..Bounds::BASE };
    let reason =
        "the coordinator fails over to Kafka 4.2 and back; 4.2 writes no assignment epochs and uses the strict check";
    list.add(Smoke, ORACLE, Mutant::None, "rollback", reason, Bounds { topics: ONE_PARTITION, ..upgrade });
    list.add(Smoke, "kafka-4.4", Mutant::None, "rollback", reason, upgrade);
    list.add_variants(
        Smoke,
        &["kafka-4.3"],
        "transaction",
        "before KIP-1319, a stale transactional commit gets ILLEGAL_GENERATION",
        Bounds { transactions: 1, commits: 0, topics: ONE_PARTITION, ..ONE_TARGET },
    );
    list.add_variants(
        Smoke,
        &["kafka-4.3"],
        "smaller-subscription",
        "a subscription shrinks while the assignment interval delays the new target (H2)",
        Bounds { topics: Topics { t: 1, u: 1 }, subscriptions: 1, interval: true, ..ONE_TARGET },
    );
    list.add_variants(
        Smoke,
        &["kafka-4.0"],
        "session-timer-and-lost-answer",
        "KAFKA-19233: a removed client cannot rejoin if its join response is lost",
        Bounds { sessions: 1, give_ups: 1, targets: 0, topics: ONE_PARTITION, ..SMALL },
    );
}

/// The client rules that KIP-1251 rejected (5): with no answer lost, and with one lost.
fn clients(list: &mut List) {
    let base = Bounds { answers: true, ..ONE_TARGET };
    for variant in ["client-exclusion", "client-listener"] {
        let mut add = |name, reason, bounds| list.add(Smoke, variant, Mutant::None, name, reason, bounds);
        add("no-answer-lost", "checks the client rule when every response arrives", base);
        add("one-commit-answer-lost", "one commit times out", Bounds { commit_give_ups: 1, ..base });
        add("one-lost-answer", "one heartbeat times out", Bounds { give_ups: 1, topics: ONE_PARTITION, ..base });
    }
    list.add_variants(
        Smoke,
        &["client-exclusion"],
        "one-lost-answer-two-partitions",
        "a timed-out heartbeat raises the member epoch while a commit is in flight",
        Bounds { give_ups: 1, ..base },
    );
}

pub(super) fn mutants(list: &mut List) {
    list.add_cases(ORACLE, "the smallest bounds that expose the mutant", mutant::cases());
}
