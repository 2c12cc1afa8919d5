//! What traces are exported for: each expected violation with its twin, and the rows of the tables of
//! `docs/replication.md` that the small configurations reach (`coverage`).
//!
//! A trace is called after its scenario, its rules or its slip, and what it shows.

mod coverage;

use crate::engine::protocol::{Aim, Goal};
use crate::protocols::goal_list::{Broken, GoalList};
use crate::protocols::replication::mutant;
use crate::protocols::replication::rules::ORACLE;
use crate::protocols::scenario::Scenarios;

/// The findings: id, title, configuration, property, and what they rest on.
const FINDINGS: &[(&str, &str, &str, &str, &[&str])] = &[
    (
        "acknowledged-record-lost-after-skipped-epoch",
        "A leader re-elected past an epoch that it never saw trusts what it remembers of a follower that has truncated since",
        "kafka-4.4/skipped-epoch",
        "P4b",
        &["KIP-320", "Partition#makeLeader", "Replica#resetReplicaState"],
    ),
    (
        "committed-record-truncated-to-high-watermark",
        "A follower truncates to its own high watermark, which trails the leader's, and leads next",
        "high-watermark/lost-message",
        "P1b",
        &["KIP-101", "KAFKA-1211"],
    ),
];

const BROKEN: &[Broken] = &[
    (
        "high-watermark/lost-message",
        "A follower truncates to its high watermark",
        &["P1c", "P1d", "P4b", "P4d", "P4e"],
        &["KIP-101"],
    ),
    (
        "kip-101/fast-fail-over",
        "The leader does not know the follower's epoch, and its answer is taken for that epoch's",
        &["P1c", "P2a", "P3", "P4b"],
        &["KIP-279", "KAFKA-6361"],
    ),
    (
        "kip-320-below-ibp-2.0/fast-fail-over",
        "The leader does not know the follower's epoch, and its answer does not say so",
        &["P1c", "P2a", "P2b", "P3"],
        &["KIP-279", "KAFKA-6361"],
    ),
    (
        "kip-279/fast-fail-over",
        "A fetch does not say which epoch it is meant for",
        &["P1c", "P3'", "P4b"],
        &["KIP-320"],
    ),
    (
        "kafka-4.4/skipped-epoch",
        "A leader re-elected past an epoch that it never saw keeps what it knew of the followers",
        &["P1c"],
        &["KIP-320", "Partition#makeLeader"],
    ),
    (
        "kafka-4.4/known-record",
        "A record that the leader knows from an answer drops the proposal that is unanswered",
        &["P1c", "P4b"],
        &["KIP-497", "Partition#makeLeader"],
    ),
    (
        "kip-320-below-ibp-2.0/old-broker-lost-message",
        "An older leader does not know the empty epoch that a newer follower asks for",
        &["P1b", "P1c", "P1d", "P4b", "P4d", "P4e"],
        &["KIP-101", "KAFKA-7415"],
    ),
    (
        "kip-320-below-ibp-2.0/old-broker-fast-fail-over",
        "An older leader does not know the epoch of a newer follower",
        &["P1c", "P2a", "P3", "P4b"],
        &["KIP-279"],
    ),
    (
        "kip-320-below-ibp-2.0/protocol-raised-at-a-fast-fail-over",
        "A follower whose inter-broker protocol is not raised yet asks for no epoch",
        &["P1c", "P2a", "P2b", "P3"],
        &["KIP-279"],
    ),
    (
        "kip-279/zombie-follower",
        "A follower that misses an epoch fetches from who led before and leads again",
        &["P3"],
        &["KIP-320", "KAFKA-6880"],
    ),
    (
        "kip-320-first-try/expected-epoch",
        "The epoch of the last record does not say which epoch the follower is in",
        &["P1c"],
        &["KIP-320"],
    ),
    (
        "high-watermark/power-failure-of-both",
        "Both lose power, one loses a record, and the other trusts its high watermark",
        &["P3", "P4b"],
        &["KIP-101"],
    ),
    (
        "kafka-4.0/late-diverging-answer",
        "A diverging answer comes late, when its leader leads again",
        &["P1c", "P3'", "P4b", "P4e"],
        &["KAFKA-18991"],
    ),
    (
        "future-replica-marked/disk-away",
        "A future replica whose disk was away goes by its length",
        &["P1c"],
        &["PR #4882", "ReplicaAlterLogDirsThread"],
    ),
    (
        "future-replica-asks-once/epoch-that-the-current-replica-lost",
        "A future replica asks once for the end of an epoch that the current replica has lost",
        &["P1c", "P2a", "P2b"],
        &["PR #4882", "ReplicaAlterLogDirsThread"],
    ),
    (
        "kip-320/lost-message-in-an-old-format",
        "The leader's message format has no epochs, and the answer is undefined",
        &["P1b", "P1c", "P1d", "P4e"],
        &["KIP-101", "KAFKA-7601"],
    ),
    (
        "proposal-kept/lost-message-in-an-old-format",
        "The leader's message format has no epochs",
        &["P1b", "P1c", "P4b", "P7b"],
        &["KIP-101", "KAFKA-7601"],
    ),
    (
        "kafka-4.4/skipped-epoch-then-failure",
        "A leader re-elected past an epoch that it never saw fails before the follower has fetched",
        &["P1d"],
        &["KIP-320", "Partition#makeLeader"],
    ),
];

/// Those that the oracle has as well: without a twin.
const UNREPAIRED: &[Broken] = &[
    (
        "proposal-kept/epoch-checkpoint-damaged",
        "A broker comes up with a damaged leader-epoch-checkpoint",
        &["P3'", "P4b", "P4e"],
        &["KAFKA-10432", "LeaderEpochCheckpointFile"],
    ),
    (
        "proposal-kept/middle-of-a-batch",
        "A follower without epochs comes back with a high watermark inside a batch",
        &["P3", "P4b"],
        &["PR #4882", "UnifiedLog#truncateTo"],
    ),
];

/// What a property forbids, in a title.
fn harm(property: &str) -> &'static str {
    match property {
        "P1a" => "two records are committed at one offset",
        "P1b" => "the next leader lacks a committed record",
        "P1c" => "an in-sync replica lacks a committed record",
        "P1d" => "the next leader lacks an acknowledged record",
        "P2a" | "P2b" => "two logs part for good",
        "P3" => "a follower whose log differs gets records",
        "P3'" => "a truncation cuts what both logs have",
        "P4a" => "a high watermark lies above its log's end",
        "P4b" => "an in-sync replica's log ends below the leader's high watermark",
        "P4d" => "the latest offset that clients are told falls",
        "P4e" => "a replica truncates below its own high watermark",
        "P7b" => "the search for where the logs part does not end",
        _ => panic!("property {property} has no title"),
    }
}

pub(crate) fn goals() -> Vec<Goal> {
    let mut list = GoalList::new("replication");
    for (id, title, configuration, property, rests_on) in FINDINGS {
        list.add(id, title, configuration, Aim::Violation(property), rests_on, Some("-twin"));
    }
    list.scenario_violations(BROKEN, UNREPAIRED, &Scenarios::of(ORACLE, &[mutant::scenarios]).violations(), harm);
    list.cover_scenarios(coverage::ROWS, "docs/replication.md");
    list.goals
}
