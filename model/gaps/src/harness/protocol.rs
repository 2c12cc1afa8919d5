//! Connects the model of a log with gaps to the checker.

use std::fmt;

use fencepost_engine::diagram::Diagram;
use fencepost_engine::events::Events;
use fencepost_engine::shortcuts::Shortcuts;
use strum::VariantNames;

use super::display;
use crate::cluster::{Cluster, Step};
use crate::labels::Label;
use crate::{Gaps, Node, properties};
use fencepost_engine::condition::Condition;
use fencepost_engine::outcome::{Compared, Impact, Role, violates};
use fencepost_engine::parts::one_actor::step_of;
use fencepost_engine::protocol::{Claim, Protocol, Walk};
use fencepost_engine::scene::{Harm, Scene};
use fencepost_engine::world::{Action, ActionOf, World, WorldState};
use fencepost_terms::service::Service;

impl Protocol for Gaps {
    type Msg = ();
    type Timer = Step;
    type ActorState = Cluster;
    type Actor = Node;
    type Actors = Cluster;

    const NAME: &'static str = "gaps";
    const PROPERTY_NAMES: &'static [(&'static str, &'static str)] = properties::NAMES;
    const MECHANISM_CHECKS: &'static [&'static str] = properties::MECHANISM_CHECKS;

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
        cluster.steps(self.setting()).iter().copied().for_each(each);
    }

    fn properties(&self) -> &'static [Claim<Self>] {
        properties::CLAIMS
    }

    fn conditions(&self) -> &'static [Condition<Self>] {
        if self.is_unconditional { &[] } else { properties::CONDITIONS }
    }

    fn without_conditions(&self) -> Self {
        Self { is_unconditional: true, ..self.clone() }
    }

    fn events(&self) -> Option<&Events<Self>> {
        Some(&self.events)
    }

    fn step_violations(&self, before: &WorldState<Self>, action: &ActionOf<Self>, after: &WorldState<Self>) -> u32 {
        properties::step_violations(&before.actors, step_of(action), &after.actors)
    }

    fn compared(&self) -> &impl Compared<Self> {
        self
    }

    fn label_names(&self) -> &'static [&'static str] {
        Label::VARIANTS
    }

    fn labels(&self, before: &WorldState<Self>, action: &ActionOf<Self>, _: &WorldState<Self>) -> Vec<u16> {
        before.actors.clone().take(self.setting(), step_of(action)).numbers()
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

    fn shortcuts(&self) -> &impl Shortcuts<Self> {
        self
    }

    fn diagram(&self) -> &impl Diagram<Self> {
        self
    }
}

impl Compared<Self> for Gaps {
    fn role(&self, step: &Step) -> Role {
        match step {
            Step::Fetch(_) => Role::Due,
            // The rules decide whether these change anything.
            Step::LostFetch(_) | Step::Clean(..) => Role::Optional,
            _ => Role::Event,
        }
    }

    fn outcome(&self, world: &World<Self>, state: &WorldState<Self>) -> Impact {
        let (log, history) = (state.actors.leader_log(), &state.actors.history);
        let lost = violates(world, state, "G1").then(|| properties::lost_offsets(state));
        Impact::by_offsets(history.end(), lost.into_iter().flatten())
            .with(Service::Writes, log.high_watermark == log.end)
    }

    fn obstacle(&self, _: &World<Self>, state: &WorldState<Self>, service: Service) -> Option<String> {
        let end = state.actors.leader_log().end;
        let behind = state.actors.numbered().filter(|(_, one)| one.in_isr && one.log.end != end);
        let names: Vec<_> = behind.map(|(id, _)| display::broker(id)).collect();
        let awaited = if names.is_empty() { "its followers".to_owned() } else { names.join(" and ") };
        let sentence =
            format!("A write with acks=all gets no response, because the leader keeps waiting for {awaited}.");
        (service == Service::Writes).then_some(sentence)
    }
}

impl Shortcuts<Self> for Gaps {
    #[inline]
    fn step_in_place(&self, before: &Cluster, action: &ActionOf<Self>, after: &mut WorldState<Self>) -> bool {
        self.node.handle_in_place(&mut after.actors, step_of(action));
        self.events.record(self, before, action, &after.actors);
        true
    }

    fn candidates(&self, cluster: &Cluster, actions: &mut Vec<ActionOf<Self>>) -> bool {
        actions.extend(cluster.candidates(self.setting()).iter().map(|step| Action::Timeout(0, *step)));
        true
    }

    #[inline]
    fn may_change_nothing(&self, action: &ActionOf<Self>) -> bool {
        matches!(step_of(action), Step::Fetch(_))
    }
}

impl Diagram<Self> for Gaps {
    fn lanes(&self) -> Vec<String> {
        (0..self.setting().bounds.brokers).map(display::broker).collect()
    }

    /// The scene names the leader, which takes every step that has no broker of its own.
    fn lane_of_timer(&self, _: u8, step: &Step) -> u8 {
        step.broker().unwrap_or(0)
    }
}
