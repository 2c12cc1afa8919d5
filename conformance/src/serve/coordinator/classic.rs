//! The other member's part in a classic group. It is the leader, and assigns as a cooperative assignor does (KIP-429).

use bytes::{Buf as _, Bytes, BytesMut};
use fencepost_reference::coordinator::classic_group::{Completed, Join, Phase, Sync, Timer};
use fencepost_reference::coordinator::{ErrorCode, InstanceId, MemberId, Ticket};
use kafka_protocol::messages::consumer_protocol_assignment::TopicPartition;
use kafka_protocol::messages::{ConsumerProtocolAssignment, ConsumerProtocolSubscription, TopicName};
use kafka_protocol::protocol::{Decodable, Encodable as _};

use super::{Group, Membership, OTHER, Reply, TOPIC, known};
use crate::codec;
use crate::scenarios::{GroupProtocol, Partitions};

/// A client with one of these assignors releases everything before it joins, whatever its subscription lists.
const EAGER_ASSIGNORS: [&str; 3] = ["range", "roundrobin", "sticky"];
/// The last version of `JoinGroup` that needs no `MEMBER_ID_REQUIRED` round.
const DIRECT_JOIN: i16 = 3;

/// What the leader knows about the client. The coordinator treats it as opaque bytes.
#[derive(Debug, Default)]
pub(super) struct Round {
    /// The other member's request. It offers the client's assignors.
    other_join: Option<Join>,
    /// The id in the latest `MEMBER_ID_REQUIRED`.
    offered_id: Option<MemberId>,
    claimed: Partitions,
    assigned: Partitions,
    pending: Partitions,
    has_synced: bool,
}

impl Group {
    pub(super) fn classic_client(&self) -> Option<Membership> {
        let group = self.coordinator.classic_group(&self.id)?;
        let (id, member) = group.members().iter().find(|(id, _)| id.as_str() != OTHER)?;
        Some(Membership {
            id: id.clone(),
            epoch: group.generation(),
            assigned: self.classic.assigned.clone(),
            pending: self.classic.pending.clone(),
            is_static: member.instance_id.is_some(),
            is_away: false,
            is_stable: group.phase() == Phase::Stable && self.classic.has_synced && self.classic.pending.is_empty(),
        })
    }

    pub(super) fn join(&mut self, mut join: Join) -> Result<Reply, ErrorCode> {
        if join.member_id.as_str() == OTHER {
            return Err(ErrorCode::UnknownMemberId);
        }
        if self.protocol.is_none() && !join.protocols.is_empty() && !join.protocol_type.is_empty() {
            self.protocol = Some(GroupProtocol::Classic);
            let first = Join::first(OTHER, join.protocols.clone());
            let other = Join { protocol_type: join.protocol_type.clone(), api_version: DIRECT_JOIN, ..first };
            self.coordinator.classic_join(&self.id, other.clone());
            self.classic.other_join = Some(Join { member_id: OTHER.into(), ..other });
            self.lead();
        }
        // A rebalance waits for an offered id until it expires.
        if let Some(unused) = self.classic.offered_id.take().filter(|id| *id != join.member_id) {
            self.coordinator.fire_classic(&self.id, &Timer::Session(unused));
        }
        // Otherwise the coordinator would give a restarted static member the unfinished assignment of its predecessor.
        if !self.classic.pending.is_empty() {
            self.start_round();
        }
        self.classic.claimed = owned_in(&join);
        let new_id = self.new_member_id();
        join.new_member_id = new_id.clone();
        let ticket = self.coordinator.classic_join(&self.id, join);
        self.lead();
        let reply = self.response(ticket);
        if matches!(reply, Err(ErrorCode::MemberIdRequired)) {
            self.classic.offered_id = Some(new_id.clone());
            return Ok(Reply::MemberIdRequired(new_id));
        }
        self.classic.has_synced &= reply.is_err();
        reply
    }

    pub(super) fn sync(&mut self, sync: Sync) -> Result<Reply, ErrorCode> {
        let ticket = self.coordinator.classic_sync(&self.id, sync);
        let reply = self.response(ticket);
        self.classic.has_synced |= reply.is_ok();
        reply
    }

    pub(super) fn leave(&mut self, members: &[(MemberId, Option<InstanceId>)]) -> Result<Reply, ErrorCode> {
        if members.iter().any(|(id, _)| id.as_str() == OTHER) {
            return Err(ErrorCode::InvalidRequest);
        }
        let results = self.coordinator.classic_leave(&self.id, members);
        self.lead();
        results.map(Reply::Left)
    }

