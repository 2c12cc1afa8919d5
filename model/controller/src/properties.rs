//! The properties of the controller model. [`Cluster`] has the tests behind them.

use super::Controller;
use super::cluster::Cluster;
use super::metadata::Set;
use super::setting::Bounds;
use fencepost_engine::condition::Condition;
use fencepost_engine::protocol::Claim;
use fencepost_engine::world::{World, WorldState};

type System = WorldState<Controller>;

/// The properties that check today's mechanism. The others are promises to clients.
pub(crate) const MECHANISM_CHECKS: &[&str] = &["C2", "C7", "C11"];

pub(crate) const NAMES: &[(&str, &str)] = &[
    ("C1", "leader-has-acked"),
    ("C2", "electable-has-acked"),
    ("C3", "deleted-stays-deleted"),
    ("C4", "reassignment-ends-as-requested"),
    ("C5", "no-controller-exception"),
    ("C6", "leader-elected"),
    ("C7", "isr-becomes-full"),
    ("C8", "requests-take-effect"),
    ("C10", "responses-match-effects"),
    ("C11", "broker-requests-stored"),
    ("C9", "acked-records-survive"),
];

/// Kafka prefers a leader without some records to none at all (KIP-966, KAFKA-15582).
const fn beyond_promise(properties: &'static [&'static str]) -> Condition<Controller> {
    Condition::new("after as many replicas as the minimum ISR lose records", properties, |_, state| {
        state.actors.1.history.faults.permit_loss()
    })
}

static CONDITIONS: &[Condition<Controller>] = &[beyond_promise(&["C1", "C2", "C3"])];
static CONDITIONS_WITH_SURVIVAL: &[Condition<Controller>] = &[beyond_promise(&["C1", "C2", "C3", "C9"])];

/// `acked-records-survive` is checked only if the bounds ask for it. It stays last, so that a property has the same index in
/// all bounds.
pub(crate) fn claims(bounds: &Bounds) -> &'static [Claim<Controller>] {
    if bounds.acked_records_survive { CLAIMS } else { &CLAIMS[..CLAIMS.len() - 1] }
}

pub(crate) fn conditions(bounds: &Bounds) -> &'static [Condition<Controller>] {
    if bounds.acked_records_survive { CONDITIONS_WITH_SURVIVAL } else { CONDITIONS }
}

const KEPT: &str =
    "fewer replicas than the minimum ISR lose records (with ELR off, none does), or one has no fault at all";
const AT_REST: &str = "faults and requests have ended";

