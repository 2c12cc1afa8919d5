//! An explicit search that keeps one state for all those with the same future: the lean search of a [`Reducible`] model.
//!
//! It also skips a state if an earlier one differed only in having at least as much of every budget. That state can take
//! the same steps, no later. So the search finds the same violations as the full one, by the same paths.

use super::space::Key;
use super::visited::with_budgets;
use crate::hasher::Collector;
use crate::protocol::Protocol;
use crate::reads::Forgetter;
use crate::world::WorldState;

/// A model that forgets data in whole states ([`Piece::Whole`](crate::reads::Piece::Whole)), and whose budgets can be compared.
pub trait Reducible: Protocol {
    /// A hash of everything but the budgets, and those at four bits each. `None` if no budget can run out. More budget
    /// must only add actions, and change no result of a property, an antecedent or a condition.
    fn identify(&self, reduced: &WorldState<Self>, hasher: &mut Collector) -> (u64, Option<u64>);
    /// True if a budget never runs out, so that only this search can end.
    fn is_unlimited(&self) -> bool;
}

/// What makes a search lean.
pub(super) struct Reduction<P: Protocol> {
    pub(super) forgetter: Forgetter<P>,
    pub(super) key: fn(&P, &WorldState<P>, &mut Collector) -> Key,
}

impl<P: Reducible> Reduction<P> {
    pub(super) fn new(forgetter: Forgetter<P>) -> Self {
        let key = |protocol: &P, reduced: &WorldState<P>, hasher: &mut Collector| {
            let (hash, budgets) = protocol.identify(reduced, hasher);
            budgets.map_or(hash.into(), |budgets| with_budgets(hash, budgets))
        };
        Self { forgetter, key }
    }
}
