//! The Stateright actors, which pass each message and timer to its handler, and the combined state of all actors.
//!
//! The coordinator is actor 0. The consumers follow, then the assignor, then the producer if there is one.

use std::borrow::Cow;

use serde::{Deserialize, Serialize};
use stateright::actor::{Actor as StaterightActor, Id, Out};

use super::assignor::Assignor;
use super::commit::CommitRequest;
use super::consumer::Consumer;
use super::coordinator::{Coordinator, HeartbeatRequest};
use super::fail_over::{Held, failed, rules_of};
use super::labels::Labels;
use super::message::{Commit, Fetch, Heartbeat, Msg, Timer};
use super::mutant::Mutant;
use super::partitions::Topics;
use super::producer::Producer;
use super::{Setting, monitor, next};
use fencepost_engine::world::{index_of, to};

/// The maximum number of consumers in a configuration.
pub const MAX_CONSUMERS: usize = 3;
/// The actor index of the coordinator.
pub const COORDINATOR: u8 = 0;

/// The broker that hosts the coordinator: its latest state and its replicated state.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Broker {
    /// The latest state, including writes above the high watermark.
    pub now: Coordinator,
    /// The replicated state and the waiting responses. `None` without fail-overs, because writes then commit at once.
    pub held: Option<Box<Held>>,
}

/// The state of any one actor, as Stateright stores it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum ActorState {
    /// The state of the coordinator's broker.
    Broker(Broker),
    /// The state of one consumer.
    Consumer(Consumer),
    /// The state of the assignor.
    Assignor(Assignor),
    /// The state of the transactional producer.
    Producer(Producer),
}

/// The states of all actors, packed into one value for the checker.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Actors {
    /// The broker that hosts the coordinator.
    pub broker: Broker,
    /// The consumers by index. Entries beyond the configured number are unused.
    pub consumers: [Consumer; MAX_CONSUMERS],
    /// The source of new target assignments.
    pub assignor: Assignor,
    /// The first consumer's producer. It stays idle if the bounds allow no transactions.
    pub producer: Producer,
    /// The configuration's topics, so that a state can print its partition names.
    pub topics: Topics,
}

/// Identifies an actor by its role in the protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// The group coordinator.
    Coordinator,
    /// The consumer with this index, counted from 0.
    Consumer(u8),
    /// The source of new target assignments.
    Assignor,
    /// The first consumer's transactional producer.
    Producer,
}

/// The Stateright actor type for all roles. It holds only data that never changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Actor {
    /// The role that this actor plays.
    pub role: Role,
    /// The rules, bugs and bounds of the run.
    pub setting: Setting,
    /// The initial states of all roles.
    pub start: Start,
}

/// The initial states. They match the state after the `setup` section of an exported trace.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Start {
    /// The coordinator after the initial members have joined.
    pub coordinator: Coordinator,
    /// The consumers by index, with their initial epochs and partitions.
    pub consumers: [Consumer; MAX_CONSUMERS],
    /// The assignor, whose first target gives every partition to the first consumer.
    pub assignor: Assignor,
}

impl Setting {
    /// Returns the actor index of the producer.
    #[must_use]
    pub fn producer(&self) -> u8 {
        2 + self.bounds.members
    }
}

/// The result of handling one message or timer at the coordinator.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Effect {
    /// The responses to send now, each with the index of its recipient.
    pub sends: smallvec::SmallVec<(u8, Msg), 4>,
    /// The coverage labels of the branches taken.
    pub labels: Labels,
    /// True if the request was rejected.
    pub refused: bool,
}

/// What makes an actor take a step.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Input {
    /// A message, with the index of its sender.
    Message(u8, Msg),
    Timer(Timer),
}

impl Broker {
    /// The coordinator's entry point: runs the handler, and then the observer. Whatever the bounds, it stores and
    /// answers a commit, so that the properties can judge both.
    pub(crate) fn step(&mut self, setting: &Setting, input: Input) -> Effect {
        let before = self.now;
        #[cfg(test)]
        let original = self.clone();
        #[cfg_attr(not(test), expect(unused_mut, reason = "only a test corrupts the output"))]
        let mut effect = match input {
            Input::Message(src, msg) => self.on_message(setting, src, msg),
            Input::Timer(timer) => {
                let mut effect = Effect::default();
                next::coordinator_starts(self, setting, &mut effect, timer);
                effect
            }
        };
        #[cfg(test)]
        fencepost_unit_tests::corruption::apply(&original, &input, &mut effect, self);
        monitor::observe_broker(setting, &before, input, &effect, self);
        effect
    }

