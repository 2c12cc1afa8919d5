//! Removes records from either end of a log (docs/protocols/compaction.md 2.7, 2.10). A follower truncates the end when
//! it diverges from the leader (Kafka's `UnifiedLog#truncateTo`). Retention and `DeleteRecords` advance the start
//! (`#deleteOldSegments`, `#maybeIncrementLogStartOffset`).
//!
//! Deletion from the start always removes a prefix, so it never removes a tombstone while leaving an older value of its
//! key.

use super::fs::SharedFs;
use super::log::Log;
use super::log_error::LogError;
use super::names::{Millis, Offset};
use super::segment::Segment;
use super::segment_files::{FileKind, FileStage};

impl Log {
    /// Truncates the log so that it ends at `offset`. A batch that spans `offset` is removed whole, but the log end
    /// offset still becomes `offset`.
    ///
    /// ```text
    /// before   [0 1] [2 3 4] [5]     log end offset 6
    /// to 3     [0 1]                 log end offset 3
    /// ```
    pub fn truncate_to(&mut self, offset: Offset, now: Millis) -> Result<(), LogError> {
        if offset >= self.next_offset {
            // No record is removed, but an epoch without records may start at the log end offset. If it stayed, a
            // follower would request the end of that epoch forever (KAFKA-10706).
            if self.rules.cleans_epochs_at_end {
                self.epochs.truncate_from_end(self.next_offset);
            }
            return Ok(());
        }
        let offset = Offset(offset.0.max(0));
        // No segment starts at or below the offset, so the log must restart there.
        if self.segments.first_key_value().is_none_or(|(first, _)| *first > offset) {
            return self.truncate_fully(offset, now);
        }
        let fs = self.fs.clone();
        let above: Vec<Offset> = self.segments.range(offset.next()..).map(|(base, _)| *base).collect();
        // Delete the last segment first, so that a crash leaves a prefix of the log.
        for base in above.into_iter().rev() {
            if let Some(segment) = self.segments.remove(&base) {
                self.delete_segment(segment, now, false)?;
                fs.sync_dir(&self.directory)?;
            }
        }
        if let Some(active) = self.segments.values_mut().next_back() {
            if self.rules.truncation_loads_timestamp {
                active.load_largest();
            }
            let size = active.size();
            active.truncate_to(&*fs, offset)?;
            if active.size() < size {
                active.set_modified(&*fs, now)?;
            }
            active.flush(&*fs)?;
        }
        fs.sync_dir(&self.directory)?;
        self.next_offset = offset;
        self.recovery_point = self.recovery_point.min(offset);
        self.tier.iter_mut().for_each(|tier| tier.is_truncated = true);
        self.log_start = self.log_start.min(offset);
        // Epochs that start in the removed suffix no longer describe this log.
        self.epochs.truncate_from_end(offset);
        self.rebuild_producers(offset, now)?;
        // After the producer state is rebuilt, completed transactions count as unreplicated again. Setting the high
        // watermark clears them. Kafka does that only if the truncation affects the high watermark; otherwise the next
        // append moves the last stable offset back.
        if self.high_watermark >= offset || self.rules.truncation_keeps_stable_offset {
            self.set_high_watermark(self.high_watermark.min(offset));
        }
        Ok(())
    }

    /// Removes all records, and restarts the log at `offset`.
    pub(crate) fn truncate_fully(&mut self, offset: Offset, now: Millis) -> Result<(), LogError> {
        self.restart_at(offset, offset, now)
    }

    /// Like [`Self::truncate_fully`], for a log whose records from `log_start` to `offset` are remote.
    pub(crate) fn restart_at(&mut self, offset: Offset, log_start: Offset, now: Millis) -> Result<(), LogError> {
        let fs = self.fs.clone();
        for (_, segment) in std::mem::take(&mut self.segments).into_iter().rev() {
            self.delete_segment(segment, now, false)?;
            fs.sync_dir(&self.directory)?;
        }
        self.producers.truncate_fully(&*fs, offset)?;
        self.epochs.clear(&*fs)?;
        let segment = Segment::create(&*fs, &self.directory, offset, FileStage::Final, &self.config, now)?;
        fs.sync_dir(&self.directory)?;
        self.segments.insert(offset, segment);
        self.next_offset = offset;
        self.log_start = log_start;
        self.recovery_point = offset;
        self.tier.iter_mut().for_each(|tier| tier.is_truncated = true);
        if let Some(tier) = self.enabled_tier().filter(|tier| !tier.leaves_local_start) {
            tier.local_start = offset;
        }
        // This writes an empty producer snapshot if the log starts below `offset`.
        if self.tier.is_some() {
            self.rebuild_producers(offset, now)?;
        }
        self.set_high_watermark(offset);
        Ok(())
    }

