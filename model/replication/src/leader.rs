//! The leader: fetch handling, the high watermark, ISR changes and appends.
//!
//! See `docs/protocols/replication.md` 3 and `docs/protocols/replication.md` 4, and Kafka's `Partition` and
//! `ReplicaManager`.

use fencepost_terms::variants::{
    AnsweredEpoch, EpochMark, FollowerState, RemoteState, ReplicationRules, RequestEpoch, TruncationRule,
    WatermarkCheck,
};
use serde::{Deserialize, Serialize};

use super::Setting;
use super::bounds::Bounds;
use super::broker::{Broker, Handler};
use super::controller::{bit, members};
use super::epochs::{EpochEnd, Epochs};
use super::labels::Label;
use super::log::{Epoch, Offset, Record, UNDEFINED};
use super::message::{Altered, Fetched, Msg, Refusal, Sent};
use super::mutant::Mutant;
use super::replica_state::{Parked, Remote};
use super::setting::compares;

/// A follower's fetch for which the leader has read its log, but has not yet recorded the position.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub(crate) struct ReadFetch {
    pub(crate) from: u8,
    pub(crate) sent: Sent,
    broker_epoch: u8,
    pub(crate) answer: Fetched,
    /// The leader's log end offset at the read.
    end: Offset,
    /// The leader's epoch at the read.
    leader_epoch: Epoch,
    /// True if the leader has discarded the follower's `Replica` object since the read.
    pub(crate) is_orphan: bool,
}

impl Broker {
    /// True if the leader's ISR is too small for `acks=all`. A write then has `acks=1`, and its response promises nothing.
    #[must_use]
    pub fn is_below_minimum(&self, bounds: &Bounds) -> bool {
        self.isr.count_ones() < bounds.effective_min_isr()
    }

    /// Handles a client's `ListOffsets` request for the latest offset at the leader. `None` is `OFFSET_NOT_AVAILABLE`.
    pub(super) fn handle_latest_offset(&self, setting: &Setting) -> Option<Offset> {
        // A new leader's high watermark lags, so it withholds the latest offset until it reaches the epoch start (KIP-207).
        // Mutant: `LatestAtOnce` reports it immediately.
        if self.high < self.epoch_start && !setting.bugs.has(Mutant::LatestAtOnce) {
            return None;
        }
        Some(self.high)
    }
}

