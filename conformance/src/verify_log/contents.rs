//! Checks the records of intact batches against the rules of transactions and compaction
//! (docs/protocols/compaction.md 7).

use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::path::Path;

use fencepost_reference::storage::batch_reader::LogBatch;
use fencepost_reference::storage::control::Marker;
use fencepost_reference::storage::record_view::RecordView;
use fencepost_reference::storage::segment_files::FileKind;
use fencepost_reference::storage::transaction_index::ENTRY_BYTES;
use fencepost_reference::storage::transaction_tracker::AbortedTxn;

use super::early_stop::EarlyStop;
use super::indexes;
use super::keys::{Keys, shown};
use super::listing::{Listing, SegmentFile};
use super::problems::{Check, Problem, Problems};
use super::transactions::{Broken, Transactions};

const BELOW_THE_EPOCHS: &str = "records lie below the first leader epoch, as after DeleteRecords";

/// A file and a position in it.
type Place<'a> = (&'a Path, u64);

pub(super) struct Contents<'a> {
    listing: &'a Listing,
    /// The log start offset may have moved up to here since its checkpoint was written.
    latest_start: i64,
    pub(super) transactions: Transactions,
    pub(super) keys: Keys,
    /// The ABORT markers of this segment that end a transaction with records: producer, offset and position.
    aborts: Vec<(i64, i64, u64)>,
    /// For each ABORT marker of this segment, by producer and offset: where its index entry may start.
    valid_starts: BTreeMap<(i64, i64), RangeInclusive<i64>>,
    early_stop: EarlyStop,
}

fn problem((file, position): Place<'_>, (rule, offset, text): Broken) -> Problem {
    Problem::new(rule, file, position, Some(offset), text)
}

fn marker_of(entry: &AbortedTxn) -> (i64, i64) {
    (entry.producer_id.0, entry.last_offset.0)
}

fn wrong_start(entry: &AbortedTxn, valid: &RangeInclusive<i64>) -> Option<Broken> {
    let ((producer, marker), first) = (marker_of(entry), entry.first_offset.0);
    let (rule, fault) = match first {
        _ if valid.contains(&first) => return None,
        _ if first > *valid.end() => (Check::S9, format!("the transaction includes offset {}", valid.end())),
        _ => (Check::S11, format!("the transaction cannot start below {}", valid.start())),
    };
    Some((
        rule,
        marker,
        format!("the entry for producer {producer}'s abort at {marker} starts at {first}, but {fault}"),
    ))
}

fn and_more(count: usize) -> String {
    if count == 0 { String::new() } else { format!(" (and {count} more in this segment)") }
}

impl<'a> Contents<'a> {
    pub(super) fn new(listing: &'a Listing, first_epoch_start: Option<i64>) -> Self {
        let latest_start = listing.start().max(first_epoch_start.unwrap_or(0));
        Self {
            listing,
            latest_start,
            transactions: Transactions::default(),
            keys: Keys::default(),
            aborts: Vec::new(),
            valid_starts: BTreeMap::new(),
            early_stop: EarlyStop::default(),
        }
    }

