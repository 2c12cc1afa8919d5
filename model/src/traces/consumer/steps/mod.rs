//! Turns a path of the model into the steps of a trace, by taking each action and recording its results.
//!
//! A message gets its name when it is sent: `f1` for `Fetch`, `v1` for `OffsetsForLeaderEpoch` and `l1` for
//! `ListOffsets`, each for requests and responses alike. A record is named after its epoch and offset, which identify
//! it. An application's call and the `poll` after it become separate steps. A response on a closed connection is never
//! delivered.

mod content;
mod operation;

use std::collections::BTreeMap;

use fencepost_consumer::broker::Broker;
use fencepost_consumer::client::Client;
use fencepost_consumer::log::UNDEFINED;
use fencepost_consumer::message::{CLUSTER, CONSUMER, Msg, NOBODY, Spec, Timer};
use fencepost_consumer::{Consumer, Done, words};
use fencepost_engine::harness::goal_list::parsed;
use fencepost_engine::world::{Action, ActionOf, Envelope, World, WorldState};
use fencepost_fixtures::consumer::{
    Answer, Append, Assign, CONSUMER as PLACE, Configure, Consumer as Vocabulary, Edge, Lead, Message, Metadata,
    NoFields, Operation, Position as Place, Read, ResetPolicy, Setup, State,
};
use fencepost_fixtures::names::MessageName;
use fencepost_fixtures::trace::Step;
use stateright::Model;

use self::content::{name, place, record_name};
use crate::traces::rendering::{MessageNames, bare_step};

const NOTHING: NoFields = NoFields {};

/// An action in a form that can be repeated under another variant: it identifies a message by name, not by content.
#[derive(Clone, Debug, PartialEq)]
pub enum Choice {
    /// The actor with this index fires this timer.
    Timer(u8, Timer),
    /// The message with this name is delivered to the actor with this index.
    Deliver(MessageName, u8),
}

/// A trace under construction.
pub struct Rendering<'a> {
    world: &'a World<Consumer>,
    state: WorldState<Consumer>,
    messages: MessageNames<Msg>,
    requests: BTreeMap<(u8, bool), MessageName>,
    /// The actions taken so far.
    pub choices: Vec<Choice>,
    /// The trace steps produced so far.
    pub steps: Vec<Step<Vocabulary>>,
}

impl<'a> Rendering<'a> {
    /// Starts at the initial state of `world`, with no steps.
    pub fn new(world: &'a World<Consumer>) -> Result<Self, String> {
        let state = world.init_states().into_iter().next().ok_or("the model has no initial state")?;
        Ok(Self {
            world,
            state,
            messages: MessageNames::new(),
            requests: BTreeMap::new(),
            choices: Vec::new(),
            steps: Vec::new(),
        })
    }

    fn brokers(&self) -> u8 {
        self.world.protocol.setting.bounds.brokers
    }

    fn broker(&self, id: u8) -> &Broker {
        self.state.actors.cluster.broker(id)
    }

    fn client(&self) -> &Client {
        &self.state.actors.client
    }

    /// Returns the trace's `configure` section: the brokers and the consumer's settings.
    pub fn configure(&self) -> Result<Configure, String> {
        let bounds = &self.world.protocol.setting.bounds;
        let preferred = (bounds.preferred != NOBODY).then(|| name(bounds.preferred));
        Ok(Configure {
            timeouts: None,
            brokers: (0..bounds.brokers).map(name).collect(),
            reset: match bounds.reset {
                Some(Spec::Latest) => ResetPolicy::Latest,
                Some(_) => ResetPolicy::Earliest,
                None => ResetPolicy::None,
            },
            read_committed: bounds.read_committed,
            old_message_format: bounds.old_format,
            old_brokers: bounds.old_brokers,
            preferred_replica: preferred,
        })
    }

    /// Returns the trace's `setup` section, which brings an empty cluster and the consumer to the initial state.
    pub fn setup(&mut self) -> Result<Vec<Setup>, String> {
        let start = self.world.protocol.setting.bounds.start;
        let at = |place: &str, operation| Setup::Do { at: vec![parsed(place)], operation };
        let leader_epoch = i32::from(start.epoch);
        let mut setup = vec![at("A", Operation::Lead(Lead { leader_epoch, alone: start.alone }))];
        for (offset, record) in self.broker(0).log.iter() {
            let records = vec![record_name(offset, record)];
            setup.push(at("A", Operation::Append(Append { records, producer: None })));
        }
        let high = self.broker(0).high;
        if !start.alone && high > 0 {
            setup.push(at("A", Operation::HighWatermark(i64::from(high))));
        }
        for id in 1..self.brokers() {
            setup.push(at(&words::broker(id), self.follow(id, 0)));
        }
        let metadata = Metadata { leader: Some(name(0)), leader_epoch: Some(leader_epoch), topic_id: 1 };
        if start.read > 0 {
            let committed = Some(Place { offset: 0, epoch: None });
            setup.push(at(PLACE, Operation::Assign(Assign { committed, history: None })));
            setup.push(Setup::Read(Read { from: name(0), up_to: i64::from(start.read) }));
        } else {
            setup.push(at(PLACE, Operation::Metadata(metadata)));
            let committed = start.committed.map(|(offset, epoch)| place(offset, epoch));
            setup.push(at(PLACE, Operation::Assign(Assign { committed, history: None })));
            if self.client().base == UNDEFINED {
                setup.push(at(PLACE, Operation::SeekTo(Edge::End)));
            }
        }
        Ok(setup)
    }

