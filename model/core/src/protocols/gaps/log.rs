//! One replica's log, with its leader epoch cache (Kafka's `UnifiedLog`, `LeaderEpochFileCache` and `Cleaner`).
//!
//! The log rolls after every batch, so the cleaner and retention can stop at any batch that the cleaner has not merged.

use serde::{Deserialize, Serialize};
use smallvec::{SmallVec, smallvec};

use super::labels::{Label, Labels};
use super::setting::{Mutant, Rules, Setting};

pub(super) type Offset = u8;
pub(super) type Epoch = u8;
pub(super) type Key = u8;

/// The key of the transaction's record. No other record has it.
pub(super) const TRANSACTIONAL: Key = 2;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(super) enum Kind {
    Plain,
    Transactional,
    Abort,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(super) struct Batch {
    pub(super) base: Offset,
    /// The offset after the batch. The cleaner changes neither bound.
    pub(super) next: Offset,
    pub(super) epoch: Epoch,
    pub(super) kind: Kind,
    /// The keys of the records at `base` and after it, unless the cleaner has removed them.
    pub(super) keys: [Option<Key>; 2],
}

/// A leader writes each offset once in its epoch, so these two identify the record.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Record {
    pub(super) offset: Offset,
    pub(super) epoch: Epoch,
    pub(super) key: Key,
}

impl Batch {
    pub(super) fn records(self) -> impl Iterator<Item = Record> {
        (self.base..)
            .zip(self.keys)
            .filter_map(move |(offset, key)| Some(Record { offset, epoch: self.epoch, key: key? }))
    }

