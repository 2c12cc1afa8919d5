//! The port of `AsyncIsr`, which models the idea behind KIP-497: the leader requests an ISR change from the controller,
//! and keeps working while it waits.
//!
//! The leader never changes, and each log is only an end offset. The high watermark is the lowest end offset across the
//! current ISR *and* the requested ISR.
//!
//! The TLA+ module is unbounded, because `MaxOffset` appears only in an `ASSUME`. So TLC and this port use the same
//! state constraint: no offset above `max_offset`, and no ISR version above `max_version`.

use std::fmt;
use std::hash::{Hash, Hasher};

use serde::{Deserialize, Serialize};

use super::display::{CONTROLLER, lanes, list};
use super::module::{Module, Tla};
use super::state::{Id, Ids, ROOM};
use fencepost_engine::protocol::{Claim, Configuration, Tier};
use fencepost_engine::scene::{Harm, Scene};

/// The fixed leader. The replicas are symmetric, so the choice does not matter.
const LEADER: Id = Id(0);
/// The module's `Nil`: no ISR change is pending.
const NIL: Option<u8> = None;

/// The constants of the module and of its state constraint.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AsyncIsr {
    /// The number of replicas, at most 4.
    pub replicas: u8,
    /// The highest log end offset (`MaxOffset`).
    pub max_offset: u8,
    /// The maximum number of ISR changes, at most 3.
    pub max_version: u8,
}

/// An ISR with its version, as the controller or leader stores it or a message carries it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Versioned {
    version: u8,
    isr: u8,
}

impl Versioned {
    const fn new(isr: Ids, version: u8) -> Self {
        Self { version, isr: isr.0 }
    }
    const fn isr(self) -> Ids {
        Ids(self.isr)
    }
}

impl fmt::Display for Versioned {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{} at v{}", self.isr(), self.version)
    }
}

/// A set of messages, with one bit for each combination of 4 versions and 16 possible ISRs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
struct Messages(u64);

impl Messages {
    fn with(self, message: Versioned) -> Self {
        // A version above 3 has no bit. That is safe, because the state constraint discards such a state.
        let bit = 1_u64.checked_shl(16 * u32::from(message.version) + u32::from(message.isr));
        Self(self.0 | bit.unwrap_or(0))
    }
    fn iter(self) -> impl Iterator<Item = Versioned> {
        let all = (0..4).flat_map(|version| (0..16).map(move |isr| Versioned { version, isr }));
        all.filter(move |message| self.with(*message) == self)
    }
}

/// A state of `AsyncIsr`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct State {
    controller: Versioned,
    leader: Versioned,
    pending_isr: u8,
    /// The module's `pendingVersion`. No action reads it.
    pending_version: Option<u8>,
    offsets: [u8; ROOM as usize],
    requests: Messages,
    updates: Messages,
}

#[deny(unused_variables)]
impl Hash for State {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        let Self { controller, leader, pending_isr, pending_version, offsets, requests, updates } = *self;
        let [[a, b], [c, d]] = [controller, leader].map(|Versioned { version, isr }| [version, isr]);
        hasher.write_u64(requests.0);
        hasher.write_u64(updates.0);
        hasher.write_u32(u32::from_le_bytes(offsets));
        hasher.write_u64(u64::from_le_bytes([
            a,
            b,
            c,
            d,
            pending_isr,
            pending_version.map_or(0, |version| version + 1),
            0,
            0,
        ]));
    }
}

