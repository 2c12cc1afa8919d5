//! One partition: the records that were processed, its offsets, and what the client can know about its ownership. It judges reads and commits.
//!
//! A client is never blamed for what it could not know. So the other member touches a partition only after the client
//! itself has said that it does not own it. It then commits past everything that the client has seen, and leaves two
//! unread records. A client that carries on from its old position shows at once:
//!
//! ```text
//! offset   4  5  6  7  8  9  10
//!          client   |other|unread     an old position (7) repeats, an old commit (7) rewinds, `latest` (11) skips
//! ```
//!
//! The application may get and finish records in any order. A record is lost only once a commit passes it.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use fencepost_reference::client::message::{Answer, Question};
use fencepost_reference::client::record::Entry;

use super::log::Log;
use super::rules::{Harm, Violation};
use super::seeks::Seeks;
use crate::scenarios::Partition;
use crate::serve::batch::{Batch, Response, stuck_at};
use crate::serve::clock::Moment;

/// The records that the other member adds and commits in a handover. It adds as many that it leaves unread.
const HANDOVER_RECORDS: u8 = 2;
/// The client may have sent this many fetches before it released the partition. They find no records.
const FETCHES_IN_FLIGHT: u8 = 2;
/// How long after its answer the application may still be telling its library about a record.
const STORE_TIME: Duration = Duration::from_secs(1);
/// One commit can be below the processed records because an answer overtook it. This many in a row show a wrong offset.
const LOW_COMMITS: usize = 2;

/// The client's knowledge of whether it owns the partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Knowledge {
    /// The coordinator has granted it. A KIP-848 client may still omit it from a heartbeat while it takes it on.
    Granted,
    /// The client has received an assignment without it before it ever reported it.
    Withdrawn,
    /// The client has reported it as owned.
    Claimed,
    /// The client has said that it does not own it.
    Released,
}

#[derive(Debug)]
pub struct Ledger {
    partition: Partition,
    pub log: Log,
    knowledge: Knowledge,
    /// True if the other member has not read the partition since the client last had it.
    is_due_to_other: bool,
    pub(super) committed: i64,
    /// The previous owner has processed and committed everything below this offset.
    floor: i64,
    /// True if the previous owner's commit is in an open transaction.
    pub(super) is_staged: bool,
    /// The other member has processed everything below this offset.
    start: i64,
    /// The offsets from `start` on that an application has received, apart from those that a restart has lost.
    delivered: BTreeSet<i64>,
    /// The offsets whose line has been answered, each with the time of the answer.
    processed: BTreeMap<i64, Moment>,
    /// The offset of the last answer, unless the scenario had kept the application busy with it.
    last_answer: Option<i64>,
    /// The offsets that the running process has received.
    received: BTreeSet<i64>,
    pub(super) seeks: Seeks,
    /// The offsets that the application has received, and that no release or `OffsetFetch` has offered again.
    passed: BTreeSet<i64>,
    /// The highest commit since the partition was granted.
    own_commit: i64,
    /// The number of commits in a row that rose, but stayed below the processed records.
    low_commits: usize,
    /// True if a commit has risen since the last answer.
    has_committed_since_answer: bool,
    /// The last release should have committed the records below this offset.
    owed: i64,
    /// The offsets of the batches that the client has fetched.
    sent: BTreeSet<i64>,
    /// The offset of the latest fetch, if it got only the rest of a cleaned batch.
    remnant: Option<i64>,
    fetches_in_flight: u8,
    /// The first offset of the latest `produce` step.
    pub(super) produced_at: i64,
}

impl Ledger {
    pub fn new(partition: Partition, has_batches: bool) -> Self {
        Self {
            partition,
            log: Log::new(has_batches),
            knowledge: Knowledge::Released,
            is_due_to_other: true,
            committed: 0,
            floor: 0,
            is_staged: false,
            start: 0,
            delivered: BTreeSet::new(),
            processed: BTreeMap::new(),
            last_answer: None,
            received: BTreeSet::new(),
            seeks: Seeks::default(),
            passed: BTreeSet::new(),
            own_commit: 0,
            low_commits: 0,
            has_committed_since_answer: false,
            owed: 0,
            sent: BTreeSet::new(),
            remnant: None,
            fetches_in_flight: 0,
            produced_at: 0,
        }
    }

