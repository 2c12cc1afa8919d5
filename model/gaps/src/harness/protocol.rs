//! Connects the model of a log with gaps to the checker.

use std::fmt;

use super::display;
use crate::engine::condition::Condition;
use crate::engine::outcome::{Impact, Role, Service, violates};
use crate::engine::protocol::{Claim, Walk};
use crate::engine::scene::{Harm, Scene};
use crate::engine::world::{World, WorldState};
use crate::protocols::gaps::cluster::{Cluster, Step};
use crate::protocols::gaps::labels::{Label, Labels};
use crate::protocols::gaps::setting::Setting;
use crate::protocols::gaps::{Gaps, properties};
use crate::protocols::shared::one_actor::ClusterModel;

impl ClusterModel for Setting {
    type Cluster = Cluster;
    type Step = Step;
    type Label = Label;

    const NAME: &'static str = "gaps";
    const PROPERTY_NAMES: &'static [(&'static str, &'static str)] = properties::NAMES;

    fn initial(&self) -> Cluster {
        Cluster::new(self)
    }

    fn steps(&self, cluster: &Cluster) -> impl AsRef<[Step]> {
        cluster.steps(self)
    }

    fn take(&self, cluster: &mut Cluster, step: Step) -> Labels {
        cluster.take(self, step)
    }

    fn properties() -> &'static [Claim<Gaps>] {
        properties::CLAIMS
    }

    fn conditions() -> &'static [Condition<Gaps>] {
        properties::CONDITIONS
    }

    fn step_violations(before: &Cluster, step: Step, after: &Cluster) -> u32 {
        properties::step_violations(before, step, after)
    }

    fn role(step: Step) -> Role {
        match step {
            Step::Fetch(_) => Role::Due,
            // The rules decide whether these change anything.
            Step::LostFetch(_) | Step::Clean(..) => Role::Optional,
            _ => Role::Event,
        }
    }

    fn outcome(world: &World<Gaps>, state: &WorldState<Gaps>) -> Impact {
        let (log, history) = (state.actors.leader_log(), &state.actors.history);
        Impact { acknowledged: (history.end() > 0).into(), ..Impact::losing(violates(world, state, "G1")) }
            .with(Service::Writes, log.high_watermark == log.end)
    }

    fn describe_state(cluster: &Cluster, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        display::state(cluster, formatter)
    }

    fn describe_action(step: Step) -> String {
        display::action(step)
    }

    fn describe_step(&self, before: &Cluster, step: Step, _: &Cluster) -> String {
        [vec![display::action(step)], display::outcome(self, before, step)].concat().join("; ")
    }

    fn lanes(&self) -> Vec<String> {
        (0..self.bounds.brokers).map(display::broker).collect()
    }

    fn broker(step: Step) -> Option<u8> {
        step.broker()
    }

    fn scene(&self, walk: &Walk<Gaps>) -> Scene {
        display::scene(self, walk)
    }

    fn harm(&self, walk: &Walk<Gaps>, property: &str) -> Option<Harm> {
        if property == "G1"
            && let Some(harm) = display::unrequested_deletion(walk)
        {
            return Some(harm);
        }
        display::harm(self, &walk.last()?.0.actors, property)
    }
}
