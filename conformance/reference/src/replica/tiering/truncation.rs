//! The fixes for a follower that truncates a tiered log. Kafka's `UnifiedLog#truncateTo` knows only the local segments.

use super::RemoteTier;
use crate::replica::process::Process;
use crate::storage::epoch_cache::EpochCache;
use crate::storage::log::Log;
use crate::storage::log_error::LogError;
use crate::storage::names::Offset;

/// What a truncation into the remote range discards, although it is below the truncation offset.
#[derive(Debug)]
pub(in crate::replica) struct DroppedHistory {
    log_start: Offset,
    epochs: EpochCache,
}

impl DroppedHistory {
    /// Call this before `log` is truncated to `offset`.
    pub(in crate::replica) fn of(log: &Log, offset: Offset) -> Option<Self> {
        (log.is_tiered() && log.log_start() < offset && offset < log.first_base()).then(|| {
            let mut epochs = log.epochs().cache().clone();
            epochs.truncate_from_end(offset);
            Self { log_start: log.log_start(), epochs }
        })
    }
}

impl RemoteTier {
    /// Repairs what a truncation in this step has left behind.
    pub(super) fn repair_truncation(&self, process: &mut Process) -> Result<(), LogError> {
        let end = process.log.end_offset();
        let tier = process.log.tier.as_mut().expect("the broker has a remote log manager");
        // Otherwise local retention deletes the new leader's records without an upload.
        if std::mem::take(&mut tier.is_truncated) && self.fixes.truncates_uploaded_offset {
            tier.highest_remote = tier.highest_remote.min(Offset(end.0 - 1));
        }
        if self.fixes.truncates_local_start {
            tier.local_start = tier.local_start.min(end);
        }
        let Some(dropped) = process.dropped_history.take() else { return Ok(()) };
        if !self.fixes.keeps_tiered_history {
            return Ok(());
        }
        let log = &mut process.log;
        log.restart_at(end, dropped.log_start, Process::clock())?;
        log.tier.iter_mut().for_each(|tier| tier.is_truncated = false);
        log.install_epochs(dropped.epochs.entries())?;
        let cache = &self.managers[&process.setup.broker].cache;
        let batch_at = |offset| {
            let files = self.remote.store.get(&cache.find_in(&self.remote, log, offset)?)?;
            files.batches().find(|(batch, _)| batch.base_offset() == offset).map(|(_, bytes)| bytes)
        };
        let batches: Vec<_> = (dropped.log_start.0..end.0).map(Offset).filter_map(batch_at).collect();
        log.replay_remote(&batches.concat())?;
        if let Some(entry) = process.entry {
            // Only the leader's next response tells whether the rest of the log diverges too.
            let is_checked = process.is_checked;
            process.fetch_from(entry, end);
            process.is_checked = is_checked;
        }
        process.persist()
    }
}
