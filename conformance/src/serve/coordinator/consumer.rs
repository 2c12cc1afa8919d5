//! The other member's part in a consumer group (KIP-848).

use fencepost_reference::coordinator::reconciliation::MemberState;
use fencepost_reference::coordinator::request::HeartbeatRequest;
use fencepost_reference::coordinator::timers::TimerKind;
use fencepost_reference::coordinator::{Epoch, ErrorCode, MemberId, Request, ScriptedTarget, TopicPartition};

use super::call::of_the_topic;
use super::{GROUP, Group, Membership, OTHER, Reply, TOPIC, TOPIC_ID};
use crate::scenarios::{GroupProtocol, Partitions};

impl Group {
    pub(super) fn consumer_client(&self) -> Option<Membership> {
        let group = self.coordinator.describe(&self.id)?;
        let (id, member) = group.members.into_iter().find(|(id, _)| id.as_str() != OTHER)?;
        Some(Membership {
            id,
            epoch: member.member_epoch,
            assigned: of_the_topic(member.assigned.keys()),
            pending: of_the_topic(member.pending_revocation.keys()),
            is_static: member.instance_id.is_some(),
            is_away: member.member_epoch == Epoch::LEAVE_TEMPORARILY,
            is_stable: member.state == MemberState::Stable && member.member_epoch == group.group_epoch,
        })
    }

    pub(super) fn consumer_heartbeat(&mut self, mut request: HeartbeatRequest) -> Result<Reply, ErrorCode> {
        if request.member_id.as_str() == OTHER {
            return Err(ErrorCode::InvalidRequest);
        }
        let before = self.consumer_client().map(|client| client.id);
        if request.member_epoch == Epoch::JOIN && self.protocol != Some(GroupProtocol::Classic) {
            self.protocol = Some(GroupProtocol::Consumer);
            let id = if request.member_id.is_empty() { self.new_member_id() } else { request.member_id.clone() };
            request.new_member_id = Some(id.clone());
            if before.is_none() {
                // The other member releases the partitions first, so that the join's response has them.
                self.set_target(Some(id));
            }
        }
        let reply = self.request(&Request::Heartbeat(request));
        let after = self.consumer_client().map(|client| client.id);
        if before.is_some() && after != before {
            // The client has left, or a static member has a new id.
            self.set_target(after);
        } else if self.protocol == Some(GroupProtocol::Consumer) {
            self.reconcile_other();
        }
        reply
    }

    pub(super) fn expire_consumer(&mut self, client: &MemberId) {
        self.coordinator.fire(&self.id, TimerKind::Session, client);
        self.set_target(None);
    }

    /// Without a `client`, the other member gets every partition.
    pub(super) fn set_target(&mut self, client: Option<MemberId>) {
        let named = |partitions: &Partitions| partitions.iter().map(|one| (TOPIC.into(), one.index())).collect();
        let rest = if client.is_some() { &self.partitions - &self.target } else { self.partitions.clone() };
        let target = client.map(|id| (id, named(&self.target))).into_iter().chain([(OTHER.into(), named(&rest))]);
        self.coordinator.set_target(&self.id, ScriptedTarget::Assign(target.collect()));
        self.reconcile_other();
    }

    /// Sends the other member's heartbeats until one changes nothing.
    fn reconcile_other(&mut self) {
        loop {
            let owned =
                self.other.owned.iter().map(|one| TopicPartition { topic_id: TOPIC_ID, partition: one.index() });
            let request = HeartbeatRequest {
                member_epoch: self.other.epoch.max(Epoch::JOIN),
                owned: Some(owned.collect()),
                ..HeartbeatRequest::join(GROUP, OTHER, &[TOPIC])
            };
            let Ok(Reply::Heartbeat(response)) = self.request(&Request::Heartbeat(request)) else {
                unreachable!("the other member is never fenced");
            };
            let owned = of_the_topic(response.assignment.iter().flatten());
            if (response.member_epoch, &owned) == (self.other.epoch, &self.other.owned) {
                return;
            }
            (self.other.epoch, self.other.owned) = (response.member_epoch, owned);
        }
    }
}
