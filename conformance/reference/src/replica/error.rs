//! Kafka's error codes, as far as a broker or the controller answers them in replication (docs/replication.md 3, 4).

#![expect(missing_docs, reason = "strum generates `into_str` without documentation")]

use strum::{Display, IntoStaticStr, VariantArray};

/// An error of Kafka's protocol. `Display` gives Kafka's name, `FENCED_LEADER_EPOCH`.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, thiserror::Error, Display, IntoStaticStr, VariantArray,
)]
#[strum(serialize_all = "SCREAMING_SNAKE_CASE", const_into_str)]
#[non_exhaustive]
pub enum ErrorCode {
    /// The broker failed: its own fault.
    UnknownServerError,
    /// The log does not have that offset (yet, or any more), or not with that epoch before it.
    OffsetOutOfRange,
    /// The broker does not know of the partition.
    UnknownTopicOrPartition,
    /// The broker does not lead the partition, or not for this requester.
    NotLeaderOrFollower,
    /// A produce request waited too long for its replicas.
    RequestTimedOut,
    /// Fewer replicas in sync than `min.insync.replicas`; nothing was appended.
    NotEnoughReplicas,
    /// The same, found out after the append.
    NotEnoughReplicasAfterAppend,
    /// The broker does not take requests of this version.
    UnsupportedVersion,
    /// Another controller is active, or this one is behind the requester.
    NotController,
    /// The request contradicts itself or the record.
    InvalidRequest,
    /// The controller has not tried it.
    OperationNotAttempted,
    /// The disk of the partition is offline.
    KafkaStorageError,
    /// The requester is in an older leader epoch.
    FencedLeaderEpoch,
    /// The requester is in a later leader epoch.
    UnknownLeaderEpoch,
    /// A request of an earlier incarnation of the broker.
    StaleBrokerEpoch,
    /// The end of the log cannot be told until the high watermark is in the current epoch (KIP-207).
    OffsetNotAvailable,
    /// The election found the preferred leader leading already.
    ElectionNotNeeded,
    /// The record has been changed since.
    InvalidUpdateVersion,
    /// The topic's id is not known.
    UnknownTopicId,
    /// An earlier incarnation of the broker is still registered and alive.
    DuplicateBrokerRegistration,
    /// The topic's id is not that of its name.
    InconsistentTopicId,
    /// A replica may not be in the ISR.
    IneligibleReplica,
    /// The change was applied, and moved the leader.
    NewLeaderElected,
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
            Self::OffsetOutOfRange => 1,
            Self::UnknownTopicOrPartition => 3,
            Self::NotLeaderOrFollower => 6,
            Self::RequestTimedOut => 7,
            Self::NotEnoughReplicas => 19,
            Self::NotEnoughReplicasAfterAppend => 20,
            Self::UnsupportedVersion => 35,
            Self::NotController => 41,
            Self::InvalidRequest => 42,
            Self::OperationNotAttempted => 55,
            Self::KafkaStorageError => 56,
            Self::FencedLeaderEpoch => 74,
            Self::UnknownLeaderEpoch => 75,
            Self::StaleBrokerEpoch => 77,
            Self::OffsetNotAvailable => 78,
            Self::ElectionNotNeeded => 84,
            Self::InvalidUpdateVersion => 95,
            Self::UnknownTopicId => 100,
            Self::DuplicateBrokerRegistration => 101,
            Self::InconsistentTopicId => 103,
            Self::IneligibleReplica => 107,
            Self::NewLeaderElected => 108,
        }
    }
}
