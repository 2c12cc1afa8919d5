//! Converts a path of the model to trace steps, by taking each action and recording its outputs.
//!
//! A message gets its name when it is sent. The first letter gives the API: `f` for `Fetch`, `e` for
//! `OffsetsForLeaderEpoch`, `l` for `ListOffsets` and `a` for `AlterPartition`. The response to a delayed fetch reuses
//! the request's name. The delivery of a message to a stopped broker is omitted, and a registration is an operation
//! instead of a message.

mod content;
mod operation;

use std::collections::BTreeMap;

use fencepost_engine::harness::goal_list::parsed;
use fencepost_engine::world::{Action, ActionOf, Envelope, World, WorldState};
use fencepost_fixtures::KafkaError;
use fencepost_fixtures::names::{BrokerName, MessageName, RecordName};
use fencepost_fixtures::replication::observed::TruncatedBelow;
use fencepost_fixtures::replication::{
    Acks, Answer, CONTROLLER, Completion, Configure, Content, ListOffsets, LogRecord, Message, NoFields, OffsetSpec,
    Operation, PartitionChange, Produce, Record, Registers, Replicate, Replication as Vocabulary, Setup, State,
};
use fencepost_fixtures::trace::Step;
use fencepost_replication::broker::{Broker, Effect};
use fencepost_replication::controller::{Image, members};
use fencepost_replication::log::Offset;
use fencepost_replication::message::{Fetched, Msg, Sent, Timer};
use fencepost_replication::replica_state::Parked;
use fencepost_replication::step::Input;
use fencepost_replication::{Done, Replication};
use stateright::Model;

use self::content::{controller, name, set};
use crate::traces::rendering::{MessageNames, bare_step};

const NOTHING: NoFields = NoFields {};

/// An action in a form that can be repeated under another variant. It names messages and metadata records instead of
/// holding their contents.
#[derive(Clone, Debug, PartialEq)]
pub enum Choice {
    /// The broker (first field) applies metadata up to the record with this index (second field).
    Apply(u8, u8),
    /// The named delayed fetch expires at this broker.
    Expire(u8, MessageName),
    /// Any other local event happens at this actor.
    Timer(u8, Timer),
    /// The named message is delivered to this actor.
    Deliver(MessageName, u8),
}

/// The step in which a leader reports its high watermark as the latest offset, if that is below the start of its epoch.
pub(super) fn early_latest_offset(state: &WorldState<Replication>) -> Option<Step<Vocabulary>> {
    let id = state.actors.controller.now.leader;
    let leader = state.actors.brokers().get(usize::from(id)).filter(|one| one.high < one.epoch_start)?;
    let request = ListOffsets { timestamp: OffsetSpec::Latest, current_leader_epoch: None, replica: None };
    let answer =
        Answer { offset: Some(leader.high.into()), epoch: Some(leader.leader_epoch.into()), ..Answer::default() };
    Some(Step { answer: Some(answer), ..bare_step(Some(name(id)), Operation::ListOffsets(request)) })
}

/// Builds a trace from a path, one action at a time.
pub struct Rendering<'a> {
    world: &'a World<Replication>,
    state: WorldState<Replication>,
    messages: MessageNames<Msg>,
    parked: BTreeMap<(u8, u8, Sent), MessageName>,
    waiting: BTreeMap<(u8, Offset), (Offset, MessageName)>,
    records: BTreeMap<u8, RecordName>,
    images: Vec<Image>,
    /// The choices made so far, one for each action.
    pub choices: Vec<Choice>,
    /// The trace steps written so far.
    pub steps: Vec<Step<Vocabulary>>,
}

impl<'a> Rendering<'a> {
    /// Starts a trace in the model's initial state.
    pub fn new(world: &'a World<Replication>) -> Result<Self, String> {
        let state = world.init_states().into_iter().next().ok_or("the model has no initial state")?;
        let images = vec![state.actors.controller.now];
        let mut rendering = Self {
            world,
            state,
            messages: MessageNames::new(),
            parked: BTreeMap::new(),
            waiting: BTreeMap::new(),
            records: BTreeMap::new(),
            images,
            choices: Vec::new(),
            steps: Vec::new(),
        };
        let leader = rendering.world.protocol.setting.bounds.start.leader;
        let log = rendering.broker(leader).log;
        rendering.log(&log);
        Ok(rendering)
    }

    fn broker(&self, id: u8) -> &Broker {
        &self.state.actors.all[usize::from(id)]
    }

    fn brokers(&self) -> u8 {
        self.world.protocol.setting.bounds.brokers
    }

    /// Returns the model's state after the actions taken so far.
    #[must_use]
    pub fn state(&self) -> &WorldState<Replication> {
        &self.state
    }

