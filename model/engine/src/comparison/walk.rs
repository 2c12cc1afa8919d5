//! What every [`Walker`] needs from a model, and the walker that keeps whole states.

use std::collections::VecDeque;
use std::hash::BuildHasher;
use std::mem::discriminant;

use foldhash::HashMap;
use foldhash::fast::RandomState;
use foldhash::quality::FixedState;
use indexmap::IndexSet;
use stateright::Model;

use super::Timing;
use super::build::{Builder, Scope, Walker};
use super::graph::{Event, Facts, Graph, Kind, SILENT};
use crate::condition::Condition;
use crate::flags::PropertyFlags;
use crate::hasher::Collector;
use crate::limits::StopReason;
use crate::outcome::{Compared, Output, Role};
use crate::protocol::Protocol;
use crate::world::{Action, ActionOf, World, WorldState};

/// A graph has the violations of every property, and no preconditions.
pub(crate) const VIOLATIONS: PropertyFlags = PropertyFlags { failed: u64::MAX, applied: 0 };

/// Translates a model's states and actions for a [`Builder`].
pub(crate) struct Reader<P: Protocol> {
    /// It checks the properties outside their conditions too.
    pub(crate) world: World<P>,
    /// The configuration as it was given, with its conditions.
    claiming: World<P>,
    /// Each condition of the configuration, with the bits of its properties.
    conditions: Vec<(&'static Condition<P>, u64)>,
    events: Vec<Event>,
    /// The index in `events` of each action that is one.
    places: HashMap<ActionOf<P>, u16>,
    outputs: IndexSet<Output, RandomState>,
}

impl<P: Protocol> Reader<P> {
    pub(crate) fn new(protocol: &P) -> Self {
        let bits_of = |condition: &Condition<P>| {
            let claims = (0..).zip(protocol.properties());
            claims.filter(|(_, claim)| condition.scope.properties.contains(&claim.id)).map(|(bit, _)| 1 << bit).sum()
        };
        Self {
            world: World::new(protocol.without_conditions()),
            claiming: World::new(protocol.clone()),
            conditions: protocol.conditions().iter().map(|condition| (condition, bits_of(condition))).collect(),
            events: Vec::new(),
            places: HashMap::default(),
            outputs: IndexSet::default(),
        }
    }

    #[inline]
    pub(crate) fn kind(&mut self, action: &ActionOf<P>) -> Kind {
        let role = match action {
            Action::Deliver(_) => Role::Due,
            Action::Drop(_) => Role::Optional,
            Action::Timeout(_, timer) => self.world.protocol.compared().role(timer),
        };
        if role != Role::Event {
            return Kind { role, event: 0 };
        }
        let event = self.places.get(action).copied().unwrap_or_else(|| self.add_event(action));
        Kind { role, event }
    }

    /// Two actions that the model describes in the same words are one event.
    fn add_event(&mut self, action: &ActionOf<P>) -> u16 {
        let Action::Timeout(_, timer) = action else { unreachable!("only a timer is an event") };
        let text = self.world.protocol.describe_action(action);
        let place = self.events.iter().position(|known| known.text == text).unwrap_or_else(|| {
            self.events.push(Event { text, kind: FixedState::default().hash_one(discriminant(timer)) });
            self.events.len() - 1
        });
        let place = u16::try_from(place).expect("a configuration has fewer than 2^16 events");
        self.places.insert(*action, place);
        place
    }

    /// The value for [`Builder::add`].
    #[inline]
    pub(crate) fn output(&mut self, before: &WorldState<P>, action: &ActionOf<P>, after: &WorldState<P>) -> u16 {
        let Some(output) = self.world.protocol.compared().output(before, action, after) else { return SILENT };
        u16::try_from(self.outputs.insert_full(output).0).expect("a configuration has fewer than 2^16 outputs")
    }

    #[inline]
    pub(crate) fn facts(&self, state: &WorldState<P>, violated: u64) -> Facts {
        let mut doubtful = 0;
        for (condition, properties) in &self.conditions {
            if violated & properties & !doubtful != 0 && (condition.is_left)(&self.world, state) {
                doubtful |= violated & properties;
            }
        }
        let claimed = violated & !doubtful | self.still_claimed(state, doubtful);
        Facts { outcome: self.world.protocol.compared().outcome(&self.world, state), violated, claimed }
    }

    /// Those of these properties that fail although the state has left their condition, which can excuse only a part of one.
    fn still_claimed(&self, state: &WorldState<P>, properties: u64) -> u64 {
        let wanted = PropertyFlags { failed: properties, applied: 0 };
        if properties == 0 || state.violated == 0 {
            return wanted.of(&self.claiming, state).failed;
        }
        // A violating step within the conditions has already counted in an earlier state.
        wanted.of(&self.claiming, &WorldState { violated: 0, ..state.clone() }).failed
    }

    /// Starts a graph whose initial state has this fingerprint.
    pub(crate) fn builder(&mut self, fingerprint: u64, scope: &Scope<'_>) -> Builder {
        let script = scope.along.map(|script| {
            let kinds = script.actions(&self.world.protocol).into_owned().into_iter().map(|action| self.kind(&action));
            kinds.filter(|kind| kind.role == Role::Event).map(|kind| kind.event).collect()
        });
        Builder::new(fingerprint, script)
    }

    pub(crate) fn finish(self, builder: Builder, scope: &Scope<'_>) -> Graph {
        Graph {
            nodes: builder.nodes,
            edges: builder.edges,
            events: self.events,
            outputs: self.outputs.into_iter().collect(),
            judged: (0..self.world.protocol.properties().len()).map(|index| 1 << index).sum(),
            timing: scope.timing,
            is_whole: scope.timing == Timing::Any && scope.along.is_none(),
        }
    }
}

/// Builds a graph without caches.
pub(crate) fn graph_of<P: Protocol>(protocol: &P, scope: &Scope<'_>) -> Result<Graph, StopReason> {
    let mut reader = Reader::new(protocol);
    let initial = reader.world.initial();
    let mut hasher = Collector::new();
    let mut builder = reader.builder(hasher.hash_of(&initial), scope);
    let states = VecDeque::from([initial.clone()]);
    let mut walker = Whole { reader, hasher, states, released: 0, actions: Vec::new(), after: initial };
    builder.run(&mut walker, scope)?;
    Ok(walker.reader.finish(builder, scope))
}

struct Whole<P: Protocol> {
    reader: Reader<P>,
    hasher: Collector,
    /// The states from the number `released` on.
    states: VecDeque<WorldState<P>>,
    released: u32,
    actions: Vec<ActionOf<P>>,
    after: WorldState<P>,
}

impl<P: Protocol> Walker for Whole<P> {
    fn expand(&mut self, block: &[u32], builder: &mut Builder) {
        let Self { reader, hasher, states, released, actions, after } = self;
        for number in block {
            let place = (number - *released) as usize;
            let violated = VIOLATIONS.of(&reader.world, &states[place]).failed;
            builder.enter(*number, reader.facts(&states[place], violated));
            actions.clear();
            reader.world.actions(&states[place], actions);
            for (index, action) in actions.iter().enumerate() {
                let kind = reader.kind(action);
                if !builder.takes(kind) {
                    continue;
                }
                reader.world.step_into(&states[place], action, after);
                let output = reader.output(&states[place], action, after);
                if builder.add(kind, index, output, hasher.hash_of(after)) {
                    states.push_back(after.clone());
                }
            }
        }
    }

    fn release_before(&mut self, state: u32) {
        self.states.drain(..(state - self.released) as usize);
        self.released = state;
    }
}
