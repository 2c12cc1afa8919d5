//! A configuration with one actor, whose state is a few words and which implements [`Shortcuts::successors`].
//!
//! A whole block of states goes through each phase in turn. Neighbouring states are alike, so the processor predicts
//! the branches of one phase better than those of all phases in a row.

use super::space::{Expand, Key, LabelSets, Space, Successors, fingerprint};
use crate::flags::PropertyFlags;
use crate::protocol::Protocol;
use crate::shortcuts::Shortcuts;
use crate::world::{Action, ActionOf, World, WorldState};

pub(super) struct Single<P: Protocol>(pub(super) World<P>);

impl<P: Protocol<ActorState: Copy + Send>> Space for Single<P> {
    type Protocol = P;
    type Node = P::ActorState;

    fn world(&self) -> &World<P> {
        &self.0
    }

    fn initial(&self) -> (Key, P::ActorState) {
        let local = self.0.protocol.actor_state(&self.0.initial().actors, 0);
        (fingerprint(&local), local)
    }

    fn expander(&self) -> impl Expand<P::ActorState> {
        Expander { world: &self.0, states: Vec::new(), after: self.0.initial(), actions: Vec::new() }
    }

    fn state(&self, node: &P::ActorState) -> WorldState<P> {
        let mut state = self.0.initial();
        self.0.protocol.set_actor_state(&mut state.actors, 0, *node);
        state
    }
}

struct Expander<'a, P: Protocol> {
    world: &'a World<P>,
    states: Vec<WorldState<P>>,
    after: WorldState<P>,
    /// The block's actions, each with the index of its state.
    actions: Vec<(usize, ActionOf<P>)>,
}

impl<P: Protocol<ActorState: Copy>> Expand<P::ActorState> for Expander<'_, P> {
    fn expand(
        &mut self,
        locals: &[P::ActorState],
        open: PropertyFlags,
        labels: &mut LabelSets,
        next: &mut Successors<P::ActorState>,
    ) {
        let Self { world, states, after, actions } = self;
        let protocol = &world.protocol;
        states.resize(states.len().max(locals.len()), after.clone());
        let states = &mut states[..locals.len()];
        for (state, local) in states.iter_mut().zip(locals) {
            protocol.set_actor_state(&mut state.actors, 0, *local);
        }
        open.of_each(world, states, &mut next.flags);

        let start = next.nodes.len();
        for local in locals {
            let before = next.nodes.len();
            assert!(protocol.shortcuts().successors(local, &mut next.nodes), "the model lists its successors");
            next.counts.push(next.nodes.len() - before);
        }
        if labels.wanted {
            actions.clear();
            for (parent, state) in states.iter().enumerate() {
                protocol.timers(&state.actors, 0, &mut |timer| actions.push((parent, Action::Timeout(0, timer))));
            }
            for ((parent, action), new) in actions.iter().zip(&next.nodes[start..]) {
                protocol.set_actor_state(&mut after.actors, 0, *new);
                next.labels.push(labels.number(|| protocol.labels(&states[*parent], action, after)));
            }
        }
        next.keys.extend(next.nodes[start..].iter().map(fingerprint));
    }
}

#[cfg(test)]
mod tests {
    use crate::counters::Counters;
    use crate::limits::{Limits, Silent};
    use crate::state_space::StateSpace;
    use crate::survey::Request;
    use crate::survey::replayed::Replayed;

    /// The audit expands one state at a time, so it cannot see a result that goes to another state of the block.
    #[test]
    fn labels_and_violations_are_found_at_the_same_states_as_without_blocks() {
        let model = Counters;
        let limits = Limits::default();
        let request = Request { label_states: usize::MAX, ..Request::new(&limits, &Silent) };
        let whole = StateSpace::uncached(&model).survey(&request);
        assert!(whole.complete && !whole.violations.is_empty() && !whole.steps.is_empty());
        for space in [StateSpace::single(&model), StateSpace::new(Box::new(Replayed::new(&model, None, 0)), Err(""))] {
            let found = space.survey(&request);
            assert!(found.steps == whole.steps, "a set of labels first occurs at another step");
            assert_eq!((found.progress, found.applied), (whole.progress, whole.applied));
            assert_eq!(found.violations, whole.violations);
        }
    }
}
