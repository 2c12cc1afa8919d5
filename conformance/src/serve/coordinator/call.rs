//! The requests that concern the group, and their responses, independent of their versions on the wire.

use fencepost_reference::coordinator::classic_group::{Join, Joined, Sync, Synced};
use fencepost_reference::coordinator::request::{
    CommitResponse, FetchResponse, HeartbeatRequest, HeartbeatResponse, OffsetCommitRequest, OffsetFetchRequest,
};
use fencepost_reference::coordinator::{Epoch, ErrorCode, InstanceId, MemberId, TopicPartition};

use super::classic::{assigned_in, owned_in};
use super::{TOPIC_ID, known};
use crate::scenarios::Partitions;

#[derive(Clone, Debug)]
pub enum Call {
    FindCoordinator,
    /// `ConsumerGroupHeartbeat`.
    Heartbeat(HeartbeatRequest),
    Join(Join),
    Sync(Sync),
    ClassicHeartbeat(MemberId, Option<InstanceId>, Epoch),
    Leave(Vec<(MemberId, Option<InstanceId>)>),
    Commit(OffsetCommitRequest),
    OffsetFetch(OffsetFetchRequest),
}

#[derive(Clone, Debug)]
pub enum Reply {
    /// The index of the coordinator's broker.
    Coordinator(usize),
    Heartbeat(HeartbeatResponse),
    Joined(Joined),
    MemberIdRequired(MemberId),
    Synced(Synced),
    ClassicHeartbeat,
    Left(Vec<Result<(), ErrorCode>>),
    Committed(CommitResponse),
    Offsets(FetchResponse),
    Error(ErrorCode),
}

impl Call {
    /// True if the sender joins from scratch, and so knows that it owns nothing.
    pub(in crate::serve) fn is_fresh_join(&self) -> bool {
        match self {
            Self::Heartbeat(request) => request.member_epoch == Epoch::JOIN,
            Self::Join(join) => join.member_id.is_empty(),
            _ => false,
        }
    }

    pub(in crate::serve) fn is_join(&self) -> bool {
        self.is_fresh_join() || matches!(self, Self::Join(_))
    }

    pub(in crate::serve) fn is_heartbeat(&self) -> bool {
        match self {
            Self::Heartbeat(request) => request.member_epoch > Epoch::JOIN,
            other => matches!(other, Self::ClassicHeartbeat(..)),
        }
    }

    pub(in crate::serve) fn is_leave(&self) -> bool {
        match self {
            Self::Heartbeat(request) => request.member_epoch < Epoch::JOIN,
            other => matches!(other, Self::Leave(_)),
        }
    }

    /// The member that takes part in the group through this request.
    pub(in crate::serve) fn sender(&self) -> Option<&MemberId> {
        match self {
            Self::Heartbeat(request) if !self.is_leave() => Some(&request.member_id),
            Self::Join(Join { member_id, .. })
            | Self::Sync(Sync { member_id, .. })
            | Self::ClassicHeartbeat(member_id, ..) => Some(member_id),
            _ => None,
        }
    }

    /// The member id and the epoch or generation by which the coordinator fences this request.
    pub(in crate::serve) fn credentials(&self) -> Option<(&MemberId, Epoch)> {
        match self {
            Self::Heartbeat(request) => Some((&request.member_id, request.member_epoch)),
            Self::Sync(sync) => Some((&sync.member_id, sync.generation)),
            Self::ClassicHeartbeat(member_id, _, generation) => Some((member_id, *generation)),
            Self::Commit(request) => Some((&request.member_id, request.member_epoch)),
            Self::OffsetFetch(request) => Some((request.member_id.as_ref()?, request.member_epoch)),
            Self::FindCoordinator | Self::Join(_) | Self::Leave(_) => None,
        }
    }

    /// The partitions that the sender says it owns, if the request has that field.
    pub(in crate::serve) fn owned(&self) -> Option<Partitions> {
        match self {
            _ if self.is_leave() => Some(Partitions::new()),
            Self::Heartbeat(request) => request.owned.as_ref().map(of_the_topic),
            Self::Join(join) => Some(owned_in(join)),
            _ => None,
        }
    }
}

impl Reply {
    pub(in crate::serve) fn error(&self) -> Option<ErrorCode> {
        match self {
            Self::Error(error) => Some(*error),
            Self::MemberIdRequired(_) => Some(ErrorCode::MemberIdRequired),
            _ => None,
        }
    }

    pub(in crate::serve) fn assignment(&self) -> Option<Partitions> {
        match self {
            Self::Heartbeat(response) => response.assignment.as_ref().map(of_the_topic),
            Self::Synced(synced) => Some(assigned_in(&synced.assignment)),
            _ => None,
        }
    }
}

pub(super) fn of_the_topic<'a>(partitions: impl IntoIterator<Item = &'a TopicPartition>) -> Partitions {
    known(partitions.into_iter().filter(|one| one.topic_id == TOPIC_ID).map(|one| one.partition))
}
