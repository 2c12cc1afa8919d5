//! Finds the runs of a model that follow a *plot*: a story's events in their order, with routine steps between them.
//!
//! Each model gives its steps lasting names ([`Move`]). The search sees only those names and numbered states, so it is
//! compiled once for all models.
//!
//! A state without a further step can be at rest, or it can have used up a budget. To tell the two apart, the search also
//! lists each state's steps in a copy of the model that has no budgets (`Verbs::unlimited`).

mod graph;
mod obstacle;
mod search;

use fencepost_fixtures::variants::KafkaRelease;
use smallvec::SmallVec;

pub use self::graph::Run;
pub use self::obstacle::{By, Obstacle, Since};
pub(crate) use self::search::play;
pub use self::search::{Blocked, Played};
use super::limits::Limits;
use super::protocol::Protocol;
use super::survey::Facts;
use super::world::{ActionOf, World, WorldState};

/// A step of a model in the words of a story. `model/src/story/verbs.yaml` lists the verbs and their arguments.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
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
    /// True if the protocol has this step, but a limit of the model prevents it.
    pub is_blocked: bool,
    /// Why the step does not do what its verb suggests.
    pub idle: Option<&'static str>,
    /// Another event that the step brings about, as fencing the leader brings about an election.
    pub effect: Option<Box<Move>>,
    /// For such an election, the brokers that win it with another order of the replicas, one bit each.
    pub(crate) rivals: u8,
    pub(crate) deviation: Option<Deviation>,
}

/// How a step changes the difference between the model and old releases. The model's state does not show that.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Deviation {
    /// Old releases did something else in this step.
    Begins(Since),
    /// After this step, that no longer matters for any obstacle.
    Ends,
}

impl Move {
    pub(crate) fn event(at: &'static str, verb: &'static str, arguments: &[&'static str]) -> Self {
        let arguments = SmallVec::from_slice(arguments);
        let (is_routine, is_blocked, idle, effect, rivals, deviation) = Default::default();
        Self { verb, arguments, at, from: "", is_routine, is_blocked, idle, effect, rivals, deviation }
    }

    /// True for an election that `broker` would have won if the partition listed its replicas in another order.
    #[must_use]
    pub fn has_rival(&self, broker: &str) -> bool {
        named(&BROKERS, &[broker]).is_some_and(|id| self.rivals >> id & 1 == 1)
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

/// A story as the search needs it.
pub struct Plot<'a> {
    /// The story's lines, and then one that releases everything.
    pub lines: Vec<Line<'a>>,
    /// Takes the index of the next line, which is the number of lines after the last.
    pub turn: &'a dyn Fn(usize, &Move) -> Turn,
    /// The oldest release that the design stands for.
    pub release: Option<KafkaRelease>,
}

/// How a model speaks in stories.
pub struct Verbs<P: Protocol> {
    /// It must also name the steps that only [`Self::unlimited`] has.
    pub(crate) name: fn(&World<P>, &WorldState<P>, &ActionOf<P>) -> Move,
    /// Why no step with this verb and these arguments is enabled, if the state shows that.
    pub(crate) obstacle: fn(&P, &WorldState<P>, &str, &[&str]) -> Option<Obstacle>,
    /// True after a fault that makes Kafka's client retry a request, if the model's client does not.
    pub(crate) may_retry: fn(&WorldState<P>) -> bool,
    /// The model without the budgets that routine steps use up. Its steps are listed, and never taken.
    pub(crate) unlimited: fn(&P) -> P,
    /// Names the limit that blocks a step.
    pub(crate) limit: fn(&P, &WorldState<P>, &Move) -> String,
    /// Always `survey::play`, which needs more than [`Protocol`] promises.
    pub(crate) play: fn(&P, &Plot<'_>, &Limits) -> Played,
}

impl<P: Protocol> Verbs<P> {
    /// A step counts as forbidden only if the state shows the protocol's reason.
    pub(crate) fn why_not(&self, protocol: &P, state: &WorldState<P>, verb: &str, arguments: &[&str]) -> Obstacle {
        let own = || (self.obstacle)(protocol, state, verb, arguments);
        let obstacle = match (verb, arguments) {
            // Kafka sends these again and again, whereas the models send one only if it can change something.
            ("deliver", [_, _, "" | "fetch" | "fetch_reply"]) => own()
                .filter(|obstacle| obstacle.by == By::Story)
                .or_else(|| Obstacle::only(By::Limit, "no such message is in flight, and the model repeats no fetch")),
            ("deliver", _) if (self.may_retry)(state) => Obstacle::only(
                By::Limit,
                "no such message is in flight, but a real client may have retried its request",
            ),
            ("deliver", _) => Obstacle::only(By::Story, "no such message is in flight"),
            _ => own(),
        };
        obstacle.unwrap_or_else(|| Obstacle::new(By::Limit, "the model has no such step in that state"))
    }
}

/// A state, as the numbers of its parts. The initial state has only zeros.
pub(crate) type State = [u32; 8];

/// A model with numbered states and named steps.
pub(crate) trait Stepper {
    /// Selects the state for the other methods.
    fn enter(&mut self, state: &State);
    /// Lists the steps with their actions' indices. Blocked steps have no index.
    fn moves(&mut self, moves: &mut Vec<(Option<usize>, Move)>);
    /// Takes the action with this index, after [`Self::moves`].
    fn take(&mut self, action: usize) -> State;
    /// `wanted` never grows from one call to the next.
    fn facts(&mut self, wanted: Facts) -> Facts;
    fn obstacle(&self, verb: &str, arguments: &[&str]) -> Obstacle;
    /// See [`Verbs::limit`].
    fn limit(&self, step: &Move) -> String;
}
