//! Puts the client into a group on the reference's coordinator, together with one *other member* that fencepost plays.
//!
//! The other member takes every partition outside the client's target, and reacts at once. In a classic group it is the
//! leader, so the caller chooses the client's assignment under both protocols. The coordinator's clock never advances:
//! a session expires only when the caller says so.

pub(crate) mod call;
mod classic;
mod consumer;

use fencepost_reference::coordinator::records::Uuid;
use fencepost_reference::coordinator::request::{
    CommitPartition, EndTxnRequest, OffsetCommitRequest, TxnOffsetCommitRequest, TxnOutcome,
};
use fencepost_reference::coordinator::{
    self as reference, Answer, Config, Coordinator, Epoch, ErrorCode, GroupId, MemberId, Request, Response, Rules,
};

pub(super) use self::call::{Call, Reply};
pub(super) use self::classic::rename_assignment;
use crate::scenarios::{GroupProtocol, Partition, Partitions};

/// The only topic.
pub const TOPIC: &str = "fencepost";
pub const TOPIC_ID: Uuid = Uuid(*b"fencepost-topic1");
/// The only group with members. Without `--group`, any other group id joins it too, but has its own offsets.
pub const GROUP: &str = "fencepost";
const OTHER: &str = "other-member";
const OTHER_PRODUCER: i64 = 1;
const HEARTBEAT_INTERVAL_MS: i32 = 200;

#[derive(Debug)]
pub(super) struct Group {
    coordinator: Coordinator,
    id: GroupId,
    partitions: Partitions,
    /// The partitions that the client should own whenever it is a member.
    target: Partitions,
    /// The client's first join decides it.
    protocol: Option<GroupProtocol>,
    other: OtherMember,
    classic: classic::Round,
    member_ids: usize,
}

#[derive(Debug, Default)]
struct OtherMember {
    epoch: Epoch,
    owned: Partitions,
}

/// The coordinator's view of the client.
#[derive(Debug)]
pub(super) struct Membership {
    pub(super) id: MemberId,
    /// Its member epoch, or the group's generation.
    pub(super) epoch: Epoch,
    pub(super) assigned: Partitions,
    /// The partitions that the client owns until it reports that it has released them.
    pub(super) pending: Partitions,
    pub(super) is_static: bool,
    /// True if a static member has left temporarily.
    pub(super) is_away: bool,
    /// True if no rebalance is in progress.
    pub(super) is_stable: bool,
}

impl Group {
    pub(super) fn new(rules: Rules, partition_count: i32, target: Partitions) -> Self {
        let config = Config { heartbeat_interval_ms: HEARTBEAT_INTERVAL_MS, ..Config::default() };
        let mut coordinator = Coordinator::new(rules, config);
        coordinator.create_topic(TOPIC, TOPIC_ID, partition_count);
        Self {
            coordinator,
            id: GROUP.into(),
            partitions: known(0..partition_count),
            target,
            protocol: None,
            other: OtherMember { epoch: Epoch::LEAVE, ..OtherMember::default() },
            classic: classic::Round::default(),
            member_ids: 0,
        }
    }

    pub(super) fn protocol(&self) -> Option<GroupProtocol> {
        self.protocol
    }

    pub(super) fn target(&self) -> &Partitions {
        &self.target
    }

    pub(super) fn owned_by_other(&self) -> &Partitions {
        &self.other.owned
    }

    /// Returns `None` if the client is not a member.
    pub(super) fn client(&self) -> Option<Membership> {
        match self.protocol? {
            GroupProtocol::Consumer => self.consumer_client(),
            GroupProtocol::Classic => self.classic_client(),
        }
    }

    /// Starts a rebalance, even if the target stays the same.
    pub(super) fn assign(&mut self, target: Partitions) {
        self.target = target;
        match self.protocol {
            Some(GroupProtocol::Consumer) => self.set_target(self.client().map(|client| client.id)),
            Some(GroupProtocol::Classic) => self.start_round(),
            None => {}
        }
    }

