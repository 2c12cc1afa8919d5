//! Extends the model's replica with the details that only traces have: values, sequence numbers, milliseconds and
//! bytes.
//!
//! One tick of the model's clock lasts [`TICK_MS`], and the clock starts at [`BASE_MS`].

use std::collections::BTreeMap;

use fencepost_compaction::Setting;
use fencepost_compaction::batch::{Batch, CLIENT_BIT, Kind, NONE, UNKEYED, UNKNOWN};
use fencepost_compaction::broker::Broker;
use fencepost_compaction::labels::Labels;
use fencepost_compaction::log::Log;
use fencepost_compaction::log_selection::Share;
use fencepost_compaction::message::Msg;
use fencepost_engine::parts::bugs::Bugs;
use fencepost_fixtures::KafkaError;
use fencepost_fixtures::compaction::{
    AbortedTransaction, Batch as SeenBatch, LogRecord, ProducerState, State, TransactionResult,
};
use fencepost_fixtures::names::{ProducerName, RecordName};
use fencepost_fixtures::variants::{CompactionRules, HorizonRule};

/// The time in a trace that corresponds to the model's first tick.
pub const BASE_MS: i64 = 5000;
/// The length of one tick in a trace.
pub const TICK_MS: i64 = 50;
/// The size of a batch header, in bytes.
const HEADER: u32 = 61;
/// The size of a marker batch, in bytes.
const MARKER: u32 = 78;
/// The size of the record header in which [`HorizonRule::RecordHeader`] stores its time.
const TIME_HEADER: u32 = 27;

/// Converts a reading of the model's clock to a time in milliseconds.
#[must_use]
pub fn clock_ms(clock: u8) -> i64 {
    BASE_MS + TICK_MS * (i64::from(clock) - 1)
}

/// Converts a duration from ticks to milliseconds.
pub(crate) fn span_ms(ticks: u8) -> i64 {
    TICK_MS * i64::from(ticks)
}

/// Converts a duration from milliseconds to ticks. Fails unless it is a whole number of ticks that fits a byte.
pub(crate) fn ticks(ms: i64) -> Result<u8, String> {
    match u8::try_from(ms / TICK_MS) {
        Ok(ticks) if ms % TICK_MS == 0 => Ok(ticks),
        _ => Err(format!("{ms} ms cannot be expressed in the model's ticks")),
    }
}

/// Converts a time in milliseconds to a reading of the model's clock.
pub fn clock(ms: i64) -> Result<u8, String> {
    ticks(ms - BASE_MS)?.checked_add(1).ok_or_else(|| format!("{ms} is beyond the model's time"))
}

/// Converts a key's name in a trace (`k`, `x` or `y`) to its number. A missing key becomes [`UNKEYED`].
pub fn key(name: Option<&RecordName>) -> Result<u8, String> {
    match name.map(RecordName::as_str) {
        None => Ok(UNKEYED),
        Some("k") => Ok(0),
        Some("x") => Ok(1),
        Some("y") => Ok(2),
        Some(other) => Err(format!("the model has no key {other}")),
    }
}

/// Converts a key's number to its name in a trace, or to `None` for [`UNKEYED`].
pub(crate) fn key_name(key: u8) -> Result<Option<RecordName>, String> {
    match key {
        0 => "k".parse().map(Some),
        1 => "x".parse().map(Some),
        2 => "y".parse().map(Some),
        _ => Ok(None),
    }
}

/// Converts a producer's name in a trace (`p` or `q`) to its id, which starts at 1.
pub fn producer(name: &ProducerName) -> Result<u8, String> {
    match name.as_str() {
        "p" => Ok(1),
        "q" => Ok(2),
        other => Err(format!("the model has no producer {other}")),
    }
}

/// Converts a producer's id to its name in a trace.
pub(crate) fn producer_name(producer: u8) -> Result<ProducerName, String> {
    if producer == 1 { "p".parse() } else { "q".parse() }
}

