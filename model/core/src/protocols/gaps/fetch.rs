//! One fetch: the leader's checks (`Partition#readRecords`), and the follower's reaction (`AbstractFetcherThread` and
//! `ReplicaFetcherThread#processPartitionData`).
//!
//! Both happen in one step. While a response is in flight, only the follower's own cleaner and retention change its log, and
//! a new leader epoch discards the response. So a late response is the same as a prompt one or a lost one.

use super::cluster::{Broker, Cluster, Replica};
use super::labels::{Label, Labels};
use super::log::{Batch, Epoch, Kind, Log, Offset};
use super::setting::{Mutant, Setting};

#[derive(Clone, Copy)]
pub(super) enum Response {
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
fn check(leader: &Log, follower: &Log, mutant: Mutant, labels: &mut Labels) -> Option<Response> {
    let (offset, out_of_range) = (follower.end, Some(Response::OutOfRange { start: leader.start, end: leader.end }));
    if let Some(last) = follower.latest_epoch() {
        let Some((epoch, end)) = leader.end_of_epoch(last) else { return out_of_range };
        if offset < leader.start {
            return out_of_range;
        }
        labels.add_if(leader.epochs[0].0 > last, Label::EpochUnknown);
        if epoch < last && mutant != Mutant::DivergenceByOffsetAlone || end < offset {
            return Some(Response::Diverging { epoch, end });
        }
    }
    out_of_range.filter(|_| offset < leader.start || offset > leader.end)
}

impl Cluster {
    /// The leader's part. The controller accepts an ISR expansion at once.
    pub(super) fn serve(&mut self, setting: &Setting, follower: Broker, labels: &mut Labels) -> Response {
        let (log, replica) = (self.leader_log(), self.replica(follower));
        if let Some(refusal) = check(log, &replica.log, setting.mutant, labels) {
            labels.add(if matches!(refusal, Response::Diverging { .. }) {
                Label::Diverging
            } else {
                Label::OutOfRange
            });
            return refusal;
        }
        labels.add(Label::Accepted);
        let (batch, mut high_watermark, start) = (log.batch_from(replica.log.end), log.high_watermark, log.start);
        let position = log.locate(replica.log.end);
        labels.add_if(position != replica.log.end, Label::PositionMoved);
        let lacks_start = replica.log.start < start;
        let joins = !replica.in_isr
            && position >= high_watermark
            && (position >= self.epoch_start || setting.mutant == Mutant::JoinsBelowEpochStart)
            && !(lacks_start && setting.rules.isr_needs_log_start);
        labels.add_if(joins, Label::Joins);
        labels.add_if(joins && lacks_start, Label::JoinsBelowLogStart);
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
}

impl Replica {
    /// The follower's part.
    pub(super) fn receive(&mut self, setting: &Setting, response: Response, labels: &mut Labels) {
        let log = &mut self.log;
        match response {
            Response::Diverging { epoch, end } => {
                let offset = match log.end_of_epoch(epoch) {
                    // We never had the leader's epoch. Remove our later ones, and fetch again.
                    Some((own, own_end)) if own != epoch => own_end,
                    Some((_, own_end)) => own_end.min(end),
                    None => end,
                };
                return log.truncate(offset, setting, labels);
            }
            Response::OutOfRange { end, .. } if end < log.end => log.truncate(end, setting, labels),
            Response::OutOfRange { start, .. } if start > log.end => {
                labels.add(Label::RestartsAtLogStart);
                let keeps = setting.mutant == Mutant::FullTruncationKeepsHighWatermark;
                *log = Log { high_watermark: if keeps { log.high_watermark } else { start }, ..Log::at(start) };
            }
            Response::OutOfRange { .. } => {}
            Response::Records { batch, high_watermark, start } => {
                // The leader no longer has the epochs below its log start offset, so it cannot have checked our records.
                if !self.checked && log.start < start && log.end == start {
                    labels.add(Label::LogUnchecked);
                    if setting.rules.discards_unchecked_log {
                        *log = Log::at(start);
                    }
                }
                self.failed =
                    !copy(log, setting, batch, labels) || !follow(log, setting, high_watermark, start, labels);
            }
        }
        self.checked = setting.rules.discards_unchecked_log;
    }
}

/// Appends the leader's batch. Returns false if it overlaps the log.
fn copy(log: &mut Log, setting: &Setting, batch: Option<Batch>, labels: &mut Labels) -> bool {
    let Some(batch) = batch else { return true };
    if batch.base < log.end {
        // Only an empty log can start over at the batch's base offset.
        if log.start != log.end || setting.mutant == Mutant::BatchAroundStartRejected {
            labels.add(Label::FailsAtOverlap);
            return false;
        }
        labels.add(Label::RestartsAtBatch);
        *log = Log::at(batch.base);
    }
    labels.add_if(batch.base > log.end, Label::AppendsAfterGap);
    labels.add_if(batch.base > log.end && log.latest_epoch() != Some(batch.epoch), Label::EpochAfterGap);
    labels.add_if(batch.kind == Kind::Plain && batch.keys == [None; 2], Label::AppendsEmptyBatch);
    log.append(batch, setting.rules);
    true
}

/// Adopts the leader's high watermark and log start offset. Returns false if the start is above the high watermark.
fn follow(log: &mut Log, setting: &Setting, high_watermark: Offset, start: Offset, labels: &mut Labels) -> bool {
    log.set_high_watermark(high_watermark);
    if start > log.high_watermark {
        labels.add(Label::FailsAtLogStart);
        return false;
    }
    if setting.mutant != Mutant::LogStartIgnored {
        labels.add_if(start > log.start, Label::FollowsLogStart);
        log.advance_start(start, labels);
    }
    true
}
