//! Partition 0 of a topic, and the requests that write and read it.

use std::time::{SystemTime, UNIX_EPOCH};

use bytes::Bytes;
use fencepost_fixtures::names::RecordName;
use fencepost_reference::storage::batch_builder::{BatchBuilder, BatchHeader};
use fencepost_reference::storage::log_read;
use fencepost_reference::storage::names::{Offset, ProducerId};
use fencepost_reference::storage::reader::{Handed, hand_out};
use fencepost_reference::storage::record::Record;
use fencepost_reference::storage::transaction_tracker::AbortedTxn;
use kafka_protocol::ResponseError;
use kafka_protocol::messages::fetch_request::{FetchPartition, FetchTopic};
use kafka_protocol::messages::fetch_response::PartitionData;
use kafka_protocol::messages::list_offsets_request::{ListOffsetsPartition, ListOffsetsTopic};
use kafka_protocol::messages::list_offsets_response::ListOffsetsPartitionResponse;
use kafka_protocol::messages::produce_request::{PartitionProduceData, TopicProduceData};
use kafka_protocol::messages::produce_response::PartitionProduceResponse;
use kafka_protocol::messages::{BrokerId, FetchRequest, ListOffsetsRequest, ProduceRequest};
use uuid::Uuid;

use super::client::error::{Error, Result, check, check_except, compared, optional, single, until};
use super::client::{Address, Client, address_of, text};
use super::producer::Producer;

pub(super) const LATEST: i64 = -1;
pub(super) const EARLIEST: i64 = -2;
pub(super) const MAX_TIMESTAMP: i64 = -3;
pub(super) const CONSUMER_ID: BrokerId = BrokerId(-1);
// The defaults of Kafka's consumer.
const FETCH_MAX_BYTES: i32 = 50 << 20;
const MAX_PARTITION_FETCH_BYTES: i32 = 1 << 20;
const FETCH_MAX_WAIT_MS: i32 = 500;
/// How often a fetch is repeated if the response omits records that the partition has.
const EMPTY_FETCH_RETRIES: usize = 3;

#[derive(Clone)]
pub(super) struct Partition {
    pub(super) client: Client,
    pub(super) topic: String,
    pub(super) topic_id: Uuid,
    /// The number of partitions in the topic. A broker may create more than one.
    pub(super) count_in_topic: i32,
    /// The broker that receives the requests: the leader, unless a caller changes it.
    pub(super) broker: Address,
    pub(super) leader_epoch: i32,
    /// The leader comes first.
    pub(super) replicas: Vec<BrokerId>,
}

/// One response to a fetch.
pub(super) struct Page {
    /// The fetch offset.
    pub(super) from: i64,
    pub(super) response: PartitionData,
    pub(super) consumed: Handed,
}

/// The fields that a consumer sets in every read request.
#[derive(Clone, Copy)]
pub(super) struct Reader {
    pub(super) current_leader_epoch: i32,
    pub(super) read_committed: bool,
}

impl Reader {
    pub(super) const PLAIN: Self = Self { current_leader_epoch: -1, read_committed: false };

    /// The offset up to which this reader may read.
    pub(super) fn end(self, response: &PartitionData) -> i64 {
        if self.read_committed { response.last_stable_offset } else { response.high_watermark }
    }
}

impl Partition {
    /// A partition of a topic that does not exist.
    pub(super) fn absent(client: &Client, topic: String) -> Self {
        let (client, broker) = (client.clone(), client.bootstrap());
        Self { client, topic, topic_id: Uuid::nil(), count_in_topic: 1, broker, leader_epoch: -1, replicas: Vec::new() }
    }

    /// Finds the leader. Fails with a retriable error until the leader serves the partition.
    pub(super) fn locate(client: &Client, topic: &str) -> Result<Self> {
        let cluster = client.topic_metadata(topic)?;
        let found = single(cluster.topics.clone())?;
        check(found.error_code)?;
        let count_in_topic = found.partitions.len().try_into().map_err(Error::malformed)?;
        let state = found.partitions.into_iter().find(|state| state.partition_index == 0);
        let mut state = state.ok_or(Error::Pending("the topic has a partition"))?;
        // An offline follower does not keep the leader from serving the partition.
        check_except(state.error_code, ResponseError::ReplicaNotAvailable)?;
        state.replica_nodes.sort_by_key(|id| *id != state.leader_id);
        let partition = Self {
            client: client.clone(),
            topic: topic.to_owned(),
            topic_id: found.topic_id,
            count_in_topic,
            broker: address_of(&cluster, state.leader_id)?,
            leader_epoch: state.leader_epoch,
            replicas: state.replica_nodes,
        };
        partition.high_watermark()?;
        Ok(partition)
    }

