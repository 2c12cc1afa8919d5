//! A model of one partition's replication (KIP-101, KIP-279, KIP-320, KIP-497, KIP-595, KIP-903 and KIP-966).
//!
//! # The problem
//!
//! One replica of a partition leads and the others copy its log. A leader can fail with records that only some followers
//! have, and the next leader writes different records at those offsets. The replicas must discard the diverging records
//! without losing any that were acknowledged.
//!
//! # The algorithm
//!
//! 1. **Elect.** The controller picks a leader from the *in-sync replicas* (ISR) and gives it a new *leader epoch*. Each
//!    broker learns of this in its own time.
//! 2. **Append.** The leader stamps records with its epoch. An epoch has one leader, so an epoch and an offset identify a
//!    record. Every replica remembers the offset at which each epoch starts.
//! 3. **Commit.** A follower's fetch offset tells the leader what the follower has. The *high watermark* is the lowest log end
//!    in the ISR. Records below it are acknowledged, because every possible next leader has them.
//! 4. **Truncate.** A follower must first remove what its new leader lacks. Originally it truncated to its own high
//!    watermark, which lags and so loses committed records. With KIP-101 it asks the leader where its latest epoch ends. With
//!    KIP-279 it repeats that until both know the epoch. With KIP-595 the leader makes the comparison on every fetch.
//! 5. **Fence.** Requests carry the sender's leader epoch and fail if the receiver's differs (KIP-320). Otherwise a follower
//!    that missed an election could fetch without truncating.
//! 6. **Change the ISR.** The leader proposes changes and the controller decides (KIP-497). Until it knows the result, the
//!    leader waits for both the old and the proposed members, because the controller may elect from either set.
//!
//! # The model
//!
//! | step of the model | in Kafka |
//! |---|---|
//! | a broker applies metadata records | `TopicDelta#localChanges`, `Partition#makeLeader`, `#makeFollower` |
//! | a follower polls, times out or handles a response | `AbstractFetcherThread`, `ReplicaFetcherThread` |
//! | a leader handles a fetch, or a delayed fetch expires | `Partition#fetchRecords`, `DelayedFetch` |
//! | `OffsetsForLeaderEpoch`, `ListOffsets` | `ReplicaManager#lastOffsetForLeaderEpoch`, `Partition#fetchOffsetForTimestamp` |
//! | a client produces | `Partition#appendRecordsToLeader`, `DelayedProduce` |
//! | `replica.lag.time.max.ms` elapses | `Partition#maybeShrinkIsr` |
//! | a leader proposes an ISR | `AlterPartitionManager`, `ReplicationControlManager#alterPartition` |
//! | an election, fencing, shutdown or registration | `PartitionChangeBuilder`, `ReplicationControlManager` |
//! | a broker crashes or starts | `LogManager`, `LogLoader`, `LeaderEpochFileCache` |
//! | a replica moves to another disk, which can go offline | `ReplicaAlterLogDirsThread` |
//!
//! [`next`] lists every step with its guard and its handler. To follow one election to its property, read these
//! functions in order:
//!
//! | function | module | what it does |
//! |---|---|---|
//! | `handle_election` | [`controller`] | gives the partition a new leader and a new leader epoch |
//! | `apply` | [`metadata`] | applies the controller's records, and so learns of the election |
//! | `begin_to_follow` | [`follower`] | restarts the fetcher for the new leader epoch |
//! | `epoch_end` | [`leader`] | responds with the offset at which the follower's epoch ends |
//! | `truncation_target` | `truncation` | decides where the follower truncates |
//! | `maybe_raise_high` | [`leader`] | commits the records that the ISR has |
//! | `in_sync_is_complete` | [`properties`] | checks that every in-sync replica has the committed records |
//!
//! `harness/replication/configurations` lists the bounds, each with its reason.
//!
//! The actors are up to four brokers and the controller. Messages are unordered and can be delayed without limit. A message is lost
//! if its sender times out first, or if it reaches a broker that is down. It still reaches a broker that has restarted.
//! A leader can resend its proposal, and the copies arrive in any order. A broker
//! applies any number of the controller's records in one step, which models both lag and batching ([`bounds::Metadata`]).
//!
//! A batch has one or two records and no compression, and the log start never moves. A client uses `acks=all`, and sends only
//! requests that the broker can accept. A fetch returns all available records. As in Kafka, a higher high watermark alone does
//! not complete a delayed fetch. A broker's message format never changes, and a broker that moves its replica does not crash.
//! Fetch sessions (`docs/protocols/replication-leader.md` 3.8), consumers and transactions are left out.
//!
//! A result says nothing about larger bounds, real time or bytes. Three brokers with all faults are only sampled.

