//! The state graph of one side of a comparison. It has no generic types, so the comparison is compiled only once.

use std::ops::Range;

use serde::{Deserialize, Serialize};

use super::Timing;
use crate::flags::ones;
use crate::outcome::{Impact, Output, Role};

/// The output of a step that has none.
pub(super) const SILENT: u16 = u16::MAX;

/// What a comparison needs to know about an action.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Kind {
    pub(super) role: Role,
    /// If the role is [`Role::Event`], its index in [`Graph::events`].
    pub(super) event: u16,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Edge {
    pub(super) to: u32,
    pub(super) kind: Kind,
    /// Its index among all actions of the state, as a path has it.
    pub(super) action: u16,
    /// The index in [`Graph::outputs`] of what a client sees in the step, or [`SILENT`].
    pub(super) output: u16,
}

/// What is wrong in a state.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Facts {
    pub(super) outcome: Impact,
    /// The properties that the state violates, one bit each.
    pub(super) violated: u64,
    /// Those of them that are claimed there, because the state is within their conditions.
    pub(super) claimed: u64,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Node {
    pub(super) facts: Facts,
    /// Its part of [`Graph::edges`].
    pub(super) edges: Range<u32>,
    /// The services that due steps alone can still bring about.
    pub(super) prospects: u8,
    /// True if due steps leave the state only to return, as a follower's empty fetches do.
    pub(super) is_at_rest: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Event {
    /// The model's words for it. They identify the event in both graphs, even if another program has built one of them.
    pub text: String,
    /// Equal for the events that differ only in their actor and their arguments. It means nothing to another program.
    pub kind: u64,
}

/// The states of a configuration within a [`Scope`](super::Scope). The first is the initial one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Graph {
    pub(super) nodes: Vec<Node>,
    pub(super) edges: Vec<Edge>,
    pub(super) events: Vec<Event>,
    pub(super) outputs: Vec<Output>,
    /// The properties that its program has, one bit each.
    pub(super) judged: u64,
    pub(super) timing: Timing,
    /// True if it has every state of the configuration.
    pub(super) is_whole: bool,
}

impl Graph {
    /// The number of states.
    #[must_use]
    pub fn states(&self) -> usize {
        self.nodes.len()
    }

    /// The events of its steps.
    #[must_use]
    pub fn events(&self) -> Vec<Event> {
        let mut occurs = vec![false; self.events.len()];
        for edge in self.edges.iter().filter(|edge| edge.kind.role == Role::Event) {
            occurs[usize::from(edge.kind.event)] = true;
        }
        self.events.iter().zip(occurs).filter(|(_, occurs)| *occurs).map(|(event, _)| event.clone()).collect()
    }

    /// Gives the property with the index `i` the index `places[i]`, or drops it.
    pub fn renumber_properties(&mut self, places: &[Option<usize>]) {
        let renumbered = |bits: u64| ones(bits).filter_map(|index| *places.get(index)?).map(|place| 1 << place).sum();
        self.judged = renumbered(self.judged);
        for Facts { violated, claimed, .. } in self.nodes.iter_mut().map(|node| &mut node.facts) {
            *violated = renumbered(*violated);
            *claimed = renumbered(*claimed);
        }
    }

    /// Drops the properties that the program of `other` lacks.
    pub fn keep_properties_of(&mut self, other: &Self) {
        if self.judged != other.judged {
            let places: Vec<_> =
                (0..u64::BITS as usize).map(|index| (other.judged >> index & 1 == 1).then_some(index)).collect();
            self.renumber_properties(&places);
        }
    }

    #[must_use]
    pub fn to_bytes(&self) -> Vec<u8> {
        postcard::to_vec(self).expect("a graph is plain data")
    }

    #[must_use]
    pub fn from_bytes(bytes: &[u8]) -> Option<Self> {
        postcard::from_bytes(bytes).ok()
    }

    #[inline]
    pub(super) fn node(&self, state: u32) -> &Node {
        &self.nodes[state as usize]
    }

    #[inline]
    pub(super) fn edges_of(&self, state: u32) -> &[Edge] {
        let Range { start, end } = self.node(state).edges;
        &self.edges[start as usize..end as usize]
    }

    /// True if an event or an optional step can occur in the state.
    #[inline]
    pub(super) fn is_ready(&self, state: u32, timing: Timing) -> bool {
        timing == Timing::Any || self.node(state).is_at_rest
    }

    /// The properties that some state violates within their conditions.
    pub(super) fn claimed_anywhere(&self) -> u64 {
        self.nodes.iter().fold(0, |bits, node| bits | node.facts.claimed)
    }
}

#[inline]
pub(super) fn narrow(index: usize) -> u32 {
    u32::try_from(index).expect("a graph has fewer than 2^32 states and edges")
}
