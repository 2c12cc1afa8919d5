//! Lists what the `export` command writes test traces for (its goals): each expected property violation, and each
//! labelled branch that the model can reach.
//!
//! If several configurations show the same violation under the same variant, only the smallest has a goal. The goals
//! for mutants and labels are in `mutants` and `coverage`.

mod coverage;
mod mutants;

use fencepost_engine::harness::goal_list::GoalList;
use fencepost_engine::protocol::{Aim, Goal};

/// A violation: configuration, property, id, and the sources to cite.
type Violation = (&'static str, &'static str, &'static str, &'static [&'static str]);

/// The violations in released versions of Kafka.
const FINDINGS: &[Violation] = &[
    (
        "kafka-4.4/stale-abort-entry",
        "S2",
        "deleted-key-comes-back-after-partial-round",
        &["KIP-534", "Cleaner#buildOffsetMap"],
    ),
    (
        "kafka-4.4/stale-abort-entry",
        "S13",
        "superseded-value-stays-after-partial-round",
        &["KIP-534", "Cleaner#buildOffsetMap"],
    ),
    (
        "kafka-4.4/stale-abort-entry-protocol-1",
        "S2",
        "deleted-key-comes-back-after-partial-round-protocol-1",
        &["KIP-534", "Cleaner#buildOffsetMap"],
    ),
    (
        "kafka-4.4/early-stamp",
        "S3",
        "reader-misses-tombstone-above-the-mapped-part",
        &["KIP-534", "MemoryRecords#filterTo"],
    ),
    ("kafka-4.4/early-stamp", "S6", "tombstone-stamped-above-the-mapped-part", &["KIP-534", "MemoryRecords#filterTo"]),
    ("kafka-4.4/long-round", "S3'", "reader-misses-tombstone-after-long-round", &["KIP-534", "Cleaner#clean"]),
    (
        "kafka-4.4/idle",
        "L6",
        "nothing-goes-from-an-idle-log",
        &["KIP-534", "PR 10914", "LogCleanerManager#grabFilthiestCompactedLog"],
    ),
    (
        "kafka-4.4/emptied-marker",
        "S16'",
        "emptied-marker-forgets-the-epoch",
        &["KIP-534", "ProducerAppendInfo#appendEndTxnMarker"],
    ),
    ("kafka-4.4/client-horizon", "S3", "reader-misses-tombstone-with-a-clients-horizon", &["KIP-534", "LogValidator"]),
    ("kafka-4.4/client-horizon", "S7", "tombstone-with-a-clients-horizon-goes-at-once", &["KIP-534", "LogValidator"]),
    (
        "kafka-4.4/policy-and-truncation",
        "S13",
        "records-never-mapped-after-truncation-without-compaction",
        &["LogManager#truncateTo", "LogCleanerManager#maybeTruncateCheckpoint"],
    ),
    (
        "kafka-4.4/policy-and-truncation",
        "S12",
        "checkpoint-above-a-truncated-log",
        &["LogManager#truncateTo", "LogCleanerManager#maybeTruncateCheckpoint"],
    ),
    (
        "kafka-4.4/lost-end",
        "S13",
        "records-never-mapped-after-lost-end",
        &["LogLoader", "LogCleanerManager#cleanableOffsets"],
    ),
    ("kafka-4.4/lost-end", "S12", "checkpoint-above-a-lost-end", &["LogLoader", "LogCleanerManager#cleanableOffsets"]),
    ("kafka-4.4/away-follower", "S2", "deleted-key-comes-back-with-a-follower", &["KIP-534", "LogCleaner"]),
    (
        "kafka-4.4/away-follower-transactions",
        "S8",
        "data-outlive-their-marker-on-a-follower",
        &["KIP-534", "LogCleaner"],
    ),
    (
        "kafka-4.4/abort-inside-merged-protocol-1",
        "S13",
        "superseded-value-stays-after-aborted-round",
        &["KIP-534", "Cleaner#buildOffsetMap"],
    ),
    (
        "kafka-4.4/crash-inside-merged-protocol-1",
        "S13",
        "superseded-value-stays-after-crash",
        &["KIP-534", "Cleaner#buildOffsetMap"],
    ),
    (
        "kafka-4.4/reopened-transaction",
        "S1",
        "reopened-transaction-deletes-a-committed-record",
        &["UnifiedLog#rebuildProducerState", "ProducerStateManager#truncateAndReload"],
    ),
    (
        "kafka-4.4/follower-catches-up",
        "S10",
        "aborted-record-returned-after-a-catch-up",
        &["ProducerStateManager#lastStableOffset", "TransactionIndex#collectAbortedTxns"],
    ),
    (
        "kafka-4.4/open-transaction-after-a-gap",
        "S19",
        "consumer-stalls-below-an-open-transaction",
        &["KAFKA-20452", "Cleaner#cleanSegments"],
    ),
    (
        "kafka-4.4/abort-truncated-during-a-round",
        "S1",
        "aborted-record-supersedes-after-a-truncation-during-a-round",
        &["LogManager#truncateTo", "Cleaner#buildOffsetMap"],
    ),
    ("kafka-3.9/lagging-high-watermark", "S17", "end-of-the-log-is-lost", &["KAFKA-17076"]),
];

/// The violations of the rule before KIP-534 and of the designs that it rejected.
const DESIGNS: &[Violation] = &[
    ("segment-mtime/rounds-recur-merged", "L2", "kafka-8522-tombstone-never-goes", &["KAFKA-8522", "KIP-534"]),
    ("segment-mtime/markers-merged", "L4", "kafka-8522-marker-never-goes", &["KAFKA-8522", "KIP-534"]),
    ("segment-mtime/late-first-round-reader", "S3", "kafka-4545-reader-misses-tombstone", &["KAFKA-4545", "KIP-534"]),
    (
        "segment-mtime/late-first-round",
        "S7",
        "kafka-4545-tombstone-goes-with-the-first-round",
        &["KAFKA-4545", "KIP-534"],
    ),
    ("segment-mtime/markers", "S7", "kafka-4545-marker-goes-with-its-data", &["KAFKA-4545", "KIP-534"]),
    ("segment-mtime/markers", "L6", "file-age-idle-log", &["KAFKA-8522"]),
    ("segment-mtime/markers", "S16'", "file-age-emptied-marker-forgets-the-epoch", &["KIP-534"]),
    ("tombstones-only/markers", "S7", "tombstones-only-marker-goes-with-its-data", &["KAFKA-4545", "KIP-534"]),
    ("tombstones-only/markers-merged", "L4", "tombstones-only-marker-never-goes", &["KAFKA-8522", "KIP-534"]),
    ("checkpoint-pair/frequent-rounds", "L2", "checkpoint-pair-tombstone-never-goes", &["KIP-534"]),
    ("checkpoint-pair/markers", "S7", "checkpoint-pair-marker-goes-with-its-data", &["KIP-534"]),
    ("checkpoint-pair/markers-merged", "L4", "checkpoint-pair-marker-never-goes", &["KIP-534"]),
    ("checkpoint-list/altered-retention", "S7", "checkpoint-list-lower-retention-counts-at-once", &["KIP-534"]),
    ("checkpoint-list/another-replica", "L2", "checkpoint-list-another-replica-begins-anew", &["KIP-534"]),
    ("checkpoint-list/lost-checkpoint", "L2", "checkpoint-list-lost-file-begins-anew", &["KIP-534"]),
    ("record-header/altered-retention", "S7", "record-header-lower-retention-counts-at-once", &["KIP-534"]),
    ("record-header/markers-merged", "L4", "record-header-marker-never-goes", &["KIP-534"]),
];

/// The violations that remain after one or more of our fixes.
const REPAIRS: &[Violation] = &[
    ("repaired-n1/long-round", "S3'", "mapped-part-alone-is-stamped-and-a-round-is-long", &["KIP-534"]),
    ("repaired-n2/stale-abort-entry", "S6", "stale-entries-repaired-and-stamped-early", &["KIP-534"]),
    ("repaired-n5/emptied-marker", "S13", "epoch-repaired-and-value-stays", &["KIP-534"]),
    ("delete-horizon-repaired/another-replica", "L2", "another-replica-waits-for-a-follower", &["KIP-534"]),
];

/// The counterexamples that get no twin (a trace with the same inputs and the fixed variant's responses). The fixed
/// variant has the first two violations too, and its replicas' clocks differ in the third.
const SHARED: &[&str] = &[
    "nothing-goes-from-an-idle-log",
    "aborted-record-supersedes-after-a-truncation-during-a-round",
    "checkpoint-list-another-replica-begins-anew",
];

/// Returns the property violations and labelled branches for which `export` writes a compaction trace.
#[must_use]
pub fn goals() -> Vec<Goal> {
    let mut list = GoalList::new("compaction", super::TITLES);
    for (configuration, property, id, rests_on) in [FINDINGS, DESIGNS, REPAIRS].concat() {
        // If the fixed variant behaves the same, a second trace with its responses (a twin) would only repeat the
        // counterexample.
        let shared = SHARED.contains(&id) || configuration.starts_with("delete-horizon-repaired/");
        list.add(id, configuration, Aim::Violation(property), rests_on, (!shared).then_some("-repaired"));
    }
    mutants::goals(&mut list);
    for (configuration, labels) in coverage::COVERAGE {
        list.cover_rows(configuration, labels, &["KIP-534"]);
    }
    list.goals
}

pub use coverage::unreached;
