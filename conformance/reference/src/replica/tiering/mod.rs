//! Tiered storage (docs/protocols/tiering.md; Kafka's `RemoteLogManager`): the remote tier that the brokers share, and each
//! broker's tasks on it.
//!
//! | Subject | Module |
//! | --- | --- |
//! | remote segments and their metadata | `metadata` |
//! | uploads | `copy` |
//! | remote retention | `expiration` |
//! | a follower that starts from the remote tier | `bootstrap` |
//! | the fixes for a follower that truncates | `truncation` |
//! | the bugs that Kafka has fixed | `history` |
//! | consumers | `read` |
//! | the local log | `storage::log_tier` |
//!
//! A task runs only when a [`TierTask`] says so. It waits where Kafka's would wait for the store or the metadata topic.

mod bootstrap;
mod copy;
mod expiration;
mod history;
mod metadata;
mod read;
mod truncation;

use std::collections::BTreeMap;

pub use self::bootstrap::LeaderOffsets;
use self::copy::CopyTask;
use self::expiration::ExpirationTask;
pub use self::history::TierBug;
use self::metadata::{Cache, Record, Remote};
pub(super) use self::truncation::DroppedHistory;
use super::broker::{Broker, BrokerError};
use super::effects::Answer;
use super::error::ErrorCode;
use super::names::{BrokerId, Offset};
use super::process::{Process, Role};
use crate::bugs::Bugs;
use crate::storage::log::Log;
use crate::storage::log_error::LogError;
use crate::storage::log_tier::TopicTiering;

/// The fixes for tiered storage. Kafka has none of them.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "each is a rule of its own")]
pub struct TierFixes {
    /// The bugs that Kafka has fixed, and that this tier has again.
    pub bugs: Bugs<TierBug>,
    /// A bootstrap changes the log only after both downloads.
    pub downloads_first: bool,
    /// A bootstrap keeps the downloaded producer snapshot.
    pub restores_producers: bool,
    /// A lookup falls back to any finished segment with the offset, and a replaced segment stays listed.
    pub finds_covering_segment: bool,
    /// Deleted segments do not count as uploaded.
    pub forgets_deleted_uploads: bool,
    /// A remote read and its search for aborts end where the segment leaves the replica's epochs.
    pub reads_within_epochs: bool,
    /// A truncation lowers the highest remote offset.
    pub truncates_uploaded_offset: bool,
    /// A truncation lowers the local log start offset.
    pub truncates_local_start: bool,
    /// A truncation into the remote range keeps the log start offset, the earlier epochs and their producer state.
    pub keeps_tiered_history: bool,
    /// Every replica raises its log start offset when tiering is switched off.
    pub followers_drop_remote_range: bool,
    /// The leader starts no upload or deletion until the ISR has its log start offset.
    pub waits_for_log_start: bool,
    /// Retention by size keeps a segment unless later ones without overlaps fill the limit.
    pub counts_offsets_once: bool,
    /// Retention by size leaves out the local segments that the remote metadata shows as uploaded.
    pub counts_tiers_once: bool,
    /// With KIP-1023, a follower handles a range error as usual if there is no upload to skip.
    pub skips_empty_tier: bool,
    /// With KIP-1023, a follower also learns a first pending upload that is the leader's log end offset.
    pub reports_full_tier: bool,
    /// A new leader never raises its log start offset above its local one, or above a segment of one of its epochs.
    pub keeps_local_records: bool,
    /// A local record counts as uploaded only if a lookup finds it.
    pub rechecks_uploads: bool,
}

/// The state of a remote segment (Kafka's `RemoteLogSegmentState`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SegmentState {
    /// Its upload has started.
    Copying,
    /// It can be read.
    Copied,
    /// Its deletion has started.
    Deleting,
    /// It is gone.
    Deleted,
}

/// What a follower downloads when it bootstraps.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Download {
    /// The leader epochs.
    Epochs,
    /// The producer snapshot.
    Snapshot,
}

/// The failure of the call that a task waits in.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TaskFault {
    /// A retriable error.
    TimesOut,
    /// An error after which the copy task starts to delete its segment.
    Rejected,
    /// The store succeeds, but the task's metadata record is delayed.
    RecordDelayed,
}

