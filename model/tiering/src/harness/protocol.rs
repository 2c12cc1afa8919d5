//! Connects the model of tiered storage to the checker.

use std::fmt;

use fencepost_engine::diagram::Diagram;
use fencepost_engine::events::Events;
use fencepost_engine::shortcuts::Shortcuts;
use strum::VariantNames;

use super::display;
use crate::cluster::Cluster;
use crate::labels::Label;
use crate::steps::Step;
use crate::violations::{lost_offsets, stuck_follower};
use crate::{Node, Tiering, promises, properties};
use fencepost_engine::outcome::{Compared, Impact, Role, violates};
use fencepost_engine::parts::one_actor::step_of;
use fencepost_engine::protocol::{Claim, Protocol, Walk};
use fencepost_engine::scene::{Harm, Scene};
use fencepost_engine::world::{Action, ActionOf, World, WorldState};
use fencepost_terms::service::Service;

impl Protocol for Tiering {
    type Msg = ();
    type Timer = Step;
    type ActorState = Cluster;
    type Actor = Node;
    type Actors = Cluster;

    const NAME: &'static str = "tiering";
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

    fn events(&self) -> Option<&Events<Self>> {
        Some(&self.events)
    }

    fn step_violations(&self, before: &WorldState<Self>, action: &ActionOf<Self>, after: &WorldState<Self>) -> u32 {
        promises::broken(&before.actors, step_of(action), &after.actors).map_or(0, |_| properties::T11)
    }

    /// A follower can repeat its bootstrap forever. `followers-catch-up` reports that.
    fn may_never_rest(world: &World<Self>, state: &WorldState<Self>) -> bool {
        stuck_follower(&state.actors, world.protocol.setting()).is_some()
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

    fn describe_step(&self, before: &WorldState<Self>, action: &ActionOf<Self>, after: &WorldState<Self>) -> String {
        display::step(self.setting(), &before.actors, step_of(action), &after.actors)
    }

    fn actor_name(&self, _: u8) -> String {
        "cluster".to_owned()
    }

    fn scene(&self, walk: &Walk<Self>) -> Scene {
        display::scene(self.setting(), walk)
    }

    fn harm(&self, walk: &Walk<Self>, property: &str) -> Option<Harm> {
        if let ("T11", [.., (before, Some(action)), (after, _)]) = (property, walk)
            && let Some(text) = promises::broken(&before.actors, step_of(action), &after.actors)
        {
            return Some(Harm::new(text.to_owned()).mark_fact(display::broker(after.actors.leader), "role"));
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

impl Compared<Self> for Tiering {
    fn role(&self, step: &Step) -> Role {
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

    fn outcome(&self, world: &World<Self>, state: &WorldState<Self>) -> Impact {
        let (log, committed) = (state.actors.leader_log(), &state.actors.history.committed);
        let has_lost = violates(world, state, "T1") || violates(world, state, "T2");
        let lost = has_lost.then(|| lost_offsets(&state.actors, self.setting()));
        Impact::by_offsets(committed.length(), lost.into_iter().flatten())
            .with(Service::Writes, log.high_watermark == log.end())
    }

    fn obstacle(&self, _: &World<Self>, state: &WorldState<Self>, service: Service) -> Option<String> {
        let end = state.actors.leader_log().end();
        let behind = state.actors.numbered().filter(|(_, one)| one.in_isr && one.log.end() != end);
        let names: Vec<_> = behind.map(|(id, _)| display::broker(id)).collect();
        let awaited = if names.is_empty() { "its followers".to_owned() } else { names.join(" and ") };
        let sentence =
            format!("A write with acks=all gets no response, because the leader keeps waiting for {awaited}.");
        (service == Service::Writes).then_some(sentence)
    }
}

impl Shortcuts<Self> for Tiering {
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
        step_of(action).may_change_nothing()
    }
}

impl Diagram<Self> for Tiering {
    fn lanes(&self) -> Vec<String> {
        (0..self.setting().bounds.brokers).map(display::broker).collect()
    }

    /// The scene names the leader, which takes every step that has no broker of its own.
    fn lane_of_timer(&self, _: u8, step: &Step) -> u8 {
        step.broker().unwrap_or(0)
    }
}
