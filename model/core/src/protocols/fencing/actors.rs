//! The Stateright actors, which pass each message and timer to its handler, and the combined state of all actors.
//!
//! The coordinator is actor 0. The consumers follow, then the assignor, then the producer if there is one.

use std::borrow::Cow;

use fencepost_fixtures::variants::added;
use serde::{Deserialize, Serialize};
use stateright::actor::{Actor as StaterightActor, Id, Out};

use super::assignor::Assignor;
use super::bounds::Setting;
use super::commit::CommitRequest;
use super::consumer::Consumer;
use super::coordinator::{Coordinator, HeartbeatRequest};
use super::fail_over::{Held, added_rules_of, failed, rules_of};
use super::labels::Trail;
use super::message::{Commit, Fetch, Heartbeat, Msg, Timer};
use super::monitor;
use super::mutant::Mutant;
use super::partitions::{Partitions, Topics};
use super::producer::Producer;
use crate::engine::world::{index_of, to};

/// The maximum number of consumers in a configuration.
pub const MAX_CONSUMERS: usize = 3;
/// The actor index of the coordinator.
pub const COORDINATOR: u8 = 0;

/// The broker that hosts the coordinator: its latest state and its replicated state.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[expect(clippy::exhaustive_structs, reason = "released")]
pub struct Broker {
    /// The latest state, including writes above the high watermark.
    pub now: Coordinator,
    /// The replicated state and the waiting responses. `None` without fail-overs, because writes then commit at once.
    pub held: Option<Box<Held>>,
}

/// The state of any one actor, as Stateright stores it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[expect(clippy::exhaustive_enums, reason = "released")]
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
#[expect(clippy::exhaustive_structs, reason = "released")]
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
#[expect(clippy::exhaustive_enums, reason = "released")]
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
#[expect(clippy::exhaustive_structs, reason = "released")]
pub struct Actor {
    /// The role that this actor plays.
    pub role: Role,
    /// The rules, mutant and bounds of the run.
    pub setting: Setting,
    /// The initial states of all roles.
    pub start: Start,
}

/// The initial states. They match the state after the `setup` section of an exported trace.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(clippy::exhaustive_structs, reason = "released")]
pub struct Start {
    /// The coordinator after the initial members have joined.
    pub coordinator: Coordinator,
    /// The consumers by index, with their initial epochs and partitions.
    pub consumers: [Consumer; MAX_CONSUMERS],
    /// The assignor, whose first target gives every partition to the first consumer.
    pub assignor: Assignor,
}

impl Setting {
    /// Returns the actor index of the assignor.
    #[must_use]
    pub fn assignor(&self) -> u8 {
        1 + self.bounds.members
    }

    /// Returns the actor index of the producer.
    #[must_use]
    pub fn producer(&self) -> u8 {
        2 + self.bounds.members
    }
}

/// The result of handling one message or timer at the coordinator.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[expect(clippy::exhaustive_structs, reason = "released")]
pub struct Effect {
    /// The responses to send now, each with the index of its recipient.
    pub sends: smallvec::SmallVec<[(u8, Msg); 4]>,
    /// The coverage labels of the branches taken.
    pub trail: Trail,
    /// True if the request was rejected.
    pub refused: bool,
}

/// What makes an actor take a step.
#[derive(Clone, Copy, Debug)]
pub(super) enum Input {
    /// A message, with the index of its sender.
    Message(u8, Msg),
    Timer(Timer),
}

impl Broker {
    /// Handles a message from actor `src`. A successful response may have to wait for the high watermark.
    pub fn receive(&mut self, setting: &Setting, src: u8, msg: Msg) -> Effect {
        self.receive_with(setting, added::FencingRules::implied_by(&setting.rules), src, msg)
    }

    /// Handles one of the coordinator's timers.
    pub fn time_out(&mut self, setting: &Setting, timer: Timer) -> Effect {
        self.step(setting, added::FencingRules::implied_by(&setting.rules), Input::Timer(timer))
    }

