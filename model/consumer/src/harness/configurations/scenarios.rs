//! Each scenario has the smallest bounds that it needs, and runs under variants that fail it and variants that do not.
//! The scenarios for mutants are in `mutants.rs`.
//!
//! An array has one number for each of the brokers A, B and C. A pair is an offset and a leader epoch.

use super::{FIXED, KIP_320, List};
use crate::bounds::{Bounds, Commits, LOST, REACTS, RECREATED, Start};
use crate::log::UNDEFINED;
use crate::message::Target;
use fencepost_engine::protocol::Tier::{Full, Smoke};

/// The brokers' bits in [`Bounds::elected`].
const BROKER_B: u8 = 1 << 1;
const BROKER_C: u8 = 1 << 2;

/// A start at which every log is empty.
const EMPTY: Start = Start { epoch: 0, ends: [0, 0, 0], alone: true, high: 0, read: 0, committed: None, stored: None };
/// A start at which B lacks the second of A's two records, and the consumer has read neither.
const UNREAD: Start = Start { ends: [2, 1, 0], high: 2, ..EMPTY };

/// Bounds in which two unclean elections can replace a consumed record (scenario S15).
const REPLACED: Bounds = Bounds {
    start: Start { ends: [3, 1, 0], high: 3, read: 1, ..EMPTY },
    appends: [0, 1, 0],
    unclean: 2,
    metadata: 2,
    ..Bounds::BASE
};
/// Bounds in which a fetch response can arrive after a leader change (scenario S16).
const LATE: Bounds = Bounds { appends: [1, 2, 0], metadata: 1, ..Bounds::BASE };

/// Adds the scenarios that compare released clients with the fixed variant.
pub(super) fn clients(list: &mut List) {
    list.add(Smoke, "lost-suffix", LOST)
        .about("the new leader lacks a consumed record and appends others, while the former leader keeps running (S20)")
        .under(&["no-epoch", KIP_320, "librdkafka", "franz-go", FIXED]);
    list.add(Smoke, "replaced-record", REPLACED)
        .about("two unclean elections replace a consumed record, and the end offset does not show it (S15)")
        .under(&[
            "no-epoch",
            KIP_320,
            "librdkafka",
            "franz-go",
            "leader-detects",
            "epoch-cache",
            "history-kept",
            FIXED,
        ]);
    list.add(Smoke, "late-fetch", LATE)
        .about("a fetch response from the old leader arrives after the position was validated with the new one (S16)")
        .under(&["no-epoch", KIP_320, FIXED]);
    let told = Bounds { reset: None, seeks: 1, targets: REACTS, ..LOST };
    list.add(Smoke, "lost-suffix-no-policy", told)
        .about("the new leader lacks a consumed record, and the application has no reset policy (S20)")
        .under(&["no-epoch", KIP_320, FIXED]);
    list.add(Smoke, "replaced-record-no-policy", Bounds { reset: None, seeks: 1, targets: REACTS, ..REPLACED })
        .about("two unclean elections replace a consumed record, and the application has no reset policy (S15)")
        .under(&[KIP_320, FIXED]);
    list.add(Smoke, "late-hearing", Bounds { late_hearing: true, fails: 1, elapses: 1, ..LOST })
        .about("the consumer learns of an election before the new leader does, with a disconnect and a retry back-off")
        .under(&[KIP_320, FIXED]);
    let clean = Start { epoch: 0, ends: [2, 2, 0], alone: false, high: 1, read: 1, committed: None, stored: None };
    let clean = Bounds {
        start: clean,
        clean: 2,
        unclean: 0,
        follows: [1, 1, 0],
        appends: [1, 1, 0],
        metadata: 2,
        stale: 1,
        ..Bounds::BASE
    };
    list.add(Smoke, "clean-elections", clean)
        .about("only in-sync replicas are elected, and the consumer can receive stale metadata")
        .under(&["no-epoch", KIP_320, FIXED]);
    let start = Start { read: 0, ends: [2, 1, 0], committed: Some((2, 0)), ..clean.start };
    list.add(Full, "read-above-the-high-watermark", Bounds { start, clean: 1, unclean: 0, ..Bounds::BASE })
        .about(
            "an application has consumed a record that was not yet replicated, so even a clean election can replace it",
        )
        .under(&[FIXED]);
    let replica = Start { epoch: 0, ends: [2, 1, 0], alone: false, high: 1, read: 1, committed: None, stored: None };
    let bounds =
        Bounds { start: replica, preferred: 1, clean: 1, unclean: 1, follows: [1, 1, 0], metadata: 2, ..Bounds::BASE };
    list.add(Smoke, "preferred-replica", bounds)
        .about("the consumer reads from a lagging follower while the leader changes (KIP-392)")
        .under(&[KIP_320, FIXED]);
    let bounds = Bounds {
        start: Start { ends: [2, 1, 0], high: 2, read: 2, ..EMPTY },
        preferred: 1,
        follows: [0, 1, 0],
        appends: [1, 1, 0],
        ..Bounds::BASE
    };
    list.add(Smoke, "preferred-replica-lags", bounds)
        .about("the preferred replica's log ends below the consumer's position (KIP-392)")
        .under(&[KIP_320, FIXED]);
}