    /// The first offset of the transaction that is open after this batch.
    pub(super) fn leaves_open(self, open: Option<Offset>) -> Option<Offset> {
        match self.kind {
            Kind::Plain => open,
            Kind::Transactional => open.or(Some(self.base)),
            Kind::Abort => None,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(super) struct Segment {
    pub(super) base: Offset,
    /// The producer snapshot at `base`: the first offset of the open transaction.
    open: Option<Offset>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(super) struct Log {
    /// The stored batches. Those below `start` stay until retention deletes their segments.
    pub(super) batches: SmallVec<[Batch; 6]>,
    pub(super) segments: SmallVec<[Segment; 8]>,
    /// The leader epoch cache: each epoch with its start offset.
    pub(super) epochs: SmallVec<[(Epoch, Offset); 8]>,
    pub(super) start: Offset,
    pub(super) high_watermark: Offset,
    pub(super) end: Offset,
    /// The first offset of the open transaction.
    pub(super) open: Option<Offset>,
}

impl Log {
    /// An empty log, as after `truncateFullyAndStartAt`.
    pub(super) fn at(offset: Offset) -> Self {
        let (batches, segments, epochs) = (smallvec![], smallvec![Segment { base: offset, open: None }], smallvec![]);
        Self { batches, segments, epochs, start: offset, high_watermark: offset, end: offset, open: None }
    }

    /// The records from the log start offset on.
    pub(super) fn records(&self) -> impl Iterator<Item = Record> {
        self.batches.iter().flat_map(|batch| batch.records()).filter(|record| record.offset >= self.start)
    }

    /// The records that a consumer can read.
    pub(super) fn served(&self) -> impl Iterator<Item = Record> {
        self.records().filter(|record| record.offset < self.high_watermark)
    }

    /// The batch that contains `offset`, or else the next one.
    pub(super) fn batch_from(&self, offset: Offset) -> Option<Batch> {
        self.batches.iter().copied().find(|batch| batch.next > offset)
    }

    /// The offset that Kafka stores with the file position of `offset` (`LogSegment#read`). It is lower inside a batch, and
    /// higher in a gap.
    pub(super) fn locate(&self, offset: Offset) -> Offset {
        self.batch_from(offset).map_or(self.end, |batch| batch.base)
    }

    pub(super) fn latest_epoch(&self) -> Option<Epoch> {
        self.epochs.last().map(|(epoch, _)| *epoch)
    }

    pub(super) fn assign_epoch(&mut self, epoch: Epoch, offset: Offset) {
        if self.epochs.last().is_none_or(|(latest, start)| *latest != epoch || offset < *start) {
            self.epochs.retain(|(other, start)| *other < epoch && *start < offset);
            self.epochs.push((epoch, offset));
        }
    }

    /// The largest cached epoch up to `epoch`, and the offset at which it ends (`LeaderEpochFileCache#endOffsetFor`).
    pub(super) fn end_of_epoch(&self, epoch: Epoch) -> Option<(Epoch, Offset)> {
        if self.latest_epoch() == Some(epoch) {
            return Some((epoch, self.end));
        }
        let higher = self.epochs.iter().position(|(other, _)| *other > epoch)?;
        // Without an earlier entry, Kafka supposes that the requested epoch lasted until the first one that it knows.
        let found = higher.checked_sub(1).map_or(epoch, |floor| self.epochs[floor].0);
        Some((found, self.epochs[higher].1))
    }

    pub(super) fn append(&mut self, batch: Batch, rules: Rules) {
        // A new replica cannot know where in a leading gap the epoch began. If it is too early, a follower only loses
        // superseded records.
        let is_first = rules.keeps_epoch_starts && self.epochs.is_empty() && self.start == self.end;
        self.assign_epoch(batch.epoch, if is_first { self.end } else { batch.base });
        self.batches.push(batch);
        (self.end, self.open) = (batch.next, batch.leaves_open(self.open));
        self.roll();
    }

    fn roll(&mut self) {
        if self.batches.last().is_some_and(|batch| batch.base >= self.segments[self.segments.len() - 1].base) {
            self.segments.push(Segment { base: self.end, open: self.open });
        }
    }

    pub(super) fn set_high_watermark(&mut self, offset: Offset) {
        self.high_watermark = offset.min(self.end).max(self.start);
    }

    /// A leader looks up the file position of its high watermark before it uses it (`fetchHighWatermarkMetadata`).
    pub(super) fn locate_high_watermark(&mut self, rules: Rules, labels: &mut Labels) {
        let located = self.locate(self.high_watermark);
        self.high_watermark = if rules.clamps_watermark { located.max(self.start) } else { located };
        labels.add_if(self.high_watermark < self.start, Label::WatermarkBelowStart);
    }

    /// The offset below which no transaction is undecided, as far as the replicated records show.
    pub(super) fn last_stable_offset(&self) -> Offset {
        let first = self.open_at(self.high_watermark).map(|first| self.locate(first.max(self.start)));
        first.map_or(self.high_watermark, |first| first.min(self.high_watermark))
    }

    /// The first offset of the transaction that this replica takes to be open at `offset`.
    pub(super) fn open_at(&self, offset: Offset) -> Option<Offset> {
        if offset >= self.end {
            self.open
        } else {
            self.replay(*self.segments.iter().rfind(|one| one.base <= offset)?, offset)
        }
    }

    /// Applies the batches between a producer snapshot and `offset`.
    fn replay(&self, from: Segment, offset: Offset) -> Option<Offset> {
        let batches = self.batches.iter().filter(|batch| from.base < batch.next && batch.next <= offset);
        batches.fold(from.open, |open, batch| batch.leaves_open(open))
    }

    /// Kafka deletes the snapshots up to the log start offset, and replays the log from the latest other one.
    fn rebuild_producers(&mut self) {
        for segment in self.segments.iter_mut().filter(|segment| segment.base <= self.start) {
            segment.open = None;
        }
        let active = self.segments[self.segments.len() - 1];
        self.open = self.replay(Segment { base: active.base.max(self.start), ..active }, self.end);
    }

    /// `UnifiedLog#truncateTo`. A batch around `offset` is removed whole, but the log still ends at `offset`.
    pub(super) fn truncate(&mut self, offset: Offset, setting: &Setting, labels: &mut Labels) {
        if offset >= self.end {
            if setting.mutant != Mutant::EmptyEpochKept {
                self.epochs.retain(|(_, start)| *start < self.end);
            }
            return;
        }
        labels.add(Label::Truncates);
        labels.add_if(self.locate(offset) < offset, Label::TruncatesInsideBatch);
        labels.add_if(offset < self.start, Label::TruncatesBelowLogStart);
        self.segments.retain(|segment| segment.base <= offset);
        if self.segments.is_empty() {
            *self = Self::at(offset);
            return;
        }
        self.batches.retain(|batch| batch.next <= offset);
        self.epochs.retain(|(_, start)| *start < offset);
        (self.start, self.end) = (self.start.min(offset), offset);
        self.high_watermark = self.high_watermark.min(offset);
        self.rebuild_producers();
        self.roll();
    }

    /// `UnifiedLog#maybeIncrementLogStartOffset`. An open transaction stays open, even if its records are deleted.
    pub(super) fn advance_start(&mut self, offset: Offset, labels: &mut Labels) {
        if offset <= self.start {
            return;
        }
        self.start = offset;
        labels.add_if(self.locate(offset) < offset, Label::StartInsideBatch);
        labels.add_if(self.locate(offset) > offset, Label::StartInsideGap);
        labels.add_if(self.truncate_epochs_from_start(), Label::EpochsDropped);
    }

    /// Moves the epoch of the log start offset up to it. Returns true if earlier epochs were dropped.
    fn truncate_epochs_from_start(&mut self) -> bool {
        let Some(first) = self.epochs.iter().rposition(|(_, start)| *start <= self.start) else { return false };
        self.epochs.drain(..first);
        self.epochs[0].1 = self.start;
        first > 0
    }

    /// Retention deletes the segments below `offset`, which is a segment's base.
    pub(super) fn delete_segments(&mut self, offset: Offset, labels: &mut Labels) {
        self.advance_start(offset, labels);
        self.segments.retain(|segment| segment.base >= offset);
        self.batches.retain(|batch| batch.base >= offset);
    }

    /// One cleaning round that merges the segments below `bound`. Markers never expire, and there are no tombstones.
    pub(super) fn clean(&mut self, bound: Offset, rules: Rules, labels: &mut Labels) {
        let old = self.clone();
        let is_superseded = |record: Record| {
            old.records().any(|other| other.key == record.key && record.offset < other.offset && other.offset < bound)
        };
        self.batches.retain(|batch| {
            if batch.next > bound || batch.kind == Kind::Abort {
                return true;
            }
            if batch.kind == Kind::Transactional {
                // The header stays, because it has the producer's last sequence number.
                let is_aborted = old.batches.iter().any(|other| other.kind == Kind::Abort && other.base > batch.base);
                labels.add_if(is_aborted && batch.keys[0].take().is_some(), Label::AbortedRecordRemoved);
                return true;
            }
            for record in batch.records().filter(|record| is_superseded(*record)) {
                batch.keys[usize::from(record.offset - batch.base)] = None;
                labels.add(Label::BatchThinned);
            }
            let is_empty = batch.keys == [None; 2];
            // No epoch can end too late at offset 0.
            let starts_epoch =
                old.epochs.iter().any(|(_, start)| *start > 0 && (batch.base..batch.next).contains(start));
            labels.add_if(is_empty && starts_epoch, Label::EpochStartCleaned);
            // The last committed batch keeps its header, so that a follower can reach the high watermark.
            let stays = !is_empty || batch.next == old.high_watermark || starts_epoch && rules.keeps_epoch_starts;
            labels.add_if(!stays, Label::BatchRemoved);
            stays
        });
        self.segments.retain(|segment| segment.base == old.segments[0].base || segment.base >= bound);
    }

    /// The log start offset and the high watermark in the checkpoint files. Kafka omits a log start offset that the first
    /// segment implies.
    pub(super) fn checkpoint(&self) -> (Offset, Offset) {
        (if self.start > self.segments[0].base { self.start } else { 0 }, self.high_watermark)
    }

    /// Loads the log from its files and checkpoints (`LogLoader#load`). After a crash, the producer state is replayed.
    pub(super) fn load(&mut self, (start, high_watermark): (Offset, Offset), was_clean: bool, labels: &mut Labels) {
        self.end = self.segments[self.segments.len() - 1].base;
        if self.end < start {
            *self = Self::at(start);
            return;
        }
        let start = start.max(self.segments[0].base);
        labels.add_if(start < self.start, Label::StartForgotten);
        self.start = start;
        for batch in self.batches.clone().into_iter().filter(|_| !was_clean) {
            // `LogSegment#recover` adds only the epochs after the cache's last one.
            if self.latest_epoch() < Some(batch.epoch) {
                self.assign_epoch(batch.epoch, batch.base);
            }
        }
        self.epochs.retain(|(_, start)| *start < self.end);
        self.truncate_epochs_from_start();
        self.set_high_watermark(high_watermark);
        for index in (0..self.segments.len()).filter(|_| !was_clean) {
            self.segments[index].open = self.replay(Segment { base: start, open: None }, self.segments[index].base);
        }
        self.rebuild_producers();
    }
}
