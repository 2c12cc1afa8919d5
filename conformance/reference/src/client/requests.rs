//! Sends the client's requests and applies their responses (docs/protocols/consumers.md 3 to 5; Kafka's `OffsetFetcher`
//! and `Fetcher`).

use super::fetching::{Fetching, OnFetchReply, consume, on_fetch_reply};
use super::history::{ConsumedEpochs, divergence};
use super::message::{Answer, EpochQuestion, Fetch, Fetched, FoundOffset, OffsetQuestion, Question, ReadError, Reply};
use super::mutant::Mutant;
use super::names::{BrokerId, Correlation, LeaderEpoch, Offset};
use super::reader::{Asked, Client, Exception, Place, Returned};
use super::reset::{ResetStrategy, by_policy};
use super::rules::ResetEpoch;
use super::state::{FetchState, Position};
use super::validation::{OnValidationReply, Validating, on_validation_reply};
use crate::storage::epoch_cache::EpochEnd;

impl Client {
    /// Runs one poll: updates the position, then sends every request that is due. Returns an exception, if any.
    pub(super) fn run(&mut self) -> Option<Returned> {
        if let Some(thrown) = self.update_position() {
            return Some(thrown);
        }
        self.look_up();
        self.validate();
        self.ask_offset();
        self.fetch();
        None
    }

    fn validate(&mut self) {
        let Some(partition) = &self.partition else { return };
        let Some(position) = partition.position else { return };
        let about = partition.walk.unwrap_or(position);
        // Mutant: `OldBrokersAsked` sends a request version that the broker lacks (KAFKA-8422).
        let can_ask = !self.setup.old_brokers || self.has_mutant(Mutant::OldBrokersAsked);
        let waits = partition.waits || !can_ask;
        if partition.state != FetchState::AwaitValidation || waits || self.is_of_another_topic(&position) {
            return;
        }
        let (Some(leader), Some(epoch)) = (about.leader.leader, about.offset_epoch) else { return };
        let question = EpochQuestion { epoch, current_leader_epoch: about.leader.epoch };
        self.ask(leader, Asked::Validation(about), Question::EpochEnd(question));
        self.wait(true);
    }

    fn ask_offset(&mut self) {
        let Some(partition) = &self.partition else { return };
        let (FetchState::AwaitReset, Some(strategy)) = (partition.state, partition.reset) else { return };
        let known = self.metadata.current_leader();
        let Some(leader) = known.leader else { return };
        if partition.waits {
            return;
        }
        let question = OffsetQuestion { spec: strategy.spec(), current_leader_epoch: known.epoch };
        self.ask(leader, Asked::Offset(strategy), Question::Offset(question));
        self.wait(true);
    }

    /// Sends a fetch, unless one is already in flight to the same broker.
    pub(super) fn fetch(&mut self) {
        let fetches = |state| match state {
            FetchState::Fetching => true,
            // Mutant: `FetchesWhileValidating` fetches from an unvalidated position.
            FetchState::AwaitValidation => self.has_mutant(Mutant::FetchesWhileValidating),
            FetchState::Initializing | FetchState::AwaitReset => false,
        };
        let Some(partition) = self.partition.as_ref().filter(|partition| fetches(partition.state)) else { return };
        let Some(position) = partition.position else { return };
        let Some(leader) = position.leader.leader else { return };
        if position.offset < Offset(0) {
            return;
        }
        let to = partition.preferred.unwrap_or(leader);
        let is_fetch = |(broker, asked): &(BrokerId, Asked)| *broker == to && matches!(asked, Asked::Records(..));
        if self.outstanding.values().any(is_fetch) {
            return;
        }
        let rules = self.setup.rules;
        let question = Fetch {
            offset: position.offset,
            current_leader_epoch: position.leader.epoch,
            last_epoch: if rules.leader_detects() && !self.setup.old_brokers { position.offset_epoch } else { None },
            topic: if rules.has_topic_id() { self.metadata.topic() } else { None },
        };
        let sent = Position { topic: question.topic, ..position };
        self.ask(to, Asked::Records(sent), Question::Fetch(question));
    }

    /// Sends the request for a pending `findOffsets` call (docs/protocols/consumers.md 7e). Each call by the
    /// application gets its own request.
    pub(super) fn look_up(&mut self) {
        let Some(place) = self.lookup else { return };
        let known = self.metadata.current_leader();
        let (Some(leader), Some(epoch)) = (known.leader, place.epoch) else { return };
        self.lookup = None;
        let question = EpochQuestion { epoch, current_leader_epoch: known.epoch };
        self.ask(leader, Asked::Lookup(place), Question::EpochEnd(question));
    }

    /// Ends the backoff. A request in flight is still awaited, because its timeout is a separate input.
    pub(super) fn elapse(&mut self) {
        if let Some(partition) = &mut self.partition {
            partition.waits &= partition.in_flight;
        }
    }