impl State {
    fn offset(&self, id: Id) -> u8 {
        self.offsets[usize::from(id.0 % ROOM)]
    }
    fn advance(&mut self, id: Id) {
        self.offsets[usize::from(id.0 % ROOM)] += 1;
    }
    /// `HighWatermark`: the lowest end offset across the leader's ISR and the pending ISR.
    ///
    /// Pending members count because the controller may already have added them. The leader is always in its ISR, so
    /// the set is never empty.
    fn high_watermark(&self) -> u8 {
        self.leader.isr().union(Ids(self.pending_isr)).iter().map(|id| self.offset(id)).min().unwrap_or(0)
    }
    /// `ControllerWriteIsr`: stores the ISR under the next version, and sends the leader an update.
    fn write_isr(mut self, isr: Ids) -> Self {
        self.controller = Versioned::new(isr, self.controller.version + 1);
        self.updates = self.updates.with(self.controller);
        self
    }
    /// The leader requests a new ISR. The controller may still accept an earlier request, so the pending ISR only
    /// grows.
    fn request(mut self, isr: Ids) -> Self {
        self.requests = self.requests.with(Versioned::new(isr, self.leader.version));
        self.pending_isr |= isr.0;
        self.pending_version = Some(self.leader.version);
        self
    }
}

/// A TLA+ action, with the values of its quantified variables.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Step {
    /// The controller removes this follower from the ISR.
    ControllerShrinkIsr(Id),
    /// The controller applies a leader's ISR request that has the current version.
    ControllerHandleRequest(Versioned),
    /// The leader requests that this follower be removed from the ISR.
    LeaderRequestShrinkIsr(Id),
    /// The leader requests that this follower, which has reached the high watermark, be added to the ISR.
    LeaderRequestExpandIsr(Id),
    /// The leader appends a record.
    LeaderWrite,
    /// The leader applies a newer ISR from the controller, and clears its pending ISR.
    LeaderHandleUpdate(Versioned),
    /// This follower copies one record from the leader.
    FollowerReplicate(Id),
}

const LABELS: &[&str] = &[
    "ControllerShrinkIsr",
    "ControllerHandleRequest",
    "LeaderRequestShrinkIsr",
    "LeaderRequestExpandIsr",
    "LeaderWrite",
    "LeaderHandleUpdate",
    "FollowerReplicate",
];

impl AsyncIsr {
    const fn all(self) -> Ids {
        Ids::first(self.replicas)
    }

    /// Lists every candidate step of `Next`, without checking guards or the state constraint.
    fn unconstrained(self, state: &State, each: &mut dyn FnMut(Step)) {
        for id in self.all().iter() {
            each(Step::ControllerShrinkIsr(id));
            each(Step::LeaderRequestShrinkIsr(id));
            each(Step::LeaderRequestExpandIsr(id));
            each(Step::FollowerReplicate(id));
        }
        for message in state.requests.iter() {
            each(Step::ControllerHandleRequest(message));
        }
        each(Step::LeaderWrite);
        for update in state.updates.iter() {
            each(Step::LeaderHandleUpdate(update));
        }
    }

    const fn constraint(self, state: &State) -> bool {
        let [offset, ..] = state.offsets;
        offset <= self.max_offset && state.controller.version <= self.max_version
    }

    /// Returns the number of a state's successors that the state constraint discards.
    ///
    /// TLC counts them as generated states, and Stateright does not.
    #[must_use]
    pub fn discarded(self, state: &State) -> usize {
        let mut discarded = 0;
        self.unconstrained(state, &mut |step| {
            let next = taken(state, step);
            discarded += usize::from(next.is_some_and(|next| !self.constraint(&next)));
        });
        discarded
    }
}

/// Returns the state after a step, or `None` if the step's guard is false.
fn taken(state: &State, step: Step) -> Option<State> {
    let (controller, leader) = (state.controller, state.leader);
    let mut next = *state;
    let guard = match step {
        Step::ControllerShrinkIsr(id) => {
            next = state.write_isr(controller.isr().without(id));
            id != LEADER && controller.isr().contains(id)
        }
        Step::ControllerHandleRequest(message) => {
            next = state.write_isr(message.isr());
            // A request with an older version was based on an ISR that has since changed.
            message.version == controller.version
        }
        Step::LeaderRequestShrinkIsr(id) => {
            next = state.request(leader.isr().without(id));
            leader.isr().contains(id) && id != LEADER
        }
        Step::LeaderRequestExpandIsr(id) => {
            next = state.request(leader.isr().with(id));
            // An ISR member must have every committed record.
            !leader.isr().contains(id) && state.offset(id) >= state.high_watermark()
        }
        Step::LeaderWrite => {
            next.advance(LEADER);
            true
        }
        Step::LeaderHandleUpdate(update) => {
            next.leader = update;
            next.pending_isr = 0;
            next.pending_version = NIL;
            update.version > leader.version
        }
        Step::FollowerReplicate(id) => {
            next.advance(id);
            id != LEADER && state.offset(id) < state.offset(LEADER)
        }
    };
    guard.then_some(next)
}

