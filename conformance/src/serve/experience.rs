//! Records what the application received, and compares it with the log that survives.

use std::collections::BTreeSet;

use fencepost_fixtures::consumer::ResetPolicy;
use fencepost_reference::client::fetching::consume;
use fencepost_reference::client::leader::Broker;
use fencepost_reference::client::message::{Answer, Fetch, Fetched, OffsetQuestion, Question};
use fencepost_reference::client::names::Offset;
use fencepost_reference::client::reader::Place;
use fencepost_reference::client::record::{Entry, Record};
use fencepost_reference::client::rules::Rules;
use fencepost_reference::replica::message::OffsetSpec;

use super::batch::NULL;
use super::exchange::Exchange;
use super::outcome::{Offsets, PlayResult};
use super::phase::{Phase, log_end};
use super::script::LAST_VALUE;

/// A program that prints this many records more than it was sent is judged at once.
const SURPLUS_LIMIT: usize = 100;

/// A record as the application sees it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Read {
    pub(super) offset: i64,
    pub(super) value: String,
}

impl Read {
    /// Returns `None` for a transaction marker.
    pub(super) fn of(record: &Record) -> Option<Self> {
        let Entry::Value(value) = &record.entry else { return None };
        Some(Self { offset: record.offset.0, value: value.clone() })
    }
}

#[derive(Debug)]
pub(super) struct Experience {
    policy: ResetPolicy,
    /// The group's committed offset when the consumer started.
    start: Option<Offset>,
    /// The records that the group had consumed before the consumer started.
    earlier: Vec<Read>,
    /// What the brokers sent for the application, in order.
    sent: Vec<Read>,
    printed: Vec<Read>,
    /// Every record that the group has fetched, including markers and aborted records.
    fetched: Vec<Record>,
    /// Where the next fetch starts unless the client moves.
    position: Option<Offset>,
    /// The offsets of fetched records that a broker has shown to be gone.
    truncated: BTreeSet<i64>,
    /// The policy `latest` has allowed the client to skip everything below this offset.
    reset_to: i64,
    /// True if the client has learned that the group has no committed offset.
    pub(super) found_no_offset: bool,
    pub(super) error: Option<String>,
    /// Describes the first commit that did not have the leader epoch of its last record.
    pub(super) wrong_commit: Option<String>,
}

impl Experience {
    pub(super) fn new(policy: ResetPolicy) -> Self {
        Self {
            policy,
            start: None,
            earlier: Vec::new(),
            sent: Vec::new(),
            printed: Vec::new(),
            fetched: Vec::new(),
            position: None,
            truncated: BTreeSet::new(),
            reset_to: 0,
            found_no_offset: false,
            error: None,
            wrong_commit: None,
        }
    }

    /// Starts afresh. The group is assumed to have read up to `committed` in the oldest log that fits it.
    pub(super) fn start_at(&mut self, committed: Option<Place>, phase: &Phase) {
        *self = Self::new(self.policy);
        let Some(Place { offset, epoch }) = committed else { return };
        let fits = |record: &Record| record.offset.next() == offset && epoch.is_none_or(|epoch| record.epoch == epoch);
        let logs = phase.replicas.iter().map(|replica| replica.broker.view().log);
        let prefixes = logs.filter_map(|log| Some(&log[..=log.iter().position(fits)?]));
        let (leader, last) = (phase.real_leader(), Offset(offset.0.saturating_sub(1)));
        let log = leader.view().log;
        let compacted = is_compacted(leader, last).then(|| &log[..log.partition_point(|it| it.offset < offset)]);
        let prefix = prefixes.min_by_key(|log| log.last().map(|last| last.epoch));
        self.fetched = prefix.or(compacted).unwrap_or_default().to_vec();
        self.earlier = self.fetched.iter().filter_map(Read::of).collect();
        (self.start, self.position) = (Some(offset), Some(offset));
    }

