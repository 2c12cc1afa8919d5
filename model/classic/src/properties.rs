//! The safety properties of a classic group. They have the ids and names of their counterparts in the fencing protocol.

use super::consumer::Consumer;
use super::coordinator::{Coordinator, Effects, Input, Phase};
use super::message::{Commit, Event, MemberId, Msg, Request};
use super::setting::Setting;
use super::{Classic, State};
use fencepost_engine::parts::partitions::Partitions;
use fencepost_engine::protocol::Claim;
use fencepost_engine::world::WorldState;

type System = WorldState<Classic>;

// The bit of a property that is checked on steps is its index in `CLAIMS`.
const HANDOVER: u32 = 1 << 1;
const ZOMBIE: u32 = 1 << 2;
const OWNER: u32 = 1 << 3;
const BEFORE_ASSIGNMENT: u32 = 1 << 4;
const UNSEEN: u32 = 1 << 5;
const REMOVED: u32 = 1 << 6;
const OVERWRITTEN: u32 = 1 << 7;
pub(super) const UNCHANGED: u32 = 1 << 8;
pub(super) const STORED: u32 = 1 << 9;
pub(super) const FETCHED: u32 = 1 << 10;
pub(super) const ANSWERED: u32 = 1 << 11;
pub(super) const FOLLOWED: u32 = 1 << 12;
pub(super) const REBALANCED: u32 = 1 << 13;

/// The properties that check today's mechanism. The others are promises to clients.
pub(crate) const MECHANISM_CHECKS: &[&str] = &["S7", "S19", "S21"];

pub(crate) const NAMES: &[(&str, &str)] = &[
    ("S1", "one-owner-per-partition"),
    ("S2", "release-before-handover"),
    ("S3", "no-zombie-commit"),
    ("S4", "owner-commit-accepted"),
    ("S7", "no-commit-before-assignment"),
    ("S9", "new-owner-sees-commits"),
    ("S11", "removed-member-fenced"),
    ("S12", "latest-commit-wins"),
    ("S8", "rejection-changes-nothing"),
    ("S14", "commit-takes-effect"),
    ("S15", "fetch-returns-committed"),
    ("S17", "response-fits-request"),
    ("S19", "client-follows-responses"),
    ("S21", "rebalance-takes-effect"),
];

pub(crate) static CLAIMS: &[Claim<Classic>] = &[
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
        assumption: "the commit carries a member id",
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
    Claim {
        id: "S8",
        statement: "a rejected request changes no offset, generation, member or assignment",
        assumption: "",
        holds: |_, state| state.violated & UNCHANGED == 0,
        applies: |_, state| is_tested(state, BEFORE_ASSIGNMENT | REMOVED) || state.violated & UNCHANGED != 0,
    },
    Claim {
        id: "S14",
        statement: "an acknowledged commit or transaction marker takes effect, and nothing else changes an offset",
        assumption: "",
        holds: |_, state| state.violated & STORED == 0,
        applies: |_, state| is_tested(state, OWNER) || state.violated & STORED != 0,
    },
    Claim {
        id: "S15",
        statement: "an offset fetch returns the committed offset, unless it asks for a stable one during a transaction",
        assumption: "",
        holds: |_, state| state.violated & FETCHED == 0,
        applies: |_, state| !group(state).offsets.fetched.is_empty() || state.violated & FETCHED != 0,
    },
    Claim {
        id: "S17",
        statement: "each request gets one response, and an error states a true reason",
        assumption: "",
        holds: |_, state| state.violated & ANSWERED == 0,
        applies: |world, state| has_rebalanced(&world.protocol.setting, state) || state.violated & ANSWERED != 0,
    },
    Claim {
        id: "S19",
        statement: "a client takes its generation and partitions only from the responses to its member id, and its requests report them",
        assumption: "",
        holds: |_, state| state.violated & FOLLOWED == 0,
        applies: |world, state| has_rebalanced(&world.protocol.setting, state) || state.violated & FOLLOWED != 0,
    },
    Claim {
        id: "S21",
        statement: "a join, leave or timeout leads to a new generation, the responses have its members and the leader's assignment, and a rejection leaves all of the coordinator's state as it was",
        assumption: "",
        holds: |_, state| state.violated & REBALANCED == 0,
        applies: |world, state| has_rebalanced(&world.protocol.setting, state) || state.violated & REBALANCED != 0,
    },
];

pub(crate) fn group(state: &System) -> &Coordinator {
    let State::Coordinator(coordinator) = &state.actors[0] else { unreachable!("the coordinator is the first actor") };
    coordinator
}

pub(crate) fn consumers(state: &System) -> impl Iterator<Item = &Consumer> {
    state.actors.iter().filter_map(|actor| if let State::Consumer(consumer) = actor { Some(consumer) } else { None })
}

pub(crate) fn commit_in(msg: Msg) -> Option<Commit> {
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
pub(crate) fn double_owners(state: &System) -> Option<(MemberId, MemberId, Partitions)> {
    current(state).find_map(|(one, owned)| {
        let (other, theirs) = current(state).find(|(other, theirs)| one < *other && owned.meets(*theirs))?;
        Some((one, other, owned & theirs))
    })
}

impl Coordinator {
    /// The commit's partitions that belong to a member other than its sender.
    pub(crate) fn foreign(&self, commit: &Commit) -> Partitions {
        commit.partitions & self.assignment.owned_by(|owner| Some(owner) != commit.sender)
    }

    pub(super) fn is_from_owner(&self, commit: &Commit) -> bool {
        commit.sender.is_some_and(|sender| commit.partitions.within(self.assignment.of(sender)))
    }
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
#[must_use]
pub fn commit_of(group: &Coordinator, input: Input) -> Option<Commit> {
    match input {
        Input::Request(Request::Commit(commit)) => Some(commit),
        Input::Event(Event::Marker { offset, .. }) => {
            group.offsets.pending.iter().map(|pending| pending.commit).find(|commit| commit.offset == offset)
        }
        _ => None,
    }
}

/// The properties about ownership that the coordinator violates in a step, one bit each.
pub(crate) fn step_violations(before: &Coordinator, input: Input, effects: &Effects, after: &Coordinator) -> u32 {
    let is_accepted = effects.error.is_none();
    if let Input::Request(Request::Sync { assignment: Some(assignment), .. }) = input {
        let is_taken = |id, reported: Partitions| reported.meets(assignment.owned_by(|owner| owner != id));
        return bit(HANDOVER, is_accepted && before.members.iter().any(|member| is_taken(member.id, member.reported)));
    }
    let Some(commit) = commit_of(before, input) else { return 0 };
    let (old, new) = (&before.offsets, &after.offsets);
    let changes =
        |partitions: Partitions| partitions.iter().map(usize::from).any(|at| old.committed[at] != new.committed[at]);
    let unseen = bit(UNSEEN, changes(old.fetched & before.foreign(&commit)));
    match old.pending.iter().find(|pending| pending.commit == commit) {
        Some(ended) => unseen | bit(OVERWRITTEN, changes(ended.superseded)),
        None if is_accepted => unseen | concerns(before, &commit) & !OWNER,
        None => unseen | concerns(before, &commit) & OWNER,
    }
}
