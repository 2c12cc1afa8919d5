//! The invariants of `KafkaReplication`, and corrected forms of those that cannot hold as written.
//!
//! | id | origin |
//! |---|---|
//! | `TypeOk` | the module, without the comparison of a record with the integer `Nil`, which TLC cannot evaluate |
//! | `WeakIsr`, `StrongIsr` | the module, unchanged |
//! | `LeaderInIsr` | the module; it is false in the initial state, which has no leader |
//! | `LeaderInIsrOrNone` | `LeaderInIsr`, restricted to states that have a leader |
//! | `IsrNonEmpty` | a comment on `ControllerShrinkIsr`; it is false, because that action can remove the last member |

use super::base::presumes_leadership;
use super::module::Tla;
use super::state::{Id, Ids, ROOM, Request, State};
use super::variants::Replication;
use fencepost_engine::protocol::Claim;
use fencepost_engine::world::{World, WorldState};

type At<'a> = (&'a World<Tla<Replication>>, &'a WorldState<Tla<Replication>>);

pub(crate) const CLAIMS: &[Claim<Tla<Replication>>] = &[
    Claim {
        id: "TypeOk",
        statement: "every variable has a value of its type",
        assumption: "the TLA+ module's comparison of a record with Nil is omitted",
        holds: |world, state| type_ok((world, state)),
        applies: |_, _| true,
    },
    Claim {
        id: "WeakIsr",
        statement: "every member of a leader's own ISR has the records below that leader's high watermark",
        assumption: "",
        holds: |world, state| exposed_is_on((world, state), |state, leader| state.replica(leader).isr()),
        applies: |world, state| some_exposes((world, state)),
    },
    Claim {
        id: "StrongIsr",
        statement: "every member of the quorum's ISR has the records below each leader's high watermark",
        assumption: "",
        holds: |world, state| exposed_is_on((world, state), |state, _| state.quorum_isr()),
        applies: |world, state| some_exposes((world, state)) && state.actors.quorum_isr() != Ids::EMPTY,
    },
    Claim {
        id: "LeaderInIsr",
        statement: "the quorum's leader is in the quorum's ISR",
        assumption: "",
        holds: |_, state| leads_in_isr(&state.actors).unwrap_or(false),
        applies: |_, _| true,
    },
    Claim {
        id: "LeaderInIsrOrNone",
        statement: "the quorum's leader, if there is one, is in the quorum's ISR",
        assumption: "",
        holds: |_, state| leads_in_isr(&state.actors).unwrap_or(true),
        applies: |_, state| leads_in_isr(&state.actors).is_some(),
    },
    Claim {
        id: "IsrNonEmpty",
        statement: "the quorum's ISR keeps its last member",
        assumption: "",
        holds: |_, state| state.actors.quorum_isr() != Ids::EMPTY,
        applies: |_, _| true,
    },
];

fn leads_in_isr(state: &State) -> Option<bool> {
    state.quorum_leader().map(|leader| state.quorum_isr().contains(leader))
}

/// Returns the replicas that consider themselves the leader, including stale leaders, and have a record below their high watermark.
fn exposing((world, state): At<'_>) -> impl Iterator<Item = Id> {
    let leaders = world.protocol.module().constants.all().filter(|id| presumes_leadership(&state.actors, id));
    leaders.filter(|id| state.actors.replica(id).high_watermark() > 0).iter()
}

fn some_exposes(at: At<'_>) -> bool {
    exposing(at).next().is_some()
}

/// Returns true if, for each leader, every replica that `isr` returns has the same records below that leader's high
/// watermark.
fn exposed_is_on(at: At<'_>, isr: impl Fn(&State, Id) -> Ids) -> bool {
    let state = &at.1.actors;
    exposing(at).all(|leader| {
        let log = state.replica(leader);
        isr(state, leader).iter().all(|member| log.shares_records(state.replica(member), log.high_watermark()))
    })
}

fn type_ok((world, state): At<'_>) -> bool {
    let constants = world.protocol.module().constants;
    let state = &state.actors;
    let known = |ids: Ids| ids.union(constants.all()) == constants.all();
    let leader_ok = |leader: Option<Id>| leader.map_or(0, |id| id.0 + 1) <= constants.replicas;
    let replica_ok = |id: Id| {
        let replica = state.replica(id);
        replica.is_clean()
            && replica.end() <= constants.log_size
            && replica.has_records_below(constants.max_records, constants.max_leader_epoch + 1)
            && replica.high_watermark() <= constants.log_size
            && replica.is_before(constants.max_leader_epoch + 1)
            && leader_ok(replica.leader())
            && known(replica.isr())
    };
    let request_ok = |request: Request| known(request.isr) && leader_ok(request.leader);
    state.next_epoch <= constants.max_leader_epoch + 1
        && state.next_record <= constants.max_records
        && constants.all().iter().all(replica_ok)
        && state.quorum_epoch().is_none_or(|epoch| epoch <= constants.max_leader_epoch)
        && leader_ok(state.quorum_leader())
        && known(state.quorum_isr())
        && (0..ROOM).all(|epoch| state.request(epoch).is_none_or(request_ok))
}
