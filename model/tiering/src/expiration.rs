//! The leader's `RLMExpirationTask` (`cleanupExpiredRemoteLogSegments`).
//!
//! A run chooses segments by the log start offset, by time and by size. It moves the log start offset past them, and then deletes
//! them one by one. Last, it deletes the segments whose epochs all precede the leader's earliest one.

use fencepost_terms::variants::tiering::TieringRules;
use serde::{Deserialize, Serialize};

use super::cluster::Cluster;
use super::copy::find_uploaded;
use super::epochs::Offset;
use super::labels::Label;
use super::log::Log;
use super::remote::{Segment, SegmentId, SegmentIds, State, Update, View};
use super::setting::{Context, Mutant, Setting};

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ExpirationTask {
    /// The segments that the current run has yet to delete.
    pub(crate) chosen: SegmentIds,
    /// True if the deletion of the first of them has started.
    pub is_deleting: bool,
    /// The epochs of all remote segments at the start of the run, one bit for each. The run's last part empties the set.
    remote_epochs: u16,
    /// `isAllSegmentsValid`. Once it is set, the task takes the size of every finished segment without checking its epochs.
    trusts_segments: bool,
}

impl ExpirationTask {
    /// The record that the run writes next.
    pub fn next_update(&self) -> Option<Update> {
        let state = if self.is_deleting { State::DeleteFinished } else { State::DeleteStarted };
        self.chosen.first().map(|id| Update { id: *id, state })
    }

    pub(super) fn end_run(&mut self) {
        *self = Self { trusts_segments: self.trusts_segments, ..Self::default() };
    }
}

/// True if the segment's records are a part of the log's own history (`isRemoteSegmentWithinLeaderEpochs`).
fn is_within_epochs(segment: &Segment, log: &Log, context: &Context<'_>) -> bool {
    let (Some(earliest), Some(last)) = (log.epochs.earliest(), segment.epochs.latest()) else { return false };
    if context.has(Mutant::OverlapNeverExpires) && starts_before_epochs(segment, log) {
        return false;
    }
    // The log start offset can lie inside the segment, so the cache may have dropped the segment's earlier epochs.
    let mut compared = segment.epochs.entries().filter(|(epoch, _)| *epoch >= earliest).peekable();
    let Some(&(first, offset)) = compared.peek() else { return false };
    if first != earliest && log.epochs.start_of(first).is_some_and(|start| offset < start) {
        return false;
    }
    let is_shared = |(epoch, _)| {
        let following = log.epochs.after(epoch);
        log.epochs.start_of(epoch).is_some()
            && if epoch == last {
                // The uploader may have had more of its last epoch than this log has.
                following.is_none_or(|(_, start)| segment.next() <= start)
            } else {
                following == segment.epochs.after(epoch)
            }
    };
    compared.all(is_shared) && segment.next() <= log.end()
}

fn starts_before_epochs(segment: &Segment, log: &Log) -> bool {
    segment
        .epochs
        .entries()
        .next()
        .is_some_and(|(epoch, offset)| log.epochs.start_of(epoch).is_none_or(|start| offset < start))
}

/// `isSegmentBreachByLogStartOffset`.
fn is_below_start(segment: &Segment, log: &Log) -> bool {
    segment.epochs.latest() <= log.epochs.earliest() && segment.next() <= log.start
}

/// The size of the local segments that begin at or after `offset`.
fn local_size(log: &Log, offset: Offset) -> u8 {
    log.ranges().filter(|(base, _)| *base >= offset).map(|(base, next)| next - base).sum()
}

/// The size of the partition, as `buildRetentionSizeData` adds it up: the local segments that are not uploaded, and the remote ones.
/// `upload` is the segment that the leader is copying.
fn total_size(
    log: &Log,
    view: &View<'_>,
    upload: Option<SegmentId>,
    limit: u8,
    trusts_segments: &mut bool,
    context: &Context<'_>,
) -> u8 {
    let uploaded = log.uploaded.saturating_sub(context.has(Mutant::LastUploadCountedTwice).into());
    let local = local_size(log, uploaded);
    let finished: u8 = view.finished().map(|id| view.segment(id).size()).sum();
    let counts_more = context.has(Mutant::FailedCopyCounted) || context.has(Mutant::SegmentCountedPerEpoch);
    if !counts_more && (local + finished <= limit || *trusts_segments) {
        return local + finished;
    }
    let (mut visited, mut remote) = (SegmentIds::new(), 0);
    for id in log.epochs.entries().flat_map(|(epoch, _)| view.list(epoch)) {
        // An unfinished copy has its records on the local disk too, and a segment is listed under each of its epochs.
        // Mutant: `FailedCopyCounted` counts a failed copy (KAFKA-17062). Those releases never ran retention during a copy.
        let is_finished =
            view.state(id) == State::CopyFinished || context.has(Mutant::FailedCopyCounted) && Some(id) != upload;
        let is_new = !visited.contains(&id) || context.has(Mutant::SegmentCountedPerEpoch);
        if is_finished && is_new && is_within_epochs(view.segment(id), log, context) {
            visited.push(id);
            remote += view.segment(id).size();
        }
    }
    *trusts_segments = remote == finished;
    local + remote
}

