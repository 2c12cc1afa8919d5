//! One side of a comparison: the set of states in which it can be after a sequence of events.

use std::collections::BTreeMap;
use std::rc::Rc;

use foldhash::HashMap;
use foldhash::fast::RandomState;
use indexmap::IndexSet;

use super::Timing;
use super::graph::Graph;
use crate::outcome::Role;

/// What can happen between one event and the next, under any order of the system's own steps.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Phase {
    /// The states in which the next event can occur, sorted.
    states: Vec<usize>,
    /// The records that some state has lost.
    pub(super) lost: u8,
    /// The records that some state has acknowledged.
    pub(super) acknowledged: u8,
    /// The services that some state provides.
    pub(super) possible: u8,
    /// The services that some state at rest provides.
    pub(super) lasting: u8,
    /// The services that every state can still bring about.
    pub(super) certain: u8,
    pub(super) violated: u64,
    pub(super) refuses: bool,
    pub(super) is_undefined: bool,
}

/// Each event that can occur, with the index of the phase that follows it.
pub(super) type Successors = Rc<BTreeMap<usize, usize>>;

pub(super) struct Side<'a> {
    graph: &'a Graph,
    timing: Timing,
    /// The first is the one before any event.
    pub(super) phases: IndexSet<Phase, RandomState>,
    successors: HashMap<(usize, u8), Successors>,
    /// False between two calls of [`Self::phase_from`].
    is_visited: Vec<bool>,
}

impl<'a> Side<'a> {
    pub(super) fn new(graph: &'a Graph, timing: Timing) -> Self {
        let is_visited = vec![false; graph.states()];
        let mut side = Self { graph, timing, phases: IndexSet::default(), successors: HashMap::default(), is_visited };
        side.phase_from(&[(0, false)]);
        side
    }

    /// The phases that follow `phase`, from those of its states that provide none of these services.
    pub(super) fn successors(&mut self, phase: usize, services: u8) -> Successors {
        let services = services & self.phases[phase].possible;
        if let Some(known) = self.successors.get(&(phase, services)) {
            return Rc::clone(known);
        }
        let mut starts = BTreeMap::<_, Vec<_>>::new();
        let nodes = self.phases[phase].states.iter().map(|state| &self.graph.nodes[*state]);
        for edge in nodes.filter(|node| node.outcome.services & services == 0).flat_map(|node| &node.edges) {
            if let Some(event) = edge.event {
                starts.entry(event).or_default().push((edge.to, edge.refuses));
            }
        }
        let successors = Rc::new(starts.iter().map(|(event, starts)| (*event, self.phase_from(starts))).collect());
        self.successors.insert((phase, services), Rc::clone(&successors));
        successors
    }

    /// Follows the system's own steps from these states. Each comes with a flag for a refused event.
    fn phase_from(&mut self, starts: &[(usize, bool)]) -> usize {
        let mut phase = Phase { certain: u8::MAX, ..Phase::default() };
        let (mut pending, mut visited) = (starts.to_vec(), Vec::new());
        while let Some((state, refuses)) = pending.pop() {
            phase.refuses |= refuses;
            if std::mem::replace(&mut self.is_visited[state], true) {
                continue;
            }
            visited.push(state);
            let node = &self.graph.nodes[state];
            phase.lost |= node.outcome.lost;
            phase.acknowledged |= node.outcome.acknowledged;
            phase.possible |= node.outcome.services;
            phase.certain &= self.graph.prospects[state];
            phase.violated |= node.violated;
            phase.is_undefined |= node.outcome.is_undefined;
            if self.graph.is_at_rest[state] {
                phase.lasting |= node.outcome.services;
            }
            let is_ready = self.timing == Timing::Any || self.graph.is_at_rest[state];
            if is_ready {
                phase.states.push(state);
            }
            let own =
                node.edges.iter().filter(|edge| edge.role == Role::Due || edge.role == Role::Optional && is_ready);
            pending.extend(own.map(|edge| (edge.to, edge.refuses)));
        }
        for state in visited {
            self.is_visited[state] = false;
        }
        phase.states.sort_unstable();
        self.phases.insert_full(phase).0
    }
}
