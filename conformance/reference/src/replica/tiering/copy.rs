//! The leader's uploads (Kafka's `RemoteLogManager.RLMCopyTask`).
//!
//! ```text
//! find the log start and the cursor ──▶ COPY_SEGMENT_STARTED ──▶ (waits for the store) ──▶ COPY_SEGMENT_FINISHED
//! ```

use super::metadata::{Files, Record, Remote, Segment, SegmentId};
use super::{Context, SegmentState, TaskFault};
use crate::storage::epoch_cache::EpochEntry;
use crate::storage::fs;
use crate::storage::log_error::LogError;
use crate::storage::names::Offset;
use crate::storage::segment_files::FileKind;

/// It lives as long as its broker leads and copies, even across leader epochs.
#[derive(Debug, Default)]
pub(super) struct CopyTask {
    /// The last offset that needs no upload. It is unknown until the task has set the log start offset.
    cursor: Option<Offset>,
    upload: Option<(SegmentId, Files)>,
}

impl Context<'_> {
    /// The highest uploaded offset on this replica's lineage, or -1 (`RemoteLogManager#findHighestRemoteOffset`).
    pub(super) fn find_highest_remote(&self) -> Offset {
        let epochs = self.log.epochs().cache();
        let highest_of = |entry: &EpochEntry| {
            // After an unclean election, the uploads of an epoch can go on beyond its end in our log.
            let end = epochs.end_offset_for(entry.epoch, self.log.end_offset()).end_offset;
            let end = if self.fixes.has(super::TierBug::CursorPassesEpoch) { Offset(i64::MAX) } else { end };
            Some(self.cache.highest(self.remote, entry.epoch)?.min(Offset(end.0 - 1)))
        };
        let highest = epochs.entries().iter().rev().find_map(highest_of).unwrap_or(Offset(-1));
        if self.fixes.has(super::TierBug::CursorPassesEpoch) {
            return highest;
        }
        highest.min(Offset(self.proven_uploads().0 - 1))
    }

    /// Where the first listed segment of our epochs starts, whatever its state (`RemoteLogManager#findLogStartOffset`).
    fn find_log_start(&self) -> Offset {
        let listed = self.log.epochs().entries().iter().flat_map(|entry| self.cache.list(self.remote, entry.epoch));
        let mut starts = listed.map(|id| self.remote.segments[id].first).chain([self.log.local_start()]);
        let found = if self.fixes.keeps_local_records { starts.min() } else { starts.next() };
        found.expect("the local log start is the last candidate")
    }
}

impl CopyTask {
    pub(super) fn uploading(&self) -> Option<SegmentId> {
        self.upload.as_ref().map(|(id, _)| *id)
    }

    /// The start of every run. Returns the cursor, or `None` if the run fails.
    pub(super) fn prepare(&mut self, context: &mut Context<'_>) -> Result<Option<Offset>, LogError> {
        if self.cursor.is_none() && context.raise_log_start(context.find_log_start())? {
            let cursor = context.find_highest_remote();
            context.log.raise_highest_remote(cursor);
            self.cursor = Some(cursor);
        }
        Ok(self.cursor)
    }

    pub(super) fn start(&mut self, context: &mut Context<'_>) -> Result<(), LogError> {
        let Some(cursor) = self.prepare(context)? else { return Ok(()) };
        if self.upload.is_some() || !context.may_change_remote() {
            return Ok(());
        }
        let log = &*context.log;
        // The segment can start below the cursor, because each replica rolls at its own offsets.
        let from = cursor.next().max(log.log_start());
        let Some(segment) = log.segments_between(from, Offset(i64::MAX)).next() else { return Ok(()) };
        let (first, end) = (segment.base(), log.end_of(segment.base()));
        // Only decided and committed records are uploaded.
        if first == log.active_base() || end > log.last_stable_offset() {
            return Ok(());
        }
        let mut epochs = log.epochs().cache().clone();
        epochs.truncate_from_end(end);
        let history = epochs.entries().to_vec();
        epochs.truncate_from_start(first);
        // `RemoteLogSegmentMetadata` refuses a segment without epochs.
        if epochs.entries().is_empty() {
            return Ok(());
        }
        let (id, aborts) = (context.remote.segments.len(), segment.transaction_index().entries().to_vec());
        context.remote.segments.push(Segment {
            first,
            last: Offset(end.0 - 1),
            epochs: epochs.entries().to_vec(),
            size: segment.size(),
            has_aborts: !aborts.is_empty(),
        });
        context.cache.write(context.remote, Record(id, SegmentState::Copying));
        let batches = fs::read_all(&**log.fs(), &segment.path(FileKind::Log))?;
        // Without the snapshot, Kafka's run fails here, and the segment stays unfinished.
        self.upload = log.snapshot_at(end)?.map(|snapshot| (id, Files { batches, aborts, epochs: history, snapshot }));
        Ok(())
    }

    pub(super) fn finish(&mut self, context: &mut Context<'_>, fault: Option<TaskFault>) {
        if fault == Some(TaskFault::RecordDelayed) {
            return self.abandon(context.remote);
        }
        let Some((id, files)) = self.upload.take() else { return };
        if fault == Some(TaskFault::Rejected) {
            context.cache.write(context.remote, Record(id, SegmentState::Deleting));
        } else if fault.is_none() {
            context.remote.store.insert(id, files);
            context.cache.write(context.remote, Record(id, SegmentState::Copied));
            let last = context.remote.segments[id].last;
            self.cursor = Some(last);
            context.log.raise_highest_remote(last);
        }
    }

    /// The upload succeeds, but the task does not wait for its record.
    pub(super) fn abandon(&mut self, remote: &mut Remote) {
        if let Some((id, files)) = self.upload.take() {
            remote.store.insert(id, files);
            remote.delayed.push(Record(id, SegmentState::Copied));
        }
    }
}
