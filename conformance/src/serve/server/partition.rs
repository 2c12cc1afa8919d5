//! Translates `Fetch`, `ListOffsets` and `OffsetsForLeaderEpoch` between the wire and the reference's brokers.

use std::time::{Duration, Instant};

use fencepost_reference::client::message::{
    Answer, EpochQuestion, Fetch, Fetched, OffsetQuestion, Question, ReadError,
};
use fencepost_reference::client::names::{LeaderEpoch, Offset};
use fencepost_reference::replica::error::ErrorCode;
use fencepost_reference::replica::message::OffsetSpec;
use fencepost_reference::storage::names::Millis;
use kafka_protocol::messages::fetch_request::{FetchPartition, FetchTopic};
use kafka_protocol::messages::fetch_response::{self, AbortedTransaction, FetchableTopicResponse, PartitionData};
use kafka_protocol::messages::list_offsets_response::{ListOffsetsPartitionResponse, ListOffsetsTopicResponse};
use kafka_protocol::messages::offset_for_leader_epoch_response::{EpochEndOffset, OffsetForLeaderTopicResult};
use kafka_protocol::messages::{
    FetchRequest, FetchResponse, ListOffsetsRequest, ListOffsetsResponse, OffsetForLeaderEpochRequest,
    OffsetForLeaderEpochResponse,
};

use super::Node;
use crate::protocols::consumer::adapter::convert::known;
use crate::scenarios::Partition;
use crate::serve::batch::{Batch, Response};
use crate::serve::exchange::{error_of, refusal};
use crate::serve::player::lock;

/// How often a waiting fetch looks for records.
const WAIT_INTERVAL: Duration = Duration::from_millis(10);
const EARLIEST_TIMESTAMP: i64 = -2;
const LATEST_TIMESTAMP: i64 = -1;
const READ_COMMITTED: i8 = 1;
const FETCH_WITH_PREFERRED_REPLICA: i16 = 11;
const FETCH_WITH_TOPIC_ID: i16 = 13;
const LIST_OFFSETS_WITH_EPOCH: i16 = 4;

impl Node<'_> {
    fn find(&self, topic: &str, index: i32) -> Option<Partition> {
        self.shared.names.by_name(topic)?;
        if index < self.shared.backend.partitions() { index.try_into().ok() } else { None }
    }

    fn respond(&self, partition: Option<Partition>, request: &Question) -> Response {
        let Some(partition) = partition else { return refusal(request, ErrorCode::UnknownTopicOrPartition).into() };
        lock(&self.shared.traffic).has_reached_a_partition = true;
        self.shared.backend.respond(self.broker, partition, request)
    }

    fn find_fetched(&self, topic: &FetchTopic, index: i32) -> Option<Partition> {
        self.find(self.shared.names.by_id(topic.topic_id).map_or(topic.topic.as_str(), |known| &known.name), index)
    }

    fn wait_for_records(&self, request: &FetchRequest) {
        let backend = &self.shared.backend;
        let has_records = |topic: &FetchTopic| {
            topic.partitions.iter().any(|wanted| {
                let partition = self.find_fetched(topic, wanted.partition);
                let response = partition.map(|partition| backend.peek(self.broker, partition, &fetch_of(wanted)));
                matches!(response, Some(Answer::Fetched(Ok(fetched))) if !fetched.records.is_empty())
            })
        };
        let limit = backend.max_wait().min(Duration::from_millis(request.max_wait_ms.try_into().unwrap_or(0)));
        let begin = Instant::now();
        while begin.elapsed() < limit && !request.topics.iter().any(has_records) {
            std::thread::sleep(WAIT_INTERVAL.min(limit));
        }
    }

    fn fetch_partition(&self, topic: &FetchTopic, wanted: &FetchPartition) -> PartitionData {
        let refused = |code| PartitionData::default().with_error_code(code).with_high_watermark(-1);
        if self.version >= FETCH_WITH_TOPIC_ID && self.shared.names.by_id(topic.topic_id).is_none() {
            return refused(ErrorCode::UnknownTopicId.code());
        }
        let partition = self.find_fetched(topic, wanted.partition);
        let Response { answer, batches, last_stable } = self.respond(partition, &fetch_of(wanted));
        match (answer, partition) {
            (Answer::Fetched(Ok(fetched)), _) => self.partition_data(&fetched, &batches, last_stable),
            // Kafka sends the log's offsets with a diverging epoch too (`Partition#readRecords`).
            (Answer::EpochEnd(Ok(end)), Some(partition)) => {
                let high_watermark = self.shared.backend.high_watermark(self.broker, partition);
                let empty = Fetched { records: Vec::new(), high_watermark, aborted: Vec::new(), preferred: None };
                let end =
                    fetch_response::EpochEndOffset::default().with_epoch(end.epoch.0).with_end_offset(end.end_offset.0);
                self.partition_data(&empty, &[], high_watermark).with_diverging_epoch(end)
            }
            (error, _) => refused(code(&error)),
        }
    }

    pub fn fetch(&self, request: &FetchRequest) -> FetchResponse {
        self.shared.backend.note_isolation(request.isolation_level == READ_COMMITTED);
        self.wait_for_records(request);
        let topics = request.topics.iter().map(|topic| {
            let mut traffic = lock(&self.shared.traffic);
            traffic.read_committed = Some(request.isolation_level == READ_COMMITTED);
            traffic.ignores_preferred_replica = self.version < FETCH_WITH_PREFERRED_REPLICA;
            drop(traffic);
            let partitions = topic.partitions.iter();
            let partitions = partitions.map(|one| {
                let mut data = self.fetch_partition(topic, one).with_partition_index(one.partition);
                // A program with the wrong isolation level must not get a list that its fetch never gets from Kafka.
                if request.isolation_level != READ_COMMITTED {
                    data.aborted_transactions.iter_mut().for_each(Vec::clear);
                }
                data
            });
            FetchableTopicResponse::default()
                .with_topic(topic.topic.clone())
                .with_topic_id(topic.topic_id)
                .with_partitions(partitions.collect())
        });
        FetchResponse::default().with_responses(topics.collect())
    }

    fn partition_data(&self, fetched: &Fetched, batches: &[Batch], last_stable: Offset) -> PartitionData {
        let aborted = fetched.aborted.iter().map(|(producer, first)| {
            AbortedTransaction::default().with_producer_id(self.producer_id(producer).into()).with_first_offset(first.0)
        });
        let preferred = if self.version >= FETCH_WITH_PREFERRED_REPLICA { fetched.preferred } else { None };
        let bytes = batches.iter().flat_map(|batch| {
            batch.encode(batch.producer().map(|name| self.producer_id(&name))).expect("small records fit a batch")
        });
        PartitionData::default()
            .with_high_watermark(fetched.high_watermark.0)
            .with_last_stable_offset(last_stable.0)
            .with_log_start_offset(0)
            .with_aborted_transactions(Some(aborted.collect()))
            .with_preferred_read_replica(preferred.map_or(-1, |broker| broker.0).into())
            .with_records(Some(bytes.collect()))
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
                match self.respond(self.find(&topic.name, partition.partition_index), &Question::Offset(request)).answer
                {
                    Answer::Offset(Ok(found)) => {
                        let epoch = if self.version >= LIST_OFFSETS_WITH_EPOCH { found.epoch } else { None };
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
                match self.respond(self.find(&topic.topic, partition.partition), &Question::EpochEnd(request)).answer {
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
