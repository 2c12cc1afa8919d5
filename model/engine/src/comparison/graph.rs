//! The state graph of one side of a comparison. It has no generic types, so the comparison is compiled only once.

use std::ops::Range;

use super::Timing;
use crate::outcome::{Impact, Role};

/// What a comparison needs to know about an action.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Kind {
    pub(super) role: Role,
    /// If the role is [`Role::Event`], its index in [`Graph::events`].
    pub(super) event: u16,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Edge {
    pub(super) to: u32,
    pub(super) kind: Kind,
    /// Its index among all actions of the state, as a path has it.
    pub(super) action: u16,
    /// True if the step rejects a request of a client or an operator.
    pub(super) refuses: bool,
}

/// What is wrong in a state.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Facts {
    pub(super) outcome: Impact,
    /// The properties that the state violates, one bit each.
    pub(super) violated: u64,
    /// Those of them that are claimed there, because the state is within their conditions.
    pub(super) claimed: u64,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Node {
    pub(super) facts: Facts,
    /// Its part of [`Graph::edges`].
    pub(super) edges: Range<u32>,
    /// The services that due steps alone can still bring about.
    pub(super) prospects: u8,
    /// True if due steps leave the state only to return, as a follower's empty fetches do.
    pub(super) is_at_rest: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Event {
    /// Identifies the event in both graphs.
    pub(super) key: String,
    pub(super) text: String,
}

/// The states of a configuration within a [`Scope`](super::Scope). The first is the initial one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Graph {
    pub(super) nodes: Vec<Node>,
    pub(super) edges: Vec<Edge>,
    pub(super) events: Vec<Event>,
    /// The names of the bits of [`Facts::violated`].
    pub(super) properties: Vec<&'static str>,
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
