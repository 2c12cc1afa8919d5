//! What a compacted log promises its clients, whatever its cleaner's schedule (docs/protocols/compaction.md 7.2).
//!
//! [`Contract`] never cleans. It remembers every write, decides which records may be gone by now, and compares that
//! with what a consumer reads.

mod markers;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use fencepost_fixtures::compaction::{
    Answer, Append, CleanupPolicy, Configure, Crash, Isolation, LogRecord, Operation, Read, TimestampType,
    TransactionResult,
};
use fencepost_fixtures::names::{ProducerName, RecordName};

use super::retention::Retention;
use crate::protocols::compaction::phrases;
use crate::replay::cause::Promise;
use crate::replay::situations;
use crate::targets::Place;

/// The most tombstones whose times a failure shows.
const TOMBSTONES_SHOWN: usize = 5;

/// A broken promise, and what the client should have seen.
pub(super) type Owed = (Promise, String);

/// A wrong response to a read.
pub(super) struct WrongRead {
    pub(super) breach: Owed,
    /// The offset of the record that the response lacks, although it must stay in the log.
    pub(super) missing: Option<i64>,
}

impl From<Owed> for WrongRead {
    fn from(breach: Owed) -> Self {
        Self { breach, missing: None }
    }
}

#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
struct Entry {
    record: LogRecord,
    /// The number of its key in [`Contract::keys`].
    key: Option<usize>,
    batch: Range<i64>,
    producer: Option<ProducerName>,
    /// The batch's producer epoch and first sequence number, if the trace states them.
    header: (Option<i16>, Option<i32>),
    is_transactional: bool,
    timestamp_ms: i64,
    appended_ms: i64,
    /// True once a cleaning could reach it. Like Kafka, a log need not protect it again if the lag rises.
    has_passed_lag: bool,
    retention: Retention,
    /// True if removing it was allowed at some time since it was last read.
    may_be_gone: bool,
    is_gone: bool,
}

impl Entry {
    fn offset(&self) -> i64 {
        self.record.0
    }

    fn is_tombstone(&self) -> bool {
        self.record.2.is_none()
    }

    fn is_within_lag(&self, now_ms: i64, lag_ms: i64) -> bool {
        !self.has_passed_lag && lag_ms > 0 && now_ms.saturating_sub(self.timestamp_ms.min(self.appended_ms)) < lag_ms
    }

    fn breach(&self, promise: Promise, why: &str) -> Owed {
        (promise, format!("{} {why}", phrases::record(&self.record)))
    }
}

struct Marker {
    offset: i64,
    producer: ProducerName,
    result: TransactionResult,
    retention: Retention,
    /// True if the log had it when it last showed that offset.
    is_shown: bool,
}

pub(super) struct Contract {
    entries: Vec<Entry>,
    /// Every step compares all keys, which is faster with their numbers.
    keys: BTreeMap<RecordName, usize>,
    markers: Vec<Marker>,
    pub(super) now_ms: i64,
    pub(super) start: i64,
    pub(super) end: i64,
    high_watermark: i64,
    /// The highest high watermark so far. A restart lowers the high watermark, but its records stay replicated.
    replicated: i64,
    pub(super) retention_ms: i64,
    pub(super) lag_ms: i64,
    pub(super) is_compacted: bool,
    has_append_times: bool,
    has_cleaned: bool,
    /// The promises that a read has seen kept after a cleaning.
    pub(super) tested: BTreeSet<Promise>,
    pub(super) situations: BTreeSet<&'static str>,
}

impl Contract {
    pub(super) fn new(configure: &Configure) -> Self {
        Self {
            entries: Vec::new(),
            keys: BTreeMap::new(),
            markers: Vec::new(),
            now_ms: configure.now_ms,
            start: 0,
            end: 0,
            high_watermark: 0,
            replicated: 0,
            retention_ms: configure.delete_retention_ms,
            lag_ms: configure.min_compaction_lag_ms.unwrap_or(0),
            is_compacted: configure.cleanup_policy.as_ref().is_none_or(|it| it.contains(&CleanupPolicy::Compact)),
            has_append_times: configure.timestamp_type == Some(TimestampType::LogAppendTime),
            has_cleaned: false,
            tested: BTreeSet::new(),
            situations: BTreeSet::new(),
        }
    }

