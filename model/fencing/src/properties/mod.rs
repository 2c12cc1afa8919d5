//! The safety and liveness properties of the fencing protocol (`docs/protocols/fencing.md` 8).

mod convergence;
mod in_flight;
mod progress;
mod steps;

pub(crate) use self::convergence::is_owed;
pub use self::convergence::is_quiescent;
use self::convergence::{
    clients_are_members, converged, has_handed_over, has_rebalanced, has_rejoined, has_revoked, hopeless, is_judged,
    is_waiting, keeps_crashed, owners_get_through, revocations_end,
};
pub use self::convergence::{departed, outsider};
pub use self::in_flight::commits;
use self::in_flight::{
    Offence, accepted, before_grant, fetched_too_early, gone, held_throughout, is_for_free_partition, legal, released,
    retries, zombie,
};
pub(crate) use self::in_flight::{accepts_unknown_epoch, owner_that_fences};
pub use self::in_flight::{culprit, revival};
pub(crate) use self::progress::FAIRNESS;
pub use self::steps::step_violations;
use super::Fencing;
use super::consumer::{Consumer, Life};
use super::coordinator::{Coordinator, Member};
use super::fail_over::MISSING;
use super::message::{Commit, Msg};
use super::partitions::Partitions;
use fencepost_engine::condition::Condition;
use fencepost_engine::protocol::{Claim, Protocol};
use fencepost_engine::world::WorldState;

type State = WorldState<Fencing>;

/// The bits in `WorldState::violated` for properties that are checked on steps. Each bit is the property's index in
/// [`CLAIMS`].
pub mod bit {
    /// The bit for `release-before-handover`.
    pub const S2: u32 = 1 << 1;
    /// The bit for `group-epochs-monotonic`.
    pub const S6: u32 = 1 << 7;
    /// The bit for `rejection-changes-nothing`.
    pub const S8: u32 = 1 << 9;
    /// The bit for `new-owner-sees-commits`.
    pub const S9: u32 = 1 << 10;
    /// The bit for `commits-survive-fail-over`.
    pub const S10: u32 = 1 << 11;
    /// The bit for `latest-commit-wins`.
    pub const S12: u32 = 1 << 13;
    /// The bit for `no-implicit-release`.
    pub const S13: u32 = 1 << 14;
    /// The bit for `commit-takes-effect`.
    pub(crate) const S14: u32 = 1 << 21;
    /// The bit for `fetch-returns-committed`.
    pub(crate) const S15: u32 = 1 << 22;
    /// The bit for `heartbeat-takes-effect`.
    pub(crate) const S16: u32 = 1 << 23;
    /// The bit for `response-fits-request`.
    pub(crate) const S17: u32 = 1 << 24;
    /// The bit for `outsider-commit-fenced`.
    pub(crate) const S18: u32 = 1 << 25;
    /// The bit for `client-follows-responses`.
    pub(crate) const S19: u32 = 1 << 26;
    /// The bit for `fetch-needs-member-epoch`.
    pub(crate) const S22: u32 = 1 << 29;
    /// The bit for `membership-follows-requests`.
    pub(crate) const S23: u32 = 1 << 30;
    pub(crate) const ALL: u32 = S2 | S6 | S8 | S9 | S10 | S12 | S13 | S14 | S15 | S16 | S17 | S18 | S19 | S22 | S23;
}

/// The properties that are checked on steps, one bit each.
pub(crate) const STEP_PROPERTIES: u32 = bit::ALL;

const QUIET: &str = "no message is in flight, no fault or target change remains, and heartbeats change nothing";

/// Suspends the liveness properties while a departed or stuck member blocks the group. Kafka would time it out, but the
/// configuration allows no more timeouts.
const NO_TIMEOUT: Condition<Fencing> = Condition::new(
    "while a departed or stuck member is in the group and the bounds allow no timeout for it",
    &["L1", "L2", "L3", "L6"],
    |world, state| hopeless(world, state) && Fencing::is_quiescent(world, state),
);