    /// Lets time pass, and ends the wait if it has lasted long enough (`SubscriptionState#awaitingRetryBackoff`).
    pub fn advance(&mut self, time_ms: u32, retry_backoff_ms: u32, request_timeout_ms: u32) {
        let Some(partition) = &mut self.partition else { return };
        let limit_ms = if partition.backs_off { retry_backoff_ms } else { request_timeout_ms };
        partition.waited_ms = partition.waited_ms.saturating_add(time_ms);
        partition.waits &= partition.waited_ms < limit_ms;
    }

    /// Holds back further validation and reset requests: until a response arrives if `in_flight` is true, else until
    /// the backoff ends.
    fn wait(&mut self, in_flight: bool) {
        if let Some(partition) = &mut self.partition {
            (partition.waits, partition.in_flight) = (true, in_flight);
            (partition.backs_off, partition.waited_ms) = (!in_flight, 0);
        }
    }

    /// Handles a failed request. After a failed fetch, the client returns to the leader at once. A `findOffsets` call
    /// ends, and a validation or reset backs off.
    pub(super) fn on_failure(&mut self, correlation: Correlation) {
        let (Some((_, asked)), Some(partition)) = (self.outstanding.remove(&correlation), &mut self.partition) else {
            return;
        };
        match asked {
            Asked::Validation(_) | Asked::Offset(_) => self.wait(false),
            Asked::Lookup(_) => partition.in_flight = false,
            // The replica may be down (`AbstractFetch#handleFetchFailure`).
            Asked::Records(_) => partition.preferred = None,
        }
    }

    /// Handles a response. It is dropped if its request has already failed.
    pub(super) fn on_reply(&mut self, reply: Reply) -> Option<Returned> {
        let (from, asked) = self.outstanding.remove(&reply.correlation)?;
        match (asked, reply.answer) {
            (Asked::Records(sent), Answer::Fetched(fetched)) => self.on_fetched(from, sent, fetched),
            (Asked::Validation(sent), Answer::EpochEnd(end)) => self.on_validated(&sent, end),
            (Asked::Offset(strategy), Answer::Offset(found)) => {
                self.on_offset(strategy, found);
                None
            }
            (Asked::Lookup(place), Answer::EpochEnd(end)) => self.on_found(place, end),
            // The response does not match the request's type, so treat it as a failure.
            _ => {
                self.wait(false);
                None
            }
        }
    }

    fn on_fetched(
        &mut self,
        from: BrokerId,
        mut sent: Position,
        fetched: Result<Fetched, ReadError>,
    ) -> Option<Returned> {
        let partition = self.partition.as_mut()?;
        // Treat a response from the current preferred read replica as if it came from the leader. Any other response
        // keeps its real sender, so that one from a former leader can be recognised.
        let leader = partition.position.and_then(|position| position.leader.leader);
        sent.leader.leader = if partition.preferred == Some(from) { leader } else { Some(from) };
        let current = partition.position.map(|position| Position { topic: self.metadata.topic(), ..position });
        let fetching = Fetching {
            state: partition.state,
            position: current.as_ref(),
            sent: &sent,
            policy: self.setup.policy,
            // Like Kafka, treat the response as a follower's if the client now has a preferred read replica, whichever
            // broker sent it.
            from_follower: partition.preferred.is_some(),
        };
        match (on_fetch_reply(self.setup.rules, fetching, fetched.as_ref().err().copied()), fetched) {
            (OnFetchReply::HandOut, Ok(fetched)) => return self.hand_out(fetched),
            (OnFetchReply::AskForMetadata | OnFetchReply::LeaveReplica, _) => partition.preferred = None,
            (OnFetchReply::Validate, _) => {
                partition.state = FetchState::AwaitValidation;
                partition.waits = false;
            }
            (OnFetchReply::Reset(strategy), _) => self.give_up_position(strategy),
            (OnFetchReply::ThrowOutOfRange, _) => {
                let offset = partition.position.map_or(sent.offset, |position| position.offset);
                return Some(Returned::Thrown(Exception::OutOfRange(offset)));
            }
            _ => {}
        }
        None
    }

    fn hand_out(&mut self, fetched: Fetched) -> Option<Returned> {
        let (rules, read_committed) = (self.setup.rules, self.setup.read_committed);
        // Mutant: `RecordEpochDropped` leaves the position without an offset epoch.
        let (has_epochs, keeps_epoch) = (self.has_epochs(), !self.has_mutant(Mutant::RecordEpochDropped));
        let partition = self.partition.as_mut()?;
        if fetched.preferred.is_some() {
            partition.preferred = fetched.preferred;
        }
        let position = partition.position.as_mut()?;
        let consumed = consume(rules, position.offset, fetched, read_committed);
        for (epoch, offset) in &consumed.passed {
            let epoch = if has_epochs { *epoch } else { None };
            if let Some(epoch) = epoch {
                partition.history.read(epoch, *offset);
            }
            position.offset = offset.next();
            position.offset_epoch = if keeps_epoch { epoch } else { None };
        }
        (!consumed.handed_out.is_empty()).then_some(Returned::Records(consumed.handed_out))
    }

