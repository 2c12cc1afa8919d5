//! Checks an optimised state representation (`Space`) by comparing its results with those of the uncached model. If it
//! skips a step, that step must lead to a state that was already found.

use foldhash::HashMap;
use stateright::Model;

use super::rest::Graph;
use super::space::{Expand, LabelSets, Space, Successors, fingerprint, narrow};
use super::{Request, SearchResult, Searchable};
use crate::flags::PropertyFlags;
use crate::flags::ones;
use crate::limits::{Limits, Silent};
use crate::path::{Indices, walk};
use crate::protocol::Protocol;
use crate::shortcuts::Shortcuts;
use crate::world::World;

/// Panics unless the path's last state, and no earlier one, violates the property with this index.
pub(super) fn verify<P: Protocol>(world: &World<P>, property: usize, path: &Indices) {
    let (claim, states) = (&world.protocol.properties()[property], walk(world, path).unwrap_or_default());
    assert!(
        states.iter().position(|(state, _)| !(claim.holds)(world, state)) == Some(path.steps()),
        "without caches, {path} is not a shortest counterexample of {}; correct the model's `Reads` (checker/reads.rs or \
         checker.rs), and test it with `audit`",
        claim.name()
    );
}

/// Audits the first `states` states of `space`. If `rest` is true, each must also be able to reach a quiescent (idle)
/// state.
pub(super) fn run<S: Space>(space: &S, states: usize, rest: bool) -> Result<usize, String> {
    const ALL: PropertyFlags = PropertyFlags { failed: u64::MAX, applied: u64::MAX };
    let (world, mut expander) = (space.world(), space.expander());
    let protocol = &world.protocol;
    let (key, initial) = space.initial();
    let mut seen = HashMap::default();
    seen.insert(key, fingerprint(&world.initial()));
    let mut found: HashMap<_, u32> = seen.values().map(|print| (*print, 0)).collect();
    let (mut nodes, mut graph, mut compared) = (vec![initial], Graph::default(), 0);
    let mut labels = LabelSets::default();
    labels.wanted = true;
    while compared < states
        && let Some(node) = nodes.get(compared).cloned()
    {
        compared += 1;
        let state = space.state(&node);
        let differs = |what: &str| Err(format!("the cache has the wrong {what} in this state:\n{state:?}"));
        let mut next = Successors::default();
        expander.expand(&[node], ALL, &mut labels, &mut next);
        if next.flags != [ALL.of(world, &state)] {
            return differs("property results");
        }
        let mut actions = Vec::new();
        world.actions(&state, &mut actions);
        if next.counts != [actions.len()] {
            return differs("timers");
        }
        let (mut new, mut targets) = (Vec::new(), Vec::new());
        for (position, action) in actions.into_iter().enumerate() {
            let differs = |what: &str| differs(&format!("{what} `{}`", protocol.describe_action(&action)));
            let after = world.next_state(&state, action).expect("a listed action can be taken");
            let (expected_labels, print) = (protocol.labels(&state, &action, &after), fingerprint(&after));
            let (successor, number) = (new.len(), narrow(found.len()));
            let target = *found.entry(print).or_insert(number);
            if protocol.shortcuts().repeats_earlier_action(&state.actors, &action) && !targets.contains(&target) {
                return differs("reason to skip");
            }
            targets.push(target);
            if successor == next.nodes.len() || next.step_of(successor) != position {
                if target == number || !labels.sets.contains(&expected_labels) {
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
            new.push(target == number);
            if seen.insert(next.keys[successor], print) != (!new[successor]).then_some(print) {
                return differs("key after");
            }
        }
        if rest {
            graph.add(world, &state, next.flags[0].failed != 0, &targets);
        }
        expander.accept(&mut next, &new);
        nodes.extend(next.nodes.into_iter().zip(new).filter_map(|(node, new)| new.then_some(node)));
    }
    match graph.restless(nodes.len()) {
        Some(at) => Err(format!(
            "no quiescent state can be reached from this state, so convergence is never checked:\n{:?}",
            space.state(&nodes[at])
        )),
        None => Ok(compared),
    }
}

/// Compares a lean search with the full one, up to the depth that `audited` has completed.
pub(crate) fn compare_lean(full: &dyn Searchable, lean: &dyn Searchable, audited: &SearchResult) -> Result<(), String> {
    let limits = Limits::default();
    let enough = |survey: &SearchResult| !audited.complete && survey.progress.depth >= audited.progress.depth;
    let [full, lean] = [full, lean].map(|space| {
        let mut survey = SearchResult::default();
        space.search(&Request { enough: &enough, ..Request::new(&limits, &Silent) }, &mut survey);
        survey
    });
    compare_paths(&full, &lean, u64::MAX)?;
    if full.applied == lean.applied { Ok(()) } else { Err(lean_difference("exercises other properties")) }
}

/// Checks that both searches have the same counterexample of each of these properties.
pub(crate) fn compare_paths(full: &SearchResult, lean: &SearchResult, properties: u64) -> Result<(), String> {
    for property in ones(properties & (full.with_paths() | lean.with_paths())) {
        let [full, lean] = [full, lean].map(|survey| survey.violation(property));
        if full != lean {
            let [full, lean] = [full, lean].map(|path| path.map_or("none".to_owned(), |path| path.to_string()));
            let number = property + 1;
            return Err(lean_difference(&format!(
                "has the counterexample {lean} instead of {full} for property {number}"
            )));
        }
    }
    Ok(())
}

fn lean_difference(what: &str) -> String {
    format!("the lean search {what}; it drops data that a step or a property reads, or a step that is not wasted")
}
