//! The local part of a log with tiered storage (docs/protocols/tiering.md; Kafka's `UnifiedLog`).
//!
//! ```text
//! offset     0  1  2  3  4  5  6
//! remote     [0  1][2  3]             log start 0, highest remote offset 3
//! local            [2  3][4  5  6]    local start 2
//! ```
//!
//! The epoch cache and the producer state cover the whole log, although its first segments are only remote.

use super::batch_reader::{BatchReader, LogBatch};
use super::epoch_cache::EpochEntry;
use super::fs;
use super::log::Log;
use super::log_error::LogError;
use super::names::{Millis, Offset};
use super::producer_append::AppendOrigin;
use super::segment_files::{FileKind, FileName};

/// The topic's settings for tiered storage.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TopicTiering {
    /// `remote.storage.enable`.
    pub enabled: bool,
    /// `remote.log.copy.disable`.
    pub copy_disabled: bool,
}

impl TopicTiering {
    pub(crate) const fn copies(self) -> bool {
        self.enabled && !self.copy_disabled
    }
}

/// The settings with which a broker that has a remote log manager opens a log. `LocalTier` describes them.
#[derive(Debug, Clone, Copy)]
pub struct TierSetup {
    pub(crate) topic: TopicTiering,
    pub(crate) leaves_local_start: bool,
    pub(crate) omits_log_start: bool,
}

/// What a log knows about its tiers, on a broker that has a remote log manager. None of it is stored.
#[derive(Debug, Clone, Copy)]
pub(crate) struct LocalTier {
    pub(crate) topic: TopicTiering,
    /// Kafka maintains it only while tiering is on, and no truncation within the local segments lowers it.
    pub(crate) local_start: Offset,
    /// Local retention can delete the records up to this offset.
    pub(crate) highest_remote: Offset,
    /// True from a truncation until the remote tier has applied its fixes for that.
    pub(crate) is_truncated: bool,
    /// Mutant: a restart of the log at another offset does not move `local_start` (KAFKA-15695).
    pub(crate) leaves_local_start: bool,
    /// Mutant: the checkpoint treats the log start offset as if tiering were off (KAFKA-16146).
    pub(crate) omits_log_start: bool,
}

impl Log {
    /// The log's tiers, if tiering is on.
    pub(crate) fn enabled_tier(&mut self) -> Option<&mut LocalTier> {
        self.tier.as_mut().filter(|tier| tier.topic.enabled)
    }

    pub(crate) fn is_tiered(&self) -> bool {
        self.tier.is_some_and(|tier| tier.topic.enabled)
    }

    /// The base offset of the first local segment.
    pub(crate) fn first_base(&self) -> Offset {
        self.segments.first_key_value().map_or(self.log_start, |(base, _)| *base)
    }

    pub(crate) fn local_start(&self) -> Offset {
        self.tier.map_or(self.log_start, |tier| tier.local_start)
    }

    pub(crate) fn highest_remote(&self) -> Offset {
        self.tier.map_or(Offset(-1), |tier| tier.highest_remote)
    }

    /// `UnifiedLog#updateHighestOffsetInRemoteStorage`.
    pub(crate) fn raise_highest_remote(&mut self, offset: Offset) {
        if let Some(tier) = self.enabled_tier() {
            tier.highest_remote = tier.highest_remote.max(offset);
        }
    }

    /// True if a fetch that the local log has refused belongs to the remote tier
    /// (`ReplicaManager#handleOffsetOutOfRangeError`).
    pub(crate) fn has_moved(&self, offset: Offset) -> bool {
        self.is_tiered() && self.log_start <= offset && offset < self.local_start()
    }

