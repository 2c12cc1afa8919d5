//! The messages between actors, and the timers that model their spontaneous actions.
//!
//! Stored paths identify actions by the order of both enums. Append new variants, and never insert them.

use fencepost_terms::KafkaError;
use serde::{Deserialize, Serialize};

use super::partitions::Partitions;

/// A message between two actors. A *slot* is the number that stands for a member id: see
/// [`super::bounds::Bounds::slot`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Msg {
    /// A `ConsumerGroupHeartbeat` request with an epoch of 0 or more.
    Heartbeat(Heartbeat),
    /// A successful heartbeat response.
    HeartbeatAnswer {
        /// The request's [`Heartbeat::seq`].
        seq: u8,
        /// The member epoch that the client must use from now on.
        epoch: i8,
        /// The member's assigned partitions, or `None` if the response omits the assignment.
        assigned: Option<Partitions>,
    },
    /// A heartbeat response with an error.
    HeartbeatRefusal {
        /// The request's [`Heartbeat::seq`].
        seq: u8,
        /// The reason for the rejection.
        error: KafkaError,
    },
    /// A consumer's `OffsetCommit` request.
    Commit(Commit),
    /// An `OffsetCommit` response.
    CommitAnswer {
        /// The request's [`Commit::id`].
        id: u8,
        /// The error, or `None` if the commit was accepted.
        error: Option<KafkaError>,
    },
    /// The target assignment that the assignor returns from now on, as a 4-bit partition set per consumer.
    Target(u16),
    /// A `ConsumerGroupHeartbeat` request that leaves the group.
    Leave {
        /// The id of the member that leaves.
        slot: u8,
        /// -1 to leave permanently, or -2 for a static member that leaves temporarily.
        epoch: i8,
    },
    /// An `OffsetFetch` request.
    Fetch(Fetch),
    /// An `OffsetFetch` response.
    FetchAnswer {
        /// The index of the requested partition.
        partition: u8,
        /// The id of the stored commit, which stands for its offset. 0 means that no offset was returned.
        id: u8,
        /// The error, or `None` if the fetch succeeded.
        error: Option<KafkaError>,
    },
    /// The application passes the consumer's offsets and group metadata to its producer (`sendOffsetsToTransaction`).
    Hand(Commit),
    /// The producer's `TxnOffsetCommit` request.
    TxnCommit(Commit),
    /// A `TxnOffsetCommit` response.
    TxnAnswer {
        /// The request's [`Commit::id`].
        id: u8,
        /// The error, or `None` if the offsets were staged.
        error: Option<KafkaError>,
    },
    /// A request to write the transaction marker to `__consumer_offsets`.
    EndTransaction {
        /// True for a COMMIT marker, false for an ABORT marker.
        commit: bool,
    },
    /// The coordinator's confirmation that it wrote the marker.
    TransactionEnded {
        /// True for a COMMIT marker, false for an ABORT marker.
        commit: bool,
    },
    /// The producer reports the transaction's outcome to the consumer of the same application.
    Handed {
        /// The [`Commit::id`] of the transaction's offsets.
        id: u8,
        /// True if the transaction committed, false if it aborted.
        committed: bool,
    },
}

impl Msg {
    /// The error, if this is a response that has one.
    pub(crate) fn error(self) -> Option<KafkaError> {
        match self {
            Self::HeartbeatRefusal { error, .. } => Some(error),
            Self::CommitAnswer { error, .. } | Self::FetchAnswer { error, .. } | Self::TxnAnswer { error, .. } => error,
            _ => None,
        }
    }
}

/// The fields of a `ConsumerGroupHeartbeat` request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Heartbeat {
    /// The sender's member id.
    pub slot: u8,
    /// A sequence number that rises at each heartbeat timeout and restart. The client uses it to discard late
    /// responses.
    pub seq: u8,
    /// The latest member epoch that the client has received, or 0 to join.
    pub epoch: i8,
    /// The partitions that the client reports as owned, or `None` if the request omits the field.
    pub owned: Option<Partitions>,
    /// The subscribed topics as a bit set, or `None` if the request omits the field.
    pub topics: Option<u8>,
    /// True for a full request, which sets every optional field. False for a join, although it also sets them.
    pub full: bool,
}

/// The fields of an `OffsetCommit` or `TxnOffsetCommit` request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Commit {
    /// The sender's member id.
    pub slot: u8,
    /// The client's member epoch when it created the request.
    pub epoch: i8,
    /// The partitions whose offsets are committed.
    pub partitions: Partitions,
    /// A number that is unique within a path and stands for the committed offset. Ids start at 1.
    pub id: u8,
    /// Ghost state for `held-partition-commit-accepted` (S4'): the client's [`grip`](super::consumer::Consumer::grip)
    /// when it created the request.
    pub grip: u8,
}

/// The fields of an `OffsetFetch` request for one partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Fetch {
    /// The sender's member id.
    pub slot: u8,
    /// The latest member epoch that the client has received.
    pub epoch: i8,
    /// The index of the requested partition.
    pub partition: u8,
    /// The request's `RequireStable` flag: the fetch fails while a transaction has staged an offset for the partition.
    pub stable: bool,
}

/// A timeout, or another action that an actor takes without receiving a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Timer {
    /// A consumer sends a heartbeat.
    Heartbeat,
    /// A consumer applies its latest assignment: it revokes partitions (`onPartitionsRevoked`) and takes the new ones.
    Reconcile,
    /// A consumer sends an offset commit for these partitions.
    Commit(Partitions),
    /// The assignor switches to this target assignment, given as a 4-bit partition set per consumer.
    Move(u16),
    /// A consumer's heartbeat request times out.
    GiveUp,
    /// A consumer leaves the group with this epoch: -1 (permanently) or -2 (temporarily).
    Leave(i8),
    /// A consumer that left subscribes again, with the same member id.
    Return,
    /// A consumer stops without leaving the group.
    Crash,
    /// A static consumer that left or crashed restarts with a new member id.
    Restart,
    /// A consumer changes its subscription to this bit set of topics.
    Subscribe(u8),
    /// A consumer fetches the committed offset of this partition.
    Fetch(u8),
    /// A consumer passes the offsets of these partitions to the producer, which commits them in a transaction.
    Transaction(Partitions),
    /// The producer commits or aborts its transaction.
    End {
        /// True to commit, false to abort.
        commit: bool,
    },
    /// The session timeout of this member expires at the coordinator.
    Session(u8),
    /// The rebalance timeout of this member expires at the coordinator.
    Rebalance(u8),
    /// The assignment interval elapses, so the coordinator may compute a new target (KIP-1263).
    Interval,
    /// The high watermark of `__consumer_offsets` advances to the log end offset.
    Replicate,
    /// Another broker becomes the coordinator and loads the records below the high watermark.
    FailOver {
        /// True if the new coordinator runs the release in [`super::bounds::Bounds::other`].
        other: bool,
    },
    /// A consumer's commit request times out.
    GiveUpCommit,
    /// A consumer retries a rejected or timed-out commit with its latest member epoch.
    Retry,
    /// Like [`Self::FailOver`], but the new coordinator also has the records above the high watermark.
    FailOverWithLog {
        /// True if the new coordinator runs the release in [`super::bounds::Bounds::other`].
        other: bool,
    },
    /// The append of the coordinator's latest records fails, so it reverts them.
    FailWrite,
    /// The assignor that runs in the background finishes, and the coordinator installs its result.
    Install,
}