const CLAIMS: &[Claim<Tla<AsyncIsr>>] = &[
    Claim {
        id: "TypeOk",
        statement: "every variable has a value of its type, the pending version a natural number",
        assumption: "",
        holds: |_, state| state.actors.pending_version.is_some(),
        applies: |_, _| true,
    },
    Claim {
        id: "TypeOkFixed",
        statement: "every variable has a value of its type, the pending version a natural number or none",
        assumption: "",
        holds: |world, state| world.protocol.module().type_ok(&state.actors),
        applies: |_, _| true,
    },
    Claim {
        id: "ValidHighWatermark",
        statement: "each member of the controller's ISR is at the leader's high watermark or past it",
        assumption: "",
        holds: |_, state| {
            let high_watermark = state.actors.high_watermark();
            state.actors.controller.isr().iter().all(|id| state.actors.offset(id) >= high_watermark)
        },
        applies: |_, state| state.actors.high_watermark() > 0,
    },
];

impl AsyncIsr {
    fn type_ok(self, state: &State) -> bool {
        let known = |isr: Ids| isr.union(self.all()) == self.all();
        let message_ok = |message: Versioned| known(message.isr()) && message.version <= self.max_version;
        message_ok(state.controller)
            && message_ok(state.leader)
            && known(Ids(state.pending_isr))
            && state.pending_version.is_none_or(|version| version <= self.max_version)
            && state.requests.iter().chain(state.updates.iter()).all(message_ok)
    }
}

impl Module for AsyncIsr {
    type State = State;
    type Step = Step;

