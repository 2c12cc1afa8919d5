//! Adapts a TLA+ module, which consists of a state, guarded actions and invariants, to the checker.
//!
//! A [`Module`] has no actors or messages, and each step is atomic. It runs under [`World`] as a single actor whose
//! timers are the enabled steps, so the commands can treat it like any other protocol.

use std::borrow::Cow;
use std::fmt::{self, Debug};
use std::hash::Hash;

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use stateright::actor::{Actor, Id, Out};

use fencepost_engine::diagram::Diagram;
use fencepost_engine::protocol::{Catalogue, Claim, Configuration, Goal, Protocol, Walk};
use fencepost_engine::scene::{Harm, Scene, last_step};
use fencepost_engine::shortcuts::Shortcuts;
use fencepost_engine::world::{Action, ActionOf, World, WorldState};

/// A TLA+ module with its constants.
pub trait Module: Clone + Debug + Send + Sync + Sized + 'static {
    /// The values of the module's variables.
    type State: Copy + Eq + Hash + Debug + Serialize + DeserializeOwned + Send + Sync;
    /// A disjunct of `Next`, with the values of its quantified variables. TLC counts one successor for each, even if
    /// two lead to the same state.
    type Step: Copy + Ord + Hash + Debug + Serialize + DeserializeOwned + Send + Sync;

    /// The protocol name, which is also the name of the matrix file.
    const NAME: &'static str;
    /// The coverage labels, one per disjunct of `Next`.
    const LABELS: &'static [&'static str];
    /// The invariants to check.
    const CLAIMS: &'static [Claim<Tla<Self>>];
    /// See [`Protocol::PROPERTY_NAMES`].
    const PROPERTY_NAMES: &'static [(&'static str, &'static str)] = &[];
    /// See [`Protocol::MECHANISM_CHECKS`].
    const MECHANISM_CHECKS: &'static [&'static str] = &[];

    /// Returns the state that satisfies `Init`.
    fn initial(&self) -> Self::State;
    /// Calls `each` for every step of `Next` that is enabled in `state`.
    fn enabled(&self, state: &Self::State, each: &mut dyn FnMut(Self::Step));
    /// Returns the state after a step, or `None` if the step's guard is false.
    fn next(&self, state: &Self::State, step: Self::Step) -> Option<Self::State>;
    /// Appends the state after each step of [`Self::enabled`]. A module can override this to evaluate each guard only once.
    fn successors(&self, state: &Self::State, next: &mut Vec<Self::State>) {
        self.enabled(state, &mut |step| next.push(self.next(state, step).unwrap_or(*state)));
    }
    /// Returns the index in [`Self::LABELS`] of a step's disjunct.
    fn label(state: &Self::State, step: Self::Step) -> u16;
    /// Formats a state as text.
    fn describe(state: &Self::State, formatter: &mut fmt::Formatter<'_>) -> fmt::Result;
    /// Describes a step in a few words.
    fn describe_step(&self, step: Self::Step) -> String;
    /// See [`Diagram::lanes`]. [`Self::scene`] names the lane of each step.
    fn lanes(&self) -> Vec<String> {
        vec![Self::NAME.to_owned()]
    }
    /// See [`Protocol::scene`]. `step` has led to `state`.
    fn scene(&self, state: &Self::State, step: Option<Self::Step>) -> Scene {
        let _ = (state, step);
        Scene::default()
    }
    /// See [`Protocol::harm`].
    fn harm(&self, state: &Self::State, property: &str) -> Option<Harm> {
        let _ = (state, property);
        None
    }
    /// Returns the configurations that `check` runs.
    fn configurations() -> Vec<Configuration<Tla<Self>>>;
}

/// The message type of a TLA+ module. It has no values, because a module sends no messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum NoMessage {}

/// The single actor that holds a module's whole state.
#[derive(Clone, Debug)]
pub struct Everything<M>(M);

impl<M: Module> Actor for Everything<M> {
    type Msg = NoMessage;
    type Timer = M::Step;
    type State = M::State;
    type Random = ();
    type Storage = ();

    fn on_start(&self, _: Id, _: &Option<()>, _: &mut Out<Self>) -> M::State {
        self.0.initial()
    }

    fn on_timeout(&self, _: Id, state: &mut Cow<'_, M::State>, step: &M::Step, _: &mut Out<Self>) {
        // `to_mut` makes this a step even if the state is unchanged, because TLC counts such steps too.
        if let Some(next) = self.0.next(state, *step) {
            *state.to_mut() = next;
        }
    }
}

