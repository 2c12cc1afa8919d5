//! The producers and transactions of a partition (docs/protocols/compaction.md 3.4; Kafka's `ProducerStateManager`).
//! The state results from applying the log's batches in order. Snapshots avoid replaying the whole log.
//!
//! Two kinds of transaction hold back the last stable offset: open ones, and completed ones whose marker is not yet
//! below the high watermark.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use super::batch::RecordBatch;
use super::control::Marker;
use super::fs::FileSystem;
use super::log_error::{AppendError, LogError};
use super::names::{Millis, Offset, ProducerId, Sequence};
use super::producer_admission::Verifications;
use super::producer_append::{AppendOrigin, CompletedTransaction, DataBatch, EndMarker};
use super::producer_entry::ProducerEntry;
use super::producer_snapshot;
use super::rules::{EmptyMarker, Rules};
use super::segment_files::{FileKind, FileName, FileStage};

/// A transaction that holds back the last stable offset.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Transaction {
    producer: ProducerId,
    /// The marker's offset, once there is one.
    last_offset: Option<Offset>,
    /// True if the transaction was restored from a snapshot or a log replay, instead of being seen in a live append.
    reloaded: bool,
}

/// The state of all producers and unstable transactions in a partition.
#[derive(Debug, Clone)]
pub struct ProducerState {
    directory: PathBuf,
    expiration: Millis,
    rules: Rules,
    producers: BTreeMap<ProducerId, ProducerEntry>,
    /// The open transactions, by the offset of their first record.
    ongoing: BTreeMap<Offset, Transaction>,
    /// The completed transactions whose marker is not yet below the high watermark, by first offset.
    unreplicated: BTreeMap<Offset, Transaction>,
    /// The state reflects all batches below this offset.
    map_end: Offset,
    last_snapshot: Offset,
    pub(super) verifications: Verifications,
}

/// The state before an append, for rolling it back.
#[derive(Debug)]
pub(super) struct UndoPoint {
    producers: BTreeMap<ProducerId, Option<ProducerEntry>>,
    ongoing: BTreeMap<Offset, Transaction>,
    unreplicated: BTreeMap<Offset, Transaction>,
    verifications: Verifications,
}

impl ProducerState {
    /// Creates an empty state whose snapshots are in `directory`.
    #[must_use]
    pub(crate) fn new(directory: &Path, expiration: Millis, rules: Rules) -> Self {
        Self {
            directory: directory.to_owned(),
            expiration,
            rules,
            producers: BTreeMap::new(),
            ongoing: BTreeMap::new(),
            unreplicated: BTreeMap::new(),
            map_end: Offset(0),
            last_snapshot: Offset(0),
            verifications: Verifications::default(),
        }
    }

    /// The known producers, by id.
    #[must_use]
    pub fn producers(&self) -> &BTreeMap<ProducerId, ProducerEntry> {
        &self.producers
    }

    /// The offset below which the state reflects all batches.
    #[must_use]
    pub(crate) const fn map_end(&self) -> Offset {
        self.map_end
    }

    /// Records that the state reflects all batches below `offset`.
    pub(crate) fn set_map_end(&mut self, offset: Offset) {
        self.map_end = offset;
    }

    /// The first offset of the oldest transaction that is open or whose marker is not replicated.
    #[must_use]
    pub fn first_unstable_offset(&self) -> Option<Offset> {
        let first = |transactions: &BTreeMap<Offset, Transaction>| transactions.keys().next().copied();
        [first(&self.ongoing), first(&self.unreplicated)].into_iter().flatten().min()
    }

    /// True if the transaction that starts at `first` comes from a snapshot or a replay.
    pub(super) fn was_reloaded(&self, first: Offset) -> bool {
        self.unreplicated.get(&first).or(self.ongoing.get(&first)).is_some_and(|transaction| transaction.reloaded)
    }

    /// The first offset and the producer of each open transaction.
    pub(super) fn open_transactions(&self) -> impl Iterator<Item = (Offset, ProducerId)> {
        self.ongoing.iter().map(|(first, transaction)| (*first, transaction.producer))
    }

