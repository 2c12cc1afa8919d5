//! Builds a [`Graph`](super::Graph) breadth-first. A [`Walker`] takes the model's steps, and the [`Builder`] chooses and records them.

use std::collections::hash_map::Entry;

use foldhash::HashMap;

use super::graph::{Edge, Facts, Kind, Node, narrow};
use super::{Timing, rest};
use crate::effort;
use crate::limits::{Limits, StopReason};
use crate::outcome::Role;
use crate::script::Script;

/// The states that a walker expands together.
const BLOCK_STATES: usize = 256;
/// The memory is checked once per this many blocks.
const WATCH_BLOCKS: usize = 64;

/// The part of a configuration's states that a graph has.
#[derive(Clone, Copy)]
pub struct Scope<'a> {
    /// Without a race, only a state at rest gets its events and optional steps. That graph is far smaller.
    pub timing: Timing,
    /// If set, only the events of this path occur, in its order. The system's own steps still take every order.
    pub along: Option<&'a Script>,
    pub limits: &'a Limits,
}

impl<'a> Scope<'a> {
    /// Every state.
    #[must_use]
    pub fn whole(limits: &'a Limits) -> Self {
        Self { timing: Timing::Any, along: None, limits }
    }
}

/// The states of a model, by the numbers that the [`Builder`] gives them. The initial state has the number 0.
pub(crate) trait Walker {
    /// Calls [`Builder::enter`] for each state, and then [`Builder::add`] for each of its steps that the builder takes.
    fn expand(&mut self, states: &[u32], builder: &mut Builder);
    /// The states before this one will not be expanded again.
    fn release_before(&mut self, state: u32);
}

pub(crate) struct Builder {
    /// The number of each state, by its fingerprint.
    numbers: HashMap<u64, u32>,
    /// The events of [`Scope::along`].
    script: Option<Vec<u16>>,
    /// For each state, the number of the script's events that have occurred.
    positions: Vec<u16>,
    pub(super) nodes: Vec<Node>,
    pub(super) edges: Vec<Edge>,
    entered: usize,
    takes_only_due_steps: bool,
    blocks: usize,
}

impl Builder {
    pub(super) fn new(initial_fingerprint: u64, script: Option<Vec<u16>>) -> Self {
        Self {
            numbers: HashMap::from_iter([(initial_fingerprint, 0)]),
            script,
            positions: vec![0],
            nodes: Vec::new(),
            edges: Vec::new(),
            entered: 0,
            takes_only_due_steps: false,
            blocks: 0,
        }
    }

    /// Starts the steps of a state. They replace any that it had.
    #[inline]
    pub(crate) fn enter(&mut self, state: u32, facts: Facts) {
        self.entered = state as usize;
        if self.entered == self.nodes.len() {
            self.nodes.push(Node { facts, ..Node::default() });
        }
        let start = narrow(self.edges.len());
        self.nodes[self.entered].edges = start..start;
    }

    /// True if the graph has such a step from the entered state.
    #[inline]
    pub(crate) fn takes(&self, kind: Kind) -> bool {
        match (kind.role, &self.script) {
            (Role::Due, _) => true,
            _ if self.takes_only_due_steps => false,
            (Role::Event, Some(script)) => script.get(usize::from(self.positions[self.entered])) == Some(&kind.event),
            _ => true,
        }
    }

    /// Records a step from the entered state. Returns true if its successor is new, and so has the next number.
    #[inline]
    pub(crate) fn add(&mut self, kind: Kind, action: usize, output: u16, fingerprint: u64) -> bool {
        let advances = self.script.is_some() && kind.role == Role::Event;
        let position = self.positions[self.entered] + u16::from(advances);
        let next = narrow(self.positions.len());
        // One state at two places of the script has two futures.
        let to = match self.numbers.entry(fingerprint.wrapping_add(position.into())) {
            Entry::Occupied(known) => *known.get(),
            Entry::Vacant(place) => {
                self.positions.push(position);
                *place.insert(next)
            }
        };
        let action = u16::try_from(action).expect("a state has fewer than 2^16 actions");
        self.edges.push(Edge { to, kind, action, output });
        self.nodes[self.entered].edges.end += 1;
        to == next
    }

    pub(crate) fn run(&mut self, walker: &mut dyn Walker, scope: &Scope<'_>) -> Result<(), StopReason> {
        let is_race = scope.timing == Timing::Any;
        while self.nodes.len() < self.positions.len() {
            // Without a race, only all due steps together show which of these states are at rest.
            let first = self.nodes.len();
            self.takes_only_due_steps = !is_race;
            while self.nodes.len() < self.positions.len() {
                let end = narrow(self.positions.len().min(self.nodes.len() + BLOCK_STATES));
                let block: Vec<_> = (narrow(self.nodes.len())..end).collect();
                self.expand(walker, &block, scope.limits)?;
                if is_race {
                    walker.release_before(end);
                }
            }
            rest::settle(&mut self.nodes, &self.edges, first);
            if is_race {
                break;
            }
            self.takes_only_due_steps = false;
            let end = narrow(self.nodes.len());
            let at_rest: Vec<_> = (narrow(first)..end).filter(|state| self.nodes[*state as usize].is_at_rest).collect();
            for block in at_rest.chunks(BLOCK_STATES) {
                self.expand(walker, block, scope.limits)?;
            }
            walker.release_before(end);
        }
        Ok(())
    }

    fn expand(&mut self, walker: &mut dyn Walker, block: &[u32], limits: &Limits) -> Result<(), StopReason> {
        let edges_before = self.edges.len();
        walker.expand(block, self);
        // Judging a state costs about as much as two steps.
        let work = self.edges.len() - edges_before + 2 * block.len();
        effort::spend(work as u64, |prices| prices.successor_ns);
        self.blocks += 1;
        let states = self.positions.len() as u64;
        let cut = if self.blocks.is_multiple_of(WATCH_BLOCKS) {
            limits.reached(states)
        } else {
            limits.stopped().or(limits.exceeded(states))
        };
        cut.map_or(Ok(()), Err)
    }
}
