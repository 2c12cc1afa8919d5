//! The controller's rules for an operator's requests (`docs/protocols/controller.md` 3; Kafka's
//! `ReplicationControlManager` and `ConfigurationControlManager`).

use super::change::Change;
use super::fixes;
use super::message::Error;
use super::metadata::{Image, LastLeader, Partition, Replicas, Set};
use super::quorum::Quorum;
use super::setting::{Mutant, Setting};

/// `ReplicationControlManager#changePartitionReassignment`.
pub(super) fn reassigned(mut change: Change<'_>, target: Set) -> Change<'_> {
    assert!(!target.is_empty(), "a partition keeps a replica");
    let new = &mut change.new;
    // Kafka compares the target with the current list, even if that includes the target of an earlier request.
    let (adding, removing) = (target - new.replicas.set(), new.replicas.set() - target);
    let adding = adding | fixes::kept_replica_stays_added(change.setting, change.old, target);
    // The old replicas serve until the new ones have caught up. They come last, so that elections prefer the target.
    new.replicas = Replicas::of(target.iter().chain(removing.iter()));
    // An empty set leaves the earlier request's set in place.
    if !adding.is_empty() {
        new.adding = adding;
    }
    if !removing.is_empty() {
        new.removing = removing;
    }
    fixes::reassigns_from_original(&mut change, adding, removing);
    change
}

/// `ReplicationControlManager#cancelPartitionReassignment`.
pub(crate) fn cancelled(mut change: Change<'_>) -> Result<Change<'_>, Error> {
    assert!(change.old.is_reassigning(), "only a reassignment in progress is cancelled");
    // Without an original replica in the ISR, a cancellation would need an unclean election.
    if (change.old.isr - change.old.adding).is_empty() {
        return Err(Error::InvalidReplicaAssignment);
    }
    let added = removed_by_cancellation(&change);
    let new = &mut change.new;
    (new.replicas, new.isr) = (new.replicas.without(added), new.isr - added);
    (new.adding, new.removing) = (Set::EMPTY, Set::EMPTY);
    Ok(change)
}

fn removed_by_cancellation(change: &Change<'_>) -> Set {
    if change.setting.bugs.has(Mutant::CancelKeepsAdded) {
        return Set::EMPTY;
    }
    change.old.adding
}

/// True if setting `min.insync.replicas` changes the partition
/// (`ConfigurationControlManager#createClearElrRecordsAsNeeded`).
pub(super) fn minimum_clears_elr(setting: &Setting, image: &Image, partition: &Partition) -> bool {
    if setting.bugs.has(Mutant::MinimumKeepsElr) {
        return false;
    }
    // With the feature off, Kafka supposes that no partition has an ELR.
    if !image.elr && !fixes::elr_outlasts_feature(setting) {
        return false;
    }
    !partition.elr.is_empty() || partition.last_leader != LastLeader::Unset || !partition.last_known_elr.is_empty()
}

impl Quorum {
    /// Under a lower minimum the high watermark can rise without the ELR, so every change of the setting clears that.
    pub(super) fn handle_new_minimum(&mut self, setting: &Setting, old: &Partition) {
        let mut new = *old;
        if minimum_clears_elr(setting, &self.image, old) {
            (new.elr, new.last_leader, new.last_known_elr) = (Set::EMPTY, LastLeader::Unset, Set::EMPTY);
            new.partition_epoch += 1;
            fixes::clearing_keeps_last_leader(setting, old, &mut new);
            self.leave_in_elr_index(setting, old.elr - new.elr);
        }
        fixes::minimum_raises_epoch(setting, old, &mut new);
        fixes::clearing_keeps_one_eligible(setting, old, &mut new);
        self.image.partition = Some(new);
    }

    /// Kafka clears an ELR without updating its index from brokers to partitions.
    fn leave_in_elr_index(&mut self, setting: &Setting, cleared: Set) {
        if setting.rules.clearing_updates_index {
            return;
        }
        for broker in cleared.iter() {
            self.stale_entries[usize::from(broker)] += 1;
        }
    }

    /// Replays a `RemoveTopicRecord`.
    pub(super) fn delete_topic(&mut self, setting: &Setting, old: &Partition) {
        self.image.partition = None;
        self.remove_from_elr_index(setting, old.elr);
        self.remove_from_disk_index(setting, old);
    }

    /// Kafka visits only the current members of the ELR, so the stale entries of other brokers stay.
    fn remove_from_elr_index(&mut self, setting: &Setting, elr: Set) {
        let left = u8::from(setting.bugs.has(Mutant::DeletionKeepsElrIndex));
        for broker in elr.iter() {
            self.stale_entries[usize::from(broker)] = left;
        }
    }

    /// Kafka updates the index of directories once for each member of the ISR, so an empty ISR leaves every entry.
    fn remove_from_disk_index(&mut self, setting: &Setting, old: &Partition) {
        if setting.rules.deletion_updates_index {
            return;
        }
        if old.isr.is_empty() {
            self.stale_disks = old.disks;
        }
    }
}
