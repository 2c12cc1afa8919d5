//! The traits that a protocol implements for the checker and the explorer.
//!
//! [`Protocol`] is the model: its actors, messages, timers, properties and text descriptions. [`Catalogue`] lists its
//! configurations, and the violations and steps to export as traces.

use std::fmt;
use std::hash::Hash;

use fencepost_terms::TraceId;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use stateright::actor::Actor;

use crate::condition::Condition;
use crate::diagram::Diagram;
use crate::events::Events;
use crate::fairness::Fairness;
use crate::keys::Key;
use crate::outcome::Compared;
use crate::scene::{Harm, Scene};
use crate::shortcuts::Shortcuts;
use crate::verbs::Verbs;
use crate::world::{Action, ActionOf, Envelope, World, WorldState};

/// The states of a path, each with the action taken from it, as in Stateright's `Path::into_vec`. The last state has no
/// action.
pub type Walk<P> = [(WorldState<P>, Option<ActionOf<P>>)];

/// A protocol model with a specific variant, optional mutant and bounds. One value defines one state space.
///
/// A first model implements only the methods without a default: its actors, how their states are packed, its timers, its
/// properties and the text of a state. The other methods improve the reports, or enable further commands.
pub trait Protocol: Clone + fmt::Debug + Send + Sync + Sized + 'static {
    /// A message between actors. Add new variants only at the end, because stored paths depend on the order.
    type Msg: Copy + Ord + Hash + fmt::Debug + Serialize + DeserializeOwned + Send + Sync;
    /// A timer, or any other action that an actor starts without a message. Add new variants only at the end.
    type Timer: Copy + Ord + Hash + fmt::Debug + Serialize + DeserializeOwned + Send + Sync;
    /// The local state of an actor. One type covers all kinds of actor.
    type ActorState: Clone + PartialEq + Hash + fmt::Debug;
    /// An actor. One type covers all kinds of actor.
    type Actor: Actor<Msg = Self::Msg, Timer = Self::Timer, State = Self::ActorState, Random = (), Storage = ()>
        + Clone
        + fmt::Debug
        + Send
        + Sync;
    /// The local states of all actors, packed together. Every generated state is hashed, so `Hash` should write only a
    /// few packed words.
    type Actors: Clone + Eq + Hash + Serialize + DeserializeOwned + Send + Sync;

    /// The protocol's name, as it appears in configuration names.
    const NAME: &'static str;
    /// Descriptive names for the properties, as pairs of id and name. A property without one is shown by its id.
    const PROPERTY_NAMES: &'static [(&'static str, &'static str)] = &[];
    /// The ids of the properties that only check today's mechanism. Every other property is a promise to clients.
    const MECHANISM_CHECKS: &'static [&'static str] = &[];

    /// The schedule and the goals with which a hunt looks for endless work.
    const FAIRNESS: Option<Fairness<Self>> = None;
    /// The names of its steps in stories.
    const VERBS: Option<Verbs<Self>> = None;

    /// Returns the actors. An actor's id is its index in this list.
    ///
    /// For Stateright's `ActorModel`, use [`ModelActor`](super::actors::ModelActor) instead, because these actors set no
    /// timers.
    fn actors(&self) -> &[Self::Actor];
    /// If an actor's timers depend on the state of another actor, says how.
    fn shared_state(&self) -> Option<&'static str> {
        None
    }
    /// Packs the local states, which are given in the order of the actors.
    fn pack(&self, states: Vec<Self::ActorState>) -> Self::Actors;
    /// Extracts the local state of the actor `id`.
    fn actor_state(&self, actors: &Self::Actors, id: u8) -> Self::ActorState;
    /// Replaces the local state of the actor `id`.
    fn set_actor_state(&self, actors: &mut Self::Actors, id: u8, state: Self::ActorState);
    /// Calls `each` for every timer that is set at the actor `id`, in ascending order.
    ///
    /// The timers must be a pure function of the actor's state and the configuration. An actor need not set them, but a
    /// step fails if it sets one that is not listed afterwards.
    fn timers(&self, actors: &Self::Actors, id: u8, each: &mut dyn FnMut(Self::Timer));
    /// The faster ways in which a search can take this protocol's steps.
    fn shortcuts(&self) -> &impl Shortcuts<Self> {
        &()
    }
    /// Returns true if the network can drop messages.
    fn lossy(&self) -> bool {
        false
    }

    /// Returns the properties, in the order of the specification.
    ///
    /// The index of a step property in this list is its bit in [`WorldState::violated`].
    fn properties(&self) -> &'static [Claim<Self>];
    /// Returns the events, such as an unclean election, after which some properties are no longer checked. Empty after
    /// [`Self::without_conditions`].
    fn conditions(&self) -> &'static [Condition<Self>] {
        &[]
    }
    /// Returns a copy of this configuration that checks every property in every state, even after an event such as an
    /// unclean election.
    #[must_use]
    fn without_conditions(&self) -> Self {
        self.clone()
    }
    /// Where the searches record the faults and the work that occur.
    fn events(&self) -> Option<&Events<Self>> {
        None
    }
    /// Returns the step properties that this step violates, one bit each.
    ///
    /// A step property constrains a transition instead of a single state.
    fn step_violations(&self, before: &WorldState<Self>, action: &ActionOf<Self>, after: &WorldState<Self>) -> u32 {
        let _ = (before, action, after);
        0
    }
    /// Returns true if the system is at rest. Liveness properties are checked only in such states.
    ///
    /// No message is in flight, and no fault or environment step remains. Each periodic action, together with its
    /// response, leads back to the same state. The default suits a model without periodic actions, and requires that no
    /// timer is set.
    fn is_quiescent(world: &World<Self>, state: &WorldState<Self>) -> bool {
        let mut is_idle = state.network.is_empty();
        for id in (0..=u8::MAX).take(world.protocol.actors().len()) {
            world.protocol.timers(&state.actors, id, &mut |_| is_idle = false);
        }
        is_idle
    }

    /// True if the system may stay in this state's cycle forever without becoming quiescent. `audit` accepts such a cycle.
    fn may_never_rest(world: &World<Self>, state: &WorldState<Self>) -> bool {
        let _ = (world, state);
        false
    }

    /// What its steps and states mean in a comparison of two rule sets.
    fn compared(&self) -> &impl Compared<Self> {
        &()
    }

    /// Returns the names of the coverage labels, at most 256. A label names a handler, a rule or a state change.
    ///
    /// The list includes the labels of all configurations, so that `check` can report a label that none reaches.
    fn label_names(&self) -> &'static [&'static str] {
        &[]
    }
    /// Returns the labels of a step, as indices into [`Self::label_names`].
    fn labels(&self, _before: &WorldState<Self>, _action: &ActionOf<Self>, _after: &WorldState<Self>) -> Vec<u16> {
        Vec::new()
    }

    /// Formats a state for the explorer, for example `member a: epoch 2, stable, owns t-0@1`.
    fn describe_state(state: &WorldState<Self>, formatter: &mut fmt::Formatter<'_>) -> fmt::Result;
    /// Describes an action in a few words, for example `a heartbeats, owning t-0`.
    fn describe_action(&self, action: &ActionOf<Self>) -> String {
        let name = |id: &u8| self.actor_name(*id);
        match action {
            Action::Timeout(id, timer) => format!("{timer:?} fires at {}", name(id)),
            Action::Deliver(Envelope { src, dst, msg }) => {
                format!("{} receives {} from {}", name(dst), self.describe_message(msg), name(src))
            }
            Action::Drop(Envelope { src, msg, .. }) => {
                format!("{} from {} is lost", self.describe_message(msg), name(src))
            }
        }
    }
    /// Describes a step and its effect in one or two lines.
    fn describe_step(&self, _before: &WorldState<Self>, action: &ActionOf<Self>, _after: &WorldState<Self>) -> String {
        self.describe_action(action)
    }
    /// Returns the name of the actor `id` in diagrams, such as `coordinator`, `a` or `b`.
    fn actor_name(&self, id: u8) -> String {
        format!("actor {id}")
    }
    /// The layout of its sequence diagrams.
    fn diagram(&self) -> &impl Diagram<Self> {
        &()
    }
    /// Describes a message for an arrow in a diagram, for example `heartbeat 2 {t-0}`.
    fn describe_message(&self, msg: &Self::Msg) -> String {
        format!("{msg:?}")
    }
    /// Returns the last state of a path as a table of named values. It is used to draw the state and to list what a
    /// step changed.
    fn scene(&self, _walk: &Walk<Self>) -> Scene {
        Scene::default()
    }
    /// How the last step of a path violated the property with this id, in concrete values.
    fn harm(&self, _walk: &Walk<Self>, _property: &str) -> Option<Harm> {
        None
    }
}

