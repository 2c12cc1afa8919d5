//! The controller's rules for the requests of brokers (`docs/protocols/controller.md` 3; Kafka's
//! `ReplicationControlManager` and `ClusterControlManager`). A `change` is `None` once the topic is deleted.

use super::change::Change;
use super::fixes;
use super::labels::Labels;
use super::message::{Error, Proposal};
use super::metadata::{Registration, Set};
use super::quorum::Quorum;
use super::setting::{Mutant, Setting};

impl Quorum {
    /// `ReplicationControlManager#alterPartition`.
    pub(super) fn alter_partition(
        &mut self,
        mut change: Change<'_>,
        proposal: Proposal,
        labels: &mut Labels,
    ) -> Result<(), Error> {
        let (setting, old) = (change.setting, change.old);
        assert!(
            proposal.leader_epoch <= old.leader_epoch && proposal.partition_epoch <= old.partition_epoch,
            "a leader has its epochs from the controller"
        );
        // The sender may no longer be the leader.
        if proposal.leader_epoch < old.leader_epoch {
            return Err(Error::FencedLeaderEpoch);
        }
        // The proposal would undo a change that the leader has not seen.
        if is_outdated(&change, proposal) {
            return Err(Error::InvalidUpdateVersion);
        }
        // A fenced broker may be down, and a restarted one may have lost the records that it fetched (KIP-841, KIP-903).
        let has_restarted = proposal.joiner.is_some_and(|(broker, epoch)| self.image.broker(broker).epoch != epoch);
        if !change.active.covers(proposal.isr) || has_restarted {
            fixes::rejection_raises_epoch(setting, &mut self.image);
            return Err(Error::IneligibleReplica);
        }
        fixes::offline_replica_is_ineligible(setting, &self.image, proposal.isr)?;
        (change.new.isr, change.new.recovering) = (proposal.isr, false);
        self.apply(change, labels)?;
        // The new ISR can complete a reassignment that removes the sender.
        let still_leads = self.image.partition.is_some_and(|new| new.leader == Some(proposal.leader));
        if still_leads { Ok(()) } else { Err(Error::NewLeaderElected) }
    }

    /// `ReplicationControlManager#processBrokerHeartbeat`. `failed` is a disk that the broker reports for the first time.
    pub(crate) fn heartbeat(
        &mut self,
        setting: &Setting,
        change: Option<Change<'_>>,
        broker: u8,
        failed: Option<u8>,
        labels: &mut Labels,
    ) -> Result<(), Error> {
        let registration = &mut self.image.brokers[usize::from(broker)];
        let unfences = registration.fenced && !fixes::disk_failure_delays_unfencing(setting, failed);
        if unfences {
            registration.fenced = false;
        }
        if let Some(disk) = failed {
            registration.disks = registration.disks - Set::one(disk);
            // Kafka looks up each partition that its index has for the directory, and throws for a deleted one.
            if self.stale_disks[usize::from(broker)] == failed {
                return Err(Error::UnknownServerError);
            }
        }
        let Some(change) = change else { return Ok(()) };
        // A partition without a leader may be waiting for this broker. The election does not see the failed disk yet.
        if unfences && change.old.leader.is_none() {
            self.apply(change.with(broker), labels)?;
        }
        // A replica on the failed disk can neither lead nor follow.
        if failed.is_some() && change.old.disk(broker) == failed {
            self.apply(fixes::offline_replica_leaves_elr(change.without(broker), broker), labels)?;
        }
        Ok(())
    }

    /// `ReplicationControlManager#handleBrokerFenced`. A controlled shutdown has the same effect.
    pub(crate) fn fence(&mut self, change: Option<Change<'_>>, broker: u8, labels: &mut Labels) -> Result<(), Error> {
        self.image.brokers[usize::from(broker)].fenced = true;
        self.remove_from_isr(change, broker, labels)
    }

