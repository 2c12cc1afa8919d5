//! An explicit search that keeps one state for all those with the same future: the lean search of a [`Reducible`] model.
//!
//! It also skips a state if an earlier one differed only in having at least as much of every budget. That state can take
//! the same steps, no later. So the search finds the same violations as the full one, by the same paths.

use std::hash::{Hash, Hasher};

use stateright::Model;

use super::space::{Expand, Facts, Key, LabelSets, Space, Successors};
use super::visited::with_budgets;
use crate::engine::protocol::Protocol;
use crate::engine::world::{ActionOf, World, WorldState};

/// A model whose states have data that no later step needs.
pub(crate) trait Reducible: Protocol {
    /// A state without that data.
    type Reduced: Copy + Send;

    /// The result must have the same actions as `state`, in the same order, and the same results of every property,
    /// antecedent and condition. The same must be true of their successors.
    fn reduce(&self, state: &WorldState<Self>) -> Self::Reduced;
    /// One of the states that `reduced` stands for.
    fn restore(&self, reduced: &Self::Reduced) -> WorldState<Self>;
    /// A hash of everything but the budgets, and those at four bits each. `None` if no budget can run out. More budget
    /// must only add actions, and change no result of a property, an antecedent or a condition.
    fn identify(&self, reduced: &Self::Reduced) -> (u64, Option<u64>);
    /// True if a budget never runs out, so that only this search can end.
    fn is_unlimited(&self) -> bool;
}

pub(super) struct Lean<P: Protocol>(pub(super) World<P>);

fn key<P: Reducible>(protocol: &P, reduced: &P::Reduced) -> Key {
    let (hash, budgets) = protocol.identify(reduced);
    budgets.map_or(hash.into(), |budgets| with_budgets(hash, budgets))
}

impl<P: Reducible> Space for Lean<P> {
    type Protocol = P;
    type Node = P::Reduced;

    const HAS_BUDGETS: bool = true;

    fn world(&self) -> &World<P> {
        &self.0
    }

    fn initial(&self) -> (Key, P::Reduced) {
        let reduced = self.0.protocol.reduce(&self.0.initial());
        (key(&self.0.protocol, &reduced), reduced)
    }

    fn expander(&self) -> impl Expand<P::Reduced> {
        Expander { world: &self.0, states: Vec::new(), actions: Vec::new() }
    }

    fn state(&self, node: &P::Reduced) -> WorldState<P> {
        self.0.protocol.restore(node)
    }
}

struct Expander<'a, P: Protocol> {
    world: &'a World<P>,
    states: Vec<WorldState<P>>,
    actions: Vec<ActionOf<P>>,
}

impl<P: Reducible> Expand<P::Reduced> for Expander<'_, P> {
    fn expand(&mut self, nodes: &[P::Reduced], open: Facts, labels: &mut LabelSets, next: &mut Successors<P::Reduced>) {
        let Self { world, states, actions } = self;
        let protocol = &world.protocol;
        states.clear();
        states.extend(nodes.iter().map(|node| protocol.restore(node)));
        open.of_each(world, states, &mut next.facts);
        for state in &*states {
            world.actions(state, actions);
            next.counts.push(actions.len());
            for action in actions.drain(..) {
                let after = world.next_state(state, action).expect("a listed action can be taken");
                let (labels, reduced) =
                    (labels.number(|| protocol.labels(state, &action, &after)), protocol.reduce(&after));
                next.push(key(protocol, &reduced), reduced, labels);
            }
        }
    }
}

/// Hashes a value whose numbers all fit a byte. Collecting the bytes first is several times faster than mixing each.
#[inline]
pub(crate) fn hash_of_bytes(value: &impl Hash) -> u64 {
    let mut bytes = Bytes { bytes: [0; Bytes::MOST], length: 0 };
    value.hash(&mut bytes);
    bytes.finish()
}

struct Bytes {
    bytes: [u8; Self::MOST],
    length: usize,
}

impl Bytes {
    const MOST: usize = 512;
}

#[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "lengths and discriminants are small")]
#[expect(clippy::inline_always, reason = "each is called for every field of every state")]
impl Hasher for Bytes {
    fn write(&mut self, bytes: &[u8]) {
        for byte in bytes {
            self.write_u8(*byte);
        }
    }

    #[inline(always)]
    fn write_u8(&mut self, byte: u8) {
        // `finish` checks the length once.
        self.bytes[self.length % Self::MOST] = byte;
        self.length += 1;
    }

    #[inline(always)]
    fn write_usize(&mut self, length: usize) {
        self.write_u8(length as u8);
    }

    #[inline(always)]
    fn write_isize(&mut self, discriminant: isize) {
        self.write_u8(discriminant as u8);
    }

    fn finish(&self) -> u64 {
        twox_hash::XxHash3_64::oneshot(&self.bytes[..self.length])
    }
}
