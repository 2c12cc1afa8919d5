//! The future replica: a copy of the log on the broker's other disk, which will replace the current replica
//! (docs/protocols/replication.md 2.10; Kafka's `ReplicaAlterLogDirsThread`, `LocalLeaderEndPoint` and
//! `Partition#maybeReplaceCurrentWithFutureReplica`).
//!
//! It copies from the current replica as a follower does from its leader. Both are on one broker, so every response has
//! an epoch, and the broker need not be the leader.
//!
//! When the current replica truncates, it marks the future replica for truncation too. That mark is lost if the future
//! replica's disk is offline, so the future replica always starts by comparing epochs.

use super::broker::{BrokerSetup, LogDirectory};
use super::epoch_check::{LocalReplica, check_leader_epoch};
use super::fetcher::FetchState;
use super::mutant::Mutant;
use super::names::{LeaderEpoch, Offset};
use super::observe::{FutureState, log_records};
use super::out_of_range::{AfterLatest, after_earliest, after_latest};
use super::process::Process;
use super::rules::{FutureReplica, SwappedEpochs, Truncation};
use super::truncation::{OwnLog, truncation_target};
use crate::storage::fs::{self, SharedFs};
use crate::storage::log::Log;
use crate::storage::log_error::LogError;
use crate::storage::log_read::Isolation;

/// The state of a move between the two log directories. `replica` is `None` unless one is in progress.
#[derive(Debug)]
pub(super) struct Future {
    /// The directory of the current replica.
    current: LogDirectory,
    replica: Option<Replica>,
    offline: bool,
}

#[derive(Debug)]
struct Replica {
    log: Log,
    entry: Entry,
}

/// The local fetcher's state for the future replica.
#[derive(Debug, Clone, Copy)]
struct Entry {
    offset: Offset,
    leader_epoch: LeaderEpoch,
    state: FetchState,
    /// True after a refused append. The fetcher drops the partition until the next leader epoch.
    failed: bool,
}

impl Entry {
    fn new(log: &Log, leader_epoch: LeaderEpoch, rule: FutureReplica) -> Self {
        match rule {
            // The fallback is the future log's own high watermark, not the current replica's (KAFKA-9087).
            FutureReplica::EpochExchange | FutureReplica::LeaderOffset => {
                Self { offset: log.high_watermark(), leader_epoch, state: FetchState::Truncating, failed: false }
            }
            FutureReplica::MarkOnly => {
                Self { offset: log.end_offset(), leader_epoch, state: FetchState::Fetching, failed: false }
            }
        }
    }
}

impl Future {
    /// Resumes a move that was in progress before the restart, if any.
    pub(super) fn open(setup: &BrokerSetup, current: LogDirectory, fs: &SharedFs) -> Result<Self, LogError> {
        let directory = setup.directory(current.other());
        fs.create_dir(&directory)?;
        let mut future = Self { current, replica: None, offline: false };
        if !fs.list(&directory)?.is_empty() {
            let log = setup.open_future_log(current.other(), fs)?;
            let entry = Entry::new(&log, LeaderEpoch::NONE, setup.rules.future);
            future.replica = Some(Replica { log, entry });
        }
        Ok(future)
    }

    pub(super) fn observe(&self) -> Result<Option<FutureState>, LogError> {
        let observed = |replica: &Replica| -> Result<FutureState, LogError> {
            Ok(FutureState {
                log: log_records(&replica.log)?,
                high_watermark: replica.log.high_watermark(),
                epochs: replica.log.epochs().entries().to_vec(),
                offline: self.offline,
            })
        };
        self.replica.as_ref().map(observed).transpose()
    }

    pub(super) fn flush_epochs(&mut self) -> Result<(), LogError> {
        if self.offline {
            return Ok(());
        }
        self.replica.as_mut().map_or(Ok(()), |replica| replica.log.flush_epochs())
    }

