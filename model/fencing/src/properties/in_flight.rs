//! The properties that judge commits in flight, such as `no-zombie-commit` (S3, S4, S7, S9, S11, S20 and S21).
//!
//! They need no ghost state. Each delivers a commit to a copy of the coordinator, and judges the response.
//!
//! They read the coordinator's assignment epochs, so other checks vouch for those. `group-epochs-monotonic` checks every
//! step that sets one, and `commits-survive-fail-over` every load. That leaves a static member's temporary leave, which
//! resets them: see [`revival`].

use fencepost_terms::variants::ClientRule;

use super::{State, member_of, now};
use crate::Fencing;
use crate::consumer::Life;
use crate::coordinator::{ABSENT, AWAY, Coordinator};
use crate::fail_over::MISSING;
use crate::message::{Commit, Msg};
use fencepost_engine::parts::partitions::Partitions;
use fencepost_engine::world::{Envelope, World};

/// Returns the commits in flight to the coordinator. The flag is true for a transactional commit.
pub fn commits(state: &State) -> impl Iterator<Item = (Commit, bool)> + '_ {
    state.network.iter().filter_map(|envelope| match envelope.msg {
        Msg::Commit(commit) => Some((commit, false)),
        Msg::TxnCommit(commit) => Some((commit, true)),
        _ => None,
    })
}

/// A way in which the coordinator can mishandle a commit. It is an enum instead of a property id, so that a typo cannot
/// make a property pass.
#[derive(Clone, Copy)]
pub(super) enum Offence {
    Zombie,
    OldEpochZombie,
    Owner,
    Holder,
    BeforeAssignment,
    AfterFetch,
    RemovedMember,
    Released,
    FormerOwner,
}

impl Offence {
    /// The first commit in flight that the coordinator would mishandle in this way.
    #[inline]
    pub(crate) fn find(self, world: &World<Fencing>, state: &State) -> Option<(Commit, bool)> {
        commits(state).find(|found| {
            let (commit, coordinator) = (&found.0, now(state));
            let accepted = || accepted(world, state, *found);
            match self {
                Self::Zombie => zombie(coordinator, commit) && accepted(),
                Self::OldEpochZombie => {
                    zombie(coordinator, commit) && commit.epoch < coordinator.member(commit.slot).epoch && accepted()
                }
                Self::Owner => !retries(world) && legal(coordinator, commit) && !accepted(),
                Self::Released => retries(world) && released(coordinator, commit) && accepted(),
                Self::Holder => held_throughout(world, state, commit) && !accepted(),
                Self::BeforeAssignment => {
                    before_grant(coordinator, commit) && (accepted() || revival(world, state, *found).is_some())
                }
                Self::AfterFetch => late(coordinator, commit) && accepted(),
                Self::RemovedMember => gone(coordinator, commit) && accepted(),
                Self::FormerOwner => {
                    is_for_free_partition(coordinator, commit) && accepted()
                        || owner_that_fences(&world.protocol, coordinator, *found).is_some()
                        || accepts_unknown_epoch(&world.protocol, coordinator, *found)
                }
            }
        })
    }
}

/// The commit in flight whose delivery would violate the property. `None` if there is none, or if the property is not about
/// commits in flight.
#[must_use]
pub fn culprit(world: &World<Fencing>, state: &State, property: &str) -> Option<(Commit, bool)> {
    let offence = match property {
        "S3" => Offence::Zombie,
        "S3'" => Offence::OldEpochZombie,
        "S4" => Offence::Owner,
        "S4'" => Offence::Holder,
        "S7" => Offence::BeforeAssignment,
        "S9" => Offence::AfterFetch,
        "S11" => Offence::RemovedMember,
        "S20" => Offence::Released,
        "S21" => Offence::FormerOwner,
        _ => return None,
    };
    offence.find(world, state)
}

/// True if the coordinator would accept this commit if it arrived now.
pub(crate) fn accepted(world: &World<Fencing>, state: &State, commit: (Commit, bool)) -> bool {
    accepts(&world.protocol, now(state), commit)
}

pub(crate) fn accepts(protocol: &Fencing, coordinator: &Coordinator, (commit, transactional): (Commit, bool)) -> bool {
    protocol.accepting(coordinator, if transactional { Msg::TxnCommit(commit) } else { Msg::Commit(commit) }).is_some()
}

/// A plain commit for one partition that no client has sent.
pub(crate) fn probe(slot: u8, epoch: i8, partition: u8) -> (Commit, bool) {
    (Commit { slot, epoch, partitions: Partitions::one(partition), id: 1, grip: 0 }, false)
}

/// True if the clients retry a rejected commit with their latest epoch.
pub(crate) fn retries(world: &World<Fencing>) -> bool {
    world.protocol.setting.rules.client == ClientRule::Listener
}

/// True if the member does not own one of the commit's partitions.
pub(crate) fn released(coordinator: &Coordinator, commit: &Commit) -> bool {
    !commit.partitions.within(coordinator.member(commit.slot).owned())
}

/// True if another member owns one of the commit's partitions.
pub(crate) fn zombie(coordinator: &Coordinator, commit: &Commit) -> bool {
    coordinator.slots().any(|slot| slot != commit.slot && coordinator.member(slot).owned().meets(commit.partitions))
}

