//! Computes one change of the partition (`docs/protocols/controller.md` 2; Kafka's `PartitionChangeBuilder`).

use super::fixes;
use super::labels::{Label, Labels, note_election, note_elr};
use super::message::Error;
use super::metadata::{Image, LastLeader, Partition, Set};
use super::setting::{Mutant, Setting};

/// Kafka builds every change of one request from the state before that request, which is `image`.
#[derive(Clone, Copy)]
pub(crate) struct Change<'a> {
    pub(crate) setting: &'a Setting,
    image: &'a Image,
    pub(crate) old: &'a Partition,
    /// The partition with the fields that the request sets.
    pub(crate) new: Partition,
    pub(crate) preferred: bool,
    /// Each caller must tell Kafka's builder that the feature is on.
    pub(super) has_elr: bool,
    /// The brokers that are unfenced once the request is handled.
    pub(super) active: Set,
    /// The brokers that may have lost records.
    pub(crate) unclean: Set,
    /// The result of an unclean recovery.
    pub(super) longest_log: Option<u8>,
}

/// The winner of an election, and where it was found.
#[derive(Clone, Copy)]
pub(crate) enum Election {
    FromIsr(u8),
    FromElr(u8),
    /// The leader may lack committed records.
    Unclean(u8),
    NoLeader,
}

impl Election {
    fn leader(self) -> Option<u8> {
        match self {
            Self::FromIsr(leader) | Self::FromElr(leader) | Self::Unclean(leader) => Some(leader),
            Self::NoLeader => None,
        }
    }
}

impl<'a> Change<'a> {
    pub(crate) fn of(setting: &'a Setting, image: &'a Image, old: &'a Partition) -> Self {
        let active = Set::first(setting.bounds.brokers).filter(|broker| !image.broker(broker).fenced);
        Self {
            setting,
            image,
            old,
            new: *old,
            preferred: false,
            has_elr: image.elr,
            active,
            unclean: Set::EMPTY,
            longest_log: None,
        }
    }

    /// Lets a broker that this request unfences take part in the election.
    pub(crate) fn with(mut self, broker: u8) -> Self {
        self.active = self.active | Set::one(broker);
        self
    }

    /// Takes a broker out of the ISR and out of the election.
    pub(crate) fn without(mut self, broker: u8) -> Self {
        (self.new.isr, self.active) = (self.new.isr - Set::one(broker), self.active - Set::one(broker));
        self
    }

    /// Returns the partition after the change. Its epochs rise only if something has changed.
    pub(crate) fn build(mut self, labels: &mut Labels) -> Result<Partition, Error> {
        assert!(self.new.leader == self.old.leader, "only an election changes the leader");
        // The reassignment comes first, because completing it can remove the leader and shrink the ISR.
        self.complete_reassignment(labels);
        // The ELR comes next, because the election falls back on it if the ISR is now empty.
        self.populate_elr(labels);
        self.try_election(labels)?;
        self.raise_leader_epoch();
        if self.tracks_elr() {
            self.update_last_leader();
        } else {
            self.keep_last_member();
        }
        self.assign_disks();
        // The new partition epoch makes the controller reject every proposal that is based on the old state.
        if self.new != *self.old {
            self.new.partition_epoch += 1;
        }
        Ok(self.new)
    }

    fn tracks_elr(&self) -> bool {
        self.has_elr || fixes::elr_drains(self.setting, self.old)
    }

    /// `PartitionChangeBuilder#completeReassignmentIfNeeded`.
    pub(super) fn complete_reassignment(&mut self, labels: &mut Labels) {
        if !self.can_complete_reassignment() {
            return;
        }
        let new = &mut self.new;
        (new.replicas, new.isr) = (new.replicas.without(new.removing), new.isr - new.removing);
        (new.adding, new.removing) = (Set::EMPTY, Set::EMPTY);
        labels.mark(Label::ReassignmentCompletes);
    }

