//! A protocol's actors for Stateright's own `ActorModel`.
//!
//! The actors of [`Protocol::actors`] set no timers, because the checker computes those from their states. A [`ModelActor`]
//! sets and cancels them around each step, so it steps exactly as the checker does.

use std::borrow::Cow;
use std::sync::Arc;
use std::time::Duration;

use stateright::actor::{Actor, ActorModel, Command, Id, LossyNetwork, Network, Out};

use super::protocol::Protocol;
use super::world::{World, index_of};

/// The error for a configuration in which one actor reads the state of another, which `ActorModel` cannot express.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("ActorModel cannot express this configuration, because {0}")]
pub struct SharedState(&'static str);

/// An actor of the protocol `P`. Its position in the `ActorModel` decides which one.
#[derive(Clone)]
pub struct ModelActor<P: Protocol> {
    protocol: Arc<P>,
    /// Stands in for the other actors when this one computes its timers.
    initial: P::Actors,
}

/// Returns an `ActorModel` with the protocol's actors and network, and without properties.
///
/// It has the same actions with the same effects as the checker's [`World`], but can list an actor's timers in another
/// order. Its states lack the record of violated step properties.
pub fn actor_model<P: Protocol>(protocol: &P) -> Result<ActorModel<ModelActor<P>>, SharedState> {
    Ok(ActorModel::new((), ())
        .actors(ModelActor::all(protocol)?)
        .init_network(Network::new_unordered_nonduplicating([]))
        .lossy_network(if protocol.lossy() { LossyNetwork::Yes } else { LossyNetwork::No }))
}

impl<P: Protocol> ModelActor<P> {
    /// Returns the protocol's actors. They must be the first ones in an `ActorModel`.
    pub fn all(protocol: &P) -> Result<Vec<Self>, SharedState> {
        if let Some(reason) = protocol.shared_state() {
            return Err(SharedState(reason));
        }
        let actor =
            Self { protocol: Arc::new(protocol.clone()), initial: World::new(protocol.clone()).initial().actors };
        Ok(vec![actor; protocol.actors().len()])
    }

    fn actor(&self, id: Id) -> &P::Actor {
        &self.protocol.actors()[usize::from(id)]
    }

    fn timers(&self, id: Id, state: &P::ActorState) -> Vec<P::Timer> {
        let (mut actors, mut timers) = (self.initial.clone(), Vec::new());
        self.protocol.set_actor_state(&mut actors, index_of(id), state.clone());
        self.protocol.timers(&actors, index_of(id), &mut |timer| timers.push(timer));
        timers
    }

    /// Sends a handler's messages, and changes the timers from `before` to `after`.
    fn forward(inner: Out<P::Actor>, before: &[P::Timer], after: &[P::Timer], out: &mut Out<Self>) {
        for command in inner {
            if let Command::Send(dst, msg) = command {
                out.send(dst, msg);
            }
        }
        for timer in after.iter().filter(|timer| !before.contains(timer)) {
            out.set_timer(*timer, Duration::ZERO..Duration::ZERO);
        }
        for timer in before.iter().filter(|timer| !after.contains(timer)) {
            out.cancel_timer(*timer);
        }
    }
}

impl<P: Protocol> Actor for ModelActor<P> {
    type Msg = P::Msg;
    type State = P::ActorState;
    type Timer = P::Timer;
    type Random = ();
    type Storage = ();

    fn on_start(&self, id: Id, _: &Option<()>, out: &mut Out<Self>) -> Self::State {
        let mut inner = Out::new();
        let state = self.actor(id).on_start(id, &None, &mut inner);
        Self::forward(inner, &[], &self.timers(id, &state), out);
        state
    }

    fn on_msg(&self, id: Id, state: &mut Cow<'_, Self::State>, src: Id, msg: P::Msg, out: &mut Out<Self>) {
        let (before, mut inner) = (self.timers(id, state), Out::new());
        self.actor(id).on_msg(id, state, src, msg, &mut inner);
        Self::forward(inner, &before, &self.timers(id, state), out);
    }

    fn on_timeout(&self, id: Id, state: &mut Cow<'_, Self::State>, timer: &P::Timer, out: &mut Out<Self>) {
        let (mut before, mut inner) = (self.timers(id, state), Out::new());
        // `ActorModel` has already removed the timer that fired.
        before.retain(|other| other != timer);
        self.actor(id).on_timeout(id, state, timer, &mut inner);
        Self::forward(inner, &before, &self.timers(id, state), out);
    }
}
