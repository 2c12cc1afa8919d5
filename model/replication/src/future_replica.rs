//! The future replica: a copy of the log on another disk of the same broker, which replaces the log once it catches up.
//!
//! See `docs/protocols/replication.md` 2.10, and Kafka's `ReplicaAlterLogDirsThread` and
//! `Partition#maybeReplaceCurrentWithFutureReplica`.
//!
//! Its fetcher makes local calls instead of requests, so each iteration is one step. In every leader epoch, it first
//! looks up the end of its latest epoch in the current replica. When the current replica truncates, it also *marks* the
//! future replica for truncation, unless that replica's disk is offline. A broker with a future replica never crashes
//! in this model.

use fencepost_fixtures::variants::{FutureReplica, MovedEpoch};
use serde::{Deserialize, Serialize};

use super::broker::Handler;
use super::epochs::{EpochEnd, Epochs};
use super::labels::Label;
use super::log::{Log, Offset, Record, UNDEFINED};
use super::mutant::Mutant;
use super::truncation::Replica;

/// The status of a future replica's disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Disk {
    /// The broker has no future replica.
    None,
    /// The future replica's disk is online.
    Here,
    /// The future replica's disk is offline.
    Away,
}

/// The state of a broker's future replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Future {
    /// Shows if the replica exists and its disk is online.
    pub disk: Disk,
    /// The records copied so far.
    pub log: Log,
    /// The future replica's own leader epoch cache.
    pub epochs: Epochs,
    /// The future replica's own high watermark.
    pub high: Offset,
    /// True if the replica must truncate before it copies more records.
    pub truncating: bool,
    /// The offset to truncate to if no epochs can be compared: the future replica's high watermark, or the offset to
    /// which the current replica truncated. It is [`UNDEFINED`] after a failed append.
    pub fallback: Offset,
    /// The number of moves that the broker has started.
    pub moves: u8,
    /// The number of times that the disk has gone offline.
    pub outages: u8,
}

impl Future {
    /// Returns the state of a broker that has never had a future replica.
    #[must_use]
    pub fn none() -> Self {
        Self {
            disk: Disk::None,
            log: Log::empty(0),
            epochs: Epochs::default(),
            high: 0,
            truncating: false,
            fallback: 0,
            moves: 0,
            outages: 0,
        }
    }
}

impl Future {
    /// True if an append has failed. Its fetcher then drops the partition until the next leader epoch.
    fn has_failed(&self) -> bool {
        self.fallback == UNDEFINED
    }
}