/// A property: an invariant that must hold in every reachable state.
pub struct Claim<P: Protocol> {
    /// The property's id in the specification, such as `S3`.
    pub id: &'static str,
    /// The property as a one-line statement.
    pub statement: &'static str,
    /// The condition under which the property is expected to hold. Empty if it is unconditional.
    pub assumption: &'static str,
    /// Returns true if the property holds in a state. A step property tests its bit of [`WorldState::violated`].
    pub holds: fn(&World<P>, &WorldState<P>) -> bool,
    /// Returns true if a state meets the property's antecedent, that is, the property is not trivially true there.
    ///
    /// If no state does, `check` reports the property as not exercised.
    pub applies: fn(&World<P>, &WorldState<P>) -> bool,
}

impl<P: Protocol> Claim<P> {
    /// Its descriptive name, such as `no-acked-record-lost`.
    #[must_use]
    pub fn name(&self) -> &'static str {
        P::PROPERTY_NAMES.iter().find(|(id, _)| *id == self.id).map_or(self.id, |(_, name)| name)
    }

    /// Says if it is among [`Protocol::MECHANISM_CHECKS`].
    #[must_use]
    pub fn kind(&self) -> PropertyKind {
        if P::MECHANISM_CHECKS.contains(&self.id) { PropertyKind::Mechanism } else { PropertyKind::Promise }
    }
}

