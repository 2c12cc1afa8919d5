//! The cached steps for the graph of a comparison, which keeps every edge.

use std::collections::VecDeque;

use super::expander::Expander;
use super::memo::Memo;
use super::sleep::Awake;
use super::{Node, Parts, Tables};
use crate::comparison::{Builder, Graph, Kind, Reader, Scope, VIOLATIONS, Walker};
use crate::limits::StopReason;
use crate::reads::Reads;
use crate::survey::space::{Expand, LabelSets, Space, Successors};
use crate::world::{STATE_HASHER, WorldState};

pub(super) fn graph_of<P: Reads>(protocol: &P, scope: &Scope<'_>) -> Result<Graph, StopReason> {
    let mut reader = Reader::new(protocol);
    let tables = Tables::new(reader.world.clone(), None);
    let (key, initial) = tables.initial();
    let mut builder = reader.builder(STATE_HASHER.hash_one(key), scope);
    let mut walker = Cached {
        reader,
        tables: &tables,
        expander: Expander::new(&tables),
        states: VecDeque::from([initial.parts]),
        released: 0,
        before: Loaded::new(&tables),
        after: Loaded::new(&tables),
        kinds: Vec::new(),
        outputs: Memo::default(),
    };
    builder.run(&mut walker, scope)?;
    Ok(walker.reader.finish(builder, scope))
}

/// One state in both forms. Neighbours in the search share most parts, so loading the next one is cheap.
struct Loaded<P: Reads> {
    parts: Parts,
    state: WorldState<P>,
}

impl<P: Reads> Loaded<P> {
    fn new(tables: &Tables<P>) -> Self {
        Self { parts: Parts::default(), state: tables.first_state() }
    }

    fn load(&mut self, tables: &Tables<P>, parts: &Parts) -> &WorldState<P> {
        tables.rebuild(&mut self.state, &self.parts, parts);
        self.parts = *parts;
        &self.state
    }
}

struct Cached<'a, P: Reads> {
    reader: Reader<P>,
    tables: &'a Tables<P>,
    expander: Expander<'a>,
    /// The states from the number `released` on.
    states: VecDeque<Parts>,
    released: u32,
    before: Loaded<P>,
    after: Loaded<P>,
    /// The kind of each action, by its number in the tables.
    kinds: Vec<Option<Kind>>,
    /// It has the keys of the cached handlers.
    outputs: Memo<3, u16>,
}

impl<P: Reads> Walker for Cached<'_, P> {
    fn expand(&mut self, block: &[u32], builder: &mut Builder) {
        let Self { reader, tables, expander, states, released, before, after, kinds, outputs } = self;
        // No step sleeps, so each state has one successor per action.
        let node = |number: &u32| Node { parts: states[(number - *released) as usize], awake: Awake::ALL };
        let nodes: Vec<_> = block.iter().map(node).collect();
        let mut next = Successors::default();
        expander.expand(&nodes, VIOLATIONS, &mut LabelSets::default(), &mut next);
        let mut steps = expander.events().zip(next.nodes.iter().zip(&next.keys));
        for (place, node) in nodes.iter().enumerate() {
            let state = before.load(tables, &node.parts);
            builder.enter(block[place], reader.facts(state, next.flags[place].failed));
            for (index, (event, (successor, key))) in steps.by_ref().take(next.counts[place]).enumerate() {
                let number = event.number() as usize;
                if kinds.len() <= number {
                    kinds.resize(number + 1, None);
                }
                let kind = *kinds[number].get_or_insert_with(|| reader.kind(tables.action(event)));
                if !builder.takes(kind) {
                    continue;
                }
                let output = outputs.get(event.key(&node.parts), || {
                    reader.output(state, tables.action(event), after.load(tables, &successor.parts))
                });
                if builder.add(kind, index, output, STATE_HASHER.hash_one(key)) {
                    states.push_back(successor.parts);
                }
            }
        }
    }

    fn release_before(&mut self, state: u32) {
        self.states.drain(..(state - self.released) as usize);
        self.released = state;
    }
}
