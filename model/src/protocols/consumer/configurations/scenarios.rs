//! Each scenario has the smallest bounds that it needs, and runs under variants that fail it and variants that do not.
//! The scenarios for mutants are in `setting/mutant.rs`.

use super::{List, ORACLE};
use crate::engine::protocol::Tier::{Full, Smoke};
use crate::protocols::consumer::bounds::{Bounds, Commits, LOST, REACTS, RECREATED, Start, read};
use crate::protocols::consumer::log::UNDEFINED;
use crate::protocols::consumer::message::Target;
use crate::protocols::consumer::rules::KIP_320;

/// S15 and S16.
const REPLACED: Bounds = Bounds { start: read(3, 1, 1), appends: [0, 1, 0], unclean: 2, metadata: 2, ..Bounds::BASE };
const LATE: Bounds = Bounds { appends: [1, 2, 0], metadata: 1, ..Bounds::BASE };

/// What the clients of today and of yesterday do.
pub(super) fn clients(list: &mut List) {
    list.add(Smoke, "lost-suffix", LOST)
        .about("S20: a leader is elected that lacks what the consumer has read, and writes; who led before goes on")
        .under(&["no-epoch", KIP_320, "librdkafka", "franz-go", ORACLE]);
    list.add(Smoke, "replaced-record", REPLACED)
        .about("S15: the leader after next has as many records of older epochs as the consumer has read")
        .under(&[
            "no-epoch",
            KIP_320,
            "librdkafka",
            "franz-go",
            "leader-detects",
            "epoch-cache",
            "history-kept",
            ORACLE,
        ]);
    list.add(Smoke, "late-fetch", LATE)
        .about("S16: records come after the position was validated at the next leader")
        .under(&["no-epoch", KIP_320, ORACLE]);
    let told = Bounds { reset: None, seeks: 1, targets: REACTS, ..LOST };
    list.add(Smoke, "lost-suffix-no-policy", told)
        .about("S20 where the application wants to be told: it seeks to where the logs part, or goes on polling")
        .under(&["no-epoch", KIP_320, ORACLE]);
    list.add(Smoke, "replaced-record-no-policy", Bounds { reset: None, seeks: 1, targets: REACTS, ..REPLACED })
        .about("S15 where the application wants to be told")
        .under(&[KIP_320, ORACLE]);
    list.add(Smoke, "late-hearing", Bounds { late_hearing: true, fails: 1, elapses: 1, ..LOST })
        .about("the consumer hears of an election before the leader does; connections are lost, and waits run out")
        .under(&[KIP_320, ORACLE]);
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
        .about("elections out of the in-sync replicas, with metadata that goes back")
        .under(&["no-epoch", KIP_320, ORACLE]);
    let start = Start { read: 0, ends: [2, 1, 0], committed: Some((2, 0)), ..clean.start };
    list.add(Full, "read-above-the-high-watermark", Bounds { start, clean: 1, unclean: 0, ..Bounds::BASE })
        .about(
            "an application has consumed a record that was not yet replicated, so even a clean election can replace it",
        )
        .under(&[ORACLE]);
    let replica = Start { epoch: 0, ends: [2, 1, 0], alone: false, high: 1, read: 1, committed: None, stored: None };
    let bounds =
        Bounds { start: replica, preferred: 1, clean: 1, unclean: 1, follows: [1, 1, 0], metadata: 2, ..Bounds::BASE };
    list.add(Smoke, "preferred-replica", bounds)
        .about("KIP-392: the leader sends the consumer to a follower, which lags; another one is elected")
        .under(&[KIP_320, ORACLE]);
    let bounds = Bounds { start: read(2, 1, 2), preferred: 1, follows: [0, 1, 0], appends: [1, 1, 0], ..Bounds::BASE };
    list.add(Smoke, "preferred-replica-lags", bounds)
        .about("KIP-392: the follower that the consumer is sent to has less than it has read")
        .under(&[KIP_320, ORACLE]);
}

