//! Finds the states at rest, and each state's prospects, in one pass over the strongly connected components of the due steps.
//!
//! This is Tarjan's algorithm. It completes a component after all those that it leads to, so their prospects are known.

use super::graph::{Edge, Node};
use crate::outcome::Role;

const UNVISITED: u32 = 0;
/// The mark of a state whose component is complete.
const COMPLETE: u32 = u32::MAX;

/// A state on the path of the depth-first search.
struct Call {
    state: usize,
    /// The index of its next edge.
    edge: usize,
    /// The mark that it got when the search entered it.
    order: u32,
}

/// Completes the nodes from `first` on. The earlier ones are complete, and their due steps lead to no later one.
pub(super) fn settle(nodes: &mut [Node], edges: &[Edge], first: usize) {
    // The mark of an open state is the lowest order of an open state that it is known to reach.
    let mut marks = vec![UNVISITED; nodes.len() - first];
    let mut open = Vec::new();
    let mut calls = Vec::new();
    let mut clock = 0;
    for root in first..nodes.len() {
        let mut entered = (marks[root - first] == UNVISITED).then_some(root);
        loop {
            if let Some(state) = entered.take() {
                clock += 1;
                marks[state - first] = clock;
                open.push(state);
                calls.push(Call { state, edge: nodes[state].edges.start as usize, order: clock });
            }
            let Some(call) = calls.last_mut() else { break };
            let state = call.state;
            if call.edge < nodes[state].edges.end as usize {
                let edge = edges[call.edge];
                let to = edge.to as usize;
                if edge.kind.role == Role::Due && to >= first {
                    if marks[to - first] == UNVISITED {
                        // The search returns to this edge, and then takes over the mark.
                        entered = Some(to);
                        continue;
                    }
                    marks[state - first] = marks[state - first].min(marks[to - first]);
                }
                call.edge += 1;
                continue;
            }
            if marks[state - first] == call.order {
                let start = open.iter().rposition(|one| *one == state).expect("the state is open");
                complete(nodes, edges, &open[start..], &|to| to >= first && marks[to - first] != COMPLETE);
                for member in open.drain(start..) {
                    marks[member - first] = COMPLETE;
                }
            }
            calls.pop();
        }
    }
}

/// A component is at rest if no due step leaves it.
fn complete(nodes: &mut [Node], edges: &[Edge], members: &[usize], is_member: &impl Fn(usize) -> bool) {
    let mut prospects = 0;
    let mut is_at_rest = true;
    for node in members.iter().map(|member| &nodes[*member]) {
        prospects |= node.facts.outcome.services;
        for edge in &edges[node.edges.start as usize..node.edges.end as usize] {
            if edge.kind.role == Role::Due && !is_member(edge.to as usize) {
                prospects |= nodes[edge.to as usize].prospects;
                is_at_rest = false;
            }
        }
    }
    for member in members {
        nodes[*member].prospects = prospects;
        nodes[*member].is_at_rest = is_at_rest;
    }
}

/// Given each state's successors, returns for each state if everything that it reaches leads back to it.
#[cfg(test)]
pub(crate) fn at_rest(later: &[Vec<usize>]) -> Vec<bool> {
    use super::graph::{Kind, SILENT, narrow};

    let mut nodes = Vec::new();
    let mut edges = Vec::new();
    for successors in later {
        let start = narrow(edges.len());
        let kind = Kind { role: Role::Due, event: 0 };
        edges.extend(successors.iter().map(|to| Edge { to: narrow(*to), kind, action: 0, output: SILENT }));
        nodes.push(Node { edges: start..narrow(edges.len()), ..Node::default() });
    }
    settle(&mut nodes, &edges, 0);
    nodes.iter().map(|node| node.is_at_rest).collect()
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use proptest::collection::vec;
    use proptest::proptest;

    use super::at_rest;

    fn reached(later: &[Vec<usize>], from: usize) -> BTreeSet<usize> {
        let mut all = BTreeSet::from([from]);
        for _ in later {
            all.extend(all.clone().into_iter().flat_map(|state| later[state].clone()));
        }
        all
    }

    proptest! {
        #[test]
        fn a_state_is_at_rest_if_everything_that_it_reaches_leads_back(later in vec(vec(0..9_usize, 0..3), 9)) {
            let returns = |state| reached(&later, state).into_iter().all(|to| reached(&later, to).contains(&state));
            assert_eq!(at_rest(&later), (0..later.len()).map(returns).collect::<Vec<_>>());
        }
    }
}
