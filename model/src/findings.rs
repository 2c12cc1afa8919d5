//! The bugs in released Kafka for which the model has a counterexample. `docs/findings` describes them.

/// A bug in released Kafka.
#[derive(Debug)]
#[non_exhaustive]
pub struct Finding {
    /// The name of its page, such as `lost-ack`.
    pub name: &'static str,
    /// The bug's short id in the protocol pages under `docs/`, if it has one.
    pub alias: Option<&'static str>,
    /// The bug in one line.
    pub title: &'static str,
    /// The consequence for users.
    pub impact: &'static str,
    /// The configuration that shows it best.
    pub configuration: &'static str,
    /// A smaller configuration that reaches the bug, but stops before its worst harm.
    smaller_configuration: Option<&'static str>,
    /// The ids of the properties that the bug violates in `configuration`. The first describes the harm to users.
    pub properties: &'static [&'static str],
    /// The shortest path to a violation of the first property.
    pub path: &'static str,
}

impl Finding {
    /// Looks a finding up by its name or short id, in any letter case.
    #[must_use]
    pub fn named(name: &str) -> Option<&'static Self> {
        FINDINGS.iter().find(|finding| {
            finding.alias.into_iter().chain([finding.name]).any(|known| known.eq_ignore_ascii_case(name))
        })
    }

    pub(crate) fn shows_in(&self, configuration: &str) -> bool {
        self.configuration == configuration || self.smaller_configuration == Some(configuration)
    }

    /// Its page, relative to the repository's root.
    #[must_use]
    pub fn page(&self) -> String {
        format!("docs/findings/{}.md", self.name)
    }
}

