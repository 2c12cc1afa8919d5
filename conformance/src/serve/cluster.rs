//! The reference's brokers in the current phase, and the rule for when the client has reacted to it. There is no I/O here.

use fencepost_reference::client::message::{Answer, Question};
use fencepost_reference::client::reader::Place;
use fencepost_reference::client::record::Record;
use fencepost_reference::replica::error::ErrorCode;

use super::batch::{self, Response};
use super::exchange::{Exchange, OUT_OF_RANGE, current_leader_epoch, error_of, refusal, without_leader_epoch};
use super::experience::Experience;
use super::phase::{Leader, Phase, Start};
use super::script::Script;
use crate::replay::verdict::PastStep;

/// A client may send one fetch before it validates its position, so only the second shows that it is idle.
const IDLE_FETCHES: usize = 2;
const EXCHANGES_LIMIT: usize = 1000;

#[derive(Debug)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub struct Cluster {
    pub(super) phase: Phase,
    pub(super) committed: Option<Place>,
    pub(super) experience: Experience,
    /// The batches that the script's producers write. If there are none, each record is a batch.
    pub(super) appended: Vec<Vec<Record>>,
    batches_limit: usize,
    /// The offset of the latest fetch, if it got only the rest of a cleaned batch.
    pub(super) remnant: Option<i64>,
    /// The distinct requests for the partition, with their responses.
    pub(super) exchanges: Vec<Exchange>,
    /// The distinct `OffsetCommit`, `OffsetFetch` and refused first validations, each with the number of `exchanges` before it.
    offset_requests: Vec<(usize, PastStep)>,
    /// The offset from which a restarted client resumed, if the client itself had committed it without a leader epoch.
    pub(super) resumed_without_epoch: Option<i64>,
    /// True if the client has fetched the offset of `$GROUP`.
    pub(super) knows_its_group: bool,
    /// True if the client has committed an offset for `$GROUP`.
    pub(super) has_committed: bool,
    /// True if the client has received a response that shows this phase.
    pub(super) has_seen_phase: bool,
    /// The leader with the highest epoch that was advertised to this process. A client may stay with it.
    newest_leader: Leader,
    metadata_delivered: bool,
    empty_fetches: usize,
    /// True if the client got an error that retrying in this phase cannot resolve.
    blocked: bool,
    /// True if the advertised leader has refused one validation of this process.
    has_refused_validation: bool,
}

impl Cluster {
    pub fn new(script: &Script) -> Self {
        let phase = script.phases[0].clone();
        Self {
            newest_leader: phase.advertised,
            phase,
            committed: None,
            experience: Experience::new(script.configure.reset),
            appended: script.appended.clone(),
            batches_limit: script.batches_limit,
            remnant: None,
            exchanges: Vec::new(),
            offset_requests: Vec::new(),
            resumed_without_epoch: None,
            knows_its_group: false,
            has_committed: false,
            has_seen_phase: false,
            metadata_delivered: false,
            empty_fetches: 0,
            blocked: false,
            has_refused_validation: false,
        }
    }

    pub fn enter(&mut self, phase: &Phase) {
        match phase.start {
            Some(Start::At(committed)) => {
                self.committed = committed;
                self.experience.start_at(committed, phase);
            }
            Some(Start::Resume { keep_epoch: false }) => {
                self.committed = self.committed.map(|committed| Place { epoch: None, ..committed });
            }
            Some(Start::Resume { keep_epoch: true }) => {
                self.resumed_without_epoch =
                    self.committed.filter(|place| place.epoch.is_none()).map(|place| place.offset.0);
            }
            None => {}
        }
        let is_stale = phase.advertised.epoch.is_some() && phase.advertised.epoch < self.newest_leader.epoch;
        if phase.start.is_some() || !is_stale {
            self.newest_leader = phase.advertised;
        }
        let is_unchanged = phase.start.is_none() && phase.advertised == self.phase.advertised;
        self.metadata_delivered &= is_unchanged;
        self.has_refused_validation &= is_unchanged;
        (self.empty_fetches, self.blocked, self.has_seen_phase) = (0, false, false);
        self.phase = phase.clone();
    }

    pub fn deliver_metadata(&mut self) -> Leader {
        self.metadata_delivered = true;
        self.phase.advertised
    }

    pub(super) fn commit(&mut self, place: Place) {
        self.experience.commit(place);
        self.has_committed = true;
        if self.committed.replace(place) != Some(place) {
            self.note(format!("OffsetCommit ({})", describe(place)), "ok".to_owned());
        }
    }

    pub(super) fn deliver_committed(&mut self) -> Option<Place> {
        (self.knows_its_group, self.has_seen_phase) = (true, true);
        self.experience.found_no_offset = self.committed.is_none();
        self.note("OffsetFetch".to_owned(), self.committed.map_or_else(|| "no offset".to_owned(), describe));
        self.committed
    }

    fn note(&mut self, doing: String, answered: String) {
        let request = (self.exchanges.len(), PastStep { step: self.phase.step, doing, answered });
        if self.offset_requests.len() < EXCHANGES_LIMIT && self.offset_requests.last() != Some(&request) {
            self.offset_requests.push(request);
        }
    }