pub(crate) static CONDITIONS: &[Condition<Fencing>] = &[NO_TIMEOUT];

/// The properties that check today's mechanism. The others are promises to clients.
pub(crate) const MECHANISM_CHECKS: &[&str] = &["S5", "S6", "L2", "L3", "S16", "S19", "S22"];

/// The descriptive name of each property.
pub(crate) const NAMES: &[(&str, &str)] = &[
    ("S1", "one-owner-per-partition"),
    ("S2", "release-before-handover"),
    ("S3", "no-zombie-commit"),
    ("S3'", "no-old-epoch-zombie-commit"),
    ("S4", "owner-commit-accepted"),
    ("S4'", "held-partition-commit-accepted"),
    ("S5", "group-epochs-ordered"),
    ("S6", "group-epochs-monotonic"),
    ("S7", "no-commit-before-assignment"),
    ("S8", "rejection-changes-nothing"),
    ("S9", "new-owner-sees-commits"),
    ("S10", "commits-survive-fail-over"),
    ("S11", "removed-member-fenced"),
    ("S12", "latest-commit-wins"),
    ("S13", "no-implicit-release"),
    ("L1", "group-converges"),
    ("L2", "revocation-ends"),
    ("L3", "release-wait-ends"),
    ("L4", "owner-can-commit"),
    ("L5", "fenced-client-rejoins"),
    ("L6", "crashed-client-removed"),
    ("S14", "commit-takes-effect"),
    ("S15", "fetch-returns-committed"),
    ("S16", "heartbeat-takes-effect"),
    ("S17", "response-fits-request"),
    ("S18", "outsider-commit-fenced"),
    ("S19", "client-follows-responses"),
    ("S20", "retried-commit-owned"),
    ("S21", "former-owner-fenced"),
    ("S22", "fetch-needs-member-epoch"),
    ("S23", "membership-follows-requests"),
];

