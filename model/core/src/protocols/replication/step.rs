//! The entry points of the actors. Each runs a handler, and then shows the [`monitor`] what it did.

use super::actors::ActorState;
use super::added::Added;
use super::bounds::Setting;
use super::broker::{Broker, Effect, Handler};
use super::controller::{Controller, Registration, Ruling};
use super::log::{Epoch, MAX_BROKERS, Offset};
use super::message::{Election, Msg, Timer};
use super::{Done, Replication, monitor};
use crate::engine::world::{Action, ActionOf};
#[cfg(test)]
use crate::protocols::shared::corruption;

/// The event that an actor handles.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Input {
    /// A message from the actor with this index.
    Message(u8, Msg),
    Timer(Timer),
}

impl Input {
    /// Returns `None` if the action drops a message.
    pub(super) fn of(action: &ActionOf<Replication>) -> Option<Self> {
        match *action {
            Action::Deliver(envelope) => Some(Self::Message(envelope.src, envelope.msg)),
            Action::Timeout(_, timer) => Some(Self::Timer(timer)),
            Action::Drop(_) => None,
        }
    }
}

impl ActorState {
    /// Takes one step of the actor with the index `me`.
    pub(super) fn step(&mut self, setting: &Setting, added: &Added, me: u8, input: Input) -> Done {
        match self {
            Self::Broker(broker) => Done::Broker(broker.step(setting, added, me, input, |one| one.handle(input))),
            Self::Controller(controller) => Done::Controller(controller.step(setting, added, input)),
        }
    }
}

impl Broker {
    /// Takes one step. `handle` calls [`Handler::handle`], unless the detailed model splits the input's handler.
    pub(super) fn step(
        &mut self,
        setting: &Setting,
        added: &Added,
        me: u8,
        input: Input,
        handle: impl FnOnce(&mut Handler<'_>),
    ) -> Effect {
        let before = self.clone();
        let mut handler =
            Handler { setting, added, bugs: added.bugs(setting), me, broker: self, effect: Effect::default() };
        handle(&mut handler);
        let mut effect = handler.effect;
        #[cfg(test)]
        corruption::apply(&before, &input, &mut effect, self);
        monitor::observe_broker(setting.rules(me), &before, input, &mut effect, self);
        effect
    }

    /// The leader's response to a client that requests the latest offset. It changes nothing, so it is no step, and
    /// `latest-offset-monotonic` judges it in every state.
    pub(super) fn latest_offset(&self, setting: &Setting, added: &Added) -> Option<Offset> {
        #[cfg_attr(not(test), expect(unused_mut, reason = "the tests corrupt it"))]
        let mut latest = self.handle_latest_offset(setting, added);
        #[cfg(test)]
        corruption::apply(self, &(), &mut latest, &mut self.clone());
        latest
    }

    /// Handles a message from the actor `from`.
    pub fn receive(&mut self, setting: &Setting, me: u8, from: u8, msg: Msg) -> Effect {
        let input = Input::Message(from, msg);
        self.step(setting, &Added::implied_by(setting), me, input, |one| one.handle(input))
    }

    /// Handles a local event, such as a produce request, a timeout or a crash.
    pub fn time_out(&mut self, setting: &Setting, me: u8, timer: Timer) -> Effect {
        let input = Input::Timer(timer);
        self.step(setting, &Added::implied_by(setting), me, input, |one| one.handle(input))
    }
}

impl Controller {
    pub(super) fn step(&mut self, setting: &Setting, added: &Added, input: Input) -> Ruling {
        self.step_with(setting, added, input, false)
    }

    /// `claims_clean_start` is the field of a registration that [`Msg`] lacks.
    pub(super) fn step_with(
        &mut self,
        setting: &Setting,
        added: &Added,
        input: Input,
        claims_clean_start: bool,
    ) -> Ruling {
        let before = self.clone();
        #[cfg_attr(not(test), expect(unused_mut, reason = "the tests corrupt it"))]
        let mut ruling = match input {
            Input::Message(broker, Msg::Register { broker_epoch, .. }) if claims_clean_start => self
                .handle_registration(
                    setting,
                    added.bugs(setting),
                    Registration { broker, broker_epoch, claims_clean_start },
                ),
            Input::Message(from, msg) => self.handle_message(setting, added, from, msg),
            Input::Timer(timer) => self.handle_timer(setting, added.bugs(setting), timer),
        };
        #[cfg(test)]
        corruption::apply(&before, &input, &mut ruling, self);
        monitor::observe_controller(&setting.bounds, &before.now, input, &ruling, self);
        ruling
    }

    /// Handles a registration or an `AlterPartition` request from the broker `from`.
    pub fn receive(&mut self, setting: &Setting, from: u8, msg: Msg) -> Ruling {
        self.step(setting, &Added::implied_by(setting), Input::Message(from, msg))
    }

    /// Handles a local event: an election, or a broker that is fenced, unfenced or shut down.
    pub fn time_out(&mut self, setting: &Setting, timer: Timer) -> Ruling {
        self.step(setting, &Added::implied_by(setting), Input::Timer(timer))
    }

    /// Runs an election that an operator requested.
    pub fn elect(&mut self, setting: &Setting, election: Election) -> Ruling {
        self.time_out(setting, Timer::Elect(election))
    }

    /// Fences a broker whose session has expired. It leaves the ISR and loses any leadership.
    pub fn fence(&mut self, setting: &Setting, broker: u8) -> Ruling {
        self.time_out(setting, Timer::Fence(broker))
    }

    /// Unfences a broker, and runs an election if the partition has no leader.
    pub fn unfence(&mut self, setting: &Setting, broker: u8) -> Ruling {
        self.time_out(setting, Timer::Unfence(broker))
    }

    /// Starts a broker's controlled shutdown. It leaves the ISR and loses any leadership.
    pub fn shut_down(&mut self, setting: &Setting, broker: u8) -> Ruling {
        self.time_out(setting, Timer::ShutDown(broker))
    }

    /// Registers a restarted broker under its new broker epoch. The broker starts out fenced.
    pub fn register(&mut self, setting: &Setting, broker: u8, broker_epoch: u8, lost: bool) -> Ruling {
        self.receive(setting, broker, Msg::Register { broker_epoch, lost })
    }

    /// Handles an `AlterPartition` request, in which the leader `from` proposes a new ISR.
    #[allow(clippy::too_many_arguments, reason = "they are the request's fields")]
    pub fn alter(
        &mut self,
        setting: &Setting,
        from: u8,
        epoch: Epoch,
        partition_epoch: Epoch,
        isr: u8,
        broker_epochs: [u8; MAX_BROKERS],
        broker_epoch: u8,
    ) -> Ruling {
        self.receive(setting, from, Msg::AlterPartition { epoch, partition_epoch, isr, broker_epochs, broker_epoch })
    }
}
