//! The configurations for findings and their fixes, crashes, the rule before KIP-534, rejected designs, and larger
//! bounds.
//!
//! The scenarios for mutants are in `mutants.rs`. N1 to N8 are the findings in
//! `docs/protocols/compaction.md` 5.3.

use super::{FIXED, List};
use crate::bounds::{Bounds, Grain, Isolation};
use fencepost_engine::protocol::Tier::{Full, Smoke};

const READER: Option<Isolation> = Some(Isolation::ReadCommitted);
const KAFKA: &str = "kafka-4.4";
const MTIME: &str = "segment-mtime";

const LONG_ROUND: &str = "a consumer reads between the start of a slow cleaning round and its swap (N3)";

/// Adds scenarios for the cleaner bugs that this project found (N1 to N6 in `docs/protocols/compaction.md` 5.3), each
/// under Kafka's rules and with its fix.
pub(super) fn findings(list: &mut List) {
    list.add(Smoke, "early-stamp", Bounds { reader: READER, offsets: 2, clock: 3, rolls: 1, ..Bounds::PARTIAL })
        .about("a one-key offset map fills up before a tombstone in the same segment (N1)")
        .under(&[KAFKA, "repaired-n1", "repaired-n3", FIXED]);
    let stale = Bounds { map_least: 1, map_most: 1, offsets: 5, clock: 3, rolls: 1, ..Bounds::TRANSACTION };
    list.add(Smoke, "stale-abort-entry", stale)
        .about("a one-key offset map fills up inside a segment, after an aborted transaction (N2)")
        .under(&[KAFKA, "repaired-n2", FIXED]);
    list.add(Smoke, "stale-abort-entry-protocol-1", Bounds { protocol: 1, ..stale })
        .about("the offset map fills up after an aborted transaction, under transaction protocol 1 (N2)")
        .under(&[KAFKA, "repaired-n2", FIXED]);
    list.add(Smoke, "stale-abort-entry-sparse-index", Bounds { indexed: false, ..stale })
        .about("a sparse offset index makes the cleaner reread the ABORT marker, which avoids finding N2")
        .under(&[KAFKA]);
    let long = Bounds { keys: 2, offsets: 3, clock: 3, grain: Grain::Steps, reader: READER, ..Bounds::BASE };
    list.add(Smoke, "long-round", long).about(LONG_ROUND).under(&[KAFKA, "repaired-n3"]);
    list.add(Full, "long-round", long).about(LONG_ROUND).under(&["repaired-n1", FIXED]);
    // The fixed variants set the delete horizon later than Kafka does, so these bounds allow enough cleaning rounds to
    // remove a tombstone.
    let removal = Bounds { keys: 2, offsets: 4, retention: 1, clock: 2, rolls: 1, reader: READER, ..Bounds::PARTIAL };
    list.add(Full, "early-stamp-until-removal", removal)
        .about("an early delete horizon, with enough cleaning rounds for the fixes to remove the tombstone")
        .under(&[KAFKA, "repaired-n1", "repaired-n3", FIXED]);
    list.add(Full, "long-round-until-removal", Bounds { grain: Grain::Steps, ..removal })
        .about("a slow cleaning round, with enough further rounds for the fix to remove the tombstone")
        .under(&["repaired-n1", "repaired-n3", FIXED]);
    list.add(Smoke, "idle", Bounds { offsets: 3, rolls: 1, clock: 3, watch: true, ..Bounds::TRANSACTION })
        .about("a delete horizon passes while the log receives no writes (N4)")
        .under(&[KAFKA, "horizon-makes-dirty", FIXED]);
    let bounds = Bounds {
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
    };
    list.add(Smoke, "emptied-marker", bounds)
        .about("a producer's last marker is emptied, and producer state is rebuilt from the log (N5)")
        .under(&[KAFKA, "repaired-n5", FIXED]);
    let bounds = Bounds { client_horizons: true, reader: READER, offsets: 2, clock: 3, ..Bounds::BASE };
    list.add(Smoke, "client-horizon", bounds).about("a client writes an expired delete horizon (N6)").under(&[
        KAFKA,
        "repaired-n6",
        FIXED,
    ]);
}

