//! A model with numbered states and moves. This is the only part of a story's search that is generic.

use foldhash::fast::RandomState;
use indexmap::IndexSet;
use stateright::Model;

use super::Move;
use crate::engine::protocol::Protocol;
use crate::engine::survey::Facts;
use crate::engine::world::{World, WorldState};

/// The initial state has the number 0.
pub(crate) trait Stepper {
    /// Takes the steps for which `wanted` returns a value. Returns that value, the action's index and the next state.
    fn steps(&mut self, state: usize, wanted: &mut dyn FnMut(Move) -> Option<usize>) -> Vec<[usize; 3]>;
    fn facts(&self, state: usize, wanted: Facts) -> Facts;
}

pub(crate) struct Table<P: Protocol> {
    world: World<P>,
    states: IndexSet<WorldState<P>, RandomState>,
}

impl<P: Protocol> Table<P> {
    pub(crate) fn new(world: World<P>) -> Self {
        Self { states: IndexSet::from_iter([world.initial()]), world }
    }
}

impl<P: Protocol> Stepper for Table<P> {
    fn steps(&mut self, state: usize, wanted: &mut dyn FnMut(Move) -> Option<usize>) -> Vec<[usize; 3]> {
        let (mut actions, mut steps) = (Vec::new(), Vec::new());
        self.world.actions(&self.states[state], &mut actions);
        let verbs = P::VERBS.expect("the model has stories");
        for (index, action) in actions.into_iter().enumerate() {
            if let Some(value) = wanted((verbs.name)(&self.world, &self.states[state], &action)) {
                let next = self.world.next_state(&self.states[state], action).expect("a listed action can be taken");
                steps.push([value, index, self.states.insert_full(next).0]);
            }
        }
        steps
    }

    fn facts(&self, state: usize, wanted: Facts) -> Facts {
        wanted.of(&self.world, &self.states[state])
    }
}
