//! Ghost code that records history for three properties: `held-partition-commit-accepted` (S4'),
//! `new-owner-sees-commits` (S9) and `commits-survive-fail-over` (S10).
//!
//! An actor reports each event to a `note_` method here. These methods return nothing and change only ghost state, so no
//! decision of an actor depends on them.

use super::bounds::Setting;
use super::consumer::Consumer;
use super::coordinator::{Coordinator, Member};
use super::message::{Commit, Fetch};
use super::partitions::Partitions;

impl Coordinator {
    /// Records that a partition's owner has fetched its committed offset (for `new-owner-sees-commits`).
    pub(super) fn note_fetch(&mut self, fetch: &Fetch) {
        if self.member(fetch.slot).owned().contains(fetch.partition) {
            self.fetched = self.fetched | Partitions::one(fetch.partition);
        }
    }

    /// Forgets the offset fetches for partitions that the member just released or received, because the next owner must
    /// fetch again (for `new-owner-sees-commits`).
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

    /// Keeps an offset fetch on record across a fail-over if the partition has the same owner and assignment epoch (for
    /// `new-owner-sees-commits`). If the fail-over loses a transaction marker that preceded the fetch, its response was
    /// never sent.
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

    /// Records a commit that was acknowledged before it was replicated (for `commits-survive-fail-over`).
    pub(super) fn note_acknowledged(&mut self, commit: &Commit) {
        for partition in commit.partitions.iter() {
            self.acknowledged[usize::from(partition)] = commit.id;
        }
    }

    /// Records all stored commits as acknowledged, because the high watermark reached the log end offset (for
    /// `commits-survive-fail-over`).
    pub(super) fn note_replicated(&mut self) {
        self.acknowledged = self.committed;
    }
}

impl Consumer {
    /// Counts a release for each owned partition that is not in `partitions` (for `held-partition-commit-accepted`).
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
