//! What every [`Walker`] needs from a model, and the walker that keeps whole states.

use std::collections::VecDeque;

use foldhash::fast::RandomState;
use indexmap::IndexSet;
use stateright::Model;

use super::Timing;
use super::build::{Builder, Scope, Walker};
use super::graph::{Event, Facts, Graph, Kind};
use crate::condition::Condition;
use crate::flags::PropertyFlags;
use crate::hasher::Collector;
use crate::limits::StopReason;
use crate::outcome::{Compared, Role};
use crate::protocol::{Claim, Protocol};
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
    events: IndexSet<ActionOf<P>, RandomState>,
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
            events: IndexSet::default(),
        }
    }

    #[inline]
    pub(crate) fn kind(&mut self, action: &ActionOf<P>) -> Kind {
        let role = match action {
            Action::Deliver(_) => Role::Due,
            Action::Drop(_) => Role::Optional,
            Action::Timeout(_, timer) => self.world.protocol.compared().role(timer),
        };
        let event = if role == Role::Event { self.events.insert_full(*action).0 } else { 0 };
        Kind { role, event: u16::try_from(event).expect("a configuration has fewer than 2^16 events") }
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

    pub(crate) fn finish(&self, builder: Builder, scope: &Scope<'_>) -> Graph {
        let model = &self.world.protocol;
        let event = |action| Event { key: format!("{action:?}"), text: model.describe_action(action) };
        Graph {
            nodes: builder.nodes,
            edges: builder.edges,
            events: self.events.iter().map(event).collect(),
            properties: model.properties().iter().map(Claim::name).collect(),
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
                let refuses = reader.world.protocol.compared().refuses(&states[place], action, after);
                if builder.add(kind, index, refuses, hasher.hash_of(after)) {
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
