//! What a protocol can declare to make the symbolic search faster.

use crate::engine::protocol::Protocol;

type Merge<S> = fn(&mut S, &S);

/// Optional declarations for the symbolic search. The defaults are always sound.
///
/// A wrong declaration can hide a violation. Test it with `StateSpace::audit` or the `audit` command.
#[non_exhaustive]
pub struct Hints<P: Protocol> {
    /// True if `Reads::network_view` of the union of two sets of messages depends only on its result for each set.
    pub network_views_combine: bool,
    /// True for a timer that rules out quiescence. While one is set, the properties must read only the actors' views and
    /// the messages, even if there is no view of the network.
    pub is_busy: fn(&P::Timer) -> bool,
    /// A number that an actor's steps tend to raise. It affects only the order of the search.
    pub progress: fn(&P::ActorState) -> u32,
    /// Adds the entries of the second state to the first, in their order and without duplicates. A protocol that
    /// [prunes](crate::engine::survey::Reads::PRUNES) needs it, and the other actors' timers may read only those entries.
    pub merge_entries: Option<Merge<P::ActorState>>,
    pub(crate) lean: Option<Lean<P>>,
}

/// A reduction that merges states which differ only in data that no later step reads.
pub(crate) struct Lean<P: Protocol> {
    /// Clears such data in the state of an actor, and in its copy of the last actor's entries.
    pub(crate) clear: fn(&P, u8, &mut P::ActorState, &mut P::ActorState),
    /// The ids of the properties that read the data, and so cannot be checked.
    pub(crate) unchecked: &'static [&'static str],
}

impl<P: Protocol> Default for Hints<P> {
    fn default() -> Self {
        Self { network_views_combine: false, is_busy: |_| false, progress: |_| 0, merge_entries: None, lean: None }
    }
}
