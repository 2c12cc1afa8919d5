//! A compact representation of a replica's log (`docs/protocols/replication.md` 1.1).
//!
//! Offsets and epochs are small signed numbers, with -1 for "undefined" as in Kafka. A record takes one byte, and a log
//! or a fetch response holds at most eight records.

use std::fmt;

pub use fencepost_epoch_cache::{Epoch, MAX_EPOCHS, MAX_OFFSETS, Offset, UNDEFINED};
use serde::{Deserialize, Serialize};

/// The maximum number of brokers in a configuration.
pub const MAX_BROKERS: usize = 4;
/// All possible broker ids.
pub const BROKERS: [u8; MAX_BROKERS] = [0, 1, 2, 3];

/// A record in one byte: its leader epoch, a unique id, and a flag that joins it to the previous record's batch.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Record(u8);

impl Record {
    /// The absence of a record, in a gap or beyond the log end.
    pub const NONE: Self = Self(0);
    const CONTINUES: u8 = 1 << 7;

    /// Creates record number `count` of the broker `writer`, appended in leader epoch `epoch`.
    ///
    /// `epoch` is [`UNDEFINED`] for message formats before 0.11. `continues` puts the record in the previous record's
    /// batch.
    ///
    /// # Panics
    /// If the epoch is above 6, or the writer or the count is above 3.
    #[must_use]
    pub fn new(epoch: Epoch, writer: u8, count: u8, continues: bool) -> Self {
        // The byte stores the epoch plus 1. It never equals `NONE`, because records without an epoch are counted from
        // 1.
        let epoch = (epoch + 1).cast_unsigned();
        assert!(epoch < 8 && writer < 4 && count < 4, "the record fits a byte");
        Self(if continues { Self::CONTINUES } else { 0 } | epoch << 4 | writer << 2 | count)
    }

    /// Creates the record that `writer` appends after `count` earlier ones. Records without an epoch are numbered from
    /// 1.
    #[must_use]
    pub fn written(epoch: Epoch, writer: u8, count: u8, continues: bool) -> Self {
        Self::new(epoch, writer, if epoch == UNDEFINED { count + 1 } else { count }, continues)
    }

    /// Returns the leader epoch in which the record was written, or [`UNDEFINED`] for an old message format.
    #[must_use]
    pub fn epoch(self) -> Epoch {
        (self.0 >> 4 & 7).cast_signed() - 1
    }

    /// Returns the broker that appended the record as the leader.
    #[must_use]
    pub fn writer(self) -> u8 {
        self.0 >> 2 & 3
    }

    /// Returns the record's unique id, which combines the writer and its record number.
    #[must_use]
    pub fn id(self) -> u8 {
        self.0 & 0xf
    }

    /// Returns true if the record is in the same batch as the previous record.
    #[must_use]
    pub fn continues(self) -> bool {
        self.0 & Self::CONTINUES != 0
    }

    /// Returns the packed byte, for hashing.
    #[must_use]
    pub fn byte(self) -> u8 {
        self.0
    }
}

/// A range of records: either a replica's log or the contents of a fetch response.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Log {
    /// The log start offset. In a fetch response, it is the base offset of the first batch.
    pub start: Offset,
    /// The log end offset, at which the next record is appended.
    pub end: Offset,
    records: [Record; MAX_OFFSETS],
}

impl fmt::Debug for Log {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "[")?;
        for (offset, record) in self.iter() {
            write!(formatter, " {offset}:{}/e{}", record.id(), record.epoch())?;
        }
        write!(formatter, " ]")
    }
}

fn at(offset: Offset) -> usize {
    usize::try_from(offset).unwrap_or(usize::MAX)
}

impl Log {
    /// Creates an empty log that starts and ends at `offset`.
    #[must_use]
    pub fn empty(offset: Offset) -> Self {
        Self { start: offset, end: offset, records: [Record::NONE; MAX_OFFSETS] }
    }

    /// Returns the record at `offset`, or `None` in a gap or outside the log.
    #[must_use]
    pub fn get(&self, offset: Offset) -> Option<Record> {
        if offset < self.start || offset >= self.end {
            return None;
        }
        self.records.get(at(offset)).copied().filter(|record| *record != Record::NONE)
    }

    /// Returns each record with its offset, in ascending order.
    pub fn iter(&self) -> impl Iterator<Item = (Offset, Record)> + '_ {
        (self.start..self.end).filter_map(|offset| Some((offset, self.get(offset)?)))
    }

    /// True if the log is empty, or only has a hole.
    #[must_use]
    pub fn has_no_records(&self) -> bool {
        self.iter().next().is_none()
    }

    /// Returns true if `records` more records fit below [`MAX_OFFSETS`].
    #[must_use]
    pub fn has_room_for(&self, records: u8) -> bool {
        at(self.end) + usize::from(records) <= MAX_OFFSETS
    }

    /// Appends a record at the log end offset. Does nothing if the log is full.
    pub fn append(&mut self, record: Record) {
        if let Some(place) = self.records.get_mut(at(self.end)) {
            *place = record;
            self.end += 1;
        }
    }

    /// Removes the records at and after `offset`, which should be a batch boundary. Returns true if the log became
    /// shorter.
    pub fn cut(&mut self, offset: Offset) -> bool {
        if offset >= self.end {
            return false;
        }
        self.records.iter_mut().skip(at(offset)).for_each(|record| *record = Record::NONE);
        self.end = offset;
        self.start = self.start.min(offset);
        true
    }

    /// Raises the log end offset to `offset`, leaving a gap. Never lowers it.
    pub fn end_at(&mut self, offset: Offset) {
        self.end = self.end.max(offset);
    }

    /// Removes a hole at the end. The log end offset is not stored, so a restart finds it after the last batch.
    pub(super) fn close_hole_at_end(&mut self) {
        self.end = self.iter().last().map_or(self.start, |(offset, _)| offset + 1);
    }

    /// Removes the records below `offset` and makes it the log start offset.
    pub(crate) fn cut_start(&mut self, offset: Offset) {
        self.records.iter_mut().take(at(offset)).for_each(|record| *record = Record::NONE);
        self.start = offset;
    }

    /// Returns the base offset of the batch that contains `offset`.
    #[must_use]
    pub fn base_of(&self, offset: Offset) -> Offset {
        let mut base = offset;
        while self.get(base).is_some_and(Record::continues) {
            base -= 1;
        }
        base
    }

    /// Returns the records for a fetch at `offset`, starting with the whole batch that contains it.
    #[must_use]
    pub fn from(&self, offset: Offset) -> Self {
        let mut part = *self;
        part.cut_start(self.base_of(offset));
        part
    }

    /// Returns the end of the two logs' common prefix, comparing from the higher log start offset.
    #[must_use]
    pub fn common_end(&self, other: &Self) -> Offset {
        let start = self.start.max(other.start);
        let end = self.end.min(other.end);
        (start..end).find(|offset| self.get(*offset) != other.get(*offset)).unwrap_or(end.max(start))
    }

    /// Returns the records and both offsets as bytes, for hashing.
    #[must_use]
    #[deny(unused_variables)]
    pub fn image(&self) -> [u8; MAX_OFFSETS + 2] {
        let Self { start, end, records } = *self;
        let mut image = [0; MAX_OFFSETS + 2];
        for (byte, record) in image.iter_mut().zip(&records) {
            *byte = record.byte();
        }
        image[MAX_OFFSETS] = start.cast_unsigned();
        image[MAX_OFFSETS + 1] = end.cast_unsigned();
        image
    }
}
