//! A configuration in the words of a story.

use fencepost_engine::limits::Limits;
use fencepost_engine::path::Indices;
use fencepost_engine::plot::{Played, Plot};
use fencepost_engine::protocol::Catalogue;
use fencepost_engine::verbs::{Move, Obstacle, Undone};
use stateright::Model;

use super::Typed;

pub trait Stories {
    /// The same actions in the words of a story, if the model has stories.
    fn next_moves(&self, path: &Indices) -> Vec<Move>;
    /// The actions of the path itself in those words.
    fn moves_on(&self, path: &Indices) -> Vec<Move>;
    /// Why a story's event cannot follow a path. `None` if the model has no stories.
    fn why_not(&self, path: &Indices, verb: &str, arguments: &[&str]) -> Option<Obstacle>;
    /// Any limit of the model that the path has reached.
    fn limit_after(&self, path: &Indices) -> Option<String>;
    /// See `Verbs::left_undone`.
    fn left_undone(&self, path: &Indices) -> Option<Undone>;
    /// Searches the runs that tell a story. `None` if the model has no stories.
    fn play(&self, plot: &Plot<'_>, limits: &Limits) -> Option<Played>;
}

impl<P: Catalogue> Stories for Typed<P> {
    fn next_moves(&self, path: &Indices) -> Vec<Move> {
        let Some(verbs) = P::VERBS else { return Vec::new() };
        let (world, mut actions) = (self.world(), Vec::new());
        let state =
            &(self.1.compiled.walk)(&world, path).expect("the path comes from this configuration")[path.steps()].0;
        world.actions(state, &mut actions);
        actions.iter().map(|action| (verbs.name)(&world, state, action)).filter(|step| !step.is_blocked).collect()
    }

    fn moves_on(&self, path: &Indices) -> Vec<Move> {
        let (Some(verbs), world) = (P::VERBS, self.world()) else { return Vec::new() };
        let states = (self.1.compiled.walk)(&world, path).expect("the path comes from this configuration");
        states.iter().filter_map(|(state, action)| Some((verbs.name)(&world, state, action.as_ref()?))).collect()
    }

    fn why_not(&self, path: &Indices, verb: &str, arguments: &[&str]) -> Option<Obstacle> {
        Some(P::VERBS?.why_not(
            &self.0.protocol,
            &(self.1.compiled.walk)(&self.world(), path).ok()?[path.steps()].0,
            verb,
            arguments,
        ))
    }

    fn limit_after(&self, path: &Indices) -> Option<String> {
        let obstacle = (P::VERBS?.obstacle)(
            &self.0.protocol,
            &(self.1.compiled.walk)(&self.world(), path).ok()?[path.steps()].0,
            "",
            &[],
        );
        obstacle.map(|obstacle| obstacle.reason)
    }

    fn left_undone(&self, path: &Indices) -> Option<Undone> {
        (P::VERBS?.left_undone)(
            &self.0.protocol,
            &(self.1.compiled.walk)(&self.world(), path).ok()?[path.steps()].0.actors,
        )
    }

    fn play(&self, plot: &Plot<'_>, limits: &Limits) -> Option<Played> {
        Some(self.1.compiled.play?(&self.0.protocol, plot, limits))
    }
}
