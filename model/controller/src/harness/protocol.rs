//! Connects the controller and the brokers to the checker.

use std::fmt;

use strum::VariantNames;

use super::display;
use super::events::{mark_brokers, mark_quorum};
use crate::brokers::Brokers;
use crate::enabled::{broker_steps, controller_steps, has_high_numbers};
use crate::labels::{Label, Labels};
use crate::message::{Step, Update};
use crate::properties::{self, cluster};
use crate::quorum::Quorum;
use crate::setting::Setting;
use crate::{BROKERS, Controller, Input, Node, Part, QUORUM, State};
use fencepost_engine::condition::Condition;
use fencepost_engine::diagram::Diagram;
use fencepost_engine::events::Events;
use fencepost_engine::outcome::{Compared, Impact, Output, Role};
use fencepost_engine::protocol::{Claim, Protocol, Walk};
use fencepost_engine::reads::{Forgetting, Hints, Reads, Scope};
use fencepost_engine::scene::{Harm, Scene};
use fencepost_engine::shortcuts::Shortcuts;
use fencepost_engine::world::{Action, ActionOf, Envelope, World, WorldState, insert};
use fencepost_terms::service::Service;

impl Protocol for Controller {
    type Msg = Update;
    type Timer = Step;
    type ActorState = State;
    type Actor = Node;
    type Actors = (Quorum, Brokers);

    const NAME: &'static str = "controller";
    const PROPERTY_NAMES: &'static [(&'static str, &'static str)] = properties::NAMES;
    const MECHANISM_CHECKS: &'static [&'static str] = properties::MECHANISM_CHECKS;

    fn actors(&self) -> &[Node] {
        &self.nodes
    }

    fn shared_state(&self) -> Option<&'static str> {
        Some("the controller takes the brokers' requests from their state")
    }

    fn pack(&self, states: Vec<State>) -> Self::Actors {
        let [State::Quorum(quorum), State::Brokers(brokers)] = states[..] else { unreachable!("there are two actors") };
        (quorum, brokers)
    }

    fn actor_state(&self, actors: &Self::Actors, id: u8) -> State {
        if id == QUORUM { State::Quorum(actors.0) } else { State::Brokers(actors.1) }
    }

    fn set_actor_state(&self, actors: &mut Self::Actors, _: u8, state: State) {
        match state {
            State::Quorum(quorum) => actors.0 = quorum,
            State::Brokers(brokers) => actors.1 = brokers,
        }
    }

    fn timers(&self, (quorum, brokers): &Self::Actors, id: u8, each: &mut dyn FnMut(Step)) {
        let steps = |each: &mut dyn FnMut(Step)| {
            if id == QUORUM {
                controller_steps(&self.setting, quorum, brokers, each);
            } else {
                broker_steps(&self.setting, brokers, each);
            }
        };
        if has_high_numbers(&brokers.latest) && self.setting.bounds.is_unlimited() {
            steps(&mut |step| {
                if step.is_due() {
                    each(step);
                }
            });
        } else {
            steps(each);
        }
    }

    fn properties(&self) -> &'static [Claim<Self>] {
        properties::claims(&self.setting.bounds)
    }

    fn conditions(&self) -> &'static [Condition<Self>] {
        if self.is_unconditional { &[] } else { properties::conditions(&self.setting.bounds) }
    }

    fn without_conditions(&self) -> Self {
        Self { is_unconditional: true, ..Self::new(self.setting) }
    }

    fn events(&self) -> Option<&Events<Self>> {
        Some(&self.events)
    }

    fn is_quiescent(world: &World<Self>, state: &WorldState<Self>) -> bool {
        cluster(&world.protocol, state).is_at_rest()
    }

    fn compared(&self) -> &impl Compared<Self> {
        self
    }

    fn label_names(&self) -> &'static [&'static str] {
        Label::VARIANTS
    }

    fn labels(&self, before: &WorldState<Self>, action: &ActionOf<Self>, _: &WorldState<Self>) -> Vec<u16> {
        let labels = labels_of(&self.setting, &before.actors, action);
        labels.numbers()
    }

    fn describe_state(state: &WorldState<Self>, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        display::state(state, formatter)
    }

    fn describe_action(&self, action: &ActionOf<Self>) -> String {
        display::action(action)
    }

    fn describe_step(&self, before: &WorldState<Self>, action: &ActionOf<Self>, after: &WorldState<Self>) -> String {
        let outcome = display::outcome(before, action, after).map(|outcome| format!("; {outcome}"));
        display::action(action) + &outcome.unwrap_or_default()
    }

    fn actor_name(&self, id: u8) -> String {
        if id == QUORUM { "controller" } else { "cluster" }.to_owned()
    }

    fn describe_message(&self, update: &Update) -> String {
        display::update(update)
    }

    fn scene(&self, walk: &Walk<Self>) -> Scene {
        display::scene(self, walk)
    }

    fn harm(&self, walk: &Walk<Self>, property: &str) -> Option<Harm> {
        display::harm(self, walk, property)
    }

    fn shortcuts(&self) -> &impl Shortcuts<Self> {
        self
    }

    fn diagram(&self) -> &impl Diagram<Self> {
        self
    }
}

