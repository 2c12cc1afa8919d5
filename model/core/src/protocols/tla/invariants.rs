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
use super::state::{Id, Ids, ROOM, Record, Request, State};
use super::variants::Replication;
use crate::engine::protocol::Claim;
use crate::engine::world::{World, WorldState};

type At<'a> = (&'a World<Tla<Replication>>, &'a WorldState<Tla<Replication>>);

pub(super) const CLAIMS: &[Claim<Tla<Replication>>] = &[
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

/// Returns the replicas that consider themselves the leader, including stale leaders.
fn leaders((world, state): At<'_>) -> impl Iterator<Item = Id> + '_ {
    let replicas = world.protocol.module().constants.all();
    replicas.iter().filter(|id| presumes_leadership(&state.actors, *id))
}

fn some_exposes(at: At<'_>) -> bool {
    leaders(at).any(|leader| at.1.actors.replica(leader).high_watermark() > 0)
}

/// Returns true if, for each leader, every replica that `isr` returns has the same records below that leader's high
/// watermark.
fn exposed_is_on(at: At<'_>, isr: impl Fn(&State, Id) -> Ids) -> bool {
    let state = &at.1.actors;
    leaders(at).all(|leader| {
        let log = state.replica(leader);
        let lacks = |member| !log.shares_records(state.replica(member), log.high_watermark());
        none(|id| isr(state, leader).contains(Id(id)) & lacks(Id(id)))
    })
}

/// True if `test` is false for every replica, offset or epoch that a state has room for. It always asks them all, because a loop
/// whose length depends on the state is slower.
#[inline]
fn none(test: impl Fn(u8) -> bool) -> bool {
    !(0..ROOM).fold(false, |found, index| found | test(index))
}

#[expect(clippy::needless_bitwise_bool, reason = "a branch on the state is slower")]
fn type_ok((world, state): At<'_>) -> bool {
    let constants = world.protocol.module().constants;
    let state = &state.actors;
    let known = |ids: Ids| ids.union(constants.all()) == constants.all();
    let replica_ok = |id: Id| {
        let replica = state.replica(id);
        let is_wrong =
            |record: Record| (record.id >= constants.max_records) | (record.epoch > constants.max_leader_epoch);
        replica.is_clean()
            && replica.end() <= constants.log_size
            && none(|offset| replica.record(offset).is_some_and(is_wrong))
            && replica.high_watermark() <= constants.log_size
            && replica.epoch().is_none_or(|epoch| epoch <= constants.max_leader_epoch)
            && replica.leader().is_none_or(|leader| constants.all().contains(leader))
            && known(replica.isr())
    };
    let request_ok =
        |request: Request| known(request.isr) && request.leader.is_none_or(|leader| constants.all().contains(leader));
    state.next_epoch <= constants.max_leader_epoch + 1
        && state.next_record <= constants.max_records
        && constants.all().iter().all(replica_ok)
        && state.quorum_epoch().is_none_or(|epoch| epoch <= constants.max_leader_epoch)
        && state.quorum_leader().is_none_or(|leader| constants.all().contains(leader))
        && known(state.quorum_isr())
        && none(|epoch| state.request(epoch).is_some_and(|request| !request_ok(request)))
}
