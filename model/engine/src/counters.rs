//! A protocol for the engine's unit tests: one actor raises three counters in any order.

use std::borrow::Cow;
use std::fmt;

use stateright::actor::{Actor, Id, Out};

use crate::protocol::{Claim, Protocol};
use crate::shortcuts::Shortcuts;
use crate::world::{ActionOf, WorldState};

/// The limit of each counter. The widest depth then has hundreds of states.
const MOST: u8 = 24;

#[derive(Clone, Debug)]
pub(crate) struct Counters;

impl Actor for Counters {
    type Msg = ();
    type Timer = usize;
    type State = [u8; 3];
    type Random = ();
    type Storage = ();

    fn on_start(&self, _: Id, _: &Option<()>, _: &mut Out<Self>) -> [u8; 3] {
        [0; 3]
    }

    fn on_timeout(&self, _: Id, counters: &mut Cow<'_, [u8; 3]>, index: &usize, _: &mut Out<Self>) {
        counters.to_mut()[*index] += 1;
    }
}

impl Protocol for Counters {
    type Msg = ();
    type Timer = usize;
    type ActorState = [u8; 3];
    type Actor = Self;
    type Actors = [u8; 3];

    const NAME: &'static str = "counters";

    fn actors(&self) -> &[Self] {
        std::slice::from_ref(self)
    }

    fn pack(&self, states: Vec<[u8; 3]>) -> [u8; 3] {
        states[0]
    }

    fn actor_state(&self, counters: &[u8; 3], _: u8) -> [u8; 3] {
        *counters
    }

    fn set_actor_state(&self, counters: &mut [u8; 3], _: u8, state: [u8; 3]) {
        *counters = state;
    }

    fn timers(&self, counters: &[u8; 3], _: u8, each: &mut dyn FnMut(usize)) {
        (0..3).filter(|index| counters[*index] < MOST).for_each(each);
    }

    fn properties(&self) -> &'static [Claim<Self>] {
        &[Claim {
            id: "avoids-a-state",
            statement: "the counters are never 7, 13 and 11",
            assumption: "",
            holds: |_, state| state.actors != [7, 13, 11],
            applies: |_, state| state.actors[0] == 7,
        }]
    }

    fn label_names(&self) -> &'static [&'static str] {
        &["first above 9", "second above 9", "third above 9"]
    }

    fn labels(&self, _: &WorldState<Self>, _: &ActionOf<Self>, after: &WorldState<Self>) -> Vec<u16> {
        (0..3).filter(|index| after.actors[usize::from(*index)] > 9).collect()
    }

    fn describe_state(state: &WorldState<Self>, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{:?}", state.actors)
    }

    fn shortcuts(&self) -> &impl Shortcuts<Self> {
        self
    }
}

impl Shortcuts<Self> for Counters {
    fn successors(&self, counters: &[u8; 3], next: &mut Vec<[u8; 3]>) -> bool {
        self.timers(counters, 0, &mut |index| {
            let mut raised = *counters;
            raised[index] += 1;
            next.push(raised);
        });
        true
    }
}
