//! Finds shortest counterexamples by a breadth-first search on sets of states.
//!
//! From the first depth with a violation, it goes back and keeps only the states on a shortest path. It then goes forward,
//! and always takes the first action that stays on such a path. The explicit search finds the same path.

use std::collections::BTreeMap;

use foldhash::HashMap;

use super::Search;
use super::diagram::{EMPTY, END, Node};
use super::judge::Judged;
use super::values::NOTHING;
use crate::engine::limits::Cut;
use crate::engine::path::Indices;
use crate::engine::survey::{Facts, ones};

/// Stands for "any step of this level or below" where an operation is expected.
const ANY_STEP: u32 = u32::MAX;

impl Search<'_> {
    /// Finds a shortest counterexample for each of `properties`, which must all be violated. `by_wide_steps` are those
    /// violated by a step that reads a second actor, which the states do not record.
    pub(super) fn shortest(
        &mut self,
        mut properties: u64,
        by_wide_steps: u64,
        paths: &mut BTreeMap<usize, (Indices, u64)>,
    ) -> Result<(), Cut> {
        let mut frontier = self.initial();
        let (mut layers, mut visited, mut judged, mut images) =
            (Vec::new(), frontier, Judged::default(), HashMap::default());
        while properties != 0 {
            assert!(frontier != EMPTY, "the breadth-first search reaches every violation");
            self.progress.depth = layers.len() as u64;
            layers.push(frontier);
            let states = self.diagram.count(visited);
            for property in ones(self.facts(frontier, Facts { failed: properties, applied: 0 }, &mut judged)?.failed) {
                let ends = self.violating(frontier, property, &mut judged)?;
                paths.insert(property, (indices(self.path_to(&layers, ends)?), states));
                properties &= !(1 << property);
            }
            if properties & by_wide_steps != 0 {
                for (property, sources) in self.wide_violations(frontier, properties & by_wide_steps)? {
                    let mut path = self.path_to(&layers, sources)?;
                    self.extend(&mut path, |search, path| search.values.actors.after(path).1 >> property & 1 == 1);
                    paths.insert(property, (indices(path), states));
                    properties &= !(1 << property);
                }
            }
            if properties != 0 {
                let next = self.successors(0, frontier, &mut images)?;
                frontier = self.diagram.minus(next, visited);
                visited = self.diagram.union(visited, frontier);
            }
        }
        Ok(())
    }

    /// The states that one step of this level's actor, or of one below, leads to.
    fn successors(&mut self, level: usize, node: Node, done: &mut HashMap<Node, Node>) -> Result<Node, Cut> {
        if let Some(known) = done.get(&node).copied().or((node == END).then_some(EMPTY)) {
            return Ok(known);
        }
        let base = self.diagram.stack.len();
        for position in self.diagram.span(node) {
            self.tick()?;
            let (value, child) = self.diagram.edge(position);
            let below = self.successors(level + 1, child, done)?;
            self.diagram.push(value, below);
            for (next, operation) in self.moves(level, value, child) {
                let reached = self.apply(operation, child);
                self.diagram.push(next, reached);
            }
        }
        let result = self.diagram.finish_unsorted(base);
        done.insert(node, result);
        Ok(result)
    }

    /// The tuples of `node` that the operation, or [`ANY_STEP`], takes into `target`.
    fn sources(
        &mut self,
        level: usize,
        key @ [operation, node, target]: [u32; 3],
        done: &mut HashMap<[u32; 3], Node>,
    ) -> Result<Node, Cut> {
        if target == EMPTY || node == END {
            return Ok(if operation == ANY_STEP { EMPTY } else { target });
        }
        if operation == NOTHING && node == target {
            return Ok(node);
        }
        if let Some(known) = done.get(&key) {
            return Ok(*known);
        }
        self.tick()?;
        let base = self.diagram.stack.len();
        for position in self.diagram.span(node) {
            let (value, child) = self.diagram.edge(position);
            let mut moves = super::saturation::Moves::new();
            if operation == ANY_STEP {
                moves = self.moves(level, value, child);
                moves.push((value, ANY_STEP));
            } else if let (change, rest) = self.values.split(operation)
                && self.values.has(value, self.values.needs(change))
            {
                moves.push((self.values.change(change, value), rest));
            }
            for (next, rest) in moves {
                let kept = self.sources(level + 1, [rest, child, self.diagram.child(target, next)], done)?;
                self.diagram.push(value, kept);
            }
        }
        let result = self.diagram.finish_unsorted(base);
        done.insert(key, result);
        Ok(result)
    }

    /// Returns the action indices of the first shortest path to a state in `ends`. `layers` has the states at each
    /// depth, and `ends` is part of the last.
    fn path_to(&mut self, layers: &[Node], ends: Node) -> Result<Vec<usize>, Cut> {
        let (mut on_path, mut done) = (vec![ends], HashMap::default());
        for layer in layers.iter().rev().skip(1) {
            on_path.push(self.sources(0, [ANY_STEP, *layer, on_path[on_path.len() - 1]], &mut done)?);
        }
        let mut path = Vec::new();
        for allowed in on_path.into_iter().rev().skip(1) {
            self.extend(&mut path, |search, path| {
                let mut state = search.values.actors.parts_after(path);
                // The decision diagram omits violation bits that were set by steps that read a second actor. So look
                // the state up with each subset of its bits.
                let marks = state.violated;
                let subsets = std::iter::successors(Some(marks), |subset| Some(subset.checked_sub(1)? & marks));
                subsets.into_iter().any(|subset| {
                    state.violated = subset;
                    let tuple = search.values.encode(&state);
                    search.diagram.contains(allowed, &tuple)
                })
            });
        }
        Ok(path)
    }

    /// Appends the first action after which the path is `wanted`.
    fn extend(&mut self, path: &mut Vec<usize>, wanted: impl Fn(&mut Self, &[usize]) -> bool) {
        for action in 0..self.values.actors.after(path).0 {
            path.push(action);
            if wanted(self, path) {
                return;
            }
            path.pop();
        }
        panic!("the model has the step that the diagram has; check the protocol's `Reads` and `Hints`");
    }
}

/// A path starts with the index of the initial state.
fn indices(actions: Vec<usize>) -> Indices {
    Indices([0].into_iter().chain(actions).collect())
}