    fn on_validated(&mut self, sent: &Position, end: Result<EpochEnd, ReadError>) -> Option<Returned> {
        // No leader can confirm a position in a deleted topic.
        if self.position().is_some_and(|position| self.is_of_another_topic(&position)) {
            return None;
        }
        let partition = self.partition.as_mut()?;
        let asked = Validating {
            state: partition.state,
            position: partition.walk.as_ref().or(partition.position.as_ref()),
            sent,
            policy: self.setup.policy,
            history: &partition.history,
            nearest: partition.nearest,
            walking: partition.walk.is_some(),
        };
        // Only a mutant asks an old broker. That request always fails, and is retried after a backoff.
        let end = if self.setup.old_brokers { Err(ReadError::LeaderNotAvailable) } else { end };
        match on_validation_reply(self.setup.rules, asked, end) {
            OnValidationReply::Ignore => {}
            OnValidationReply::Retry => self.wait(false),
            OnValidationReply::Fetch => {
                partition.state = FetchState::Fetching;
                partition.waits = false;
                partition.nearest = false;
            }
            OnValidationReply::MoveTo(offset, epoch) => self.move_to(offset, epoch, FetchState::Fetching),
            OnValidationReply::AskAt(offset, epoch) if by_policy(self.setup.policy).is_some() => {
                self.move_to(offset, epoch, FetchState::AwaitValidation);
            }
            OnValidationReply::AskAt(offset, offset_epoch) => {
                partition.walk = Some(Position { offset, offset_epoch, ..*sent });
                partition.waits = false;
            }
            OnValidationReply::Reset(strategy) => {
                // Clear the history of consumed epochs, because the response does not say which of them the leader
                // still has.
                partition.history = ConsumedEpochs::default();
                self.give_up_position(strategy);
            }
            OnValidationReply::Throw(divergent) => {
                // The state stays `AwaitValidation`, so the exception recurs until the application seeks.
                // Mutant: `TruncationToldOnce` resumes fetching.
                if self.has_mutant(Mutant::TruncationToldOnce)
                    && let Some(partition) = &mut self.partition
                {
                    partition.state = FetchState::Fetching;
                }
                let partition = self.partition.as_mut()?;
                (partition.walk, partition.in_flight) = (None, false);
                let position = partition.position.map_or(sent.offset, |position| position.offset);
                let offset = match divergent {
                    // Mutant: reports the divergent offset as the position (KAFKA-10113).
                    Some(end) if self.has_mutant(Mutant::DivergentOffsetAsPosition) => end.end_offset,
                    _ => position,
                };
                return Some(Returned::Thrown(Exception::LogTruncation { offset, divergent }));
            }
        }
        None
    }

    /// Moves the position back to where the logs diverge, and forgets the consumed epochs beyond that offset.
    fn move_to(&mut self, offset: Offset, epoch: Option<LeaderEpoch>, state: FetchState) {
        let Some(partition) = &mut self.partition else { return };
        if let Some(position) = &mut partition.position {
            position.offset = offset;
            position.offset_epoch = epoch;
        }
        partition.history.truncate(offset);
        partition.state = state;
        partition.waits = false;
        partition.nearest = false;
    }

    fn on_offset(&mut self, strategy: ResetStrategy, found: Result<FoundOffset, ReadError>) {
        let Some(partition) = &mut self.partition else { return };
        let awaited = partition.state == FetchState::AwaitReset && partition.reset == Some(strategy);
        match found {
            Err(_) => self.wait(false),
            // The application has sought or requested another reset since the request.
            // Mutant: `LateOffsetUsed` applies the response anyway.
            Ok(_) if !awaited && !self.has_mutant(Mutant::LateOffsetUsed) => {}
            Ok(found) => {
                let leader = self.metadata.current_leader();
                let epoch = if self.has_epochs() { found.epoch } else { None };
                self.raise_last_seen(epoch);
                let taken = if self.setup.rules.reset_epoch == ResetEpoch::Taken { epoch } else { None };
                self.go_to(found.offset, taken, leader, false);
            }
        }
    }

    /// Handles the `OffsetsForLeaderEpoch` response for a `findOffsets` call. An error ends the call without a result,
    /// and so does the loss of the leader between two requests.
    fn on_found(&mut self, place: Place, end: Result<EpochEnd, ReadError>) -> Option<Returned> {
        if let Some(partition) = &mut self.partition {
            partition.in_flight = false;
        }
        let end = end.ok()?;
        let history = self.partition.as_ref().map(|partition| &partition.history);
        let remembered = history.filter(|history| self.setup.rules.remembers() && !history.entries().is_empty());
        let (found, before) = match remembered {
            _ if !end.is_defined() => (Offset(0), None),
            Some(history) => {
                let part = divergence(history, place.offset, end);
                let before = if part.finished { None } else { history.epoch_before(part.offset) };
                (part.offset, before)
            }
            None => (end.end_offset.min(place.offset), None),
        };
        if before.is_some() {
            self.lookup = Some(Place { offset: found, epoch: before });
            self.look_up();
            self.lookup = None;
            return None;
        }
        Some(Returned::Found(found))
    }
}
