//! Connects the compaction actors to the checker.

use std::fmt;

use super::{display, verbs};
use crate::actors::{Actor, ActorState, Actors, Part};
use crate::broker::Broker;
use crate::labels::NAMES;
use crate::message::{Msg, Timer};
use crate::reader::Reader;
use crate::{Compaction, next, properties};
use fencepost_engine::condition::Condition;
use fencepost_engine::diagram::Diagram;
use fencepost_engine::events::Events;
use fencepost_engine::fairness::Fairness;
use fencepost_engine::outcome::{Compared, Impact, Output, Role, violates};
use fencepost_engine::protocol::{Claim, Protocol, Walk};
use fencepost_engine::scene::{Harm, Scene};
use fencepost_engine::shortcuts::Shortcuts;
use fencepost_engine::verbs::Verbs;
use fencepost_engine::world::{Action, ActionOf, Envelope, World, WorldState, insert};

impl Protocol for Compaction {
    type Msg = Msg;
    type Timer = Timer;
    type ActorState = ActorState;
    type Actor = Actor;
    type Actors = Actors;

    const NAME: &'static str = "compaction";
    const PROPERTY_NAMES: &'static [(&'static str, &'static str)] = properties::NAMES;
    const MECHANISM_CHECKS: &'static [&'static str] = properties::MECHANISM_CHECKS;
    const VERBS: Option<Verbs<Self>> = Some(verbs::VERBS);
    const FAIRNESS: Option<Fairness<Self>> = Some(properties::FAIRNESS);

    fn actors(&self) -> &[Actor] {
        &self.actors
    }

    fn pack(&self, states: Vec<ActorState>) -> Actors {
        let broker = Broker::new(&self.setting, 0);
        let mut packed = Actors { broker, other: None, reader: Reader::default() };
        for (id, state) in (0..).zip(states) {
            self.set_actor_state(&mut packed, id, state);
        }
        packed
    }

    fn actor_state(&self, actors: &Actors, id: u8) -> ActorState {
        match (self.part(id), &actors.other) {
            (Part::Broker(1), Some(other)) => ActorState::Broker(Broker::clone(other)),
            (Part::Broker(_), _) => ActorState::Broker(actors.broker.clone()),
            (Part::Reader, _) => ActorState::Reader(actors.reader),
        }
    }

    fn set_actor_state(&self, actors: &mut Actors, id: u8, state: ActorState) {
        match (state, self.part(id)) {
            (ActorState::Broker(broker), Part::Broker(0)) => actors.broker = broker,
            (ActorState::Broker(broker), _) => actors.other = Some(Box::new(broker)),
            (ActorState::Reader(reader), _) => actors.reader = reader,
        }
    }

    fn timers(&self, actors: &Actors, id: u8, each: &mut dyn FnMut(Timer)) {
        match (self.part(id), &actors.other) {
            (Part::Broker(0), _) => next::at_replica(&self.setting, 0, &actors.broker, each),
            (Part::Broker(id), Some(other)) => next::at_replica(&self.setting, id, other, each),
            _ => {}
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

    fn step_violations(&self, before: &WorldState<Self>, action: &ActionOf<Self>, _: &WorldState<Self>) -> u32 {
        properties::step_violations(self, before, action)
    }

    fn is_quiescent(world: &World<Self>, state: &WorldState<Self>) -> bool {
        properties::is_quiescent(world, state)
    }

    /// True if another partition's log gets unlimited writes, because the shared cleaner thread then never becomes
    /// idle.
    fn may_never_rest(world: &World<Self>, _: &WorldState<Self>) -> bool {
        let bounds = &world.protocol.setting.bounds;
        bounds.other > 0 && bounds.other_writes.is_none()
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
        display::text::message(msg)
    }

    fn shortcuts(&self) -> &impl Shortcuts<Self> {
        self
    }

    fn diagram(&self) -> &impl Diagram<Self> {
        self
    }
}

impl Compared<Self> for Compaction {
    fn role(&self, timer: &Timer) -> Role {
        match timer {
            Timer::BuildMap { .. } | Timer::CleanGroup | Timer::FinishRound => Role::Due,
            // The rules decide whether the cleaner has work.
            Timer::Clean { .. } | Timer::StartRound | Timer::CleanOther => Role::Optional,
            _ => Role::Event,
        }
    }

    fn outcome(&self, world: &World<Self>, state: &WorldState<Self>) -> Impact {
        Impact::losing(violates(world, state, "S1"))
    }

    fn output(&self, before: &WorldState<Self>, action: &ActionOf<Self>, after: &WorldState<Self>) -> Option<Output> {
        super::outputs::of_step(before, action, after)
    }
}

impl Shortcuts<Self> for Compaction {
    #[inline]
    fn step_in_place(&self, before: &Actors, action: &ActionOf<Self>, after: &mut WorldState<Self>) -> bool {
        let Action::Timeout(0, timer) = action else { return false };
        let send = |dst, msg| insert(&mut after.network, Envelope { src: 0, dst, msg });
        self.actors()[0].handle_in_place(&before.broker, &mut after.actors.broker, *timer, send);
        self.events.mark(|marks| self.mark_timer(&before.broker, *timer, marks));
        true
    }

    #[inline]
    fn repeats_earlier_action(&self, actors: &Actors, action: &ActionOf<Self>) -> bool {
        matches!(action, Action::Timeout(0, timer) if self.repeats_earlier_timer(&actors.broker, *timer))
    }
}

impl Diagram<Self> for Compaction {
    fn lanes(&self) -> Vec<String> {
        display::scene::lanes(self)
    }
}
