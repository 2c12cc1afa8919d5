//! Translates `Fetch`, `ListOffsets` and `OffsetsForLeaderEpoch` between the wire and the reference's brokers.

use std::time::Duration;

use bytes::{Bytes, BytesMut};
use fencepost_reference::client::message::{
    Answer, EpochQuestion, Fetch, Fetched, OffsetQuestion, Question, ReadError,
};
use fencepost_reference::client::names::{LeaderEpoch, Offset};
use fencepost_reference::client::record::{Entry, Record};
use fencepost_reference::replica::error::ErrorCode;
use fencepost_reference::replica::message::OffsetSpec;
use fencepost_reference::storage::names::Millis;
use kafka_protocol::messages::fetch_request::FetchPartition;
use kafka_protocol::messages::fetch_response::{self, AbortedTransaction, FetchableTopicResponse, PartitionData};
use kafka_protocol::messages::list_offsets_response::{ListOffsetsPartitionResponse, ListOffsetsTopicResponse};
use kafka_protocol::messages::offset_for_leader_epoch_response::{EpochEndOffset, OffsetForLeaderTopicResult};
use kafka_protocol::messages::{
    FetchRequest, FetchResponse, ListOffsetsRequest, ListOffsetsResponse, OffsetForLeaderEpochRequest,
    OffsetForLeaderEpochResponse, TopicName,
};
use kafka_protocol::records::{self, Compression, RecordBatchEncoder, RecordEncodeOptions, TimestampType};

use super::{Shared, TOPIC};
use crate::protocols::consumer::adapter::convert::known;
use crate::serve::exchange::{error_of, refusal};
use crate::serve::player::lock;

/// Caps `fetch.max.wait.ms`. The wait only keeps an idle client from spinning; no verdict depends on it.
const MAX_WAIT: Duration = Duration::from_millis(50);
const EARLIEST_TIMESTAMP: i64 = -2;
const LATEST_TIMESTAMP: i64 = -1;
const READ_COMMITTED: i8 = 1;
const FETCH_WITH_PREFERRED_REPLICA: i16 = 11;
const LIST_OFFSETS_WITH_EPOCH: i16 = 4;

pub(super) fn exists(topic: &TopicName, partition: i32) -> bool {
    topic.as_str() == TOPIC && partition == 0
}

/// One broker, responding in one version of an API.
pub(super) struct Node<'a> {
    pub(super) shared: &'a Shared,
    pub(super) broker: usize,
    pub(super) version: i16,
}

