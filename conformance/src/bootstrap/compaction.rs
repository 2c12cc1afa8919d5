//! Runs a black-box compaction trace on one compacted topic.
//!
//! A client cannot start the cleaner. For `clean`, it writes a sentinel key twice and waits until the older record is
//! gone. The trace sees neither the sentinels nor the offsets that they take up.

use std::cmp::Ordering;
use std::sync::Arc;
use std::time::{Duration, Instant};

use fencepost_fixtures::names::{ProducerName, RecordName};
use fencepost_fixtures::open::compaction::{
    Answer, Append, Compaction, Configure, EndTransaction, Isolation, LogRecord, LookUp, Operation, Read, State,
    TransactionResult, Verification,
};
use fencepost_fixtures::trace::Behaviour;
use fencepost_reference::storage::log_read;
use fencepost_reference::storage::names::{Millis, Offset, ProducerId};
use fencepost_reference::storage::reader::{Handed, hand_out};
use fencepost_reference::storage::record::Record;
use fencepost_reference::storage::transaction_tracker::AbortedTxn;
use kafka_protocol::ResponseError;
use kafka_protocol::messages::fetch_response::PartitionData;
use kafka_protocol::messages::produce_response::PartitionProduceResponse;
use kafka_protocol::messages::{ApiVersionsRequest, BrokerId};

use super::client::error::{Error, Result, check, check_except, compared, until};
use super::client::text;
use super::partition::{Partition, Reader, now_ms, record_name};
use super::resources::{Namespace, Resources};
use super::target::Session;
use crate::targets::{Action, Answered, Input, Reply};

const SEGMENT_MS: &str = "100";
/// Longer than `SEGMENT_MS`, so that the next record rolls the segment.
const FIRST_POLL: Duration = Duration::from_millis(150);
const MAX_POLL: Duration = Duration::from_secs(2);
/// The longest step of a trace's clock, which the run waits out.
const CLOCK_STEP_LIMIT: Duration = Duration::from_secs(10);

/// True if the trace expects no internal state. Such a trace must hold whenever and however often the cleaner runs.
pub(super) fn is_black_box(behaviour: &Behaviour<Compaction>) -> bool {
    behaviour.start == State::default() && behaviour.steps.iter().all(|step| step.state.is_none())
}

pub(super) struct CompactedTopic {
    resources: Resources,
    partition: Partition,
    clean_timeout: Duration,
    uses_protocol_1: bool,
    /// The trace's clock.
    clock_ms: i64,
    /// The difference between the broker's time and the trace's, as of the start.
    clock_offset_ms: i64,
    /// The offsets of the records whose timestamp the trace chose.
    dated: Vec<i64>,
    /// The offsets of the sentinels, in ascending order. A sentinel is an extra record, written to detect that the
    /// cleaner has run.
    sentinels: Vec<i64>,
}

impl CompactedTopic {
    pub(super) fn start(namespace: &Arc<Namespace>, configure: &Configure, clean_timeout: Duration) -> Result<Self> {
        let Configure {
            min_compaction_lag_ms: None,
            max_compaction_lag_ms: None,
            min_cleanable_dirty_percent: None,
            cleanup_policy: None,
            compression: None,
            timestamp_type: None,
            ..
        } = configure
        else {
            return Err(Error::unsupported("--bootstrap sets only delete_retention_ms and max_message_bytes"));
        };
        let mut resources = Resources::new(namespace);
        let partition = create(&mut resources, &[], configure.delete_retention_ms, configure.max_message_bytes)?;
        let uses_protocol_1 = configure.transaction_protocol == 1;
        let (clock_ms, clock_offset_ms) = (configure.now_ms, now_ms().saturating_sub(configure.now_ms));
        Ok(Self {
            resources,
            partition,
            clean_timeout,
            uses_protocol_1,
            clock_ms,
            clock_offset_ms,
            dated: Vec::new(),
            sentinels: Vec::new(),
        })
    }

    fn trace_offset(&self, on_broker: i64) -> i64 {
        self.sentinels.iter().filter(|&&sentinel| sentinel < on_broker).fold(on_broker, |offset, _| offset - 1)
    }