impl Compared<Self> for Controller {
    fn role(&self, step: &Step) -> Role {
        step.role()
    }

    fn outcome(&self, world: &World<Self>, state: &WorldState<Self>) -> Impact {
        cluster(&world.protocol, state).outcome()
    }

    fn obstacle(&self, world: &World<Self>, state: &WorldState<Self>, service: Service) -> Option<String> {
        cluster(&world.protocol, state).obstacle(service)
    }

    /// A broker retries its own requests, so only the errors of events count.
    fn output(&self, _: &WorldState<Self>, action: &ActionOf<Self>, after: &WorldState<Self>) -> Option<Output> {
        let is_event = matches!(action, Action::Timeout(QUORUM, step) if step.role() == Role::Event);
        (is_event && after.network.iter().any(|sent| sent.msg.error.is_some())).then(Output::rejection)
    }
}

impl Shortcuts<Self> for Controller {
    #[inline]
    fn step_in_place(&self, before: &(Quorum, Brokers), action: &ActionOf<Self>, after: &mut WorldState<Self>) -> bool {
        let (quorum, brokers) = &mut after.actors;
        let part = if action.actor() == QUORUM { Part::Quorum(quorum) } else { Part::Brokers(brokers) };
        let input = match action {
            Action::Timeout(_, step) => Input::Step(*step),
            Action::Deliver(sent) => Input::Update(&sent.msg),
            Action::Drop(_) => unreachable!("no update is lost"),
        };
        let send = |msg| insert(&mut after.network, Envelope { src: QUORUM, dst: BROKERS, msg });
        self.nodes[usize::from(action.actor())].handle_in_place(part, input, send);
        self.events.mark(|marks| {
            if action.actor() == QUORUM {
                mark_quorum(&before.0, &after.actors.0, marks);
            } else {
                mark_brokers(&after.actors.1, marks);
            }
            self.mark_action(action, marks);
        });
        true
    }
}

impl Diagram<Self> for Controller {
    fn shows_messages(&self) -> bool {
        false
    }

    fn lanes(&self) -> Vec<String> {
        display::lanes(self)
    }

    /// The scene names the broker that takes a step.
    fn lane_of_timer(&self, _: u8, _: &Step) -> u8 {
        QUORUM
    }
}

pub(super) fn labels_of(
    setting: &Setting,
    &(mut quorum, mut brokers): &(Quorum, Brokers),
    action: &ActionOf<Controller>,
) -> Labels {
    let mut labels = Labels::default();
    match action {
        Action::Timeout(QUORUM, step) => drop(quorum.handle(setting, *step, &mut labels)),
        Action::Timeout(_, step) => labels = brokers.act(setting, *step),
        Action::Deliver(sent) | Action::Drop(sent) => labels = brokers.receive(setting, &sent.msg),
    }
    labels
}

impl Reads for Controller {
    /// The properties read both actors in full. Of the network, they read only whether it is empty.
    type View = bool;

    fn declared_properties(&self) -> Option<&'static str> {
        Some("C1 C2 C3 C4 C5 C6 C7 C8 C10 C11 C9")
    }

    fn timers_read(&self, id: u8) -> Option<u8> {
        (id == QUORUM).then_some(BROKERS)
    }

    fn step_reads(&self, _: &ActionOf<Self>) -> Scope {
        Scope::Own
    }

    fn actor_view(&self, _: &State) -> Option<bool> {
        None
    }

    fn network_view(&self, network: &[Envelope<Update>]) -> Option<bool> {
        Some(network.is_empty())
    }

    fn hints(&self) -> Hints<Self> {
        Hints {
            forgetting: Forgetting { forget: Some(super::lean::forget), ..Forgetting::default() },
            ..Hints::default()
        }
    }
}