    /// Notes an operation that the log has accepted. `first` is the offset in its response.
    pub(super) fn apply(&mut self, operation: &Operation, first: Option<i64>) {
        self.situations.extend(self.situation_of(operation, first));
        // A retry gets the offset of its first attempt.
        match (operation, first.filter(|first| *first >= self.end)) {
            (Operation::Append(append), Some(first)) => self.append(append, first),
            (Operation::EndTransaction(end), Some(offset)) => {
                let (producer, result) = (end.producer.clone(), end.result);
                self.markers.push(Marker { offset, producer, result, retention: Retention::NEW, is_shown: false });
                self.end = offset.saturating_add(1);
            }
            (Operation::HighWatermark(offset), _) => self.high_watermark = self.end.min(*offset),
            (Operation::ClockMs(now_ms), _) => self.now_ms = *now_ms,
            (Operation::Clean(_), _) if self.is_compacted => self.note_cleaning(),
            (Operation::DeleteRecords(offset), _) => self.start = self.start.max(*offset),
            (Operation::Truncate(offset), _) => self.truncate(*offset),
            (Operation::Crash(Crash { loses_from: Some(offset), .. }), _) => {
                self.truncate(*offset);
                self.high_watermark = self.start;
            }
            (Operation::Crash(_) | Operation::Restart(_), _) => self.high_watermark = self.start,
            (Operation::Alter(alter), _) => {
                self.retention_ms = alter.delete_retention_ms.unwrap_or(self.retention_ms);
                self.lag_ms = alter.min_compaction_lag_ms.unwrap_or(self.lag_ms);
                if let Some(policy) = &alter.cleanup_policy {
                    self.is_compacted = policy.contains(&CleanupPolicy::Compact);
                }
            }
            _ => {}
        }
        self.replicated = self.replicated.max(self.high_watermark);
        self.allow_removals();
    }

