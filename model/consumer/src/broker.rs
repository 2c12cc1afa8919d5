//! The part of a broker that a consumer can observe: its log, epoch cache, high watermark and responses.
//!
//! The rules are in `docs/protocols/replication.md` 1.3 (epoch cache), 3.1 (epoch check), 3.4 and 3.5. In Kafka, see
//! `Partition#checkCurrentLeaderEpoch`, `ReplicaManager#lastOffsetForLeaderEpoch` and
//! `Partition#fetchOffsetForTimestamp`.

use serde::{Deserialize, Serialize};

use super::Setting;
use super::labels::{Label, Labels};
use super::log::{Epoch, EpochEnd, Epochs, Kind, Log, Offset, Record, UNDEFINED};
use super::message::{Fetch, Fetched, NOBODY, Refusal, Spec};
use super::mutant::Mutant;
use fencepost_engine::parts::label_set::LabelSet;
use fencepost_epoch_cache::Case;

/// One broker's replica of the partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Broker {
    /// The replica's records.
    pub log: Log,
    /// The leader epoch cache: the start offset of each epoch.
    pub epochs: Epochs,
    /// The high watermark, which limits what consumers can read.
    pub high: Offset,
    /// The leader epoch in which the broker leads or follows. It may be outdated.
    pub leader_epoch: Epoch,
    /// True if the broker acts as the leader, even if another has been elected since.
    pub leads: bool,
    /// True if the broker is a leader and the only ISR member.
    pub alone: bool,
    /// The topic id: 0, or 1 after the topic was recreated.
    pub topic: u8,
}

/// Returns a record's timestamp, which rises with both the epoch and the offset.
fn time(offset: Offset, record: Record) -> Offset {
    10 * record.epoch() + offset
}

impl Broker {
    /// Creates a replica with `end` records of the first epoch. Its high watermark is `high`, capped at `end`.
    #[must_use]
    pub fn new(setting: &Setting, end: u8, high: u8, leads: bool) -> Self {
        let mut broker = Self {
            log: Log::default(),
            epochs: Epochs::default(),
            high: 0,
            leader_epoch: setting.bounds.start.epoch,
            leads,
            alone: leads && setting.bounds.start.alone,
            topic: 0,
        };
        for _ in 0..end {
            broker.log.append(Record::new(broker.leader_epoch, Kind::Plain, 0));
        }
        if leads || end > 0 {
            broker.add_epoch(setting, broker.leader_epoch, 0);
        }
        broker.high = broker.log.end().min(high.cast_signed());
        broker
    }

    fn add_epoch(&mut self, setting: &Setting, epoch: Epoch, start: Offset) {
        if !setting.bounds.old_format {
            self.epochs.assign(epoch, start, &mut LabelSet::<Case>::default());
        }
    }

    /// Makes the broker the leader in `epoch`. If it is `alone` in the ISR, its whole log is committed at once.
    pub fn lead(&mut self, setting: &Setting, epoch: Epoch, alone: bool) {
        self.leads = true;
        self.alone = alone;
        self.leader_epoch = epoch;
        self.add_epoch(setting, epoch, self.log.end());
        if alone {
            self.high = self.log.end();
        }
    }

    /// Appends one record as the leader. If the broker is alone in the ISR, the high watermark advances too.
    pub fn append(&mut self, setting: &Setting, kind: Kind) {
        self.add_epoch(setting, self.leader_epoch, self.log.end());
        self.log.append(Record::new(self.leader_epoch, kind, self.topic));
        if self.alone {
            self.high = self.log.end();
        }
    }

    /// Makes the broker a follower with a copy of the leader's log, epochs and high watermark.
    pub fn follow(&mut self, leader: &Self) {
        *self = Self { leads: false, alone: false, ..*leader };
    }

    /// Checks a request's current leader epoch and the broker's role (`docs/protocols/replication.md` 3.1). A request
    /// with an undefined epoch is not fenced.
    fn check(&self, current: Epoch, leader_required: bool, labels: &mut Labels) -> Option<Refusal> {
        // The client missed an election, so it must refresh its metadata and validate its position.
        if current != UNDEFINED && self.leader_epoch > current {
            labels.mark(Label::Fenced);
            return Some(Refusal::FencedLeaderEpoch);
        }
        // The broker has not yet learned of the election, so its log may still diverge from the new leader's.
        if current != UNDEFINED && self.leader_epoch < current {
            labels.mark(Label::Unknown);
            return Some(Refusal::UnknownLeaderEpoch);
        }
        if leader_required && !self.leads {
            labels.mark(Label::NotLeader);
            return Some(Refusal::NotLeaderOrFollower);
        }
        None
    }

