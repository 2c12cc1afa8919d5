//! The leader's `RLMCopyTask`, which uploads closed segments, and the followers' `RLMFollowerTask`, which learns of the uploads.

use serde::{Deserialize, Serialize};

use super::cluster::{Broker, Cluster};
use super::epochs::Offset;
use super::labels::Label;
use super::log::{Aborts, Log};
use super::remote::{Segment, SegmentId, State, Update, View};
use super::setting::{Context, Mutant, Setting};

/// A new epoch for the same leader keeps the task. A new leader, a restart or a switch of the settings starts a new one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct CopyTask {
    /// The first offset to upload (`copiedOffsetOption` + 1). The task's first run finds it.
    pub(crate) cursor: Option<Offset>,
    /// The segment whose copy has started.
    pub upload: Option<SegmentId>,
}

/// `findLogStartOffset`: the base of the first listed segment of the earliest epoch that has one.
///
/// The result is right only if the epoch cache reaches back to the log start offset, and that segment is the log's own.
pub(super) fn find_log_start(log: &Log, view: &View<'_>, setting: &Setting) -> Offset {
    let mut bases = log.epochs.entries().filter_map(|(epoch, _)| Some(view.segment(*view.list(epoch).first()?).base));
    if setting.rules.tiering.keeps_local_records {
        return bases.fold(log.local_start, Offset::min);
    }
    bases.next().unwrap_or(log.local_start)
}

/// The first offset of the local log, from the log start offset on, that the index does not have.
pub(super) fn first_unindexed(log: &Log, view: &View<'_>) -> Offset {
    let is_missing = |offset: &Offset| log.epochs.at(*offset).and_then(|epoch| view.lookup(epoch, *offset)).is_none();
    (log.start.max(log.base())..log.end()).find(is_missing).unwrap_or(log.end())
}

/// The offset after the highest upload of the log's latest uploaded epoch (`findHighestRemoteOffset` + 1), or 0.
///
/// Kafka takes every earlier offset to be uploaded too.
pub(super) fn find_uploaded(log: &Log, view: &View<'_>, context: &mut Context<'_>) -> Offset {
    let mut epochs = log.epochs.entries().rev();
    let Some((epoch, highest)) = epochs.find_map(|(epoch, _)| Some((epoch, view.highest(epoch)?))) else { return 0 };
    let (_, end) = log.epochs.end_of(epoch, log.end()).expect("the cache has this epoch");
    context.mark_if(end < highest, Label::UploadPassesEpoch);
    if context.has(Mutant::CursorPassesEpoch) {
        return highest;
    }
    // After an unclean election, the uploads of the epoch can go further than this log's part of it.
    let next = highest.min(end);
    if context.rules().rechecks_uploads { next.min(first_unindexed(log, view)) } else { next }
}

impl Cluster {
    /// True if the leader has a copy task.
    #[must_use]
    pub fn copies(&self) -> bool {
        self.is_tiered() && !self.is_copy_disabled
    }

    /// The first run of the task (`maybeUpdateLogStartOffsetOnBecomingLeader` and `maybeUpdateCopiedOffset`).
    pub(super) fn start_task(&mut self, context: &mut Context<'_>) {
        let view = self.remote.view(self.leader, context.setting);
        let log = &mut self.replicas[usize::from(self.leader)].log;
        let (old, start) = (log.start, find_log_start(log, &view, context.setting));
        // The run fails while the high watermark lags behind that offset, and the next one tries again.
        if log.advance_start(start) {
            context.mark_if(start > old, Label::StartFound);
            let cursor = find_uploaded(log, &view, context);
            log.raise_uploaded(cursor);
            self.copy_task.cursor = Some(cursor);
        }
    }

    /// With `rechecks_uploads`, a broker that gets the leader's tasks forgets the uploads that another leader has deleted.
    pub(super) fn recheck_uploads(&mut self, leader: Broker, context: &mut Context<'_>) {
        if !context.rules().rechecks_uploads {
            return;
        }
        // An index that lags can still have those segments.
        self.remote.read(leader, 0, context);
        let log = &mut self.replicas[usize::from(leader)].log;
        if log.is_tiered {
            // With KIP-1023, followers bootstrap at this offset.
            log.uploaded = log.uploaded.min(first_unindexed(log, &self.remote.view(leader, context.setting)));
        }
    }

    /// A run of the follower's task.
    pub(super) fn learn(&mut self, follower: Broker, context: &mut Context<'_>) {
        let next = find_uploaded(&self.replica(follower).log, &self.remote.view(follower, context.setting), context);
        self.replica_mut(follower).log.raise_uploaded(next);
    }

    /// The first of `candidateLogSegments`, as it would be uploaded.
    pub(super) fn candidate(&self) -> Option<Segment> {
        let (log, cursor) = (self.leader_log(), self.copy_task.cursor?);
        // DeleteRecords can have passed the cursor. The segment around the first offset is uploaded whole.
        let from = cursor.max(log.start);
        let pair = log.segments.windows(2).find(|pair| from < pair[1].base)?;
        let (base, next) = (pair[0].base, pair[1].base);
        // Only decided, committed records may leave the broker.
        if next > log.last_stable_offset() {
            return None;
        }
        let (mut records, mut checkpoint) = (log.records, log.epochs);
        records.truncate(next);
        checkpoint.truncate_from_end(next);
        let mut epochs = checkpoint;
        epochs.truncate_from_start(base);
        // The constructor of `RemoteLogSegmentMetadata` rejects a segment without epochs.
        epochs.earliest()?;
        let aborts: Aborts = log.aborts.iter().copied().filter(|one| (base..next).contains(&one.marker)).collect();
        Some(Segment { base, records, epochs, checkpoint, snapshot: log.producer_at(next), aborts })
    }

    /// The task announces its next copy.
    pub(super) fn start_copy(&mut self, context: &mut Context<'_>) {
        let Some(segment) = self.candidate() else { return };
        if !self.may_change_remote(context) {
            return;
        }
        context.mark_if(self.copy_task.cursor > Some(segment.base), Label::UploadOverlaps);
        context.mark_if(!self.isr_has_log_start(), Label::StartUnreplicated);
        let id = SegmentId::try_from(self.remote.segments.len()).expect("the bounds limit the uploads");
        self.remote.segments.push(segment);
        self.remote.write(Update { id, state: State::CopyStarted }, Some(self.leader), context);
        self.copy_task.upload = Some(id);
    }

    /// The store has the segment's files, and the record that says so is in the metadata log.
    pub(super) fn finish_copy(&mut self, context: &mut Context<'_>) {
        let id = self.copy_task.upload.take().expect("a copy has started");
        self.remote.write(Update { id, state: State::CopyFinished }, Some(self.leader), context);
        let next = self.remote.segment(id).next();
        self.copy_task.cursor = Some(next);
        self.replica_mut(self.leader).log.raise_uploaded(next);
        context.mark(Label::Uploaded);
    }

    /// The store fails, and the task starts to delete the partial copy. The expiration task finishes that.
    pub(super) fn reject_copy(&mut self, context: &mut Context<'_>) {
        let id = self.copy_task.upload.take().expect("a copy has started");
        self.remote.write(Update { id, state: State::DeleteStarted }, Some(self.leader), context);
    }

    /// The task stops waiting for its copy, but may have sent the record that finishes it.
    pub(super) fn abandon_copy(&mut self) {
        if let Some(id) = self.copy_task.upload.take() {
            self.leave_in_flight(Update { id, state: State::CopyFinished });
        }
    }

    pub(super) fn cancel_copy_task(&mut self) {
        self.abandon_copy();
        self.copy_task = CopyTask::default();
    }
}
