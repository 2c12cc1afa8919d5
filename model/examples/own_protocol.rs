//! A protocol of your own under fencepost's checker. `docs/guide/own-protocol.md` explains this file.
//!
//! Writers take turns holding a lease. The lease service gives each new holder a higher epoch, and may do so at any time,
//! because the previous lease can expire. The holder then writes to a store. An `unfenced` store accepts every write, so
//! a delayed write can overwrite a newer one. A `fenced` store rejects epochs below the highest that it has accepted.
//!
//! ```text
//! cargo run -p fencepost-model --example own_protocol -- show lease/unfenced/two-writers --violates no-stale-write
//! ```

use std::borrow::Cow;
use std::fmt;
use std::process::ExitCode;

use fencepost_model::cli;
use fencepost_model::engine::keys::Key;
use fencepost_model::engine::protocol::{Catalogue, Claim, Configuration, Exported, Protocol, Tier, Walk};
use fencepost_model::engine::scene::{Harm, Scene};
use fencepost_model::engine::world::{Action, ActionOf, WorldState};
use fencepost_model::registry::Registry;
use serde::{Deserialize, Serialize};
use stateright::actor::{Actor, Id, Out, model_timeout};

/// Indices into `Lease::nodes`. The writers follow these two.
const SERVICE: usize = 0;
const STORE: usize = 1;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
enum Message {
    Acquire,
    Grant { epoch: u8 },
    Write { epoch: u8 },
    WriteResult { accepted: bool },
}

/// The only timer: an idle writer decides to request the lease.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
struct Start;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
enum State {
    Service { epoch: u8 },
    Store { value_epoch: u8, highest_epoch: u8 },
    Idle,
    Busy,
    Done,
}

#[derive(Clone, Debug)]
enum Node {
    Service,
    Store { fenced: bool },
    Writer,
}

impl Actor for Node {
    type Msg = Message;
    type Timer = Start;
    type State = State;
    type Random = ();
    type Storage = ();

    fn on_start(&self, _: Id, _: &Option<()>, out: &mut Out<Self>) -> State {
        match self {
            Self::Service => State::Service { epoch: 0 },
            Self::Store { .. } => State::Store { value_epoch: 0, highest_epoch: 0 },
            Self::Writer => {
                out.set_timer(Start, model_timeout());
                State::Idle
            }
        }
    }

    fn on_timeout(&self, _: Id, state: &mut Cow<'_, State>, _: &Start, out: &mut Out<Self>) {
        *state.to_mut() = State::Busy;
        out.send(Id::from(SERVICE), Message::Acquire);
    }

    fn on_msg(&self, _: Id, state: &mut Cow<'_, State>, sender: Id, message: Message, out: &mut Out<Self>) {
        match (self, **state, message) {
            (Self::Service, State::Service { epoch }, Message::Acquire) => {
                *state.to_mut() = State::Service { epoch: epoch + 1 };
                out.send(sender, Message::Grant { epoch: epoch + 1 });
            }
            (Self::Store { fenced }, State::Store { highest_epoch, .. }, Message::Write { epoch }) => {
                let accepted = !fenced || epoch >= highest_epoch;
                if accepted {
                    *state.to_mut() = State::Store { value_epoch: epoch, highest_epoch: highest_epoch.max(epoch) };
                }
                out.send(sender, Message::WriteResult { accepted });
            }
            (Self::Writer, _, Message::Grant { epoch }) => out.send(Id::from(STORE), Message::Write { epoch }),
            (Self::Writer, _, Message::WriteResult { .. }) => *state.to_mut() = State::Done,
            _ => unreachable!("{message:?} is never sent to {self:?}"),
        }
    }
}

#[derive(Clone, Debug)]
struct Lease {
    fenced: bool,
    writers: u8,
    nodes: Vec<Node>,
}

impl Lease {
    fn new(fenced: bool, writers: u8) -> Self {
        let nodes = [Node::Service, Node::Store { fenced }].into_iter().chain((0..writers).map(|_| Node::Writer));
        Self { fenced, writers, nodes: nodes.collect() }
    }
}

