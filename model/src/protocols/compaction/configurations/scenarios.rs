//! The rows of the matrix: each finding under Kafka's rule and under its repair, what a crash does, the rule before
//! KIP-534, the rejected designs, and larger bounds. The slips stand in [`slips`](super::mutants).

use super::{List, ORACLE};
use crate::engine::protocol::Tier::{Full, Smoke};
use crate::protocols::compaction::bounds::{Bounds, Grain, Isolation};

const READER: Option<Isolation> = Some(Isolation::ReadCommitted);
const KAFKA: &str = "kafka-4.4";
const MTIME: &str = "segment-mtime";

const LONG_ROUND: &str = "N3: a consumer reads between the start of a slow cleaning round and its swap";

/// N1 to N6: Kafka's rule, and the repair.
pub(super) fn findings(list: &mut List) {
    list.add_variants(
        Smoke,
        &[KAFKA, "repaired-n1", "repaired-n3", ORACLE],
        "early-stamp",
        "N1: a one-key offset map fills up before a tombstone in the same segment",
        Bounds { reader: READER, offsets: 2, clock: 3, rolls: 1, ..Bounds::PARTIAL },
    );
    let stale = Bounds { map_least: 1, map_most: 1, offsets: 5, clock: 3, rolls: 1, ..Bounds::TRANSACTION };
    list.add_variants(
        Smoke,
        &[KAFKA, "repaired-n2", ORACLE],
        "stale-abort-entry",
        "N2: a one-key offset map fills up inside a segment, after an aborted transaction",
        stale,
    );
    list.add_variants(
        Smoke,
        &[KAFKA, "repaired-n2", ORACLE],
        "stale-abort-entry-protocol-1",
        "N2 under transaction protocol 1, where markers do not bump the producer epoch",
        Bounds { protocol: 1, ..stale },
    );
    list.add_variants(
        Smoke,
        &[KAFKA],
        "stale-abort-entry-sparse-index",
        "N2 does not occur if the offset index has no entry for the first dirty offset",
        Bounds { indexed: false, ..stale },
    );
    let long = Bounds { keys: 2, offsets: 3, clock: 3, grain: Grain::Steps, reader: READER, ..Bounds::BASE };
    list.add_variants(Smoke, &[KAFKA, "repaired-n3"], "long-round", LONG_ROUND, long);
    list.add_variants(Full, &["repaired-n1", ORACLE], "long-round", LONG_ROUND, long);
    list.add_variants(
        Smoke,
        &[KAFKA, "horizon-makes-dirty", ORACLE],
        "idle",
        "N4: a delete horizon passes while the log receives no writes",
        Bounds { offsets: 3, rolls: 1, clock: 3, watch: true, ..Bounds::TRANSACTION },
    );
    list.add_variants(
        Smoke,
        &[KAFKA, "repaired-n5", ORACLE],
        "emptied-marker",
        "N5: a producer's last marker is emptied, and producer state is rebuilt from the log",
        Bounds {
            crashes: true,
            replays: true,
            deletable: 0,
            offsets: 6,
            rolls: 1,
            retention: 1,
            clock: 2,
            map_least: 1,
            map_most: 1,
            ..Bounds::TRANSACTION
        },
    );
    list.add_variants(
        Smoke,
        &[KAFKA, "repaired-n6", ORACLE],
        "client-horizon",
        "N6: a client writes an expired delete horizon",
        Bounds { client_horizons: true, reader: READER, offsets: 2, clock: 3, ..Bounds::BASE },
    );
}

/// N8 and the divergence of replicas.
pub(super) fn cuts(list: &mut List) {
    let cut = Bounds { keys: 2, offsets: 3, clock: 3, truncations: 1, policies: 2, ..Bounds::BASE };
    list.add_variants(
        Smoke,
        &[KAFKA, "repaired-n8", ORACLE],
        "policy-and-truncation",
        "N8: the log is truncated while cleanup.policy is delete",
        cut,
    );
    list.add_variants(
        Smoke,
        &[KAFKA, ORACLE],
        "truncation",
        "the log is truncated while cleanup.policy is compact, which lowers the cleaner's checkpoint",
        Bounds { policies: 0, ..cut },
    );
    list.add_variants(
        Smoke,
        &[KAFKA, "repaired-n8", ORACLE],
        "lost-end",
        "N8: a crash loses the end of the log, which then grows past the cleaner's checkpoint",
        Bounds { truncations: 0, policies: 0, losses: 1, ..cut },
    );
    let away = Bounds { replicas: 2, elects: true, keys: 2, offsets: 3, retention: 1, clock: 2, ..Bounds::BASE };
    list.add_variants(
        Smoke,
        &[KAFKA, "repaired-replicas", ORACLE],
        "away-follower",
        "a follower misses a tombstone and becomes the leader",
        away,
    );
    list.add_variants(
        Full,
        &[KAFKA, "repaired-replicas", ORACLE],
        "away-follower-transactions",
        "a follower misses a transaction marker and becomes the leader",
        Bounds { keys: 1, deletable: 0, producers: 1, offsets: 5, rolls: 1, map_least: 1, map_most: 1, ..away },
    );
}