/// Positions with and without an epoch.
pub(super) fn positions(list: &mut List) {
    let unread = Bounds { start: Start { committed: Some((2, 0)), ..read(2, 1, 0) }, ..LOST };
    list.add(Smoke, "committed-with-epoch", unread)
        .about("5: a committed offset has its epoch")
        .under(&["no-epoch", KIP_320, ORACLE]);
    let alone = Bounds { start: Start { committed: Some((2, UNDEFINED)), ..read(2, 1, 0) }, ..unread };
    list.add(Smoke, "committed-without-epoch", alone)
        .about("KAFKA-19902: a committed offset without its epoch is not validated")
        .under(&[KIP_320, ORACLE]);
    list.add(Smoke, "old-message-format", Bounds { old_format: true, ..LOST })
        .about("records without epochs: nothing is validated")
        .under(&[KIP_320, ORACLE]);
    let stored =
        Bounds { start: Start { stored: Some((2, 0)), ..read(2, 1, 0) }, seeks: 1, targets: &[Target::Stored], ..LOST };
    list.add(Smoke, "stored-with-epoch", stored)
        .about("7f: the pair is stored outside of Kafka")
        .under(&[KIP_320, ORACLE]);
    list.add(Smoke, "stored-without-epoch", Bounds { targets: &[Target::StoredOffset], ..stored })
        .about("7f: the offset alone is stored outside of Kafka, and sees nothing")
        .under(&[KIP_320, ORACLE]);
    list.add(Smoke, "stored-no-policy", Bounds { reset: None, targets: &[Target::Stored, Target::Nearest], ..stored })
        .about("7g: an application that wants to be told seeks to the nearest place")
        .under(&["seek-to-nearest", ORACLE]);
    let end = Bounds { start: read(2, 1, 0), targets: &[Target::End], metadata: 2, ..LOST };
    list.add(Smoke, "log-end", end)
        .about("7h: the application seeks to the log's end, where it has read nothing, and that is truncated")
        .under(&["list-offsets-epoch", KIP_320, ORACLE]);
    list.add(Smoke, "log-end-no-policy", Bounds { reset: None, ..end })
        .about("7h without a policy: an offset out of range is an exception")
        .under(&["list-offsets-epoch", KIP_320, ORACLE]);
    let start = Start { ends: [2, 2, 0], ..end.start };
    list.add(
        Full,
        "log-end-and-clean-election",
        Bounds { start: Start { alone: false, ..start }, clean: 1, unclean: 0, ..end },
    )
    .about("the application seeks to the log end, which stays in range after a clean election")
    .under(&[ORACLE]);
    let seek = Bounds { seeks: 1, targets: &[Target::Offset(2)], metadata: 1, stale: 0, appends: [0, 2, 0], ..LOST };
    list.add(Smoke, "seek-to-offset", seek)
        .about("7b: the application seeks to an offset, and what was before it is truncated")
        .under(&["leader-detects", "leader-detects-not-after-seek", "epoch-cache", "history-kept", ORACLE]);
    list.add(Smoke, "seek-with-epoch", Bounds { targets: &[Target::Pair(2, 0)], ..seek })
        .about("2: the application seeks with the epoch")
        .under(&["leader-detects-not-after-seek", KIP_320, ORACLE]);
    let restart = Bounds { commits: 1, restarts: 1, metadata: 2, stale: 0, ..LOST };
    let bounds = Bounds { start: read(1, 1, 1), metadata: 2, stale: 1, appends: [0, 2, 0], ..restart };
    list.add(Smoke, "restart-on-old-metadata", bounds)
        .about("2: a new process has a committed epoch, and hears first of an older leader")
        .under(&[KIP_320, ORACLE]);
    list.add(Smoke, "restart", restart).about("5: the application commits, and starts anew").under(&[KIP_320, ORACLE]);
    list.add(Smoke, "restart-without-epoch", Bounds { committed: Commits::OffsetAlone, ..restart })
        .about("KAFKA-19902: it commits the offset alone")
        .under(&[KIP_320, ORACLE]);
}

/// What the thread of KIP-320 weighed for a divergence that one answer does not tell.
pub(super) fn divergence(list: &mut List) {
    let race = Bounds {
        brokers: 3,
        reset: None,
        start: Start { ends: [3, 2, 1], ..read(3, 2, 3) },
        unclean: 2,
        // A, which has the longest log, does not lead again: that would be S15, which no leader detects.
        elected: 0b110,
        appends: [0, 0, 2],
        metadata: 2,
        elapses: 0,
        ..Bounds::BASE
    };
    list.add(Smoke, "look-up-then-seek", race)
        .about("7e: the log is truncated again between the look-up and the first fetch, and written to")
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
        .about("the thread's example: two brokers that were not in sync are elected one after the other, and the third leads again")
        .under(&["epoch-cache", ORACLE]);
    let pair = Bounds { unclean: 3, appends: [2, 2, 0], metadata: 3, counts: true, elapses: 1, ..Bounds::BASE };
    list.add(Full, "several-truncations", pair)
        .about("7: consecutive unclean elections, and what one pair, or the history, tells")
        .under(&[
            "pair-first-larger-epoch",
            "pair-timestamp",
            "pair-earliest",
            "pair-latest",
            "epoch-cache",
            "history-kept",
            ORACLE,
        ]);
    let bounds = Bounds { commits: 1, restarts: 1, unclean: 2, counts: false, ..pair };
    list.add(Full, "several-truncations-and-restart", bounds)
        .about("7c, 7d: the same, and the application starts anew")
        .under(&["epoch-cache", "history-kept", ORACLE]);
}

/// Topics that are created anew, and transactions.
pub(super) fn others(list: &mut List) {
    list.add(Smoke, "topic-created-anew", RECREATED)
        .about("8: the topic is deleted and created anew, and its leader epochs start again")
        .under(&["leader-epoch-alone", "partition-epoch", KIP_320, "franz-go", ORACLE]);
    let transaction = Bounds {
        read_committed: true,
        transactions: 1,
        appends: [0, 1, 0],
        metadata: 1,
        follows: [0, 1, 0],
        ..Bounds::BASE
    };
    list.add(Smoke, "lost-marker", transaction)
        .about("KAFKA-20716: a marker is lost with a suffix of the log")
        .under(&[KIP_320, ORACLE]);
    let synced = Start { epoch: 0, ends: [1, 1, 0], alone: false, high: 1, read: 1, committed: None, stored: None };
    let bounds =
        Bounds { start: synced, clean: 2, unclean: 0, follows: [1, 2, 0], metadata: 2, appends: [0; 3], ..transaction };
    list.add(Smoke, "marker-and-clean-elections", bounds)
        .about("9: the same under clean elections")
        .under(&[KIP_320, ORACLE]);
}
