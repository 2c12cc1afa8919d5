//! The brokers, with one abstract log each (`docs/protocols/controller.md` 4; Kafka's `BrokerMetadataPublisher`,
//! `ReplicaManager` and `LogManager`). They are one actor, so that a follower can copy the leader's log in one step.
//! [`super::leading`] has the leader's rules.

use serde::{Deserialize, Serialize};

use super::fixes;
use super::labels::{Label, Labels};
use super::message::{Proposal, Step, Update, controller_step};
use super::metadata::{Image, MOST_BROKERS, Partition, Set};
use super::monitor::{self, BrokerGhostState};
use super::setting::{ClusterBudget, Setting, spend};
#[cfg(test)]
use fencepost_unit_tests::corruption;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Brokers {
    pub(crate) all: [Broker; MOST_BROKERS],
    /// The newest metadata that a broker can fetch.
    pub(crate) latest: Image,
    pub(crate) left: ClusterBudget,
    pub(crate) history: BrokerGhostState,
}

/// The outputs of one step of the brokers.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Output {
    /// The records whose producers receive an acknowledgement.
    pub(crate) acks: Set,
    /// The offset in each broker's `DeleteRecords` response, if it sends one.
    pub(crate) low_watermarks: [Option<u8>; MOST_BROKERS],
    pub(crate) labels: Labels,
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
    pub(crate) process: Process,
    /// The configured log directories, including a failed one.
    pub(crate) disks: Set,
    pub(crate) log: Option<Log>,
    /// True if the disk with the log has failed.
    pub(crate) failed: bool,
    /// True while the broker has an `AssignReplicasToDirs` request to send.
    pub(super) reports_disk: bool,
    pub(crate) leader_epoch: u8,
    pub(crate) min_isr: u8,
    pub(crate) leader: Option<Leader>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(crate) struct Log {
    /// The records are numbered in the order in which they were written. The set includes those below `start`.
    pub(crate) records: Set,
    pub(crate) start: u8,
    pub(crate) high_watermark: u8,
    pub(crate) disk: u8,
    /// The leader epoch of the last record. Only unclean recovery reads it, so it stays 0 without that.
    pub(crate) last_epoch: u8,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(crate) struct Leader {
    pub(crate) partition_epoch: u8,
    pub(crate) replicas: Set,
    pub(crate) isr: Set,
    /// The broker epoch of each unfenced replica, according to the leader's metadata.
    pub(crate) alive: [Option<u8>; MOST_BROKERS],
    pub(crate) proposal: Option<Proposal>,
    /// True if the proposal has failed, and the leader waits for metadata.
    pub(super) is_rejected: bool,
    /// The followers that have fetched the whole log, while that has records above the high watermark.
    pub(super) matched: Set,
    /// The records whose producers wait for a response.
    pub(crate) waiting: Set,
    /// The offset of a waiting `DeleteRecords` request, and the followers that have fetched since it arrived.
    pub(crate) deletion: Option<(u8, Set)>,
}

impl Leader {
    /// The ISR that the leader has proposed, or an empty set.
    pub(crate) fn proposed(&self) -> Set {
        self.proposal.map_or(Set::EMPTY, |proposal| proposal.isr)
    }

    /// `Partition#makeLeader`.
    fn apply(&mut self, partition: &Partition, has_new_epoch: bool) {
        (self.partition_epoch, self.replicas, self.isr) =
            (partition.partition_epoch, partition.replicas.set(), partition.isr);
        // The controller has either applied the proposal, or will reject its partition epoch.
        (self.proposal, self.is_rejected) = (None, false);
        // A follower may have truncated its log since it fetched in an earlier epoch.
        if has_new_epoch {
            self.matched = Set::EMPTY;
        }
    }
}

impl Broker {
    /// True if the broker runs, and has no failed disk.
    pub(crate) fn is_healthy(&self) -> bool {
        self.process == Process::Running && !self.failed
    }

    pub(super) fn working_disks(&self) -> Set {
        match self.log {
            Some(log) if self.failed => self.disks - Set::one(log.disk),
            _ => self.disks,
        }
    }

    pub(crate) fn records(&self) -> Set {
        self.log.map_or(Set::EMPTY, |log| log.records)
    }

    pub(crate) fn is_below_minimum(&self) -> bool {
        self.leader.is_some_and(|leader| leader.isr.len() < self.min_isr.min(leader.replicas.len()))
    }

    pub(crate) fn has_waiting_writes(&self) -> bool {
        self.leader.is_some_and(|leader| !leader.waiting.is_empty())
    }

    fn stop(&mut self, process: Process) {
        *self = Self { process, disks: self.disks, log: self.log, failed: self.failed, ..Self::default() };
    }

    /// Starts a new process with the log directories `disks`, once the controller has accepted its registration.
    fn start(&mut self, id: u8, disks: Set, image: &Image, out: &mut Output) {
        // The log is gone if the operator has removed its disk.
        let log = self.log.filter(|log| disks.has(log.disk));
        *self = Self { process: Process::Running, disks, log, failed: self.failed && log.is_some(), ..Self::default() };
        // `Partition#createLogInAssignedDirectoryId`: the disk has failed since the registration. If the metadata names no
        // directory, the broker creates an empty log in another one.
        if self.failed && image.partition.is_some_and(|partition| partition.lacks_disk(id)) {
            (self.disks, self.log, self.failed) = (self.working_disks(), None, false);
            out.labels.mark(Label::LogCreatedAgain);
        }
    }

    /// `ReplicaManager#applyDelta`. Returns true if the broker is the leader, and the partition has changed.
    fn apply_partition(&mut self, id: u8, image: &Image) -> bool {
        // A replica on a failed disk stays offline until the broker restarts.
        if self.failed {
            return false;
        }
        // A broker deletes its log once it is no replica, or the topic is gone.
        let Some(partition) = image.partition.filter(|partition| partition.replicas.set().has(id)) else {
            *self = Self { process: self.process, disks: self.disks, min_isr: self.min_isr, ..Self::default() };
            return false;
        };
        self.open_log(partition.disk(id));
        let has_new_epoch = self.leader_epoch != partition.leader_epoch;
        self.leader_epoch = partition.leader_epoch;
        // A follower drops the requests that waited at it as the leader.
        if partition.leader != Some(id) {
            self.leader = None;
            return false;
        }
        // An `AlterPartition` response may have brought this partition epoch already.
        let has_changed = self.leader.is_none_or(|leader| leader.partition_epoch < partition.partition_epoch);
        let leader = self.leader.get_or_insert_default();
        if has_changed {
            leader.apply(&partition, has_new_epoch);
        }
        // The registrations change without a new partition epoch.
        for (broker, alive) in (0..).zip(&mut leader.alive) {
            let registration = image.broker(broker);
            *alive = (leader.replicas.has(broker) && !registration.fenced).then_some(registration.epoch);
        }
        has_changed
    }

    /// `LogManager#getOrCreateLog`. `assigned` is the directory that the metadata names.
    fn open_log(&mut self, assigned: Option<u8>) {
        // If the assigned directory is gone and none is offline, the broker creates an empty log in another one.
        let disk = match assigned {
            Some(disk) if self.disks.has(disk) => disk,
            _ => self.disks.iter().next().expect("a broker has a disk"),
        };
        let log = self.log.get_or_insert(Log { disk, ..Log::default() });
        // The controller must know the directory, to tell which replicas a failed disk takes offline.
        self.reports_disk = assigned != Some(log.disk);
    }
}

impl Brokers {
    pub(crate) fn new(setting: &Setting, image: Image) -> Self {
        let (bounds, records) = (&setting.bounds, Set::first(setting.bounds.records));
        let history = BrokerGhostState::new(bounds);
        let mut brokers = Self { all: Default::default(), latest: image, left: bounds.cluster, history };
        for id in 0..bounds.brokers {
            let log =
                (id < bounds.replicas).then_some(Log { records, high_watermark: bounds.records, ..Log::default() });
            *brokers.at(id) = Broker { process: Process::Running, disks: bounds.disks(), log, ..Broker::default() };
            brokers.catch_up(setting, id, &mut Output::default());
        }
        brokers
    }

    pub(crate) fn broker(&self, id: u8) -> &Broker {
        &self.all[usize::from(id)]
    }

    pub(crate) fn at(&mut self, id: u8) -> &mut Broker {
        &mut self.all[usize::from(id)]
    }

    /// Applies an update of the controller, and returns the step's labels.
    pub(crate) fn receive(&mut self, setting: &Setting, update: &Update) -> Labels {
        self.step(setting, update.cause, |brokers, out| brokers.handle_update(setting, update, out))
    }

    /// Takes a step of a broker, and returns its labels.
    pub(crate) fn act(&mut self, setting: &Setting, step: Step) -> Labels {
        self.step(setting, step, |brokers, out| brokers.handle_step(setting, step, out))
    }

    /// The brokers' entry point: it runs a handler, and then the monitor.
    fn step(&mut self, setting: &Setting, cause: Step, handle: impl FnOnce(&mut Self, &mut Output)) -> Labels {
        let (before, mut out) = (*self, Output::default());
        handle(self, &mut out);
        for (old, new) in before.all.iter().zip(&self.all) {
            let kept_leading = old.leader.is_some() && new.leader.is_some() && old.leader_epoch == new.leader_epoch;
            if let Some((old, new)) = old.log.zip(new.log).filter(|_| kept_leading) {
                assert!(old.high_watermark <= new.high_watermark, "a leader's high watermark never falls");
            }
        }
        #[cfg(test)]
        corruption::apply(&before, &cause, &mut out, self);
        monitor::observe_brokers(&setting.bounds, &before, cause, &out, self);
        out.labels
    }

    fn handle_update(&mut self, setting: &Setting, update: &Update, out: &mut Output) {
        self.latest = update.image;
        match update.cause {
            Step::AlterPartition(proposal) => self.handle_response(setting, proposal, update, out),
            Step::AssignDisk { broker, .. } => self.at(broker).reports_disk = false,
            Step::Stop { broker, .. } if self.broker(broker).process == Process::Running => {
                self.at(broker).stop(Process::Stopped);
            }
            Step::Register { broker: id, disks, .. } if update.error.is_none() => {
                self.at(id).start(id, disks, &update.image, out);
                // The controller unfences a broker only after that has applied its own registration.
                self.catch_up(setting, id, out);
            }
            _ => {}
        }
        for id in (Set::first(setting.bounds.brokers) - setting.bounds.late).iter() {
            self.catch_up(setting, id, out);
        }
    }

    #[deny(clippy::wildcard_enum_match_arm)]
    fn handle_step(&mut self, setting: &Setting, step: Step, out: &mut Output) {
        match step {
            Step::Apply(id) => self.apply_metadata(setting, id, out),
            Step::Fetch(follower) => self.fetch(setting, follower, out),
            Step::FetchWaits(follower) => {
                out.labels.mark(Label::JoinsWithOldStart);
                self.expand_isr(follower);
            }
            Step::Write(id) => {
                let record = setting.bounds.records + setting.bounds.cluster.writes - self.left.writes;
                self.left.writes -= 1;
                self.append(setting, id, record, out);
            }
            Step::Shrink { leader, isr } => {
                spend(&mut self.left.shrinks);
                self.shrink_isr(leader, isr);
            }
            Step::DeleteRecords { leader, offset } => {
                spend(&mut self.left.deletions);
                self.delete_records(setting, leader, offset, out);
            }
            Step::Crash { broker: id, lossy } => {
                spend(&mut self.left.crashes);
                self.at(id).stop(Process::Crashed);
                if lossy {
                    self.lose_records(id);
                }
            }
            Step::FailDisk(id) => {
                spend(&mut self.left.disk_failures);
                self.lose_records(id);
                (self.at(id).failed, self.at(id).leader) = (true, None);
            }
            controller_step!() => unreachable!("{step:?} is the controller's step"),
        }
    }

    fn lose_records(&mut self, id: u8) {
        let log = &mut self.at(id).log;
        *log = log.map(|log| Log { disk: log.disk, ..Log::default() });
    }

    /// Applies all the metadata that a running broker lacks.
    fn catch_up(&mut self, setting: &Setting, id: u8, out: &mut Output) {
        if self.broker(id).process != Process::Running {
            return;
        }
        let has_settings_first = fixes::higher_minimum_first(setting, self.broker(id), &self.latest);
        self.apply_metadata(setting, id, out);
        // One call applies only the partition's changes or only the settings.
        if self.broker(id).min_isr != self.latest.min_isr || has_settings_first {
            self.apply_metadata(setting, id, out);
        }
    }

    /// Applies the partition's changes, or the topic's settings if there are none. Requests can run between the two.
    fn apply_metadata(&mut self, setting: &Setting, id: u8, out: &mut Output) {
        let (image, before) = (self.latest, *self.broker(id));
        if !fixes::higher_minimum_first(setting, &before, &image) {
            let leads_changed_partition = self.at(id).apply_partition(id, &image);
            // A smaller ISR can commit records at once, under the minimum that the leader still has.
            if leads_changed_partition {
                self.raise_high_watermark(setting, id, out);
            }
        }
        // A broker that starts reads the settings before it opens its logs.
        let is_starting = before.min_isr == 0;
        if *self.broker(id) == before || is_starting {
            self.at(id).min_isr = image.min_isr;
        }
        // The last replica that `DeleteRecords` waited for may now be fenced or removed.
        self.answer_deletion(setting, id, out);
        out.labels.mark_if(before.log.is_some() && self.broker(id).log.is_none(), Label::LogDeleted);
    }
}
