//! Answers a question that a user's program asks of a configuration's states. `model/examples/own_question.rs` is such a program.

use std::any::{Any, type_name};
use std::sync::Arc;
use std::time::Instant;

use super::{ModelInstance, Registry};
use crate::engine::limits::{Limits, Progress};
use crate::engine::path::Indices;
use crate::engine::protocol::Protocol;
use crate::engine::runs::{Cost, Shortest};
use crate::engine::search::{Number, Visit, search};
use crate::engine::world::{ActionOf, World, WorldState};

/// Receives the states before and after a step. Their type is erased, so that the search is compiled in this optimised crate.
pub(super) type Wanted<'a> = &'a mut dyn FnMut(&dyn Any, &dyn Any) -> bool;

impl Registry {
    /// Finds the shortest path whose last step is `wanted`, and returns it with its configuration.
    ///
    /// `name` is any configuration of the model `P`, and can have changes, as in `replication/4.4/starter-2:chosen=1`.
    /// `wanted` receives the states before and after each step. Its first call has the initial state as both, so an invariant
    /// of the second state covers every state. Nothing is cached, so it may read any field.
    ///
    /// If the result has neither a path nor a cut, no such step exists within the bounds. The error says why the name is
    /// invalid, or that it belongs to another model.
    pub fn shortest_path<P: Protocol>(
        &self,
        name: &str,
        limits: &Limits,
        mut wanted: impl FnMut(&WorldState<P>, &WorldState<P>) -> bool,
    ) -> Result<(Arc<dyn ModelInstance>, Shortest), String> {
        let instance = self.resolve(name).map_err(|error| error.to_string())?;
        let other_model = || format!("{name} is not a configuration of the model {}", type_name::<P>());
        let mut has_other_states = false;
        let found = instance.shortest_path(limits, &mut |before, after| {
            let step = before.downcast_ref().zip(after.downcast_ref());
            has_other_states = step.is_none();
            step.is_none_or(|(before, after)| wanted(before, after))
        });
        if has_other_states { Err(other_model()) } else { Ok((instance, found)) }
    }
}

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

pub(super) fn shortest_path<P: Protocol>(world: &World<P>, limits: &Limits, wanted: Wanted<'_>) -> Shortest {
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