    fn broker_offset(&self, in_trace: i64) -> i64 {
        self.sentinels.iter().fold(in_trace, |offset, &sentinel| offset.saturating_add((sentinel <= offset).into()))
    }

    fn append(&mut self, append: &Append) -> Result<Answer> {
        if append.compression.is_some() || (append.transactional && append.producer.is_none()) {
            return Err(Error::unsupported(
                "--bootstrap writes no compressed batch, and no transaction without a producer",
            ));
        }
        let now = now_ms();
        let records = append.records.iter().map(|record| {
            let timestamp = record.timestamp_ms.map_or(now, |timestamp| timestamp.saturating_add(self.clock_offset_ms));
            let [key, value] =
                [&record.key, &record.value].map(|name| name.as_ref().map(RecordName::as_str).map(str::as_bytes));
            Record::new(Offset(0), Millis(timestamp), key, value)
        });
        let records = records.collect();
        let response = match &append.producer {
            Some(name) => self.produce_for(name, append, records)?,
            None => self.partition.produce(records, None)?,
        };
        compared(response.error_code)?;
        let offsets = (response.base_offset..=i64::MAX).zip(&append.records);
        self.dated.extend(offsets.filter_map(|(offset, record)| record.timestamp_ms.map(|_| offset)));
        let first = self.trace_offset(response.base_offset);
        Ok(Answer {
            first: Some(first),
            last: (first..=i64::MAX).take(append.records.len()).last(),
            ..Answer::default()
        })
    }

    /// Writes a producer's batch, with the epoch and sequence number that the trace gives.
    fn produce_for(
        &mut self,
        name: &ProducerName,
        append: &Append,
        records: Vec<Record>,
    ) -> Result<PartitionProduceResponse> {
        let producer = self.resources.producer(name)?;
        producer.uses_protocol_1 = self.uses_protocol_1;
        let header = producer.header(append.transactional, append.epoch, append.sequence);
        let is_numbered = append.epoch.is_some() || append.sequence.is_some();
        if append.transactional {
            // An ordinary batch gets the same response under both protocols.
            if is_numbered && !self.uses_protocol_1 {
                require_protocol_2(&self.partition)?;
            }
            match (append.verification, header.producer_epoch.0.cmp(&producer.epoch)) {
                (None, Ordering::Equal) => producer.add_topic(&self.partition.topic)?,
                (None, Ordering::Less) => {}
                (Some(Verification::Refused), Ordering::Equal) if self.uses_protocol_1 && !producer.in_transaction => {
                    producer.await_markers()?;
                }
                _ => return Err(Error::unsupported("a client cannot make the coordinator verify a batch this way")),
            }
        }
        let end = if is_numbered { self.partition.high_watermark()? } else { 0 };
        let response = self.partition.produce_as(header, records, append.transactional.then_some(producer))?;
        // A retry gets the offsets of its first attempt, and does not advance the producer.
        if response.error_code == 0 && response.base_offset >= end {
            producer.advance(&header, append.records.len());
        }
        Ok(response)
    }

    fn end_transaction(&mut self, end: &EndTransaction) -> Result<Answer> {
        let before = self.partition.high_watermark()?;
        let producer = self.resources.producer(&end.producer)?;
        producer.uses_protocol_1 = self.uses_protocol_1;
        producer.add_topic(&self.partition.topic)?;
        producer.end(end.result == TransactionResult::Commit)?;
        let after = self.partition.client.retry(|| {
            let after = self.partition.high_watermark()?;
            until(after > before, "the transaction's marker is written").map(|()| after)
        })?;
        let marker = Some(self.trace_offset(after - 1));
        Ok(Answer { first: marker, last: marker, ..Answer::default() })
    }

