//! One replica's log, with its leader epoch cache (Kafka's `UnifiedLog`, `LeaderEpochFileCache` and `Cleaner`).
//!
//! The log rolls after every batch, so the cleaner and retention can stop at any batch that the cleaner has not merged.

use std::hash::{Hash, Hasher};

use serde::{Deserialize, Serialize};

use super::fixes;
use super::labels::{Label, Labels, note_cleaning, note_new_start, note_truncation};
use super::setting::{Mutant, Rules, Setting};
use fencepost_engine::parts::bugs::Bugs;
use fencepost_engine::parts::list::List;

pub type Offset = u8;
pub(super) type Epoch = u8;
pub(crate) type Key = u8;

/// The key of the transaction's record. No other record has it.
pub(super) const TRANSACTIONAL: Key = 2;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Kind {
    #[default]
    Plain,
    Transactional,
    Abort,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Batch {
    pub(crate) base: Offset,
    /// The offset after the batch. The cleaner changes neither bound.
    pub(crate) next: Offset,
    pub(crate) epoch: Epoch,
    pub kind: Kind,
    /// The keys of the records at `base` and after it, unless the cleaner has removed them.
    pub(crate) keys: [Option<Key>; 2],
}

/// Batches are most of a state, and one word is faster to hash than their fields.
#[deny(unused_variables)]
impl Hash for Batch {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        let Self { base, next, epoch, kind, keys } = *self;
        let [first, second] = keys.map(|key| key.unwrap_or(Key::MAX));
        hasher.write_u64(u64::from_le_bytes([base, next, epoch, kind as u8, first, second, 0, 0]));
    }
}

/// A leader writes each offset once in its epoch, so these two identify the record.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Record {
    pub offset: Offset,
    pub epoch: Epoch,
    pub key: Key,
}

impl Batch {
    pub fn records(self) -> impl Iterator<Item = Record> {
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

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(crate) struct Segment {
    pub(crate) base: Offset,
    /// The producer snapshot at `base`: the first offset of the open transaction.
    open: Option<Offset>,
}

/// The bounds allow 13 writes and a transaction, whose marker a second leader can write again.
pub(crate) type Batches = List<Batch, 16>;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Log {
    /// The stored batches. Those below `start` stay until retention deletes their segments.
    pub batches: Batches,
    pub(crate) segments: List<Segment, 18>,
    /// The leader epoch cache: each epoch with its start offset.
    pub epochs: List<(Epoch, Offset), 16>,
    pub start: Offset,
    pub high_watermark: Offset,
    pub end: Offset,
    /// The first offset of the open transaction.
    pub(crate) open: Option<Offset>,
    pub(super) recovery: RecoveryPoint,
}

/// The offset below which the segments are flushed. A start after a crash reads only the others again.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(super) struct RecoveryPoint {
    /// Each roll raises it to the log end offset.
    in_memory: Offset,
    /// A clean shutdown and a truncation write the checkpoint file.
    checkpointed: Offset,
}

impl RecoveryPoint {
    fn written_at(offset: Offset) -> Self {
        Self { in_memory: offset, checkpointed: offset }
    }
}

impl Log {
    /// An empty log, as after `truncateFullyAndStartAt`.
    pub(crate) fn at(offset: Offset) -> Self {
        let (batches, segments, epochs) =
            (List::default(), List::of(Segment { base: offset, open: None }), List::default());
        let recovery = RecoveryPoint::written_at(offset);
        Self { batches, segments, epochs, start: offset, high_watermark: offset, end: offset, open: None, recovery }
    }

    /// The records from the log start offset on.
    pub fn records(&self) -> impl Iterator<Item = Record> {
        self.batches.iter().flat_map(|batch| batch.records()).filter(|record| record.offset >= self.start)
    }

    /// The batch that contains `offset`, or else the next one.
    pub(super) fn batch_from(&self, offset: Offset) -> Option<Batch> {
        self.batches.iter().copied().find(|batch| batch.next > offset)
    }

    /// The offset that Kafka stores with the file position of `offset` (`LogSegment#read`). It is lower inside a batch, and
    /// higher in a gap.
    #[must_use]
    pub fn locate(&self, offset: Offset) -> Offset {
        self.batch_from(offset).map_or(self.end, |batch| batch.base)
    }

    pub(crate) fn latest_epoch(&self) -> Option<Epoch> {
        self.epochs.last().map(|(epoch, _)| *epoch)
    }

    /// `LeaderEpochFileCache#assign`.
    pub(super) fn assign_epoch(&mut self, epoch: Epoch, offset: Offset) {
        // Only an epoch's first offset is cached.
        if self.epochs.last().is_some_and(|(latest, start)| *latest == epoch && *start <= offset) {
            return;
        }
        // Both the epochs and their offsets must rise, so an epoch without records gives way.
        self.epochs.retain(|(other, start)| other < epoch && start < offset);
        self.epochs.push((epoch, offset));
    }

