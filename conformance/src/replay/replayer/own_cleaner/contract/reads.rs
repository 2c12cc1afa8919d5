//! What a read or a lookup by time must find.

use std::collections::BTreeSet;

use fencepost_fixtures::compaction::{Answer, Isolation, LogRecord, Read};

use super::{Contract, Entry, Owed};
use crate::protocols::compaction::phrases;
use crate::replay::cause::Promise;
use crate::targets::Place;

/// The most tombstones whose times a failure shows.
const TOMBSTONES_SHOWN: usize = 5;

/// A wrong response to a read.
pub(crate) struct WrongRead {
    pub(crate) breach: Owed,
    /// The offset of the record that the response lacks, although it must stay in the log.
    pub(crate) missing: Option<i64>,
}

impl From<Owed> for WrongRead {
    fn from(breach: Owed) -> Self {
        Self { breach, missing: None }
    }
}

impl Contract {
    /// The offset up to which a consumer must get, and the one that it must not pass.
    pub(crate) fn limits(&self, isolation: Isolation) -> (i64, i64) {
        match isolation {
            Isolation::ReadUncommitted => (self.high_watermark, self.high_watermark),
            Isolation::ReadCommitted => {
                // A log may still wait for the marker of a transaction whose records it has removed.
                let waits_from = self.producers.first_open_below(self.high_watermark).unwrap_or(i64::MAX);
                let reach = self.stable_below(self.high_watermark).min(waits_from);
                (reach, self.highest_stable().min(self.high_watermark))
            }
        }
    }

    /// Judges the records of a read, and returns everything that is wrong. A read of single batches has ended at `next`.
    pub(crate) fn check_read(&mut self, read: &Read, records: &[LogRecord], next: Option<i64>) -> Vec<WrongRead> {
        let mut wrongs = Vec::new();
        let (reach, limit) = self.limits(read.isolation);
        let is_hidden = |entry: &Entry| {
            entry.offset() < read.from || (read.isolation == Isolation::ReadCommitted && self.is_aborted(entry))
        };
        let mut readable = self.entries.iter().filter(|entry| !is_hidden(entry) && entry.batch.start < limit);
        if let Some(wrong) = records.iter().find(|record| !readable.any(|entry| entry.record == **record)) {
            let wrong = phrases::record(wrong);
            let expected = format!("only records that this consumer may read, in order, and not {wrong}");
            wrongs.push((Promise::ReadsAreExact, expected).into());
        }
        let is_skipped = |entry: &&Entry| {
            let is_ahead = entry.batch.start >= limit && (read.from..next.unwrap_or(0)).contains(&entry.offset());
            is_ahead && !entry.may_be_gone
        };
        if let Some(skipped) = self.entries.iter().find(is_skipped) {
            wrongs
                .push(skipped.breach(Promise::ReadsAreExact, "is not readable yet, so `next` must not pass it").into());
        }
        // A read that does not advance claims that nothing follows.
        let until = next.filter(|next| *next > read.from || read.batches == Some(0)).unwrap_or(i64::MAX);
        let is_covered = |entry: &Entry| !is_hidden(entry) && entry.batch.end <= reach && entry.offset() < until;
        let covered: Vec<_> = (0..self.entries.len()).filter(|index| is_covered(&self.entries[*index])).collect();
        let stable = self.highest_stable();
        let replaced = self.replaced(stable);
        let offsets: BTreeSet<_> = records.iter().map(|record| record.0).collect();
        for &index in &covered {
            let entry = &self.entries[index];
            let is_gone = !offsets.contains(&entry.offset());
            let kept: &[Promise] = match (self.protection(entry, stable, replaced[index]), is_gone) {
                (Some((promise, why)), true) if !entry.may_be_gone => {
                    // The record counts as gone only once `note_removal` confirms that.
                    wrongs.push(WrongRead { breach: entry.breach(promise, why), missing: Some(entry.offset()) });
                    continue;
                }
                (Some((promise, _)), false) => &[promise, Promise::ReadsAreExact],
                (None, false) => &[],
                (_, true) if entry.is_tombstone() => &[Promise::TombstoneRemoved, Promise::KeyStaysDeleted],
                (_, true) => &[Promise::ValueRemoved],
            };
            if self.has_cleaned {
                self.tested.extend(kept);
            }
            (self.entries[index].is_gone, self.entries[index].may_be_gone) = (is_gone, is_gone);
        }
        for index in covered {
            if replaced[index] && offsets.contains(&self.entries[index].offset()) {
                wrongs.extend(self.owe_deletion(index, stable).err().map(WrongRead::from));
            }
        }
        self.allow_removals();
        wrongs
    }