    fn read(&self, read: &Read) -> Result<Answer> {
        let reader = Reader { read_committed: read.isolation == Isolation::ReadCommitted, ..Reader::PLAIN };
        let (mut position, mut records) = (self.broker_offset(read.from), Vec::new());
        let end = self.partition.high_watermark()?;
        loop {
            let response = self.partition.fetch(position, reader)?;
            compared(response.error_code)?;
            let fetched = consume(&response, position, reader)?;
            for record in fetched.records.iter().filter(|record| !self.sentinels.contains(&record.offset.0)) {
                let [key, value] =
                    [&record.key, &record.value].map(|bytes| bytes.as_deref().map(record_name).transpose());
                records.push(LogRecord(self.trace_offset(record.offset.0), key?, value?));
            }
            if fetched.position.0 == position || fetched.position.0 >= end {
                return Ok(Answer { records: Some(records), ..Answer::default() });
            }
            position = fetched.position.0;
        }
    }

    fn look_up(&self, look_up: &LookUp) -> Result<Answered<Compaction>> {
        let reader = Reader { read_committed: look_up.isolation == Isolation::ReadCommitted, ..Reader::PLAIN };
        let timestamp = look_up.timestamp_ms.saturating_add(self.clock_offset_ms).max(0);
        let found = self.partition.list_offset(timestamp, reader)?;
        compared(found.error_code)?;
        if found.offset < 0 {
            return Ok(Answered::Nothing);
        }
        if !self.dated.contains(&found.offset) {
            return Err(Error::unsupported("the lookup found a record whose timestamp comes from a real clock"));
        }
        let timestamp_ms = Some(found.timestamp.saturating_sub(self.clock_offset_ms));
        Ok(Answered::Answer(Answer { first: Some(self.trace_offset(found.offset)), timestamp_ms, ..Answer::default() }))
    }

    fn clean(&mut self) -> Result<()> {
        if !self.resources.producers.values().any(|producer| producer.in_transaction) {
            return await_cleaning(&self.partition, self.clean_timeout, &mut self.sentinels);
        }
        // The cleaner stops at an open transaction, so it would never compact a sentinel record written now. Instead,
        // roll the segment and wait until the same broker has cleaned another topic twice. It has then had time for
        // this topic too.
        self.partition.client.wait(FIRST_POLL)?;
        self.sentinels.push(write_sentinel(&self.partition, "roll")?);
        let witness = create(&mut self.resources, &self.partition.replicas, 0, None)?;
        (0..2).try_for_each(|_| await_cleaning(&witness, self.clean_timeout, &mut Vec::new()))
    }

    fn advance_clock(&mut self, to_ms: i64) -> Result<()> {
        let step = u64::try_from(to_ms.saturating_sub(self.clock_ms)).map(Duration::from_millis).ok();
        self.clock_ms = to_ms;
        match step.filter(|step| *step <= CLOCK_STEP_LIMIT) {
            Some(step) => self.partition.client.wait(step),
            None => Err(Error::Unsupported(format!("the clock can only advance, by at most {CLOCK_STEP_LIMIT:?}"))),
        }
    }
}

impl Session<Compaction> for CompactedTopic {
    fn step(&mut self, input: &Input<'_, Compaction>) -> Result<Reply<Compaction>> {
        let (Action::Setup(operation) | Action::Operation(operation)) = input.action else {
            unreachable!("hello lacks the kind `state`")
        };
        let nothing = |()| Answered::Nothing;
        let answered = match operation {
            Operation::Append(append) => self.append(append).map(Answered::Answer),
            Operation::EndTransaction(end) => self.end_transaction(end).map(Answered::Answer),
            Operation::Read(read) if read.batches.is_none() => self.read(read).map(Answered::Answer),
            Operation::LookUp(look_up) => self.look_up(look_up),
            Operation::Clean(_) => self.clean().map(nothing),
            Operation::ClockMs(to_ms) => self.advance_clock(*to_ms).map(nothing),
            // `clean` rolls the segment, and `acks=all` keeps the high watermark at the log end.
            Operation::Roll(_) => Ok(Answered::Nothing),
            Operation::HighWatermark(offset) if *offset >= self.trace_offset(self.partition.high_watermark()?) => {
                Ok(Answered::Nothing)
            }
            _ => Err(Error::unsupported("--bootstrap does not support this operation")),
        };
        answered.map(Reply::new)
    }
}