    /// `PartitionReassignmentReplicas#maybeCompleteReassignment`.
    fn can_complete_reassignment(&self) -> bool {
        let new = &self.new;
        if !new.is_reassigning() {
            return false;
        }
        let (replicas, isr) = (new.replicas.set() - new.removing, new.isr - new.removing);
        if self.setting.bugs.has(Mutant::CompletionNeedsAll) {
            return !isr.is_empty() && isr.covers(replicas);
        }
        // Some replica that stays must have the committed records.
        if isr.is_empty() {
            return false;
        }
        // The added replicas must have caught up before the removed ones delete their logs.
        if !isr.covers(new.adding - fixes::no_longer_added(self.setting, new)) {
            return false;
        }
        // A smaller replica list waits for all its members, so that completing it does not shrink the ISR needlessly.
        if new.adding.len() < new.removing.len() && !isr.covers(replicas) {
            return false;
        }
        true
    }

    /// `PartitionChangeBuilder#maybePopulateTargetElr`.
    fn populate_elr(&mut self, labels: &mut Labels) {
        fixes::added_leaves_elr(self);
        if !self.tracks_elr() {
            return;
        }
        let candidates = if self.is_below_minimum() {
            // The high watermark has stopped, so a replica that leaves the ISR now has every committed record.
            (self.new.elr | self.old.isr) - self.new.isr
        } else {
            // The high watermark advances without the replicas outside the ISR.
            Set::EMPTY
        };
        // An unclean shutdown can lose records that the replica had.
        self.new.elr = candidates - self.unclean;
        fixes::update_last_known_elr(self, candidates);
        fixes::removed_leaves_elr(self);
        note_elr(labels, self, candidates);
    }

    /// The minimum is never above the number of replicas (`ReplicationControlManager#getTopicEffectiveMinIsr`).
    pub(crate) fn is_below_minimum(&self) -> bool {
        self.new.isr.len() < self.image.min_isr.min(self.old.replicas.set().len())
    }

    /// `PartitionChangeBuilder#tryElection`.
    fn try_election(&mut self, labels: &mut Labels) -> Result<(), Error> {
        let election = self.elect()?;
        if election.leader() != self.old.leader {
            self.replace_leader(election);
            note_election(labels, election);
        }
        fixes::election_completes_reassignment(self, labels);
        Ok(())
    }

    /// `PartitionChangeBuilder#electLeader`. The first rule that finds a broker wins.
    fn elect(&self) -> Result<Election, Error> {
        // A preferred election returns the partition to its first replica, to balance the load.
        if self.preferred
            && let Some(first) = self.new.replicas.iter().next()
            && let Some(election) = self.elect_cleanly(first)?
        {
            return Ok(election);
        }
        // Otherwise the leader stays if it can, because a new one interrupts the clients.
        if let Some(leader) = self.old.leader
            && let Some(election) = self.elect_cleanly(leader)?
        {
            return Ok(election);
        }
        // Every electable replica has the committed records, so the order of the replica list decides.
        for replica in self.new.replicas.iter() {
            if let Some(election) = self.elect_cleanly(replica)? {
                return Ok(election);
            }
        }
        // Kafka prefers a leader that may lack records to none at all.
        if let Some(broker) = self.last_resort()
            && self.is_available(broker)?
        {
            return Ok(Election::Unclean(broker));
        }
        Ok(Election::NoLeader)
    }

    /// `PartitionChangeBuilder#isValidNewLeader`. Returns `None` if the broker cannot win a clean election.
    fn elect_cleanly(&self, broker: u8) -> Result<Option<Election>, Error> {
        if !self.electable().has(broker) || !self.is_available(broker)? {
            return Ok(None);
        }
        Ok(Some(if self.new.elr.has(broker) { Election::FromElr(broker) } else { Election::FromIsr(broker) }))
    }

    /// The ISR, or the ELR once the ISR is empty.
    fn electable(&self) -> Set {
        if self.setting.bugs.has(Mutant::ElrNotElected) {
            return self.new.isr;
        }
        if self.new.isr.is_empty() { self.new.elr } else { self.new.isr }
    }

    /// `PartitionChangeBuilder#canElectLastKnownLeader`.
    fn last_resort(&self) -> Option<u8> {
        if fixes::has_unclean_recovery(self.setting) {
            return self.longest_log;
        }
        // The last known leader is a part of the feature ELR.
        if !self.tracks_elr() {
            return None;
        }
        // A member of either set has every committed record, so it is worth waiting for.
        if !(self.new.isr | self.new.elr).is_empty() {
            return None;
        }
        if fixes::is_last_leader_removed(self, self.old.last_leader) {
            return None;
        }
        // The last leader probably has the most records.
        self.old.last_leader.broker()
    }

