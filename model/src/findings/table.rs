//! The table of findings. Each has a longer page in `docs/findings`.

use super::{Finding, Notes};

const USUAL: Notes = Notes {
    protocol: "",
    rule: None,
    needs: "",
    conditions: "",
    cause: "",
    workaround: None,
    fix: "",
    related: &[],
    classes: &["4.1.2", "4.2.1", "4.3.1", "4.4.0"],
    cluster: &[],
    demo: None,
};

/// The findings for which the model has a counterexample, most harmful first.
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
        notes: Notes {
            protocol: "replication",
            rule: Some(("remote_state", "skipped-epoch")),
            needs: "brokers>1",
            conditions: "Leadership moves away from a broker and back, and the broker applies both elections at once, as \
                after a short pause. It happens with acks=all, min.insync.replicas=2 and clean elections.",
            cause: "Partition#makeLeader resets the followers' log end offsets only if the broker was not already the \
                leader. A leader that skips an epoch keeps a follower's old position, although that follower has \
                truncated since, and raises the high watermark to it.",
            workaround: Some("None is complete. auto.leader.rebalance.enable=false removes the most common trigger."),
            fix: "When the leader epoch rises by more than one, replace the followers' Replica objects. Resetting \
                their positions is not enough, because a fetch in progress can restore them.",
            related: &["KAFKA-7164"],
            cluster: &["3.9.2", "4.0.2", "4.4.0"],
            demo: Some("lost-ack"),
            ..USUAL
        },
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
        notes: Notes {
            protocol: "replication",
            rule: Some(("known_record", "keeps-proposal")),
            needs: "brokers>1",
            conditions: "A leader proposes an ISR expansion, and then applies the metadata record of its previous ISR change. \
                It happens with acks=all and clean elections.",
            cause: "Partition#makeLeader also applies a metadata record whose partition epoch equals the leader's own, \
                which discards the pending proposal. The leader then ignores a replica that the controller considers \
                in sync.",
            fix: "Keep the pending proposal if the record's partition epoch equals the leader's own.",
            ..USUAL
        },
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
        notes: Notes {
            protocol: "replication",
            rule: Some(("future_mark", "every-truncation")),
            needs: "brokers>1 moves",
            conditions: "A replica moves between log directories while the leader changes several times. It happens with \
                acks=all and clean elections.",
            cause: "ReplicaFetcherThread#truncate marks the future replica for truncation only if the truncation is \
                complete. With truncation on fetch (KIP-595), the next fetch can succeed after an incomplete one, so \
                the mark is never set.",
            workaround: Some(
                "If the partition's leader changes repeatedly during a move, cancel the move and start it again.",
            ),
            fix: "Mark the future replica after every truncation.",
            classes: &["4.4.0"],
            ..USUAL
        },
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
        notes: Notes {
            protocol: "compaction",
            rule: Some(("snapshot_replay", "always")),
            needs: "producers truncations",
            conditions: "A follower truncates after all producers of the partition have expired, and its latest remaining \
                producer snapshot lies inside a transaction. It happens with clean elections.",
            cause: "UnifiedLog#rebuildProducerState skips the replay if the log had no producers before the truncation. \
                It still loads the snapshot, so it never sees the COMMIT marker. The producer's next abort then covers the \
                committed records.",
            workaround: Some(
                "Raise producer.id.expiration.ms above the longest time for which the partition receives no idempotent \
                write.",
            ),
            fix: "Always replay the batches after the snapshot.",
            ..USUAL
        },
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
        notes: Notes {
            protocol: "compaction",
            rule: Some(("aborted", "from-first-dirty")),
            needs: "cleanup.policy=*compact* producers",
            conditions: "A compacted topic has an aborted transaction, and a cleaning round ends inside that segment because \
                the cleaner's offset map is full.",
            cause: "Cleaner#buildOffsetMap loads the aborted transactions of the whole first segment, but reads only \
                from the first dirty offset. It misses an ABORT marker before that offset, and treats the producer's \
                later committed records as aborted. No later round maps them.",
            workaround: Some(
                "Raise log.cleaner.dedupe.buffer.size until each cleaner thread's map holds all new keys of a \
                partition.",
            ),
            fix: "Load only the aborted transactions that end at or after the first dirty offset.",
            cluster: &["3.9.2", "4.0.2", "4.4.0"],
            demo: Some("deleted-key"),
            ..USUAL
        },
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
        notes: Notes {
            protocol: "compaction",
            rule: Some(("aborted", "from-first-dirty")),
            needs: "cleanup.policy=*compact* producers grain=steps crashes|aborts",
            conditions: "A compacted topic has a transaction that was aborted under transaction protocol 1, and a cleaning \
                round is interrupted.",
            cause: "The cleaner writes its checkpoint last. After an interruption, the old checkpoint can lie inside a \
                merged segment, after an ABORT marker. Cleaner#buildOffsetMap then treats the producer's later \
                committed records as aborted.",
            workaround: Some("Use transaction protocol 2 for new topics."),
            fix: "Load only the aborted transactions that end at or after the first dirty offset.",
            cluster: &["4.4.0"],
            ..USUAL
        },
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
        notes: Notes {
            protocol: "fencing",
            rule: Some(("commit_check", "assignment-epoch-owned")),
            needs: "group.protocol=consumer",
            conditions: "With group.protocol=consumer, the application commits from another thread or connection than the one \
                that polls, and two revocations follow each other.",
            cause: "A member that goes straight from one revocation to the next keeps its epoch. \
                ConsumerGroup#validateOffsetCommit accepts any commit with the current member epoch, without \
                checking who owns the partition.",
            workaround: Some("Commit on the thread that polls, and wait for the result before the next poll."),
            fix: "Check ownership even when the commit has the current member epoch. It is enough to do so while that \
                epoch is below the target assignment's, so nothing changes in a stable group.",
            related: &["KAFKA-19974"],
            classes: &["4.2.1", "4.3.1", "4.4.0"],
            cluster: &["4.4.0"],
            demo: Some("zombie-commit"),
        },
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
        notes: Notes {
            protocol: "fencing",
            rule: Some(("commit_check", "assignment-epoch-owned")),
            needs: "group.protocol=consumer subscriptions",
            conditions: "With group.protocol=consumer and an assignment interval, which is the default, a member unsubscribes \
                from a topic while a commit is in flight.",
            cause: "The coordinator revokes the topic's partitions without waiting for a new target assignment, so the \
                member keeps its epoch. ConsumerGroup#validateOffsetCommit accepts that epoch without checking \
                ownership.",
            workaround: Some("Wait for all outstanding commits before you change the subscription."),
            fix: "Check ownership even when the commit has the current member epoch.",
            classes: &["4.3.1", "4.4.0"],
            cluster: &["4.4.0"],
            ..USUAL
        },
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
        notes: Notes {
            protocol: "compaction",
            rule: Some(("clamp", "always")),
            needs: "cleanup.policy=*compact* truncations|losses",
            conditions: "A compacted topic has an unclean election while its cleanup.policy temporarily lacks compact, or its \
                disk loses flushed data.",
            cause: "LogCleanerManager#maybeTruncateCheckpoint lowers the checkpoint only while the policy includes \
                compact, and recovery never lowers it. New records below the checkpoint count as already clean.",
            workaround: Some("Leave unclean.leader.election.enable at false, at least while the policy lacks compact."),
            fix: "Always lower the checkpoint when the log shrinks.",
            cluster: &["4.4.0"],
            ..USUAL
        },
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
        notes: Notes {
            protocol: "compaction",
            rule: Some(("stamp", "mapped")),
            needs: "cleanup.policy=*compact*",
            conditions: "A compacted topic has more new keys than the cleaner's offset map holds.",
            cause: "When the map is full, the cleaner still copies the rest of the segment, and MemoryRecords#filterTo \
                sets a delete horizon on the tombstones there. Their retention starts while the older values are \
                still readable.",
            workaround: Some(
                "Raise log.cleaner.dedupe.buffer.size until each cleaner thread's map holds all new keys of a \
                partition.",
            ),
            fix: "Set delete horizons only on batches that the round has mapped.",
            cluster: &["4.4.0"],
            ..USUAL
        },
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
        notes: Notes {
            protocol: "compaction",
            rule: Some(("stamp", "clean")),
            needs: "cleanup.policy=*compact* grain=steps",
            conditions: "A cleaning round takes a good part of delete.retention.ms.",
            cause: "Cleaner#doClean computes the delete horizon from the start of the round. The old values stay \
                readable until their segments are swapped, so consumers lose the time in between.",
            workaround: Some("Add the duration of the longest cleaning round to delete.retention.ms."),
            fix: "Set delete horizons only on batches that were clean before the round.",
            cluster: &["4.4.0"],
            ..USUAL
        },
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
        notes: Notes {
            protocol: "consumer",
            rule: Some(("confirmation", "end-offset-and-epoch")),
            needs: "brokers>1 unclean",
            conditions: "Unclean elections replace the last record that the Java consumer has read.",
            cause: "SubscriptionState#maybeCompleteValidation compares the response's end offset with the position, but \
                ignores the response's epoch.",
            workaround: Some("Leave unclean.leader.election.enable at false."),
            fix: "Accept the position only if the response has the requested epoch.",
            related: &["KAFKA-10498"],
            ..USUAL
        },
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
        notes: Notes {
            protocol: "consumer",
            rule: Some(("late_fetch", "by-leader-epoch")),
            needs: "brokers>1 unclean",
            conditions: "An unclean election happens while the Java consumer has a fetch in flight to the old leader.",
            cause: "A leader change does not cancel a fetch in flight. FetchCollector#handleInitializeSuccess checks the \
                response's offset, but not the leader epoch of its request. So the consumer accepts the old leader's \
                records after it has validated its position with the new leader.",
            workaround: Some("Leave unclean.leader.election.enable at false."),
            fix: "Discard a response if the leader epoch has changed since its request, as followers do.",
            related: &["KAFKA-18991"],
            ..USUAL
        },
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
        notes: Notes {
            protocol: "consumer",
            rule: Some(("late_fetch", "by-leader-epoch")),
            needs: "brokers>1 preferred",
            conditions: "The Java consumer fetches from a lagging follower (KIP-392), and the leader changes while that \
                fetch is in flight. It happens with clean elections.",
            cause: "FetchCollector#handleInitializeErrors decides who sent an OFFSET_OUT_OF_RANGE by whether the \
                partition has a preferred replica now, and not by the broker that it sent the request to.",
            workaround: Some(
                "Leave client.rack unset, or set auto.offset.reset=none and seek to the same offset again.",
            ),
            fix: "Reset the position only if the error comes from the current leader.",
            ..USUAL
        },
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
        notes: Notes {
            protocol: "consumer",
            rule: Some(("confirmation", "end-offset-and-epoch")),
            needs: "brokers>1 stale restarts|start.committed",
            conditions: "The Java consumer uses assign, starts from a committed offset, and then receives outdated metadata.",
            cause: "The committed epoch should raise the client's last seen epoch, so that it rejects older metadata. \
                Metadata#updateLastSeenEpochIfNewer does nothing if no epoch is known yet.",
            workaround: Some("Use subscribe instead of assign."),
            fix: "Record the epoch even if none is known yet. This must be tested against brokers older than 2.3.",
            related: &["KAFKA-9724"],
            ..USUAL
        },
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
        notes: Notes {
            protocol: "compaction",
            rule: Some(("emptied_marker", "keeps-epoch")),
            needs: "cleanup.policy=*compact* producers protocol=2",
            conditions: "Under transaction protocol 2, a broker rebuilds its producer state from a compacted log.",
            cause: "The cleaner keeps an empty batch to preserve the producer's epoch. ProducerAppendInfo#append ignores \
                a control batch without a record when it replays the log.",
            fix: "Read the epoch from the batch header.",
            cluster: &["4.4.0"],
            ..USUAL
        },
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
        notes: Notes {
            protocol: "compaction",
            rule: Some(("client_horizon", "cleared")),
            needs: "cleanup.policy=*compact* client_horizons",
            conditions: "A producer sets bit 6 of the batch attributes. Kafka's own clients never do.",
            cause: "Bit 6 marks the base timestamp as a delete horizon. LogValidator#validateMessagesAndAssignOffsets \
                keeps the bit in a client's batch, which bypasses delete.retention.ms.",
            workaround: Some("Give write access to compacted topics only to producers that leave bit 6 clear."),
            fix: "Clear the bit on append.",
            cluster: &["4.4.0"],
            ..USUAL
        },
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
        notes: Notes {
            protocol: "replication",
            rule: Some(("watermark_check", "at-once")),
            needs: "brokers>1",
            conditions: "The controller rejects an ISR expansion of a partition with infrequent writes.",
            cause: "Partition#handleAlterPartitionError restores the ISR without recomputing the high watermark. A \
                follower's fetch triggers that only if the follower's log end has changed.",
            workaround: Some("Write another record to the partition."),
            fix: "Recompute the high watermark when a proposal is rejected, and when an awaited replica becomes \
                ineligible.",
            related: &["KAFKA-13091"],
            ..USUAL
        },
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
        notes: Notes {
            protocol: "fencing",
            rule: Some(("revocation_sent", "until-revoked")),
            needs: "group.protocol=consumer give_ups",
            conditions: "With group.protocol=consumer, a heartbeat times out at the client and reaches the coordinator after \
                its retry.",
            cause: "The coordinator sends the assignment only when it changes or when the heartbeat is a full one. It \
                sends the revocation once, in the response that the client no longer waits for.",
            workaround: Some("A lower max.poll.interval.ms shortens the stall."),
            fix: "Repeat the assignment while the member has partitions to revoke.",
            ..USUAL
        },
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
        notes: Notes {
            protocol: "compaction",
            rule: Some(("first_log", "overdue")),
            needs: "cleanup.policy=*compact* !max_lag=none",
            conditions: "A topic sets max.compaction.lag.ms, and the cleaner threads are busy with other logs.",
            cause: "The maximum lag makes a log eligible, but LogCleanerManager#grabFilthiestCompactedLog still picks \
                the highest dirty ratio. An overdue log usually has a low one.",
            workaround: Some("Raise log.cleaner.threads until a thread is sometimes idle."),
            fix: "Clean the most overdue log first.",
            ..USUAL
        },
    },
];

