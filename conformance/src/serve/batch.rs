//! Record batches as compaction and transactions leave them, and the ones that a fetch response carries.
//!
//! ```text
//! offset    0  1  2   3  4   5  6   7
//! written  [a  b  c] [d  e] [f  g] [COMMIT]
//! cleaned  [a     c] [d   ] [    ] [COMMIT]    a missing offset, a batch without its tail, an empty batch, a marker
//! ```
//!
//! A client must continue after a batch's last offset, which its header keeps. The bytes of a cleaned batch come from
//! the reference's cleaner. It gives a tombstone, or a marker without data, a delete horizon (KIP-534). That sets a bit
//! of the attributes and replaces the base timestamp, so the records' timestamp deltas become negative.

use std::collections::BTreeSet;
use std::ops::Range;

use fencepost_reference::client::message::{Answer, Question};
use fencepost_reference::client::names::Offset;
use fencepost_reference::client::record::{Entry, Record};
use fencepost_reference::storage::batch::{BatchBuilder, BatchHeader, RecordBatch};
use fencepost_reference::storage::batch_reader::LogBatch;
use fencepost_reference::storage::clean_times::NOTHING_KNOWN;
use fencepost_reference::storage::control::Marker;
use fencepost_reference::storage::error::BatchError;
use fencepost_reference::storage::filter::filter_batch;
use fencepost_reference::storage::names::{Millis, ProducerEpoch, ProducerId, Sequence};
use fencepost_reference::storage::offset_map::{ExactOffsetMap, OffsetMap as _};
use fencepost_reference::storage::record::Record as StoredRecord;
use fencepost_reference::storage::retention::{LastRecord, Pass};
use fencepost_reference::storage::rules::Rules;

/// The times of two cleaning rounds. The first sets a delete horizon, and the second reaches it. The records are much
/// older, so their timestamp deltas need more than 32 bits.
const ROUNDS: [Millis; 2] = [Millis(CLEANED_MS), Millis(CLEANED_MS + DELETE_RETENTION.0)];
const CLEANED_MS: i64 = 1_700_000_000_000;
const DELETE_RETENTION: Millis = Millis(86_400_000);

/// A record's id is what a program prints for its value. This one is served as a tombstone.
pub(super) const NULL: &str = "null";

fn is_tombstone(record: &Record) -> bool {
    matches!(&record.entry, Entry::Value(value) if value == NULL)
}

/// True for a tombstone or an empty value.
pub(super) fn is_blank(record: &Record) -> bool {
    matches!(&record.entry, Entry::Value(value) if value == NULL || value.is_empty())
}

#[derive(Clone, Debug)]
pub struct Batch {
    /// The records as the producer wrote them. There is at least one.
    pub(super) written: Vec<Record>,
    /// The offsets that the cleaner has removed.
    pub(super) removed: BTreeSet<i64>,
    /// True for the batch that holds a producer's state. The cleaner keeps its header even if it has no records.
    pub(super) is_last_of_producer: bool,
    /// True if the cleaner has given the batch a delete horizon, even if it has removed nothing.
    pub(super) has_horizon: bool,
}

impl Batch {
    pub(super) fn whole(written: Vec<Record>) -> Self {
        Self { written, removed: BTreeSet::new(), is_last_of_producer: false, has_horizon: false }
    }

    pub fn offsets(&self) -> Range<i64> {
        self.written[0].offset.0..self.written[self.written.len() - 1].offset.next().0
    }

    pub fn records(&self) -> impl Iterator<Item = &Record> {
        self.written.iter().filter(|record| !self.removed.contains(&record.offset.0))
    }

    pub(super) fn is_marker(&self) -> bool {
        matches!(self.written[0].entry, Entry::Marker { .. })
    }

    fn is_left(&self) -> bool {
        self.is_last_of_producer || self.records().next().is_some()
    }

    pub(super) fn lacks_its_tail(&self) -> bool {
        self.removed.contains(&(self.offsets().end - 1))
    }

    /// The name of the batch's transactional or idempotent producer.
    pub fn producer(&self) -> Option<String> {
        let idempotent = || self.is_last_of_producer.then(|| format!("idempotent {}", self.offsets().start));
        self.written[0].producer.clone().or_else(idempotent)
    }

