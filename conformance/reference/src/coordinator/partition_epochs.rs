//! Tracks the owner of each partition (docs/protocols/fencing.md 1.1; Kafka's `ConsumerGroup#addPartitionEpochs` and
//! `#removePartitionEpochs`).
//!
//! Replay derives this table from the members' current assignments. Kafka stores only the owner's epoch. This table
//! also stores its member id, so that only the owner can remove an entry, even if compaction has removed records.

use std::collections::BTreeMap;

use crate::coordinator::mutant::Mutant;
use crate::coordinator::names::{Epoch, MemberId, TopicPartition};
use crate::coordinator::reconciliation::CurrentAssignment;
use crate::coordinator::replay_error::ReplayError;
use crate::coordinator::rules::{ReplayChecks, Rules};

/// The member that has a partition assigned or pending revocation, and its member epoch.
#[derive(Debug, Clone, PartialEq, Eq)]
struct Holder {
    member_id: MemberId,
    epoch: Epoch,
}

/// The owners of a group's partitions.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct PartitionEpochs(BTreeMap<TopicPartition, Holder>);

impl PartitionEpochs {
    /// Returns true if no member owns the partition.
    pub(crate) fn is_free(&self, partition: TopicPartition) -> bool {
        !self.0.contains_key(&partition)
    }

    pub(crate) fn owners(&self) -> impl Iterator<Item = (TopicPartition, &MemberId)> {
        self.0.iter().map(|(partition, holder)| (*partition, &holder.member_id))
    }

    /// Removes the entries of a member's old assignment, then adds those of its new one.
    pub(crate) fn update(
        &mut self,
        rules: &Rules,
        member_id: &MemberId,
        old: Option<&CurrentAssignment>,
        new: Option<&CurrentAssignment>,
    ) -> Result<(), ReplayError> {
        if let Some(old) = old {
            for partition in old.assigned.keys().chain(old.pending_revocation.keys()) {
                self.remove(rules, member_id, old.member_epoch, *partition)?;
            }
        }
        if let Some(new) = new {
            for partition in new.assigned.keys().chain(new.pending_revocation.keys()) {
                self.add(rules, member_id, new.member_epoch, *partition)?;
            }
        }
        if rules.has_mutant(Mutant::RegrantForgetsOwner) {
            // Mutant: frees every partition that is no longer pending, even if the member has regained it
            // (KAFKA-16147).
            let still_pending = |p: &TopicPartition| new.is_some_and(|new| new.pending_revocation.contains_key(p));
            for partition in old.iter().flat_map(|old| old.pending_revocation.keys()).filter(|p| !still_pending(p)) {
                self.0.remove(partition);
            }
        }
        Ok(())
    }

    /// Removes the entry only if it has this member and epoch. In a compacted log, another member may already have
    /// taken the partition over (KAFKA-19862).
    fn remove(
        &mut self,
        rules: &Rules,
        member_id: &MemberId,
        epoch: Epoch,
        partition: TopicPartition,
    ) -> Result<(), ReplayError> {
        match self.0.get(&partition) {
            Some(holder) if holder.member_id == *member_id && holder.epoch == epoch => {
                self.0.remove(&partition);
                Ok(())
            }
            // Mutant: fails the replay if the partition's owner does not match, instead of ignoring the release.
            _ if rules.has_mutant(Mutant::ReplayRefusesTakeover) => Err(ReplayError::NotHeld { partition }),
            _ => Ok(()),
        }
    }

    /// Records the new owner. It can replace an owner with an older epoch, because compaction may have removed that
    /// owner's release (KAFKA-19862).
    fn add(
        &mut self,
        rules: &Rules,
        member_id: &MemberId,
        epoch: Epoch,
        partition: TopicPartition,
    ) -> Result<(), ReplayError> {
        if let Some(holder) = self.0.get(&partition) {
            let refuses = match rules.replay_checks {
                ReplayChecks::IllegalState => holder.epoch >= epoch,
                ReplayChecks::LaterWins => false,
            };
            // Mutant: `ReplayRefusesTakeover` fails whenever the partition has an owner.
            if refuses || rules.has_mutant(Mutant::ReplayRefusesTakeover) {
                return Err(ReplayError::AlreadyHeld {
                    partition,
                    holder: holder.member_id.clone(),
                    epoch: holder.epoch,
                });
            }
        }
        self.0.insert(partition, Holder { member_id: member_id.clone(), epoch });
        Ok(())
    }
}