/// Adds the scenarios in which a log is truncated (docs/findings/checkpoint-above-a-truncation.md), or a follower
/// misses records that the cleaner removed.
pub(super) fn cuts(list: &mut List) {
    let cut = Bounds { keys: 2, offsets: 3, clock: 3, truncations: 1, policies: 2, ..Bounds::BASE };
    list.add(Smoke, "policy-and-truncation", cut)
        .about("the log is truncated while cleanup.policy is delete (N8)")
        .under(&[KAFKA, "repaired-n8", FIXED]);
    list.add(Smoke, "truncation", Bounds { policies: 0, ..cut })
        .about("the log is truncated while cleanup.policy is compact, which lowers the cleaner's checkpoint")
        .under(&[KAFKA, FIXED]);
    list.add(Smoke, "lost-end", Bounds { truncations: 0, policies: 0, losses: 1, ..cut })
        .about("a crash loses the end of the log, which then grows past the cleaner's checkpoint (N8)")
        .under(&[KAFKA, "repaired-n8", FIXED]);
    let away = Bounds { replicas: 2, elects: true, keys: 2, offsets: 3, retention: 1, clock: 2, ..Bounds::BASE };
    list.add(Smoke, "away-follower", away).about("a follower misses a tombstone and becomes the leader").under(&[
        KAFKA,
        "repaired-replicas",
        FIXED,
    ]);
    let bounds =
        Bounds { keys: 1, deletable: 0, producers: 1, offsets: 5, rolls: 1, map_least: 1, map_most: 1, ..away };
    list.add(Full, "away-follower-transactions", bounds)
        .about("a follower misses a transaction marker and becomes the leader")
        .under(&[KAFKA, "repaired-replicas", FIXED]);
    list.add(Full, "follower-catches-up", Bounds { producers: 2, plain: false, rolls: 0, clock: 1, ..bounds })
        .about("a follower appends the transactions of two producers from one response, and becomes the leader")
        .under(&[KAFKA, "kafka-3.9", FIXED]);
}

/// Adds the scenarios in which a crash or an abort interrupts a round whose offset map never fills. Each runs under
/// both transaction protocols, except for the last.
pub(super) fn questions(list: &mut List) {
    let steps = Bounds { grain: Grain::Steps, offsets: 4, clock: 3, ..Bounds::TRANSACTION };
    for (protocol, abort, crash, merged) in [
        (1, "abort-protocol-1", "crash-protocol-1", "crash-merged-protocol-1"),
        (2, "abort-protocol-2", "crash-protocol-2", "crash-merged-protocol-2"),
    ] {
        let steps = Bounds { protocol, ..steps };
        list.add(Full, abort, Bounds { aborts: true, ..steps })
            .about("cleaning is aborted between a swap and the checkpoint; the offset map never fills")
            .under(&[KAFKA, FIXED]);
        list.add(Full, crash, Bounds { crashes: true, replays: true, ..steps })
            .about("the broker crashes between any two file operations; the offset map never fills")
            .under(&[KAFKA, FIXED]);
        list.add(Full, merged, Bounds { crashes: true, replays: true, capacity: 3, ..steps })
            .about("the broker crashes between any two file operations while the cleaner merges segments")
            .under(&[KAFKA, FIXED]);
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
        list.add(Full, abort, Bounds { aborts: true, ..alone })
            .about("an aborted cleaning round leaves the first dirty offset inside a merged segment")
            .under(&[KAFKA, "repaired-n2", FIXED]);
        list.add(Full, crash, Bounds { crashes: true, ..alone })
            .about("a crash leaves the first dirty offset inside a merged segment")
            .under(&[KAFKA, "repaired-n2", FIXED]);
        if protocol == 1 {
            let bounds =
                Bounds { crashes: true, plain: true, deletable: 1, retention: 0, offsets: 5, rolls: 4, ..alone };
            list.add(Full, "crash-inside-merged-protocol-1-tombstone", bounds)
                .about("a deleted key reappears after a crash between the segment swap and the checkpoint")
                .under(&[KAFKA, "repaired-n2"]);
        }
    }
}

