//! Finds all reachable states by saturation (Ciardo, Lüttgen and Siminiceanu, 2001).
//!
//! A node is saturated if no step of its own actor or of those below leaves its set. The search saturates the lower levels
//! before it takes a step on a higher one. Saturated nodes recur, so the diagram stays far smaller than in a breadth-first
//! search.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use foldhash::HashMap;
use smallvec::SmallVec;

use super::diagram::{EMPTY, Edge, Node, UNKNOWN};
use super::values::{Move, NOTHING};
use super::{Search, Stop};

/// Unused nodes are first freed when the diagram takes this much memory, or an eighth of the limit, and later
/// whenever it has doubled.
const FIRST_COLLECTION_BYTES: usize = 1 << 28;
/// One value of the top level can take minutes, so its states are counted after this much work, which takes about a second.
const COUNT_WORK: u64 = 1 << 24;

pub(super) type Moves = SmallVec<[Move; 16]>;

/// The node that is being saturated.
#[derive(Default)]
struct Growing {
    /// Maps each value of this level to the set of lower-level states that occur with it, and to true while it is in
    /// `queue`.
    edges: HashMap<u32, (Node, bool)>,
    /// The values still to expand, lowest `Hints::progress` first. That order avoids expanding a value again after its
    /// set grows.
    queue: BinaryHeap<Reverse<(u32, u32)>>,
}

