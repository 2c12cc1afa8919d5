//! Assignment-epoch fencing: the rules by which a group coordinator accepts or rejects offset commits while partitions
//! move between members (KIP-848, KIP-1251).
//!
//! # The problem
//!
//! The members of a consumer group share a topic's partitions, and each commits the offset that it has processed. When a
//! partition moves from member a to member b, a commit from a may still be in flight. If the coordinator accepts it after b
//! has committed, the offset moves backwards and records are processed twice.
//!
//! # The algorithm
//!
//! 1. **Target.** When the group changes, the coordinator computes a *target assignment* with a new epoch. Each member moves
//!    towards it through its own heartbeats, so the group never stops as a whole.
//! 2. **Revoke.** A member that must lose partitions is first asked to release them (state `UNREVOKED`). It keeps its
//!    *member epoch* and gains nothing yet, so it can still commit its last offsets.
//! 3. **Advance.** When its heartbeat no longer reports those partitions, they are free, and the member moves to the target's
//!    epoch. The new epoch is what tells its earlier commits from its later ones.
//! 4. **Assign.** The member receives the free partitions of its target, and waits for the rest (state `UNRELEASED`). Each
//!    partition records the epoch at which the member received it: its *assignment epoch*.
//! 5. **Commit.** A commit carries the member epoch that the client knew. The coordinator accepts the current epoch and
//!    rejects a newer one. An older one may only mean that a heartbeat overtook the commit, so KIP-1251 accepts it if the
//!    member still has the partition and the epoch is not below the assignment epoch.
//!
//! Step 5 does not check ownership at the current epoch. It is safe only if a member's epoch changes whenever it
//! releases a partition. Since Kafka 4.2, a member that goes from one revocation straight into another keeps its epoch,
//! so the coordinator can accept its late commit. This violates `no-zombie-commit` (S3).
//!
//! # The model
//!
//! | step of the model | in Kafka |
//! |---|---|
//! | a heartbeat arrives | `GroupMetadataManager#consumerGroupHeartbeat`, `CurrentAssignmentBuilder#build` |
//! | a commit arrives | `OffsetMetadataManager#commitOffset`, `ConsumerGroup#validateOffsetCommit` |
//! | a transactional commit or a marker arrives | `OffsetMetadataManager#commitTransactionalOffset`, `#replayEndTransactionMarker` |
//! | an offset fetch arrives | `OffsetMetadataManager#fetchOffsets` |
//! | the assignor's input changes | any change that gives a new target, which the next heartbeat computes |
//! | a session or rebalance timer expires | `CoordinatorTimer` removes the member |
//! | the high watermark rises, or the coordinator fails over | `CoordinatorRuntime`, loading `__consumer_offsets` |
//! | a client reconciles, times out or leaves | the Java client's membership manager |
//!
//! [`next`] lists every step with its guard and its handler. Then read [`coordinator`], [`reconciliation`], [`commit`],
//! [`consumer`] and [`properties`].
//! `harness/fencing/configurations` lists the bounds, each with its reason.
//!
//! Sending a request, handling it and receiving the response are separate steps, so the shortest late commit takes 13
//! steps. A message is never lost, but it may stay in flight forever, and a client that times out sends it again.
//!
//! The model has at most two topics, four partitions and three members. Only the first consumer's application has a producer.
//! A commit's number stands for its offset. Topic ids, regex subscriptions, racks and classic members are left out.
//!
//! A result says nothing about larger bounds, fairness or the bytes of records. Two *clients* may believe that they own the same
//! partition: the protocol allows that.

#![allow(missing_docs, clippy::missing_panics_doc, reason = "`pub` only gives fencepost's other crates access")]
#![allow(rustdoc::private_intra_doc_links, reason = "its readers work on it, and document the private items too")]
#![allow(
    clippy::trivially_copy_pass_by_ref,
    reason = "states and messages grow and shrink with the model; a signature should not change with their size"
)]
#![allow(clippy::doc_markdown, reason = "a label's text is its documentation, and says Kafka's names as people do")]
#![allow(clippy::zero_sized_map_values, reason = "this protocol sends no messages in a trace: their type is empty")]
#![allow(clippy::many_single_char_names, reason = "t and u are the topics' names")]
#![allow(clippy::struct_excessive_bools, reason = "a client's state is independent facts, packed for the hash")]

pub mod actors;
pub mod assignor;
pub mod commit;
pub mod consumer;
pub mod coordinator;
pub mod fail_over;
pub mod initial_state;
pub mod labels;
pub mod message;
pub(crate) mod monitor;
pub mod next;
mod planted;
pub mod producer;
pub mod properties;
pub mod reconciliation;
pub(crate) mod setting;
pub mod words;

#[doc(hidden)]
pub mod harness;

use std::sync::Arc;

pub use fencepost_engine::parts::partitions;

use self::actors::{Actor, Broker, COORDINATOR, Input, Role};
use self::coordinator::Coordinator;
use self::labels::Labels;
use self::message::Msg;
pub use self::setting::{Setting, bounds, mutant};
use fencepost_engine::events::Events;
use fencepost_engine::world::{Action, ActionOf, WorldState};

/// The fencing model for one configuration.
#[derive(Clone, Debug)]
pub struct Fencing {
    /// The rules, bugs and bounds of this model.
    pub setting: Setting,
    pub(crate) actors: Arc<[Actor]>,
    pub(crate) unconditional: bool,
    pub(crate) events: Events<Self>,
}

impl Fencing {
    /// Creates the actors that `setting` needs. There is a producer only if the bounds allow transactions.
    #[must_use]
    pub fn new(setting: Setting) -> Self {
        let start = initial_state::start(&setting);
        let mut roles = vec![Role::Coordinator];
        roles.extend((0..setting.bounds.members).map(Role::Consumer));
        roles.push(Role::Assignor);
        if setting.bounds.transactions > 0 {
            roles.push(Role::Producer);
        }
        let actors = roles.into_iter().map(|role| Actor { role, setting, start }).collect();
        Self { setting, actors, unconditional: false, events: Events::new() }
    }

    /// Returns the role of the actor with index `id`.
    #[must_use]
    pub fn role(&self, id: u8) -> Role {
        self.actors[usize::from(id)].role
    }

    /// Returns the state after `coordinator` has handled `msg`, or `None` if it responds with an error.
    #[must_use]
    pub fn accepting(&self, coordinator: &Coordinator, msg: Msg) -> Option<Coordinator> {
        let mut broker = Broker { now: *coordinator, held: None };
        let effect = broker.step(&self.setting, Input::Message(1, msg));
        let is_rejected = effect.sends.first().map_or(effect.refused, |(_, response)| response.error().is_some());
        (!is_rejected).then_some(broker.now)
    }

    /// Returns the coverage labels of a step. They are empty unless the coordinator takes the step.
    #[must_use]
    pub fn labels(&self, before: &WorldState<Self>, action: &ActionOf<Self>) -> Labels {
        let mut broker = before.actors.broker.clone();
        match action {
            Action::Deliver(envelope) if envelope.dst == COORDINATOR => {
                broker.receive(&self.setting, envelope.src, envelope.msg).labels
            }
            Action::Timeout(COORDINATOR, timer) => broker.step(&self.setting, Input::Timer(*timer)).labels,
            _ => Labels::default(),
        }
    }
}