/// All fencing properties: safety (S1 to S23) and liveness (L1 to L6). The test for quiescence is expensive, so it
/// comes last where it can.
pub static CLAIMS: &[Claim<Fencing>] = &[
    Claim {
        id: "S1",
        statement: "a partition has at most one owner",
        assumption: "",
        holds: |_, state| exclusive(now(state)),
        applies: |_, state| revoking(state) && now(state).slots().count() > 1 || !exclusive(now(state)),
    },
    Claim {
        id: "S2",
        statement: "a partition changes owner only after the old owner releases it, leaves or is removed",
        assumption: "fail-overs are exempt, because they revert to the high watermark",
        holds: |_, state| state.violated & bit::S2 == 0,
        applies: |_, state| revoking(state) || state.violated & bit::S2 != 0,
    },
    Claim {
        id: "S3",
        statement: "no commit is accepted for a partition that another member owns",
        assumption: "the client owned the partition when it first sent the commit",
        holds: |world, state| Offence::Zombie.find(world, state).is_none(),
        applies: |_, state| commits(state).any(|(commit, _)| zombie(now(state), &commit)),
    },
    Claim {
        id: "S3'",
        statement: "no commit with an older member epoch is accepted for a partition that another member owns",
        assumption: "the client owned the partition when it first sent the commit",
        holds: |world, state| Offence::OldEpochZombie.find(world, state).is_none(),
        applies: |_, state| {
            commits(state)
                .any(|(commit, _)| zombie(now(state), &commit) && commit.epoch < now(state).member(commit.slot).epoch)
        },
    },
    Claim {
        id: "S4",
        statement: "the owner's commit is accepted if its epoch is between the assignment epoch and the member epoch",
        assumption: "the client does not retry a rejected commit, as client-listener does",
        holds: |world, state| Offence::Owner.find(world, state).is_none(),
        applies: |world, state| {
            !retries(world)
                && commits(state).any(|(commit, _)| {
                    legal(now(state), &commit) && commit.epoch < now(state).member(commit.slot).epoch
                })
        },
    },
    Claim {
        id: "S4'",
        statement: "a commit is accepted if the client has owned the partition ever since it created the commit",
        assumption: "the member is in the group, and the configuration tracks client-side ownership",
        holds: |world, state| Offence::Holder.find(world, state).is_none(),
        applies: |world, state| {
            commits(state).any(|(commit, _)| {
                held_throughout(world, state, &commit) && commit.epoch < now(state).member(commit.slot).epoch
            })
        },
    },
    Claim {
        id: "S5",
        statement: "assignment epoch of a partition <= member epoch <= target epoch <= group epoch",
        assumption: "the member's epoch is positive",
        holds: |_, state| epochs_ordered(now(state)),
        applies: |_, state| now(state).assignment_epoch < now(state).group_epoch || !epochs_ordered(now(state)),
    },
    Claim {
        id: "S6",
        statement: "epochs never decrease, and an assignment epoch increases exactly when the partition is assigned again",
        assumption: "fail-overs, a static member's leave and brokers without assignment epochs are exempt",
        holds: |_, state| state.violated & bit::S6 == 0,
        applies: |_, state| revoking(state) || state.violated & bit::S6 != 0,
    },
    Claim {
        id: "S7",
        statement: "a commit with an epoch from before the partition's latest assignment is rejected",
        assumption: "",
        holds: |world, state| Offence::BeforeAssignment.find(world, state).is_none(),
        applies: |_, state| commits(state).any(|(commit, _)| before_grant(now(state), &commit)),
    },
    Claim {
        id: "S8",
        statement: "a rejected request changes no offset, epoch, subscription or assignment",
        assumption: "",
        holds: |_, state| state.violated & bit::S8 == 0,
        applies: |world, state| {
            // A rejected commit can change something only in configurations that track committed offsets.
            let stores = world.protocol.setting.bounds.tracks_offsets();
            state.violated & bit::S8 != 0
                || state.network.iter().any(|envelope| matches!(envelope.msg, Msg::HeartbeatRefusal { .. }))
                || stores && commits(state).any(|commit| !accepted(world, state, commit))
        },
    },
    Claim {
        id: "S9",
        statement: "a new owner's offset fetch reflects every commit of earlier owners",
        assumption: "the fetch asks for stable offsets",
        holds: |world, state| state.violated & bit::S9 == 0 && !fetched_too_early(world, state),
        applies: |_, state| {
            let has_commit = |partition: u8| {
                let index = usize::from(partition);
                now(state).committed[index] != 0
                    || now(state).staged[index] != 0
                    || commits(state).any(|(commit, _)| commit.partitions.contains(partition))
            };
            now(state).fetched.iter().any(has_commit) || state.violated & bit::S9 != 0
        },
    },
    Claim {
        id: "S10",
        statement: "acknowledged writes survive a fail-over, and the new coordinator accepts no commit from before a partition's assignment",
        assumption: "",
        holds: |_, state| state.violated & bit::S10 == 0,
        applies: |world, state| {
            let can_fail_over = now(state).fail_overs < world.protocol.setting.bounds.fail_overs;
            can_fail_over && now(state).acknowledged.iter().any(|id| *id != 0) || state.violated & bit::S10 != 0
        },
    },
    Claim {
        id: "S11",
        statement: "a commit from a removed member is rejected",
        assumption: "the commit carries a member id and an epoch",
        holds: |world, state| Offence::RemovedMember.find(world, state).is_none(),
        applies: |_, state| commits(state).any(|(commit, _)| gone(now(state), &commit)),
    },
    Claim {
        id: "S12",
        statement: "a transaction's offset never replaces a plain commit with a later log position",
        assumption: "",
        holds: |_, state| state.violated & bit::S12 == 0,
        applies: |_, state| !now(state).newer.is_empty(),
    },
    Claim {
        id: "S13",
        statement: "a heartbeat that omits the owned partitions releases none of them",
        assumption: "",
        holds: |_, state| state.violated & bit::S13 == 0,
        applies: |_, state| revoking(state) || state.violated & bit::S13 != 0,
    },
    Claim {
        id: "L1",
        statement: "the target assignment is current, every member is STABLE, and its client consumes its part of the topics that it subscribes to",
        assumption: QUIET,
        holds: |world, state| {
            converged(world, state) || !Fencing::is_quiescent(world, state) || NO_TIMEOUT.excuses(world, state)
        },
        applies: |world, state| is_judged(world, state) && (has_rebalanced(world, state) || !converged(world, state)),
    },
    Claim {
        id: "L2",
        statement: "no member stays UNREVOKED: it revokes its partitions, or its rebalance timeout removes it",
        assumption: QUIET,
        holds: |world, state| revocations_end(world, state) || !Fencing::is_quiescent(world, state),
        applies: |world, state| {
            is_judged(world, state) && has_revoked(world, state)
                || Fencing::is_quiescent(world, state) && !revocations_end(world, state)
        },
    },
    Claim {
        id: "L3",
        statement: "no member stays UNRELEASED",
        assumption: QUIET,
        holds: |world, state| !is_waiting(state) || !is_judged(world, state),
        applies: |world, state| is_judged(world, state) && (has_handed_over(state) || is_waiting(state)),
    },
    Claim {
        id: "L4",
        statement: "a live owner's next commit is accepted",
        assumption: QUIET,
        holds: |world, state| !Fencing::is_quiescent(world, state) || owners_get_through(world, state),
        applies: |world, state| {
            Fencing::is_quiescent(world, state)
                && clients(state).any(|(_, client)| !client.owned.is_empty())
                && (has_rebalanced(world, state) || !owners_get_through(world, state))
        },
    },
    Claim {
        id: "L5",
        statement: "a fenced or removed client rejoins the group",
        assumption: QUIET,
        holds: |world, state| clients_are_members(state) || !Fencing::is_quiescent(world, state),
        applies: |world, state| {
            (has_rejoined(state) || !clients_are_members(state)) && Fencing::is_quiescent(world, state)
        },
    },
    Claim {
        id: "L6",
        statement: "a crashed client is removed",
        assumption: QUIET,
        holds: |world, state| !keeps_crashed(world, state) || !Fencing::is_quiescent(world, state),
        applies: |world, state| {
            let removed = now(state).sessions > 0
                && clients(state)
                    .any(|(_, client)| client.life == Life::Crashed && !member_of(state, client.slot).exists());
            (removed || keeps_crashed(world, state)) && Fencing::is_quiescent(world, state)
        },
    },
    Claim {
        id: "S14",
        statement: "an acknowledged commit or transaction marker takes effect, and nothing else changes an offset",
        assumption: "",
        holds: |_, state| state.violated & bit::S14 == 0,
        applies: |_, state| commits(state).next().is_some() || state.violated & bit::S14 != 0,
    },
    Claim {
        id: "S15",
        statement: "a successful offset fetch returns the committed offset",
        assumption: "",
        holds: |_, state| state.violated & bit::S15 == 0,
        applies: |_, state| !now(state).fetched.is_empty() || state.violated & bit::S15 != 0,
    },
    Claim {
        id: "S16",
        statement: "a heartbeat with a wrong epoch is fenced, a rejection leaves all of the coordinator's state as it was, each change of the group leads to the assignor's target, and a member moves towards it",
        assumption: "",
        holds: |_, state| state.violated & bit::S16 == 0,
        applies: |world, state| has_rebalanced(world, state) || state.violated & bit::S16 != 0,
    },
    Claim {
        id: "S17",
        statement: "each request gets one response, and an error states a true reason",
        assumption: "",
        holds: |_, state| state.violated & bit::S17 == 0,
        applies: |world, state| {
            has_rebalanced(world, state) || commits(state).next().is_some() || state.violated & bit::S17 != 0
        },
    },
    Claim {
        id: "S18",
        statement: "a plain commit without a member id is accepted exactly if the group is empty",
        assumption: "",
        holds: |_, state| state.violated & bit::S18 == 0,
        applies: |_, state| commits(state).any(|(_, transactional)| !transactional) || state.violated & bit::S18 != 0,
    },
    Claim {
        id: "S19",
        statement: "a client takes its epoch and partitions only from the response that it awaits, and its requests report them",
        assumption: "",
        holds: |_, state| state.violated & bit::S19 == 0,
        applies: |world, state| has_rebalanced(world, state) || state.violated & bit::S19 != 0,
    },
    Claim {
        id: "S20",
        statement: "no commit is accepted for a partition that its member has released",
        assumption: "the client retries a rejected commit with its latest epoch, as client-listener does",
        holds: |world, state| Offence::Released.find(world, state).is_none(),
        applies: |world, state| retries(world) && commits(state).any(|(commit, _)| released(now(state), &commit)),
    },
    Claim {
        id: "S21",
        statement: "a former owner's commit stays rejected after the next owner has left, one with an older member epoch is rejected while nobody owns the partition, and so is any commit with an epoch above its member's",
        assumption: "",
        holds: |world, state| Offence::FormerOwner.find(world, state).is_none(),
        applies: |world, state| {
            let is_tested = |commit: &Commit| zombie(now(state), commit) || is_for_free_partition(now(state), commit);
            commits(state).any(|(commit, _)| is_tested(&commit)) || Offence::FormerOwner.find(world, state).is_some()
        },
    },
    Claim {
        id: "S22",
        statement: "an offset fetch succeeds only for a member of the group, with its current member epoch",
        assumption: "",
        holds: |_, state| state.violated & bit::S22 == 0,
        applies: |_, state| !now(state).fetched.is_empty() || state.violated & bit::S22 != 0,
    },
    Claim {
        id: "S23",
        statement: "a member joins, leaves and changes only by its own requests and timeouts, and a response has its epoch and assignment",
        assumption: "",
        holds: |_, state| state.violated & bit::S23 == 0,
        applies: |world, state| has_rebalanced(world, state) || state.violated & bit::S23 != 0,
    },
];

