//! Translates the requests for group membership between the wire and [`Call`]s. `None` means that the response is lost.

use fencepost_reference::coordinator::classic_group::{Join, Sync};
use fencepost_reference::coordinator::records::{ClassicProtocol, Uuid};
use fencepost_reference::coordinator::{Epoch, ErrorCode, InstanceId, MemberId, TopicPartition, request};
use kafka_protocol::messages::consumer_group_heartbeat_response::{Assignment, TopicPartitions};
use kafka_protocol::messages::find_coordinator_response::Coordinator;
use kafka_protocol::messages::leave_group_response::MemberResponse;
use kafka_protocol::messages::{
    ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse, FindCoordinatorRequest, FindCoordinatorResponse,
    HeartbeatRequest, HeartbeatResponse, JoinGroupRequest, JoinGroupResponse, LeaveGroupRequest, LeaveGroupResponse,
    SyncGroupRequest, SyncGroupResponse,
};
use kafka_protocol::protocol::StrBytes;

use super::Node;
use super::admin::NO_TRANSACTIONS;
use crate::serve::coordinator::{Call, GROUP, Reply, TOPIC, TOPIC_ID, rename_assignment};
use crate::serve::phase::node_id;
use crate::serve::player::lock;

const BATCHED_FIND_COORDINATOR: i16 = 4;
const TRANSACTION_KEY: i8 = 1;
/// The assignor of Kafka Streams, which must lead its group.
const STREAMS_ASSIGNOR: &str = "stream";
const BATCHED_LEAVE: i16 = 3;
const NULLABLE_PROTOCOL_NAME: i16 = 7;

pub(super) fn text(text: &str) -> StrBytes {
    text.to_owned().into()
}

pub(super) fn instance(id: Option<&StrBytes>) -> Option<InstanceId> {
    id.map(|id| id.as_str().into())
}

pub(super) fn code(reply: &Reply) -> i16 {
    reply.error().map_or(0, ErrorCode::code)
}

