//! A multi-valued decision diagram. A node is a set of tuples: a sorted list of values, each with the set of its suffixes.
//!
//! Equal nodes are stored once, so two sets are equal exactly if their numbers are.

use std::ops::Range;

use foldhash::HashMap;
use hashbrown::HashTable;

use super::memory::{list_growth, table_growth};
use super::narrow;

pub(super) type Node = u32;
pub(super) const EMPTY: Node = 0;
/// The set that contains only the empty tuple.
pub(super) const END: Node = 1;
/// Stands for a result that is not known yet.
pub(super) const UNKNOWN: u32 = u32::MAX;

/// A union inserts the edges of one node into the other if that has this many times as many.
const FEW_EDGES: usize = 8;

/// A value and the set of its suffixes.
pub(super) type Edge = (u32, Node);

#[derive(Clone, Copy)]
pub(super) struct Entry {
    /// The block of `Edges` that has the node's edges, and their range in it.
    block: u32,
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

/// The edges of all nodes. They are most of a diagram, so they are in blocks that never move: one array would need twice
/// its size whenever it grows.
#[derive(Default)]
struct Edges {
    blocks: Vec<Vec<Edge>>,
    len: usize,
}

impl Edges {
    const BLOCK_SIZES: [usize; 2] = [1 << 12, 1 << 19];

    #[inline]
    fn of(&self, entry: &Entry) -> &[Edge] {
        &self.blocks[entry.block as usize][entry.start as usize..entry.end as usize]
    }

    /// Stores the edges of a new node, and returns its entry.
    fn add(&mut self, new: &[Edge], hash: u32) -> Entry {
        if self.blocks.last().is_none_or(|block| block.capacity() - block.len() < new.len()) {
            let [least, most] = Self::BLOCK_SIZES;
            self.blocks.push(Vec::with_capacity(self.len.clamp(least, most).max(new.len())));
        }
        let block = self.blocks.len() - 1;
        let start = self.blocks[block].len();
        self.blocks[block].extend_from_slice(new);
        self.len += new.len();
        let [block, start, end] = [block, start, start + new.len()].map(narrow);
        Entry { block, start, end, hash, saturated: UNKNOWN, upward: UNKNOWN, count: 0 }
    }
}

pub(super) struct Diagram {
    edges: Edges,
    nodes: Vec<Entry>,
    unique: HashTable<Node>,
    /// The edges of the nodes that are being built, innermost last.
    pub(super) stack: Vec<Edge>,
    /// The values that both operands of a union have: each one's position in `stack`, and its other set of suffixes.
    overlaps: Vec<(usize, Node)>,
    unions: Cache,
    differences: Cache,
    /// Caches the result of applying a step's changes to a node.
    pub(super) applied: Cache,
    /// The edges handled so far. It stands for the time spent, but is the same in every run.
    pub(super) work: u64,
}

impl Diagram {
    pub(super) fn new() -> Self {
        let mut edges = Edges::default();
        let leaf = edges.add(&[], 0);
        let terminal = |node| Entry { saturated: node, upward: 0, count: node.into(), ..leaf };
        Self {
            edges,
            nodes: vec![terminal(EMPTY), terminal(END)],
            unique: HashTable::new(),
            stack: Vec::new(),
            overlaps: Vec::new(),
            unions: Cache::new(),
            differences: Cache::new(),
            applied: Cache::new(),
            work: 0,
        }
    }

    pub(super) fn size(&self) -> usize {
        self.edges.len
    }

    /// The bytes that the tables will soon allocate at once.
    pub(super) fn growth(&self) -> usize {
        list_growth(&self.nodes) + table_growth::<Node>(self.unique.len(), self.unique.capacity())
    }

    pub(super) fn caches(&mut self) -> [&mut Cache; 3] {
        [&mut self.unions, &mut self.differences, &mut self.applied]
    }

    pub(super) fn entry(&mut self, node: Node) -> &mut Entry {
        &mut self.nodes[node as usize]
    }

