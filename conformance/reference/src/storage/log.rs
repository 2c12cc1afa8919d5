//! The log of one partition (Kafka's `UnifiedLog` and `LocalLog`). It consists of segments, of which the last is
//! active, the producer state and the leader epoch cache.
//!
//! | Subject | Module |
//! | --- | --- |
//! | opening after a clean or unclean shutdown | [`recovery`](super::recovery) |
//! | appending as a leader or follower | [`log_append`](super::log_append) |
//! | reading | [`log_read`](super::log_read) |
//! | the high watermark and the last stable offset | `log_bounds` |
//! | rebuilding the producer state | `producer_rebuild` |
//! | truncation and segment deletion | [`log_truncate`](super::log_truncate) |
//! | tiered storage | `log_tier` |
//! | swapping in a cleaned segment | [`swap`](super::swap) |
//!
//! A log belongs to one replica. Callers pass in the current time. After a file system error, the in-memory state may
//! not match the files, so the log must be reopened. Kafka takes the whole log directory offline in that case.

use std::collections::BTreeMap;
use std::ops::Bound;
use std::path::{Path, PathBuf};
use std::sync::Mutex;

use super::checkpoint::TopicPartition;
use super::fs::SharedFs;
use super::leader_epoch_checkpoint::LeaderEpochs;
use super::log_bounds::ReadBounds;
use super::log_config::LogConfig;
use super::log_error::LogError;
use super::log_invariants::Validated;
use super::log_tier::LocalTier;
use super::names::{LeaderEpoch, Millis, Offset};
use super::producer_state::ProducerState;
use super::rules::Rules;
use super::segment::Segment;
use super::segment_files::{FileKind, FileName, FileStage};
use super::transaction_tracker::AbortedTxn;

/// One replica's log of a partition, stored in Kafka's file formats.
#[derive(Debug)]
#[allow(clippy::struct_field_names, reason = "`log_start` is Kafka's name, next to the high watermark's")]
pub struct Log {
    pub(super) fs: SharedFs,
    pub(super) directory: PathBuf,
    pub(super) partition: TopicPartition,
    pub(super) config: LogConfig,
    pub(super) rules: Rules,
    /// The segments by base offset. The last one is active.
    pub(super) segments: BTreeMap<Offset, Segment>,
    pub(crate) log_start: Offset,
    pub(super) high_watermark: Offset,
    pub(super) read_bounds: ReadBounds,
    /// All replicas have the log below this offset. It is `i64::MAX` unless the cleaner waits for replicas.
    pub(super) replicated: Offset,
    pub(super) recovery_point: Offset,
    pub(super) next_offset: Offset,
    pub(super) producers: ProducerState,
    pub(super) epochs: LeaderEpochs,
    pub(super) deletions: Vec<Deletion>,
    /// Set if the broker has a remote log manager.
    pub(crate) tier: Option<LocalTier>,
    /// Only [`Self::validate`] uses it.
    pub(super) validated: Mutex<Validated>,
}

/// A file that was renamed to `.deleted`, and the time at which to unlink it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Deletion {
    pub(super) path: PathBuf,
    pub(super) due: Millis,
}

impl Log {
    /// The directory that contains the log's files.
    #[must_use]
    pub fn directory(&self) -> &Path {
        &self.directory
    }

    /// The partition that the log belongs to.
    #[must_use]
    pub const fn partition(&self) -> &TopicPartition {
        &self.partition
    }

    /// The file system that stores the log.
    #[must_use]
    pub fn fs(&self) -> &SharedFs {
        &self.fs
    }

    /// The topic configuration.
    #[must_use]
    pub const fn config(&self) -> &LogConfig {
        &self.config
    }

    /// Replaces the topic configuration. It applies from the next operation.
    pub fn set_config(&mut self, config: LogConfig) {
        self.config = config;
    }

    /// The variant of Kafka's behaviour that the log follows.
    #[must_use]
    pub const fn rules(&self) -> &Rules {
        &self.rules
    }

