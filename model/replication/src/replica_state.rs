//! A broker's view of its followers, its delayed fetches, and its replica fetcher's state.

use serde::{Deserialize, Serialize};

use super::controller::NOBODY;
use super::log::{Epoch, Offset, UNDEFINED};
use super::message::Sent;

/// A broker's role for the partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Role {
    /// The broker has no metadata for the partition yet.
    None,
    /// The broker accepts writes and serves fetches.
    Leader,
    /// The broker fetches from the leader, if there is one.
    Follower,
}

/// The leader's view of one follower (`docs/protocols/replication.md` 4.1).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Remote {
    /// The follower's log end offset according to its last fetch, or [`UNDEFINED`] if it is unknown.
    pub end: Offset,
    /// True if the follower has caught up within `replica.lag.time.max.ms`.
    pub caught_up: bool,
    /// The leader's log end offset at the follower's last fetch within `replica.lag.time.max.ms`, or [`UNDEFINED`].
    ///
    /// It is cleared once the follower has caught up, because it then affects no decision.
    pub end_at_fetch: Offset,
    /// The broker epoch in the follower's last fetch, or 0 if it has not fetched.
    pub broker_epoch: u8,
}

impl Remote {
    /// A follower that has not fetched from this leader yet.
    pub const UNKNOWN: Self = Self { end: UNDEFINED, caught_up: false, end_at_fetch: UNDEFINED, broker_epoch: 0 };
}

/// A fetch that the leader delays until it has records to return (`DelayedFetch`).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Parked {
    /// The follower that sent the fetch, or [`NOBODY`] in an unused slot.
    pub from: u8,
    /// The fetch's offset and epochs.
    pub sent: Sent,
}

impl Parked {
    /// An unused slot.
    pub const NONE: Self = Self { from: NOBODY, sent: Sent { round: 0, epoch: 0, offset: 0, last: 0 } };
}

/// The replica fetcher's next action for the partition (`docs/protocols/replication.md` 2.1).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Phase {
    /// The fetcher is stopped, because this broker is not following a leader.
    Idle,
    /// The fetcher requests the end offset of its latest epoch.
    Truncating,
    /// The fetcher requests records.
    Fetching,
    /// A fetch was out of range, so the fetcher requests the leader's latest offset.
    Latest,
    /// A fetch was out of range but not above the leader's log end, so the fetcher requests the earliest offset.
    Earliest,
    /// The partition is marked as failed until the next leader epoch.
    Failed,
}

/// The replica fetcher's state for the partition (`PartitionFetchState`).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Entry {
    /// The kind of request that the fetcher sends next.
    pub phase: Phase,
    /// The next fetch offset. While truncating, it is the offset to truncate to if no epochs can be compared.
    pub offset: Offset,
    /// The last fetched epoch, which the leader uses to detect divergence.
    pub last: Epoch,
    /// The current leader epoch, which the fetcher sends in its requests.
    pub epoch: Epoch,
    /// True while the fetcher backs off after an error.
    pub delayed: bool,
    /// Ghost state: the number of further consecutive diverging responses that `truncation-ends` (P7b) allows.
    pub rounds: u8,
}

impl Entry {
    /// The state of a stopped fetcher.
    pub const IDLE: Self =
        Self { phase: Phase::Idle, offset: 0, last: UNDEFINED, epoch: UNDEFINED, delayed: false, rounds: 0 };
}