/// What a crash or an abort between a swap and the checkpoint does where the map never fills, under both transaction
/// protocols; and truncation to the releases' rule of the last batch.
pub(super) fn questions(list: &mut List) {
    let steps = Bounds { grain: Grain::Steps, offsets: 4, clock: 3, ..Bounds::TRANSACTION };
    for (protocol, abort, crash, merged) in [
        (1, "abort-protocol-1", "crash-protocol-1", "crash-merged-protocol-1"),
        (2, "abort-protocol-2", "crash-protocol-2", "crash-merged-protocol-2"),
    ] {
        let steps = Bounds { protocol, ..steps };
        list.add_variants(
            Full,
            &[KAFKA, ORACLE],
            abort,
            "cleaning is aborted between a swap and the checkpoint; the offset map never fills",
            Bounds { aborts: true, ..steps },
        );
        list.add_variants(
            Full,
            &[KAFKA, ORACLE],
            crash,
            "the broker crashes between any two file operations; the offset map never fills",
            Bounds { crashes: true, replays: true, ..steps },
        );
        list.add_variants(
            Full,
            &[KAFKA, ORACLE],
            merged,
            "the broker crashes between any two file operations while the cleaner merges segments",
            Bounds { crashes: true, replays: true, capacity: 3, ..steps },
        );
    }
    for (protocol, abort, crash) in [
        (1, "abort-inside-merged-protocol-1", "crash-inside-merged-protocol-1"),
        (2, "abort-inside-merged-protocol-2", "crash-inside-merged-protocol-2"),
    ] {
        let alone = Bounds {
            protocol,
            plain: false,
            deletable: 0,
            clock: 1,
            offsets: 6,
            rolls: 3,
            capacity: 4,
            grain: Grain::Steps,
            ..Bounds::TRANSACTION
        };
        list.add_variants(
            Full,
            &[KAFKA, "repaired-n2", ORACLE],
            abort,
            "an aborted cleaning round leaves the first dirty offset inside a merged segment",
            Bounds { aborts: true, ..alone },
        );
        list.add_variants(
            Full,
            &[KAFKA, "repaired-n2", ORACLE],
            crash,
            "a crash leaves the first dirty offset inside a merged segment",
            Bounds { crashes: true, ..alone },
        );
        if protocol == 1 {
            list.add_variants(
                Full,
                &[KAFKA, "repaired-n2"],
                "crash-inside-merged-protocol-1-tombstone",
                "a deleted key reappears after a crash between the segment swap and the checkpoint",
                Bounds { crashes: true, plain: true, deletable: 1, retention: 0, offsets: 5, rolls: 4, ..alone },
            );
        }
    }
}

