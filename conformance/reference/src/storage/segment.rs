//! A segment: a log file with its offset, time and transaction indexes (Kafka's `LogSegment`).
//!
//! As in Kafka 4.4.0, the indexes are updated per batch instead of per append. A batch gets an entry if more than
//! `index.interval.bytes` were written since the last entry. Cleaned segments follow the same rule
//! (docs/protocols/compaction.md 2.4). [`segment_recovery`](super::segment_recovery) rebuilds indexes.

use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use super::batch::{HEADER_BYTES, LAST_OFFSET_DELTA_AT, MAGIC_AT};
use super::batch_reader::{BatchReader, LogBatch};
use super::fs::FileSystem;
use super::log_config::LogConfig;
use super::log_error::LogError;
use super::names::{Millis, Offset};
use super::offset_index::{OffsetIndex, OffsetPosition, relative_offset};
use super::producer_state::ProducerState;
use super::segment_batches::{SegmentBatches, StoredBatch};
use super::segment_files::{FileKind, FileName, FileStage};
use super::time_index::{TimeIndex, TimestampOffset};
use super::transaction_index::TransactionIndex;

/// One log file and its indexes.
#[derive(Debug, Clone)]
pub struct Segment {
    pub(super) directory: PathBuf,
    pub(super) base: Offset,
    pub(super) stage: FileStage,
    pub(super) size: u64,
    pub(super) index_interval: u64,
    pub(super) offset_index: OffsetIndex,
    pub(super) time_index: TimeIndex,
    pub(super) transaction_index: TransactionIndex,
    pub(super) bytes_since_index: u64,
    /// The segment's largest timestamp and its offset. As in Kafka, it is read from the time index on first use. See
    /// [`Self::truncate_to`] for why that matters.
    pub(super) largest: OnceLock<Option<TimestampOffset>>,
    /// The first batch's max timestamp, from which the segment's age is measured.
    pub(super) first_timestamp: Option<Millis>,
    pub(super) created: Millis,
}

impl Segment {
    /// Creates an empty segment, overwriting any files with the same names.
    pub fn create(
        fs: &dyn FileSystem,
        directory: &Path,
        base: Offset,
        stage: FileStage,
        config: &LogConfig,
        now: Millis,
    ) -> Result<Self, LogError> {
        let path = |kind| FileName::new(base, kind).at(stage).path(directory);
        let max_bytes = config.segment_index_bytes;
        fs.create(&path(FileKind::Log))?;
        fs.set_modified(&path(FileKind::Log), now)?;
        Ok(Self {
            directory: directory.to_owned(),
            base,
            stage,
            size: 0,
            index_interval: config.index_interval_bytes,
            offset_index: OffsetIndex::create(fs, &path(FileKind::OffsetIndex), base, max_bytes)?,
            time_index: TimeIndex::create(fs, &path(FileKind::TimeIndex), base, max_bytes)?,
            transaction_index: TransactionIndex::create(fs, &path(FileKind::TransactionIndex))?,
            bytes_since_index: 0,
            largest: OnceLock::new(),
            first_timestamp: None,
            created: now,
        })
    }

    /// Opens an existing segment. Fails if an index is missing or corrupt, which [`Self::rebuild`] can repair.
    pub(crate) fn open(
        fs: &dyn FileSystem,
        directory: &Path,
        base: Offset,
        stage: FileStage,
        config: &LogConfig,
    ) -> Result<Self, LogError> {
        let path = |kind| FileName::new(base, kind).at(stage).path(directory);
        let max_bytes = config.segment_index_bytes;
        let size = fs.len(&path(FileKind::Log))?;
        let time_index = TimeIndex::open(fs, &path(FileKind::TimeIndex), base, max_bytes)?;
        let offset_index = OffsetIndex::open(fs, &path(FileKind::OffsetIndex), base, max_bytes)?;
        if let Some(beyond) = offset_index.last().filter(|last| u64::from(last.position) >= size) {
            let fault = format!("an entry for byte {} of a log of {size} bytes", beyond.position);
            return Err(LogError::corrupt(&path(FileKind::OffsetIndex), offset_index.size(), fault));
        }
        let segment = Self {
            directory: directory.to_owned(),
            base,
            stage,
            size,
            index_interval: config.index_interval_bytes,
            largest: OnceLock::new(),
            offset_index,
            time_index,
            transaction_index: TransactionIndex::open(fs, &path(FileKind::TransactionIndex), base)?,
            bytes_since_index: 0,
            first_timestamp: None,
            created: fs.modified(&path(FileKind::Log))?,
        };
        if let Some(last) = segment.offset_index.last()
            && !segment.is_right(fs, last)?
        {
            let fault = format!("an entry for byte {}, where no such batch starts", last.position);
            return Err(LogError::corrupt(&path(FileKind::OffsetIndex), segment.offset_index.size(), fault));
        }
        Ok(segment)
    }