    const NAME: &'static str = "tla-parity-async-isr";
    const LABELS: &'static [&'static str] = LABELS;
    const CLAIMS: &'static [Claim<Tla<Self>>] = CLAIMS;
    const PROPERTY_NAMES: &'static [(&'static str, &'static str)] = &[
        ("TypeOk", "async-isr-types-ok"),
        ("TypeOkFixed", "async-isr-fixed-types-ok"),
        ("ValidHighWatermark", "async-isr-watermark-valid"),
    ];
    const MECHANISM_CHECKS: &'static [&'static str] = &["TypeOk", "TypeOkFixed", "ValidHighWatermark"];

    fn initial(&self) -> State {
        let start = Versioned::new(self.all(), 0);
        State {
            controller: start,
            leader: start,
            pending_isr: 0,
            pending_version: NIL,
            offsets: [0; ROOM as usize],
            requests: Messages::default(),
            updates: Messages::default(),
        }
    }
    fn enabled(&self, state: &State, each: &mut dyn FnMut(Step)) {
        self.unconstrained(state, &mut |step| {
            if self.next(state, step).is_some() {
                each(step);
            }
        });
    }
    fn next(&self, state: &State, step: Step) -> Option<State> {
        taken(state, step).filter(|next| self.constraint(next))
    }
    fn label(_: &State, step: Step) -> u16 {
        match step {
            Step::ControllerShrinkIsr(_) => 0,
            Step::ControllerHandleRequest(_) => 1,
            Step::LeaderRequestShrinkIsr(_) => 2,
            Step::LeaderRequestExpandIsr(_) => 3,
            Step::LeaderWrite => 4,
            Step::LeaderHandleUpdate(_) => 5,
            Step::FollowerReplicate(_) => 6,
        }
    }
    fn describe(state: &State, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(formatter, "controller: {}", state.controller)?;
        writeln!(
            formatter,
            "leader: {}, pending {}, hw {}",
            state.leader,
            Ids(state.pending_isr),
            state.high_watermark()
        )?;
        writeln!(formatter, "offsets: {:?}", state.offsets)?;
        formatter.write_str("requests: ")?;
        list(formatter, ('[', ']'), state.requests.iter())?;
        formatter.write_str("\nupdates: ")?;
        list(formatter, ('[', ']'), state.updates.iter())
    }
    fn describe_step(&self, step: Step) -> String {
        match step {
            Step::ControllerShrinkIsr(id) => format!("ControllerShrinkIsr: without {id}"),
            Step::ControllerHandleRequest(message) => format!("ControllerHandleRequest: {message}"),
            Step::LeaderRequestShrinkIsr(id) => format!("LeaderRequestShrinkIsr: without {id}"),
            Step::LeaderRequestExpandIsr(id) => format!("LeaderRequestExpandIsr: with {id}"),
            Step::LeaderWrite => "LeaderWrite".to_owned(),
            Step::LeaderHandleUpdate(update) => format!("LeaderHandleUpdate: {update}"),
            Step::FollowerReplicate(id) => format!("FollowerReplicate: {id}"),
        }
    }
    fn lanes(&self) -> Vec<String> {
        lanes(self.all())
    }
    fn scene(&self, state: &State, step: Option<Step>) -> Scene {
        let mut scene = Scene::default();
        scene.add_row(CONTROLLER).fact("ISR", state.controller);
        for id in self.all().iter() {
            let row = scene.add_row(id).fact("log end offset", state.offset(id));
            if id == LEADER {
                row.fact("ISR", state.leader).believes("ISR", state.leader, state.controller);
                row.fact("pending ISR", Ids(state.pending_isr)).fact("high watermark", state.high_watermark());
                row.fact(
                    "pending version",
                    state.pending_version.map_or_else(|| "none".to_owned(), |one| one.to_string()),
                );
            }
        }
        (scene.lane, scene.cause) = match step {
            None | Some(Step::ControllerShrinkIsr(_)) => (None, None),
            Some(Step::ControllerHandleRequest(_)) => (None, Some(LEADER.to_string())),
            Some(Step::LeaderHandleUpdate(_)) => (Some(LEADER.to_string()), Some(CONTROLLER.to_owned())),
            Some(Step::FollowerReplicate(id)) => (Some(id.to_string()), Some(LEADER.to_string())),
            Some(Step::LeaderRequestShrinkIsr(_) | Step::LeaderRequestExpandIsr(_) | Step::LeaderWrite) => {
                (Some(LEADER.to_string()), None)
            }
        };
        scene
    }
    fn harm(&self, state: &State, property: &str) -> Option<Harm> {
        if property == "TypeOk" && state.pending_version.is_none() {
            let text = "The leader's pending version is Nil, which is no natural number.";
            return Some(Harm::new(text.to_owned()).mark_fact(LEADER, "pending version"));
        }
        let high_watermark = state.high_watermark();
        let id = state.controller.isr().iter().find(|id| state.offset(*id) < high_watermark)?;
        let text = format!(
            "The high watermark is {high_watermark}, but the log of ISR member {id} ends at {}.",
            state.offset(id)
        );
        Some(Harm::new(text).mark_fact(id, "log end offset"))
    }
    fn configurations() -> Vec<Configuration<Tla<Self>>> {
        let numbers: [([u8; 3], &'static str); 3] = [
            ([2, 3, 3], "Two replicas: the follower can leave and rejoin the ISR"),
            ([3, 2, 2], "Three replicas: two different ISR requests can be in flight"),
            ([3, 2, 3], "Three replicas and up to three ISR changes"),
        ];
        let configurations = numbers.map(|([replicas, max_offset, max_version], reason)| Configuration {
            name: format!("replication/tla-parity/async-isr/{replicas}-{max_offset}-{max_version}"),
            tier: Tier::Smoke,
            reason,
            walks: None,
            protocol: Tla::new(Self { replicas, max_offset, max_version }),
        });
        configurations.into()
    }
}
