//! Finds a transaction index entry whose last stable offset hides a later abort (docs/findings/follower-hides-abort.md).
//!
//! A fetch stops searching the index at the first entry whose last stable offset has reached the end of its batches
//! (`TransactionIndex#collectAbortedTxns`). So no later entry may abort a record below that offset.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use fencepost_reference::storage::transaction_index::ENTRY_BYTES;
use fencepost_reference::storage::transaction_tracker::AbortedTxn;

use super::problems::{Check, Problem};

/// The entry with the highest last stable offset so far.
struct Highest {
    entry: AbortedTxn,
    /// That offset, but no more than the end of the entry's segment, because a search starts at the fetched segment.
    hides_below: i64,
    index: PathBuf,
    position: u64,
}

#[derive(Default)]
pub(super) struct EarlyStop {
    highest: Option<Highest>,
    /// For each ABORT marker of the current segment, the last offset of its transaction's first batch with records.
    pub(super) oldest_records: BTreeMap<i64, i64>,
    reported: Option<PathBuf>,
}

impl EarlyStop {
    /// Takes the index of the segment that ends at `end`, and returns one problem for each index file that hides an abort.
    pub(super) fn end_segment(&mut self, index: &Path, entries: &[AbortedTxn], end: i64) -> Vec<Problem> {
        let (oldest_records, mut problems) = (std::mem::take(&mut self.oldest_records), Vec::new());
        for (entry, position) in entries.iter().zip((0..).step_by(ENTRY_BYTES)) {
            if let (Some(earlier), Some(&record)) = (&self.highest, oldest_records.get(&entry.last_offset.0))
                && record < earlier.hides_below
                && self.reported.as_ref() != Some(&earlier.index)
            {
                let text = format!(
                    "the entry for the abort at {} has the last stable offset {}, so a fetch can miss the abort at {} \
                     and return offset {record} (follower-hides-abort)",
                    earlier.entry.last_offset, earlier.entry.last_stable_offset, entry.last_offset
                );
                problems.push(Problem::new(Check::S9, &earlier.index, earlier.position, Some(record), text));
                self.reported = Some(earlier.index.clone());
            }
            let hides_below = entry.last_stable_offset.0.min(end);
            if self.highest.as_ref().is_none_or(|earlier| earlier.hides_below < hides_below) {
                self.highest = Some(Highest { entry: *entry, hides_below, index: index.to_owned(), position });
            }
        }
        problems
    }
}
