//! The controller's record of one partition under reassignments, changed settings, restarts and failed disks
//! (`docs/protocols/controller.md`).
//!
//! 1. **The ISR** has every acknowledged record. Below `min.insync.replicas` the leader acknowledges nothing more, so a
//!    replica that leaves the ISR then stays complete. It becomes an *eligible leader replica* (ELR, KIP-966).
//! 2. **An election** takes a member of the ISR, or of the ELR if the ISR is empty. That is safe only as long as nothing
//!    deletes the member's log, and the leader uses the same minimum as the controller.
//! 3. **Operators** move replicas, change the minimum, switch ELR off and on, and delete records and topics at any time.
//!
//! The rules follow Kafka's source, bugs included. A follower copies the leader's log in one step, because the model of
//! replication covers leader epochs and truncation.
//!
//! Read [`metadata`], [`message`] and [`change`] first. The controller is [`quorum`], [`requests`] and [`admin`], and the
//! brokers are [`brokers`] and [`leading`]. Then read [`monitor`] and [`properties`].
//! To see only Kafka's rules, skip the calls to [`fixes`] and [`labels`], and the guards that name a rule or a mutant.

#![allow(missing_docs, clippy::missing_panics_doc, reason = "`pub` only gives fencepost's other crates access")]
#![allow(rustdoc::private_intra_doc_links, reason = "its readers work on it, and document the private items too")]
#![allow(clippy::trivially_copy_pass_by_ref, reason = "a signature should not change with the size of a state")]

mod admin;
pub(crate) mod brokers;
pub(crate) mod change;
pub mod cluster;
pub(crate) mod enabled;
pub(crate) mod faults;
mod fixes;
pub mod labels;
mod leading;
pub mod message;
pub mod metadata;
pub(crate) mod monitor;
pub(crate) mod properties;
pub mod quorum;
pub(crate) mod requests;
pub(crate) mod resend;
pub mod setting;

#[doc(hidden)]
pub mod harness;

use std::borrow::Cow;

use serde::{Deserialize, Serialize};
use stateright::actor::{Actor, Id, Out};

use self::brokers::Brokers;
use self::labels::Labels;
use self::message::{Step, Update};
use self::quorum::Quorum;
use self::setting::Setting;
use fencepost_engine::events::Events;
use fencepost_engine::world::{index_of, to};

/// The actors' indices.
pub const QUORUM: u8 = 0;
pub(crate) const BROKERS: u8 = 1;

/// The model of the controller for one configuration.
#[derive(Clone, Debug)]
pub struct Controller {
    pub setting: Setting,
    pub(crate) nodes: [Node; 2],
    pub(crate) events: Events<Self>,
    pub(crate) is_unconditional: bool,
}

impl Controller {
    pub(crate) fn new(setting: Setting) -> Self {
        Self { setting, nodes: [Node(setting); 2], events: Events::new(), is_unconditional: false }
    }
}

#[derive(Clone, Copy, Debug)]
pub struct Node(Setting);

#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum State {
    Quorum(Quorum),
    Brokers(Brokers),
}

impl State {
    fn part(&mut self) -> Part<'_> {
        match self {
            Self::Quorum(quorum) => Part::Quorum(quorum),
            Self::Brokers(brokers) => Part::Brokers(brokers),
        }
    }
}

/// The state that a step changes.
enum Part<'a> {
    Quorum(&'a mut Quorum),
    Brokers(&'a mut Brokers),
}

#[derive(Clone, Copy)]
enum Input<'a> {
    Step(Step),
    Update(&'a Update),
}

impl Node {
    /// Takes a step. Only the controller sends an update, which goes to the brokers.
    #[inline]
    fn handle_in_place(&self, part: Part<'_>, input: Input<'_>, send: impl FnOnce(Update)) {
        match (part, input) {
            (Part::Quorum(quorum), Input::Step(step)) => {
                quorum.spend(step);
                send(quorum.handle(&self.0, step, &mut Labels::default()));
            }
            (Part::Quorum(_), Input::Update(_)) => unreachable!("only the brokers receive updates"),
            (Part::Brokers(brokers), Input::Step(step)) => drop(brokers.act(&self.0, step)),
            (Part::Brokers(brokers), Input::Update(update)) => drop(brokers.receive(&self.0, update)),
        }
    }
}

/// The searches call [`Node::handle_in_place`] directly, so these handlers must do nothing else.
impl Actor for Node {
    type Msg = Update;
    type Timer = Step;
    type State = State;
    type Random = ();
    type Storage = ();

    fn on_start(&self, id: Id, _: &Option<()>, _: &mut Out<Self>) -> State {
        let (quorum, brokers) = cluster::first_state(&self.0);
        if index_of(id) == QUORUM { State::Quorum(quorum) } else { State::Brokers(brokers) }
    }

    fn on_msg(&self, _: Id, state: &mut Cow<'_, State>, _: Id, update: Update, out: &mut Out<Self>) {
        self.handle_in_place(state.to_mut().part(), Input::Update(&update), |sent| out.send(to(BROKERS), sent));
    }

    fn on_timeout(&self, _: Id, state: &mut Cow<'_, State>, step: &Step, out: &mut Out<Self>) {
        self.handle_in_place(state.to_mut().part(), Input::Step(*step), |sent| out.send(to(BROKERS), sent));
    }
}
