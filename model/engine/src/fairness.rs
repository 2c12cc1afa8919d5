//! What a model declares so that `fair` can look for endless work.

use super::protocol::Protocol;
use super::world::WorldState;

/// Timers, each with the index of its actor.
pub type Timers<P> = Vec<(u8, <P as Protocol>::Timer)>;

/// A model's schedule and goals.
pub struct Fairness<P: Protocol> {
    /// Work counts as endless after this many rounds.
    pub rounds: usize,
    /// True for a timer that fires sooner or later if it stays enabled.
    pub is_routine: fn(P::Timer) -> bool,
    /// The timeouts that are due. The bounds limit them, but a real cluster does not.
    pub timeouts: fn(&P, &WorldState<P>) -> Timers<P>,
    /// False if another step could exceed a fixed size of the model. The run then decides nothing.
    pub has_room: fn(&P::Actors) -> bool,
    /// The first goal that the state does not meet.
    pub unmet: fn(&P, &P::Actors) -> Option<&'static str>,
}

/// Returns the first goal that is not met. A goal that others depend on must come before them.
#[must_use]
pub fn first_unmet(goals: &[(&'static str, bool)]) -> Option<&'static str> {
    goals.iter().find(|(_, is_met)| !is_met).map(|(goal, _)| *goal)
}
