//! The graph of a story's runs: which of its nodes are at rest, and which run to show.

use std::collections::VecDeque;

use foldhash::HashSet;

use crate::path::Indices;

/// A path that follows the plot.
#[derive(Clone, Debug, Default)]
pub struct Run {
    pub path: Indices,
    /// For each line that the path reaches, the number of steps before it.
    pub starts: Vec<usize>,
}

/// The runs that have some words, and those that lack them.
#[derive(Clone, Debug)]
pub struct Sighting {
    /// A run that has them, and the number of its first step that does.
    pub with: Option<(Run, usize)>,
    /// A run that tells as much of the story as any, comes to rest, and never has them.
    pub without: Option<Run>,
}

/// Some steps, each as the node that it leaves and the index of its action.
pub(super) type Marks = HashSet<(u32, u16)>;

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

impl Node {
    /// A later position is better, and then rest.
    fn progress(&self) -> usize {
        2 * self.position as usize + usize::from(self.is_at_rest)
    }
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

/// The result of a breadth-first search in which each node has two *visits*. The odd one comes after something has occurred.
struct Tree {
    parents: Vec<Edge>,
    start: usize,
    /// The first visit with the highest rank.
    best: Option<usize>,
    /// A visit that is as far from the start as any.
    last: usize,
}

fn is_marked(marks: &Marks, from: usize, edge: Edge) -> bool {
    edge.action.is_some_and(|action| marks.contains(&(narrow(from), action)))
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

    /// The shortest run that tells as much as possible and then comes to rest, and the most states that a shortest run to
    /// any node has.
    pub(super) fn calmest(&self) -> (Run, usize) {
        if self.nodes.is_empty() {
            return (Run { path: Indices(vec![0]), starts: Vec::new() }, 0);
        }
        let tree = self.tree(true, &|_, _| true, &|node, _| Some(self.nodes[node].progress()));
        let (calm, _) = self.run_to(&tree, tree.best.expect("every node has a rank"));
        let (longest, _) = self.run_to(&tree, tree.last);
        (calm, longest.path.0.len())
    }

    /// The shortest run that violates the property with this index, and then tells as much as possible up to `position`.
    pub(super) fn violating(&self, property: usize, position: usize) -> Run {
        let violates = |node: usize| self.nodes[node].violated >> property & 1 == 1;
        let rank = |node: usize, is_met: bool| is_met.then(|| position.min(self.nodes[node].position as usize));
        let tree = self.tree(violates(0), &|_, edge| violates(edge.to as usize), &rank);
        self.run_to(&tree, tree.best.expect("a reachable state has the violation")).0
    }

    pub(super) fn sighting(&self, marks: &Marks) -> Sighting {
        let Some(end) = self.nodes.iter().map(Node::progress).max() else {
            return Sighting { with: None, without: None };
        };
        let occurs = |from: usize, edge: &Edge| is_marked(marks, from, *edge);
        let with = self.tree(false, &occurs, &|node, is_met| is_met.then(|| self.nodes[node].progress()));
        let recurs = self.recurring(marks);
        let lacks = |node: usize, is_met: bool| {
            let is_last = self.nodes[node].is_at_rest && self.nodes[node].progress() == end;
            (is_last && !is_met && !recurs[node]).then_some(0)
        };
        let without = self.tree(false, &occurs, &lacks);
        Sighting {
            with: with.best.map(|visit| self.run_to(&with, visit)),
            without: without.best.map(|visit| self.run_to(&without, visit).0),
        }
    }

    /// For each node, true if it is at rest and a marked step is among the routine ones that go on there for ever.
    fn recurring(&self, marks: &Marks) -> Vec<bool> {
        let repeats = |node: &usize| {
            self.nodes[*node].is_at_rest && self.routine_of(*node).iter().any(|edge| is_marked(marks, *node, *edge))
        };
        let mut open: Vec<_> = (0..self.nodes.len()).filter(repeats).collect();
        let mut recurs = vec![false; self.nodes.len()];
        // Everything that a node at rest reaches leads back to it.
        while let Some(node) = open.pop() {
            if !std::mem::replace(&mut recurs[node], true) {
                open.extend(self.routine_of(node).iter().map(|edge| edge.to as usize));
            }
        }
        recurs
    }

    /// `occurs` gets an edge and the node that it leaves. `rank` gets a node, and true if that has occurred on the way to it.
    /// [`Self::told`] must be sorted by its nodes.
    fn tree(
        &self,
        has_occurred: bool,
        occurs: &dyn Fn(usize, &Edge) -> bool,
        rank: &dyn Fn(usize, bool) -> Option<usize>,
    ) -> Tree {
        let count = self.nodes.len();
        let start = usize::from(has_occurred);
        let mut tree =
            Tree { parents: vec![Edge { to: NONE, action: None }; 2 * count], start, best: None, last: start };
        let mut first_told = vec![NONE; count];
        for (index, (from, _)) in self.told.iter().enumerate().rev() {
            first_told[*from as usize] = narrow(index);
        }
        let mut highest = None;
        let mut queue = VecDeque::from([start]);
        while let Some(at) = queue.pop_front() {
            let (node, is_met) = (at / 2, at % 2 == 1);
            tree.last = at;
            let own = rank(node, is_met);
            if own > highest {
                highest = own;
                tree.best = Some(at);
            }
            let told = self.told.get(first_told[node] as usize..).unwrap_or_default();
            let told = told.iter().take_while(|(from, _)| *from as usize == node).map(|(_, edge)| edge);
            for edge in self.routine_of(node).iter().chain(told).filter(|edge| (edge.to as usize) < count) {
                let next = 2 * edge.to as usize + usize::from(is_met || occurs(node, edge));
                if next != start && tree.parents[next].to == NONE {
                    tree.parents[next] = Edge { to: narrow(at), action: edge.action };
                    queue.push_back(next);
                }
            }
        }
        tree
    }

    /// The run to a visit, and the number of the step that leads to its first odd visit.
    fn run_to(&self, tree: &Tree, visit: usize) -> (Run, usize) {
        let mut visits = Vec::new();
        let mut at = visit;
        while at != tree.start {
            visits.push(at);
            at = tree.parents[at].to as usize;
        }
        let mut run = Run { path: Indices(vec![0]), starts: Vec::new() };
        let mut occurrence = 0;
        for visit in visits.into_iter().rev() {
            let parent = tree.parents[visit];
            run.starts.resize(self.nodes[visit / 2].position as usize, run.path.steps());
            run.path.0.extend(parent.action.map(usize::from));
            if visit % 2 == 1 && parent.to.is_multiple_of(2) {
                occurrence = run.path.steps();
            }
        }
        (run, occurrence)
    }
}

#[cfg(test)]
mod tests {
    use proptest::collection::vec;
    use proptest::proptest;