/// The topic's retention in one run of the expiration task.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Retention {
    /// The records below this offset have expired.
    pub too_old: Offset,
    /// `retention.bytes`.
    pub bytes: Option<u64>,
}

/// Work at a broker that leads or follows. A task that the broker does not have does nothing.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TierTask {
    /// Local retention runs, and the records below this offset have expired.
    DeleteLocal(Offset),
    /// The copy task or the follower task finds out what is uploaded.
    StartTask,
    /// The copy task starts its next upload.
    StartCopy,
    /// The upload ends.
    FinishCopy(Option<TaskFault>),
    /// The expiration task picks its segments.
    StartExpiration(Retention),
    /// The expiration task makes this many calls, and then one that fails.
    ContinueExpiration(usize, Option<TaskFault>),
    /// The broker applies up to this many metadata records.
    ReadMetadata(usize),
    /// The broker checkpoints its high watermark and its log start offset.
    Checkpoint,
    /// A `read_committed` consumer fetches at this offset.
    Read(Offset),
}

/// A replica's state beyond its [`Log`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TierState {
    /// The local log start offset.
    pub local_start: Offset,
    /// The highest offset that the log takes as uploaded, or -1.
    pub highest_remote: Offset,
    /// The first offset, last offset and state of each remote segment that the broker knows.
    pub segments: Vec<(Offset, Offset, SegmentState)>,
}

/// One broker's part. It exists from the time at which the broker leads or follows with tiering on.
#[derive(Debug)]
struct Manager {
    cache: Cache,
    copy: Option<CopyTask>,
    /// A broker without this task has the follower task.
    expiration: Option<ExpirationTask>,
}

impl Manager {
    fn cancel_copy(&mut self, remote: &mut Remote) {
        if let Some(mut task) = self.copy.take() {
            task.abandon(remote);
        }
    }

    fn cancel_tasks(&mut self, remote: &mut Remote) {
        self.cancel_copy(remote);
        if let Some(mut task) = self.expiration.take() {
            task.abandon(remote);
        }
    }
}

/// What a task works on.
struct Context<'a> {
    log: &'a mut Log,
    cache: &'a mut Cache,
    remote: &'a mut Remote,
    fixes: TierFixes,
    /// The lowest log start offset among the other ISR members.
    isr_start: Option<Offset>,
}

impl Context<'_> {
    /// False while a successor could have a log start offset that a change of the remote tier would leave without records.
    fn may_change_remote(&self) -> bool {
        !self.fixes.waits_for_log_start || self.isr_start.is_none_or(|start| start >= self.log.log_start())
    }

    /// With the fix, the first local offset from which no lookup proves an upload.
    fn proven_uploads(&self) -> Offset {
        if self.fixes.rechecks_uploads { self.cache.first_missing(self.remote, self.log) } else { Offset(i64::MAX) }
    }

    /// Returns false if the log refuses, which ends the task's run (`UnifiedLog#updateLogStartOffsetFromRemoteTier`).
    fn raise_log_start(&mut self, offset: Offset) -> Result<bool, LogError> {
        if self.log.is_tiered() {
            if offset > self.log.high_watermark() {
                return Ok(false);
            }
            self.log.advance_log_start(offset)?;
        }
        Ok(true)
    }
}

/// The remote tier, and the remote log manager of each broker.
#[derive(Debug)]
pub struct RemoteTier {
    fixes: TierFixes,
    metadata_lags: bool,
    from_last_tiered_offset: bool,
    remote: Remote,
    managers: BTreeMap<BrokerId, Manager>,
    /// Each broker's last log start offset, for `waits_for_log_start`. A real leader would learn it one fetch later.
    log_starts: BTreeMap<BrokerId, Offset>,
}

impl RemoteTier {
    /// Creates an empty tier. Unless `metadata_lags`, every broker applies a metadata record in the step that commits it.
    #[must_use]
    pub fn new(fixes: TierFixes, metadata_lags: bool, from_last_tiered_offset: bool) -> Self {
        Self {
            fixes,
            metadata_lags,
            from_last_tiered_offset,
            remote: Remote::default(),
            managers: BTreeMap::new(),
            log_starts: BTreeMap::new(),
        }
    }

