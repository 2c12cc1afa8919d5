//! A partition log packed into eight bytes, and the set of records that the consumer has read.
//!
//! Each epoch has one leader, which appends at increasing offsets. An epoch and an offset therefore identify a record,
//! and a log needs to store only the epoch at each offset. A recreated topic starts at epoch 0 again, so each record
//! also has a bit for its topic id. Two more bits hold its [`Kind`].

use std::fmt;

use serde::{Deserialize, Serialize};

pub use fencepost_epoch_cache::{Epoch, MAX_EPOCHS, MAX_OFFSETS, Offset, UNDEFINED};
pub use fencepost_epoch_cache::{EpochEnd, Epochs};

/// The role of a record in a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Kind {
    /// A non-transactional record.
    Plain,
    /// A data record that belongs to a transaction.
    Transactional,
    /// A COMMIT marker.
    Commit,
    /// An ABORT marker.
    Abort,
}

/// A record's leader epoch, kind and topic id, packed into one byte. The value 0 means "no record".
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Record(u8);

impl Record {
    /// Creates a record that the leader of `epoch` appends to `topic`.
    #[must_use]
    pub fn new(epoch: Epoch, kind: Kind, topic: u8) -> Self {
        Self(u8::try_from(epoch + 1).unwrap_or(1) & 7 | (kind as u8) << 3 | (topic & 1) << 5)
    }

    /// Returns the leader epoch in which the record was appended.
    #[must_use]
    pub fn epoch(self) -> Epoch {
        (self.0 & 7).cast_signed() - 1
    }

    /// Returns the topic id: 0 for the original topic, 1 for the recreated one.
    #[must_use]
    pub fn topic(self) -> u8 {
        self.0 >> 5 & 1
    }

    /// Returns the record's role in a transaction.
    #[must_use]
    pub fn kind(self) -> Kind {
        match self.0 >> 3 & 3 {
            0 => Kind::Plain,
            1 => Kind::Transactional,
            2 => Kind::Commit,
            _ => Kind::Abort,
        }
    }

    /// True for a COMMIT or ABORT marker.
    #[must_use]
    pub fn is_marker(self) -> bool {
        matches!(self.kind(), Kind::Commit | Kind::Abort)
    }

    /// Returns the bit for this record's epoch and topic within one byte of [`Seen`].
    fn bit(self) -> u8 {
        1 << (self.epoch().unsigned_abs() + 4 * self.topic())
    }
}

/// Up to eight records, one byte per offset. A broker's log has no gaps, but the consumer's view has gaps where it read
/// nothing.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Log(u64);

fn shift(offset: Offset) -> Option<u32> {
    let offset = u32::try_from(offset).ok()?;
    (offset < 8).then_some(8 * offset)
}

impl Log {
    /// Returns the packed representation, for hashing.
    #[must_use]
    pub fn word(self) -> u64 {
        self.0
    }

    /// Returns the log end offset.
    #[must_use]
    pub fn end(self) -> Offset {
        i8::try_from(8 - self.0.leading_zeros() / 8).unwrap_or(0)
    }

    /// Returns the record at `offset`, if there is one.
    #[must_use]
    pub fn get(self, offset: Offset) -> Option<Record> {
        let byte = u8::try_from(self.0 >> shift(offset)? & 0xff).unwrap_or(0);
        (byte != 0).then_some(Record(byte))
    }

    /// Stores a record at `offset`, replacing any other. Offsets outside `0..8` are ignored.
    pub fn set(&mut self, offset: Offset, record: Record) {
        if let Some(shift) = shift(offset) {
            self.0 = self.0 & !(0xff << shift) | u64::from(record.0) << shift;
        }
    }

    /// Appends a record.
    ///
    /// # Panics
    /// If the log is full. Valid bounds prevent that.
    pub fn append(&mut self, record: Record) {
        assert!(self.end() < 8, "the log has room");
        self.set(self.end(), record);
    }

    /// Truncates the log, so that only records below `offset` remain.
    pub fn cut(&mut self, offset: Offset) {
        match shift(offset) {
            Some(shift) => self.0 &= (1 << shift) - 1,
            None if offset < 0 => self.0 = 0,
            None => {}
        }
    }

