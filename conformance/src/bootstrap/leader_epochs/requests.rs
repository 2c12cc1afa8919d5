//! Sends a consumer's requests from a trace, and converts the responses.

use fencepost_fixtures::KafkaError;
use fencepost_fixtures::consumer::messages::{Aborted, EpochReply, EpochRequest, OffsetReply, OffsetRequest, Records};
use fencepost_fixtures::consumer::{Content, Fetch, LogRecord, OffsetSpec};
use fencepost_reference::storage::batch_reader::{BatchReader, LogBatch};
use fencepost_reference::storage::control::ControlType;
use fencepost_reference::storage::record::Record;
use kafka_protocol::messages::offset_for_leader_epoch_request::{OffsetForLeaderPartition, OffsetForLeaderTopic};
use kafka_protocol::messages::offset_for_leader_epoch_response::EpochEndOffset;
use kafka_protocol::messages::{FetchRequest, ListOffsetsRequest, OffsetForLeaderEpochRequest};

use super::epochs::Epochs;
use super::history::{ABORT, COMMIT, EPOCH_MS};
use crate::bootstrap::client::error::{Error, Result, single, trace_error};
use crate::bootstrap::client::response::Exchange;
use crate::bootstrap::client::text;
use crate::bootstrap::partition::{CONSUMER_ID, EARLIEST, LATEST, Partition, Reader, record_name};
use crate::bootstrap::produced;
use crate::bootstrap::resources::Resources;

pub(super) fn fetch(
    partition: &Partition,
    epochs: &Epochs,
    resources: &Resources,
    request: &Fetch,
    read_committed: bool,
) -> Result<Content> {
    if request.last_epoch.is_some() {
        return Err(Error::unsupported("the fetch request has a field that was only proposed"));
    }
    if request.current_leader_epoch >= 0 {
        // Earlier versions have no leader epoch.
        partition.client.require::<FetchRequest>(9..=13)?;
    }
    let pages = partition.fetch_to_end(
        request.offset,
        Reader { current_leader_epoch: epochs.to_broker(request.current_leader_epoch), read_committed },
    )?;
    let producer =
        |id| resources.producers.iter().find(|(_, producer)| producer.id == id).map(|(name, _)| name.clone());
    let mut records = Vec::new();
    for batch in pages.iter().flat_map(|page| BatchReader::new(page.response.records.as_deref().unwrap_or_default())) {
        let LogBatch::V2(batch) = batch.map_err(Error::malformed)? else {
            return Err(Error::malformed("a batch in an old message format"));
        };
        for record in batch.records().map_err(Error::malformed)? {
            let id = match batch.is_control().then(|| ControlType::of(&record)).transpose().map_err(Error::malformed)? {
                Some(ControlType::Abort) => ABORT.as_bytes(),
                Some(_) => COMMIT.as_bytes(),
                None => checked_value(&record)?,
            };
            records.push(LogRecord {
                offset: record.offset.0,
                epoch: epochs.to_trace(batch.leader_epoch().0),
                id: record_name(id)?,
                producer: producer(batch.producer_id().0),
            });
        }
    }
    records.retain(|record| record.offset >= request.offset);
    let mut aborted = Vec::new();
    for transaction in pages.iter().flat_map(|page| page.response.aborted_transactions.iter().flatten()) {
        if !aborted.contains(&transaction) {
            aborted.push(transaction);
        }
    }
    let response = &pages.last().expect("a fetch has a page").response;
    let aborted = aborted.into_iter().map(|aborted| {
        let name = producer(*aborted.producer_id).ok_or_else(|| Error::malformed("an unknown producer id"))?;
        Ok(Aborted(name, aborted.first_offset))
    });
    let records = Records {
        records,
        high_watermark: response.high_watermark,
        aborted: aborted.collect::<Result<_>>()?,
        preferred_replica: None,
    };
    unless_error(response.error_code, records).map(Content::FetchReply)
}

pub(super) fn epoch_end(partition: &Partition, epochs: &Epochs, request: EpochRequest) -> Result<Content> {
    let response = ask_end(partition, epochs.to_broker(request.epoch), epochs.to_broker(request.current_leader_epoch))?;
    let end = EpochReply { epoch: epochs.to_trace(response.leader_epoch), end_offset: response.end_offset };
    unless_error(response.error_code, end).map(Content::OffsetForLeaderEpochReply)
}

fn ask_end(partition: &Partition, epoch: i32, current_epoch: i32) -> Result<EpochEndOffset> {
    let wanted = OffsetForLeaderPartition::default().with_leader_epoch(epoch).with_current_leader_epoch(current_epoch);
    let topic = OffsetForLeaderTopic::default().with_topic(text(&partition.topic)).with_partitions(vec![wanted]);
    let request = OffsetForLeaderEpochRequest::default().with_replica_id(CONSUMER_ID).with_topics(vec![topic]);
    single(single(partition.client.send(&partition.broker, &request, 2..=4)?.topics)?.partitions)
}

/// If `response` is a rejection, sends `leader` the same kind of request as a correct consumer would. Returns the
/// request's name if that is rejected too. `Partition::locate` has already done this for `ListOffsets`.
pub(super) fn is_always_rejected(leader: &Partition, response: &Content) -> Result<Option<&'static str>> {
    let (epoch, compared) = (leader.leader_epoch, Exchange::last());
    let rejected = match response {
        Content::FetchReply(Err(_)) => {
            (leader.fetch(0, Reader { current_leader_epoch: epoch, ..Reader::PLAIN })?.error_code != 0)
                .then_some("Fetch")
        }
        Content::OffsetForLeaderEpochReply(reply) if !reply.is_ok_and(|end| end.end_offset >= 0) => {
            let end = ask_end(leader, epoch, epoch)?;
            (end.error_code != 0 || end.end_offset < 0).then_some("OffsetsForLeaderEpoch")
        }
        _ => None,
    };
    Exchange::adopt(compared);
    Ok(rejected)
}

pub(super) fn list_offsets(
    partition: &Partition,
    epochs: &Epochs,
    time_origin_ms: i64,
    request: &OffsetRequest,
    read_committed: bool,
) -> Result<Content> {
    let timestamp = match request.timestamp {
        OffsetSpec::Earliest => EARLIEST,
        OffsetSpec::Latest => LATEST,
        OffsetSpec::Timestamp(time) => time.saturating_add(time_origin_ms - EPOCH_MS * i64::from(epochs.first)),
    };
    // Earlier versions have no leader epoch.
    partition.client.require::<ListOffsetsRequest>(4..=7)?;
    let response = partition.list_offset(
        timestamp,
        Reader { current_leader_epoch: epochs.to_broker(request.current_leader_epoch), read_committed },
    )?;
    let offset = OffsetReply { offset: response.offset, epoch: epochs.to_trace(response.leader_epoch) };
    unless_error(response.error_code, offset).map(Content::ListOffsetsReply)
}

fn unless_error<T>(code: i16, value: T) -> Result<std::result::Result<T, KafkaError>> {
    Ok(trace_error(code)?.map_or(Ok(value), Err))
}

/// The value of a record that still has the key and the headers with which it was produced.
fn checked_value(record: &Record) -> Result<&[u8]> {
    let (offset, value) = (record.offset.0, record.value.as_deref().unwrap_or_default());
    if record.key != Some(produced::key(offset)) {
        return Err(produced::changed("key", offset));
    }
    if record.headers == produced::headers(value) { Ok(value) } else { Err(produced::changed("headers", offset)) }
}
