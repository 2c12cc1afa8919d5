//! One thread's caches. Their keys are numbers of interned values, so a hit means that the inputs are equal.

use std::ops::Range;

use foldhash::HashMap;

use super::reads::{Reads, Scope};
use super::{Messages, NETWORK, NONE, Node, Tables, VIOLATED};
use crate::engine::survey::space::{Expand, Facts, Key, LabelSets, Successors, narrow};
use crate::engine::world::{Action, WorldState};

/// A cache is emptied when it exceeds this size. That bounds its memory, and costs little, because a breadth-first search
/// seldom returns to the parts of earlier levels.
const ENTRIES: usize = 110_000;

/// A local state or the network is replaced.
#[derive(Clone, Copy)]
#[repr(C, packed(4))]
struct Change {
    to: u32,
    /// The bits that flip in the state's key.
    flips: Key,
}

/// The result of an event at an actor.
#[derive(Clone, Copy)]
struct Step {
    local: Change,
    output: u32,
    violated: u32,
    labels: u32,
}

pub(super) struct Expander<'a, P: Reads> {
    tables: &'a Tables<P>,
    /// The whole state of `loaded`. It is rebuilt only on a cache miss.
    state: WorldState<P>,
    loaded: Node,
    /// By event, local state, and the other local state that is read.
    steps: HashMap<(u32, u32, u32), Step>,
    /// By network, delivered message and output.
    networks: HashMap<(u32, u32, u32), Change>,
    /// By the last actor's state and the entries to remove.
    collected: HashMap<(u32, u64), Change>,
    /// By actor, local state, and the other local state that is read: a range of `timer_events`.
    timers: HashMap<(u8, u32, u32), Range<u32>>,
    /// Each event with its step, if that depends on the actor alone.
    timer_events: Vec<(u32, Option<Step>)>,
    /// By the views of all parts.
    facts: HashMap<Node, Facts>,
}

fn store<K: Eq + std::hash::Hash, V: Copy>(cache: &mut HashMap<K, V>, key: K, value: V) -> V {
    if cache.len() > ENTRIES {
        cache.clear();
    }
    cache.insert(key, value);
    value
}

impl<P: Reads> Expand<Node> for Expander<'_, P> {
    fn expand(&mut self, node: &Node, open: Facts, labels: &mut LabelSets, next: &mut Successors<Node>) -> Facts {
        let tables = self.tables;
        let network = *tables.networks.data(node[NETWORK]);
        let (mut key, mut views) = (network.code | tables.bits.code(VIOLATED, node[VIOLATED]), *node);
        views[NETWORK] = network.view;
        for (locals, number) in tables.locals.iter().zip(&mut views) {
            let part = *locals.data(*number);
            key |= part.code;
            *number = part.view;
        }
        let mut previous = NONE;
        for &event in tables.networks.value(node[NETWORK]) {
            // Equal messages are one action.
            if event != previous {
                let step = self.step(node, event, labels);
                self.take((key, node), tables.events.data(event).0, event, step, next);
            }
            previous = event;
        }
        for actor in tables.actors() {
            let other = tables.world.protocol.timers_read(actor).map_or(0, |other| node[usize::from(other)]);
            let inputs = (actor, node[usize::from(actor)], other);
            for at in self.timers.get(&inputs).cloned().unwrap_or_else(|| self.list_timers(node, inputs, labels)) {
                let (event, step) = self.timer_events[at as usize];
                let step = step.unwrap_or_else(|| self.step(node, event, labels));
                self.take((key, node), actor, NONE, step, next);
            }
        }
        match self.facts.get(&views) {
            Some(facts) => Facts { failed: facts.failed & open.failed, applied: facts.applied & open.applied },
            None => self.evaluate(node, views, open),
        }
    }
}

impl<'a, P: Reads> Expander<'a, P> {
    pub(super) fn new(tables: &'a Tables<P>) -> Self {
        Self {
            tables,
            state: tables.world.initial(),
            loaded: Node::default(),
            steps: HashMap::default(),
            networks: HashMap::default(),
            collected: HashMap::default(),
            timers: HashMap::default(),
            timer_events: Vec::new(),
            facts: HashMap::default(),
        }
    }

    #[inline]
    fn step(&mut self, node: &Node, event: u32, labels: &mut LabelSets) -> Step {
        let (actor, scope) = *self.tables.events.data(event);
        let other = match scope {
            Scope::Own => 0,
            Scope::Actor(other) => node[usize::from(other)],
            Scope::Everything => return self.run_handler(node, event, labels),
        };
        let inputs = (event, node[usize::from(actor)], other);
        self.steps.get(&inputs).copied().unwrap_or_else(|| {
            let step = self.run_handler(node, event, labels);
            store(&mut self.steps, inputs, step)
        })
    }

