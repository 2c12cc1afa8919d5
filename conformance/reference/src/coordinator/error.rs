//! Kafka's error codes, as far as a group coordinator answers them.

#![expect(missing_docs, reason = "strum generates `into_str` without documentation")]

use strum::{Display, IntoStaticStr, VariantArray};

/// An error of Kafka's protocol. `Display` gives Kafka's name, `STALE_MEMBER_EPOCH`.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, thiserror::Error, Display, IntoStaticStr, VariantArray,
)]
#[strum(serialize_all = "SCREAMING_SNAKE_CASE", const_into_str)]
#[non_exhaustive]
pub enum ErrorCode {
    /// The coordinator failed: its own fault, not the client's.
    UnknownServerError,
    /// No error; stands in answers that have a code for each partition.
    None,
    /// The topic or the partition does not exist.
    UnknownTopicOrPartition,
    /// The text of a commit is longer than the limit.
    OffsetMetadataTooLarge,
    /// The group's log is still being read.
    CoordinatorLoadInProgress,
    /// The coordinator does not run, or cannot write.
    CoordinatorNotAvailable,
    /// Another broker coordinates the group.
    NotCoordinator,
    /// A classic member's generation is not the group's.
    IllegalGeneration,
    /// A classic member's protocols do not fit the group.
    InconsistentGroupProtocol,
    /// The group id is null.
    InvalidGroupId,
    /// No such member.
    UnknownMemberId,
    /// A classic member has to join again.
    RebalanceInProgress,
    /// The request's version cannot carry what the group needs.
    UnsupportedVersion,
    /// The request contradicts itself.
    InvalidRequest,
    /// A producer with this id and a newer epoch is known.
    InvalidProducerEpoch,
    /// No such group, for those who delete or describe.
    GroupIdNotFound,
    /// The group has as many members as it may.
    GroupMaxSizeReached,
    /// The instance id belongs to another member id by now.
    FencedInstanceId,
    /// A transaction is open on the offset.
    UnstableOffsetCommit,
    /// No topic has this id.
    UnknownTopicId,
    /// The member epoch of a heartbeat does not fit: drop all partitions and join again.
    FencedMemberEpoch,
    /// The instance id is in use by a member that did not leave.
    UnreleasedInstanceId,
    /// No such assignor.
    UnsupportedAssignor,
    /// The member epoch of a commit or a fetch does not fit: the next heartbeat's answer brings the right one.
    StaleMemberEpoch,
}

impl ErrorCode {
    /// Every value, in declaration order.
    pub const ALL: &'static [Self] = Self::VARIANTS;

    /// The name in traces and reports.
    #[must_use]
    pub const fn name(self) -> &'static str {
        self.into_str()
    }

    /// The number on the wire.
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
        }
    }
}
