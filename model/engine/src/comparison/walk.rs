//! Builds the [`Graph`] of a configuration.

use foldhash::fast::RandomState;
use indexmap::IndexSet;
use stateright::Model;

use super::graph::{Edge, Event, Graph, Node};
use crate::outcome::Role;
use crate::protocol::{Claim, Protocol};
use crate::world::{Action, World};

/// Returns `None` if there are more than `most` states. The properties are checked outside their conditions too.
pub(crate) fn graph_of<P: Protocol>(protocol: &P, most: usize) -> Option<Graph> {
    let world = World::new(protocol.without_conditions());
    let (model, claims) = (&world.protocol, world.protocol.properties());
    let mut states = IndexSet::<_, RandomState>::from_iter([world.initial()]);
    let mut events = IndexSet::<_, RandomState>::default();
    let (mut nodes, mut actions) = (Vec::new(), Vec::new());
    while let Some(state) = states.get_index(nodes.len()).cloned() {
        if states.len() > most {
            return None;
        }
        world.actions(&state, &mut actions);
        let edges = actions.drain(..).map(|action| {
            let next = world.peek(&state, action).expect("an enabled action has a successor");
            let role = match &action {
                Action::Deliver(_) => Role::Due,
                Action::Drop(_) => Role::Optional,
                Action::Timeout(_, timer) => P::role(timer),
            };
            let event = (role == Role::Event).then(|| events.insert_full(action).0);
            Edge { role, event, refuses: model.refuses(&state, &action, &next), to: states.insert_full(next).0 }
        });
        let edges = edges.collect();
        let failed = (0..).zip(claims).filter(|(_, claim)| !(claim.holds)(&world, &state));
        let violated = failed.fold(0, |bits, (bit, _)| bits | 1 << bit);
        nodes.push(Node { outcome: P::outcome(&world, &state), violated, edges });
    }
    let events = events.iter().map(|event| Event { key: format!("{event:?}"), text: model.describe_action(event) });
    Some(Graph::new(nodes, events.collect(), claims.iter().map(Claim::name).collect()))
}
