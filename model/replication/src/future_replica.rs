//! The future replica: a copy of the log on another disk of the same broker, which replaces the log once it catches up.
//!
//! See `docs/protocols/replication.md` 2.10, and Kafka's `ReplicaAlterLogDirsThread` and
//! `Partition#maybeReplaceCurrentWithFutureReplica`.
//!
//! Its fetcher makes local calls instead of requests. In every leader epoch, it first looks up the end of its latest
//! epoch in the current replica. When the current replica truncates, it also *marks* the future replica for truncation,
//! unless that replica's disk is offline. A broker with a future replica never crashes in this model.
//!
//! In Kafka 4.4, one step reads a batch, appends it and swaps the logs. That is atomic only because of the fetcher's
//! `partitionMapLock`, which the mark takes too. A mark before the append discards the batch, and a later one keeps the
//! current log from growing again before the swap. A design without the mark, or one that relies on the fetch to find a
//! divergence, takes two steps, and the current log can change between them:
//!
//! ```text
//! step                                 current  future
//! the fetcher reads a batch            e0
//! the follower truncates and fetches   e1
//! the fetcher appends the batch        e1       e0       equal log ends, so the stale copy replaces the log
//! ```

use fencepost_terms::variants::{FutureReplica, FutureSwap, FutureUnknownEpoch, MovedEpoch};
use serde::{Deserialize, Serialize};

use super::broker::Handler;
use super::epochs::{EpochEnd, Epochs};
use super::labels::Label;
use super::log::{Log, Offset, Record, UNDEFINED};
use super::mutant::Mutant;
use super::setting::splits_copy;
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

/// What the future replica's fetcher has read from the current replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct LocalFetch {
    /// At most one batch.
    pub batch: Log,
    /// The current replica's high watermark.
    pub high: Offset,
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
    /// The batch that the fetcher has read and not yet appended, in a design that takes two steps for that.
    pub fetched: Option<LocalFetch>,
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
            fetched: None,
        }
    }
}

