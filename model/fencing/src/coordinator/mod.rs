//! The group coordinator's state (`docs/protocols/fencing.md` 1).
//!
//! Each handler takes a request, returns a response or an error, and records the coverage label of every branch that it
//! takes in its `Labels`. An error leaves the state unchanged. Offsets are in [`super::commit`], and fail-overs in
//! [`super::fail_over`].

use serde::{Deserialize, Serialize};

use super::Setting;
use super::bounds::MAX_SLOTS;
use super::mutant::Mutant;
use super::partitions::{MAX_PARTITIONS, Partitions};

mod background;
mod heartbeat;
mod leaving;

pub use self::background::Run;

/// The member epoch that marks a member as not in the group. A leave request also carries it.
pub const ABSENT: i8 = -1;
/// The member epoch of a static member that has left temporarily.
pub const AWAY: i8 = -2;

/// A member's reconciliation state (Kafka's `MemberState`).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[repr(u8)]
pub enum Phase {
    /// The member has all partitions of the target at its member epoch.
    #[default]
    Stable,
    /// The member must revoke partitions before it can advance to the target's epoch.
    Unrevoked,
    /// The member has advanced its epoch, but waits for partitions that other members still own.
    Unreleased,
}

/// The coordinator's record of one member (`ConsumerGroupMember`; `docs/protocols/fencing.md` 1.2).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Member {
    /// The member epoch, or one of the special values [`ABSENT`] and [`AWAY`].
    pub epoch: i8,
    /// The member epoch before its last update. A client that lost one response still has this epoch.
    pub previous: i8,
    /// The reconciliation state.
    pub phase: Phase,
    /// The partitions that the member may consume.
    pub assigned: Partitions,
    /// The partitions pending revocation. The member owns them until it reports their release.
    pub pending: Partitions,
    /// The assignment epoch of each owned partition, by partition index. It is 0 for other partitions.
    pub since: [i8; MAX_PARTITIONS],
    /// The revocation epoch, which the `revocation-epoch-*` variants use: they accept only commits with a higher epoch.
    /// [`Mutant::AckMissed`] stores the last target epoch that it handled here instead.
    pub mark: i8,
    /// The subscribed topics, as a bit set.
    pub topics: u8,
    /// The instance id of a static member, numbered from 1. It is 0 for a dynamic member.
    pub instance: u8,
    /// The member epoch at which the rebalance timer started, or 0 if the timer is not running.
    pub armed: i8,
    /// True if a heartbeat was accepted after the rebalance timer started. The timer can expire only then, because the
    /// heartbeat interval is shorter than the rebalance timeout.
    pub heard: bool,
    /// True if the session timer is running. Only a failed write and [`Mutant::TimersNotArmed`] leave a member without one.
    pub timed: bool,
}

impl Member {
    /// The value of a slot that has no member.
    pub const NONE: Self = Self {
        epoch: ABSENT,
        previous: ABSENT,
        phase: Phase::Stable,
        assigned: Partitions::NONE,
        pending: Partitions::NONE,
        since: [0; MAX_PARTITIONS],
        mark: 0,
        topics: 0,
        instance: 0,
        armed: 0,
        heard: false,
        timed: false,
    };

    /// True if the member is in the group. This includes a static member that has left temporarily.
    #[must_use]
    pub fn exists(&self) -> bool {
        self.epoch != ABSENT
    }

    /// Returns the assigned and pending partitions. No other member may receive them.
    #[must_use]
    pub fn owned(&self) -> Partitions {
        self.assigned | self.pending
    }

    /// Sets the member epoch and saves the old one as the previous epoch, even if they are equal.
    pub(super) fn set_epoch(&mut self, epoch: i8) {
        self.previous = self.epoch;
        self.epoch = epoch;
    }

    /// Sets the assignment epoch of each of `partitions`.
    pub(crate) fn grant(&mut self, partitions: Partitions, epoch: i8) {
        for partition in partitions.iter() {
            self.since[usize::from(partition)] = epoch;
        }
    }

    /// Clears the assignment epochs of partitions that the member no longer owns.
    pub(super) fn forget_released(&mut self) {
        self.grant(!self.owned(), 0);
    }
}

/// The fields of a heartbeat request that the coordinator reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HeartbeatRequest {
    /// The sender's member id.
    pub slot: u8,
    /// The client's member epoch, or 0 to join.
    pub epoch: i8,
    /// The partitions that the client reports as owned, or `None` if the request omits the field.
    pub owned: Option<Partitions>,
    /// The subscribed topics as a bit set, or `None` if the request omits the field.
    pub topics: Option<u8>,
    /// True for a full request, which sets every optional field. Its response always includes the assignment.
    pub full: bool,
    /// The instance id of a static member, numbered from 1. It is 0 for a dynamic member.
    pub instance: u8,
}

/// A successful heartbeat response.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HeartbeatAnswer {
    /// The member epoch after reconciliation.
    pub epoch: i8,
    /// The member's assigned partitions, or `None` if the response omits the assignment.
    pub assigned: Option<Partitions>,
}

