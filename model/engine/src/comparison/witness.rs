//! The shortest steps that show a harm.

use foldhash::fast::RandomState;
use indexmap::IndexMap;

use super::Timing;
use super::graph::{Edge, Graph, Node};
use crate::outcome::Role;
use crate::path::Indices;

/// A state, and the number of the required events that have occurred.
type Place = (u32, usize);

impl Graph {
    /// The shortest path of the graph to a violation of the property with this index, within that property's conditions.
    #[must_use]
    pub fn violation(&self, property: usize) -> Option<Indices> {
        let is_goal = |node: &Node| node.facts.claimed >> property & 1 == 1;
        let exists = self.claimed_anywhere() >> property & 1 == 1;
        exists.then(|| indices(&shortest(self, self.timing, None, &is_goal)))
    }
}

pub(super) fn indices(steps: &[Edge]) -> Indices {
    Indices(std::iter::once(0).chain(steps.iter().map(|edge| edge.action.into())).collect())
}

/// The shortest path to a state that passes `is_goal`. With `events`, the path has exactly those events.
pub(super) fn shortest(
    graph: &Graph,
    timing: Timing,
    events: Option<&[u16]>,
    is_goal: &dyn Fn(&Node) -> bool,
) -> Vec<Edge> {
    let last = events.map_or(0, <[u16]>::len);
    if last == 0 && is_goal(graph.node(0)) {
        return Vec::new();
    }
    // Each place has the index of its predecessor, and the step between them.
    let mut places = IndexMap::<Place, Option<(usize, Edge)>, RandomState>::from_iter([((0, 0), None)]);
    let mut index = 0;
    while let Some((&(state, position), _)) = places.get_index(index) {
        let is_ready = graph.is_ready(state, timing);
        for edge in graph.edges_of(state).iter().filter(|edge| is_ready || edge.kind.role == Role::Due) {
            let position = match events {
                Some(events) if edge.kind.role == Role::Event => {
                    if events.get(position) != Some(&edge.kind.event) {
                        continue;
                    }
                    position + 1
                }
                _ => position,
            };
            if position == last && is_goal(graph.node(edge.to)) {
                let steps = std::iter::successors(Some((index, *edge)), |(before, _)| places[*before]);
                let mut path: Vec<_> = steps.map(|(_, edge)| edge).collect();
                path.reverse();
                return path;
            }
            places.entry((edge.to, position)).or_insert(Some((index, *edge)));
        }
        index += 1;
    }
    unreachable!("the comparison has seen such a state after these events")
}