    /// Like [`Self::step`], but omits the offsets and commit responses that the bounds leave out of the state.
    pub(crate) fn receive(&mut self, setting: &Setting, src: u8, msg: Msg) -> Effect {
        let committed = self.now.committed;
        let mut effect = self.step(setting, Input::Message(src, msg));
        if let Msg::Commit(_) = msg {
            monitor::omit_untracked(&setting.bounds, committed, &mut effect, self);
        }
        effect
    }

    /// Handles a request, and sends its response or holds it back.
    fn on_message(&mut self, setting: &Setting, src: u8, msg: Msg) -> Effect {
        let mut effect = Effect::default();
        let lagged = self.held.as_ref().is_some_and(|held| held.lags(&self.now));
        let (answer, refused) = next::coordinator_receives(&mut self.now, setting, msg, &mut effect.labels);
        effect.refused = refused;
        if let Some(held) = &mut self.held
            && !refused
            && (lagged
                || matches!(msg, Msg::Commit(_) | Msg::TxnCommit(_) | Msg::EndTransaction { .. } | Msg::Leave { .. }))
        {
            held.mark_written(&self.now);
        }
        if let Some(answer) = answer {
            // Mutant: `AnswersEarly` acknowledges a commit before it is replicated, so a fail-over can lose it.
            let early = setting.bugs.has(Mutant::AnswersEarly) && matches!(msg, Msg::Commit(_) | Msg::TxnCommit(_));
            match &mut self.held {
                // A success waits until all writes so far are replicated, so that it survives a fail-over. An error is
                // sent at once.
                Some(held) if !refused && !early && held.lags(&self.now) => {
                    held.answers.push((src, answer));
                }
                _ => effect.sends.push((src, answer)),
            }
        }
        effect
    }

    pub(crate) fn expire_session(&mut self, setting: &Setting, slot: u8, labels: &mut Labels) {
        self.now.expire_session(setting, &rules_of(setting, &self.now), slot, labels);
        self.now.sessions += 1;
        self.note_timeout(setting);
    }

    pub(crate) fn expire_rebalance(&mut self, setting: &Setting, slot: u8, labels: &mut Labels) {
        self.now.expire_rebalance(setting, &rules_of(setting, &self.now), slot, labels);
        self.now.rebalances += 1;
        self.note_timeout(setting);
    }

    fn note_timeout(&mut self, setting: &Setting) {
        if let Some(held) = &mut self.held {
            held.has_timeout = setting.bounds.failed_writes && held.lags(&self.now);
        }
    }

    pub(crate) fn finish_run(&mut self, setting: &Setting, labels: &mut Labels) {
        self.now.finish_run(setting, &rules_of(setting, &self.now), labels);
    }

    pub(crate) fn expire_interval(&mut self, labels: &mut Labels) {
        self.now.expire_interval(labels);
        if let Some(held) = &mut self.held {
            held.expire_interval();
        }
    }

    pub(crate) fn replicate(&mut self, effect: &mut Effect) {
        let Some(held) = &mut self.held else { return };
        self.now.replicate(held, &mut effect.labels);
        effect.sends.extend(held.answers.drain(..));
    }

    pub(crate) fn fail_over(&mut self, setting: &Setting, other: bool, effect: &mut Effect) {
        let Some(held) = &mut self.held else { return };
        effect.sends.extend(held.answers.iter().map(|(dst, answer)| (*dst, failed(*answer))));
        self.now.fail_over(setting, held, other, &mut effect.labels);
    }

    /// `CoordinatorLoaderImpl` reads to the log end, and the new leader may have fetched more than the high watermark shows.
    pub(crate) fn fail_over_with_log(&mut self, setting: &Setting, other: bool, effect: &mut Effect) {
        if let Some(held) = &mut self.held {
            held.replicated = self.now.persisted();
        }
        self.fail_over(setting, other, effect);
    }

    /// The waiting requests get `NOT_COORDINATOR`, as after a storage error. Clients treat the other errors of a write alike.
    pub(crate) fn fail_write(&mut self, setting: &Setting, effect: &mut Effect) {
        let Some(held) = &mut self.held else { return };
        effect.sends.extend(held.answers.iter().map(|(dst, answer)| (*dst, failed(*answer))));
        self.now.revert(&rules_of(setting, &self.now), held);
    }