fn now(state: &State) -> &Coordinator {
    &state.actors.broker.now
}

/// True if a member has partitions pending revocation, which exercises the properties about revocation. A planted bug
/// can skip this state, so those properties also count as exercised once a step has violated them.
fn revoking(state: &State) -> bool {
    now(state).slots().any(|slot| !now(state).member(slot).pending.is_empty())
}

fn member_of(state: &State, slot: u8) -> &Member {
    now(state).member(slot)
}

/// Returns the configuration's consumers, each with its index.
pub fn clients(state: &State) -> impl Iterator<Item = (u8, &Consumer)> + '_ {
    (0..).zip(&state.actors.consumers).filter(|(_, consumer)| consumer.life != Life::Unused)
}

fn exclusive(coordinator: &Coordinator) -> bool {
    let mut seen = Partitions::NONE;
    for slot in coordinator.slots() {
        let member = coordinator.member(slot);
        if member.assigned.meets(member.pending) || member.owned().meets(seen) {
            return false;
        }
        seen = seen | member.owned();
    }
    true
}

fn epochs_ordered(coordinator: &Coordinator) -> bool {
    coordinator.assignment_epoch <= coordinator.group_epoch
        && coordinator.slots().all(|slot| {
            let member = coordinator.member(slot);
            member.epoch <= coordinator.assignment_epoch
                && (member.epoch <= 0 || member.since.iter().all(|since| *since <= member.epoch || *since == MISSING))
        })
}
