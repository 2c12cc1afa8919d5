//! Connects the model of tiered storage to the checker.

use std::fmt;

use strum::VariantNames;

use super::cluster::Cluster;
use super::labels::Label;
use super::steps::Step;
use super::violations::stuck_follower;
use super::{Node, Tiering, display, properties};
use crate::engine::comparison::{Outcome, Role, Service, violates};
use crate::engine::events::Events;
use crate::engine::protocol::{Claim, Protocol, Walk};
use crate::engine::scene::{Harm, Scene};
use crate::engine::world::{Action, ActionOf, World, WorldState};

#[allow(clippy::trivially_copy_pass_by_ref, reason = "the engine lends its actions")]
pub(super) fn step_of(action: &ActionOf<Tiering>) -> Step {
    let Action::Timeout(_, step) = action else { unreachable!("the only actor sends no messages") };
    *step
}

impl Protocol for Tiering {
    type Msg = ();
    type Timer = Step;
    type ActorState = Cluster;
    type Actor = Node;
    type Actors = Cluster;

    const NAME: &'static str = "tiering";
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

    fn events(&self) -> Option<&Events<Self>> {
        Some(&self.events)
    }

    /// A routine step that changes nothing is no step, and all others have a budget or end by themselves.
    fn is_quiescent(world: &World<Self>, state: &WorldState<Self>) -> bool {
        state.actors.steps(world.protocol.setting()).is_empty()
    }

    /// A follower can repeat its bootstrap forever. `followers-catch-up` reports that.
    fn may_never_rest(world: &World<Self>, state: &WorldState<Self>) -> bool {
        stuck_follower(&state.actors, world.protocol.setting()).is_some()
    }

    fn role(step: &Step) -> Role {
        match step {
            Step::Fetch(_)
            | Step::Download(_)
            | Step::StartTask
            | Step::StartCopy
            | Step::FinishCopy
            | Step::Learn(_)
            | Step::Expire
            | Step::DeleteRemote
            | Step::Apply(_) => Role::Due,
            // The rules decide whether these can happen.
            Step::DeleteLocal(_)
            | Step::Land(_)
            | Step::FailDownload(_)
            | Step::FailCopy
            | Step::RejectCopy
            | Step::TimeOutCopy
            | Step::FailDelete => Role::Optional,
            _ => Role::Event,
        }
    }

    fn outcome(world: &World<Self>, state: &WorldState<Self>) -> Outcome {
        let (log, committed) = (state.actors.leader_log(), &state.actors.history.committed);
        let has_lost = violates(world, state, "T1") || violates(world, state, "T2");
        Outcome { acknowledged: (!committed.is_empty()).into(), ..Outcome::losing(has_lost) }
            .with(Service::Writes, log.high_watermark == log.end())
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

    fn describe_step(&self, before: &WorldState<Self>, action: &ActionOf<Self>, after: &WorldState<Self>) -> String {
        display::step(self.setting(), &before.actors, step_of(action), &after.actors)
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
        display::harm(self.setting(), &walk.last()?.0.actors, property)
    }
}
