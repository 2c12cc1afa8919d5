//! Checks that every run can reach a quiescent state, in which no message is in flight and nothing changes any more.
//!
//! Convergence is checked only in quiescent states. A cycle without an exit and without such a state would escape that
//! check, which is what a too strict [`Protocol::is_quiescent`] causes.

use super::space::narrow;
use crate::protocol::Protocol;
use crate::world::{World, WorldState};

/// The steps between the states of a breadth-first search, which numbers and expands them in the same order.
#[derive(Default)]
pub(super) struct Graph {
    /// Each step as its target and its source.
    steps: Vec<(u32, u32)>,
    /// For each expanded state, true if a run may end there.
    ends: Vec<bool>,
}

impl Graph {
    /// Adds the next state, with the numbers of its successors.
    pub(super) fn add<P: Protocol>(&mut self, world: &World<P>, state: &WorldState<P>, violates: bool, next: &[u32]) {
        let source = narrow(self.ends.len());
        self.steps.extend(next.iter().map(|target| (*target, source)));
        // A state that violates a property also counts as an end, because the check already reports it.
        self.ends.push(violates || P::is_quiescent(world, state) || P::may_never_rest(world, state));
    }

    /// Returns the last state that cannot reach any state in `ends`. A state that was found but not expanded is assumed
    /// to reach one.
    pub(super) fn restless(mut self, found: usize) -> Option<usize> {
        self.ends.resize(found, true);
        self.steps.sort_unstable();
        let mut pending: Vec<u32> = (0..).zip(&self.ends).filter(|(_, ends)| **ends).map(|(state, _)| state).collect();
        while let Some(state) = pending.pop() {
            let first = self.steps.partition_point(|(target, _)| *target < state);
            for (_, source) in self.steps[first..].iter().take_while(|(target, _)| *target == state) {
                if !std::mem::replace(&mut self.ends[*source as usize], true) {
                    pending.push(*source);
                }
            }
        }
        self.ends.iter().rposition(|ends| !ends)
    }
}
