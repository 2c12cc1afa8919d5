//! Searches for the first step that meets a predicate from a user's program.

use std::any::Any;
use std::time::Instant;

use crate::limits::{Limits, Progress};
use crate::path::Indices;
use crate::protocol::Protocol;
use crate::runs::{Cost, Shortest};
use crate::search::{Number, Visit, search};
use crate::world::{ActionOf, World, WorldState};

/// Receives the states before and after a step. Their type is erased, so that the search is compiled in the model's crate.
pub type Wanted<'a> = &'a mut dyn FnMut(&dyn Any, &dyn Any) -> bool;

struct Finder<'a> {
    wanted: Wanted<'a>,
    /// The state in which the first wanted step starts, and the index of its action.
    found: Option<(Number, u16)>,
    steps: u64,
    /// The state that was expanded last.
    last: Option<Number>,
}

impl<P: Protocol> Visit<P> for Finder<'_> {
    fn step(&mut self, _: &World<P>, step: (&WorldState<P>, &ActionOf<P>, &WorldState<P>), from: Number, index: u16) {
        self.steps += 1;
        self.last = Some(from);
        if self.found.is_none() && (self.wanted)(step.0, step.2) {
            self.found = Some((from, index));
        }
    }

    fn done(&self) -> bool {
        self.found.is_some()
    }
}

pub(crate) fn shortest_path<P: Protocol>(world: &World<P>, limits: &Limits, wanted: Wanted<'_>) -> Shortest {
    let (start, initial) = (Instant::now(), world.initial());
    if wanted(&initial, &initial) {
        let progress = Progress { unique: 1, generated: 1, depth: 1 };
        return Shortest { path: Some(Indices(vec![0])), progress, cut: None, cost: Cost::since(start) };
    }
    let mut finder = Finder { wanted, found: None, steps: 0, last: None };
    let searched = search(world, usize::MAX, limits, &mut finder);
    let path = finder.found.map(|(from, index)| searched.tree.path_and(from, index));
    let depth = finder.last.map_or(1, |state| searched.tree.path(state).0.len() as u64) + u64::from(path.is_some());
    let progress = Progress { unique: searched.tree.len() as u64, generated: finder.steps + 1, depth };
    Shortest { path, progress, cut: searched.cut, cost: Cost::since(start) }
}
