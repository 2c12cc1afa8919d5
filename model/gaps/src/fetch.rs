//! One fetch: the leader's checks (`Partition#readRecords`), and the follower's reaction (`AbstractFetcherThread` and
//! `ReplicaFetcherThread#processPartitionData`).
//!
//! Both happen in one step. While a response is in flight, only the follower's own cleaner and retention change its log, and
//! a new leader epoch discards the response. So a late response is the same as a prompt one or a lost one.

use super::cluster::{Broker, Cluster, Replica};
use super::fixes;
use super::labels::{Label, Labels, note_copy, note_fetch, note_refusal};
use super::log::{Batch, Epoch, Log, Offset};
use super::setting::{Mutant, Setting};
use fencepost_engine::parts::bugs::Bugs;

#[derive(Clone, Copy)]
pub(crate) enum Response {
    /// `OFFSET_OUT_OF_RANGE`, with the results of the two `ListOffsets` requests that follow it.
    OutOfRange {
        start: Offset,
        end: Offset,
    },
    Diverging {
        epoch: Epoch,
        end: Offset,
    },
    Records {
        batch: Option<Batch>,
        high_watermark: Offset,
        start: Offset,
    },
}

/// Returns the response to a follower that cannot continue at its log end offset.
fn check(leader: &Log, follower: &Log, bugs: Bugs<Mutant>, labels: &mut Labels) -> Option<Response> {
    let (offset, out_of_range) = (follower.end, Some(Response::OutOfRange { start: leader.start, end: leader.end }));
    // The leader has deleted the records that the follower needs next.
    if offset < leader.start {
        return out_of_range;
    }
    // A follower without an epoch has only its offset checked.
    if let Some(last) = follower.latest_epoch() {
        // The leader knows neither this epoch nor a later one, so it cannot say where the logs diverge.
        let Some((epoch, end)) = leader.end_of_epoch(last) else { return out_of_range };
        labels.mark_if(leader.epochs[0].0 > last, Label::EpochUnknown);
        // The leader never had the follower's epoch, so every record of that epoch diverges, whatever its offset.
        if lacks_epoch(epoch, last, bugs) {
            return Some(Response::Diverging { epoch, end });
        }
        // The follower received more of this epoch than the leader did before the next election.
        if end < offset {
            return Some(Response::Diverging { epoch, end });
        }
    }
    if offset > leader.end {
        return out_of_range;
    }
    None
}

/// `found` is the leader's largest epoch up to the follower's `last` one.
fn lacks_epoch(found: Epoch, last: Epoch, bugs: Bugs<Mutant>) -> bool {
    if bugs.has(Mutant::DivergenceByOffsetAlone) {
        return false;
    }
    found < last
}

impl Cluster {
    /// The leader's part. The controller accepts an ISR expansion at once.
    pub(crate) fn serve(&mut self, setting: &Setting, follower: Broker, labels: &mut Labels) -> Response {
        assert!(follower != self.leader, "a leader does not fetch");
        let (log, replica) = (self.leader_log(), self.replica(follower));
        if let Some(refusal) = check(log, &replica.log, setting.bugs, labels) {
            note_refusal(labels, refusal);
            return refusal;
        }
        let (batch, mut high_watermark, start) = (log.batch_from(replica.log.end), log.high_watermark, log.start);
        // The leader counts the follower at the base of the batch that it reads, and not at the fetch offset.
        let position = log.locate(replica.log.end);
        let joins = self.can_join(setting, replica, position);
        note_fetch(labels, log, &replica.log, position, joins);
        let replica = self.replica_mut(follower);
        replica.in_isr |= joins;
        if replica.in_isr {
            replica.position = position;
            self.raise_high_watermark(setting, labels);
        }
        if batch.is_none() {
            // The fetch waits for records, and the leader reads again when it expires (`DelayedFetch`).
            let log = &mut self.replica_mut(self.leader).log;
            log.locate_high_watermark(setting.rules, labels);
            high_watermark = log.high_watermark;
        }
        Response::Records { batch, high_watermark, start }
    }

    /// True if the follower's next fetch is sure to change it. That is cheaper to see than the fetch's whole effect.
    pub(super) fn has_batch_for(&self, setting: &Setting, follower: &Replica) -> bool {
        let (leader, log) = (self.leader_log(), &follower.log);
        leader.batch_from(log.end).is_some_and(|batch| batch.base >= log.end)
            && check(leader, log, setting.bugs, &mut Labels::default()).is_none()
    }

    /// `Partition#needsExpandIsr`, for a follower that the leader counts at `position`.
    fn can_join(&self, setting: &Setting, follower: &Replica, position: Offset) -> bool {
        if follower.in_isr {
            return false;
        }
        // A member of the ISR has every committed record.
        if position < self.leader_log().high_watermark {
            return false;
        }
        if !self.has_reached_epoch(position, setting.bugs) {
            return false;
        }
        !fixes::lacks_log_start(setting.rules, self.leader_log(), &follower.log)
    }

