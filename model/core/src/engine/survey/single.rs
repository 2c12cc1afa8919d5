//! A configuration with one actor. No local state recurs, so nothing is cached, but a step needs only one copy of it.

use super::space::{Expand, Facts, Key, LabelSets, Space, Successors, fingerprint};
use crate::engine::protocol::Protocol;
use crate::engine::world::{Action, World, WorldState};

pub(super) struct Single<P: Protocol>(pub(super) World<P>);

impl<P: Protocol<ActorState: Send>> Space for Single<P> {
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
        Expander { world: &self.0, before: self.0.initial(), after: self.0.initial() }
    }

    fn state(&self, node: &P::ActorState) -> WorldState<P> {
        let mut state = self.0.initial();
        self.0.protocol.set_actor_state(&mut state.actors, 0, node.clone());
        state
    }
}

struct Expander<'a, P: Protocol> {
    world: &'a World<P>,
    before: WorldState<P>,
    after: WorldState<P>,
}

impl<P: Protocol> Expand<P::ActorState> for Expander<'_, P> {
    fn expand(
        &mut self,
        locals: &[P::ActorState],
        open: Facts,
        labels: &mut LabelSets,
        next: &mut Successors<P::ActorState>,
    ) {
        let Self { world, before, after } = self;
        let protocol = &world.protocol;
        for local in locals {
            let start = next.nodes.len();
            protocol.set_actor_state(&mut before.actors, 0, local.clone());
            protocol.timers(&before.actors, 0, &mut |timer| {
                let action = Action::Timeout(0, timer);
                next.nodes.push(
                    world.react(local, &action, |_| unreachable!("a single actor sends no messages")).into_owned(),
                );
                next.labels.push(labels.number(|| {
                    protocol.set_actor_state(&mut after.actors, 0, next.nodes[next.nodes.len() - 1].clone());
                    protocol.labels(before, &action, after)
                }));
            });
            next.counts.push(next.nodes.len() - start);
            next.facts.push(open.of(world, before));
        }
        next.keys.extend(next.nodes[next.keys.len()..].iter().map(fingerprint));
    }
}
