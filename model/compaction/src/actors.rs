//! The Stateright actors and their states.
//!
//! The replicas have the lowest actor indices, and replica 0 is the first leader. The consumer, if there is one, comes
//! last.

use std::borrow::Cow;

use serde::{Deserialize, Serialize};
use stateright::actor::{Actor as StaterightActor, Id, Out};

use super::Setting;
use super::broker::Broker;
use super::message::{Msg, Timer};
use super::reader::Reader;
use fencepost_engine::copying::clone_by_field;
use fencepost_engine::world::to;

/// The state of a single actor, as Stateright passes it to a handler.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[allow(clippy::large_enum_variant, reason = "a value only lives for one step")]
pub enum ActorState {
    /// The state of a replica.
    Broker(Broker),
    /// The state of the consumer.
    Reader(Reader),
}

/// The states of all actors, packed into one value for the search.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Actors {
    /// Replica 0, which is the first leader.
    pub broker: Broker,
    /// Replica 1, if the configuration has two replicas.
    pub other: Option<Box<Broker>>,
    /// The consumer. It keeps its initial state if the configuration has no consumer.
    pub reader: Reader,
}

clone_by_field!(Actors: broker, other, reader);

impl Actors {
    /// Returns the replicas in order of their ids.
    pub fn brokers(&self) -> impl Iterator<Item = &Broker> {
        // Every property loops over this, and a `Chain` would compile each loop's body twice.
        let (mut next, mut last) = (Some(&self.broker), self.other.as_deref());
        std::iter::from_fn(move || std::mem::replace(&mut next, last.take()))
    }

    /// Returns the current leader. The iterator is empty while the leadership moves between replicas.
    pub fn leaders(&self) -> impl Iterator<Item = &Broker> {
        self.brokers().filter(|broker| broker.role == super::broker::Role::Leader)
    }
}

/// Identifies an actor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// The replica with this id. Ids start at 0.
    Broker(u8),
    /// The only consumer.
    Reader,
}

/// A replica or the consumer, as a Stateright actor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Actor {
    /// Selects the replica or consumer that this actor runs.
    pub part: Part,
    /// The rules, bugs and bounds of the run.
    pub setting: Setting,
}

impl Actor {
    /// Fires a timer at a replica. `before` is a copy of that replica, and `send` takes the receiver's id.
    #[inline]
    pub(crate) fn handle_in_place(
        &self,
        before: &Broker,
        broker: &mut Broker,
        timer: Timer,
        mut send: impl FnMut(u8, Msg),
    ) {
        let sends = broker.time_out_from(before, &self.setting, timer).sends;
        if let (Some(elect), Part::Broker(id)) = (sends, self.part) {
            send(1 - id, elect);
            send(1 - id, Msg::Replicate { from: broker.log.end });
        }
    }
}

/// The searches call [`Actor::handle_in_place`] directly, so `on_timeout` must do nothing else.
///
/// Handlers never set or cancel timers, because [`next`](super::next) computes the enabled ones from the state.
impl StaterightActor for Actor {
    type Msg = Msg;
    type State = ActorState;
    type Timer = Timer;
    type Random = ();
    type Storage = ();

    fn on_start(&self, _: Id, _: &Option<()>, out: &mut Out<Self>) -> ActorState {
        match self.part {
            Part::Broker(id) => {
                let broker = Broker::new(&self.setting, id);
                if id > 0 {
                    out.send(to(0), Msg::Replicate { from: 0 });
                }
                ActorState::Broker(broker)
            }
            Part::Reader => {
                out.send(to(0), Msg::Fetch { from: 0 });
                ActorState::Reader(Reader::default())
            }
        }
    }

    fn on_msg(&self, _: Id, state: &mut Cow<'_, ActorState>, src: Id, msg: Msg, out: &mut Out<Self>) {
        if let (ActorState::Broker(broker), Msg::Fetch { from }) = (&**state, msg) {
            // Serving a consumer's fetch does not change the replica, so this avoids copying its state.
            return out.send(src, broker.serve_consumer(&self.setting, from, &mut super::labels::Labels::default()));
        }
        match state.to_mut() {
            ActorState::Broker(broker) => {
                if let Some(answer) = broker.receive(&self.setting, msg).sends {
                    out.send(src, answer);
                }
            }
            ActorState::Reader(reader) => {
                if let Some(fetch) = reader.receive(msg) {
                    out.send(src, fetch);
                }
            }
        }
    }

    fn on_timeout(&self, _: Id, state: &mut Cow<'_, ActorState>, timer: &Timer, out: &mut Out<Self>) {
        let ActorState::Broker(broker) = state.to_mut() else { unreachable!("the consumer has no timers") };
        self.handle_in_place(&broker.clone(), broker, *timer, |other, msg| out.send(to(other), msg));
    }
}
