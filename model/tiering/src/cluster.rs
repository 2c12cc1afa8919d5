//! The replicas of one partition with its remote tier, and the effect of each [`Step`].

use serde::{Deserialize, Serialize};

use super::copy::{CopyTask, first_unindexed};
use super::epochs::{Epoch, Offset};
use super::expiration::ExpirationTask;
use super::fetch::Fetcher;
use super::labels::Label;
use super::log::{Checkpoint, Kind, Log, Record};
use super::monitor::GhostState;
use super::remote::{Remote, SegmentIds, State, Update};
use super::setting::{Bounds, Budget, Context, Setting};
use super::steps::Step;
use fencepost_engine::copying::clone_by_field;
use fencepost_engine::parts::list::List;

pub type Broker = u8;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Replica {
    pub log: Log,
    pub fetcher: Fetcher,
    pub checkpoint: Checkpoint,
    pub in_isr: bool,
    /// The log end offset that the leader has recorded for this follower. It is 0 outside the ISR, where it decides nothing.
    pub(crate) position: Offset,
    /// True until a new fetcher gets a response that is no divergence. Only the rule `discards_unchecked_log` sets it.
    pub(super) is_unchecked: bool,
}

impl Replica {
    fn new(in_isr: bool, log: Log) -> Self {
        let fetcher = Fetcher::default();
        let checkpoint = Checkpoint::default();
        Self { log, fetcher, checkpoint, in_isr, position: 0, is_unchecked: false }
    }
}

impl Default for Replica {
    fn default() -> Self {
        Self::new(false, Log::new(false, false))
    }
}

#[derive(Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Cluster {
    pub(crate) replicas: List<Replica, { Bounds::MOST_BROKERS as usize }>,
    pub leader: Broker,
    pub epoch: Epoch,
    /// The leader's log end offset when its epoch began.
    pub(super) epoch_start: Offset,
    /// `remote.log.copy.disable`.
    pub is_copy_disabled: bool,
    pub copy_task: CopyTask,
    pub expiration_task: ExpirationTask,
    pub remote: Remote,
    pub left: Budget,
    pub history: GhostState,
}

clone_by_field!(Cluster: replicas, leader, epoch, epoch_start, is_copy_disabled, copy_task, expiration_task, remote, left, history);

impl Cluster {
    /// Broker A leads in epoch 0, and all logs are empty. They keep their snapshot files in any bounds, as a trace needs.
    #[must_use]
    pub fn empty(setting: &Setting) -> Self {
        Self::of_empty_logs(setting, Log::new(setting.bounds.tiering, true))
    }

    fn of_empty_logs(setting: &Setting, log: Log) -> Self {
        let Bounds { brokers, outside, uploaded, budget: mut left, .. } = setting.bounds;
        (left.writes, left.rolls) = (left.writes + uploaded, left.rolls + uploaded * (brokers - outside));
        let mut cluster = Self {
            replicas: (0..brokers).map(|broker| Replica::new(broker < brokers - outside, log)).collect(),
            leader: 0,
            epoch: 0,
            epoch_start: 0,
            is_copy_disabled: false,
            copy_task: CopyTask::default(),
            expiration_task: ExpirationTask::default(),
            remote: Remote::default(),
            left,
            history: GhostState::default(),
        };
        cluster.replicas[0].log.epochs.assign(0, 0);
        cluster
    }

    /// The steps that lead from [`Self::empty`] to the initial state. Three fetches spread a record and its high watermark.
    pub fn prelude(bounds: &Bounds) -> Vec<Step> {
        let (isr, mut steps) = (0..bounds.brokers - bounds.outside, Vec::new());
        for offset in 0..bounds.uploaded {
            steps.push(Step::Write);
            steps.extend((0..3).flat_map(|_| isr.clone().skip(1)).map(Step::Fetch));
            steps.extend(isr.clone().map(Step::Roll));
            steps.extend((offset == 0).then_some(Step::StartTask));
            steps.extend([Step::StartCopy, Step::FinishCopy]);
            if bounds.late_metadata {
                steps.extend((1..bounds.brokers).flat_map(|broker| [Step::Apply(broker); 2]));
            }
            steps.extend(isr.clone().skip(1).map(Step::Learn));
        }
        steps
    }