/// The rest of sections 2 and 3: what bounds a round, what stays of a batch, who is forgotten.
pub(super) fn behaviours(list: &mut List) {
    let lagging = Bounds { unkeyed: true, keys: 2, lagging: true, offsets: 3, clock: 1, ..Bounds::BASE };
    list.add_variants(
        Smoke,
        &[KAFKA, "kafka-4.1", "kafka-3.9"],
        "lagging-high-watermark",
        "KAFKA-17076, KAFKA-20452: the cleaner must keep a batch that preserves the log end offset",
        lagging,
    );
    list.add_variants(
        Smoke,
        &[KAFKA, ORACLE],
        "compact-and-delete",
        "retention deletes the oldest segment and advances the log start offset",
        Bounds { deletes: true, reader: READER, offsets: 3, rolls: 3, clock: 2, retention: 1, ..Bounds::BASE },
    );
    list.add_variants(
        Smoke,
        &[KAFKA, ORACLE],
        "deleted-records",
        "KAFKA-9133, KAFKA-9826: records are deleted up to an offset inside the active segment",
        Bounds { deletes_records: true, keys: 2, offsets: 3, clock: 2, retention: 1, ..Bounds::BASE },
    );
    list.add_variants(
        Smoke,
        &[KAFKA, ORACLE],
        "minimum-lag",
        "min.compaction.lag.ms keeps recent segments from being cleaned",
        Bounds { min_lag: 1, ..Bounds::BASE },
    );
    list.add_variants(
        Full,
        &[KAFKA, ORACLE],
        "pairs",
        "two records per batch: the offset map can fill up inside a batch, and a delete horizon can outlive its tombstone",
        Bounds {
            pairs: true,
            unkeyed: true,
            keys: 2,
            deletable: 2,
            map_least: 1,
            map_most: 2,
            offsets: 4,
            ..Bounds::BASE
        },
    );
    list.add_variants(
        Smoke,
        &[KAFKA, ORACLE],
        "aborted-data-and-reader",
        "a consumer fetches aborted records",
        Bounds { reader: READER, offsets: 3, clock: 1, rolls: 0, ..Bounds::TRANSACTION },
    );
    list.add_variants(
        Full,
        &[KAFKA, ORACLE],
        "pairs-map-of-two",
        "two records per batch and a fixed two-key offset map, so that every path can become a trace",
        Bounds { pairs: true, keys: 2, deletable: 2, map_least: 2, map_most: 2, offsets: 4, ..Bounds::BASE },
    );
    list.add_variants(
        Smoke,
        &[KAFKA, ORACLE],
        "empty-transactions",
        "transactions write a marker but no data to this partition",
        Bounds { empty_transactions: true, watch: true, plain: false, offsets: 4, ..Bounds::TRANSACTION },
    );
    list.add_variants(
        Smoke,
        &[KAFKA, ORACLE],
        "expiry",
        "a producer expires, and the cleaner removes the empty batch that it kept for it",
        Bounds {
            expiry: Some(1),
            watch: true,
            deletable: 0,
            offsets: 6,
            rolls: 1,
            retention: 1,
            clock: 3,
            map_least: 1,
            map_most: 1,
            ..Bounds::TRANSACTION
        },
    );
    list.add_variants(
        Smoke,
        &[KAFKA, ORACLE],
        "idle-round",
        "S18: tries a cleaning round without dirty records in every state",
        Bounds { idempotence: true, offsets: 4, map_least: 1, ..Bounds::TRANSACTION },
    );
}

/// Which log is cleaned, and when (2.1). The repairs change nothing here.
pub(super) fn choices(list: &mut List) {
    // Half of the log is dirty at most when a second segment is closed, which is not more than the ratio.
    let ratio = Bounds { dirty_percent: 50, patience: Some(1), clock: 3, ..Bounds::BASE };
    list.add_variants(
        Smoke,
        &[KAFKA],
        "dirty-ratio",
        "writes stop while the dirty ratio is at or below min.cleanable.dirty.ratio",
        ratio,
    );
    let overdue = Bounds { max_lag: Some(1), ..ratio };
    list.add_variants(
        Smoke,
        &[KAFKA],
        "maximum-lag",
        "KIP-354: max.compaction.lag.ms makes a log with a low dirty ratio eligible for cleaning",
        overdue,
    );
    list.add_variants(
        Smoke,
        &[KAFKA],
        "maximum-lag-and-a-dirtier-log",
        "an overdue log has no priority over a dirtier log that keeps receiving writes",
        Bounds { other: 3, ..overdue },
    );
    list.add_variants(
        Smoke,
        &[KAFKA],
        "maximum-lag-and-a-log-that-rests",
        "an overdue log is cleaned once a dirtier log stops after three writes",
        Bounds { other: 3, other_writes: Some(3), ..overdue },
    );
}