    /// Renews the future replica's fetch state for a new leader epoch, because fetches with the old epoch would be
    /// fenced (KAFKA-9654).
    pub(super) fn follow_epoch(&mut self, epoch: LeaderEpoch, rule: FutureReplica) {
        if self.offline {
            return;
        }
        let Some(replica) = &mut self.replica else { return };
        replica.entry = match rule {
            FutureReplica::MarkOnly => Entry { leader_epoch: epoch, failed: false, ..replica.entry },
            _ => Entry::new(&replica.log, epoch, rule),
        };
    }

    /// Tells the future replica to truncate to `to`, because the current replica has done so. The instruction is lost
    /// if the future replica's disk is offline.
    pub(super) fn on_truncated(&mut self, to: Offset) {
        let Some(replica) = self.replica.as_mut().filter(|replica| !self.offline && !replica.entry.failed) else {
            return;
        };
        replica.entry.offset = to.min(replica.entry.offset);
        replica.entry.state = FetchState::Truncating;
    }
}

impl Process {
    /// Creates the future replica, unless there already is one.
    pub(super) fn alter_log_dirs(&mut self) -> Result<(), LogError> {
        if self.future.replica.is_some() {
            return Ok(());
        }
        let log = self.setup.open_future_log(self.future.current.other(), &self.log.fs().clone())?;
        let entry = Entry::new(&log, self.leader_epoch, self.setup.rules.future);
        self.future.replica = Some(Replica { log, entry });
        Ok(())
    }

    /// Takes the future replica's disk offline, which stops its fetcher.
    pub(super) fn disk_offline(&mut self) {
        self.future.offline = true;
    }

    /// Brings the future replica's disk back with its contents, and restarts its fetcher.
    pub(super) fn disk_online(&mut self) {
        self.future.offline = false;
        let (epoch, rule) = (self.leader_epoch, self.setup.rules.future);
        if let Some(replica) = &mut self.future.replica {
            replica.entry = Entry::new(&replica.log, epoch, rule);
        }
    }

    /// Runs one iteration, which truncates or copies one batch. Swaps the replicas if the copy has caught up.
    pub(super) fn copy(&mut self) -> Result<(), LogError> {
        if self.future.offline {
            return Ok(());
        }
        let Some(mut replica) = self.future.replica.take() else { return Ok(()) };
        let round = self.copy_round(&mut replica);
        let is_equal = replica.entry.state == FetchState::Fetching
            && replica.log.end_offset() == self.log.end_offset()
            && matches!(round, Ok(true));
        self.future.replica = Some(replica);
        round?;
        if is_equal { self.swap() } else { Ok(()) }
    }

    /// Returns true if this iteration fetched from the current replica.
    fn copy_round(&mut self, replica: &mut Replica) -> Result<bool, LogError> {
        // The broker need not be the leader, but the future replica's fetcher must use the broker's current leader
        // epoch (KAFKA-9750).
        let local = LocalReplica { leader_epoch: self.leader_epoch, is_leader: true, has_log: true };
        if replica.entry.failed || check_leader_epoch(local, Some(replica.entry.leader_epoch), false).is_err() {
            return Ok(false);
        }
        match replica.entry.state {
            FetchState::Truncating => self.truncate_future(replica).map(|()| false),
            FetchState::Fetching => self.fetch_future(replica),
        }
    }

    fn truncate_future(&mut self, replica: &mut Replica) -> Result<(), LogError> {
        let rules = self.setup.rules;
        let Replica { log, entry } = replica;
        let truncation = match rules.future {
            FutureReplica::EpochExchange => Some(Truncation::EpochExchange),
            FutureReplica::LeaderOffset => Some(Truncation::LeaderOffset),
            FutureReplica::MarkOnly => None,
        };
        let (offset, finished) = match (truncation, log.epochs().latest()) {
            (Some(truncation), Some(latest)) => {
                let end = self.end_of_epoch(latest);
                let own = OwnLog::of(log, entry.offset, end, rules.bugs);
                let target = truncation_target(own, end, truncation, rules.epoch_mark, rules.bugs);
                (target.offset, target.finished)
            }
            _ => (entry.offset.min(log.end_offset()), true),
        };
        log.truncate_to(offset, Self::clock())?;
        entry.offset = log.end_offset();
        if finished {
            entry.state = FetchState::Fetching;
        }
        Ok(())
    }

