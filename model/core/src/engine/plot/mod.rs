//! Finds the runs of a model that follow a *plot*: a story's events in their order, with routine steps between them.
//!
//! Each model gives its steps lasting names ([`Move`]). The search sees only those names and numbered states, so it is
//! compiled once for all models.

mod search;
mod stepper;

use smallvec::SmallVec;

pub(crate) use self::search::play;
pub use self::search::{Played, Run};
pub(crate) use self::stepper::Table;
use super::protocol::Protocol;
use super::world::{ActionOf, World, WorldState};

/// A step of a model in the words of a story. `model/src/story/verbs.yaml` lists the verbs and their arguments.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub struct Move {
    pub verb: &'static str,
    /// One word per argument of the verb. Several words for the same value are separated by `|`.
    pub arguments: SmallVec<[&'static str; 4]>,
    /// The node that takes the step.
    pub at: &'static str,
    /// The node whose message it handles, or nothing.
    pub from: &'static str,
    /// True if the system takes the step by itself.
    pub is_routine: bool,
    /// Another event that the step brings about, as fencing the leader brings about an election.
    pub effect: Option<Box<Move>>,
}

impl Move {
    pub(crate) fn event(at: &'static str, verb: &'static str, arguments: &[&'static str]) -> Self {
        Self { verb, arguments: arguments.into(), at, from: "", is_routine: false, effect: None }
    }

    pub(crate) fn delivery(from: &'static str, to: &'static str, message: &'static str) -> Self {
        Self { from, ..Self::event(to, "deliver", &[from, to, message]).routine() }
    }

    pub(crate) fn routine(self) -> Self {
        self.routine_if(true)
    }

    pub(crate) fn routine_if(self, is_routine: bool) -> Self {
        Self { is_routine, ..self }
    }
}

/// An offset or an epoch as an argument. A negative one is `none`.
pub(crate) fn numeral(number: impl TryInto<usize>) -> &'static str {
    const WORDS: [&str; 17] =
        ["0", "1", "2", "3", "4", "5", "6", "7", "8", "9", "10", "11", "12", "13", "14", "15", "16"];
    number.try_into().map_or("none", |number| WORDS[number])
}

/// The names of the brokers, by their ids.
pub(crate) const BROKERS: [&str; 4] = ["A", "B", "C", "D"];

/// The position among `names` of the first argument that is one of them.
pub(crate) fn named(names: &[&str], arguments: &[&str]) -> Option<u8> {
    arguments.iter().find_map(|word| (0..).zip(names).find_map(|(id, name)| (name == word).then_some(id)))
}

/// The first reason whose condition is true.
pub(crate) fn first_reason(reasons: &[(bool, &str)]) -> Option<String> {
    reasons.iter().find(|(applies, _)| *applies).map(|(_, reason)| (*reason).to_owned())
}

/// A line of a story.
#[derive(Clone, Copy, Debug)]
#[expect(clippy::exhaustive_structs, reason = "hidden")]
pub struct Line {
    /// True if the system comes to rest before this line.
    pub waits: bool,
    /// False if the line takes no step of the model, as a hold does.
    pub is_event: bool,
}

/// What a step does before a certain line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(clippy::exhaustive_enums, reason = "hidden")]
pub enum Turn {
    Waits,
    Routine,
    /// It is the event of this many lines.
    Tells(usize),
}

/// A story as the search needs it.
#[expect(clippy::exhaustive_structs, reason = "hidden")]
pub struct Plot<'a> {
    /// The story's lines, and then one that releases everything.
    pub lines: Vec<Line>,
    /// Takes the index of the next line, which is the number of lines after the last.
    pub turn: &'a dyn Fn(usize, &Move) -> Turn,
}

/// How a model speaks in stories.
pub struct Verbs<P: Protocol> {
    pub(crate) name: fn(&World<P>, &WorldState<P>, &ActionOf<P>) -> Move,
    /// Why no step with this verb and these arguments is enabled, if the state shows that.
    pub(crate) obstacle: fn(&P, &WorldState<P>, &str, &[&str]) -> Option<String>,
}
