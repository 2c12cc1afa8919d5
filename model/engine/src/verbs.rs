//! What a model declares so that `plot` can search for a story: a name for each step, and why an event has no step.
//!
//! Only a named check in Kafka's code or a contradiction within the story lets a report say "cannot happen". The good
//! behaviour of a modelled client is neither, and nor is an event that the model lacks.

use smallvec::SmallVec;

use super::protocol::Protocol;
use super::world::{ActionOf, World, WorldState};

/// A step of a model in the words of a story. `model/src/story/verbs.yaml` lists the verbs and their arguments.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Move {
    pub verb: &'static str,
    /// One word per argument of the verb. Several words for the same value are separated by `|`.
    pub arguments: SmallVec<&'static str, 4>,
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
    pub rivals: u8,
    pub deviation: Option<Deviation>,
}

/// How a step changes the difference between the model and old releases. The model's state does not show that.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Deviation {
    /// Old releases did something else in this step.
    Begins(Since),
    /// After this step, that no longer matters for any obstacle.
    Ends,
}

impl Move {
    #[must_use]
    pub fn event(at: &'static str, verb: &'static str, arguments: &[&'static str]) -> Self {
        let arguments = SmallVec::from(arguments);
        let (is_routine, is_blocked, idle, effect, rivals, deviation) = Default::default();
        Self { verb, arguments, at, from: "", is_routine, is_blocked, idle, effect, rivals, deviation }
    }

    /// True for an election that `broker` would have won if the partition listed its replicas in another order.
    #[must_use]
    pub fn has_rival(&self, broker: &str) -> bool {
        named(&BROKERS, &[broker]).is_some_and(|id| self.rivals >> id & 1 == 1)
    }

    #[must_use]
    pub fn delivery(from: &'static str, to: &'static str, message: &'static str) -> Self {
        Self { from, ..Self::event(to, "deliver", &[from, to, message]).routine() }
    }

    #[must_use]
    pub fn routine(self) -> Self {
        self.routine_if(true)
    }

    #[must_use]
    pub fn routine_if(self, is_routine: bool) -> Self {
        Self { is_routine, ..self }
    }
}

/// An offset or an epoch as an argument. A negative one is `none`.
pub fn numeral(number: impl TryInto<usize>) -> &'static str {
    const WORDS: [&str; 17] =
        ["0", "1", "2", "3", "4", "5", "6", "7", "8", "9", "10", "11", "12", "13", "14", "15", "16"];
    number.try_into().map_or("none", |number| WORDS[number])
}

/// The names of the brokers, by their ids.
pub const BROKERS: [&str; 4] = ["A", "B", "C", "D"];

/// The position among `names` of the first argument that is one of them.
#[must_use]
pub fn named(names: &[&str], arguments: &[&str]) -> Option<u8> {
    arguments.iter().find_map(|word| (0..).zip(names).find_map(|(id, name)| (name == word).then_some(id)))
}

/// How a model speaks in stories.
pub struct Verbs<P: Protocol> {
    /// It must also name the steps that only [`Self::unlimited`] has.
    pub name: fn(&World<P>, &WorldState<P>, &ActionOf<P>) -> Move,
    /// Why no step with this verb and these arguments is enabled, if the state shows that.
    pub obstacle: fn(&P, &WorldState<P>, &str, &[&str]) -> Option<Obstacle>,
    /// True after a fault that makes Kafka's client retry a request, if the model's client does not.
    pub may_retry: fn(&WorldState<P>) -> bool,
    /// The model without the budgets that routine steps use up. Its steps are listed, and never taken.
    pub unlimited: fn(&P) -> P,
    /// Names the limit that blocks a step.
    pub limit: fn(&P, &WorldState<P>, &Move) -> String,
    /// The work that is left at the end of a story, and that no property is about.
    pub left_undone: fn(&P, &P::Actors) -> Option<Undone>,
}

impl<P: Protocol> Verbs<P> {
    /// A step counts as forbidden only if the state shows the protocol's reason.
    pub fn why_not(&self, protocol: &P, state: &WorldState<P>, verb: &str, arguments: &[&str]) -> Obstacle {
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

/// Work that is left at the end of a story, with the sentences that say why.
#[derive(Clone, Debug)]
pub enum Undone {
    /// A client has stopped for good, which fails the story.
    Stuck(String),
    /// A simplification of the model keeps the work from being done.
    ByModel(String),
}

/// What prevents a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum By {
    /// This method of Kafka refuses the step.
    Check(&'static str),
    /// The step contradicts the story, as the crash of a broker that is down does.
    Story,
    /// The model has no room for the step, or leaves it out. That says nothing about Kafka.
    Limit,
    /// Nothing prevents it. The model has no step because the state would stay the same, so the story goes on.
    NoEffect,
}

/// A behaviour that the model has in every release, but Kafka only from a certain one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Since {
    pub release: &'static str,
    /// What the earlier releases did.
    pub before: &'static str,
}

/// Why a step does not happen in a state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Obstacle {
    pub by: By,
    pub reason: String,
    /// The first release for which the reason holds.
    since: Option<Since>,
    /// True if the reason may not hold after a step in which old releases did something else.
    depends_on_deviation: bool,
}

impl Obstacle {
    #[must_use]
    pub fn new(by: By, reason: &str) -> Self {
        Self { by, reason: reason.to_owned(), since: None, depends_on_deviation: false }
    }

    #[must_use]
    pub fn only(by: By, reason: &str) -> Option<Self> {
        Self::first(&[(true, by, reason)])
    }

    /// The first reason whose condition is true.
    #[must_use]
    pub fn first(reasons: &[(bool, By, &str)]) -> Option<Self> {
        reasons.iter().find(|(applies, ..)| *applies).map(|&(_, by, reason)| Self::new(by, reason))
    }

    /// Makes `node` the subject of the reason.
    #[must_use]
    pub fn of(self, node: &str) -> Self {
        Self { reason: format!("{node} {}", self.reason), ..self }
    }

    /// Makes it a limit of the model in the releases before `release`. `before` says what those did.
    #[must_use]
    pub fn since(self, release: &'static str, before: &'static str) -> Self {
        Self { since: Some(Since { release, before }), ..self }
    }

    /// Makes it a limit of the model while a [`Deviation`] lasts in some run.
    #[must_use]
    pub fn unless_deviated(self) -> Self {
        Self { depends_on_deviation: true, ..self }
    }

    pub(super) fn in_release(self, is_before: &dyn Fn(&str) -> bool, deviation: Option<Since>) -> Self {
        let mut reasons = self.since.into_iter().chain(deviation.filter(|_| self.depends_on_deviation));
        let Some(Since { release: first, before }) = reasons.find(|since| is_before(since.release)) else {
            return self;
        };
        let reason = self.reason.split_once("; see ").map_or(&*self.reason, |(reason, _)| reason);
        Self::new(By::Limit, &format!("{reason} in the model, but before Kafka {first}, {before}"))
    }
}
