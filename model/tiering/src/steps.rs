//! The steps, and when each can happen. [`Cluster::handle`] has their effects.

use serde::{Deserialize, Serialize};
use smallvec::SmallVec;

use super::cluster::{Broker, Cluster};
use super::epochs::Offset;
use super::fetch::Stage;
use super::producers::open_transaction;
use super::setting::Setting;
use fencepost_engine::parts::one_actor::push_if;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Step {
    /// The leader appends a record.
    Write,
    /// The leader appends a record that opens or continues a transaction.
    WriteInTransaction,
    /// The leader appends the transaction's ABORT marker.
    Abort,
    /// The follower fetches one record, truncates, or begins a bootstrap.
    Fetch(Broker),
    /// The bootstrap downloads its next file.
    Download(Broker),
    /// The replica closes its active segment.
    Roll(Broker),
    /// The leader's copy task finds the log start offset and its cursor.
    StartTask,
    StartCopy,
    FinishCopy,
    /// The follower's task finds the highest uploaded offset.
    Learn(Broker),
    /// The replica's retention deletes its first local segment, and all below its local log start offset.
    DeleteLocal(Broker),
    /// The leader's expiration task chooses segments, and moves the log start offset.
    Expire,
    /// The expiration task starts or finishes its next deletion.
    DeleteRemote,
    /// The broker reads the next record of the metadata log.
    Apply(Broker),
    /// The record in flight with this index reaches the metadata log.
    Land(u8),
    /// The committed records below this offset become older than `retention.ms`.
    Age(Offset),
    DeleteRecords(Offset),
    Elect(Broker),
    /// The leader gets a new epoch, as after a reassignment.
    BumpEpoch,
    /// The follower is fenced, and leaves the ISR.
    Shrink(Broker),
    /// A replica with an empty log takes this one's place.
    Replace(Broker),
    Restart(Broker),
    /// The process dies, and its files stay. Its checkpoints are those of its last clean shutdown, but with `true` the high
    /// watermark's is current. Kafka writes that one every 5 seconds, and the log start offset's every minute.
    Crash(Broker, bool),
    FailDownload(Broker),
    /// The store fails with a retriable error, and the segment stays in the state `COPY_SEGMENT_STARTED`.
    FailCopy,
    /// The store fails with another error.
    RejectCopy,
    /// The copy task stops waiting for its last record.
    TimeOutCopy,
    /// The store fails to delete a segment, which ends the run.
    FailDelete,
    /// The operator switches tiering off, which deletes the remote segments. With `true`, the store fails to delete them.
    DisableTiering(bool),
    EnableTiering,
    /// The operator changes `remote.log.copy.disable`.
    SwitchCopy,
}

pub(crate) type Steps = SmallVec<Step, 32>;

impl Step {
    /// The broker that acts, or `None` for the leader.
    #[deny(clippy::wildcard_enum_match_arm)]
    #[must_use]
    pub fn broker(self) -> Option<Broker> {
        match self {
            Self::Fetch(broker)
            | Self::Download(broker)
            | Self::Roll(broker)
            | Self::Learn(broker)
            | Self::DeleteLocal(broker)
            | Self::Apply(broker)
            | Self::Elect(broker)
            | Self::Shrink(broker)
            | Self::Replace(broker)
            | Self::Restart(broker)
            | Self::Crash(broker, _)
            | Self::FailDownload(broker) => Some(broker),
            Self::Write
            | Self::WriteInTransaction
            | Self::Abort
            | Self::StartTask
            | Self::StartCopy
            | Self::FinishCopy
            | Self::Expire
            | Self::DeleteRemote
            | Self::Land(_)
            | Self::Age(_)
            | Self::DeleteRecords(_)
            | Self::BumpEpoch
            | Self::FailCopy
            | Self::RejectCopy
            | Self::TimeOutCopy
            | Self::FailDelete
            | Self::DisableTiering(_)
            | Self::EnableTiering
            | Self::SwitchCopy => None,
        }
    }

    /// True for a periodic step, which can find that there is nothing to do.
    #[inline]
    pub(crate) fn may_change_nothing(self) -> bool {
        matches!(
            self,
            Self::Apply(_)
                | Self::Fetch(_)
                | Self::Download(_)
                | Self::Learn(_)
                | Self::StartTask
                | Self::StartCopy
                | Self::FinishCopy
                | Self::Expire
                | Self::DeleteRemote
                | Self::DeleteLocal(_)
        )
    }
}

impl Cluster {
    /// The steps that can happen and that change the state, in ascending order.
    #[must_use]
    pub fn steps(&self, setting: &Setting) -> Steps {
        let mut steps = self.candidates(setting);
        steps.retain(|step| !step.may_change_nothing() || self.is_changed_by(setting, *step));
        steps
    }

