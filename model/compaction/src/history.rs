//! Ghost state that remembers the facts that compaction removes from the log, so that the properties can check them.
//!
//! A record is *committed* if it is below the last stable offset and does not belong to an aborted transaction. A
//! transaction's outcome is recorded by offset when its marker is appended.

use serde::{Deserialize, Serialize};

use super::batch::{Batch, Kind, NONE};
use super::bounds::{MAX_KEYS, MAX_PRODUCERS};
use super::log::Log;

/// The history of one log. `dead` and `ended` store an offset plus 1, with 0 for none.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Truth {
    /// For each key, the removed tombstone that was its latest committed record. `deleted-key-stays-deleted` and
    /// `consumer-sees-deletion` read it.
    pub dead: [u8; MAX_KEYS],
    /// For each producer, the last marker that was removed or emptied. `marker-outlives-data` (S8) uses it.
    pub ended: [u8; MAX_PRODUCERS],
    /// The base offsets of aborted data batches, as a bit mask. The properties use it to tell committed data from
    /// aborted data.
    pub aborted: u16,
    /// For each deleted key, the time from a round's start to the swap that removed the key's last older record.
    ///
    /// `consumer-sees-deletion` (S3) subtracts it from the retention.
    pub slack: [u8; MAX_KEYS],
    /// The keys in `dead` whose tombstone was removed after `delete.retention.ms` had been raised, one bit each.
    ///
    /// `consumer-sees-deletion` and `deletion-visible-full-time` then hold the removal to the higher value.
    pub raised: u8,
}

/// A batch's bit in [`Truth::aborted`]. The steps that a trace adds to a path can write beyond the 16 offsets of the model.
fn bit(batch: &Batch) -> u16 {
    1_u16.checked_shl(batch.base.into()).unwrap_or(0)
}

impl Truth {
    /// Returns true if the batch belongs to an aborted transaction.
    #[must_use]
    pub fn is_aborted(&self, batch: &Batch) -> bool {
        self.aborted & bit(batch) != 0
    }

    /// Returns true if the batch holds committed data, given the last stable offset `stable`.
    #[must_use]
    pub fn is_committed(&self, stable: u8, batch: &Batch) -> bool {
        batch.base < stable && !batch.is_control() && !self.is_aborted(batch)
    }

    /// Returns the last stable offset, but no more than the first record of a transaction that has no marker.
    /// That is read from the batches, so a property that uses it does not trust the log's producer state.
    pub(crate) fn stable(&self, log: &Log) -> u8 {
        let stable = log.stable();
        let is_open = |data: &&Batch| {
            let ends = |marker: &Batch| marker.producer() == data.producer() && marker.is_control();
            data.last() >= self.ended[usize::from(data.producer() - 1)]
                && !log.batches.iter().any(|marker| ends(marker) && marker.base > data.base)
        };
        let below = log.batches.iter().take_while(|batch| batch.base < stable);
        let mut data = below.filter(|batch| batch.is_transactional_data() && !batch.is_empty());
        data.find(|data| data.last() >= log.start && is_open(data)).map_or(stable, |open| open.base.max(log.start))
    }

