//! Connects the actors of a classic group to the checker.

use std::fmt;

use strum::VariantNames;

use super::display;
use crate::consumer::Consumer;
use crate::labels::Label;
use crate::message::{Choice, Commit, MemberId, Msg, Timer};
use crate::properties::{self, commit_in, group};
use crate::{Classic, Node, State, input_of, monitor};
use fencepost_engine::diagram::Diagram;
use fencepost_engine::events::Events;
use fencepost_engine::outcome::{Compared, Output, Role};
use fencepost_engine::parts::partitions::Partitions;
use fencepost_engine::protocol::{Claim, Protocol, Walk};
use fencepost_engine::reads::{Hints, Reads, Scope};
use fencepost_engine::scene::{Harm, Scene};
use fencepost_engine::world::{ActionOf, Envelope, World, WorldState};

impl Protocol for Classic {
    type Msg = Msg;
    type Timer = Timer;
    type ActorState = State;
    type Actor = Node;
    type Actors = Vec<State>;

    const NAME: &'static str = "classic";
    const PROPERTY_NAMES: &'static [(&'static str, &'static str)] = properties::NAMES;
    const MECHANISM_CHECKS: &'static [&'static str] = properties::MECHANISM_CHECKS;

    fn actors(&self) -> &[Node] {
        &self.nodes
    }

    fn pack(&self, states: Vec<State>) -> Vec<State> {
        states
    }

    fn actor_state(&self, actors: &Vec<State>, id: u8) -> State {
        actors[usize::from(id)].clone()
    }

    fn set_actor_state(&self, actors: &mut Vec<State>, id: u8, state: State) {
        actors[usize::from(id)] = state;
    }

    fn timers(&self, actors: &Vec<State>, id: u8, each: &mut dyn FnMut(Timer)) {
        match &actors[usize::from(id)] {
            State::Coordinator(group) => group.events(&self.setting, &mut |event| each(Timer::Coordinator(event))),
            State::Consumer(consumer) => consumer.choices(&self.setting, &mut |choice| each(Timer::Consumer(choice))),
        }
    }

    fn properties(&self) -> &'static [Claim<Self>] {
        properties::CLAIMS
    }

    fn events(&self) -> Option<&Events<Self>> {
        Some(&self.events)
    }

    fn step_violations(&self, before: &WorldState<Self>, action: &ActionOf<Self>, _: &WorldState<Self>) -> u32 {
        let (bits, breaches) = monitor::judge(&self.setting, before, action);
        bits | breaches.bits()
    }

    /// Every action has a budget, so every run ends.
    fn is_quiescent(world: &World<Self>, state: &WorldState<Self>) -> bool {
        let mut is_busy = !state.network.is_empty();
        for node in &world.protocol.nodes {
            world.protocol.timers(&state.actors, node.index, &mut |_| is_busy = true);
        }
        !is_busy
    }

    fn compared(&self) -> &impl Compared<Self> {
        self
    }

    fn label_names(&self) -> &'static [&'static str] {
        Label::VARIANTS
    }

    fn labels(&self, before: &WorldState<Self>, action: &ActionOf<Self>, _: &WorldState<Self>) -> Vec<u16> {
        let labels = input_of(action).map(|input| group(before).clone().handle(&self.setting, input).labels);
        let mut indices: Vec<_> = labels.into_iter().flatten().map(|label| label as u16).collect();
        indices.sort_unstable();
        indices.dedup();
        indices
    }

    fn describe_state(state: &WorldState<Self>, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        display::state(state, formatter)
    }

    fn describe_action(&self, action: &ActionOf<Self>) -> String {
        display::action(self, action)
    }

    fn describe_step(&self, before: &WorldState<Self>, action: &ActionOf<Self>, _: &WorldState<Self>) -> String {
        let outcome = display::outcome(self, before, action).map(|outcome| format!("; {outcome}"));
        self.describe_action(action) + &outcome.unwrap_or_default()
    }

    fn actor_name(&self, id: u8) -> String {
        match id.checked_sub(1) {
            None => "coordinator".to_owned(),
            Some(consumer) if consumer == self.setting.bounds.members => "standalone".to_owned(),
            Some(consumer) => MemberId::new(consumer, 0).to_string(),
        }
    }

    fn describe_message(&self, msg: &Msg) -> String {
        crate::words::message(*msg)
    }

    fn scene(&self, walk: &Walk<Self>) -> Scene {
        display::scene(self, walk)
    }

    fn harm(&self, walk: &Walk<Self>, property: &str) -> Option<Harm> {
        display::harm(self, walk, property)
    }

    fn diagram(&self) -> &impl Diagram<Self> {
        self
    }
}

impl Compared<Self> for Classic {
    /// The assignments from which the leader can choose depend on what the members report.
    fn role(&self, timer: &Timer) -> Role {
        if matches!(timer, Timer::Consumer(Choice::Assign(_))) { Role::Optional } else { Role::Event }
    }

    fn output(&self, before: &WorldState<Self>, action: &ActionOf<Self>, after: &WorldState<Self>) -> Option<Output> {
        let errors = [Label::UnknownMember, Label::UnknownInstance, Label::FencedInstance, Label::OldGeneration];
        let labels = self.labels(before, action, after);
        errors.iter().any(|error| labels.contains(&(*error as u16))).then(Output::rejection)
    }
}

impl Diagram<Self> for Classic {
    fn lanes(&self) -> Vec<String> {
        let clients = self.nodes[1..].iter().map(|node| display::client_lane(self, node.index - 1));
        std::iter::once(self.actor_name(0)).chain(clients).collect()
    }
}

/// What the properties read of a consumer or of the network.
#[derive(PartialEq, Eq, Hash)]
pub enum View {
    Holding(Option<MemberId>, Option<u8>, Partitions),
    Commits(Vec<Commit>),
}

impl Reads for Classic {
    type View = View;

    fn declared_properties(&self) -> Option<&'static str> {
        Some("S1 S2 S3 S4 S7 S9 S11 S12 S8 S14 S15 S17 S19 S21")
    }

    fn timers_read(&self, _: u8) -> Option<u8> {
        None
    }

    fn step_reads(&self, _: &ActionOf<Self>) -> Scope {
        Scope::Own
    }

    fn actor_view(&self, state: &State) -> Option<View> {
        let State::Consumer(Consumer { member, generation, owned, .. }) = *state else { return None };
        Some(View::Holding(member, generation, owned))
    }

    fn network_view(&self, network: &[Envelope<Msg>]) -> Option<View> {
        Some(View::Commits(network.iter().filter_map(|envelope| commit_in(envelope.msg)).collect()))
    }

    fn hints(&self) -> Hints<Self> {
        Hints { network_views_combine: true, ..Hints::default() }
    }
}