    pub(super) fn require_leader_epoch(&self) -> Result<()> {
        if self.leader_epoch < 0 {
            Err(Error::unsupported("the broker's Metadata has no leader epoch"))
        } else {
            Ok(())
        }
    }

    /// The same partition, with its requests sent to a follower that knows the current leader epoch.
    pub(super) fn at_follower(&self) -> Result<Self> {
        let id = self.replicas.get(1).ok_or_else(|| Error::unsupported("the broker gave a topic only one replica"))?;
        let follower = self.client.retry(|| {
            let broker = address_of(&self.client.cluster()?, *id)?;
            let topics = self.client.metadata(&broker, Some(&self.topic))?.topics;
            let mut states = topics.iter().flat_map(|topic| &topic.partitions);
            let is_current = states.any(|state| state.partition_index == 0 && state.leader_epoch >= self.leader_epoch);
            until(is_current, "a follower knows its leader").map(|()| Self { broker, ..self.clone() })
        })?;
        // Kafka updates its metadata cache before its replicas, so the replica can still have an older epoch and role.
        // If it never catches up, the trace's request shows that.
        optional(self.client.retry(|| {
            let reader = Reader { current_leader_epoch: self.leader_epoch, ..Reader::PLAIN };
            let code = follower.list_offset(LATEST, reader)?.error_code;
            until(code != ResponseError::UnknownLeaderEpoch.code(), "a follower has the current leader epoch")
        }))?;
        Ok(follower)
    }

    pub(super) fn high_watermark(&self) -> Result<i64> {
        let response = self.list_offset(LATEST, Reader { current_leader_epoch: self.leader_epoch, ..Reader::PLAIN })?;
        check(response.error_code).map(|()| response.offset)
    }

    /// Writes one batch with `acks=all`, in the transaction of `producer` if there is one.
    pub(super) fn produce(
        &self,
        records: Vec<Record>,
        producer: Option<&mut Producer>,
    ) -> Result<PartitionProduceResponse> {
        let Some(producer) = producer else { return self.produce_at(0, BatchHeader::plain(Offset(0)), records, None) };
        producer.add_topic(&self.topic)?;
        let (header, count) = (producer.header(true, None, None), records.len());
        let response = self.produce_at(0, header, records, Some(producer))?;
        if response.error_code == 0 {
            producer.advance(&header, count);
        }
        Ok(response)
    }

    /// Writes one plain batch to any partition of the topic.
    pub(super) fn produce_to_sibling(&self, index: i32, records: Vec<Record>) -> Result<()> {
        let cluster = self.client.topic_metadata(&self.topic)?;
        let state = cluster.topics.iter().flat_map(|topic| &topic.partitions).find(|it| it.partition_index == index);
        let broker = address_of(&cluster, state.ok_or(Error::Pending("the topic has the partition"))?.leader_id)?;
        let sibling = Self { broker, ..self.clone() };
        check(sibling.produce_at(index, BatchHeader::plain(Offset(0)), records, None)?.error_code)
    }

    /// Writes one batch with exactly this header to the partition `index`. A transactional batch needs its `producer`.
    pub(super) fn produce_at(
        &self,
        index: i32,
        header: BatchHeader,
        records: Vec<Record>,
        producer: Option<&Producer>,
    ) -> Result<PartitionProduceResponse> {
        let records = (0..).zip(records).map(|(offset, record)| Record { offset: Offset(offset), ..record });
        let batch = BatchBuilder::new(header).records(records).build();
        let batch = batch.map_err(|error| Error::Unsupported(format!("cannot encode the batch: {error}")))?;
        let data = PartitionProduceData::default().with_index(index).with_records(Some(batch.into()));
        let request = ProduceRequest::default()
            .with_transactional_id(producer.map(Producer::transactional_id))
            .with_acks(-1)
            .with_timeout_ms(self.client.timeout_ms())
            .with_topic_data(vec![
                TopicProduceData::default().with_name(text(&self.topic)).with_partition_data(vec![data]),
            ]);
        // Version 12 selects transaction protocol 2, and version 11 replaces INVALID_TXN_STATE with a newer error.
        let newest = if producer.is_some_and(|producer| !producer.uses_protocol_2()) { 10 } else { 12 };
        single(single(self.client.send(&self.broker, &request, 3..=newest)?.responses)?.partition_responses)
    }

