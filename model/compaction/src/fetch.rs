//! Serves a consumer's fetch (`UnifiedLog#read`).

use smallvec::SmallVec;

use super::Setting;
use super::batch::{Batch, Kind, Record};
use super::bounds::Isolation;
use super::broker::Broker;
use super::labels::{Label, Labels};
use super::log::is_listed;
use super::message::Msg;

impl Broker {
    /// Serves a consumer's fetch with the batch that contains `from`, or with the next batch after a gap. The response lists
    /// the aborted transactions that Kafka's search of the index finds.
    pub fn read(&self, setting: &Setting, isolation: Isolation, from: u8, labels: &mut Labels) -> Msg {
        self.read_listing(isolation, from, |batch| self.log.search_stops_before(setting, batch).is_none(), labels)
    }

    /// Like [`Self::read`], but the response lists every aborted transaction in the index.
    pub fn read_whole_index(&self, isolation: Isolation, from: u8, labels: &mut Labels) -> Msg {
        self.read_listing(isolation, from, |_| true, labels)
    }

    fn read_listing(
        &self,
        isolation: Isolation,
        from: u8,
        finds_entry: impl Fn(&Batch) -> bool,
        labels: &mut Labels,
    ) -> Msg {
        let end = match isolation {
            Isolation::ReadCommitted => self.log.stable(),
            Isolation::ReadUncommitted => self.log.high,
        };
        let time = self.clock;
        let from = from.max(self.log.start);
        let Some(batch) = self.log.batches.iter().find(|batch| batch.last() >= from && batch.base.max(from) < end)
        else {
            // A consumer takes its next position only from the batches that it receives.
            return Msg::Fetched { batch: None, next: from, end, time };
        };
        if batch.base > from {
            labels.mark(Label::ReadGap);
        }
        let aborted = isolation == Isolation::ReadCommitted && is_listed(&self.log, batch) && finds_entry(batch);
        let records: SmallVec<Record, 2> = if batch.is_control() || aborted {
            SmallVec::new()
        } else {
            batch.records().filter(|(at, _)| batch.base + at >= from).map(|(_, record)| record).collect()
        };
        labels.mark(match (aborted, batch.is_empty()) {
            (_, true) => Label::ReadEmptied,
            (true, _) => Label::ReadAborted,
            _ => Label::ReadRecord,
        });
        let first = batch.records().map(|(at, _)| batch.base + at).find(|offset| *offset >= from);
        let seen =
            if records.is_empty() { None } else { first.map(|first| Batch::data(first, Kind::Plain, 0, 0, &records)) };
        Msg::Fetched { batch: seen, next: batch.next(), end, time }
    }
}
