//! What a log keeps and rebuilds when it is truncated or loaded after a crash (`docs/protocols/compaction.md` 2.8
//! and 3.4).
//!
//! `UnifiedLog#truncateTo`, `#rebuildProducerState` and `LogLoader` in Kafka. This module is for a replica that stores no producer
//! snapshots; `snapshots.rs` is for one that does. A crash that keeps them finds the one at the active segment's base, whose
//! content follows from the live state. An older snapshot can remember batches that are long gone, so a truncation always
//! rebuilds the producers from the log alone.

use fencepost_terms::variants::CompactionRules;

use super::batch::{Batch, NONE};
use super::labels::Labels;
use super::log::{Log, Producer, Segment};
use fencepost_engine::parts::bugs::Bugs;

impl Log {
    /// Removes every batch that reaches `to`. The log ends at `to`, also if that was inside a batch.
    pub fn truncate(&mut self, rules: &CompactionRules, to: u8, clock: u8) {
        self.drop_from(to, clock);
        self.rebuild_from_batches(rules, &mut Labels::default());
    }

    /// Removes the batches from `to` on, and leaves the producers as they are.
    pub(super) fn drop_from(&mut self, to: u8, clock: u8) {
        self.remember_decisions(to);
        self.batches.retain(|batch| batch.next() <= to);
        self.aborted.retain(|entry| entry.last < to);
        self.segments.retain(|segment| segment.base <= to);
        if self.segments.is_empty() {
            self.segments.push(Segment { base: to, mtime: clock });
        }
        self.end = to;
        self.times.truncate(to.into());
        self.high = self.high.min(to);
    }

    /// Saves the outcome of each transaction whose marker a truncation to `to` removes. The transaction coordinator's
    /// decision is durable, so it will write the same marker again.
    fn remember_decisions(&mut self, to: u8) {
        for at in 0..self.batches.len() {
            let data = self.batches[at];
            let ends_it = |batch: &&Batch| batch.is_control() && batch.producer() == data.producer();
            if data.is_transactional_data()
                && let Some(marker) = self.batches[at..].iter().find(ends_it).filter(|marker| marker.base >= to)
            {
                self.batches[at] = data.with_lost_marker(Some(marker.kind()));
            }
        }
    }

    /// The first batch of the producer's open transaction, if that transaction had a marker that was truncated.
    pub(crate) fn reopened(&self, producer: u8) -> Option<&Batch> {
        self.batches.iter().find(|batch| batch.producer() == producer && batch.lost_marker().is_some())
    }

    /// The log end offset that recovery finds after everything from `lost` on is gone (`LogSegment#readNextOffset`).
    ///
    /// It is below `lost` if the cleaner left a gap there, and can be below the log start.
    pub(super) fn recovered_end(&self, lost: u8) -> u8 {
        let last_batch_end = self.batches.iter().rfind(|batch| batch.next() <= lost).map_or(0, Batch::next);
        last_batch_end.max(self.segments[self.segment_of(lost)].base)
    }

    /// Ends the log where recovery finds its end. A log that would end below its start is replaced by an empty one.
    pub(super) fn recover_end(&mut self, lost: u8, clock: u8) {
        let end = self.recovered_end(lost);
        if end < self.start {
            self.batches.clear();
            self.aborted.clear();
            self.segments.clear();
            self.drop_from(self.start, clock);
        } else if end < self.end {
            self.drop_from(end, clock);
        }
    }

    /// Rebuilds the producers and the active segment's transaction index without a snapshot (`LogSegment#recover`).
    ///
    /// A transaction then starts at its first remaining batch. It has no entry if the cleaner removed all of its batches.
    pub(super) fn rebuild_from_batches(&mut self, rules: &CompactionRules, labels: &mut Labels) {
        let active = self.active();
        let mut replay = Self::new(0);
        for batch in self.replayed_batches() {
            replay.append(rules, Bugs::default(), *batch, self.written_at(batch.base), &mut Labels::default());
        }
        self.aborted.retain(|entry| entry.last < active);
        self.aborted.extend(replay.aborted.into_iter().filter(|entry| entry.last >= active));
        self.producers = self.replayed(rules, labels);
        for (producer, replayed) in self.producers.iter_mut().zip(replay.producers) {
            producer.seen = if producer.exists { replayed.seen } else { 0 };
        }
    }

    /// Returns the batches from which producer state is rebuilt: those from the log start offset on, and the whole
    /// active segment, which recovery reads.
    pub(super) fn replayed_batches(&self) -> impl Iterator<Item = &Batch> {
        let from = self.start.min(self.active());
        self.batches.iter().filter(move |batch| batch.last() >= from)
    }

    /// Rebuilds the producers from the snapshot at the active segment's base and the batches after it.
    ///
    /// That gives the live state again, except for the last data batch of a producer whose batches span an expiry.
    pub(super) fn rebuild_from_snapshot(&mut self, expiry: Option<u8>, clock: u8) {
        let active = self.active();
        for (id, mut producer) in (1..).zip(self.producers) {
            // A snapshot does not list the transactions whose marker is above the high watermark.
            producer.undecided = NONE;
            if producer.exists
                && let Some(expiry) = expiry
            {
                let own = || self.batches.iter().filter(|batch| batch.producer() == id);
                let data = own().rfind(|batch| batch.base >= active && !batch.is_control());
                let in_snapshot = own().rfind(|batch| batch.base < active);
                if let Some(data) = data.filter(|data| data.epoch == producer.epoch) {
                    producer.last_data = data.last();
                } else if in_snapshot
                    .is_some_and(|last| !last.is_transactional_data() && clock >= self.written_at(last.base) + expiry)
                {
                    producer.last_data = NONE;
                }
            }
            self.producers[usize::from(id - 1)] = producer;
        }
    }

    /// Removes every producer that has been idle for `expiry` ticks (`ProducerStateManager#removeExpiredProducers`).
    pub(crate) fn expire_producers(&mut self, expiry: Option<u8>, clock: u8) {
        for producer in self.producers.iter_mut().filter(|producer| producer.is_expired(expiry, clock)) {
            // Keep `undecided`: the expired producer's transaction still holds back the last stable offset until its
            // marker is replicated.
            *producer = Producer { undecided: producer.undecided, ..Producer::default() };
        }
    }
}

impl Producer {
    /// A producer that is known only from an emptied marker has no timestamp, so it expires at once.
    pub(crate) fn is_expired(&self, expiry: Option<u8>, clock: u8) -> bool {
        self.exists && self.open == NONE && expiry.is_some_and(|expiry| self.seen == 0 || clock >= self.seen + expiry)
    }
}
