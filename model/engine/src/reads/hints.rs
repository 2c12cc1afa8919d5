//! What a protocol can declare to make the symbolic search faster.

use super::Forgetting;
use crate::protocol::Protocol;

type Merge<S> = fn(&mut S, &S);

/// Optional declarations for the symbolic search. The defaults are always sound.
///
/// A wrong declaration can hide a violation. Test it with the `audit` command.
pub struct Hints<P: Protocol> {
    /// True if `Reads::network_view` of the union of two sets of messages depends only on its result for each set.
    pub network_views_combine: bool,
    /// True for a timer that rules out quiescence. While one is set, the properties must read only the actors' views and
    /// the messages, even if there is no view of the network.
    pub is_busy: fn(&P::Timer) -> bool,
    /// A number that an actor's steps tend to raise. It affects only the order of the search.
    pub progress: fn(&P::ActorState) -> u32,
    /// Adds the entries of the second state to the first, in their order and without duplicates. A protocol that
    /// [prunes](super::Reads::PRUNES) needs it, and the other actors' timers may read only those entries.
    pub merge_entries: Option<Merge<P::ActorState>>,
    /// The number of first actors between which many different sets of messages can be in flight. Saturation gives each
    /// pair of them a level.
    pub peers: u8,
    /// Those of the peers that can open another connection, one bit each. Saturation is fastest with them below the others.
    pub reconnecting: u8,
    /// The properties that [`Protocol::step_violations`] can return, one bit each.
    pub step_properties: u32,
    /// The ids of the properties that hold or fail by the actors' views alone, separated by spaces. If there is one, the
    /// same must be true of every condition. An antecedent may read more.
    pub by_actors: &'static str,
    /// The ids of the properties that read only the first actor and one message at a time, separated by spaces. If there is
    /// one, a condition may be left only in a state without a message and without a busy timer.
    pub one_by_one: &'static str,
    pub forgetting: Forgetting<P>,
}

impl<P: Protocol> Default for Hints<P> {
    fn default() -> Self {
        Self {
            network_views_combine: false,
            is_busy: |_| false,
            progress: |_| 0,
            merge_entries: None,
            peers: 0,
            reconnecting: 0,
            step_properties: u32::MAX,
            by_actors: "",
            one_by_one: "",
            forgetting: Forgetting::default(),
        }
    }
}