/// The size of the segments that begin at or after `offset`, without any that overlaps a later one.
fn size_from(offset: Offset, log: &Log, view: &View<'_>, context: &Context<'_>) -> u8 {
    let mut lowest = log.ranges().find(|(base, _)| *base >= offset).map_or(log.end(), |(base, _)| base);
    let mut size = log.end() - lowest;
    loop {
        let below = view.finished().map(|id| view.segment(id)).filter(|one| offset <= one.base && one.next() <= lowest);
        let next = below.filter(|one| is_within_epochs(one, log, context)).max_by_key(|one| (one.next(), one.size()));
        let Some(segment) = next else { return size };
        (size, lowest) = (size + segment.size(), segment.base);
    }
}

/// The size of the local segments that [`total_size`] counts beside their remote copies. The log's highest uploaded offset
/// is outdated if this broker has not yet learnt of its predecessor's upload, or has stopped waiting for its own.
fn size_in_both_tiers(log: &Log, view: &View<'_>, setting: &Setting) -> u8 {
    let uploaded = find_uploaded(log, view, &mut Context::new(setting));
    local_size(log, log.uploaded).saturating_sub(local_size(log, uploaded))
}

/// The size by which the finished segments exceed the log's offsets that they have.
fn remote_surplus(log: &Log, view: &View<'_>) -> u8 {
    let segments = || view.finished().map(|id| view.segment(id));
    let stored: u8 = (log.start..log.end()).map(|offset| u8::from(segments().any(|one| one.has(offset)))).sum();
    segments().map(Segment::size).sum::<u8>() - stored
}

/// The size of the records below the log start offset that [`total_size`] counts in local segments without a remote copy.
fn local_surplus(log: &Log, view: &View<'_>, setting: &Setting) -> u8 {
    let uploaded = find_uploaded(log, view, &mut Context::new(setting)).max(log.uploaded);
    log.ranges()
        .filter(|(base, _)| *base >= uploaded)
        .map(|(base, next)| next.min(log.start).saturating_sub(base))
        .sum()
}

/// True if retention by size takes the segment. Kafka's `excess` can be too large in two ways, and each has its own fix.
fn is_beyond_size(segment: &Segment, excess: u8, log: &Log, view: &View<'_>, context: &mut Context<'_>) -> bool {
    let Some(spare) = excess.checked_sub(segment.size()) else { return false };
    let TieringRules { counts_offsets_once, counts_tiers_once, .. } = *context.rules();
    let doubled = size_in_both_tiers(log, view, context.setting);
    let surplus = remote_surplus(log, view) + local_surplus(log, view, context.setting);
    let is_taken = if counts_offsets_once {
        let left = size_from(segment.next(), log, view, context) + if counts_tiers_once { 0 } else { doubled };
        Some(left) >= context.setting.bounds.retention_size
    } else {
        !counts_tiers_once || doubled <= spare
    };
    if is_taken && spare < doubled + surplus {
        context.mark_if(!counts_offsets_once && surplus > 0, Label::SurplusCounted);
        // A log without any such offset is another bug (KAFKA-20732).
        context.mark_if(!counts_tiers_once && doubled > 0 && log.uploaded > 0, Label::OutdatedUploadTrusted);
    }
    is_taken
}

/// The copy task may not have run yet, and then every local segment would count beside its remote copy.
fn look_up_uploads(log: &mut Log, view: &View<'_>, context: &mut Context<'_>) {
    if log.uploaded == 0 && !context.has(Mutant::BothTiersCounted) {
        let next = find_uploaded(log, view, context);
        log.raise_uploaded(next);
    }
}

impl Cluster {
    /// The size that the next run would compare with `limit`.
    pub(crate) fn counted_size(&self, limit: u8, context: &mut Context<'_>) -> u8 {
        let (view, mut log) = (self.remote.view(self.leader, context.setting), *self.leader_log());
        let mut trusts_segments = self.expiration_task.trusts_segments;
        look_up_uploads(&mut log, &view, context);
        total_size(&log, &view, self.copy_task.upload, limit, &mut trusts_segments, context)
    }

