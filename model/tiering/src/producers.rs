//! A replica's producer state and its snapshot files (`ProducerStateManager` and `UnifiedLog#rebuildProducerState`).
//!
//! A snapshot remembers a transaction whose records are no longer in the local log. So it matters which files exist: Kafka
//! writes none at the log start offset, and deletes those up to it, although a crash can take that offset back.

use serde::{Deserialize, Serialize};

use super::epochs::{MOST_RECORDS, Offset};
use super::log::{Kind, Log, Record};
use fencepost_engine::parts::list::List;

/// The state of the only transactional producer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(crate) enum Producer {
    #[default]
    Unknown,
    Idle,
    /// It has a transaction that began at this offset.
    Open(Offset),
}

impl Producer {
    /// The first offset of the open transaction.
    pub(crate) fn open(self) -> Option<Offset> {
        match self {
            Self::Open(first) => Some(first),
            Self::Unknown | Self::Idle => None,
        }
    }

    pub(super) fn after(self, record: Record, offset: Offset) -> Self {
        match record.kind {
            Kind::Plain => self,
            Kind::Transactional => Self::Open(self.open().unwrap_or(offset)),
            Kind::Abort => Self::Idle,
        }
    }

    /// The state after the records from the offset `from` on.
    pub(super) fn replayed(self, records: &[Record], from: Offset) -> Self {
        (0..).zip(records).skip(from.into()).fold(self, |producer, (offset, record)| producer.after(*record, offset))
    }
}

/// The first offset of the transaction that the records from the offset `from` on leave open.
pub(crate) fn open_transaction(records: &[Record], from: Offset) -> Option<Offset> {
    Producer::Unknown.replayed(records, from).open()
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(crate) struct Snapshot {
    pub(super) offset: Offset,
    producer: Producer,
}

/// In ascending order.
pub(super) type Snapshots = List<Snapshot, { MOST_RECORDS + 1 }>;

impl Log {
    /// The first offset of the open transaction.
    #[must_use]
    pub fn open(&self) -> Option<Offset> {
        self.producer.open()
    }

    /// The snapshot from which a replay up to `end` starts. Without a file, it starts at the log start offset.
    fn latest_snapshot(&self, end: Offset) -> Snapshot {
        let file = self.snapshots.iter().rfind(|snapshot| snapshot.offset <= end);
        file.copied().unwrap_or(Snapshot { offset: self.start, producer: Producer::Unknown })
    }

    /// The snapshot that an upload up to `end` takes. If the file is missing, the model supposes that a recovery has
    /// written it.
    pub(super) fn producer_at(&self, end: Offset) -> Producer {
        let latest = self.latest_snapshot(end);
        latest.producer.replayed(&self.records[..end.into()], latest.offset.max(self.base()))
    }

    /// `takeSnapshot`. The producer state must be that of `offset`.
    pub(super) fn take_snapshot(&mut self, offset: Offset) {
        if offset > self.latest_snapshot(Offset::MAX).offset {
            self.write_snapshot(offset);
        }
    }

    fn write_snapshot(&mut self, offset: Offset) {
        if self.has_snapshot_files {
            self.snapshots.push(Snapshot { offset, producer: self.producer });
        }
    }

    /// Gives an empty log a producer state from elsewhere.
    pub(super) fn restore_producer(&mut self, producer: Producer) {
        assert_eq!(self.base(), self.end(), "only an empty log takes a snapshot from elsewhere");
        self.producer = producer;
        self.snapshots.clear();
        self.take_snapshot(self.end());
    }

    /// `truncateAndReload`. Returns the offset of the loaded state.
    fn reload_producer(&mut self) -> Offset {
        let kept = self.start + 1..=self.end();
        self.snapshots.retain(|snapshot| kept.contains(&snapshot.offset));
        let latest = self.latest_snapshot(self.end());
        self.producer = latest.producer;
        latest.offset
    }

    /// Loads the latest snapshot, and replays the local records after it.
    pub(super) fn rebuild_producer(&mut self) {
        for offset in self.reload_producer().max(self.base())..self.end() {
            if self.last_two_bases().any(|base| base == offset) {
                self.take_snapshot(offset);
            }
            self.producer = self.producer.after(self.records[usize::from(offset)], offset);
        }
        self.take_snapshot(self.end());
    }

    /// Kafka assumes that a log without producers has none after a truncation either, and then only loads a snapshot.
    pub(super) fn truncate_producer(&mut self) {
        if self.producer == Producer::Unknown {
            self.reload_producer();
            self.take_snapshot(self.end());
        } else {
            self.rebuild_producer();
        }
    }

    /// The producer state of a broker that starts.
    pub(super) fn load_producer(&mut self, was_clean: bool) {
        self.remove_stray_snapshots();
        if !was_clean || !self.snapshots.is_empty() {
            return self.rebuild_producer();
        }
        // Kafka assumes that a cleanly closed log without snapshots was written before producer state existed.
        self.producer = Producer::Unknown;
        let offsets: List<Offset, 3> = self.last_two_bases().chain([self.end()]).collect();
        for offset in offsets.iter().copied() {
            if offset > self.snapshots.last().map_or(0, |latest| latest.offset) {
                self.write_snapshot(offset);
            }
        }
    }

    /// A snapshot must belong to a segment, unless it is the latest one and lies in the active segment.
    pub(super) fn remove_stray_snapshots(&mut self) {
        let segments = self.segments;
        let latest = self.snapshots.last().map(|latest| latest.offset).filter(|latest| *latest >= self.active().base);
        self.snapshots.retain(|one| Some(one.offset) == latest || segments.iter().any(|own| own.base == one.offset));
    }

    fn last_two_bases(&self) -> impl Iterator<Item = Offset> {
        self.segments.iter().skip(self.segments.len().saturating_sub(2)).map(|segment| segment.base)
    }
}
