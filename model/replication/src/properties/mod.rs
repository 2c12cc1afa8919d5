//! The safety and convergence properties of replication (`docs/protocols/replication.md` 9).
//!
//! Each property makes one of three assumptions:
//!
//! - **CL**: no election was unclean, and no crash lost a record.
//! - **LOSSY**: no election was unclean, and each replica that lost records had left the ISR before it returned. With
//!   eligible leader replicas, fewer than `min.insync.replicas` ISR or ELR members may also lose records.
//! - **ANY**: no restriction.
//!
//! An assumption fails only once the excluded event has happened on the path. Bounds that merely allow it do not count.
//!
//! The monitor records violations inside a step in [`Broker::wrong`](super::broker::Broker::wrong).

mod convergence;
mod logs;
mod progress;
mod responses;
mod steps;

pub use self::convergence::is_quiescent;
use self::convergence::{all_is_committed, everybody_is_in_sync, has_records, is_led, live_followers, may_commit};
pub(crate) use self::convergence::{at_rest, is_owed, is_periodic, steps_to_rest, unfinished_move};
use self::logs::{
    committed_agree, committed_end, in_sync_agree, in_sync_is_complete, is_covered, latest_is_monotone,
    leader_is_complete, one_writer_per_epoch, pairs,
};
pub(crate) use self::logs::{has_returned, lies_in, logs_match};
pub(crate) use self::progress::FAIRNESS;
pub(crate) use self::responses::{Breach, Observed};
pub(crate) use self::steps::may_truncate;
pub use self::steps::step_violations;
use super::Replication;
use super::message::Msg;
use super::monitor::wrong;
use super::replica_state::Role;
use fencepost_engine::condition::Condition;
use fencepost_engine::protocol::Claim;
use fencepost_engine::world::{World, WorldState};

type State = WorldState<Replication>;

/// The bits of the properties that are checked on steps. Each bit's index is the property's position in [`CLAIMS`].
mod bit_of {
    pub(super) const P3_EXACT: u32 = 1 << 7;
    pub(super) const P4A: u32 = 1 << 8;
    pub(super) const P6C: u32 = 1 << 15;
    pub(super) const P8A: u32 = 1 << 19;
    pub(super) const P8B: u32 = 1 << 20;
    pub(super) const P8C: u32 = 1 << 21;
    pub(super) const P8D: u32 = 1 << 22;
}

/// The properties that are checked on steps, one bit each.
pub(crate) const STEP_PROPERTIES: u32 =
    bit_of::P3_EXACT | bit_of::P4A | bit_of::P6C | bit_of::P8A | bit_of::P8B | bit_of::P8C | bit_of::P8D;

const CL: &str = "clean elections, and no record lost by a crash";
const LOSSY: &str = "clean elections; a replica that lost records was out of the in-sync set before it came back";

const UNCLEAN: Condition<Replication> = Condition::new(
    "after an unclean election",
    &["P1a", "P1b", "P1c", "P1d", "P2b", "P4b", "P4d", "P4e"],
    |_, state| state.actors.controller.unclean,
);
const LOST: Condition<Replication> =
    Condition::new("after a crash that loses records", &["P1a", "P1d", "P2b", "P4b", "P4d", "P4e"], |_, state| {
        state.actors.brokers().iter().any(|broker| broker.lost)
    });
/// With eligible leader replicas, KIP-966 promises to survive one replica less than `min.insync.replicas` that loses records.
/// The controller's sets only narrow this condition. They cannot excuse a loss that those faults do not.
const LOST_IN_SYNC: Condition<Replication> =
    Condition::new("after an electable replica returns with lost records", &["P1b", "P1c"], |world, state| {
        let bounds = &world.protocol.setting.bounds;
        let damaged = || state.actors.brokers().iter().map(|broker| u32::from(broker.lost)).sum::<u32>();
        state.actors.controller.beyond && (!bounds.elr || damaged() >= bounds.effective_min_isr())
    });

/// The events after which some properties are not claimed.
pub(crate) static CONDITIONS: &[Condition<Replication>] = &[UNCLEAN, LOST, LOST_IN_SYNC];

fn clean(world: &World<Replication>, state: &State) -> bool {
    !UNCLEAN.excuses(world, state) && !LOST.excuses(world, state)
}

fn lossy(world: &World<Replication>, state: &State) -> bool {
    !UNCLEAN.excuses(world, state) && !LOST_IN_SYNC.excuses(world, state)
}

fn under_clean(world: &World<Replication>, state: &State) -> bool {
    clean(world, state) && state.actors.brokers().iter().any(|broker| broker.committed_end() > 0)
}

fn under_lossy(world: &World<Replication>, state: &State) -> bool {
    lossy(world, state) && state.actors.brokers().iter().any(|broker| broker.committed_end() > 0)
}

/// Returns true if no broker's monitor has recorded the violation `fault`.
fn right(state: &State, fault: u8) -> bool {
    state.actors.brokers().iter().all(|broker| broker.wrong & fault == 0)
}

