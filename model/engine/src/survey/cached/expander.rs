//! Generates the successors of a block of states from one thread's caches. The whole block goes through each cache in
//! turn.

use super::actions::{Actions, Chosen};
use super::event::Event;
use super::interner::{Codes, KeyBits};
use super::memo::Memo;
use super::misses::{Compute, Misses, Step};
use super::{NETWORK, Node, Tables, VIOLATED, sleep};
use crate::flags::PropertyFlags;
use crate::reads::Reads;
use crate::survey::space::{Expand, Key, LabelSets, Successors, Taken, narrow};

pub(super) struct Expander<'a> {
    misses: Box<dyn Compute + 'a>,
    actors: usize,
    prunes: bool,
    codes: Codes<'a, 8>,
    actions: Actions,
    /// Caches the property results. The key is what the properties read of each actor and of the network.
    flags: Memo<8, PropertyFlags>,
    /// Caches handler results. The key is the event, its actor's state, and the state of the other actor that it reads.
    steps: Memo<3, Step>,
    /// Caches how a step changes the network. The key is the network, the delivered message and the sent messages.
    networks: Memo<3, u32>,
    /// Caches the result of `Reads::unneeded`. The key is an actor, its state and the last actor's state.
    unneeded: Memo<3, u32>,
    /// Caches the result of `Reads::prune`. The key is the last actor's state and the entries to remove.
    pruned: Memo<2, u32>,
}

impl Expand<Node> for Expander<'_> {
    fn expand(&mut self, nodes: &[Node], open: PropertyFlags, labels: &mut LabelSets, next: &mut Successors<Node>) {
        let misses = self.misses.as_mut();
        self.actions.look_up(nodes, misses);
        self.actions.views(nodes, &mut self.flags.keys);
        next.flags.extend_from_slice(self.flags.resolve(&mut |at, _| misses.flags(&nodes[at].parts, open)));

        let (first_state, first_step) = (narrow(next.counts.len()), narrow(next.counts.iter().sum()));
        let chosen = self.actions.choose(nodes, &mut next.counts);
        let before = |action: &Chosen| &nodes[action.parent as usize].parts;
        self.steps.keys.extend(chosen.iter().map(|action| action.event.key(before(action))));
        let steps = self.steps.resolve(&mut |at, _| misses.step(before(&chosen[at]), chosen[at].event, labels));
        // Drop more redundant steps: a step that turns out not to change its actor also commutes with steps that read
        // that actor.
        let mut kept = 0;
        for at in 0..chosen.len() {
            let (action, step) = (chosen[at], steps[at]);
            (chosen[kept], steps[kept]) = (action, step);
            let footprint = action.footprint.given(step.local != before(&action)[action.event.actor()]);
            kept += usize::from(nodes[action.parent as usize].awake.includes(footprint));
        }
        let (chosen, steps) = (&chosen[..kept], &steps[..kept]);
        next.steps.extend(chosen.iter().map(|action| Taken {
            parent: first_state + action.parent,
            position: first_step + action.position,
            event_bit: action.footprint.event_bit(),
        }));
        if labels.wanted {
            next.labels.extend(steps.iter().map(|step| step.labels));
        }
        self.networks.keys.extend(chosen.iter().zip(steps).map(|(action, step)| {
            // Steps that neither deliver nor send a message all get the key `[0, 0, 0]`, so they share one cache entry.
            let delivered = action.event.delivered();
            [before(action)[NETWORK] * u32::from(delivered | step.output != 0), delivered, step.output]
        }));
        let networks = self.networks.resolve(&mut |_, inputs| misses.network(inputs));

        let start = next.nodes.len();
        next.nodes.extend(chosen.iter().map(|action| nodes[action.parent as usize]));
        let successors = &mut next.nodes[start..];
        for (((node, action), step), flipped) in successors.iter_mut().zip(chosen).zip(steps).zip(networks) {
            node.parts[action.event.actor()] = step.local;
            node.parts[NETWORK] ^= *flipped;
            node.parts[VIOLATED] |= step.violated;
            node.awake = step.awake;
        }
        if self.prunes {
            self.prune(successors);
        }
        self.keys(successors, &mut next.keys);
    }

    fn omits_duplicates(&self) -> bool {
        true
    }

    fn accept(&self, next: &mut Successors<Node>, new: &[bool]) {
        sleep::wake_later_steps(next, new);
    }
}

impl<'a> Expander<'a> {
    pub(super) fn new<P: Reads>(tables: &'a Tables<P>) -> Self {
        let timers_read = tables.actors().map(|actor| tables.world.protocol.timers_read(actor)).collect();
        Self::with(Box::new(Misses::new(tables)), timers_read, P::PRUNES, &tables.bits)
    }

    #[inline(never)]
    fn with(misses: Box<dyn Compute + 'a>, timers_read: Vec<Option<u8>>, prunes: bool, bits: &'a KeyBits<8>) -> Self {
        Self {
            misses,
            actors: timers_read.len(),
            prunes,
            codes: Codes::new(bits),
            actions: Actions::new(timers_read),
            flags: Memo::default(),
            steps: Memo::default(),
            networks: Memo::default(),
            unneeded: Memo::default(),
            pruned: Memo::default(),
        }
    }

    /// The event that leads to each successor of the last block. Further events follow, which mean nothing.
    pub(super) fn events(&self) -> impl Iterator<Item = Event> {
        self.actions.chosen.iter().map(|action| action.event)
    }

    fn keys(&mut self, nodes: &[Node], keys: &mut Vec<Key>) {
        let start = keys.len();
        keys.extend(nodes.iter().map(|node| self.codes.sparse(VIOLATED, node.parts[VIOLATED])));
        let used = nodes.iter().fold([0; 8], |used, node| std::array::from_fn(|part| used[part] | node.parts[part]));
        for part in (0..self.actors).chain([NETWORK]) {
            self.codes.add(part, used[part], keys[start..].iter_mut().zip(nodes.iter().map(|node| node.parts[part])));
        }
    }

    /// Removes the last actor's entries that no other actor needs.
    fn prune(&mut self, nodes: &mut [Node]) {
        let last = self.actors - 1;
        let mut candidates: Vec<_> = (0..nodes.len()).map(|at| (at, u32::MAX)).collect();
        for actor in 0..last {
            let states = candidates.iter().map(|(at, _)| &nodes[*at].parts);
            self.unneeded.keys.extend(states.map(|parts| [narrow(actor), parts[actor], parts[last]]));
            let mut kept = 0;
            for (at, unneeded) in
                self.unneeded.resolve(&mut |_, inputs| self.misses.unneeded(inputs)).iter().enumerate()
            {
                candidates[kept] = (candidates[at].0, candidates[at].1 & unneeded);
                kept += usize::from(candidates[kept].1 != 0);
            }
            candidates.truncate(kept);
        }
        self.pruned.keys.extend(candidates.iter().map(|(at, entries)| [nodes[*at].parts[last], *entries]));
        let pruned = self.pruned.resolve(&mut |_, inputs| self.misses.pruned(inputs));
        for ((at, _), pruned) in candidates.into_iter().zip(pruned) {
            nodes[at].parts[last] = *pruned;
        }
    }
}