    /// The same, with the steps that change nothing.
    pub(crate) fn candidates(&self, setting: &Setting) -> Steps {
        let mut steps = self.routine();
        // Local retention can be infinite, so it is not routine.
        steps
            .extend(self.numbered().filter(|(_, one)| one.log.segments.len() > 1).map(|(id, _)| Step::DeleteLocal(id)));
        let mut offer = |is_enabled, step| push_if(&mut steps, is_enabled, step);
        self.offer_work(&mut offer);
        self.offer_faults(setting, &mut offer);
        steps.sort_unstable();
        steps
    }

    /// The steps that the brokers take again and again without a cause from outside. Some of them may change nothing.
    #[must_use]
    pub fn routine(&self) -> Steps {
        let mut steps = Steps::new();
        let mut offer = |is_enabled, step| push_if(&mut steps, is_enabled, step);
        let (task, has_segments) = (self.copy_task, self.is_tiered() && !self.remote.segments.is_empty());
        for (broker, replica) in self.numbered() {
            offer(self.is_tiered() && self.remote.lag(broker) > 0, Step::Apply(broker));
            if broker != self.leader {
                offer(replica.fetcher.stage == Stage::Fetching, Step::Fetch(broker));
                offer(replica.fetcher.download().is_some(), Step::Download(broker));
                offer(has_segments, Step::Learn(broker));
            }
        }
        offer(self.copies() && task.cursor.is_none(), Step::StartTask);
        offer(task.upload.is_none() && self.candidate().is_some(), Step::StartCopy);
        offer(task.upload.is_some(), Step::FinishCopy);
        offer(has_segments && self.expiration_task.chosen.is_empty(), Step::Expire);
        offer(!self.expiration_task.chosen.is_empty(), Step::DeleteRemote);
        steps
    }

    pub(super) fn is_changed_by(&self, setting: &Setting, step: Step) -> bool {
        self.after(setting, step) != *self
    }

    /// The steps of producers, of the operator and of time.
    fn offer_work(&self, offer: &mut impl FnMut(bool, Step)) {
        let (left, log, committed) = (&self.left, self.leader_log(), &self.history.committed);
        offer(left.writes > 0, Step::Write);
        offer(left.transactional > 0, Step::WriteInTransaction);
        // The coordinator sends the marker to each leader until one has replicated it.
        offer(open_transaction(&log.records, 0).is_some(), Step::Abort);
        for (broker, replica) in self.numbered() {
            offer(left.rolls > 0 && replica.log.active().base < replica.log.end(), Step::Roll(broker));
        }
        for offset in 1..=committed.length() {
            offer(left.expirations > 0 && !self.history.is_expired(&committed[..offset.into()]), Step::Age(offset));
        }
        (log.start + 1..=log.high_watermark).for_each(|offset| offer(left.deletions > 0, Step::DeleteRecords(offset)));
        offer(left.switches > 0, if self.is_tiered() { Step::DisableTiering(false) } else { Step::EnableTiering });
        offer(left.copy_switches > 0, Step::SwitchCopy);
    }

    fn offer_faults(&self, setting: &Setting, offer: &mut impl FnMut(bool, Step)) {
        let (left, store_fails) = (&self.left, self.left.store_failures > 0);
        offer(left.epoch_bumps > 0, Step::BumpEpoch);
        for (broker, replica) in self.followers() {
            offer(left.elections > 0 && (replica.in_isr || setting.bounds.unclean), Step::Elect(broker));
            offer(left.shrinks > 0 && replica.in_isr, Step::Shrink(broker));
            offer(left.new_replicas > 0, Step::Replace(broker));
            // A download that fails before the log changes is only a delay.
            let downloads = replica.fetcher.download().is_some() && !setting.rules.tiering.downloads_first;
            offer(store_fails && downloads, Step::FailDownload(broker));
        }
        for (broker, replica) in self.numbered() {
            // A leader that stops is replaced, unless it is alone in the ISR. That replacement is a step of its own.
            let may_stop = broker != self.leader || self.followers().all(|(_, follower)| !follower.in_isr);
            offer(left.restarts > 0 && may_stop, Step::Restart(broker));
            offer(left.crashes > 0 && may_stop, Step::Crash(broker, false));
            let has_moved = replica.checkpoint.high_watermark != replica.log.high_watermark;
            offer(left.crashes > 0 && may_stop && has_moved, Step::Crash(broker, true));
        }
        if store_fails && self.copy_task.upload.is_some() {
            offer(true, Step::FailCopy);
            offer(true, Step::RejectCopy);
            offer(left.late_records > 0, Step::TimeOutCopy);
        }
        offer(store_fails && self.expiration_task.is_deleting, Step::FailDelete);
        if store_fails && left.switches > 0 && self.is_tiered() {
            offer(self.remote.view(self.leader, setting).all().next().is_some(), Step::DisableTiering(true));
        }
        (0..).zip(&self.remote.in_flight).for_each(|(index, _)| offer(true, Step::Land(index)));
    }
}
