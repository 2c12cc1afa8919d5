//! The Stateright actors and their states.
//!
//! The brokers have the lowest actor indices, and the controller has the last one.

use std::borrow::Cow;

use serde::{Deserialize, Serialize};
use stateright::actor::{Actor as StaterightActor, Id, Out};

use super::Setting;
use super::broker::Broker;
use super::controller::Controller;
use super::log::MAX_BROKERS;
use super::message::{Msg, Timer};
use super::next::can_apply;
use super::step::Input;
use fencepost_engine::world::{index_of, to};

/// The state of a single actor, as Stateright passes it to a handler.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum ActorState {
    /// The state of a broker.
    Broker(Broker),
    /// The state of the controller.
    Controller(Controller),
}

/// The states of all actors, packed into one value for the search.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Actors {
    /// The brokers. Entries from `count` onwards are unused and keep their initial state.
    pub all: [Broker; MAX_BROKERS],
    /// The number of brokers in the configuration.
    pub count: u8,
    /// The controller's state.
    pub controller: Controller,
}

impl Actors {
    /// Returns the brokers that exist in this configuration.
    #[must_use]
    pub fn brokers(&self) -> &[Broker] {
        &self.all[..usize::from(self.count)]
    }

    /// Returns each broker together with its id.
    pub fn numbered(&self) -> impl Iterator<Item = (u8, &Broker)> {
        (0..).zip(self.brokers())
    }

    /// Drops the metadata records that no broker can still apply, so that they do not distinguish equivalent states.
    pub(crate) fn prune(&mut self) {
        let brokers = &self.all[..usize::from(self.count)];
        let wanted = |image: &super::controller::Image| (0..).zip(brokers).any(|(id, one)| can_apply(id, one, image));
        self.controller.log.retain(|image| wanted(image));
    }
}

/// Identifies an actor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// The broker with this id. Ids start at 0.
    Broker(u8),
    /// The cluster's only controller.
    Controller,
}

/// A broker or the controller, as a Stateright actor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Actor {
    /// Selects the broker or controller that this actor runs.
    pub part: Part,
    /// The rules, bugs and bounds of the run.
    pub setting: Setting,
}

/// Handlers never set or cancel timers, because the enabled timers are computed from the state.
impl StaterightActor for Actor {
    type Msg = Msg;
    type State = ActorState;
    type Timer = Timer;
    type Random = ();
    type Storage = ();

    fn on_start(&self, _: Id, _: &Option<()>, _: &mut Out<Self>) -> ActorState {
        match self.part {
            Part::Broker(me) => ActorState::Broker(Broker::new(&self.setting, me)),
            Part::Controller => ActorState::Controller(Controller::new(&self.setting)),
        }
    }

    fn on_msg(&self, _: Id, state: &mut Cow<'_, ActorState>, src: Id, msg: Msg, out: &mut Out<Self>) {
        self.react(state, Input::Message(index_of(src), msg), out);
    }

    fn on_timeout(&self, _: Id, state: &mut Cow<'_, ActorState>, timer: &Timer, out: &mut Out<Self>) {
        self.react(state, Input::Timer(*timer), out);
    }
}

impl Actor {
    fn react(&self, state: &mut Cow<'_, ActorState>, input: Input, out: &mut Out<Self>) {
        let me = match self.part {
            Part::Broker(me) => me,
            Part::Controller => self.setting.bounds.brokers,
        };
        for &(dst, msg) in state.to_mut().step(&self.setting, me, input).sends() {
            out.send(to(dst), msg);
        }
    }
}