/// The rule before KIP-534, and the designs that it rejected.
pub(super) fn designs(list: &mut List) {
    let recur = Bounds { keys: 2, offsets: 4, rolls: 4, clock: 4, retention: 1, watch: true, ..Bounds::BASE };
    let merged = Bounds { capacity: 4, ..recur };
    list.add_variants(
        Smoke,
        &[MTIME, KAFKA, "tombstones-only", ORACLE],
        "rounds-recur-merged",
        "KAFKA-8522: each cleaning round merges all clean segments into one",
        merged,
    );
    let late = Bounds { keys: 2, offsets: 4, rolls: 3, clock: 2, retention: 1, ..Bounds::BASE };
    list.add_variants(
        Smoke,
        &[MTIME, KAFKA, "tombstones-only", ORACLE],
        "late-first-round",
        "KAFKA-4545: a tombstone is old before it is cleaned for the first time",
        late,
    );
    list.add_variants(
        Full,
        &[MTIME, KAFKA, "tombstones-only", ORACLE],
        "late-first-round-reader",
        "KAFKA-4545: a consumer reads while an old tombstone is cleaned for the first time",
        Bounds { reader: READER, ..late },
    );
    let markers =
        Bounds { offsets: 5, rolls: 4, clock: 2, retention: 1, watch: true, deletable: 0, ..Bounds::TRANSACTION };
    let without = [MTIME, "tombstones-only", "checkpoint-pair", "checkpoint-list", "record-header", KAFKA, ORACLE];
    list.add_variants(
        Full,
        &without,
        "markers",
        "KAFKA-4545 for markers: their retention must start when the transaction's data is removed",
        markers,
    );
    list.add_variants(
        Full,
        &without,
        "markers-merged",
        "KAFKA-8522 for markers: each cleaning round merges all clean segments into one",
        Bounds { capacity: 5, ..markers },
    );
    // A map of one makes as many rounds of one segment as it has records.
    let strip = Bounds { keys: 2, offsets: 4, rolls: 1, clock: 3, ..Bounds::PARTIAL };
    list.add_variants(
        Smoke,
        &["checkpoint-pair", "checkpoint-list", "record-header", KAFKA, ORACLE],
        "frequent-rounds",
        "the cleaner runs several times within delete.retention.ms",
        Bounds { watch: true, ..strip },
    );
    list.add_variants(
        Full,
        &["checkpoint-pair", "checkpoint-list", "record-header", KAFKA, ORACLE],
        "rare-rounds",
        "a consumer reads a log without transactions; the offset map never fills",
        Bounds { keys: 2, offsets: 3, rolls: 3, clock: 3, retention: 1, reader: READER, ..Bounds::BASE },
    );
    list.add_variants(
        Smoke,
        &["checkpoint-list", "record-header", KAFKA, ORACLE],
        "lost-checkpoint",
        "the cleaner's checkpoint file is lost",
        Bounds { forgets: 1, watch: true, retention: 1, clock: 2, ..strip },
    );
    list.add_variants(
        Full,
        &["checkpoint-list", "record-header", KAFKA, ORACLE],
        "another-replica",
        "a follower cleans its own copy of the log",
        Bounds { replicas: 2, follower_cleans: true, watch: true, offsets: 3, retention: 1, clock: 2, ..strip },
    );
    list.add_variants(
        Smoke,
        &["record-header", "checkpoint-list", KAFKA, ORACLE],
        "altered-retention",
        "delete.retention.ms is lowered after a tombstone got its delete horizon",
        Bounds { altered: Some(0), ..strip },
    );
}

/// The larger bounds: what was looked at alone, together.
pub(super) fn larger(list: &mut List) {
    let reader = Bounds { reader: READER, retention: 1, clock: 2, offsets: 4, ..Bounds::TRANSACTION };
    let crash = Bounds { grain: Grain::Steps, crashes: true, ..reader };
    list.add_variants(
        Full,
        &[KAFKA, ORACLE],
        "reader-and-crash",
        "a consumer reads while the broker crashes between any two file operations",
        Bounds { offsets: 3, ..crash },
    );
    list.add_variants(
        Full,
        &[ORACLE],
        "reader-crash-two-producers",
        "the largest configuration: a consumer, broker crashes, two transactional producers and a plain one",
        Bounds { producers: 2, ..crash },
    );
    list.add_variants(
        Full,
        &[KAFKA, ORACLE],
        "reader-two-producers-map-of-one",
        "a slow consumer, two producers and a one-key offset map",
        Bounds { producers: 2, map_least: 1, map_most: 1, ..reader },
    );
    list.add_variants(
        Full,
        &[KAFKA, ORACLE],
        "any-map",
        "the offset map holds one or two keys, chosen per cleaning round",
        Bounds { keys: 2, map_least: 1, map_most: 2, retention: 1, clock: 2, offsets: 5, ..Bounds::TRANSACTION },
    );
    list.add_variants(
        Full,
        &[KAFKA, ORACLE],
        "uncommitted-reader",
        "a read_uncommitted consumer reads open transactions",
        Bounds { reader: Some(Isolation::ReadUncommitted), ..reader },
    );
    list.add_variants(
        Full,
        &[KAFKA, "repaired-n8", ORACLE],
        "policy-and-truncation-tombstone",
        "N8 with enough steps for the deleted key to reappear",
        Bounds { keys: 2, offsets: 4, rolls: 4, retention: 1, clock: 2, truncations: 1, policies: 2, ..Bounds::BASE },
    );
}
