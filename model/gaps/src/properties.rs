//! The properties of a log with gaps. [`violations`](super::violations) decides each of them.

use super::Gaps;
use super::cluster::{Cluster, Replica, Step};
use super::log::{Kind, Offset};
use super::violations::{
    caught_up, different_value, exposed_record, hanging_transaction, lost_value, lost_values, stuck_follower,
    uncommitted_record, undeleted_record, unrequested_deletion, watermark_outside_log,
};
use fencepost_engine::condition::Condition;
use fencepost_engine::protocol::Claim;
use fencepost_engine::world::WorldState;

/// The properties that check today's mechanism. The others are promises to clients.
pub(crate) const MECHANISM_CHECKS: &[&str] = &["G5", "G6"];

pub(crate) const NAMES: &[(&str, &str)] = &[
    ("G1", "committed-value-kept"),
    ("G2", "replicas-serve-same-values"),
    ("G3", "only-committed-records-served"),
    ("G4", "no-phantom-transaction"),
    ("G5", "replicas-rejoin-isr"),
    ("G6", "watermark-within-log"),
    ("G7", "deleted-records-stay-deleted"),
    ("G8", "log-follows-requests"),
    ("G9", "open-transaction-hidden"),
];

/// The bit of `committed-value-kept` in `WorldState::violated`, which is its index in [`CLAIMS`].
const G1: u32 = 1;

const CLEAN: &str = "clean elections";
const UNCLEAN: Condition<Gaps> = Condition::new("after an unclean election", &["G1", "G3", "G4", "G7"], |_, state| {
    state.actors.history.had_unclean_election
});

pub(crate) static CONDITIONS: &[Condition<Gaps>] = &[UNCLEAN];

pub(crate) static CLAIMS: &[Claim<Gaps>] = &[
    Claim {
        id: "G1",
        statement: "each ISR member has each key's latest committed value, unless DeleteRecords or retention has removed it",
        assumption: CLEAN,
        holds: |world, state| {
            UNCLEAN.excuses(world, state) || state.violated & G1 == 0 && lost_value(&state.actors).is_none()
        },
        applies: |world, state| {
            !UNCLEAN.excuses(world, state) && (has_committed(&state.actors, Kind::Plain) || state.violated & G1 != 0)
        },
    },
    Claim {
        id: "G2",
        statement: "a follower that has caught up serves the same latest values as the leader",
        assumption: "",
        holds: |_, state| different_value(&state.actors).is_none(),
        applies: |_, state| state.actors.leader_log().end > 0 && caught_up(&state.actors).next().is_some(),
    },
    Claim {
        id: "G3",
        statement: "every record that a replica serves was committed",
        assumption: CLEAN,
        holds: |world, state| UNCLEAN.excuses(world, state) || uncommitted_record(&state.actors).is_none(),
        applies: |world, state| !UNCLEAN.excuses(world, state) && state.actors.history.end() > 0,
    },
    Claim {
        id: "G4",
        statement: "a transaction that is open at an ISR member's high watermark is open there in the committed log",
        assumption: CLEAN,
        holds: |world, state| UNCLEAN.excuses(world, state) || hanging_transaction(&state.actors).is_none(),
        applies: |world, state| {
            !UNCLEAN.excuses(world, state) && state.actors.replicas.iter().any(|replica| replica.log.open.is_some())
        },
    },
    Claim {
        id: "G5",
        statement: "once faults end, every replica catches up, joins the ISR and serves its whole log",
        assumption: "",
        holds: |world, state| stuck_follower(&state.actors, world.protocol.setting()).is_none(),
        applies: |_, state| state.actors.leader_log().end > 0,
    },
    Claim {
        id: "G6",
        statement: "the high watermark is between the log start offset and the log end offset",
        assumption: "",
        holds: |_, state| watermark_outside_log(&state.actors).is_none(),
        applies: |_, state| state.actors.replicas.iter().any(|replica| replica.log.start > 0),
    },
    Claim {
        id: "G7",
        statement: "after DeleteRecords has succeeded, no leader serves the deleted records",
        assumption: CLEAN,
        holds: |world, state| UNCLEAN.excuses(world, state) || undeleted_record(&state.actors).is_none(),
        applies: |world, state| !UNCLEAN.excuses(world, state) && state.actors.history.deleted > 0,
    },
    Claim {
        id: "G8",
        statement: "a write is appended as it was sent and committed only with min.insync.replicas, and a deletion is applied and answered as requested",
        assumption: "",
        holds: |_, state| state.actors.history.breach.is_none(),
        applies: |_, state| state.actors.leader_log().end > 0 || state.actors.history.breach.is_some(),
    },
    Claim {
        id: "G9",
        statement: "no replica's last stable offset passes a transaction's record before its high watermark passes the marker",
        assumption: "",
        holds: |_, state| exposed_record(&state.actors).is_none(),
        applies: |_, state| {
            has_committed(&state.actors, Kind::Transactional) || exposed_record(&state.actors).is_some()
        },
    },
];

/// The offsets of the committed records that a state which violates `committed-value-kept` has lost.
pub(crate) fn lost_offsets(state: &WorldState<Gaps>) -> impl Iterator<Item = Offset> {
    let highest_start = state.actors.replicas.iter().map(Replica::highest_start).fold(0, Offset::max);
    let deleted = if state.violated & G1 == 0 { 0..0 } else { 0..highest_start };
    deleted.chain(lost_values(&state.actors).map(|(_, record)| record.offset))
}

pub(crate) fn step_violations(before: &Cluster, step: Step, after: &Cluster) -> u32 {
    unrequested_deletion(before, step, after).map_or(0, |_| G1)
}

fn has_committed(cluster: &Cluster, kind: Kind) -> bool {
    cluster.history.committed.iter().any(|batch| batch.kind == kind)
}