    /// The base offset, which is in the file names. No record in the segment has a lower offset.
    #[must_use]
    pub const fn base(&self) -> Offset {
        self.base
    }

    /// The size of the log file in bytes.
    #[must_use]
    pub(crate) const fn size(&self) -> u64 {
        self.size
    }

    /// The offset index.
    #[must_use]
    pub const fn offset_index(&self) -> &OffsetIndex {
        &self.offset_index
    }

    /// The time index.
    #[must_use]
    pub const fn time_index(&self) -> &TimeIndex {
        &self.time_index
    }

    /// The transaction index.
    #[must_use]
    pub const fn transaction_index(&self) -> &TransactionIndex {
        &self.transaction_index
    }

    pub(super) fn transaction_index_mut(&mut self) -> &mut TransactionIndex {
        &mut self.transaction_index
    }

    /// The path of one of the segment's files.
    #[must_use]
    pub fn path(&self, kind: FileKind) -> PathBuf {
        FileName::new(self.base, kind).at(self.stage).path(&self.directory)
    }

    /// The log file's modification time, which determined tombstone expiry before KIP-534.
    pub(crate) fn modified(&self, fs: &dyn FileSystem) -> Result<Millis, LogError> {
        Ok(fs.modified(&self.path(FileKind::Log))?)
    }

    /// Sets the log file's modification time. A cleaned segment inherits that of its last source segment.
    pub(crate) fn set_modified(&self, fs: &dyn FileSystem, at: Millis) -> Result<(), LogError> {
        Ok(fs.set_modified(&self.path(FileKind::Log), at)?)
    }

    /// The largest record timestamp, or the modification time if no record has one (`LogSegment#largestTimestamp`).
    pub(crate) fn largest_timestamp(&self, fs: &dyn FileSystem) -> Result<Millis, LogError> {
        match self.load_largest() {
            Some(largest) if largest.timestamp.0 >= 0 => Ok(largest.timestamp),
            _ => self.modified(fs),
        }
    }

    pub(super) fn load_largest(&self) -> Option<TimestampOffset> {
        *self.largest.get_or_init(|| self.time_index.last())
    }

    /// The max timestamp of the first batch, if there is one.
    pub(crate) fn first_batch_timestamp(&self, fs: &dyn FileSystem) -> Result<Option<Millis>, LogError> {
        if self.first_timestamp.is_some() {
            return Ok(self.first_timestamp);
        }
        let path = self.path(FileKind::Log);
        match self.batches(fs, 0).next().transpose()? {
            Some(batch) => Ok(Some(batch.view(&path)?.max_timestamp())),
            None => Ok(None),
        }
    }

    /// The segment's age in milliseconds for time-based rolling, when a batch with `timestamp` arrives at `now`. It
    /// uses record timestamps if the first batch has one, and the clock otherwise.
    pub(crate) fn waited(&self, fs: &dyn FileSystem, now: Millis, timestamp: Millis) -> Result<i64, LogError> {
        Ok(match self.first_batch_timestamp(fs)? {
            Some(first) if first.0 >= 0 => timestamp.0.wrapping_sub(first.0),
            _ => now.0.wrapping_sub(self.created.0),
        })
    }

    /// True if `offset` is 0 to 2^31-1 above the base offset, so that it fits in an index entry.
    #[must_use]
    pub(crate) fn can_hold(&self, offset: Offset) -> bool {
        relative_offset(self.base, offset).is_some()
    }