    /// Notes a response that `broker` gave from its log.
    pub(super) fn observe(&mut self, exchange: &Exchange, broker: &Broker, real_leader: &Broker) {
        // A record that only a lagging or deposed broker lacks is not lost.
        let both = [broker, real_leader];
        let is_gone = |record: &&Record| {
            both.iter().all(|broker| !broker.view().log.contains(record) && !is_compacted(broker, record.offset))
        };
        self.truncated.extend(self.fetched.iter().filter(is_gone).map(|record| record.offset.0));
        let start_beyond_the_end = self.start.filter(|start| both.iter().all(|broker| *start > log_end(broker)));
        self.truncated.extend(start_beyond_the_end.map(|start| start.0 - 1));

        let (Question::Fetch(fetch), Answer::Fetched(Ok(response))) = (exchange.request, &exchange.response) else {
            return;
        };
        let may_reset = self.policy == ResetPolicy::Latest && (self.position.is_none() || !self.truncated.is_empty());
        if may_reset && self.position != Some(fetch.offset) && latest_offset(broker) == Some(fetch.offset) {
            self.reset_to = fetch.offset.0;
        }
        self.position = Some(response.records.last().map_or(fetch.offset, |last| last.offset.next()));
        self.sent.extend(for_the_application(response));
        for record in &response.records {
            if !self.fetched.contains(record) {
                self.fetched.push(record.clone());
            }
        }
    }

    /// After a truncation, a position may have the epoch of a broker's response instead.
    pub(super) fn commit(&mut self, Place { offset, epoch }: Place) {
        let was_sent = |record: &&Record| Read::of(record).is_some_and(|read| self.sent.contains(&read));
        let mut last = self.fetched.iter().filter(|record| record.offset.next() == offset).filter(was_sent);
        if let (Some(epoch), Some(record), None) = (epoch, last.next(), last.next())
            && epoch != record.epoch
            && self.truncated.is_empty()
        {
            self.wrong_commit.get_or_insert(format!(
                "committed offset {offset} with leader epoch {}, although its last record has epoch {}",
                epoch.0, record.epoch.0
            ));
        }
    }

    /// The number of distinct records that the group has fetched.
    pub(super) fn progress(&self) -> usize {
        self.fetched.len()
    }

    pub(super) fn print(&mut self, read: Read) {
        self.printed.push(read);
    }

    /// Treats every record that was sent as received by the application. Used if the client's output is not visible.
    pub(super) fn assume_all_printed(&mut self) {
        self.printed.clone_from(&self.sent);
    }

    /// The offset of the last record sent, if the client has moved past it and the application has yet to print it.
    pub(super) fn unprinted(&self) -> Option<i64> {
        let last = self.sent.last()?;
        (Some(Offset(last.offset)) < self.position && !self.printed.contains(last) && !self.is_misread(last))
            .then_some(last.offset)
    }

    /// True if the application got something that no broker has sent in the place of this tombstone or empty value.
    fn is_misread(&self, sent: &Read) -> bool {
        [NULL, ""].contains(&sent.value.as_str())
            && self.printed.iter().any(|read| read.offset == sent.offset && !self.sent.contains(read))
    }

    /// Describes the first tombstone or empty value that the application printed as something else.
    pub(super) fn misread(&self) -> Option<String> {
        self.printed.iter().filter(|read| !self.sent.contains(read)).find_map(|Read { offset, value }| {
            let sent = match self.sent.iter().rfind(|sent| sent.offset == *offset)?.value.as_str() {
                NULL => "a tombstone, which must be printed as `null`",
                "" => "an empty value, which deletes nothing",
                _ => return None,
            };
            let printed = if value.is_empty() { "an empty value".to_owned() } else { format!("`{value}`") };
            Some(format!("printed {printed} for offset {offset}, but that is {sent}"))
        })
    }

    pub(super) fn next_offset(&self) -> Option<i64> {
        self.printed.last().map(|last| last.offset.saturating_add(1)).or(self.start.map(|start| start.0))
    }

    /// A scenario ends at the last record or the first error. What follows an error is the application's choice.
    pub(super) fn is_over(&self) -> bool {
        self.error.is_some()
            || self.printed.last().is_some_and(|last| last.value == LAST_VALUE)
            || self.printed.len() > self.sent.len() + SURPLUS_LIMIT
    }