    pub(super) fn expire_classic(&mut self, client: MemberId) {
        self.coordinator.fire_classic(&self.id, &Timer::Session(client));
        self.lead();
    }

    /// A join of the leader always starts a rebalance.
    pub(super) fn start_round(&mut self) {
        self.rejoin_as_other();
        self.lead();
    }

    fn rejoin_as_other(&mut self) {
        if let Some(join) = self.classic.other_join.clone() {
            self.coordinator.classic_join(&self.id, join);
        }
    }

    /// Does the leader's part of a rebalance, as far as the client's progress allows.
    fn lead(&mut self) {
        if self.coordinator.classic_group(&self.id).is_some_and(|group| group.phase() == Phase::PreparingRebalance) {
            self.rejoin_as_other();
        }
        let group = self.coordinator.classic_group(&self.id);
        let Some(group) = group.filter(|group| group.phase() == Phase::CompletingRebalance) else { return };
        self.other.epoch = group.generation();
        let client = self.classic_client().map(|client| client.id);
        let round = &mut self.classic;
        // A partition that the client still claims goes to nobody, until the client has rejoined without it.
        let held = &(&round.assigned | &round.pending) & &round.claimed;
        (round.assigned, round.pending) = match client {
            Some(_) => (self.target.clone(), &held - &self.target),
            None => Default::default(),
        };
        self.other.owned = &(&self.partitions - &round.assigned) - &round.pending;
        let assignments = client.map(|id| (id, encode_assignment(TOPIC, &round.assigned))).into_iter().collect();
        let sync = Sync { member_id: OTHER.into(), generation: self.other.epoch, assignments, ..Sync::default() };
        self.coordinator.classic_sync(&self.id, sync);
    }

    /// The other member never lets the client wait, so the response is ready.
    fn response(&mut self, ticket: Ticket) -> Result<Reply, ErrorCode> {
        let response = self.coordinator.take_classic_responses().into_iter().find(|(ready, _)| *ready == ticket);
        Ok(match response.expect("the other member has done its part").1? {
            Completed::Join(joined) => Reply::Joined(joined),
            Completed::Sync(synced) => Reply::Synced(synced),
        })
    }
}

/// The partitions that a cooperative client keeps during the rebalance.
pub(super) fn owned_in(join: &Join) -> Partitions {
    // A client is cooperative only if all of its assignors are.
    let is_eager = join.protocols.iter().any(|protocol| EAGER_ASSIGNORS.contains(&protocol.name.as_str()));
    let protocol = if is_eager { None } else { join.protocols.first() };
    // Version 1 added the owned partitions. Some clients claim that version without the field.
    let subscription = protocol.and_then(|protocol| decode::<ConsumerProtocolSubscription>(&protocol.metadata, 1));
    let topics = subscription.into_iter().flat_map(|subscription| subscription.owned_partitions);
    // The play's own name for the topic starts with the fixed one.
    known(topics.filter(|topic| topic.topic.starts_with(TOPIC)).flat_map(|topic| topic.partitions))
}

pub(super) fn assigned_in(bytes: &[u8]) -> Partitions {
    let topics = decode::<ConsumerProtocolAssignment>(bytes, 0).into_iter().flat_map(|all| all.assigned_partitions);
    known(topics.flat_map(|topic| topic.partitions))
}

/// Reads the fields up to version `newest`. Later versions only append fields.
fn decode<M: Decodable>(bytes: &[u8], newest: i16) -> Option<M> {
    let mut bytes = Bytes::copy_from_slice(bytes);
    let version = bytes.try_get_i16().ok()?;
    codec::decode(&mut bytes, version.min(newest)).ok()
}

/// The same assignment, with the client's name for the topic.
pub(in crate::serve) fn rename_assignment(bytes: &[u8], topic: &str) -> Vec<u8> {
    if bytes.is_empty() { Vec::new() } else { encode_assignment(topic, &assigned_in(bytes)) }
}

fn encode_assignment(topic: &str, partitions: &Partitions) -> Vec<u8> {
    let indices = partitions.iter().map(|partition| partition.index()).collect();
    let topic = TopicPartition::default().with_topic(TopicName(topic.to_owned().into())).with_partitions(indices);
    let assignment = ConsumerProtocolAssignment::default()
        .with_assigned_partitions(if partitions.is_empty() { Vec::new() } else { vec![topic] })
        .with_user_data(Some(Bytes::new()));
    let mut bytes = BytesMut::from(&0_i16.to_be_bytes()[..]);
    assignment.encode(&mut bytes, 0).expect("version 0 has these fields");
    bytes.into()
}