    /// The coordinator's entry point: runs the handler, and then the observer. Whatever the bounds, it stores and
    /// answers a commit, so that the properties can judge both.
    pub(super) fn step(&mut self, setting: &Setting, added: added::FencingRules, input: Input) -> Effect {
        let before = self.now;
        #[cfg(test)]
        let original = self.clone();
        #[cfg_attr(not(test), expect(unused_mut, reason = "only a test corrupts the output"))]
        let mut effect = match input {
            Input::Message(src, msg) => self.on_message(setting, added, src, msg),
            Input::Timer(timer) => self.on_timer(setting, added, timer),
        };
        #[cfg(test)]
        crate::protocols::shared::corruption::apply(&original, &input, &mut effect, self);
        monitor::observe_broker(setting, &before, input, &effect, self);
        effect
    }

    /// Like [`Self::step`], but omits the offsets and commit responses that the bounds leave out of the state.
    pub(super) fn receive_with(&mut self, setting: &Setting, added: added::FencingRules, src: u8, msg: Msg) -> Effect {
        let committed = self.now.committed;
        let mut effect = self.step(setting, added, Input::Message(src, msg));
        if let Msg::Commit(_) = msg {
            monitor::omit_untracked(&setting.bounds, committed, &mut effect, self);
        }
        effect
    }