/// Adds scenarios for the remaining rules: the range of a round, retained empty batches, deletion and producer expiry.
pub(super) fn behaviours(list: &mut List) {
    let lagging = Bounds { unkeyed: true, keys: 2, lagging: true, offsets: 3, clock: 1, ..Bounds::BASE };
    list.add(Smoke, "lagging-high-watermark", lagging)
        .about("the cleaner must keep a batch that preserves the log end offset (KAFKA-17076, KAFKA-20452)")
        .under(&[KAFKA, "kafka-4.1", "kafka-3.9"]);
    let two = Bounds { producers: 2, plain: false, deletable: 0, reader: READER, ..Bounds::BASE };
    list.add(Full, "open-transaction-after-a-gap", Bounds { offsets: 3, rolls: 1, clock: 1, ..two })
        .about("the cleaner removes the last batch before an open transaction (KAFKA-20452)")
        .under(&[KAFKA, "kafka-4.1", FIXED]);
    let bounds = Bounds { deletes: true, reader: READER, offsets: 3, rolls: 3, clock: 2, retention: 1, ..Bounds::BASE };
    list.add(Smoke, "compact-and-delete", bounds)
        .about("retention deletes the oldest segment and advances the log start offset")
        .under(&[KAFKA, FIXED]);
    let bounds = Bounds { deletes_records: true, keys: 2, offsets: 3, clock: 2, retention: 1, ..Bounds::BASE };
    list.add(Smoke, "deleted-records", bounds)
        .about("records are deleted up to an offset inside the active segment (KAFKA-9133, KAFKA-9826)")
        .under(&[KAFKA, FIXED]);
    list.add(Smoke, "minimum-lag", Bounds { min_lag: 1, ..Bounds::BASE })
        .about("min.compaction.lag.ms keeps recent segments from being cleaned")
        .under(&[KAFKA, FIXED]);
    let bounds = Bounds {
        pairs: true,
        unkeyed: true,
        keys: 2,
        deletable: 2,
        map_least: 1,
        map_most: 2,
        offsets: 4,
        ..Bounds::BASE
    };
    list.add(Full, "pairs", bounds)
        .about("two records per batch: the offset map can fill up inside a batch, and a delete horizon can outlive its tombstone")
        .under(&[KAFKA, FIXED]);
    let bounds = Bounds { reader: READER, offsets: 3, clock: 1, rolls: 0, ..Bounds::TRANSACTION };
    list.add(Smoke, "aborted-data-and-reader", bounds)
        .about("a consumer fetches aborted records")
        .under(&[KAFKA, FIXED]);
    let bounds = Bounds { pairs: true, keys: 2, deletable: 2, map_least: 2, map_most: 2, offsets: 4, ..Bounds::BASE };
    list.add(Full, "pairs-map-of-two", bounds)
        .about("two records per batch and a fixed two-key offset map, so that every path can become a trace")
        .under(&[KAFKA, FIXED]);
    let bounds = Bounds { empty_transactions: true, watch: true, plain: false, offsets: 4, ..Bounds::TRANSACTION };
    list.add(Smoke, "empty-transactions", bounds)
        .about("transactions write a marker but no data to this partition")
        .under(&[KAFKA, FIXED]);
    let bounds = Bounds {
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
    };
    list.add(Smoke, "expiry", bounds)
        .about("a producer expires, and the cleaner removes the empty batch that it kept for it")
        .under(&[KAFKA, FIXED]);
    list.add(Smoke, "idle-round", Bounds { idempotence: true, offsets: 4, map_least: 1, ..Bounds::TRANSACTION })
        .about("a cleaning round without dirty records is tried in every state and must change nothing")
        .under(&[KAFKA, FIXED]);
}

