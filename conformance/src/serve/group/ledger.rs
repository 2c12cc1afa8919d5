//! One partition: its log, its offsets, and what the client can know about its ownership. It judges reads and commits.
//!
//! A client is never blamed for what it could not know. So the other member touches a partition only after the client
//! itself has said that it does not own it. It then commits past everything that the client has seen, and leaves two
//! unread records. A client that carries on from its old position shows at once:
//!
//! ```text
//! offset   4  5  6  7  8  9  10
//!          client   |other|unread     an old position (7) repeats, an old commit (7) rewinds, `latest` (11) skips
//! ```

use std::collections::BTreeSet;
use std::ops::Range;
use std::time::Duration;

use fencepost_reference::client::leader::{Broker, BrokerSetup};
use fencepost_reference::client::message::{Answer, Fetch, Question};
use fencepost_reference::client::names::{BrokerId, LeaderEpoch};
use fencepost_reference::client::record::{Entry, Record};
use fencepost_reference::client::rules::Rules;

use super::rules::{Harm, Violation};
use super::seeks::Seeks;
use crate::scenarios::Partition;
use crate::serve::clock::Moment;
use crate::serve::phase::log_end;

/// The records that the other member adds and commits in a handover. It adds as many that it leaves unread.
const HANDOVER_RECORDS: u8 = 2;
/// The client may have sent this many fetches before it released the partition. They find no records.
const FETCHES_IN_FLIGHT: u8 = 2;
/// How long after its answer the application may still be telling its library about a record.
const STORE_TIME: Duration = Duration::from_secs(1);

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
pub(super) struct Ledger {
    partition: Partition,
    broker: Broker,
    knowledge: Knowledge,
    /// True if the other member has not read the partition since the client last had it.
    is_due_to_other: bool,
    pub(super) committed: i64,
    /// The previous owner has processed and committed everything below this offset.
    floor: i64,
    /// True if the previous owner's commit is in an open transaction.
    pub(super) is_staged: bool,
    /// The first offset that no application has received.
    pub(super) next: i64,
    /// The first offset whose line has not been answered.
    pub(super) processed: i64,
    /// When the last record was answered, unless the scenario had kept the application busy with it.
    answered_at: Option<Moment>,
    /// The offsets that the running process has received.
    received: BTreeSet<i64>,
    pub(super) seeks: Seeks,
    /// The offset that the last release should have committed.
    owed: i64,
    /// The first offset of each batch, if an append is one batch. Otherwise each record is one.
    batches: Option<BTreeSet<i64>>,
    sent: BTreeSet<i64>,
    fetches_in_flight: u8,
    /// The first offset of the latest `produce` step.
    pub(super) produced_at: i64,
}

impl Ledger {
    pub(super) fn new(partition: Partition, has_batches: bool) -> Self {
        let setup = BrokerSetup {
            broker: BrokerId(0),
            rules: Rules::STRICT,
            old_message_format: false,
            read_committed: false,
            preferred: None,
        };
        let mut broker = Broker::new(setup);
        broker.lead(LeaderEpoch(0), true);
        Self {
            partition,
            broker,
            knowledge: Knowledge::Released,
            is_due_to_other: true,
            committed: 0,
            floor: 0,
            is_staged: false,
            next: 0,
            processed: 0,
            answered_at: None,
            received: BTreeSet::new(),
            seeks: Seeks::default(),
            owed: 0,
            batches: has_batches.then(BTreeSet::new),
            sent: BTreeSet::new(),
            fetches_in_flight: 0,
            produced_at: 0,
        }
    }

    pub(super) fn end(&self) -> i64 {
        log_end(&self.broker).0
    }

    pub(super) fn leader_epoch(&self) -> LeaderEpoch {
        self.broker.view().leader_epoch
    }

    /// A clean election, after which the same broker leads.
    pub(super) fn elect(&mut self) {
        self.broker.lead(LeaderEpoch(self.leader_epoch().0 + 1), true);
    }

    /// The offsets of the batch that contains `offset`.
    fn batch_of(&self, offset: i64) -> Range<i64> {
        let Some(starts) = &self.batches else { return offset..offset + 1 };
        let end = starts.range(offset + 1..).next().copied().unwrap_or(self.end());
        starts.range(..=offset).next_back().map_or(offset, |start| *start)..end
    }