    /// True if there is no producer and no unreplicated transaction.
    pub(super) fn is_empty(&self) -> bool {
        self.producers.is_empty() && self.unreplicated.is_empty()
    }

    /// Drops the completed transactions whose marker is below the new high watermark, which lets the last stable offset
    /// advance.
    pub(crate) fn on_high_watermark(&mut self, high_watermark: Offset) {
        self.unreplicated.retain(|_, transaction| transaction.last_offset.is_none_or(|last| last >= high_watermark));
    }

    /// The last stable offset to store in the transaction index for `completed`. It is the first offset of the oldest
    /// other open transaction, or the offset after the marker if there is none.
    #[must_use]
    pub(crate) fn last_stable_offset_after(&self, completed: &CompletedTransaction) -> Offset {
        let others = self.ongoing.iter().find(|(_, transaction)| transaction.producer != completed.producer);
        others.map_or(completed.last_offset.next(), |(first, _)| *first)
    }

    /// Validates and applies a batch that already has its final offsets. A rejected batch leaves the state unchanged.
    /// Returns the transaction that the batch completes, if any.
    pub(crate) fn append(
        &mut self,
        origin: AppendOrigin,
        batch: &RecordBatch<'_>,
    ) -> Result<Option<CompletedTransaction>, AppendError> {
        let producer = batch.producer_id();
        if producer == ProducerId::NONE {
            return Ok(None);
        }
        let mut entry = self.producers.get(&producer).cloned().unwrap_or_else(|| ProducerEntry::empty(producer));
        let open_before = entry.transaction_start;
        let completed = if batch.is_control() {
            self.append_control(&mut entry, origin, batch)?
        } else {
            entry.append_data(origin, &data_batch(batch), self.rules.bugs)?;
            None
        };
        if let (None, Some(first)) = (open_before, entry.transaction_start) {
            let reloaded = origin == AppendOrigin::Replay;
            self.ongoing.insert(first, Transaction { producer, last_offset: None, reloaded });
        }
        self.producers.insert(producer, entry);
        if batch.is_transactional() {
            self.verifications.end(batch);
        }
        Ok(completed)
    }

    /// Like [`Self::append`], but a known producer keeps its last timestamp. Only a mutant does this (KAFKA-9144).
    pub(super) fn append_keeping_timestamp(
        &mut self,
        origin: AppendOrigin,
        batch: &RecordBatch<'_>,
    ) -> Result<Option<CompletedTransaction>, AppendError> {
        let before = self.producers.get(&batch.producer_id()).map(|entry| entry.last_timestamp);
        let completed = self.append(origin, batch)?;
        if let (Some(timestamp), Some(entry)) = (before, self.producers.get_mut(&batch.producer_id())) {
            entry.last_timestamp = timestamp;
        }
        Ok(completed)
    }

    fn append_control(
        &self,
        entry: &mut ProducerEntry,
        origin: AppendOrigin,
        batch: &RecordBatch<'_>,
    ) -> Result<Option<CompletedTransaction>, AppendError> {
        let records = batch.records()?;
        let Some(record) = records.first() else {
            // The cleaner has removed the marker's record, but the batch header still has the producer's epoch. Kafka
            // ignores that epoch, and the fixed variant restores it (docs/findings/epoch-of-an-emptied-marker.md).
            if self.rules.empty_marker == EmptyMarker::RestoresEpoch && batch.producer_epoch() > entry.epoch {
                entry.set_epoch(batch.producer_epoch());
                entry.last_timestamp = batch.max_timestamp();
            }
            return Ok(None);
        };
        let Some(marker) = Marker::of(record)? else { return Ok(None) };
        entry.append_marker(
            origin,
            &EndMarker {
                epoch: batch.producer_epoch(),
                coordinator_epoch: marker.coordinator_epoch,
                commit: marker.commit,
                offset: batch.base_offset(),
                timestamp: record.timestamp,
            },
            self.rules.bugs,
        )
    }

