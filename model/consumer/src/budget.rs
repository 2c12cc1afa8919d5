//! Counts the events that the bounds limit.

use super::actors::ActorState;
use super::bounds::Bounds;
use super::client::Client;
use super::message::Timer;

/// The bounded events, in the order of [`Client::spent`].
#[derive(Clone, Copy)]
pub(crate) enum Budget {
    Metadata,
    Stale,
    Elapses,
    Fails,
    Seeks,
    Commits,
    Restarts,
}

/// The names of the bits of [`Bounds::uncounted`].
pub(crate) const ROUTINE_BUDGETS: &[&str] = &["follows", "metadata", "elapses"];

impl Client {
    pub(super) fn spend(&mut self, budget: Budget) {
        // The counter can pass its limit, because a seek to the result of `findOffsets` is always allowed.
        self.spent[budget as usize] = self.spent[budget as usize].saturating_add(1);
    }
}

/// Gives back what `timer` has just spent of an uncounted budget.
pub(super) fn refund(bounds: &Bounds, state: &mut ActorState, timer: Timer) {
    let [follows, metadata, elapses] = [0, 1, 2].map(|bit| bounds.uncounted >> bit & 1 == 1);
    match (state, timer) {
        (ActorState::Cluster(cluster), Timer::Follow(id)) if follows => cluster.followed[usize::from(id)] -= 1,
        (ActorState::Client(client), Timer::Metadata(_)) if metadata => client.spent[Budget::Metadata as usize] -= 1,
        (ActorState::Client(client), Timer::Elapse) if elapses => client.spent[Budget::Elapses as usize] -= 1,
        _ => {}
    }
}