/// Implements [`Protocol`] for a TLA+ module.
#[derive(Clone, Debug)]
pub struct Tla<M> {
    actors: [Everything<M>; 1],
}

impl<M> Tla<M> {
    /// Wraps a module in its single actor.
    pub fn new(module: M) -> Self {
        Self { actors: [Everything(module)] }
    }

    /// Returns the wrapped module.
    pub fn module(&self) -> &M {
        let [Everything(module)] = &self.actors;
        module
    }
}

impl<M: Module> Protocol for Tla<M> {
    type Msg = NoMessage;
    type Timer = M::Step;
    type ActorState = M::State;
    type Actor = Everything<M>;
    type Actors = M::State;

    const NAME: &'static str = M::NAME;
    const PROPERTY_NAMES: &'static [(&'static str, &'static str)] = M::PROPERTY_NAMES;
    const MECHANISM_CHECKS: &'static [&'static str] = M::MECHANISM_CHECKS;

    fn actors(&self) -> &[Everything<M>] {
        &self.actors
    }
    fn pack(&self, states: Vec<M::State>) -> M::State {
        states.first().copied().unwrap_or_else(|| self.module().initial())
    }
    fn actor_state(&self, actors: &M::State, _: u8) -> M::State {
        *actors
    }
    fn set_actor_state(&self, actors: &mut M::State, _: u8, state: M::State) {
        *actors = state;
    }
    fn timers(&self, actors: &M::State, _: u8, each: &mut dyn FnMut(M::Step)) {
        self.module().enabled(actors, each);
    }
    fn properties(&self) -> &'static [Claim<Self>] {
        M::CLAIMS
    }
    fn is_quiescent(world: &World<Self>, state: &WorldState<Self>) -> bool {
        let mut quiescent = true;
        world.protocol.module().enabled(&state.actors, &mut |_| quiescent = false);
        quiescent
    }
    /// The TLA+ modules state only invariants, so nothing depends on quiescence.
    fn may_never_rest(_: &World<Self>, _: &WorldState<Self>) -> bool {
        true
    }

    fn label_names(&self) -> &'static [&'static str] {
        M::LABELS
    }
    fn labels(&self, before: &WorldState<Self>, action: &ActionOf<Self>, _: &WorldState<Self>) -> Vec<u16> {
        match action {
            Action::Timeout(_, step) => vec![M::label(&before.actors, *step)],
            Action::Deliver(_) | Action::Drop(_) => Vec::new(),
        }
    }
    fn describe_state(state: &WorldState<Self>, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        M::describe(&state.actors, formatter)
    }
    fn describe_action(&self, action: &ActionOf<Self>) -> String {
        match action {
            Action::Timeout(_, step) => self.module().describe_step(*step),
            Action::Deliver(envelope) | Action::Drop(envelope) => self.describe_message(&envelope.msg),
        }
    }
    fn describe_step(&self, _: &WorldState<Self>, action: &ActionOf<Self>, after: &WorldState<Self>) -> String {
        format!("{}\n{after:?}", self.describe_action(action)).trim_end().to_owned()
    }
    fn actor_name(&self, _: u8) -> String {
        M::NAME.to_owned()
    }
    fn describe_message(&self, msg: &NoMessage) -> String {
        match *msg {}
    }
    fn scene(&self, walk: &Walk<Self>) -> Scene {
        let step = last_step(walk).and_then(|(_, action, _)| match action {
            Action::Timeout(_, step) => Some(*step),
            Action::Deliver(_) | Action::Drop(_) => None,
        });
        self.module().scene(&walk[walk.len() - 1].0.actors, step)
    }
    fn harm(&self, walk: &Walk<Self>, property: &str) -> Option<Harm> {
        self.module().harm(&walk.last()?.0.actors, property)
    }

    fn shortcuts(&self) -> &impl Shortcuts<Self> {
        self
    }

    fn diagram(&self) -> &impl Diagram<Self> {
        self
    }
}

impl<M: Module> Shortcuts<Self> for Tla<M> {
    fn successors(&self, state: &M::State, next: &mut Vec<M::State>) -> bool {
        self.module().successors(state, next);
        true
    }
}

impl<M: Module> Diagram<Self> for Tla<M> {
    fn lanes(&self) -> Vec<String> {
        self.module().lanes()
    }
}

impl<M: Module> Catalogue for Tla<M> {
    fn configurations() -> Vec<Configuration<Self>> {
        M::configurations()
    }
    fn goals() -> Vec<Goal> {
        Vec::new()
    }
}