/// Says for whom a property matters.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum PropertyKind {
    /// It is stated in requests, responses and the settings in force, so every design must keep it.
    Promise,
    /// It describes how today's design keeps the promises. A new design can break it without harm.
    Mechanism,
}

impl PropertyKind {
    /// The word in listings and in JSON.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Promise => "promise",
            Self::Mechanism => "mechanism",
        }
    }
}

impl fmt::Display for PropertyKind {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Self::Promise => "promise to clients",
            Self::Mechanism => "check of the mechanism",
        })
    }
}

/// The size class of a configuration, which decides when `check` runs it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Tier {
    /// A small configuration, which `check` runs by default.
    Smoke,
    /// A large configuration, which `check` runs only with `--all` or when given its full name.
    Full,
}

/// Lists a protocol's configurations, and the violations and steps that `export` writes as traces.
pub trait Catalogue: Protocol {
    /// Returns the configurations, in the order of the report.
    fn configurations() -> Vec<Configuration<Self>>;
    /// Returns the violations and labelled steps for which `export` writes traces.
    #[must_use]
    fn goals() -> Vec<Goal> {
        Vec::new()
    }
    /// Returns the name of the fixed variant, and this configuration with that variant's rules.
    fn fixed(&self) -> Option<(&'static str, Self)> {
        None
    }
    /// True if two actions under different rules stand for the same choice, such as delivering the next fetch response.
    fn same_choice(one: &ActionOf<Self>, other: &ActionOf<Self>) -> bool {
        one == other
    }
    /// Returns the fields that `--set` can change and `hunt` varies. A hunt raises each number from its value in the
    /// variant's first configuration.
    fn adjustable(&mut self) -> Vec<Key<'_>> {
        Vec::new()
    }
    /// Rebuilds whatever depends on those fields, such as the actors. The error says why their values do not fit
    /// together.
    fn adjusted(self) -> Result<Self, String> {
        Ok(self)
    }
}

/// A named instance of a protocol that `check` can run.
#[derive(Clone, Debug)]
pub struct Configuration<P> {
    /// The name, in the form `PROTOCOL/VARIANT[+MUTANT]/BOUNDS`.
    pub name: String,
    /// Decides if `check` runs this configuration by default.
    pub tier: Tier,
    /// A one-line description of what the bounds are chosen to test.
    pub reason: &'static str,
    /// The random walks to take if the state space is too large to search. `None` means an exhaustive search.
    pub walks: Option<Walks>,
    /// The model, with its variant, mutant and bounds.
    pub protocol: P,
}

/// The parameters of a sample by random walks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, schemars::JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Walks {
    /// The seed of the random number generator.
    pub seed: u64,
    /// The number of walks.
    pub number: u64,
    /// The maximum number of steps per walk.
    pub steps: u64,
}

/// A violation or labelled step for which `export` writes a trace.
#[derive(Clone, Debug)]
pub struct Goal {
    /// The id of the exported trace.
    pub id: TraceId,
    /// The title of the exported trace.
    pub title: String,
    /// The name of the configuration to search.
    pub configuration: String,
    /// The violation or step that ends the trace.
    pub aim: Aim,
    /// The sources that the trace cites, such as KIPs, Jira issues or sections of the manual.
    pub rests_on: Vec<String>,
    /// For a counterexample, the id of its twin: the trace with the same inputs under the fixed variant.
    pub twin: Option<TraceId>,
}

impl Goal {
    /// The ids of its trace and of that trace's twin.
    pub fn trace_ids(&self) -> impl Iterator<Item = &TraceId> {
        std::iter::once(&self.id).chain(&self.twin)
    }
}

/// The state or step that a goal searches for. The shortest path to it becomes the trace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Aim {
    /// A state that violates the property with this id.
    Violation(&'static str),
    /// A step that has all of these labels.
    Label(Vec<&'static str>),
}
