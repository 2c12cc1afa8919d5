//! The consumer's guarantees to its application (`docs/protocols/consumers.md` 6).
//!
//! The monitor records violations inside a step in [`Client::faults`](super::client::Client::faults).

use super::Consumer;
use super::broker::Broker;
use super::client::State as PositionState;
use super::log::{Kind, UNDEFINED};
use super::message::{Fetched, Msg, NOBODY, Refusal};
use super::monitor::{fault, judge, left};
use fencepost_engine::condition::Condition;
use fencepost_engine::protocol::Claim;
use fencepost_engine::world::{Action, ActionOf, World, WorldState};

type State = WorldState<Consumer>;

const EPOCH: &str = "the position has an epoch";
const CL: &str = "clean elections";

fn without(state: &State, fault: u16) -> bool {
    state.actors.client.faults & fault == 0
}

const UNCLEAN: Condition<Consumer> =
    Condition::new("after an unclean election or a recreated topic", &["P5-CL"], |_, state| {
        state.actors.cluster.unclean
    });
/// Suspends some properties once the application supplies a position that it did not reach by reading. The client
/// cannot know what precedes that position, or if it ever existed.
const UNREAD: Condition<Consumer> = Condition::new(
    "after the application supplies a position that it has not reached by reading",
    &["P5-told", "P5-calm", "P5-range", "P5-ALO"],
    |_, state| !without(state, left::UNREAD),
);

/// True if the client has skipped a record. One that the application skips by choosing its position is no loss.
pub(crate) fn has_skipped_record(state: &State) -> bool {
    !without(state, fault::SKIPPED) && without(state, left::UNREAD)
}

pub(crate) static CONDITIONS: &[Condition<Consumer>] = &[UNCLEAN, UNREAD];

// The bit of a property in `WorldState::violated` is its index in `CLAIMS`.
const FALSE_RANGE: u32 = 1 << 5;
pub(super) const EXCEPTION: u32 = 1 << 7;
pub(super) const BROKER: u32 = 1 << 13;
pub(super) const POLL: u32 = 1 << 14;
pub(super) const POSITION: u32 = 1 << 15;
pub(super) const PROGRESS: u32 = 1 << 16;
pub(super) const FENCED: u32 = 1 << 17;
pub(super) const EPOCHS: u32 = 1 << 18;

/// The broker that sends `OFFSET_OUT_OF_RANGE` in this step.
pub(crate) fn out_of_range_from(action: &ActionOf<Consumer>) -> Option<u8> {
    let Action::Deliver(envelope) = action else { return None };
    let Msg::FetchReply(way, _, Fetched::Error(Refusal::OffsetOutOfRange)) = envelope.msg else { return None };
    Some(way.broker)
}

pub(crate) fn step_violations(protocol: &Consumer, before: &State, action: &ActionOf<Consumer>, after: &State) -> u32 {
    judge(protocol, &before.actors, action, &after.network).bits() | false_range(protocol, before, action, after)
}

/// Checks `no-false-out-of-range` against the cluster's logs, where the consumer's monitor cannot decide it alone.
fn false_range(protocol: &Consumer, before: &State, action: &ActionOf<Consumer>, after: &State) -> u32 {
    let Some(sender) = out_of_range_from(action) else { return 0 };
    let (client, cluster) = (&before.actors.client, &before.actors.cluster);
    let gives_up = !client.warned && after.actors.client.warned;
    let is_excused = !protocol.unconditional && !without(before, left::UNREAD);
    if !gives_up || is_excused || !without(after, fault::RANGE) || obeys_follower(after) {
        return 0;
    }
    // The record before a log end that the consumer jumped to was never consumed, but an unclean election can remove it.
    let relies_on_position = cluster.unclean || !client.is_at_log_end_jump(&protocol.setting);
    let last = client.position.offset - 1;
    let lacks = |broker: &Broker| {
        client.view.iter().any(|(at, read)| broker.log.get(at) != Some(read))
            || relies_on_position
                && last >= 0
                && !broker.log.get(last).is_some_and(|record| client.seen.has(last, record))
    };
    // After an unclean election, a later one may have brought the lost records back while the error was in flight.
    let may_have_lost = cluster.unclean && (lacks(cluster.broker(sender)) || cluster.spent[0] + cluster.spent[1] > 1);
    let is_lost = may_have_lost || cluster.topic > 0 || lacks(cluster.broker(cluster.elected().leader));
    if is_lost { 0 } else { FALSE_RANGE }
}