    pub(crate) fn new(setting: &Setting) -> Self {
        let prelude = Self::prelude(&setting.bounds);
        let log = Log::new(setting.bounds.tiering, setting.bounds.budget.transactional > 0);
        prelude.into_iter().fold(Self::of_empty_logs(setting, log), |cluster, step| cluster.after(setting, step))
    }

    #[must_use]
    pub fn replica(&self, broker: Broker) -> &Replica {
        &self.replicas[usize::from(broker)]
    }

    pub(crate) fn replica_mut(&mut self, broker: Broker) -> &mut Replica {
        &mut self.replicas[usize::from(broker)]
    }

    pub fn numbered(&self) -> impl Iterator<Item = (Broker, &Replica)> {
        (0..).zip(&*self.replicas)
    }

    pub(super) fn followers(&self) -> impl Iterator<Item = (Broker, &Replica)> {
        self.numbered().filter(|(broker, _)| *broker != self.leader)
    }

    #[must_use]
    pub fn leader_log(&self) -> &Log {
        &self.replica(self.leader).log
    }

    #[must_use]
    pub fn is_tiered(&self) -> bool {
        self.leader_log().is_tiered
    }

    pub(super) fn isr_has_log_start(&self) -> bool {
        self.replicas.iter().all(|replica| !replica.in_isr || replica.log.start >= self.leader_log().start)
    }

    /// Kafka's tasks do not wait. So the next leader can have a log start offset below the records that the remote tier serves.
    pub(super) fn may_change_remote(&self, context: &Context<'_>) -> bool {
        !context.rules().waits_for_log_start || self.isr_has_log_start()
    }

    pub(crate) fn after(&self, setting: &Setting, step: Step) -> Self {
        let mut next = self.clone();
        next.take(setting, step);
        next
    }

    /// The effect of a step. Only [`Self::take`] calls this.
    #[deny(clippy::wildcard_enum_match_arm)]
    pub(super) fn handle(&mut self, step: Step, context: &mut Context<'_>) {
        self.left.spend(step);
        match step {
            Step::Write => self.append(Kind::Plain),
            Step::WriteInTransaction => self.append(Kind::Transactional),
            Step::Abort => self.append(Kind::Abort),
            Step::Fetch(follower) => self.fetch(follower, context),
            Step::Download(follower) => self.download(follower, context),
            Step::Roll(broker) => self.replica_mut(broker).log.roll(),
            Step::StartTask => self.start_task(context),
            Step::StartCopy => self.start_copy(context),
            Step::FinishCopy => self.finish_copy(context),
            Step::Learn(follower) => self.learn(follower, context),
            Step::DeleteLocal(broker) => self.delete_local(broker, context),
            Step::Expire => self.expire(context),
            Step::DeleteRemote => self.continue_deletion(context),
            Step::Apply(broker) => self.remote.read(broker, self.remote.lag(broker) - 1, context),
            Step::Land(index) => self.land(index, context),
            Step::Age(_) => {}
            Step::DeleteRecords(offset) => {
                self.replica_mut(self.leader).log.advance_start(offset);
            }
            Step::Elect(broker) => self.elect(broker, context),
            Step::BumpEpoch => self.elect(self.leader, context),
            Step::Shrink(follower) => self.leave_isr(follower),
            Step::Replace(follower) => {
                let log = Log::new(self.is_tiered(), self.leader_log().has_snapshot_files);
                *self.replica_mut(follower) = Replica::new(false, log);
                self.remote.read(follower, 0, context);
                self.leave_isr(follower);
            }
            Step::Restart(broker) => self.restart(broker, context),
            Step::Crash(broker, has_watermark) => self.crash(broker, has_watermark, context),
            Step::FailDownload(follower) => self.replica_mut(follower).fail_download(context),
            Step::FailCopy => self.copy_task.upload = None,
            Step::RejectCopy => self.reject_copy(context),
            Step::TimeOutCopy => self.abandon_copy(),
            Step::FailDelete => self.expiration_task.end_run(),
            Step::DisableTiering(store_fails) => self.disable_tiering(store_fails, context),
            Step::EnableTiering => self.enable_tiering(context),
            Step::SwitchCopy => {
                self.is_copy_disabled = !self.is_copy_disabled;
                self.cancel_copy_task();
            }
        }
    }

