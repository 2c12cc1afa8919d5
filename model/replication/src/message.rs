//! The messages between actors, and the local events ([`Timer`]s) at each actor.
//!
//! Stored paths depend on the order of the variants of [`Msg`] and [`Timer`]. Append new variants, and never insert
//! them.

use fencepost_terms::KafkaError;
use serde::{Deserialize, Serialize};

use super::controller::Image;
use super::epochs::EpochEnd;
use super::log::{Epoch, Log, MAX_BROKERS, Offset};

/// The fetcher's state when it sent a request. The response repeats it, which replaces Kafka's correlation id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Sent {
    /// The sender's number of request timeouts and crashes. A response with an older value is ignored.
    pub round: u8,
    /// The follower's current leader epoch. It is set even if the request's version has no such field.
    pub epoch: Epoch,
    /// The follower's fetch offset.
    pub offset: Offset,
    /// The last fetched epoch in a fetch, or the requested epoch in `OffsetsForLeaderEpoch`.
    pub last: Epoch,
}

/// A Kafka error code in a response.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Refusal {
    /// `FENCED_LEADER_EPOCH`: the request's leader epoch is older than the receiver's.
    FencedLeaderEpoch,
    /// `UNKNOWN_LEADER_EPOCH`: the request's leader epoch is newer than the receiver's.
    UnknownLeaderEpoch,
    /// `NOT_LEADER_OR_FOLLOWER`: the receiver is not the leader, or a fetch has a stale broker epoch.
    NotLeaderOrFollower,
    /// `UNKNOWN_TOPIC_OR_PARTITION`: the receiver has no metadata for the partition yet.
    UnknownTopicOrPartition,
    /// `OFFSET_OUT_OF_RANGE`: the fetch offset or the last fetched epoch is beyond the leader's log.
    OffsetOutOfRange,
    /// `UNSUPPORTED_VERSION`: the receiver is too old for this version of `OffsetsForLeaderEpoch`.
    UnsupportedVersion,
    /// `STALE_BROKER_EPOCH`: the sender's broker epoch is not the registered one.
    StaleBrokerEpoch,
    /// `NOT_CONTROLLER`: the request has a newer leader epoch or partition epoch than the controller.
    NotController,
    /// `INVALID_REQUEST`: the sender is not the leader, or the proposed ISR lacks the leader.
    InvalidRequest,
    /// `INVALID_UPDATE_VERSION`: the request's partition epoch is outdated.
    InvalidUpdateVersion,
    /// `INELIGIBLE_REPLICA`: a proposed ISR member is fenced, is shutting down or has another broker epoch.
    IneligibleReplica,
}

impl From<Refusal> for KafkaError {
    fn from(refusal: Refusal) -> Self {
        match refusal {
            Refusal::FencedLeaderEpoch => Self::FencedLeaderEpoch,
            Refusal::UnknownLeaderEpoch => Self::UnknownLeaderEpoch,
            Refusal::NotLeaderOrFollower => Self::NotLeaderOrFollower,
            Refusal::UnknownTopicOrPartition => Self::UnknownTopicOrPartition,
            Refusal::OffsetOutOfRange => Self::OffsetOutOfRange,
            Refusal::UnsupportedVersion => Self::UnsupportedVersion,
            Refusal::StaleBrokerEpoch => Self::StaleBrokerEpoch,
            Refusal::NotController => Self::NotController,
            Refusal::InvalidRequest => Self::InvalidRequest,
            Refusal::InvalidUpdateVersion => Self::InvalidUpdateVersion,
            Refusal::IneligibleReplica => Self::IneligibleReplica,
        }
    }
}

/// The contents of a fetch response.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Fetched {
    /// The fetch succeeded. The response may be empty.
    Records {
        /// The records, starting with the whole batch that contains the fetch offset.
        records: Log,
        /// The leader's high watermark before it recorded this fetch's position.
        high: Offset,
    },
    /// The follower's log diverges from the leader's, so the follower must truncate.
    Diverging {
        /// The result of looking up the follower's last fetched epoch in the leader's log.
        at: EpochEnd,
        /// The leader's high watermark, which the follower must ignore.
        high: Offset,
    },
    /// The fetch failed with this error.
    Error(Refusal),
}