    #[deny(clippy::wildcard_enum_match_arm)]
    fn on_message(&mut self, setting: &Setting, added: added::FencingRules, src: u8, msg: Msg) -> Effect {
        let mut effect = Effect::default();
        let trail = &mut effect.trail;
        let (rules, added) = (rules_of(setting, &self.now), added_rules_of(setting, &self.now, added));
        let lagged = self.held.as_ref().is_some_and(|held| held.lags(&self.now));
        let now = &mut self.now;
        let (answer, refused) = match msg {
            Msg::Heartbeat(heartbeat) => {
                let request = heartbeat_request(setting, &heartbeat);
                let seq = heartbeat.seq;
                match now.heartbeat_with(setting, &rules, added, &request, trail) {
                    Ok(answer) => {
                        (Some(Msg::HeartbeatAnswer { seq, epoch: answer.epoch, assigned: answer.assigned }), false)
                    }
                    Err(error) => (Some(Msg::HeartbeatRefusal { seq, error }), true),
                }
            }
            Msg::Leave { slot, epoch } => {
                let instance = instance_of(setting, slot);
                let refused = now.leave_with(setting, (&rules, added), slot, epoch, instance, trail).is_err();
                // Clients do not wait for the response to a leave request, so the model sends none.
                (None, refused)
            }
            Msg::Commit(commit) => {
                let request = commit_request(&commit, false);
                let result = now.commit_with(setting, (rules, added), &request, commit.id, trail);
                (Some(Msg::CommitAnswer { id: commit.id, error: result.err() }), result.is_err())
            }
            Msg::TxnCommit(commit) => {
                let request = commit_request(&commit, true);
                let result = now.commit_with(setting, (rules, added), &request, commit.id, trail);
                (Some(Msg::TxnAnswer { id: commit.id, error: result.err() }), result.is_err())
            }
            Msg::EndTransaction { commit } => {
                now.end_transaction(setting, commit, trail);
                (Some(Msg::TransactionEnded { commit }), false)
            }
            Msg::Fetch(fetch) => {
                let result = read(setting, now, &fetch, trail);
                let refused = result.is_err();
                let (id, error) = match result {
                    Ok(id) => (id, None),
                    Err(error) => (0, Some(error)),
                };
                (Some(Msg::FetchAnswer { partition: fetch.partition, id, error }), refused)
            }
            Msg::Target(target) => {
                for slot in 0..setting.bounds.slots() {
                    let nibble = target >> (4 * setting.bounds.consumer(slot)) & 0xf;
                    now.script[usize::from(slot)] = Partitions(nibble.to_le_bytes()[0]);
                }
                now.script_version += 1;
                (None, false)
            }
            Msg::HeartbeatAnswer { .. }
            | Msg::HeartbeatRefusal { .. }
            | Msg::CommitAnswer { .. }
            | Msg::FetchAnswer { .. }
            | Msg::Hand(_)
            | Msg::TxnAnswer { .. }
            | Msg::TransactionEnded { .. }
            | Msg::Handed { .. } => (None, false),
        };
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
            let early = setting.mutant == Mutant::AnswersEarly && matches!(msg, Msg::Commit(_) | Msg::TxnCommit(_));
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

    #[deny(clippy::wildcard_enum_match_arm)]
    fn on_timer(&mut self, setting: &Setting, added: added::FencingRules, timer: Timer) -> Effect {
        let mut effect = Effect::default();
        let trail = &mut effect.trail;
        let added = added_rules_of(setting, &self.now, added);
        match timer {
            Timer::Session(slot) => {
                self.now.expire_session_with(setting, added, slot, trail);
                self.now.sessions += 1;
            }
            Timer::Rebalance(slot) => {
                self.now.expire_rebalance_with(setting, added, slot, trail);
                self.now.rebalances += 1;
            }
            Timer::Interval => {
                self.now.expire_interval(trail);
                if let Some(held) = &mut self.held {
                    held.expire_interval();
                }
            }
            Timer::Replicate => {
                let Some(held) = &mut self.held else { return effect };
                self.now.replicate(held, trail);
                effect.sends.extend(held.answers.drain(..));
            }
            Timer::FailOver { other } => {
                let Some(held) = &mut self.held else { return effect };
                effect.sends.extend(held.answers.iter().map(|(dst, answer)| (*dst, failed(*answer))));
                self.now.fail_over(setting, held, other, trail);
            }
            Timer::Heartbeat
            | Timer::Reconcile
            | Timer::Commit(_)
            | Timer::Move(_)
            | Timer::GiveUp
            | Timer::Leave(_)
            | Timer::Return
            | Timer::Crash
            | Timer::Restart
            | Timer::Subscribe(_)
            | Timer::Fetch(_)
            | Timer::Transaction(_)
            | Timer::End { .. }
            | Timer::GiveUpCommit
            | Timer::Retry => {}
        }
        effect
    }

    /// Calls `each` for every coordinator timer that can fire now, in the order of [`Timer`]. Session and rebalance
    /// timeouts cannot expire during the assignment interval, because it is much shorter.
    pub fn timers(&self, setting: &Setting, each: &mut dyn FnMut(Timer)) {
        let bounds = &setting.bounds;
        let now = &self.now;
        if !now.interval_runs {
            if now.sessions < bounds.sessions {
                now.slots().filter(|slot| now.member(*slot).timed).for_each(|slot| each(Timer::Session(slot)));
            }
            if now.rebalances < bounds.rebalances {
                let armed = |slot: &u8| now.member(*slot).armed != 0 && now.member(*slot).heard;
                now.slots().filter(armed).for_each(|slot| each(Timer::Rebalance(slot)));
            }
        }
        if now.interval_runs {
            each(Timer::Interval);
        }
        if let Some(held) = &self.held {
            if held.lags(now) {
                each(Timer::Replicate);
            }
            if now.fail_overs < bounds.fail_overs {
                each(Timer::FailOver { other: now.other });
                if bounds.other.is_some() {
                    each(Timer::FailOver { other: !now.other });
                }
            }
        }
    }
}

/// Handles an `OffsetFetch`: checks the member, then returns the id of the stored commit, or 0 for none.
pub fn read(
    setting: &Setting,
    coordinator: &mut Coordinator,
    fetch: &Fetch,
    trail: &mut Trail,
) -> Result<u8, fencepost_fixtures::KafkaError> {
    coordinator.check_fetch(setting, fetch.slot, fetch.epoch, trail)?;
    coordinator.read(setting, fetch.partition, fetch.stable, trail)
}

/// Returns the instance id of the member in `slot`, numbered from 1, or 0 for a dynamic member.
#[must_use]
pub fn instance_of(setting: &Setting, slot: u8) -> u8 {
    let consumer = setting.bounds.consumer(slot);
    if setting.bounds.is_static(consumer) { consumer + 1 } else { 0 }
}

/// Converts a heartbeat message to the coordinator's request type, and adds the sender's instance id.
#[must_use]
pub fn heartbeat_request(setting: &Setting, heartbeat: &Heartbeat) -> HeartbeatRequest {
    let &Heartbeat { slot, epoch, owned, topics, full, .. } = heartbeat;
    HeartbeatRequest { slot, epoch, owned, topics, full, instance: instance_of(setting, slot) }
}

/// Converts a commit message to the coordinator's request type, with the latest request version.
#[must_use]
pub fn commit_request(commit: &Commit, transactional: bool) -> CommitRequest {
    let &Commit { slot, epoch, partitions, .. } = commit;
    CommitRequest { slot, epoch, partitions, transactional, version: None, instance: false }
}

/// No handler sets or cancels a timer, because the enabled timers are a pure function of the state: see
/// [`ActorState::timers`]. For Stateright's own `ActorModel`, `tests/protocols/parity.rs` wraps this actor in one that
/// sets them.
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
        self.deliver(added::FencingRules::implied_by(&self.setting.rules), state, src, msg, out);
    }

    fn on_timeout(&self, _: Id, state: &mut Cow<'_, ActorState>, timer: &Timer, out: &mut Out<Self>) {
        self.fire(added::FencingRules::implied_by(&self.setting.rules), state, *timer, out);
    }
}