    pub(crate) fn has_waiting_responses(&self) -> bool {
        self.held.as_ref().is_some_and(|held| !held.answers.is_empty())
    }
}

/// Handles an `OffsetFetch`: checks the member, then returns the id of the stored commit, or 0 for none.
pub fn read(
    setting: &Setting,
    coordinator: &mut Coordinator,
    fetch: &Fetch,
    labels: &mut Labels,
) -> Result<u8, fencepost_terms::KafkaError> {
    coordinator.check_fetch(setting, fetch.slot, fetch.epoch, labels)?;
    coordinator.read(setting, fetch.partition, fetch.stable, labels)
}

/// Returns the instance id of the member in `slot`, numbered from 1, or 0 for a dynamic member.
#[must_use]
pub fn instance_of(setting: &Setting, slot: u8) -> u8 {
    let consumer = setting.bounds.consumer(slot);
    if setting.bounds.is_static(consumer) { consumer + 1 } else { 0 }
}

/// Converts a heartbeat message to the coordinator's request type, and adds the sender's instance id.
pub(crate) fn heartbeat_request(setting: &Setting, heartbeat: &Heartbeat) -> HeartbeatRequest {
    let &Heartbeat { slot, epoch, owned, topics, full, .. } = heartbeat;
    HeartbeatRequest { slot, epoch, owned, topics, full, instance: instance_of(setting, slot) }
}

/// Converts a commit message to the coordinator's request type, with the latest request version.
pub(crate) fn commit_request(commit: &Commit, transactional: bool) -> CommitRequest {
    let &Commit { slot, epoch, partitions, .. } = commit;
    CommitRequest { slot, epoch, partitions, transactional, version: None, instance: false }
}

/// No handler sets or cancels a timer, because [`next`] computes the enabled ones from the state.
impl StaterightActor for Actor {
    type Msg = Msg;
    type State = ActorState;
    type Timer = Timer;
    type Random = ();
    type Storage = ();

    fn on_start(&self, _: Id, _: &Option<()>, _: &mut Out<Self>) -> ActorState {
        match self.role {
            Role::Coordinator => {
                let now = self.start.coordinator;
                let held = (self.setting.bounds.fail_overs > 0).then(|| Box::new(Held::new(&now)));
                ActorState::Broker(Broker { now, held })
            }
            Role::Consumer(consumer) => ActorState::Consumer(self.start.consumers[usize::from(consumer)]),
            Role::Assignor => ActorState::Assignor(self.start.assignor),
            Role::Producer => ActorState::Producer(Producer::default()),
        }
    }

    fn on_msg(&self, _: Id, state: &mut Cow<'_, ActorState>, src: Id, msg: Msg, out: &mut Out<Self>) {
        match state.to_mut() {
            ActorState::Broker(broker) => {
                for (dst, answer) in broker.receive(&self.setting, index_of(src), msg).sends {
                    out.send(to(dst), answer);
                }
            }
            ActorState::Consumer(client) => {
                let consumer = self.setting.bounds.consumer(client.slot);
                client.step(&self.setting, consumer, Input::Message(index_of(src), msg));
            }
            ActorState::Assignor(_) => {}
            ActorState::Producer(producer) => {
                if let Some(msg) = producer.receive(msg) {
                    let consumer = matches!(msg, Msg::Handed { .. });
                    out.send(to(if consumer { 1 } else { COORDINATOR }), msg);
                }
            }
        }
    }

    fn on_timeout(&self, _: Id, state: &mut Cow<'_, ActorState>, timer: &Timer, out: &mut Out<Self>) {
        let timer = *timer;
        match (state.to_mut(), self.role) {
            (ActorState::Broker(broker), _) => {
                for (dst, answer) in broker.step(&self.setting, Input::Timer(timer)).sends {
                    out.send(to(dst), answer);
                }
            }
            (ActorState::Consumer(state), Role::Consumer(consumer)) => {
                if let Some(msg) = state.step(&self.setting, consumer, Input::Timer(timer)) {
                    let producer = matches!(msg, Msg::Hand(_));
                    out.send(to(if producer { self.setting.producer() } else { COORDINATOR }), msg);
                }
            }
            (ActorState::Assignor(assignor), _) => out.send(to(COORDINATOR), next::assignor_starts(assignor, timer)),
            (ActorState::Producer(producer), _) => out.send(to(COORDINATOR), next::producer_starts(producer, timer)),
            (ActorState::Consumer(_), role) => unreachable!("{role:?} has no consumer's state"),
        }
    }
}