    /// Restores each producer's recent batches from `before`, the state before a segment was replayed from offset
    /// `from`, if the producer's epoch is the same again. This matches Kafka, which merges a replayed segment into the
    /// state at once (`UnifiedLog#loadProducersFromRecords`), and so ignores an epoch change in between.
    pub(super) fn keep_batches_of_unchanged_epochs(
        &mut self,
        before: BTreeMap<ProducerId, ProducerEntry>,
        from: Offset,
    ) {
        for (producer, old) in before {
            if let Some(entry) = self.producers.get_mut(&producer).filter(|entry| entry.epoch == old.epoch) {
                let batches = std::mem::replace(&mut entry.batches, old.batches);
                batches.into_iter().filter(|batch| batch.last_offset >= from).for_each(|batch| entry.push_batch(batch));
            }
        }
    }

    /// Saves the state that an append by these producers can change, in case one of its batches is rejected.
    pub(super) fn undo_point(&self, producers: impl Iterator<Item = ProducerId>) -> UndoPoint {
        UndoPoint {
            producers: producers.map(|producer| (producer, self.producers.get(&producer).cloned())).collect(),
            ongoing: self.ongoing.clone(),
            unreplicated: self.unreplicated.clone(),
            verifications: self.verifications.clone(),
        }
    }

    /// Restores the state saved by [`Self::undo_point`].
    pub(super) fn undo(&mut self, point: UndoPoint) {
        for (producer, entry) in point.producers {
            match entry {
                Some(entry) => self.producers.insert(producer, entry),
                None => self.producers.remove(&producer),
            };
        }
        self.ongoing = point.ongoing;
        self.unreplicated = point.unreplicated;
        self.verifications = point.verifications;
    }

    /// Completes a transaction. Call this after adding an aborted transaction to the transaction index.
    pub(crate) fn complete(&mut self, completed: &CompletedTransaction) {
        if let Some(transaction) = self.ongoing.remove(&completed.first_offset) {
            let ended = Transaction { last_offset: Some(completed.last_offset), ..transaction };
            self.unreplicated.insert(completed.first_offset, ended);
        }
    }

    /// Removes the producers that have been idle for `producer.id.expiration.ms`.
    pub(crate) fn remove_expired(&mut self, now: Millis) {
        self.producers.retain(|_, entry| !entry.is_expired(now, self.expiration));
        self.verifications.remove_expired(now, self.expiration);
    }

    /// Removes all producers and snapshots, for a log that restarts at `offset`.
    pub(crate) fn truncate_fully(&mut self, fs: &dyn FileSystem, offset: Offset) -> Result<(), LogError> {
        self.clear();
        for snapshot in self.snapshots(fs)? {
            self.remove_snapshot(fs, snapshot)?;
        }
        self.last_snapshot = Offset(0);
        self.map_end = offset;
        Ok(())
    }

    /// Deletes the snapshots outside `(log_start, end]`, and loads the newest remaining one. Nothing is loaded if the
    /// state already ends at `end`.
    pub(crate) fn truncate_and_reload(
        &mut self,
        fs: &dyn FileSystem,
        log_start: Offset,
        end: Offset,
        now: Millis,
    ) -> Result<(), LogError> {
        for snapshot in self.snapshots(fs)? {
            if snapshot > end || snapshot <= log_start {
                self.remove_snapshot(fs, snapshot)?;
            }
        }
        if end == self.map_end {
            return self.on_log_start(fs, log_start);
        }
        self.clear();
        self.load(fs, log_start, now)
    }

    /// Updates the state after the log start offset has advanced.
    pub(crate) fn on_log_start(&mut self, fs: &dyn FileSystem, log_start: Offset) -> Result<(), LogError> {
        self.unreplicated.retain(|_, transaction| transaction.last_offset.is_none_or(|last| last >= log_start));
        self.map_end = self.map_end.max(log_start);
        self.last_snapshot = self.snapshots(fs)?.last().copied().unwrap_or(log_start);
        Ok(())
    }