/// Converts a trace's offset to the model's type. Fails if it is out of range.
pub fn offset(offset: i64) -> Result<u8, String> {
    u8::try_from(offset).ok().filter(|offset| *offset < UNKNOWN).ok_or_else(|| format!("offset {offset} is too high"))
}

fn stable_beside(log: &Log, producer: u8, marker: u8) -> u8 {
    let others = (1..).zip(&log.producers).filter(|(other, _)| *other != producer);
    others.map(|(_, other)| other.open).filter(|open| *open != NONE).min().unwrap_or(marker + 1)
}

/// The model's replica together with the details that only traces have.
#[derive(Clone, Debug)]
pub struct Replica {
    /// The model's replica.
    pub broker: Broker,
    /// The value of the record at each offset. A tombstone has `None`.
    pub values: BTreeMap<u8, Option<RecordName>>,
    /// The last sequence number of each data batch, keyed by the batch's last offset.
    pub sequences: BTreeMap<u8, i32>,
    /// The last stable offset for each ABORT marker's index entry, keyed by the marker's offset. The model has only
    /// those that are too high.
    pub stable_at: BTreeMap<u8, u8>,
}

impl Replica {
    /// Returns the producer's epoch in the log's producer state, or `None` if it is unknown.
    #[must_use]
    pub fn epoch(&self, producer: u8) -> Option<u8> {
        let known = self.broker.log.producer(producer);
        (known.exists && known.epoch != UNKNOWN).then_some(known.epoch)
    }

    /// Returns the last sequence number that the producer wrote in its current epoch, if any.
    pub(crate) fn last_sequence(&self, producer: u8) -> Option<i32> {
        self.sequences.get(&self.broker.log.producer(producer).last_data).copied()
    }

    /// Validates a batch's producer epoch and first sequence number (`ProducerAppendInfo#checkProducerEpoch`,
    /// `#checkSequence`).
    pub(crate) fn admit(&self, producer: u8, epoch: u8, sequence: i32) -> Result<(), KafkaError> {
        let Some(known) = self.epoch(producer) else { return Ok(()) };
        if epoch < known {
            return Err(KafkaError::InvalidProducerEpoch);
        }
        let next = if epoch == known { self.last_sequence(producer).map_or(0, |last| last + 1) } else { 0 };
        if sequence == next { Ok(()) } else { Err(KafkaError::OutOfOrderSequenceNumber) }
    }

    /// Returns the last stable offset for the index entry of an ABORT marker that `producer` writes at offset `marker`.
    pub(crate) fn stable_beside(&self, producer: u8, marker: u8) -> u8 {
        stable_beside(&self.broker.log, producer, marker)
    }

    /// Recomputes the last stable offsets in the active segment's transaction index, as recovery does.
    pub(super) fn reindex_active(&mut self, rules: &CompactionRules) {
        let log = &self.broker.log;
        let mut replay = Log::new(0);
        if let Some(snapshot) = self.broker.snapshots.iter().find(|snapshot| snapshot.offset == log.active()) {
            replay.producers = snapshot.producers;
        }
        for batch in log.batches_of(log.segments.len() - 1) {
            if batch.is_control() {
                self.stable_at.insert(batch.base, stable_beside(&replay, batch.producer(), batch.base));
            }
            replay.append(rules, Bugs::default(), *batch, 0, &mut Labels::default());
        }
    }

    /// True if the last stable offset is in a gap that reaches into a later segment. After a reload, Kafka moves that
    /// offset up to the next batch, which lets the cleaner take more segments (`docs/findings/known-limits.md`).
    pub(super) fn has_stable_offset_in_a_gap(&self) -> bool {
        let (log, stable) = (&self.broker.log, self.broker.log.stable());
        let next = log.batches.iter().find(|batch| batch.last() >= stable).map_or(log.end, |batch| batch.base);
        log.segment_of(next.min(log.high)) > log.segment_of(stable)
    }

