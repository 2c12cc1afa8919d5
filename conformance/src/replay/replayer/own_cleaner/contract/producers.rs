//! Which batches of idempotent and transactional producers a log accepts (docs/protocols/compaction-producers.md).
//!
//! A log knows a producer by its batches. It may forget an idle producer, and after a truncation it knows only the
//! batches that its cleaner has kept. A response is right if it fits anything that the log can know.

use std::collections::BTreeMap;
use std::ops::Range;

use fencepost_fixtures::KafkaError;
use fencepost_fixtures::compaction::{Append, Configure, EndTransaction};
use fencepost_fixtures::names::ProducerName;

/// The number of a producer's batches whose retries a running log must recognise.
const RETRY_WINDOW: usize = 5;
const DEFAULT_EXPIRATION_MS: i64 = 86_400_000;

/// A producer epoch and a first sequence number.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct Header {
    pub(crate) epoch: i16,
    pub(crate) sequence: i32,
}

impl Header {
    /// 0 follows the highest sequence number.
    pub(crate) fn plus(self, count: i32) -> Self {
        Self { sequence: self.sequence.wrapping_add(count) & i32::MAX, ..self }
    }

    fn start_of(epoch: i16) -> Self {
        Self { epoch, sequence: 0 }
    }
}

/// One thing that a log can do with a batch.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Admission {
    Appended,
    /// It returns the offsets of the first attempt, which start here.
    Repeated(i64),
    Refused(KafkaError),
}

/// A batch or a marker in the log.
struct Written {
    first: i64,
    header: Header,
    /// The header of the batch that follows it.
    next: Header,
    /// `None` for a marker.
    batch: Option<Append>,
    /// The earliest time from which the log can count the producer as idle.
    time_ms: i64,
}

/// How much of a producer the log must know.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
enum Memory {
    #[default]
    Whole,
    WholeOrNothing,
    /// It may know any of its batches and markers as the last one.
    Partial,
}

#[derive(Default)]
struct Producer {
    written: Vec<Written>,
    memory: Memory,
    /// True if its memory was ever less than whole. A truncation can return to that time.
    has_lapsed: bool,
    /// The number of its latest batches whose retries the log must recognise.
    cached: usize,
    /// The lowest sequence number of the transactional batches that were not appended since the last one that was.
    /// Kafka may still wait for that batch.
    awaited: Option<i32>,
}

pub(crate) struct Producers {
    all: BTreeMap<ProducerName, Producer>,
    /// True under transaction protocol 2.
    markers_raise_epoch: bool,
    expiration_ms: i64,
}

impl Producer {
    fn next(&self) -> Header {
        self.written.last().map_or_default(|last| last.next)
    }

    /// The offset at which its open transaction starts, in a log that ends at `end`.
    fn open_below(&self, end: i64) -> Option<i64> {
        let latest = self.written.iter().rev().skip_while(|it| it.first >= end);
        latest.take_while(|it| it.batch.as_ref().is_some_and(|batch| batch.transactional)).last().map(|it| it.first)
    }

    fn forget(&mut self, memory: Memory) {
        self.memory = self.memory.max(memory);
        self.has_lapsed = true;
        self.cached = 0;
    }

    /// The headers that the log can expect. `None` stands for an unknown producer.
    fn expectations(&self) -> Vec<Option<Header>> {
        let last = self.written.last().map(|last| last.next);
        match self.memory {
            Memory::Whole => vec![last],
            Memory::WholeOrNothing => vec![None, last],
            Memory::Partial => {
                // A marker without its batches tells the log only the epoch.
                let any = self.written.iter().flat_map(|it| [Header::start_of(it.next.epoch), it.next]);
                [None].into_iter().chain(any.map(Some)).collect()
            }
        }
    }

    /// The earlier batches with this header and size, the latest first. The flag is true if the log must recognise it.
    fn attempts(&self, header: Header, count: usize) -> impl Iterator<Item = (i64, bool)> {
        let is_known = self.memory != Memory::Whole || header.epoch == self.next().epoch;
        let batches = self.written.iter().rev().filter_map(|it| Some((it, it.batch.as_ref()?))).enumerate();
        batches
            .filter(move |(_, (it, batch))| is_known && it.header == header && batch.records.len() == count)
            .map(|(age, (it, _))| (it.first, age < self.cached))
    }
}

impl Producers {
    pub(crate) fn new(configure: &Configure) -> Self {
        Self {
            all: BTreeMap::new(),
            markers_raise_epoch: configure.transaction_protocol != 1,
            expiration_ms: configure.producer_expiration_ms.unwrap_or(DEFAULT_EXPIRATION_MS),
        }
    }

    /// The header of the producer's next batch.
    pub(crate) fn next_header(&self, name: &ProducerName) -> Header {
        self.all.get(name).map_or_default(Producer::next)
    }

    /// The producer's batches that have stated their headers, the latest first.
    pub(crate) fn numbered_batches(&self, name: &ProducerName) -> impl Iterator<Item = &Append> {
        let written = self.all.get(name).into_iter().flat_map(|producer| producer.written.iter().rev());
        written.filter_map(|it| it.batch.as_ref()).filter(|batch| batch.sequence.is_some())
    }

    pub(crate) fn is_in_transaction(&self, name: &ProducerName) -> bool {
        self.all.get(name).is_some_and(|producer| producer.open_below(i64::MAX).is_some())
    }

    /// The first offset of the oldest transaction that is open in a log that ends at `end`.
    pub(crate) fn first_open_below(&self, end: i64) -> Option<i64> {
        self.all.values().filter_map(|producer| producer.open_below(end)).min()
    }