    /// Returns the trace's cluster configuration. `own` gives a broker's variant if it differs from the trace's
    /// variant.
    pub fn configure(&self, own: impl Fn(u8) -> Option<String>) -> Result<Configure, String> {
        let bounds = &self.world.protocol.setting.bounds;
        let rules = (0..bounds.brokers).filter_map(|id| Some((name(id), own(id)?))).collect();
        Ok(Configure {
            spare_brokers: Vec::new(),
            log_directories: None,
            tiered_storage: None,
            convergence_rounds: None,
            brokers: (0..bounds.brokers).map(name).collect(),
            min_isr: u16::from(bounds.min_isr),
            elr: fencepost_replication::controller::keeps_elr(&self.world.protocol.setting),
            unclean_election: false,
            rules,
            old_message_format: set(bounds.old_formats),
        })
    }

    /// Returns the trace's `setup` section: the steps that bring an empty cluster to the model's initial state.
    pub fn setup(&mut self) -> Result<Vec<Setup>, String> {
        let start = self.world.protocol.setting.bounds.start;
        // Brokers outside the initial ISR start without the partition's metadata.
        let all: Vec<BrokerName> = members(start.isr).map(name).collect();
        let change = PartitionChange {
            replicas: None,
            leader: Some(name(start.leader)),
            leader_epoch: 0,
            isr: set(start.isr),
            partition_epoch: None,
            elr: std::collections::BTreeSet::new(),
            recovering: false,
        };
        let metadata = Operation::Metadata(vec![Record::Partition(change)]);
        let mut setup = vec![Setup::Do { at: all.clone(), operation: metadata }];
        let leader = name(start.leader);
        let log = self.broker(start.leader).log;
        let acks = if self.world.protocol.setting.bounds.starts_committed() { Acks::All } else { Acks::Leader };
        for (number, LogRecord(_, _, record)) in self.log(&log).into_iter().enumerate() {
            let id = parsed(&format!("s{number}"));
            let produce = Operation::Produce(Produce { id, records: vec![record], acks });
            setup.push(Setup::Do { at: vec![leader.clone()], operation: produce });
        }
        let to: Vec<BrokerName> = all.iter().filter(|broker| **broker != leader).cloned().collect();
        if !to.is_empty() {
            setup.push(Setup::Replicate(Replicate { from: leader, to }));
        }
        if start.checkpointed {
            setup.push(Setup::Do { at: all, operation: Operation::Checkpoint(NOTHING) });
        }
        Ok(setup)
    }

    /// Returns the observable state of the controller and all brokers.
    pub(crate) fn observe(&mut self) -> State {
        let mut state = State { controller: Some(controller(&self.state.actors.controller.now)), ..State::default() };
        for id in 0..self.brokers() {
            state.brokers.insert(name(id), self.replica(id));
        }
        state
    }

    /// Converts a choice to an action in the current state. Returns `None` if that action is not enabled.
    #[must_use]
    pub fn action(&self, choice: &Choice) -> Option<ActionOf<Replication>> {
        let action = match choice {
            Choice::Deliver(name, to) => Action::Deliver(self.messages.find(name, *to)?),
            Choice::Apply(id, index) => {
                let image = self.state.actors.controller.log.iter().find(|image| image.index == *index)?;
                Action::Timeout(*id, Timer::Apply(*image))
            }
            Choice::Expire(id, wanted) => {
                let parked = &self.broker(*id).parked;
                let named = |parked: &Parked| self.parked.get(&(*id, parked.from, parked.sent)) == Some(wanted);
                let place = parked.iter().position(named)?;
                Action::Timeout(*id, Timer::Expire { place: u8::try_from(place).ok()? })
            }
            Choice::Timer(id, timer) => Action::Timeout(*id, *timer),
        };
        let mut enabled = Vec::new();
        self.world.actions(&self.state, &mut enabled);
        enabled.contains(&action).then_some(action)
    }

    /// Converts an action in the current state to a choice.
    pub fn choice(&self, action: &ActionOf<Replication>) -> Result<Choice, String> {
        Ok(match action {
            Action::Deliver(envelope) | Action::Drop(envelope) => {
                Choice::Deliver(self.messages.name_of(envelope)?, envelope.dst)
            }
            Action::Timeout(id, Timer::Apply(image)) => Choice::Apply(*id, image.index),
            Action::Timeout(id, Timer::Expire { place }) => {
                let parked = self.broker(*id).parked[usize::from(*place)];
                let found = self.parked.get(&(*id, parked.from, parked.sent));
                Choice::Expire(*id, found.cloned().ok_or("a parked fetch has no name")?)
            }
            Action::Timeout(id, timer) => Choice::Timer(*id, *timer),
        })
    }

