//! One replica's local log (`UnifiedLog` and `LogLoader`).
//!
//! ```text
//! offset      0    1    2    3    4
//! remote     [e0   e0] [e1]
//! local                [e1] [e1   e2
//!             ^start    ^local_start
//!                            ^uploaded
//! ```

use serde::{Deserialize, Serialize};

use super::epochs::{Epoch, Epochs, MOST_RECORDS, Offset};
use super::labels::Label;
use super::producers::{Producer, Snapshots};
use super::setting::{Context, Mutant};
use fencepost_engine::parts::list::List;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Kind {
    #[default]
    Plain,
    /// A record of the only transactional producer.
    Transactional,
    Abort,
}

/// A leader writes each offset once in its epoch, so two records at one offset differ in their epochs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Record {
    pub epoch: Epoch,
    pub kind: Kind,
}

/// The records from offset 0 on.
pub(crate) type Records = List<Record, MOST_RECORDS>;

/// An entry of a transaction index.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Aborted {
    pub first: Offset,
    pub marker: Offset,
}

pub(super) type Aborts = List<Aborted, 3>;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct LocalSegment {
    pub base: Offset,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Log {
    /// The replica has only the records from its first segment on. The earlier ones are those that its log continues, which
    /// the properties need.
    pub records: Records,
    pub segments: List<LocalSegment, { MOST_RECORDS + 1 }>,
    pub epochs: Epochs,
    /// `remote.storage.enable`.
    pub is_tiered: bool,
    pub start: Offset,
    /// Kafka keeps this apart from the first segment's base, and does not update it at every change of the segments.
    pub local_start: Offset,
    /// The replica believes that every offset below this one is uploaded (`highestOffsetInRemoteStorage` + 1). A restart resets it.
    pub uploaded: Offset,
    pub high_watermark: Offset,
    pub(crate) producer: Producer,
    pub(crate) snapshots: Snapshots,
    /// False in a search without transactions, where the snapshots would only add states.
    pub(crate) has_snapshot_files: bool,
    /// The transaction indexes of the local segments.
    pub(crate) aborts: Aborts,
}

impl Log {
    pub(crate) fn new(is_tiered: bool, has_snapshot_files: bool) -> Self {
        Self {
            records: Records::default(),
            segments: List::of(LocalSegment::default()),
            epochs: Epochs::default(),
            is_tiered,
            start: 0,
            local_start: 0,
            uploaded: 0,
            high_watermark: 0,
            producer: Producer::Unknown,
            snapshots: Snapshots::default(),
            has_snapshot_files,
            aborts: Aborts::default(),
        }
    }

    #[must_use]
    pub fn end(&self) -> Offset {
        self.records.length()
    }

    /// The first offset on the local disk.
    #[must_use]
    pub fn base(&self) -> Offset {
        self.segments[0].base
    }

    pub(crate) fn active(&self) -> LocalSegment {
        self.segments[self.segments.len() - 1]
    }

    /// Each local segment's base and the offset after it. The last one is the active segment.
    pub(crate) fn ranges(&self) -> impl Iterator<Item = (Offset, Offset)> {
        let nexts = self.segments.iter().skip(1).map(|segment| segment.base).chain([self.end()]);
        self.segments.iter().map(|segment| segment.base).zip(nexts)
    }

    pub(crate) fn append(&mut self, record: Record) {
        let offset = self.end();
        self.epochs.assign(record.epoch, offset);
        // A marker enters the index only if the producer state knows the transaction that it ends.
        if let (Kind::Abort, Some(first)) = (record.kind, self.open()) {
            self.aborts.push(Aborted { first, marker: offset });
        }
        self.producer = self.producer.after(record, offset);
        self.records.push(record);
    }

    pub(super) fn roll(&mut self) {
        assert!(self.active().base < self.end(), "an empty segment does not roll");
        self.segments.push(LocalSegment { base: self.end() });
        self.take_snapshot(self.end());
    }

    pub(super) fn set_high_watermark(&mut self, offset: Offset) {
        self.high_watermark = offset.min(self.end()).max(self.start);
    }

    /// The offset below which no transaction is undecided, as far as the replicated records show.
    pub(crate) fn last_stable_offset(&self) -> Offset {
        let unreplicated = self.aborts.iter().find(|aborted| aborted.marker >= self.high_watermark);
        let first = unreplicated.map(|aborted| aborted.first).or(self.open());
        first.map_or(self.high_watermark, |first| first.max(self.start).min(self.high_watermark))
    }

    /// `updateHighestOffsetInRemoteStorage`, which never lowers the offset.
    pub(super) fn raise_uploaded(&mut self, next: Offset) {
        if self.is_tiered {
            self.uploaded = self.uploaded.max(next);
        }
    }

    /// `maybeIncrementLogStartOffset`. Returns false for an offset above the high watermark, where Kafka throws.
    pub(super) fn advance_start(&mut self, offset: Offset) -> bool {
        if offset > self.high_watermark {
            return false;
        }
        if self.is_tiered {
            self.local_start = self.local_start.max(offset);
        }
        if offset > self.start {
            self.start = offset;
            self.epochs.truncate_from_start(offset);
        }
        true
    }

    /// Deletes the closed segments that end at or below `bound` (`deletableSegments` and `deleteSegments`). `copies` is true if
    /// the topic uploads its segments.
    pub(super) fn delete_segments(&mut self, bound: Offset, copies: bool, context: &mut Context<'_>) {
        // The log start offset must never pass the high watermark.
        let mut bound = bound.min(self.high_watermark);
        // Only the belief in an upload protects the records that consumers may still read.
        if copies {
            bound = bound.min(self.uploaded.max(self.start));
        }
        let Some(next) = self.segments.iter().skip(1).map(|segment| segment.base).rfind(|base| *base <= bound) else {
            return;
        };
        if copies {
            self.local_start = self.local_start.max(next);
            context.mark(Label::LocalCopyDeleted);
        } else {
            // Without uploads, the records are gone.
            context.mark_if(next > self.start, Label::LocalRetentionMovesStart);
            self.advance_start(next);
        }
        let segments = self.segments;
        self.snapshots.retain(|one| one.offset >= next || segments.iter().all(|segment| segment.base != one.offset));
        self.segments.retain(|segment| segment.base >= next);
        self.aborts.retain(|aborted| aborted.marker >= next);
    }

    /// `truncateFullyAndStartAt`. The empty log continues `earlier`.
    pub(super) fn restart_after(&mut self, earlier: &[Record], start: Offset, context: &mut Context<'_>) {
        self.records = earlier.iter().copied().collect();
        let end = self.end();
        assert!(start <= end, "a log does not start after its end");
        self.segments = List::of(LocalSegment { base: end });
        (self.epochs, self.aborts) = (Epochs::default(), Aborts::default());
        (self.start, self.high_watermark) = (start, end);
        self.restore_producer(Producer::Unknown);
        if self.is_tiered && !context.has(Mutant::LocalStartLeftBehind) {
            self.local_start = end;
        }
        self.check_tier_offsets(context);
    }

    /// `truncateTo`.
    pub(crate) fn truncate(&mut self, offset: Offset, context: &mut Context<'_>) {
        if offset >= self.end() {
            return self.epochs.truncate_from_end(self.end());
        }
        context.mark(Label::Truncates);
        if offset < self.base() {
            return self.truncate_below_segments(offset, context);
        }
        self.records.truncate(offset);
        self.segments.retain(|segment| segment.base <= offset);
        self.aborts.retain(|aborted| aborted.marker < offset);
        self.epochs.truncate_from_end(offset);
        self.start = self.start.min(offset);
        self.high_watermark = self.high_watermark.min(offset);
        self.truncate_producer();
        self.check_tier_offsets(context);
    }

    /// Kafka starts a new log at `offset`, although the records below it are still in the remote tier.
    fn truncate_below_segments(&mut self, offset: Offset, context: &mut Context<'_>) {
        let old = *self;
        self.restart_after(&old.records[..offset.into()], offset, context);
        if old.is_tiered && old.start < offset {
            context.mark(Label::TruncatesIntoRemoteRange);
            if context.rules().keeps_tiered_history {
                (self.start, self.epochs) = (old.start, old.epochs);
                self.epochs.truncate_from_end(offset);
                self.restore_producer(Producer::Unknown.replayed(&self.records, self.start));
            }
        }
    }

    /// After a truncation, other records will take the offsets that the replica believes uploaded or deleted. Kafka keeps
    /// both beliefs.
    fn check_tier_offsets(&mut self, context: &mut Context<'_>) {
        context.mark_if(self.uploaded > self.end(), Label::TruncatesBelowUploaded);
        if context.rules().truncates_uploaded_offset {
            self.uploaded = self.uploaded.min(self.end());
        }
        context.mark_if(self.local_start > self.end(), Label::TruncatesBelowLocalStart);
        if context.rules().truncates_local_start {
            self.local_start = self.local_start.min(self.end());
        }
    }

    /// The log start offset in the checkpoint file. Kafka omits one that the first segment implies.
    pub(super) fn start_checkpoint(&self, context: &Context<'_>) -> Offset {
        let is_always_written = self.is_tiered && !context.has(Mutant::StartNotCheckpointed);
        if is_always_written || self.start > self.base() { self.start } else { 0 }
    }

    /// After a crash, Kafka reads each segment from the recovery point on (`LogLoader#recoverSegment`). That rebuilds its
    /// transaction index and the next snapshot, and caches later epochs. `first` is the index of the first such segment.
    fn recovered(mut self, first: usize, start: Offset) -> Self {
        let records = self.records;
        let segments = self.segments;
        self.start = start;
        self.aborts.retain(|aborted| aborted.marker < segments[first].base);
        self.records.truncate(segments[first].base);
        for (index, segment) in segments.iter().enumerate().skip(first) {
            // The snapshots up to the log start offset are deleted, but the segment is read from its base.
            self.rebuild_producer();
            let next = segments.get(index + 1).map_or(records.len(), |next| next.base.into());
            for record in &records[segment.base.into()..next] {
                let epochs = self.epochs;
                self.append(*record);
                if epochs.latest() >= Some(record.epoch) {
                    self.epochs = epochs;
                }
            }
            self.take_snapshot(self.end());
        }
        self.remove_stray_snapshots();
        self
    }

    /// True if the result of a crash depends on how many segments the broker has flushed. The model supposes all closed ones.
    #[must_use]
    pub fn depends_on_recovery_point(&self, start: Offset) -> bool {
        let active = self.segments.len() - 1;
        (0..active).any(|first| self.recovered(first, start) != self.recovered(active, start))
    }

    /// Loads the log from its files and checkpoints (`LogLoader#load`, and the constructor of `UnifiedLog`).
    pub(super) fn load(&mut self, checkpoint: Checkpoint, was_clean: bool, context: &mut Context<'_>) {
        let old_start = self.start;
        if was_clean {
            self.take_snapshot(self.end());
        } else {
            *self = self.recovered(self.segments.len() - 1, checkpoint.start);
        }
        if self.end() < checkpoint.start {
            // A truncation has ended below the checkpoint. No property reads the records that the log skips.
            let mut earlier = self.records;
            (self.end()..checkpoint.start).for_each(|_| earlier.push(Record::default()));
            self.restart_after(&earlier, checkpoint.start, context);
        }
        self.epochs.truncate_from_end(self.end());
        self.epochs.truncate_from_start(checkpoint.start);
        self.local_start = checkpoint.start.max(self.base());
        let has_remote_range = self.is_tiered && !context.has(Mutant::RestartDropsRemoteRange);
        self.start = if has_remote_range { checkpoint.start } else { self.local_start };
        context.mark_if(self.start < old_start, Label::StartForgotten);
        self.uploaded = 0;
        self.set_high_watermark(checkpoint.high_watermark);
        self.load_producer(was_clean);
    }
}

/// The contents of a broker's checkpoint files.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Checkpoint {
    pub start: Offset,
    pub(crate) high_watermark: Offset,
}