    /// Returns the first committed batch that the last stable offset hides, although no transaction before it is open.
    pub(crate) fn withheld<'a>(&self, log: &'a Log) -> Option<&'a Batch> {
        let stable = log.stable();
        if stable == log.high {
            return None;
        }
        let due = (1..).take(MAX_PRODUCERS).map(|producer| self.first_undecided(log, producer)).fold(log.high, u8::min);
        log.batches.iter().find(|batch| batch.last() >= stable && !batch.is_empty() && self.is_committed(due, batch))
    }

    /// Returns the offset at which the producer's state holds back the last stable offset. If a replicated marker has ended
    /// that transaction, returns the start of the next undecided one, or [`NONE`].
    ///
    /// Data that has lost its marker counts as undecided, because `marker-outlives-data` reports it.
    fn first_undecided(&self, log: &Log, producer: u8) -> u8 {
        let claimed = log.producer(producer).open.min(log.producer(producer).undecided);
        let mut first = if claimed < self.ended[usize::from(producer - 1)] { NONE } else { claimed };
        let replicated = log.batches.iter().filter(|batch| (claimed..log.high).contains(&batch.base));
        for batch in replicated.filter(|batch| batch.producer() == producer) {
            if batch.is_transactional_data() {
                first = first.min(batch.base);
            } else if batch.is_control() && !batch.is_empty() {
                first = NONE;
            }
        }
        first
    }

    /// Returns the offset of the key's latest committed record in the log, and true if that record is a tombstone.
    #[must_use]
    pub fn newest(&self, log: &Log, key: u8) -> Option<(u8, bool)> {
        let stable = log.stable();
        log.batches.iter().rev().find_map(|batch| {
            let latest = batch.latest(key)?;
            self.is_committed(stable, batch).then_some(latest)
        })
    }

    /// If the key is currently deleted, returns the offset of its tombstone, even if the cleaner has removed it.
    #[must_use]
    pub fn deleted_at(&self, log: &Log, key: u8) -> Option<u8> {
        let gone = self.dead[usize::from(key)].checked_sub(1);
        match self.newest(log, key) {
            Some((offset, tombstone)) if gone.is_none_or(|gone| offset > gone) => tombstone.then_some(offset),
            _ => gone,
        }
    }

    /// Returns the offset after the producer's last marker, even if the cleaner has removed that marker.
    ///
    /// A snapshot can make the log believe that an earlier transaction is still open. The producer and its coordinator
    /// know that its current transaction starts at or after this offset.
    pub(crate) fn after_last_marker(&self, log: &Log, producer: u8) -> u8 {
        let marker = log.batches.iter().rfind(|batch| batch.is_control() && batch.producer() == producer);
        marker.map_or(0, Batch::next).max(self.ended[usize::from(producer - 1)])
    }

    /// True if the key's tombstone was removed, but the log still has an older committed record of that key.
    pub(crate) fn is_resurrected(&self, log: &Log, key: u8) -> bool {
        let gone = self.dead[usize::from(key)];
        gone != 0 && self.newest(log, key).is_some_and(|(offset, _)| (log.start..gone - 1).contains(&offset))
    }

    /// Adds the leader's history to that of a follower whose log ends at `end`.
    pub(super) fn learn(&mut self, leader: &Self, end: u8) {
        self.aborted |= leader.aborted;
        for (mine, known) in self.ended.iter_mut().zip(leader.ended) {
            *mine = (*mine).max(known);
        }
        // A tombstone that the leader removed counts as missed only once the follower has fetched past its offset.
        for (mine, known) in self.dead.iter_mut().zip(leader.dead).filter(|(_, known)| *known <= end) {
            *mine = (*mine).max(known);
        }
    }

    /// Records the outcome of the producer's transaction that started at offset `first`.
    pub fn decide(&mut self, log: &Log, producer: u8, first: u8, commit: bool) {
        if commit {
            return;
        }
        for batch in log.batches.iter().filter(|batch| batch.base >= first && batch.producer() == producer) {
            if batch.kind() == Kind::Transactional {
                self.aborted |= bit(batch);
            }
        }
    }

    /// Records the tombstones that `before` has and `after` lacks. Returns true if a key lost its latest value, which
    /// violates `latest-value-kept`.
    pub(crate) fn note_losses(&mut self, keys: u8, before: &Log, after: &Log) -> bool {
        let mut lost = false;
        for key in 0..keys {
            let dead = &mut self.dead[usize::from(key)];
            let gone = *dead;
            let (old, new) = (self.newest(before, key), self.newest(after, key));
            let Some((offset, tombstone)) = old else { continue };
            if offset < gone || new.is_some_and(|(newest, _)| newest >= offset) {
                continue;
            }
            if tombstone {
                self.dead[usize::from(key)] = offset + 1;
            } else if offset >= after.start {
                lost = true;
            }
        }
        lost
    }

    /// Drops history that no property needs any more, so that it does not distinguish equivalent states.
    ///
    /// A deletion is dropped once its key has a newer committed record. If `alone` is true, there is no other replica,
    /// so the outcomes of removed batches are dropped too.
    pub(crate) fn tidy(&mut self, keys: u8, alone: bool, log: &Log) {
        for key in 0..keys {
            let gone = self.dead[usize::from(key)];
            if gone != 0 && self.newest(log, key).is_some_and(|(newest, _)| newest >= gone) {
                self.dead[usize::from(key)] = 0;
            }
            if self.dead[usize::from(key)] == 0 {
                self.raised &= !(1 << key);
            }
            if self.slack[usize::from(key)] != 0 && self.deleted_at(log, key).is_none() {
                self.slack[usize::from(key)] = 0;
            }
        }
        if alone && self.aborted != 0 {
            let mut there = 0_u16;
            for batch in log.batches.iter().filter(|batch| batch.is_transactional_data()) {
                there |= bit(batch);
            }
            self.aborted &= there;
        }
    }

    /// Drops the history at and after offset `to`, because the log was truncated there.
    pub(crate) fn forget_from(&mut self, to: u8) {
        for offset in self.dead.iter_mut().chain(&mut self.ended) {
            if *offset > to {
                *offset = 0;
            }
        }
        self.aborted &= 1_u16.checked_shl(u32::from(to)).map_or(u16::MAX, |above| above - 1);
    }
}

#[cfg(test)]
mod tests {
    use super::super::batch::Record;
    use super::*;

    #[test]
    fn a_transaction_is_open_until_its_marker_whatever_the_producer_state_says() {
        let record = [Record { key: 0, tombstone: false }];
        let mut log = Log::new(1);
        log.batches.push(Batch::data(0, Kind::Plain, 0, 0, &record));
        log.batches.push(Batch::data(1, Kind::Transactional, 1, 0, &record));
        (log.end, log.high) = (2, 2);
        assert_eq!((log.stable(), Truth::default().stable(&log)), (2, 1));
        log.batches.push(Batch::marker(2, true, 1, 0));
        (log.end, log.high) = (3, 3);
        assert_eq!(Truth::default().stable(&log), 3);
    }

    #[test]
    fn a_replicated_marker_ends_its_transaction_whatever_the_producer_state_says() {
        let record = [Record { key: 0, tombstone: false }];
        let withheld = |truth: Truth, log: &Log| truth.withheld(log).map(|batch| batch.base);
        let mut log = Log::new(1);
        log.batches.extend([Batch::data(1, Kind::Plain, 0, 0, &record), Batch::marker(2, true, 1, 0)]);
        (log.end, log.high, log.producers[0].open) = (3, 2, 0);
        assert_eq!(withheld(Truth::default(), &log), None);
        log.high = 3;
        assert_eq!(withheld(Truth::default(), &log), Some(1));
        log.batches.pop();
        assert_eq!(withheld(Truth::default(), &log), None);
        assert_eq!(withheld(Truth { ended: [3, 0], ..Truth::default() }, &log), Some(1));
    }
}
