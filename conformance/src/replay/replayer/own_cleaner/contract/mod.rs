//! What a compacted log promises its clients, whatever its cleaner's schedule (docs/protocols/compaction.md 7.2).
//!
//! [`Contract`] never cleans. It remembers every write, decides which records may be gone by now, and compares that
//! with what a consumer reads.
//!
//! | Subject | File |
//! |---|---|
//! | the records, and which of them may go | this one |
//! | the time for which a tombstone or a marker stays | `retention`, `markers` |
//! | reads and lookups | `reads` |
//! | the right responses to all other operations | `responses`, `producers` |
//! | truncations and lost records | `cuts` |

mod cuts;
mod markers;
pub(crate) mod producers;
mod reads;
mod responses;
mod retention;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use fencepost_fixtures::compaction::{
    Append, CleanupPolicy, Configure, Crash, LogRecord, Operation, TimestampType, TransactionResult,
};
use fencepost_fixtures::names::{ProducerName, RecordName};

use self::producers::Producers;
pub(crate) use self::reads::WrongRead;
use self::retention::Retention;
use crate::protocols::compaction::phrases;
use crate::replay::cause::Promise;
use crate::replay::situations;

/// A broken promise, and what the client should have seen.
pub(crate) type Owed = (Promise, String);

#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
struct Entry {
    record: LogRecord,
    /// The number of its key in [`Contract::keys`].
    key: Option<usize>,
    batch: Range<i64>,
    producer: Option<ProducerName>,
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

#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub(crate) struct Contract {
    entries: Vec<Entry>,
    /// Every step compares all keys, which is faster with their numbers.
    keys: BTreeMap<RecordName, usize>,
    markers: Vec<Marker>,
    pub(crate) now_ms: i64,
    pub(crate) start: i64,
    pub(crate) end: i64,
    /// The log may end anywhere from here to `end`, if it has restarted after a truncation left a gap below its end.
    pub(crate) lowest_end: i64,
    /// The end of the last batch that the log must have on its disk.
    stored_end: i64,
    /// The log may have flushed the records below this offset, so a crash cannot lose them.
    pub(crate) flushed: i64,
    /// The cleaner may have rewritten the batches below this offset.
    cleaned_below: i64,
    pub(crate) producers: Producers,
    pub(crate) high_watermark: i64,
    /// The highest high watermark so far. A restart lowers the high watermark, but its records stay replicated.
    replicated: i64,
    /// The markers below this offset may count as replicated. Kafka's snapshots do not say which ones are.
    decided: i64,
    pub(crate) retention_ms: i64,
    pub(crate) lag_ms: i64,
    pub(crate) is_compacted: bool,
    /// True if the policy has `delete`.
    pub(crate) may_delete: bool,
    has_append_times: bool,
    has_cleaned: bool,
    /// The promises that a read has seen kept after a cleaning.
    pub(crate) tested: BTreeSet<Promise>,
    pub(crate) situations: BTreeSet<&'static str>,
}

impl Contract {
    pub(crate) fn new(configure: &Configure) -> Self {
        Self {
            entries: Vec::new(),
            keys: BTreeMap::new(),
            markers: Vec::new(),
            now_ms: configure.now_ms,
            start: 0,
            end: 0,
            lowest_end: 0,
            stored_end: 0,
            flushed: 0,
            cleaned_below: 0,
            producers: Producers::new(configure),
            high_watermark: 0,
            replicated: 0,
            decided: 0,
            retention_ms: configure.delete_retention_ms,
            lag_ms: configure.min_compaction_lag_ms.unwrap_or(0),
            is_compacted: configure.cleanup_policy.as_ref().is_none_or(|it| it.contains(&CleanupPolicy::Compact)),
            may_delete: configure.cleanup_policy.as_ref().is_some_and(|it| it.contains(&CleanupPolicy::Delete)),
            has_append_times: configure.timestamp_type == Some(TimestampType::LogAppendTime),
            has_cleaned: false,
            tested: BTreeSet::new(),
            situations: BTreeSet::new(),
        }
    }

