//! Connects the replication actors to the checker.

use std::fmt;

use super::{display, verbs, writes};
use crate::actors::{Actor, ActorState, Actors, Part};
use crate::broker::Broker;
use crate::controller::{Controller, NOBODY};
use crate::labels::NAMES;
use crate::message::{Msg, Timer};
use crate::{Replication, next, properties};
use fencepost_engine::condition::Condition;
use fencepost_engine::diagram::Diagram;
use fencepost_engine::events::Events;
use fencepost_engine::fairness::Fairness;
use fencepost_engine::outcome::{Compared, Impact, Output, Role, violates};
use fencepost_engine::protocol::{Claim, Protocol, Walk};
use fencepost_engine::scene::{Harm, Scene, last_step};
use fencepost_engine::verbs::Verbs;
use fencepost_engine::world::{ActionOf, World, WorldState};
use fencepost_terms::service::Service;

impl Protocol for Replication {
    type Msg = Msg;
    type Timer = Timer;
    type ActorState = ActorState;
    type Actor = Actor;
    type Actors = Actors;

    const NAME: &'static str = "replication";
    const PROPERTY_NAMES: &'static [(&'static str, &'static str)] = properties::NAMES;
    const MECHANISM_CHECKS: &'static [&'static str] = properties::MECHANISM_CHECKS;
    const VERBS: Option<Verbs<Self>> = Some(verbs::VERBS);
    const FAIRNESS: Option<Fairness<Self>> = Some(properties::FAIRNESS);

    fn actors(&self) -> &[Actor] {
        &self.actors
    }

    fn shared_state(&self) -> Option<&'static str> {
        let reason = "the brokers read the controller's log; use `with_metadata_messages`";
        (self.setting.bounds.metadata == crate::bounds::Metadata::Log).then_some(reason)
    }

    fn pack(&self, states: Vec<ActorState>) -> Actors {
        let setting = &self.setting;
        let mut packed = Actors {
            all: [0, 1, 2, 3].map(|id| Broker::new(setting, id)),
            count: setting.bounds.brokers,
            controller: Controller::new(setting),
        };
        for (id, state) in (0..).zip(states) {
            match (state, self.part(id)) {
                (ActorState::Broker(broker), Part::Broker(id)) => packed.all[usize::from(id)] = broker,
                (ActorState::Controller(controller), _) => packed.controller = controller,
                (ActorState::Broker(_), Part::Controller) => {}
            }
        }
        packed.prune();
        packed
    }

    fn actor_state(&self, actors: &Actors, id: u8) -> ActorState {
        match self.part(id) {
            Part::Broker(id) => ActorState::Broker(actors.all[usize::from(id)]),
            Part::Controller => ActorState::Controller(actors.controller.clone()),
        }
    }

    fn set_actor_state(&self, actors: &mut Actors, id: u8, state: ActorState) {
        match (state, self.part(id)) {
            (ActorState::Broker(broker), Part::Broker(id)) => actors.all[usize::from(id)] = broker,
            (ActorState::Controller(controller), _) => actors.controller = controller,
            (ActorState::Broker(_), Part::Controller) => {}
        }
        actors.prune();
    }

    fn timers(&self, actors: &Actors, id: u8, each: &mut dyn FnMut(Timer)) {
        match self.part(id) {
            Part::Broker(me) => {
                let (broker, log) = (&actors.all[usize::from(me)], &actors.controller.log);
                next::at_broker(&self.setting, me, broker, log, each);
            }
            Part::Controller => next::at_controller(&self.setting, &actors.controller, each),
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
        let responses = self.observed(before, action, after).map_or(0, |step| step.violations());
        properties::step_violations(before, action, after) | responses
    }

    fn is_quiescent(world: &World<Self>, state: &WorldState<Self>) -> bool {
        properties::is_quiescent(world, state)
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
        display::text::action(self, action)
    }

    fn describe_step(&self, before: &WorldState<Self>, action: &ActionOf<Self>, after: &WorldState<Self>) -> String {
        display::text::step(self, before, action, after)
    }

    fn scene(&self, walk: &Walk<Self>) -> Scene {
        display::scene::scene(self, walk)
    }

    fn harm(&self, walk: &Walk<Self>, property: &str) -> Option<Harm> {
        let (before, action, after) = last_step(walk)?;
        display::harm::harm(self, walk, &self.observed(before, action, after)?, property)
    }

    fn actor_name(&self, id: u8) -> String {
        display::text::actor(self, id)
    }

    fn describe_message(&self, msg: &Msg) -> String {
        display::messages::named(msg) + &display::messages::circumstances(msg)
    }

    fn diagram(&self) -> &impl Diagram<Self> {
        self
    }
}

impl Compared<Self> for Replication {
    fn role(&self, timer: &Timer) -> Role {
        match timer {
            Timer::Apply(_) | Timer::Poll | Timer::Expire { .. } | Timer::Copy | Timer::RecordFetch(_) => Role::Due,
            // A request that times out may exist on only one side.
            Timer::Fail { .. } | Timer::Resend | Timer::Checkpoint => Role::Optional,
            _ => Role::Event,
        }
    }

    fn outcome(&self, world: &World<Self>, state: &WorldState<Self>) -> Impact {
        super::outputs::records(state, violates(world, state, "P1d"))
            .with(Service::Leader, state.actors.controller.now.leader != NOBODY)
            .with(Service::Writes, writes::succeeds(world, state))
    }

    fn obstacle(&self, world: &World<Self>, state: &WorldState<Self>, service: Service) -> Option<String> {
        match service {
            Service::Leader => Some(writes::without_leader(state)),
            Service::Writes => writes::obstacle(world, state),
            Service::Deletion | Service::Reassignment => None,
        }
    }

    fn output(&self, before: &WorldState<Self>, action: &ActionOf<Self>, after: &WorldState<Self>) -> Option<Output> {
        super::outputs::of_step(self, before, action, after)
    }
}

impl Diagram<Self> for Replication {
    fn describe_sent(&self, src: u8, msg: &Msg) -> Option<String> {
        let fields = display::messages::as_sent(self, src, msg).unwrap_or_else(|| display::messages::named(msg));
        Some(fields + &display::messages::circumstances(msg))
    }
}
