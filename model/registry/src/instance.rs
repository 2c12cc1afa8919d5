//! A configuration of any protocol, as the commands see it.

use std::any::Any;
use std::net::SocketAddr;
use std::sync::Arc;

use timely::worker::Worker;

use super::UnknownName;
use super::config::{Question, QuestionError, ResolvedConfig};
use super::traces::Exporter;
use fencepost_engine::assertion::FailedAssertion;
use fencepost_engine::comparison::Graph;
use fencepost_engine::condition::ConditionScope;
use fencepost_engine::distributed::fingerprint::Width;
use fencepost_engine::distributed::live::{Live, Stopped};
use fencepost_engine::distributed::settle::Explored;
use fencepost_engine::events::Observed;
use fencepost_engine::fair::{Runs, Stall};
use fencepost_engine::flags::PropertyFlags;
use fencepost_engine::goals::{AimError, MissError, Sought};
use fencepost_engine::limits::{Limits, Observer, StopReason};
use fencepost_engine::path::{Indices, PathError};
use fencepost_engine::plot::{Played, Plot};
use fencepost_engine::predicate::Wanted;
use fencepost_engine::protocol::{Aim, Claim, Protocol, Tier, Walks};
use fencepost_engine::runs::{Counted, Order, Shortest};
use fencepost_engine::script::{Script, Steering};
use fencepost_engine::search::Labels;
use fencepost_engine::simulate::Random;
use fencepost_engine::state_space::StateSpace;
use fencepost_engine::swarm::Sample;
use fencepost_engine::timeline::Timeline;
use fencepost_engine::verbs::{Move, Obstacle, Undone};

/// The description of a property, for reports.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Property {
    /// The property's id in the specification, such as `S3`.
    pub id: &'static str,
    /// The property as a one-line statement.
    pub statement: &'static str,
    /// The condition under which the property is expected to hold. Empty if it is unconditional.
    pub assumption: &'static str,
}

impl Property {
    pub(super) fn of<P: Protocol>(claim: &Claim<P>) -> Self {
        Self { id: claim.id, statement: claim.statement, assumption: claim.assumption }
    }
}