    pub(super) fn take(
        &mut self,
        batch: &LogBatch<'_>,
        records: &[RecordView<'_>],
        at: Place<'_>,
        problems: &mut Problems,
    ) {
        let (producer, offset) = (batch.producer_id().0, batch.base_offset().0);
        // Records below the log start offset never enter the cleaner's offset map, so their keys may be duplicates.
        let clean = self.listing.start()..self.listing.first_dirty.unwrap_or(0);
        if offset >= clean.end && !batch.is_legacy() && !batch.is_control() && !batch.is_transactional() {
            // Plain records above the checkpoint are most of a log, and no rule applies to them.
            return;
        }
        let clean = records.iter().filter(|record| clean.contains(&record.offset.0));
        let keys = clean.filter_map(|record| Some((record.key?, record.offset.0)));
        let mut broken = None;
        if batch.is_control() {
            match records.first().map(|record| Marker::of(&record.to_record())) {
                None => broken = self.transactions.emptied_marker(producer, offset),
                Some(Err(error)) => broken = Some((Check::Batch, offset, error.to_string())),
                Some(Ok(Some(Marker { commit: true, .. }))) => {
                    for (key, offset) in self.transactions.commit(producer) {
                        self.take_key(&key, offset, at, problems);
                    }
                }
                Some(Ok(Some(_))) => {
                    self.valid_starts.insert((producer, offset), self.transactions.valid_starts(producer, offset));
                    let oldest = self.transactions.oldest_record(producer);
                    self.early_stop.oldest_records.extend(oldest.map(|record| (offset, record)));
                    let needs_entry = self.transactions.abort(producer, offset, false).is_some();
                    self.aborts.extend(needs_entry.then_some((producer, offset, at.1)));
                }
                Some(Ok(None)) => {}
            }
        } else if batch.is_transactional() && batch.last_offset().0 < self.latest_start {
            // This batch may be below the log start offset, where the cleaner drops transaction index entries and
            // markers.
            if offset >= self.listing.start() {
                for rule in [Check::S8, Check::S9, Check::S13] {
                    problems.skip(rule, BELOW_THE_EPOCHS);
                }
            }
        } else if batch.is_transactional() {
            let (epoch, range) = (batch.producer_epoch().0, (offset, batch.last_offset().0));
            let keys = keys.map(|(key, offset)| (key.into(), offset));
            broken = self.transactions.data(producer, epoch, range, records.len(), keys);
        } else {
            keys.for_each(|(key, offset)| self.take_key(key, offset, at, problems));
        }
        problems.extend(broken.map(|broken| problem(at, broken)));
    }

    fn take_key(&mut self, key: &[u8], offset: i64, at: Place<'_>, problems: &mut Problems) {
        let Some(other) = self.keys.take(key, offset) else { return };
        let (older, newer) = (other.min(offset), other.max(offset));
        if older < self.latest_start {
            return problems.skip(Check::S13, BELOW_THE_EPOCHS);
        }
        let text = format!("key {} appears at offsets {older} and {newer}, both below the checkpoint", shown(key));
        problems.add(problem(at, (Check::S13, newer, text)));
    }

    /// Compares the segment's markers with its transaction index, if that is usable.
    ///
    /// A broker writes a marker before its entry. So entries that were read `before` the batches must have their
    /// markers, and markers must have their entries in a second read.
    pub(super) fn end_segment(
        &mut self,
        segment: &SegmentFile,
        before: Option<&[AbortedTxn]>,
        problems: &mut Problems,
    ) {
        let path = self.listing.file(segment.base, FileKind::TransactionIndex);
        let mut aborts = std::mem::take(&mut self.aborts);
        let valid_starts = std::mem::take(&mut self.valid_starts);
        let mut unmarked = self.transactions.end_of_segment(before.into_iter().flatten().map(marker_of)).into_iter();
        let after = indexes::aborted(&path).ok();
        // A running broker can replace the segment at any time, so this check follows the read.
        let after = if segment.is_gone() { None } else { after };
        let (Some(before), Some(after)) = (before, after) else {
            for rule in [Check::S9, Check::S11] {
                problems.skip(rule, "a segment or its transaction index is damaged or was replaced");
            }
            return;
        };
        let next = self.listing.segments.partition_point(|other| other.base <= segment.base);
        let end = self.listing.segments.get(next).map_or(i64::MAX, |next| next.base);
        problems.extend(self.early_stop.end_segment(&path, &after, end));
        let listed: std::collections::BTreeSet<_> = after.iter().map(marker_of).collect();
        aborts.retain(|&(producer, offset, _)| !listed.contains(&(producer, offset)));
        if let [(producer, offset, position), others @ ..] = aborts.as_slice() {
            let lack = if path.exists() { "has no entry for it" } else { "file is missing" };
            let more = and_more(others.len());
            let text =
                format!("producer {producer} aborted at offset {offset}{more}, but the transaction index {lack}");
            problems.add(problem((&segment.log, *position), (Check::S9, *offset, text)));
        } else if let Some((rule, offset, text)) = unmarked.next() {
            let number = before.iter().position(|entry| entry.last_offset.0 == offset).unwrap_or(0);
            let text = text + &and_more(unmarked.len());
            problems.add(problem((&path, (number * ENTRY_BYTES) as u64), (rule, offset, text)));
        } else {
            problems.extend(after.iter().enumerate().find_map(|(number, entry)| {
                let broken = wrong_start(entry, valid_starts.get(&marker_of(entry))?)?;
                Some(problem((&path, (number * ENTRY_BYTES) as u64), broken))
            }));
        }
        if unmarked.len() > 0 && !aborts.is_empty() {
            problems.skip(Check::S11, "the same index violates S9");
        }
    }

    /// Applies the rules that need the whole log and a valid cleaner checkpoint.
    pub(super) fn end_log(&self, first_dirty: i64, problems: &mut Problems) {
        let segment_of = |offset| self.listing.segments.iter().rfind(|segment| segment.base <= offset);
        // The cleaner checkpoint moves up with the log start offset, even past an open transaction. Use it only if it
        // is higher.
        for broken in self.transactions.end(Some(first_dirty).filter(|offset| *offset > self.latest_start)) {
            let file = segment_of(broken.1).map_or(&self.listing.path, |segment| &segment.log);
            problems.add(problem((file, 0), broken));
        }
        // Warn of the stale abort entry bug (docs/findings/stale-abort-entry.md). The next cleaning loads all of this
        // segment's aborted transactions, but reads no marker below the first dirty offset.
        let Some(segment) = segment_of(first_dirty) else { return };
        let path = self.listing.file(segment.base, FileKind::TransactionIndex);
        let Ok(entries) = indexes::aborted(&path) else {
            return problems.skip(Check::N2, "a transaction index is unreadable");
        };
        for (number, (producer, last)) in entries.iter().map(marker_of).enumerate() {
            if last < first_dirty && self.transactions.has_data_from(producer, first_dirty) {
                let text = format!(
                    "producer {producer} aborted at {last}, below the first dirty offset {first_dirty}, and has \
                     transactional data above it: the cleaner may treat that data as aborted"
                );
                problems.add(problem((&path, (number * ENTRY_BYTES) as u64), (Check::N2, last, text)));
            }
        }
    }
}