    /// Appends complete batches. Their offsets must be above all offsets in the segment.
    pub fn append(&mut self, fs: &dyn FileSystem, bytes: &[u8], now: Millis) -> Result<(), LogError> {
        let path = self.path(FileKind::Log);
        let mut batches = Vec::new();
        for batch in BatchReader::new(bytes) {
            let batch = batch.map_err(|e| LogError::corrupt(&path, self.size + e.position as u64, e.fault))?;
            if !self.can_hold(batch.last_offset()) {
                return Err(LogError::OffsetOverflow { file: path, base: self.base, offset: batch.last_offset() });
            }
            batches.push(batch);
        }
        fs.append(&path, bytes)?;
        fs.set_modified(&path, now)?;
        for batch in batches {
            self.index(fs, &batch)?;
        }
        Ok(())
    }

    /// Updates the indexes and the size for a batch that is stored at position `self.size`.
    pub(super) fn index(&mut self, fs: &dyn FileSystem, batch: &LogBatch<'_>) -> Result<(), LogError> {
        let (timestamp, offset) = (batch.max_timestamp(), batch.last_offset());
        if self.size == 0 {
            self.first_timestamp = Some(timestamp);
        }
        self.note_timestamp(batch);
        if self.bytes_since_index > self.index_interval {
            self.offset_index.append(fs, offset, self.size)?;
            if let Some(largest) = self.load_largest() {
                self.time_index.maybe_append(fs, largest, false)?;
            }
            self.bytes_since_index = 0;
        }
        let bytes = batch.size() as u64;
        self.size += bytes;
        self.bytes_since_index += bytes;
        Ok(())
    }

