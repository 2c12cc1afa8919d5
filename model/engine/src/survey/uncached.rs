//! Whole states, if they are so small that a queue can hold them as they are.

use stateright::Model;

use super::space::{Expand, Key, LabelSets, Space, Successors, fingerprint};
use crate::flags::PropertyFlags;
use crate::protocol::Protocol;
use crate::world::{ActionOf, World, WorldState};

pub(super) struct Uncached<P: Protocol>(pub(super) World<P>);

impl<P: Protocol> Space for Uncached<P> {
    type Protocol = P;
    type Node = WorldState<P>;

    fn world(&self) -> &World<P> {
        &self.0
    }

    fn initial(&self) -> (Key, WorldState<P>) {
        let state = self.0.initial();
        (fingerprint(&state), state)
    }

    fn expander(&self) -> impl Expand<WorldState<P>> {
        Expander { world: &self.0, actions: Vec::new() }
    }

    fn state(&self, node: &WorldState<P>) -> WorldState<P> {
        node.clone()
    }
}

struct Expander<'a, P: Protocol> {
    world: &'a World<P>,
    actions: Vec<ActionOf<P>>,
}

impl<P: Protocol> Expand<WorldState<P>> for Expander<'_, P> {
    fn expand(
        &mut self,
        states: &[WorldState<P>],
        open: PropertyFlags,
        labels: &mut LabelSets,
        next: &mut Successors<WorldState<P>>,
    ) {
        open.of_each(self.world, states, &mut next.flags);
        for state in states {
            self.world.actions(state, &mut self.actions);
            next.counts.push(self.actions.len());
            for action in self.actions.drain(..) {
                let after = self.world.next_state(state, action).expect("a listed action can be taken");
                next.labels.push(labels.number(|| self.world.protocol.labels(state, &action, &after)));
                next.keys.push(fingerprint(&after));
                next.nodes.push(after);
            }
        }
    }
}