/// True if the consumer has given up a position because of a false `OFFSET_OUT_OF_RANGE`.
fn had_false_alarm(state: &State) -> bool {
    !without(state, fault::RANGE) || state.violated & FALSE_RANGE != 0 || obeys_follower(state)
}

/// True if the position has moved without an exception, or an exception had a wrong offset.
fn was_misinformed(state: &State) -> bool {
    !without(state, fault::UNTOLD) || state.violated & EXCEPTION != 0
}

fn has_sent_request(state: &State) -> bool {
    state.actors.client.fetching != 0 || state.actors.client.asking != NOBODY
}

/// True if any broker that acts as a leader, even a former one, meets the test.
fn any_leader(state: &State, test: impl Fn(&Broker) -> bool) -> bool {
    state.actors.cluster.all.iter().any(|broker| broker.leads && test(broker))
}

/// True if a leader lacks a record that the application has read.
fn has_lost_record(state: &State) -> bool {
    let view = state.actors.client.view;
    any_leader(state, |leader| view.iter().any(|(at, read)| leader.log.get(at) != Some(read)))
}

/// True if a leader has a record below the position that the application has never seen.
fn could_skip(state: &State) -> bool {
    let client = &state.actors.client;
    let is_skipped = |(at, record)| (client.base..client.position.offset).contains(&at) && !client.seen.has(at, record);
    any_leader(state, |leader| leader.log.iter().any(is_skipped))
}

/// True if the position is being validated by a leader that has too few records up to its epoch.
fn must_fail_validation(world: &World<Consumer>, state: &State) -> bool {
    let position = state.actors.client.position;
    validates(world, state) && position.leader != NOBODY && {
        let log = state.actors.cluster.broker(position.leader).log;
        let last = position.offset - 1;
        last >= 0 && log.get(last).is_none_or(|record| record.epoch() > position.epoch)
    }
}

/// True if the client's leader would reject the leader epoch of a request.
fn has_wrong_epoch(state: &State) -> bool {
    let position = state.actors.client.position;
    position.leader != NOBODY
        && position.leader_epoch != UNDEFINED
        && state.actors.cluster.broker(position.leader).leader_epoch != position.leader_epoch
}

/// True if a transaction has ended and a broker was elected, which is the only way to lose its marker.
fn could_lose_marker(state: &State) -> bool {
    let cluster = &state.actors.cluster;
    cluster.ended != 0 && cluster.spent[0] + cluster.spent[1] > 0
}

/// True if a follower's `OFFSET_OUT_OF_RANGE` has just made the consumer give up a position whose records all still exist.
fn obeys_follower(state: &State) -> bool {
    let client = &state.actors.client;
    !without(state, fault::FOLLOWER_RANGE)
        && (client.state == PositionState::AwaitReset || client.idle)
        && !state.actors.cluster.unclean
        && !has_lost_record(state)
}

/// True if the consumer waits for a response from a follower that is no longer its preferred replica.
fn awaits_former_replica(world: &World<Consumer>, state: &State) -> bool {
    let (client, replica) = (&state.actors.client, world.protocol.setting.bounds.preferred);
    ![NOBODY, client.preferred, client.position.leader].contains(&replica)
        && client.fetching >> replica & 1 == 1
        && state.actors.cluster.broker(replica).log.end() < client.position.offset
        && !state.actors.cluster.unclean
}

fn validates(_: &World<Consumer>, state: &State) -> bool {
    state.actors.client.state == PositionState::AwaitValidation
}