    /// The positions of a node's edges. They stay valid while nodes are added.
    #[inline]
    pub(super) fn span(&self, node: Node) -> Range<u64> {
        let Entry { block, start, end, .. } = self.nodes[node as usize];
        let base = u64::from(block) << 32;
        base + u64::from(start)..base + u64::from(end)
    }

    #[inline]
    #[expect(clippy::cast_possible_truncation, reason = "the cast selects bits")]
    pub(super) fn edge(&self, position: u64) -> Edge {
        self.edges.blocks[(position >> 32) as usize][position as u32 as usize]
    }

    pub(super) fn child(&self, node: Node, value: u32) -> Node {
        let edges = self.edges.of(&self.nodes[node as usize]);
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

    /// Pushes the edges of `node` whose values pass `keep`. The CPU cannot predict that, so it has no branch.
    #[inline]
    pub(super) fn push_edges(&mut self, node: Node, keep: impl Fn(u32) -> bool) {
        let (edges, base) = (self.edges.of(&self.nodes[node as usize]), self.stack.len());
        self.stack.extend_from_slice(edges);
        let (kept, mut count) = (&mut self.stack[base..], 0);
        for edge in edges {
            kept[count] = *edge;
            count += usize::from(keep(edge.0));
        }
        self.stack.truncate(base + count);
    }

    /// Makes a node of the edges above `base` on the stack, which must be in ascending order of their values.
    pub(super) fn finish(&mut self, base: usize) -> Node {
        let Self { edges, nodes, unique, stack, work, .. } = self;
        let new = &stack[base..];
        *work += new.len() as u64 + 1;
        if new.is_empty() {
            return EMPTY;
        }
        let hash = hash_of(new);
        let same = |node: &Node| {
            let entry = &nodes[*node as usize];
            entry.hash == hash && edges.of(entry) == new
        };
        let known = unique.find(spread(hash), same).copied();
        let node = known.unwrap_or_else(|| {
            let node = narrow(nodes.len());
            nodes.push(edges.add(new, hash));
            unique.insert_unique(spread(hash), node, |node| spread(nodes[*node as usize].hash));
            node
        });
        stack.truncate(base);
        node
    }

    /// Like [`Self::finish`], for edges in any order and with repeated values.
    pub(super) fn finish_unsorted(&mut self, base: usize) -> Node {
        self.stack[base..].sort_unstable_by_key(|edge| packed(*edge));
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

    #[inline]
    pub(super) fn union(&mut self, one: Node, other: Node) -> Node {
        let (one, other) = (one.min(other), one.max(other));
        if one == EMPTY || one == other {
            return other;
        }
        self.unions.get(one, other).unwrap_or_else(|| self.compute_union(one, other))
    }

    #[inline(never)]
    fn compute_union(&mut self, one: Node, other: Node) -> Node {
        let (base, first_overlap) = (self.stack.len(), self.overlaps.len());
        let [mut is_one, mut is_other] = self.merge(one, other);
        for overlap in first_overlap..self.overlaps.len() {
            let (position, theirs) = self.overlaps[overlap];
            let ours = self.stack[position].1;
            let both = self.union(ours, theirs);
            self.stack[position].1 = both;
            (is_one, is_other) = (is_one && both == ours, is_other && both == theirs);
        }
        self.overlaps.truncate(first_overlap);
        // One set often contains the other. The result then needs no lookup, but counts as the same work.
        let result = if is_one || is_other {
            self.work += (self.stack.len() - base) as u64 + 1;
            self.stack.truncate(base);
            if is_one { one } else { other }
        } else {
            self.finish(base)
        };
        // If both sets are saturated (closed under steps), their union is too.
        if self.entry(one).saturated == one && self.entry(other).saturated == other {
            self.entry(result).saturated = result;
        }
        self.unions.put(one, other, result)
    }

    /// Pushes an edge for each value of either node, and notes the values for which they have different suffixes. Returns
    /// true for each node that has all the values.
    #[expect(clippy::needless_bitwise_bool, reason = "`&&` would add a branch that the CPU cannot predict")]
    fn merge(&mut self, one: Node, other: Node) -> [bool; 2] {
        let Self { edges, nodes, stack, overlaps, .. } = self;
        let [left, right] = [one, other].map(|node| edges.of(&nodes[node as usize]));
        let (base, mut at_left, mut at_right) = (stack.len(), 0, 0);
        if left.len().min(right.len()) * FEW_EDGES < left.len().max(right.len()) {
            insert_few(left, right, stack, overlaps);
            return [left, right].map(|own| own.len() == stack.len() - base);
        }
        stack.resize(base + left.len() + right.len(), (0, EMPTY));
        let mut end = base;
        // The CPU cannot predict which value is lower, so that choice has no branch.
        while let (Some(&ours), Some(&theirs)) = (left.get(at_left), right.get(at_right)) {
            if (ours.0 == theirs.0) & (ours.1 != theirs.1) {
                overlaps.push((end, theirs.1));
            }
            stack[end] = std::hint::select_unpredictable(ours.0 <= theirs.0, ours, theirs);
            end += 1;
            at_left += usize::from(ours.0 <= theirs.0);
            at_right += usize::from(theirs.0 <= ours.0);
        }
        stack.truncate(end);
        stack.extend_from_slice(&left[at_left..]);
        stack.extend_from_slice(&right[at_right..]);
        [left, right].map(|own| own.len() == stack.len() - base)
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
            let (value, child) = self.edge(position);
            let child = self.minus(child, self.child(removed, value));
            self.push(value, child);
        }
        let result = self.finish(base);
        self.differences.put(node, removed, result)
    }

    /// The number of tuples.
    pub(super) fn count(&mut self, node: Node) -> u64 {
        if node != EMPTY && self.entry(node).count == 0 {
            let counts = self.span(node).map(|position| self.count(self.edge(position).1));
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
        if node <= END {
            return node;
        }
        if let Some(known) = done.get(&node) {
            return *known;
        }
        // Neighbouring values often have the same suffixes.
        let (base, mut last) = (self.stack.len(), (END, END));
        for position in self.span(node) {
            let (value, child) = self.edge(position);
            if let Some(value) = image(value) {
                if child != last.0 {
                    last = (child, self.project_with(child, image, done));
                }
                self.push(value, last.1);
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
            let (value, child) = self.edge(position);
            let allowed = image(value).map_or(EMPTY, |value| self.child(images, value));
            let child = self.restrict_with((child, allowed), image, done);
            self.push(value, child);
        }
        let result = self.finish(base);
        done.insert((node, images), result);
        result
    }

    /// Frees every node that `roots` do not need, and renumbers the roots. Each old block of edges is freed as soon as its
    /// nodes have moved, so this needs almost no further memory.
    pub(super) fn collect(&mut self, roots: &mut [&mut Node]) {
        assert!(self.stack.is_empty(), "no node is being built");
        let Self { mut edges, nodes, .. } = std::mem::replace(self, Self { work: self.work, ..Self::new() });
        // A node is numbered after its children.
        let mut needed = vec![false; nodes.len()];
        for root in &*roots {
            needed[**root as usize] = true;
        }
        for (node, entry) in nodes.iter().enumerate().rev() {
            if needed[node] {
                edges.of(entry).iter().for_each(|(_, child)| needed[*child as usize] = true);
            }
        }
        let mut moved = vec![EMPTY, END];
        for (node, entry) in nodes.iter().enumerate().skip(moved.len()) {
            if entry.block != nodes[node - 1].block {
                edges.blocks[entry.block as usize - 1] = Vec::new();
            }
            let mut new = UNKNOWN;
            if needed[node] {
                self.stack.extend(edges.of(entry).iter().map(|(value, child)| (*value, moved[*child as usize])));
                new = self.finish(0);
                let saturated = if entry.saturated as usize == node { new } else { UNKNOWN };
                let copy = self.entry(new);
                (copy.saturated, copy.upward, copy.count) = (saturated, entry.upward, entry.count);
            }
            moved.push(new);
        }
        for root in roots {
            **root = moved[**root as usize];
        }
    }
}

/// Does what [`Diagram::merge`] does, by copying the longer list in pieces.
fn insert_few(left: &[Edge], right: &[Edge], stack: &mut Vec<Edge>, overlaps: &mut Vec<(usize, Node)>) {
    let is_left_longer = left.len() > right.len();
    let (mut many, few) = if is_left_longer { (left, right) } else { (right, left) };
    for &edge in few {
        let (lower, rest) = many.split_at(many.partition_point(|other| other.0 < edge.0));
        stack.extend_from_slice(lower);
        let same = rest.first().copied().filter(|other| other.0 == edge.0);
        many = &rest[usize::from(same.is_some())..];
        let other = same.unwrap_or(edge);
        let (ours, theirs) = if is_left_longer { (other, edge) } else { (edge, other) };
        if ours != theirs {
            overlaps.push((stack.len(), theirs.1));
        }
        stack.push(ours);
    }
    stack.extend_from_slice(many);
}

/// One number with the same order as the edge.
#[inline]
fn packed((value, child): Edge) -> u64 {
    u64::from(value) << 32 | u64::from(child)
}

/// A node's edges have only one order, so their hashes can be added. Unlike in a general hasher, none waits for another.
#[inline]
#[expect(clippy::cast_possible_truncation, reason = "the casts select bits")]
fn hash_of(edges: &[Edge]) -> u32 {
    let mixed = |edge: &Edge| {
        let number = packed(*edge);
        let product = u128::from(number ^ 0x9e37_79b9_7f4a_7c15) * u128::from(number ^ 0xd6e8_feb8_6659_fd93);
        (product >> 64) as u64 ^ product as u64
    };
    let sum = edges.iter().map(mixed).fold(0, u64::wrapping_add);
    (sum >> 32) as u32 ^ sum as u32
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
        Self { slots: vec![[UNKNOWN; 3]; 1 << 12], stored: 0 }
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
        let slot = self.slot(one, other);
        self.slots[slot] = [one, other, result];
        result
    }

    /// Doubles the cache if it is busy, and if that takes at most `room` bytes. Returns the bytes that it took.
    pub(super) fn grow(&mut self, room: usize) -> usize {
        let bytes = 2 * size_of_val(self.slots.as_slice());
        if self.stored <= 2 * self.slots.len() || self.slots.len() >= Self::MOST_SLOTS || bytes > room {
            return 0;
        }
        let larger = vec![[UNKNOWN; 3]; 2 * self.slots.len()];
        for entry in std::mem::replace(&mut self.slots, larger).into_iter().filter(|entry| entry[0] != UNKNOWN) {
            let slot = self.slot(entry[0], entry[1]);
            self.slots[slot] = entry;
        }
        self.stored = 0;
        bytes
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

    #[test]
    fn a_collection_keeps_a_set_that_spans_several_blocks() {
        let tuples = || (0..1000).map(|value| [value, value % 7, value % 11]);
        let mut diagram = Diagram::new();
        let mut root = build(&mut diagram, tuples());
        let before = diagram.size();
        assert!(diagram.edges.blocks.len() > 2);
        diagram.collect(&mut [&mut root]);
        assert!(diagram.size() < before / 10);
        assert_eq!(diagram.count(root), 1000);
        assert!(tuples().all(|tuple| diagram.contains(root, &tuple)));
    }

    #[test]
    fn a_union_inserts_a_few_values_among_many() {
        let many = || (1..40).map(|value| [2 * value, 0, 0]);
        let few = [[0, 0, 0], [2, 0, 0], [7, 1, 0], [78, 1, 1]];
        for is_long_one_older in [true, false] {
            let mut diagram = Diagram::new();
            let older = is_long_one_older.then(|| build(&mut diagram, many()));
            let short = build(&mut diagram, few);
            let long = older.unwrap_or_else(|| build(&mut diagram, many()));
            let both = diagram.union(long, short);
            assert_eq!(diagram.count(both), 39 + 3);
            assert!(many().chain(few).all(|tuple| diagram.contains(both, &tuple)));
        }
    }

    proptest! {
        #[test]
        fn operations_agree_with_those_on_plain_sets(one in sets(), other in sets()) {
            let mut diagram = Diagram::new();
            let mut roots = [&one, &other].map(|set| build(&mut diagram, set.iter().copied()));
            diagram.collect(&mut roots.each_mut());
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