    /// The log start offset, which is the lowest readable offset.
    #[must_use]
    pub const fn log_start(&self) -> Offset {
        self.log_start
    }

    /// The log end offset, which the next record will receive.
    #[must_use]
    pub const fn end_offset(&self) -> Offset {
        self.next_offset
    }

    /// The high watermark. All in-sync replicas have the records below it.
    #[must_use]
    pub const fn high_watermark(&self) -> Offset {
        self.high_watermark
    }

    /// The offset below which the log has been flushed to disk.
    #[must_use]
    pub const fn recovery_point(&self) -> Offset {
        self.recovery_point
    }

    /// The producer state.
    #[must_use]
    pub const fn producers(&self) -> &ProducerState {
        &self.producers
    }

    /// The leader epoch cache.
    #[must_use]
    pub const fn epochs(&self) -> &LeaderEpochs {
        &self.epochs
    }

    /// Records that `epoch` starts at the log end offset. A new leader does this before it writes any record
    /// (KAFKA-7415).
    pub(crate) fn assign_epoch(&mut self, epoch: LeaderEpoch) -> Result<(), LogError> {
        let fs = self.fs.clone();
        self.epochs.assign(&*fs, epoch, self.next_offset)
    }

    /// Writes pending truncations of the leader epoch cache to its file. A broker does this in the background.
    pub(crate) fn flush_epochs(&mut self) -> Result<(), LogError> {
        let fs = self.fs.clone();
        self.epochs.flush(&*fs)
    }

    /// Removes expired producers. By default, a broker does this every ten minutes.
    pub(crate) fn expire_producers(&mut self, now: Millis) {
        self.producers.remove_expired(now);
    }

    /// The segments, in offset order.
    pub fn segments(&self) -> impl DoubleEndedIterator<Item = &Segment> {
        self.segments.values()
    }

    /// The base offset of the active segment.
    #[must_use]
    pub fn active_base(&self) -> Offset {
        self.segments.last_key_value().map_or(self.next_offset, |(base, _)| *base)
    }

    /// The segments that overlap `[from, to)`. The first one may start below `from`.
    pub(crate) fn segments_between(&self, from: Offset, to: Offset) -> impl DoubleEndedIterator<Item = &Segment> {
        let first = self.segments.range(..=from).next_back().map_or(from, |(base, _)| *base);
        let range = if from < to { first..to } else { first..first };
        self.segments.range(range).map(|(_, segment)| segment)
    }

    /// The inactive segments, starting with the one that contains `from` (`UnifiedLog#nonActiveLogSegmentsFrom`).
    pub(crate) fn closed_segments_from(&self, from: Offset) -> impl DoubleEndedIterator<Item = &Segment> {
        self.segments_between(from, self.active_base())
    }

    /// The base offset of the segment after the one at `base`, or the log end offset if there is none.
    #[must_use]
    pub(crate) fn end_of(&self, base: Offset) -> Offset {
        let next = self.segments.range((Bound::Excluded(base), Bound::Unbounded)).next();
        next.map_or(self.next_offset, |(base, _)| *base)
    }

    /// Returns the aborted transactions that overlap `[from, to)`. The search starts in the segment that contains
    /// `from` (`LocalLog#collectAbortedTxns`).
    #[must_use]
    pub fn aborted_transactions(&self, from: Offset, to: Offset) -> Vec<AbortedTxn> {
        let first = self.segments.range(..=from).next_back().map_or(from, |(base, _)| *base);
        let mut aborted = Vec::new();
        for segment in self.segments.range(first..).map(|(_, segment)| segment) {
            let found = segment.transaction_index().collect(from, to);
            aborted.extend(found.transactions);
            if found.is_complete {
                break;
            }
        }
        aborted
    }