    /// A run up to its first deletion.
    pub(crate) fn expire(&mut self, context: &mut Context<'_>) {
        let (view, mut log) = (self.remote.view(self.leader, context.setting), *self.leader_log());
        if view.all().next().is_none() {
            return;
        }
        look_up_uploads(&mut log, &view, context);
        let mut task = self.expiration_task.clone();
        let excess = context.setting.bounds.retention_size.map_or(0, |limit| {
            total_size(&log, &view, self.copy_task.upload, limit, &mut task.trusts_segments, context)
                .saturating_sub(limit)
        });
        let (chosen, start) = self.choose(&log, &view, excess, context);
        // No consumer must be sent to a segment that is gone, so the log start offset moves first. If the high watermark lags
        // behind it, the run fails.
        if context.has(Mutant::DeletesBeforeStartMoves) || log.advance_start(start) {
            task.remote_epochs = view.all().fold(0, |set, id| set | view.segment(id).epochs.set());
            task.chosen = chosen;
        }
        (self.replica_mut(self.leader).log, self.expiration_task) = (log, task);
        self.choose_earlier_epochs(context);
    }

    /// The run's last part, once the other segments are deleted. It trusts the epoch cache to reach back to the log start offset.
    fn choose_earlier_epochs(&mut self, context: &mut Context<'_>) {
        if !self.expiration_task.chosen.is_empty() {
            return;
        }
        let earliest = self.leader_log().epochs.earliest().expect("a leader has its own epoch");
        let (view, task) = (self.remote.view(self.leader, context.setting), &mut self.expiration_task);
        let epochs = std::mem::take(&mut task.remote_epochs);
        // A segment is listed, and deleted, once for each of its epochs.
        let listed = (0..earliest).filter(|epoch| epochs >> epoch & 1 == 1).flat_map(|epoch| view.list(epoch));
        task.chosen = listed.filter(|id| view.segment(*id).epochs.latest() < Some(earliest)).collect();
        context.mark_if(!task.chosen.is_empty(), Label::ExpiresByEpoch);
    }

    /// Returns the segments to delete, and the log start offset after them.
    fn choose(&self, log: &Log, view: &View<'_>, mut excess: u8, context: &mut Context<'_>) -> (SegmentIds, Offset) {
        let (mut chosen, mut start) = (SegmentIds::new(), 0);
        for id in log.epochs.entries().flat_map(|(epoch, _)| view.list(epoch)) {
            let segment = view.segment(id);
            if self.copy_task.upload == Some(id) {
                break;
            }
            if view.state(id) == State::DeleteStarted {
                // An earlier run has failed. Kafka supposes that the log start offset has already passed the segment.
                context.mark(Label::DeletionRetried);
            } else if chosen.contains(&id) {
                // The segment is listed under each of its epochs.
                continue;
            } else if is_below_start(segment, log) {
                context.mark(Label::ExpiresByStart);
            } else if !is_within_epochs(segment, log, context) {
                // The segment belongs to another history. It stays until the log start offset or the earliest epoch passes it.
                context.mark(Label::ForeignSegmentSkipped);
                continue;
            } else {
                if self.history.is_expired(&segment.records) {
                    context.mark(Label::ExpiresByTime);
                } else if is_beyond_size(segment, excess, log, view, context) {
                    context.mark(Label::ExpiresBySize);
                } else {
                    break;
                }
                excess = excess.saturating_sub(segment.size());
                // A segment can end below the one that is listed before it.
                start =
                    if context.has(Mutant::LastSegmentSetsStart) { segment.next() } else { start.max(segment.next()) };
            }
            chosen.push(id);
        }
        (chosen, start)
    }

    /// The run writes its next record. The store deletes the files between a segment's two records.
    pub(super) fn continue_deletion(&mut self, context: &mut Context<'_>) {
        let update = self.expiration_task.next_update().expect("the run has chosen a segment");
        if !self.expiration_task.is_deleting && !self.may_change_remote(context) {
            return;
        }
        context.mark_if(!self.isr_has_log_start(), Label::StartUnreplicated);
        self.remote.write(update, Some(self.leader), context);
        let task = &mut self.expiration_task;
        task.is_deleting = !task.is_deleting;
        if !task.is_deleting {
            task.chosen.remove(0);
            if context.has(Mutant::DeletesBeforeStartMoves) {
                let next = self.remote.segment(update.id).next();
                self.replica_mut(self.leader).log.advance_start(next);
            }
            self.choose_earlier_epochs(context);
        }
    }

    pub(super) fn cancel_expiration_task(&mut self, context: &Context<'_>) {
        let is_sent = self.expiration_task.is_deleting || self.may_change_remote(context);
        if let Some(update) = self.expiration_task.next_update()
            && is_sent
        {
            self.leave_in_flight(update);
        }
        self.expiration_task = ExpirationTask::default();
    }
}
