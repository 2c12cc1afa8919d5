//! States as a few numbers: one per actor, one for the network, and the violated step properties.
//!
//! Millions of states are combinations of a few thousand local states, so most steps repeat a handler call. The tables
//! here number those parts by value and are shared by all threads. Each thread has its own caches, in `expander`.

mod actions;
mod event;
mod expander;
mod graph;
mod interner;
mod memo;
mod misses;
mod sleep;
pub(super) mod stepper;

use smallvec::SmallVec;

use super::space::{Expand, Key, Space};
use super::{Request, SearchResult, pass};
use crate::comparison::{self, Graph};
use crate::limits::StopReason;
use crate::reads::Forgetter;
use crate::reads::{Reads, Scope, declares_all};
use crate::world::{Action, ActionOf, Envelope, Network, World, WorldState};
use event::Event;
pub(super) use interner::Interner;
use interner::KeyBits;
use sleep::{Awake, Footprint};

/// The numbers of up to six local states, then [`NETWORK`] and [`VIOLATED`].
type Parts = [u32; 8];
const NETWORK: usize = 6;
/// The index in `Parts` that holds the bits of [`WorldState::violated`] directly, instead of an interned number.
const VIOLATED: usize = 7;
const NONE: u32 = u32::MAX;

/// A message in flight is stored as the event that delivers it.
type Events = SmallVec<Event, 6>;
/// Identifies what the properties read of an actor or the network. States that they cannot tell apart get the same
/// number. [`NONE`] if the result cannot be cached.
type ViewNumber = u32;

#[derive(Clone, Copy)]
pub(super) struct Node {
    parts: Parts,
    awake: Awake,
}

pub(super) struct Tables<P: Reads> {
    world: World<P>,
    forgetter: Option<Forgetter<P>>,
    /// False if a property may read more than [`Reads`] declares.
    is_declared: bool,
    bits: KeyBits<8>,
    locals: Vec<Interner<P::ActorState, ViewNumber>>,
    /// Numbers each distinct set of messages in flight. The messages are in the order of their sorted envelopes.
    networks: Interner<Events, ViewNumber>,
    events: Interner<ActionOf<P>, Footprint>,
    /// Numbers each distinct list of messages that a handler sends. Number 0 is the empty list.
    outputs: Interner<Events>,
    views: Interner<P::View>,
}

impl<P: Reads> Tables<P> {
    #[inline(never)]
    pub(super) fn new(world: World<P>, forgetter: Option<Forgetter<P>>) -> Self {
        let actors = world.protocol.actors().len();
        assert!(actors <= NETWORK && !world.protocol.lossy(), "caching needs at most six actors and no message loss");
        let tables = Self {
            is_declared: declares_all(&world.protocol),
            world,
            forgetter,
            bits: KeyBits::new(),
            locals: (0..actors).map(|_| Interner::default()).collect(),
            networks: Interner::default(),
            events: Interner::default(),
            outputs: Interner::default(),
            views: Interner::default(),
        };
        // Every part of the initial state gets the number 0.
        let initial = tables.first_state();
        for actor in tables.actors() {
            tables.local(actor, tables.world.protocol.actor_state(&initial.actors, actor));
        }
        let messages = initial.network.iter().map(|envelope| tables.event(Action::Deliver(*envelope)));
        tables.network(&messages.collect::<Events>());
        tables.outputs.intern(Events::new());
        tables
    }

    /// The state in which every part has the number 0.
    #[inline(never)]
    fn first_state(&self) -> WorldState<P> {
        self.forgetter.as_ref().map_or_else(|| self.world.initial(), |forgetter| forgetter.initial(&self.world))
    }

    fn actors(&self) -> std::ops::Range<u8> {
        0..u8::try_from(self.locals.len()).expect("there are at most six actors")
    }

    fn local(&self, actor: u8, state: P::ActorState) -> u32 {
        self.locals[usize::from(actor)].number::<P::ActorState, _>(state, |state, number| {
            // The view number is even if the protocol declares what the properties read of this actor. Otherwise it is
            // odd, and identifies the actor's whole state.
            let view =
                self.world.protocol.actor_view(&state).map_or(2 * number + 1, |view| 2 * self.views.intern(view));
            (state, view)
        })
    }