    /// The offsets of each transaction that loses its marker in a cut, but not all of its batches.
    pub(crate) fn reopened_by(&self, cut: i64) -> impl Iterator<Item = Range<i64>> {
        self.all.values().filter_map(move |producer| {
            let marker = producer.written.iter().find(|it| it.first >= cut && it.batch.is_none())?;
            Some(producer.open_below(cut)?..marker.first + 1)
        })
    }

    fn header_of(&self, append: &Append, name: &ProducerName) -> Header {
        let next = self.next_header(name);
        let epoch = append.epoch.unwrap_or(next.epoch);
        let sequence = append.sequence.unwrap_or(if epoch == next.epoch { next.sequence } else { 0 });
        Header { epoch, sequence }
    }

    /// Everything that a right log can do with the batch, and what Kafka usually does last.
    pub(crate) fn admissions(&self, append: &Append, is_log_empty: bool) -> Vec<Admission> {
        let Some(name) = &append.producer else { return vec![Admission::Appended] };
        let unknown = Producer::default();
        let producer = self.all.get(name).unwrap_or(&unknown);
        let header = self.header_of(append, name);
        let attempts: Vec<_> = producer.attempts(header, append.records.len()).collect();
        let mut all: Vec<_> = attempts.iter().rev().map(|(first, _)| Admission::Repeated(*first)).collect();
        if attempts.iter().any(|(_, is_cached)| *is_cached) {
            return all;
        }
        let out_of_order = Admission::Refused(KafkaError::OutOfOrderSequenceNumber);
        let in_order = if !append.transactional && self.is_in_transaction(name) {
            Admission::Refused(KafkaError::InvalidTxnState)
        } else {
            Admission::Appended
        };
        if producer.awaited.is_some_and(|awaited| header.sequence > awaited) {
            all.push(out_of_order);
        }
        for expected in producer.expectations() {
            match expected {
                Some(known) if header.epoch < known.epoch => {
                    all.push(Admission::Refused(KafkaError::InvalidProducerEpoch));
                }
                Some(known) if header == known || (header.epoch > known.epoch && header.sequence == 0) => {
                    all.push(in_order);
                }
                Some(_) => all.push(out_of_order),
                None if header.sequence == 0 => all.push(in_order),
                None if append.transactional && self.markers_raise_epoch => all.push(out_of_order),
                // Kafka refuses it since 4.5 (KAFKA-15591).
                None if is_log_empty => all.extend([in_order, out_of_order]),
                None => all.push(in_order),
            }
        }
        all
    }

    pub(crate) fn note_batch(&mut self, append: &Append, first: i64, time_ms: i64) {
        let Some(name) = &append.producer else { return };
        let header = self.header_of(append, name);
        let next = header.plus(append.records.len().try_into().unwrap_or(i32::MAX));
        let producer = self.all.entry(name.clone()).or_default();
        // A driver that chooses the header takes it from what its log still knows.
        if append.sequence.is_some() {
            producer.memory = Memory::Whole;
        } else if producer.memory != Memory::Whole {
            producer.forget(Memory::Partial);
        }
        if producer.memory == Memory::Whole {
            producer.cached = RETRY_WINDOW.min(producer.cached + 1);
        }
        if append.transactional {
            producer.awaited = None;
        }
        producer.written.push(Written { first, header, next, batch: Some(append.clone()), time_ms });
    }

    pub(crate) fn note_marker(&mut self, end: &EndTransaction, first: i64, time_ms: i64) {
        let producer = self.all.entry(end.producer.clone()).or_default();
        let header = producer.next();
        let epoch = end.epoch.unwrap_or(header.epoch.saturating_add(self.markers_raise_epoch.into()));
        let next = if epoch == header.epoch { header } else { Header::start_of(epoch) };
        producer.written.push(Written { first, header, next, batch: None, time_ms });
    }

    pub(crate) fn note_refusal(&mut self, append: &Append) {
        if let (Some(name), true) = (&append.producer, append.transactional) {
            let sequence = self.header_of(append, name).sequence;
            let awaited = &mut self.all.entry(name.clone()).or_default().awaited;
            *awaited = Some(awaited.map_or(sequence, |lowest| lowest.min(sequence)));
        }
    }

    /// The log may forget a producer without an open transaction, if it is idle or if its last batch has been deleted.
    pub(crate) fn allow_forgetting(&mut self, now_ms: i64, log_start: i64) {
        for producer in self.all.values_mut() {
            let last_batch = producer.written.iter().rfind(|it| it.batch.is_some());
            let is_deleted = last_batch.is_some_and(|it| it.first < log_start);
            let is_idle =
                producer.written.last().is_some_and(|it| now_ms.saturating_sub(it.time_ms) >= self.expiration_ms);
            if (is_deleted || is_idle) && producer.open_below(i64::MAX).is_none() {
                producer.forget(if is_deleted { Memory::Partial } else { Memory::WholeOrNothing });
            }
        }
    }

    /// The log rebuilds what it knows from a snapshot, which has each producer's last batch, and from its batches.
    pub(crate) fn reload(&mut self, has_cleaned: bool) {
        for producer in self.all.values_mut() {
            producer.cached = producer.cached.min(1);
            if has_cleaned && producer.memory != Memory::Whole {
                producer.forget(Memory::Partial);
            }
        }
    }

    pub(crate) fn truncate(&mut self, cut: i64, has_cleaned: bool) {
        for producer in self.all.values_mut() {
            let kept = producer.written.partition_point(|it| it.first < cut);
            if kept == producer.written.len() {
                continue;
            }
            producer.written.truncate(kept);
            producer.cached = 1;
            if has_cleaned || producer.has_lapsed {
                producer.forget(Memory::Partial);
            }
        }
        self.reload(has_cleaned);
    }
}