    /// True if a cached epoch begins in this batch. No epoch can end too late at offset 0, so that does not count.
    pub(super) fn starts_epoch(&self, batch: Batch) -> bool {
        self.epochs.iter().any(|(_, start)| *start > 0 && (batch.base..batch.next).contains(start))
    }

    /// The largest cached epoch up to `epoch`, and the offset at which it ends (`LeaderEpochFileCache#endOffsetFor`).
    pub(crate) fn end_of_epoch(&self, epoch: Epoch) -> Option<(Epoch, Offset)> {
        if self.latest_epoch() == Some(epoch) {
            return Some((epoch, self.end));
        }
        let higher = self.epochs.iter().position(|(other, _)| *other > epoch)?;
        // Without an earlier entry, Kafka supposes that the requested epoch lasted until the first one that it knows.
        let found = higher.checked_sub(1).map_or(epoch, |floor| self.epochs[floor].0);
        Some((found, self.epochs[higher].1))
    }

    pub(crate) fn append(&mut self, batch: Batch, rules: Rules) {
        assert!(batch.base >= self.end, "batches do not overlap");
        // After a gap, the batch's base is above the offset at which its epoch really began.
        let epoch_start = fixes::first_epoch_start(rules, self).unwrap_or(batch.base);
        self.assign_epoch(batch.epoch, epoch_start);
        self.batches.push(batch);
        (self.end, self.open) = (batch.next, batch.leaves_open(self.open));
        self.roll();
    }

    fn active_segment(&self) -> Segment {
        *self.segments.last().expect("a log has a segment")
    }

    /// Starts a new segment, unless the active one is empty.
    fn roll(&mut self) {
        if self.batches.last().is_some_and(|batch| batch.base >= self.active_segment().base) {
            self.segments.push(Segment { base: self.end, open: self.open });
            self.recovery.in_memory = self.end;
        }
    }

    pub(super) fn set_high_watermark(&mut self, offset: Offset) {
        self.high_watermark = offset.min(self.end).max(self.start);
    }

    /// A leader looks up the file position of its high watermark before it uses it (`fetchHighWatermarkMetadata`).
    pub(super) fn locate_high_watermark(&mut self, rules: Rules, labels: &mut Labels) {
        // An offset below the first segment has no file position, and stays as it is.
        if self.high_watermark >= self.segments[0].base {
            self.high_watermark = self.locate(self.high_watermark);
        }
        fixes::clamps_watermark(rules, self);
        labels.mark_if(self.high_watermark < self.start, Label::WatermarkBelowStart);
    }

    /// The offset below which no transaction is undecided, as far as the replicated records show.
    #[must_use]
    pub fn last_stable_offset(&self) -> Offset {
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
        let active = self.active_segment();
        self.open = self.replay(Segment { base: active.base.max(self.start), ..active }, self.end);
    }

    /// `UnifiedLog#truncateTo`. A batch around `offset` is removed whole, but the log still ends at `offset`.
    pub(super) fn truncate(&mut self, offset: Offset, setting: &Setting, labels: &mut Labels) {
        if offset >= self.end {
            return self.drop_empty_epoch(setting.bugs);
        }
        note_truncation(labels, self, offset);
        self.segments.retain(|segment| segment.base <= offset);
        // Below the first segment nothing can stay, so the log starts over.
        if self.segments.is_empty() {
            *self = Self::at(offset);
            return;
        }
        self.batches.retain(|batch| batch.next <= offset);
        self.epochs.retain(|(_, start)| start < offset);
        (self.start, self.end) = (self.start.min(offset), offset);
        self.high_watermark = self.high_watermark.min(offset);
        self.recovery = RecoveryPoint::written_at(self.recovery.in_memory.min(offset));
        self.rebuild_producers();
        self.roll();
    }

    /// A former leader can have an epoch without records, which the new leader does not know (KAFKA-10706).
    fn drop_empty_epoch(&mut self, bugs: Bugs<Mutant>) {
        if bugs.has(Mutant::EmptyEpochKept) {
            return;
        }
        self.epochs.retain(|(_, start)| start < self.end);
    }

    /// `UnifiedLog#maybeIncrementLogStartOffset`. An open transaction stays open, even if its records are deleted.
    pub(super) fn advance_start(&mut self, offset: Offset, labels: &mut Labels) {
        assert!(offset <= self.high_watermark, "only committed records are deleted");
        // The log start offset falls only in a truncation.
        if offset <= self.start {
            return;
        }
        self.start = offset;
        self.recovery.in_memory = self.recovery.in_memory.max(offset);
        let has_dropped_epochs = self.truncate_epochs_from_start();
        note_new_start(labels, self, has_dropped_epochs);
    }

    /// Moves the epoch of the log start offset up to it. Returns true if earlier epochs were dropped.
    fn truncate_epochs_from_start(&mut self) -> bool {
        let Some(first) = self.epochs.iter().rposition(|(_, start)| *start <= self.start) else { return false };
        self.epochs = self.epochs[first..].iter().copied().collect();
        self.epochs[0].1 = self.start;
        first > 0
    }

