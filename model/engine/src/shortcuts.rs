//! What a model declares so that the explicit search takes its steps faster.

use crate::protocol::Protocol;
use crate::world::{ActionOf, WorldState};

/// Faster ways to take a model's steps. `audit` compares their results with those of its actors.
pub trait Shortcuts<P: Protocol> {
    /// For a model with one actor and no events: appends the state after each of its timers, in their order. Returns false
    /// if the model has no such shortcut.
    fn successors(&self, _state: &P::ActorState, _next: &mut Vec<P::ActorState>) -> bool {
        false
    }
    /// Takes a step without a copy of its actor's state, and records its events. `after` starts as `before` without the
    /// delivered message. Returns false if the model has no such shortcut for the action.
    ///
    /// It only finds the actor's state in `after`, and passes that to the actor's `handle_in_place`. The actor's Stateright
    /// handlers do the same, so each step has one implementation.
    #[inline]
    fn step_in_place(&self, _before: &P::Actors, _action: &ActionOf<P>, _after: &mut WorldState<P>) -> bool {
        false
    }
    /// For a model that must try a step to see if it changes anything: appends the state's actions in their order, and
    /// among them those that change nothing. The search drops these, and so takes each step only once. They must have no
    /// event of their own. Returns false if the model has no such shortcut.
    #[inline]
    fn candidates(&self, _actors: &P::Actors, _actions: &mut Vec<ActionOf<P>>) -> bool {
        false
    }
    /// True for every one of the [`Self::candidates`] that is no action.
    #[inline]
    fn may_change_nothing(&self, _action: &ActionOf<P>) -> bool {
        false
    }
    /// True only if an earlier action of this state has the same successor and events, so that a search can skip this one.
    #[inline]
    fn repeats_earlier_action(&self, _actors: &P::Actors, _action: &ActionOf<P>) -> bool {
        false
    }
}

impl<P: Protocol> Shortcuts<P> for () {}
