//! One replica's records, as a comparison reads them.

use std::collections::VecDeque;
use std::sync::atomic::{AtomicBool, Ordering};

use twox_hash::XxHash3_64;

use super::keys::{self, Keys};
use crate::storage::batch_reader::LogBatch;
use crate::storage::error::BatchError;
use crate::storage::record_view::RecordView;

/// A replica's files.
pub trait Source {
    /// The log start offset.
    fn start(&self) -> i64;
    /// True if the cleaner has worked on the log.
    fn is_compacted(&self) -> bool;
    /// True if an epoch after `epoch` had begun at `offset`.
    fn has_epoch_ended(&self, epoch: i32, offset: i64) -> bool;
    /// Adds at most one batch. Returns false at the end of the log.
    fn read(&mut self, records: &mut Records) -> Result<bool, String>;
}

/// The records that have been read, but not compared.
pub struct Records {
    pub(super) start: i64,
    /// The end of what has been read.
    pub end: i64,
    entries: VecDeque<Entry>,
}

impl Records {
    /// Adds the records of a batch, which may have up to `limit` bytes when it is decompressed.
    #[inline(never)]
    pub fn add(&mut self, batch: &LogBatch<'_>, epoch: Option<i32>, limit: usize) -> Result<(), BatchError> {
        self.end = batch.next_offset().0;
        for record in batch.unpacked(limit)?.records()? {
            let is_plain = !batch.is_transactional() && record.offset.0 >= self.start;
            self.entries.push_back(Entry {
                offset: record.offset.0,
                epoch,
                key: record.key.map(keys::hash),
                digest: digest(&record, batch.producer_id().0),
                is_plain_value: is_plain && record.value.is_some(),
                is_plain_tombstone: is_plain && record.value.is_none(),
            });
        }
        Ok(())
    }
}

/// Hashes the fields of a record that neither replication nor the cleaner changes.
fn digest(record: &RecordView<'_>, producer_id: i64) -> u64 {
    let add = |sum: u64, field: Option<&[u8]>| {
        // A null field differs from an empty one.
        XxHash3_64::oneshot([sum, field.map_or(0, XxHash3_64::oneshot)].map(u64::to_le_bytes).as_flattened())
    };
    let numbers = [record.timestamp.0, producer_id].map(i64::to_le_bytes);
    let headers = record.headers.iter().flat_map(|header| [Some(header.key.as_bytes()), header.value.as_deref()]);
    [record.key, record.value].into_iter().chain(headers).fold(XxHash3_64::oneshot(numbers.as_flattened()), add)
}

/// The fields of a record that are compared between replicas. The cleaner changes none of them.
#[derive(Clone, Copy)]
pub(super) struct Entry {
    pub(super) offset: i64,
    pub(super) epoch: Option<i32>,
    pub(super) key: Option<u128>,
    digest: u64,
    /// False for a tombstone or part of a transaction, which the cleaner can remove without a successor.
    pub(super) is_plain_value: bool,
    pub(super) is_plain_tombstone: bool,
}

impl Entry {
    pub(super) fn difference(&self, twin: &Self) -> Option<String> {
        match self.epoch.zip(twin.epoch) {
            Some((one, other)) if one != other => Some(format!("the records have leader epochs {one} and {other}")),
            _ => (self.digest != twin.digest).then(|| "the records differ".to_owned()),
        }
    }
}

/// A position in a replica's log.
pub struct Replica<'a> {
    pub(super) source: Box<dyn Source + 'a>,
    pub(super) records: Records,
    pub(super) last: Option<Entry>,
    pub(super) missed_a_gap: bool,
}

impl<'a> Replica<'a> {
    /// Starts at the first record.
    #[must_use]
    pub fn new(source: Box<dyn Source + 'a>) -> Self {
        let records = Records { start: source.start(), end: 0, entries: VecDeque::new() };
        Self { source, records, last: None, missed_a_gap: false }
    }

    pub(super) fn peek(&mut self) -> Result<Option<Entry>, String> {
        while self.records.entries.is_empty() && self.source.read(&mut self.records)? {}
        Ok(self.records.entries.front().copied())
    }

    /// The offset of the first of these tombstones whose key has a value as its last record here. The cleaner removes the value first.
    pub(super) fn first_missed(mut self, tombstones: &Keys, stop: &AtomicBool) -> Result<Option<i64>, String> {
        let mut missed = Keys::default();
        while let Some(entry) = self.peek()? {
            if stop.load(Ordering::Relaxed) {
                return Err("the run was interrupted".to_owned());
            }
            self.advance(entry);
            match entry.key.and_then(|key| Some((key, tombstones.get(key)?))) {
                Some((key, offset)) if entry.is_plain_value && entry.offset < offset => _ = missed.insert(key, offset),
                Some((key, _)) => missed.remove(key),
                None => {}
            }
        }
        Ok(missed.lowest_offset())
    }

    /// Moves past `entry`. Returns true if the offset before it is absent.
    pub(super) fn advance(&mut self, entry: Entry) -> bool {
        self.records.entries.pop_front();
        self.last.replace(entry).is_none_or(|last| last.offset.saturating_add(1) < entry.offset)
    }
}