    /// Returns the observable state of every broker and of the consumer.
    pub(crate) fn observe(&self) -> State {
        let mut state = State { consumer: Some(self.consumer()), ..State::default() };
        for id in 0..self.brokers() {
            state.brokers.insert(name(id), self.replica(id));
        }
        state
    }

    /// Returns the action for `choice` in the current state, or `None` if it is not enabled.
    #[must_use]
    pub fn action(&self, choice: &Choice) -> Option<ActionOf<Consumer>> {
        let action = match choice {
            Choice::Deliver(name, to) => Action::Deliver(self.messages.find(name, *to)?),
            Choice::Timer(id, timer) => Action::Timeout(*id, *timer),
        };
        let mut enabled = Vec::new();
        self.world.actions(&self.state, &mut enabled);
        enabled.contains(&action).then_some(action)
    }

    /// Takes an action, and appends the trace steps for it.
    pub fn take(&mut self, action: &ActionOf<Consumer>) -> Result<(), String> {
        let before = self.state.clone();
        let done = self.world.protocol.done(&before, action).ok_or("the step has no actor")?;
        let after = || self.world.next_state(&before, *action).ok_or("the step can't be taken");
        match *action {
            Action::Timeout(id, timer) => {
                self.state = after()?;
                self.choices.push(Choice::Timer(id, timer));
                match done {
                    Done::Cluster(_) => self.at_cluster(&before, timer),
                    Done::Consumer(effect) => self.at_consumer(&before, timer, &effect),
                }
            }
            Action::Deliver(envelope) | Action::Drop(envelope) => {
                let name = self.messages.name_of(&envelope)?;
                self.state = after()?;
                self.messages.remove(&envelope);
                self.choices.push(Choice::Deliver(name.clone(), envelope.dst));
                match done {
                    Done::Cluster(answered) => {
                        let sends = self.sends(CONSUMER, &answered.sends)?;
                        self.broker_step(words::place(&envelope.msg), Operation::Deliver(name)).sends = sends;
                        Ok(())
                    }
                    Done::Consumer(_) if is_on_closed_connection(&before.actors.client, &envelope.msg) => Ok(()),
                    Done::Consumer(effect) => self.polled(Operation::Deliver(name), &effect),
                }
            }
        }
    }

    /// Appends a step that expects the broker's current state. The caller adds any other expectations.
    fn broker_step(&mut self, id: u8, operation: Operation) -> &mut Step<Vocabulary> {
        let state = State { brokers: BTreeMap::from([(name(id), self.replica(id))]), consumer: None };
        self.steps.push(Step { state: Some(state), ..bare_step(Some(name(id)), operation) });
        self.steps.last_mut().expect("a step was just added")
    }

    /// Appends a step that expects the consumer's current state and its requests.
    fn consumer_step(&mut self, operation: Operation, answer: Option<Answer>, sent: &[Msg]) -> Result<(), String> {
        let sends = self.sends(CLUSTER, sent)?;
        let state = Some(State { consumer: Some(self.consumer()), ..State::default() });
        self.steps.push(Step { answer, sends, state, ..bare_step(Some(parsed(PLACE)), operation) });
        Ok(())
    }

    fn sends(&mut self, dst: u8, sent: &[Msg]) -> Result<BTreeMap<MessageName, Message>, String> {
        let mut sends = BTreeMap::new();
        for msg in sent {
            let letter = match msg {
                Msg::Fetch(..) | Msg::FetchReply(..) => 'f',
                Msg::EpochEnd(..) | Msg::EpochEndReply(..) => 'v',
                _ => 'l',
            };
            let called = self.messages.next(letter);
            let src = if dst == CONSUMER { 0 } else { CONSUMER };
            self.messages.in_flight.push((Envelope { src, dst, msg: *msg }, called.clone()));
            if dst != CONSUMER {
                self.requests.insert((words::place(msg), letter == 'f'), called.clone());
            }
            sends.insert(called, self.message(msg)?);
        }
        Ok(sends)
    }
}

fn is_on_closed_connection(client: &Client, msg: &Msg) -> bool {
    let (Msg::FetchReply(way, ..) | Msg::EpochEndReply(way, ..) | Msg::ListOffsetsReply(way, ..)) = msg else {
        return false;
    };
    client.connections.get(usize::from(way.broker)) != Some(&way.connection)
}