/// A configuration of any protocol, with the protocol's type hidden.
///
/// The commands reach a model only through this trait, so each search is compiled once per model, in this optimised crate.
/// A path is the [`Indices`] of its actions in one configuration. A [`Script`] holds the actions themselves, and so can be
/// repeated in another configuration of the same model. A property is given by its index in [`Self::properties`].
pub trait ModelInstance: Send + Sync {
    /// Returns the full name, in the form `PROTOCOL/VARIANT[+MUTANT]/BOUNDS`.
    fn name(&self) -> &str;
    /// Returns the name that selects a built-in model's variants, matrix, findings and other data. For a user's protocol,
    /// that is [`OWN_MODEL`](super::OWN_MODEL), even if it has a built-in one's name.
    fn model(&self) -> &'static str;
    /// Returns the size class, which decides if `check` runs it by default.
    fn tier(&self) -> Tier;
    /// Returns a one-line description of what the bounds are chosen to test.
    fn reason(&self) -> &'static str;
    /// Returns the random walks that replace an exhaustive search, if any.
    fn walks(&self) -> Option<Walks>;
    /// Returns the properties, in the order of their bits in [`Counted`].
    fn properties(&self) -> Vec<Property>;
    /// Returns the names of the coverage labels that steps can have.
    fn label_names(&self) -> &'static [&'static str];
    /// Searches all states on `threads` threads, or takes the random walks, and checks every property.
    fn count(&self, order: Order, threads: usize, limits: &Limits, observer: &dyn Observer) -> Counted;
    /// Finds the shortest path to a violation of the property with this index.
    fn shortest(&self, property: usize, limits: &Limits, observer: &dyn Observer) -> Shortest;
    /// Collects the labels of the steps among the first `bound` states.
    fn labels(&self, bound: usize, limits: &Limits) -> Labels;
    /// Describes each step of a path in one or two lines.
    fn narrate(&self, path: &Indices) -> Result<Vec<String>, PathError>;
    /// Returns the properties that the last state of a path violates.
    fn violated(&self, path: &Indices) -> Result<Vec<Property>, PathError>;
    /// Returns the sequence diagram of a path as Mermaid text.
    fn mermaid(&self, path: &Indices) -> Result<String, PathError>;
    /// Finds the shortest path to each of `aims`, which are property violations or steps with given coverage labels.
    fn seek(&self, aims: &[&Aim], limits: &Limits) -> Result<Sought, AimError>;
    /// Returns the number of steps after which `path` first reaches the violation or step `aim`, or `None` if it never
    /// does.
    fn met_at(&self, aim: &Aim, path: &Indices) -> Result<Option<usize>, MissError>;
    /// Returns the names of the labels of all steps of a path.
    fn labels_on(&self, path: &Indices) -> Result<Vec<&'static str>, PathError>;
    /// The exporter of a user's protocol. Those of the built-in models are in `fencepost-model`.
    fn own_exporter(&self) -> Option<Box<dyn Exporter + '_>>;
    /// Runs one worker's share of a distributed search.
    fn spread(&self, worker: &mut Worker, width: Width, live: &Live) -> Result<Explored, Stopped>;
    /// Returns a hash of the bounds, rules, properties and first encoded states.
    ///
    /// The processes of a distributed search compare it, to check that they have the same model.
    fn identity(&self) -> u64;
    /// Serves Stateright's explorer, and blocks while it runs.
    fn serve(&self, address: SocketAddr);
    /// The descriptive name of the property with this id.
    fn property_name(&self, id: &'static str) -> &'static str;
    /// A path with the picture of each state. Returns `None` if the path does not fit.
    fn timeline(&self, path: &Indices) -> Option<Timeline>;
    /// Repeats a path's actions in the fixed variant, if the protocol has one.
    fn fixed_timeline(&self, path: &Indices) -> Option<Timeline>;
    /// Returns the state representation for fencepost's own breadth-first search. With `None`, a check uses
    /// [`Self::count`] and [`Self::shortest`].
    fn state_space(&self) -> Option<StateSpace>;
    /// Like [`Self::shortest`], but with Stateright's checker.
    fn shortest_by_stateright(&self, property: usize, limits: &Limits, observer: &dyn Observer) -> Shortest;
    /// Returns a copy of this configuration called `name`. It is checked by `walks`, or by an exhaustive search if that
    /// is `None`.
    fn with_walks(&self, name: String, walks: Option<Walks>) -> Arc<dyn ModelInstance>;
    /// Returns the events after which some properties are not checked, in the order of their bits in
    /// [`Counted::applied`].
    fn conditions(&self) -> Vec<ConditionScope>;
    /// The same configuration under another name, with every property claimed in every state. `None` if the model keeps
    /// its conditions.
    fn without_conditions(&self, name: String) -> Option<Arc<dyn ModelInstance>>;
    /// The faults that its bounds rule out, in words.
    fn impossible_faults(&self) -> Vec<&'static str>;
    /// The actions of a stored path, which may not fit an edited model.
    fn stored_script(&self, path: &Indices) -> Result<Script, PathError>;
    /// The actions of a path that this run has found.
    fn script(&self, path: &Indices) -> Script {
        self.stored_script(path).expect("the path comes from this configuration")
    }
    /// The actions that can follow a path, in the explorer's words and order.
    fn next_actions(&self, path: &Indices) -> Result<Vec<String>, PathError>;
    /// The same actions in the words of a story, if the model has stories.
    fn next_moves(&self, path: &Indices) -> Vec<Move>;
    /// The actions of the path itself in those words.
    fn moves_on(&self, path: &Indices) -> Vec<Move>;
    /// Why a story's event cannot follow a path. `None` if the model has no stories.
    fn why_not(&self, path: &Indices, verb: &str, arguments: &[&str]) -> Option<Obstacle>;
    /// Any limit of the model that the path has reached.
    fn limit_after(&self, path: &Indices) -> Option<String>;
    /// See `Protocol::left_undone`.
    fn left_undone(&self, path: &Indices) -> Option<Undone>;
    /// Searches the runs that tell a story. `None` if the model has no stories.
    fn play(&self, plot: &Plot<'_>, limits: &Limits) -> Option<Played>;
    /// The path of a script, up to its first action that does not exist here.
    fn replayed(&self, script: &Script) -> Indices;
    /// See `Registry::shortest_path`.
    fn shortest_path(&self, limits: &Limits, wanted: Wanted<'_>) -> Shortest;
    /// See `Script::follow`.
    fn follow(&self, script: &Script, property: usize) -> Option<Indices>;
    /// See `Script::steer`.
    fn steer(&self, script: &Script, property: usize, steering: &mut Steering<'_>) -> Option<Indices>;
    /// See `Script::shortened`.
    fn shortened(&self, script: &Script, property: usize) -> Script;
    /// Repeats a script with the same step numbers.
    fn repeated(&self, script: &Script) -> Timeline;
    /// Takes weighted walks; see `swarm::sample`. `unmet` has the bits of [`PropertyFlags::applied`] to look for.
    fn sample(&self, start: &Indices, random: &mut Random, steps: usize, unmet: u64, limits: &Limits) -> Sample;
    /// True if the model states goals for fair runs.
    fn has_goals(&self) -> bool;
    /// Takes weighted walks, and starts fair runs from their states.
    fn fair_runs(&self, random: &mut Random, steps: usize, limits: &Limits) -> Runs;
    /// The fair run after a path, if it does not meet a goal.
    fn stall(&self, path: &Indices) -> Option<Stall>;
    /// After a search has panicked, looks for the steps that lead there.
    fn failed_assertion(&self, limits: &Limits) -> Option<FailedAssertion>;
    /// The faults and the work in all steps that were taken in this configuration. `None` if the model records none.
    fn observed(&self) -> Option<Observed>;
    /// Every name that a trigger can use.
    fn event_names(&self) -> Vec<String>;
    /// The names of the events in the initial state of a path, and then in each step up to the property's verdict.
    fn events_on(&self, path: &Indices, property: usize) -> Vec<Vec<String>>;
    /// The violations, preconditions and left conditions in the state to which a script leads.
    fn flags_after(&self, script: &Script) -> PropertyFlags;
    /// See `simulate::random_path`.
    fn random_path(&self, seed: u64, number: u64, depth: usize) -> Indices;
    /// The model with its rules and bounds.
    fn protocol(&self) -> &dyn Any;
    /// All states, for a comparison with other rules. `None` if there are more than `most`.
    fn graph(&self, most: usize) -> Option<Graph>;
    /// True if a state that this configuration's search or walks reach has other successors in `other`, which has the same
    /// model and bounds.
    fn differs_from(&self, other: &dyn ModelInstance, limits: &Limits) -> Result<bool, StopReason>;
    /// Changes the bounds of a protocol from another crate.
    fn adjusted(&self, question: &Question) -> Result<ResolvedConfig, QuestionError>;
}

impl dyn ModelInstance + '_ {
    /// The index of the property with this id or name. Letter case matters only between ids that differ in nothing else.
    pub fn find_property(&self, text: &str) -> Result<usize, UnknownName> {
        let known: Vec<_> =
            self.properties().iter().map(|property| [property.id, self.property_name(property.id)]).collect();
        let exact = known.iter().position(|names| names.contains(&text));
        exact
            .or_else(|| known.iter().position(|names| names.iter().any(|name| name.eq_ignore_ascii_case(text))))
            .ok_or_else(|| UnknownName::new("property", text, known.iter().flatten().map(ToString::to_string)))
    }

    /// A property as people read it: `no-acked-record-lost (P1d)`.
    pub fn property_title(&self, id: &str) -> String {
        let property = self.properties().into_iter().find(|property| property.id == id);
        match property.map(|property| self.property_name(property.id)) {
            Some(name) if name != id => format!("{name} ({id})"),
            _ => id.to_owned(),
        }
    }
}
