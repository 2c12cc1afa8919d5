//! Lets a search forget the data that no later step and no wanted property reads, so that fewer states remain.
//!
//! A model has one function for that. A search passes it the [`Piece`]s of a state that it has at hand:
//!
//! | search | pieces |
//! |---|---|
//! | a story | `Actor`, `Sent` and `InFlight` |
//! | a table's column | `Actor` and `Sent`, or `Whole` if the model has one actor; saturation adds `Backlog` |
//! | the lean symbolic search | `Backlog` |
//! | the lean explicit search | `Whole` |
//!
//! A state must keep its actions, in the same order, and its results of the wanted properties, their antecedents and all
//! conditions. Each step must keep its events. A path then has the same action indices in the full model, and the first
//! shortest path stays the first. Only `Backlog` may remove steps, so no path comes from a search that uses it.

use super::{Reads, declares_all};
use crate::flags::PropertyFlags;
use crate::protocol::Protocol;
use crate::world::{ActionOf, Envelope, World, WorldState};

/// The part of a state in which a model may forget data.
pub enum Piece<'a, P: Protocol> {
    /// The state of the actor with this index.
    Actor(u8, &'a mut P::ActorState),
    /// A message that the step `cause` has just sent.
    Sent {
        cause: &'a ActionOf<P>,
        msg: &'a mut P::Msg,
    },
    /// A message in flight, with the states of the actors at its ends.
    InFlight {
        envelope: &'a mut Envelope<P::Msg>,
        sender: &'a P::ActorState,
        receiver: &'a P::ActorState,
    },
    /// An actor's state, and the last actor's entries that it still needs (`Reads::PRUNES`).
    Backlog(u8, &'a mut P::ActorState, &'a mut P::ActorState),
    Whole(&'a mut WorldState<P>),
}

/// What a search has to keep.
#[derive(Clone, Copy)]
pub struct Needs {
    /// The wanted properties, one bit each.
    pub(crate) properties: u64,
    /// The kinds of data that they read, one bit for each entry of [`Forgetting::readers`].
    pub(crate) data: u8,
    /// True if the names of a story's steps, and its obstacles, must stay the same too.
    pub tells_story: bool,
}

impl Needs {
    pub(crate) const ALL: Self = Self { properties: u64::MAX, data: u8::MAX, tells_story: true };

    /// True if a wanted property reads the data with this index in [`Forgetting::readers`].
    #[inline]
    #[must_use]
    pub fn reads(self, data: usize) -> bool {
        self.data >> data & 1 == 1
    }

    /// The wanted ones of these properties.
    #[inline]
    #[expect(clippy::cast_possible_truncation, reason = "the cast selects bits")]
    #[must_use]
    pub fn wanted(self, properties: u32) -> u32 {
        properties & self.properties as u32
    }
}

pub type Forget<P> = fn(&P, Needs, Piece<'_, P>);

/// A model's declaration of what it can forget. Lists of properties are their ids, separated by spaces.
pub struct Forgetting<P: Protocol> {
    pub forget: Option<Forget<P>>,
    /// For each kind of data that only some properties need, those properties.
    pub readers: &'static [&'static str],
    /// If [`Piece::Backlog`] applies to this configuration, the properties that cannot be checked with it.
    pub backlog_readers: Option<&'static str>,
}

impl<P: Protocol> Default for Forgetting<P> {
    fn default() -> Self {
        Self { forget: None, readers: &[], backlog_readers: None }
    }
}

/// The properties in a list of ids, one bit each.
pub fn bits_of<P: Protocol>(protocol: &P, ids: &str) -> u64 {
    let claims = protocol.properties().iter().enumerate();
    claims.filter(|(_, claim)| ids.split(' ').any(|id| id == claim.id)).map(|(index, _)| 1 << index).sum()
}

/// What a search evaluates for these properties: their violations, their antecedents, and every condition.
pub fn flags_for<P: Protocol>(protocol: &P, properties: u64) -> PropertyFlags {
    let claims = u32::try_from(protocol.properties().len()).expect("each property has a bit");
    PropertyFlags { failed: properties, applied: properties | u64::MAX.unbounded_shl(claims) }
}

/// A model's function, with what one search needs.
pub struct Forgetter<P: Protocol> {
    forget: Option<Forget<P>>,
    pub(crate) needs: Needs,
    /// The wanted step properties. A state records no other violation.
    pub(crate) marks: u32,
}

impl<P: Reads> Forgetter<P> {
    /// `None` if the model has a property for which its declarations were not written.
    pub(crate) fn new(protocol: &P, properties: u64) -> Option<Self> {
        let hints = declares_all(protocol).then(|| protocol.hints())?;
        let is_read = |ids: &&str| u8::from(bits_of(protocol, ids) & properties != 0);
        let data = hints.forgetting.readers.iter().rev().fold(0, |bits, ids| bits << 1 | is_read(ids));
        let needs = Needs { properties, data, tells_story: false };
        Some(Self { forget: hints.forgetting.forget, needs, marks: needs.wanted(hints.step_properties) })
    }

    pub(crate) fn for_story(protocol: &P) -> Option<Self> {
        Some(Self { needs: Needs::ALL, ..Self::new(protocol, u64::MAX)? })
    }
}

impl<P: Protocol> Forgetter<P> {
    /// False if the model has no function, so that [`Self::forget`] does nothing.
    pub(crate) fn has_function(&self) -> bool {
        self.forget.is_some()
    }

    #[inline]
    pub(crate) fn forget(&self, protocol: &P, piece: Piece<'_, P>) {
        if let Some(forget) = self.forget {
            forget(protocol, self.needs, piece);
        }
    }

    pub(crate) fn initial(&self, world: &World<P>) -> WorldState<P> {
        let (protocol, mut state) = (&world.protocol, world.initial());
        for id in (0..).take(protocol.actors().len()) {
            let mut local = protocol.actor_state(&state.actors, id);
            self.forget(protocol, Piece::Actor(id, &mut local));
            protocol.set_actor_state(&mut state.actors, id, local);
        }
        state
    }

    /// Runs a handler, and forgets what it can of the actor's new state and of the messages.
    pub(crate) fn react(
        &self,
        world: &World<P>,
        local: &P::ActorState,
        cause: &ActionOf<P>,
        send: &mut dyn FnMut(Envelope<P::Msg>),
    ) -> P::ActorState {
        let send = |mut sent: Envelope<P::Msg>| {
            self.forget(&world.protocol, Piece::Sent { cause, msg: &mut sent.msg });
            send(sent);
        };
        let mut new = world.react(local, cause, send).into_owned();
        self.forget(&world.protocol, Piece::Actor(cause.actor(), &mut new));
        new
    }

    /// Takes one of the state's actions without any cache.
    pub(crate) fn step(&self, world: &World<P>, state: &WorldState<P>, action: &ActionOf<P>) -> WorldState<P> {
        let (protocol, mut next) = (&world.protocol, state.clone());
        assert!(next.consume(action), "a listed action can be taken");
        let local = protocol.actor_state(&state.actors, action.actor());
        let new = self.react(world, &local, action, &mut |sent| next.send(sent));
        protocol.set_actor_state(&mut next.actors, action.actor(), new);
        next.violated |= protocol.step_violations(state, action, &next) & self.marks;
        next
    }
}