impl Search<'_> {
    pub(super) fn saturate(&mut self, level: usize, node: Node) -> Result<Node, Stop> {
        if self.diagram.entry(node).saturated != UNKNOWN {
            return Ok(self.diagram.entry(node).saturated);
        }
        let mut growing = Growing::default();
        let mut collect_at = FIRST_COLLECTION_BYTES.min(self.memory_limit() / 8) / size_of::<Edge>();
        // The number of states under each value of the top level, for the progress display.
        let mut counted = HashMap::default();
        let mut count_at = self.diagram.work + COUNT_WORK;
        for position in self.diagram.span(node) {
            let (value, child) = self.diagram.edge(position);
            self.grow(&mut growing, value, child);
        }
        while let Some(Reverse((_, value))) = growing.queue.pop() {
            self.tick()?;
            if level == 0 {
                self.other_states = self.progress.unique - counted.get(&value).copied().unwrap_or(0_u64);
            } else if level == 1 && self.diagram.work >= count_at {
                let counts = growing.edges.values().map(|(child, _)| self.diagram.count(*child));
                self.least_states = self.least_states.max(counts.fold(self.other_states, u64::saturating_add));
                count_at = self.diagram.work + COUNT_WORK;
            }
            let (child, moves) = self.close(level, value, growing.edges[&value].0)?;
            growing.edges.insert(value, (child, false));
            for (next, operation) in moves.into_iter().filter(|(next, _)| *next != value) {
                let reached = self.apply(operation, child)?;
                self.grow(&mut growing, next, reached);
            }
            if level == 0 {
                let count = self.diagram.count(child);
                self.progress.unique =
                    self.progress.unique.saturating_add(count - counted.insert(value, count).unwrap_or(0));
                if self.diagram.size() > collect_at {
                    self.diagram.collect(&mut growing.edges.values_mut().map(|(child, _)| child).collect::<Vec<_>>());
                    collect_at = collect_at.max(2 * self.diagram.size());
                }
            }
        }
        let base = self.diagram.stack.len();
        self.diagram.stack.extend(growing.edges.into_iter().map(|(value, (child, _))| (value, child)));
        let result = self.diagram.finish_unsorted(base);
        self.diagram.entry(result).saturated = result;
        // Cache the result in the input node, except at the top level, where garbage collection may have freed that
        // node.
        if level > 0 {
            self.diagram.entry(node).saturated = result;
        }
        Ok(result)
    }

    /// Extends `child`, the lower-level states that occur with `value`, by all steps that leave `value` unchanged. Also
    /// returns the steps that this level's actor can take.
    fn close(&mut self, level: usize, value: u32, mut child: Node) -> Result<(Node, Moves), Stop> {
        loop {
            let saturated = self.saturate(level + 1, child)?;
            let moves = self.moves(level, value, saturated);
            child = saturated;
            for (_, operation) in moves.iter().filter(|(next, _)| *next == value) {
                let reached = self.apply(*operation, child)?;
                child = self.diagram.union(child, reached);
            }
            if child == saturated {
                return Ok((child, moves));
            }
        }
    }

    fn grow(&mut self, growing: &mut Growing, value: u32, suffixes: Node) {
        if suffixes == EMPTY {
            return;
        }
        let (child, queued) = growing.edges.entry(value).or_insert((EMPTY, false));
        let both = self.diagram.union(*child, suffixes);
        if std::mem::replace(child, both) != both && !std::mem::replace(queued, true) {
            growing.queue.push(Reverse((self.values.progress(value), value)));
        }
    }

    /// The steps that the actor of `level` can take in some state that has this value and a suffix in `child`.
    pub(super) fn moves(&mut self, level: usize, value: u32, child: Node) -> Moves {
        let own = self.values.own_moves(value);
        let mut moves = Moves::from_slice(self.values.moves_at(own));
        let upward = self.upward(level + 1, child);
        for position in 0..self.values.list(upward).len() {
            let event = self.values.list(upward)[position];
            if self.values.actors.event(event).level == level {
                moves.push(self.values.take(value, event));
            }
        }
        moves
    }

    fn upward(&mut self, level: usize, node: Node) -> u32 {
        if self.diagram.entry(node).upward == UNKNOWN {
            let mut lists = Vec::new();
            for position in self.diagram.span(node) {
                let (value, child) = self.diagram.edge(position);
                lists.extend([self.values.mail(value), self.upward(level + 1, child)]);
            }
            lists.sort_unstable();
            lists.dedup();
            let all = lists.into_iter().flat_map(|list| self.values.list(list)).copied();
            let mut messages: SmallVec<_> =
                all.filter(|event| self.values.actors.event(*event).level < level).collect();
            messages.sort_unstable();
            messages.dedup();
            self.diagram.entry(node).upward = self.values.number_list(messages);
        }
        self.diagram.entry(node).upward
    }

    /// Applies a step's changes to the lower levels (`operation`) to the tuples in `node`. Tuples that lack the
    /// delivered message are dropped.
    pub(super) fn apply(&mut self, operation: u32, node: Node) -> Result<Node, Stop> {
        if operation == NOTHING {
            return Ok(node);
        }
        if let Some(known) = self.diagram.applied.get(operation, node) {
            return Ok(known);
        }
        self.tick()?;
        let ((change, rest), base) = (self.values.split(operation), self.diagram.stack.len());
        let needed = self.values.needs(change);
        for position in self.diagram.span(node) {
            let (value, child) = self.diagram.edge(position);
            if !self.values.has(value, needed) {
                continue;
            }
            // Most steps change nothing below this level, and the test is cheaper than the call.
            let child = if rest == NOTHING { child } else { self.apply(rest, child)? };
            if child != EMPTY {
                self.diagram.stack.push((self.values.change(change, value), child));
            }
        }
        let result = if change == NOTHING { self.diagram.finish(base) } else { self.diagram.finish_unsorted(base) };
        Ok(self.diagram.applied.put(operation, node, result))
    }

    /// The number of steps that start in a set of states.
    pub(super) fn steps_from(&mut self, node: Node) -> u64 {
        self.steps_with(node, &mut HashMap::default())
    }

    fn steps_with(&mut self, node: Node, done: &mut HashMap<Node, u64>) -> u64 {
        if let Some(known) = done.get(&node) {
            return *known;
        }
        let mut steps = 0_u64;
        for position in self.diagram.span(node) {
            let (value, child) = self.diagram.edge(position);
            let here = self.values.actions(value).saturating_mul(self.diagram.count(child));
            steps = steps.saturating_add(here).saturating_add(self.steps_with(child, done));
        }
        done.insert(node, steps);
        steps
    }
}
