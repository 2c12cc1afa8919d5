//! How each state was first reached, in two bytes per state and one bit per step.

use super::space::StepAt;
use crate::flags::ones;
use crate::path::Indices;

/// The steps from some consecutive states.
pub(super) struct Branches {
    first_parent: u32,
    /// The number of steps from each state.
    counts: Box<[u16]>,
    /// One bit per step, set if it found a new state.
    won: Box<[u64]>,
}

impl Branches {
    pub(super) fn new(first_parent: u32, counts: &[usize], winners: impl Iterator<Item = usize>) -> Self {
        let mut won = vec![0; counts.iter().sum::<usize>().div_ceil(64)];
        winners.for_each(|position| won[position / 64] |= 1 << (position % 64));
        let counts = counts.iter().map(|count| u16::try_from(*count).expect("a state has fewer than 65,536 actions"));
        Self { first_parent, counts: counts.collect(), won: won.into() }
    }

    fn new_states(&self) -> usize {
        self.won.iter().map(|word| word.count_ones() as usize).sum()
    }

    /// The positions of the steps that found new states, in ascending order.
    fn winners(&self) -> impl Iterator<Item = usize> {
        self.won.iter().enumerate().flat_map(|(word, bits)| ones(*bits).map(move |bit| word * 64 + bit))
    }
}

/// The breadth-first search tree, from which the shortest path to a state is rebuilt. State 0 is the initial state.
#[derive(Default)]
pub(crate) struct Tree {
    /// The blocks of steps in search order, each with the number of the first new state that it found.
    branches: Vec<(usize, Branches)>,
    found: usize,
}

impl Tree {
    pub(super) fn states(&self) -> usize {
        1 + self.found
    }

    pub(super) fn add(&mut self, branches: Branches) {
        let first = self.states();
        self.found += branches.new_states();
        self.branches.push((first, branches));
    }

    /// Returns the step that first reached `state`. `None` for the initial state, and for a state that was not found.
    pub(super) fn step_to(&self, state: usize) -> Option<StepAt> {
        let at = self.branches.partition_point(|(first, _)| *first <= state).checked_sub(1)?;
        let (first, branches) = &self.branches[at];
        let mut action = branches.winners().nth(state - first)?;
        for (state, count) in (branches.first_parent..).zip(&branches.counts) {
            let Some(rest) = action.checked_sub(usize::from(*count)) else { return Some(StepAt { state, action }) };
            action = rest;
        }
        unreachable!("every step belongs to a state")
    }

    pub(super) fn path(&self, state: u32) -> Indices {
        let steps = std::iter::successors(self.step_to(state as usize), |step| self.step_to(step.state as usize));
        let mut path: Vec<_> = steps.map(|step| step.action).chain([0]).collect();
        path.reverse();
        Indices(path)
    }
}
