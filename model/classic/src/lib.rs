//! Generation fencing: the rules by which the coordinator of a classic group accepts or rejects offset commits
//! (`docs/protocols/classic-groups.md`).
//!
//! 1. **Join.** When the group changes, the coordinator waits until every member has sent `JoinGroup`
//!    (`PreparingRebalance`). Then it raises the *generation*.
//! 2. **Sync.** One member, the leader, sends the assignment in its `SyncGroup` request (`CompletingRebalance`). Each member
//!    receives its part in the response to its own `SyncGroup` request (`Stable`).
//! 3. **Commit.** The coordinator does not read the assignment. It accepts a commit from any member that has the current
//!    generation. That is safe only if a partition never changes its owner within one generation.
//!
//! An *eager* member releases all its partitions before it joins. A *cooperative* member keeps them and reports them, and the
//! leader assigns a partition only if no other member reports it (KIP-429).
//!
//! Read [`message`], [`coordinator`], [`offsets`] and [`consumer`] first, then [`properties`].

#![allow(missing_docs, clippy::missing_panics_doc, reason = "`pub` only gives fencepost's other crates access")]
#![allow(rustdoc::private_intra_doc_links, reason = "its readers work on it, and document the private items too")]
#![allow(clippy::trivially_copy_pass_by_ref, reason = "a signature should not change with the size of a state")]

pub(crate) mod consumer;
pub mod coordinator;
pub(crate) mod labels;
pub mod message;
pub(crate) mod monitor;
pub(crate) mod offsets;
pub mod properties;
pub mod setting;
pub(crate) mod words;

#[doc(hidden)]
pub mod harness;

use std::borrow::Cow;

use serde::{Deserialize, Serialize};
use stateright::actor::{Actor, Id, Out};

use self::consumer::Consumer;
use self::coordinator::{Coordinator, Input};
use self::message::{Msg, Timer};
use self::setting::Setting;
use fencepost_engine::events::Events;
use fencepost_engine::world::{Action, ActionOf, Envelope, to};

/// The coordinator's index among the actors. Consumer `n` has the index `n + 1`.
const COORDINATOR: u8 = 0;

/// The model of a classic group for one configuration.
#[derive(Clone, Debug)]
pub struct Classic {
    pub setting: Setting,
    pub(crate) nodes: Vec<Node>,
    pub(crate) events: Events<Self>,
}

impl Classic {
    pub(crate) fn new(setting: Setting) -> Self {
        let consumers = setting.bounds.members + u8::from(setting.bounds.standalone_commits > 0);
        Self { setting, nodes: (0..=consumers).map(|index| Node { index, setting }).collect(), events: Events::new() }
    }
}

#[derive(Clone, Debug)]
pub struct Node {
    pub(crate) index: u8,
    pub(crate) setting: Setting,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum State {
    Coordinator(Coordinator),
    Consumer(Consumer),
}

impl Node {
    fn coordinate(&self, coordinator: &mut Coordinator, input: Input, out: &mut Out<Self>) {
        for (member, response) in coordinator.handle(&self.setting, input).responses {
            out.send(to(member.consumer() + 1), Msg::Response(member, response));
        }
    }
}

impl Actor for Node {
    type Msg = Msg;
    type Timer = Timer;
    type State = State;
    type Random = ();
    type Storage = ();

    fn on_start(&self, _: Id, _: &Option<()>, _: &mut Out<Self>) -> State {
        let coordinator = Coordinator::formed(&self.setting);
        match self.index.checked_sub(1) {
            None => State::Coordinator(coordinator),
            Some(index) => State::Consumer(Consumer::new(&self.setting, index, &coordinator)),
        }
    }

    fn on_msg(&self, _: Id, state: &mut Cow<'_, State>, _: Id, msg: Msg, out: &mut Out<Self>) {
        match (state.to_mut(), msg) {
            (State::Coordinator(coordinator), Msg::Request(request)) => {
                self.coordinate(coordinator, Input::Request(request), out);
            }
            (State::Consumer(consumer), Msg::Response(member, response)) => {
                if let Some(request) = consumer.receive(&self.setting, member, response) {
                    out.send(to(COORDINATOR), Msg::Request(request));
                }
            }
            _ => unreachable!("{msg:?} is never sent to actor {}", self.index),
        }
    }

    fn on_timeout(&self, _: Id, state: &mut Cow<'_, State>, timer: &Timer, out: &mut Out<Self>) {
        match (state.to_mut(), *timer) {
            (State::Coordinator(coordinator), Timer::Coordinator(event)) => {
                self.coordinate(coordinator, Input::Event(event), out);
            }
            (State::Consumer(consumer), Timer::Consumer(choice)) => {
                if let Some(request) = consumer.act(&self.setting, choice) {
                    out.send(to(COORDINATOR), Msg::Request(request));
                }
            }
            _ => unreachable!("{timer:?} is never set at actor {}", self.index),
        }
    }
}

/// The coordinator's input in this step, if it takes the step.
#[must_use]
pub fn input_of(action: &ActionOf<Classic>) -> Option<Input> {
    match *action {
        Action::Deliver(Envelope { msg: Msg::Request(request), .. }) => Some(Input::Request(request)),
        Action::Timeout(_, Timer::Coordinator(event)) => Some(Input::Event(event)),
        _ => None,
    }
}