    pub fn encode(&self, producer_id: Option<i64>) -> Result<Vec<u8>, BatchError> {
        let first = &self.written[0];
        let mut header = BatchHeader {
            leader_epoch: first.epoch,
            transactional: first.producer.is_some(),
            control: self.is_marker(),
            ..BatchHeader::plain(first.offset)
        };
        if let Some(id) = producer_id {
            (header.producer_id, header.producer_epoch) = (ProducerId(id), ProducerEpoch(0));
            header.base_sequence = if self.is_marker() { Sequence::NONE } else { Sequence(0) };
        }
        // The cleaner would remove a record without a key.
        let has_keys = !self.removed.is_empty() || self.written.iter().any(is_blank);
        let stored = self.written.iter().map(|record| {
            let (offset, timestamp) = (record.offset, Millis(record.timestamp()));
            match &record.entry {
                Entry::Value(value) => {
                    let has_empty_key = value.is_empty() && !self.removed.contains(&offset.0);
                    let key = has_keys.then(|| if has_empty_key { Vec::new() } else { key_of(offset.0) });
                    StoredRecord::new(offset, timestamp, key.as_deref(), (value != NULL).then_some(value.as_bytes()))
                }
                Entry::Marker { committed } => {
                    Marker { commit: *committed, coordinator_epoch: 0 }.record(offset, timestamp)
                }
            }
        });
        let bytes = BatchBuilder::new(header).records(stored).build()?;
        if self.removed.is_empty() && !self.has_horizon { Ok(bytes) } else { self.clean(bytes, &header) }
    }

    /// Runs the cleaner, whose offset map has a newer record for the key of each removed one that has not expired.
    fn clean(&self, mut bytes: Vec<u8>, header: &BatchHeader) -> Result<Vec<u8>, BatchError> {
        let beyond = Offset(i64::MAX);
        let mut map = ExactOffsetMap::new(self.written.len());
        let has_expired = !self.records().any(|record| self.is_marker() || is_tombstone(record));
        let removed = self.written.iter().filter(|record| self.removed.contains(&record.offset.0));
        for record in removed.filter(|record| !(has_expired && is_tombstone(record))) {
            map.put(&key_of(record.offset.0), beyond);
        }
        let last_data_offset = (!self.is_marker()).then(|| Offset(self.offsets().end - 1));
        let state = (header.producer_id, LastRecord { last_data_offset, producer_epoch: header.producer_epoch });
        let producers = self.is_last_of_producer.then_some(state).into_iter().collect();
        for &now in &ROUNDS[..=usize::from(has_expired)] {
            let pass = Pass {
                rules: Rules::kafka_4_4(),
                now,
                delete_retention: DELETE_RETENTION,
                first_dirty: Offset(0),
                mapped: beyond,
                upper_bound: beyond,
                high_watermark: beyond,
                young_file: true,
                clean_times: &NOTHING_KNOWN,
                replicated: beyond,
                producers: &producers,
            };
            let mut cleaned = Vec::new();
            let batch = LogBatch::V2(RecordBatch::new(&bytes)?);
            filter_batch(&batch, self.is_marker(), &map, &pass, bytes.len(), &mut cleaned)?;
            bytes = cleaned;
        }
        Ok(bytes)
    }
}

fn key_of(offset: i64) -> Vec<u8> {
    format!("k{offset}").into_bytes()
}

/// A broker's response, with what the wire needs for a fetch.
#[derive(Clone, Debug)]
pub struct Response {
    pub answer: Answer,
    /// Whole batches. Like Kafka's, the first may start below the fetch offset.
    pub batches: Vec<Batch>,
    pub(super) last_stable: Offset,
}

impl From<Answer> for Response {
    fn from(answer: Answer) -> Self {
        Self { answer, batches: Vec::new(), last_stable: Offset(0) }
    }
}

