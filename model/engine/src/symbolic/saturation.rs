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

pub(super) type Moves = Vec<Move>;

/// The node that is being saturated. Its edges are in [`Search::growing`].
#[derive(Default)]
struct Growing {
    values: Vec<u32>,
    /// The values still to expand, each below its `Hints::progress`. Taking the lowest first avoids expanding a value again
    /// after its set grows.
    queue: BinaryHeap<Reverse<u64>>,
}

/// The set of lower-level states that occur with a value in the node that is being saturated at its level.
#[derive(Clone, Copy, Default)]
pub(super) struct Suffixes {
    pub(super) child: Node,
    is_queued: bool,
}

impl Search<'_> {
    #[inline]
    pub(super) fn saturate(&mut self, level: usize, node: Node) -> Result<Node, Stop> {
        let known = self.diagram.entry(node).saturated;
        if known != UNKNOWN {
            return Ok(known);
        }
        let result =
            if self.values.has_actor(level) { self.take_steps(level, node)? } else { self.pass_on(level, node)? };
        self.diagram.entry(result).saturated = result;
        // Cache the result in the input node, except at the top level, where garbage collection may have freed that
        // node.
        if level > 0 {
            self.diagram.entry(node).saturated = result;
        }
        Ok(result)
    }

    /// Saturates a node of a level that takes no steps itself, such as a channel.
    #[inline(never)]
    fn pass_on(&mut self, level: usize, node: Node) -> Result<Node, Stop> {
        let base = self.diagram.stack.len();
        for position in self.diagram.span(node) {
            self.tick()?;
            let (value, child) = self.diagram.edge(position);
            let child = self.saturate(level + 1, child)?;
            self.diagram.stack.push((value, child));
        }
        Ok(self.diagram.finish(base))
    }

    /// Saturates a node of an actor's level.
    #[inline(never)]
    fn take_steps(&mut self, level: usize, node: Node) -> Result<Node, Stop> {
        let (mut growing, mut moves) = (Growing::default(), Moves::new());
        let mut collect_at = FIRST_COLLECTION_BYTES.min(self.memory_limit() / 8) / size_of::<Edge>();
        // The number of states under each value of the top level, for the progress display.
        let mut counted = HashMap::default();
        let mut count_at = self.diagram.work + COUNT_WORK;
        for position in self.diagram.span(node) {
            let (value, child) = self.diagram.edge(position);
            self.grow(&mut growing, value, child);
        }
        while let Some(Reverse(key)) = growing.queue.pop() {
            #[expect(clippy::cast_possible_truncation, reason = "the cast selects bits")]
            let value = key as u32;
            self.tick()?;
            if self.is_preview_due(level) {
                self.preview(level, &growing.values)?;
            }
            if level == 0 {
                self.top_value = value;
                self.other_states = self.progress.unique - counted.get(&value).copied().unwrap_or(0_u64);
            } else if level == 1 && self.diagram.work >= count_at {
                let counts = growing.values.iter().map(|value| self.diagram.count(self.growing[*value as usize].child));
                self.least_states = self.least_states.max(counts.fold(self.other_states, u64::saturating_add));
                count_at = self.diagram.work + COUNT_WORK;
            }
            let child = self.close(level, value, self.growing[value as usize].child, &mut moves)?;
            self.growing[value as usize] = Suffixes { child, is_queued: false };
            for &(next, operation) in moves.iter().filter(|(next, _)| *next != value) {
                let reached = self.apply(operation, child)?;
                self.grow(&mut growing, next, reached);
            }
            if level == 0 {
                let count = self.diagram.count(child);
                self.progress.unique =
                    self.progress.unique.saturating_add(count - counted.insert(value, count).unwrap_or(0));
                if self.diagram.size() > collect_at {
                    self.diagram.collect(&mut self.growing.iter_mut().map(|one| &mut one.child).collect::<Vec<_>>());
                    collect_at = collect_at.max(2 * self.diagram.size());
                }
            }
        }
        #[expect(
            clippy::stable_sort_primitive,
            reason = "it exploits that the given node's values are already in order"
        )]
        growing.values.sort();
        let base = self.diagram.stack.len();
        let edge = |value: u32| (value, std::mem::take(&mut self.growing[value as usize]).child);
        self.diagram.stack.extend(growing.values.into_iter().map(edge));
        Ok(self.diagram.finish(base))
    }

    /// Extends `child`, the lower-level states that occur with `value`, by all steps that leave `value` unchanged. `moves`
    /// receives the steps that this level's actor can take.
    fn close(&mut self, level: usize, value: u32, mut child: Node, moves: &mut Moves) -> Result<Node, Stop> {
        loop {
            let saturated = self.saturate(level + 1, child)?;
            self.list_moves(level, value, saturated, moves);
            child = saturated;
            for (_, operation) in moves.iter().filter(|(next, _)| *next == value) {
                let reached = self.apply(*operation, child)?;
                child = self.diagram.union(child, reached);
            }
            if child == saturated {
                return Ok(child);
            }
        }
    }

    #[inline]
    fn grow(&mut self, growing: &mut Growing, value: u32, suffixes: Node) {
        if suffixes == EMPTY {
            return;
        }
        if self.growing.len() <= value as usize {
            self.growing.resize(self.values.len(), Suffixes::default());
        }
        let Suffixes { child, is_queued } = &mut self.growing[value as usize];
        if *child == EMPTY {
            growing.values.push(value);
        }
        let both = self.diagram.union(*child, suffixes);
        if std::mem::replace(child, both) != both && !std::mem::replace(is_queued, true) {
            growing.queue.push(Reverse(u64::from(self.values.progress(value)) << 32 | u64::from(value)));
        }
    }

    /// Lists the steps that the actor of `level` can take in some state that has this value and a suffix in `child`.
    pub(super) fn list_moves(&mut self, level: usize, value: u32, child: Node, moves: &mut Moves) {
        moves.clear();
        let own = self.values.own_moves(value);
        moves.extend_from_slice(self.values.moves_at(own));
        let upward = self.upward(level + 1, child);
        self.values.add_deliveries(value, level, upward, moves);
    }

    fn upward(&mut self, level: usize, node: Node) -> u32 {
        if self.diagram.entry(node).upward == UNKNOWN {
            let (mut messages, mut last) = (SmallVec::new(), NOTHING);
            for position in self.diagram.span(node) {
                let (value, child) = self.diagram.edge(position);
                let below = self.upward(level + 1, child);
                // Neighbouring values often have the same messages below them.
                if std::mem::replace(&mut last, below) != below {
                    self.values.add_upward(below, level, &mut messages);
                }
                self.values.add_upward(self.values.mail(value), level, &mut messages);
            }
            self.diagram.entry(node).upward = self.values.number_list(messages);
        }
        self.diagram.entry(node).upward
    }

    /// Applies a step's changes to the lower levels (`operation`) to the tuples in `node`. Tuples that lack the
    /// delivered message are dropped.
    #[inline]
    pub(super) fn apply(&mut self, operation: u32, node: Node) -> Result<Node, Stop> {
        if operation == NOTHING {
            return Ok(node);
        }
        self.diagram.applied.get(operation, node).map_or_else(|| self.compute_apply(operation, node), Ok)
    }

    #[inline(never)]
    fn compute_apply(&mut self, operation: u32, node: Node) -> Result<Node, Stop> {
        self.tick()?;
        let ((change, rest), base) = (self.values.split(operation), self.diagram.stack.len());
        let needed = self.values.needs(change);
        self.diagram.push_edges(node, |value| self.values.may_have(value, needed));
        let mut end = base;
        for at in base..self.diagram.stack.len() {
            let (value, child) = self.diagram.stack[at];
            if self.values.has(value, needed) {
                let child = self.apply(rest, child)?;
                if child != EMPTY {
                    self.diagram.stack[end] = (self.values.change(change, value), child);
                    end += 1;
                }
            }
        }
        self.diagram.stack.truncate(end);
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
