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
    ApiKey, ApiVersionsResponse, BrokerId, MetadataRequest, MetadataResponse, RequestHeader, TopicName,
};
use kafka_protocol::protocol::Request;

use super::names::Topic;
use super::{Node, Shared, admin, sessions};
use crate::codec::{self, CodecError};
use crate::serve::phase::node_id;
use crate::serve::player::lock;

/// What Kafka 4.4 offers a consumer.
pub const APIS: [(ApiKey, RangeInclusive<i16>); 16] = [
    // `Produce` is advertised but never served. librdkafka infers the message format from its versions.
    (ApiKey::Produce, 3..=13),
    (ApiKey::Fetch, 4..=18),
    (ApiKey::ListOffsets, 1..=11),
    (ApiKey::Metadata, 0..=13),
    (ApiKey::OffsetCommit, 2..=10),
    (ApiKey::OffsetFetch, 1..=10),
    (ApiKey::FindCoordinator, 0..=6),
    (ApiKey::JoinGroup, 0..=9),
    (ApiKey::Heartbeat, 0..=4),
    (ApiKey::LeaveGroup, 0..=5),
    (ApiKey::SyncGroup, 0..=5),
    (ApiKey::ApiVersions, 0..=5),
    (ApiKey::InitProducerId, 0..=5),
    (ApiKey::OffsetForLeaderEpoch, 2..=4),
    (ApiKey::DescribeConfigs, 1..=4),
    (ApiKey::ConsumerGroupHeartbeat, 0..=1),
];

/// Lists the APIs for a user whose client may need another one.
pub(super) fn served() -> String {
    let apis = APIS.iter().filter(|(key, _)| *key != ApiKey::Produce);
    let apis: Vec<String> =
        apis.map(|(key, versions)| format!("{key:?} {}-{}", versions.start(), versions.end())).collect();
    format!("The brokers serve only these APIs, without TLS or SASL: {}", apis.join(", "))
}

/// Returns the response frame. An error closes the connection, as in Kafka.
pub fn respond(shared: &Shared, broker: usize, mut frame: Bytes) -> Result<Bytes, CodecError> {
    let unserved = |error| {
        lock(&shared.traffic).is_unserved = true;
        error
    };
    let (api, header) = codec::decode_request_header(&mut frame).map_err(unserved)?;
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
        (ApiKey::Metadata, true) => handle(&header, frame, |request| Some(metadata(shared, request, version))),
        (ApiKey::Fetch, true) => handle(&header, frame, |request| Some(sessions::fetch(&node, request))),
        (ApiKey::ListOffsets, true) => handle(&header, frame, |request| Some(node.list_offsets(request))),
        (ApiKey::OffsetForLeaderEpoch, true) => handle(&header, frame, |request| Some(node.epoch_end(request))),
        (ApiKey::FindCoordinator, true) => handle(&header, frame, |request| node.find_coordinator(request)),
        (ApiKey::ConsumerGroupHeartbeat, true) => handle(&header, frame, |request| node.consumer_heartbeat(request)),
        (ApiKey::JoinGroup, true) => handle(&header, frame, |request| node.join(request)),
        (ApiKey::SyncGroup, true) => handle(&header, frame, |request| node.sync(request)),
        (ApiKey::Heartbeat, true) => handle(&header, frame, |request| node.heartbeat(request)),
        (ApiKey::LeaveGroup, true) => handle(&header, frame, |request| node.leave(request)),
        (ApiKey::OffsetCommit, true) => handle(&header, frame, |request| node.commit(request)),
        (ApiKey::OffsetFetch, true) => handle(&header, frame, |request| node.fetch_offsets(request)),
        (ApiKey::DescribeConfigs, true) => {
            handle(&header, frame, |request| Some(admin::describe_configs(&shared.names, request)))
        }
        (ApiKey::InitProducerId, true) => handle(&header, frame, |request| Some(node.init_producer_id(request))),
        _ => Err(unserved(CodecError::Malformed(format!("{api:?} version {version} is not served")))),
    }
}

fn handle<R: Request>(
    header: &RequestHeader,
    mut body: Bytes,
    handler: impl FnOnce(&R) -> Option<R::Response>,
) -> Result<Bytes, CodecError> {
    let request = codec::decode(&mut body, header.request_api_version)?;
    let response = handler(&request).ok_or(CodecError::Closed)?;
    codec::encode_response(&response, header.request_api_version, header.correlation_id)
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
    let named = |described: MetadataResponseTopic, topic: &Topic| {
        described.with_name(Some(TopicName(topic.name.clone().into()))).with_topic_id(topic.id)
    };
    let describe = |topic: &MetadataRequestTopic| {
        let name = topic.name.clone().unwrap_or_default();
        if let Some(topic) = shared.names.by_name(&name).or(shared.names.by_id(topic.topic_id)) {
            return named(describe_topic(shared), topic);
        }
        lock(&shared.traffic).rejected = Some(format!("requested the topic `{}` instead of $TOPIC", name.as_str()));
        let unknown = ResponseError::UnknownTopicOrPartition.code();
        MetadataResponseTopic::default().with_name(Some(name)).with_error_code(unknown)
    };
    // Version 0 requests all topics with an empty list, and later versions with null.
    let topics = if let Some(topics) = request.topics.as_ref().filter(|topics| version > 0 || !topics.is_empty()) {
        topics.iter().map(describe).collect()
    } else {
        let described = describe_topic(shared);
        shared.names.topics().iter().map(|topic| named(described.clone(), topic)).collect()
    };
    MetadataResponse::default()
        .with_cluster_id(Some(shared.names.own().to_owned().into()))
        .with_controller_id(BrokerId(0))
        .with_brokers(brokers.collect())
        .with_topics(topics)
}

fn describe_topic(shared: &Shared) -> MetadataResponseTopic {
    let leader = shared.backend.deliver_metadata();
    let replicas: Vec<BrokerId> = (0..shared.addresses.len()).map(|broker| node_id(broker).into()).collect();
    let partition = MetadataResponsePartition::default()
        .with_leader_id(node_id(leader.broker).into())
        .with_leader_epoch(leader.epoch.map_or(-1, |epoch| epoch.0))
        .with_isr_nodes(replicas.clone())
        .with_replica_nodes(replicas);
    MetadataResponseTopic::default().with_partitions(
        (0..shared.backend.partitions()).map(|index| partition.clone().with_partition_index(index)).collect(),
    )
}
