//! What a consumer is promised (`docs/consumers.md` 6): what must hold in every state and at every step.
//!
//! The monitor records violations inside a step in [`Client::faults`](super::client::Client::faults).

use super::Consumer;
use super::client::State as PositionState;
use super::log::{Kind, UNDEFINED};
use super::message::NOBODY;
use super::monitor::fault;
use crate::engine::condition::Condition;
use crate::engine::protocol::Claim;
use crate::engine::world::{World, WorldState};

type State = WorldState<Consumer>;

const EPOCH: &str = "the position has an epoch";
const CL: &str = "clean elections";

fn without(state: &State, fault: u16) -> bool {
    state.actors.client.faults & fault == 0
}

fn has_read(_: &World<Consumer>, state: &State) -> bool {
    state.actors.client.view.word() != 0
}

fn validates(_: &World<Consumer>, state: &State) -> bool {
    state.actors.client.state == PositionState::AwaitValidation
}

/// Whether what was handed out is what the last leader has.
fn nothing_replaced(state: &State) -> bool {
    let client = &state.actors.client;
    state
        .actors
        .cluster
        .leader()
        .is_none_or(|leader| (0..8).all(|at| client.view.get(at).is_none_or(|read| leader.log.get(at) == Some(read))))
}

/// Whether each record of a transaction that was handed out as committed is still there, and committed, as far as the
/// leader's log goes.
fn committed_once(state: &State) -> bool {
    let client = &state.actors.client;
    state.actors.cluster.leader().is_none_or(|leader| {
        leader.log.iter().all(|(at, record)| {
            record.kind() != Kind::Transactional
                || !client.seen.has(at, record)
                || leader.log.outcome(at) == Some(Kind::Commit)
        })
    })
}

/// Whether a transaction of which the producer knows that it has ended is open at the leader.
fn dangles(state: &State) -> bool {
    let cluster = &state.actors.cluster;
    cluster.ended != 0
        && cluster.leader().is_some_and(|leader| leader.log.last_stable(leader.log.end()) < leader.log.end())
}

/// Whether a validation has been left to itself: nothing is asked, and nothing waited for.
fn is_stuck(state: &State) -> bool {
    let client = &state.actors.client;
    client.state == PositionState::AwaitValidation
        && client.position.leader != NOBODY
        && client.asking == NOBODY
        && !client.waits
        && !client.idle
}

/// The events after which some properties are not claimed.
pub(super) static CONDITIONS: &[Condition<Consumer>] = &[];

/// The descriptive name of each property.
pub(super) const NAMES: &[(&str, &str)] = &[
    ("P5-java", "validated-position-exists"),
    ("P5-told", "truncation-reported"),
    ("P5-CL", "consumed-record-kept"),
    ("P5-zombie", "no-zombie-read"),
    ("P5-calm", "no-false-truncation"),
    ("P5-range", "no-false-out-of-range"),
    ("P5-ALO", "no-record-skipped"),
    ("P5-exception", "truncation-throws"),
    ("P5-errors", "epoch-errors-hidden"),
    ("P5-state", "fetch-needs-position"),
    ("P5-once", "committed-stays-committed"),
    ("P5-blocked", "no-hanging-transaction"),
    ("P7d", "validation-ends"),
];

/// The promises.
pub static CLAIMS: &[Claim<Consumer>] = &[
    Claim {
        id: "P5-java",
        statement: "a position passes validation only if the leader has at least that many records up to the position's epoch",
        assumption: "",
        holds: |_, state| without(state, fault::JAVA),
        applies: validates,
    },
    Claim {
        id: "P5-told",
        statement: "the consumer never reads past a truncated record without reporting the truncation",
        assumption: EPOCH,
        holds: |_, state| without(state, fault::TOLD),
        applies: has_read,
    },
    Claim {
        id: "P5-CL",
        statement: "a consumed record is never replaced",
        assumption: CL,
        holds: |_, state| state.actors.cluster.unclean || nothing_replaced(state),
        applies: |_, state| !state.actors.cluster.unclean && state.actors.cluster.spent[0] > 0,
    },
    Claim {
        id: "P5-zombie",
        statement: "a consumer that has seen a leader epoch never reads from the leader of an older epoch",
        assumption: "",
        holds: |_, state| without(state, fault::ZOMBIE),
        applies: |_, state| state.actors.client.heard.1 > 0 || state.actors.client.heard.0 > 0,
    },
    Claim {
        id: "P5-calm",
        statement: "a truncation is reported only if a consumed record was lost",
        assumption: "",
        holds: |_, state| without(state, fault::CALM),
        applies: validates,
    },
    Claim {
        id: "P5-range",
        statement: "a consumer receives OFFSET_OUT_OF_RANGE only if a consumed record was lost",
        assumption: "",
        holds: |_, state| without(state, fault::RANGE),
        applies: |_, state| state.actors.client.position.offset > 0,
    },
    Claim {
        id: "P5-ALO",
        statement: "no record of the log is skipped",
        assumption: "the full history of epochs",
        holds: |_, state| without(state, fault::SKIPPED),
        applies: has_read,
    },
    Claim {
        id: "P5-exception",
        statement: "an application without a reset policy gets an exception with its position and the divergent offset",
        assumption: "",
        holds: |world, state| world.protocol.setting.bounds.reset.is_some() || without(state, fault::UNTOLD),
        applies: |world, state| {
            world.protocol.setting.bounds.reset.is_none() && state.actors.client.state == PositionState::AwaitValidation
        },
    },
    Claim {
        id: "P5-errors",
        statement: "no error about a leader epoch reaches the application",
        assumption: "",
        holds: |_, state| without(state, fault::ERROR),
        applies: |_, state| state.actors.client.position.leader_epoch != UNDEFINED,
    },
    Claim {
        id: "P5-state",
        statement: "the consumer fetches or validates only when it has a position",
        assumption: "",
        holds: |_, state| {
            let client = &state.actors.client;
            client.position.offset != UNDEFINED
                || !matches!(client.state, PositionState::Fetching | PositionState::AwaitValidation)
        },
        applies: |_, state| state.actors.client.state == PositionState::AwaitReset,
    },
    Claim {
        id: "P5-once",
        statement: "a record that was consumed as committed stays committed",
        assumption: CL,
        holds: |_, state| committed_once(state),
        applies: |_, state| state.actors.cluster.ended != 0,
    },
    Claim {
        id: "P5-blocked",
        statement: "a completed transaction never blocks read_committed consumers",
        assumption: CL,
        holds: |_, state| !dangles(state),
        applies: |_, state| state.actors.cluster.ended != 0,
    },
    Claim {
        id: "P7d",
        statement: "position validation either completes or throws",
        assumption: "",
        holds: |_, state| without(state, fault::STUCK) && !is_stuck(state),
        applies: validates,
    },
];
