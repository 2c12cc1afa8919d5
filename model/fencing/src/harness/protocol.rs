//! Connects the fencing actors to the checker.

use std::fmt;

use super::{display, verbs};
use crate::actors::{self, Actor, ActorState, Actors, Role};
use crate::consumer::Consumer;
use crate::labels::NAMES;
use crate::message::{Msg, Timer};
use crate::producer::Producer;
use crate::{Fencing, next, properties};
use fencepost_engine::condition::Condition;
use fencepost_engine::diagram::Diagram;
use fencepost_engine::events::Events;
use fencepost_engine::fairness::Fairness;
use fencepost_engine::outcome::{self, Compared, Impact, Output, violates};
use fencepost_engine::protocol::{Claim, Protocol, Walk};
use fencepost_engine::scene::{Harm, Scene};
use fencepost_engine::verbs::Verbs;
use fencepost_engine::world::{ActionOf, World, WorldState};

impl Protocol for Fencing {
    type Msg = Msg;
    type Timer = Timer;
    type ActorState = ActorState;
    type Actor = Actor;
    type Actors = Actors;

    const NAME: &'static str = "fencing";
    const PROPERTY_NAMES: &'static [(&'static str, &'static str)] = properties::NAMES;
    const MECHANISM_CHECKS: &'static [&'static str] = properties::MECHANISM_CHECKS;
    const VERBS: Option<Verbs<Self>> = Some(verbs::VERBS);
    const FAIRNESS: Option<Fairness<Self>> = Some(properties::FAIRNESS);

    fn actors(&self) -> &[Actor] {
        &self.actors
    }

    fn pack(&self, states: Vec<ActorState>) -> Actors {
        let start = &self.actors[0].start;
        let mut packed = Actors {
            broker: actors::Broker { now: start.coordinator, held: None },
            consumers: [Consumer::default(); actors::MAX_CONSUMERS],
            assignor: start.assignor,
            producer: Producer::default(),
            topics: self.setting.bounds.topics,
        };
        for (id, state) in (0..).zip(states) {
            self.set_actor_state(&mut packed, id, state);
        }
        packed
    }

    fn actor_state(&self, actors: &Actors, id: u8) -> ActorState {
        match self.role(id) {
            Role::Coordinator => ActorState::Broker(actors.broker.clone()),
            Role::Consumer(consumer) => ActorState::Consumer(actors.consumers[usize::from(consumer)]),
            Role::Assignor => ActorState::Assignor(actors.assignor),
            Role::Producer => ActorState::Producer(actors.producer),
        }
    }

    fn set_actor_state(&self, actors: &mut Actors, id: u8, state: ActorState) {
        match (state, self.role(id)) {
            (ActorState::Broker(broker), _) => actors.broker = broker,
            (ActorState::Consumer(state), Role::Consumer(consumer)) => actors.consumers[usize::from(consumer)] = state,
            (ActorState::Assignor(assignor), _) => actors.assignor = assignor,
            (ActorState::Producer(producer), _) => actors.producer = producer,
            (ActorState::Consumer(_), _) => {}
        }
    }

    fn timers(&self, actors: &Actors, id: u8, each: &mut dyn FnMut(Timer)) {
        match self.role(id) {
            Role::Coordinator => next::at_coordinator(&self.setting, &actors.broker, each),
            Role::Consumer(consumer) => {
                next::at_consumer(&self.setting, consumer, &actors.consumers[usize::from(consumer)], each);
            }
            Role::Assignor => next::at_assignor(&self.setting, actors.assignor, each),
            Role::Producer => next::at_producer(actors.producer, each),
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
        display::harm::harm(self, walk, property)
    }

    fn actor_name(&self, id: u8) -> String {
        display::text::actor(self, id)
    }

    fn describe_message(&self, msg: &Msg) -> String {
        display::scene::message(self, msg)
    }

    fn diagram(&self) -> &impl Diagram<Self> {
        self
    }
}

impl Compared<Self> for Fencing {
    fn role(&self, timer: &Timer) -> outcome::Role {
        match timer {
            Timer::Heartbeat | Timer::Reconcile | Timer::Interval | Timer::Install | Timer::Replicate => {
                outcome::Role::Due
            }
            // Only a side that has rejected the commit can retry it.
            Timer::Retry => outcome::Role::Optional,
            _ => outcome::Role::Event,
        }
    }

    fn outcome(&self, world: &World<Self>, state: &WorldState<Self>) -> Impact {
        Impact::losing(violates(world, state, "S10"))
    }

    fn output(&self, before: &WorldState<Self>, action: &ActionOf<Self>, after: &WorldState<Self>) -> Option<Output> {
        super::outputs::of_step(self, before, action, after)
    }
}

impl Diagram<Self> for Fencing {
    fn lanes(&self) -> Vec<String> {
        display::scene::lanes(self)
    }
}
