//! `audit` and `may_forget` must notice a step that a model wrongly calls wasted.

use std::borrow::Cow;
use std::fmt;

use fencepost_engine::limits::{Limits, Silent};
use fencepost_engine::protocol::{Claim, Protocol};
use fencepost_engine::reads::{Before, Forgetting, Hints, Reads, Scope};
use fencepost_engine::state_space::StateSpace;
use fencepost_engine::survey::Request;
use fencepost_engine::world::{Action, ActionOf, Envelope, WorldState};
use serde::{Deserialize, Serialize};
use stateright::actor::{Actor, Id, Out};

/// The budget of each kind of step.
const MOST: u8 = 4;

/// One actor that works and lets time pass. Its declarations say that every tick is wasted.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Worker {
    /// That is true.
    IgnoresTime,
    /// Its handler breaks the work after the second tick.
    BreaksLate,
    /// It takes another branch after the second tick, which no property notices.
    BranchesLate,
    /// It has another step after the second tick.
    RestsLate,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
enum Timer {
    Tick,
    Work,
    Rest,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
struct State {
    ticks: u8,
    work: u8,
    is_broken: bool,
    has_rested: bool,
}

impl Actor for Worker {
    type Msg = ();
    type Timer = Timer;
    type State = State;
    type Random = ();
    type Storage = ();

    fn on_start(&self, _: Id, _: &Option<()>, _: &mut Out<Self>) -> State {
        State::default()
    }

    fn on_timeout(&self, _: Id, state: &mut Cow<'_, State>, timer: &Timer, _: &mut Out<Self>) {
        let state = state.to_mut();
        match timer {
            Timer::Tick => state.ticks += 1,
            Timer::Work => {
                state.work += 1;
                state.is_broken |= *self == Self::BreaksLate && state.ticks >= 2;
            }
            Timer::Rest => state.has_rested = true,
        }
    }
}

impl Protocol for Worker {
    type Msg = ();
    type Timer = Timer;
    type ActorState = State;
    type Actor = Self;
    type Actors = State;

    const NAME: &'static str = "worker";

    fn actors(&self) -> &[Self] {
        std::slice::from_ref(self)
    }

    fn pack(&self, states: Vec<State>) -> State {
        states[0]
    }

    fn actor_state(&self, state: &State, _: u8) -> State {
        *state
    }

    fn set_actor_state(&self, actors: &mut State, _: u8, state: State) {
        *actors = state;
    }

    fn timers(&self, state: &State, _: u8, each: &mut dyn FnMut(Timer)) {
        if state.ticks < MOST {
            each(Timer::Tick);
        }
        if state.work < MOST {
            each(Timer::Work);
        }
        if *self == Self::RestsLate && state.ticks >= 2 && !state.has_rested {
            each(Timer::Rest);
        }
    }

    fn properties(&self) -> &'static [Claim<Self>] {
        &[Claim {
            id: "stays-whole",
            statement: "the work never breaks",
            assumption: "",
            holds: |_, state| !state.actors.is_broken,
            applies: |_, state| state.actors.work > 0,
        }]
    }

    fn label_names(&self) -> &'static [&'static str] {
        &["late work"]
    }

    fn labels(&self, before: &WorldState<Self>, action: &ActionOf<Self>, _: &WorldState<Self>) -> Vec<u16> {
        let is_late_work = *action == Action::Timeout(0, Timer::Work) && before.actors.ticks >= 2;
        if *self == Self::BranchesLate && is_late_work { vec![0] } else { Vec::new() }
    }

    fn describe_state(state: &WorldState<Self>, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{:?}", state.actors)
    }
}

impl Reads for Worker {
    type View = ();

    fn timers_read(&self, _: u8) -> Option<u8> {
        None
    }

    fn step_reads(&self, _: &ActionOf<Self>) -> Scope {
        Scope::Own
    }

    fn actor_view(&self, _: &State) -> Option<()> {
        None
    }

    fn network_view(&self, _: &[Envelope<()>]) -> Option<()> {
        None
    }

    fn hints(&self) -> Hints<Self> {
        let is_tick =
            |_: &Self, _: Before<'_, Self>, action: &ActionOf<Self>| *action == Action::Timeout(0, Timer::Tick);
        Hints { forgetting: Forgetting { is_wasted: Some(is_tick), ..Forgetting::default() }, ..Hints::default() }
    }
}

#[test]
fn a_search_that_forgets_omits_a_wasted_step() {
    let space = || StateSpace::cached(&Worker::IgnoresTime);
    let limits = Limits::default();
    let states =
        |forgets| space().survey(&Request { forgets, ..Request::new(&limits, &Silent) }).counted().progress.unique;
    assert_eq!([states(false), states(true)], [25, 5]);
    assert!(space().may_forget(u64::MAX));
    assert_eq!(space().audit(usize::MAX, false), Ok(25));
}

#[test]
fn a_step_that_is_wrongly_called_wasted_fails_the_audit_and_is_not_omitted() {
    for (worker, expected) in [
        (Worker::BreaksLate, "the result of stays-whole depends on a step that the model calls wasted"),
        (Worker::BranchesLate, "the effect of"),
        (Worker::RestsLate, "the step `"),
    ] {
        assert!(!StateSpace::cached(&worker).may_forget(u64::MAX), "{worker:?}");
        let found = StateSpace::cached(&worker).audit(usize::MAX, false);
        assert!(found.as_ref().is_err_and(|difference| difference.contains(expected)), "{worker:?}: {found:?}");
    }
}
