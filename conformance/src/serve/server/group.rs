//! A classic consumer group with one member, and its committed offset.
//!
//! Consumer traces have no rebalances. Whoever joins leads the group at once, so a restart waits for no session timeout.

use fencepost_reference::client::names::Offset;
use fencepost_reference::client::reader::Place;
use kafka_protocol::ResponseError;
use kafka_protocol::messages::join_group_response::JoinGroupResponseMember;
use kafka_protocol::messages::offset_commit_response::{OffsetCommitResponsePartition, OffsetCommitResponseTopic};
use kafka_protocol::messages::offset_fetch_response::{OffsetFetchResponsePartition, OffsetFetchResponseTopic};
use kafka_protocol::messages::{
    FindCoordinatorRequest, FindCoordinatorResponse, JoinGroupRequest, JoinGroupResponse, OffsetCommitRequest,
    OffsetCommitResponse, OffsetFetchRequest, OffsetFetchResponse, SyncGroupRequest, SyncGroupResponse, TopicName,
};

use super::partition::exists;
use super::{Shared, TOPIC};
use crate::protocols::consumer::adapter::convert::known;
use crate::serve::player::lock;

const MEMBER_ID: &str = "member";

pub(super) fn find_coordinator(shared: &Shared, _: &FindCoordinatorRequest) -> FindCoordinatorResponse {
    let address = shared.addresses[0];
    FindCoordinatorResponse::default()
        .with_node_id(0.into())
        .with_host(address.ip().to_string().into())
        .with_port(address.port().into())
}

pub(super) fn join(shared: &Shared, request: &JoinGroupRequest) -> JoinGroupResponse {
    let Some(protocol) = request.protocols.first() else {
        return JoinGroupResponse::default().with_error_code(ResponseError::InconsistentGroupProtocol.code());
    };
    let member = JoinGroupResponseMember::default()
        .with_member_id(MEMBER_ID.into())
        .with_group_instance_id(request.group_instance_id.clone())
        .with_metadata(protocol.metadata.clone());
    let mut traffic = lock(&shared.traffic);
    traffic.generation = traffic.generation.saturating_add(1);
    JoinGroupResponse::default()
        .with_generation_id(traffic.generation)
        .with_protocol_type(Some(request.protocol_type.clone()))
        .with_protocol_name(Some(protocol.name.clone()))
        .with_leader(MEMBER_ID.into())
        .with_member_id(MEMBER_ID.into())
        .with_members(vec![member])
}

pub(super) fn sync(request: &SyncGroupRequest) -> SyncGroupResponse {
    SyncGroupResponse::default()
        .with_protocol_type(request.protocol_type.clone())
        .with_protocol_name(request.protocol_name.clone())
        .with_assignment(request.assignments.first().map(|member| member.assignment.clone()).unwrap_or_default())
}

pub(super) fn commit(shared: &Shared, request: &OffsetCommitRequest) -> OffsetCommitResponse {
    let topics = request.topics.iter().map(|topic| {
        let partitions = topic.partitions.iter().map(|partition| {
            let response = OffsetCommitResponsePartition::default().with_partition_index(partition.partition_index);
            if !exists(&topic.name, partition.partition_index) {
                return response.with_error_code(ResponseError::UnknownTopicOrPartition.code());
            }
            lock(&shared.cluster).committed = Some(Place {
                offset: Offset(partition.committed_offset),
                epoch: known(partition.committed_leader_epoch),
            });
            response
        });
        OffsetCommitResponseTopic::default().with_name(topic.name.clone()).with_partitions(partitions.collect())
    });
    OffsetCommitResponse::default().with_topics(topics.collect())
}

pub(super) fn fetch_offsets(shared: &Shared, request: &OffsetFetchRequest) -> OffsetFetchResponse {
    let describe = |name: &TopicName, partitions: &[i32]| {
        let partitions = partitions.iter().map(|&index| {
            let committed = exists(name, index).then(|| lock(&shared.cluster).deliver_committed()).flatten();
            OffsetFetchResponsePartition::default()
                .with_partition_index(index)
                .with_committed_offset(committed.map_or(-1, |place| place.offset.0))
                .with_committed_leader_epoch(committed.and_then(|place| place.epoch).map_or(-1, |epoch| epoch.0))
        });
        OffsetFetchResponseTopic::default().with_name(name.clone()).with_partitions(partitions.collect())
    };
    OffsetFetchResponse::default().with_topics(match &request.topics {
        Some(topics) => topics.iter().map(|topic| describe(&topic.name, &topic.partition_indexes)).collect(),
        None => vec![describe(&TopicName(TOPIC.into()), &[0])],
    })
}
