//! Reads a segment's three indexes, and compares the offset and time indexes with its batches.

use std::io::{self, BufReader, Read};
use std::path::{Path, PathBuf};

use bytes::Buf;
use fencepost_reference::storage::batch_reader::LogBatch;
use fencepost_reference::storage::segment_files::FileKind;
use fencepost_reference::storage::transaction_index::ENTRY_BYTES;
use fencepost_reference::storage::transaction_tracker::AbortedTxn;

use super::listing::{damaged, if_present, open};
use super::problems::{Check, Problem, Problems};

/// The entries of a transaction index. A segment without aborts has no such file.
pub(super) fn aborted(path: &Path) -> io::Result<Vec<AbortedTxn>> {
    let mut bytes = Vec::new();
    if_present(open(path).and_then(|mut file| file.read_to_end(&mut bytes)))?;
    let (entries, rest) = bytes.as_chunks::<ENTRY_BYTES>();
    if !rest.is_empty() {
        return Err(damaged(format!("the last entry has {} of {ENTRY_BYTES} bytes", rest.len())));
    }
    let unsupported = || damaged("an entry has an unsupported version (expected 0)");
    entries.iter().map(|entry| AbortedTxn::from_bytes(entry).ok_or_else(unsupported)).collect()
}

#[derive(Clone, Copy)]
enum Target {
    Position(u64),
    Timestamp(i64),
}

/// An offset index or a time index.
pub(super) struct Index {
    path: PathBuf,
    entry_bytes: usize,
    entries: Vec<(i64, Target)>,
    /// True if zeros follow the entries. Kafka cuts them off when it closes the segment.
    is_preallocated: bool,
    /// How many entries have matched a batch.
    matched: usize,
    mismatch: bool,
    max_timestamp: i64,
}

impl Index {
    pub(super) fn read(path: &Path, kind: FileKind, base: i64) -> io::Result<Self> {
        let entry_bytes = if kind == FileKind::OffsetIndex { 8 } else { 12 };
        let mut file = BufReader::new(open(path)?);
        let (mut entries, mut entry) = (Vec::new(), Vec::new());
        loop {
            entry.clear();
            file.by_ref().take(entry_bytes as u64).read_to_end(&mut entry)?;
            if entry.iter().all(|byte| *byte == 0) {
                break;
            }
            if entry.len() < entry_bytes {
                return Err(damaged(format!("the last entry has {} of {entry_bytes} bytes", entry.len())));
            }
            let mut fields = entry.as_slice();
            let timestamp = (kind == FileKind::TimeIndex).then(|| Target::Timestamp(fields.get_i64()));
            let offset = base.saturating_add(fields.get_i32().into());
            entries.push((offset, timestamp.unwrap_or_else(|| Target::Position(fields.get_u32().into()))));
        }
        let is_preallocated = entry.len() == entry_bytes;
        Ok(Self {
            path: path.to_owned(),
            entry_bytes,
            entries,
            is_preallocated,
            matched: 0,
            mismatch: false,
            max_timestamp: i64::MIN,
        })
    }

    /// Takes the next batch, which starts at `position` with the offset `first`.
    pub(super) fn take(&mut self, batch: &LogBatch<'_>, position: u64, first: i64) {
        self.max_timestamp = self.max_timestamp.max(batch.max_timestamp().0);
        while !self.mismatch
            && let Some(&(offset, target)) = self.entries.get(self.matched)
        {
            let previous = self.entries[..self.matched].last().map(|(offset, _)| *offset);
            let agrees = match target {
                // Older brokers index several batches at once, under the last offset of the last one.
                Target::Position(indexed) if indexed <= position => {
                    indexed == position && offset >= first && previous < Some(first)
                }
                Target::Timestamp(indexed) if offset <= batch.last_offset().0 => {
                    batch.is_legacy() || [batch.max_timestamp().0, self.max_timestamp].contains(&indexed)
                }
                _ => return,
            };
            self.mismatch = !agrees;
            self.matched += usize::from(agrees);
        }
    }

    /// Reports the first wrong entry. The segment's batches end at the offset `end`.
    pub(super) fn finish(self, end: i64, is_active: bool, problems: &mut Problems) {
        let beyond = self.entries[..self.matched].iter().position(|(offset, _)| *offset >= end);
        let number = beyond.unwrap_or(self.matched);
        let Some(&(offset, target)) = self.entries.get(number) else { return };
        // A truncation only moves the end of an open index, which the file does not record
        // (`AbstractIndex#truncateToEntries0`). The old entries stay until new ones overwrite them.
        if is_active && self.is_preallocated {
            return problems.skip(Check::Indexes, "an open index ends with entries that a truncation may have left");
        }
        let text = match target {
            Target::Position(position) => format!("no batch matches the entry for offset {offset} at byte {position}"),
            Target::Timestamp(time) => format!("no batch matches the entry for offset {offset} with timestamp {time}"),
        };
        problems.add(Problem::new(Check::Indexes, &self.path, (number * self.entry_bytes) as u64, Some(offset), text));
    }
}
