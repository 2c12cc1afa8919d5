//! A partition's log in a group scenario, and the records in it that an application must get.

use std::collections::BTreeSet;
use std::ops::Range;

use fencepost_reference::client::leader::{Broker, BrokerSetup};
use fencepost_reference::client::message::{Answer, Fetch, Question};
use fencepost_reference::client::names::{BrokerId, LeaderEpoch};
use fencepost_reference::client::record::{Entry, Record};
use fencepost_reference::client::rules::Rules;

use crate::scenarios::{Produce, Transaction};
use crate::serve::batch::{Batch, Response};
use crate::serve::phase::log_end;

#[derive(Debug)]
pub struct Log {
    /// Has every record that was written, including those that the cleaner has removed.
    broker: Broker,
    batches: Vec<Batch>,
    /// True if an append is one batch. Otherwise each record of a plain append is one.
    has_batches: bool,
    /// The offsets of the data that the cleaner has left.
    data: BTreeSet<i64>,
    aborted: BTreeSet<i64>,
    /// The isolation level of the client's latest fetch.
    pub(super) read_committed: bool,
}

impl Log {
    pub(super) fn new(has_batches: bool) -> Self {
        let setup = BrokerSetup {
            broker: BrokerId(0),
            rules: Rules::STRICT,
            old_message_format: false,
            read_committed: true,
            preferred: None,
        };
        let mut broker = Broker::new(setup);
        broker.lead(LeaderEpoch(0), true);
        let (data, aborted) = Default::default();
        Self { broker, batches: Vec::new(), has_batches, data, aborted, read_committed: true }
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

    fn write(&mut self, entries: Vec<Entry>, producer: Option<&str>) -> Vec<Record> {
        let known = self.broker.view().log.len();
        self.broker.append(entries, producer).expect("the broker leads");
        self.broker.view().log[known..].to_vec()
    }

    fn write_data(&mut self, count: u8, producer: Option<&str>) -> Vec<Record> {
        let offsets = self.end()..self.end() + i64::from(count);
        self.data.extend(offsets.clone());
        self.write(offsets.map(|offset| Entry::Value(format!("r{offset}"))).collect(), producer)
    }

    pub fn append(&mut self, count: u8) {
        let written = self.write_data(count, None);
        let size = if self.has_batches { written.len() } else { 1 };
        self.batches.extend(written.chunks(size).map(|records| Batch::whole(records.to_vec())));
    }

    pub fn produce(&mut self, produce: &Produce) {
        let Produce { records, ref compacted, idempotent, transaction, .. } = *produce;
        if compacted.is_empty() && !idempotent && transaction.is_none() {
            return self.append(records);
        }
        let (base, is_cleaned) = (self.end(), transaction == Some(Transaction::Cleaned));
        let producer = transaction.map(|_| format!("transactional {base}"));
        let written = self.write_data(records, producer.as_deref());
        let removed = (0..records).filter(|index| is_cleaned || compacted.contains(index));
        let removed: BTreeSet<i64> = removed.map(|index| base + i64::from(index)).collect();
        self.data.retain(|offset| !removed.contains(offset));
        if transaction == Some(Transaction::Abort) {
            self.aborted.extend(base..self.end());
        }
        let is_last_of_producer = (idempotent || transaction.is_some()) && !is_cleaned;
        self.batches.push(Batch { removed, is_last_of_producer, ..Batch::whole(written) });
        if let Some(transaction) = transaction {
            let removed = is_cleaned.then(|| self.end()).into_iter().collect();
            let marker = Entry::Marker { committed: transaction != Transaction::Abort };
            let written = self.write(vec![marker], producer.as_deref());
            self.batches.push(Batch { removed, is_last_of_producer: is_cleaned, ..Batch::whole(written) });
        }
    }

    /// Appends a record that supersedes the one at `offset`, which the cleaner then removes.
    pub(super) fn remove(&mut self, offset: i64) {
        self.append(1);
        self.data.remove(&offset);
        let batch = self.batches.iter_mut().find(|batch| batch.offsets().contains(&offset));
        batch.expect("the record was fetched").removed.insert(offset);
    }

    /// The offsets in `range` whose records the application must get.
    pub(super) fn records(&self, range: Range<i64>) -> impl DoubleEndedIterator<Item = i64> {
        let data = self.data.range(range.start..range.end.max(range.start)).copied();
        data.filter(|offset| !(self.read_committed && self.aborted.contains(offset)))
    }

    pub(super) fn has_record(&self, range: Range<i64>) -> bool {
        self.records(range).next().is_some()
    }

    pub(super) fn written_at(&self, offset: i64) -> Option<&Record> {
        self.broker.view().log.get(usize::try_from(offset).ok()?)
    }

    pub(super) fn is_aborted(&self, offset: i64) -> bool {
        self.aborted.contains(&offset)
    }

    pub(super) fn respond(&self, request: &Question) -> Response {
        let Question::Fetch(fetch) = *request else { return self.broker.answer(request).into() };
        // Every election is clean, so the log cannot diverge.
        let mut answer = self.broker.answer(&Question::Fetch(Fetch { last_epoch: None, ..fetch }));
        if let Answer::Fetched(Ok(fetched)) = &mut answer {
            fetched.aborted.retain(|_| self.read_committed);
        }
        Response::batched(answer, request, self.broker.view().log, &self.batches, usize::MAX)
    }
}
