//! A multi-valued decision diagram. A node is a set of tuples: a sorted list of values, each with the set of its suffixes.
//!
//! Equal nodes are stored once, so two sets are equal exactly if their numbers are.

use std::hash::BuildHasher;
use std::ops::Range;

use foldhash::HashMap;
use hashbrown::HashTable;

use super::narrow;

pub(super) type Node = u32;
pub(super) const EMPTY: Node = 0;
/// The set that contains only the empty tuple.
pub(super) const END: Node = 1;
/// Stands for a result that is not known yet.
pub(super) const UNKNOWN: u32 = u32::MAX;

/// A value and the set of its suffixes.
pub(super) type Edge = (u32, Node);

#[derive(Clone, Copy)]
pub(super) struct Entry {
    start: u32,
    end: u32,
    hash: u32,
    /// The node of all states reachable from this node's states by steps of the actors at its level and below.
    pub(super) saturated: Node,
    /// The number of a list: the messages in this node's states that are addressed to an actor at a higher level.
    pub(super) upward: u32,
    /// The cached number of tuples in the node, or 0 until it is computed.
    count: u64,
}

pub(super) struct Diagram {
    edges: Vec<Edge>,
    nodes: Vec<Entry>,
    unique: HashTable<Node>,
    /// The edges of the nodes that are being built, innermost last.
    pub(super) stack: Vec<Edge>,
    unions: Cache,
    differences: Cache,
    /// Caches the result of applying a step's changes to a node.
    pub(super) applied: Cache,
}

impl Diagram {
    pub(super) fn new() -> Self {
        let terminal = |node| Entry { start: 0, end: 0, hash: 0, saturated: node, upward: 0, count: node.into() };
        Self {
            edges: Vec::new(),
            nodes: vec![terminal(EMPTY), terminal(END)],
            unique: HashTable::new(),
            stack: Vec::new(),
            unions: Cache::new(),
            differences: Cache::new(),
            applied: Cache::new(),
        }
    }

    pub(super) fn size(&self) -> usize {
        self.edges.len()
    }

    pub(super) fn entry(&mut self, node: Node) -> &mut Entry {
        &mut self.nodes[node as usize]
    }

    /// The positions of a node's edges. They stay valid while nodes are added.
    pub(super) fn span(&self, node: Node) -> Range<usize> {
        let Entry { start, end, .. } = self.nodes[node as usize];
        start as usize..end as usize
    }

    pub(super) fn edge(&self, position: usize) -> Edge {
        self.edges[position]
    }

    pub(super) fn child(&self, node: Node, value: u32) -> Node {
        let edges = &self.edges[self.span(node)];
        edges.binary_search_by_key(&value, |edge| edge.0).map_or(EMPTY, |at| edges[at].1)
    }

    pub(super) fn contains(&self, node: Node, tuple: &[u32]) -> bool {
        tuple.iter().fold(node, |node, value| self.child(node, *value)) == END
    }

    pub(super) fn single(&mut self, tuple: &[u32]) -> Node {
        tuple.iter().rev().fold(END, |suffix, value| {
            self.stack.push((*value, suffix));
            self.finish(self.stack.len() - 1)
        })
    }

    pub(super) fn push(&mut self, value: u32, child: Node) {
        if child != EMPTY {
            self.stack.push((value, child));
        }
    }

    /// Makes a node of the edges above `base` on the stack, which must be in ascending order of their values.
    pub(super) fn finish(&mut self, base: usize) -> Node {
        let Self { edges, nodes, unique, stack, .. } = self;
        let new = &stack[base..];
        if new.is_empty() {
            return EMPTY;
        }
        let hash = u32::try_from(foldhash::fast::FixedState::default().hash_one(new) >> 32).expect("it has 32 bits");
        let same = |node: &Node| {
            let entry = &nodes[*node as usize];
            entry.hash == hash && edges[entry.start as usize..entry.end as usize] == *new
        };
        let known = unique.find(spread(hash), same).copied();
        let node = known.unwrap_or_else(|| {
            let (node, start) = (narrow(nodes.len()), narrow(edges.len()));
            edges.extend_from_slice(new);
            nodes.push(Entry { start, end: narrow(edges.len()), hash, saturated: UNKNOWN, upward: UNKNOWN, count: 0 });
            unique.insert_unique(spread(hash), node, |node| spread(nodes[*node as usize].hash));
            node
        });
        stack.truncate(base);
        node
    }

    /// Like [`Self::finish`], for edges in any order and with repeated values.
    pub(super) fn finish_unsorted(&mut self, base: usize) -> Node {
        self.stack[base..].sort_unstable();
        let mut end = base;
        for position in base..self.stack.len() {
            let (value, child) = self.stack[position];
            if end > base && self.stack[end - 1].0 == value {
                self.stack[end - 1].1 = self.union(self.stack[end - 1].1, child);
            } else {
                self.stack[end] = (value, child);
                end += 1;
            }
        }
        self.stack.truncate(end);
        self.finish(base)
    }