    /// Gives the broker the tasks of its role (`RemoteLogManager#onLeadershipChange`). Call it for each broker after each step.
    ///
    /// # Panics
    ///
    /// If an invariant of the log is broken.
    pub fn settle(&mut self, broker: &mut Broker) -> Result<(), LogError> {
        let (id, remote) = (broker.setup().broker, &mut self.remote);
        match broker.process() {
            Err(_) => drop(self.stop(id)),
            // A reassignment may have removed the replica.
            Ok(process) if process.role == Role::None => {
                self.fixes.after_loading(&mut process.log);
                process.log.tier.iter_mut().for_each(|tier| tier.highest_remote = Offset(-1));
                self.stop(id);
            }
            Ok(process) if process.log.is_tiered() => {
                let load = || Manager { cache: Cache::load(remote, self.fixes), copy: None, expiration: None };
                let manager = self.managers.entry(id).or_insert_with(load);
                if process.leading().is_none() {
                    manager.cancel_tasks(remote);
                } else {
                    // A view that lags, and the log's highest remote offset, can still count segments that are deleted.
                    if manager.expiration.is_none() && self.fixes.rechecks_uploads {
                        manager.cache.read(remote, usize::MAX);
                        let proven = Offset(manager.cache.first_missing(remote, &process.log).0 - 1);
                        let tier = process.log.tier.as_mut().expect("the log is tiered");
                        tier.highest_remote = tier.highest_remote.min(proven);
                    }
                    manager.expiration.get_or_insert_default();
                    if process.log.tier.is_some_and(|tier| tier.topic.copies()) {
                        manager.copy.get_or_insert_default();
                    }
                }
            }
            Ok(_) => {}
        }
        if let Some(manager) = self.managers.get_mut(&id)
            && !self.metadata_lags
        {
            manager.cache.read(&self.remote, usize::MAX);
        }
        if let Ok(process) = broker.process() {
            self.repair_truncation(process)?;
            self.log_starts.insert(id, process.log.log_start());
        }
        Ok(())
    }

    /// Cancels the broker's tasks, and returns its view of the metadata.
    fn stop(&mut self, broker: BrokerId) -> Option<Cache> {
        let mut manager = self.managers.remove(&broker)?;
        manager.cancel_tasks(&mut self.remote);
        Some(manager.cache)
    }

    /// Commits the delayed record with this index, if there is one.
    pub fn commit_delayed(&mut self, index: usize) {
        if index < self.remote.delayed.len() {
            self.remote.log.push(self.remote.delayed.remove(index));
        }
    }

    /// Applies `remote.storage.enable` and `remote.log.copy.disable` (`TopicConfigHandler#maybeUpdateRemoteLogComponents`).
    /// Returns the error of a broker that fails to switch tiering off.
    ///
    /// # Panics
    ///
    /// If the broker has no remote log manager.
    pub fn alter(
        &mut self,
        broker: &mut Broker,
        (enabled, copy_disabled): (bool, bool),
        store_fails: bool,
    ) -> Result<Option<ErrorCode>, BrokerError> {
        let (id, topic) = (broker.setup().broker, TopicTiering { enabled, copy_disabled });
        broker.alter_tiering(topic);
        let Ok(process) = broker.process() else { return Ok(None) };
        let leads = process.leading().is_some();
        let tier = process.log.tier.as_mut().expect("the broker has a remote log manager");
        let before = std::mem::replace(&mut tier.topic, topic);
        if !enabled && self.fixes.forgets_deleted_uploads {
            tier.highest_remote = Offset(-1);
        }
        // Without tiering, the checkpoint omits a log start offset that the first segment implies.
        if enabled && process.setup.rules.gaps.checkpoints_log_start {
            process.setup.checkpoint_log_start(&process.log)?;
        }
        if let Some(manager) = self.managers.get_mut(&id)
            && leads
            && enabled
            && copy_disabled
            && !before.copy_disabled
        {
            manager.cancel_copy(&mut self.remote);
        }
        if enabled || !before.enabled {
            return Ok(None);
        }
        // Only the leader gives up the remote range. A follower learns the new log start offset from its next fetch.
        if self.fixes.followers_drop_remote_range {
            process.log.set_high_watermark(process.log.high_watermark().max(process.log.local_start()));
        }
        if leads || self.fixes.followers_drop_remote_range {
            // A crash can leave the high watermark that low. Kafka then throws, and its tasks go on.
            if process.log.local_start() > process.log.high_watermark() {
                return Ok(Some(ErrorCode::OffsetOutOfRange));
            }
            process.log.advance_log_start(process.log.local_start())?;
            process.persist()?;
        }
        if let Some(cache) = self.stop(id)
            && leads
        {
            // `RemoteLogManager#deleteRemoteLogPartition`. Nothing repeats it after a failure.
            self.remote.log.extend(cache.states.keys().map(|id| Record(*id, SegmentState::Deleting)));
            if !store_fails {
                for id in cache.states.keys() {
                    self.remote.store.remove(id);
                    self.remote.log.push(Record(*id, SegmentState::Deleted));
                }
            }
        }
        Ok(None)
    }

