//! Computes what the caches do not have, by calling the protocol.

use foldhash::HashMap;
use smallvec::SmallVec;

use super::reads::Reads;
use super::{Events, NETWORK, NONE, Node, Tables};
use crate::engine::survey::space::{Facts, LabelSets, narrow};
use crate::engine::world::{Action, Network, WorldState};

/// A list of up to this many timers is copied at a fixed length, which needs no branch.
pub(super) const SHORT_LIST: usize = 8;

type Timers<P> = SmallVec<[<P as crate::engine::protocol::Protocol>::Timer; SHORT_LIST]>;

/// The result of an event at an actor.
#[derive(Clone, Copy, Default)]
pub(super) struct Step {
    /// The event, if it delivers a message.
    pub(super) delivered: u32,
    pub(super) local: u32,
    pub(super) output: u32,
    pub(super) violated: u32,
    pub(super) labels: u32,
}

pub(super) struct Misses<'a, P: Reads> {
    tables: &'a Tables<P>,
    /// The whole state of `loaded`.
    state: WorldState<P>,
    loaded: Node,
    after: WorldState<P>,
    after_loaded: Node,
    /// Lists of timers, each followed by [`SHORT_LIST`] unused entries.
    pub(super) timer_events: Vec<u32>,
    /// Where each actor's lists start.
    timer_lists: HashMap<(u8, Timers<P>), u32>,
}

fn actor_id(actor: u32) -> u8 {
    u8::try_from(actor).expect("there are at most six actors")
}

impl<'a, P: Reads> Misses<'a, P> {
    pub(super) fn new(tables: &'a Tables<P>) -> Self {
        Self {
            tables,
            state: tables.world.initial(),
            loaded: Node::default(),
            after: tables.world.initial(),
            after_loaded: Node::default(),
            timer_events: Vec::new(),
            timer_lists: HashMap::default(),
        }
    }

    fn load(&mut self, node: &Node) {
        self.tables.rebuild(&mut self.state, &self.loaded, node);
        self.loaded = *node;
    }

    /// The start and length of an actor's list of timers, and its view.
    pub(super) fn actor(&mut self, node: &Node, actor: u32) -> [u32; 3] {
        self.load(node);
        let (tables, id) = (self.tables, actor_id(actor));
        let mut timers = SmallVec::new();
        tables.world.protocol.timers(&self.state.actors, id, &mut |timer| timers.push(timer));
        let count = narrow(timers.len());
        let start = *self.timer_lists.entry((id, timers)).or_insert_with_key(|(_, timers)| {
            let start = narrow(self.timer_events.len());
            self.timer_events.extend(timers.iter().map(|timer| tables.event(Action::Timeout(id, *timer))));
            self.timer_events.extend([NONE; SHORT_LIST]);
            start
        });
        [start, count, *tables.locals[actor as usize].data(node[actor as usize])]
    }

    pub(super) fn facts(&mut self, node: &Node, open: Facts) -> Facts {
        self.load(node);
        open.of(&self.tables.world, &self.state)
    }

    pub(super) fn step(&mut self, node: &Node, event: u32, labels: &mut LabelSets) -> Step {
        self.load(node);
        let tables = self.tables;
        let (protocol, action) = (&tables.world.protocol, tables.action(event));
        let (actor, mut next) = (action.actor(), *node);
        let (before, after) = (&self.state, &mut self.after);
        after.network = Network::from_slice(&before.network);
        assert!(after.consume(action), "the delivered message is in flight");
        let mut output = Events::new();
        let old = tables.local_state(node, actor);
        let new = tables.world.react(old, action, |envelope| {
            after.send(envelope);
            output.push(tables.event(Action::Deliver(envelope)));
        });
        if let std::borrow::Cow::Owned(new) = new
            && new != *old
        {
            next[usize::from(actor)] = tables.local(actor, new);
        }
        // The network of `after` is already right.
        next[NETWORK] = self.after_loaded[NETWORK];
        tables.rebuild(after, &std::mem::replace(&mut self.after_loaded, next), &next);
        let violated = protocol.step_violations(before, action, after);
        after.violated |= violated;
        Step {
            delivered: if matches!(action, Action::Deliver(_)) { event } else { NONE },
            local: next[usize::from(actor)],
            output: if output.is_empty() { 0 } else { tables.outputs.intern(output) },
            violated,
            labels: labels.number(|| protocol.labels(before, action, after)),
        }
    }

    /// The bits that flip in the network's number.
    pub(super) fn network(&self, [network, delivered, output]: [u32; 3]) -> u32 {
        let tables = self.tables;
        let mut messages = SmallVec::<[u32; 16]>::from_slice(tables.networks.value(network));
        if let Some(at) = messages.iter().position(|event| *event == delivered) {
            messages.remove(at);
        }
        for event in tables.outputs.value(output) {
            let sent = tables.envelope(*event);
            messages.insert(messages.partition_point(|other| tables.envelope(*other) <= sent), *event);
        }
        tables.network(&messages) ^ network
    }

    pub(super) fn unneeded(&self, [actor, local, last]: [u32; 3]) -> u32 {
        let locals = &self.tables.locals;
        P::unneeded(actor_id(actor), locals[actor as usize].value(local), locals[locals.len() - 1].value(last))
    }

    pub(super) fn pruned(&self, [local, entries]: [u32; 2]) -> u32 {
        let last = self.tables.actors().end - 1;
        let mut state = self.tables.locals[usize::from(last)].value(local).clone();
        P::prune(&mut state, entries);
        self.tables.local(last, state)
    }
}
