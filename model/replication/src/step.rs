//! The entry points of the actors. Each runs a handler of [`next`], and then shows the [`monitor`] what it did.

use super::actors::ActorState;
use super::broker::{Broker, Effect, Handler};
use super::controller::{Controller, Ruling};
use super::log::Offset;
use super::message::{Msg, Timer};
use super::{Done, Replication, Setting, monitor, next};
use fencepost_engine::world::{Action, ActionOf};
#[cfg(test)]
use fencepost_unit_tests::corruption;

/// The event that an actor handles.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Input {
    /// A message from the actor with this index.
    Message(u8, Msg),
    /// A step that the actor starts by itself.
    Timer(Timer),
}

impl Input {
    /// Returns `None` if the action drops a message.
    pub(crate) fn of(action: &ActionOf<Replication>) -> Option<Self> {
        match *action {
            Action::Deliver(envelope) => Some(Self::Message(envelope.src, envelope.msg)),
            Action::Timeout(_, timer) => Some(Self::Timer(timer)),
            Action::Drop(_) => None,
        }
    }
}

impl ActorState {
    /// Takes one step of the actor with the index `me`.
    pub(crate) fn step(&mut self, setting: &Setting, me: u8, input: Input) -> Done {
        match self {
            Self::Broker(broker) => Done::Broker(broker.step(setting, me, input)),
            Self::Controller(controller) => Done::Controller(controller.step(setting, input)),
        }
    }
}

impl Broker {
    /// Takes one step, and returns its outputs.
    pub fn step(&mut self, setting: &Setting, me: u8, input: Input) -> Effect {
        let before = *self;
        let mut handler = Handler { setting, me, broker: self, effect: Effect::default() };
        match input {
            Input::Message(from, msg) => next::broker_receives(&mut handler, from, msg),
            Input::Timer(timer) => next::broker_starts(&mut handler, timer),
        }
        handler.mark_orphans(&before);
        let mut effect = handler.effect;
        #[cfg(test)]
        corruption::apply(&before, &input, &mut effect, self);
        monitor::observe_broker(setting.rules(me), &before, input, &mut effect, self);
        effect
    }

    /// The leader's response to a client that requests the latest offset. It changes nothing, so it is no step, and
    /// `latest-offset-monotonic` judges it in every state.
    pub(crate) fn latest_offset(&self, setting: &Setting) -> Option<Offset> {
        #[cfg_attr(not(test), expect(unused_mut, reason = "the tests corrupt it"))]
        let mut latest = self.handle_latest_offset(setting);
        #[cfg(test)]
        corruption::apply(self, &(), &mut latest, &mut { *self });
        latest
    }
}

impl Controller {
    /// Takes one step, and returns its outputs.
    pub fn step(&mut self, setting: &Setting, input: Input) -> Ruling {
        let before = self.clone();
        #[cfg_attr(not(test), expect(unused_mut, reason = "the tests corrupt it"))]
        let mut ruling = match input {
            Input::Message(from, msg) => next::controller_receives(self, setting, from, msg),
            Input::Timer(timer) => next::controller_starts(self, setting, timer),
        };
        #[cfg(test)]
        corruption::apply(&before, &input, &mut ruling, self);
        monitor::observe_controller(&setting.bounds, &before.now, input, &ruling, self);
        ruling
    }
}
