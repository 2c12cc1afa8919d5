//! The Kafka error codes that a group coordinator returns.

#![expect(missing_docs, reason = "strum generates `into_str` without documentation")]

use strum::{Display, IntoStaticStr};

/// A Kafka protocol error. `Display` prints Kafka's name, such as `STALE_MEMBER_EPOCH`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, thiserror::Error, Display, IntoStaticStr)]
#[strum(serialize_all = "SCREAMING_SNAKE_CASE", const_into_str)]
pub enum ErrorCode {
    /// An internal error in the coordinator.
    UnknownServerError,
    /// Success, in responses that have an error code per partition.
    None,
    /// The topic or the partition does not exist.
    UnknownTopicOrPartition,
    /// A commit's metadata string is longer than the limit.
    OffsetMetadataTooLarge,
    /// The coordinator is still loading its log.
    CoordinatorLoadInProgress,
    /// The coordinator is not running, or its write timed out.
    CoordinatorNotAvailable,
    /// Another broker coordinates the group.
    NotCoordinator,
    /// A classic member's generation is not current. Older request versions also use it for a stale epoch or an unknown
    /// group.
    IllegalGeneration,
    /// A classic member's protocols are incompatible with the group.
    InconsistentGroupProtocol,
    /// The group id is null.
    InvalidGroupId,
    /// The group has no such member.
    UnknownMemberId,
    /// A classic member must rejoin.
    RebalanceInProgress,
    /// The request version is too old for this member's protocol.
    UnsupportedVersion,
    /// The request's fields are missing or inconsistent.
    InvalidRequest,
    /// The log already has a newer epoch for this producer id.
    InvalidProducerEpoch,
    /// The group does not exist.
    GroupIdNotFound,
    /// The group is full.
    GroupMaxSizeReached,
    /// The instance id now belongs to another member id.
    FencedInstanceId,
    /// An open transaction has a pending offset for the partition.
    UnstableOffsetCommit,
    /// No topic has this id.
    UnknownTopicId,
    /// The heartbeat's member epoch is invalid. The client must drop all partitions and rejoin.
    FencedMemberEpoch,
    /// The instance id belongs to a member that has not left.
    UnreleasedInstanceId,
    /// The requested assignor is unknown.
    UnsupportedAssignor,
    /// The member epoch of an offset commit or fetch is not current. The next heartbeat response has the current one.
    StaleMemberEpoch,
    /// A transactional commit before version 4 does not belong to an open transaction.
    InvalidTxnState,
    /// A transactional commit does not belong to an open transaction.
    TransactionAbortable,
    /// A classic member must repeat its join with the id in this response.
    MemberIdRequired,
}

impl ErrorCode {
    /// The name in traces and reports.
    #[must_use]
    pub const fn name(self) -> &'static str {
        self.into_str()
    }

    /// Returns the numeric code of the wire protocol.
    #[must_use]
    pub const fn code(self) -> i16 {
        match self {
            Self::UnknownServerError => -1,
            Self::None => 0,
            Self::UnknownTopicOrPartition => 3,
            Self::OffsetMetadataTooLarge => 12,
            Self::CoordinatorLoadInProgress => 14,
            Self::CoordinatorNotAvailable => 15,
            Self::NotCoordinator => 16,
            Self::IllegalGeneration => 22,
            Self::InconsistentGroupProtocol => 23,
            Self::InvalidGroupId => 24,
            Self::UnknownMemberId => 25,
            Self::RebalanceInProgress => 27,
            Self::UnsupportedVersion => 35,
            Self::InvalidRequest => 42,
            Self::InvalidProducerEpoch => 47,
            Self::GroupIdNotFound => 69,
            Self::GroupMaxSizeReached => 81,
            Self::FencedInstanceId => 82,
            Self::UnstableOffsetCommit => 88,
            Self::UnknownTopicId => 100,
            Self::FencedMemberEpoch => 110,
            Self::UnreleasedInstanceId => 111,
            Self::UnsupportedAssignor => 112,
            Self::StaleMemberEpoch => 113,
            Self::InvalidTxnState => 48,
            Self::TransactionAbortable => 120,
            Self::MemberIdRequired => 79,
        }
    }
}