    /// The first record from `from` on for which `is_done` is false, or else the log's end.
    fn first_open(&self, from: i64, is_done: impl Fn(&i64) -> bool) -> i64 {
        let end = self.log.end();
        self.log.records(from.max(self.start)..end).find(|offset| !is_done(offset)).unwrap_or(end)
    }

    /// The first record from `from` on that no application has received, or else the log's end.
    pub(super) fn next_from(&self, from: i64) -> i64 {
        self.first_open(from, |offset| self.delivered.contains(offset))
    }

    pub(super) fn next(&self) -> i64 {
        self.next_from(self.start)
    }

    /// The highest offset that may be committed.
    fn unprocessed(&self) -> i64 {
        self.first_open(self.start, |offset| self.processed.contains_key(offset))
    }

    pub(super) fn has_read_all(&self) -> bool {
        self.next() == self.log.end()
    }

    pub(super) fn is_new(&self, offset: i64) -> bool {
        offset >= self.start && !self.delivered.contains(&offset)
    }

    /// True if the application gets `offset` a second time, without a release in between.
    pub fn goes_back(&self, offset: i64) -> bool {
        self.seeks.has_passed(offset) && (self.received.contains(&offset) || offset < self.committed)
    }

    /// True if the client has committed `offset`, and nothing has told it to read that record again.
    pub(super) fn is_below_own_commit(&self, offset: i64) -> bool {
        offset < self.own_commit && self.passed.contains(&offset)
    }

    pub(super) fn has_uncommitted_answer(&self) -> bool {
        self.processed.range(self.committed..).next().is_some()
    }

    /// The first record that the application has left out, and a later one that it has received.
    fn overtaken(&self) -> Option<(i64, i64)> {
        let next = self.next();
        Some((next, *self.delivered.range(next..).next()?))
    }

    /// Says why the client never delivered the rest of the log, if the ledger knows.
    pub fn explain_stall(&self) -> Option<Violation> {
        let partition = self.partition;
        if let Some((next, later)) = self.overtaken() {
            let detail = format!("the application got {partition} offset {later}, but never offset {next}");
            return Some(Harm::Skip.at(partition, detail));
        }
        if self.has_read_all() {
            return None;
        }
        let (stuck, unread) = (self.remnant?, range(self.next(), self.log.end()));
        Some(
            Harm::Stall
                .at(partition, format!("the client never delivered {partition} {unread}; it {}", stuck_at(stuck))),
        )
    }

    pub(super) fn is_released(&self) -> bool {
        self.knowledge == Knowledge::Released
    }

    /// The coordinator counts the partition as assigned to the client.
    pub fn grant(&mut self) {
        if matches!(self.knowledge, Knowledge::Released | Knowledge::Withdrawn) {
            (self.knowledge, self.is_due_to_other) = (Knowledge::Granted, true);
        }
    }

    /// The client receives an assignment without the partition.
    pub fn withdraw(&mut self) {
        if self.knowledge == Knowledge::Granted {
            self.knowledge = Knowledge::Withdrawn;
        }
    }

    /// The client lists the partition among those that it owns.
    pub(super) fn claim(&mut self) {
        if !self.is_released() {
            self.knowledge = Knowledge::Claimed;
        }
    }

    /// A heartbeat does not list the partition.
    pub fn omit(&mut self) {
        if self.knowledge != Knowledge::Granted {
            self.release();
        }
    }

    pub fn release(&mut self) {
        if !self.is_released() && !self.seeks.may_be_behind() {
            // The next owner starts at this commit, even if it is the same client.
            self.floor = self.floor.max(self.committed);
        }
        (self.knowledge, self.own_commit) = (Knowledge::Released, 0);
        self.passed.clear();
        self.seeks.release();
    }

    /// The coordinator reports this committed offset. The client may resume there, even if a later commit is under way.
    pub fn offer(&mut self, committed: i64) {
        self.passed.retain(|offset| *offset < committed);
    }

    /// The client has just released the partition voluntarily, and no error has prevented a commit.
    pub fn require_commit(&mut self, is_pool: bool) {
        // An application that takes one record at a time has told its library about all but the last.
        let is_stored = |offset: &i64| {
            let may_be_storing = is_pool || self.last_answer == Some(*offset);
            self.processed.get(offset).is_some_and(|at| !may_be_storing || at.elapsed() >= STORE_TIME)
        };
        if !self.seeks.has_sought() {
            self.owed = self.first_open(self.start, is_stored);
        }
    }

