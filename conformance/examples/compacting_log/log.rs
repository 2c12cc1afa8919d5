//! The code under test: a compacted log in memory, without producers or transactions. It knows nothing of fencepost.
//!
//! A consumer that has read a value must also read the tombstone that deletes it. So the cleaner keeps a tombstone for
//! `delete.retention.ms` after it has removed the key's older values (KIP-534).

use std::collections::BTreeMap;
use std::ops::Range;

/// Decides when the cleaner removes a tombstone.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Expiry {
    /// A cleaning round gives the tombstone a deadline, which never moves.
    DeleteHorizon,
    /// The bug before KIP-534: its segment must be older than the last clean one, by the retention. An old tombstone then
    /// goes at once (KAFKA-4545), and one in a merged segment never (KAFKA-8522).
    SegmentAge,
}

pub(crate) struct Record {
    pub(crate) offset: i64,
    pub(crate) key: String,
    /// `None` makes the record a tombstone.
    pub(crate) value: Option<String>,
    delete_horizon_ms: Option<i64>,
}

#[derive(Default)]
struct Segment {
    base: i64,
    modified_ms: i64,
    records: Vec<Record>,
}

pub(crate) struct Log {
    pub(crate) now_ms: i64,
    pub(crate) high_watermark: i64,
    delete_retention_ms: i64,
    expiry: Expiry,
    closed: Vec<Segment>,
    active: Segment,
    end: i64,
    first_dirty: i64,
}

impl Log {
    pub(crate) fn new(now_ms: i64, delete_retention_ms: i64, expiry: Expiry) -> Self {
        let (closed, active) = Default::default();
        Self { now_ms, high_watermark: 0, delete_retention_ms, expiry, closed, active, end: 0, first_dirty: 0 }
    }

    pub(crate) fn end(&self) -> i64 {
        self.end
    }

    pub(crate) fn append(&mut self, key: String, value: Option<String>) {
        self.active.records.push(Record { offset: self.end, key, value, delete_horizon_ms: None });
        self.active.modified_ms = self.now_ms;
        self.end += 1;
    }

    pub(crate) fn roll(&mut self) {
        if !self.active.records.is_empty() {
            self.closed.push(std::mem::replace(&mut self.active, Segment { base: self.end, ..Segment::default() }));
        }
    }

    pub(crate) fn read(&self, offsets: Range<i64>) -> impl Iterator<Item = &Record> {
        self.segments().flat_map(|segment| &segment.records).filter(move |record| offsets.contains(&record.offset))
    }

    fn segments(&self) -> impl Iterator<Item = &Segment> {
        self.closed.iter().chain([&self.active])
    }

    /// The offsets of the closed segments that are replicated and have never been cleaned.
    fn dirty(&self) -> Range<i64> {
        let bases = self.segments().map(|segment| segment.base);
        self.first_dirty..bases.filter(|base| *base <= self.high_watermark).fold(self.first_dirty, i64::max)
    }

    /// The latest dirty offset of each key.
    fn offset_map(&self) -> BTreeMap<String, i64> {
        self.read(self.dirty()).map(|record| (record.key.clone(), record.offset)).collect()
    }

    /// Removes the superseded records and the expired tombstones from the clean and the dirty segments.
    pub(crate) fn clean(&mut self) {
        let (dirty, latest) = (self.dirty(), self.offset_map());
        let last_clean_ms = self.closed.iter().rfind(|it| it.base < dirty.start).map(|it| it.modified_ms);
        for segment in self.closed.iter_mut().filter(|segment| segment.base < dirty.end) {
            segment.records.retain(|record| latest.get(&record.key).is_none_or(|offset| *offset == record.offset));
            segment.records.retain_mut(|record| match (self.expiry, record.delete_horizon_ms) {
                _ if record.value.is_some() => true,
                (Expiry::SegmentAge, _) => {
                    last_clean_ms.is_none_or(|clean_ms| clean_ms - segment.modified_ms < self.delete_retention_ms)
                }
                (Expiry::DeleteHorizon, Some(horizon_ms)) => self.now_ms < horizon_ms,
                (Expiry::DeleteHorizon, None) => {
                    // A dirty tombstone's older values are readable until this round ends, so the next one sets its horizon.
                    let is_clean = record.offset < dirty.start;
                    record.delete_horizon_ms = is_clean.then(|| self.now_ms.saturating_add(self.delete_retention_ms));
                    true
                }
            });
        }
        self.first_dirty = dirty.end;
        self.merge_clean_segments();
    }

    /// Merges clean segments of the same hour. As in Kafka, the result gets the modification time of its newest part.
    fn merge_clean_segments(&mut self) {
        const HOUR_MS: i64 = 3_600_000;
        self.closed.dedup_by(|newer, older| {
            let merges = newer.base < self.first_dirty && newer.modified_ms / HOUR_MS == older.modified_ms / HOUR_MS;
            if merges {
                older.modified_ms = newer.modified_ms;
                older.records.append(&mut newer.records);
            }
            merges
        });
    }
}