    #[inline]
    fn local_state(&self, node: &Parts, actor: u8) -> &P::ActorState {
        self.locals[usize::from(actor)].value(node[usize::from(actor)])
    }

    fn network(&self, messages: &[Event]) -> u32 {
        self.networks.number::<[Event], _>(messages, |messages, _| {
            let view = self.world.protocol.network_view(&self.envelopes(messages)).filter(|_| self.is_declared);
            let view = view.map_or(NONE, |view| self.views.intern(view));
            (Events::from(messages), view)
        })
    }

    fn event(&self, action: ActionOf<P>) -> Event {
        let (protocol, actor) = (&self.world.protocol, action.actor());
        let scope = if self.is_declared { protocol.step_reads(&action) } else { Scope::Everything };
        let other = match scope {
            Scope::Own => Some(actor),
            Scope::Actor(other) => Some(other),
            Scope::Everything => None,
        };
        let number = self.events.number::<ActionOf<P>, _>(action, |action, number| {
            let shared = matches!(&action, Action::Timeout(_, timer) if !protocol.timer_is_local(timer));
            let enabled_by = if shared { protocol.timers_read(actor).unwrap_or(actor) } else { actor };
            (action, other.map_or(Footprint::EVERYTHING, |other| Footprint::new(number, actor, [other, enabled_by])))
        });
        Event::new(number, actor, other, matches!(action, Action::Deliver(_)))
    }

    fn footprint(&self, event: Event) -> Footprint {
        *self.events.data(event.number())
    }

    fn action(&self, event: Event) -> &ActionOf<P> {
        self.events.value(event.number())
    }

    fn envelope(&self, event: Event) -> &Envelope<P::Msg> {
        let Action::Deliver(envelope) = self.action(event) else { unreachable!("only messages are in flight") };
        envelope
    }

    fn envelopes(&self, messages: &[Event]) -> Network<P::Msg> {
        messages.iter().map(|event| *self.envelope(*event)).collect()
    }

    /// Turns `state`, which is the state of the node `from`, into that of `to`.
    fn rebuild(&self, state: &mut WorldState<P>, from: &Parts, to: &Parts) {
        let mut changed = false;
        for actor in self.actors() {
            // With `Reads::PRUNES`, setting an earlier actor's state may have removed entries from the last actor's
            // state.
            if from[usize::from(actor)] != to[usize::from(actor)]
                || P::PRUNES && changed && actor + 1 == self.actors().end
            {
                self.world.protocol.set_actor_state(&mut state.actors, actor, self.local_state(to, actor).clone());
                changed = true;
            }
        }
        if from[NETWORK] != to[NETWORK] {
            state.network.clear();
            state.network.extend(self.networks.value(to[NETWORK]).iter().map(|event| *self.envelope(*event)));
        }
        state.violated = to[VIOLATED];
    }
}

#[inline(never)]
fn search(start: pass::Start<'_, '_, Node>, request: &Request<'_>, survey: &mut SearchResult) {
    pass::run(start, request, survey);
}

impl<P: Reads> Space for Tables<P> {
    type Protocol = P;
    type Node = Node;

    const SEARCH: pass::Run<Node> = search;

    fn world(&self) -> &World<P> {
        &self.world
    }

    fn initial(&self) -> (Key, Node) {
        (0, Node { parts: Parts::default(), awake: Awake::ALL })
    }

    fn expander(&self) -> impl Expand<Node> {
        expander::Expander::new(self)
    }

    fn state(&self, node: &Node) -> WorldState<P> {
        let mut state = self.first_state();
        self.rebuild(&mut state, &Parts::default(), &node.parts);
        state
    }

    fn graph(&self, scope: &comparison::Scope<'_>) -> Result<Graph, StopReason> {
        graph::graph_of(&self.world.protocol, scope)
    }
}
