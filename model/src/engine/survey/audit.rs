//! Compares everything that a representation says about a state with what the uncached model says.

use std::collections::VecDeque;

use foldhash::HashMap;
use stateright::Model;

use super::space::{Expand, Facts, LabelSets, Space, Successors, fingerprint};
use crate::engine::protocol::Protocol;

pub(super) fn run<S: Space>(space: &S, states: usize) -> Result<usize, String> {
    const ALL: Facts = Facts { failed: u64::MAX, applied: u64::MAX };
    let (world, mut expander) = (space.world(), space.expander());
    let protocol = &world.protocol;
    let (key, initial) = space.initial();
    let mut seen = HashMap::default();
    seen.insert(key, fingerprint(&world.initial()));
    let mut queue = VecDeque::from([initial]);
    let mut labels = LabelSets::default();
    labels.wanted = true;
    for compared in 0..states {
        let Some(node) = queue.pop_front() else { return Ok(compared) };
        let state = space.state(&node);
        let differs = |what: &str| Err(format!("the cache has the wrong {what} in this state:\n{state:?}"));
        let mut next = Successors::default();
        expander.expand(&[node], ALL, &mut labels, &mut next);
        if next.facts != [ALL.of(world, &state)] {
            return differs("property results");
        }
        let mut actions = Vec::new();
        world.actions(&state, &mut actions);
        if actions.len() != next.nodes.len() {
            return differs("timers");
        }
        for (index, (action, node)) in actions.into_iter().zip(next.nodes).enumerate() {
            let after = space.state(&node);
            if world.next_state(&state, action).as_ref() != Some(&after) {
                return differs(&format!("result of `{}`", protocol.describe_action(&action)));
            }
            if labels.sets[next.labels[index] as usize] != protocol.labels(&state, &action, &after) {
                return differs(&format!("labels of `{}`", protocol.describe_action(&action)));
            }
            match seen.insert(next.keys[index], fingerprint(&after)) {
                None => queue.push_back(node),
                Some(other) if other != fingerprint(&after) => return differs("key of a successor"),
                Some(_) => {}
            }
        }
    }
    Ok(states)
}
