//! Tracks the open transactions while a log is scanned, and checks that data batches, markers and the transaction index
//! agree (docs/protocols/compaction.md 3). See [`Check::S8`], [`Check::S9`] and [`Check::S11`].

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

use super::problems::Check;

/// A violation as (rule, offset, description). The caller adds the file.
pub(super) type Broken = (Check, i64, String);

/// A transaction whose marker has not been read yet.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Open {
    first: i64,
    epoch: i16,
    /// The last offsets of its first and last batches that still have records.
    records: Option<(i64, i64)>,
    keys: Vec<(Box<[u8]>, i64)>,
}

/// The transaction state of a log that is read from its start.
#[derive(Debug, Default)]
pub struct Transactions {
    open: BTreeMap<i64, Open>,
    /// The non-empty ABORT markers in the current segment, as (producer id, offset).
    aborts: BTreeSet<(i64, i64)>,
    /// The last offset of each producer's transactional data.
    last_data: BTreeMap<i64, i64>,
    /// The last offset of each producer's committed records.
    last_committed: BTreeMap<i64, i64>,
}

impl Transactions {
    /// Adds a transactional data batch, which may be empty. Its keys are held until the transaction commits.
    ///
    /// Returns a violation if the producer's open transaction has another epoch, because its marker is then missing.
    pub fn data(
        &mut self,
        producer: i64,
        epoch: i16,
        (first, last): (i64, i64),
        records: usize,
        keys: impl Iterator<Item = (Box<[u8]>, i64)>,
    ) -> Option<Broken> {
        let mut broken = None;
        if let Some(open) = self.open.get(&producer)
            && open.epoch != epoch
        {
            let text = format!(
                "producer {producer} begins a transaction with epoch {epoch}, but the one at {} (epoch {}) has no marker",
                open.first, open.epoch
            );
            broken = Some((Check::S8, open.first, text));
            self.open.remove(&producer);
        }
        let open = self.open.entry(producer).or_insert(Open { first, epoch, records: None, keys: Vec::new() });
        if records > 0 {
            open.records = Some((open.records.map_or(last, |(oldest, _)| oldest), last));
        }
        open.keys.extend(keys);
        self.last_data.insert(producer, last);
        broken
    }

    /// Handles a COMMIT marker, and returns the keys and offsets of the committed records.
    pub fn commit(&mut self, producer: i64) -> Vec<(Box<[u8]>, i64)> {
        let Some(open) = self.open.remove(&producer) else { return Vec::new() };
        self.last_committed.extend(open.records.map(|(_, newest)| (producer, newest)));
        open.keys
    }

    /// The valid first offsets for the transaction index entry that aborts this producer's open transaction. The entry
    /// must cover all of its records and no committed ones. Compaction or retention may have removed the true first
    /// offset.
    pub(super) fn valid_starts(&self, producer: i64, marker: i64) -> RangeInclusive<i64> {
        let lowest = self.last_committed.get(&producer).map_or(0, |last| last.saturating_add(1));
        lowest..=self.oldest_record(producer).unwrap_or(marker)
    }

    /// The last offset of the first batch with records in the producer's open transaction.
    pub(super) fn oldest_record(&self, producer: i64) -> Option<i64> {
        Some(self.open.get(&producer)?.records?.0)
    }

    /// Handles an ABORT marker. `is_listed` is true if the segment's transaction index has an entry for it. Returns a
    /// violation if aborted records remain without an entry.
    pub fn abort(&mut self, producer: i64, offset: i64, is_listed: bool) -> Option<Broken> {
        self.aborts.insert((producer, offset));
        let open = self.open.remove(&producer)?;
        (open.records.is_some() && !is_listed).then(|| {
            let text = format!(
                "the ABORT of producer {producer} at {offset} ends a transaction that starts at {}, but the \
                 transaction index has no entry for it",
                open.first
            );
            (Check::S9, offset, text)
        })
    }

    /// Handles a marker that the cleaner has emptied. Returns a violation if its transaction still has a batch.
    pub fn emptied_marker(&mut self, producer: i64, offset: i64) -> Option<Broken> {
        let open = self.open.remove(&producer)?;
        let text = format!(
            "the marker of producer {producer} at {offset} was emptied, but its transaction still has a batch at {}",
            open.first
        );
        Some((Check::S8, offset, text))
    }

    /// Ends a segment. Returns a violation for each index entry (producer id, last offset) that has no ABORT marker in
    /// it.
    pub fn end_of_segment(&mut self, entries: impl Iterator<Item = (i64, i64)>) -> Vec<Broken> {
        let aborts = std::mem::take(&mut self.aborts);
        entries
            .filter(|entry| !aborts.contains(entry))
            .map(|(producer, offset)| {
                let text = format!(
                    "the transaction index lists an abort by producer {producer} at {offset}, but the marker is missing"
                );
                (Check::S11, offset, text)
            })
            .collect()
    }

    /// Ends the log, and returns a violation for each open transaction that starts below `first_dirty`. The cleaner
    /// stops at the last stable offset, so such a transaction must have lost its marker.
    #[must_use]
    pub fn end(&self, first_dirty: Option<i64>) -> Vec<Broken> {
        let Some(first_dirty) = first_dirty else { return Vec::new() };
        let lost = self.open.iter().filter(|(_, open)| open.first < first_dirty);
        lost.map(|(producer, open)| {
            let text = format!(
                "the transaction of producer {producer} that begins at {} lies below the cleaner's checkpoint \
                 {first_dirty}, and has no marker",
                open.first
            );
            (Check::S8, open.first, text)
        })
        .collect()
    }

    /// Forgets the open transactions, because their markers may be in unread batches. Returns true if there were any.
    pub(super) fn forget_open(&mut self) -> bool {
        !std::mem::take(&mut self.open).is_empty()
    }

    /// The first offset of the oldest open transaction.
    #[must_use]
    pub(super) fn first_open(&self) -> Option<i64> {
        self.open.values().map(|open| open.first).min()
    }

    /// True if the producer has transactional data at or above `offset`.
    #[must_use]
    pub(super) fn has_data_from(&self, producer: i64, offset: i64) -> bool {
        self.last_data.get(&producer).is_some_and(|last| *last >= offset)
    }
}