/// True if the commit has an older member epoch, and a partition that nobody owns. Another member may have owned it since,
/// and have committed a later offset.
pub(super) fn is_for_free_partition(coordinator: &Coordinator, commit: &Commit) -> bool {
    commit.epoch < coordinator.member(commit.slot).epoch
        && commit.partitions.iter().any(|partition| coordinator.owner(partition).is_none())
}

/// Returns the new owner of one of the commit's partitions, if the coordinator rejects the commit now, but would accept
/// it once that owner has left. The commit would then replace that owner's offset.
pub(crate) fn owner_that_fences(protocol: &Fencing, coordinator: &Coordinator, found: (Commit, bool)) -> Option<u8> {
    let (commit, _) = found;
    let owners = commit.partitions.iter().filter_map(|partition| coordinator.owner(partition));
    owners.filter(|owner| *owner != commit.slot).find(|&slot| {
        let later = protocol.accepting(coordinator, Msg::Leave { slot, epoch: ABSENT });
        later.is_some_and(|later| accepts(protocol, &later, found)) && !accepts(protocol, coordinator, found)
    })
}

/// True if the coordinator would accept the commit with an epoch above its member's. A client has such an epoch only after
/// a fail-over or a rejoin, so each commit is also tried in that form.
pub(crate) fn accepts_unknown_epoch(protocol: &Fencing, coordinator: &Coordinator, found: (Commit, bool)) -> bool {
    let (commit, transactional) = found;
    let member = coordinator.member(commit.slot);
    let unknown = Commit { epoch: member.epoch + 1, ..commit };
    member.epoch > 0 && accepts(protocol, coordinator, (unknown, transactional))
}

/// True if the member owns all of the commit's partitions, and the commit's epoch lies between each assignment epoch
/// and the member epoch.
pub(super) fn legal(coordinator: &Coordinator, commit: &Commit) -> bool {
    let member = coordinator.member(commit.slot);
    member.exists()
        && commit.epoch <= member.epoch
        && commit.partitions.within(member.owned())
        && commit.partitions.iter().all(|partition| member.since[usize::from(partition)] <= commit.epoch)
}

pub(super) fn held_throughout(world: &World<Fencing>, state: &State, commit: &Commit) -> bool {
    let bounds = &world.protocol.setting.bounds;
    let client = &state.actors.consumers[usize::from(bounds.consumer(commit.slot))];
    bounds.grip
        && client.slot == commit.slot
        && client.life == Life::Active
        && member_of(state, commit.slot).exists()
        && commit.partitions.within(client.owned)
        && commit.partitions.iter().all(|partition| (client.grip ^ commit.grip) & bounds.grip_bits(partition) == 0)
}

/// True if the commit's epoch is below the assignment epoch of one of its partitions, so it predates that assignment.
pub(super) fn before_grant(coordinator: &Coordinator, commit: &Commit) -> bool {
    let member = coordinator.member(commit.slot);
    member.exists()
        && commit.epoch < member.epoch
        && (commit.partitions & member.owned()).iter().any(|partition| {
            commit.epoch < member.since[usize::from(partition)] && member.since[usize::from(partition)] != MISSING
        })
}

/// Returns a static member's temporary leave and its join, if both are in flight and the coordinator would accept this
/// commit after them, but not now.
///
/// The leave resets the member's assignment epochs to 0, so no later state shows that the commit predates an assignment.
/// The commit is therefore judged by the epochs before the leave.
#[must_use]
pub fn revival(world: &World<Fencing>, state: &State, commit: (Commit, bool)) -> Option<[Envelope<Msg>; 2]> {
    let (protocol, slot) = (&world.protocol, commit.0.slot);
    let leave = state.network.iter().find(|envelope| envelope.msg == Msg::Leave { slot, epoch: AWAY })?;
    let is_join = |msg| matches!(msg, Msg::Heartbeat(join) if join.slot == slot && join.epoch == 0);
    let join = state.network.iter().find(|envelope| is_join(envelope.msg))?;
    let later = protocol.accepting(&protocol.accepting(now(state), leave.msg)?, join.msg)?;
    (accepts(protocol, &later, commit) && !accepted(world, state, commit)).then_some([*leave, *join])
}

pub(super) fn gone(coordinator: &Coordinator, commit: &Commit) -> bool {
    !coordinator.member(commit.slot).exists()
}

/// True if another member owns one of the commit's partitions and has already fetched its committed offset.
fn late(coordinator: &Coordinator, commit: &Commit) -> bool {
    (commit.partitions & coordinator.fetched)
        .iter()
        .any(|partition| coordinator.owner(partition).is_some_and(|owner| owner != commit.slot))
}

/// True if a former owner's commit, in flight or staged, could still take effect after the new owner's offset fetch.
/// This violates `new-owner-sees-commits` (S9).
pub(super) fn fetched_too_early(world: &World<Fencing>, state: &State) -> bool {
    let coordinator = now(state);
    if coordinator.fetched.is_empty() {
        return false;
    }
    let late = Offence::AfterFetch.find(world, state).is_some();
    let bounds = &world.protocol.setting.bounds;
    let each = bounds.commits + bounds.transactions;
    let staged = coordinator.fetched.minus(coordinator.newer).iter().any(|partition| {
        let id = coordinator.staged[usize::from(partition)];
        id != 0 && coordinator.owner(partition).is_some_and(|owner| bounds.consumer(owner) != (id - 1) / each.max(1))
    });
    late || staged
}