impl Handler<'_> {
    /// Checks a request's current leader epoch against the broker's (`docs/protocols/replication.md` 3.1).
    /// [`UNDEFINED`] skips the comparison.
    fn check_leader_epoch(&mut self, epoch: Epoch, leader_required: bool) -> Result<(), Refusal> {
        let own = self.broker.leader_epoch;
        let (label, refusal) = if own == UNDEFINED {
            (Label::CheckNoPartition, Refusal::UnknownTopicOrPartition)
        } else if epoch != UNDEFINED && own > epoch {
            // The sender missed an election, so it may need to truncate before it reads.
            (Label::CheckFenced, Refusal::FencedLeaderEpoch)
        } else if epoch != UNDEFINED && own < epoch {
            // This broker missed an election, so its log may be outdated.
            (Label::CheckUnknown, Refusal::UnknownLeaderEpoch)
        } else if leader_required && !self.broker.leads() {
            (Label::CheckNotLeader, Refusal::NotLeaderOrFollower)
        } else {
            return Ok(());
        };
        self.mark(label);
        Err(refusal)
    }

    /// Returns the fetch's current leader epoch and last fetched epoch. Each is [`UNDEFINED`] unless both brokers
    /// support it.
    fn carried(&self, from: u8, sent: Sent) -> (Epoch, Epoch) {
        let (theirs, ours) = (self.setting.rules(from), self.setting.rules(self.me));
        let fenced = theirs.request_epoch == RequestEpoch::Current && ours.request_epoch == RequestEpoch::Current;
        let compared = compares(theirs) && compares(ours);
        (if fenced { sent.epoch } else { UNDEFINED }, if compared { sent.last } else { UNDEFINED })
    }

    /// Computes the response to a follower's fetch, without recording the follower's position
    /// (`docs/protocols/replication.md` 3.2).
    fn read(&mut self, from: u8, sent: Sent) -> Fetched {
        let (epoch, last) = self.carried(from, sent);
        if let Err(refusal) = self.check_leader_epoch(epoch, true) {
            return Fetched::Error(refusal);
        }
        let (high, end) = (self.broker.high, self.broker.log.end);
        if last != UNDEFINED {
            match self.divergence(sent.offset, last) {
                Ok(None) => {}
                Ok(Some(at)) => return Fetched::Diverging { at, high },
                Err(refusal) => return Fetched::Error(refusal),
            }
        }
        if sent.offset > end {
            self.mark(Label::FetchAboveEnd);
            return Fetched::Error(Refusal::OffsetOutOfRange);
        }
        Fetched::Records { records: self.broker.log.from(sent.offset), high }
    }

    /// Returns where the follower's log diverges from the leader's, or `None` if it is a prefix (KIP-595,
    /// `Partition#readRecords`).
    ///
    /// ```text
    /// offset    0  1  2  3
    /// leader    e0 e0 e2 e2
    /// follower  e0 e1           fetch at 2, last epoch 1 -> "epoch 0 ends at 2"
    /// follower  e0 e0 e0        fetch at 3, last epoch 0 -> "epoch 0 ends at 2"
    /// follower  e0 e0           fetch at 2, last epoch 0 -> no divergence
    /// ```
    ///
    /// Kafka also rejects a fetch below the log start offset (`docs/protocols/replication.md` 3.3), but that offset
    /// never moves here.
    fn divergence(&mut self, offset: Offset, last: Epoch) -> Result<Option<EpochEnd>, Refusal> {
        assert!(self.broker.leads(), "only the leader's log decides where a follower diverges");
        let end = self.own_epoch_end(last);
        if end.epoch == UNDEFINED || end.end == UNDEFINED {
            // The leader has no epoch at or above the follower's, so it cannot compare the logs.
            self.mark(Label::DivergeUndefined);
            Err(Refusal::OffsetOutOfRange)
        } else if end.epoch < last {
            // The leader never had the follower's epoch, so all records of that epoch diverge, whatever their offsets.
            self.mark(Label::DivergeEpoch);
            Ok(Some(end))
        } else if end.end < offset {
            // The leader has the epoch, but the follower received more of it before the next election.
            self.mark(Label::DivergeOffset);
            Ok(Some(end))
        } else {
            // The leader has the follower's last record, and an epoch and an offset identify the whole prefix.
            self.mark(Label::DivergeNot);
            Ok(None)
        }
    }

    /// Returns `epochs`, or an empty cache if the broker predates KIP-101. Such a broker has no epoch cache, although
    /// the model maintains one for it.
    pub(super) fn usable(&self, epochs: Epochs) -> Epochs {
        if self.setting.rules(self.me).truncation == TruncationRule::HighWatermark { Epochs::default() } else { epochs }
    }

    /// Looks up the end of `epoch` in this broker's log.
    pub(super) fn own_epoch_end(&mut self, epoch: Epoch) -> EpochEnd {
        let (epochs, end) = (self.usable(self.broker.epochs), self.broker.log.end);
        if self.setting.rules(self.me).truncation == TruncationRule::Kip101 && epoch < epochs.oldest() {
            return EpochEnd::UNDEFINED;
        }
        self.epoch_end_in(&epochs, end, epoch)
    }

    /// Looks up the end of `epoch` in a log that has the cache `epochs` and ends at `end`.
    pub(super) fn epoch_end_in(&mut self, epochs: &Epochs, end: Offset, epoch: Epoch) -> EpochEnd {
        if epoch > epochs.latest() && self.setting.bugs.has(Mutant::FutureEpochEndsAtLogEnd) {
            // Mutant: an epoch that is newer than this log gets the log end offset instead of an undefined result.
            return EpochEnd { epoch, end };
        }
        if epoch < epochs.oldest() && self.setting.rules(self.me).epoch_mark == EpochMark::FirstAppend {
            // Until KAFKA-7415, an epoch below the whole cache had no end offset.
            return EpochEnd::UNDEFINED;
        }
        epochs.end_of(epoch, end, &mut self.effect.labels)
    }

    /// Handles a follower's fetch: records its position, and then responds or delays the fetch
    /// (`docs/protocols/replication.md` 3.2).
    pub(crate) fn fetch(&mut self, from: u8, sent: Sent, broker_epoch: u8) {
        let fetch = self.read_fetch(from, sent, broker_epoch);
        if self.setting.bounds.split_fetches && matches!(fetch.answer, Fetched::Records { .. }) {
            self.suspend_fetch(fetch);
        } else {
            self.finish_fetch(fetch);
        }
    }

    fn read_fetch(&mut self, from: u8, sent: Sent, broker_epoch: u8) -> ReadFetch {
        let answer = self.read(from, sent);
        // Only one rule reads the epoch, so storing it otherwise would only add states.
        let is_rechecked = self.setting.rules(self.me).rechecks_fetch_epoch;
        let leader_epoch = if is_rechecked { self.broker.leader_epoch } else { UNDEFINED };
        ReadFetch { from, sent, broker_epoch, answer, end: self.broker.log.end, leader_epoch, is_orphan: false }
    }

    pub(crate) fn finish_fetch(&mut self, fetch: ReadFetch) {
        let ReadFetch { from, sent, mut answer, .. } = fetch;
        match answer {
            Fetched::Records { .. } => {
                if let Err(refusal) = self.update_follower(fetch) {
                    answer = Fetched::Error(refusal);
                }
            }
            Fetched::Diverging { .. } if self.setting.bugs.has(Mutant::DivergingCounted) => {
                // Mutant: the position counts towards the high watermark, although the follower's records differ from
                // the leader's (KAFKA-13141).
                let _ = self.update_follower(fetch);
            }
            _ => {}
        }
        match answer {
            Fetched::Records { records, .. } if records.has_no_records() => {
                if self.park(from, sent) {
                    self.mark(Label::FetchParked);
                    return;
                }
                // All slots for delayed fetches hold requests that timed out at their followers. So this fetch expires
                // at once, and reads the log again like any expired fetch.
                self.mark(Label::FetchAnswered);
                answer = self.read(from, sent);
            }
            Fetched::Records { .. } => self.mark(Label::FetchAnswered),
            _ => {}
        }
        self.send(from, Msg::FetchReply { sent, answer });
    }

    /// Delays a fetch until there are records. Returns false if all slots for delayed fetches are in use.
    fn park(&mut self, from: u8, sent: Sent) -> bool {
        let Some(place) = self.broker.parked.iter_mut().find(|parked| **parked == Parked::NONE) else { return false };
        *place = Parked { from, sent };
        self.broker.parked.sort_unstable();
        true
    }

    /// Completes the delayed fetches that now return records, a divergence or an error. Does not record follower
    /// positions.
    pub(super) fn complete_parked(&mut self) {
        for place in 0..self.broker.parked.len() {
            let Parked { from, sent } = self.broker.parked[place];
            if self.broker.parked[place] == Parked::NONE {
                continue;
            }
            let answer = self.read(from, sent);
            match answer {
                Fetched::Records { records, .. } if records.has_no_records() => continue,
                Fetched::Records { .. } => self.mark(Label::ParkedAnswered),
                _ => self.mark(Label::ParkedRefused),
            }
            self.broker.parked[place] = Parked::NONE;
            self.send(from, Msg::FetchReply { sent, answer });
        }
        self.broker.parked.sort_unstable();
    }

    /// Completes the delayed fetch in slot `place`, because its maximum wait time has elapsed.
    pub(crate) fn expire(&mut self, place: u8) {
        let Some(parked) = self.broker.parked.get_mut(usize::from(place)) else { return };
        let Parked { from, sent } = std::mem::replace(parked, Parked::NONE);
        self.broker.parked.sort_unstable();
        self.mark(Label::ParkedExpired);
        let answer = self.read(from, sent);
        self.send(from, Msg::FetchReply { sent, answer });
    }

    /// Records a follower's fetch offset, which can expand the ISR and raise the high watermark
    /// (`docs/protocols/replication.md` 4.4).
    fn update_follower(&mut self, fetch: ReadFetch) -> Result<(), Refusal> {
        let ReadFetch { from, sent: Sent { offset, .. }, end, broker_epoch, .. } = fetch;
        assert!(from != self.me, "a leader is not its own follower");
        if self.setting.rules(self.me).rechecks_fetch_epoch && fetch.leader_epoch != self.broker.leader_epoch {
            return Err(Refusal::NotLeaderOrFollower);
        }
        let place = usize::from(from);
        // A fetch from before the follower's last restart must not count, because the restart may have lost records.
        // The check skips fenced brokers, for which `MetadataCache#getAliveBrokerEpoch` returns no epoch.
        let alive = self.broker.fenced & bit(from) == 0;
        let stale = alive && self.broker.broker_epochs[place] > broker_epoch;
        // Mutant: `BrokerEpochUnchecked` counts the stale fetch.
        if stale && !self.setting.bugs.has(Mutant::BrokerEpochUnchecked) {
            self.mark(Label::FetchStaleBroker);
            return Err(Refusal::NotLeaderOrFollower);
        }
        if fetch.is_orphan {
            // The position goes into the discarded object. `Partition#maybeExpandIsr` still takes it from there, although
            // the follower may have truncated since.
            let is_checked = self.setting.rules(self.me).remote_state != RemoteState::NewLeader
                && self.setting.rules(self.me).follower_state == FollowerState::Replaced;
            if self.broker.leads() && !is_checked {
                self.maybe_expand(from, offset);
            }
            return Ok(());
        }
        let before = self.broker.remotes[place];
        let mut remote = Remote { end: offset, broker_epoch, ..before };
        if offset >= end {
            self.mark(Label::UpdateCaughtUp);
            remote.caught_up = true;
        } else if before.end_at_fetch != UNDEFINED && offset >= before.end_at_fetch {
            // Under steady writes a follower never reaches the log end. Reaching the log end of its previous fetch is
            // enough.
            self.mark(Label::UpdateCaughtUpEarlier);
            remote.caught_up = true;
        } else {
            self.mark(Label::UpdateLags);
        }
        remote.end_at_fetch = if remote.caught_up { UNDEFINED } else { before.end_at_fetch.max(end) };
        if offset < before.end {
            self.mark(Label::UpdateDown);
        }
        self.broker.remotes[place] = remote;
        self.maybe_expand(from, offset);
        if offset != before.end && self.maybe_raise_high() {
            // Kafka re-examines delayed fetches here, but a higher high watermark alone does not complete them.
            self.complete_parked();
        }
        Ok(())
    }

    /// Raises the high watermark to the lowest log end offset that it must wait for. Returns true if it rose.
    ///
    /// See `docs/protocols/replication.md` 4.3 and Kafka's `Partition#maybeIncrementLeaderHW`.
    pub(super) fn maybe_raise_high(&mut self) -> bool {
        let min_isr = self.setting.bounds.effective_min_isr();
        // Below the minimum ISR, nothing may be committed. Eligible leader replicas rely on this to stay complete.
        // Mutant: `HighWatermarkBelowMinIsr` skips this check (KAFKA-15583).
        if self.broker.isr.count_ones() < min_isr && !self.setting.bugs.has(Mutant::HighWatermarkBelowMinIsr) {
            self.mark(Label::HighBelowMinIsr);
            return false;
        }
        let end = self.broker.log.end;
        // The controller may have accepted a pending proposal already, so it could elect any old or proposed member.
        // Mutant: `CommittedIsr` waits only for the confirmed ISR.
        let maximal =
            if self.setting.bugs.has(Mutant::CommittedIsr) { self.broker.isr } else { self.broker.maximal_isr() };
        let mut candidate = end;
        for other in 0..self.setting.bounds.brokers {
            if other == self.me {
                continue;
            }
            let remote = self.broker.remotes[usize::from(other)];
            // Also wait for a replica that is about to join. Otherwise it might never reach a high watermark that keeps
            // moving.
            let caught_up = remote.end == end || remote.caught_up;
            if maximal & bit(other) == 0 && !(caught_up && self.is_eligible(other)) {
                continue;
            }
            // An unknown log end offset is -1, so the high watermark waits for that follower's first fetch.
            if remote.end < candidate {
                candidate = remote.end;
                if remote.end == UNDEFINED {
                    self.mark(Label::HighWaitsUnknown);
                } else if maximal & bit(other) == 0 {
                    self.mark(Label::HighWaitsCaughtUp);
                } else if self.broker.isr & bit(other) == 0 {
                    self.mark(Label::HighWaitsMaximal);
                }
            }
        }
        // A leader's high watermark never falls, because clients may have read the records below it.
        if candidate <= self.broker.high {
            return false;
        }
        self.mark(Label::HighRises);
        self.set_leader_high(candidate);
        true
    }

    /// Recomputes the high watermark after the leader may have stopped waiting for a replica outside the ISR. Kafka does
    /// not, so the high watermark stalls until the next append (docs/findings/proposal-taken-back.md).
    pub(super) fn recheck_high(&mut self) {
        let at_once = self.setting.rules(self.me).watermark_check == WatermarkCheck::AtOnce;
        if at_once && self.broker.leads() && self.maybe_raise_high() {
            self.complete_parked();
        }
    }

    /// Proposes adding the follower `other` to the ISR if it has all committed records
    /// (`docs/protocols/replication.md` 4.5).
    fn maybe_expand(&mut self, other: u8, end: Offset) {
        if self.broker.isr & bit(other) != 0 {
            return;
        }
        // Mutant: `EpochStartIgnored` compares only with the high watermark (KAFKA-7128).
        let below_start = end < self.broker.epoch_start && !self.setting.bugs.has(Mutant::EpochStartIgnored);
        // Mutant: `FencedMayJoin` also adds a fenced or stopping follower (KAFKA-13916). The high watermark did not wait
        // for one that had stopped fetching, because fencing then raised the leader epoch, which cleared its position.
        let is_eligible = if self.setting.bugs.has(Mutant::FencedMayJoin) {
            self.fetched_since_restart(other)
        } else {
            self.is_eligible(other)
        };
        if self.broker.pending != 0 || self.broker.in_flight {
            // Only one ISR change can be pending. The follower's next fetch tries again.
            self.mark(Label::ExpandPending);
        } else if end < self.broker.high {
            // The follower lacks committed records, and every ISR member must be able to lead.
            self.mark(Label::ExpandBelowHigh);
        } else if below_start {
            // A new leader's high watermark lags. Its predecessor may have committed any record below the epoch start.
            self.mark(Label::ExpandBelowEpochStart);
        } else if !is_eligible {
            // The follower is fenced, is shutting down, or fetched with a different broker epoch than the metadata has.
            let fenced = self.broker.inactive & bit(other) != 0;
            self.mark(if fenced { Label::ExpandFenced } else { Label::ExpandStale });
        } else {
            self.mark(Label::Expand);
            self.propose(self.broker.isr | bit(other));
        }
    }

    /// Lets `replica.lag.time.max.ms` elapse, and proposes removing the lagging followers from the ISR
    /// (`Partition#maybeShrinkIsr`).
    pub(super) fn lag_time_passes(&mut self) {
        self.broker.lags += 1;
        let end = self.broker.log.end;
        for remote in &mut self.broker.remotes {
            remote.caught_up = false;
            remote.end_at_fetch = UNDEFINED;
        }
        // A follower at the leader's log end has every record, so it is not lagging however long ago it fetched.
        // Mutant: `LagUnseenAtEqualEnd` removes it anyway (KAFKA-7152).
        let strict = self.setting.bugs.has(Mutant::LagUnseenAtEqualEnd);
        let lags = |other: &u8| *other != self.me && (strict || self.broker.remotes[usize::from(*other)].end != end);
        let lagging = members(self.broker.isr).filter(lags).fold(0, |set, other| set | bit(other));
        if lagging == 0 || self.broker.pending != 0 || self.broker.in_flight {
            self.mark(Label::ShrinkNobody);
        } else {
            self.mark(Label::Shrink);
            self.propose(self.broker.isr & !lagging);
        }
        self.recheck_high();
    }

    /// Proposes a new ISR. It counts as pending from now on, because the controller can accept it at any time after it
    /// is sent.
    fn propose(&mut self, isr: u8) {
        assert!(self.broker.pending == 0 && !self.broker.in_flight, "the maximal ISR covers only one proposal");
        assert!(isr != self.broker.isr, "a proposal changes the ISR");
        self.broker.pending = isr;
        self.broker.in_flight = true;
        self.send_proposal();
    }

    fn send_proposal(&mut self) {
        let isr = self.broker.pending;
        let mut broker_epochs = [0; super::log::MAX_BROKERS];
        for member in members(isr) {
            let place = usize::from(member);
            broker_epochs[place] =
                if member == self.me { self.broker.broker_epoch } else { self.broker.remotes[place].broker_epoch };
        }
        let msg = Msg::AlterPartition {
            epoch: self.broker.leader_epoch,
            partition_epoch: self.broker.partition_epoch,
            isr,
            broker_epochs,
            broker_epoch: self.broker.broker_epoch,
            connection: self.broker.connection,
        };
        self.send_to_controller(msg);
    }

    /// Handles an `AlterPartition` response (`docs/protocols/replication.md` 4.5).
    pub(super) fn alter_reply(&mut self, broker_epoch: u8, answer: Result<Altered, Refusal>) {
        if broker_epoch != self.broker.broker_epoch {
            // This broker has restarted since it sent the request.
            self.mark(Label::AlterIgnoredOther);
            return;
        }
        (self.broker.in_flight, self.broker.request) = (false, None);
        if self.broker.pending == 0 {
            // Newer metadata has already replaced the proposal.
            self.mark(Label::AlterIgnoredOther);
            return;
        }
        match answer {
            Ok(altered)
                if altered.epoch != self.broker.leader_epoch
                    || altered.partition_epoch < self.broker.partition_epoch =>
            {
                // The response does not match the leader's state. Propose nothing more, and wait for metadata.
                self.broker.in_flight = true;
            }
            Ok(altered) => {
                // The controller can no longer elect a removed replica, so the high watermark stops waiting for it.
                self.mark(Label::AlterCommitted);
                self.broker.isr = altered.isr;
                self.broker.pending = 0;
                self.broker.partition_epoch = altered.partition_epoch;
                if self.maybe_raise_high() {
                    self.complete_parked();
                }
            }
            Err(Refusal::IneligibleReplica) => {
                // The controller certainly did not apply the proposal, so it is safe to return to the confirmed ISR.
                self.mark(Label::AlterRolledBack);
                self.broker.pending = 0;
                self.recheck_high();
            }
            Err(Refusal::NotController | Refusal::StaleBrokerEpoch) => {
                // The error is retriable, so the proposal stays pending.
                self.broker.in_flight = true;
                self.send_proposal();
            }
            // The leader's state is outdated and the controller's ISR is unknown. Keep the maximal ISR until metadata
            // arrives.
            Err(_) => self.mark(Label::AlterWaits),
        }
    }

    /// Appends a batch of `records` records with `acks=all`. The producer waits until the last one is committed.
    pub(crate) fn produce(&mut self, records: u8) {
        self.mark(Label::Appended);
        let old_format = self.setting.is_old_format(self.me);
        let epoch = match self.broker.log.iter().last() {
            _ if old_format => UNDEFINED,
            // Mutant: a new leader continues its predecessor's epoch, so an epoch and an offset no longer identify a record.
            Some((_, last)) if self.setting.bugs.has(Mutant::AppendKeepsLastEpoch) && last.epoch() != UNDEFINED => {
                last.epoch()
            }
            _ => self.broker.leader_epoch,
        };
        self.cache_epoch(epoch, self.broker.log.end);
        for place in 0..records {
            let broker = &mut *self.broker;
            broker.log.append(Record::written(epoch, self.me, broker.written, place > 0));
            broker.written += 1;
        }
        let end = self.broker.log.end;
        if !self.broker.is_below_minimum(&self.setting.bounds) {
            self.broker.waiting |= super::broker::below(end) & !super::broker::below(end - 1);
        }
        if self.maybe_raise_high() {
            self.mark(Label::AckedAtOnce);
        }
        self.complete_parked();
    }

    /// Records in the broker's epoch cache that `epoch` starts at `offset`.
    pub(super) fn cache_epoch(&mut self, epoch: Epoch, offset: Offset) {
        let mut epochs = self.broker.epochs;
        self.cache_epoch_in(&mut epochs, epoch, offset);
        self.broker.epochs = epochs;
    }

    /// Records in `epochs` that `epoch` starts at `offset`, using the broker's variant. Does nothing with an old
    /// message format.
    pub(super) fn cache_epoch_in(&mut self, epochs: &mut Epochs, epoch: Epoch, offset: Offset) {
        if self.setting.is_old_format(self.me) {
            return;
        }
        // KAFKA-7415 both caches an epoch at the election, and lets a later epoch replace an empty one.
        let rules = self.setting.rules(self.me);
        if rules.truncation != TruncationRule::HighWatermark && rules.epoch_mark == EpochMark::FirstAppend {
            epochs.assign_rising(epoch, offset);
        } else {
            epochs.assign(epoch, offset, &mut self.effect.labels);
        }
    }

    /// Handles an `OffsetsForLeaderEpoch` request (`docs/protocols/replication.md` 3.4).
    pub(super) fn epoch_end(&mut self, from: u8, sent: Sent) {
        let (theirs, ours) = (*self.setting.rules(from), *self.setting.rules(self.me));
        let is_v0 = |rules: ReplicationRules| rules.answered_epoch == AnsweredEpoch::Untold;
        // KIP-320 added the current leader epoch to Fetch and OffsetsForLeaderEpoch together.
        let is_fenced = |rules: ReplicationRules| rules.request_epoch == RequestEpoch::Current;
        // Version 0 has no field for the current leader epoch.
        let has_epoch = is_fenced(theirs) && !is_v0(theirs);
        let epoch = if has_epoch && is_fenced(ours) { sent.epoch } else { UNDEFINED };
        let old = matches!(ours.truncation, TruncationRule::Kip101 | TruncationRule::HighWatermark);
        // Only the leader may respond, because any other replica's log can diverge.
        // Mutant: `FollowerAnswers` lets any replica respond.
        let required = !self.setting.bugs.has(Mutant::FollowerAnswers);
        // Kafka 2.0 added version 1. Kafka 2.1 added version 2, which carries the current leader epoch.
        let knows_fencing = is_fenced(ours) || is_v0(ours) && !old;
        let answer = if old && !is_v0(theirs) || has_epoch && !knows_fencing {
            self.mark(Label::EpochEndUnsupported);
            Err(Refusal::UnsupportedVersion)
        } else if let Err(refusal) = self.check_leader_epoch(epoch, required) {
            Err(refusal)
        } else if old {
            Ok(self.usable(self.broker.epochs).end_of_kip101(sent.last, self.broker.log.end))
        } else {
            Ok(self.own_epoch_end(sent.last))
        };
        let answer = answer.map(|end| {
            self.mark(match end {
                EpochEnd { end: UNDEFINED, .. } => Label::EpochEndUndefined,
                _ if is_v0(theirs) => Label::EpochEndVersion0,
                _ => Label::EpochEndAnswered,
            });
            if is_v0(theirs) { EpochEnd { epoch: UNDEFINED, ..end } } else { end }
        });
        self.send(from, Msg::EpochEndReply { sent, answer });
    }

    /// Handles a follower's `ListOffsets` request for the log start offset or the log end offset.
    pub(crate) fn list_offsets(&mut self, from: u8, sent: Sent, earliest: bool) {
        let (epoch, _) = self.carried(from, sent);
        let answer = self.check_leader_epoch(epoch, true).map(|()| {
            self.mark(if earliest { Label::ListEarliest } else { Label::ListLatest });
            if earliest { self.broker.log.start } else { self.broker.log.end }
        });
        self.send(from, Msg::ListOffsetsReply { sent, earliest, answer });
    }
}