/// The findings that no model shows, each with the modelled finding that precedes it by harm.
pub(super) static UNMODELLED: &[(&str, Finding)] = &[
    (
        "reopened-transaction",
        Finding {
            name: "early-auto-commit",
            alias: None,
            title: "The Java consumer auto-commits records that the application has not processed",
            impact: "A crash of the application skips a batch",
            configuration: "",
            smaller_configuration: None,
            properties: &[],
            path: "",
            notes: Notes {
                protocol: "fencing",
                needs: "group.protocol=consumer",
                conditions: "The Java consumer has group.protocol=consumer and auto-commit. The client's release matters, not the \
                broker's.",
                cause: "AsyncKafkaConsumer#poll advances the position before the background thread has started a due auto-commit.",
                workaround: Some("Use group.protocol=classic, or turn auto-commit off and commit after each batch."),
                fix: "Make poll wait until the auto-commit has read the positions.",
                related: &["KAFKA-18641"],
                classes: &[],
                cluster: &["4.2.2", "4.3.1", "4.4.0"],
                demo: Some("early-auto-commit"),
                ..USUAL
            },
        },
    ),
    (
        "overdue-log-waits",
        Finding {
            name: "look-up-by-time-after-an-empty-segment",
            alias: None,
            title: "A lookup by timestamp stops at a segment with no readable records",
            impact: "offsetsForTimes finds nothing although matching records exist",
            configuration: "",
            smaller_configuration: None,
            properties: &[],
            path: "",
            notes: Notes {
                protocol: "compaction",
                needs: "",
                conditions: "A topic is compacted, or DeleteRecords has moved its log start.",
                cause: "UnifiedLog#searchOffsetInLocalLog searches only the first segment whose largest timestamp is at \
                least the requested time. It does not continue if that segment has no readable record.",
                fix: "Continue with the next segment when the search finds nothing.",
                ..USUAL
            },
        },
    ),
];