    /// The whole batches that contain `records`. Like Kafka's, the first may start below the fetch offset.
    pub(super) fn batches(&self, records: &[Record]) -> Vec<Vec<Record>> {
        let mut ranges: Vec<_> = records.iter().map(|record| self.batch_of(record.offset.0)).collect();
        ranges.dedup();
        let log = self.broker.view().log;
        let index = |offset| usize::try_from(offset).expect("the log has no gaps");
        ranges.into_iter().map(|range| log[index(range.start)..index(range.end)].to_vec()).collect()
    }

    pub(super) fn append(&mut self, count: u8) {
        let end = self.end();
        if let Some(starts) = &mut self.batches {
            starts.insert(end);
        }
        let records = (end..).take(count.into()).map(|offset| Entry::Value(format!("r{offset}")));
        self.broker.append(records.collect(), None).expect("the broker leads");
    }

    pub(super) fn is_released(&self) -> bool {
        self.knowledge == Knowledge::Released
    }

    /// The coordinator counts the partition as assigned to the client.
    pub(super) fn grant(&mut self) {
        if matches!(self.knowledge, Knowledge::Released | Knowledge::Withdrawn) {
            (self.knowledge, self.is_due_to_other) = (Knowledge::Granted, true);
        }
    }

    /// The client receives an assignment without the partition.
    pub(super) fn withdraw(&mut self) {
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
    pub(super) fn omit(&mut self) {
        if self.knowledge != Knowledge::Granted {
            self.release();
        }
    }

    pub(super) fn release(&mut self) {
        if !self.is_released() && !self.seeks.may_be_behind() {
            // The next owner starts at this commit, even if it is the same client.
            self.floor = self.floor.max(self.committed);
        }
        self.knowledge = Knowledge::Released;
        self.seeks.release();
    }

    /// The client has just released the partition voluntarily, and no error has prevented a commit.
    pub(super) fn require_commit(&mut self) {
        let may_be_storing = self.answered_at.is_some_and(|at| at.elapsed() < STORE_TIME);
        if !self.seeks.has_sought() {
            self.owed = self.processed - i64::from(may_be_storing);
        }
    }

    /// Call this when the records above the commit are about to be processed again, and at the end of a play.
    pub(super) fn check_commit(&mut self, program_seeks: bool) -> Result<(), Violation> {
        if self.seeks.excuse_fall(program_seeks)? || program_seeks {
            self.owed = 0;
        }
        let Self { partition, committed, owed, .. } = *self;
        if committed >= owed {
            return Ok(());
        }
        let again = range(committed, self.processed.max(owed));
        let detail =
            format!("the client released {partition} at offset {committed}, so the next owner repeats {again}");
        Err(Harm::Uncommitted.at(partition, detail))
    }

    /// The program restarts. The new process must start from the commit of the old one.
    pub(super) fn restart(&mut self) {
        self.release();
        self.floor = self.floor.max(self.committed);
        // A record whose line was not answered is lost with the process.
        self.next = self.processed;
        self.seeks.start_afresh();
        self.received.clear();
    }

    pub(super) fn is_due_to_other(&self) -> bool {
        self.is_due_to_other && self.is_released()
    }

    /// Lets the other member read. Returns the offset that it must commit.
    pub(super) fn hand_over(&mut self) -> i64 {
        let commit = self.end() + i64::from(HANDOVER_RECORDS);
        self.append(2 * HANDOVER_RECORDS);
        (self.floor, self.next, self.processed, self.committed) = (commit, commit, commit, commit);
        self.answered_at = None;
        self.seeks.start_afresh();
        self.is_due_to_other = false;
        self.fetches_in_flight = if self.sent.is_empty() { 0 } else { FETCHES_IN_FLIGHT };
        self.floor
    }

    pub(super) fn peek(&self, request: &Question) -> Answer {
        let Question::Fetch(fetch) = *request else { return self.broker.answer(request) };
        // Every election is clean, so the log cannot diverge.
        let mut response = self.broker.answer(&Question::Fetch(Fetch { last_epoch: None, ..fetch }));
        if let Answer::Fetched(Ok(fetched)) = &mut response
            && self.fetches_in_flight > 0
            && fetch.offset.0 < self.floor
        {
            fetched.records.clear();
            fetched.high_watermark = fetch.offset;
        }
        response
    }

    pub(super) fn respond(&mut self, request: &Question) -> Answer {
        let response = self.peek(request);
        let (Question::Fetch(fetch), Answer::Fetched(Ok(fetched))) = (request, &response) else { return response };
        self.seeks.fetch(fetch.offset.0);
        let batches = self.batches(&fetched.records);
        self.sent.extend(batches.iter().flatten().map(|record| record.offset.0));
        if fetch.offset.0 < self.floor {
            self.fetches_in_flight = self.fetches_in_flight.saturating_sub(1);
        }
        // A client that has jumped to the end needs one more record, so that the application shows the gap.
        let end = self.end();
        if fetch.offset.0 == end && self.next < end && !self.sent.contains(&(end - 1)) && !self.is_released() {
            self.append(1);
        }
        response
    }

    /// The application receives a record. Call [`Self::check_commit`] afterwards.
    pub(super) fn read(&mut self, offset: i64) -> Result<(), Violation> {
        let Self { partition, floor, next, .. } = *self;
        let (harm, context) = if !self.sent.contains(&offset) {
            (Harm::Invention, "which no broker had sent".to_owned())
        } else if self.is_released() {
            (Harm::ReleasedRead, format!("after the client had released {partition}"))
        } else if offset < floor {
            (Harm::Repeat, format!("although the previous owner had committed offset {floor}"))
        } else if offset > next {
            (Harm::Skip, format!("although nobody had processed {}", range(next, offset)))
        } else {
            self.next = next.max(offset + 1);
            self.seeks.read(offset, !self.received.insert(offset));
            if offset == next {
                // The client has kept its position, and no longer is behind its commit.
                self.owed = 0;
            }
            return Ok(());
        };
        Err(harm.at(partition, format!("the application got {partition} offset {offset}, {context}")))
    }

    /// The line for `offset` is answered, so the record counts as processed.
    pub(super) fn answer(&mut self, offset: i64, was_busy: bool) {
        self.processed = self.processed.max(offset + 1);
        self.answered_at = (!was_busy).then(Moment::now);
    }

    /// True if the commit includes only one record more than the application has printed. The library may just have
    /// handed that record over.
    pub(super) fn may_be_printing(&self, committed: i64) -> bool {
        committed == self.next + 1 && self.sent.contains(&self.next)
    }

    /// The coordinator accepts a commit of the client. `fall` is the harm if it is below the client's previous commit.
    pub(super) fn commit(&mut self, offset: i64, leader_epoch: i32, fall: Option<Harm>) -> Result<(), Violation> {
        let Self { partition, floor, next, processed, committed, .. } = *self;
        let violation = |harm: Harm, context| {
            harm.at(partition, format!("the client committed {partition} offset {offset}, {context}"))
        };
        let last = self.broker.view().log.iter().find(|record| record.offset.next().0 == offset);
        let last_epoch = last.filter(|last| self.received.contains(&last.offset.0)).map(|last| last.epoch.0);
        let (harm, context) = if offset < floor && !self.is_staged {
            (Harm::Rewind, format!("although the previous owner had committed offset {floor}"))
        } else if offset > next && !self.sent.contains(&next) {
            (Harm::Skip, format!("although nobody had fetched or processed {}", range(next, offset)))
        } else if offset > next {
            (Harm::Ahead, format!("before the application got {}; a crash would lose data", range(next, offset)))
        } else if offset > processed {
            (Harm::Ahead, format!("while the application was processing offset {processed}; a crash would lose it"))
        } else if let Some(epoch) = last_epoch.filter(|epoch| leader_epoch >= 0 && leader_epoch != *epoch) {
            (Harm::WrongEpoch, format!("with leader epoch {leader_epoch}, although its last record has epoch {epoch}"))
        } else {
            self.seeks.carry_on(offset);
            if let Some(harm) = fall.filter(|_| offset < committed && !self.is_staged) {
                self.seeks.lower_commit(offset, violation(harm, format!("after it had committed {committed}")));
            }
            self.committed = offset;
            return Ok(());
        };
        Err(violation(harm, context))
    }
}

/// Names the offsets from `start` up to, but not including, `end`.
pub(super) fn range(start: i64, end: i64) -> String {
    if start + 1 == end { format!("offset {start}") } else { format!("offsets {start} to {}", end - 1) }
}

#[cfg(test)]
mod tests {
    use fencepost_reference::client::names::Offset;