    use super::*;
    use crate::comparison::at_rest;

    fn graph_of(later: &[Vec<usize>]) -> Graph {
        let mut graph = Graph::default();
        for successors in later {
            let first_edge = narrow(graph.routine.len());
            graph.nodes.push(Node { violated: 0, position: 0, first_edge, is_at_rest: false });
            let edge = |(action, to): (u16, &usize)| Edge { to: narrow(*to), action: Some(action) };
            graph.routine.extend((0..).zip(successors).map(edge));
        }
        graph.mark_rest(0);
        graph
    }

    /// The nodes that the steps reach from `start`, apart from the steps in `avoided`.
    fn reached(later: &[Vec<usize>], start: usize, avoided: &Marks) -> Vec<usize> {
        let mut nodes = vec![start];
        for at in 0..later.len() {
            let Some(&node) = nodes.get(at) else { break };
            for (action, to) in (0..).zip(&later[node]) {
                if !avoided.contains(&(narrow(node), action)) && !nodes.contains(to) {
                    nodes.push(*to);
                }
            }
        }
        nodes
    }

    proptest! {
        #[test]
        fn a_run_lacks_a_step_only_if_it_rests_where_that_step_never_comes(
            later in vec(vec(0..9_usize, 0..3), 9),
            marked in vec((0..9_u32, 0..2_u16), 0..6),
        ) {
            let exists = |(node, action): &(u32, u16)| usize::from(*action) < later[*node as usize].len();
            let marks: Marks = marked.into_iter().filter(exists).collect();
            let can_come = |node: usize| {
                let ahead = reached(&later, node, &Marks::default());
                marks.iter().any(|(from, _)| ahead.contains(&(*from as usize)))
            };
            let Sighting { with, without } = graph_of(&later).sighting(&marks);
            assert_eq!(with.is_some(), can_come(0));
            assert_eq!(without.is_some(), reached(&later, 0, &marks).into_iter().any(|node| !can_come(node)));
        }

        #[test]
        fn a_node_is_at_rest_if_everything_that_it_reaches_leads_back(later in vec(vec(0..9_usize, 0..3), 9)) {
            let graph = graph_of(&later);
            assert_eq!(graph.nodes.iter().map(|node| node.is_at_rest).collect::<Vec<_>>(), at_rest(&later));
        }
    }
}