    /// One pass of local retention, in which the records below `too_old` have expired (`UnifiedLog#deleteOldSegments`).
    /// Whatever the highest remote offset says, the records from `proven` on do not count as uploaded.
    pub(crate) fn delete_local(&mut self, too_old: Offset, proven: Offset, now: Millis) -> Result<(), LogError> {
        let start = if self.is_tiered() { self.local_start() } else { self.log_start };
        let uploaded = self.highest_remote().next().min(proven);
        self.delete_local_below(start.min(self.active_base()), uploaded, now)?;
        self.delete_local_below(too_old, uploaded, now)
    }

    /// Deletes the first segments that end at or below `bound` (`UnifiedLog#deletableSegments`, `#deleteSegments`).
    fn delete_local_below(&mut self, bound: Offset, uploaded: Offset, now: Millis) -> Result<(), LogError> {
        let copies = self.tier.is_some_and(|tier| tier.topic.copies());
        let (mut deletable, mut rolls) = (Vec::new(), false);
        for segment in self.segments() {
            let (end, is_active) = (self.end_of(segment.base()), segment.base() == self.active_base());
            if end > bound.min(self.high_watermark) || segment.size() == 0 {
                break;
            }
            // An expired active segment is closed, so that it can be uploaded.
            rolls = is_active && self.is_tiered();
            // Nothing is lost if the segment is uploaded, or if nobody may read it any more.
            if copies && end > uploaded && (is_active || end > self.log_start) {
                break;
            }
            // A log must always have an active segment.
            rolls |= is_active;
            deletable.push(segment.base());
        }
        if rolls {
            self.roll(now)?;
        }
        let Some(end) = deletable.last().map(|base| self.end_of(*base)) else { return Ok(()) };
        match self.enabled_tier() {
            Some(tier) if copies => tier.local_start = tier.local_start.max(end),
            _ => self.increment_log_start(end)?,
        }
        for base in deletable {
            let segment = self.segments.remove(&base).expect("the segment was just listed");
            self.delete_segment(segment, now, true)?;
        }
        Ok(self.fs.sync_dir(&self.directory)?)
    }

    /// The bytes of the producer snapshot at `offset`, if there is one.
    pub(crate) fn snapshot_at(&self, offset: Offset) -> Result<Option<Vec<u8>>, LogError> {
        let path = FileName::new(offset, FileKind::Snapshot).path(&self.directory);
        Ok(self.fs.exists(&path)?.then(|| fs::read_all(&*self.fs, &path)).transpose()?)
    }

    /// Adds the epochs of another log to the cache.
    pub(crate) fn install_epochs(&mut self, entries: &[EpochEntry]) -> Result<(), LogError> {
        let fs = self.fs.clone();
        entries.iter().try_for_each(|entry| self.epochs.assign(&*fs, entry.epoch, entry.start_offset))
    }

    /// Gives an empty log the producer state that results from these remote batches.
    pub(crate) fn replay_remote(&mut self, batches: &[u8]) -> Result<(), LogError> {
        self.producers.truncate_fully(&*self.fs, self.log_start)?;
        for batch in BatchReader::new(batches) {
            if let Ok(LogBatch::V2(batch)) = batch
                && let Some(completed) = self.producers.append(AppendOrigin::Replay, &batch)?
            {
                self.producers.complete(&completed);
            }
        }
        self.snapshot_producers_at(self.next_offset)?;
        self.set_high_watermark(self.next_offset);
        Ok(())
    }

    /// Loads the producer state of an empty log from a downloaded snapshot (`TierStateMachine#buildProducerSnapshotFile`).
    pub(crate) fn install_snapshot(&mut self, snapshot: &[u8], keeps_file: bool, now: Millis) -> Result<(), LogError> {
        let path = FileName::new(self.next_offset, FileKind::Snapshot).path(&self.directory);
        self.producers.truncate_fully(&*self.fs, Offset(0))?;
        // Kafka writes the file first. It has the name of the truncation's empty snapshot, so the line above deletes it.
        if keeps_file {
            fs::replace(&*self.fs, &path, snapshot)?;
        }
        self.rebuild_producers(self.next_offset, now)?;
        self.set_high_watermark(self.next_offset);
        Ok(())
    }
}
