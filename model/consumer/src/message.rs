//! The messages between the consumer and the brokers, and the timers that model spontaneous actions.
//!
//! A response repeats its request, which a real client would remember instead. Some responses also carry the broker's
//! whole log. Apart from the fetched records, that log is ghost state: only the properties read it.

use fencepost_terms::KafkaError;
use serde::{Deserialize, Serialize};

use super::log::{Epoch, EpochEnd, Log, Offset};

/// The maximum number of brokers in a configuration.
pub const MAX_BROKERS: usize = 3;
/// The placeholder for "no broker".
pub const NOBODY: u8 = 7;
/// The actor index of the cluster.
pub const CLUSTER: u8 = 0;
/// The actor index of the consumer.
pub const CONSUMER: u8 = 1;

/// An error that a broker returns to the consumer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Refusal {
    /// The request's current leader epoch is older than the broker's.
    FencedLeaderEpoch,
    /// The request's current leader epoch is newer than the broker's.
    UnknownLeaderEpoch,
    /// The request needs the leader, and this broker is not the leader.
    NotLeaderOrFollower,
    /// The fetch offset is above the log end offset.
    OffsetOutOfRange,
    /// The request's topic id differs from the broker's.
    UnknownTopicId,
    /// An epoch after the request's last fetched epoch starts below the fetch offset. Only a draft of KIP-320 had this
    /// error.
    LogTruncation,
    /// The new leader's high watermark has not yet reached the start of its epoch (KIP-207).
    OffsetNotAvailable,
}

impl From<Refusal> for KafkaError {
    fn from(refusal: Refusal) -> Self {
        match refusal {
            Refusal::FencedLeaderEpoch => Self::FencedLeaderEpoch,
            Refusal::UnknownLeaderEpoch => Self::UnknownLeaderEpoch,
            Refusal::NotLeaderOrFollower => Self::NotLeaderOrFollower,
            Refusal::OffsetOutOfRange => Self::OffsetOutOfRange,
            Refusal::UnknownTopicId => Self::UnknownTopicId,
            Refusal::LogTruncation => Self::LogTruncation,
            Refusal::OffsetNotAvailable => Self::OffsetNotAvailable,
        }
    }
}

/// The consumer's fetch position (`SubscriptionState.FetchPosition`).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Position {
    /// The offset of the next record to read. It is undefined if there is no position.
    pub offset: Offset,
    /// The leader epoch of the record before `offset`. It is undefined if the consumer does not know it.
    pub epoch: Epoch,
    /// The current leader according to the consumer's metadata, or [`NOBODY`].
    pub leader: u8,
    /// The current leader epoch, which requests carry.
    pub leader_epoch: Epoch,
}

/// The offset that a `ListOffsets` request looks up. It also serves as a reset strategy.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Spec {
    /// The log start offset.
    Earliest,
    /// The high watermark, or the last stable offset for a `read_committed` consumer.
    Latest,
    /// The offset of the first record with at least this timestamp.
    At(Offset),
}

/// The broker and connection that a request and its response use.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Way {
    /// The index of the broker.
    pub broker: u8,
    /// The number of the client's connection to that broker. It rises after a disconnect or a restart.
    pub connection: u8,
}

/// The fields of a `Fetch` request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Fetch {
    /// The fetch offset.
    pub offset: Offset,
    /// The current leader epoch according to the client.
    pub leader_epoch: Epoch,
    /// The leader epoch of the record before `offset`. It is sent only under the early KIP-320 proposals in which the
    /// leader detects truncation.
    pub last_epoch: Epoch,
    /// The topic id: 0 for the original topic, 1 for the recreated one, or [`NOBODY`] if the request has no topic id.
    pub topic: u8,
}

/// The content of a `Fetch` response.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Fetched {
    /// The records from the fetch offset up to `to`. There may be none.
    Records {
        /// The broker's whole log. Records outside the fetched range are ghost state.
        log: Log,
        /// The broker's high watermark.
        high: Offset,
        /// The exclusive end of the returned records: the high watermark, or the last stable offset for
        /// `read_committed`.
        to: Offset,
        /// Ghost state for `no-zombie-read`: the broker's topic id and leader epoch when it responded.
        ghost: (u8, Epoch),
    },
    /// The leader redirects the consumer to this preferred read replica (KIP-392).
    Preferred(u8),
    /// The fetch failed with this error.
    Error(Refusal),
}

