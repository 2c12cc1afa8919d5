//! Checks an actor's commands other than sending, so that none is ignored.
//!
//! The checker takes an actor's timers from [`Protocol::timers`]. A timer that the actor sets, but that this list lacks, would
//! never fire, and the verdict would be about another protocol. Such a step fails like an assertion of the model.

use stateright::actor::Command;

use crate::protocol::Protocol;
use crate::world::timers_of;

/// The last command of one handler for one timer.
pub(crate) struct TimerCommand<T> {
    timer: T,
    is_set: bool,
}

/// Adds a command of the actor `id` to `timers`, or panics if the checker has nothing like it.
#[cold]
pub(crate) fn note<P: Protocol>(
    protocol: &P,
    id: u8,
    command: &Command<P::Msg, P::Timer, (), ()>,
    timers: &mut Vec<TimerCommand<P::Timer>>,
) {
    let (Command::SetTimer(timer, _) | Command::CancelTimer(timer)) = *command else {
        panic!(
            "{} gives the command {command:?}, which the checker cannot follow; use a timer for each choice, and keep stored data in the state",
            protocol.actor_name(id)
        );
    };
    timers.retain(|earlier| earlier.timer != timer);
    timers.push(TimerCommand { timer, is_set: matches!(command, Command::SetTimer(..)) });
}

/// Panics unless the protocol lists each timer that the actor `id` has just set, and none that it has cancelled.
#[cold]
pub(crate) fn require_timers<P: Protocol>(protocol: &P, actors: &P::Actors, id: u8, timers: &[TimerCommand<P::Timer>]) {
    let listed = timers_of(protocol, actors, id);
    for TimerCommand { timer, is_set } in timers {
        if *is_set != listed.contains(timer) {
            let mismatch = if *is_set {
                "sets a timer that `Protocol::timers` does not list"
            } else {
                "cancels a timer that `Protocol::timers` still lists"
            };
            panic!("{} {mismatch}: {timer:?}", protocol.actor_name(id));
        }
    }
}