    /// Handles `DeleteRecords` by advancing the log start offset to `before`. The next retention check deletes the
    /// segments below it.
    ///
    /// Fails if the cleanup policy does not include `delete`, or if `before` is above the high watermark.
    pub fn delete_records(&mut self, before: Offset) -> Result<(), LogError> {
        if !self.config.delete {
            return Err(LogError::PolicyViolation);
        }
        if before > self.high_watermark {
            let (log_start, end) = (self.log_start, self.high_watermark);
            return Err(LogError::OffsetOutOfRange { asked: before, log_start, end });
        }
        self.increment_log_start(before)
    }

    /// Advances a follower's log start offset to match the leader's. Fails if `to` is above the high watermark.
    pub(crate) fn advance_log_start(&mut self, to: Offset) -> Result<(), LogError> {
        if to > self.high_watermark {
            let (log_start, end) = (self.log_start, self.high_watermark);
            return Err(LogError::OffsetOutOfRange { asked: to, log_start, end });
        }
        self.increment_log_start(to)
    }

    /// Returns the first offset of the batch that contains `offset`. Returns `None` if no batch contains it, or if the
    /// batch starts exactly there.
    pub(crate) fn batch_start_of(&self, offset: Offset) -> Result<Option<Offset>, LogError> {
        let Some((_, segment)) = self.segments.range(..=offset).next_back() else { return Ok(None) };
        let Some(found) = segment.find(&*self.fs, offset)? else { return Ok(None) };
        let path = segment.path(FileKind::Log);
        let batch = found.view(&path)?;
        // A v0 or v1 wrapper stores only its last offset, so decode it to find the first.
        let base = if batch.is_legacy() {
            let records = batch.records().map_err(|e| LogError::corrupt(&path, found.position, e.fault))?;
            records.first().map_or(batch.base_offset(), |first| first.offset)
        } else {
            batch.base_offset()
        };
        Ok((base < offset).then_some(base))
    }

    /// Sets the high watermark without clamping it to the log. A mutant does this (KAFKA-9491), and so does the
    /// lookup of its file position.
    pub(crate) fn force_high_watermark(&mut self, offset: Offset) {
        self.high_watermark = offset;
    }

    pub(super) fn increment_log_start(&mut self, offset: Offset) -> Result<(), LogError> {
        if let Some(tier) = self.enabled_tier() {
            tier.local_start = tier.local_start.max(offset);
        }
        if offset > self.log_start {
            let fs: SharedFs = self.fs.clone();
            self.log_start = offset;
            self.high_watermark = self.high_watermark.max(offset);
            self.epochs.truncate_from_start(offset);
            self.producers.on_log_start(&*fs, offset)?;
            self.update_first_unstable();
        }
        Ok(())
    }

    /// Deletes the oldest segments, and returns how many were deleted.
    ///
    /// Segments below the log start offset are always deleted. If the cleanup policy includes `delete`, so are those
    /// beyond `retention.ms` or `retention.bytes`. Deletion stops at the first retained segment, and at the high
    /// watermark.
    pub fn delete_old_segments(&mut self, now: Millis) -> Result<usize, LogError> {
        let mut deleted = 0;
        while let Some((&base, oldest)) = self.segments.first_key_value()
            && self.is_deletable(oldest, now)?
        {
            // A log must always have an active segment, so roll before deleting the last one.
            if self.segments.len() == 1 {
                if oldest.size() == 0 {
                    break;
                }
                self.roll(now)?;
            }
            let Some(segment) = self.segments.remove(&base) else { break };
            self.delete_segment(segment, now, true)?;
            // Sync after each segment, so that a crash never leaves a gap.
            self.fs.sync_dir(&self.directory)?;
            let first = self.segments.first_key_value().map_or(self.next_offset, |(base, _)| *base);
            self.increment_log_start(first)?;
            deleted += 1;
        }
        Ok(deleted)
    }

    fn is_deletable(&self, oldest: &Segment, now: Millis) -> Result<bool, LogError> {
        let end = self.end_of(oldest.base());
        let is_large = |limit: u64| self.size().saturating_sub(oldest.size()) >= limit;
        // A negative retention means no limit.
        Ok(match self.config.retention_ms.filter(|retention| retention.0 >= 0) {
            // The log start offset must not pass the high watermark.
            _ if end > self.high_watermark => false,
            // Kafka compares the next segment's base with the log start, so this never deletes the active segment.
            _ if end <= self.log_start && self.segments.len() > 1 => true,
            _ if !self.config.delete => false,
            _ if self.config.retention_bytes.is_some_and(is_large) => true,
            Some(limit) => now.0.wrapping_sub(oldest.largest_timestamp(&*self.fs)?.0) > limit.0,
            None => false,
        })
    }
}
