//! Rebuilds a segment's indexes from its log file, and finds the end of its valid batches (Kafka's
//! `LogSegment#recover`).
//!
//! A crash during the rebuild must be detectable. A partial index looks like a sparse one, and an empty transaction
//! index looks like a segment without aborted transactions. The offset index therefore has a temporary name until the
//! rebuild is complete, and opening a log rebuilds any segment that lacks an offset index.

use std::path::Path;
use std::sync::OnceLock;

use super::batch_reader::LogBatch;
use super::fs::{FileSystem, remove_if_exists};
use super::leader_epoch_checkpoint::LeaderEpochs;
use super::log_config::LogConfig;
use super::log_error::LogError;
use super::names::Offset;
use super::offset_index::OffsetIndex;
use super::producer_append::AppendOrigin;
use super::producer_state::ProducerState;
use super::segment::Segment;
use super::segment_batches::SegmentBatches;
use super::segment_files::{FileKind, FileName, FileStage};
use super::time_index::TimeIndex;
use super::transaction_index::TransactionIndex;

impl Segment {
    /// Opens a segment with empty indexes, which [`Self::recover`] then fills. The offset index has a temporary name
    /// until [`Self::finish_rebuild`], so a crash in between causes another rebuild.
    pub(crate) fn rebuild(
        fs: &dyn FileSystem,
        directory: &Path,
        base: Offset,
        config: &LogConfig,
    ) -> Result<Self, LogError> {
        let path = |kind| FileName::new(base, kind).path(directory);
        let max_bytes = config.segment_index_bytes;
        let offset_index = path(FileKind::OffsetIndex);
        remove_if_exists(fs, &offset_index)?;
        fs.sync_dir(directory)?;
        Ok(Self {
            directory: directory.to_owned(),
            base,
            stage: FileStage::Final,
            size: fs.len(&path(FileKind::Log))?,
            index_interval: config.index_interval_bytes,
            offset_index: OffsetIndex::create(fs, &offset_index.with_extension("index.tmp"), base, max_bytes)?,
            time_index: TimeIndex::create(fs, &path(FileKind::TimeIndex), base, max_bytes)?,
            transaction_index: TransactionIndex::create(fs, &path(FileKind::TransactionIndex))?,
            bytes_since_index: 0,
            largest: OnceLock::new(),
            first_timestamp: None,
            created: fs.modified(&path(FileKind::Log))?,
        })
    }

    /// Syncs the rebuilt files, and then gives the offset index its final name.
    pub(crate) fn finish_rebuild(&mut self, fs: &dyn FileSystem) -> Result<(), LogError> {
        self.flush(fs)?;
        fs.sync_dir(&self.directory)?;
        let path = self.path(FileKind::OffsetIndex);
        fs.rename(&path.with_extension("index.tmp"), &path)?;
        self.offset_index.moved_to(path);
        Ok(fs.sync_dir(&self.directory)?)
    }

    /// Replays the segment up to its first invalid batch, rebuilding the indexes and updating `producers` and `epochs`.
    /// Returns the number of remaining bytes, which [`Self::cut_tail`] removes.
    pub(crate) fn recover(
        &mut self,
        fs: &dyn FileSystem,
        producers: &mut ProducerState,
        epochs: &mut LeaderEpochs,
    ) -> Result<u64, LogError> {
        let path = self.path(FileKind::Log);
        let whole = self.size;
        self.reset_indexes(fs)?;
        let mut least = self.base;
        for batch in SegmentBatches::new(fs, &path, 0, whole) {
            let Ok(batch) = batch else { break };
            let view = batch.view(&path)?;
            if view.check_crc().is_err() || view.base_offset() < least || view.last_offset() < view.base_offset() {
                break;
            }
            if !self.can_hold(view.last_offset()) {
                break;
            }
            if let LogBatch::V2(v2) = &view {
                // A batch that cannot be applied to the producer state, such as a malformed marker, is invalid too.
                let Ok(completed) = producers.append(AppendOrigin::Replay, v2) else { break };
                if let Some(completed) = completed {
                    self.end_transaction(fs, producers, &completed)?;
                }
                epochs.recover(fs, v2.leader_epoch(), v2.base_offset())?;
            }
            self.index(fs, &view)?;
            least = view.next_offset();
            producers.set_map_end(least);
        }
        self.close(fs)?;
        // Kafka counts only appended bytes towards the next index entry.
        self.bytes_since_index = 0;
        Ok(whole - self.size)
    }

    /// Truncates the log file at the first invalid batch that [`Self::recover`] found.
    pub(crate) fn cut_tail(&self, fs: &dyn FileSystem) -> Result<(), LogError> {
        let path = self.path(FileKind::Log);
        if fs.len(&path)? > self.size {
            fs.truncate(&path, self.size)?;
            fs.sync(&path)?;
        }
        Ok(())
    }

    fn reset_indexes(&mut self, fs: &dyn FileSystem) -> Result<(), LogError> {
        self.offset_index.truncate_to(fs, self.base)?;
        self.time_index.truncate_to(fs, self.base)?;
        self.transaction_index.truncate_to(fs, self.base)?;
        self.size = 0;
        self.bytes_since_index = 0;
        self.largest.take();
        self.first_timestamp = None;
        Ok(())
    }
}