    /// Runs one task at a broker, and returns its response, if any.
    pub fn perform(&mut self, broker: &mut Broker, task: TierTask) -> Result<Option<Answer>, BrokerError> {
        let process = broker.process()?;
        match task {
            _ if process.role == Role::None => return Ok(Some(Answer::Refused(ErrorCode::UnknownTopicOrPartition))),
            TierTask::Read(offset) => {
                if offset >= process.log.log_start() {
                    process.log.align_high_watermark()?;
                }
                return Ok(Some(self.read(process, offset)?));
            }
            TierTask::DeleteLocal(too_old) if !process.log.is_tiered() => {
                process.log.delete_local(too_old, Offset(i64::MAX), Process::clock())?;
            }
            TierTask::Checkpoint => {
                process.setup.checkpoint_high_watermark(&process.log)?;
                process.setup.checkpoint_log_start(&process.log)?;
            }
            _ => self.run_task(process, task)?,
        }
        process.persist()?;
        Ok(None)
    }

    fn run_task(&mut self, process: &mut Process, task: TierTask) -> Result<(), LogError> {
        let Some(Manager { cache, copy, expiration }) = self.managers.get_mut(&process.setup.broker) else {
            return Ok(());
        };
        let isr = process.leading().into_iter().flat_map(|leading| leading.isr.committed());
        let others = isr.filter(|member| **member != process.setup.broker);
        let isr_start = others.filter_map(|member| self.log_starts.get(member)).min().copied();
        let context =
            &mut Context { log: &mut process.log, cache, remote: &mut self.remote, fixes: self.fixes, isr_start };
        match (task, copy, expiration) {
            (TierTask::DeleteLocal(too_old), ..) => {
                context.log.delete_local(too_old, context.proven_uploads(), Process::clock())?;
            }
            (TierTask::ReadMetadata(count), ..) => context.cache.read(context.remote, count),
            (TierTask::StartTask, Some(copy), _) => _ = copy.prepare(context)?,
            // `RLMFollowerTask`.
            (TierTask::StartTask, None, None) => {
                let highest = context.find_highest_remote();
                context.log.raise_highest_remote(highest);
            }
            (TierTask::StartCopy, Some(copy), _) => copy.start(context)?,
            (TierTask::FinishCopy(fault), Some(copy), _) => copy.finish(context, fault),
            (TierTask::StartExpiration(retention), copy, Some(expiration)) => {
                expiration.start(context, retention, copy.as_ref().and_then(CopyTask::uploading))?;
            }
            (TierTask::ContinueExpiration(calls, fault), _, Some(expiration)) => {
                expiration.proceed(context, calls, fault)?;
            }
            _ => {}
        }
        Ok(())
    }

    /// The state of a running broker's replica.
    #[must_use]
    pub fn observe(&self, broker: BrokerId, log: &Log) -> TierState {
        let states = self.managers.get(&broker).into_iter().flat_map(|manager| &manager.cache.states);
        let segments =
            states.map(|(id, state)| (self.remote.segments[*id].first, self.remote.segments[*id].last, *state));
        TierState { local_start: log.local_start(), highest_remote: log.highest_remote(), segments: segments.collect() }
    }
}