static CLAIMS: &[Claim<Controller>] = &[
    Claim {
        id: "C1",
        statement: "the leader has every acknowledged record",
        assumption: KEPT,
        holds: |world, state| {
            claimed(world, state).is_none_or(|all| all.leader().is_none_or(|(id, _)| all.missing(id).is_empty()))
        },
        applies: |world, state| {
            let is_tested = |all: Cluster<'_>| {
                all.leader().is_some_and(|(id, one)| one.leader_epoch > 0 || !all.missing(id).is_empty())
            };
            claimed(world, state).is_some_and(is_tested) && has_acknowledged(state)
        },
    },
    Claim {
        id: "C2",
        statement: "every replica that the controller could elect has every acknowledged record",
        assumption: KEPT,
        holds: |world, state| claimed(world, state).is_none_or(|all| all.unsafe_candidate().is_none()),
        applies: |world, state| {
            let has_changed = state.actors.0.image.partition.is_some_and(|partition| partition.partition_epoch > 0);
            let is_tested = |all: Cluster<'_>| has_changed || all.unsafe_candidate().is_some();
            has_acknowledged(state) && claimed(world, state).is_some_and(is_tested)
        },
    },
    Claim {
        id: "C3",
        statement: "no leader serves a record that DeleteRecords has reported as deleted",
        assumption: "a crash keeps the log start offset, which Kafka does not ensure, and the condition of C1 holds",
        holds: |world, state| claimed(world, state).is_none_or(|all| all.undeleting_leader().is_none()),
        applies: |world, state| {
            let has_new_leader = |all: Cluster<'_>| all.leader().is_some_and(|(_, leader)| leader.leader_epoch > 0);
            let is_tested = |all: Cluster<'_>| has_new_leader(all) || all.undeleting_leader().is_some();
            state.actors.1.history.deleted_below > 0 && claimed(world, state).is_some_and(is_tested)
        },
    },
    Claim {
        id: "C4",
        statement: "a reassignment ends with the requested replicas, or with the original ones if it is cancelled",
        assumption: "",
        holds: |world, state| !cluster(&world.protocol, state).has_wrong_replicas(),
        applies: |world, state| {
            let quorum = &state.actors.0;
            quorum.left.reassignments < world.protocol.setting.bounds.controller.reassignments
                && quorum.image.partition.is_some_and(|partition| !partition.is_reassigning())
        },
    },
    Claim {
        id: "C5",
        statement: "no request makes the controller throw an unexpected exception",
        assumption: "",
        holds: |_, state| !state.actors.0.told.exception,
        applies: |_, state| !state.network.is_empty() || state.actors.0.told.exception,
    },
    Claim {
        id: "C6",
        statement: "the leader serves the partition, and there is one if every replica is running and has its disk",
        assumption: AT_REST,
        holds: |world, state| !(cluster(&world.protocol, state).lacks_leader() && is_settled(world, state)),
        applies: |world, state| {
            let has_changed = state.actors.0.image.partition.is_some_and(|partition| partition.leader_epoch > 0);
            (has_changed || cluster(&world.protocol, state).lacks_leader()) && is_settled(world, state)
        },
    },
    Claim {
        id: "C7",
        statement: "every running replica with a working disk is in the ISR, if there is a leader",
        assumption: AT_REST,
        holds: |world, state| cluster(&world.protocol, state).outside_isr().is_empty() || !is_settled(world, state),
        applies: |world, state| {
            let has_changed = state.actors.0.image.partition.is_some_and(|partition| partition.partition_epoch > 0);
            has_changed && cluster(&world.protocol, state).leader().is_some() && is_settled(world, state)
        },
    },
    Claim {
        id: "C8",
        statement: "each accepted request has taken effect, if the brokers that it needs are running",
        assumption: AT_REST,
        holds: |world, state| {
            cluster(&world.protocol, state).unfinished_request().is_none() || !is_settled(world, state)
        },
        applies: |world, state| {
            let (bounds, (quorum, brokers)) = (&world.protocol.setting.bounds, &state.actors);
            let has_request = quorum.left.reassignments < bounds.controller.reassignments
                || quorum.left.settings < bounds.controller.settings
                || brokers.left.deletions < bounds.cluster.deletions
                || quorum.image.partition.is_none();
            has_request && is_settled(world, state)
        },
    },
    Claim {
        id: "C10",
        statement: "a request of a client or an operator has the effect that its response reports, each error is true, and settings and log start offsets follow only requests",
        assumption: "",
        holds: |world, state| cluster(&world.protocol, state).breach().is_none(),
        applies: |world, state| {
            let (all, bounds) = (cluster(&world.protocol, state), &world.protocol.setting.bounds);
            let has_request = all.brokers.left.writes < bounds.cluster.writes || all.brokers.history.deleted_below > 0;
            has_request || !state.network.is_empty() || all.breach().is_some()
        },
    },
    Claim {
        id: "C11",
        statement: "the controller stores a broker's request or rejects it with a true error, and fences a broker whose session has ended",
        assumption: "",
        holds: |_, state| state.actors.0.told.broker_breach.is_none(),
        applies: |_, state| !state.network.is_empty() || state.actors.0.told.broker_breach.is_some(),
    },
    Claim {
        id: "C9",
        statement: "every acknowledged record is still in some broker's log (KIP-966)",
        assumption: KEPT,
        holds: |world, state| claimed(world, state).is_none_or(|all| all.destroyed().is_empty()),
        applies: |world, state| {
            // A record is at risk only once a replica lacks it.
            let is_tested = |all: Cluster<'_>| {
                let replicas = all.quorum.image.partition.map_or(Set::EMPTY, |partition| partition.replicas.set());
                replicas.iter().any(|id| !all.missing(id).is_empty())
            };
            claimed(world, state).is_some_and(is_tested)
        },
    },
];

pub(crate) fn cluster<'a>(model: &'a Controller, state: &'a System) -> Cluster<'a> {
    Cluster { setting: &model.setting, quorum: &state.actors.0, brokers: &state.actors.1 }
}

/// The cluster, unless the properties about records are switched off.
fn claimed<'a>(world: &'a World<Controller>, state: &'a System) -> Option<Cluster<'a>> {
    (!CONDITIONS[0].excuses(world, state)).then(|| cluster(&world.protocol, state))
}

fn has_acknowledged(state: &System) -> bool {
    !state.actors.1.history.acknowledged.is_empty()
}

/// The model's controller stops at an exception, so the state after one shows nothing about convergence.
fn is_settled(world: &World<Controller>, state: &System) -> bool {
    !state.actors.0.told.exception && cluster(&world.protocol, state).is_at_rest()
}