/// Ghost state in an `OffsetsForLeaderEpoch` response, from which the properties judge the consumer's reaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Logs {
    /// The log of the broker that responded.
    pub own: Log,
    /// The log of the most recently elected leader. It equals `own` if that leader has not yet learned of its election.
    pub last: Log,
}

/// The reason for an `OffsetsForLeaderEpoch` request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Purpose {
    /// The client validates its position.
    Validate,
    /// The application looks up where to resume, with the proposed `findOffsets` call.
    Find,
}

/// A message between the consumer and a broker. Stored paths depend on the order, so only append variants.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Msg {
    /// A `Fetch` request.
    Fetch(Way, Fetch),
    /// A `Fetch` response, together with its request.
    FetchReply(Way, Fetch, Fetched),
    /// An `OffsetsForLeaderEpoch` request for the end offset of this position's epoch.
    EpochEnd(Way, Purpose, Position),
    /// An `OffsetsForLeaderEpoch` response, together with its request and the ghost logs.
    EpochEndReply(Way, Purpose, Position, Result<(EpochEnd, Logs), Refusal>),
    /// A `ListOffsets` request, with the client's current leader epoch.
    ListOffsets(Way, Spec, Epoch),
    /// A `ListOffsets` response, together with its request. It holds an offset and the leader epoch for that offset.
    ListOffsetsReply(Way, Spec, Epoch, Result<(Offset, Epoch), Refusal>),
    /// A `Metadata` response, which may be stale.
    Metadata(Heard),
}

/// The partition's metadata from one election, current or past.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Heard {
    /// The topic id: 0 for the original topic, 1 for the recreated one.
    pub topic: u8,
    /// The leader epoch that the election started.
    pub epoch: Epoch,
    /// The index of the elected broker.
    pub leader: u8,
}

/// The destination of a seek by the application.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Target {
    /// An offset without a leader epoch.
    Offset(Offset),
    /// An offset, with the leader epoch of the record before it.
    Pair(Offset, Epoch),
    /// The log start offset (`seekToBeginning`).
    Beginning,
    /// The latest offset (`seekToEnd`).
    End,
    /// The divergent offset and epoch from the last `LogTruncationException`.
    Divergence,
    /// The divergent offset from the last `LogTruncationException`, without its epoch.
    DivergenceOffset,
    /// The offset and epoch that the application stored outside Kafka.
    Stored,
    /// The offset that the application stored outside Kafka, without its epoch.
    StoredOffset,
    /// The offset that the proposed `findOffsets` call returned.
    Found,
    /// The stored offset and epoch, with the proposed `seekToNearest`. After a truncation, it moves to the divergence
    /// without an exception.
    Nearest,
}

/// An action that an actor takes without receiving a message. Stored paths depend on the order, so only append
/// variants.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Timer {
    /// The controller elects this broker as leader.
    Elect(u8),
    /// This broker learns of its election and becomes the leader.
    Lead(u8),
    /// This broker becomes or remains a follower, and copies the leader's log.
    Follow(u8),
    /// This broker appends a batch as leader. It may be a stale leader.
    Append(u8),
    /// This leader appends a transactional record.
    AppendTransactional(u8),
    /// This leader appends the transaction marker: COMMIT if the flag is true, otherwise ABORT.
    EndTransaction(u8, bool),
    /// This leader advances its high watermark to its log end offset, because a follower has caught up.
    HighWatermark(u8),
    /// The topic is deleted and recreated, with this broker as its leader.
    Recreate(u8),
    /// The cluster sends metadata to the consumer. This is used only with the bound `told_by_message`.
    Tell(Heard),
    /// The consumer receives this metadata, which may be stale.
    Metadata(Heard),
    /// The application calls `poll`.
    Poll,
    /// The client's retry back-off or request timeout elapses.
    Elapse,
    /// The client loses its connection to this broker.
    Fail(u8),
    /// The application seeks, and then polls.
    Seek(Target),
    /// The application calls the proposed `findOffsets`, to look up where to resume after a truncation.
    Find,
    /// The application commits its position, or stores it outside Kafka.
    Commit,
    /// The application restarts and is assigned the partition again.
    Restart,
}

/// What makes an actor take a step.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Input {
    Message(Msg),
    Timer(Timer),
}
