//! The group coordinator's state (section 1).
//!
//! Its handlers take a request, return a response or an error, and mark each row that they take on a trail. An error leaves the
//! state unchanged. Offsets are in [`super::commit`], and fail-overs in [`super::fail_over`].

use serde::{Deserialize, Serialize};

use super::bounds::{MAX_SLOTS, Setting};
use super::mutant::Mutant;
use super::partitions::{MAX_PARTITIONS, Partitions};

mod heartbeat;
mod leaving;

/// The epoch of a member that is not in the group.
pub const ABSENT: i8 = -1;
/// The epoch of a static member that left for a while.
pub const AWAY: i8 = -2;

/// The state of a member (1.2).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[repr(u8)]
pub enum Phase {
    /// It has what the target gives it.
    #[default]
    Stable,
    /// It has not given up what was asked back.
    Unrevoked,
    /// It waits for what others have not given up.
    Unreleased,
}

/// A member (1.2).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Member {
    /// The member epoch; [`ABSENT`] or [`AWAY`].
    pub epoch: i8,
    /// The member epoch before the last update.
    pub previous: i8,
    /// The state.
    pub phase: Phase,
    /// The partitions it may use.
    pub assigned: Partitions,
    /// The partitions asked back.
    pub pending: Partitions,
    /// The assignment epoch of each partition it owns; 0 elsewhere.
    pub since: [i8; MAX_PARTITIONS],
    /// The revocation epoch, where the rules have one (5, alternative 3).
    pub mark: i8,
    /// The topics subscribed to.
    pub topics: u8,
    /// The instance, from 1; 0 for a dynamic member.
    pub instance: u8,
    /// The epoch at which the rebalance timer was armed; 0 where it is not.
    pub armed: i8,
    /// Whether a heartbeat was accepted since. Clients heartbeat more often than the rebalance timer runs out, so it
    /// can't before that.
    pub heard: bool,
    /// Whether the session timer runs. It always does, but for a mutant.
    pub timed: bool,
}

impl Member {
    /// No member.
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

    /// Whether it is in the group, be it for a while away.
    #[must_use]
    pub fn exists(&self) -> bool {
        self.epoch != ABSENT
    }

    /// What nobody else may be given.
    #[must_use]
    pub fn owned(&self) -> Partitions {
        self.assigned | self.pending
    }

    /// `set_epoch` of 2.5.
    pub(super) fn set_epoch(&mut self, epoch: i8) {
        self.previous = self.epoch;
        self.epoch = epoch;
    }

    /// Sets the assignment epoch of partitions.
    pub(super) fn grant(&mut self, partitions: Partitions, epoch: i8) {
        for partition in partitions.iter() {
            self.since[usize::from(partition)] = epoch;
        }
    }

    /// The assignment epoch of a partition that is released is gone (3.7).
    pub(super) fn forget_released(&mut self) {
        self.grant(!self.owned(), 0);
    }
}

/// A heartbeat as it reaches the coordinator.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HeartbeatRequest {
    /// The member.
    pub slot: u8,
    /// The epoch.
    pub epoch: i8,
    /// The owned set.
    pub owned: Option<Partitions>,
    /// The subscription, where the request says.
    pub topics: Option<u8>,
    /// Whether all fields are there.
    pub full: bool,
    /// The instance, from 1; 0 for none.
    pub instance: u8,
}

/// The answer to a heartbeat.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HeartbeatAnswer {
    /// The member epoch.
    pub epoch: i8,
    /// The assignment, where the answer carries it.
    pub assigned: Option<Partitions>,
}

/// The coordinator's state (1.1), with the ghosts that its properties need.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Coordinator {
    /// The members by id.
    pub members: [Member; MAX_SLOTS],
    /// The group epoch.
    pub group_epoch: i8,
    /// The epoch of the target.
    pub assignment_epoch: i8,
    /// The target, by member.
    pub target: [Partitions; MAX_SLOTS],
    /// What the assignor will answer, by member. Not the coordinator's own: it stands for the world outside.
    pub script: [Partitions; MAX_SLOTS],
    /// How often the assignor's answer has changed. The world outside, too.
    pub script_version: u8,
    /// The change that the group's metadata hash takes into account.
    pub noted_version: u8,
    /// Whether the assignment interval runs.
    pub interval_runs: bool,
    /// Whether the broker is of the other release.
    pub other: bool,
    /// Partitions whose owner the bookkeeping has lost; only under [`Mutant::RegrantForgetsOwner`].
    pub forgotten: Partitions,
    /// The commit that is stored for each partition; 0 for none.
    pub committed: [u8; MAX_PARTITIONS],
    /// The commit that waits for the producer's marker; 0 for none.
    pub staged: [u8; MAX_PARTITIONS],
    /// Partitions whose plain commit has a higher log offset than the staged one.
    pub newer: Partitions,
    /// Ghost of S9: partitions whose owner has read the committed offset since it was granted.
    pub fetched: Partitions,
    /// Ghost of S10: the last commit of each partition that was acknowledged.
    pub acknowledged: [u8; MAX_PARTITIONS],
    /// Session timers that ran out.
    pub sessions: u8,
    /// Rebalance timers that ran out.
    pub rebalances: u8,
    /// Fail-overs.
    pub fail_overs: u8,
}

impl Coordinator {
    /// A coordinator without a group.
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

    /// The member `slot`.
    #[must_use]
    pub fn member(&self, slot: u8) -> &Member {
        &self.members[usize::from(slot)]
    }

    /// Whether the group exists. It is not deleted within a behaviour.
    #[must_use]
    pub fn group_exists(&self) -> bool {
        self.group_epoch > 0
    }

    /// The ids of the members.
    pub fn slots(&self) -> impl Iterator<Item = u8> + '_ {
        (0..).zip(&self.members).filter(|(_, member)| member.exists()).map(|(slot, _)| slot)
    }

    /// Whether the group has no members.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.members.iter().all(|member| !member.exists())
    }

    /// The static member with this instance id.
    #[must_use]
    pub fn static_member(&self, instance: u8) -> Option<u8> {
        self.slots().find(|slot| self.member(*slot).instance == instance)
    }

    /// What members other than `slot` own.
    #[must_use]
    pub fn owned_by_others(&self, setting: &Setting, slot: u8) -> Partitions {
        let mut owned = Partitions::NONE;
        for other in self.slots().filter(|other| *other != slot) {
            let member = self.member(other);
            owned = owned | if setting.mutant == Mutant::PendingIsFree { member.assigned } else { member.owned() };
        }
        owned
    }

    /// The member that owns a partition.
    #[must_use]
    pub fn owner(&self, partition: u8) -> Option<u8> {
        self.slots().find(|slot| self.member(*slot).owned().contains(partition))
    }
}
