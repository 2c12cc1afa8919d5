//! A topic with one partition, and the requests that write and read it.

use std::time::{SystemTime, UNIX_EPOCH};

use fencepost_fixtures::names::RecordName;
use fencepost_reference::storage::batch_builder::{BatchBuilder, BatchHeader};
use fencepost_reference::storage::names::Offset;
use fencepost_reference::storage::record::Record;
use kafka_protocol::messages::fetch_request::{FetchPartition, FetchTopic};
use kafka_protocol::messages::fetch_response::PartitionData;
use kafka_protocol::messages::list_offsets_request::{ListOffsetsPartition, ListOffsetsTopic};
use kafka_protocol::messages::list_offsets_response::ListOffsetsPartitionResponse;
use kafka_protocol::messages::produce_request::{PartitionProduceData, TopicProduceData};
use kafka_protocol::messages::produce_response::PartitionProduceResponse;
use kafka_protocol::messages::{BrokerId, FetchRequest, ListOffsetsRequest, ProduceRequest};
use uuid::Uuid;

use super::client::error::{Error, Result, check, compared, single};
use super::client::{Address, Client, address_of, text};
use super::producer::Producer;

pub(super) const LATEST: i64 = -1;
pub(super) const EARLIEST: i64 = -2;
pub(super) const CONSUMER_ID: BrokerId = BrokerId(-1);
const FETCH_BYTES: i32 = 1 << 20;

#[derive(Clone)]
pub(super) struct Partition {
    pub(super) client: Client,
    pub(super) topic: String,
    pub(super) topic_id: Uuid,
    /// The broker that receives the requests: the leader, unless a caller changes it.
    pub(super) broker: Address,
    pub(super) leader_epoch: i32,
    /// The leader comes first.
    pub(super) replicas: Vec<BrokerId>,
}

/// The fields that a consumer sets in every read request.
#[derive(Clone, Copy)]
pub(super) struct Reader {
    pub(super) current_leader_epoch: i32,
    pub(super) read_committed: bool,
}

impl Reader {
    pub(super) const PLAIN: Self = Self { current_leader_epoch: -1, read_committed: false };
}

impl Partition {
    /// Finds the leader. Fails with a retriable error until the leader serves the partition.
    pub(super) fn locate(client: &Client, topic: &str) -> Result<Self> {
        let cluster = client.metadata(client.bootstrap(), Some(topic))?;
        let found = single(cluster.topics.clone())?;
        check("Metadata", found.error_code)?;
        let mut state = single(found.partitions)?;
        check("Metadata", state.error_code)?;
        state.replica_nodes.sort_by_key(|id| *id != state.leader_id);
        let partition = Self {
            client: client.clone(),
            topic: topic.to_owned(),
            topic_id: found.topic_id,
            broker: address_of(&cluster, state.leader_id)?,
            leader_epoch: state.leader_epoch,
            replicas: state.replica_nodes,
        };
        partition.high_watermark()?;
        Ok(partition)
    }

    pub(super) fn high_watermark(&self) -> Result<i64> {
        let response = self.list_offset(LATEST, Reader { current_leader_epoch: self.leader_epoch, ..Reader::PLAIN })?;
        check("ListOffsets", response.error_code).map(|()| response.offset)
    }

    /// Writes one batch with `acks=all`, in the transaction of `producer` if there is one.
    pub(super) fn produce(
        &self,
        records: Vec<Record>,
        producer: Option<&mut Producer>,
    ) -> Result<PartitionProduceResponse> {
        let Some(producer) = producer else { return self.produce_as(BatchHeader::plain(Offset(0)), records, None) };
        producer.add_topic(&self.topic)?;
        let (header, count) = (producer.header(true, None, None), records.len());
        let response = self.produce_as(header, records, Some(producer))?;
        if response.error_code == 0 {
            producer.advance(&header, count);
        }
        Ok(response)
    }

    /// Writes one batch with exactly this header. A transactional batch needs its `producer`.
    pub(super) fn produce_as(
        &self,
        header: BatchHeader,
        records: Vec<Record>,
        producer: Option<&Producer>,
    ) -> Result<PartitionProduceResponse> {
        let records = (0..).zip(records).map(|(offset, record)| Record { offset: Offset(offset), ..record });
        let batch = BatchBuilder::new(header).records(records).build();
        let batch = batch.map_err(|error| Error::Unsupported(format!("cannot encode the batch: {error}")))?;
        let data = PartitionProduceData::default().with_records(Some(batch.into()));
        let request = ProduceRequest::default()
            .with_transactional_id(producer.map(|producer| text(&producer.transactional_id)))
            .with_acks(-1)
            .with_timeout_ms(self.client.timeout_ms())
            .with_topic_data(vec![
                TopicProduceData::default().with_name(text(&self.topic)).with_partition_data(vec![data]),
            ]);
        // Version 12 selects transaction protocol 2, and version 11 replaces INVALID_TXN_STATE with a newer error.
        let newest = if producer.is_some_and(|producer| producer.uses_protocol_1) { 10 } else { 12 };
        single(single(self.client.send(&self.broker, &request, 3..=newest)?.responses)?.partition_responses)
    }

    pub(super) fn fetch(&self, offset: i64, reader: Reader) -> Result<PartitionData> {
        let partition = FetchPartition::default()
            .with_fetch_offset(offset)
            .with_current_leader_epoch(reader.current_leader_epoch)
            .with_partition_max_bytes(FETCH_BYTES);
        let topic = FetchTopic::default().with_topic(text(&self.topic)).with_topic_id(self.topic_id);
        let request = FetchRequest::default()
            .with_max_bytes(FETCH_BYTES)
            .with_isolation_level(reader.read_committed.into())
            .with_topics(vec![topic.with_partitions(vec![partition])]);
        // Version 13 identifies the topic by its id.
        let response = self.client.send(&self.broker, &request, 4..=if self.topic_id.is_nil() { 12 } else { 13 })?;
        compared(response.error_code)?;
        single(single(response.responses)?.partitions)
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
        single(single(self.client.send(&self.broker, &request, 2..=7)?.topics)?.partitions)
    }
}

pub(super) fn now_ms() -> i64 {
    SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default().as_millis().try_into().unwrap_or(i64::MAX)
}

/// A fetched key or value as a trace writes it.
pub(super) fn record_name(bytes: &[u8]) -> Result<RecordName> {
    String::from_utf8_lossy(bytes).parse().map_err(|_| Error::malformed("a record that was never produced"))
}