    pub(super) fn union(&mut self, one: Node, other: Node) -> Node {
        let (one, other) = (one.min(other), one.max(other));
        if one == EMPTY || one == other {
            return other;
        }
        if let Some(known) = self.unions.get(one, other) {
            return known;
        }
        let (base, mut rest) = (self.stack.len(), self.span(other));
        for position in self.span(one) {
            let (value, mut child) = self.edges[position];
            while !rest.is_empty() && self.edges[rest.start].0 <= value {
                let edge = self.edges[rest.start];
                rest.start += 1;
                if edge.0 == value {
                    child = self.union(child, edge.1);
                } else {
                    self.stack.push(edge);
                }
            }
            self.stack.push((value, child));
        }
        self.stack.extend_from_slice(&self.edges[rest]);
        let result = self.finish(base);
        // If both sets are saturated (closed under steps), their union is too.
        if self.entry(one).saturated == one && self.entry(other).saturated == other {
            self.entry(result).saturated = result;
        }
        self.unions.put(one, other, result)
    }

    pub(super) fn minus(&mut self, node: Node, removed: Node) -> Node {
        if node == removed || node == EMPTY {
            return EMPTY;
        }
        if removed == EMPTY {
            return node;
        }
        if let Some(known) = self.differences.get(node, removed) {
            return known;
        }
        let base = self.stack.len();
        for position in self.span(node) {
            let (value, child) = self.edges[position];
            let child = self.minus(child, self.child(removed, value));
            self.push(value, child);
        }
        let result = self.finish(base);
        self.differences.put(node, removed, result)
    }

    /// The number of tuples.
    pub(super) fn count(&mut self, node: Node) -> u64 {
        if node != EMPTY && self.entry(node).count == 0 {
            let counts = self.span(node).map(|position| self.count(self.edges[position].1));
            self.entry(node).count = counts.fold(0, u64::saturating_add);
        }
        self.entry(node).count
    }

    /// Replaces each value by its image, and drops the tuples in which one has none.
    pub(super) fn project(&mut self, node: Node, image: &mut dyn FnMut(u32) -> Option<u32>) -> Node {
        self.project_with(node, image, &mut HashMap::default())
    }

    fn project_with(
        &mut self,
        node: Node,
        image: &mut dyn FnMut(u32) -> Option<u32>,
        done: &mut HashMap<Node, Node>,
    ) -> Node {
        if let Some(known) = done.get(&node).copied().or((node <= END).then_some(node)) {
            return known;
        }
        let base = self.stack.len();
        for position in self.span(node) {
            let (value, child) = self.edges[position];
            if let Some(value) = image(value) {
                let child = self.project_with(child, image, done);
                self.push(value, child);
            }
        }
        let result = self.finish_unsorted(base);
        done.insert(node, result);
        result
    }

    /// The tuples of `node` whose projection is in `images`.
    pub(super) fn restrict(&mut self, node: Node, images: Node, image: &mut dyn FnMut(u32) -> Option<u32>) -> Node {
        self.restrict_with((node, images), image, &mut HashMap::default())
    }

    fn restrict_with(
        &mut self,
        (node, images): (Node, Node),
        image: &mut dyn FnMut(u32) -> Option<u32>,
        done: &mut HashMap<(Node, Node), Node>,
    ) -> Node {
        if node <= END || images == EMPTY {
            return node.min(images);
        }
        if let Some(known) = done.get(&(node, images)) {
            return *known;
        }
        let base = self.stack.len();
        for position in self.span(node) {
            let (value, child) = self.edges[position];
            let allowed = image(value).map_or(EMPTY, |value| self.child(images, value));
            let child = self.restrict_with((child, allowed), image, done);
            self.push(value, child);
        }
        let result = self.finish(base);
        done.insert((node, images), result);
        result
    }

    /// Visits every tuple, and returns those for which `keep` is true. `prefix` is empty in the outermost call.
    pub(super) fn select<E>(
        &mut self,
        node: Node,
        prefix: &mut Vec<u32>,
        keep: &mut dyn FnMut(&[u32]) -> Result<bool, E>,
    ) -> Result<Node, E> {
        if node == END {
            return Ok(if keep(prefix)? { END } else { EMPTY });
        }
        let base = self.stack.len();
        for position in self.span(node) {
            let (value, child) = self.edges[position];
            prefix.push(value);
            let child = self.select(child, prefix, keep)?;
            prefix.pop();
            self.push(value, child);
        }
        Ok(self.finish(base))
    }

