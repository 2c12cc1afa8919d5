//! Computes what the caches do not have, by calling the protocol.

use std::borrow::Cow;

use foldhash::HashMap;
use smallvec::SmallVec;

use super::actions::{Enabled, Lists};
use super::event::Event;
use super::sleep::Awake;
use super::{Events, NETWORK, Parts, Tables};
use crate::copying::copied;
use crate::flags::PropertyFlags;
use crate::reads::Reads;
use crate::survey::space::{LabelSets, narrow};
use crate::world::{Action, WorldState, timers_of};

type Timers<P> = SmallVec<<P as crate::protocol::Protocol>::Timer, 8>;

/// The result of an event at an actor.
#[derive(Clone, Copy, Default)]
pub(super) struct Step {
    pub(super) local: u32,
    pub(super) output: u32,
    pub(super) awake: Awake,
    pub(super) violated: u32,
    pub(super) labels: u32,
}

/// Hides the protocol's types, so that the caches are compiled only once.
pub(super) trait Compute: Send {
    fn enabled(&mut self, node: &Parts, part: usize, lists: &mut Lists) -> Enabled;
    fn flags(&mut self, node: &Parts, open: PropertyFlags) -> PropertyFlags;
    fn step(&mut self, node: &Parts, event: Event, labels: &mut LabelSets) -> Step;
    /// Applies a step's delivered and sent messages to a network. Returns the XOR of the old and new networks' numbers.
    fn network(&self, inputs: [u32; 3]) -> u32;
    fn unneeded(&self, inputs: [u32; 3]) -> u32;
    fn pruned(&self, inputs: [u32; 2]) -> u32;
}

pub(super) struct Misses<'a, P: Reads> {
    tables: &'a Tables<P>,
    /// The full model state that the interned numbers in `loaded` stand for.
    state: WorldState<P>,
    loaded: Parts,
    after: WorldState<P>,
    after_loaded: Parts,
    /// Maps an actor and its set timers to the start of their event list in `Lists`, so that equal lists are stored
    /// once.
    timer_lists: HashMap<(u8, Timers<P>), u32>,
}

fn actor_id(actor: u32) -> u8 {
    u8::try_from(actor).expect("there are at most six actors")
}

impl<'a, P: Reads> Misses<'a, P> {
    pub(super) fn new(tables: &'a Tables<P>) -> Self {
        Self {
            tables,
            state: tables.first_state(),
            loaded: Parts::default(),
            after: tables.first_state(),
            after_loaded: Parts::default(),
            timer_lists: HashMap::default(),
        }
    }

    fn load(&mut self, node: &Parts) {
        self.tables.rebuild(&mut self.state, &self.loaded, node);
        self.loaded = *node;
    }

    /// Builds the whole states before and after a step.
    fn load_step(&mut self, node: &Parts, event: Event, local: u32, sent: &[Event]) {
        self.load(node);
        let (tables, after) = (self.tables, &mut self.after);
        after.network = copied(&self.state.network);
        assert!(after.consume(tables.action(event)), "the delivered message is in flight");
        for message in sent {
            after.send(*tables.envelope(*message));
        }
        let mut next = *node;
        next[event.actor()] = local;
        // `after.network` was updated above. Keep its number unchanged, so that `rebuild` does not overwrite it.
        next[NETWORK] = self.after_loaded[NETWORK];
        tables.rebuild(after, &self.after_loaded, &next);
        self.after_loaded = next;
    }
}

impl<P: Reads> Compute for Misses<'_, P> {
    fn enabled(&mut self, node: &Parts, part: usize, lists: &mut Lists) -> Enabled {
        let tables = self.tables;
        let listed = |event| (event, tables.footprint(event));
        if part == NETWORK {
            let (mut messages, view) = tables.networks.entry(node[NETWORK]).clone();
            // Several copies of a message in flight give only one delivery action.
            messages.dedup();
            return Enabled { count: narrow(messages.len()), start: lists.add(messages.into_iter().map(listed)), view };
        }
        self.load(node);
        let id = actor_id(narrow(part));
        let timers = timers_of(&tables.world.protocol, &self.state.actors, id);
        let count = narrow(timers.len());
        let start = *self.timer_lists.entry((id, timers)).or_insert_with_key(|(_, timers)| {
            lists.add(timers.iter().map(|timer| listed(tables.event(Action::Timeout(id, *timer)))))
        });
        Enabled { start, count, view: *tables.locals[part].data(node[part]) }
    }

    fn flags(&mut self, node: &Parts, open: PropertyFlags) -> PropertyFlags {
        self.load(node);
        open.of(&self.tables.world, &self.state)
    }

    fn step(&mut self, node: &Parts, event: Event, labels: &mut LabelSets) -> Step {
        let tables = self.tables;
        let (protocol, action) = (&tables.world.protocol, tables.action(event));
        let (old, mut local) = (tables.local_state(node, action.actor()), node[event.actor()]);
        let mut sent = Events::new();
        let mut output = |envelope| sent.push(tables.event(Action::Deliver(envelope)));
        let (new, marks) = match &tables.forgetter {
            Some(forgetter) => (Cow::Owned(forgetter.react(&tables.world, old, action, &mut output)), forgetter.marks),
            None => (tables.world.react(old, action, output), u32::MAX),
        };
        if let Cow::Owned(new) = new
            && new != *old
        {
            local = tables.local(action.actor(), new);
        }
        let (may_violate, mut violated) = (!tables.is_declared || marks != 0 && protocol.may_violate(old, action), 0);
        if labels.wanted || may_violate {
            self.load_step(node, event, local, &sent);
        }
        if may_violate {
            violated = protocol.step_violations(&self.state, action, &self.after) & marks;
            self.after.violated |= violated;
        }
        let footprint = tables.footprint(event).given(local != node[event.actor()]);
        Step {
            local,
            awake: Awake::after(footprint, sent.iter().map(|event| tables.footprint(*event))),
            output: if sent.is_empty() { 0 } else { tables.outputs.intern(sent) },
            violated,
            labels: labels.number(|| protocol.labels(&self.state, action, &self.after)),
        }
    }

    fn network(&self, [network, delivered, output]: [u32; 3]) -> u32 {
        let tables = self.tables;
        let mut messages: SmallVec<Event, 16> = copied(tables.networks.value(network));
        if let Some(at) = messages.iter().position(|event| event.0 == delivered) {
            messages.remove(at);
        }
        for event in tables.outputs.value(output) {
            let sent = tables.envelope(*event);
            messages.insert(messages.partition_point(|other| tables.envelope(*other) <= sent), *event);
        }
        tables.network(&messages) ^ network
    }

    fn unneeded(&self, [actor, local, last]: [u32; 3]) -> u32 {
        let locals = &self.tables.locals;
        P::unneeded(actor_id(actor), locals[actor as usize].value(local), locals[locals.len() - 1].value(last))
    }

    fn pruned(&self, [local, entries]: [u32; 2]) -> u32 {
        let last = self.tables.actors().end - 1;
        let mut state = self.tables.locals[usize::from(last)].value(local).clone();
        P::prune(&mut state, entries);
        self.tables.local(last, state)
    }
}