    /// Handles a consumer's `Fetch` request at broker `me` (`docs/protocols/consumers.md` 4).
    #[must_use]
    pub fn fetch(&self, setting: &Setting, me: u8, fetch: &Fetch, labels: &mut Labels) -> Fetched {
        if fetch.topic != NOBODY && fetch.topic != self.topic {
            labels.mark(Label::OtherTopic);
            return Fetched::Error(Refusal::UnknownTopicId);
        }
        let preferred = setting.bounds.preferred;
        let from_replica = me == preferred && preferred != NOBODY;
        if let Some(refusal) = self.check(fetch.leader_epoch, !from_replica, labels) {
            return Fetched::Error(refusal);
        }
        // In the drafts of KIP-320, the leader detects truncation from the epoch of the consumer's last record.
        if setting.leader_detects() && fetch.last_epoch != UNDEFINED {
            // The consumer has read from a newer leader, so this broker cannot judge its position.
            if self.leader_epoch < fetch.last_epoch {
                return Fetched::Error(Refusal::UnknownLeaderEpoch);
            }
            // If a later epoch starts below the fetch offset, it has replaced the consumer's last record.
            let larger = self.epochs.iter().find(|(epoch, _)| *epoch > fetch.last_epoch);
            if larger.is_some_and(|(_, start)| start < fetch.offset) {
                labels.mark(Label::LeaderDetects);
                return Fetched::Error(Refusal::LogTruncation);
            }
        }
        // A leader redirects a consumer only to a replica that has the fetch offset, so it rejects an offset beyond its
        // own log first.
        if fetch.offset > self.log.end() {
            labels.mark(Label::OutOfRange);
            return Fetched::Error(Refusal::OffsetOutOfRange);
        }
        if self.leads && preferred != NOBODY && preferred != me {
            labels.mark(Label::SentToReplica);
            return Fetched::Preferred(preferred);
        }
        let stable = if setting.bounds.read_committed { self.log.last_stable(self.high) } else { self.high };
        labels.mark(if fetch.offset < stable { Label::Records } else { Label::NoRecords });
        Fetched::Records { log: self.log, high: self.high, to: stable, ghost: (self.topic, self.leader_epoch) }
    }

    /// Handles `OffsetsForLeaderEpoch`: returns the largest known epoch up to `epoch`, and its end offset
    /// (`docs/protocols/replication.md` 3.4).
    pub fn epoch_end(
        &self,
        setting: &Setting,
        epoch: Epoch,
        current: Epoch,
        labels: &mut Labels,
    ) -> Result<EpochEnd, Refusal> {
        // Mutant: `FollowerAnswers` responds even as a follower, whose log may differ from the leader's.
        if let Some(refusal) = self.check(current, !setting.bugs.has(Mutant::FollowerAnswers), labels) {
            return Err(refusal);
        }
        let end = self.log.end();
        let mut at = self.epochs.end_of(epoch, end, &mut LabelSet::<Case>::default());
        if at == EpochEnd::UNDEFINED {
            labels.mark(Label::EndUndefined);
            // Mutant: `FutureEpochEndsAtLogEnd` claims to have an epoch that it has never seen.
            if setting.bugs.has(Mutant::FutureEpochEndsAtLogEnd) && (0..epoch).contains(&self.epochs.latest()) {
                at = EpochEnd { epoch, end };
            }
        } else {
            labels.mark(if at.epoch == epoch { Label::EndExact } else { Label::EndFloor });
            // Mutant: `CurrentEpochAnswered` returns its current epoch instead of the one that ends at this offset.
            if setting.bugs.has(Mutant::CurrentEpochAnswered) {
                at.epoch = self.leader_epoch;
            }
        }
        Ok(at)
    }

    /// Handles `ListOffsets`: returns an offset and its leader epoch (`docs/protocols/replication.md` 3.5).
    pub fn list(
        &self,
        setting: &Setting,
        spec: Spec,
        current: Epoch,
        labels: &mut Labels,
    ) -> Result<(Offset, Epoch), Refusal> {
        if let Some(refusal) = self.check(current, true, labels) {
            return Err(refusal);
        }
        let epoch_of =
            |offset| self.epochs.iter().rev().find(|(_, start)| *start <= offset).map_or(UNDEFINED, |at| at.0);
        let latest = if setting.bounds.read_committed { self.log.last_stable(self.high) } else { self.high };
        // Until the high watermark reaches the start of the leader's epoch, the latest offset could be lower than one
        // that the previous leader returned. The lookup fails until then (KIP-207).
        let begun = self.log.iter().all(|(offset, record)| offset < self.high || record.epoch() == self.leader_epoch);
        // The partition's leader epoch does not depend on the message format.
        let end = if begun { Ok((latest, self.leader_epoch)) } else { Err(Refusal::OffsetNotAvailable) };
        match spec {
            Spec::Earliest => {
                labels.mark(Label::ListEarliest);
                let epoch = if setting.bugs.has(Mutant::ListsCurrentEpoch) { self.leader_epoch } else { epoch_of(0) };
                Ok((0, epoch))
            }
            Spec::Latest => end.inspect(|_| labels.mark(Label::ListLatest)),
            Spec::At(wanted) => {
                labels.mark(Label::ListTime);
                let found =
                    self.log.iter().find(|(offset, record)| *offset < latest && time(*offset, *record) >= wanted);
                found.map_or(end, |(offset, record)| Ok((offset, setting.bounds.visible(record.epoch()))))
            }
        }
    }
}