    fn clear(&mut self) {
        self.producers.clear();
        self.ongoing.clear();
        self.unreplicated.clear();
    }

    fn load(&mut self, fs: &dyn FileSystem, log_start: Offset, now: Millis) -> Result<(), LogError> {
        for snapshot in self.snapshots(fs)?.into_iter().rev() {
            match producer_snapshot::read(fs, &self.snapshot_path(snapshot)) {
                Ok(entries) => {
                    for entry in entries.into_iter().filter(|entry| !entry.is_expired(now, self.expiration)) {
                        if let Some(first) = entry.transaction_start {
                            let transaction =
                                Transaction { producer: entry.producer, last_offset: None, reloaded: true };
                            self.ongoing.insert(first, transaction);
                        }
                        self.producers.insert(entry.producer, entry);
                    }
                    self.last_snapshot = snapshot;
                    self.map_end = snapshot;
                    return Ok(());
                }
                Err(LogError::Corrupt { .. }) => self.remove_snapshot(fs, snapshot)?,
                Err(other) => return Err(other),
            }
        }
        self.last_snapshot = log_start;
        self.map_end = log_start;
        Ok(())
    }

    /// Writes a snapshot at [`Self::map_end`], unless there already is one that recent.
    pub(crate) fn take_snapshot(&mut self, fs: &dyn FileSystem) -> Result<(), LogError> {
        if self.map_end > self.last_snapshot {
            producer_snapshot::write(fs, &self.snapshot_path(self.map_end), self.producers.values())?;
            self.last_snapshot = self.map_end;
        }
        Ok(())
    }

    /// The offsets of the snapshots on disk, in ascending order.
    pub fn snapshots(&self, fs: &dyn FileSystem) -> Result<Vec<Offset>, LogError> {
        let names = fs.list(&self.directory)?.into_iter().filter_map(|name| FileName::parse(&name));
        let snapshots = names.filter(|name| name.kind == FileKind::Snapshot && name.stage == FileStage::Final);
        Ok(snapshots.map(|name| name.base_offset).collect())
    }

    /// The open transactions in the snapshots below `end`, each as the snapshot's offset and the producer.
    pub(super) fn open_in_snapshots(
        &self,
        fs: &dyn FileSystem,
        end: Offset,
    ) -> Result<Vec<(Offset, ProducerId)>, LogError> {
        let mut open = Vec::new();
        for snapshot in self.snapshots(fs)?.into_iter().filter(|snapshot| *snapshot < end) {
            let entries = match producer_snapshot::read(fs, &self.snapshot_path(snapshot)) {
                // A corrupt snapshot is never loaded.
                Err(LogError::Corrupt { .. }) => continue,
                entries => entries?,
            };
            let in_transaction = entries.iter().filter(|entry| entry.transaction_start.is_some());
            open.extend(in_transaction.map(|entry| (snapshot, entry.producer)));
        }
        Ok(open)
    }

    /// Removes the snapshot at `offset` if it exists.
    pub(crate) fn remove_snapshot(&self, fs: &dyn FileSystem, offset: Offset) -> Result<(), LogError> {
        Ok(super::fs::remove_if_exists(fs, &self.snapshot_path(offset))?)
    }

    fn snapshot_path(&self, offset: Offset) -> PathBuf {
        FileName::new(offset, FileKind::Snapshot).path(&self.directory)
    }
}

fn data_batch(batch: &RecordBatch<'_>) -> DataBatch {
    let first_sequence = batch.base_sequence();
    DataBatch {
        epoch: batch.producer_epoch(),
        first_sequence,
        last_sequence: if first_sequence == Sequence::NONE { Sequence::NONE } else { batch.last_sequence() },
        first_offset: batch.base_offset(),
        last_offset: batch.last_offset(),
        max_timestamp: batch.max_timestamp(),
        transactional: batch.is_transactional(),
    }
}
