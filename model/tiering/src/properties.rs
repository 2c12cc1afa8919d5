//! The properties of tiered storage. [`violations`](super::violations) and [`promises`](super::promises) decide them.
//!
//! None has a condition. An unclean election excuses only the records that its winner lacks, and the history records those.

use super::Tiering;
use super::cluster::Cluster;
use super::log::Kind;
use super::violations::{
    exposed_abort, missing_upload, overdue_segment, stuck_follower, unacknowledged_record, unjustified_start,
    unreadable_record, unreadable_start, wrong_epoch, wrong_isolation, wrong_producer_state, wrong_record,
};
use fencepost_engine::protocol::Claim;

/// The properties that check today's mechanism. The others are promises to clients.
pub(crate) const MECHANISM_CHECKS: &[&str] = &["T6", "T7", "T8", "T9"];

pub(crate) const NAMES: &[(&str, &str)] = &[
    ("T1", "committed-record-readable"),
    ("T2", "log-start-justified"),
    ("T3", "response-has-committed-records"),
    ("T4", "response-lists-aborts"),
    ("T5", "log-start-readable"),
    ("T6", "replicas-have-same-epochs"),
    ("T7", "replicas-have-same-producers"),
    ("T8", "followers-catch-up"),
    ("T9", "closed-segments-uploaded"),
    ("T10", "old-segments-expire"),
    ("T11", "leader-follows-requests"),
    ("T12", "fetch-stops-at-open-transaction"),
];

/// The bit of `leader-follows-requests` among the violations of a step.
pub(crate) const T11: u32 = 1 << 10;

pub(crate) static CLAIMS: &[Claim<Tiering>] = &[
    Claim {
        id: "T1",
        statement: "each ISR member could serve every committed record from its log start offset on",
        assumption: "",
        holds: |world, state| unreadable_record(&state.actors, world.protocol.setting()).is_none(),
        applies: |_, state| has_remote_range(&state.actors),
    },
    Claim {
        id: "T2",
        statement: "an ISR member's log start offset rises only as far as retention or the operator has allowed",
        assumption: "",
        holds: |world, state| unjustified_start(&state.actors, world.protocol.setting()).is_none(),
        applies: |_, state| !state.actors.history.committed.is_empty(),
    },
    Claim {
        id: "T3",
        statement: "every record in a fetch response is the committed one",
        assumption: "",
        holds: |world, state| wrong_record(&state.actors, world.protocol.setting()).is_none(),
        applies: |_, state| has_remote_range(&state.actors),
    },
    Claim {
        id: "T4",
        statement: "a fetch response lists the transaction of every aborted record in it",
        assumption: "",
        holds: |world, state| exposed_abort(&state.actors, world.protocol.setting()).is_none(),
        applies: |_, state| state.actors.history.committed.iter().any(|record| record.kind == Kind::Abort),
    },
    Claim {
        id: "T5",
        statement: "an ISR member's log start offset has passed the deleted records, so that a consumer can start there",
        assumption: "",
        holds: |world, state| unreadable_start(&state.actors, world.protocol.setting()).is_none(),
        applies: |_, state| state.actors.history.removable > 0 && !state.actors.remote.segments.is_empty(),
    },
    Claim {
        id: "T6",
        statement: "each ISR member knows the leader epoch of every committed record, however it obtained its log",
        assumption: "",
        holds: |_, state| wrong_epoch(&state.actors).is_none(),
        applies: |_, state| !state.actors.history.committed.is_empty(),
    },
    Claim {
        id: "T7",
        statement: "each replica's producer state has the open transaction of its log",
        assumption: "",
        holds: |_, state| wrong_producer_state(&state.actors).is_none(),
        applies: |_, state| state.actors.leader_log().open().is_some(),
    },
    Claim {
        id: "T8",
        statement: "once faults end, every follower catches up and joins the ISR, without further writes",
        assumption: "",
        holds: |world, state| stuck_follower(&state.actors, world.protocol.setting()).is_none(),
        applies: |_, state| state.actors.leader_log().end() > 0,
    },
    Claim {
        id: "T9",
        statement: "once faults end, the remote tier serves every closed segment of the leader below its last stable offset",
        assumption: "",
        holds: |world, state| missing_upload(&state.actors, world.protocol.setting()).is_none(),
        applies: |_, state| state.actors.copies() && state.actors.leader_log().segments.len() > 1,
    },
    Claim {
        id: "T10",
        statement: "once faults end and all remote segments have expired, the log start offset passes them",
        assumption: "",
        holds: |world, state| overdue_segment(&state.actors, world.protocol.setting()).is_none(),
        applies: |_, state| {
            state.actors.remote.segments.iter().any(|one| state.actors.history.is_expired(&one.records))
        },
    },
    Claim {
        id: "T11",
        statement: "each write, deletion, election and setting has exactly its effect on the leader, and a replicated write is acknowledged",
        assumption: "",
        holds: |world, state| {
            state.violated & T11 == 0 && unacknowledged_record(&state.actors, world.protocol.setting()).is_none()
        },
        applies: |_, state| state.actors.leader_log().end() > 0,
    },
    Claim {
        id: "T12",
        statement: "a read_committed fetch stops exactly at the open transaction",
        assumption: "",
        holds: |world, state| wrong_isolation(&state.actors, world.protocol.setting()).is_none(),
        applies: |_, state| state.actors.leader_log().open().is_some(),
    },
];

/// True if an ISR member would serve a record from the remote tier.
fn has_remote_range(cluster: &Cluster) -> bool {
    cluster.replicas.iter().any(|replica| replica.in_isr && replica.log.start < replica.log.base())
}
