//! The replicas of one partition, and the steps that clients, operators and faults cause.

use serde::{Deserialize, Serialize};
use smallvec::SmallVec;

use super::fixes;
use super::labels::Labels;
use super::log::{Batch, Epoch, Key, Kind, Log, Offset, RecoveryPoint, TRANSACTIONAL};
use super::monitor::{Before, GhostState};
use super::setting::{Bounds, Budget, Setting};
use fencepost_engine::copying::clone_by_field;
use fencepost_engine::parts::one_actor::push_if;
#[cfg(test)]
use fencepost_unit_tests::corruption;

pub type Broker = u8;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Step {
    /// The leader appends a batch of one record.
    Write(Key),
    /// The leader appends a batch with the first key and the last one.
    WritePair,
    /// The leader appends the transaction's only record.
    WriteInTransaction,
    /// The leader appends the transaction's ABORT marker.
    Abort,
    /// The follower fetches one batch, or truncates.
    Fetch(Broker),
    /// The leader handles the follower's fetch, but the response is lost.
    LostFetch(Broker),
    Elect(Broker),
    /// The follower is fenced, and leaves the ISR.
    Shrink(Broker),
    /// The replica's cleaner runs up to this offset.
    Clean(Broker, Offset),
    /// The leader receives `DeleteRecords`.
    Delete(Offset),
    /// The replica's retention deletes the segments below this offset.
    Expire(Broker, Offset),
    /// A replica with an empty log takes this one's place.
    Replace(Broker),
    Restart(Broker),
    /// The process dies. Its files stay, but its checkpoints are those of its last clean shutdown.
    Crash(Broker),
}

