//! Changes the client's position after a seek, a committed offset, a leader change or a reset
//! (docs/protocols/consumers.md 2 and 5; Kafka's `SubscriptionState#seekUnvalidated`,
//! `#maybeValidatePositionForCurrentLeader` and `#requestOffsetReset`).

use super::mutant::Mutant;
use super::names::{LeaderEpoch, Offset};
use super::reader::{Client, Exception, Place, Returned};
use super::reset::{ResetStrategy, by_policy};
use super::rules::Detection;
use super::state::{FetchState, LeaderAndEpoch, Position};
use super::validation::{OnLeader, on_leader};

impl Client {
    /// Returns false for clients before KIP-320, whose requests and positions have no epochs.
    pub(super) fn has_epochs(&self) -> bool {
        self.setup.rules.detection != Detection::None
    }

    /// Raises the last seen leader epoch to `epoch`. It is ignored with old brokers, whose metadata has no reliable
    /// epoch and so could never catch up with it.
    pub(super) fn raise_last_seen(&mut self, epoch: Option<LeaderEpoch>) {
        let comparable = !self.setup.old_brokers || self.has_mutant(Mutant::UnreliableEpochUsed);
        self.metadata.raise_last_seen(self.setup.rules, if comparable { epoch } else { None });
    }

    /// Handles the application's `seek`. Its epoch counts as seen, so the client will not contact a leader of an older
    /// epoch.
    pub(super) fn seek(&mut self, place: Place, nearest: bool) {
        let given = if self.has_epochs() { place.epoch } else { None };
        let epoch = given.or(self.epoch_of_sought(place.offset));
        let known = self.metadata.current_leader();
        self.raise_last_seen(epoch);
        let leader = if self.setup.rules.classic_seek { known } else { self.metadata.current_leader() };
        // Mutant: `SeekNotValidated` fetches without validating.
        let validates = !self.has_mutant(Mutant::SeekNotValidated);
        self.go_to(place.offset, epoch, leader, validates);
        if let Some(partition) = &mut self.partition {
            // Before the first metadata, the validation starts once the client knows a leader.
            let may_validate = partition.state == FetchState::AwaitValidation || leader.leader.is_none();
            partition.nearest = nearest && may_validate;
        }
    }

    /// Returns an offset epoch for a seek that has none. It comes from the epoch history, or from the last consumed
    /// record if the leader detects truncation (docs/protocols/consumers.md 7a to 7d).
    fn epoch_of_sought(&self, offset: Offset) -> Option<LeaderEpoch> {
        let partition = self.partition.as_ref()?;
        match self.setup.rules.detection {
            Detection::Leader | Detection::Validation if self.setup.rules.remembers() => {
                partition.history.epoch_before(offset)
            }
            Detection::Leader => partition.position?.offset_epoch,
            Detection::None | Detection::Validation | Detection::LeaderNotAfterSeek => None,
        }
    }

    /// Sets the position. If `validates` is true and both epochs are known, the client validates it before fetching.
    pub(super) fn go_to(
        &mut self,
        offset: Offset,
        epoch: Option<LeaderEpoch>,
        leader: LeaderAndEpoch,
        validates: bool,
    ) {
        let rules = self.setup.rules;
        let topic = self.metadata.topic();
        // Mutant: `OldBrokersAsked` and `OldBrokersAwait` start validation with a broker that cannot complete it.
        let ignores_version = self.setup.old_brokers
            && (self.has_mutant(Mutant::OldBrokersAsked) || self.has_mutant(Mutant::OldBrokersAwait));
        let Some(partition) = &mut self.partition else { return };
        let position = Position { offset, offset_epoch: epoch, leader, topic };
        let can_ask = position.can_be_validated() || ignores_version && epoch.is_some();
        let asks = validates && rules.detection == Detection::Validation && can_ask;
        partition.position = Some(position);
        partition.state = if asks { FetchState::AwaitValidation } else { FetchState::Fetching };
        partition.reset = None;
        partition.waits = false;
        partition.walk = None;
        partition.nearest = false;
    }