    /// Copies one batch. Returns false if the offset was out of range, so that correcting it does not trigger a swap.
    fn fetch_future(&mut self, replica: &mut Replica) -> Result<bool, LogError> {
        let Replica { log, entry } = replica;
        let (start, end) = (self.log.log_start(), self.log.end_offset());
        if entry.offset < start || entry.offset > end {
            match after_latest(log.end_offset(), end) {
                AfterLatest::TruncateTo(end) => log.truncate_to(end, Self::clock())?,
                AfterLatest::AskEarliest => {
                    if let Some(start) = after_earliest(log.end_offset(), start).restart_at {
                        log.truncate_fully(start, Self::clock())?;
                    }
                }
            }
            entry.offset = log.end_offset();
            return Ok(false);
        }
        // A size limit of 0 reads at most one batch.
        let read = self.log.read(entry.offset, 0, Isolation::LogEnd)?;
        match log.append_as_follower(&read.batches, Self::clock()) {
            Err(LogError::Refused(_)) => {
                entry.failed = true;
                return Ok(false);
            }
            appended => appended?,
        };
        entry.offset = log.end_offset();
        log.set_high_watermark(self.log.high_watermark());
        if self.has_mutant(Mutant::FutureHighWatermarkUnbounded) {
            // Mutant: does not limit the high watermark to the future log's end offset.
            log.force_high_watermark(self.log.high_watermark());
        }
        if start <= log.high_watermark() {
            log.advance_log_start(start)?;
        }
        Ok(true)
    }

    /// Makes the future replica the current one, with the same high watermark.
    ///
    /// Replacing one file switches the directories, so a crash leaves exactly one current replica. Any files left in
    /// the other directory are opened as a future replica.
    fn swap(&mut self) -> Result<(), LogError> {
        let Some(Replica { mut log, .. }) = self.future.replica.take() else { return Ok(()) };
        let fs = self.log.fs().clone();
        log.flush(log.end_offset())?;
        // Copying batches does not carry over an epoch that has no records yet, so Kafka loses it (KAFKA-15608).
        // Mutant: `SwapLosesEmptyEpoch` does so in every variant.
        let entries = self.log.epochs().entries();
        let is_lost = self.has_mutant(Mutant::SwapLosesEmptyEpoch);
        let swapped = if is_lost { SwappedEpochs::None } else { self.setup.rules.swapped_epochs };
        match swapped {
            SwappedEpochs::None => {}
            SwappedEpochs::EmptyLatest => {
                if let Some(empty) = entries.last().filter(|last| last.start_offset == log.end_offset()) {
                    log.assign_epoch(empty.epoch)?;
                }
            }
            SwappedEpochs::All => log.install_epochs(entries)?,
        }
        self.setup.set_current_directory(&*fs, self.future.current.other())?;
        self.future.current = self.future.current.other();
        log.set_high_watermark(self.log.high_watermark());
        self.log = log;
        self.clear_other_directory()
    }

    /// Deletes the future replica, if there is one.
    pub(super) fn cancel_move(&mut self) -> Result<(), LogError> {
        self.future.replica = None;
        self.clear_other_directory()
    }

    fn clear_other_directory(&self) -> Result<(), LogError> {
        let (fs, directory) = (self.log.fs(), self.setup.directory(self.future.current.other()));
        for name in fs.list(&directory)? {
            fs::remove_if_exists(&**fs, &directory.join(name))?;
        }
        fs.sync_dir(&directory)?;
        Ok(())
    }
}