const PROPERTIES: &[Claim<Lease>] = &[Claim {
    id: "no-stale-write",
    statement: "a write never replaces a value from a higher epoch",
    assumption: "",
    holds: |_, state| matches!(state.actors[STORE], State::Store { value_epoch, highest_epoch } if value_epoch == highest_epoch),
    // The property is trivially true until a second lease holder has written.
    applies: |_, state| matches!(state.actors[STORE], State::Store { highest_epoch: 2.., .. }),
}];

impl Protocol for Lease {
    type Msg = Message;
    type Timer = Start;
    type ActorState = State;
    type Actor = Node;
    type Actors = Vec<State>;
    const NAME: &'static str = "lease";

    fn actors(&self) -> &[Node] {
        &self.nodes
    }

    fn pack(&self, states: Vec<State>) -> Vec<State> {
        states
    }

    fn actor_state(&self, actors: &Vec<State>, id: u8) -> State {
        actors[usize::from(id)]
    }

    fn set_actor_state(&self, actors: &mut Vec<State>, id: u8, state: State) {
        actors[usize::from(id)] = state;
    }

    fn timers(&self, actors: &Vec<State>, id: u8, each: &mut dyn FnMut(Start)) {
        if actors[usize::from(id)] == State::Idle {
            each(Start);
        }
    }

    fn properties(&self) -> &'static [Claim<Self>] {
        PROPERTIES
    }

    fn describe_state(state: &WorldState<Self>, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(formatter, "{:?}", state.actors)
    }

    fn describe_action(&self, action: &ActionOf<Self>) -> String {
        match action {
            Action::Timeout(id, Start) => format!("{} requests the lease", self.actor_name(*id)),
            Action::Deliver(sent) => {
                format!("{} receives {:?} from {}", self.actor_name(sent.dst), sent.msg, self.actor_name(sent.src))
            }
            Action::Drop(sent) => format!("{:?} from {} is lost", sent.msg, self.actor_name(sent.src)),
        }
    }

    fn scene(&self, walk: &Walk<Self>) -> Scene {
        let mut scene = Scene::new(["value"]);
        for (id, state) in (0..).zip(&walk[walk.len() - 1].0.actors) {
            let row = scene.add_row(self.actor_name(id));
            match *state {
                State::Service { epoch } => row.fact("epoch", epoch),
                State::Store { value_epoch, highest_epoch } => {
                    row.add_cell(0, value_epoch, format!("from epoch {value_epoch}"), Vec::new());
                    row.fact("highest epoch", highest_epoch)
                }
                writer => row.fact("state", format!("{writer:?}")),
            };
        }
        scene
    }

    fn harm(&self, walk: &Walk<Self>, _: &str) -> Option<Harm> {
        let State::Store { value_epoch, highest_epoch } = walk.last()?.0.actors[STORE] else { return None };
        let text = format!("A write from epoch {value_epoch} replaced the value from epoch {highest_epoch}.");
        Some(Harm::new(text).mark("store", 0, "stale"))
    }

    fn actor_name(&self, id: u8) -> String {
        match usize::from(id) {
            SERVICE => "service".to_owned(),
            STORE => "store".to_owned(),
            writer => format!("writer {}", writer - STORE),
        }
    }
}

impl Catalogue for Lease {
    fn configurations() -> Vec<Configuration<Self>> {
        let configuration = |variant: &str, fenced: bool| Configuration {
            name: format!("lease/{variant}/two-writers"),
            tier: Tier::Smoke,
            reason: "two writers are enough for one write to overtake another",
            walks: None,
            protocol: Self::new(fenced, 2),
        };
        vec![configuration("unfenced", false), configuration("fenced", true)]
    }

    fn adjustable(&mut self) -> Vec<Key<'_>> {
        vec![Key::number("writers", &mut self.writers, 1..=4, "Writers that request the lease")]
    }

    fn adjusted(self) -> Result<Self, String> {
        Ok(Self::new(self.fenced, self.writers))
    }
}

// The defaults are enough for a protocol that exports no traces.
impl Exported for Lease {}

fn main() -> ExitCode {
    cli::main(&Registry::default().with::<Lease>())
}