impl Response {
    /// Puts the records that a broker has fetched from `log` into its `batches`.
    ///
    /// A response ends with the first batch that lacks its tail, as Kafka's ends with a segment. A client that continues
    /// after its last record then gets the same batch again. A response also ends after `limit` batches, as Kafka's does
    /// at its size limit.
    pub(super) fn batched(
        mut answer: Answer,
        request: &Question,
        log: &[Record],
        batches: &[Batch],
        limit: usize,
    ) -> Self {
        let (Question::Fetch(fetch), Answer::Fetched(Ok(fetched))) = (request, &mut answer) else {
            return answer.into();
        };
        let readable_end = fetched.records.last().map_or(fetch.offset, |last| last.offset.next());
        let withheld = log.iter().map(|record| record.offset).find(|offset| *offset >= readable_end);
        let last_stable = withheld.map_or(fetched.high_watermark, |offset| offset.min(fetched.high_watermark));
        let is_wanted =
            |batch: &&Batch| batch.is_left() && (fetch.offset.0 + 1..=last_stable.0).contains(&batch.offsets().end);
        let wanted: Vec<Batch> = batches.iter().filter(is_wanted).take(limit).cloned().collect();
        let segment =
            if fetched.preferred.is_none() { wanted.split_inclusive(Batch::lacks_its_tail).next() } else { None };
        let batches = segment.unwrap_or_default().to_vec();
        let records = batches.iter().flat_map(Batch::records);
        fetched.records = records.filter(|record| record.offset >= fetch.offset).cloned().collect();
        let end = batches.last().map_or(fetch.offset.0, |last| last.offsets().end);
        fetched.aborted.retain(|(_, first)| first.0 < end);
        Self { answer, batches, last_stable }
    }

    /// True if the response has a batch, and the cleaner has removed all its records from the fetch offset on.
    pub(super) fn has_only_a_remnant(&self) -> bool {
        matches!(&self.answer, Answer::Fetched(Ok(fetched)) if fetched.records.is_empty()) && !self.batches.is_empty()
    }
}

/// Explains the stall of a client that has got such a response again and again.
pub(super) fn stuck_at(offset: i64) -> String {
    format!("kept fetching offset {offset}, although the cleaner has removed the rest of that batch")
}

/// The batches of a trace's `log`, in which a missing offset stands for a record that the cleaner has removed.
///
/// `appended` has the batches that the trace's producers wrote. One that lacks records is served as the cleaner leaves
/// it. If a log is truncated inside a plain batch, or a response `may_end` inside it, each of its records is a batch.
pub fn of_trace(log: &[Record], appended: &[Vec<Record>], may_end: impl Fn(Offset) -> bool) -> Vec<Batch> {
    let is_missing = |record: &Record| {
        let next = log.iter().position(|stored| stored.offset >= record.offset);
        next.is_some_and(|next| next > 0 && log[next].offset > record.offset && log[next].epoch >= record.epoch)
    };
    let mut batches: Vec<Batch> = Vec::new();
    let is_covered =
        |batches: &[Batch], record: &Record| batches.iter().any(|it| it.offsets().contains(&record.offset.0));
    // Of two batches at one offset, the later has replaced the earlier.
    for (index, written) in appended.iter().enumerate().rev() {
        let removed: BTreeSet<i64> = written.iter().filter(|it| is_missing(it)).map(|it| it.offset.0).collect();
        let fits = |record| (log.contains(record) || is_missing(record)) && !is_covered(&batches, record);
        let is_cut = written[1..].iter().any(|record| may_end(record.offset));
        if (!is_cut || !removed.is_empty() || written.iter().any(is_blank)) && written.iter().all(fits) {
            // The last data batch holds the producer's state. So does its marker, if that has outlived its horizon.
            let producer = &written[0].producer;
            let mut later = appended[index + 1..].iter().flatten().filter(|record| record.producer == *producer);
            let is_last_of_producer = producer.is_some()
                && later.all(|record| matches!(record.entry, Entry::Marker { .. }) && log.contains(record));
            batches.push(Batch { written: written.clone(), removed, is_last_of_producer, has_horizon: false });
        }
    }
    let others: Vec<_> = log.iter().filter(|record| !is_covered(&batches, record)).collect();
    batches.extend(others.into_iter().map(|record| Batch::whole(vec![record.clone()])));
    batches.sort_by_key(|batch| batch.offsets().start);
    if appended.iter().flatten().any(is_blank) {
        set_horizons(&mut batches);
    }
    batches
}

/// The cleaner has got as far as the last batch from which it has removed a record.
fn set_horizons(batches: &mut [Batch]) {
    let cleaned = batches.iter().rposition(|batch| !batch.removed.is_empty()).map_or(0, |last| last + 1);
    let mut with_data = BTreeSet::new();
    for batch in batches[..cleaned].iter_mut().filter(|batch| batch.is_left()) {
        if batch.is_marker() {
            batch.has_horizon = !with_data.remove(&batch.producer());
        } else {
            batch.has_horizon = batch.written.iter().any(is_tombstone);
            with_data.insert(batch.producer());
        }
    }
}
