//! Ghost code that records the history that S4', S9 and S10 need.
//!
//! An actor reports each event to a `note_` method here. These methods return nothing and change only ghost state, so no
//! decision of an actor depends on them.

use super::bounds::Setting;
use super::consumer::Consumer;
use super::coordinator::{Coordinator, Member};
use super::message::{Commit, Fetch};
use super::partitions::Partitions;

impl Coordinator {
    /// S9: a member has read a committed offset.
    pub(super) fn note_fetch(&mut self, fetch: &Fetch) {
        if self.member(fetch.slot).owned().contains(fetch.partition) {
            self.fetched = self.fetched | Partitions::one(fetch.partition);
        }
    }

    /// S9: a partition that was just released or assigned has not been read by its owner.
    pub(super) fn note_ownership(&mut self, before: &Member, slot: u8) {
        let after = &self.members[usize::from(slot)];
        let mut kept = before.owned() & after.owned();
        for partition in kept.iter() {
            let index = usize::from(partition);
            if before.since[index] != after.since[index] {
                kept = kept.minus(Partitions::one(partition));
            }
        }
        let changed = (before.owned() | after.owned()).minus(kept);
        self.fetched = self.fetched.minus(changed);
    }

    /// S9: a read still counts after a fail-over if the partition has the same owner and assignment epoch.
    /// If the fail-over loses the marker that preceded the read, the response was never sent.
    pub(super) fn note_fail_over(&mut self, before: &Self) {
        for partition in before.fetched.iter() {
            let index = usize::from(partition);
            let owner = self.owner(partition);
            let same = owner.is_some_and(|slot| {
                before.member(slot).owned().contains(partition)
                    && before.member(slot).since[index] == self.member(slot).since[index]
            });
            if same && (self.staged[index] == 0 || self.staged[index] == before.staged[index]) {
                self.fetched = self.fetched | Partitions::one(partition);
            }
        }
    }

    /// S10: a commit is acknowledged before it is replicated.
    pub(super) fn note_acknowledged(&mut self, commit: &Commit) {
        for partition in commit.partitions.iter() {
            self.acknowledged[usize::from(partition)] = commit.id;
        }
    }

    /// S10: the high watermark reached the log end, so every commit is acknowledged.
    pub(super) fn note_replicated(&mut self) {
        self.acknowledged = self.committed;
    }
}

impl Consumer {
    /// S4': counts the partitions that the client gives up when it keeps only `partitions`.
    pub(super) fn note_held(&mut self, setting: &Setting, partitions: Partitions) {
        if setting.bounds.grip {
            for partition in self.owned.minus(partitions).iter() {
                let shift = 2 * partition;
                let count = ((self.grip >> shift & 3) + 1) & 3;
                self.grip = self.grip & !(3 << shift) | count << shift;
            }
        }
    }
}