    /// Takes an action and appends the resulting steps to the trace.
    pub fn take(&mut self, action: &ActionOf<Replication>) -> Result<(), String> {
        self.choices.push(self.choice(action)?);
        let before = self.state.clone();
        let done = self.world.protocol.done(&before, action);
        let operation = self.operation(&before, action)?;
        self.state = self.world.next_state(&before, *action).ok_or("the step can't be taken")?;
        if let Action::Deliver(envelope) | Action::Drop(envelope) = action {
            self.messages.remove(envelope);
        }
        let now = self.state.actors.controller.now;
        match (action, done) {
            (Action::Deliver(envelope), Some(Done::Controller(ruling))) => {
                let sends = self.sends(envelope.dst, &ruling.sends, None, &mut BTreeMap::new());
                if let Msg::Register { broker_epoch, claims_clean_start, .. } = envelope.msg {
                    let controller = &before.actors.controller.now;
                    let is_clean = claims_clean_start && controller.believes_clean_start(envelope.src, broker_epoch);
                    self.registers(&before, envelope.src, broker_epoch, is_clean);
                } else {
                    self.controlled(&before.actors.controller.now, &now, operation, sends);
                }
            }
            (Action::Timeout(..), Some(Done::Controller(_))) => {
                self.controlled(&before.actors.controller.now, &now, operation, BTreeMap::new());
            }
            (Action::Deliver(envelope), Some(Done::Broker(_))) if !before.actors.all[usize::from(envelope.dst)].up => {
                // The broker is down, so the message is lost and the trace has no step for it.
            }
            (Action::Deliver(envelope), Some(Done::Broker(effect))) => {
                self.delivered(&before, envelope, operation, effect);
            }
            (Action::Timeout(id, _), Some(Done::Broker(effect))) => {
                self.at_broker(&before, *id, None, operation, &effect);
            }
            (_, None) | (Action::Drop(_), _) => {}
        }
        Ok(())
    }

    fn controlled(
        &mut self,
        before: &Image,
        after: &Image,
        operation: Operation,
        sends: BTreeMap<MessageName, Message>,
    ) {
        if after.index != before.index {
            self.images.push(*after);
        }
        let answer = Answer { appended: Some(self.between(before, after)), ..Answer::default() };
        let state = State { controller: Some(controller(after)), ..State::default() };
        let step = bare_step(Some(parsed(CONTROLLER)), operation);
        self.steps.push(Step { answer: Some(answer), sends, state: Some(state), ..step });
    }

    /// Appends the steps for a registration. If the broker was still active or the leader, a step that fences it comes first.
    fn registers(&mut self, before: &WorldState<Replication>, broker: u8, broker_epoch: u8, is_clean: bool) {
        let mut now = before.actors.controller.now;
        let last = self.state.actors.controller.now;
        if last == now {
            // The broker has restarted again and already registered with a higher epoch, so the trace needs no step.
            return;
        }
        if now.needs_fencing(broker) && last.index > now.index + 1 {
            let mut between = before.actors.controller.clone();
            let model = &self.world.protocol;
            between.step(&model.setting, Input::Timer(Timer::Fence(broker)));
            self.controlled(&now, &between.now, Operation::Fence(name(broker)), BTreeMap::new());
            now = between.now;
        }
        let registers = Registers { broker: name(broker), broker_epoch: i64::from(broker_epoch), unclean: !is_clean };
        self.controlled(&now, &last, Operation::Register(registers), BTreeMap::new());
    }

    /// Appends the trace steps for a delivered message. If the model has no free slot to delay a fetch, it responds at
    /// once, so the trace delays that fetch and then expires it.
    fn delivered(
        &mut self,
        before: &WorldState<Replication>,
        envelope: &Envelope<Msg>,
        operation: Operation,
        mut effect: Effect,
    ) {
        let expired = effect.sends.iter().position(|(to, reply)| match (envelope.msg, reply) {
            (Msg::Fetch { sent, .. }, Msg::FetchReply { sent: answered, answer: Fetched::Records { records, .. } }) => {
                (*to, sent) == (envelope.src, *answered) && records.has_no_records()
            }
            _ => false,
        });
        let reply = expired.map(|place| effect.sends.remove(place));
        self.at_broker(before, envelope.dst, Some(envelope), operation.clone(), &effect);
        if let (Some(reply), Msg::Fetch { sent, .. }, Operation::Deliver(name)) = (reply, envelope.msg, operation) {
            self.parked.insert((envelope.dst, envelope.src, sent), name.clone());
            let expiry = Effect { sends: [reply].into_iter().collect(), ..Effect::default() };
            self.at_broker(before, envelope.dst, None, Operation::Expire(name), &expiry);
        }
    }