/// The properties that check today's mechanism. The others are promises to clients.
pub(crate) const MECHANISM_CHECKS: &[&str] =
    &["P1c", "P2a", "P2b", "P3", "P3'", "P4a", "P4b", "P4e", "P6a", "P6b", "P6c", "P7a", "P7b", "P8b", "P8c"];

/// The descriptive name of each property.
pub(crate) const NAMES: &[(&str, &str)] = &[
    ("P1a", "one-commit-per-offset"),
    ("P1b", "leader-has-committed"),
    ("P1c", "isr-has-committed"),
    ("P1d", "no-acked-record-lost"),
    ("P2a", "logs-match-by-epoch"),
    ("P2b", "isr-logs-agree"),
    ("P3", "follower-log-is-prefix"),
    ("P3'", "truncation-is-minimal"),
    ("P4a", "watermark-monotonic"),
    ("P4b", "watermark-replicated"),
    ("P4c", "follower-watermark-bounded"),
    ("P4d", "latest-offset-monotonic"),
    ("P4e", "committed-not-truncated"),
    ("P6a", "one-leader-per-epoch"),
    ("P6b", "one-writer-per-epoch"),
    ("P6c", "broker-epochs-monotonic"),
    ("P7a", "replicas-catch-up"),
    ("P7b", "truncation-ends"),
    ("P7c", "watermark-reaches-end"),
    ("P8a", "produce-response-correct"),
    ("P8b", "replica-response-correct"),
    ("P8c", "controller-response-correct"),
    ("P8d", "election-takes-effect"),
];