/// Adds the scenarios about choosing a log to clean (`docs/protocols/compaction.md` 2.1). Our fixes do not affect that
/// choice.
pub(super) fn choices(list: &mut List) {
    // With these bounds, writes can stop with exactly half of the log dirty, which does not exceed the minimum ratio.
    let ratio = Bounds { dirty_percent: 50, patience: Some(1), clock: 3, ..Bounds::BASE };
    list.add(Smoke, "dirty-ratio", ratio)
        .about("writes stop while the dirty ratio is at or below min.cleanable.dirty.ratio")
        .under(&[KAFKA]);
    let overdue = Bounds { max_lag: Some(1), ..ratio };
    list.add(Smoke, "maximum-lag", overdue)
        .about("max.compaction.lag.ms makes a log with a low dirty ratio eligible for cleaning (KIP-354)")
        .under(&[KAFKA]);
    list.add(Smoke, "maximum-lag-and-a-dirtier-log", Bounds { other: 3, ..overdue })
        .about("an overdue log has no priority over a dirtier log that keeps receiving writes")
        .under(&[KAFKA]);
    list.add(Smoke, "maximum-lag-and-a-log-that-rests", Bounds { other: 3, other_writes: Some(3), ..overdue })
        .about("an overdue log is cleaned once a dirtier log stops after three writes")
        .under(&[KAFKA]);
}

/// Adds the scenarios that compare KIP-534 with the earlier rule and with the designs that it rejected.
pub(super) fn designs(list: &mut List) {
    let recur = Bounds { keys: 2, offsets: 4, rolls: 4, clock: 4, retention: 1, watch: true, ..Bounds::BASE };
    let merged = Bounds { capacity: 4, ..recur };
    list.add(Smoke, "rounds-recur-merged", merged)
        .about("each cleaning round merges all clean segments into one (KAFKA-8522)")
        .under(&[MTIME, KAFKA, "tombstones-only", FIXED]);
    let late = Bounds { keys: 2, offsets: 4, rolls: 3, clock: 2, retention: 1, ..Bounds::BASE };
    list.add(Smoke, "late-first-round", late)
        .about("a tombstone is old before it is cleaned for the first time (KAFKA-4545)")
        .under(&[MTIME, KAFKA, "tombstones-only", FIXED]);
    list.add(Full, "late-first-round-reader", Bounds { reader: READER, ..late })
        .about("a consumer reads while an old tombstone is cleaned for the first time (KAFKA-4545)")
        .under(&[MTIME, KAFKA, "tombstones-only", FIXED]);
    let markers =
        Bounds { offsets: 5, rolls: 4, clock: 2, retention: 1, watch: true, deletable: 0, ..Bounds::TRANSACTION };
    let without = [MTIME, "tombstones-only", "checkpoint-pair", "checkpoint-list", "record-header", KAFKA, FIXED];
    list.add(Full, "markers", markers)
        .about("a marker's retention must start when its transaction's data is removed (KAFKA-4545)")
        .under(&without);
    list.add(Full, "markers-merged", Bounds { capacity: 5, ..markers })
        .about("each cleaning round merges all clean segments of a log with markers into one (KAFKA-8522)")
        .under(&without);
    // With a one-key offset map, a segment needs one round per record.
    let strip = Bounds { keys: 2, offsets: 4, rolls: 1, clock: 3, ..Bounds::PARTIAL };
    list.add(Smoke, "frequent-rounds", Bounds { watch: true, ..strip })
        .about("the cleaner runs several times within delete.retention.ms")
        .under(&["checkpoint-pair", "checkpoint-list", "record-header", KAFKA, FIXED]);
    let bounds = Bounds { keys: 2, offsets: 3, rolls: 3, clock: 3, retention: 1, reader: READER, ..Bounds::BASE };
    list.add(Full, "rare-rounds", bounds)
        .about("a consumer reads a log without transactions; the offset map never fills")
        .under(&["checkpoint-pair", "checkpoint-list", "record-header", KAFKA, FIXED]);
    list.add(Smoke, "lost-checkpoint", Bounds { forgets: 1, watch: true, retention: 1, clock: 2, ..strip })
        .about("the cleaner's checkpoint file is lost")
        .under(&["checkpoint-list", "record-header", KAFKA, FIXED]);
    let bounds =
        Bounds { replicas: 2, follower_cleans: true, watch: true, offsets: 3, retention: 1, clock: 2, ..strip };
    list.add(Full, "another-replica", bounds).about("a follower cleans its own copy of the log").under(&[
        "checkpoint-list",
        "record-header",
        KAFKA,
        FIXED,
    ]);
    list.add(Smoke, "altered-retention", Bounds { altered: Some(0), ..strip })
        .about("delete.retention.ms is lowered after a tombstone got its delete horizon")
        .under(&["record-header", "checkpoint-list", KAFKA, FIXED]);
}