/// Adds the scenarios for positions that come from a commit or a seek, with and without a leader epoch.
pub(super) fn positions(list: &mut List) {
    let unread = Bounds { start: Start { committed: Some((2, 0)), ..UNREAD }, ..LOST };
    list.add(Smoke, "committed-with-epoch", unread)
        .about("the consumer starts from a committed offset that has a leader epoch")
        .under(&["no-epoch", KIP_320, FIXED]);
    let alone = Bounds { start: Start { committed: Some((2, UNDEFINED)), ..UNREAD }, ..unread };
    list.add(Smoke, "committed-without-epoch", alone)
        .about("a committed offset has no leader epoch, so it is not validated (KAFKA-19902)")
        .under(&[KIP_320, FIXED]);
    list.add(Smoke, "old-message-format", Bounds { old_format: true, ..LOST })
        .about("records have no leader epochs, so positions are not validated")
        .under(&[KIP_320, FIXED]);
    let stored =
        Bounds { start: Start { stored: Some((2, 0)), ..UNREAD }, seeks: 1, targets: &[Target::Stored], ..LOST };
    list.add(Smoke, "stored-with-epoch", stored)
        .about("the application seeks to an offset and epoch that it stored outside Kafka")
        .under(&[KIP_320, FIXED]);
    list.add(Smoke, "stored-without-epoch", Bounds { targets: &[Target::StoredOffset], ..stored })
        .about("the application seeks to an offset that it stored without an epoch, so a truncation goes unnoticed")
        .under(&[KIP_320, FIXED]);
    list.add(Smoke, "stored-no-policy", Bounds { reset: None, targets: &[Target::Stored, Target::Nearest], ..stored })
        .about("an application without a reset policy returns to its stored position with seek or seekToNearest")
        .under(&["seek-to-nearest", FIXED]);
    let end = Bounds { start: UNREAD, targets: &[Target::End], metadata: 2, ..LOST };
    list.add(Smoke, "log-end", end)
        .about("the application seeks to the end, and the log is truncated before it reads a record")
        .under(&["list-offsets-epoch", KIP_320, FIXED]);
    list.add(Smoke, "log-end-no-policy", Bounds { reset: None, ..end })
        .about("the log is truncated after a seek to the end, and the application has no reset policy")
        .under(&["list-offsets-epoch", KIP_320, FIXED]);
    let start = Start { ends: [2, 2, 0], ..end.start };
    list.add(
        Full,
        "log-end-and-clean-election",
        Bounds { start: Start { alone: false, ..start }, clean: 1, unclean: 0, ..end },
    )
    .about("the application seeks to the log end, which stays in range after a clean election")
    .under(&[FIXED]);
    let seek = Bounds { seeks: 1, targets: &[Target::Offset(2)], metadata: 1, stale: 0, appends: [0, 2, 0], ..LOST };
    list.add(Smoke, "seek-to-offset", seek)
        .about("the application seeks to an offset without an epoch, and the record before it is truncated")
        .under(&["leader-detects", "leader-detects-not-after-seek", "epoch-cache", "history-kept", FIXED]);
    list.add(Smoke, "seek-with-epoch", Bounds { targets: &[Target::Pair(2, 0)], ..seek })
        .about("the application seeks to an offset with its epoch, and the record before it is truncated")
        .under(&["leader-detects-not-after-seek", KIP_320, FIXED]);
    let restart = Bounds { commits: 1, restarts: 1, metadata: 2, stale: 0, ..LOST };
    let bounds = Bounds {
        start: Start { ends: [1, 1, 0], high: 1, read: 1, ..EMPTY },
        metadata: 2,
        stale: 1,
        appends: [0, 2, 0],
        ..restart
    };
    list.add(Smoke, "restart-on-old-metadata", bounds)
        .about("a restarted consumer has a committed epoch, and its first metadata names an older leader")
        .under(&[KIP_320, FIXED]);
    list.add(Smoke, "restart", restart)
        .about("the application commits its offset and epoch, and restarts")
        .under(&[KIP_320, FIXED]);
    list.add(Smoke, "restart-without-epoch", Bounds { committed: Commits::OffsetAlone, ..restart })
        .about("the application commits its offset without an epoch, and restarts (KAFKA-19902)")
        .under(&[KIP_320, FIXED]);
}