    /// `ClusterControlManager#registerBroker`. The previous process's session has lapsed, but the controller may not have
    /// fenced it yet.
    pub(crate) fn register(
        &mut self,
        setting: &Setting,
        change: Option<Change<'_>>,
        (broker, clean, disks): (u8, bool, Set),
        labels: &mut Labels,
    ) -> Result<(), Error> {
        assert!(!disks.is_empty(), "a broker starts only with a working disk");
        // The new epoch tells this process from the previous one. It stays fenced until its first heartbeat.
        let registration = &mut self.image.brokers[usize::from(broker)];
        let lacks_disk = fixes::missing_disk_is_unclean(setting, registration.disks, disks);
        *registration = Registration { epoch: registration.epoch + 1, fenced: true, disks };
        if !clean || lacks_disk || fixes::distrusts_unknown_disk(setting, &self.image, broker) {
            // The broker may have lost records, so it must not stay eligible. Kafka checks that only with the feature on.
            if self.image.elr {
                return self.remove_unclean(change, broker, labels);
            }
            if let Some(result) = fixes::register_unclean_without_elr(self, setting, change, broker, labels) {
                return result;
            }
        }
        self.end_previous_session(setting, change, broker, labels)
    }

    /// The new process is fenced, so it does not inherit its predecessor's place in the ISR. It can enter the ELR.
    fn end_previous_session(
        &mut self,
        setting: &Setting,
        change: Option<Change<'_>>,
        broker: u8,
        labels: &mut Labels,
    ) -> Result<(), Error> {
        if setting.bugs.has(Mutant::RegistersUnfenced) {
            return Ok(());
        }
        self.remove_from_isr(change, broker, labels)
    }

    /// Kafka visits only the partitions that have the broker in their ISR.
    fn remove_from_isr(&mut self, change: Option<Change<'_>>, broker: u8, labels: &mut Labels) -> Result<(), Error> {
        assert!(self.image.broker(broker).fenced, "the broker would rejoin at once");
        match change {
            Some(change) if change.old.isr.has(broker) => self.apply(change.without(broker), labels),
            _ => Ok(()),
        }
    }

    /// Takes a broker out of both the ISR and the ELR (`ReplicationControlManager#handleBrokerShutdown`).
    pub(super) fn remove_unclean(
        &mut self,
        change: Option<Change<'_>>,
        broker: u8,
        labels: &mut Labels,
    ) -> Result<(), Error> {
        let stale = self.stale_entries[usize::from(broker)];
        let Some(change) = change else {
            // Kafka looks up each partition that its index has for the broker, and throws for a deleted one.
            return if stale > 0 { Err(Error::UnknownServerError) } else { Ok(()) };
        };
        let mut change = change.without(broker);
        change.unclean = Set::one(broker);
        // Kafka writes one record for each entry that its indexes of the ISR and of the ELR have for the broker.
        let is_member = (change.old.isr | change.old.elr).has(broker);
        for _ in 0..stale + u8::from(is_member) {
            self.apply(change, labels)?;
        }
        Ok(())
    }

    /// `ReplicationControlManager#handleAssignReplicasToDirs`.
    pub(super) fn assign_disk(
        &mut self,
        change: Change<'_>,
        broker: u8,
        disk: u8,
        labels: &mut Labels,
    ) -> Result<(), Error> {
        // A reassignment may have removed the replica since the broker sent this.
        if !change.old.replicas.set().has(broker) {
            return Err(Error::NotLeaderOrFollower);
        }
        let mut assignment = change;
        assignment.new.disks[usize::from(broker)] = Some(disk);
        assignment.has_elr &= !change.setting.bugs.has(Mutant::DirectoryClearsElr);
        fixes::recreated_replica_leaves_elr(&mut assignment, &self.image, broker);
        self.apply(assignment, labels)?;
        // If the disk's failure was reported first, the controller could not know then that this replica is on it.
        if !self.image.broker(broker).disks.has(disk) {
            self.apply(fixes::offline_replica_leaves_elr(change.without(broker), broker), labels)?;
        }
        Ok(())
    }
}

fn is_outdated(change: &Change<'_>, proposal: Proposal) -> bool {
    if change.setting.bugs.has(Mutant::PartitionEpochIgnored) {
        return false;
    }
    proposal.partition_epoch < change.old.partition_epoch
}
