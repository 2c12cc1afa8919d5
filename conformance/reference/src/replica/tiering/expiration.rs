//! The leader's deletion of remote segments (Kafka's `RemoteLogManager.RLMExpirationTask`).
//!
//! A run first deletes what retention or the log start offset has passed. It then deletes the segments whose epochs all
//! precede the leader's epoch cache. Both decisions trust that cache.

use std::collections::{BTreeSet, VecDeque};

use super::metadata::{Record, Remote, Segment, SegmentId};
use super::{Context, Retention, SegmentState, TaskFault, TierBug};
use crate::storage::epoch_cache::EpochEntry;
use crate::storage::log::Log;
use crate::storage::log_error::LogError;
use crate::storage::names::{LeaderEpoch, Offset};
use crate::storage::segment::Segment as LocalSegment;

/// It lives as long as its broker leads.
#[derive(Debug, Default)]
pub(super) struct ExpirationTask {
    /// True once every finished segment was on our lineage. The task then stops checking that when it adds up sizes.
    trusts_sizes: bool,
    /// The segments that the current run still deletes. One with several epochs can appear again.
    queue: VecDeque<SegmentId>,
    /// True if the deletion of the first one is recorded as started.
    is_announced: bool,
    /// The epochs of all remote segments at the start of the run, until its second part begins.
    remote_epochs: BTreeSet<LeaderEpoch>,
}

/// True if the segment's epochs match the log's (`RemoteLogManager#isRemoteSegmentWithinLeaderEpochs`).
fn is_on_lineage(segment: &Segment, log: &Log) -> bool {
    let own = log.epochs().entries();
    // Our cache has dropped the epochs below the log start offset, so it cannot compare those.
    let compared: Vec<_> =
        segment.epochs.iter().filter(|entry| own.first().is_some_and(|first| first.epoch <= entry.epoch)).collect();
    let matches = |(nth, entry): (usize, &&EpochEntry)| {
        let Some(at) = own.iter().position(|ours| ours.epoch == entry.epoch) else { return false };
        // The segment must not have its first epoch earlier than we do, unless our cache was cut there.
        if nth == 0 && at > 0 && entry.start_offset < own[at].start_offset {
            return false;
        }
        match compared.get(nth + 1) {
            // Both must go on with the same epoch at the same offset.
            Some(next) => own.get(at + 1) == Some(*next),
            // Its last epoch must not reach into our next one.
            None => own.get(at + 1).is_none_or(|next| segment.last < next.start_offset),
        }
    };
    !compared.is_empty() && compared.iter().enumerate().all(matches) && segment.last < log.end_offset()
}

impl Context<'_> {
    fn is_ours(&self, segment: &Segment) -> bool {
        is_on_lineage(segment, self.log) && !self.overlooks(segment)
    }

    /// The segments of our epochs, in the order in which retention visits them.
    fn segments_by_epoch(&self) -> Vec<SegmentId> {
        self.log.epochs().entries().iter().flat_map(|entry| self.cache.list(self.remote, entry.epoch)).collect()
    }

    /// The size of the segments that start after `offset`: the local ones, and below them remote ones that do not overlap.
    fn size_after(&self, offset: Offset) -> u64 {
        let local = || self.log.segments().filter(|segment| segment.base() > offset);
        let mut size = local().map(LocalSegment::size).sum();
        let mut bound = local().next().map_or(self.log.end_offset(), LocalSegment::base);
        let finished = self.cache.finished().map(|id| &self.remote.segments[id]);
        let mut remote: Vec<_> = finished.filter(|one| one.first > offset && self.is_ours(one)).collect();
        remote.sort_by_key(|segment| segment.last);
        for segment in remote.into_iter().rev() {
            if segment.last < bound {
                (size, bound) = (size + segment.size, segment.first);
            }
        }
        size
    }

    /// The bytes of the local segments that are uploaded, although the log's highest remote offset is still below them.
    fn bytes_in_both_tiers(&self) -> u64 {
        let (known, highest) = (self.log.highest_remote(), self.find_highest_remote());
        self.log.segments().filter(|one| known < one.base() && one.base() <= highest).map(LocalSegment::size).sum()
    }

    /// True if a fix keeps a segment that fits into Kafka's `excess` over `limit`.
    fn spares(&self, segment: &Segment, excess: u64, limit: u64) -> bool {
        match (self.fixes.counts_offsets_once, self.fixes.counts_tiers_once) {
            (false, false) => false,
            (false, true) => excess < segment.size + self.bytes_in_both_tiers(),
            (true, false) => self.size_after(segment.last) + self.bytes_in_both_tiers() < limit,
            (true, true) => self.size_after(segment.last) < limit,
        }
    }
}