impl Node<'_> {
    pub(super) fn call(&self, call: &Call) -> Option<Reply> {
        self.shared.backend.call(self.broker, call)
    }

    pub(super) fn note_group(&self, id: &str) {
        if self.shared.names.group(id) != GROUP {
            lock(&self.shared.traffic).other_group = Some(id.to_owned());
        }
    }

    pub(super) fn find_coordinator(&self, request: &FindCoordinatorRequest) -> Option<FindCoordinatorResponse> {
        if request.key_type == TRANSACTION_KEY {
            lock(&self.shared.traffic).unsupported = Some(NO_TRANSACTIONS);
        }
        let reply = self.call(&Call::FindCoordinator)?;
        let (node, host, port) = match reply {
            Reply::Coordinator(broker) => {
                let address = self.shared.addresses[broker];
                (node_id(broker).into(), text(&address.ip().to_string()), address.port().into())
            }
            _ => ((-1).into(), text(""), -1),
        };
        let response = FindCoordinatorResponse::default();
        if self.version < BATCHED_FIND_COORDINATOR {
            return Some(response.with_error_code(code(&reply)).with_node_id(node).with_host(host).with_port(port));
        }
        let found = Coordinator::default().with_error_code(code(&reply)).with_node_id(node).with_host(host);
        let keys = request.coordinator_keys.iter().cloned();
        Some(response.with_coordinators(keys.map(|key| found.clone().with_port(port).with_key(key)).collect()))
    }

    pub(super) fn consumer_heartbeat(
        &self,
        request: &ConsumerGroupHeartbeatRequest,
    ) -> Option<ConsumerGroupHeartbeatResponse> {
        self.note_group(&request.group_id);
        let known = &self.shared.names;
        for name in
            request.subscribed_topic_names.iter().flatten().map(|name| &name.0).chain(&request.subscribed_topic_regex)
        {
            known.note_subscription(name.as_bytes());
        }
        let names = request.subscribed_topic_names.as_ref().map(|all| all.iter().map(|name| known.topic(name).into()));
        let topic_id = |id: uuid::Uuid| known.by_id(id).map_or(Uuid(id.into_bytes()), |_| TOPIC_ID);
        // Every pattern is taken to match the only topic.
        let has_pattern = request.subscribed_topic_regex.as_ref().is_some_and(|pattern| !pattern.is_empty());
        let owned = request.topic_partitions.as_ref().map(|topics| {
            let ids = topics.iter().map(|topic| (topic_id(topic.topic_id), &topic.partitions));
            ids.flat_map(|(topic_id, all)| all.iter().map(move |&partition| TopicPartition { topic_id, partition }))
        });
        let reply = self.call(&Call::Heartbeat(request::HeartbeatRequest {
            api_version: self.version,
            instance_id: instance(request.instance_id.as_ref()),
            rack_id: request.rack_id.as_ref().map(ToString::to_string),
            rebalance_timeout_ms: request.rebalance_timeout_ms,
            subscribed_topic_names: if has_pattern {
                Some([TOPIC.into()].into())
            } else {
                names.map(Iterator::collect)
            },
            server_assignor: request.server_assignor.as_ref().map(ToString::to_string),
            owned: owned.map(Iterator::collect),
            ..request::HeartbeatRequest::new(GROUP, &request.member_id, request.member_epoch)
        }))?;
        let response = ConsumerGroupHeartbeatResponse::default().with_error_code(code(&reply));
        let Reply::Heartbeat(accepted) = &reply else { return Some(response) };
        let assignment = reply.assignment().map(|assigned| {
            let indices = assigned.iter().map(|partition| partition.index()).collect();
            let topic = TopicPartitions::default().with_topic_id(known.subscribed().id).with_partitions(indices);
            Assignment::default().with_topic_partitions(if assigned.is_empty() { Vec::new() } else { vec![topic] })
        });
        Some(
            response
                .with_member_id(Some(text(accepted.member_id.as_str())))
                .with_member_epoch(accepted.member_epoch.0)
                .with_heartbeat_interval_ms(accepted.heartbeat_interval_ms)
                .with_assignment(assignment),
        )
    }

    pub(super) fn join(&self, request: &JoinGroupRequest) -> Option<JoinGroupResponse> {
        if request.protocols.iter().any(|protocol| protocol.name.as_str() == STREAMS_ASSIGNOR) {
            lock(&self.shared.traffic).unsupported = Some("the program uses Kafka Streams, which is not supported");
        }
        self.note_group(&request.group_id);
        for protocol in &request.protocols {
            self.shared.names.note_subscription(&protocol.metadata);
        }
        let protocols = request.protocols.iter();
        let protocols =
            protocols.map(|one| ClassicProtocol { name: one.name.to_string(), metadata: one.metadata.to_vec() });
        let reply = self.call(&Call::Join(Join {
            member_id: request.member_id.as_str().into(),
            new_member_id: MemberId::default(),
            instance_id: instance(request.group_instance_id.as_ref()),
            session_timeout_ms: request.session_timeout_ms,
            rebalance_timeout_ms: if self.version == 0 {
                request.session_timeout_ms
            } else {
                request.rebalance_timeout_ms
            },
            protocol_type: request.protocol_type.to_string(),
            protocols: protocols.collect(),
            api_version: self.version,
        }))?;
        let response = JoinGroupResponse::default()
            .with_error_code(code(&reply))
            .with_protocol_name((self.version < NULLABLE_PROTOCOL_NAME).then(StrBytes::default));
        Some(match reply {
            // The other member leads, so the client gets no list of members.
            Reply::Joined(joined) => response
                .with_generation_id(joined.generation.0)
                .with_protocol_type(Some(joined.protocol_type.into()))
                .with_protocol_name(Some(joined.protocol_name.into()))
                .with_leader(text(joined.leader.as_str()))
                .with_member_id(text(joined.member_id.as_str())),
            Reply::MemberIdRequired(id) => response.with_member_id(text(id.as_str())),
            _ => response.with_member_id(request.member_id.clone()),
        })
    }

    pub(super) fn sync(&self, request: &SyncGroupRequest) -> Option<SyncGroupResponse> {
        let reply = self.call(&Call::Sync(Sync {
            member_id: request.member_id.as_str().into(),
            instance_id: instance(request.group_instance_id.as_ref()),
            generation: Epoch(request.generation_id),
            protocol_type: request.protocol_type.as_ref().map(ToString::to_string),
            protocol_name: request.protocol_name.as_ref().map(ToString::to_string),
            assignments: [].into(),
        }))?;
        let response = SyncGroupResponse::default().with_error_code(code(&reply));
        let Reply::Synced(synced) = reply else { return Some(response) };
        Some(
            response
                .with_protocol_type(Some(synced.protocol_type.into()))
                .with_protocol_name(Some(synced.protocol_name.into()))
                .with_assignment(rename_assignment(&synced.assignment, &self.shared.names.subscribed().name).into()),
        )
    }

    pub(super) fn heartbeat(&self, request: &HeartbeatRequest) -> Option<HeartbeatResponse> {
        let instance_id = instance(request.group_instance_id.as_ref());
        let call = Call::ClassicHeartbeat(request.member_id.as_str().into(), instance_id, Epoch(request.generation_id));
        Some(HeartbeatResponse::default().with_error_code(code(&self.call(&call)?)))
    }

    pub(super) fn leave(&self, request: &LeaveGroupRequest) -> Option<LeaveGroupResponse> {
        let batch = request.members.iter();
        let mut members: Vec<_> = batch
            .map(|member| (member.member_id.as_str().into(), instance(member.group_instance_id.as_ref())))
            .collect();
        members.extend((self.version < BATCHED_LEAVE).then(|| (request.member_id.as_str().into(), None)));
        let reply = self.call(&Call::Leave(members))?;
        let response = LeaveGroupResponse::default().with_error_code(code(&reply));
        let Reply::Left(results) = reply else { return Some(response) };
        let mut codes = results.into_iter().map(|result| result.err().map_or(0, ErrorCode::code));
        if self.version < BATCHED_LEAVE {
            return Some(response.with_error_code(codes.next().unwrap_or(0)));
        }
        let members = request.members.iter().zip(codes).map(|(member, code)| {
            MemberResponse::default()
                .with_member_id(member.member_id.clone())
                .with_group_instance_id(member.group_instance_id.clone())
                .with_error_code(code)
        });
        Some(response.with_members(members.collect()))
    }
}