    fn append(&mut self, kind: Kind) {
        let record = Record { epoch: self.epoch, kind };
        self.replica_mut(self.leader).log.append(record);
        self.raise_high_watermark();
    }

    /// `Partition#maybeIncrementLeaderHW`.
    pub(super) fn raise_high_watermark(&mut self) {
        let in_sync = self.followers().filter(|(_, replica)| replica.in_isr);
        let replicated = in_sync.fold(self.leader_log().end(), |lowest, (_, one)| lowest.min(one.position));
        let log = &mut self.replica_mut(self.leader).log;
        log.high_watermark = log.high_watermark.max(replicated);
    }

    fn leave_isr(&mut self, follower: Broker) {
        let replica = self.replica_mut(follower);
        (replica.in_isr, replica.position) = (false, 0);
        self.raise_high_watermark();
    }

    /// The offset up to which the replica's next pass of local retention finds records too old: its first segment's end, or 0.
    #[must_use]
    pub fn locally_expired(&self, broker: Broker, setting: &Setting) -> Offset {
        let log = &self.replica(broker).log;
        let next = log.segments[1].base;
        // Kafka's local retention by size sees only the local segments.
        let is_too_large = setting.bounds.retention_size.is_some_and(|size| log.end() - next >= size);
        // With uploads, the local retention can be of any length. Without them, it is the topic's.
        if self.copies() || is_too_large || self.history.is_expired(&log.records[..next.into()]) { next } else { 0 }
    }

    /// One pass of local retention (`UnifiedLog#deleteOldSegments`).
    fn delete_local(&mut self, broker: Broker, context: &mut Context<'_>) {
        let (copies, expired) = (self.copies(), self.locally_expired(broker, context.setting));
        let log = &mut self.replicas[usize::from(broker)].log;
        // Every pass also takes the segments below the local log start offset.
        let mut bound = expired.max(if log.is_tiered { log.local_start } else { log.start });
        let indexed = first_unindexed(log, &self.remote.view(broker, context.setting));
        if copies && context.rules().rechecks_uploads {
            bound = bound.min(indexed);
        }
        let stored = first_unindexed(log, &self.remote.latest(context.setting));
        log.delete_segments(bound, copies, context);
        context.mark_if(copies && stored < log.base(), Label::OnlyCopyDeleted);
        context.mark_if(copies && stored < log.base().min(indexed), Label::StaleIndexTrusted);
    }

    /// Keeps a cancelled task's last record, if the bounds still let it arrive.
    pub(super) fn leave_in_flight(&mut self, update: Update) {
        if self.left.late_records > 0 && !self.remote.in_flight.contains(&update) {
            self.remote.in_flight.push(update);
            self.remote.in_flight.sort_unstable();
        }
    }

    fn land(&mut self, index: u8, context: &mut Context<'_>) {
        let (update, may_follow) = (self.remote.in_flight[usize::from(index)], self.left.late_records > 0);
        self.remote.in_flight.retain(|other| *other != update && may_follow);
        context.mark_if(update.state >= State::DeleteStarted, Label::DeletionLandsLate);
        self.remote.write(update, None, context);
    }

    fn cancel_tasks(&mut self, context: &Context<'_>) {
        self.cancel_copy_task();
        self.cancel_expiration_task(context);
    }

    /// Begins a new leader epoch.
    fn elect(&mut self, leader: Broker, context: &mut Context<'_>) {
        self.replicas.iter_mut().for_each(|replica| replica.stop_fetcher(&self.remote, context));
        // The same leader keeps its tasks, and its followers' positions (`Replica#resetReplicaState`).
        if leader != self.leader {
            self.cancel_tasks(context);
            self.replicas.iter_mut().for_each(|replica| replica.position = 0);
            self.recheck_uploads(leader, context);
        }
        let is_unclean = !self.replica(leader).in_isr;
        if is_unclean {
            self.mark_unclean_election(leader, context);
        }
        (self.leader, self.epoch, self.epoch_start) = (leader, self.epoch + 1, self.replica(leader).log.end());
        for (broker, replica) in (0..).zip(&mut *self.replicas) {
            replica.in_isr = broker == leader || replica.in_isr && !is_unclean;
            if broker == leader {
                replica.log.epochs.assign(self.epoch, self.epoch_start);
            } else {
                replica.start_fetcher(context);
            }
        }
        self.raise_high_watermark();
    }

