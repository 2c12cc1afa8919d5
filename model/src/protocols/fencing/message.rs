//! What the actors say to each other, and what each may do of its own accord.
//!
//! Both enums name paths by their order: append variants, never insert them.

use fencepost_fixtures::kafka_error::KafkaError;
use serde::{Deserialize, Serialize};

use super::partitions::Partitions;

/// A message. Members are numbered by slot, see [`super::bounds::Bounds::slot`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Msg {
    /// `ConsumerGroupHeartbeat`.
    Heartbeat(Heartbeat),
    /// Its answer. `seq` is the request's.
    HeartbeatAnswer {
        /// The request's number.
        seq: u8,
        /// The member epoch.
        epoch: i8,
        /// The partitions it may use, where the answer carries them.
        assigned: Option<Partitions>,
    },
    /// Its refusal.
    HeartbeatRefusal {
        /// The request's number.
        seq: u8,
        /// Why.
        error: KafkaError,
    },
    /// `OffsetCommit`, of a consumer.
    Commit(Commit),
    /// Its answer: nothing, or the error.
    CommitAnswer {
        /// The commit's number.
        id: u8,
        /// Why it was refused.
        error: Option<KafkaError>,
    },
    /// The assignor's next answer: a nibble of partitions for each consumer.
    Target(u16),
    /// A leave, with epoch -1 or -2.
    Leave {
        /// The member.
        slot: u8,
        /// -1, or -2.
        epoch: i8,
    },
    /// `OffsetFetch`.
    Fetch(Fetch),
    /// Its answer: the committed offset (the number of the commit), or the error.
    FetchAnswer {
        /// The partition.
        partition: u8,
        /// The number of the commit that was read, 0 for none.
        id: u8,
        /// Why it was refused.
        error: Option<KafkaError>,
    },
    /// A consumer hands its group metadata and offsets to the producer, within the application.
    Hand(Commit),
    /// `TxnOffsetCommit`, of the producer.
    TxnCommit(Commit),
    /// Its answer.
    TxnAnswer {
        /// The commit's number.
        id: u8,
        /// Why it was refused.
        error: Option<KafkaError>,
    },
    /// The transaction's marker, and its answer.
    EndTransaction {
        /// Whether it committed.
        commit: bool,
    },
    /// The marker was written.
    TransactionEnded {
        /// Whether it committed.
        commit: bool,
    },
    /// The producer tells the consumer how its transaction ended.
    Handed {
        /// The commit's number.
        id: u8,
        /// Whether it committed.
        committed: bool,
    },
}

/// A heartbeat.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Heartbeat {
    /// The member.
    pub slot: u8,
    /// Counts the client's give-ups, so that a late answer is not taken for the one awaited.
    pub seq: u8,
    /// The epoch that the client believes it has.
    pub epoch: i8,
    /// The partitions that it reports to hold.
    pub owned: Option<Partitions>,
    /// The topics subscribed to, where the request says.
    pub topics: Option<u8>,
    /// Whether all fields are there.
    pub full: bool,
}

/// A commit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Commit {
    /// The member.
    pub slot: u8,
    /// The member epoch that the client had when it sent this.
    pub epoch: i8,
    /// The partitions.
    pub partitions: Partitions,
    /// Its number, unique in a behaviour; stands for the offset. From 1.
    pub id: u8,
    /// Ghost of S4': how often the client had given up each partition when it stamped this; two bits each.
    pub grip: u8,
}

/// An offset fetch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Fetch {
    /// The member.
    pub slot: u8,
    /// The epoch that the client believes it has.
    pub epoch: i8,
    /// The partition.
    pub partition: u8,
    /// `require_stable`.
    pub stable: bool,
}

/// A timer that may run out, or something that an actor may do of its own accord.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Timer {
    /// A consumer heartbeats.
    Heartbeat,
    /// A consumer carries out what it was last told: gives up partitions (its callback), takes new ones.
    Reconcile,
    /// A consumer commits these partitions.
    Commit(Partitions),
    /// The assignor changes its mind: a nibble of partitions for each consumer.
    Move(u16),
    /// A consumer stops waiting for the answer to its heartbeat.
    GiveUp,
    /// A consumer leaves: -1, or -2.
    Leave(i8),
    /// A consumer that left subscribes again, as the member that it was.
    Return,
    /// A consumer stops for ever.
    Crash,
    /// A consumer that stopped starts again, as another member.
    Restart,
    /// A consumer subscribes to these topics from now on.
    Subscribe(u8),
    /// A consumer reads the committed offset of a partition.
    Fetch(u8),
    /// A consumer hands a partition's offset to the producer.
    Transaction(Partitions),
    /// The producer ends its transaction.
    End {
        /// Whether it commits.
        commit: bool,
    },
    /// The coordinator's session timer of a member.
    Session(u8),
    /// The coordinator's rebalance timer of a member.
    Rebalance(u8),
    /// The assignment interval is over.
    Interval,
    /// The high watermark rises to the end of the log.
    Replicate,
    /// Another broker takes over and loads what is below the high watermark.
    FailOver {
        /// Whether it is of the other release.
        other: bool,
    },
    /// A consumer stops waiting for the answer to its commit.
    GiveUpCommit,
    /// A consumer sends a refused commit again.
    Retry,
}