/// All properties of the replication model, P1a to P8d.
pub static CLAIMS: &[Claim<Replication>] = &[
    Claim {
        id: "P1a",
        statement: "no two records are ever committed at one offset",
        assumption: CL,
        holds: |world, state| !clean(world, state) || right(state, wrong::P1A) && committed_agree(state),
        applies: under_clean,
    },
    Claim {
        id: "P1b",
        statement: "a live leader that has applied its election holds every committed record",
        assumption: LOSSY,
        holds: |world, state| !lossy(world, state) || leader_is_complete(state, |_| u8::MAX),
        applies: under_lossy,
    },
    Claim {
        id: "P1c",
        statement: "every in-sync and every eligible replica holds every committed record",
        assumption: LOSSY,
        holds: |world, state| !lossy(world, state) || in_sync_is_complete(state),
        applies: under_lossy,
    },
    Claim {
        id: "P1d",
        statement: "a live leader that has applied its election holds every acknowledged record",
        assumption: CL,
        holds: |world, state| !clean(world, state) || leader_is_complete(state, |broker| broker.acked),
        applies: |world, state| clean(world, state) && state.actors.brokers().iter().any(|broker| broker.acked != 0),
    },
    Claim {
        id: "P2a",
        statement: "two replicas with the same epoch at an offset have the same log up to there",
        assumption: "a restarted leader never keeps its leader epoch",
        holds: |_, state| pairs(state).all(|(one, other)| logs_match(&one.log, &other.log)),
        applies: |_, state| pairs(state).any(|(one, other)| one.log.end > 0 && other.log.end > 0),
    },
    Claim {
        id: "P2b",
        statement: "the logs of in-sync replicas are equal below their high watermarks",
        assumption: CL,
        holds: |world, state| !clean(world, state) || in_sync_agree(state),
        applies: under_clean,
    },
    Claim {
        id: "P3",
        statement: "a fetch in the leader's epoch returns records only if the follower's log is a prefix of the leader's",
        assumption: "a restarted leader never keeps its leader epoch",
        holds: |_, state| right(state, wrong::P3),
        applies: |_, state| {
            state.network.iter().any(|one| matches!(one.msg, Msg::Fetch { sent, .. } if
                state.actors.brokers().get(usize::from(one.dst)).is_some_and(|leader| leader.leader_epoch == sent.epoch)))
        },
    },
    Claim {
        id: "P3'",
        statement: "truncation by leader epoch keeps the prefix that the follower shares with the leader",
        assumption: "there is a leader epoch to compare",
        holds: |_, state| state.violated & bit_of::P3_EXACT == 0,
        applies: |_, state| state.network.iter().any(|one| may_truncate(&one.msg)),
    },
    Claim {
        id: "P4a",
        statement: "a leader's high watermark never decreases within its epoch, and every high watermark is within its log",
        assumption: "",
        holds: |_, state| {
            state.violated & bit_of::P4A == 0
                && state.actors.brokers().iter().all(|one| !one.up || lies_in(one.high, &one.log))
                && state.actors.brokers().iter().all(|one| lies_in(one.future.high, &one.future.log))
        },
        applies: |_, state| state.actors.brokers().iter().any(|broker| broker.leads() && broker.high > 0),
    },
    Claim {
        id: "P4b",
        statement: "the log of every member of a leader's maximal ISR reaches the leader's high watermark",
        assumption: CL,
        holds: |world, state| {
            !clean(world, state) || state.actors.brokers().iter().all(|broker| is_covered(state, broker))
        },
        applies: under_clean,
    },
    Claim {
        id: "P4c",
        statement: "a follower's high watermark is not above what a leader has shown to be committed",
        assumption: "",
        holds: |_, state| {
            let shown = committed_end(state);
            let mut followers = state.actors.brokers().iter().filter(|one| one.up && one.role == Role::Follower);
            followers.all(|broker| broker.high <= shown)
        },
        applies: |_, state| {
            state.actors.brokers().iter().any(|broker| broker.role == Role::Follower && broker.high > 0)
        },
    },
    Claim {
        id: "P4d",
        statement: "the latest offset that the current leader reports to clients is committed, and never decreases",
        assumption: CL,
        holds: |world, state| !clean(world, state) || latest_is_monotone(world, state),
        applies: under_clean,
    },
    Claim {
        id: "P4e",
        statement: "no replica truncates below its own high watermark",
        assumption: CL,
        holds: |world, state| !clean(world, state) || right(state, wrong::P4E),
        applies: under_clean,
    },
    Claim {
        id: "P6a",
        statement: "two brokers never lead in the same epoch",
        assumption: "",
        holds: |_, state| {
            pairs(state).all(|(one, other)| !one.leads() || !other.leads() || one.leader_epoch != other.leader_epoch)
        },
        applies: |_, state| state.actors.controller.now.epoch > 0,
    },
    Claim {
        id: "P6b",
        statement: "all records of an epoch were first appended by one broker",
        assumption: "",
        holds: |_, state| one_writer_per_epoch(state),
        applies: |_, state| state.actors.brokers().iter().any(|broker| broker.log.end > broker.log.start),
    },
    Claim {
        id: "P6c",
        statement: "a running broker's epochs never decrease, and a new leader epoch comes with a new partition epoch",
        assumption: "",
        holds: |_, state| state.violated & bit_of::P6C == 0,
        applies: |_, state| state.actors.controller.now.partition_epoch > 0,
    },
    Claim {
        id: "P7a",
        statement: "in a quiescent state, every live and unfenced replica is in the ISR and has reached the leader's log end, and every move between disks has ended",
        assumption: "the leader is running",
        holds: |world, state| {
            at_rest(world, state)
                .is_none_or(|rest| !is_led(&rest) || everybody_is_in_sync(&rest) && unfinished_move(&rest).is_none())
        },
        applies: |world, state| {
            at_rest(world, state).is_some_and(|rest| is_led(&rest) && live_followers(&rest).next().is_some())
        },
    },
    Claim {
        id: "P7b",
        statement: "a follower with N leader epochs receives at most N + 1 diverging or out-of-range responses in a row",
        assumption: "",
        holds: |_, state| right(state, wrong::P7B),
        applies: |_, state| state.network.iter().any(|one| may_truncate(&one.msg)) || !right(state, wrong::P7B),
    },
    Claim {
        id: "P7c",
        statement: "in a quiescent state, the high watermark is at the log's end, and no producer waits",
        assumption: "the leader and all unfenced ISR members are running, and they satisfy min.insync.replicas",
        holds: |world, state| {
            at_rest(world, state).is_none_or(|rest| !may_commit(world, &rest) || all_is_committed(&rest))
        },
        applies: |world, state| {
            at_rest(world, state).is_some_and(|rest| may_commit(world, &rest) && has_records(&rest))
        },
    },
    Claim {
        id: "P8a",
        statement: "a write is appended and answered once: with success for its own record and a large enough ISR, or with a true error",
        assumption: "",
        holds: |_, state| state.violated & bit_of::P8A == 0,
        applies: |_, state| {
            state.violated & bit_of::P8A != 0 || state.actors.brokers().iter().any(|broker| broker.acked != 0)
        },
    },
    Claim {
        id: "P8b",
        statement: "only the leader of a request's epoch serves it, with its own records and offsets, and every error is true",
        assumption: "",
        holds: |_, state| state.violated & bit_of::P8B == 0,
        applies: |_, state| {
            state.violated & bit_of::P8B != 0 || state.network.iter().any(|one| matches!(one.msg, Msg::Fetch { .. }))
        },
    },
    Claim {
        id: "P8c",
        statement: "the controller stores what it accepts, returns only true errors, and elects an available replica if one is complete",
        assumption: "",
        holds: |_, state| state.violated & bit_of::P8C == 0,
        applies: |_, state| state.violated & bit_of::P8C != 0 || state.actors.controller.now.partition_epoch > 0,
    },
    Claim {
        id: "P8d",
        statement: "an election that the operator requests gives the partition the requested leader",
        assumption: "",
        holds: |_, state| state.violated & bit_of::P8D == 0,
        applies: |_, state| state.violated & bit_of::P8D != 0 || state.actors.controller.now.partition_epoch > 0,
    },
];
