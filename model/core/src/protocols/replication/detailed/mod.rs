//! The replication model with the details that need more state than the released types have.
//!
//! | key | detail |
//! |---|---|
//! | `split_fetches` | A leader handles a follower's fetch in two steps ([`split_fetch`]). |
//! | `resends` | A leader times out, and sends its `AlterPartition` request again ([`resend`]). |
//! | `unnoticed` | A follower crashes and restarts in one step, within its session. |
//! | `clean_starts` | A registration says if the broker stopped cleanly (KIP-966). |
//!
//! This model wraps [`Replication`], and has the same timers and messages. So a path can be repeated in either model.

mod checker;
mod export;
mod resend;
mod split_fetch;

use std::borrow::Cow;
use std::fmt;
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use stateright::actor::{Actor, Id, Out};

use self::resend::Channel;
pub(super) use self::resend::{Packet, on_first_connection, plain};
use super::actors::{ActorState, Actors};
use super::broker::Effect;
use super::leader::ReadFetch;
use super::message::Timer;
use super::step::Input;
use super::{Done, Replication};
use crate::engine::events::Events;
use crate::engine::protocol::Protocol;
use crate::engine::world::{Action, ActionOf, Envelope, World, index_of, to};

#[derive(Clone)]
pub(crate) struct Detailed {
    whole: Arc<World<Replication>>,
    nodes: Vec<Node>,
    events: Events<Self>,
}

impl fmt::Debug for Detailed {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.whole.protocol.fmt(formatter)
    }
}

impl Detailed {
    pub(crate) fn around(model: Replication) -> Self {
        Self {
            nodes: vec![Node(model.clone()); model.actors().len()],
            whole: Arc::new(World::new(model)),
            events: Events::new(),
        }
    }

    fn model(&self) -> &Replication {
        &self.whole.protocol
    }
}

/// What this model adds to the state of a broker. The controller's stays at the default.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
struct Extra {
    /// The fetches that the broker has read but not yet recorded, sorted.
    fetches: Vec<ReadFetch>,
    channel: Channel,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Local {
    actor: ActorState,
    extra: Extra,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(crate) struct Packed {
    actors: Actors,
    /// Indexed by actor.
    extras: Vec<Extra>,
}

fn claims_clean_start(action: &ActionOf<Detailed>) -> bool {
    matches!(action, Action::Deliver(sent) if sent.msg.claims_clean_start)
}

impl Local {
    fn step(&mut self, model: &Replication, action: &ActionOf<Detailed>) -> Done {
        let Extra { fetches, channel } = &mut self.extra;
        let (setting, added, plain) = (&model.setting, &model.added, plain(action));
        let input = Input::of(&plain).expect("no actor handles a lost message");
        match &mut self.actor {
            ActorState::Broker(broker) => {
                let effect = if model.is_resend(&plain) {
                    channel.resend(model)
                } else if channel.is_on_closed_connection(action) {
                    Effect::default()
                } else {
                    broker.step(setting, added, action.actor(), input, |one| split_fetch::handle(one, fetches, input))
                };
                channel.track(model, broker, action, &effect);
                Done::Broker(effect)
            }
            ActorState::Controller(controller) => {
                Done::Controller(controller.step_with(setting, added, input, claims_clean_start(action)))
            }
        }
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Node(Replication);

impl Node {
    fn react(&self, state: &mut Cow<'_, Local>, action: &ActionOf<Detailed>, out: &mut Out<Self>) {
        // A broker that starts sends only its registration.
        let claims_clean_start = self.0.added.details.clean_starts
            && matches!((&state.actor, action), (ActorState::Broker(broker), Action::Timeout(_, timer)) if broker.starts_cleanly(*timer));
        for &(dst, msg) in state.to_mut().step(&self.0, action).sends() {
            out.send(to(dst), Packet { claims_clean_start, ..state.extra.channel.packet(action, msg) });
        }
    }
}

impl Actor for Node {
    type Msg = Packet;
    type Timer = Timer;
    type State = Local;
    type Random = ();
    type Storage = ();

    fn on_start(&self, id: Id, storage: &Option<()>, _: &mut Out<Self>) -> Local {
        let actor = self.0.actors()[usize::from(id)].on_start(id, storage, &mut Out::new());
        Local { actor, extra: Extra::default() }
    }

    fn on_msg(&self, id: Id, state: &mut Cow<'_, Local>, src: Id, msg: Packet, out: &mut Out<Self>) {
        self.react(state, &Action::Deliver(Envelope { src: index_of(src), dst: index_of(id), msg }), out);
    }

    fn on_timeout(&self, id: Id, state: &mut Cow<'_, Local>, timer: &Timer, out: &mut Out<Self>) {
        self.react(state, &Action::Timeout(index_of(id), *timer), out);
    }
}
