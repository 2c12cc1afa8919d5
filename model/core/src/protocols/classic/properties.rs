//! The safety properties of a classic group. They have the ids and names of their counterparts in the fencing protocol.

use super::consumer::Consumer;
use super::coordinator::{Coordinator, Effects, Input, Phase};
use super::message::{Commit, Event, MemberId, Msg, Request};
use super::setting::Setting;
use super::{Classic, State};
use crate::engine::protocol::Claim;
use crate::engine::world::WorldState;
use crate::protocols::fencing::partitions::Partitions;

type System = WorldState<Classic>;

// The bit of a property that is checked on steps is its index in `CLAIMS`.
const HANDOVER: u32 = 1 << 1;
const ZOMBIE: u32 = 1 << 2;
const OWNER: u32 = 1 << 3;
const BEFORE_ASSIGNMENT: u32 = 1 << 4;
const UNSEEN: u32 = 1 << 5;
const REMOVED: u32 = 1 << 6;
const OVERWRITTEN: u32 = 1 << 7;

pub(super) const NAMES: &[(&str, &str)] = &[
    ("S1", "one-owner-per-partition"),
    ("S2", "release-before-handover"),
    ("S3", "no-zombie-commit"),
    ("S4", "owner-commit-accepted"),
    ("S7", "no-commit-before-assignment"),
    ("S9", "new-owner-sees-commits"),
    ("S11", "removed-member-fenced"),
    ("S12", "latest-commit-wins"),
];

pub(super) static CLAIMS: &[Claim<Classic>] = &[
    Claim {
        id: "S1",
        statement: "no two members of the current generation hold the same partition",
        assumption: "",
        holds: |_, state| double_owners(state).is_none(),
        applies: |world, state| has_rebalanced(&world.protocol.setting, state) && current(state).count() > 1,
    },
    Claim {
        id: "S2",
        statement: "the leader assigns no partition that another member reports as owned",
        assumption: "the members are cooperative",
        holds: |_, state| state.violated & HANDOVER == 0,
        applies: |_, state| {
            state.violated & HANDOVER != 0 || group(state).members.iter().any(|member| !member.reported.is_empty())
        },
    },
    Claim {
        id: "S3",
        statement: "no commit is accepted for a partition that another member owns",
        assumption: "",
        holds: |_, state| state.violated & ZOMBIE == 0,
        applies: |_, state| is_tested(state, ZOMBIE),
    },
    Claim {
        id: "S4",
        statement: "the owner's commit is accepted if it has the current generation",
        assumption: "the commit is transactional, or the generation has its assignment",
        holds: |_, state| state.violated & OWNER == 0,
        applies: |_, state| is_tested(state, OWNER),
    },
    Claim {
        id: "S7",
        statement: "a commit from an earlier generation is rejected, and so is a plain commit before the assignment",
        assumption: "",
        holds: |_, state| state.violated & BEFORE_ASSIGNMENT == 0,
        applies: |_, state| is_tested(state, BEFORE_ASSIGNMENT),
    },
    Claim {
        id: "S9",
        statement: "a new owner's offset fetch reflects every commit of earlier owners",
        assumption: "",
        holds: |_, state| state.violated & UNSEEN == 0,
        applies: |world, state| {
            let has_fetched = !group(state).offsets.fetched.is_empty();
            state.violated & UNSEEN != 0 || has_fetched && has_rebalanced(&world.protocol.setting, state)
        },
    },
    Claim {
        id: "S11",
        statement: "a commit from a removed member is rejected",
        assumption: "the commit carries a member id",
        holds: |_, state| state.violated & REMOVED == 0,
        applies: |_, state| is_tested(state, REMOVED),
    },
    Claim {
        id: "S12",
        statement: "a transaction's offset never replaces a commit with a later log position",
        assumption: "",
        holds: |_, state| state.violated & OVERWRITTEN == 0,
        applies: |_, state| {
            let is_superseded = group(state).offsets.pending.iter().any(|pending| !pending.superseded.is_empty());
            state.violated & OVERWRITTEN != 0 || is_superseded
        },
    },
];

pub(super) fn group(state: &System) -> &Coordinator {
    let State::Coordinator(coordinator) = &state.actors[0] else { unreachable!("the coordinator is the first actor") };
    coordinator
}