    /// Closes the active segment and starts a new one at the log end offset. An empty segment with that base offset is
    /// recreated. The closed segment and a producer snapshot are durable when this returns.
    pub fn roll(&mut self, now: Millis) -> Result<(), LogError> {
        self.roll_at(self.next_offset, now)
    }

    /// Rolls a new segment at `base`, the base offset of the next batch.
    pub(super) fn roll_at(&mut self, base: Offset, now: Millis) -> Result<(), LogError> {
        let fs = self.fs.clone();
        let base = base.max(self.next_offset);
        let Some(active) = self.segments.last_entry() else { return Ok(()) };
        active.into_mut().close(&*fs)?;
        self.snapshot_producers_at(base)?;
        self.flush(base)?;
        let segment = Segment::create(&*fs, &self.directory, base, FileStage::Final, &self.config, now)?;
        self.segments.insert(base, segment);
        if self.high_watermark == self.next_offset {
            self.set_high_watermark(self.next_offset);
        }
        Ok(())
    }

    /// Syncs the segments below `to` and the directory, and advances the recovery point to `to`.
    pub fn flush(&mut self, to: Offset) -> Result<(), LogError> {
        if to <= self.recovery_point {
            return Ok(());
        }
        for segment in self.segments_between(self.recovery_point, to) {
            segment.flush(&*self.fs)?;
        }
        self.fs.sync_dir(&self.directory)?;
        self.recovery_point = to;
        Ok(())
    }

    /// Shuts the log down cleanly: takes a producer snapshot and flushes everything.
    pub fn close(&mut self) -> Result<(), LogError> {
        let fs = self.fs.clone();
        self.epochs.flush(&*fs)?;
        if let Some(mut active) = self.segments.last_entry() {
            active.get_mut().close(&*fs)?;
        }
        self.snapshot_producers_at(self.next_offset)?;
        self.recovery_point = self.recovery_point.min(self.active_base());
        self.flush(self.next_offset)?;
        // The flush does nothing if the active segment is empty, but that segment and its snapshot may be new.
        Ok(fs.sync_dir(&self.directory)?)
    }

    /// Renames a segment's files to `.deleted`, including its producer snapshot if `snapshot` is true. They are
    /// unlinked after `file.delete.delay.ms`.
    pub(super) fn delete_segment(&mut self, mut segment: Segment, now: Millis, snapshot: bool) -> Result<(), LogError> {
        let fs = self.fs.clone();
        segment.change_stage(&*fs, FileStage::Deleted)?;
        let due = Millis(now.0.saturating_add(self.config.file_delete_delay_ms.0));
        for kind in FileKind::OF_A_SEGMENT {
            self.deletions.push(Deletion { path: segment.path(kind), due });
        }
        if snapshot {
            self.delete_snapshot(segment.base(), due)?;
        }
        Ok(())
    }

    pub(super) fn delete_snapshot(&mut self, offset: Offset, due: Millis) -> Result<(), LogError> {
        let name = FileName::new(offset, FileKind::Snapshot);
        let to = name.at(FileStage::Deleted).path(&self.directory);
        match self.fs.rename(&name.path(&self.directory), &to) {
            Ok(()) => self.deletions.push(Deletion { path: to, due }),
            Err(e) if e.is_not_found() => {}
            Err(e) => return Err(e.into()),
        }
        Ok(())
    }

    /// Unlinks the `.deleted` files whose delay has passed.
    pub fn run_deletions(&mut self, now: Millis) -> Result<(), LogError> {
        let (due, waiting): (Vec<_>, Vec<_>) =
            std::mem::take(&mut self.deletions).into_iter().partition(|deletion| deletion.due <= now);
        self.deletions = waiting;
        for deletion in due {
            super::fs::remove_if_exists(&*self.fs, &deletion.path)?;
        }
        Ok(())
    }

    /// The total size of the segments' log files in bytes.
    #[must_use]
    pub fn size(&self) -> u64 {
        self.segments.values().map(Segment::size).sum()
    }
}