    fn situation_of(&self, operation: &Operation, first: Option<i64>) -> Option<&'static str> {
        Some(match operation {
            Operation::Append(_) if first? < self.end => situations::RETRY,
            Operation::EndTransaction(end) if end.result == TransactionResult::Abort => situations::ABORT,
            Operation::Clean(_) if self.open_producer().is_some() => situations::OPEN_TRANSACTION,
            Operation::Alter(_) => situations::SETTING_CHANGED,
            Operation::DeleteRecords(offset) if *offset > self.start => situations::RECORDS_DELETED,
            Operation::Truncate(offset) if self.has_cleaned && *offset < self.end => situations::TRUNCATION,
            Operation::Crash(Crash { loses_from: Some(offset), .. }) if *offset < self.end => situations::RECORDS_LOST,
            Operation::Crash(_) | Operation::Restart(_) if self.has_cleaned => situations::RESTART,
            _ => return None,
        })
    }

    fn append(&mut self, append: &Append, first: i64) {
        self.end = first.saturating_add_unsigned(append.records.len() as u64);
        let mut number = |key: &RecordName| {
            let next = self.keys.len();
            *self.keys.entry(key.clone()).or_insert(next)
        };
        self.entries.extend(append.records.iter().zip(first..self.end).map(|(record, offset)| Entry {
            record: LogRecord(offset, record.key.clone(), record.value.clone()),
            key: record.key.as_ref().map(&mut number),
            batch: first..self.end,
            producer: append.producer.clone(),
            header: (append.epoch, append.sequence),
            is_transactional: append.transactional,
            timestamp_ms: record.timestamp_ms.filter(|_| !self.has_append_times).unwrap_or(self.now_ms),
            appended_ms: self.now_ms,
            has_passed_lag: false,
            retention: Retention::NEW,
            may_be_gone: false,
            is_gone: false,
        }));
    }

    pub(super) fn batch_start(&self, offset: i64) -> i64 {
        self.entries.iter().find(|it| it.batch.contains(&offset)).map_or(offset, |it| it.batch.start)
    }

    fn truncate(&mut self, offset: i64) {
        let cut = self.batch_start(offset);
        // The record that replaced a removed one may be cut off here.
        self.entries.retain(|entry| entry.offset() < cut && !entry.is_gone);
        self.markers.retain(|marker| marker.offset < cut);
        for bound in [&mut self.end, &mut self.high_watermark, &mut self.replicated] {
            *bound = cut.min(*bound);
        }
    }

    fn note_cleaning(&mut self) {
        self.has_cleaned = true;
        for entry in self.entries.iter_mut().filter(|entry| entry.offset() < self.replicated) {
            entry.has_passed_lag = !entry.is_within_lag(self.now_ms, self.lag_ms);
        }
        let records = self.entries.iter_mut().map(|it| (it.record.0, &mut it.retention));
        let markers = self.markers.iter_mut().map(|it| (it.offset, &mut it.retention));
        for (offset, retention) in records.chain(markers) {
            retention.note_cleaning(self.now_ms, self.retention_ms, offset < self.replicated);
        }
    }

    fn allow_removals(&mut self) {
        let stable = self.stable_below(self.replicated);
        for (index, is_replaced) in self.replaced(stable).into_iter().enumerate() {
            let entry = &self.entries[index];
            self.entries[index].may_be_gone =
                entry.may_be_gone || self.protection(entry, stable, is_replaced).is_none();
        }
    }

    /// The promise that keeps the record in the log now.
    fn protection(&self, entry: &Entry, stable: i64, is_replaced: bool) -> Option<(Promise, &'static str)> {
        if !self.is_compacted {
            Some((Promise::RecordKept, "stays, because the topic is not compacted"))
        } else if entry.is_within_lag(self.now_ms, self.lag_ms) {
            Some((Promise::RecordKept, "stays for min.compaction.lag.ms"))
        } else if entry.record.1.is_none() || self.is_aborted(entry) || is_replaced {
            None
        } else if !entry.is_tombstone() || entry.offset() >= stable {
            Some((Promise::RecordKept, "stays, because no committed record has replaced it"))
        } else if entry.retention.may_be_over(self.now_ms, self.retention_ms) {
            None
        } else {
            Some((Promise::RetentionHonoured, "stays for delete.retention.ms after its cleaning"))
        }
    }

    /// For each entry, true if it has [`Self::successors`]. One pass suffices for all.
    fn replaced(&self, stable: i64) -> Vec<bool> {
        let (mut later, mut replaced) = (vec![false; self.keys.len()], vec![false; self.entries.len()]);
        for (entry, is_replaced) in self.entries.iter().zip(&mut replaced).rev() {
            let Some(key) = entry.key.filter(|_| entry.offset() < stable) else { continue };
            (*is_replaced, later[key]) = (later[key], later[key] || !self.is_aborted(entry));
        }
        replaced
    }

    /// The later committed records of the same key.
    fn successors(&self, entry: &Entry, stable: i64) -> impl Iterator<Item = &Entry> {
        self.entries.iter().filter(move |later| {
            (entry.offset() + 1..stable).contains(&later.offset())
                && later.key.is_some()
                && later.key == entry.key
                && !self.is_aborted(later)
        })
    }

    fn marker_after(&self, offset: i64, producer: Option<&ProducerName>) -> Option<&Marker> {
        self.markers.iter().find(|marker| marker.offset > offset && Some(&marker.producer) == producer)
    }

    fn is_aborted(&self, entry: &Entry) -> bool {
        let marker = || self.marker_after(entry.offset(), entry.producer.as_ref());
        entry.is_transactional
            && marker().is_some_and(|it| it.result == TransactionResult::Abort && it.offset < self.replicated)
    }

    fn first_undecided(&self, high_watermark: i64) -> Option<&Entry> {
        self.entries.iter().filter(|entry| entry.is_transactional).find(|entry| {
            self.marker_after(entry.offset(), entry.producer.as_ref()).is_none_or(|it| it.offset >= high_watermark)
        })
    }

    /// The last stable offset at this high watermark.
    fn stable_below(&self, high_watermark: i64) -> i64 {
        self.first_undecided(high_watermark).map_or(high_watermark, |entry| high_watermark.min(entry.offset()))
    }

    /// The offset up to which a consumer must get, and the one that it must not pass.
    pub(super) fn limits(&self, isolation: Isolation) -> (i64, i64) {
        match isolation {
            Isolation::ReadUncommitted => (self.high_watermark, self.high_watermark),
            Isolation::ReadCommitted => {
                (self.stable_below(self.high_watermark), self.stable_below(self.replicated).min(self.high_watermark))
            }
        }
    }

    /// Judges the records of a read, and returns everything that is wrong. A read of single batches has ended at `next`.
    pub(super) fn check_read(&mut self, read: &Read, records: &[LogRecord], next: Option<i64>) -> Vec<WrongRead> {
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
        let stable = self.stable_below(self.replicated);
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
    pub(super) fn note_removal(&mut self, offset: i64) {
        let entry = self.entries.iter_mut().find(|entry| entry.offset() == offset).expect("a record that was written");
        (entry.is_gone, entry.may_be_gone) = (true, true);
    }

    /// The clock, and the time from which the retention of each remaining tombstone can count.
    pub(super) fn describe_times(&self, at: Place) -> String {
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
    pub(super) fn check_look_up(&mut self, time_ms: i64, isolation: Isolation, found: &Answer) -> Result<(), Owed> {
        self.tested.insert(Promise::TimestampsKept);
        let (reach, limit) = self.limits(isolation);
        if let Some(at) = found.first.filter(|at| *at < self.start || self.batch_start(*at) >= limit) {
            return Err((Promise::TimestampsKept, format!("an offset that this consumer may read, and not {at}")));
        }
        for entry in self.entries.iter().filter(|entry| entry.offset() >= self.start) {
            let matches = entry.timestamp_ms >= time_ms;
            let is_passed =
                !entry.is_gone && entry.batch.end <= reach && found.first.is_none_or(|at| entry.offset() < at);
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

    /// The first tombstone below `end` that is still readable, or else the first such value that has been replaced.
    pub(super) fn leftover(&self, end: i64) -> Option<Owed> {
        let left = self.entries.iter().filter(|entry| {
            (self.start..end).contains(&entry.offset())
                && !entry.is_gone
                && entry.record.1.is_some()
                && !self.is_aborted(entry)
        });
        let tombstone = left.clone().find(|entry| entry.is_tombstone());
        // A log without empty batches keeps a producer's last batch for its sequence number.
        let is_last_of_producer = |entry: &Entry| {
            let last = self.entries.iter().rfind(|other| other.producer.is_some() && other.producer == entry.producer);
            last.is_some_and(|last| last.batch == entry.batch)
        };
        let replaced = self.replaced(end);
        let is_replaced =
            |entry: &Entry| replaced[self.entries.partition_point(|other| other.offset() < entry.offset())];
        let value = left.filter(|entry| is_replaced(entry)).find(|entry| !is_last_of_producer(entry));
        if let Some(tombstone) = tombstone {
            // A log that does not even remove replaced records has one mistake, which is not about tombstones.
            let promise = if value.is_some() { Promise::ValueRemoved } else { Promise::TombstoneRemoved };
            return Some(tombstone.breach(promise, "is gone, because it has expired"));
        }
        Some(value?.breach(Promise::ValueRemoved, "is gone, because a later record has replaced it"))
    }

    pub(super) fn records(&self) -> impl Iterator<Item = &LogRecord> {
        self.entries.iter().map(|entry| &entry.record)
    }

    /// The longest retention that a remaining tombstone can have got.
    pub(super) fn longest_retention_ms(&self) -> i64 {
        let left = self.entries.iter().filter(|entry| !entry.is_gone && entry.is_tombstone());
        left.map(|entry| entry.retention.longest_ms).fold(self.retention_ms, i64::max)
    }

    pub(super) fn has_tombstones_of_different_ages(&self) -> bool {
        let times = self.entries.iter().filter(|entry| entry.is_tombstone()).map(|entry| entry.appended_ms);
        times.clone().min() != times.max()
    }

    /// True if `answer` has the offsets of an earlier batch with the same producer, epoch and sequence numbers.
    pub(super) fn is_retry(&self, append: &Append, answer: &Answer) -> bool {
        let mut own = self.entries.iter().filter(|entry| entry.producer == append.producer);
        own.any(|entry| {
            entry.header == (append.epoch, append.sequence)
                && append.sequence.is_some()
                && entry.batch.clone().count() == append.records.len()
                && (answer.first, answer.last) == (Some(entry.batch.start), Some(entry.batch.end - 1))
        })
    }

    pub(super) fn latest_time_ms(&self) -> i64 {
        self.entries.iter().map(|entry| entry.timestamp_ms).fold(self.now_ms, i64::max)
    }

    pub(super) fn has_transactions(&self) -> bool {
        !self.markers.is_empty() || self.entries.iter().any(|entry| entry.is_transactional)
    }

    pub(super) fn has_transactional_records(&self) -> bool {
        self.entries.iter().any(|entry| entry.is_transactional && !entry.is_gone)
    }

    /// The keys in the last batch of each transaction that still has records in several.
    pub(super) fn keys_of_last_batches(&self) -> Vec<RecordName> {
        let left = self.entries.iter().filter(|entry| entry.is_transactional && !entry.is_gone);
        let mut transactions = BTreeMap::<_, Vec<_>>::new();
        for entry in left {
            let marker = self.marker_after(entry.offset(), entry.producer.as_ref());
            transactions.entry(marker.map(|it| it.offset)).or_default().push(entry);
        }
        let batches = transactions.values().map(|entries| entries.chunk_by(|one, next| one.batch == next.batch));
        batches.filter_map(|own| own.skip(1).last()).flatten().filter_map(|entry| entry.record.1.clone()).collect()
    }

    pub(super) fn has_marker_from(&self, offset: i64) -> bool {
        self.markers.last().is_some_and(|marker| marker.offset >= offset)
    }

    /// A producer with an open transaction.
    pub(super) fn open_producer(&self) -> Option<ProducerName> {
        self.first_undecided(self.end)?.producer.clone()
    }
}