    /// Frees every node that `roots` do not need, and renumbers the roots.
    pub(super) fn collect<'a>(&mut self, roots: impl Iterator<Item = &'a mut Node>) {
        assert!(self.stack.is_empty(), "no node is being built");
        let Self { edges, nodes, .. } = std::mem::replace(self, Self::new());
        let mut moved = vec![UNKNOWN; nodes.len()];
        moved[..2].copy_from_slice(&[EMPTY, END]);
        roots.for_each(|root| *root = self.copy(*root, (&edges, &nodes), &mut moved));
    }

    fn copy(&mut self, node: Node, old: (&[Edge], &[Entry]), moved: &mut [Node]) -> Node {
        if moved[node as usize] == UNKNOWN {
            let (entry, base) = (old.1[node as usize], self.stack.len());
            for (value, child) in &old.0[entry.start as usize..entry.end as usize] {
                let child = self.copy(*child, old, moved);
                self.push(*value, child);
            }
            let new = self.finish(base);
            let Entry { start, end, hash, .. } = *self.entry(new);
            let saturated = if entry.saturated == node { new } else { UNKNOWN };
            *self.entry(new) = Entry { start, end, hash, saturated, ..entry };
            moved[node as usize] = new;
        }
        moved[node as usize]
    }
}

/// Widens a 32-bit hash to 64 bits, because the hash table takes its tags from the top bits and its positions from the
/// bottom ones.
fn spread(hash: u32) -> u64 {
    u64::from(hash).wrapping_mul(0x9e37_79b9_7f4a_7c15) ^ u64::from(hash)
}

/// A cache whose key is a pair of numbers. A new entry replaces the one in its slot, which bounds the memory.
pub(super) struct Cache {
    slots: Vec<[u32; 3]>,
    /// Entries stored since the cache last grew.
    stored: usize,
}

impl Cache {
    const MOST_SLOTS: usize = 1 << 24;

    pub(super) fn new() -> Self {
        Self { slots: vec![[UNKNOWN; 3]; 1 << 10], stored: 0 }
    }

    #[inline]
    fn slot(&self, one: u32, other: u32) -> usize {
        let mixed = (u64::from(one) << 32 | u64::from(other)).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        let mixed = (mixed ^ mixed >> 32).wrapping_mul(0xd6e8_feb8_6659_fd93);
        (mixed >> 40) as usize & (self.slots.len() - 1)
    }

    #[inline]
    pub(super) fn get(&self, one: u32, other: u32) -> Option<u32> {
        let [first, second, result] = self.slots[self.slot(one, other)];
        (first == one && second == other).then_some(result)
    }

    /// Stores `result` in the cache, and returns it.
    #[inline]
    pub(super) fn put(&mut self, one: u32, other: u32, result: u32) -> u32 {
        self.stored += 1;
        if self.stored > 2 * self.slots.len() && self.slots.len() < Self::MOST_SLOTS {
            self.grow();
        }
        let slot = self.slot(one, other);
        self.slots[slot] = [one, other, result];
        result
    }

    #[cold]
    fn grow(&mut self) {
        let larger = vec![[UNKNOWN; 3]; 2 * self.slots.len()];
        for entry in std::mem::replace(&mut self.slots, larger).into_iter().filter(|entry| entry[0] != UNKNOWN) {
            let slot = self.slot(entry[0], entry[1]);
            self.slots[slot] = entry;
        }
        self.stored = 0;
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use proptest::prelude::*;

    use super::*;

    fn build(diagram: &mut Diagram, tuples: impl IntoIterator<Item = [u32; 3]>) -> Node {
        tuples.into_iter().fold(EMPTY, |set, tuple| {
            let single = diagram.single(&tuple);
            diagram.union(set, single)
        })
    }

    fn sets() -> impl Strategy<Value = BTreeSet<[u32; 3]>> {
        prop::collection::btree_set(prop::array::uniform3(0..4_u32), 0..30)
    }

    proptest! {
        #[test]
        fn operations_agree_with_those_on_plain_sets(one in sets(), other in sets()) {
            let mut diagram = Diagram::new();
            let mut roots = [&one, &other].map(|set| build(&mut diagram, set.iter().copied()));
            diagram.collect(roots.iter_mut());
            let [left, right] = roots;
            prop_assert_eq!(diagram.count(left), one.len() as u64);
            prop_assert_eq!(diagram.union(left, right), build(&mut diagram, &one | &other));
            prop_assert_eq!(diagram.minus(left, right), build(&mut diagram, &one - &other));
            let halved = |tuple: &[u32; 3]| tuple.map(|value| value / 2);
            let half = &mut |value| Some(value / 2);
            prop_assert_eq!(diagram.project(left, half), build(&mut diagram, one.iter().map(halved)));
            let kept = one.iter().copied().filter(|tuple| other.contains(&halved(tuple)));
            prop_assert_eq!(diagram.restrict(left, right, half), build(&mut diagram, kept));
        }
    }
}