/// Adds larger configurations that combine consumers, producers, crashes and small offset maps.
pub(super) fn larger(list: &mut List) {
    let reader = Bounds { reader: READER, retention: 1, clock: 2, offsets: 4, ..Bounds::TRANSACTION };
    let crash = Bounds { grain: Grain::Steps, crashes: true, ..reader };
    list.add(Full, "reader-and-crash", Bounds { offsets: 3, ..crash })
        .about("a consumer reads while the broker crashes between any two file operations")
        .under(&[KAFKA, FIXED]);
    list.add(Full, "reader-crash-two-producers", Bounds { producers: 2, ..crash })
        .about("the largest configuration: a consumer, broker crashes, two transactional producers and a plain one")
        .under(&[FIXED]);
    list.add(Full, "reader-two-producers-map-of-one", Bounds { producers: 2, map_least: 1, map_most: 1, ..reader })
        .about("a slow consumer, two producers and a one-key offset map")
        .under(&[KAFKA, FIXED]);
    let bounds =
        Bounds { keys: 2, map_least: 1, map_most: 2, retention: 1, clock: 2, offsets: 5, ..Bounds::TRANSACTION };
    list.add(Full, "any-map", bounds)
        .about("the offset map holds one or two keys, chosen per cleaning round")
        .under(&[KAFKA, FIXED]);
    list.add(Full, "uncommitted-reader", Bounds { reader: Some(Isolation::ReadUncommitted), ..reader })
        .about("a read_uncommitted consumer reads open transactions")
        .under(&[KAFKA, FIXED]);
    let bounds =
        Bounds { keys: 2, offsets: 4, rolls: 4, retention: 1, clock: 2, truncations: 1, policies: 2, ..Bounds::BASE };
    list.add(Full, "policy-and-truncation-tombstone", bounds)
        .about("a deleted key reappears after a truncation while cleanup.policy is delete (N8)")
        .under(&[KAFKA, "repaired-n8", FIXED]);
}

/// Adds the scenarios in which a truncation or a crash loads a stored producer snapshot.
pub(super) fn snapshots(list: &mut List) {
    let one_cut =
        Bounds { deletable: 0, offsets: 4, rolls: 1, clock: 2, truncations: 1, snapshots: true, ..Bounds::TRANSACTION };
    let expires = Bounds { expiry: Some(1), lagging: true, ..one_cut };
    list.add(Full, "reopened-transaction", Bounds { above_watermark: true, ..expires })
        .about("a follower truncates after its last producer has expired, and loads a snapshot inside a transaction")
        .under(&[KAFKA, FIXED]);
    let bounds = Bounds { losses: 1, crashes: true, replays: true, offsets: 3, rolls: 2, expiry: Some(1), ..one_cut };
    list.add(Full, "snapshots-and-crashes", bounds)
        .about("a crash or a truncation at any offset loads a producer snapshot")
        .under(&[KAFKA, FIXED]);
}

/// Adds the scenarios in which the log or its policy changes while the cleaner runs.
pub(super) fn round_events(list: &mut List) {
    let steps = Bounds { grain: Grain::Steps, offsets: 3, retention: 1, clock: 2, round_events: true, ..Bounds::BASE };
    list.add(Full, "truncation-during-a-round", Bounds { truncations: 1, ..steps })
        .about("the log is truncated during a cleaning round")
        .under(&[KAFKA, FIXED]);
    let bounds = Bounds { producers: 1, deletable: 0, rolls: 1, clock: 1, truncations: 1, ..steps };
    list.add(Full, "abort-truncated-during-a-round", Bounds { snapshots: true, ..bounds })
        .about("a truncation below the high watermark removes a transaction's marker before the round maps its data")
        .under(&[KAFKA, FIXED]);
    let bounds = Bounds { policies: 2, deletes_records: true, ..steps };
    list.add(Full, "policy-and-deletion-during-a-round", bounds)
        .about("cleanup.policy changes, or DeleteRecords moves the log start, during a cleaning round")
        .under(&[KAFKA, FIXED]);
}