    /// Call this when the records above the commit are about to be processed again, and at the end of a play.
    pub fn check_commit(&mut self, program_seeks: bool) -> Result<(), Violation> {
        if self.seeks.excuse_fall(program_seeks)? || program_seeks {
            self.owed = 0;
        }
        let Self { partition, committed, owed, .. } = *self;
        if !self.log.has_record(committed..owed) {
            return Ok(());
        }
        let mut again = self.log.records(committed..self.unprocessed().max(owed));
        let first = again.next().expect("there is such a record");
        let again = range(first, again.next_back().unwrap_or(first) + 1);
        let (harm, deed) = if self.has_committed_since_answer && self.low_commits >= LOW_COMMITS {
            (Harm::TooLow, format!("committed {partition} offset {committed} after its last record"))
        } else {
            (Harm::Uncommitted, format!("released {partition} at offset {committed}"))
        };
        self.owed = 0;
        Err(harm.at(partition, format!("the client {deed}, so the next owner repeats {again}")))
    }

    /// The program restarts. The new process must start from the commit of the old one.
    pub fn restart(&mut self) {
        self.release();
        self.floor = self.floor.max(self.committed);
        // A record whose line was not answered is lost with the process.
        self.delivered.retain(|offset| self.processed.contains_key(offset));
        self.seeks.start_afresh();
        self.received.clear();
    }

    /// The cleaner removes a record. The other member leaves the partition alone, so that the client resumes before the gap.
    pub(super) fn compact(&mut self, offset: i64) {
        self.log.remove(offset);
        self.is_due_to_other = false;
    }

    pub(super) fn is_due_to_other(&self) -> bool {
        self.is_due_to_other && self.is_released()
    }

    /// Lets the other member read. Returns the offset that it must commit.
    pub fn hand_over(&mut self) -> i64 {
        let commit = self.log.end() + i64::from(HANDOVER_RECORDS);
        self.log.append(2 * HANDOVER_RECORDS);
        (self.floor, self.start, self.committed) = (commit, commit, commit);
        (self.delivered, self.processed, self.last_answer, self.low_commits) = Default::default();
        self.seeks.start_afresh();
        self.is_due_to_other = false;
        self.fetches_in_flight = if self.sent.is_empty() { 0 } else { FETCHES_IN_FLIGHT };
        self.floor
    }

    pub(super) fn peek(&self, request: &Question) -> Response {
        let mut response = self.log.respond(request);
        if let (Question::Fetch(fetch), Answer::Fetched(Ok(fetched))) = (request, &mut response.answer)
            && self.fetches_in_flight > 0
            && fetch.offset.0 < self.floor
        {
            (fetched.records, fetched.aborted, response.batches) = Default::default();
            (fetched.high_watermark, response.last_stable) = (fetch.offset, fetch.offset);
        }
        response
    }

    pub fn respond(&mut self, request: &Question) -> Response {
        let response = self.peek(request);
        let (Question::Fetch(fetch), Answer::Fetched(Ok(_))) = (request, &response.answer) else { return response };
        self.seeks.fetch(fetch.offset.0);
        self.sent.extend(response.batches.iter().flat_map(Batch::offsets));
        self.remnant = response.has_only_a_remnant().then_some(fetch.offset.0);
        if fetch.offset.0 < self.floor {
            self.fetches_in_flight = self.fetches_in_flight.saturating_sub(1);
        }
        // A client that has jumped to the end needs one more record, so that its commit shows the gap.
        let end = self.log.end();
        if fetch.offset.0 == end && !self.sent.contains(&(end - 1)) && !self.has_read_all() && !self.is_released() {
            self.log.append(1);
        }
        response
    }

    /// The application receives a record. Call [`Self::check_commit`] afterwards.
    pub fn read(&mut self, offset: i64, may_seek: bool) -> Result<(), Violation> {
        let Self { partition, floor, own_commit, .. } = *self;
        let is_marker = self.log.written_at(offset).is_some_and(|it| matches!(it.entry, Entry::Marker { .. }));
        let is_record = self.log.has_record(offset..offset.saturating_add(1));
        let (harm, context) = if !self.sent.contains(&offset) {
            (Harm::Invention, "which no broker had sent".to_owned())
        } else if is_marker {
            (Harm::HiddenRead, "which is a transaction marker".to_owned())
        } else if !is_record && self.log.is_aborted(offset) {
            (Harm::HiddenRead, "whose transaction was aborted".to_owned())
        } else if !is_record {
            (Harm::Invention, "which the cleaner had removed".to_owned())
        } else if self.is_released() {
            (Harm::ReleasedRead, format!("after the client had released {partition}"))
        } else if offset < floor {
            (Harm::Repeat, format!("although the previous owner had committed offset {floor}"))
        } else if !may_seek && self.is_below_own_commit(offset) {
            (Harm::OwnRepeat, format!("although the client itself had committed offset {own_commit}"))
        } else {
            if self.delivered.insert(offset) {
                // The client has kept its position, and no longer is behind its commit.
                self.owed = 0;
            }
            self.passed.insert(offset);
            self.seeks.read(offset, !self.received.insert(offset));
            return Ok(());
        };
        Err(harm.at(partition, format!("the application got {partition} offset {offset}, {context}")))
    }