/// True if the current leader still has every record in the application's view.
fn nothing_replaced(state: &State) -> bool {
    let client = &state.actors.client;
    state
        .actors
        .cluster
        .leader()
        .is_none_or(|leader| (0..8).all(|at| client.view.get(at).is_none_or(|read| leader.log.get(at) == Some(read))))
}

/// True if every consumed transactional record that the leader still has is followed by a COMMIT marker in its log.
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

/// True if the transaction's marker was acknowledged, but the transaction is open in the leader's log.
fn dangles(state: &State) -> bool {
    let cluster = &state.actors.cluster;
    cluster.ended != 0
        && cluster.leader().is_some_and(|leader| leader.log.last_stable(leader.log.end()) < leader.log.end())
}

/// True if a validation cannot progress: no request, back-off or `poll` is pending.
fn is_stuck(state: &State) -> bool {
    let client = &state.actors.client;
    client.state == PositionState::AwaitValidation
        && client.position.leader != NOBODY
        && client.asking == NOBODY
        && !client.waits
        && !client.idle
}

/// The properties that check today's mechanism. The others are promises to clients.
pub(crate) const MECHANISM_CHECKS: &[&str] = &["P5-java", "P5-zombie", "P5-state", "P5-fenced", "P5-epochs"];

/// The descriptive name of each property.
pub(crate) const NAMES: &[(&str, &str)] = &[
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
    ("P5-broker", "response-matches-log"),
    ("P5-poll", "poll-returns-fetched"),
    ("P5-position", "position-follows-calls"),
    ("P7e", "consumer-keeps-fetching"),
    ("P5-fenced", "broker-checks-epochs"),
    ("P5-epochs", "requests-carry-epochs"),
];

