//! Connects the model of tiered storage to the checker.

use std::fmt;

use super::display;
use crate::engine::outcome::{Impact, Role, Service, violates};
use crate::engine::protocol::{Claim, Walk};
use crate::engine::scene::{Harm, Scene};
use crate::engine::world::{World, WorldState};
use crate::protocols::shared::one_actor::{ClusterModel, step_of};
use crate::protocols::tiering::cluster::Cluster;
use crate::protocols::tiering::labels::{Label, Labels};
use crate::protocols::tiering::setting::Setting;
use crate::protocols::tiering::steps::Step;
use crate::protocols::tiering::violations::stuck_follower;
use crate::protocols::tiering::{Tiering, promises, properties};

impl ClusterModel for Setting {
    type Cluster = Cluster;
    type Step = Step;
    type Label = Label;

    const NAME: &'static str = "tiering";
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

    fn properties() -> &'static [Claim<Tiering>] {
        properties::CLAIMS
    }

    fn step_violations(before: &Cluster, step: Step, after: &Cluster) -> u32 {
        promises::broken(before, step, after).map_or(0, |_| properties::T11)
    }

    /// A follower can repeat its bootstrap forever. `followers-catch-up` reports that.
    fn may_never_rest(&self, cluster: &Cluster) -> bool {
        stuck_follower(cluster, self).is_some()
    }

    fn role(step: Step) -> Role {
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

    fn outcome(world: &World<Tiering>, state: &WorldState<Tiering>) -> Impact {
        let (log, committed) = (state.actors.leader_log(), &state.actors.history.committed);
        let has_lost = violates(world, state, "T1") || violates(world, state, "T2");
        Impact { acknowledged: (!committed.is_empty()).into(), ..Impact::losing(has_lost) }
            .with(Service::Writes, log.high_watermark == log.end())
    }

    fn describe_state(cluster: &Cluster, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        display::state(cluster, formatter)
    }

    fn describe_action(step: Step) -> String {
        display::action(step)
    }

    fn describe_step(&self, before: &Cluster, step: Step, after: &Cluster) -> String {
        display::step(self, before, step, after)
    }

    fn lanes(&self) -> Vec<String> {
        (0..self.bounds.brokers).map(display::broker).collect()
    }

    fn broker(step: Step) -> Option<u8> {
        step.broker()
    }

    fn scene(&self, walk: &Walk<Tiering>) -> Scene {
        display::scene(self, walk)
    }

    fn harm(&self, walk: &Walk<Tiering>, property: &str) -> Option<Harm> {
        if let ("T11", [.., (before, Some(action)), (after, _)]) = (property, walk)
            && let Some(text) = promises::broken(&before.actors, step_of(action), &after.actors)
        {
            return Some(Harm::new(text.to_owned()).mark_fact(display::broker(after.actors.leader), "role"));
        }
        display::harm(self, &walk.last()?.0.actors, property)
    }
}