    /// Iterates over the batches from byte position `start`, which must be a batch boundary.
    #[must_use]
    pub fn batches<'a>(&self, fs: &'a dyn FileSystem, start: u64) -> SegmentBatches<'a> {
        SegmentBatches::new(fs, &self.path(FileKind::Log), start, self.size)
    }

    /// The file position at which to start searching for `offset`.
    ///
    /// An index has no checksum, and a corrupt entry must not hide records. This therefore verifies the closest entry
    /// at or below `offset` against the log file, and returns 0 if it is wrong or missing.
    pub(crate) fn start_of(&self, fs: &dyn FileSystem, offset: Offset) -> Result<u64, LogError> {
        match self.offset_index.entry_for(offset) {
            Some(entry) if self.is_right(fs, entry)? => Ok(u64::from(entry.position)),
            _ => Ok(0),
        }
    }

    /// True if the batch at the entry's position has the entry's offset as its last offset.
    pub(super) fn is_right(&self, fs: &dyn FileSystem, entry: OffsetPosition) -> Result<bool, LogError> {
        let header = fs.read_at(&self.path(FileKind::Log), u64::from(entry.position), HEADER_BYTES)?;
        let at = |from: usize| header.get(from..).and_then(|rest| rest.first_chunk::<4>()).copied();
        let base = header.first_chunk::<8>().map_or(-1, |bytes| i64::from_be_bytes(*bytes));
        // In formats v0 and v1, the first field is already the batch's last offset.
        let delta = match (header.get(MAGIC_AT), at(LAST_OFFSET_DELTA_AT)) {
            (Some(2), Some(delta)) => i64::from(i32::from_be_bytes(delta)),
            (Some(2), None) | (None, _) => return Ok(false),
            (Some(_), _) => 0,
        };
        Ok(base.checked_add(delta) == Some(entry.offset.0))
    }

    /// The first batch whose last offset is `offset` or later (`FileRecords#searchForOffsetFromPosition`).
    pub(crate) fn find(&self, fs: &dyn FileSystem, offset: Offset) -> Result<Option<StoredBatch>, LogError> {
        let path = self.path(FileKind::Log);
        for batch in self.batches(fs, self.start_of(fs, offset)?) {
            let batch = batch?;
            if batch.view(&path)?.last_offset() >= offset {
                return Ok(Some(batch));
            }
        }
        Ok(None)
    }

    /// The offset after the last remaining batch, or the base offset if the segment is empty. Compaction can lower it.
    pub(crate) fn next_offset(&self, fs: &dyn FileSystem) -> Result<Offset, LogError> {
        let path = self.path(FileKind::Log);
        let mut next = self.base;
        for batch in self.batches(fs, self.start_of(fs, Offset(i64::MAX))?) {
            next = batch?.view(&path)?.next_offset();
        }
        Ok(next)
    }

    /// Completes a transaction in the producer state, and indexes it if it was aborted.
    pub(super) fn end_transaction(
        &mut self,
        fs: &dyn FileSystem,
        producers: &mut ProducerState,
        completed: &super::producer_append::CompletedTransaction,
    ) -> Result<(), LogError> {
        let last_stable_offset = producers.last_stable_offset_after(completed);
        if completed.aborted {
            self.transaction_index.append(fs, completed.aborted_transaction(last_stable_offset))?;
        }
        producers.complete(completed);
        Ok(())
    }

    /// Removes all records at or above `offset`. A batch that spans `offset` is removed whole.
    ///
    /// As in Kafka, the segment loses its largest timestamp if that was not used since the segment was opened and the
    /// truncation empties the time index.
    pub(crate) fn truncate_to(&mut self, fs: &dyn FileSystem, offset: Offset) -> Result<(), LogError> {
        let position = self.find(fs, offset)?.map(|batch| batch.position);
        self.offset_index.truncate_to(fs, offset)?;
        self.time_index.truncate_to(fs, offset)?;
        self.transaction_index.truncate_to(fs, offset)?;
        if let Some(position) = position {
            fs.truncate(&self.path(FileKind::Log), position)?;
            self.size = position;
        }
        if self.size == 0 {
            self.first_timestamp = None;
        }
        self.bytes_since_index = 0;
        if self.load_largest().is_some() { self.read_largest_timestamp(fs) } else { Ok(()) }
    }

    /// Recomputes the segment's largest timestamp. The time index is sparse, so the batches after its last entry are
    /// read too (`LogSegment#readLargestTimestamp`).
    fn read_largest_timestamp(&mut self, fs: &dyn FileSystem) -> Result<(), LogError> {
        self.largest.take();
        let path = self.path(FileKind::Log);
        let from = self.load_largest().map_or(self.base, |entry| entry.offset);
        for batch in self.batches(fs, self.start_of(fs, from)?) {
            self.note_timestamp(&batch?.view(&path)?);
        }
        Ok(())
    }

    fn note_timestamp(&mut self, batch: &LogBatch<'_>) {
        let timestamp = batch.max_timestamp();
        if timestamp.0 > self.load_largest().map_or(-1, |largest| largest.timestamp.0) {
            self.largest = Some(TimestampOffset { timestamp, offset: batch.last_offset() }).into();
        }
    }

    /// Adds the largest timestamp to the time index, when the segment is rolled or shut down.
    pub fn close(&mut self, fs: &dyn FileSystem) -> Result<(), LogError> {
        match self.load_largest() {
            Some(largest) => Ok(self.time_index.maybe_append(fs, largest, true)?),
            None => Ok(()),
        }
    }

    /// Syncs the segment's files. The caller must sync the directory.
    pub(crate) fn flush(&self, fs: &dyn FileSystem) -> Result<(), LogError> {
        fs.sync(&self.path(FileKind::Log))?;
        self.offset_index.flush(fs)?;
        self.time_index.flush(fs)?;
        Ok(self.transaction_index.flush(fs)?)
    }

    /// Renames the segment's files to the suffix of `stage`, starting with the log file. Missing files are skipped.
    pub(crate) fn change_stage(&mut self, fs: &dyn FileSystem, stage: FileStage) -> Result<(), LogError> {
        for kind in FileKind::OF_A_SEGMENT {
            let to = FileName::new(self.base, kind).at(stage).path(&self.directory);
            match fs.rename(&self.path(kind), &to) {
                Err(e) if !e.is_not_found() => return Err(e.into()),
                _ => {}
            }
            if kind == FileKind::Log && stage == FileStage::Final {
                // Sync this rename first. If the `.log.swap` file survived a crash, recovery would delete the renamed
                // indexes as replaced files.
                fs.sync_dir(&self.directory)?;
            }
        }
        self.stage = stage;
        self.offset_index.moved_to(self.path(FileKind::OffsetIndex));
        self.time_index.moved_to(self.path(FileKind::TimeIndex));
        self.transaction_index.moved_to(self.path(FileKind::TransactionIndex));
        Ok(())
    }
}