    /// Retention deletes the segments below `offset`, which is a segment's base.
    pub(super) fn delete_segments(&mut self, offset: Offset, labels: &mut Labels) {
        assert!(self.has_segment_at(offset), "retention deletes whole segments");
        self.advance_start(offset, labels);
        self.segments.retain(|segment| segment.base >= offset);
        self.batches.retain(|batch| batch.base >= offset);
    }

    fn has_segment_at(&self, offset: Offset) -> bool {
        self.segments.iter().any(|segment| segment.base == offset)
    }

    /// One cleaning round that merges the segments below `bound`. Markers never expire, and there are no tombstones.
    pub(crate) fn clean(&mut self, bound: Offset, rules: Rules, labels: &mut Labels) {
        assert!(self.has_segment_at(bound), "the cleaner rewrites whole segments");
        let old = *self;
        self.batches.retain_mut(|batch| {
            if batch.next > bound {
                return true;
            }
            let cleaned = old.without_obsolete_records(*batch, bound);
            let stays = old.keeps_batch(cleaned) || fixes::keeps_epoch_start(rules, &old, cleaned);
            note_cleaning(labels, &old, (*batch, cleaned), stays);
            *batch = cleaned;
            stays
        });
        self.segments.retain(|segment| segment.base == old.segments[0].base || segment.base >= bound);
    }

    /// `Cleaner#shouldRetainRecord`, with an offset map of the records below `bound`.
    fn without_obsolete_records(&self, mut batch: Batch, bound: Offset) -> Batch {
        match batch.kind {
            // A later record with the same key supersedes a record.
            Kind::Plain => {
                for record in batch.records() {
                    let is_later = |other: Record| (record.offset + 1..bound).contains(&other.offset);
                    if self.records().any(|other| other.key == record.key && is_later(other)) {
                        batch.keys[usize::from(record.offset - batch.base)] = None;
                    }
                }
            }
            // No consumer needs an aborted record. The cleaner looks up only the markers from the log start offset on.
            Kind::Transactional => {
                let marker = self.batches.iter().find(|other| other.kind == Kind::Abort && other.base > batch.base);
                if marker.is_some_and(|marker| marker.base >= self.start) {
                    batch.keys = [None; 2];
                }
            }
            Kind::Abort => {}
        }
        batch
    }

    /// True if the cleaner writes this batch again, with the records that it has left (`Cleaner#cleanInto`).
    fn keeps_batch(&self, batch: Batch) -> bool {
        if batch.keys != [None; 2] {
            return true;
        }
        // A marker never expires here, and the transaction's header has the producer's last sequence number.
        if batch.kind != Kind::Plain {
            return true;
        }
        // The last committed batch keeps its header, so that a follower can reach the high watermark.
        batch.next == self.high_watermark
    }

    /// The log start offset and the high watermark in the checkpoint files. Kafka omits a log start offset that the first
    /// segment implies.
    pub(crate) fn checkpoint(&self) -> (Offset, Offset) {
        (if self.start > self.segments[0].base { self.start } else { 0 }, self.high_watermark)
    }

    /// Loads the log from its files and checkpoints (`LogLoader#load`). After a crash, the producer state is replayed.
    pub(super) fn load(&mut self, (start, high_watermark): (Offset, Offset), was_clean: bool, labels: &mut Labels) {
        let checkpointed = if was_clean { self.end } else { self.recovery.checkpointed };
        self.end = self.active_segment().base;
        self.recovery = RecoveryPoint { in_memory: checkpointed.min(self.end.max(start)), checkpointed };
        // After a truncation, the whole log can be below the checkpointed log start offset.
        if self.end < start {
            *self = Self { recovery: self.recovery, ..Self::at(start) };
            return;
        }
        if !was_clean {
            self.recover(start);
        }
        // The checkpoint can be older than the last deletion, but deleted segments do not return.
        let start = start.max(self.segments[0].base);
        labels.mark_if(start < self.start, Label::StartForgotten);
        self.start = start;
        // The epoch cache and the high watermark have their own files, which may not match the segments.
        self.epochs.retain(|(_, start)| start < self.end);
        self.truncate_epochs_from_start();
        self.set_high_watermark(high_watermark);
        self.rebuild_producers();
    }

    /// Reads the segments again, from the one that has the recovery point (`LogLoader#recoverLog`). `start` is the
    /// checkpointed log start offset.
    fn recover(&mut self, start: Offset) {
        let flushed = self.segments.iter().rposition(|one| one.base <= self.recovery.checkpointed).unwrap_or(0);
        let first = self.segments[flushed];
        let batches = self.batches;
        for batch in batches.iter().copied().filter(|batch| batch.base >= first.base) {
            // It adds only the epochs after the cache's last one.
            if self.latest_epoch() < Some(batch.epoch) {
                self.assign_epoch(batch.epoch, batch.base);
            }
        }
        // The later producer snapshots are written again. Kafka deletes those up to the log start offset first.
        let first = if first.base > start { first } else { Segment { base: start, open: None } };
        for index in flushed..self.segments.len() {
            self.segments[index].open = self.replay(first, self.segments[index].base);
        }
    }
}