    fn at_broker(
        &mut self,
        before: &WorldState<Replication>,
        id: u8,
        delivered: Option<&Envelope<Msg>>,
        operation: Operation,
        effect: &Effect,
    ) {
        let log = self.broker(id).log;
        self.log(&log);
        let request = match &operation {
            Operation::Deliver(name) => Some(name.clone()),
            _ => None,
        };
        let mut completes = BTreeMap::new();
        let sends = self.sends(id, &effect.sends, delivered, &mut completes);
        if let Some(Envelope { src, msg: Msg::Fetch { sent, .. }, .. }) = delivered
            && self.broker(id).parked.contains(&Parked { from: *src, sent: *sent })
            && let Some(name) = request
        {
            self.parked.insert((id, *src, *sent), name);
        }
        let mut answer = Answer::default();
        if let Operation::Produce(produce) = &operation {
            // A produce request waits for its last record to be committed, but the response has its first offset.
            let first = before.actors.all[usize::from(id)].log.end;
            if produce.acks == Acks::All {
                self.waiting.insert((id, log.end - 1), (first, produce.id.clone()));
            } else {
                answer.offset = Some(i64::from(first));
            }
        }
        for (bits, ended) in [
            (effect.acked, None),
            (effect.too_few, Some(KafkaError::NotEnoughReplicasAfterAppend)),
            (effect.disowned, Some(KafkaError::NotLeaderOrFollower)),
        ] {
            for offset in (0..8).filter(|offset| bits >> offset & 1 == 1) {
                let Some((first, name)) = self.waiting.remove(&(id, offset)) else { continue };
                let own = matches!(&operation, Operation::Produce(produce) if produce.id == name);
                match ended {
                    None if own => answer.offset = Some(i64::from(first)),
                    None => {
                        completes.insert(name, Completion::Acknowledged { offset: i64::from(first) });
                    }
                    Some(error) => {
                        completes.insert(name, Completion::Refused { error });
                    }
                }
            }
        }
        if !self.broker(id).up {
            self.waiting.retain(|(at, _), _| *at != id);
            self.parked.retain(|(at, _, _), _| *at != id);
        }
        let below: Vec<TruncatedBelow> = effect
            .below_high
            .iter()
            .map(|(to, high)| TruncatedBelow { to: i64::from(*to), high_watermark: i64::from(*high) })
            .collect();
        if !below.is_empty() {
            answer.truncated_below_high_watermark = Some(below);
        }
        let state =
            State { tiers: [].into(), brokers: BTreeMap::from([(name(id), self.replica(id))]), controller: None };
        let answer = (answer != Answer::default()).then_some(answer);
        self.steps.push(Step { answer, sends, completes, state: Some(state), ..bare_step(Some(name(id)), operation) });
    }

    /// Names and converts the messages that a step sends. Responses to delayed fetches go into `completes` instead.
    fn sends(
        &mut self,
        from: u8,
        sent: &[(u8, Msg)],
        delivered: Option<&Envelope<Msg>>,
        completes: &mut BTreeMap<MessageName, Completion>,
    ) -> BTreeMap<MessageName, Message> {
        let mut sends = BTreeMap::new();
        for (to, msg) in sent {
            let envelope = Envelope { src: from, dst: *to, msg: *msg };
            let of_parked = match msg {
                Msg::FetchReply { sent, .. } => self.parked.remove(&(from, *to, *sent)),
                _ => None,
            };
            let now = matches!((delivered, msg), (Some(Envelope { src, msg: Msg::Fetch { sent, .. }, .. }), Msg::FetchReply { sent: answered, .. }) if src == to && sent == answered);
            if let (Some(name_of_request), false) = (of_parked, now) {
                let Some(Content::FetchReply(reply)) = self.content(&envelope) else {
                    panic!("a parked fetch gets a fetch response")
                };
                completes.insert(name_of_request.clone(), Completion::Fetched { to: name(*to), reply });
                self.messages.in_flight.push((envelope, name_of_request));
                continue;
            }
            let kind = match msg {
                Msg::Fetch { .. } | Msg::FetchReply { .. } => 'f',
                Msg::EpochEndRequest { .. } | Msg::EpochEndReply { .. } => 'e',
                Msg::ListOffsets { .. } | Msg::ListOffsetsReply { .. } => 'l',
                Msg::AlterPartition { .. } | Msg::AlterPartitionReply { .. } => 'a',
                Msg::Register { .. } | Msg::Metadata { .. } => 'x',
            };
            let message = self.messages.next(kind);
            if let Some(content) = self.content(&envelope) {
                let to = if *to < self.brokers() { name(*to) } else { parsed(CONTROLLER) };
                sends.insert(message.clone(), Message { to, content });
            }
            self.messages.in_flight.push((envelope, message));
        }
        sends
    }
}
