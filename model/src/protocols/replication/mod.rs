//! Leader-epoch replication of one partition, end to end (KIP-101, KIP-279, KIP-320, KIP-497, KIP-595, KIP-903, KIP-966).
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
//! | action of the model | in Kafka |
//! |---|---|
//! | a broker applies records of the controller | `TopicDelta#localChanges`, `Partition#makeLeader`, `#makeFollower` |
//! | a follower polls, gives up, handles an answer | `AbstractFetcherThread`, `ReplicaFetcherThread` |
//! | a leader handles a fetch, or the end of its wait | `Partition#fetchRecords`, `DelayedFetch` |
//! | `OffsetsForLeaderEpoch`, `ListOffsets` | `ReplicaManager#lastOffsetForLeaderEpoch`, `Partition#fetchOffsetForTimestamp` |
//! | a client produces | `Partition#appendRecordsToLeader`, `DelayedProduce` |
//! | the lag time passes | `Partition#maybeShrinkIsr` |
//! | an in-sync set is proposed | `AlterPartitionManager`, `ReplicationControlManager#alterPartition` |
//! | an election, fencing, a shutdown, a registration | `PartitionChangeBuilder`, `ReplicationControlManager` |
//! | a crash, a start | `LogManager`, `LogLoader`, `LeaderEpochFileCache` |
//! | a move to another disk, a round of it, a disk that goes and comes back | `ReplicaAlterLogDirsThread` |
//!
//! **Actors.** Two to four brokers and the controller. Messages are unordered, and may be as late as they like; a message
//! that is lost is one that is not delivered before its sender gives up. The controller's records are its log: a broker
//! reads on in it, as far as it likes in one step, which is lag and batching at once ([`bounds::Metadata`]).
//!
//! **Variants** are those of `fencepost_fixtures::variants`, with their rules in [`rules`]; mutants those of [`mutant`];
//! properties P1 to P7 those of [`properties`], each under its assumption. **Bounds** are budgets for each kind of thing,
//! with their reasons in [`configurations::scenarios`] and [`configurations::combined`].
//!
//! **Simplified.** A batch has one record, or two where a configuration says so; none is compressed, and a log's start does
//! not move. A client always wants `acks=all`, and is not told what its request can't do: it asks only who can take it. A
//! broker whose message format has no epochs has it for good, and one that moves its replica does not go down. Time is the step in which the lag time passes. Sizes are not counted, so a fetch is
//! answered with all there is. Sessions are left out (3.8), and so are consumers and transactions. A fetch that waits is
//! read again as Kafka does, so a risen high watermark alone answers none. A message to a broker that is down is lost; one
//! to a broker that has come up again is not, though its connection would be.
//!
//! **Not established**: anything beyond the bounds; that three brokers with all faults at once are right, which is out of
//! reach (`configurations::scenarios::simulated` walks through them at random); what the bytes are; how long things take.

#![allow(
    clippy::trivially_copy_pass_by_ref,
    reason = "states and messages grow and shrink with the model; a signature should not change with their size"
)]
#![allow(clippy::doc_markdown, reason = "a label's text is its documentation, and says Kafka's names as people do")]

pub mod actors;
pub mod broker;
mod checker;
pub mod configurations;
pub mod controller;
pub mod display;
pub mod enabled;
pub mod epochs;
pub mod export;
pub mod follower;
pub mod future_replica;
pub mod leader;
pub mod log;
pub mod message;
pub mod metadata;
pub mod properties;
mod recovery;
pub mod replica_state;
mod setting;
mod truncation;

use std::sync::Arc;

use self::actors::{Actor, ActorState, Part};
use self::bounds::Setting;
use self::broker::Effect;
pub use self::checker::labels;
use self::controller::Ruling;
use self::labels::Trail;
pub use self::setting::{bounds, mutant, rules};
use crate::engine::protocol::Protocol;
use crate::engine::world::{Action, ActionOf, WorldState};

/// The protocol under one configuration.
#[derive(Clone, Debug)]
pub struct Replication {
    /// The configuration.
    pub setting: Setting,
    actors: Arc<[Actor]>,
}

/// What a step made an actor do.
#[derive(Clone, Debug)]
pub enum Done {
    /// A broker's step.
    Broker(Effect),
    /// A step of the controller.
    Controller(Ruling),
}

impl Replication {
    /// The protocol under `setting`.
    #[must_use]
    pub fn new(setting: Setting) -> Self {
        let parts = (0..setting.bounds.brokers).map(Part::Broker).chain([Part::Controller]);
        Self { setting, actors: parts.map(|part| Actor { part, setting }).collect() }
    }

    /// Which actor has the index `id`.
    #[must_use]
    pub fn part(&self, id: u8) -> Part {
        self.actors[usize::from(id)].part
    }

    /// What a step made an actor do: the step is taken again. `None` where none takes part.
    #[must_use]
    pub fn done(&self, before: &WorldState<Self>, action: &ActionOf<Self>) -> Option<Done> {
        let setting = &self.setting;
        Some(match action {
            Action::Drop(_) => return None,
            Action::Deliver(envelope) => match self.actor_state(&before.actors, envelope.dst) {
                ActorState::Broker(mut broker) => {
                    Done::Broker(broker.receive(setting, envelope.dst, envelope.src, envelope.msg))
                }
                ActorState::Controller(mut controller) => {
                    Done::Controller(controller.receive(setting, envelope.src, envelope.msg))
                }
            },
            Action::Timeout(id, timer) => match self.actor_state(&before.actors, *id) {
                ActorState::Broker(mut broker) => Done::Broker(broker.time_out(setting, *id, *timer)),
                ActorState::Controller(mut controller) => Done::Controller(controller.time_out(setting, *timer)),
            },
        })
    }

    /// The rows that a step went through.
    #[must_use]
    pub fn trail(&self, before: &WorldState<Self>, action: &ActionOf<Self>) -> Trail {
        match self.done(before, action) {
            None => Trail::default(),
            Some(Done::Broker(effect)) => effect.trail,
            Some(Done::Controller(ruling)) => ruling.trail,
        }
    }
}