    /// Moves each value along with its record, after a mutant has moved the second record of a batch to its base offset.
    pub(super) fn renumber_values(&mut self) {
        for batch in self.broker.log.batches.iter().filter(|batch| batch.last() > batch.base) {
            if batch.latest(1).is_some_and(|(offset, _)| offset == batch.base) {
                let value = self.values.get(&batch.last()).cloned().flatten();
                self.values.insert(batch.base, value);
            }
        }
    }

    /// Returns the size of a batch in Kafka's format, in bytes.
    #[must_use]
    pub fn bytes(&self, batch: &Batch) -> u32 {
        // Timestamps are stored as varint deltas from the horizon. A delta of two ticks or more takes a second byte.
        let horizon = if batch.horizon == CLIENT_BIT { 1 } else { batch.horizon };
        let long_delta = u32::from(horizon != 0 && horizon.abs_diff(self.broker.log.written_at(batch.base)) > 1);
        if batch.is_control() && !batch.is_empty() {
            return MARKER + long_delta;
        }
        let text = |name: &Option<RecordName>| {
            name.as_ref().map_or(0, |name| u32::try_from(name.as_str().len()).unwrap_or(u32::MAX))
        };
        let records = batch.records().map(|(at, record)| {
            let value = self.values.get(&(batch.base + at)).map_or(0, text);
            7 + u32::from(record.key != UNKEYED) + value + long_delta
        });
        HEADER + records.sum::<u32>()
    }

    /// Returns the size of the segment with the index `at`, in bytes.
    pub(crate) fn segment_bytes(&self, at: usize) -> u32 {
        self.broker.log.batches_of(at).map(|batch| self.bytes(batch)).sum()
    }

    /// Returns a batch's size in bytes under `rules`, which decide where the delete horizon is stored. Without rules, it is in
    /// the batch header.
    pub(super) fn bytes_under(&self, rules: Option<&CompactionRules>, mut batch: Batch) -> u32 {
        if rules.is_none_or(|rules| batch.horizon_rule(rules) != HorizonRule::RecordHeader)
            || matches!(batch.horizon, 0 | CLIENT_BIT)
        {
            return self.bytes(&batch);
        }
        batch.horizon = 0;
        let stamped = batch.records().filter(|(_, record)| record.tombstone || batch.is_control());
        self.bytes(&batch) + stamped.map(|_| TIME_HEADER).sum::<u32>()
    }

    /// Returns the number of batches in the round's next group, if a merged segment holds at most `limit` bytes.
    /// The batches have their sizes under `rules`.
    pub(super) fn group_under(&self, rules: Option<&CompactionRules>, limit: Option<u32>) -> u8 {
        let Some(round) = &self.broker.round else { return 0 };
        let log = &self.broker.log;
        let first = log.segment_of(round.next);
        let (mut size, mut batches) = (0, 0_usize);
        for (at, segment) in log.segments.iter().enumerate().skip(first) {
            let more: u32 = log.batches_of(at).map(|batch| self.bytes_under(rules, *batch)).sum();
            if segment.base >= round.cleaned_to || at > first && limit.is_some_and(|limit| size + more > limit) {
                break;
            }
            size += more;
            batches += log.batches_of(at).count();
        }
        // A segment above the size limit is not merged with the next one, even if that one is empty.
        if limit.is_some_and(|limit| size > limit) { 0 } else { u8::try_from(batches).unwrap_or(u8::MAX) }
    }

    /// True if the dirty bytes in `from..bound` exceed `percent` of the log's clean and dirty bytes
    /// (`docs/protocols/compaction.md` 2.1).
    pub(super) fn is_dirtier_than(&self, rules: &CompactionRules, (from, bound): (u8, u8), percent: u8) -> bool {
        let share = Share::weighed(&self.broker.log, from, bound, |batch| {
            u16::try_from(self.bytes_under(Some(rules), *batch)).expect("a batch has at most two records")
        });
        u32::from(share.dirty) * 100 > u32::from(percent) * u32::from(share.total)
    }

