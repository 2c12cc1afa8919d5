//! Connects the consumer actors to the checker.

use std::fmt;

use super::{display, verbs};
use crate::actors::{Actor, ActorState, Actors};
use crate::labels::NAMES;
use crate::message::{CONSUMER, Msg, Timer};
use crate::{Consumer, client, cluster, next, properties, words};
use fencepost_engine::condition::Condition;
use fencepost_engine::diagram::Diagram;
use fencepost_engine::events::Events;
use fencepost_engine::outcome::{Compared, Impact, Output, Role};
use fencepost_engine::protocol::{Claim, Protocol, Walk};
use fencepost_engine::scene::{Harm, Scene};
use fencepost_engine::verbs::Verbs;
use fencepost_engine::world::{ActionOf, World, WorldState};

impl Protocol for Consumer {
    type Msg = Msg;
    type Timer = Timer;
    type ActorState = ActorState;
    type Actor = Actor;
    type Actors = Actors;

    const NAME: &'static str = "consumer";
    const PROPERTY_NAMES: &'static [(&'static str, &'static str)] = properties::NAMES;
    const MECHANISM_CHECKS: &'static [&'static str] = properties::MECHANISM_CHECKS;
    const VERBS: Option<Verbs<Self>> = Some(verbs::VERBS);

    fn actors(&self) -> &[Actor] {
        &self.actors[..]
    }

    fn shared_state(&self) -> Option<&'static str> {
        let reason = "the consumer reads the cluster's metadata; use `with_metadata_messages`";
        (!self.setting.bounds.told_by_message).then_some(reason)
    }

    fn pack(&self, states: Vec<ActorState>) -> Actors {
        let mut packed =
            Actors { cluster: cluster::Cluster::new(&self.setting), client: client::Client::new(&self.setting) };
        for (id, state) in (0..).zip(states) {
            self.set_actor_state(&mut packed, id, state);
        }
        packed
    }

    fn actor_state(&self, actors: &Actors, id: u8) -> ActorState {
        if id == CONSUMER {
            ActorState::Client(actors.client.clone())
        } else {
            ActorState::Cluster(actors.cluster.clone())
        }
    }

    fn set_actor_state(&self, actors: &mut Actors, _: u8, state: ActorState) {
        match state {
            ActorState::Cluster(cluster) => actors.cluster = cluster,
            ActorState::Client(client) => actors.client = client,
        }
    }

    fn timers(&self, actors: &Actors, id: u8, each: &mut dyn FnMut(Timer)) {
        if id == CONSUMER {
            next::at_consumer(&self.setting, &actors.client, &actors.cluster, each);
        } else {
            next::at_cluster(&self.setting, &actors.cluster, each);
        }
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
        properties::step_violations(self, before, action, after)
    }

    fn is_quiescent(_: &World<Self>, state: &WorldState<Self>) -> bool {
        state.network.is_empty()
    }

    /// The consumer fetches forever, and none of its properties is about convergence.
    fn may_never_rest(_: &World<Self>, _: &WorldState<Self>) -> bool {
        true
    }

    fn compared(&self) -> &impl Compared<Self> {
        self
    }

    fn label_names(&self) -> &'static [&'static str] {
        NAMES
    }

    fn labels(&self, before: &WorldState<Self>, action: &ActionOf<Self>, _: &WorldState<Self>) -> Vec<u16> {
        self.labels(before, action).numbers()
    }

    fn describe_state(state: &WorldState<Self>, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        display::text::state(state, formatter)
    }

    fn describe_action(&self, action: &ActionOf<Self>) -> String {
        display::text::action(action)
    }

    fn describe_step(&self, before: &WorldState<Self>, action: &ActionOf<Self>, after: &WorldState<Self>) -> String {
        display::text::step(self, before, action, after)
    }

    fn scene(&self, walk: &Walk<Self>) -> Scene {
        display::scene::scene(self, walk)
    }

    fn harm(&self, walk: &Walk<Self>, property: &str) -> Option<Harm> {
        display::harm::harm(self, walk, property)
    }

    fn actor_name(&self, id: u8) -> String {
        if id == CONSUMER { "consumer".to_owned() } else { "cluster".to_owned() }
    }

    fn describe_message(&self, msg: &Msg) -> String {
        display::messages::named(msg)
    }

    fn diagram(&self) -> &impl Diagram<Self> {
        self
    }
}

impl Compared<Self> for Consumer {
    fn role(&self, timer: &Timer) -> Role {
        if matches!(timer, Timer::Poll | Timer::Elapse) { Role::Due } else { Role::Event }
    }

    /// A record that the consumer skips is lost to the application.
    fn outcome(&self, _: &World<Self>, state: &WorldState<Self>) -> Impact {
        Impact::losing(properties::has_skipped_record(state))
    }

    fn output(&self, before: &WorldState<Self>, action: &ActionOf<Self>, after: &WorldState<Self>) -> Option<Output> {
        super::outputs::of_step(self, before, action, after)
    }
}

impl Diagram<Self> for Consumer {
    fn lanes(&self) -> Vec<String> {
        (0..self.setting.bounds.brokers).map(words::broker).chain(["consumer".to_owned()]).collect()
    }

    fn lane(&self, id: u8, msg: &Msg) -> u8 {
        if id == CONSUMER { self.setting.bounds.brokers } else { words::place(msg) }
    }

    fn lane_of_timer(&self, id: u8, timer: &Timer) -> u8 {
        if id == CONSUMER { self.setting.bounds.brokers } else { display::text::place_of_timer(timer) }
    }
}