    /// The requests that a report shows, in order.
    pub(super) fn history(&self) -> Vec<PastStep> {
        let shown = self.exchanges.iter().enumerate().filter(|(_, exchange)| !exchange.is_empty_fetch());
        let shown = shown.map(|(index, exchange)| {
            let (doing, answered) = (exchange.describe_request(), exchange.describe_response());
            (index, PastStep { step: exchange.step, doing, answered })
        });
        let mut all: Vec<_> = self.offset_requests.iter().cloned().chain(shown).collect();
        all.sort_by_key(|(index, _)| *index);
        // A commit after the last record may or may not arrive before the program is stopped.
        if self.experience.is_over() {
            let last = self.exchanges.iter().rposition(|exchange| !exchange.is_empty_fetch());
            all.retain(|(index, _)| last.is_none_or(|last| *index <= last));
        }
        all.into_iter().map(|(_, request)| request).collect()
    }

    /// True if the client has the current metadata and could have chosen `broker` by it, or needs no new metadata.
    fn is_informed(&self, broker: usize, request: &Question) -> bool {
        let is_leader = broker == self.phase.advertised.broker;
        // Kafka cannot fence a request without a leader epoch. If the same broker leads again, it serves the request,
        // and the client never learns of the election.
        let is_unfenced = is_leader && current_leader_epoch(request).is_none();
        let is_chosen = is_leader || broker == self.newest_leader.broker || self.phase.replicas[broker].preferred;
        is_unfenced || (self.metadata_delivered && is_chosen)
    }

    /// The response that `broker` would give now.
    pub(super) fn peek(&self, broker: usize, request: &Question) -> Answer {
        let replica = &self.phase.replicas[broker];
        // A broker that reports no leader epoch checks none. Some clients then send a default or an old one.
        let checks_epochs = self.phase.advertised.epoch.is_some();
        let mut response = replica.respond(&if checks_epochs { *request } else { without_leader_epoch(*request) });
        if !self.is_informed(broker, request) && error_of(&response) != Some(ErrorCode::FencedLeaderEpoch.into()) {
            // The client's metadata is out of date. A broker cannot push metadata, but `NOT_LEADER_OR_FOLLOWER` makes
            // every client refresh it.
            return refusal(request, ErrorCode::NotLeaderOrFollower);
        }
        if let Answer::Fetched(Ok(fetched)) = &mut response
            && let Some(withheld) = fetched.records.iter().position(|record| record.offset >= replica.released)
        {
            fetched.high_watermark = fetched.records[withheld].offset;
            fetched.records.truncate(withheld);
        }
        response
    }

    pub fn respond(&mut self, broker: usize, request: &Question) -> Response {
        let response = self.peek(broker, request);
        if !self.is_informed(broker, request) {
            return response.into();
        }
        // Clients can learn of an election before the new leader does, so they must retry a validation.
        if matches!((request, &response), (Question::EpochEnd(_), Answer::EpochEnd(Ok(_))))
            && !std::mem::replace(&mut self.has_refused_validation, true)
        {
            let has_epoch = current_leader_epoch(request).is_some();
            let error = if has_epoch { ErrorCode::UnknownLeaderEpoch } else { ErrorCode::NotLeaderOrFollower };
            self.note("OffsetsForLeaderEpoch".to_owned(), format!("{error} (the leader is not ready yet)"));
            return refusal(request, error).into();
        }
        let replica = &self.phase.replicas[broker];
        let log = replica.broker.view().log;
        let end = if let Answer::Fetched(Ok(fetched)) = &response { Some(fetched.high_watermark) } else { None };
        let batches = batch::of_trace(log, &self.appended, |offset| self.batches_limit == 1 || end == Some(offset));
        let response = Response::batched(response, request, log, &batches, self.batches_limit);
        if let Question::Fetch(fetch) = request {
            self.remnant = response.has_only_a_remnant().then_some(fetch.offset.0);
        }
        let is_current = current_leader_epoch(request).is_none_or(|epoch| Some(epoch) >= self.phase.advertised.epoch);
        match error_of(&response.answer) {
            None => {}
            // After `OFFSET_OUT_OF_RANGE` from a leader, the client must reset its position or report it. A follower
            // may only be lagging, so the client may keep retrying.
            Some(OUT_OF_RANGE) => self.blocked |= replica.preferred && broker != self.phase.advertised.broker,
            Some(_) => self.blocked |= is_current,
        }
        let exchange = Exchange {
            step: self.phase.step,
            broker: replica.name.clone(),
            request: *request,
            response: response.answer.clone(),
        };
        self.has_seen_phase = true;
        self.empty_fetches += usize::from(exchange.is_empty_fetch() && response.batches.is_empty());
        if exchange.shows_the_log() {
            self.experience.observe(&exchange, &replica.broker, self.phase.real_leader());
        }
        if self.exchanges.len() < EXCHANGES_LIMIT && !self.exchanges.iter().any(|known| known.repeats(&exchange)) {
            self.exchanges.push(exchange);
        }
        response
    }

    /// True if the client can do nothing more in this phase.
    pub(super) fn is_settled(&self) -> bool {
        (self.blocked || self.empty_fetches >= IDLE_FETCHES) && self.experience.unprinted().is_none()
    }

    pub(super) fn has_committed_all(&self) -> bool {
        self.committed.map(|committed| committed.offset.0) >= self.experience.next_offset()
    }
}

fn describe(Place { offset, epoch }: Place) -> String {
    epoch.map_or_else(
        || format!("offset {offset}, no leader epoch"),
        |epoch| format!("offset {offset}, leader epoch {}", epoch.0),
    )
}