/// A message between two brokers, or between a broker and the controller.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Msg {
    /// A follower's `Fetch` request.
    Fetch {
        /// The current leader epoch, the fetch offset and the last fetched epoch.
        sent: Sent,
        /// The follower's broker epoch (KIP-903).
        broker_epoch: u8,
        /// Ghost state: the follower's log, which `follower-log-is-prefix` (P3) compares with the leader's.
        log: Log,
    },
    /// A `Fetch` response.
    FetchReply {
        /// Identifies the request.
        sent: Sent,
        /// The records, the diverging epoch or the error.
        answer: Fetched,
    },
    /// An `OffsetsForLeaderEpoch` request for the end of the epoch `sent.last`.
    EpochEndRequest {
        /// The current leader epoch and the requested epoch.
        sent: Sent,
    },
    /// An `OffsetsForLeaderEpoch` response.
    EpochEndReply {
        /// Identifies the request.
        sent: Sent,
        /// The epoch that the leader found and its end offset, or an error.
        answer: Result<EpochEnd, Refusal>,
    },
    /// A follower's `ListOffsets` request.
    ListOffsets {
        /// Carries the current leader epoch.
        sent: Sent,
        /// True to request the earliest offset, false to request the latest.
        earliest: bool,
    },
    /// A `ListOffsets` response.
    ListOffsetsReply {
        /// Identifies the request.
        sent: Sent,
        /// True if the request was for the earliest offset, false if it was for the latest.
        earliest: bool,
        /// The requested offset, or an error.
        answer: Result<Offset, Refusal>,
    },
    /// An `AlterPartition` request, in which a leader proposes a new ISR to the controller.
    AlterPartition {
        /// The sender's leader epoch.
        epoch: Epoch,
        /// The partition epoch on which the proposal is based.
        partition_epoch: Epoch,
        /// The proposed ISR, as a bit mask.
        isr: u8,
        /// The broker epoch in each member's last fetch, or 0 if it is unknown.
        broker_epochs: [u8; MAX_BROKERS],
        /// The sender's broker epoch.
        broker_epoch: u8,
        /// The number of the leader's connection.
        connection: u8,
    },
    /// An `AlterPartition` response.
    AlterPartitionReply {
        /// The broker epoch in the request. A broker that has restarted since then ignores the response.
        broker_epoch: u8,
        /// The partition's new state, or an error.
        answer: Result<Altered, Refusal>,
        /// The connection of the request.
        connection: u8,
    },
    /// A restarted broker's registration with the controller.
    Register {
        /// The broker's new epoch.
        broker_epoch: u8,
        /// Ghost state: true if the broker lost records. Kafka's registration only shows if the shutdown was clean
        /// (KIP-966).
        lost: bool,
        /// True after a clean shutdown. It needs the key `clean_starts`.
        claims_clean_start: bool,
    },
    /// A metadata update. Only [`Metadata::Messages`](super::bounds::Metadata::Messages) uses it.
    Metadata {
        /// The metadata after the controller's new record.
        image: Image,
    },
}

/// The messages that have ghost state, which the monitor fills in.
impl Msg {
    pub(crate) fn fetch(sent: Sent, broker_epoch: u8) -> Self {
        Self::Fetch { sent, broker_epoch, log: Log::empty(0) }
    }

    /// The leader's connection that carries an `AlterPartition` request or response, and otherwise 0.
    pub(crate) fn connection(&self) -> u8 {
        match *self {
            Self::AlterPartition { connection, .. } | Self::AlterPartitionReply { connection, .. } => connection,
            _ => 0,
        }
    }

    pub(crate) fn register(broker_epoch: u8, claims_clean_start: bool) -> Self {
        Self::Register { broker_epoch, lost: false, claims_clean_start }
    }
}

/// The partition's state in a successful `AlterPartition` response.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Altered {
    /// The id of the current leader.
    pub leader: u8,
    /// The current leader epoch.
    pub epoch: Epoch,
    /// The partition epoch after the change.
    pub partition_epoch: Epoch,
    /// The new ISR, as a bit mask.
    pub isr: u8,
}

/// An election that an operator can request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Election {
    /// Elects the preferred replica, broker 0, if it can lead.
    Preferred,
    /// Elects any active broker if no replica can be elected cleanly.
    Unclean,
    /// Elects this ISR member.
    Chosen(u8),
}

/// A local event at an actor: any step other than the delivery of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Timer {
    /// A broker applies the metadata log up to this image.
    Apply(Image),
    /// A client produces one record with `acks=all`.
    Produce,
    /// The fetcher ends any back-off and sends its next request.
    Poll,
    /// The fetcher's request times out.
    Fail {
        /// The broker to which the request was sent.
        peer: u8,
    },
    /// The leader's `AlterPartition` request times out, and it sends it again.
    Resend,
    /// A delayed fetch reaches its maximum wait time.
    Expire {
        /// The fetch's index in [`Broker::parked`](super::broker::Broker::parked).
        place: u8,
    },
    /// The leader records the position of the fetch in progress with this index.
    RecordFetch(u8),
    /// `replica.lag.time.max.ms` elapses, and the leader checks the ISR for lagging followers.
    ShrinkIsr,
    /// The broker checkpoints its high watermark.
    Checkpoint,
    /// The broker crashes and loses its volatile state.
    Crash,
    /// The broker restarts.
    Start {
        /// The log end offset after recovery. Later records were lost in the crash.
        keep: Offset,
    },
    /// The controller runs an election.
    Elect(Election),
    /// The controller fences this broker.
    Fence(u8),
    /// The controller unfences this broker.
    Unfence(u8),
    /// The controller starts this broker's controlled shutdown.
    ShutDown(u8),
    /// The broker checkpoints its high watermark and stops cleanly.
    Stop,
    /// The broker restarts with a damaged `leader-epoch-checkpoint` file.
    StartDamaged(Damage),
    /// A client produces a batch of two records with `acks=all`.
    ProducePair,
    /// The broker starts moving its replica to another disk.
    AlterLogDirs,
    /// The future replica's fetcher runs one iteration.
    Copy,
    /// The future replica's disk goes offline.
    DiskOffline,
    /// The future replica's disk comes back online.
    DiskOnline,
}

/// Damage to the `leader-epoch-checkpoint` file of a stopped broker. The log itself is intact.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Damage {
    /// The file is missing or has no entries.
    Empty,
    /// The file has lost its newest entry.
    WithoutNewest,
    /// The file has lost its oldest entry.
    WithoutOldest,
}

impl Damage {
    /// All kinds of damage.
    pub const ALL: [Self; 3] = [Self::Empty, Self::WithoutNewest, Self::WithoutOldest];
}