    /// Fetches as a consumer does: again if the broker throttles the response or leaves out records that it has.
    pub(super) fn fetch(&self, offset: i64, reader: Reader) -> Result<PartitionData> {
        let mut retries = 0..EMPTY_FETCH_RETRIES;
        loop {
            let data = match self.fetch_unthrottled(offset, reader)? {
                Some(data) => data,
                None => self.empty_response(reader)?,
            };
            let is_empty = data.error_code == 0 && data.records.as_ref().is_none_or(Bytes::is_empty);
            if !is_empty || offset >= reader.end(&data) || retries.next().is_none() {
                return Ok(data);
            }
        }
    }

    /// Fetches until the end, an error, or a response that does not advance. There is at least one page.
    ///
    /// A broker may return one batch at a time, and may cut a response inside a batch. So each is decoded by itself.
    pub(super) fn fetch_to_end(&self, offset: i64, reader: Reader) -> Result<Vec<Page>> {
        let mut pages = Vec::new();
        let mut position = offset;
        loop {
            let response = self.fetch(position, reader)?;
            let consumed = consume(&response, position, reader)?;
            let next = consumed.position.0;
            let is_last = response.error_code != 0 || next == position || next >= reader.end(&response);
            pages.push(Page { from: position, response, consumed });
            if is_last {
                return Ok(pages);
            }
            position = next;
        }
    }

    /// Returns `None` if the response does not mention the partition.
    fn fetch_unthrottled(&self, offset: i64, reader: Reader) -> Result<Option<PartitionData>> {
        let partition = FetchPartition::default()
            .with_fetch_offset(offset)
            .with_current_leader_epoch(reader.current_leader_epoch)
            .with_partition_max_bytes(MAX_PARTITION_FETCH_BYTES);
        let topic = FetchTopic::default().with_topic(text(&self.topic)).with_topic_id(self.topic_id);
        let request = FetchRequest::default()
            .with_max_wait_ms(FETCH_MAX_WAIT_MS.min(self.client.timeout_ms() / 2))
            .with_min_bytes(1)
            .with_max_bytes(FETCH_MAX_BYTES)
            .with_isolation_level(reader.read_committed.into())
            .with_topics(vec![topic.with_partitions(vec![partition])]);
        // Version 13 identifies the topic by its id.
        let newest = if self.topic_id.is_nil() { 12 } else { 13 };
        self.client.retry(|| {
            let response = self.client.send(&self.broker, &request, 4..=newest)?;
            compared(response.error_code)?;
            let partitions: Vec<_> = response.responses.into_iter().flat_map(|topic| topic.partitions).collect();
            until(!partitions.is_empty() || response.throttle_time_ms <= 0, "the quota allows a fetch")?;
            (!partitions.is_empty()).then(|| single(partitions)).transpose()
        })
    }

    /// What a consumer concludes from a fetch response that does not mention the partition.
    fn empty_response(&self, reader: Reader) -> Result<PartitionData> {
        let stable = self.list_offset(LATEST, Reader { read_committed: reader.read_committed, ..Reader::PLAIN })?;
        check(stable.error_code)?;
        Ok(PartitionData::default().with_last_stable_offset(stable.offset).with_high_watermark(self.high_watermark()?))
    }

    pub(super) fn list_offset(&self, timestamp: i64, reader: Reader) -> Result<ListOffsetsPartitionResponse> {
        let partition = ListOffsetsPartition::default()
            .with_timestamp(timestamp)
            .with_current_leader_epoch(reader.current_leader_epoch);
        let request = ListOffsetsRequest::default()
            .with_replica_id(CONSUMER_ID)
            .with_isolation_level(reader.read_committed.into())
            .with_topics(vec![
                ListOffsetsTopic::default().with_name(text(&self.topic)).with_partitions(vec![partition]),
            ]);
        // Version 2 adds the isolation level, and version 7 the largest timestamp.
        let oldest = if timestamp == MAX_TIMESTAMP { 7 } else { 1 + i16::from(reader.read_committed) };
        single(single(self.client.send(&self.broker, &request, oldest..=7)?.topics)?.partitions)
    }
}

pub(super) fn now_ms() -> i64 {
    SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default().as_millis().try_into().unwrap_or(i64::MAX)
}

/// A fetched key or value as a trace writes it.
pub(super) fn record_name(bytes: &[u8]) -> Result<RecordName> {
    String::from_utf8_lossy(bytes).parse().map_err(|_| Error::malformed("a record that was never produced"))
}

/// The records that a consumer returns from a fetch response.
pub(super) fn consume(response: &PartitionData, from: i64, reader: Reader) -> Result<Handed> {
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
