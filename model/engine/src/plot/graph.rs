//! The graph of a story's runs: which of its nodes are at rest, and which run to show.

use std::collections::VecDeque;

use crate::path::Indices;

/// A path that follows the plot.
#[derive(Clone, Debug, Default)]
pub struct Run {
    pub path: Indices,
    /// For each line that the path reaches, the number of steps before it.
    pub starts: Vec<usize>,
}

const NONE: u32 = u32::MAX;

pub(super) fn narrow(number: usize) -> u32 {
    u32::try_from(number).expect("the memory ends before a story has 2^32 nodes or edges")
}

/// A state at a position in the plot. The nodes of one position are adjacent.
pub(super) struct Node {
    pub(super) violated: u64,
    pub(super) position: u32,
    /// Where its routine steps start in [`Graph::routine`].
    pub(super) first_edge: u32,
    pub(super) is_at_rest: bool,
}

#[derive(Clone, Copy)]
pub(super) struct Edge {
    pub(super) to: u32,
    /// The index of the action, unless the edge is a line without one.
    pub(super) action: Option<u16>,
}

/// After a search that was cut short, an edge can lead beyond the last node.
#[derive(Default)]
pub(super) struct Graph {
    pub(super) nodes: Vec<Node>,
    pub(super) routine: Vec<Edge>,
    /// The edges into later positions, each with the node that it leaves.
    pub(super) told: Vec<(u32, Edge)>,
}

impl Graph {
    fn routine_of(&self, node: usize) -> &[Edge] {
        let end = self.nodes.get(node + 1).map_or(self.routine.len(), |next| next.first_edge as usize);
        &self.routine[self.nodes[node].first_edge as usize..end]
    }

    /// Marks each node from `first` on to which all its routine steps can lead back. These are the strongly connected
    /// components that no edge leaves (Tarjan's algorithm).
    pub(super) fn mark_rest(&mut self, first: usize) {
        let count = self.nodes.len() - first;
        // A node's value is its place in `open`, or the lowest place that it is known to reach.
        let (mut low, mut is_done, mut escapes) = (vec![NONE; count], vec![false; count], vec![false; count]);
        let (mut open, mut calls) = (Vec::new(), Vec::<[u32; 3]>::new());
        for root in 0..count {
            let mut entered = (low[root] == NONE).then_some(root);
            loop {
                if let Some(node) = entered.take() {
                    low[node] = narrow(open.len());
                    open.push(narrow(node));
                    calls.push([narrow(node), low[node], 0]);
                }
                let Some([node, place, taken]) = calls.last_mut() else { break };
                let (node, place) = (*node as usize, *place);
                if let Some(edge) = self.routine_of(first + node).get(*taken as usize) {
                    let to = edge.to as usize - first;
                    if low[to] == NONE {
                        entered = Some(to);
                        continue;
                    }
                    *taken += 1;
                    if is_done[to] {
                        escapes[node] = true;
                    } else {
                        low[node] = low[node].min(low[to]);
                    }
                    continue;
                }
                calls.pop();
                if low[node] == place {
                    let is_at_rest = open[place as usize..].iter().all(|member| !escapes[*member as usize]);
                    for member in open.drain(place as usize..) {
                        is_done[member as usize] = true;
                        self.nodes[first + member as usize].is_at_rest = is_at_rest;
                    }
                }
            }
        }
    }

    /// The shortest run that violates the properties in `needs`, and then reaches a node with the highest `rank`.
    /// [`Self::told`] must be sorted by its nodes.
    pub(super) fn shortest(&self, needs: u64, rank: &dyn Fn(&Node) -> usize) -> Run {
        let (nodes, mut run) = (&self.nodes, Run { path: Indices(vec![0]), starts: Vec::new() });
        if nodes.is_empty() {
            return run;
        }
        // Each node is visited twice. The odd visit comes after the violation.
        let visit = |node: usize, is_met: bool| 2 * node + usize::from(is_met || nodes[node].violated & needs == needs);
        let (start, mut best) = (visit(0, false), None::<usize>);
        let (mut parents, mut queue) =
            (vec![Edge { to: NONE, action: None }; 2 * nodes.len()], VecDeque::from([start]));
        let mut first_told = vec![NONE; nodes.len()];
        for (index, (from, _)) in self.told.iter().enumerate().rev() {
            first_told[*from as usize] = narrow(index);
        }
        while let Some(at) = queue.pop_front() {
            let (node, is_met) = (at / 2, at % 2 == 1);
            if is_met && best.is_none_or(|best| rank(&nodes[node]) > rank(&nodes[best / 2])) {
                best = Some(at);
            }
            let told = self.told.get(first_told[node] as usize..).unwrap_or_default();
            let told = told.iter().take_while(|(from, _)| *from as usize == node).map(|(_, edge)| edge);
            for edge in self.routine_of(node).iter().chain(told).filter(|edge| (edge.to as usize) < nodes.len()) {
                let next = visit(edge.to as usize, is_met);
                if next != start && parents[next].to == NONE {
                    parents[next] = Edge { to: narrow(at), action: edge.action };
                    queue.push_back(next);
                }
            }
        }
        let (mut at, mut steps) = (best.expect("a reachable state has the violation"), Vec::new());
        while at != start {
            steps.push((nodes[at / 2].position as usize, parents[at].action));
            at = parents[at].to as usize;
        }
        for (position, action) in steps.into_iter().rev() {
            run.starts.resize(position, run.path.steps());
            run.path.0.extend(action.map(usize::from));
        }
        run
    }
}

#[cfg(test)]
mod tests {
    use proptest::collection::vec;
    use proptest::proptest;

    use super::*;
    use crate::comparison::at_rest;

    proptest! {
        #[test]
        fn a_node_is_at_rest_if_everything_that_it_reaches_leads_back(later in vec(vec(0..9_usize, 0..3), 9)) {
            let mut graph = Graph::default();
            for successors in &later {
                graph.nodes.push(Node { violated: 0, position: 0, first_edge: narrow(graph.routine.len()), is_at_rest: false });
                graph.routine.extend(successors.iter().map(|to| Edge { to: narrow(*to), action: None }));
            }
            graph.mark_rest(0);
            assert_eq!(graph.nodes.iter().map(|node| node.is_at_rest).collect::<Vec<_>>(), at_rest(&later));
        }
    }
}
