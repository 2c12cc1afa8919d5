//! With `refetches_tail`, a follower fetches again what it has recovered after a crash, and replaces it with the leader's
//! records (KAFKA-21650; `UnifiedLog#resolveUnverifiedRecoveryFetchOffset`).

use super::broker::Handler;
use super::log::{Log, UNDEFINED};

impl Handler<'_> {
    /// Moves the fetch position back to the unverified records. Those below the high watermark need no check.
    pub(super) fn rewind_to_unverified(&mut self) {
        let broker = &mut *self.broker;
        if broker.unverified == UNDEFINED {
            return;
        }
        let floor = broker.unverified.max(broker.high);
        let first = broker.log.iter().map(|(offset, _)| broker.log.base_of(offset)).find(|base| *base >= floor);
        broker.unverified = first.unwrap_or(UNDEFINED);
        let Some(offset) = first else { return };
        broker.entry.offset = broker.entry.offset.min(offset);
        let before = broker.epochs.iter().rev().find(|(_, start)| *start < broker.entry.offset);
        broker.entry.last = before.map_or(broker.epochs.latest(), |(epoch, _)| epoch);
    }

    /// Drops the unverified records if the response replaces them. Returns false if they stay, because it is empty.
    pub(super) fn drops_unverified(&mut self, records: &Log) -> bool {
        let first = records.iter().next().filter(|(_, record)| record.epoch() <= self.broker.entry.epoch);
        let Some((offset, _)) = first else { return false };
        self.broker.unverified = UNDEFINED;
        self.truncate(offset.max(self.broker.high), true);
        self.broker.entry.offset = self.broker.log.end;
        true
    }
}
