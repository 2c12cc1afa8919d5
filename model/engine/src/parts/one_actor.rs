//! Connects a model to the checker if one actor holds all its brokers. Each step is a timer of that actor.

use std::borrow::Cow;
use std::fmt::{self, Debug};
use std::hash::Hash;

use enumset::EnumSetType;
use serde::Serialize;
use serde::de::DeserializeOwned;
use smallvec::SmallVec;
use stateright::actor::{Actor, Id, Out};
use strum::VariantNames;

use super::label_set::LabelSet;
use crate::engine::condition::Condition;
use crate::engine::events::{Eventful, Events};
use crate::engine::outcome::{Impact, Role};
use crate::engine::protocol::{Claim, Protocol, Walk};
use crate::engine::scene::{Harm, Scene};
use crate::engine::world::{Action, ActionOf, World, WorldState};

/// The rules, mutants and bounds of such a model. An item without a comment means the same as in [`Protocol`].
pub trait ClusterModel: Clone + Debug + Send + Sync + 'static {
    type Cluster: Clone + Eq + Hash + Debug + Serialize + DeserializeOwned + Send + Sync;
    type Step: Copy + Ord + Hash + Debug + Serialize + DeserializeOwned + Send + Sync;
    type Label: EnumSetType + VariantNames;

    const NAME: &'static str;
    const PROPERTY_NAMES: &'static [(&'static str, &'static str)];

    /// The state in which every run starts.
    fn initial(&self) -> Self::Cluster;
    /// The steps that can happen and that change the state, in ascending order. A state without any is quiescent.
    fn steps(&self, cluster: &Self::Cluster) -> impl AsRef<[Self::Step]>;
    /// Takes one of those steps.
    fn take(&self, cluster: &mut Self::Cluster, step: Self::Step) -> LabelSet<Self::Label>;

    fn properties() -> &'static [Claim<OneActor<Self>>];
    #[must_use]
    fn conditions() -> &'static [Condition<OneActor<Self>>] {
        &[]
    }
    fn step_violations(_before: &Self::Cluster, _step: Self::Step, _after: &Self::Cluster) -> u32 {
        0
    }
    fn may_never_rest(&self, _cluster: &Self::Cluster) -> bool {
        false
    }
    fn role(step: Self::Step) -> Role;
    fn outcome(world: &World<OneActor<Self>>, state: &WorldState<OneActor<Self>>) -> Impact;

    fn describe_state(cluster: &Self::Cluster, formatter: &mut fmt::Formatter<'_>) -> fmt::Result;
    fn describe_action(step: Self::Step) -> String;
    fn describe_step(&self, before: &Self::Cluster, step: Self::Step, after: &Self::Cluster) -> String;
    fn lanes(&self) -> Vec<String>;
    /// The broker that takes a step, or `None` for the leader, which the scene names.
    fn broker(step: Self::Step) -> Option<u8>;
    fn scene(&self, walk: &Walk<OneActor<Self>>) -> Scene;
    fn harm(&self, walk: &Walk<OneActor<Self>>, property: &str) -> Option<Harm>;
}

/// A [`ClusterModel`] for one configuration.
#[derive(Clone, Debug)]
pub struct OneActor<M: ClusterModel> {
    pub variant: &'static str,
    node: Node<M>,
    is_unconditional: bool,
    events: Events<Self>,
}

impl<M: ClusterModel> OneActor<M> {
    pub(crate) fn new(variant: &'static str, setting: M) -> Self
    where
        Self: Eventful,
    {
        Self { variant, node: Node(setting), is_unconditional: false, events: Events::new() }
    }

    pub fn setting(&self) -> &M {
        &self.node.0
    }
}

#[inline]
pub(in crate::protocols) fn push_if<T, const N: usize>(steps: &mut SmallVec<T, N>, is_enabled: bool, step: T) {
    if is_enabled {
        steps.push(step);
    }
}

pub fn step_of<S: Copy>(action: &Action<(), S>) -> S {
    let Action::Timeout(_, step) = action else { unreachable!("the only actor sends no messages") };
    *step
}

#[derive(Clone, Debug)]
pub struct Node<M>(M);

impl<M: ClusterModel> Actor for Node<M> {
    type Msg = ();
    type Timer = M::Step;
    type State = M::Cluster;
    type Random = ();
    type Storage = ();