pub(super) fn consumers(state: &System) -> impl Iterator<Item = &Consumer> {
    state.actors.iter().filter_map(|actor| if let State::Consumer(consumer) = actor { Some(consumer) } else { None })
}

pub(super) fn commit_in(msg: Msg) -> Option<Commit> {
    if let Msg::Request(Request::Commit(commit)) = msg { Some(commit) } else { None }
}

/// True if the group differs from the one that existed before the first step.
fn has_rebalanced(setting: &Setting, state: &System) -> bool {
    let founders = setting.bounds.members - setting.bounds.outside;
    let is_successor = |id: MemberId| id != MemberId::new(id.consumer(), 0);
    group(state).generation > founders.min(2) || group(state).members.iter().any(|member| is_successor(member.id))
}

/// The members whose clients have the current generation, with the partitions that they hold.
fn current(state: &System) -> impl Iterator<Item = (MemberId, Partitions)> {
    let group = group(state);
    let up_to_date = consumers(state).filter(|consumer| consumer.generation == Some(group.generation));
    up_to_date.filter_map(|consumer| Some((consumer.member.filter(|id| group.has(*id))?, consumer.owned)))
}

/// Two members of the current generation, and the partitions that both hold.
pub(super) fn double_owners(state: &System) -> Option<(MemberId, MemberId, Partitions)> {
    current(state).find_map(|(one, owned)| {
        let (other, theirs) = current(state).find(|(other, theirs)| one < *other && owned.meets(*theirs))?;
        Some((one, other, owned & theirs))
    })
}

/// The properties that decide this commit. `OWNER` requires its acceptance, and the others require its rejection.
fn concerns(group: &Coordinator, commit: &Commit) -> u32 {
    let is_early = !commit.transactional && group.phase == Phase::CompletingRebalance;
    let mut bits = bit(ZOMBIE, !group.foreign(commit).is_empty());
    if let Some((member, generation)) = commit.identity {
        bits |= bit(OWNER, group.is_from_owner(commit) && generation == group.generation && !is_early);
        bits |= bit(BEFORE_ASSIGNMENT, generation < group.generation || is_early);
        bits |= bit(REMOVED, !group.has(member));
    }
    bits
}

fn bit(property: u32, is_set: bool) -> u32 {
    if is_set { property } else { 0 }
}

fn is_tested(state: &System, property: u32) -> bool {
    let mut commits = state.network.iter().filter_map(|envelope| commit_in(envelope.msg));
    state.violated & property != 0 || commits.any(|commit| concerns(group(state), &commit) & property != 0)
}

/// The commit that an input delivers, or whose transaction it ends.
pub(super) fn commit_of(group: &Coordinator, input: Input) -> Option<Commit> {
    match input {
        Input::Request(Request::Commit(commit)) => Some(commit),
        Input::Event(Event::Marker { offset, .. }) => {
            group.offsets.pending.iter().map(|pending| pending.commit).find(|commit| commit.offset == offset)
        }
        _ => None,
    }
}

/// The properties that the coordinator violates by handling `input`, one bit each.
pub(super) fn step_violations(setting: &Setting, before: &Coordinator, input: Input, after: &Coordinator) -> u32 {
    if let Input::Request(Request::Sync { assignment: Some(assignment), .. }) = input {
        let is_taken = |id, reported: Partitions| reported.meets(assignment.owned_by(|owner| owner != id));
        let is_accepted = before.phase != after.phase;
        return bit(HANDOVER, is_accepted && before.members.iter().any(|member| is_taken(member.id, member.reported)));
    }
    let Some(commit) = commit_of(before, input) else { return 0 };
    let (old, new) = (&before.offsets, &after.offsets);
    let changes =
        |partitions: Partitions| partitions.iter().map(usize::from).any(|at| old.committed[at] != new.committed[at]);
    let unseen = bit(UNSEEN, changes(old.fetched & before.foreign(&commit)));
    match old.pending.iter().find(|pending| pending.commit == commit) {
        Some(ended) => unseen | bit(OVERWRITTEN, changes(ended.superseded)),
        None if before.validate_commit(setting, &commit, &mut Effects::default()).is_ok() => {
            unseen | concerns(before, &commit) & !OWNER
        }
        None => unseen | concerns(before, &commit) & OWNER,
    }
}
