//! The state graph of one side of a comparison. It has no generic types, so the comparison is compiled only once.

use crate::outcome::{Impact, Role};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Edge {
    pub(crate) to: usize,
    pub(crate) role: Role,
    /// If the step is an event, its index in [`Graph::events`].
    pub(crate) event: Option<usize>,
    /// True if the step rejects a request of a client or an operator.
    pub(crate) refuses: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Node {
    pub(crate) outcome: Impact,
    /// The properties that the state violates, one bit each.
    pub(crate) violated: u64,
    pub(crate) edges: Vec<Edge>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Event {
    /// Identifies the event in both graphs.
    pub(crate) key: String,
    pub(crate) text: String,
}

/// All states of a configuration. The first is the initial one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Graph {
    pub(super) nodes: Vec<Node>,
    pub(super) events: Vec<Event>,
    /// The names of the bits of [`Node::violated`].
    pub(super) properties: Vec<&'static str>,
    /// For each state, the services that due steps alone can still bring about.
    pub(super) prospects: Vec<u8>,
    /// True for a state that due steps leave only to return, as a follower's empty fetches do.
    pub(super) is_at_rest: Vec<bool>,
}

impl Graph {
    pub(crate) fn new(nodes: Vec<Node>, events: Vec<Event>, properties: Vec<&'static str>) -> Self {
        let (mut earlier, mut later) = (vec![Vec::new(); nodes.len()], vec![Vec::new(); nodes.len()]);
        for (from, node) in nodes.iter().enumerate() {
            for edge in node.edges.iter().filter(|edge| edge.role == Role::Due) {
                earlier[edge.to].push(from);
                later[from].push(edge.to);
            }
        }
        let prospects = spread(&earlier, nodes.iter().map(|node| node.outcome.services).collect(), |a, b| a | b);
        Self { nodes, events, properties, prospects, is_at_rest: at_rest(&later) }
    }

    /// The number of states.
    #[must_use]
    pub fn states(&self) -> usize {
        self.nodes.len()
    }
}

/// Given each state's successors, returns for each state if everything that it reaches leads back to it.
pub(crate) fn at_rest(later: &[Vec<usize>]) -> Vec<bool> {
    let mut earlier = vec![Vec::new(); later.len()];
    for (from, successors) in later.iter().enumerate() {
        for to in successors {
            earlier[*to].push(from);
        }
    }
    // The states at rest form the strongly connected components without an exit. Label each state with the highest index that it reaches.
    let highest = spread(&earlier, (0..later.len()).collect(), usize::max);
    // In such a component, all states have one label. So a state that reaches a change of label is not in one.
    let changes_label = (0..later.len()).map(|state| later[state].iter().any(|to| highest[*to] != highest[state]));
    let reaches_change = spread(&earlier, changes_label.collect(), |a, b| a | b);
    // If a state is its own label and reaches no change, everything after it leads back to it. Its successors are its component.
    let is_root = (0..later.len()).map(|state| highest[state] == state && !reaches_change[state]);
    spread(later, is_root.collect(), |a, b| a | b)
}

/// Merges each state's value into those of its neighbours, until none changes.
fn spread<T: Copy + PartialEq>(neighbours: &[Vec<usize>], mut values: Vec<T>, merge: fn(T, T) -> T) -> Vec<T> {
    let mut changed: Vec<_> = (0..values.len()).collect();
    while let Some(state) = changed.pop() {
        for &other in &neighbours[state] {
            let merged = merge(values[other], values[state]);
            if merged != values[other] {
                values[other] = merged;
                changed.push(other);
            }
        }
    }
    values
}
