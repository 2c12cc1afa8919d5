//! What the search needs from a representation of states.

use std::hash::Hash;

use foldhash::HashMap;

use super::tree::ones;
use crate::engine::condition::observation;
use crate::engine::protocol::Protocol;
use crate::engine::world::{World, WorldState};

/// Identifies a state: either exactly, or by a fingerprint in the lower half.
pub(super) type Key = u128;

pub(super) fn fingerprint(state: &impl Hash) -> Key {
    const HASHER: ahash::RandomState =
        ahash::RandomState::with_seeds(0x6665_6e63, 0x6570_6f73, 0x745f_6d6f, 0x6465_6c73);
    HASHER.hash_one(state).into()
}

/// A representation of one configuration's states, shared by all threads.
pub(super) trait Space: Sync {
    type Protocol: Protocol;
    /// A state as it waits in the queue.
    type Node: Clone + Send;

    /// True if the upper half of a key has budgets; see [`super::visited::with_budgets`].
    const HAS_BUDGETS: bool = false;

    fn world(&self) -> &World<Self::Protocol>;
    fn initial(&self) -> (Key, Self::Node);
    fn expander(&self) -> impl Expand<Self::Node>;
    /// The whole state that a node stands for.
    fn state(&self, node: &Self::Node) -> WorldState<Self::Protocol>;
}

/// One thread's access to a [`Space`].
pub(super) trait Expand<N>: Send {
    /// Appends the successors of `nodes` to `next`, in the order of their actions. It may omit successors that the
    /// search has already found, and property results that are not in `open` (those still wanted). Between calls,
    /// `open` never grows, and label collection never restarts once it has stopped.
    fn expand(&mut self, nodes: &[N], open: Facts, labels: &mut LabelSets, next: &mut Successors<N>);

    /// Learns which successors are new. This must happen before any of them is expanded.
    fn accept(&self, _next: &mut Successors<N>, _new: &[bool]) {}
}

/// A step whose successor was generated, and not skipped as a known duplicate.
pub(super) struct Taken {
    /// `parent` is the index of the step's source among the expanded states. `position` is the step's index among all
    /// their steps.
    pub(super) parent: u32,
    pub(super) position: u32,
    pub(super) event_bit: u32,
}

/// The result of expanding some states.
pub(super) struct Successors<N> {
    /// For each expanded state, `facts` has its property results and `counts` has its number of actions.
    pub(super) facts: Vec<Facts>,
    pub(super) counts: Vec<usize>,
    /// The step that leads to each successor. Empty if no step was skipped, because the indices then match.
    pub(super) steps: Vec<Taken>,
    pub(super) keys: Vec<Key>,
    pub(super) nodes: Vec<N>,
    /// The labels of each step, as numbered by [`LabelSets`], while labels are wanted.
    pub(super) labels: Vec<u32>,
}

impl<N> Default for Successors<N> {
    fn default() -> Self {
        Self {
            facts: Vec::new(),
            counts: Vec::new(),
            steps: Vec::new(),
            keys: Vec::new(),
            nodes: Vec::new(),
            labels: Vec::new(),
        }
    }
}

impl<N> Successors<N> {
    /// The position among all steps of the step that leads to a successor.
    #[inline]
    pub(super) fn step_of(&self, successor: usize) -> usize {
        self.steps.get(successor).map_or(successor, |step| step.position as usize)
    }

    #[inline]
    pub(super) fn push(&mut self, key: Key, node: N, labels: u32) {
        self.keys.push(key);
        self.nodes.push(node);
        self.labels.push(labels);
    }
}

/// A step, by the number of the state that it leaves and the index of its action.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct StepAt {
    pub(super) state: u32,
    pub(super) action: usize,
}

/// The properties that a state violates and the antecedents that it meets, one bit each.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[doc(hidden)]
#[expect(clippy::exhaustive_structs, reason = "hidden")]
pub struct Facts {
    pub failed: u64,
    pub applied: u64,
}

impl Facts {
    /// Evaluates in `state` the violations and preconditions whose bits are set in `self`, and returns those that are
    /// true.
    pub(crate) fn of<P: Protocol>(self, world: &World<P>, state: &WorldState<P>) -> Self {
        let mut facts = [Self::default()];
        self.add_to(world, std::slice::from_ref(state), &mut facts);
        facts[0]
    }

    /// Appends the result of [`Self::of`] for each state to `facts`.
    pub(super) fn of_each<P: Protocol>(self, world: &World<P>, states: &[WorldState<P>], facts: &mut Vec<Self>) {
        let start = facts.len();
        facts.resize(start + states.len(), Self::default());
        self.add_to(world, states, &mut facts[start..]);
    }

    /// Takes one property at a time, which is faster than one state at a time.
    #[inline]
    fn add_to<P: Protocol>(self, world: &World<P>, states: &[WorldState<P>], facts: &mut [Self]) {
        let claims = world.protocol.properties();
        for (index, claim) in ones(self.failed).map_while(|index| Some((index, claims.get(index)?))) {
            for (state, facts) in states.iter().zip(&mut *facts) {
                facts.failed |= u64::from(!(claim.holds)(world, state)) << index;
            }
        }
        for (index, test) in ones(self.applied).map_while(|index| Some((index, observation(&world.protocol, index)?))) {
            for (state, facts) in states.iter().zip(&mut *facts) {
                facts.applied |= u64::from(test(world, state)) << index;
            }
        }
    }
}

/// Numbers the sets of labels that one thread sees.
#[derive(Default)]
pub(super) struct LabelSets {
    pub(super) wanted: bool,
    pub(super) sets: Vec<Vec<u16>>,
    numbers: HashMap<Vec<u16>, u32>,
}

impl LabelSets {
    /// Returns the number of the set of coverage labels that `labels` computes. Once labels are no longer wanted,
    /// returns 0 without calling it.
    #[inline]
    pub(super) fn number(&mut self, labels: impl FnOnce() -> Vec<u16>) -> u32 {
        if self.wanted { self.insert(labels()) } else { 0 }
    }

    fn insert(&mut self, labels: Vec<u16>) -> u32 {
        *self.numbers.entry(labels).or_insert_with_key(|labels| {
            self.sets.push(labels.clone());
            narrow(self.sets.len() - 1)
        })
    }
}

#[inline]
pub(super) fn narrow(index: usize) -> u32 {
    u32::try_from(index).expect("the search stops before a table has 2^32 entries")
}