    /// Notes an operation that the log has accepted. `first` is the offset in its response.
    pub(crate) fn apply(&mut self, operation: &Operation, first: Option<i64>) {
        self.situations.extend(self.situation_of(operation, first));
        // A retry gets the offset of its first attempt.
        match (operation, first.filter(|first| *first >= self.lowest_end)) {
            (Operation::Append(append), Some(first)) => self.append(append, first),
            (Operation::Append(_), None) => self.note_refusal(operation),
            (Operation::EndTransaction(end), Some(offset)) => {
                self.producers.note_marker(end, offset, self.now_ms);
                let producer = end.producer.clone();
                self.markers.push(Marker {
                    offset,
                    producer,
                    result: end.result,
                    retention: Retention::NEW,
                    is_shown: false,
                });
                self.extend(offset, offset.saturating_add(1));
            }
            (Operation::HighWatermark(offset), _) => self.high_watermark = self.end.min(*offset),
            (Operation::ClockMs(now_ms), _) => self.now_ms = *now_ms,
            (Operation::Clean(_), _) if self.is_compacted => self.note_cleaning(),
            (Operation::DeleteRecords(offset), _) => self.start = self.start.max(*offset),
            (Operation::Truncate(offset), _) => self.truncate(*offset),
            (Operation::Crash(Crash { loses_from: Some(offset), .. }), _) => {
                self.truncate(self.batch_start(*offset));
                self.restart();
            }
            (Operation::Crash(_) | Operation::Restart(_), _) => self.restart(),
            (Operation::Alter(alter), _) => {
                self.retention_ms = alter.delete_retention_ms.unwrap_or(self.retention_ms);
                self.lag_ms = alter.min_compaction_lag_ms.unwrap_or(self.lag_ms);
                if let Some(policy) = &alter.cleanup_policy {
                    self.is_compacted = policy.contains(&CleanupPolicy::Compact);
                    self.may_delete = policy.contains(&CleanupPolicy::Delete);
                }
            }
            _ => {}
        }
        if matches!(
            operation,
            Operation::Roll(_) | Operation::Clean(_) | Operation::DeleteRecords(_) | Operation::DeleteSegments(_)
        ) {
            self.flushed = self.end;
        }
        self.replicated = self.replicated.max(self.high_watermark);
        self.decided = self.decided.max(self.replicated);
        self.producers.allow_forgetting(self.now_ms, self.start);
        self.allow_removals();
    }

    /// Notes an operation that has appended nothing.
    pub(crate) fn note_refusal(&mut self, operation: &Operation) {
        if let Operation::Append(append) = operation {
            self.producers.note_refusal(append);
        }
    }

    /// Notes that the log has appended the offsets from `first` to before `end`.
    fn extend(&mut self, first: i64, end: i64) {
        self.decided = self.decided.min(first);
        self.end = end;
        self.lowest_end = end;
        self.stored_end = end;
    }

