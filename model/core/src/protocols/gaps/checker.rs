//! Connects the model of a log with gaps to the checker.

use std::fmt;

use strum::VariantNames;

use super::cluster::{Cluster, Step};
use super::labels::Label;
use super::{Gaps, Node, display, properties};
use crate::engine::comparison::{Outcome, Role, Service, violates};
use crate::engine::condition::Condition;
use crate::engine::events::Events;
use crate::engine::protocol::{Claim, Protocol, Walk};
use crate::engine::scene::{Harm, Scene};
use crate::engine::world::{Action, ActionOf, World, WorldState};

#[allow(clippy::trivially_copy_pass_by_ref, reason = "the engine lends its actions")]
pub(super) fn step_of(action: &ActionOf<Gaps>) -> Step {
    let Action::Timeout(_, step) = action else { unreachable!("the only actor sends no messages") };
    *step
}

impl Protocol for Gaps {
    type Msg = ();
    type Timer = Step;
    type ActorState = Cluster;
    type Actor = Node;
    type Actors = Cluster;

    const NAME: &'static str = "gaps";
    const PROPERTY_NAMES: &'static [(&'static str, &'static str)] = properties::NAMES;

    fn actors(&self) -> &[Node] {
        std::slice::from_ref(&self.node)
    }

    fn pack(&self, mut states: Vec<Cluster>) -> Cluster {
        states.remove(0)
    }

    fn actor_state(&self, cluster: &Cluster, _: u8) -> Cluster {
        cluster.clone()
    }

    fn set_actor_state(&self, cluster: &mut Cluster, _: u8, state: Cluster) {
        *cluster = state;
    }

    fn timers(&self, cluster: &Cluster, _: u8, each: &mut dyn FnMut(Step)) {
        cluster.steps(self.setting()).into_iter().for_each(each);
    }

    fn properties(&self) -> &'static [Claim<Self>] {
        properties::CLAIMS
    }

    fn conditions(&self) -> &'static [Condition<Self>] {
        if self.unconditional { &[] } else { properties::CONDITIONS }
    }

    fn without_conditions(&self) -> Self {
        Self { unconditional: true, ..self.clone() }
    }

    fn events(&self) -> Option<&Events<Self>> {
        Some(&self.events)
    }

    fn step_violations(&self, before: &WorldState<Self>, action: &ActionOf<Self>, after: &WorldState<Self>) -> u32 {
        properties::step_violations(&before.actors, step_of(action), &after.actors)
    }

    /// Only fetches have no budget, and a fetch that changes nothing is no step.
    fn is_quiescent(world: &World<Self>, state: &WorldState<Self>) -> bool {
        state.actors.steps(world.protocol.setting()).is_empty()
    }

    fn role(step: &Step) -> Role {
        match step {
            Step::Fetch(_) => Role::Due,
            // The rules decide whether these change anything.
            Step::LostFetch(_) | Step::Clean(..) => Role::Optional,
            _ => Role::Event,
        }
    }

    fn outcome(world: &World<Self>, state: &WorldState<Self>) -> Outcome {
        let (log, history) = (state.actors.leader_log(), &state.actors.history);
        Outcome { acknowledged: (history.end() > 0).into(), ..Outcome::losing(violates(world, state, "G1")) }
            .with(Service::Writes, log.high_watermark == log.end)
    }

    fn label_names(&self) -> &'static [&'static str] {
        Label::VARIANTS
    }

    fn labels(&self, before: &WorldState<Self>, action: &ActionOf<Self>, _: &WorldState<Self>) -> Vec<u16> {
        before.actors.clone().take(self.setting(), step_of(action)).iter().map(|label| label as u16).collect()
    }

    fn describe_state(state: &WorldState<Self>, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        display::state(&state.actors, formatter)
    }

    fn describe_action(&self, action: &ActionOf<Self>) -> String {
        display::action(step_of(action))
    }

    fn describe_step(&self, before: &WorldState<Self>, action: &ActionOf<Self>, _: &WorldState<Self>) -> String {
        let step = step_of(action);
        [vec![display::action(step)], display::outcome(self.setting(), &before.actors, step)].concat().join("; ")
    }

    fn actor_name(&self, _: u8) -> String {
        "cluster".to_owned()
    }

    fn lanes(&self) -> Vec<String> {
        (0..self.setting().bounds.brokers).map(display::broker).collect()
    }

    /// The scene names the broker that takes a step of the leader.
    fn lane_of_timer(&self, _: u8, step: &Step) -> u8 {
        step.broker().unwrap_or(0)
    }

    fn describe_message(&self, (): &()) -> String {
        unreachable!("the only actor sends no messages")
    }

    fn scene(&self, walk: &Walk<Self>) -> Scene {
        display::scene(self.setting(), walk)
    }

    fn harm(&self, walk: &Walk<Self>, property: &str) -> Option<Harm> {
        if property == "G1"
            && let Some(harm) = display::unrequested_deletion(walk)
        {
            return Some(harm);
        }
        display::harm(self.setting(), &walk.last()?.0.actors, property)
    }
}