    use super::*;

    const FALL: Option<Harm> = Some(Harm::Fall);

    fn fetch(ledger: &mut Ledger, offset: i64) {
        let fetch = Fetch { offset: Offset(offset), current_leader_epoch: None, last_epoch: None, topic: None };
        ledger.respond(&Question::Fetch(fetch));
    }

    /// The client has been granted the partition, and has fetched offsets 2 and 3.
    fn fetched() -> Ledger {
        let mut ledger = Ledger::new(0.try_into().unwrap(), true);
        ledger.hand_over();
        ledger.grant();
        fetch(&mut ledger, 2);
        ledger
    }

    #[test]
    fn a_heartbeat_may_omit_a_partition_that_the_client_is_still_taking_on() {
        let mut ledger = fetched();
        ledger.omit();
        assert_eq!(ledger.read(2), Ok(()));
    }

    #[test]
    fn a_withdrawn_partition_is_released_only_by_the_clients_next_heartbeat() {
        let mut ledger = fetched();
        ledger.withdraw();
        assert_eq!(ledger.read(2), Ok(()));
        ledger.omit();
        assert_eq!(ledger.read(3).unwrap_err().harm, Harm::ReleasedRead);
    }

    /// The application has processed offsets 2 and 3 long ago, and the client has committed `offset`.
    fn processed(offset: i64) -> Ledger {
        let mut ledger = fetched();
        for offset in [2, 3] {
            ledger.read(offset).unwrap();
            ledger.answer(offset, true);
        }
        ledger.commit(offset, 0, FALL).unwrap();
        ledger
    }