    fn record(&self, at: u8, key: u8) -> Result<LogRecord, String> {
        Ok(LogRecord(at.into(), key_name(key)?, self.values.get(&at).cloned().flatten()))
    }

    /// Returns the records of a response to the consumer, and its next position.
    pub(super) fn received(&self, response: Msg) -> Result<(Vec<LogRecord>, u8), String> {
        let Msg::Fetched { batch, next, .. } = response else { unreachable!("a fetch gets a fetch response") };
        let records =
            batch.iter().flat_map(|batch| batch.records().map(|(at, record)| self.record(batch.base + at, record.key)));
        Ok((records.collect::<Result<_, _>>()?, next))
    }

    fn seen(&self, setting: &Setting, batch: &Batch) -> Result<SeenBatch, String> {
        // The `record-header` variant stores the removal time in the tombstone's record header, so the batch shows no
        // delete horizon.
        let hidden = batch.horizon_rule(&setting.rules) == HorizonRule::RecordHeader;
        let control = batch.is_control();
        let marker = match batch.kind() {
            Kind::Commit if !batch.is_empty() => Some(TransactionResult::Commit),
            Kind::Abort if !batch.is_empty() => Some(TransactionResult::Abort),
            _ => None,
        };
        let records = batch.records().map(|(at, record)| self.record(batch.base + at, record.key));
        Ok(SeenBatch {
            first: batch.base.into(),
            last: batch.last().into(),
            horizon_ms: match batch.horizon {
                CLIENT_BIT => Some(BASE_MS),
                0 => None,
                horizon => (!hidden).then(|| clock_ms(horizon)),
            },
            producer: if batch.producer() == 0 { None } else { Some(producer_name(batch.producer())?) },
            transactional: batch.kind() != Kind::Plain,
            emptied_marker: control && batch.is_empty(),
            marker,
            records: if control { Vec::new() } else { records.collect::<Result<_, _>>()? },
        })
    }

    /// Returns the replica's complete observable state.
    pub(crate) fn observe(&self, setting: &Setting) -> Result<State, String> {
        let log = &self.broker.log;
        let aborted = log.aborted.iter().map(|entry| {
            let stable = log.stable_ahead(entry).or(self.stable_at.get(&entry.last).copied());
            Ok(AbortedTransaction {
                producer: producer_name(entry.producer)?,
                first: entry.first.into(),
                last: entry.last.into(),
                last_stable: stable.unwrap_or(entry.last + 1).into(),
            })
        });
        let known = (1..).zip(&log.producers).filter(|(_, known)| known.exists).map(|(number, known)| {
            let data = known.last_data != NONE;
            let state = ProducerState {
                epoch: if known.epoch == UNKNOWN { -1 } else { known.epoch.into() },
                last_data: if data { known.last_data.into() } else { -1 },
                last_sequence: if data { self.last_sequence(number).unwrap_or(-1) } else { -1 },
            };
            Ok((producer_name(number)?, state))
        });
        let first_dirty = if log.checkpoint == NONE { log.start } else { log.checkpoint };
        Ok(State {
            open_transactions: None,
            recovery_point: None,
            snapshots: None,
            offset_index: None,
            time_index: None,
            log: Some(log.batches.iter().map(|batch| self.seen(setting, batch)).collect::<Result<_, _>>()?),
            bytes: None,
            segments: Some(log.segments.iter().map(|segment| segment.base.into()).collect()),
            aborted: Some(aborted.collect::<Result<_, String>>()?),
            producers: Some(known.collect::<Result<_, String>>()?),
            log_start: Some(log.start.into()),
            log_end: Some(log.end.into()),
            last_stable: Some(log.stable().into()),
            first_dirty: Some(first_dirty.into()),
        })
    }
}
