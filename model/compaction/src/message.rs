//! The messages between actors, and the local events ([`Timer`]s) at each replica.
//!
//! Stored paths depend on the order of the variants of [`Msg`] and [`Timer`]. Append new variants, and never insert
//! them.

use serde::{Deserialize, Serialize};

use super::batch::Batch;
use super::history::Truth;
use super::recovery::Moment;

/// A message between a replica and the consumer, or between the two replicas.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Msg {
    /// A consumer's fetch request.
    Fetch {
        /// The fetch offset.
        from: u8,
    },
    /// The response to a consumer's fetch, with at most one batch.
    Fetched {
        /// The records that the consumer receives, if any. Aborted records, the producer and the horizon are left out.
        batch: Option<Batch>,
        /// The consumer's next fetch offset.
        next: u8,
        /// The last stable offset for a `read_committed` consumer, and the high watermark otherwise.
        end: u8,
        /// The time at which the broker served the fetch.
        time: u8,
    },
    /// A follower's fetch request.
    Replicate {
        /// The follower's log end offset.
        from: u8,
    },
    /// The response to a follower's fetch, with at most one batch.
    Replicated {
        /// An exact copy of the leader's next batch, or `None` if the follower has caught up.
        batch: Option<Batch>,
        /// The leader's high watermark.
        high: u8,
        /// Ghost state: the history of the leader's log.
        truth: Truth,
    },
    /// Makes the receiver the leader.
    Elect {
        /// The epochs that the producers' clients use. They move to the new leader with the clients.
        epochs: [u8; 2],
    },
}

/// A local event at a replica: a client request, a step of the cleaner, a clock tick or a fault.
///
/// Client requests need no messages, because only the order in which they reach the log matters.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Timer {
    /// A client appends a batch with one record.
    Write {
        /// The producer id, or 0 for the producer without an id.
        producer: u8,
        /// The record's key.
        key: u8,
        /// True if the record is a tombstone.
        tombstone: bool,
    },
    /// A client appends a non-transactional batch with two records, for keys 0 and 1.
    WritePair {
        /// True if the first record is a tombstone.
        first: bool,
        /// True if the second record is a tombstone.
        second: bool,
    },
    /// A client appends a non-transactional record without a key.
    WriteUnkeyed,
    /// A client appends a tombstone with a delete horizon that has already passed.
    WriteStamped {
        /// The tombstone's key.
        key: u8,
    },
    /// A marker ends a producer's transaction.
    End {
        /// The producer id.
        producer: u8,
        /// True for a COMMIT marker, false for an ABORT marker.
        commit: bool,
    },
    /// The log rolls a new active segment.
    Roll,
    /// The high watermark advances to the log end offset.
    RaiseHigh,
    /// The clock advances by one tick.
    Tick,
    /// The cleaner runs a whole round in one step.
    Clean {
        /// The number of keys that the offset map holds.
        entries: u8,
    },
    /// The cleaner starts a round: it reads the clock and chooses the range to clean.
    StartRound,
    /// The cleaner builds the round's offset map.
    BuildMap {
        /// The number of keys that the offset map holds.
        entries: u8,
    },
    /// The cleaner rewrites the next group of segments and swaps it in.
    CleanGroup,
    /// The cleaner writes its checkpoint, which ends the round.
    FinishRound,
    /// The round is aborted without writing the checkpoint.
    AbortRound,
    /// The broker crashes and recovers.
    Crash {
        /// The last file operation of the swap that completed before the crash.
        moment: Moment,
        /// True if the producer snapshots are lost, so that recovery replays the log.
        replays: bool,
    },
    /// The log is truncated, as when a follower diverges from its leader.
    Truncate {
        /// The new log end offset.
        to: u8,
    },
    /// The broker crashes and loses the end of its log.
    Lose {
        /// The first offset that is lost.
        to: u8,
    },
    /// `cleanup.policy` changes from `compact` to `delete`, or back.
    SwitchPolicy,
    /// `delete.retention.ms` changes to the value of the `altered` bound.
    Alter,
    /// The cleaner's checkpoint file is lost.
    Forget,
    /// An idle producer expires, and the log drops its state.
    Expire {
        /// The producer id.
        producer: u8,
    },
    /// Retention deletes the oldest segment.
    DeleteOldest,
    /// The leader hands over to its follower, which has caught up.
    Resign,
    /// A `DeleteRecords` request advances the log start offset, possibly into the middle of a segment.
    DeleteRecords {
        /// The new log start offset.
        to: u8,
    },
    /// A client appends a batch to another partition's log, which competes for the cleaner thread. That log then rolls
    /// its segment.
    WriteOther,
    /// The cleaner cleans the whole log of the other partition, instead of the modelled one.
    CleanOther,
}