    /// Appends the state that a step of `actor` leads to.
    #[inline]
    fn take(
        &mut self,
        (mut key, node): (Key, &Node),
        actor: u8,
        delivered: u32,
        step: Step,
        next: &mut Successors<Node>,
    ) {
        let tables = self.tables;
        // The node is edited where it will stay: copying it after a partial write would stall the processor.
        next.nodes.push(*node);
        let after = next.nodes.last_mut().expect("a node was just added");
        after[usize::from(actor)] = step.local.to;
        key ^= step.local.flips;
        if delivered != NONE || step.output != 0 {
            let inputs = (node[NETWORK], delivered, step.output);
            let change = self.networks.get(&inputs).copied().unwrap_or_else(|| self.change_network(inputs));
            after[NETWORK] = change.to;
            key ^= change.flips;
        }
        if step.violated != 0 {
            after[VIOLATED] |= step.violated;
            key |= tables.bits.code(VIOLATED, step.violated);
        }
        let garbage = tables.world.protocol.garbage(|actor| tables.local_state(after, actor));
        if garbage != 0 {
            let last = &mut after[tables.locals.len() - 1];
            let change = self.collected.get(&(*last, garbage)).copied().unwrap_or_else(|| self.collect(*last, garbage));
            *last = change.to;
            key ^= change.flips;
        }
        next.keys.push(key);
        next.labels.push(step.labels);
    }

    fn load(&mut self, node: &Node) {
        self.tables.rebuild(&mut self.state, &self.loaded, node);
        self.loaded = *node;
    }

    fn change_local(&self, actor: u8, from: u32, state: P::ActorState) -> Change {
        let (locals, to) = (&self.tables.locals[usize::from(actor)], self.tables.local(actor, state));
        Change { to, flips: locals.data(from).code ^ locals.data(to).code }
    }

    #[inline(never)]
    fn run_handler(&mut self, node: &Node, event: u32, labels: &mut LabelSets) -> Step {
        self.load(node);
        let (tables, before) = (self.tables, &self.state);
        let (protocol, action) = (&tables.world.protocol, tables.events.value(event));
        let actor = action.actor();
        let mut after = before.clone();
        assert!(after.consume(action), "the delivered message is in flight");
        let mut output = Messages::new();
        let old = tables.local_state(node, actor);
        let new = tables.world.react(old, action, |envelope| {
            after.send(envelope);
            output.push(tables.event(Action::Deliver(envelope)));
        });
        let mut local = Change { to: node[usize::from(actor)], flips: 0 };
        if *new != *old {
            protocol.set_actor_state(&mut after.actors, actor, P::ActorState::clone(&new));
            local = self.change_local(actor, local.to, new.into_owned());
        }
        let violated = protocol.step_violations(before, action, &after);
        after.violated |= violated;
        let output = if output.is_empty() { 0 } else { tables.outputs.intern(output) };
        Step { local, output, violated, labels: labels.number(|| protocol.labels(before, action, &after)) }
    }

    #[inline(never)]
    fn change_network(&mut self, inputs @ (from, delivered, output): (u32, u32, u32)) -> Change {
        let tables = self.tables;
        let mut messages = smallvec::SmallVec::<[u32; 16]>::from_slice(tables.networks.value(from));
        if let Some(at) = messages.iter().position(|event| *event == delivered) {
            messages.remove(at);
        }
        for event in tables.outputs.value(output) {
            let sent = tables.envelope(*event);
            messages.insert(messages.partition_point(|other| tables.envelope(*other) <= sent), *event);
        }
        let to = tables.network(&messages);
        let flips = tables.networks.data(from).code ^ tables.networks.data(to).code;
        store(&mut self.networks, inputs, Change { to, flips })
    }

    #[inline(never)]
    fn collect(&mut self, from: u32, garbage: u64) -> Change {
        let last = self.tables.actors().end - 1;
        let mut state = self.tables.locals[usize::from(last)].value(from).clone();
        P::remove_garbage(&mut state, garbage);
        let change = self.change_local(last, from, state);
        store(&mut self.collected, (from, garbage), change)
    }

    #[inline(never)]
    fn list_timers(&mut self, node: &Node, inputs @ (actor, ..): (u8, u32, u32), labels: &mut LabelSets) -> Range<u32> {
        if self.timers.len() > ENTRIES {
            self.timers.clear();
            self.timer_events.clear();
        }
        self.load(node);
        let tables = self.tables;
        let protocol = &tables.world.protocol;
        let mut events = smallvec::SmallVec::<[u32; 16]>::new();
        protocol
            .timers(&self.state.actors, actor, &mut |timer| events.push(tables.event(Action::Timeout(actor, timer))));
        let start = narrow(self.timer_events.len());
        for event in events {
            // Only a list that depends on a second actor shares its steps with other lists.
            let shared = protocol.timers_read(actor).is_some();
            let step = if shared { self.step(node, event, labels) } else { self.run_handler(node, event, labels) };
            self.timer_events.push((event, (tables.events.data(event).1 == Scope::Own).then_some(step)));
        }
        let range = start..narrow(self.timer_events.len());
        self.timers.insert(inputs, range.clone());
        range
    }

    #[inline(never)]
    fn evaluate(&mut self, node: &Node, views: Node, open: Facts) -> Facts {
        self.load(node);
        let facts = open.of(&self.tables.world, &self.state);
        if views[NETWORK] == NONE { facts } else { store(&mut self.facts, views, facts) }
    }
}
