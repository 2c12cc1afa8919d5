//! Lists what the `export` command writes replication traces for: each expected violation, the same inputs with the
//! fixed variant's responses (its twin), and the labelled branches that small configurations reach.
//!
//! A trace's id names its scenario, its variant or mutant, and the violation or label that it shows.

mod coverage;

use crate::harness::configurations::{FIXED, mutants};
use fencepost_engine::harness::goal_list::{Broken, GoalList};
use fencepost_engine::harness::scenario::Scenarios;
use fencepost_engine::protocol::{Aim, Goal};

/// The bugs that this project found, as (trace id, configuration, violated property, sources to cite).
const FINDINGS: &[(&str, &str, &str, &[&str])] = &[
    (
        "acknowledged-record-lost-after-skipped-epoch",
        "kafka-4.4/skipped-epoch",
        "P4b",
        &["KIP-320", "Partition#makeLeader", "Replica#resetReplicaState"],
    ),
    ("committed-record-truncated-to-high-watermark", "high-watermark/lost-message", "P1b", &["KIP-101", "KAFKA-1211"]),
];

const BROKEN: &[Broken] = &[
    ("high-watermark/lost-message", &["P1c", "P1d", "P4b", "P4d", "P4e"], &["KIP-101"]),
    ("kip-101/fast-fail-over", &["P1c", "P2a", "P3", "P4b"], &["KIP-279", "KAFKA-6361"]),
    ("kip-320-below-ibp-2.0/fast-fail-over", &["P1c", "P2a", "P2b", "P3"], &["KIP-279", "KAFKA-6361"]),
    ("kip-279/fast-fail-over", &["P1c", "P3'", "P4b"], &["KIP-320"]),
    ("kafka-4.4/skipped-epoch", &["P1c"], &["KIP-320", "Partition#makeLeader"]),
    ("kafka-4.4/known-record", &["P1c", "P4b"], &["KIP-497", "Partition#makeLeader"]),
    (
        "kip-320-below-ibp-2.0/old-broker-lost-message",
        &["P1b", "P1c", "P1d", "P4b", "P4d", "P4e"],
        &["KIP-101", "KAFKA-7415"],
    ),
    ("kip-320-below-ibp-2.0/old-broker-fast-fail-over", &["P1c", "P2a", "P3", "P4b"], &["KIP-279"]),
    ("kip-320-below-ibp-2.0/protocol-raised-at-a-fast-fail-over", &["P1c", "P2a", "P2b", "P3"], &["KIP-279"]),
    ("kip-279/zombie-follower", &["P3"], &["KIP-320", "KAFKA-6880"]),
    ("kip-320-first-try/expected-epoch", &["P1c"], &["KIP-320"]),
    ("high-watermark/power-failure-of-both", &["P3", "P4b"], &["KIP-101"]),
    ("kafka-4.0/late-diverging-answer", &["P1c", "P3'", "P4b", "P4e"], &["KAFKA-18991"]),
    ("future-replica-marked/disk-away", &["P1c"], &["PR #4882", "ReplicaAlterLogDirsThread"]),
    (
        "future-replica-asks-once/epoch-that-the-current-replica-lost",
        &["P1c", "P2a", "P2b"],
        &["PR #4882", "ReplicaAlterLogDirsThread"],
    ),
    ("kip-320/lost-message-in-an-old-format", &["P1b", "P1c", "P1d", "P4e"], &["KIP-101", "KAFKA-7601"]),
    ("proposal-kept/lost-message-in-an-old-format", &["P1b", "P1c", "P4b", "P7b"], &["KIP-101", "KAFKA-7601"]),
    ("kafka-4.4/skipped-epoch-then-failure", &["P1d"], &["KIP-320", "Partition#makeLeader"]),
    ("kafka-4.4/move-in-an-empty-epoch", &["P7b"], &["KAFKA-15608", "Partition#maybeReplaceCurrentWithFutureReplica"]),
    ("kafka-4.4/stale-future-replica", &["P1d"], &["KIP-595", "ReplicaFetcherThread#truncate"]),
];

/// Violations that the fixed variant also has, so they get no second trace with the correct responses (twin).
const UNREPAIRED: &[Broken] = &[
    ("proposal-kept/epoch-checkpoint-damaged", &["P3'", "P4b", "P4e"], &["KAFKA-10432", "LeaderEpochCheckpointFile"]),
    ("proposal-kept/middle-of-a-batch", &["P3", "P4b"], &["PR #4882", "UnifiedLog#truncateTo"]),
];

pub(crate) fn goals() -> Vec<Goal> {
    let mut list = GoalList::new("replication", super::TITLES);
    for (id, configuration, property, rests_on) in FINDINGS {
        list.add(id, configuration, Aim::Violation(property), rests_on, Some("-twin"));
    }
    list.scenario_violations(BROKEN, UNREPAIRED, &Scenarios::of(FIXED, &[mutants::scenarios]).violations());
    list.cover_scenarios(coverage::ROWS, |section| match section.split('.').next() {
        Some("1" | "2") => "docs/protocols/replication.md",
        _ => "docs/protocols/replication-leader.md",
    });
    let sources: &[&str] = &["KIP-497", "KIP-841", "NodeToControllerRequestThread#handleResponse"];
    // The rule that fixes it is in no variant, so there is no twin.
    list.add("finding-resent-proposal", "kafka-4.4/resent-proposal", Aim::Violation("P1d"), sources, None);
    list.goals
}
