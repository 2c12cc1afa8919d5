//! Repeats the actions of a path in another variant of the protocol, where messages may have other contents or may not
//! exist.

use std::mem::discriminant;

use stateright::Model;

use super::outcome::{Compared, Role};
use super::path::States;
use super::protocol::{Catalogue, Walk};
use super::world::{Action, ActionOf, World, WorldState};

/// A system that is still changing after this many rounds of due steps has endless work.
const MOST_ROUNDS: usize = 16;

/// A path that is being repeated.
pub struct Repetition<'a, P: Catalogue> {
    world: &'a World<P>,
    pub walk: States<P>,
}

impl<'a, P: Catalogue> Repetition<'a, P> {
    pub fn new(world: &'a World<P>) -> Self {
        Self { world, walk: vec![(world.init_states().remove(0), None)] }
    }

    /// Repeats a whole path, and skips the choices that do not exist in `world`.
    pub fn of(world: &'a World<P>, original: &Walk<P>) -> Self {
        let mut repetition = Self::new(world);
        for action in original.iter().filter_map(|(_, action)| action.as_ref()) {
            repetition.repeat(action);
        }
        repetition
    }

    /// Repeats actions so that the steps keep their numbers. A choice that does not exist leaves a state without an action.
    pub(crate) fn aligned(world: &'a World<P>, actions: &[ActionOf<P>]) -> States<P> {
        let mut repetition = Self::new(world);
        for action in actions {
            if !repetition.repeat(action) {
                repetition.walk.push((repetition.state().clone(), None));
            }
        }
        repetition.walk
    }

    #[must_use]
    pub fn state(&self) -> &WorldState<P> {
        &self.walk[self.walk.len() - 1].0
    }

    /// Takes `action`, or else the equivalent action of this variant. Returns false if neither is enabled.
    pub fn repeat(&mut self, action: &ActionOf<P>) -> bool {
        self.take_first(&|other| other == action) || self.take_first(&|other| P::same_choice(action, other))
    }

    /// Delivers every message and fires every due timer, in rounds, until a round ends in an earlier state. The actions
    /// that are `held` wait.
    pub fn settle(&mut self, held: &dyn Fn(&ActionOf<P>) -> bool) {
        let world = self.world;
        let is_due = |action: &ActionOf<P>| match action {
            Action::Deliver(_) => true,
            Action::Timeout(_, timer) => world.protocol.compared().role(timer) == Role::Due,
            Action::Drop(_) => false,
        };
        let mut seen = Vec::new();
        while seen.len() < MOST_ROUNDS && !seen.contains(self.state()) {
            seen.push(self.state().clone());
            let mut enabled = Vec::new();
            self.world.actions(self.state(), &mut enabled);
            for action in enabled.into_iter().filter(|action| is_due(action) && !held(action)) {
                self.take_first(&|other| *other == action);
            }
        }
    }

    /// Takes the first enabled action that is `wanted`. Returns false if there is none.
    pub fn take_first(&mut self, wanted: &dyn Fn(&ActionOf<P>) -> bool) -> bool {
        let mut enabled = Vec::new();
        self.world.actions(self.state(), &mut enabled);
        let Some(action) = enabled.into_iter().find(wanted) else { return false };
        let next = self.world.next_state(self.state(), action).expect("an enabled action has a successor");
        self.walk.last_mut().expect("a path has a state").1 = Some(action);
        self.walk.push((next, None));
        true
    }
}

/// True for the same timer at the same actor, or for the same kind of message between the same actors.
pub fn same_kind<M, T: PartialEq>(one: &Action<M, T>, other: &Action<M, T>) -> bool {
    match (one, other) {
        (Action::Timeout(id, timer), Action::Timeout(other_id, other_timer)) => id == other_id && timer == other_timer,
        (Action::Deliver(one), Action::Deliver(other)) | (Action::Drop(one), Action::Drop(other)) => {
            (one.src, one.dst, discriminant(&one.msg)) == (other.src, other.dst, discriminant(&other.msg))
        }
        _ => false,
    }
}