/// The coordinator's state for one group (`docs/protocols/fencing.md` 1.1), plus the ghost state that only properties
/// read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Coordinator {
    /// The members, indexed by slot (member id).
    pub members: [Member; MAX_SLOTS],
    /// The group epoch. It rises whenever the assignor's input changes.
    pub group_epoch: i8,
    /// The target epoch: the group epoch for which `target` was computed.
    pub assignment_epoch: i8,
    /// The target assignment, indexed by slot.
    pub target: [Partitions; MAX_SLOTS],
    /// The assignment that the assignor will return when it next runs, indexed by slot. It is part of the environment,
    /// not of Kafka's state.
    pub script: [Partitions; MAX_SLOTS],
    /// The number of changes to `script`. It is part of the environment, and stands for a change of topic metadata.
    pub script_version: u8,
    /// The `script_version` that the group epoch already reflects. It stands for the group's metadata hash.
    pub noted_version: u8,
    /// True while the assignment interval delays the next target.
    pub interval_runs: bool,
    /// The assignor's run in the background. It is not in the log.
    pub run: Run,
    /// True if the current broker runs the release in [`super::bounds::Bounds::other`].
    pub other: bool,
    /// Partitions that have an owner but look free. Only [`Mutant::RegrantForgetsOwner`] adds any.
    pub forgotten: Partitions,
    /// The id of each partition's stored commit, or 0 for none.
    pub committed: [u8; MAX_PARTITIONS],
    /// The id of each partition's transactional commit that waits for its marker, or 0 for none.
    pub staged: [u8; MAX_PARTITIONS],
    /// Partitions with a non-transactional commit that is later in the log than the staged one.
    pub newer: Partitions,
    /// Ghost state for `new-owner-sees-commits` (S9): the partitions whose current owner has fetched the committed
    /// offset since it received them.
    pub fetched: Partitions,
    /// Ghost state for `commits-survive-fail-over` (S10): the id of each partition's last acknowledged commit.
    pub acknowledged: [u8; MAX_PARTITIONS],
    /// The number of session timeouts so far.
    pub sessions: u8,
    /// The number of rebalance timeouts so far.
    pub rebalances: u8,
    /// The number of fail-overs so far.
    pub fail_overs: u8,
}

impl Coordinator {
    /// Stores the assignor's next result, which is a 4-bit partition set per consumer.
    pub(super) fn set_script(&mut self, setting: &Setting, target: u16) {
        for slot in 0..setting.bounds.slots() {
            let nibble = target >> (4 * setting.bounds.consumer(slot)) & 0xf;
            self.script[usize::from(slot)] = Partitions(nibble.to_le_bytes()[0]);
        }
        self.script_version += 1;
    }

    /// Returns the state before the group is created.
    #[must_use]
    pub fn empty() -> Self {
        Self {
            members: [Member::NONE; MAX_SLOTS],
            group_epoch: 0,
            assignment_epoch: 0,
            target: [Partitions::NONE; MAX_SLOTS],
            script: [Partitions::NONE; MAX_SLOTS],
            script_version: 0,
            noted_version: 0,
            interval_runs: false,
            run: Run::NONE,
            other: false,
            forgotten: Partitions::NONE,
            committed: [0; MAX_PARTITIONS],
            staged: [0; MAX_PARTITIONS],
            newer: Partitions::NONE,
            fetched: Partitions::NONE,
            acknowledged: [0; MAX_PARTITIONS],
            sessions: 0,
            rebalances: 0,
            fail_overs: 0,
        }
    }

    /// Returns the member in `slot`. An unused slot holds [`Member::NONE`].
    #[must_use]
    pub fn member(&self, slot: u8) -> &Member {
        &self.members[usize::from(slot)]
    }

    /// True once the first member has joined. The model never deletes the group.
    #[must_use]
    pub fn group_exists(&self) -> bool {
        self.group_epoch > 0
    }

    /// Returns the slots of the current members in ascending order.
    pub fn slots(&self) -> impl Iterator<Item = u8> + '_ {
        (0..).zip(&self.members).filter(|(_, member)| member.exists()).map(|(slot, _)| slot)
    }

    /// True if the group has no members.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.members.iter().all(|member| !member.exists())
    }

    /// Returns the slot of the static member with this instance id.
    #[must_use]
    pub fn static_member(&self, instance: u8) -> Option<u8> {
        self.slots().find(|slot| self.member(*slot).instance == instance)
    }

    /// Returns the partitions that other members own. They are not free for the member in `slot`.
    #[must_use]
    pub fn owned_by_others(&self, setting: &Setting, slot: u8) -> Partitions {
        let mut owned = Partitions::NONE;
        for other in self.slots().filter(|other| *other != slot) {
            let member = self.member(other);
            // A pending partition still counts, because its owner may be consuming it.
            // Mutant: `PendingIsFree` treats it as free.
            owned = owned | if setting.bugs.has(Mutant::PendingIsFree) { member.assigned } else { member.owned() };
        }
        owned
    }

    /// Returns the slot of the member that has `partition` assigned or pending revocation.
    #[must_use]
    pub fn owner(&self, partition: u8) -> Option<u8> {
        self.slots().find(|slot| self.member(*slot).owned().contains(partition))
    }
}
