//! The brokers, with one abstract log each (`docs/protocols/controller.md` 4; Kafka's `BrokerMetadataPublisher`,
//! `ReplicaManager`, `Partition` and `LogManager`). They are one actor, so that a follower can copy the leader's log in
//! one step.

use fencepost_fixtures::variants::controller::UncleanRecovery;
use serde::{Deserialize, Serialize};

use super::faults::Faults;
use super::labels::{Label, Labels};
use super::message::{Error, Proposal, Step, Update, controller_step};
use super::metadata::{Image, MOST_BROKERS, Partition, Set};
use super::setting::{ClusterBudget, Mutant, Setting, spend};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(crate) struct Brokers {
    pub(super) all: [Broker; MOST_BROKERS],
    /// The newest metadata that a broker can fetch.
    pub(super) latest: Image,
    pub(super) left: ClusterBudget,
    pub(super) history: History,
}

/// What clients were told, and which faults have occurred. Only the properties read it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(crate) struct History {
    pub(super) acknowledged: Set,
    /// The highest offset in a `DeleteRecords` response.
    pub(super) deleted_below: u8,
    pub(super) faults: Faults,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(crate) enum Process {
    Running,
    #[default]
    Stopped,
    Crashed,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(crate) struct Broker {
    pub(super) process: Process,
    /// The configured log directories, including a failed one.
    pub(super) disks: Set,
    pub(super) log: Option<Log>,
    /// True if the disk with the log has failed.
    pub(super) failed: bool,
    /// True while the broker has an `AssignReplicasToDirs` request to send.
    pub(super) reports_disk: bool,
    pub(super) leader_epoch: u8,
    pub(super) min_isr: u8,
    pub(super) leader: Option<Leader>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(crate) struct Log {
    /// The records are numbered in the order in which they were written. The set includes those below `start`.
    pub(super) records: Set,
    pub(super) start: u8,
    pub(super) high_watermark: u8,
    pub(super) disk: u8,
    /// The leader epoch of the last record. Only unclean recovery reads it, so it stays 0 without that.
    pub(super) last_epoch: u8,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(crate) struct Leader {
    pub(super) partition_epoch: u8,
    pub(super) replicas: Set,
    pub(super) isr: Set,
    /// The broker epoch of each unfenced replica, according to the leader's metadata.
    pub(super) alive: [Option<u8>; MOST_BROKERS],
    pub(super) proposal: Option<Proposal>,
    /// True if the proposal has failed, and the leader waits for metadata.
    pub(super) is_rejected: bool,
    /// The followers that have fetched the whole log, while that has records above the high watermark.
    matched: Set,
    /// The records whose producers wait for a response.
    waiting: Set,
    /// The offset of a waiting `DeleteRecords` request, and the followers that have fetched since it arrived.
    pub(super) deletion: Option<(u8, Set)>,
}

impl Broker {
    /// True if the broker runs, and has no failed disk.
    pub(super) fn is_healthy(&self) -> bool {
        self.process == Process::Running && !self.failed
    }

    pub(super) fn working_disks(&self) -> Set {
        self.disks - self.log.filter(|_| self.failed).map_or(Set::EMPTY, |log| Set::one(log.disk))
    }

    pub(super) fn records(&self) -> Set {
        self.log.map_or(Set::EMPTY, |log| log.records)
    }

    pub(super) fn is_below_minimum(&self) -> bool {
        self.leader.is_some_and(|leader| leader.isr.len() < self.min_isr.min(leader.replicas.len()))
    }

    pub(super) fn has_waiting_writes(&self) -> bool {
        self.leader.is_some_and(|leader| !leader.waiting.is_empty())
    }

    fn stop(&mut self, process: Process) {
        *self = Self { process, disks: self.disks, log: self.log, failed: self.failed, ..Self::default() };
    }

    /// `ReplicaManager#applyDelta`. Returns true if the broker is the leader, and the partition has changed.
    fn apply_partition(&mut self, id: u8, image: &Image) -> bool {
        if self.failed {
            return false;
        }
        let Some(partition) = image.partition.filter(|partition| partition.replicas.set().has(id)) else {
            *self = Self { process: self.process, disks: self.disks, min_isr: self.min_isr, ..Self::default() };
            return false;
        };
        // If the assigned directory is gone and none is offline, the broker creates an empty log in another one.
        let assigned = partition.disk(id).filter(|disk| self.disks.has(*disk));
        let disk = assigned.or(self.disks.iter().next()).expect("a broker has a disk");
        self.reports_disk = partition.disk(id) != Some(self.log.get_or_insert(Log { disk, ..Log::default() }).disk);
        let has_new_epoch = std::mem::replace(&mut self.leader_epoch, partition.leader_epoch) != partition.leader_epoch;
        if partition.leader != Some(id) {
            self.leader = None;
            return false;
        }
        let has_changed = self.leader.is_none_or(|leader| leader.partition_epoch < partition.partition_epoch);
        let leader = self.leader.get_or_insert_default();
        if has_changed {
            let Partition { partition_epoch, isr, .. } = partition;
            let replicas = partition.replicas.set();
            let matched = if has_new_epoch { Set::EMPTY } else { leader.matched };
            *leader = Leader { partition_epoch, replicas, isr, proposal: None, is_rejected: false, matched, ..*leader };
        }
        for (broker, alive) in (0..).zip(&mut leader.alive) {
            let registration = image.broker(broker);
            *alive = Some(registration.epoch).filter(|_| !registration.fenced && leader.replicas.has(broker));
        }
        has_changed
    }
}

impl Brokers {
    pub(super) fn new(setting: &Setting, image: Image) -> Self {
        let (bounds, records) = (&setting.bounds, Set::first(setting.bounds.records));
        let history = History { acknowledged: records, deleted_below: 0, faults: Faults::new(bounds) };
        let mut brokers = Self { all: Default::default(), latest: image, left: bounds.cluster, history };
        for id in 0..bounds.brokers {
            let log =
                (id < bounds.replicas).then_some(Log { records, high_watermark: bounds.records, ..Log::default() });
            *brokers.at(id) = Broker { process: Process::Running, disks: bounds.disks(), log, ..Broker::default() };
            brokers.catch_up(setting, id, &mut Labels::default());
        }
        brokers
    }

    pub(super) fn broker(&self, id: u8) -> &Broker {
        &self.all[usize::from(id)]
    }

    fn at(&mut self, id: u8) -> &mut Broker {
        &mut self.all[usize::from(id)]
    }

    pub(super) fn receive(&mut self, setting: &Setting, update: &Update, labels: &mut Labels) {
        self.latest = update.image;
        self.note_faults(setting, update);
        match update.cause {
            Step::AlterPartition(proposal) => self.handle_response(setting, proposal, update, labels),
            Step::AssignDisk { broker, .. } => self.at(broker).reports_disk = false,
            Step::Stop { broker, .. } if self.broker(broker).process == Process::Running => {
                self.at(broker).stop(Process::Stopped);
            }
            Step::Register { broker: id, disks, .. } if update.error.is_none() => {
                let broker = self.at(id);
                let log = broker.log.filter(|log| disks.has(log.disk));
                let failed = log.filter(|_| broker.failed).map_or(Set::EMPTY, |log| Set::one(log.disk));
                // `Partition#createLogInAssignedDirectoryId`: the disk has failed since the registration. If the
                // metadata names no directory, the broker creates an empty log in another one.
                let starts_anew = !failed.is_empty() && update.image.partition.is_some_and(|one| one.lacks_disk(id));
                labels.add_if(starts_anew, Label::LogCreatedAgain);
                let (disks, log, failed) =
                    if starts_anew { (disks - failed, None, false) } else { (disks, log, !failed.is_empty()) };
                *broker = Broker { process: Process::Running, disks, log, failed, ..Broker::default() };
                // The controller unfences a broker only after that has applied its own registration.
                self.catch_up(setting, id, labels);
            }
            _ => {}
        }
        for id in (Set::first(setting.bounds.brokers) - setting.bounds.late).iter() {
            self.catch_up(setting, id, labels);
        }
    }

    fn note_faults(&mut self, setting: &Setting, update: &Update) {
        let is_down = |broker: &Broker| broker.process == Process::Crashed || broker.failed;
        let down = Set::first(setting.bounds.brokers).filter(|id| is_down(self.broker(id)));
        let faults = &mut self.history.faults;
        faults.note_settings(&update.image);
        if let Step::Stop { broker, .. } | Step::Fence(broker) = update.cause {
            faults.note_outage(Set::one(broker));
        }
        if let Step::Reassign(target) = update.cause {
            faults.note_reassignment(target);
        }
        faults.compare(down);
    }

    #[deny(clippy::wildcard_enum_match_arm)]
    pub(super) fn act(&mut self, setting: &Setting, step: Step, labels: &mut Labels) {
        match step {
            Step::Apply(id) => self.apply_metadata(setting, id, labels),
            Step::Fetch(follower) => self.fetch(setting, follower, labels),
            Step::FetchWaits(follower) => {
                labels.add(Label::JoinsWithOldStart);
                self.expand_isr(follower);
            }
            Step::Write(id) => {
                let record = Set::one(setting.bounds.records + setting.bounds.cluster.writes - self.left.writes);
                self.left.writes -= 1;
                let epoch = self.broker(id).leader_epoch;
                let (log, leader) = self.leading(id);
                if setting.rules.unclean_recovery != UncleanRecovery::LastLeader {
                    log.last_epoch = epoch;
                }
                (log.records, leader.waiting, leader.matched) =
                    (log.records | record, leader.waiting | record, Set::EMPTY);
                self.raise_high_watermark(setting, id, labels);
            }
            Step::Shrink { leader, isr } => {
                spend(&mut self.left.shrinks);
                let lagging = self.leading(leader).1.isr - isr;
                self.history.faults.note_outage(lagging);
                self.propose(leader, isr, None);
            }
            Step::DeleteRecords { leader: id, offset } => {
                spend(&mut self.left.deletions);
                let (log, leader) = self.leading(id);
                (log.start, leader.deletion) = (log.start.max(offset), Some((offset, Set::one(id))));
                self.answer_deletion(setting, id, labels);
            }
            Step::Crash { broker: id, lossy } => {
                spend(&mut self.left.crashes);
                self.history.faults.note_outage(Set::one(id));
                self.at(id).stop(Process::Crashed);
                if lossy {
                    self.lose_records(id);
                }
            }
            Step::FailDisk(id) => {
                spend(&mut self.left.disk_failures);
                self.history.faults.note_outage(Set::one(id));
                self.lose_records(id);
                (self.at(id).failed, self.at(id).leader) = (true, None);
            }
            controller_step!() => unreachable!("{step:?} is the controller's step"),
        }
    }

    fn lose_records(&mut self, id: u8) {
        if !self.broker(id).records().is_empty() {
            self.history.faults.note_loss(id);
        }
        let log = &mut self.at(id).log;
        *log = log.map(|log| Log { disk: log.disk, ..Log::default() });
    }

    fn leading(&mut self, id: u8) -> (&mut Log, &mut Leader) {
        let Broker { log: Some(log), leader: Some(leader), .. } = self.at(id) else { unreachable!("{id} leads") };
        (log, leader)
    }

    fn catch_up(&mut self, setting: &Setting, id: u8, labels: &mut Labels) {
        if self.broker(id).process == Process::Running {
            self.apply_metadata(setting, id, labels);
            if self.broker(id).min_isr != self.latest.min_isr || setting.rules.higher_minimum_first {
                self.apply_metadata(setting, id, labels);
            }
        }
    }

    /// Applies the partition's changes, or the topic's settings if there are none. Requests can run between the two.
    fn apply_metadata(&mut self, setting: &Setting, id: u8, labels: &mut Labels) {
        let (image, before) = (self.latest, *self.broker(id));
        let is_first = setting.rules.higher_minimum_first && image.min_isr > before.min_isr;
        if !is_first && self.at(id).apply_partition(id, &image) {
            self.raise_high_watermark(setting, id, labels);
        }
        labels.add_if(before.log.is_some() && self.broker(id).log.is_none(), Label::LogDeleted);
        // A broker that starts reads the settings before it opens its logs.
        if *self.broker(id) == before || before.min_isr == 0 {
            self.at(id).min_isr = image.min_isr;
        }
        self.answer_deletion(setting, id, labels);
    }

    /// The broker that leads in this follower's leader epoch, if it answers the follower's fetches.
    pub(super) fn leader_of(&self, id: u8) -> Option<u8> {
        let follower =
            Some(self.broker(id)).filter(|one| one.is_healthy() && one.log.is_some() && one.leader.is_none())?;
        let leads = |other: &Broker| {
            other.leader_epoch == follower.leader_epoch && other.leader.is_some_and(|leader| leader.replicas.has(id))
        };
        (0..).zip(&self.all).find_map(|(other, broker)| leads(broker).then_some(other))
    }

    /// The follower replaces its log by the leader's, and its next request tells the leader so.
    fn fetch(&mut self, setting: &Setting, follower: u8, labels: &mut Labels) {
        let Some(id) = self.leader_of(follower) else { return };
        let (&mut theirs, leader) = self.leading(id);
        leader.matched = leader.matched | Set::one(follower).filter(|_| theirs.high_watermark < theirs.records.len());
        leader.deletion = leader.deletion.map(|(offset, fetched)| (offset, fetched | Set::one(follower)));
        let log = self.at(follower).log.as_mut().expect("a follower has a log");
        let start = log.start.min(theirs.records.len()).max(theirs.start);
        *log = Log { start, high_watermark: theirs.high_watermark.max(start), disk: log.disk, ..theirs };
        self.expand_isr(follower);
        self.raise_high_watermark(setting, id, labels);
        self.answer_deletion(setting, id, labels);
    }

    /// `Partition#isReplicaIsrEligible`: the leader's metadata must show this process of the follower as unfenced.
    pub(super) fn can_join(&self, follower: u8) -> Option<(u8, Leader)> {
        let id = self.leader_of(follower)?;
        let leader = self.broker(id).leader?;
        let is_eligible = leader.alive[usize::from(follower)] == Some(self.latest.broker(follower).epoch);
        (is_eligible && leader.proposal.is_none() && !leader.isr.has(follower)).then_some((id, leader))
    }

    fn expand_isr(&mut self, follower: u8) {
        if let Some((id, leader)) = self.can_join(follower) {
            self.propose(id, leader.isr | Set::one(follower), Some((follower, self.latest.broker(follower).epoch)));
        }
    }

    fn propose(&mut self, id: u8, isr: Set, joiner: Option<(u8, u8)>) {
        let leader_epoch = self.broker(id).leader_epoch;
        let (_, leader) = self.leading(id);
        leader.proposal =
            Some(Proposal { leader: id, leader_epoch, partition_epoch: leader.partition_epoch, isr, joiner });
    }

    /// The response has the new ISR and partition epoch, but none of the settings.
    fn handle_response(&mut self, setting: &Setting, proposal: Proposal, update: &Update, labels: &mut Labels) {
        let Some(leader) = self.at(proposal.leader).leader.as_mut().filter(|leader| leader.proposal == Some(proposal))
        else {
            return;
        };
        match (update.error, update.image.partition) {
            (None, Some(partition)) if partition.leader_epoch == proposal.leader_epoch => {
                (leader.isr, leader.partition_epoch, leader.proposal) =
                    (partition.isr, partition.partition_epoch, None);
                self.raise_high_watermark(setting, proposal.leader, labels);
            }
            (Some(Error::IneligibleReplica), _) if setting.mutant != Mutant::RejectedProposalKept => {
                leader.proposal = None;
            }
            _ => leader.is_rejected = true,
        }
    }

    /// `Partition#maybeIncrementLeaderHW`.
    fn raise_high_watermark(&mut self, setting: &Setting, id: u8, labels: &mut Labels) {
        if self.broker(id).is_below_minimum() && setting.mutant != Mutant::WatermarkBelowMinimum {
            return;
        }
        let has_old_minimum = self.broker(id).min_isr < self.latest.min_isr;
        let (log, leader) = self.leading(id);
        // A proposed member may be in the controller's ISR already.
        let members = leader.isr | leader.proposal.map_or(Set::EMPTY, |proposal| proposal.isr);
        if !leader.matched.covers(members - Set::one(id)) {
            return;
        }
        let end = log.records.len();
        log.high_watermark = end;
        let (matched, acknowledged) = (std::mem::take(&mut leader.matched), std::mem::take(&mut leader.waiting));
        labels.add_if(!acknowledged.is_empty(), Label::Acknowledged);
        labels.add_if(!acknowledged.is_empty() && has_old_minimum, Label::UnderOldMinimum);
        self.history.acknowledged = self.history.acknowledged | acknowledged;
        for follower in matched.iter() {
            if let Some(log) = &mut self.at(follower).log {
                log.high_watermark = end.min(log.records.len()).max(log.start);
            }
        }
    }

    /// `Partition#lowWatermarkIfLeader`: the response waits for the replicas that are not fenced.
    fn answer_deletion(&mut self, setting: &Setting, id: u8, labels: &mut Labels) {
        let waits_for_all = setting.rules.deletion_waits_for_fenced && self.broker(id).is_below_minimum();
        let Some(leader) = &mut self.at(id).leader else { return };
        let Some((offset, fetched)) = leader.deletion else { return };
        let proposed = leader.proposal.map_or(Set::EMPTY, |proposal| proposal.isr);
        let awaited = leader.replicas.filter(|broker| waits_for_all || leader.alive[usize::from(broker)].is_some())
            | proposed.filter(|_| setting.rules.deletion_waits_for_proposed);
        if fetched.covers(awaited) || setting.mutant == Mutant::DeletionAnsweredAtOnce {
            labels.add(Label::DeletionAnswered);
            labels.add_if(!fetched.covers(leader.replicas), Label::FencedReplicaSkipped);
            labels.add_if(!fetched.covers(proposed), Label::ProposedReplicaSkipped);
            leader.deletion = None;
            self.history.deleted_below = self.history.deleted_below.max(offset);
        }
    }
}
