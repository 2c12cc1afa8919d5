//! One side of a comparison: the set of states in which it can be after a sequence of events.

use std::collections::BTreeMap;
use std::rc::Rc;

use foldhash::HashMap;
use foldhash::fast::RandomState;
use indexmap::IndexSet;

use super::Timing;
use super::graph::Graph;
use crate::effort;
use crate::outcome::Role;

/// What can happen between one event and the next, under any order of the system's own steps.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Phase {
    /// The states in which the next event can occur, sorted.
    states: Vec<u32>,
    /// The records that some state has lost.
    pub(super) lost: u16,
    /// The records that some state has acknowledged.
    pub(super) acknowledged: u16,
    /// The services that some state provides.
    pub(super) possible: u8,
    /// The services that some state at rest provides.
    pub(super) lasting: u8,
    /// The services that every state can still bring about.
    pub(super) certain: u8,
    /// The properties that some state violates.
    pub(super) violated: u64,
    /// The properties that some state violates within their conditions.
    pub(super) claimed: u64,
    pub(super) is_undefined: bool,
}

/// What follows a phase.
#[derive(Default)]
pub(super) struct Successors {
    /// Each event that can occur, with the index of the phase that follows it.
    pub(super) phases: BTreeMap<u16, usize>,
    /// The events of the states that were left out.
    pub(super) left_out: Vec<u16>,
}

pub(super) struct Side<'a> {
    graph: &'a Graph,
    timing: Timing,
    /// The first is the one before any event.
    pub(super) phases: IndexSet<Phase, RandomState>,
    successors: HashMap<(usize, u8), Rc<Successors>>,
    /// For each state, the number of the last call of [`Self::phase_from`] that has visited it.
    visits: Vec<u32>,
    calls: u32,
}

impl<'a> Side<'a> {
    pub(super) fn new(graph: &'a Graph, timing: Timing) -> Self {
        let visits = vec![0; graph.states()];
        let mut side =
            Self { graph, timing, phases: IndexSet::default(), successors: HashMap::default(), visits, calls: 0 };
        side.phase_from(vec![0]);
        side
    }

    /// The phases that follow `phase`, from those of its states that provide none of these services.
    pub(super) fn successors(&mut self, phase: usize, services: u8) -> Rc<Successors> {
        let services = services & self.phases[phase].possible;
        if let Some(known) = self.successors.get(&(phase, services)) {
            return Rc::clone(known);
        }
        let mut starts = vec![Vec::new(); self.graph.events.len()];
        let mut successors = Successors::default();
        for state in &self.phases[phase].states {
            let is_left_out = self.graph.node(*state).facts.outcome.services & services != 0;
            for edge in self.graph.edges_of(*state).iter().filter(|edge| edge.kind.role == Role::Event) {
                if !is_left_out {
                    starts[usize::from(edge.kind.event)].push(edge.to);
                } else if !successors.left_out.contains(&edge.kind.event) {
                    successors.left_out.push(edge.kind.event);
                }
            }
        }
        for (event, starts) in (0..).zip(starts).filter(|(_, starts)| !starts.is_empty()) {
            successors.phases.insert(event, self.phase_from(starts));
        }
        let successors = Rc::new(successors);
        self.successors.insert((phase, services), Rc::clone(&successors));
        successors
    }

    /// Follows the system's own steps from these states.
    fn phase_from(&mut self, mut pending: Vec<u32>) -> usize {
        let mut phase = Phase { certain: u8::MAX, ..Phase::default() };
        let mut visited = 0;
        self.calls += 1;
        while let Some(state) = pending.pop() {
            if std::mem::replace(&mut self.visits[state as usize], self.calls) == self.calls {
                continue;
            }
            visited += 1;
            let node = self.graph.node(state);
            let outcome = node.facts.outcome;
            phase.lost |= outcome.lost;
            phase.acknowledged |= outcome.acknowledged;
            phase.possible |= outcome.services;
            phase.certain &= node.prospects;
            phase.violated |= node.facts.violated;
            phase.claimed |= node.facts.claimed;
            phase.is_undefined |= outcome.is_undefined;
            if node.is_at_rest {
                phase.lasting |= outcome.services;
            }
            let is_ready = self.graph.is_ready(state, self.timing);
            if is_ready {
                phase.states.push(state);
            }
            for edge in self.graph.edges_of(state) {
                if edge.kind.role == Role::Due || edge.kind.role == Role::Optional && is_ready {
                    pending.push(edge.to);
                }
            }
        }
        // A visit is a lookup in a large table, as an operation on a decision diagram is.
        effort::spend(visited, |prices| prices.diagram_ns);
        phase.states.sort_unstable();
        self.phases.insert_full(phase).0
    }
}