    /// Returns the records with their offsets, in ascending order.
    pub fn iter(self) -> impl Iterator<Item = (Offset, Record)> {
        (0..self.end()).filter_map(move |offset| Some((offset, self.get(offset)?)))
    }

    /// Returns the end of the common prefix: the first offset at which the logs differ or one of them ends.
    #[must_use]
    pub fn common_end(self, other: Self) -> Offset {
        let end = self.end().min(other.end());
        let differing = i8::try_from((self.0 ^ other.0).trailing_zeros() / 8).unwrap_or(8);
        end.min(differing)
    }

    /// Returns the last stable offset for the high watermark `high`. This is the first offset of a transaction with no
    /// marker below `high`, or else `high`.
    #[must_use]
    pub fn last_stable(self, high: Offset) -> Offset {
        let mut open = None;
        for (offset, record) in self.iter().take_while(|(offset, _)| *offset < high) {
            match record.kind() {
                Kind::Plain => {}
                Kind::Transactional => open = open.or(Some(offset)),
                Kind::Commit | Kind::Abort => open = None,
            }
        }
        open.unwrap_or(high)
    }

    /// Returns the kind of the first marker after `offset`, or `None` if the transaction is still open.
    #[must_use]
    pub fn outcome(self, offset: Offset) -> Option<Kind> {
        self.iter().find(|(at, record)| *at > offset && record.is_marker()).map(|(_, record)| record.kind())
    }
}

impl fmt::Debug for Log {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("[")?;
        for (offset, record) in self.iter() {
            write!(formatter, " {offset}@e{}", record.epoch())?;
        }
        formatter.write_str(" ]")
    }
}

/// The set of all records that the consumer has read, as one bit per offset, epoch and topic.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Seen(u64);

impl Seen {
    /// Returns the packed representation, for hashing.
    #[must_use]
    pub fn word(self) -> u64 {
        self.0
    }

    /// Adds a record. Returns true if it was already in the set.
    pub fn note(&mut self, offset: Offset, record: Record) -> bool {
        let known = self.has(offset, record);
        if let Some(shift) = shift(offset) {
            self.0 |= u64::from(record.bit()) << shift;
        }
        known
    }

    /// True if any record at this offset was returned.
    pub(super) fn has_any(self, offset: Offset) -> bool {
        shift(offset).is_some_and(|shift| self.0 >> shift & 0xff != 0)
    }

    /// True if the consumer has read this record at `offset`.
    #[must_use]
    pub fn has(self, offset: Offset, record: Record) -> bool {
        shift(offset).is_some_and(|shift| self.0 >> shift & u64::from(record.bit()) != 0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn logs_agree_up_to_the_first_record_that_differs() {
        let mut one = Log::default();
        let mut other = Log::default();
        for epoch in [0, 0, 1] {
            one.append(Record::new(epoch, Kind::Plain, 0));
        }
        for epoch in [0, 2, 2, 2] {
            other.append(Record::new(epoch, Kind::Plain, 0));
        }
        assert_eq!((one.end(), other.end(), one.common_end(other)), (3, 4, 1));
        other.cut(1);
        assert_eq!((other.end(), one.common_end(other)), (1, 1));
        assert_eq!(one.get(2).map(Record::epoch), Some(1));
    }

    #[test]
    fn a_transaction_without_a_marker_holds_the_last_stable_offset_back() {
        let mut log = Log::default();
        log.append(Record::new(0, Kind::Plain, 0));
        log.append(Record::new(0, Kind::Transactional, 0));
        log.append(Record::new(0, Kind::Plain, 0));
        assert_eq!(log.last_stable(3), 1);
        log.append(Record::new(0, Kind::Commit, 0));
        assert_eq!(log.last_stable(3), 1);
        assert_eq!(log.last_stable(4), 4);
        assert_eq!(log.outcome(1), Some(Kind::Commit));
    }

    #[test]
    fn a_record_of_a_recreated_topic_differs_from_the_original() {
        let (old, new) = (Record::new(0, Kind::Plain, 0), Record::new(0, Kind::Plain, 1));
        let mut seen = Seen::default();
        assert!(!seen.note(2, old));
        assert!(seen.note(2, old));
        assert!(!seen.has(2, new));
    }
}
