//! Fetch requests and their responses (`docs/protocols/consumers.md` 4; `FetchCollector`).

use fencepost_terms::variants::{LateFetch, TopicIdentity};

use super::{Client, Effect, State, Thrown};
use crate::Setting;
use crate::decisions::{FetchError, on_fetch_error};
use crate::labels::Label;
use crate::log::{Kind, Log, Offset, UNDEFINED};
use crate::message::{Fetch, Fetched, Msg, NOBODY, Refusal};
use crate::mutant::Mutant;

impl Client {
    pub(crate) fn fetch(&mut self, setting: &Setting, effect: &mut Effect) {
        let to = if self.preferred == NOBODY { self.position.leader } else { self.preferred };
        // Without a leader, Kafka asks for metadata, even if it has a preferred replica (`AbstractFetch#prepareFetchRequests`).
        if self.position.leader == NOBODY || self.fetching >> to & 1 == 1 || self.position.offset == UNDEFINED {
            return;
        }
        // KIP-232 does not add the partition epoch to Fetch requests.
        let names_topic = matches!(setting.rules.topic, TopicIdentity::TopicIdOfMetadata | TopicIdentity::TopicId);
        let leader_detects = setting.leader_detects() && !setting.bounds.old_brokers;
        let fetch = Fetch {
            offset: self.position.offset,
            leader_epoch: if setting.fenced() { self.position.leader_epoch } else { UNDEFINED },
            last_epoch: if leader_detects { self.position.epoch } else { UNDEFINED },
            topic: if names_topic { self.known.topic } else { NOBODY },
        };
        self.fetching |= 1 << to;
        effect.sends.push(Msg::Fetch(self.way(to), fetch));
    }

    /// Handles a fetch response from broker `from` (`docs/protocols/consumers.md` 4).
    pub(crate) fn fetched(
        &mut self,
        setting: &Setting,
        from: u8,
        fetch: &Fetch,
        fetched: Fetched,
        effect: &mut Effect,
    ) {
        // The Java client checks only the fetch state and offset, so it accepts a late response from the previous
        // leader. The fixed variant also requires the same leader epoch, topic and broker.
        let same_epoch =
            setting.rules.late_fetch == LateFetch::ByOffset || fetch.leader_epoch == self.position.leader_epoch;
        let same_topic =
            setting.rules.late_fetch == LateFetch::ByOffset || [NOBODY, self.known.topic].contains(&fetch.topic);
        let to_leader = from == self.position.leader || from == self.preferred;
        let same_epoch = same_epoch && same_topic && (to_leader || setting.rules.late_fetch == LateFetch::ByOffset);
        let current = self.state == State::Fetching && self.position.offset == fetch.offset && same_epoch;
        match fetched {
            Fetched::Records { .. } | Fetched::Preferred(_) if !current => effect.labels.mark(Label::FetchDropped),
            Fetched::Preferred(replica) => {
                effect.labels.mark(Label::PrefersReplica);
                self.preferred = replica;
            }
            Fetched::Records { log, to, .. } => self.take(setting, log, to, effect),
            Fetched::Error(error) => {
                // Mutant: `EpochErrorThrown` passes a retriable leader epoch error to the application.
                let mutant = setting.bugs.has(Mutant::EpochErrorThrown)
                    && matches!(error, Refusal::FencedLeaderEpoch | Refusal::UnknownLeaderEpoch);
                if mutant {
                    self.idle = true;
                    self.throw(Thrown::EpochError(error), effect);
                    return;
                }
                // Kafka looks at the current preferred replica, whichever broker has responded. Without a valid
                // position, it ignores the error and keeps the replica.
                let has_replica = self.preferred != NOBODY;
                match on_fetch_error(setting, current, has_replica, error, &mut effect.labels) {
                    _ if self.state != State::Fetching => {}
                    FetchError::AsksForMetadata | FetchError::LeavesReplica => self.preferred = NOBODY,
                    FetchError::FetchesAgain | FetchError::Drops => {}
                    FetchError::Resets(strategy) => {
                        self.reset(strategy, &mut effect.labels);
                    }
                    FetchError::Throws => {
                        self.idle = true;
                        self.throw(Thrown::OutOfRange(self.position.offset), effect);
                    }
                    // A seek since the request has left the position without an epoch, so there is nothing to validate.
                    FetchError::Asks if self.position.epoch == UNDEFINED => {}
                    FetchError::Asks => {
                        self.state = State::AwaitValidation;
                        (self.waits, self.asking) = (false, NOBODY);
                    }
                }
            }
        }
    }

    /// Returns the fetched records to the application and advances the position. Markers and aborted records are
    /// skipped.
    fn take(&mut self, setting: &Setting, log: Log, to: Offset, effect: &mut Effect) {
        let from = self.position.offset;
        if from >= to {
            effect.labels.mark(Label::NothingNew);
            return;
        }
        effect.labels.mark(Label::HandedOut);
        for (offset, record) in log.iter().filter(|(offset, _)| (from..to).contains(offset)) {
            let aborted = record.kind() == Kind::Transactional
                && setting.bounds.read_committed
                && log.outcome(offset) == Some(Kind::Abort);
            if record.is_marker() || aborted {
                effect.labels.mark(Label::PassedOver);
            } else {
                effect.records.push((offset, record));
            }
            self.add_epoch(setting, record.epoch(), offset);
            self.position.epoch = Self::epoch(setting, record.epoch());
        }
        self.position.offset = to;
    }
}