    #[test]
    fn a_seek_explains_a_lower_commit_whichever_comes_first() {
        let (mut one, mut other) = (processed(4), processed(4));
        let results = [one.commit(3, 0, FALL), one.read(3), other.read(2), other.commit(3, 0, FALL)];
        assert!(results.iter().all(Result::is_ok), "{results:?}");
        assert_eq!((one.check_commit(false), other.check_commit(false)), (Ok(()), Ok(())));
    }

    #[test]
    fn a_lower_commit_without_a_seek_has_fallen_even_if_a_later_one_rises() {
        let mut ledger = processed(4);
        assert_eq!((ledger.commit(3, 0, FALL), ledger.commit(4, 0, FALL)), (Ok(()), Ok(())));
        assert_eq!(ledger.check_commit(false).unwrap_err().harm, Harm::Fall);
    }

    fn harm_of_release(mut ledger: Ledger, program_seeks: bool) -> Option<Harm> {
        ledger.release();
        ledger.require_commit();
        ledger.check_commit(program_seeks).err().map(|violation| violation.harm)
    }

    #[test]
    fn a_release_before_the_next_read_does_not_turn_a_seek_into_a_failure() {
        let in_release = Some(Harm::FallInRelease);
        for (fall, fetches, program_seeks, expected) in [
            (FALL, &[][..], false, None),
            (FALL, &[4, 4], false, None),
            (FALL, &[4, 4, 4, 3], false, None),
            (FALL, &[4, 4, 4], true, FALL),
            (in_release, &[], false, in_release),
            (in_release, &[], true, None),
            (in_release, &[3], false, None),
        ] {
            let mut ledger = processed(4);
            ledger.commit(3, 0, fall).unwrap();
            for offset in fetches {
                fetch(&mut ledger, *offset);
            }
            assert_eq!(harm_of_release(ledger, program_seeks), expected, "{fall:?}, {fetches:?}, {program_seeks}");
        }
    }

    #[test]
    fn a_seek_explains_a_release_below_the_processed_records() {
        let mut refetched = processed(3);
        fetch(&mut refetched, 3);
        assert_eq!(harm_of_release(refetched, false), None);
        assert_eq!(harm_of_release(processed(3), true), None);
    }

    #[test]
    fn a_record_that_was_just_answered_need_not_be_committed_in_a_release() {
        for (was_busy, expected) in [(false, None), (true, Some(Harm::Uncommitted))] {
            let mut ledger = processed(3);
            ledger.answer(3, was_busy);
            assert_eq!(harm_of_release(ledger, false), expected);
        }
    }

    #[test]
    fn a_restart_forgets_a_record_whose_line_was_not_answered() {
        let mut ledger = fetched();
        ledger.read(2).unwrap();
        assert_eq!(ledger.commit(3, -1, FALL).unwrap_err().harm, Harm::Ahead);
        ledger.restart();
        ledger.grant();
        assert_eq!(ledger.read(3).unwrap_err().harm, Harm::Skip);
    }
}
