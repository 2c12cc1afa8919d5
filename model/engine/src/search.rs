//! A breadth-first search that shows every whole state and step to a visitor.
//!
//! It is for tests and tools that need to see them. The checker uses the faster [`survey`](crate::survey).

use std::collections::HashSet;
use std::hash::BuildHasherDefault;

use nohash_hasher::NoHashHasher;
use stateright::Model;

use crate::limits::{Limits, Silent, StopReason};
use crate::path::Indices;
use crate::protocol::Protocol;
use crate::state_space::StateSpace;
use crate::survey::{Request, SearchResult};
use crate::world::{ActionOf, World, WorldState};

/// Identifies a state by its position in the order of discovery.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Number(u32);

/// The callbacks that [`search`] makes for each state and step.
pub trait Visit<P: Protocol> {
    /// Called once for each state, when it is first reached.
    fn state(&mut self, world: &World<P>, state: &WorldState<P>, number: Number) {
        let _ = (world, state, number);
    }
    /// Called for each step. `number` identifies the source state, and `index` is the action's index in that state.
    fn step(
        &mut self,
        world: &World<P>,
        step: (&WorldState<P>, &ActionOf<P>, &WorldState<P>),
        number: Number,
        index: u16,
    ) {
        let _ = (world, step, number, index);
    }
    /// Returns true to stop the search.
    fn done(&self) -> bool;
}

/// The parent and action by which each state was first reached.
#[derive(Debug, Default)]
pub struct Tree {
    parents: Vec<(u32, u16)>,
}

impl Tree {
    /// Returns the shortest path to a state.
    #[must_use]
    pub fn path(&self, number: Number) -> Indices {
        let mut reversed = Vec::new();
        let mut at = number.0;
        while let Some((parent, index)) = self.parents.get(at as usize) {
            reversed.push(usize::from(*index));
            if *parent == u32::MAX {
                break;
            }
            at = *parent;
        }
        reversed.reverse();
        Indices(reversed)
    }

    /// Returns the shortest path to a state, followed by the action `index`.
    #[must_use]
    pub fn path_and(&self, number: Number, index: u16) -> Indices {
        let mut path = self.path(number);
        path.0.push(usize::from(index));
        path
    }

    /// Returns the number of states found.
    #[must_use]
    pub(crate) fn len(&self) -> usize {
        self.parents.len()
    }
}

/// The result of [`search`].
#[derive(Debug)]
pub struct Searched {
    /// The shortest paths to all states found.
    pub tree: Tree,
    /// The limit that stopped the search, if any. `None` also if the visitor or the `bound` argument stopped it.
    pub cut: Option<StopReason>,
}

/// The number of states expanded between two checks of the limits.
const BLOCK: usize = 4096;

/// Visits the states in breadth-first order, and stops once it has found `bound` of them.
pub fn search<P: Protocol>(world: &World<P>, bound: usize, limits: &Limits, visit: &mut impl Visit<P>) -> Searched {
    let hasher = super::world::STATE_HASHER;
    let mut seen = HashSet::<u64, BuildHasherDefault<NoHashHasher<u64>>>::default();
    let mut tree = Tree::default();
    let bound = bound.min(u32::MAX as usize - 1);
    let mut level = Vec::new();
    for (index, state) in world.init_states().into_iter().enumerate() {
        if seen.insert(hasher.hash_one(&state)) {
            let number = Number(tree_number(&tree));
            tree.parents.push((u32::MAX, u16::try_from(index).unwrap_or(u16::MAX)));
            visit.state(world, &state, number);
            level.push((state, number));
        }
    }
    let mut actions = Vec::new();
    let mut expanded = 0_usize;
    while !level.is_empty() {
        let mut next_level = Vec::new();
        for (state, number) in level {
            if visit.done() || tree.len() >= bound {
                return Searched { tree, cut: None };
            }
            if expanded.is_multiple_of(BLOCK)
                && let Some(cut) = limits.reached(tree.len() as u64)
            {
                return Searched { tree, cut: Some(cut) };
            }
            expanded += 1;
            actions.clear();
            world.actions(&state, &mut actions);
            for (index, action) in actions.iter().enumerate() {
                let Some(next) = world.next_state(&state, *action) else { continue };
                let index = u16::try_from(index).unwrap_or(u16::MAX);
                visit.step(world, (&state, action, &next), number, index);
                if seen.insert(hasher.hash_one(&next)) {
                    let next_number = Number(tree_number(&tree));
                    tree.parents.push((number.0, index));
                    visit.state(world, &next, next_number);
                    next_level.push((next, next_number));
                }
            }
        }
        level = next_level;
    }
    Searched { tree, cut: None }
}

fn tree_number(tree: &Tree) -> u32 {
    u32::try_from(tree.len()).unwrap_or(u32::MAX - 1)
}

/// The coverage labels found among the first states of a configuration.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Labels {
    /// For each label, true if a step had it.
    pub met: Vec<bool>,
    /// The reason why the search stopped early, if it did.
    pub cut: Option<StopReason>,
}

#[must_use]
pub fn labels_in(space: StateSpace, count: usize, bound: usize, limits: &Limits) -> Labels {
    let enough = |survey: &SearchResult| survey.progress.unique >= bound as u64;
    let survey =
        space.survey(&Request { properties: 0, label_states: bound, enough: &enough, ..Request::new(limits, &Silent) });
    Labels { met: survey.labels(count, bound), cut: survey.cut }
}