impl ExpirationTask {
    /// `uploading` is the segment that this broker's copy task is writing.
    pub(super) fn start(
        &mut self,
        context: &mut Context<'_>,
        retention: Retention,
        uploading: Option<SegmentId>,
    ) -> Result<(), LogError> {
        if !self.queue.is_empty() || context.cache.states.is_empty() {
            return Ok(());
        }
        // Since Kafka 4.4, so that retention by size does not count an uploaded segment in both tiers.
        if context.log.highest_remote().0 < 0 && !context.fixes.has(TierBug::BothTiersCounted) {
            context.log.raise_highest_remote(context.find_highest_remote());
        }
        let mut excess = retention.bytes.map_or(0, |limit| self.excess(context, limit, uploading));
        let (mut doomed, mut log_start) = (VecDeque::new(), None);
        for id in context.segments_by_epoch().into_iter().take_while(|id| Some(*id) != uploading) {
            let (segment, log) = (&context.remote.segments[id], &*context.log);
            let is_below_start = segment.last < log.log_start()
                && segment.epochs.iter().all(|entry| entry.epoch <= log.epochs().entries()[0].epoch);
            if context.cache.states[&id] == SegmentState::Deleting {
                // An earlier run failed.
                doomed.push_back(id);
            } else if doomed.contains(&id) {
                // It has several epochs.
            } else if is_below_start {
                doomed.push_back(id);
            } else if context.is_ours(segment) {
                // Retention removes only a prefix of the log.
                let is_needed = |limit| context.spares(segment, excess, limit);
                if segment.last >= retention.too_old
                    && (segment.size > excess || retention.bytes.is_some_and(is_needed))
                {
                    break;
                }
                excess = excess.saturating_sub(segment.size);
                log_start = log_start
                    .filter(|_| !context.fixes.has(TierBug::LastSegmentSetsStart))
                    .max(Some(segment.last.next()));
                doomed.push_back(id);
            }
        }
        // The log start offset rises first, so that no consumer is sent to a deleted segment (KAFKA-15352).
        if let Some(offset) = log_start.filter(|_| !context.fixes.has(TierBug::DeletesBeforeStartMoves))
            && !context.raise_log_start(offset)?
        {
            return Ok(());
        }
        let epochs = context.cache.states.keys().flat_map(|id| &context.remote.segments[*id].epochs);
        self.remote_epochs = epochs.map(|entry| entry.epoch).collect();
        self.queue = doomed;
        self.queue_earlier_epochs(context);
        Ok(())
    }

    /// The bytes by which the log exceeds `limit` (`RLMExpirationTask#buildRetentionSizeData`).
    fn excess(&mut self, context: &Context<'_>, limit: u64, uploading: Option<SegmentId>) -> u64 {
        let (log, segments) = (&*context.log, &context.remote.segments);
        let only_local = log.segments().filter(|segment| segment.base() > log.highest_remote());
        let mut listed = context.segments_by_epoch();
        // A running upload never counts. In the releases that counted failed ones, retention waited for it (KAFKA-17062).
        listed.retain(|id| Some(*id) != uploading && context.is_ours(&segments[*id]));
        let local = only_local.map(LocalSegment::size).sum::<u64>() + context.miscounted(&listed);
        let finished: u64 = context.cache.finished().map(|id| segments[id].size).sum();
        if (self.trusts_sizes || local + finished <= limit) && !context.counts_listed() {
            return (local + finished).saturating_sub(limit);
        }
        let valid = context.cache.finished().filter(|id| listed.contains(id));
        let valid: u64 = valid.map(|id| segments[id].size).sum();
        self.trusts_sizes = valid == finished;
        (local + valid).saturating_sub(limit)
    }

    /// Begins the second part of the run, once the first one is done.
    fn queue_earlier_epochs(&mut self, context: &Context<'_>) {
        if !self.queue.is_empty() {
            return;
        }
        let epochs = std::mem::take(&mut self.remote_epochs);
        let Some(earliest) = context.log.epochs().entries().first().map(|entry| entry.epoch) else { return };
        let listed = epochs.range(..earliest).flat_map(|epoch| context.cache.list(context.remote, *epoch));
        let precedes = |id: &SegmentId| context.remote.segments[*id].epochs.iter().all(|entry| entry.epoch < earliest);
        self.queue = listed.filter(precedes).collect();
    }

    /// Makes `calls` calls that succeed, and then one with `fault`.
    pub(super) fn proceed(
        &mut self,
        context: &mut Context<'_>,
        calls: usize,
        fault: Option<TaskFault>,
    ) -> Result<(), LogError> {
        for _ in 0..calls {
            if !self.is_announced && !context.may_change_remote() {
                return Ok(());
            }
            let Some(record) = self.call(context.remote) else { return Ok(()) };
            context.cache.write(context.remote, record);
            context.after_deletion(record)?;
            self.queue_earlier_epochs(context);
        }
        match fault {
            None => {}
            Some(TaskFault::RecordDelayed) => self.abandon(context.remote),
            Some(TaskFault::TimesOut | TaskFault::Rejected) => self.end_run(),
        }
        Ok(())
    }

    /// Does the next piece of work, and returns the record that reports it.
    fn call(&mut self, remote: &mut Remote) -> Option<Record> {
        let id = *self.queue.front()?;
        self.is_announced = !self.is_announced;
        if self.is_announced {
            return Some(Record(id, SegmentState::Deleting));
        }
        self.queue.pop_front();
        remote.store.remove(&id);
        Some(Record(id, SegmentState::Deleted))
    }

    /// The next call succeeds, but the task does not wait for its record.
    pub(super) fn abandon(&mut self, remote: &mut Remote) {
        let record = self.call(remote);
        remote.delayed.extend(record);
        self.end_run();
    }

    fn end_run(&mut self) {
        *self = Self { trusts_sizes: self.trusts_sizes, ..Self::default() };
    }
}