    /// True if the broker can serve the partition, whatever records it has.
    fn is_available(&self, broker: u8) -> Result<bool, Error> {
        // A fenced broker may be down.
        if !self.active.has(broker) {
            return Ok(false);
        }
        // `PartitionRegistration#directory` throws for a broker that was no replica before this change.
        if !self.old.replicas.set().has(broker) {
            return Err(Error::UnknownServerError);
        }
        // A replica on a failed disk cannot be read.
        Ok(self.image.broker(broker).is_online(self.old.disk(broker)))
    }

    fn replace_leader(&mut self, election: Election) {
        let new = &mut self.new;
        new.leader = election.leader();
        assert!(new.leader.is_none_or(|leader| self.active.has(leader)), "a fenced broker is never elected");
        match election {
            Election::FromIsr(leader) => assert!(new.isr.has(leader), "the ISR needs no change for its own member"),
            // The other eligible replicas are complete too, but they may not be running.
            Election::FromElr(leader) => (new.isr, new.elr) = (Set::one(leader), new.elr - Set::one(leader)),
            // The new leader's log replaces the committed history, so no other replica is known to match it.
            Election::Unclean(leader) => {
                (new.isr, new.recovering) = (Set::one(leader), true);
                (new.elr, new.last_known_elr) = (Set::EMPTY, Set::EMPTY);
            }
            Election::NoLeader => {}
        }
    }

    /// A new leader epoch fences the old leader, and stops the fetches of a removed replica.
    fn raise_leader_epoch(&mut self) {
        let (old, new) = (self.old, &mut self.new);
        assert!(new.leader_epoch == old.leader_epoch, "one change raises the leader epoch at most once");
        if new.leader != old.leader || !new.replicas.set().covers(old.replicas.set()) {
            new.leader_epoch += 1;
        }
    }

    /// `PartitionChangeBuilder#maybeUpdateLastKnownLeader`. It reacts to the record's leader, which every new epoch sets.
    fn update_last_leader(&mut self) {
        let (old, new) = (self.old, &mut self.new);
        if new.leader_epoch != old.leader_epoch {
            new.last_leader = match (new.leader, old.last_leader) {
                // A partition with a leader needs no last resort.
                (Some(_), _) => LastLeader::Unset,
                (None, LastLeader::Unset) => old.leader.map_or(LastLeader::Nobody, LastLeader::Broker),
                // No broker has led since this one was stored.
                (None, stored) => stored,
            };
        }
        fixes::last_member_is_remembered(self);
        if fixes::is_last_leader_removed(self, self.new.last_leader) {
            self.new.last_leader = LastLeader::Unset;
        }
    }

    /// Without an ELR, the last member stays in the ISR, so that it can be elected when it returns.
    fn keep_last_member(&mut self) {
        if self.new.isr.is_empty() {
            self.new.isr = self.old.isr;
        }
        self.new.elr = Set::EMPTY;
    }

    /// A removed replica has no directory, and an added one starts with its broker's default.
    fn assign_disks(&mut self) {
        let (before, after) = (self.old.replicas.set(), self.new.replicas.set());
        for (broker, disk) in (0..).zip(&mut self.new.disks) {
            if !after.has(broker) {
                *disk = None;
            } else if !before.has(broker) {
                *disk = self.image.broker(broker).default_disk();
            }
        }
    }
}

/// Replays two records that were both built from `old`. A record holds only the fields that it changes.
pub(super) fn merged(old: &Partition, first: &Partition, second: &Partition) -> Partition {
    assert!(
        second.partition_epoch > old.partition_epoch || second == old,
        "a record that changes a field also raises the partition epoch"
    );
    macro_rules! latest {
        ($($field:ident),*) => {
            Partition {
                $($field: if second.$field == old.$field { first.$field } else { second.$field },)*
                leader: if second.leader_epoch == old.leader_epoch { first.leader } else { second.leader },
                leader_epoch: first.leader_epoch + second.leader_epoch - old.leader_epoch,
                partition_epoch: first.partition_epoch + second.partition_epoch - old.partition_epoch,
            }
        };
    }
    let both = latest!(replicas, adding, removing, disks, isr, elr, last_leader, last_known_elr, recovering);
    // A record with new replicas lists all their directories.
    if second.replicas == old.replicas { both } else { Partition { disks: second.disks, ..both } }
}