impl Actor {
    pub(super) fn fire(
        &self,
        added: added::FencingRules,
        state: &mut Cow<'_, ActorState>,
        timer: Timer,
        out: &mut Out<Self>,
    ) {
        match (state.to_mut(), self.role) {
            (ActorState::Broker(broker), _) => {
                for (dst, answer) in broker.step(&self.setting, added, Input::Timer(timer)).sends {
                    out.send(to(dst), answer);
                }
            }
            (ActorState::Consumer(state), Role::Consumer(consumer)) => {
                if let Some(msg) = state.step(&self.setting, added, consumer, Input::Timer(timer)) {
                    let producer = matches!(msg, Msg::Hand(_));
                    out.send(to(if producer { self.setting.producer() } else { COORDINATOR }), msg);
                }
            }
            (ActorState::Assignor(assignor), _) => {
                if let Some(msg) = assignor.act(timer) {
                    out.send(to(COORDINATOR), msg);
                }
            }
            (ActorState::Producer(producer), _) => {
                if let Some(msg) = producer.act(timer) {
                    out.send(to(COORDINATOR), msg);
                }
            }
            _ => {}
        }
    }

    pub(super) fn deliver(
        &self,
        added: added::FencingRules,
        state: &mut Cow<'_, ActorState>,
        src: Id,
        msg: Msg,
        out: &mut Out<Self>,
    ) {
        match state.to_mut() {
            ActorState::Broker(broker) => {
                for (dst, answer) in broker.receive_with(&self.setting, added, index_of(src), msg).sends {
                    out.send(to(dst), answer);
                }
            }
            ActorState::Consumer(client) => {
                let consumer = self.setting.bounds.consumer(client.slot);
                client.step(&self.setting, added, consumer, Input::Message(index_of(src), msg));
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
}

impl ActorState {
    /// Calls `each` for every timer that is enabled in this state, in ascending order.
    pub fn timers(&self, setting: &Setting, role: Role, each: &mut dyn FnMut(Timer)) {
        match (self, role) {
            (Self::Broker(broker), _) => broker.timers(setting, each),
            (Self::Consumer(consumer), Role::Consumer(index)) => consumer.timers(setting, index, each),
            (Self::Assignor(assignor), _) => assignor.timers(setting, each),
            (Self::Producer(producer), _) => producer.timers(each),
            _ => {}
        }
    }
}