    /// The client's session expires.
    pub(super) fn remove_client(&mut self) {
        match (self.protocol, self.client()) {
            (Some(GroupProtocol::Consumer), Some(client)) => self.expire_consumer(&client.id),
            (Some(GroupProtocol::Classic), Some(client)) => self.expire_classic(client.id),
            _ => {}
        }
    }

    /// Expires the client's previous member if `call` joins under a new id, so that nobody waits for a session timeout.
    /// Returns true if there was such a member. Call this before [`Self::handle`].
    pub(super) fn expire_predecessor(&mut self, call: &Call) -> bool {
        if !call.is_fresh_join() {
            return false;
        }
        let Some(client) = self.client() else { return false };
        // The coordinator itself replaces a static member.
        let is_abandoned = match call {
            Call::Heartbeat(request) => request.member_id != client.id && !client.is_away,
            _ => !client.is_static,
        };
        if is_abandoned {
            self.remove_client();
        }
        is_abandoned
    }

    pub(super) fn handle(&mut self, call: &Call) -> Reply {
        let reply = match call {
            Call::FindCoordinator => Ok(Reply::Coordinator(0)),
            Call::Heartbeat(request) => self.consumer_heartbeat(request.clone()),
            Call::Join(join) => self.join(join.clone()),
            Call::Sync(sync) => self.sync(sync.clone()),
            Call::ClassicHeartbeat(member, instance, generation) => {
                let result = self.coordinator.classic_heartbeat(&self.id, member, instance.as_ref(), *generation);
                result.map(|()| Reply::ClassicHeartbeat)
            }
            Call::Leave(members) => self.leave(members),
            Call::Commit(request) => self.request(&Request::OffsetCommit(request.clone())),
            Call::OffsetFetch(request) => self.request(&Request::OffsetFetch(request.clone())),
        };
        reply.unwrap_or_else(Reply::Error)
    }

    /// Commits as the other member, or as an administrator while the group is empty.
    pub(super) fn commit_as_other(&mut self, partition: Partition, offset: i64) {
        let member = if self.protocol.is_some() { OTHER } else { "" };
        let offsets = vec![CommitPartition::new(TOPIC, partition.index(), offset)];
        let commit = OffsetCommitRequest::new(GROUP, member, self.other.epoch.0, offsets);
        self.answer(&Request::OffsetCommit(commit)).expect("the other member commits only its own partitions");
    }

    pub(super) fn commit_in_transaction(&mut self, partition: Partition, offset: i64) {
        let offsets = vec![CommitPartition::new(TOPIC, partition.index(), offset)];
        let commit = TxnOffsetCommitRequest::new(GROUP, OTHER_PRODUCER, OTHER, self.other.epoch.0, offsets);
        self.answer(&Request::TxnOffsetCommit(commit)).expect("the other member commits only its own partitions");
    }

    pub(super) fn commit_transaction(&mut self) {
        let marker = EndTxnRequest::new(OTHER_PRODUCER, TxnOutcome::Commit);
        self.answer(&Request::EndTxn(marker)).expect("the producer is never fenced");
    }

    fn new_member_id(&mut self) -> MemberId {
        self.member_ids += 1;
        format!("member-{}", self.member_ids).as_str().into()
    }

    fn answer(&mut self, request: &Request) -> Answer {
        match self.coordinator.handle(request).reply {
            reference::Reply::Answered(answer) => answer,
            reference::Reply::Waits(_) => unreachable!("replication is immediate"),
        }
    }

    fn request(&mut self, request: &Request) -> Result<Reply, ErrorCode> {
        Ok(match self.answer(request)? {
            Response::Heartbeat(response) => Reply::Heartbeat(response),
            Response::Commit(response) => Reply::Committed(response),
            Response::Fetch(response) => Reply::Offsets(response),
            other => unreachable!("no call has the response {other:?}"),
        })
    }
}

/// Drops the indices that are not partitions of the topic.
fn known(indices: impl IntoIterator<Item = i32>) -> Partitions {
    indices.into_iter().filter_map(|index| index.try_into().ok()).collect()
}
