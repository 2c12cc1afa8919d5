//! The Kafka error codes that brokers and the controller return during replication (docs/protocols/replication.md 3
//! and 4).

#![expect(missing_docs, reason = "strum generates `into_str` without documentation")]

use strum::{Display, IntoStaticStr, VariantArray};

/// A Kafka protocol error. `Display` prints Kafka's name, such as `FENCED_LEADER_EPOCH`.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, thiserror::Error, Display, IntoStaticStr, VariantArray,
)]
#[strum(serialize_all = "SCREAMING_SNAKE_CASE", const_into_str)]
pub enum ErrorCode {
    /// An internal error in the broker.
    UnknownServerError,
    /// The offset is outside the log, or the last fetched epoch has no end offset there.
    OffsetOutOfRange,
    /// The broker has no metadata for the partition.
    UnknownTopicOrPartition,
    /// The broker is not the partition's leader, or does not accept the sender as a follower.
    NotLeaderOrFollower,
    /// A produce request timed out while it waited for replication.
    RequestTimedOut,
    /// The ISR is smaller than `min.insync.replicas`, so nothing was appended.
    NotEnoughReplicas,
    /// The records were appended, but the ISR has since become smaller than `min.insync.replicas`.
    NotEnoughReplicasAfterAppend,
    /// The broker does not support the request's version.
    UnsupportedVersion,
    /// This controller is not the active one, or is behind the sender.
    NotController,
    /// The request is inconsistent with itself or with the partition's state.
    InvalidRequest,
    /// The change was not attempted.
    OperationNotAttempted,
    /// The partition's log directory is offline.
    KafkaStorageError,
    /// The sender's leader epoch is below the receiver's.
    FencedLeaderEpoch,
    /// The sender's leader epoch is above the receiver's.
    UnknownLeaderEpoch,
    /// The sender's broker epoch is not the registered one.
    StaleBrokerEpoch,
    /// The latest offset is withheld until the high watermark reaches the start of the leader's epoch (KIP-207).
    OffsetNotAvailable,
    /// The preferred replica is already the leader.
    ElectionNotNeeded,
    /// The request's partition epoch is outdated.
    InvalidUpdateVersion,
    /// No topic has this id.
    UnknownTopicId,
    /// The broker's previous process is still registered and active.
    DuplicateBrokerRegistration,
    /// The topic id does not match the topic name.
    InconsistentTopicId,
    /// The proposed ISR has a replica that is fenced, shutting down or restarted.
    IneligibleReplica,
    /// The ISR change was applied, and it caused a leader change.
    NewLeaderElected,
    /// The replica list is invalid, or a cancellation would need an unclean election.
    InvalidReplicaAssignment,
    /// There is no reassignment to cancel.
    NoReassignmentInProgress,
}

impl ErrorCode {
    /// Every value, in declaration order.
    pub const ALL: &'static [Self] = Self::VARIANTS;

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
            Self::OffsetOutOfRange => 1,
            Self::UnknownTopicOrPartition => 3,
            Self::NotLeaderOrFollower => 6,
            Self::RequestTimedOut => 7,
            Self::NotEnoughReplicas => 19,
            Self::NotEnoughReplicasAfterAppend => 20,
            Self::UnsupportedVersion => 35,
            Self::InvalidReplicaAssignment => 39,
            Self::NotController => 41,
            Self::InvalidRequest => 42,
            Self::OperationNotAttempted => 55,
            Self::KafkaStorageError => 56,
            Self::FencedLeaderEpoch => 74,
            Self::UnknownLeaderEpoch => 75,
            Self::StaleBrokerEpoch => 77,
            Self::OffsetNotAvailable => 78,
            Self::ElectionNotNeeded => 84,
            Self::NoReassignmentInProgress => 85,
            Self::InvalidUpdateVersion => 95,
            Self::UnknownTopicId => 100,
            Self::DuplicateBrokerRegistration => 101,
            Self::InconsistentTopicId => 103,
            Self::IneligibleReplica => 107,
            Self::NewLeaderElected => 108,
        }
    }
}
