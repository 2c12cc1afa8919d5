//! The APIs that the brokers offer, and the two that describe the cluster: `ApiVersions` and `Metadata`.

use std::ops::RangeInclusive;

use bytes::Bytes;
use kafka_protocol::ResponseError;
use kafka_protocol::messages::api_versions_response::ApiVersion;
use kafka_protocol::messages::metadata_request::MetadataRequestTopic;
use kafka_protocol::messages::metadata_response::{
    MetadataResponseBroker, MetadataResponsePartition, MetadataResponseTopic,
};
use kafka_protocol::messages::{
    ApiKey, ApiVersionsResponse, BrokerId, HeartbeatRequest, HeartbeatResponse, LeaveGroupRequest, LeaveGroupResponse,
    MetadataRequest, MetadataResponse, RequestHeader, TopicName,
};
use kafka_protocol::protocol::Request;
use uuid::Uuid;

use super::partition::Node;
use super::{Shared, TOPIC, group, sessions};
use crate::codec::{self, CodecError};
use crate::serve::phase::node_id;
use crate::serve::player::lock;

const TOPIC_ID: Uuid = Uuid::from_bytes(*b"fencepost-topic1");

/// These versions have all fields of KIP-320, and still name topics and groups one by one.
pub(super) const APIS: [(ApiKey, RangeInclusive<i16>); 13] = [
    // `Produce` is advertised but never served. librdkafka infers the message format from its versions.
    (ApiKey::Produce, 3..=9),
    (ApiKey::Fetch, 4..=12),
    (ApiKey::ListOffsets, 1..=6),
    (ApiKey::Metadata, 0..=12),
    (ApiKey::OffsetCommit, 2..=8),
    (ApiKey::OffsetFetch, 1..=7),
    (ApiKey::FindCoordinator, 0..=3),
    (ApiKey::JoinGroup, 0..=9),
    (ApiKey::Heartbeat, 0..=4),
    (ApiKey::LeaveGroup, 0..=5),
    (ApiKey::SyncGroup, 0..=5),
    (ApiKey::ApiVersions, 0..=4),
    (ApiKey::OffsetForLeaderEpoch, 2..=4),
];

/// Returns the response frame. An error closes the connection, as in Kafka.
pub(super) fn respond(shared: &Shared, broker: usize, mut frame: Bytes) -> Result<Bytes, CodecError> {
    let (api, header) = codec::decode_request_header(&mut frame)?;
    let version = header.request_api_version;
    let is_offered = APIS.iter().any(|(key, versions)| *key == api && versions.contains(&version));
    let node = Node { shared, broker, version };
    match (api, is_offered) {
        (ApiKey::ApiVersions, true) => codec::encode_response(&api_versions(), version, header.correlation_id),
        // KIP-511: a client that is too new gets version 0, and tries again.
        (ApiKey::ApiVersions, false) => {
            let response = api_versions().with_error_code(ResponseError::UnsupportedVersion.code());
            codec::encode_response(&response, 0, header.correlation_id)
        }
        (ApiKey::Metadata, true) => handle(&header, frame, |request| metadata(shared, request, version)),
        (ApiKey::Fetch, true) => handle(&header, frame, |request| sessions::fetch(&node, request)),
        (ApiKey::ListOffsets, true) => handle(&header, frame, |request| node.list_offsets(request)),
        (ApiKey::OffsetForLeaderEpoch, true) => handle(&header, frame, |request| node.epoch_end(request)),
        (ApiKey::FindCoordinator, true) => handle(&header, frame, |request| group::find_coordinator(shared, request)),
        (ApiKey::JoinGroup, true) => handle(&header, frame, |request| group::join(shared, request)),
        (ApiKey::SyncGroup, true) => handle(&header, frame, group::sync),
        (ApiKey::Heartbeat, true) => handle(&header, frame, |_: &HeartbeatRequest| HeartbeatResponse::default()),
        (ApiKey::LeaveGroup, true) => handle(&header, frame, |_: &LeaveGroupRequest| LeaveGroupResponse::default()),
        (ApiKey::OffsetCommit, true) => handle(&header, frame, |request| group::commit(shared, request)),
        (ApiKey::OffsetFetch, true) => handle(&header, frame, |request| group::fetch_offsets(shared, request)),
        _ => Err(CodecError::Malformed(format!("{api:?} version {version} is not served"))),
    }
}

fn handle<R: Request>(
    header: &RequestHeader,
    mut body: Bytes,
    handler: impl FnOnce(&R) -> R::Response,
) -> Result<Bytes, CodecError> {
    let request = codec::decode(&mut body, header.request_api_version)?;
    codec::encode_response(&handler(&request), header.request_api_version, header.correlation_id)
}

fn api_versions() -> ApiVersionsResponse {
    let apis = APIS.map(|(key, versions)| {
        ApiVersion::default()
            .with_api_key(key as i16)
            .with_min_version(*versions.start())
            .with_max_version(*versions.end())
    });
    ApiVersionsResponse::default().with_api_keys(apis.into())
}

fn metadata(shared: &Shared, request: &MetadataRequest, version: i16) -> MetadataResponse {
    let brokers = shared.addresses.iter().enumerate().map(|(broker, address)| {
        MetadataResponseBroker::default()
            .with_node_id(node_id(broker).into())
            .with_host(address.ip().to_string().into())
            .with_port(address.port().into())
    });
    let describe = |topic: &MetadataRequestTopic| {
        let name = topic.name.clone().unwrap_or_default();
        if name.as_str() == TOPIC || topic.topic_id == TOPIC_ID {
            return describe_topic(shared);
        }
        lock(&shared.traffic).rejected = Some(format!("requested the topic `{}` instead of $TOPIC", name.as_str()));
        let unknown = ResponseError::UnknownTopicOrPartition.code();
        MetadataResponseTopic::default().with_name(Some(name)).with_error_code(unknown)
    };
    // Version 0 requests all topics with an empty list, and later versions with null.
    let topics = match request.topics.as_ref().filter(|topics| version > 0 || !topics.is_empty()) {
        Some(topics) => topics.iter().map(describe).collect(),
        None => vec![describe_topic(shared)],
    };
    MetadataResponse::default()
        .with_cluster_id(Some("fencepost".into()))
        .with_controller_id(BrokerId(0))
        .with_brokers(brokers.collect())
        .with_topics(topics)
}

fn describe_topic(shared: &Shared) -> MetadataResponseTopic {
    let leader = lock(&shared.cluster).deliver_metadata();
    let replicas: Vec<BrokerId> = (0..shared.addresses.len()).map(|broker| node_id(broker).into()).collect();
    let partition = MetadataResponsePartition::default()
        .with_leader_id(node_id(leader.broker).into())
        .with_leader_epoch(leader.epoch.map_or(-1, |epoch| epoch.0))
        .with_isr_nodes(replicas.clone())
        .with_replica_nodes(replicas);
    MetadataResponseTopic::default()
        .with_name(Some(TopicName(TOPIC.into())))
        .with_topic_id(TOPIC_ID)
        .with_partitions(vec![partition])
}
