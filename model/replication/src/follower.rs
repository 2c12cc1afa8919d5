//! The follower's replica fetcher: fetching, appending and truncating (`docs/protocols/replication.md` 2,
//! `AbstractFetcherThread`).
//!
//! A follower has one fetcher thread per broker, each with at most one request in flight. The fetcher sends its next
//! request in the same step that makes it ready, unless it is waiting for a response or backing off.

use fencepost_terms::variants::{LateAnswer, TruncationRule};

use super::broker::Handler;
use super::controller::NOBODY;
use super::epochs::EpochEnd;
use super::labels::Label;
use super::log::{Log, Offset, Record, UNDEFINED};
use super::message::{Fetched, Msg, Refusal, Sent};
use super::mutant::Mutant;
use super::replica_state::{Entry, Phase, Role};
use super::setting::compares;

impl Handler<'_> {
    /// Restarts the fetcher for a new leader epoch (`docs/protocols/replication.md` 2.2). `new_leader` is true if the
    /// leader changed too.
    pub(super) fn begin_to_follow(&mut self, new_leader: bool) {
        let epoch = self.broker.leader_epoch;
        let latest = self.broker.epochs.latest();
        let entry = Entry { phase: Phase::Fetching, offset: self.broker.log.end, last: latest, epoch, ..Entry::IDLE };
        if self.setting.bugs.has(Mutant::FollowsNewLeaderOnly) && !new_leader && self.broker.entry.phase != Phase::Idle
        {
            // Mutant: the fetcher keeps its position, although another broker may have led in between (KAFKA-7164).
            self.broker.entry.epoch = epoch;
            // A new leader epoch ends the back-off in every variant.
            self.poll();
            return;
        }
        self.broker.entry = match self.setting.rules(self.me).truncation {
            // Before KIP-101, a new epoch with the same leader does not restart a failed partition.
            TruncationRule::HighWatermark if !new_leader && self.broker.entry.phase == Phase::Failed => {
                self.broker.entry
            }
            TruncationRule::HighWatermark => {
                // Before KIP-101, only the records below the high watermark are known to match the new leader's.
                if new_leader {
                    self.mark(Label::FollowHighWatermark);
                    self.truncate(self.broker.high, true);
                }
                // With the same leader the fetcher goes on, so a design that sends the last fetched epoch keeps it.
                let keeps_last = !new_leader && compares(self.setting.rules(self.me));
                let last = if keeps_last { self.broker.entry.last } else { UNDEFINED };
                Entry { offset: self.broker.log.end, last, ..entry }
            }
            TruncationRule::OnFetch if latest != UNDEFINED => {
                // The leader checks every fetch for divergence, so fetching can start at once (KIP-595).
                self.mark(Label::FollowFetching);
                entry
            }
            _ => {
                // Truncate before fetching. The high watermark is the fallback if no epochs can be compared.
                self.mark(if latest == UNDEFINED { Label::FollowNoEpoch } else { Label::FollowTruncating });
                Entry { phase: Phase::Truncating, offset: self.broker.high, last: UNDEFINED, ..entry }
            }
        };
        if self.broker.entry.phase == Phase::Fetching {
            self.rewind_to_unverified();
        }
        self.send_next();
    }

    /// Sends the fetcher's next request, unless it is idle, backing off or waiting for a response.
    pub(super) fn send_next(&mut self) {
        let leader = self.broker.leader;
        if self.broker.role != Role::Follower || leader == NOBODY || self.broker.entry.delayed {
            return;
        }
        if self.broker.outstanding[usize::from(leader)] != 0 {
            return;
        }
        let latest = self.broker.epochs.latest();
        if self.broker.entry.phase == Phase::Truncating && latest == UNDEFINED {
            // There is no epoch to ask the leader about, so truncate to the fallback offset.
            let to = self.broker.entry.offset;
            self.broker.entry.offset = self.truncate(to, true);
            self.broker.entry.phase = Phase::Fetching;
        }
        let entry = self.broker.entry;
        let mut sent = Sent { round: self.broker.round, epoch: entry.epoch, offset: entry.offset, last: entry.last };
        let msg = match entry.phase {
            Phase::Idle | Phase::Failed => return,
            Phase::Truncating => {
                sent.last = latest;
                Msg::EpochEndRequest { sent }
            }
            Phase::Fetching => Msg::fetch(sent, self.broker.broker_epoch),
            Phase::Latest => Msg::ListOffsets { sent, earliest: false },
            Phase::Earliest => Msg::ListOffsets { sent, earliest: true },
        };
        self.broker.outstanding[usize::from(leader)] = self.broker.round + 1;
        self.send(leader, msg);
    }

    /// Ends any back-off and sends the fetcher's next request.
    pub(crate) fn poll(&mut self) {
        self.broker.entry.delayed = false;
        self.send_next();
    }

    /// Times out the request in flight to `peer`. Its response will be ignored.
    pub(crate) fn fail(&mut self, peer: u8) {
        self.mark(Label::Failed);
        self.broker.outstanding[usize::from(peer)] = 0;
        self.broker.round += 1;
        if peer == self.broker.leader {
            self.retry();
        }
        self.send_next();
    }

    fn retry(&mut self) {
        let entry = &mut self.broker.entry;
        if entry.phase == Phase::Idle || entry.phase == Phase::Failed {
            return;
        }
        entry.delayed = true;
        // Out-of-range handling does not resume halfway. The next fetch starts it again.
        if matches!(entry.phase, Phase::Latest | Phase::Earliest) {
            entry.phase = Phase::Fetching;
        }
        self.mark(Label::ErrorRetried);
    }

    /// Returns true if the response belongs to the request in flight to `from`, and if so marks that request as
    /// complete.
    fn is_awaited(&mut self, from: u8, sent: Sent) -> bool {
        let place = usize::from(from);
        if self.broker.outstanding[place] != sent.round + 1 {
            self.mark(Label::ReplyOld);
            return false;
        }
        self.broker.outstanding[place] = 0;
        true
    }

    fn follows(&self, from: u8) -> bool {
        self.broker.role == Role::Follower && self.broker.leader == from && !self.broker.entry.delayed
    }

    /// Handles a fetch response (`docs/protocols/replication.md` 2.6).
    pub(crate) fn fetch_reply(&mut self, from: u8, sent: Sent, answer: Fetched) {
        if !self.is_awaited(from, sent) {
            return;
        }
        let entry = self.broker.entry;
        if !self.follows(from) || entry.phase != Phase::Fetching {
            // The fetcher no longer fetches from this broker.
            self.mark(Label::ReplyNotReady);
        } else if entry.offset != sent.offset {
            // The fetch position has moved since the request, so the response does not continue the log.
            self.mark(Label::ReplyOtherOffset);
        } else if entry.epoch != sent.epoch && self.setting.rules(self.me).late_answer == LateAnswer::ByOffsetAndEpoch {
            // The log may have been rewritten up to the same offset since the request (KAFKA-18991).
            self.mark(Label::ReplyOtherEpoch);
        } else {
            match answer {
                Fetched::Records { records, high } => self.append_fetched(&records, high),
                Fetched::Diverging { at, high } => self.diverged(at, high),
                Fetched::Error(Refusal::OffsetOutOfRange) => {
                    self.mark(Label::ErrorRange);
                    self.broker.entry.phase = Phase::Latest;
                }
                Fetched::Error(refusal) => self.refused(refusal, sent),
            }
        }
        self.send_next();
    }

    /// Handles an error response (`docs/protocols/replication.md` 3.6).
    fn refused(&mut self, refusal: Refusal, sent: Sent) {
        if refusal == Refusal::FencedLeaderEpoch && sent.epoch == self.broker.entry.epoch {
            // The follower's epoch is outdated, so every retry would fail until new metadata arrives.
            self.mark(Label::ErrorFenced);
            self.broker.entry.phase = Phase::Failed;
        } else {
            self.retry();
        }
    }

    /// Appends fetched records, and then takes the leader's high watermark (`docs/protocols/replication.md` 1.7).
    fn append_fetched(&mut self, records: &Log, high: Offset) {
        assert!(self.broker.role == Role::Follower, "a leader takes no records from another replica");
        if self.broker.unverified != UNDEFINED && !self.drops_unverified(records) {
            self.broker.high = self.broker.high.max(high.min(self.broker.unverified));
            return self.mark(Label::ReplyEmpty);
        }
        if self.broker.entry.offset != self.broker.log.end {
            self.broker.entry.phase = Phase::Failed;
            return;
        }
        let rules = *self.setting.rules(self.me);
        let stops_at_later_epoch = rules.truncation == TruncationRule::OnFetch && rules.stops_at_later_epoch;
        let mut last = None;
        if !self.takes_first_batch(records) {
            return;
        }
        for (offset, record) in records.iter() {
            if stops_at_later_epoch && record.epoch() > self.broker.entry.epoch {
                // The follower has not truncated for this later epoch yet (KAFKA-18723).
                break;
            }
            self.append_follower(offset, record);
            last = Some(record.epoch());
        }
        let (start, end) = (self.broker.log.start, self.broker.log.end);
        // The follower may not have all committed records yet, so its own log limits the high watermark.
        // Mutant: `WatermarkAtLogEnd` treats every record that it has as committed.
        let taken = if self.setting.bugs.has(Mutant::WatermarkAtLogEnd) { end } else { high.clamp(start, end) };
        self.mark(Label::HighFromReply);
        if taken < self.broker.high {
            self.mark(Label::HighFalls);
        }
        self.broker.high = taken;
        let entry = &mut self.broker.entry;
        entry.offset = end;
        if let Some(last) = last {
            entry.last = last;
            self.mark(Label::ReplyRecords);
        } else {
            if self.setting.bugs.has(Mutant::LastEpochLost) {
                // Mutant: an empty response clears the last fetched epoch, which disables the divergence check
                // (KAFKA-15510).
                entry.last = UNDEFINED;
            }
            self.mark(Label::ReplyEmpty);
        }
    }

    /// Returns true if the first fetched batch starts at or after the log end. Otherwise, marks the partition as
    /// failed.
    ///
    /// The batch can start earlier after a truncation inside a batch (`docs/protocols/replication.md` 2.8). Kafka's
    /// exception for an empty log never applies, because the log start offset does not move in this model.
    fn takes_first_batch(&mut self, records: &Log) -> bool {
        let taken = records.iter().next().is_none_or(|(base, _)| base >= self.broker.log.end);
        if !taken {
            let cut = self.broker.log.get(self.broker.log.end - 1).is_none();
            self.mark(if cut { Label::BatchInHole } else { Label::BatchBelowEnd });
            self.broker.entry.phase = Phase::Failed;
        }
        taken
    }

    fn append_follower(&mut self, offset: Offset, record: Record) {
        assert!(offset >= self.broker.log.end, "a fetched record overwrites nothing");
        if record.epoch() == UNDEFINED {
            // A record in an old format has no epoch, so the cache would no longer describe the log (KAFKA-7601).
            if !self.broker.epochs.is_empty() {
                self.mark(Label::OldFormat);
            }
            self.broker.epochs.clear();
        } else {
            self.cache_epoch(record.epoch(), offset);
        }
        // The leader's log may have a gap before this offset.
        self.broker.log.end_at(offset);
        self.broker.log.append(record);
    }

    /// Handles a diverging fetch response by truncating once. The next fetch checks for divergence again.
    fn diverged(&mut self, at: EpochEnd, high: Offset) {
        assert!(self.broker.role == Role::Follower, "a leader never truncates");
        self.mark(Label::ReplyDiverging);
        if self.setting.bugs.has(Mutant::DivergingHighWatermark) {
            // Mutant: this high watermark can cover the follower's diverging records, which are not committed
            // (KAFKA-14704).
            self.broker.high = high.clamp(self.broker.log.start, self.broker.log.end);
        }
        let (to, finished) = self.choose_truncation(self.follower(), at);
        self.broker.entry.offset = self.truncate(to, finished);
        self.broker.entry.last = self.broker.epochs.latest();
        self.rewind_to_unverified();
    }

    /// Handles an `OffsetsForLeaderEpoch` response (`docs/protocols/replication.md` 2.5).
    pub(super) fn epoch_end_reply(&mut self, from: u8, sent: Sent, answer: Result<EpochEnd, Refusal>) {
        if !self.is_awaited(from, sent) {
            return;
        }
        let entry = self.broker.entry;
        if !self.follows(from) || entry.phase != Phase::Truncating {
            self.mark(Label::ReplyNotReady);
        } else if entry.epoch != sent.epoch && !self.setting.bugs.has(Mutant::AnswerOfAnyEpoch) {
            // The response describes the leader's log in an earlier leader epoch, and that log may have changed.
            // Mutant: `AnswerOfAnyEpoch` truncates by it anyway (KAFKA-7786).
            self.mark(Label::ReplyEpochChanged);
        } else {
            match answer {
                Ok(reply) => {
                    let (to, finished) = self.choose_truncation(self.follower(), reply);
                    let on = self.truncate(to, finished);
                    let latest = self.broker.epochs.latest();
                    let entry = &mut self.broker.entry;
                    (entry.offset, entry.last) = (on, latest);
                    if finished {
                        entry.phase = Phase::Fetching;
                    }
                }
                Err(refusal) => self.refused(refusal, sent),
            }
        }
        self.send_next();
    }

    /// Handles a `ListOffsets` response, which the follower requested after an out-of-range fetch
    /// (`docs/protocols/replication.md` 2.7).
    pub(crate) fn list_offsets_reply(&mut self, from: u8, sent: Sent, earliest: bool, answer: Result<Offset, Refusal>) {
        if !self.is_awaited(from, sent) {
            return;
        }
        let entry = self.broker.entry;
        let awaited = if earliest { Phase::Earliest } else { Phase::Latest };
        if !self.follows(from) || entry.phase != awaited || entry.epoch != sent.epoch {
            self.mark(Label::ReplyNotReady);
        } else {
            match answer {
                Ok(offset) => self.in_range(earliest, offset),
                Err(refusal) => self.refused(refusal, sent),
            }
        }
        self.send_next();
    }

    /// Moves the fetch position into the leader's log, given the leader's earliest or latest offset.
    fn in_range(&mut self, earliest: bool, offset: Offset) {
        let end = self.broker.log.end;
        if !earliest && offset >= end {
            // The follower is not ahead of the leader, so check whether it is behind the leader's log start.
            self.broker.entry.phase = Phase::Earliest;
            return;
        }
        if earliest {
            // The log start offset never moves in this model, so the follower is never behind it.
            self.mark(Label::RangeNothing);
        } else {
            // The leader does not have the follower's last records.
            self.mark(Label::RangeLatestBelow);
            self.truncate(offset, true);
        }
        self.broker.entry.phase = Phase::Fetching;
        self.broker.entry.offset = self.broker.log.end;
        // A broker without an epoch cache has no last epoch to send.
        let is_sent = compares(self.setting.rules(self.me));
        self.broker.entry.last = if is_sent { self.usable(self.broker.epochs) } else { self.broker.epochs }.latest();
        self.rewind_to_unverified();
    }
}