impl Node<'_> {
    fn respond(&self, topic: &TopicName, partition: i32, request: &Question) -> Answer {
        if exists(topic, partition) {
            lock(&self.shared.cluster).respond(self.broker, request)
        } else {
            refusal(request, ErrorCode::UnknownTopicOrPartition)
        }
    }

    pub(super) fn fetch(&self, request: &FetchRequest) -> FetchResponse {
        let has_records = |partition| {
            let response = lock(&self.shared.cluster).peek(self.broker, &fetch_of(partition));
            matches!(response, Answer::Fetched(Ok(fetched)) if !fetched.records.is_empty())
        };
        if !request.topics.iter().flat_map(|topic| &topic.partitions).any(has_records) {
            std::thread::sleep(MAX_WAIT.min(Duration::from_millis(request.max_wait_ms.try_into().unwrap_or(0))));
        }
        let topics = request.topics.iter().map(|topic| {
            let mut traffic = lock(&self.shared.traffic);
            traffic.read_committed = Some(request.isolation_level == READ_COMMITTED);
            traffic.ignores_preferred_replica = self.version < FETCH_WITH_PREFERRED_REPLICA;
            drop(traffic);
            let partitions = topic.partitions.iter().map(|partition| {
                let response = match self.respond(&topic.topic, partition.partition, &fetch_of(partition)) {
                    Answer::Fetched(Ok(fetched)) => self.partition_data(&fetched, Offset(partition.fetch_offset)),
                    Answer::EpochEnd(Ok(end)) => PartitionData::default().with_high_watermark(-1).with_diverging_epoch(
                        fetch_response::EpochEndOffset::default()
                            .with_epoch(end.epoch.0)
                            .with_end_offset(end.end_offset.0),
                    ),
                    refused => PartitionData::default().with_error_code(code(&refused)).with_high_watermark(-1),
                };
                response.with_partition_index(partition.partition)
            });
            FetchableTopicResponse::default().with_topic(topic.topic.clone()).with_partitions(partitions.collect())
        });
        FetchResponse::default().with_responses(topics.collect())
    }

    fn partition_data(&self, fetched: &Fetched, fetch_offset: Offset) -> PartitionData {
        let aborted = fetched.aborted.iter().map(|(producer, first)| {
            AbortedTransaction::default().with_producer_id(self.producer_id(producer).into()).with_first_offset(first.0)
        });
        // A response has every record that the client may read.
        let readable_end = fetched.records.last().map_or(fetch_offset, |last| last.offset.next());
        let preferred = fetched.preferred.filter(|_| self.version >= FETCH_WITH_PREFERRED_REPLICA);
        let mut batches = BytesMut::new();
        for record in &fetched.records {
            let options = RecordEncodeOptions { version: 2, compression: Compression::None };
            RecordBatchEncoder::encode(&mut batches, [&self.wire_record(record)], &options)
                .expect("one small record fits a batch");
        }
        PartitionData::default()
            .with_high_watermark(fetched.high_watermark.0)
            .with_last_stable_offset(readable_end.min(fetched.high_watermark).0)
            .with_log_start_offset(0)
            .with_aborted_transactions(Some(aborted.collect()))
            .with_preferred_read_replica(preferred.map_or(-1, |broker| broker.0).into())
            .with_records(Some(batches.freeze()))
    }

    fn wire_record(&self, record: &Record) -> records::Record {
        let (key, value) = match &record.entry {
            Entry::Value(value) => (None, Bytes::from(value.clone())),
            // The key is a version and the marker's type. The value is a version and the coordinator's epoch.
            Entry::Marker { committed } => {
                (Some(vec![0, 0, 0, u8::from(*committed)].into()), Bytes::from_static(&[0; 6]))
            }
        };
        let producer_id = record.producer.as_deref().map(|producer| self.producer_id(producer));
        records::Record {
            transactional: producer_id.is_some(),
            control: matches!(record.entry, Entry::Marker { .. }),
            delete_horizon: false,
            partition_leader_epoch: record.epoch.0,
            producer_id: producer_id.unwrap_or(records::NO_PRODUCER_ID),
            producer_epoch: producer_id.map_or(records::NO_PRODUCER_EPOCH, |_| 0),
            timestamp_type: TimestampType::Creation,
            offset: record.offset.0,
            sequence: records::NO_SEQUENCE,
            timestamp: record.timestamp(),
            key,
            value: Some(value),
            headers: [].into(),
        }
    }

    fn producer_id(&self, name: &str) -> i64 {
        let ids = &mut lock(&self.shared.traffic).producer_ids;
        let next = ids.values().max().map_or(1, |highest| highest + 1);
        *ids.entry(name.to_owned()).or_insert(next)
    }

    pub(super) fn list_offsets(&self, request: &ListOffsetsRequest) -> ListOffsetsResponse {
        let topics = request.topics.iter().map(|topic| {
            let partitions = topic.partitions.iter().map(|partition| {
                let spec = match partition.timestamp {
                    EARLIEST_TIMESTAMP => OffsetSpec::Earliest,
                    LATEST_TIMESTAMP => OffsetSpec::Latest,
                    time => OffsetSpec::Timestamp(Millis(time)),
                };
                let request = OffsetQuestion { spec, current_leader_epoch: known(partition.current_leader_epoch) };
                let response = ListOffsetsPartitionResponse::default().with_partition_index(partition.partition_index);
                match self.respond(&topic.name, partition.partition_index, &Question::Offset(request)) {
                    Answer::Offset(Ok(found)) => {
                        let epoch = found.epoch.filter(|_| self.version >= LIST_OFFSETS_WITH_EPOCH);
                        response.with_offset(found.offset.0).with_leader_epoch(epoch.map_or(-1, |epoch| epoch.0))
                    }
                    refused => response.with_error_code(code(&refused)),
                }
            });
            ListOffsetsTopicResponse::default().with_name(topic.name.clone()).with_partitions(partitions.collect())
        });
        ListOffsetsResponse::default().with_topics(topics.collect())
    }

    pub(super) fn epoch_end(&self, request: &OffsetForLeaderEpochRequest) -> OffsetForLeaderEpochResponse {
        let topics = request.topics.iter().map(|topic| {
            let partitions = topic.partitions.iter().map(|partition| {
                let request = EpochQuestion {
                    epoch: LeaderEpoch(partition.leader_epoch),
                    current_leader_epoch: known(partition.current_leader_epoch),
                };
                let response = EpochEndOffset::default().with_partition(partition.partition);
                match self.respond(&topic.topic, partition.partition, &Question::EpochEnd(request)) {
                    Answer::EpochEnd(Ok(end)) => {
                        response.with_leader_epoch(end.epoch.0).with_end_offset(end.end_offset.0)
                    }
                    refused => response.with_error_code(code(&refused)),
                }
            });
            OffsetForLeaderTopicResult::default().with_topic(topic.topic.clone()).with_partitions(partitions.collect())
        });
        OffsetForLeaderEpochResponse::default().with_topics(topics.collect())
    }
}

fn fetch_of(partition: &FetchPartition) -> Question {
    Question::Fetch(Fetch {
        offset: Offset(partition.fetch_offset),
        current_leader_epoch: known(partition.current_leader_epoch),
        last_epoch: known(partition.last_fetched_epoch),
        topic: None,
    })
}

fn code(refused: &Answer) -> i16 {
    match error_of(refused) {
        Some(ReadError::Kafka(error)) => error.code(),
        _ => unreachable!("released requests fail only with Kafka's errors: {refused:?}"),
    }
}