fn require_protocol_2(partition: &Partition) -> Result<()> {
    let client = &partition.client;
    let request = ApiVersionsRequest::default()
        .with_client_software_name(text("fencepost"))
        .with_client_software_version(text(env!("CARGO_PKG_VERSION")));
    let features = client.send(client.bootstrap(), &request, 0..=3)?.finalized_features;
    if features.iter().any(|feature| feature.name.as_str() == "transaction.version" && feature.max_version_level >= 2) {
        Ok(())
    } else {
        Err(Error::unsupported("the cluster does not have transaction.version 2"))
    }
}

fn create(
    resources: &mut Resources,
    replicas: &[BrokerId],
    delete_retention_ms: i64,
    max_message_bytes: Option<u32>,
) -> Result<Partition> {
    let (retention, limit) = (delete_retention_ms.to_string(), max_message_bytes.map(|limit| limit.to_string()));
    let mut required = vec![("cleanup.policy", "compact"), ("delete.retention.ms", retention.as_str())];
    required.extend(limit.as_deref().map(|limit| ("max.message.bytes", limit)));
    let eager = [("segment.ms", SEGMENT_MS), ("min.cleanable.dirty.ratio", "0"), ("min.compaction.lag.ms", "0")];
    match resources.topic(replicas, &[&required[..], &eager].concat()) {
        // The broker may reject the segment settings because it has no segments. It may still compact in time without
        // them.
        Err(Error::Setup { error: ResponseError::InvalidConfig | ResponseError::PolicyViolation, .. }) => {
            resources.topic(replicas, &required)
        }
        result => result,
    }
}

/// Waits until the cleaner has passed the current log end. Adds the offsets that it writes to `sentinels`.
fn await_cleaning(partition: &Partition, timeout: Duration, sentinels: &mut Vec<i64>) -> Result<()> {
    let superseded = write_sentinel(partition, "sentinel")?;
    sentinels.extend([superseded, write_sentinel(partition, "sentinel")?]);
    let (start, mut pause) = (Instant::now(), FIRST_POLL);
    while start.elapsed() < timeout {
        partition.client.wait(pause)?;
        pause = MAX_POLL.min(pause * 3 / 2);
        let response = partition.fetch(superseded, Reader::PLAIN)?;
        check_except("Fetch", response.error_code, ResponseError::OffsetOutOfRange)?;
        let fetched = consume(&response, superseded, Reader::PLAIN)?;
        let Offset(first) = fetched.records.first().map_or(fetched.position, |record| record.offset);
        if response.error_code != 0 || first > superseded {
            return Ok(());
        }
        sentinels.push(write_sentinel(partition, "roll")?);
    }
    Err(Error::Unsupported(format!("the broker did not compact the topic within {timeout:?} (--clean-timeout)")))
}

fn write_sentinel(partition: &Partition, key: &str) -> Result<i64> {
    // No key of a trace contains a space.
    let record = Record::new(Offset(0), Millis(now_ms()), Some(format!("fencepost {key}").as_bytes()), Some(b"-"));
    let response = partition.produce(vec![record], None)?;
    check("Produce", response.error_code).map(|()| response.base_offset)
}

/// The records that a consumer returns from a fetch response.
fn consume(response: &PartitionData, from: i64, reader: Reader) -> Result<Handed> {
    let aborted = response.aborted_transactions.iter().flatten().map(|aborted| AbortedTxn {
        first_offset: Offset(aborted.first_offset),
        producer_id: ProducerId(*aborted.producer_id),
        // A fetch response lacks the next two fields, and filtering aborted records does not need them.
        last_offset: Offset(-1),
        last_stable_offset: Offset(-1),
    });
    let isolation =
        if reader.read_committed { log_read::Isolation::Committed } else { log_read::Isolation::Uncommitted };
    hand_out(response.records.as_deref().unwrap_or_default(), &aborted.collect::<Vec<_>>(), Offset(from), isolation)
        .map_err(Error::malformed)
}
