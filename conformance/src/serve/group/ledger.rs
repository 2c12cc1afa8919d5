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

use fencepost_reference::client::leader::{Broker, BrokerSetup};
use fencepost_reference::client::message::{Answer, Fetch, Question};
use fencepost_reference::client::names::{BrokerId, LeaderEpoch};
use fencepost_reference::client::record::Entry;
use fencepost_reference::client::rules::Rules;

use super::rules::{Harm, Violation};
use crate::scenarios::Partition;
use crate::serve::phase::log_end;

pub(super) const LEADER_EPOCH: LeaderEpoch = LeaderEpoch(0);
/// The records that the other member adds and commits in a handover. It adds as many that it leaves unread.
const HANDOVER_RECORDS: u8 = 2;
/// The client may have sent this many fetches before it released the partition. They find no records.
const FETCHES_IN_FLIGHT: u8 = 2;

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
    sent: BTreeSet<i64>,
    fetches_in_flight: u8,
    /// The first offset of the latest `produce` step.
    pub(super) produced_at: i64,
}

impl Ledger {
    pub(super) fn new(partition: Partition) -> Self {
        let setup = BrokerSetup {
            broker: BrokerId(0),
            rules: Rules::STRICT,
            old_message_format: false,
            read_committed: false,
            preferred: None,
        };
        let mut broker = Broker::new(setup);
        broker.lead(LEADER_EPOCH, true);
        Self {
            partition,
            broker,
            knowledge: Knowledge::Released,
            is_due_to_other: true,
            committed: 0,
            floor: 0,
            is_staged: false,
            next: 0,
            sent: BTreeSet::new(),
            fetches_in_flight: 0,
            produced_at: 0,
        }
    }

    pub(super) fn end(&self) -> i64 {
        log_end(&self.broker).0
    }

    pub(super) fn append(&mut self, count: u8) {
        let records = (self.end()..).take(count.into()).map(|offset| Entry::Value(format!("r{offset}")));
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
        self.knowledge = Knowledge::Released;
    }

    /// The program restarts. The new process must start from the commit of the old one.
    pub(super) fn restart(&mut self) {
        self.release();
        self.floor = self.floor.max(self.committed);
    }

    pub(super) fn is_due_to_other(&self) -> bool {
        self.is_due_to_other && self.is_released()
    }

    /// Lets the other member read. Returns the offset that it must commit.
    pub(super) fn hand_over(&mut self) -> i64 {
        self.append(HANDOVER_RECORDS);
        (self.floor, self.next, self.committed) = (self.end(), self.end(), self.end());
        self.append(HANDOVER_RECORDS);
        self.is_due_to_other = false;
        self.fetches_in_flight = if self.sent.is_empty() { 0 } else { FETCHES_IN_FLIGHT };
        self.floor
    }

    pub(super) fn peek(&self, request: &Question) -> Answer {
        let Question::Fetch(fetch) = *request else { return self.broker.answer(request) };
        // The log has one epoch, so it cannot diverge.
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
        self.sent.extend(fetched.records.iter().map(|record| record.offset.0));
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

    /// The application receives a record.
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
            return Ok(());
        };
        Err(harm.at(partition, format!("the application got {partition} offset {offset}, {context}")))
    }

    /// True if the commit includes only one record more than the application has printed. The library may just have
    /// handed that record over.
    pub(super) fn may_be_printing(&self, committed: i64) -> bool {
        committed == self.next + 1 && self.sent.contains(&self.next)
    }

    /// The coordinator accepts a commit of the client.
    pub(super) fn commit(&mut self, offset: i64) -> Result<(), Violation> {
        let Self { partition, floor, next, .. } = *self;
        let (harm, context) = if offset < floor && !self.is_staged {
            (Harm::Rewind, format!("although the previous owner had committed offset {floor}"))
        } else if offset > next && !self.sent.contains(&next) {
            (Harm::Skip, format!("although nobody had fetched or processed {}", range(next, offset)))
        } else if offset > next {
            (Harm::Ahead, format!("before the application got {}; a crash would lose data", range(next, offset)))
        } else {
            self.committed = offset;
            return Ok(());
        };
        Err(harm.at(partition, format!("the client committed {partition} offset {offset}, {context}")))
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

    /// The client has been granted the partition, and has fetched offsets 2 and 3.
    fn fetched() -> Ledger {
        let mut ledger = Ledger::new(0.try_into().unwrap());
        ledger.hand_over();
        ledger.grant();
        let fetch = Fetch { offset: Offset(2), current_leader_epoch: None, last_epoch: None, topic: None };
        ledger.respond(&Question::Fetch(fetch));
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

    #[test]
    fn an_owner_may_repeat_its_own_records_and_lower_its_own_commit() {
        let mut ledger = fetched();
        let results = [ledger.read(2), ledger.read(3), ledger.commit(4), ledger.commit(3), ledger.read(2)];
        assert!(results.iter().all(Result::is_ok), "{results:?}");
    }
}
