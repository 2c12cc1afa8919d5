//! One thread's caches. It takes a block of states through one cache after the other.

use super::interner::Codes;
use super::memo::Memo;
use super::misses::{Misses, SHORT_LIST, Step};
use super::reads::Reads;
use super::{NETWORK, NONE, Node, Tables, VIOLATED, step_key};
use crate::engine::survey::space::{Expand, Facts, LabelSets, Successors, narrow};

pub(super) struct Expander<'a, P: Reads> {
    tables: &'a Tables<P>,
    misses: Misses<'a, P>,
    codes: Codes<'a, 8>,
    /// By actor, its state and the other state that is read: its list of timers, and its view.
    actors: Memo<3, [u32; 3]>,
    /// By the views of all parts, the network's first.
    facts: Memo<8, Facts>,
    /// By event, the actor's state and the other state that is read.
    steps: Memo<3, Step>,
    /// By network, delivered message and output.
    networks: Memo<3, u32>,
    /// By actor, its state and the last actor's state.
    unneeded: Memo<3, u32>,
    /// By the last actor's state and the entries to remove.
    pruned: Memo<2, u32>,
    /// The event of each of the block's actions, and the position of the state that has it.
    events: Vec<u32>,
    sources: Vec<u32>,
}

impl<P: Reads> Expand<Node> for Expander<'_, P> {
    fn expand(&mut self, nodes: &[Node], open: Facts, labels: &mut LabelSets, next: &mut Successors<Node>) {
        self.list_actions(nodes, &mut next.counts);
        let Self { misses, codes, events, sources, .. } = self;
        next.facts.extend(self.facts.resolve(&mut |at, _| misses.facts(&nodes[at], open)));
        let steps = self.steps.resolve(&mut |at, _| misses.step(&nodes[sources[at] as usize], events[at], labels));
        if labels.wanted {
            next.labels.extend(steps.iter().map(|step| step.labels));
        }
        self.networks.keys.extend(sources.iter().zip(steps).map(|(source, step)| {
            // All steps that leave the network alone share one entry.
            let changes = u32::from(step.delivered != NONE) | u32::from(step.output != 0);
            [nodes[*source as usize][NETWORK] * changes, step.delivered, step.output]
        }));
        let networks = self.networks.resolve(&mut |_, inputs| misses.network(inputs));

        let parts = self.tables.locals.len();
        let key = |node: &Node| {
            (0..parts).fold(codes.sparse(VIOLATED, node[VIOLATED]), |key, part| key | codes.of(part, node[part]))
        };
        let keys: Vec<_> = nodes.iter().map(key).collect();
        let start = next.nodes.len();
        next.nodes.extend(sources.iter().map(|source| nodes[*source as usize]));
        next.keys.extend(next.nodes[start..].iter_mut().zip(steps).enumerate().map(|(at, (node, step))| {
            let actor = events[at] as usize & 7;
            let network = node[NETWORK] ^ networks[at];
            let flipped = std::mem::replace(&mut node[actor], step.local) ^ step.local;
            node[NETWORK] = network;
            node[VIOLATED] |= step.violated;
            (keys[sources[at] as usize] ^ codes.of(actor, flipped))
                | codes.of(NETWORK, network)
                | codes.sparse(VIOLATED, step.violated)
        }));
        if P::PRUNES {
            self.prune(next, start);
        }
    }
}

impl<'a, P: Reads> Expander<'a, P> {
    pub(super) fn new(tables: &'a Tables<P>) -> Self {
        Self {
            tables,
            misses: Misses::new(tables),
            codes: Codes::new(&tables.bits),
            actors: Memo::new(),
            facts: Memo::new(),
            steps: Memo::new(),
            networks: Memo::new(),
            unneeded: Memo::new(),
            pruned: Memo::new(),
            events: Vec::new(),
            sources: Vec::new(),
        }
    }

    /// Fills `events` in the order of `World`, and the keys of `steps` and `facts`.
    fn list_actions(&mut self, nodes: &[Node], counts: &mut Vec<usize>) {
        let tables = self.tables;
        for actor in tables.actors() {
            let other = usize::from(tables.world.protocol.timers_read(actor).unwrap_or(actor));
            self.actors.keys.extend(nodes.iter().map(|node| [actor.into(), node[usize::from(actor)], node[other]]));
        }
        let actors = self.actors.resolve(&mut |at, [actor, ..]| self.misses.actor(&nodes[at % nodes.len()], actor));
        let networks: Vec<_> = nodes.iter().map(|node| tables.networks.entry(node[NETWORK])).collect();
        self.facts
            .keys
            .extend(nodes.iter().zip(&networks).map(|(node, (_, view))| [*view, node[VIOLATED], 0, 0, 0, 0, 0, 0]));
        let events = &mut self.events;
        events.clear();
        let first = counts.len();
        for (at, ((messages, _), views)) in networks.into_iter().zip(&mut self.facts.keys).enumerate() {
            let (before, mut previous) = (events.len(), NONE);
            // Equal messages are one action.
            events.extend(messages.iter().filter(|event| std::mem::replace(&mut previous, **event) != **event));
            for (actor, view) in views[2..2 + tables.locals.len()].iter_mut().enumerate() {
                let (start, count);
                [start, count, *view] = actors[actor * nodes.len() + at];
                let (list, count) = (&self.misses.timer_events[start as usize..], count as usize);
                if count <= SHORT_LIST {
                    events.extend_from_slice(&list[..SHORT_LIST]);
                    events.truncate(events.len() - SHORT_LIST + count);
                } else {
                    events.extend_from_slice(&list[..count]);
                }
            }
            counts.push(events.len() - before);
        }
        // Mark where each state's actions end. The running sum of the marks is then the state's position.
        self.sources.clear();
        self.sources.resize(events.len() + 1, 0);
        let (mut end, mut position) = (0, 0);
        for count in &counts[first..] {
            end += count;
            self.sources[end] += 1;
        }
        self.sources.pop();
        self.steps.keys.extend(events.iter().zip(&mut self.sources).map(|(event, source)| {
            position += *source;
            *source = position;
            step_key(*event, &nodes[position as usize])
        }));
    }

    /// Removes the last actor's entries that no other actor needs, in the successors from `start` on.
    fn prune(&mut self, next: &mut Successors<Node>, start: usize) {
        let last = self.tables.locals.len() - 1;
        let mut candidates: Vec<_> = (start..next.nodes.len()).map(|at| (at, u32::MAX)).collect();
        for actor in 0..last {
            let nodes = candidates.iter().map(|(at, _)| &next.nodes[*at]);
            self.unneeded.keys.extend(nodes.map(|node| [narrow(actor), node[actor], node[last]]));
            let unneeded = self.unneeded.resolve(&mut |_, inputs| self.misses.unneeded(inputs));
            for ((_, entries), unneeded) in candidates.iter_mut().zip(unneeded) {
                *entries &= unneeded;
            }
            candidates.retain(|(_, entries)| *entries != 0);
        }
        self.pruned.keys.extend(candidates.iter().map(|(at, entries)| [next.nodes[*at][last], *entries]));
        for ((at, _), pruned) in
            candidates.into_iter().zip(self.pruned.resolve(&mut |_, inputs| self.misses.pruned(inputs)))
        {
            next.keys[at] ^= self.codes.of(last, std::mem::replace(&mut next.nodes[at][last], *pruned) ^ pruned);
        }
    }
}
