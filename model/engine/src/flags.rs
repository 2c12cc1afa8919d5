//! Evaluates properties and conditions, with one bit for each.

use super::condition::observation;
use super::protocol::Protocol;
use super::world::{World, WorldState};

/// The properties that a state violates and the antecedents that it meets, one bit each.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct PropertyFlags {
    pub failed: u64,
    pub applied: u64,
}

impl PropertyFlags {
    pub(crate) fn add(&mut self, other: Self) {
        self.failed |= other.failed;
        self.applied |= other.applied;
    }

    pub(crate) fn without(self, other: Self) -> Self {
        Self { failed: self.failed & !other.failed, applied: self.applied & !other.applied }
    }

    /// Evaluates in `state` the violations and preconditions whose bits are set in `self`, and returns those that are
    /// true.
    #[must_use]
    pub fn of<P: Protocol>(self, world: &World<P>, state: &WorldState<P>) -> Self {
        let mut flags = [Self::default()];
        self.add_to(world, std::slice::from_ref(state), &mut flags);
        flags[0]
    }

    /// Appends the result of [`Self::of`] for each state to `flags`.
    pub(super) fn of_each<P: Protocol>(self, world: &World<P>, states: &[WorldState<P>], flags: &mut Vec<Self>) {
        let start = flags.len();
        flags.resize(start + states.len(), Self::default());
        self.add_to(world, states, &mut flags[start..]);
    }

    /// Takes one property at a time, which is faster than one state at a time.
    #[inline]
    fn add_to<P: Protocol>(self, world: &World<P>, states: &[WorldState<P>], flags: &mut [Self]) {
        let claims = world.protocol.properties();
        for (index, claim) in ones(self.failed).map_while(|index| Some((index, claims.get(index)?))) {
            for (state, flags) in states.iter().zip(&mut *flags) {
                flags.failed |= u64::from(!(claim.holds)(world, state)) << index;
            }
        }
        for (index, test) in ones(self.applied).map_while(|index| Some((index, observation(&world.protocol, index)?))) {
            for (state, flags) in states.iter().zip(&mut *flags) {
                flags.applied |= u64::from(test(world, state)) << index;
            }
        }
    }
}

/// The positions of the bits that are set.
pub fn ones(mut bits: u64) -> impl Iterator<Item = usize> {
    std::iter::from_fn(move || {
        let position = bits.trailing_zeros() as usize;
        bits &= bits.checked_sub(1)?;
        Some(position)
    })
}
