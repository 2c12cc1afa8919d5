//! Offset commits, transaction markers and offset fetches: `ClassicGroup#validateOffsetCommit` and `OffsetMetadataManager`.

use serde::{Deserialize, Serialize};

use super::coordinator::{Coordinator, Effects, Phase};
use super::labels::Label;
use super::message::{Commit, Error, MAX_PARTITIONS};
use super::setting::{Mutant, Setting};
use fencepost_engine::parts::partitions::Partitions;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(crate) struct Offsets {
    pub(crate) committed: [Option<u8>; MAX_PARTITIONS],
    /// The commits of the open transactions, in the order of the log.
    pub(crate) pending: Vec<Pending>,
    /// Ghost for `new-owner-sees-commits`: the partitions whose current owner has fetched the offset.
    pub(crate) fetched: Partitions,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(crate) struct Pending {
    pub(crate) commit: Commit,
    /// The partitions for which a later record of the log has been committed.
    pub(super) superseded: Partitions,
}

impl Offsets {
    /// The offsets of the open transactions, in ascending order.
    pub(super) fn open_transactions(&self) -> Vec<u8> {
        let mut offsets: Vec<_> = self.pending.iter().map(|pending| pending.commit.offset).collect();
        offsets.sort_unstable();
        offsets
    }

    /// Stores an offset whose record follows the first `position` pending ones in the log.
    fn store(&mut self, offset: u8, partitions: Partitions, position: usize) {
        partitions.iter().for_each(|partition| self.committed[usize::from(partition)] = Some(offset));
        for earlier in &mut self.pending[..position] {
            earlier.superseded = earlier.superseded | partitions & earlier.commit.partitions;
        }
    }

    /// `replayEndTransactionMarker`. The later record wins, because compaction of `__consumer_offsets` keeps that one.
    pub(super) fn end_transaction(&mut self, setting: &Setting, offset: u8, commit: bool, effects: &mut Effects) {
        let position = self.pending.iter().position(|pending| pending.commit.offset == offset);
        let position = position.expect("only an open transaction ends");
        let Pending { commit: Commit { partitions, .. }, superseded } = self.pending.remove(position);
        effects.labels.push(match (commit, superseded.is_empty()) {
            (false, _) => Label::MarkerAborts,
            (true, true) => Label::MarkerCommits,
            (true, false) => Label::MarkerKeepsLaterCommit,
        });
        if commit {
            let skipped = if setting.bugs.has(Mutant::MarkerWins) { Partitions::NONE } else { superseded };
            self.store(offset, partitions.minus(skipped), position);
        }
    }
}

impl Coordinator {
    pub(crate) fn commit(&mut self, setting: &Setting, commit: Commit, effects: &mut Effects) -> Result<(), Error> {
        effects.labels.push(match (self.is_from_owner(&commit), self.foreign(&commit).is_empty()) {
            (true, _) => Label::FromOwner,
            (false, true) => Label::ForUnownedPartition,
            (false, false) => Label::FromZombie,
        });
        effects.labels.extend(commit.identity.is_none().then_some(Label::WithoutMemberId));
        self.validate_commit(setting, &commit, effects)?;
        if commit.transactional {
            self.offsets.pending.push(Pending { commit, superseded: Partitions::NONE });
        } else {
            self.offsets.store(commit.offset, commit.partitions, self.offsets.pending.len());
        }
        Ok(())
    }

    fn validate_commit(&self, setting: &Setting, commit: &Commit, effects: &mut Effects) -> Result<(), Error> {
        let bugs = setting.bugs;
        if commit.transactional && bugs.has(Mutant::TransactionNotChecked) {
            return Ok(());
        }
        if let Some((member, generation)) = commit.identity {
            let has_instance = self.instance_holder(setting, member).is_some();
            let skipped = bugs.has(if has_instance { Mutant::InstanceNotChecked } else { Mutant::MemberNotChecked });
            if !skipped {
                self.validate_member(setting, member, effects)?;
            }
            if generation != self.generation && !bugs.has(Mutant::GenerationNotChecked) {
                return effects.reject(Label::OldGeneration, Error::IllegalGeneration);
            }
        } else if !commit.transactional && self.phase != Phase::Empty && !bugs.has(Mutant::AnonymousCommit) {
            // A transactional commit is exempt, because producers from before KIP-447 send no member id.
            return effects.reject(Label::UnknownMember, Error::UnknownMemberId);
        }
        let is_closed = match self.phase {
            // The member knows the new generation, but not yet which partitions it owns in it.
            Phase::CompletingRebalance => !bugs.has(Mutant::CommitWhileCompleting),
            // The members commit their last offsets before they rejoin.
            Phase::PreparingRebalance => bugs.has(Mutant::CommitRefusedWhilePreparing),
            Phase::Empty | Phase::Stable => false,
        };
        if is_closed && !commit.transactional {
            return effects.reject(Label::Rebalancing, Error::RebalanceInProgress);
        }
        Ok(())
    }

    /// A classic group does not check the sender of an offset fetch.
    pub(crate) fn fetch(&self, setting: &Setting, partitions: Partitions, require_stable: bool, effects: &mut Effects) {
        if require_stable && !setting.bugs.has(Mutant::UnstableOffsetAnswered) {
            let pending = self.offsets.pending.iter().map(|pending| pending.commit.partitions);
            effects.unstable = partitions & pending.fold(Partitions::NONE, |all, one| all | one);
        }
        effects.labels.push(if effects.unstable.is_empty() { Label::FetchAnswered } else { Label::FetchUnstable });
        for partition in partitions.minus(effects.unstable).iter().map(usize::from) {
            effects.offsets[partition] = self.offsets.committed[partition];
        }
    }
}