impl Future {
    /// True if an append has failed. Its fetcher then drops the partition until the next leader epoch.
    pub(crate) fn has_failed(&self) -> bool {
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
        let future = &mut self.broker.future;
        // The fetcher ignores a response from an earlier leader epoch.
        future.fetched = None;
        let truncates_first = match self.setting.rules(self.me).future_replica {
            FutureReplica::Asks | FutureReplica::AsksOnce => true,
            FutureReplica::CurrentsOffset => false,
            // Records without an epoch cannot be compared, so only those below the high watermark stay.
            FutureReplica::OnFetch => future.epochs.is_empty() && future.log.end > 0,
        };
        if future.disk == Disk::Here && truncates_first {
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
        future.fetched = None;
        self.mark(Label::FutureMarked);
    }

    /// Takes the future replica's disk offline, which discards any pending truncation.
    pub(crate) fn disk_offline(&mut self) {
        self.mark(Label::FutureAway);
        let future = &mut self.broker.future;
        (future.disk, future.truncating, future.fallback) = (Disk::Away, false, 0);
        future.fetched = None;
        future.outages += 1;
    }

    /// Brings the future replica's disk back online.
    pub(crate) fn disk_online(&mut self) {
        self.mark(Label::FutureBack);
        self.broker.future.disk = Disk::Here;
        self.renew_future();
    }

    /// Takes one step of the future replica's fetcher. It either truncates, or copies a batch and replaces the
    /// current replica if it has caught up.
    pub(crate) fn copy(&mut self) {
        if self.broker.future.has_failed() {
            return;
        }
        if self.broker.future.truncating {
            self.truncate_future();
            return;
        }
        if let Some(fetch) = self.broker.future.fetched.take() {
            self.append_and_swap(fetch);
            return;
        }
        let rules = self.setting.rules(self.me);
        if rules.future_replica == FutureReplica::OnFetch
            && let Some(to) = self.divergence_of_future()
        {
            self.cut_future(to);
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
        let fetch = self.read_batch();
        if splits_copy(rules) {
            self.broker.future.fetched = Some(fetch);
        } else {
            self.append_and_swap(fetch);
        }
    }

    /// Checks the future replica's latest epoch, as a leader checks a follower's (`Partition#readRecords`). Returns the
    /// offset to truncate to, or `None` if the fetch gets records.
    fn divergence_of_future(&mut self) -> Option<Offset> {
        let Future { log, epochs, high, .. } = self.broker.future;
        let (latest, start) = self.usable(epochs).iter().next_back()?;
        let reply = self.own_epoch_end(latest);
        if reply.end == UNDEFINED {
            // The current replica has lost that epoch, and has no later one yet.
            return Some(match self.setting.rules(self.me).future_unknown_epoch {
                // If the current log is at least as long, this removes nothing, and the next fetch fails too.
                FutureUnknownEpoch::OutOfRange => self.broker.log.end,
                FutureUnknownEpoch::Removed => start,
            });
        }
        if reply.epoch == latest && reply.end >= log.end {
            return None;
        }
        let (to, _) = self.choose_truncation(Replica { end: log.end, fallback: high, high, epochs }, reply);
        Some(to)
    }

    fn truncate_future(&mut self) {
        let Future { log, epochs, high, fallback, .. } = self.broker.future;
        let rule = self.setting.rules(self.me).future_replica;
        let asks = matches!(rule, FutureReplica::Asks | FutureReplica::AsksOnce);
        let latest = self.usable(epochs).latest();
        let (to, finished) = if !asks || latest == UNDEFINED {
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

    /// Reads the current replica's first batch after the future replica's log end.
    fn read_batch(&self) -> LocalFetch {
        let mut batch = self.broker.log.from(self.broker.future.log.end);
        let second = batch.iter().filter(|(_, record)| !record.continues()).nth(1);
        if let Some((base, _)) = second {
            batch.cut(base);
        }
        LocalFetch { batch, high: self.broker.high }
    }

    /// `ReplicaAlterLogDirsThread#processPartitionData`.
    fn append_and_swap(&mut self, LocalFetch { batch, high }: LocalFetch) {
        for (offset, record) in batch.iter() {
            self.append_future(offset, record);
            self.mark(Label::FutureCopies);
        }
        let future = &mut self.broker.future;
        // Mutant: `FutureHighUnbounded` takes a high watermark that can be above the future replica's log end.
        let bound = if self.setting.bugs.has(Mutant::FutureHighUnbounded) { high } else { future.log.end };
        future.high = high.min(bound);
        if self.has_caught_up() {
            self.replace();
        }
    }

    /// `Partition#runCallbackIfFutureReplicaCaughtUp`. It holds the write lock of `leaderIsrUpdateLock` until the swap is
    /// done, so the current log cannot change in between.
    fn has_caught_up(&self) -> bool {
        let (current, future) = (&self.broker.log, &self.broker.future.log);
        let last_epoch = |log: &Log| log.iter().last().map(|(_, record)| record.epoch());
        match self.setting.rules(self.me).future_swap {
            FutureSwap::EndOffset => future.end == current.end,
            FutureSwap::EndOffsetAndEpoch => future.end == current.end && last_epoch(future) == last_epoch(current),
        }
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
        let rule = self.setting.rules(self.me).moved_epoch;
        let current = self.broker.epochs;
        for (epoch, start) in current.iter() {
            let is_copied = match rule {
                MovedEpoch::Lost => false,
                MovedEpoch::Kept => epoch == current.latest() && start == log.end,
                MovedEpoch::WholeHistory => true,
            };
            if is_copied {
                self.cache_epoch_in(&mut epochs, epoch, start);
            }
        }
        self.broker.log = log;
        self.broker.epochs = epochs;
        self.broker.high = self.broker.high.min(log.end);
        self.broker.future = Future { moves, outages, ..Future::none() };
    }
}