    /// The log has removed this record, although it had to stay. Later reads are not blamed for that again.
    pub(crate) fn note_removal(&mut self, offset: i64) {
        let entry = self.entries.iter_mut().find(|entry| entry.offset() == offset).expect("a record that was written");
        (entry.is_gone, entry.may_be_gone) = (true, true);
    }

    /// The clock, and the time from which the retention of each remaining tombstone can count.
    pub(crate) fn describe_times(&self, at: Place) -> String {
        let mut text =
            format!("at {at}, the time is {} ms, and delete.retention.ms is {}", self.now_ms, self.retention_ms);
        let tombstones = self.entries.iter().filter(|entry| entry.is_tombstone() && !entry.is_gone);
        for entry in tombstones.take(TOMBSTONES_SHOWN) {
            let cleaned = entry.retention.started_ms().map_or("has not been cleaned".to_owned(), |started_ms| {
                format!("was first cleaned at {started_ms} ms")
            });
            text = format!("{text}; {} {cleaned}", phrases::record(&entry.record));
        }
        text
    }

    /// A consumer that reads this value now has the whole retention to reach the tombstone that deletes it.
    fn owe_deletion(&mut self, index: usize, stable: i64) -> Result<(), Owed> {
        let value = &self.entries[index];
        if value.is_gone || value.is_tombstone() || self.is_aborted(value) {
            return Ok(());
        }
        let Some(tombstone) = self.successors(value, stable).last().filter(|it| it.is_tombstone()) else {
            return Ok(());
        };
        if tombstone.is_gone {
            return Err(value.breach(Promise::KeyStaysDeleted, "is gone, because its tombstone is"));
        }
        let index = self.entries.partition_point(|entry| entry.offset() < tombstone.offset());
        self.entries[index].retention.postpone();
        Ok(())
    }

    /// A lookup by time must pass no readable record from that time on, and must return a record's own timestamp.
    pub(crate) fn check_look_up(&mut self, time_ms: i64, isolation: Isolation, found: &Answer) -> Result<(), Owed> {
        self.tested.insert(Promise::TimestampsKept);
        let (reach, limit) = self.limits(isolation);
        if let Some(at) = found.first.filter(|at| *at < self.start || self.batch_start(*at) >= limit) {
            return Err((Promise::TimestampsKept, format!("an offset that this consumer may read, and not {at}")));
        }
        for entry in self.entries.iter().filter(|entry| entry.offset() >= self.start) {
            let matches = entry.timestamp_ms >= time_ms;
            let is_passed =
                self.must_be_found(entry, isolation, reach) && found.first.is_none_or(|at| entry.offset() < at);
            let is_found = found.first == Some(entry.offset());
            if (is_passed && matches) || (is_found && !(matches && found.timestamp_ms == Some(entry.timestamp_ms))) {
                let verb = if matches { "is found" } else { "is passed" };
                return Err(
                    entry.breach(Promise::TimestampsKept, &format!("{verb}, with the time {}", entry.timestamp_ms))
                );
            }
        }
        Ok(())
    }

    /// The record with the largest timestamp may be unreadable, a marker or in an emptied batch. Kafka then finds none.
    pub(crate) fn check_max_timestamp(&mut self, isolation: Isolation, found: &Answer) -> Result<(), Owed> {
        let reach = self.limits(isolation).0;
        let readable = self.entries.iter().filter(|entry| self.must_be_found(entry, isolation, reach));
        let largest_ms = readable.map(|entry| entry.timestamp_ms).max();
        let is_all_readable = !self.has_cleaned && self.markers.is_empty() && self.start == 0 && reach == self.end;
        match found.timestamp_ms {
            // Kafka keeps the largest timestamp per segment, so it can find a deleted record.
            Some(_) if found.first.is_some_and(|offset| (0..self.start).contains(&offset)) => Ok(()),
            Some(time_ms) => self.check_look_up(time_ms.max(largest_ms.unwrap_or(time_ms)), isolation, found),
            None if is_all_readable => self.check_look_up(largest_ms.unwrap_or_default(), isolation, found),
            None => Ok(()),
        }
    }

    /// Kafka's lookup also finds aborted records, but a `read_committed` consumer loses nothing if it passes them.
    fn must_be_found(&self, entry: &Entry, isolation: Isolation, reach: i64) -> bool {
        let is_hidden = isolation == Isolation::ReadCommitted && self.is_aborted(entry);
        !entry.is_gone && !is_hidden && entry.offset() >= self.start && entry.batch.end <= reach
    }
}