/// All consumer properties.
pub static CLAIMS: &[Claim<Consumer>] = &[
    Claim {
        id: "P5-java",
        statement: "a position passes validation only if the leader has at least that many records up to the position's epoch",
        assumption: "",
        holds: |_, state| without(state, fault::JAVA),
        applies: |world, state| must_fail_validation(world, state) || !without(state, fault::JAVA),
    },
    Claim {
        id: "P5-told",
        statement: "the consumer never reads past a truncated record without reporting the truncation",
        assumption: EPOCH,
        holds: |world, state| without(state, fault::TOLD) || UNREAD.excuses(world, state),
        applies: |world, state| {
            (has_lost_record(state) || !without(state, fault::TOLD)) && !UNREAD.excuses(world, state)
        },
    },
    Claim {
        id: "P5-CL",
        statement: "a consumed record is never replaced",
        assumption: CL,
        holds: |world, state| UNCLEAN.excuses(world, state) || nothing_replaced(state),
        applies: |world, state| {
            let cluster = &state.actors.cluster;
            let changed = cluster.spent[0] > 0 || cluster.unclean;
            changed && state.actors.client.view.word() != 0 && !UNCLEAN.excuses(world, state)
        },
    },
    Claim {
        id: "P5-zombie",
        statement: "a consumer that has seen a leader epoch in metadata never reads from a broker in an older epoch",
        assumption: "",
        holds: |_, state| without(state, fault::ZOMBIE),
        applies: |world, state| state.actors.client.heard > (0, world.protocol.setting.bounds.start.epoch),
    },
    Claim {
        id: "P5-calm",
        statement: "a truncation is reported only if a consumed record was lost",
        assumption: "",
        holds: |world, state| without(state, fault::CALM) || UNREAD.excuses(world, state),
        applies: |world, state| {
            let could_alarm = validates(world, state) && !state.actors.client.warned && !has_lost_record(state);
            (could_alarm || !without(state, fault::CALM)) && !UNREAD.excuses(world, state)
        },
    },
    Claim {
        id: "P5-range",
        statement: "a consumer gives up its position after OFFSET_OUT_OF_RANGE only if a consumed record was lost",
        assumption: "no unclean election has removed a log end that the consumer jumped to",
        holds: |world, state| !had_false_alarm(state) || UNREAD.excuses(world, state),
        applies: |world, state| {
            // A false alarm is likely only before the application has read a record, or from a follower.
            let client = &state.actors.client;
            let is_blameless = client.position.offset > 0 && client.has_nothing_to_lose();
            let could_fail = is_blameless || awaits_former_replica(world, state);
            (could_fail || had_false_alarm(state)) && !UNREAD.excuses(world, state)
        },
    },
    Claim {
        id: "P5-ALO",
        statement: "no record of the log is skipped, except by the application's own jump to the log end",
        assumption: "the full history of epochs",
        holds: |world, state| without(state, fault::SKIPPED) || UNREAD.excuses(world, state),
        applies: |world, state| (could_skip(state) || !without(state, fault::SKIPPED)) && !UNREAD.excuses(world, state),
    },
    Claim {
        id: "P5-exception",
        statement: "an application without a reset policy gets an exception with its position and the divergent offset",
        assumption: "",
        holds: |world, state| world.protocol.setting.bounds.reset.is_some() || !was_misinformed(state),
        applies: |world, state| {
            let must_throw = validates(world, state) && has_lost_record(state);
            world.protocol.setting.bounds.reset.is_none() && (must_throw || was_misinformed(state))
        },
    },
    Claim {
        id: "P5-errors",
        statement: "no error about a leader epoch reaches the application",
        assumption: "",
        holds: |_, state| without(state, fault::ERROR),
        applies: |_, state| has_wrong_epoch(state) || !without(state, fault::ERROR),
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
        holds: |world, state| !world.protocol.setting.bounds.read_committed || committed_once(state),
        applies: |world, state| {
            let has_read = state.actors.client.view.iter().any(|(_, record)| record.kind() == Kind::Transactional);
            world.protocol.setting.bounds.read_committed
                && (has_read && could_lose_marker(state) || !committed_once(state))
        },
    },
    Claim {
        id: "P5-blocked",
        statement: "a completed transaction never blocks read_committed consumers",
        assumption: CL,
        holds: |_, state| !dangles(state),
        applies: |_, state| could_lose_marker(state),
    },
    Claim {
        id: "P7d",
        statement: "position validation either completes or throws",
        assumption: "",
        holds: |_, state| without(state, fault::STUCK) && !is_stuck(state),
        applies: validates,
    },
    Claim {
        id: "P5-broker",
        statement: "a broker answers each request once, its records and offsets match its log, and an error states a true reason",
        assumption: "",
        holds: |_, state| state.violated & BROKER == 0,
        applies: |_, state| has_sent_request(state) || state.violated & BROKER != 0,
    },
    Claim {
        id: "P5-poll",
        statement: "poll returns exactly the fetched data records that the position passes, and throws only without a reset policy",
        assumption: "",
        holds: |_, state| state.violated & POLL == 0,
        applies: |_, state| state.actors.client.fetching != 0 || state.violated & POLL != 0,
    },
    Claim {
        id: "P5-position",
        statement: "a seek, commit, restart or reset takes effect, and otherwise only reading or a truncation moves the position",
        assumption: "",
        holds: |_, state| state.violated & POSITION == 0,
        applies: |_, state| has_sent_request(state) || state.violated & POSITION != 0,
    },
    Claim {
        id: "P7e",
        statement: "a polling consumer that knows its leader sends a request, and acts on a current response",
        assumption: "",
        holds: |_, state| state.violated & PROGRESS == 0,
        applies: |_, state| has_sent_request(state) || state.violated & PROGRESS != 0,
    },
    Claim {
        id: "P5-fenced",
        statement: "a broker serves only requests for its epoch and role, and a fetch gets every readable record, the preferred replica, or a truncation that its last epoch's end shows",
        assumption: "",
        holds: |_, state| state.violated & FENCED == 0,
        applies: |_, state| has_sent_request(state) || state.violated & FENCED != 0,
    },
    Claim {
        id: "P5-epochs",
        statement: "the position has the leader epoch of its last record or call, and requests carry the latest epoch that the consumer knows",
        assumption: "",
        holds: |_, state| state.violated & EPOCHS == 0,
        applies: |_, state| has_sent_request(state) || state.violated & EPOCHS != 0,
    },
];
