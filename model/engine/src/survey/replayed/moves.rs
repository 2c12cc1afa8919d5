//! Actions as 16-bit numbers. An action's index would be as short, but listing a state's actions costs several steps.

use foldhash::HashMap;

use crate::protocol::Protocol;
use crate::survey::cached::Interner;
use crate::world::{Action, ActionOf, WorldState};

/// An action that names its message by its place in the network, so that few distinct ones exist.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum Move<T> {
    Drop(usize),
    Deliver(usize),
    Timeout(u8, T),
}

/// The moves of all threads.
pub(super) struct Moves<P: Protocol>(Interner<Move<P::Timer>>);

/// The numbers that one thread has looked up. They need no lock.
pub(super) type Numbers<P> = HashMap<Move<<P as Protocol>::Timer>, u32>;

impl<P: Protocol> Moves<P> {
    pub(super) fn new() -> Self {
        Self(Interner::default())
    }

    /// Returns `None` if the numbers have run out.
    pub(super) fn number(&self, state: &WorldState<P>, action: &ActionOf<P>, known: &mut Numbers<P>) -> Option<u16> {
        let place = |envelope| state.place_of(envelope).expect("the message is in flight");
        let step = match action {
            Action::Drop(envelope) => Move::Drop(place(envelope)),
            Action::Deliver(envelope) => Move::Deliver(place(envelope)),
            Action::Timeout(actor, timer) => Move::Timeout(*actor, *timer),
        };
        u16::try_from(*known.entry(step).or_insert_with(|| self.0.intern(step))).ok()
    }

    #[inline]
    pub(super) fn action(&self, state: &WorldState<P>, number: u16) -> ActionOf<P> {
        match *self.0.value(number.into()) {
            Move::Drop(place) => Action::Drop(state.network[place]),
            Move::Deliver(place) => Action::Deliver(state.network[place]),
            Move::Timeout(actor, timer) => Action::Timeout(actor, timer),
        }
    }
}