/// The findings, most harmful first.
pub static FINDINGS: &[Finding] = &[
    Finding {
        name: "lost-ack",
        alias: Some("S14"),
        title: "Records acknowledged with acks=all are lost after clean elections",
        impact: "Data loss",
        configuration: "replication/kafka-4.4/skipped-epoch-then-failure",
        smaller_configuration: Some("replication/kafka-4.4/skipped-epoch"),
        properties: &["P1d", "P1b", "P1c", "P4b", "P4d", "P4e"],
        path: "0/1/1/0/0/0/1/0/1/0/0/2/3/4/6",
    },
    Finding {
        name: "proposal-dropped",
        alias: None,
        title: "A leader forgets a pending ISR expansion",
        impact: "Data loss",
        configuration: "replication/kafka-4.4/known-record-then-failure",
        smaller_configuration: Some("replication/kafka-4.4/known-record"),
        properties: &["P1d", "P1b", "P1c", "P4b", "P4d", "P4e"],
        path: "0/0/1/0/0/3/0/0/0/2/5/3/5/1/8/9",
    },
    Finding {
        name: "stale-future-replica",
        alias: None,
        title: "A move between log directories replaces acknowledged records with truncated ones",
        impact: "Data loss",
        configuration: "replication/kafka-4.4/stale-future-replica",
        smaller_configuration: None,
        properties: &["P1d", "P1a", "P1b", "P1c", "P4e"],
        path: "0/2/3/0/0/3/2/1/1/2/1/0/0/1/1/1/0/0/0/0/0/0/1",
    },
    Finding {
        name: "stale-abort-entry",
        alias: Some("N2"),
        title: "A deleted key comes back after compaction",
        impact: "A committed deletion is permanently undone",
        configuration: "compaction/kafka-4.4/stale-abort-entry",
        smaller_configuration: None,
        properties: &["S2", "S13"],
        path: "0/0/2/4/3/5/0/1/0/0/0",
    },
    Finding {
        name: "crash-before-the-checkpoint",
        alias: None,
        title: "A deleted key comes back after a crash during cleaning",
        impact: "A committed deletion is permanently undone",
        configuration: "compaction/kafka-4.4/crash-inside-merged-protocol-1-tombstone",
        smaller_configuration: Some("compaction/kafka-4.4/crash-inside-merged-protocol-1"),
        properties: &["S2", "S13"],
        path: "0/2/4/4/0/5/4/4/4/4/4/4/7/3/6/5/1/1/4/1/1/1",
    },
    Finding {
        name: "late-commit-after-second-revocation",
        alias: Some("H1"),
        title: "A late commit overwrites the new owner's offset",
        impact: "Offsets move backwards, which breaks exactly-once processing",
        configuration: "fencing/kafka-4.3/two-members-two-targets",
        smaller_configuration: None,
        properties: &["S3"],
        path: "0/0/1/2/3/3/0/0/3/2/5/3/0/2",
    },
    Finding {
        name: "late-commit-after-smaller-subscription",
        alias: Some("H2"),
        title: "A late commit is accepted after a member unsubscribes",
        impact: "Offsets move backwards",
        configuration: "fencing/kafka-4.4/smaller-subscription",
        smaller_configuration: None,
        properties: &["S3"],
        path: "0/0/0/1/2/2/3/3/0/0/4/3/0/2",
    },
    Finding {
        name: "checkpoint-above-a-truncation",
        alias: Some("N8"),
        title: "The cleaner's checkpoint stays above a truncation",
        impact: "A committed deletion is permanently undone",
        configuration: "compaction/kafka-4.4/policy-and-truncation-tombstone",
        smaller_configuration: Some("compaction/kafka-4.4/policy-and-truncation"),
        properties: &["S2", "S12", "S13"],
        path: "0/0/2/3/4/6/5/1/2/3/2/2/2/0/0/0",
    },
    Finding {
        name: "early-stamp",
        alias: Some("N1"),
        title: "A tombstone is removed together with the value it deletes",
        impact: "A consumer misses a deletion",
        configuration: "compaction/kafka-4.4/early-stamp",
        smaller_configuration: None,
        properties: &["S3", "S3'", "S6"],
        path: "0/1/2/1/2/1/0/0/1/1/0",
    },
    Finding {
        name: "length-of-the-round",
        alias: Some("N3"),
        title: "A slow cleaning round shortens tombstone retention",
        impact: "A consumer misses a deletion",
        configuration: "compaction/kafka-4.4/long-round",
        smaller_configuration: None,
        properties: &["S3'"],
        path: "0/1/2/4/3/3/1/1/0/0/1/1/1/1/1/1/1/0",
    },
    Finding {
        name: "replaced-record",
        alias: Some("S15"),
        title: "A consumer does not notice that a record was replaced",
        impact: "Records are silently skipped after unclean elections",
        configuration: "consumer/kip-320/replaced-record",
        smaller_configuration: None,
        properties: &["P5-told", "P5-ALO"],
        path: "0/0/0/0/0/0/0/0/0/1/1/0/0/0",
    },
    Finding {
        name: "late-answer",
        alias: Some("S16"),
        title: "A consumer accepts a late fetch response from the old leader",
        impact: "Records are silently skipped after unclean elections",
        configuration: "consumer/kip-320/late-fetch",
        smaller_configuration: None,
        properties: &["P5-told", "P5-ALO", "P5-zombie"],
        path: "0/0/0/0/0/1/0/1/1/1/0/0/0/0/0",
    },
    Finding {
        name: "committed-epoch-before-metadata",
        alias: None,
        title: "A consumer ignores the committed leader epoch if it has no metadata yet",
        impact: "A false truncation error or an offset reset",
        configuration: "consumer/kip-320/restart-on-old-metadata",
        smaller_configuration: None,
        properties: &["P5-calm"],
        path: "0/0/0/1/0/0/0/0/3/3/2/1/0",
    },
    Finding {
        name: "epoch-of-an-emptied-marker",
        alias: Some("N5"),
        title: "A log rebuilt after compaction forgets a producer's epoch",
        impact: "A fenced producer can append non-transactional records",
        configuration: "compaction/kafka-4.4/emptied-marker",
        smaller_configuration: None,
        properties: &["S16'"],
        path: "0/0/0/0/1/2/2/3/3/2/2",
    },
    Finding {
        name: "horizon-of-a-client",
        alias: Some("N6"),
        title: "A producer can set its own tombstone's delete horizon",
        impact: "A consumer misses a deletion made by a non-standard producer",
        configuration: "compaction/kafka-4.4/client-horizon",
        smaller_configuration: None,
        properties: &["S3", "S3'", "S7"],
        path: "0/1/3/0/0/1/2/0",
    },
    Finding {
        name: "proposal-taken-back",
        alias: None,
        title: "The high watermark stalls after a rejected ISR expansion",
        impact: "A write stays unacknowledged and invisible until the next append",
        configuration: "replication/kafka-4.4/proposal-taken-back",
        smaller_configuration: None,
        properties: &["P7c"],
        path: "0/2/0/1/3/0/2/0/0/0",
    },
    Finding {
        name: "late-heartbeat-takes-the-revocation-with-it",
        alias: None,
        title: "A late heartbeat hides a revocation from the member",
        impact: "A rebalance stalls until the rebalance timeout",
        configuration: "fencing/kafka-4.4/one-lost-answer",
        smaller_configuration: None,
        properties: &["L1", "L2", "L3"],
        path: "0/0/1/1/1/0/1/2/4/3/0/0/0/0/0/0/1/0/0",
    },
    Finding {
        name: "overdue-log-waits",
        alias: None,
        title: "A log past max.compaction.lag.ms waits behind dirtier logs",
        impact: "Old values can stay indefinitely",
        configuration: "compaction/kafka-4.4/maximum-lag-and-a-dirtier-log",
        smaller_configuration: None,
        properties: &["L7"],
        path: "0/0/0/0/2/0/1/1/1/0/1/1",
    },
    Finding {
        name: "reopened-transaction",
        alias: None,
        title: "A truncation reopens a committed transaction, and a later abort deletes its records",
        impact: "Data loss",
        configuration: "compaction/kafka-4.4/reopened-transaction",
        smaller_configuration: None,
        properties: &["S1", "S10"],
        path: "0/1/4/3/2/0/3/5/4/1/2/0/0",
    },
    Finding {
        name: "late-out-of-range",
        alias: None,
        title: "A late error from a former preferred replica resets a valid position",
        impact: "A consumer skips to the log end or rereads the log",
        configuration: "consumer/kip-320/late-out-of-range",
        smaller_configuration: None,
        properties: &["P5-range"],
        path: "0/0/1/0/0/0/1/1/1/0",
    },
];