    /// A new leader's high watermark can lag, so any record from before its election may be committed (KAFKA-7128).
    fn has_reached_epoch(&self, position: Offset, bugs: Bugs<Mutant>) -> bool {
        if bugs.has(Mutant::JoinsBelowEpochStart) {
            return true;
        }
        position >= self.epoch_start
    }
}

impl Replica {
    /// The follower's part.
    pub(super) fn receive(&mut self, setting: &Setting, response: Response, labels: &mut Labels) {
        match response {
            Response::Diverging { epoch, end } => {
                let offset = truncation_offset(&self.log, epoch, end);
                // The leader may answer the next fetch with an earlier epoch, so the log is not checked yet.
                return self.log.truncate(offset, setting, labels);
            }
            // The leader's log is the shorter one, for example after an unclean election.
            Response::OutOfRange { end, .. } if end < self.log.end => self.log.truncate(end, setting, labels),
            // The leader has deleted the records that would follow ours, and a log cannot skip them.
            Response::OutOfRange { start, .. } if start > self.log.end => {
                restart_at(&mut self.log, start, setting.bugs);
                labels.mark(Label::RestartsAtLogStart);
            }
            // Our log end offset is within the leader's log, so the fetcher only tries again.
            Response::OutOfRange { .. } => {}
            Response::Records { batch, high_watermark, start } => {
                labels.mark_if(self.is_unchecked(start), Label::LogUnchecked);
                fixes::discards_unchecked_log(setting.rules, self, start);
                // An exception in either part makes the fetcher drop the partition.
                let log = &mut self.log;
                self.failed =
                    !copy(log, setting, batch, labels) || !follow(log, setting, high_watermark, start, labels);
            }
        }
        fixes::note_checked(setting.rules, self);
    }

    /// The leader no longer has the epochs below its log `start` offset, so it cannot have checked a log that ends there.
    pub(super) fn is_unchecked(&self, start: Offset) -> bool {
        !self.checked && self.log.start < start && self.log.end == start
    }
}

/// `AbstractFetcherThread#getOffsetTruncationState`. In the leader's log, `epoch` ends at `end`.
fn truncation_offset(log: &Log, epoch: Epoch, end: Offset) -> Offset {
    match log.end_of_epoch(epoch) {
        // We never had the leader's epoch. Remove our later ones, and fetch again.
        Some((own, own_end)) if own != epoch => own_end,
        // Both logs have the epoch, and they match until it ends in either.
        Some((_, own_end)) => own_end.min(end),
        // Our cache cannot place the epoch, so only the leader's offset is known.
        None => end,
    }
}

/// `UnifiedLog#truncateFullyAndStartAt`.
fn restart_at(log: &mut Log, start: Offset, bugs: Bugs<Mutant>) {
    if bugs.has(Mutant::FullTruncationKeepsHighWatermark) {
        *log = Log { high_watermark: log.high_watermark, ..Log::at(start) };
        return;
    }
    *log = Log::at(start);
}

/// Appends the leader's batch. Returns false if it overlaps the log.
fn copy(log: &mut Log, setting: &Setting, batch: Option<Batch>, labels: &mut Labels) -> bool {
    let Some(batch) = batch else { return true };
    if batch.base < log.end {
        if !can_restart_at_batch(log, setting.bugs) {
            labels.mark(Label::FailsAtOverlap);
            return false;
        }
        *log = Log::at(batch.base);
        labels.mark(Label::RestartsAtBatch);
    }
    note_copy(labels, log, batch);
    log.append(batch, setting.rules);
    true
}

/// `DeleteRecords` can leave the leader's log start offset inside a batch. Only an empty log can start over at its base
/// offset (KAFKA-6975).
fn can_restart_at_batch(log: &Log, bugs: Bugs<Mutant>) -> bool {
    if bugs.has(Mutant::BatchAroundStartRejected) {
        return false;
    }
    log.start == log.end
}

/// Adopts the leader's high watermark and log start offset. Returns false if the start is above the high watermark.
fn follow(log: &mut Log, setting: &Setting, high_watermark: Offset, start: Offset, labels: &mut Labels) -> bool {
    log.set_high_watermark(high_watermark);
    // `UnifiedLog#maybeIncrementLogStartOffset` throws rather than delete records that are not committed.
    if start > log.high_watermark {
        labels.mark(Label::FailsAtLogStart);
        return false;
    }
    follow_log_start(log, start, setting.bugs, labels);
    true
}

fn follow_log_start(log: &mut Log, start: Offset, bugs: Bugs<Mutant>, labels: &mut Labels) {
    if bugs.has(Mutant::LogStartIgnored) {
        return;
    }
    labels.mark_if(start > log.start, Label::FollowsLogStart);
    log.advance_start(start, labels);
}
