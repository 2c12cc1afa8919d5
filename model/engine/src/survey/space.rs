//! What the search needs from a representation of states.

use std::hash::Hash;

use foldhash::HashMap;

use super::pass;
use super::visited::home;
use crate::comparison::{Graph, Scope, graph_of};
use crate::flags::PropertyFlags;
use crate::hasher::by_field;
use crate::limits::StopReason;
use crate::protocol::Protocol;
use crate::world::{World, WorldState};

/// Identifies a state: either exactly, or by a fingerprint in the lower half.
pub(super) type Key = u128;

#[inline]
pub(super) fn fingerprint(state: &impl Hash) -> Key {
    by_field(state).into()
}

/// A representation of one configuration's states, shared by all threads.
pub(super) trait Space: Sync {
    type Protocol: Protocol;
    /// A state as it waits in the queue.
    type Node: Clone + Send;

    /// True if the upper half of a key has budgets; see [`super::visited::with_budgets`].
    fn has_budgets(&self) -> bool {
        false
    }

    fn world(&self) -> &World<Self::Protocol>;
    fn initial(&self) -> (Key, Self::Node);
    fn expander(&self) -> impl Expand<Self::Node>;
    /// The whole state that a node stands for.
    fn state(&self, node: &Self::Node) -> WorldState<Self::Protocol>;

    /// The breadth-first search. A space whose nodes are not generic overrides this with a function that is not generic
    /// either, so that the search is compiled once for all models.
    const SEARCH: pass::Run<Self::Node> = pass::run;

    /// The graph of the configuration, for a comparison with other rules.
    fn graph(&self, scope: &Scope<'_>) -> Result<Graph, StopReason> {
        graph_of(&self.world().protocol, scope)
    }
}

/// One thread's access to a [`Space`].
pub(super) trait Expand<N>: Send {
    /// Appends the successors of `nodes` to `next`, in the order of their actions. It may omit successors that the
    /// search has already found, and property results that are not in `open` (those still wanted). Between calls,
    /// `open` never grows, and label collection never restarts once it has stopped.
    fn expand(&mut self, nodes: &[N], open: PropertyFlags, labels: &mut LabelSets, next: &mut Successors<N>);

    /// Learns which successors are new. This must happen before any of them is expanded.
    fn accept(&self, _next: &mut Successors<N>, _new: &[bool]) {}

    /// True if the expander itself omits most duplicates that are close to each other.
    fn omits_duplicates(&self) -> bool {
        false
    }

    /// Learns how many states wait in the queue.
    fn note_queue(&mut self, _states: usize) {}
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
    /// For each expanded state, `flags` has its property results and `counts` has its number of actions.
    pub(super) flags: Vec<PropertyFlags>,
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
            flags: Vec::new(),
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

    /// Notes the step from the last expanded state to the next successor. `position` is as in [`Taken`].
    #[inline]
    pub(super) fn note_step(&mut self, position: usize, labels: u32) {
        self.steps.push(Taken { parent: narrow(self.counts.len() - 1), position: narrow(position), event_bit: 0 });
        self.labels.push(labels);
    }
}

/// Some of the latest fingerprints of one thread. Most duplicates are close to each other in the search's order, and
/// those that are found here need neither a place among the successors nor a lookup in the visited set.
pub(super) struct Recent(Vec<u64>);

impl Recent {
    const PLACES: usize = 1 << 13;

    pub(super) fn new() -> Self {
        Self(vec![0; Self::PLACES])
    }

    /// Notes a fingerprint. Returns true only if it was noted before.
    #[inline]
    pub(super) fn repeats(&mut self, hash: u64) -> bool {
        std::mem::replace(&mut self.0[home(hash, Self::PLACES)], hash) == hash && hash != 0
    }
}

/// A step, by the number of the state that it leaves and the index of its action.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct StepAt {
    pub(super) state: u32,
    pub(super) action: usize,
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