    fn situation_of(&self, operation: &Operation, first: Option<i64>) -> Option<&'static str> {
        Some(match operation {
            Operation::Append(_) if first? < self.lowest_end => situations::RETRY,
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
        self.extend(first, first.saturating_add_unsigned(append.records.len() as u64));
        let times_ms = append.records.iter().filter_map(|record| record.timestamp_ms);
        self.producers.note_batch(append, first, times_ms.fold(self.now_ms, i64::min));
        let mut number = |key: &RecordName| {
            let next = self.keys.len();
            *self.keys.entry(key.clone()).or_insert(next)
        };
        self.entries.extend(append.records.iter().zip(first..self.end).map(|(record, offset)| Entry {
            record: LogRecord(offset, record.key.clone(), record.value.clone()),
            key: record.key.as_ref().map(&mut number),
            batch: first..self.end,
            producer: append.producer.clone(),
            is_transactional: append.transactional,
            timestamp_ms: record.timestamp_ms.filter(|_| !self.has_append_times).unwrap_or(self.now_ms),
            appended_ms: self.now_ms,
            has_passed_lag: false,
            retention: Retention::NEW,
            may_be_gone: false,
            is_gone: false,
        }));
    }

    pub(crate) fn batch_start(&self, offset: i64) -> i64 {
        self.entries.iter().find(|it| it.batch.contains(&offset)).map_or(offset, |it| it.batch.start)
    }

    fn note_cleaning(&mut self) {
        self.has_cleaned = true;
        self.cleaned_below = self.cleaned_below.max(self.decided);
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
        let stable = self.highest_stable();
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
            && marker().is_some_and(|it| it.result == TransactionResult::Abort && it.offset < self.decided)
    }

    fn first_undecided(&self, high_watermark: i64) -> Option<&Entry> {
        self.entries.iter().filter(|entry| entry.is_transactional).find(|entry| {
            self.marker_after(entry.offset(), entry.producer.as_ref()).is_none_or(|it| it.offset >= high_watermark)
        })
    }

    /// The highest last stable offset that the log can have had.
    fn highest_stable(&self) -> i64 {
        self.stable_below(self.decided).min(self.replicated)
    }

    /// The last stable offset at this high watermark.
    fn stable_below(&self, high_watermark: i64) -> i64 {
        self.first_undecided(high_watermark).map_or(high_watermark, |entry| high_watermark.min(entry.offset()))
    }

    /// The first tombstone below `end` that is still readable, or else the first such value that has been replaced.
    pub(crate) fn leftover(&self, end: i64) -> Option<Owed> {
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

    pub(crate) fn records(&self) -> impl Iterator<Item = &LogRecord> {
        self.entries.iter().map(|entry| &entry.record)
    }

    /// The longest retention that a remaining tombstone can have got.
    pub(crate) fn longest_retention_ms(&self) -> i64 {
        let left = self.entries.iter().filter(|entry| !entry.is_gone && entry.is_tombstone());
        left.map(|entry| entry.retention.longest_ms).fold(self.retention_ms, i64::max)
    }

    pub(crate) fn has_tombstones_of_different_ages(&self) -> bool {
        let times = self.entries.iter().filter(|entry| entry.is_tombstone()).map(|entry| entry.appended_ms);
        times.clone().min() != times.max()
    }

    /// The times at which the lag or the retention of a remaining record or marker can end.
    pub(crate) fn deadlines_ms(&self) -> BTreeSet<i64> {
        let left = self.entries.iter().filter(|entry| !entry.is_gone);
        let retentions = left.clone().filter(|entry| entry.is_tombstone()).map(|entry| entry.retention);
        let retentions = retentions.chain(self.markers.iter().map(|marker| marker.retention));
        let lags = left.map(|entry| entry.timestamp_ms.min(entry.appended_ms).saturating_add(self.lag_ms));
        retentions.filter_map(Retention::deadline_ms).chain(lags).filter(|time_ms| *time_ms > self.now_ms).collect()
    }

    pub(crate) fn timestamps_ms(&self) -> impl Iterator<Item = i64> {
        self.entries.iter().map(|entry| entry.timestamp_ms)
    }

    pub(crate) fn latest_time_ms(&self) -> i64 {
        self.timestamps_ms().fold(self.now_ms, i64::max)
    }

    pub(crate) fn has_transactions(&self) -> bool {
        !self.markers.is_empty() || self.entries.iter().any(|entry| entry.is_transactional)
    }

    pub(crate) fn has_transactional_records(&self) -> bool {
        self.entries.iter().any(|entry| entry.is_transactional && !entry.is_gone)
    }

    /// The keys in the last batch of each transaction that still has records in several.
    pub(crate) fn keys_of_last_batches(&self) -> Vec<RecordName> {
        let left = self.entries.iter().filter(|entry| entry.is_transactional && !entry.is_gone);
        let mut transactions = BTreeMap::<_, Vec<_>>::new();
        for entry in left {
            let marker = self.marker_after(entry.offset(), entry.producer.as_ref());
            transactions.entry(marker.map(|it| it.offset)).or_default().push(entry);
        }
        let batches = transactions.values().map(|entries| entries.chunk_by(|one, next| one.batch == next.batch));
        batches.filter_map(|own| own.skip(1).last()).flatten().filter_map(|entry| entry.record.1.clone()).collect()
    }

    /// A producer with an open transaction.
    pub(crate) fn open_producer(&self) -> Option<ProducerName> {
        self.first_undecided(self.end)?.producer.clone()
    }
}