    fn on_start(&self, _: Id, _: &Option<()>, _: &mut Out<Self>) -> M::Cluster {
        self.0.initial()
    }

    fn on_timeout(&self, _: Id, cluster: &mut Cow<'_, M::Cluster>, step: &M::Step, _: &mut Out<Self>) {
        self.0.take(cluster.to_mut(), *step);
    }
}

impl<M: ClusterModel> Protocol for OneActor<M> {
    type Msg = ();
    type Timer = M::Step;
    type ActorState = M::Cluster;
    type Actor = Node<M>;
    type Actors = M::Cluster;

    const NAME: &'static str = M::NAME;
    const PROPERTY_NAMES: &'static [(&'static str, &'static str)] = M::PROPERTY_NAMES;

    fn actors(&self) -> &[Node<M>] {
        std::slice::from_ref(&self.node)
    }

    fn pack(&self, mut states: Vec<M::Cluster>) -> M::Cluster {
        states.remove(0)
    }

    fn actor_state(&self, cluster: &M::Cluster, _: u8) -> M::Cluster {
        cluster.clone()
    }

    fn set_actor_state(&self, cluster: &mut M::Cluster, _: u8, state: M::Cluster) {
        *cluster = state;
    }

    fn timers(&self, cluster: &M::Cluster, _: u8, each: &mut dyn FnMut(M::Step)) {
        self.setting().steps(cluster).as_ref().iter().copied().for_each(each);
    }

    #[inline]
    fn handle_in_place(&self, before: &M::Cluster, action: &ActionOf<Self>, after: &mut WorldState<Self>) -> bool {
        self.setting().take(&mut after.actors, step_of(action));
        self.events.record(self, before, action, &after.actors);
        true
    }

    fn properties(&self) -> &'static [Claim<Self>] {
        M::properties()
    }

    fn conditions(&self) -> &'static [Condition<Self>] {
        if self.is_unconditional { &[] } else { M::conditions() }
    }

    fn without_conditions(&self) -> Self {
        Self { is_unconditional: !M::conditions().is_empty(), ..self.clone() }
    }

    fn events(&self) -> Option<&Events<Self>> {
        Some(&self.events)
    }

    fn step_violations(&self, before: &WorldState<Self>, action: &ActionOf<Self>, after: &WorldState<Self>) -> u32 {
        M::step_violations(&before.actors, step_of(action), &after.actors)
    }

    fn is_quiescent(world: &World<Self>, state: &WorldState<Self>) -> bool {
        world.protocol.setting().steps(&state.actors).as_ref().is_empty()
    }

    fn may_never_rest(world: &World<Self>, state: &WorldState<Self>) -> bool {
        world.protocol.setting().may_never_rest(&state.actors)
    }

    fn role(step: &M::Step) -> Role {
        M::role(*step)
    }

    fn outcome(world: &World<Self>, state: &WorldState<Self>) -> Impact {
        M::outcome(world, state)
    }

    fn label_names(&self) -> &'static [&'static str] {
        M::Label::VARIANTS
    }

    fn labels(&self, before: &WorldState<Self>, action: &ActionOf<Self>, _: &WorldState<Self>) -> Vec<u16> {
        self.setting().take(&mut before.actors.clone(), step_of(action)).numbers()
    }

    fn describe_state(state: &WorldState<Self>, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        M::describe_state(&state.actors, formatter)
    }

    fn describe_action(&self, action: &ActionOf<Self>) -> String {
        M::describe_action(step_of(action))
    }

    fn describe_step(&self, before: &WorldState<Self>, action: &ActionOf<Self>, after: &WorldState<Self>) -> String {
        self.setting().describe_step(&before.actors, step_of(action), &after.actors)
    }

    fn actor_name(&self, _: u8) -> String {
        "cluster".to_owned()
    }

    fn lanes(&self) -> Vec<String> {
        self.setting().lanes()
    }

    fn lane_of_timer(&self, _: u8, step: &M::Step) -> u8 {
        M::broker(*step).unwrap_or(0)
    }

    fn describe_message(&self, (): &()) -> String {
        unreachable!("the only actor sends no messages")
    }

    fn scene(&self, walk: &Walk<Self>) -> Scene {
        self.setting().scene(walk)
    }

    fn harm(&self, walk: &Walk<Self>, property: &str) -> Option<Harm> {
        self.setting().harm(walk, property)
    }
}