    fn restart(&mut self, broker: Broker, context: &mut Context<'_>) {
        let replica = &mut self.replicas[usize::from(broker)];
        replica.stop_fetcher(&self.remote, context);
        let (start, high_watermark) = (replica.log.start_checkpoint(context), replica.log.high_watermark);
        replica.checkpoint = Checkpoint { start, high_watermark };
        self.start_broker(broker, true, context);
    }

    fn crash(&mut self, broker: Broker, has_watermark: bool, context: &mut Context<'_>) {
        let Replica { log, fetcher, checkpoint, .. } = self.replica_mut(broker);
        if has_watermark {
            checkpoint.high_watermark = log.high_watermark;
        }
        if context.setting.rules.checkpoints_log_start {
            checkpoint.start = log.start_checkpoint(context);
        }
        if std::mem::take(fetcher).download().is_some() {
            context.mark(Label::BootstrapCrashes);
            if context.rules().repeats_bootstrap {
                let records = log.records;
                log.restart_after(
                    &records[..checkpoint.start.min(log.start).into()],
                    checkpoint.start.min(log.start),
                    context,
                );
            }
        }
        self.start_broker(broker, false, context);
    }

    fn start_broker(&mut self, broker: Broker, was_clean: bool, context: &mut Context<'_>) {
        if broker == self.leader {
            self.cancel_tasks(context);
        }
        // The tasks and the bootstrap wait until the broker has read the metadata log (`isReady`).
        self.remote.read(broker, 0, context);
        let replica = self.replica_mut(broker);
        replica.log.load(replica.checkpoint, was_clean, context);
        if broker == self.leader {
            return self.elect(broker, context);
        }
        self.replica_mut(broker).start_fetcher(context);
        self.leave_isr(broker);
    }

    /// `TopicConfigHandler#maybeUpdateRemoteLogComponents`, with `remote.log.delete.on.disable`.
    fn disable_tiering(&mut self, store_fails: bool, context: &mut Context<'_>) {
        self.cancel_tasks(context);
        for (broker, Replica { log, .. }) in (0..).zip(&mut *self.replicas) {
            log.is_tiered = false;
            if context.rules().followers_drop_remote_range {
                log.high_watermark = log.high_watermark.max(log.local_start.min(log.end()));
                log.advance_start(log.local_start);
            } else if broker == self.leader {
                log.advance_start(log.local_start);
            }
            context.mark_if(log.start < log.base(), Label::RemoteRangeKept);
            context.mark_if(log.start < log.uploaded, Label::UploadsOutliveTiering);
            if context.rules().forgets_deleted_uploads {
                log.uploaded = 0;
            }
        }
        // The leader's handler has thrown if its high watermark lags behind its local log start offset.
        if self.leader_log().start < self.leader_log().local_start {
            return;
        }
        // `deleteRemoteLogPartition` blocks the thread that applies elections and settings. Nothing repeats it after a failure.
        let ids: SegmentIds = self.remote.view(self.leader, context.setting).all().collect();
        for state in [State::DeleteStarted].into_iter().chain((!store_fails).then_some(State::DeleteFinished)) {
            ids.iter().for_each(|id| self.remote.write(Update { id: *id, state }, Some(self.leader), context));
        }
    }

    fn enable_tiering(&mut self, context: &mut Context<'_>) {
        context.mark_if(!self.remote.segments.is_empty(), Label::TieringResumes);
        for broker in 0..self.replicas.length() {
            self.replica_mut(broker).log.is_tiered = true;
            // The broker reads the metadata log from its beginning, so it finds the highest offsets of deleted segments again.
            self.remote.read(broker, 0, context);
        }
        self.recheck_uploads(self.leader, context);
    }
}
