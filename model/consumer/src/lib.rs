//! Truncation detection in the consumer (KIP-320, KIP-232, KIP-392; `docs/protocols/consumers.md`). The model has one
//! consumer and its application. They read one partition from brokers that may still act as leaders after losing an
//! election.
//!
//! # The problem
//!
//! After an unclean election, the new leader may lack records that a consumer has read, and may write others at the same
//! offsets. A consumer that knows only its offset continues from there and silently skips the new records.
//!
//! # The algorithm
//!
//! 1. **Remember.** The consumer's *position* holds the next offset, the leader epoch of the last record that it read, and the
//!    current leader with its epoch.
//! 2. **Fence.** Requests carry the current leader epoch. A broker in another epoch rejects them, so the consumer cannot miss
//!    an election and read on from the new leader.
//! 3. **Validate.** When metadata names a new leader, the consumer stops fetching and asks where the epoch of its last record
//!    ends in that leader's log (`OffsetsForLeaderEpoch`).
//! 4. **Recover.** If the epoch ends below the position, records that were read are gone. The consumer moves back to that
//!    end, or throws `LogTruncationException` if it has no reset policy.
//! 5. **Commit.** A committed offset includes the epoch, so that the partition's next consumer can validate it too.
//!
//! The Java client has two gaps. In step 3 it checks the end offset of the response but not its epoch (the rule `confirmation`). It
//! also accepts a late fetch response from the old leader after the validation (the rule `late_fetch`).
//!
//! # The model
//!
//! | step of the model | in Kafka |
//! |---|---|
//! | metadata arrives | `Metadata#updateLatestMetadata`, `SubscriptionState#maybeValidatePositionForCurrentLeader` |
//! | an `OffsetsForLeaderEpoch` response arrives | `OffsetsForLeaderEpochUtils`, `SubscriptionState#maybeCompleteValidation` |
//! | a fetch response arrives | `FetchCollector#handleInitializeSuccess`, `#handleInitializeErrors` |
//! | a `ListOffsets` response arrives | `OffsetFetcherUtils#resetPositionIfNeeded` |
//! | the application seeks, commits or restarts | `KafkaConsumer` |
//! | a broker responds | `Partition#fetchRecords`, `ReplicaManager#lastOffsetForLeaderEpoch` |
//!
//! [`next`] lists every step with its guard and its handler. Then read [`client`], [`decisions`] and [`properties`].
//! `harness/consumer/configurations` lists the bounds, each with its reason.
//!
//! The actors are the consumer and the cluster. The cluster is one actor because a follower copies its leader's log in one step.
//! Messages between a broker and the consumer are unordered and can be delayed without limit. Diagrams show each broker separately.
//!
//! A record stands for a batch. A fetch returns all available records at once. An application's call and the following poll are one
//! step. The group coordinator responds at once, and a producer has one transaction.

#![allow(missing_docs, clippy::missing_panics_doc, reason = "`pub` only gives fencepost's other crates access")]
#![allow(rustdoc::private_intra_doc_links, reason = "its readers work on it, and document the private items too")]
#![allow(
    clippy::trivially_copy_pass_by_ref,
    reason = "states and messages grow and shrink with the model; a signature should not change with their size"
)]

pub mod actors;
pub mod broker;
pub(crate) mod budget;
pub mod client;
pub mod cluster;
pub mod decisions;
pub mod labels;
pub mod log;
pub mod message;
pub mod monitor;
pub mod next;
pub mod properties;
pub(crate) mod setting;
pub mod words;

#[doc(hidden)]
pub mod harness;

use std::sync::Arc;

use self::actors::Actor;
use self::client::Effect;
use self::cluster::Answered;
use self::labels::Labels;
use self::message::CONSUMER;
pub use self::setting::{Setting, bounds, mutant};
use fencepost_engine::events::Events;
use fencepost_engine::world::{Action, ActionOf, WorldState};

/// The consumer model for one configuration.
#[derive(Clone, Debug)]
pub struct Consumer {
    /// The rules, bugs and bounds of this model.
    pub setting: Setting,
    /// The name of the variant from which the rules come.
    pub variant: &'static str,
    pub(crate) actors: Arc<[Actor; 2]>,
    pub(crate) unconditional: bool,
    pub(crate) events: Events<Self>,
}

/// The result of one step, by the actor that took it.
#[derive(Clone, Debug)]
pub enum Done {
    /// The cluster took the step.
    Cluster(Answered),
    /// The consumer took the step.
    Consumer(Effect),
}

impl Consumer {
    /// Creates the cluster and consumer actors for `setting`.
    #[must_use]
    pub fn new(variant: &'static str, setting: Setting) -> Self {
        Self {
            setting,
            variant,
            actors: Arc::new([false, true].map(|reads| Actor { reads, setting })),
            unconditional: false,
            events: Events::new(),
        }
    }

    /// Returns this configuration with metadata that travels in messages, as
    /// [`actor_model`](fencepost_engine::actors::actor_model) requires. It has more states, because more is in flight.
    #[must_use]
    pub fn with_metadata_messages(&self) -> Self {
        let mut setting = self.setting;
        setting.bounds.told_by_message = true;
        Self { unconditional: self.unconditional, ..Self::new(self.variant, setting) }
    }

    /// Repeats a step on a copy of `before` and returns its result. Returns `None` for a dropped message, which no
    /// actor handles.
    #[must_use]
    pub fn done(&self, before: &WorldState<Self>, action: &ActionOf<Self>) -> Option<Done> {
        let setting = &self.setting;
        Some(match action {
            Action::Drop(_) => return None,
            Action::Deliver(envelope) if envelope.dst == CONSUMER => {
                Done::Consumer(before.actors.client.clone().receive(setting, envelope.msg))
            }
            Action::Deliver(envelope) => Done::Cluster(before.actors.cluster.clone().receive(setting, envelope.msg)),
            Action::Timeout(CONSUMER, timer) => Done::Consumer(before.actors.client.clone().time_out(setting, *timer)),
            Action::Timeout(_, timer) => Done::Cluster(before.actors.cluster.clone().time_out(setting, *timer)),
        })
    }

    /// Returns the coverage labels of a step.
    #[must_use]
    pub fn labels(&self, before: &WorldState<Self>, action: &ActionOf<Self>) -> Labels {
        match self.done(before, action) {
            None => Labels::default(),
            Some(Done::Cluster(answered)) => answered.labels,
            Some(Done::Consumer(effect)) => effect.labels,
        }
    }
}