#![allow(missing_docs, clippy::missing_panics_doc, reason = "`pub` only gives fencepost's other crates access")]
#![allow(rustdoc::private_intra_doc_links, reason = "its readers work on it, and document the private items too")]
#![allow(
    clippy::trivially_copy_pass_by_ref,
    reason = "states and messages grow and shrink with the model; a signature should not change with their size"
)]
#![allow(clippy::doc_markdown, reason = "comments double as user-facing text, which has no backticks")]

pub mod actors;
pub mod broker;
pub mod controller;
pub mod follower;
pub mod future_replica;
pub mod labels;
pub mod leader;
pub mod log;
pub mod message;
pub mod metadata;
pub mod monitor;
pub mod next;
mod planted;
pub mod properties;
pub(crate) mod recovered_tail;
mod recovery;
pub mod replica_state;
pub(crate) mod resend;
pub mod setting;
mod split_fetch;
pub mod step;
pub(crate) mod truncation;

#[doc(hidden)]
pub mod harness;

use std::sync::Arc;

pub use fencepost_epoch_cache as epochs;

use self::actors::{Actor, Part};
use self::broker::Effect;
use self::controller::Ruling;
use self::labels::Labels;
use self::message::Msg;
use self::properties::Observed;
pub use self::setting::{Setting, bounds, mutant};
use self::step::Input;
use fencepost_engine::events::Events;
use fencepost_engine::protocol::Protocol;
use fencepost_engine::world::{ActionOf, WorldState};

/// The replication model for one configuration.
#[derive(Clone, Debug)]
pub struct Replication {
    /// The rules, bugs and bounds of the run.
    pub setting: Setting,
    pub(crate) actors: Arc<[Actor]>,
    pub(crate) unconditional: bool,
    pub(crate) events: Events<Self>,
}

/// The outputs of one step.
#[derive(Clone, Debug)]
pub enum Done {
    /// The outputs of a broker's step.
    Broker(Effect),
    /// The outputs of the controller's step.
    Controller(Ruling),
}

impl Done {
    pub(crate) fn sends(&self) -> &[(u8, Msg)] {
        match self {
            Self::Broker(effect) => &effect.sends,
            Self::Controller(ruling) => &ruling.sends,
        }
    }

    pub(crate) fn labels(&self) -> Labels {
        match self {
            Self::Broker(effect) => effect.labels,
            Self::Controller(ruling) => ruling.labels,
        }
    }
}

impl Replication {
    /// Creates the model with one actor per broker and one for the controller.
    #[must_use]
    pub fn new(setting: Setting) -> Self {
        let parts = (0..setting.bounds.brokers).map(Part::Broker).chain([Part::Controller]);
        Self {
            setting,
            actors: parts.map(|part| Actor { part, setting }).collect(),
            unconditional: false,
            events: Events::new(),
        }
    }

    /// Returns this configuration with metadata that travels in messages, as
    /// [`actor_model`](fencepost_engine::actors::actor_model) requires. It has more states, because more is in flight.
    #[must_use]
    pub fn with_metadata_messages(&self) -> Self {
        let mut setting = self.setting;
        setting.bounds.metadata = bounds::Metadata::Messages;
        Self { unconditional: self.unconditional, ..Self::new(setting) }
    }

    /// Returns the broker or controller that has the actor index `id`.
    #[must_use]
    pub fn part(&self, id: u8) -> Part {
        self.actors[usize::from(id)].part
    }

    /// Runs `action` on a copy of its actor and returns the outputs. Returns `None` if the action drops a message.
    #[must_use]
    pub fn done(&self, before: &WorldState<Self>, action: &ActionOf<Self>) -> Option<Done> {
        let (me, input) = (action.actor(), Input::of(action)?);
        Some(self.actor_state(&before.actors, me).step(&self.setting, me, input))
    }

    /// The step with its outputs, which no state holds.
    pub(crate) fn observed<'a>(
        &'a self,
        before: &'a WorldState<Self>,
        action: &ActionOf<Self>,
        after: &'a WorldState<Self>,
    ) -> Option<Observed<'a>> {
        let (me, input, output) = (action.actor(), Input::of(action)?, self.done(before, action)?);
        Some(Observed { setting: &self.setting, me, before: &before.actors, input, output, after: &after.actors })
    }

    /// Returns the coverage labels that `action` reaches from the state `before`.
    #[must_use]
    pub fn labels(&self, before: &WorldState<Self>, action: &ActionOf<Self>) -> Labels {
        self.done(before, action).map_or_default(|done| done.labels())
    }
}