impl Step {
    /// The broker that acts, or `None` for the leader.
    #[must_use]
    pub fn broker(self) -> Option<Broker> {
        match self {
            Self::Write(_) | Self::WritePair | Self::WriteInTransaction | Self::Abort | Self::Delete(_) => None,
            Self::Fetch(broker)
            | Self::LostFetch(broker)
            | Self::Elect(broker)
            | Self::Shrink(broker)
            | Self::Clean(broker, _)
            | Self::Expire(broker, _)
            | Self::Replace(broker)
            | Self::Restart(broker)
            | Self::Crash(broker) => Some(broker),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Replica {
    pub log: Log,
    pub in_isr: bool,
    /// The log end offset that the leader has recorded for this follower in its epoch. It is 0 outside the ISR, where it
    /// decides nothing.
    pub(crate) position: Offset,
    /// The fetcher has dropped the partition until the next leader epoch.
    pub failed: bool,
    /// The leader has accepted a fetch in this epoch. Only `discards_unchecked_log` records it.
    pub(crate) checked: bool,
    /// The checkpointed log start offset and high watermark.
    checkpoint: (Offset, Offset),
}

impl Replica {
    fn new(in_isr: bool) -> Self {
        Self { log: Log::at(0), in_isr, position: 0, failed: false, checked: false, checkpoint: (0, 0) }
    }

    /// The log start offset, or the checkpointed one if a truncation has left that higher.
    pub(crate) fn highest_start(&self) -> Offset {
        self.log.start.max(self.checkpoint.0)
    }

    /// Starts the fetcher. Without an epoch the leader cannot check the log, so only the committed records stay.
    fn follow(&mut self, setting: &Setting, labels: &mut Labels) {
        if self.log.epochs.is_empty() {
            self.log.truncate(self.log.high_watermark, setting, labels);
        }
    }
}

#[derive(Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Cluster {
    pub(crate) replicas: Vec<Replica>,
    pub leader: Broker,
    pub epoch: Epoch,
    /// The leader's log end offset when it was elected.
    pub(crate) epoch_start: Offset,
    /// True once a leader has appended the transaction's record.
    transaction_began: bool,
    /// The offset of the `DeleteRecords` request that waits for the followers, or 0.
    delayed_deletion: Offset,
    left: Budget,
    pub(crate) history: GhostState,
}

clone_by_field!(Cluster: replicas, leader, epoch, epoch_start, transaction_began, delayed_deletion, left, history);

impl Cluster {
    /// Broker A leads in epoch 0, and all logs are empty.
    #[must_use]
    pub fn empty(setting: &Setting) -> Self {
        let Bounds { brokers, outside, .. } = setting.bounds;
        let mut replicas: Vec<_> = (0..brokers).map(|broker| Replica::new(broker < brokers - outside)).collect();
        replicas[0].log.assign_epoch(0, 0);
        let (mut left, history) = (setting.bounds.budget, GhostState::default());
        left.writes += u8::from(setting.bounds.committed);
        Self {
            replicas,
            leader: 0,
            epoch: 0,
            epoch_start: 0,
            transaction_began: false,
            delayed_deletion: 0,
            left,
            history,
        }
    }

    /// The steps that lead from [`Self::empty`] to the initial state. Three fetches spread a record and its high watermark.
    pub fn prelude(bounds: &Bounds) -> Vec<Step> {
        if !bounds.committed {
            return Vec::new();
        }
        let fetches = (0..3).flat_map(|_| 1..bounds.brokers - bounds.outside).map(Step::Fetch);
        std::iter::once(Step::Write(0)).chain(fetches).collect()
    }

    #[must_use]
    pub fn new(setting: &Setting) -> Self {
        Self::prelude(&setting.bounds)
            .into_iter()
            .fold(Self::empty(setting), |cluster, step| cluster.after(setting, step))
    }

    #[must_use]
    pub fn replica(&self, broker: Broker) -> &Replica {
        &self.replicas[usize::from(broker)]
    }

    pub(crate) fn replica_mut(&mut self, broker: Broker) -> &mut Replica {
        &mut self.replicas[usize::from(broker)]
    }

    pub fn numbered(&self) -> impl Iterator<Item = (Broker, &Replica)> {
        (0..).zip(&self.replicas)
    }

    pub fn followers(&self) -> impl Iterator<Item = (Broker, &Replica)> {
        self.numbered().filter(|(broker, _)| *broker != self.leader)
    }

    #[must_use]
    pub fn leader_log(&self) -> &Log {
        &self.replica(self.leader).log
    }

    fn isr_size(&self) -> usize {
        self.replicas.iter().filter(|replica| replica.in_isr).count()
    }

    pub(crate) fn after(&self, setting: &Setting, step: Step) -> Self {
        let mut next = self.clone();
        next.take(setting, step);
        next
    }

    /// True if the follower's next fetch changes anything.
    pub(super) fn can_fetch(&self, setting: &Setting, follower: Broker) -> bool {
        let replica = self.replica(follower);
        !replica.failed && (self.has_batch_for(setting, replica) || self.after(setting, Step::Fetch(follower)) != *self)
    }

    /// The steps that can happen and that change the state, in ascending order.
    #[must_use]
    pub fn steps(&self, setting: &Setting) -> SmallVec<Step, 24> {
        let mut steps = self.candidates(setting);
        steps.retain(|step| if let Step::Fetch(follower) = *step { self.can_fetch(setting, follower) } else { true });
        steps
    }

    /// The same, with the fetches that change nothing.
    pub(crate) fn candidates(&self, setting: &Setting) -> SmallVec<Step, 24> {
        let (bounds, left, leading) = (&setting.bounds, &self.left, self.leader_log());
        let mut steps = SmallVec::<Step, 24>::new();
        let mut offer = |is_enabled, step| push_if(&mut steps, is_enabled, step);
        let has_turn = leading.end - self.epoch_start < bounds.epoch_records[usize::from(self.leader)];
        if has_turn && self.isr_size() >= usize::from(bounds.min_isr) {
            (0..bounds.keys).for_each(|key| offer(left.writes > 0, Step::Write(key)));
            offer(left.pairs > 0, Step::WritePair);
            offer(bounds.transaction && !self.transaction_began, Step::WriteInTransaction);
            // The coordinator sends the marker to each leader until one has replicated it.
            let mut written = leading.batches.iter().chain(&self.history.committed);
            offer(self.transaction_began && written.all(|batch| batch.kind != Kind::Abort), Step::Abort);
        }
        (leading.start + 1..=leading.high_watermark).for_each(|offset| offer(left.deletions > 0, Step::Delete(offset)));
        for (broker, replica) in self.followers() {
            offer(!replica.failed, Step::Fetch(broker));
            offer(left.lost_responses > 0 && self.loss_matters(setting, broker), Step::LostFetch(broker));
            let is_next = !bounds.in_turn || broker == (self.leader + 1) % bounds.brokers;
            offer(left.elections > 0 && is_next && (replica.in_isr || bounds.unclean), Step::Elect(broker));
            offer(left.shrinks > 0 && replica.in_isr, Step::Shrink(broker));
            offer(left.new_replicas > 0, Step::Replace(broker));
        }
        for (broker, Replica { log, .. }) in self.numbered() {
            // A leader that stops is replaced, unless it is alone in the ISR. That replacement is a step of its own.
            let may_stop = broker != self.leader || self.isr_size() == 1;
            offer(left.restarts > 0 && may_stop, Step::Restart(broker));
            offer(left.crashes > 0 && may_stop, Step::Crash(broker));
            for base in log.segments.iter().map(|segment| segment.base).filter(|base| *base > log.start) {
                offer(left.retentions > 0 && base <= log.high_watermark, Step::Expire(broker, base));
                if left.cleanings > 0 && base <= log.last_stable_offset() {
                    let mut cleaned = *log;
                    cleaned.clean(base, setting.rules, &mut Labels::default());
                    offer(cleaned.batches != log.batches, Step::Clean(broker, base));
                }
            }
        }
        steps.sort_unstable();
        steps
    }

    /// True if a fetch changes both the leader and the follower. Otherwise its loss equals a delay or a delivery.
    fn loss_matters(&self, setting: &Setting, follower: Broker) -> bool {
        let lost = self.after(setting, Step::LostFetch(follower)).replicas;
        lost != self.replicas && lost != self.after(setting, Step::Fetch(follower)).replicas
    }

    /// The entry point of every step. It runs the handlers, and then shows their result to the monitor.
    pub fn take(&mut self, setting: &Setting, step: Step) -> Labels {
        #[cfg(test)]
        let old = self.clone();
        let (before, mut labels) = (Before::of(self, step), Labels::default());
        self.handle(setting, step, &mut labels);
        // Only a crash reads the recovery point, so after the last one it would only add states.
        if self.left.crashes == 0 {
            for replica in &mut self.replicas {
                replica.log.recovery = RecoveryPoint::default();
            }
        }
        let deleted = &mut self.complete_deletion();
        #[cfg(test)]
        corruption::apply(&old, &step, deleted, self);
        self.observe(&setting.bounds, before, step, *deleted);
        labels
    }

    fn handle(&mut self, setting: &Setting, step: Step, labels: &mut Labels) {
        let left = &mut self.left;
        match step {
            Step::Write(key) => {
                left.writes -= 1;
                self.append(setting, Kind::Plain, [Some(key), None], labels);
            }
            Step::WritePair => {
                left.pairs -= 1;
                self.append(setting, Kind::Plain, [Some(0), Some(setting.bounds.keys - 1)], labels);
            }
            Step::WriteInTransaction => {
                self.transaction_began = true;
                self.append(setting, Kind::Transactional, [Some(TRANSACTIONAL), None], labels);
            }
            Step::Abort => self.append(setting, Kind::Abort, [None; 2], labels),
            // Only a twin's path has the fetch of a follower that has failed.
            Step::Fetch(follower) | Step::LostFetch(follower) if self.replicas[usize::from(follower)].failed => {}
            Step::Fetch(follower) => {
                let response = self.serve(setting, follower, labels);
                self.replica_mut(follower).receive(setting, response, labels);
            }
            Step::LostFetch(follower) => {
                left.lost_responses -= 1;
                self.serve(setting, follower, labels);
            }
            Step::Elect(broker) => {
                left.elections -= 1;
                self.elect(setting, broker, labels);
            }
            Step::Shrink(follower) => {
                left.shrinks -= 1;
                self.leave_isr(setting, follower, labels);
            }
            Step::Clean(broker, bound) => {
                left.cleanings -= 1;
                self.replica_mut(broker).log.clean(bound, setting.rules, labels);
            }
            Step::Delete(offset) => {
                left.deletions -= 1;
                self.delayed_deletion = offset;
                self.replica_mut(self.leader).log.advance_start(offset, labels);
            }
            Step::Expire(broker, offset) => {
                left.retentions -= 1;
                self.replica_mut(broker).log.delete_segments(offset, labels);
            }
            Step::Replace(follower) => {
                left.new_replicas -= 1;
                *self.replica_mut(follower) = Replica::new(false);
                self.leave_isr(setting, follower, labels);
            }
            Step::Restart(broker) => {
                left.restarts -= 1;
                self.restart(setting, broker, true, labels);
            }
            Step::Crash(broker) => {
                left.crashes -= 1;
                self.restart(setting, broker, false, labels);
            }
        }
    }

    fn append(&mut self, setting: &Setting, kind: Kind, keys: [Option<Key>; 2], labels: &mut Labels) {
        let (base, epoch) = (self.leader_log().end, self.epoch);
        let batch = Batch { base, next: base + 1 + u8::from(keys[1].is_some()), epoch, kind, keys };
        self.replica_mut(self.leader).log.append(batch, setting.rules);
        self.raise_high_watermark(setting, labels);
    }

    fn elect(&mut self, setting: &Setting, leader: Broker, labels: &mut Labels) {
        let is_unclean = !self.replica(leader).in_isr;
        (self.leader, self.epoch, self.epoch_start) = (leader, self.epoch + 1, self.replica(leader).log.end);
        self.delayed_deletion = 0;
        for (broker, replica) in (0..).zip(&mut self.replicas) {
            // A new epoch restarts every fetcher, and the leader knows no follower's offset yet.
            (replica.position, replica.failed, replica.checked) = (0, false, false);
            // After an unclean election, no other replica is known to match the leader's log.
            if is_unclean {
                replica.in_isr = broker == leader;
            }
            if broker == leader {
                // The leader caches its epoch before it writes, so that it can tell where the previous one ends.
                replica.log.assign_epoch(self.epoch, self.epoch_start);
            } else {
                replica.follow(setting, labels);
            }
        }
        self.raise_high_watermark(setting, labels);
    }

    fn restart(&mut self, setting: &Setting, broker: Broker, is_clean: bool, labels: &mut Labels) {
        let is_leader = broker == self.leader;
        assert!(!is_leader || self.isr_size() == 1, "another member of the ISR would replace the leader");
        let replica = self.replica_mut(broker);
        // A clean shutdown writes the checkpoint files. A crash leaves the earlier ones.
        if is_clean {
            replica.checkpoint = replica.log.checkpoint();
        }
        fixes::checkpoints_log_start(setting.rules, &replica.log, &mut replica.checkpoint.0);
        replica.log.load(replica.checkpoint, is_clean, labels);
        // The last member of the ISR is elected again, in a new epoch.
        if is_leader {
            return self.elect(setting, broker, labels);
        }
        (replica.failed, replica.checked) = (false, false);
        replica.follow(setting, labels);
        // The controller fenced the follower while it was down.
        self.leave_isr(setting, broker, labels);
    }

    fn leave_isr(&mut self, setting: &Setting, follower: Broker, labels: &mut Labels) {
        assert!(follower != self.leader, "the leader stays in the ISR");
        let replica = self.replica_mut(follower);
        (replica.in_isr, replica.position) = (false, 0);
        // The follower may have been the last one that the high watermark waited for.
        self.raise_high_watermark(setting, labels);
    }

    /// `Partition#maybeIncrementLeaderHW`.
    pub(super) fn raise_high_watermark(&mut self, setting: &Setting, labels: &mut Labels) {
        assert!(self.replica(self.leader).in_isr, "the leader counts towards the minimum ISR");
        // Too few replicas would have the newly committed records.
        if self.isr_size() < usize::from(setting.bounds.min_isr) {
            return;
        }
        // A record is committed once every member of the ISR has it.
        let in_sync = self.followers().filter(|(_, replica)| replica.in_isr);
        let replicated = in_sync.fold(self.leader_log().end, |lowest, (_, one)| lowest.min(one.position));
        let log = &mut self.replica_mut(self.leader).log;
        log.locate_high_watermark(setting.rules, labels);
        // A follower that has not fetched in this epoch counts at 0, which must not lower the high watermark.
        log.high_watermark = log.high_watermark.max(replicated);
    }

    /// Returns the offset of the waiting `DeleteRecords` request if it succeeds now.
    fn complete_deletion(&mut self) -> Option<Offset> {
        // The request waits only for the brokers that are not fenced (`Partition#lowWatermarkIfLeader`).
        let is_awaited = |replica: &Replica| replica.in_isr && replica.log.start < self.delayed_deletion;
        if self.delayed_deletion == 0 || self.replicas.iter().any(is_awaited) {
            return None;
        }
        Some(std::mem::take(&mut self.delayed_deletion))
    }
}