    /// Drops the position and waits for a `ListOffsets` response to supply a new one.
    pub(super) fn give_up_position(&mut self, strategy: ResetStrategy) {
        // Mutant: keeps a placeholder position with offset -1 (KAFKA-10123).
        let keeps = self.has_mutant(Mutant::ResetKeepsPosition);
        let Some(partition) = &mut self.partition else { return };
        partition.state = FetchState::AwaitReset;
        partition.reset = Some(strategy);
        partition.waits = false;
        partition.walk = None;
        partition.nearest = false;
        let leader = self.metadata.current_leader();
        let none = Position { offset: Offset(-1), offset_epoch: None, leader, topic: None };
        partition.position = keeps.then_some(none);
    }

    /// Sets the position to the group's committed offset.
    pub(super) fn resume_from_commit(&mut self, place: Place) {
        let epoch = if self.has_epochs() { place.epoch } else { None };
        self.raise_last_seen(epoch);
        // Mutant: `CommittedNotValidated` fetches without validating.
        let validates = !self.has_mutant(Mutant::CommittedNotValidated);
        self.go_to(place.offset, epoch, self.metadata.current_leader(), validates);
    }

    /// Runs at the start of a poll. Starts a reset if there is no position, and applies topic and leader changes.
    /// Returns the exception that this causes, if any.
    pub(super) fn update_position(&mut self) -> Option<Returned> {
        let partition = self.partition.as_mut()?;
        if partition.state == FetchState::Initializing {
            match by_policy(self.setup.policy) {
                Some(strategy) => self.give_up_position(strategy),
                None => return Some(Returned::Thrown(Exception::NoOffset)),
            }
        }
        self.follow_topic().or_else(|| {
            self.follow_leader();
            None
        })
    }

    /// Detects a recreated topic, which has none of the consumed records. The client then resets its position or throws
    /// (docs/protocols/consumers.md 8).
    fn follow_topic(&mut self) -> Option<Returned> {
        let known = self.metadata.topic()?;
        let has_topic = self.setup.rules.position_has_topic();
        let partition = self.partition.as_mut().filter(|partition| has_topic && partition.state.has_position())?;
        let position = partition.position.as_mut()?;
        match position.topic {
            None => position.topic = Some(known),
            Some(topic) if topic == known => {}
            Some(_) => match by_policy(self.setup.policy) {
                Some(strategy) => self.give_up_position(strategy),
                None if partition.waits && position.leader == self.metadata.current_leader() => {}
                None => {
                    let offset = position.offset;
                    position.leader = self.metadata.current_leader();
                    partition.state = FetchState::AwaitValidation;
                    (partition.waits, partition.in_flight) = (true, false);
                    (partition.backs_off, partition.waited_ms) = (false, 0);
                    (partition.preferred, partition.walk) = (None, None);
                    return Some(Returned::Thrown(Exception::LogTruncation { offset, divergent: None }));
                }
            },
        }
        None
    }

    /// Returns true if the position belongs to a deleted topic, so that no leader can validate it.
    pub(super) fn is_of_another_topic(&self, position: &Position) -> bool {
        let other = position.topic.is_some() && position.topic != self.metadata.topic();
        other && self.setup.rules.position_has_topic()
    }

    /// Applies the current leader to the position, and starts validation if the leader or its epoch changed.
    fn follow_leader(&mut self) {
        let (rules, leader) = (self.setup.rules, self.metadata.current_leader());
        let can_ask = !self.setup.old_brokers;
        if self.position().is_some_and(|position| self.is_of_another_topic(&position)) {
            return;
        }
        // Kafka forgets the preferred replica only on the path that can validate (`SubscriptionState#maybeValidatePosition`).
        let checks_version = !self.has_mutant(Mutant::OldBrokersAsked) && !self.has_mutant(Mutant::OldBrokersAwait);
        // Mutant: `PreferredReplicaKept` always keeps the one that the previous leader chose.
        let keeps_preferred = !can_ask && checks_version || self.has_mutant(Mutant::PreferredReplicaKept);
        let Some(partition) = &mut self.partition else { return };
        let Some(position) = &mut partition.position else { return };
        let next = match on_leader(rules, partition.state, Some(position), can_ask, leader) {
            OnLeader::Ignore => return,
            OnLeader::Fetch => FetchState::Fetching,
            OnLeader::Validate => FetchState::AwaitValidation,
        };
        if partition.state == FetchState::AwaitReset {
            position.topic = self.metadata.topic();
        }
        if position.leader != leader {
            position.leader = leader;
            if !keeps_preferred {
                partition.preferred = None;
            }
        }
        partition.state = next;
        partition.nearest &= next == FetchState::AwaitValidation;
        partition.walk = None;
        partition.waits = false;
    }
}