    /// The line for `offset` is answered, so the record counts as processed.
    pub fn answer(&mut self, offset: i64, was_busy: bool) {
        self.processed.insert(offset, Moment::now());
        (self.last_answer, self.has_committed_since_answer) = ((!was_busy).then_some(offset), false);
    }

    /// True if the commit includes only one record more than the application has printed. The library may just have
    /// handed that record over.
    pub(super) fn may_be_printing(&self, committed: i64) -> bool {
        let next = self.next();
        committed > next && !self.log.has_record(next + 1..committed) && self.sent.contains(&next)
    }

    /// True if the commit includes a record that the application has received and not finished.
    pub(super) fn passes_unanswered(&self, committed: i64) -> bool {
        committed > self.unprocessed() && self.unprocessed() < self.next()
    }

    /// The coordinator accepts a commit of the client. `fall` is the harm if it is below the client's previous commit.
    pub fn commit(&mut self, offset: i64, leader_epoch: i32, fall: Option<Harm>) -> Result<(), Violation> {
        let Self { partition, floor, committed, .. } = *self;
        let (next, processed) = (self.next(), self.unprocessed());
        let violation = |harm: Harm, context| {
            harm.at(partition, format!("the client committed {partition} offset {offset}, {context}"))
        };
        let last = self.log.written_at(offset.saturating_sub(1));
        // A lower commit does no harm if only markers and removed records lie between the two.
        let is_below = |other| offset < other && (offset < self.start || self.log.has_record(offset..other));
        let last_epoch = last.filter(|last| self.received.contains(&last.offset.0)).map(|last| last.epoch.0);
        let fall = fall.filter(|_| is_below(committed) && !self.is_staged);
        let wrong = if is_below(floor) && !self.is_staged {
            Some((Harm::Rewind, format!("although the previous owner had committed offset {floor}")))
        } else if offset > next
            && let Some((_, later)) = self.overtaken()
        {
            let skipped = range(next, later.min(offset));
            let got = format!("after the application got {partition} offset {later}");
            Some((Harm::Skip, format!("{got}, although nobody had processed {skipped}")))
        } else if offset > next && !self.sent.contains(&next) {
            Some((Harm::Skip, format!("although nobody had fetched or processed {}", range(next, offset))))
        } else if offset > next {
            Some((Harm::Ahead, format!("before the application got {}; a crash would lose data", range(next, offset))))
        } else if offset > processed {
            Some((
                Harm::Ahead,
                format!("while the application was processing offset {processed}; a crash would lose it"),
            ))
        } else {
            last_epoch.filter(|epoch| leader_epoch >= 0 && leader_epoch != *epoch).map(|epoch| {
                (
                    Harm::WrongEpoch,
                    format!("with leader epoch {leader_epoch}, although its last record has epoch {epoch}"),
                )
            })
        };
        self.seeks.carry_on(offset);
        if let Some(harm) = fall {
            self.seeks.lower_commit(offset, violation(harm, format!("after it had committed {committed}")));
        }
        if offset > committed {
            // A commit that an answer has overtaken still follows a record that the application got.
            let evidence = if last_epoch.is_some() { 1 } else { LOW_COMMITS };
            self.low_commits = if self.log.has_record(offset..processed) { self.low_commits + evidence } else { 0 };
            self.has_committed_since_answer = true;
        }
        (self.committed, self.own_commit) = (offset, self.own_commit.max(offset));
        wrong.map_or(Ok(()), |(harm, context)| Err(violation(harm, context)))
    }
}

/// Names the offsets from `start` up to, but not including, `end`.
pub(super) fn range(start: i64, end: i64) -> String {
    if start + 1 == end { format!("offset {start}") } else { format!("offsets {start} to {}", end - 1) }
}