    /// Every harm that the application has suffered, the worst first, or else its one safe outcome.
    pub(super) fn outcomes(&self, real_leader: &Broker) -> Vec<PlayResult> {
        let truncated = Offsets::of(self.truncated.iter().copied());
        let mut received: BTreeSet<&Read> = self.earlier.iter().collect();
        let repeated = Offsets::of(self.printed.iter().filter(|read| !received.insert(read)).map(|read| read.offset));
        let may_repeat = self.policy == ResetPolicy::Earliest && truncated.is_some();
        let mut harms = Vec::from_iter(repeated.clone().filter(|_| !may_repeat).map(PlayResult::Repeated));
        harms.extend(self.wrong_records().map(PlayResult::WrongRecords));
        let wrong_commit = self.wrong_commit.as_ref().map(|_| PlayResult::WrongCommitEpoch);
        if self.error.is_none() && self.printed.last().is_none_or(|last| last.value != LAST_VALUE) {
            // Too many wrong records can end the play before the rest of the log is due.
            harms.extend((!self.is_over()).then(|| PlayResult::Stalled(self.next_offset())));
            harms.extend(wrong_commit);
            return harms;
        }

        let surviving = readable(real_leader);
        let missing =
            surviving.iter().filter(|read| !received.contains(read) && !self.is_misread(read)).map(|read| read.offset);
        // If the application got an error, it may miss the records from the truncation offset on, but no earlier ones.
        let reported_from = self.error.as_ref().map(|_| self.truncated.first().copied().unwrap_or(0));
        let missing = missing.filter(|offset| reported_from.is_none_or(|from| *offset < from));
        let (allowed, skipped): (Vec<i64>, Vec<i64>) = missing.partition(|offset| *offset < self.reset_to);
        if self.error.is_none() || !self.printed.is_empty() {
            harms.extend(Offsets::of(skipped).map(PlayResult::Skipped));
        }
        harms.extend(wrong_commit);
        let end = match (&self.error, truncated, self.policy) {
            (Some(_), Some(truncated), _) => PlayResult::TruncationReported(truncated),
            (Some(_), None, ResetPolicy::None) if self.found_no_offset => PlayResult::Correct,
            (Some(_), None, _) => PlayResult::FalseAlarm,
            (None, Some(truncated), ResetPolicy::None) => PlayResult::TruncationNotReported(truncated),
            (None, ..) => repeated
                .map(PlayResult::ResetToEarliest)
                .or(Offsets::of(allowed).map(PlayResult::ResetToLatest))
                .unwrap_or(PlayResult::Correct),
        };
        harms.extend((harms.is_empty() || !end.is_safe()).then_some(end));
        harms
    }

    /// The printed records must be a subsequence of those sent.
    fn wrong_records(&self) -> Option<Offsets> {
        let mut remaining = self.sent.as_slice();
        let mut wrong = Vec::new();
        for read in &self.printed {
            match remaining.iter().position(|sent| sent == read) {
                Some(index) => remaining = &remaining[index + 1..],
                None => wrong.push(read.offset),
            }
        }
        Offsets::of(wrong)
    }
}

/// True if the log has records before and after `offset`, but none at it.
fn is_compacted(broker: &Broker, offset: Offset) -> bool {
    broker.view().log.windows(2).any(|pair| pair[0].offset < offset && offset < pair[1].offset)
}

/// Drops markers and aborted records. A response lists aborted transactions only under `read_committed`.
fn for_the_application(response: &Fetched) -> Vec<Read> {
    consume(Rules::STRICT, Offset(0), response.clone(), true).handed_out.iter().filter_map(Read::of).collect()
}

/// What a new consumer would read from the start of the log.
fn readable(leader: &Broker) -> Vec<Read> {
    let offset = leader.view().log.first().map_or(Offset(0), |first| first.offset);
    let fetch = Fetch { offset, current_leader_epoch: None, last_epoch: None, topic: None };
    match leader.serving_all().answer(&Question::Fetch(fetch)) {
        Answer::Fetched(Ok(response)) => for_the_application(&response),
        _ => Vec::new(),
    }
}

fn latest_offset(broker: &Broker) -> Option<Offset> {
    match broker.answer(&Question::Offset(OffsetQuestion { spec: OffsetSpec::Latest, current_leader_epoch: None })) {
        Answer::Offset(Ok(found)) => Some(found.offset),
        _ => None,
    }
}