/// Adds the scenarios for the designs in the KIP-320 discussion, where one response cannot locate the divergence.
pub(super) fn divergence(list: &mut List) {
    let race = Bounds {
        brokers: 3,
        reset: None,
        start: Start { ends: [3, 2, 1], high: 3, read: 3, ..EMPTY },
        unclean: 2,
        // Broker A has the longest log and may not lead again. That would replace a record undetectably (scenario S15).
        elected: BROKER_B | BROKER_C,
        appends: [0, 0, 2],
        metadata: 2,
        elapses: 0,
        ..Bounds::BASE
    };
    list.add(Smoke, "look-up-then-seek", race)
        .about("the log is truncated and appended to again between findOffsets and the first fetch")
        .under(&["find-offsets", "find-offsets-and-cache"]);
    let several = Bounds {
        brokers: 3,
        start: Start { epoch: 0, ends: [1, 1, 1], alone: true, high: 1, read: 1, committed: None, stored: None },
        unclean: 3,
        appends: [1, 2, 1],
        follows: [0, 1, 1],
        metadata: 3,
        ..Bounds::BASE
    };
    list.add(Full, "three-brokers", several)
        .about("two out-of-sync brokers are elected in turn, then the first leader returns (KIP-320 discussion)")
        .under(&["epoch-cache", FIXED]);
    let pair = Bounds { unclean: 3, appends: [2, 2, 0], metadata: 3, counts: true, elapses: 1, ..Bounds::BASE };
    list.add(Full, "several-truncations", pair)
        .about("compares ways to locate the divergence after three unclean elections")
        .under(&[
            "pair-first-larger-epoch",
            "pair-timestamp",
            "pair-earliest",
            "pair-latest",
            "epoch-cache",
            "history-kept",
            FIXED,
        ]);
    let bounds = Bounds { commits: 1, restarts: 1, unclean: 2, counts: false, ..pair };
    list.add(Full, "several-truncations-and-restart", bounds)
        .about("the application commits and restarts around two unclean elections, which loses a cached epoch history")
        .under(&["epoch-cache", "history-kept", FIXED]);
}

/// Adds the scenarios for recreated topics and for transactions.
pub(super) fn others(list: &mut List) {
    list.add(Smoke, "topic-created-anew", RECREATED)
        .about("the topic is deleted and recreated, so its leader epochs start again at 0")
        .under(&["leader-epoch-alone", "partition-epoch", KIP_320, "franz-go", FIXED]);
    let transaction = Bounds {
        read_committed: true,
        transactions: 1,
        appends: [0, 1, 0],
        metadata: 1,
        follows: [0, 1, 0],
        ..Bounds::BASE
    };
    list.add(Smoke, "lost-marker", transaction)
        .about("an unclean election truncates a transaction marker (KAFKA-20716)")
        .under(&[KIP_320, FIXED]);
    let synced = Start { epoch: 0, ends: [1, 1, 0], alone: false, high: 1, read: 1, committed: None, stored: None };
    let bounds =
        Bounds { start: synced, clean: 2, unclean: 0, follows: [1, 2, 0], metadata: 2, appends: [0; 3], ..transaction };
    list.add(Smoke, "marker-and-clean-elections", bounds)
        .about("a read_committed consumer reads a transaction during clean elections")
        .under(&[KIP_320, FIXED]);
}

/// Adds the scenario for `docs/findings/late-out-of-range.md`.
pub(super) fn late_error(list: &mut List) {
    let start = Start { epoch: 0, ends: [2, 1, 2], alone: false, high: 2, read: 2, committed: None, stored: None };
    let bounds =
        Bounds { brokers: 3, start, preferred: 1, clean: 1, unclean: 0, appends: [0; 3], metadata: 1, ..Bounds::BASE };
    list.add(Full, "late-out-of-range", bounds)
        .about("a lagging preferred replica's error arrives after a clean election (KIP-392)")
        .under(&[KIP_320, FIXED]);
}