impl Handler<'_> {
    /// Starts moving the replica to another disk.
    pub(crate) fn alter_log_dirs(&mut self) {
        self.mark(Label::FutureBegins);
        let Future { moves, outages, .. } = self.broker.future;
        self.broker.future = Future { disk: Disk::Here, moves: moves + 1, outages, ..Future::none() };
        self.renew_future();
    }

    /// Makes the future replica check for divergence again, after a new leader epoch or a disk outage.
    pub(super) fn renew_future(&mut self) {
        let asks = self.setting.rules(self.me).future_replica != FutureReplica::CurrentsOffset;
        let future = &mut self.broker.future;
        if future.disk == Disk::Here && asks {
            (future.truncating, future.fallback) = (true, future.high);
        } else if future.has_failed() {
            future.fallback = 0;
        }
    }

    /// Marks the future replica for truncation, because the current replica truncated to `to`.
    pub(super) fn mark_future(&mut self, to: Offset) {
        let future = &mut self.broker.future;
        if future.disk != Disk::Here || future.has_failed() {
            return;
        }
        let offset = if future.truncating { future.fallback } else { future.log.end };
        (future.truncating, future.fallback) = (true, offset.min(to));
        self.mark(Label::FutureMarked);
    }

    /// Takes the future replica's disk offline, which discards any pending truncation.
    pub(crate) fn disk_offline(&mut self) {
        self.mark(Label::FutureAway);
        let future = &mut self.broker.future;
        (future.disk, future.truncating, future.fallback) = (Disk::Away, false, 0);
        future.outages += 1;
    }

    /// Brings the future replica's disk back online.
    pub(crate) fn disk_online(&mut self) {
        self.mark(Label::FutureBack);
        self.broker.future.disk = Disk::Here;
        self.renew_future();
    }

    /// Runs one iteration of the future replica's fetcher. It either truncates, or copies a batch and replaces the
    /// current replica if it has caught up.
    pub(crate) fn copy(&mut self) {
        if self.broker.future.has_failed() {
            return;
        }
        if self.broker.future.truncating {
            self.truncate_future();
            return;
        }
        let end = self.broker.log.end;
        if self.broker.future.log.end > end {
            // The fetch is out of range, because the future replica is ahead of the current one.
            self.cut_future(end);
            return;
        }
        if self.broker.log.base_of(self.broker.future.log.end) < self.broker.future.log.end {
            // The next batch starts below the future replica's log end offset, so the append fails
            // (`docs/protocols/replication.md` 1.7).
            self.broker.future.fallback = UNDEFINED;
            return;
        }
        self.copy_batch();
        if self.broker.future.log.end == self.broker.log.end {
            self.replace();
        }
    }

    fn truncate_future(&mut self) {
        let Future { log, epochs, high, fallback, .. } = self.broker.future;
        let rule = self.setting.rules(self.me).future_replica;
        let latest = self.usable(epochs).latest();
        let (to, finished) = if rule == FutureReplica::CurrentsOffset || latest == UNDEFINED {
            (fallback, true)
        } else {
            let reply = self.own_epoch_end(latest);
            let reply = if rule == FutureReplica::AsksOnce { EpochEnd { epoch: UNDEFINED, ..reply } } else { reply };
            self.choose_truncation(Replica { end: log.end, fallback, high, epochs }, reply)
        };
        self.cut_future(to);
        let future = &mut self.broker.future;
        (future.truncating, future.fallback) = (!finished, if finished { 0 } else { future.log.end });
    }

    fn cut_future(&mut self, to: Offset) {
        let future = &mut self.broker.future;
        let cut = to < future.log.end;
        if cut {
            // As in the current replica, truncating inside a batch removes the whole batch and leaves a gap
            // (`docs/protocols/replication.md` 2.8).
            future.log.cut(future.log.base_of(to));
            future.log.end_at(to);
        }
        future.epochs.truncate_from_end(future.log.end);
        if cut {
            future.high = future.high.min(future.log.end);
            self.mark(Label::FutureCut);
        }
    }

    fn copy_batch(&mut self) {
        let current = self.broker.log;
        let from = self.broker.future.log.end;
        let mut last = None;
        for (offset, record) in current.iter().filter(|(offset, _)| *offset >= from) {
            let next_batch = last.is_some() && !record.continues();
            if next_batch {
                break;
            }
            self.append_future(offset, record);
            last = Some(record);
        }
        if last.is_some() {
            self.mark(Label::FutureCopies);
        }
        let high = self.broker.high;
        let future = &mut self.broker.future;
        // Mutant: `FutureHighUnbounded` takes a high watermark that can be above the future replica's log end.
        let bound = if self.setting.bugs.has(Mutant::FutureHighUnbounded) { high } else { future.log.end };
        future.high = high.min(bound);
    }

    fn append_future(&mut self, offset: Offset, record: Record) {
        let mut epochs = self.broker.future.epochs;
        if record.epoch() == UNDEFINED {
            epochs.clear();
        } else {
            self.cache_epoch_in(&mut epochs, record.epoch(), offset);
        }
        let future = &mut self.broker.future;
        future.epochs = epochs;
        future.log.end_at(offset);
        future.log.append(record);
    }

    /// Replaces the current replica with the future one.
    fn replace(&mut self) {
        self.mark(Label::FutureReplaces);
        let Future { log, mut epochs, moves, outages, .. } = self.broker.future;
        // No record carries an empty epoch to the future replica. Kafka loses it, so a leader then cannot look up its
        // followers' latest epoch (KAFKA-15608).
        let keeps = self.setting.rules(self.me).moved_epoch == MovedEpoch::Kept;
        let latest = if keeps { self.broker.epochs.iter().next_back() } else { None };
        if let Some((epoch, start)) = latest.filter(|(_, start)| *start == log.end) {
            self.cache_epoch_in(&mut epochs, epoch, start);
        }
        self.broker.log = log;
        self.broker.epochs = epochs;
        self.broker.high = self.broker.high.min(log.end);
        self.broker.future = Future { moves, outages, ..Future::none() };
    }
}
