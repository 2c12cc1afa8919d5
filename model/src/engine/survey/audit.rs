//! Compares everything that a representation says about a state with what the uncached model says.
//! A step that it skips must lead to a state that was already found.

use std::collections::VecDeque;

use foldhash::{HashMap, HashSet};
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
    let mut found: HashSet<_> = seen.values().copied().collect();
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
        if next.counts != [actions.len()] {
            return differs("timers");
        }
        let mut new = Vec::new();
        for (position, action) in actions.into_iter().enumerate() {
            let differs = |what: &str| differs(&format!("{what} `{}`", protocol.describe_action(&action)));
            let after = world.next_state(&state, action).expect("a listed action can be taken");
            let (expected_labels, print) = (protocol.labels(&state, &action, &after), fingerprint(&after));
            let successor = new.len();
            if successor == next.nodes.len() || next.step_of(successor) != position {
                if !found.contains(&print) || !labels.sets.contains(&expected_labels) {
                    return differs("reason to skip");
                }
                continue;
            }
            if space.state(&next.nodes[successor]) != after {
                return differs("result of");
            }
            if labels.sets[next.labels[successor] as usize] != expected_labels {
                return differs("labels of");
            }
            new.push(found.insert(print));
            if seen.insert(next.keys[successor], print) != (!new[successor]).then_some(print) {
                return differs("key after");
            }
        }
        expander.accept(&mut next, &new);
        queue.extend(next.nodes.into_iter().zip(new).filter_map(|(node, new)| new.then_some(node)));
    }
    Ok(states)
}
