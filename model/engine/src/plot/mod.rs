//! Finds the runs of a model that follow a *plot*: a story's events in their order, with routine steps between them.
//!
//! Each model gives its steps lasting names ([`Move`]). The search sees only those names and numbered states, so it is
//! compiled once for all models.
//!
//! A state without a further step can be at rest, or it can have used up a budget. To tell the two apart, the search also
//! lists each state's steps in a copy of the model that has no budgets (`Verbs::unlimited`).

mod graph;
mod search;

use std::any::Any;

pub use self::graph::{Run, Sighting};
pub(crate) use self::search::play;
pub use self::search::{Blocked, Played};
use super::flags::PropertyFlags;
use super::timeline::Phrase;
use super::verbs::{Move, Obstacle};

/// A line of a story.
#[derive(Clone, Copy, Debug)]
pub struct Line<'a> {
    /// True if the system comes to rest before this line.
    pub waits: bool,
    /// The verb and its arguments. `None` if the line takes no step of the model, as a hold does.
    pub event: Option<(&'a str, &'a [&'a str])>,
}

/// What a step does before a certain line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Turn {
    Waits,
    Routine,
    /// It is the event of this many lines.
    Tells(usize),
}

/// Words that the search looks for in every step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sought {
    pub phrase: Phrase,
    /// Only the step that tells the line with this number counts, and the later ones. With 0, every step does.
    pub from_line: usize,
}

/// A story as the search needs it.
pub struct Plot<'a> {
    /// The story's lines, and then one that releases everything.
    pub lines: Vec<Line<'a>>,
    /// Takes the index of the next line, which is the number of lines after the last.
    pub turn: &'a dyn Fn(usize, &Move) -> Turn,
    /// True if the design also stands for a release before the one with this name.
    pub is_before: &'a dyn Fn(&str) -> bool,
    /// The same model without one of its rules, for [`Played::differs`].
    pub baseline: Option<&'a dyn Any>,
    /// The words for [`Played::sightings`]. A search with any forgets nothing, because a step's words can show all of a state.
    pub sought: &'a [Sought],
}

/// A state, as the numbers of its parts. The initial state has only zeros.
pub(crate) type State = [u32; 8];

/// A model with numbered states and named steps.
pub(crate) trait Stepper {
    /// Selects the state for the other methods.
    fn enter(&mut self, state: &State);
    /// Calls `each` for every step, with its action's index. Blocked steps have no index.
    fn moves(&mut self, each: &mut dyn FnMut(Option<usize>, &Move));
    /// Takes the action with this index, after [`Self::moves`].
    fn take(&mut self, action: usize) -> State;
    /// The words of that action's step, after [`Self::moves`].
    fn words(&self, action: usize) -> Vec<String>;
    /// `wanted` never grows from one call to the next.
    fn flags(&mut self, wanted: PropertyFlags) -> PropertyFlags;
    fn obstacle(&self, verb: &str, arguments: &[&str]) -> Obstacle;
    /// See `Verbs::limit`.
    fn limit(&self, step: &Move) -> String;
}
