//! Large states, which wait in the queue as an ancestor and the steps from it.
//!
//! One level of a search can hold half of its states. Neighbours in a level share nearly their whole paths, so a thread
//! that keeps the states of the last path needs about two steps to reach the next state. That is faster than decoding it.
//!
//! ```text
//! root --a--> . --b--> . --c--> first        queued as (root, a b c)
//!             |        +---d--> second                 (root, a b d)   one step
//!             +---e--> . --c--> third                  (root, a e c)   two steps
//! ```

mod moves;
mod path;

use std::sync::Arc;

use stateright::Model;

use super::reduced::Reduction;
use super::space::{Expand, Key, LabelSets, Recent, Space, Successors};
use crate::flags::PropertyFlags;
use crate::hasher::Collector;
use crate::protocol::Protocol;
use crate::reads::Piece;
use crate::shortcuts::Shortcuts;
use crate::world::{ActionOf, World, WorldState};
use moves::{Moves, Numbers};
use path::{Cursor, Path};

/// If a block's paths share so little that a state takes more steps than this, its successors are queued whole.
const MOST_STEPS_PER_STATE: usize = 5;

pub(super) struct Replayed<P: Protocol> {
    world: World<P>,
    moves: Moves<P>,
    reduction: Option<Reduction<P>>,
    /// A queue of up to this many states holds them whole, which is faster.
    whole_states: usize,
}

impl<P: Protocol> Replayed<P> {
    pub(super) fn new(protocol: &P, reduction: Option<Reduction<P>>, whole_bytes: usize) -> Self {
        let whole_states = whole_bytes / size_of::<WorldState<P>>();
        Self { world: World::new(protocol.clone()), moves: Moves::new(), reduction, whole_states }
    }

    fn reduce(&self, state: &mut WorldState<P>) {
        if let Some(reduction) = &self.reduction {
            reduction.forgetter.forget(&self.world.protocol, Piece::Whole(state));
        }
    }

    fn key(&self, state: &WorldState<P>, hasher: &mut Collector) -> Key {
        match &self.reduction {
            Some(reduction) => (reduction.key)(&self.world.protocol, state, hasher),
            None => hasher.hash_of(state).into(),
        }
    }

    fn repeat(&self, before: &WorldState<P>, number: u16, after: &mut WorldState<P>) {
        self.world.step_into(before, &self.moves.action(before, number), after);
        self.reduce(after);
    }
}

impl<P: Protocol> Space for Replayed<P> {
    type Protocol = P;
    type Node = Path<WorldState<P>>;

    fn has_budgets(&self) -> bool {
        self.reduction.is_some()
    }

    fn world(&self) -> &World<P> {
        &self.world
    }

    fn initial(&self) -> (Key, Self::Node) {
        let mut state = self.world.initial();
        self.reduce(&mut state);
        (self.key(&state, &mut Collector::new()), Path::at(Arc::new(state)))
    }

    fn expander(&self) -> impl Expand<Self::Node> {
        Expander {
            space: self,
            is_queue_short: false,
            cursor: Cursor::new(),
            numbers: Numbers::<P>::default(),
            hasher: Collector::new(),
            recent: Recent::new(),
            states: Vec::new(),
            actions: Vec::new(),
            after: self.world.initial(),
        }
    }

    fn state(&self, node: &Self::Node) -> WorldState<P> {
        let mut state = node.root().clone();
        Cursor::new().follow(node, &mut state, &mut |before, number, after| self.repeat(before, number, after));
        state
    }
}

struct Expander<'a, P: Protocol> {
    space: &'a Replayed<P>,
    is_queue_short: bool,
    cursor: Cursor<WorldState<P>>,
    numbers: Numbers<P>,
    hasher: Collector,
    recent: Recent,
    /// The states of the current block. The next block overwrites them, and so reuses their memory.
    states: Vec<WorldState<P>>,
    actions: Vec<ActionOf<P>>,
    after: WorldState<P>,
}

impl<P: Protocol> Expand<Path<WorldState<P>>> for Expander<'_, P> {
    fn expand(
        &mut self,
        nodes: &[Path<WorldState<P>>],
        open: PropertyFlags,
        labels: &mut LabelSets,
        next: &mut Successors<Path<WorldState<P>>>,
    ) {
        let Self { space, cursor, states, actions, after, .. } = self;
        let (world, mut steps) = (&space.world, 0);
        states.resize_with(states.len().max(nodes.len()), || after.clone());
        let mut repeat = |before: &_, number, after: &mut _| {
            steps += 1;
            space.repeat(before, number, after);
        };
        let paths: Vec<_> =
            nodes.iter().zip(&mut *states).map(|(node, state)| cursor.follow(node, state, &mut repeat)).collect();
        let stays_whole = self.is_queue_short || steps > MOST_STEPS_PER_STATE * nodes.len() + path::LONGEST;

        open.of_each(world, &states[..nodes.len()], &mut next.flags);
        let mut position: usize = next.counts.iter().sum();
        for (state, path) in states.iter().zip(&paths) {
            actions.clear();
            let shortcuts = world.protocol.shortcuts();
            let first = position;
            next.counts.push(0);
            if !shortcuts.candidates(&state.actors, actions) {
                world.actions(state, actions);
            }
            for action in &*actions {
                world.step_into(state, action, after);
                if shortcuts.may_change_nothing(action) && after.actors == state.actors {
                    continue;
                }
                let set = labels.number(|| world.protocol.labels(state, action, after));
                space.reduce(after);
                let key = space.key(after, &mut self.hasher);
                if labels.wanted || !u64::try_from(key).is_ok_and(|hash| self.recent.repeats(hash)) {
                    let number = if stays_whole { None } else { space.moves.number(state, action, &mut self.numbers) };
                    let node = number.map_or_else(|| Path::at(Arc::new(after.clone())), |number| path.then(number));
                    next.note_step(position, set);
                    next.keys.push(key);
                    next.nodes.push(node);
                }
                position += 1;
            }
            *next.counts.last_mut().expect("this state has a count") = position - first;
        }
    }

    fn omits_duplicates(&self) -> bool {
        true
    }

    fn note_queue(&mut self, states: usize) {
        self.is_queue_short = states <= self.space.whole_states;
    }
}
