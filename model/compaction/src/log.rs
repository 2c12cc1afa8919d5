//! One partition's log, with its segments, transaction index and producer state.
//!
//! See Kafka's `UnifiedLog`, `ProducerStateManager` and `TransactionIndex`.

use fencepost_terms::variants::{CompactionRules, EmptiedMarker};
use serde::{Deserialize, Serialize};
use smallvec::SmallVec;

use super::batch::{Batch, Kind, NONE, UNKNOWN};
use super::bounds::MAX_PRODUCERS;
use super::labels::{Label, Labels};
use super::mutant::Mutant;
use fencepost_engine::copying::clone_by_field;
use fencepost_engine::parts::bugs::Bugs;

/// A log segment. Its batches are stored in [`Log::batches`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Segment {
    /// The segment's base offset.
    pub base: u8,
    /// The file's modification time. A cleaned segment inherits it from its last source segment.
    pub mtime: u8,
}

/// An aborted transaction in the transaction index. The entry belongs to the segment that contains the marker.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Entry {
    /// The offset of the ABORT marker.
    pub last: u8,
    /// The offset of the transaction's first record.
    pub first: u8,
    /// The producer id, which starts at 1.
    pub producer: u8,
}

/// The log's state for one producer (`ProducerStateEntry`).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Producer {
    /// True if the log has state for this producer.
    pub exists: bool,
    /// The producer's epoch, or [`UNKNOWN`].
    pub epoch: u8,
    /// The last offset of the producer's last data batch in this epoch, or [`NONE`]. It also represents the sequence
    /// number.
    pub last_data: u8,
    /// The first offset of the producer's open transaction, or [`NONE`].
    pub open: u8,
    /// The first offset of the producer's oldest transaction whose marker is not replicated yet, or [`NONE`].
    pub undecided: u8,
    /// The time of the producer's last write. It is 0 if producers never expire in this configuration.
    pub seen: u8,
}

impl Default for Producer {
    fn default() -> Self {
        Self { exists: false, epoch: 0, last_data: NONE, open: NONE, undecided: NONE, seen: 0 }
    }
}

/// One replica's log.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Log {
    /// The batches of all segments, in offset order.
    pub batches: SmallVec<Batch, 8>,
    /// The segments in offset order. The last one is the active segment.
    pub segments: SmallVec<Segment, 6>,
    /// The transaction index entries of all segments, ordered by marker offset.
    pub aborted: SmallVec<Entry, 3>,
    /// The producer state, indexed by producer id minus 1.
    pub producers: [Producer; MAX_PRODUCERS],
    /// The log start offset.
    pub start: u8,
    /// The log end offset.
    pub end: u8,
    /// The high watermark.
    pub high: u8,
    /// The first dirty offset in the cleaner's checkpoint file, or [`NONE`] if there is no checkpoint.
    pub checkpoint: u8,
    /// The write time of each offset. It is empty unless the bounds need these times.
    pub times: SmallVec<u8, 8>,
}

clone_by_field!(Log: producers, start, end, high, checkpoint; lists: batches, segments, aborted, times);

impl Log {
    /// Creates an empty log with one segment, modified at the time `clock`.
    #[must_use]
    pub fn new(clock: u8) -> Self {
        Self {
            batches: SmallVec::new(),
            segments: SmallVec::from([Segment { base: 0, mtime: clock }]),
            aborted: SmallVec::new(),
            producers: [Producer::default(); MAX_PRODUCERS],
            start: 0,
            end: 0,
            high: 0,
            checkpoint: NONE,
            times: SmallVec::new(),
        }
    }

    /// Returns the write time of `offset`, or 0 if write times are not recorded.
    #[must_use]
    pub fn written_at(&self, offset: u8) -> u8 {
        self.times.get(usize::from(offset)).copied().unwrap_or(0)
    }

    /// Returns the state of a producer. The id must be at least 1.
    #[must_use]
    pub fn producer(&self, producer: u8) -> &Producer {
        &self.producers[usize::from(producer - 1)]
    }

    /// Returns the active segment's base offset.
    #[must_use]
    pub fn active(&self) -> u8 {
        self.segments.last().map_or(0, |segment| segment.base)
    }

    /// Returns the index of the segment that contains `offset`, which is the last one that starts at or below it.
    #[must_use]
    pub fn segment_of(&self, offset: u8) -> usize {
        self.segments.partition_point(|segment| segment.base <= offset).saturating_sub(1)
    }

    /// Returns the offset at which the segment with the index `at` ends: the next segment's base, or the log end
    /// offset.
    #[must_use]
    pub fn segment_end(&self, at: usize) -> u8 {
        self.segments.get(at + 1).map_or(self.end, |next| next.base)
    }

    /// Returns the batches of the segment with the index `at`.
    pub fn batches_of(&self, at: usize) -> impl Iterator<Item = &Batch> {
        self.segment_batches(at).iter()
    }

    pub(crate) fn segment_batches(&self, at: usize) -> &[Batch] {
        let (base, end) = (self.segments.get(at).map_or(NONE, |segment| segment.base), self.segment_end(at));
        let (mut from, mut to) = (0, 0);
        for batch in &self.batches {
            from += usize::from(batch.base < base);
            to += usize::from(batch.base < end);
        }
        &self.batches[from..to.max(from)]
    }

    /// Returns the first offset of the oldest transaction that is open or has an unreplicated marker, or [`NONE`].
    #[must_use]
    pub fn first_unstable(&self) -> u8 {
        self.producers.iter().map(|producer| producer.open.min(producer.undecided)).min().unwrap_or(NONE)
    }

    /// Returns the last stable offset.
    #[must_use]
    pub fn stable(&self) -> u8 {
        self.high.min(self.first_unstable().max(self.start))
    }

    /// Returns true if the active segment is not empty.
    #[must_use]
    pub fn can_roll(&self) -> bool {
        self.end > self.active()
    }

    /// Starts a new active segment at the log end offset.
    pub fn roll(&mut self, clock: u8) {
        self.segments.push(Segment { base: self.end, mtime: clock });
    }

    /// Sets the high watermark. Once it reaches the log end offset, all ended transactions become stable.
    pub fn raise_high(&mut self, to: u8) {
        self.high = to;
        for (id, producer) in (1..).zip(&mut self.producers).filter(|(_, producer)| producer.undecided != NONE) {
            let from = std::mem::replace(&mut producer.undecided, NONE);
            let mut first = from;
            for batch in self.batches.iter().filter(|batch| batch.producer() == id && batch.base >= from) {
                if !batch.is_control() {
                    first = first.min(batch.base);
                } else if batch.base < to {
                    first = NONE;
                } else if first != NONE {
                    producer.undecided = first;
                    break;
                }
            }
        }
    }

    /// Appends a batch, and updates the producer state and the transaction index. Leaders and followers both use it.
    pub fn append(
        &mut self,
        rules: &CompactionRules,
        bugs: Bugs<Mutant>,
        batch: Batch,
        clock: u8,
        labels: &mut Labels,
    ) {
        if batch.producer() != 0 {
            let mut producer = *self.producer(batch.producer());
            let (first, epoch) = (producer.open, producer.exists.then_some(producer.epoch));
            learn(&mut producer, rules, &batch, labels);
            // Mutant: `ExpiresByData` does not count a marker as a write, so the producer expires too early
            // (KAFKA-9144).
            let data_only = bugs.has(Mutant::ExpiresByData) && batch.is_control() && producer.seen != 0;
            // An emptied marker counts as activity only if it raises the epoch.
            let ignored =
                batch.is_control() && batch.is_empty() && [epoch, Some(UNKNOWN)].contains(&Some(producer.epoch));
            if !data_only && !ignored {
                producer.seen = clock;
            }
            if batch.is_control() && !batch.is_empty() && first != NONE {
                producer.undecided = producer.undecided.min(first);
                if batch.kind() == Kind::Abort {
                    self.aborted.push(Entry { last: batch.base, first, producer: batch.producer() });
                }
            }
            self.producers[usize::from(batch.producer() - 1)] = producer;
        }
        self.end = batch.next();
        self.batches.push(batch);
        if let Some(segment) = self.segments.last_mut() {
            segment.mtime = clock;
        }
    }

    /// Returns the producer state that replaying the log gives, as on a new replica or a broker without snapshots.
    #[inline]
    #[must_use]
    pub fn replayed(&self, rules: &CompactionRules, labels: &mut Labels) -> [Producer; MAX_PRODUCERS] {
        let mut producers = [Producer::default(); MAX_PRODUCERS];
        for batch in self.replayed_batches().filter(|batch| batch.producer() != 0) {
            learn(&mut producers[usize::from(batch.producer() - 1)], rules, batch, labels);
        }
        producers
    }

    /// Deletes the oldest segment and advances the log start offset. The log must have at least two segments.
    pub(crate) fn delete_oldest(&mut self) {
        self.segments.remove(0);
        let base = self.segments[0].base;
        self.batches.retain(|batch| batch.base >= base);
        self.aborted.retain(|entry| entry.last >= base);
        self.start = self.start.max(base);
    }

    /// The time by which `min.compaction.lag.ms` judges a segment (`LogSegment#largestTimestamp`). Without write times, the
    /// modification time stands in for it, which is the same unless the segment was truncated.
    pub(super) fn largest_time(&self, at: usize) -> u8 {
        let last = self.segment_batches(at).last().map_or(0, |batch| self.written_at(batch.base));
        if last == 0 { self.segments[at].mtime } else { last }
    }
}

/// Updates a producer's state for one batch, during an append or a replay (`docs/protocols/compaction.md` 3.4).
///
/// A transactional data batch opens a transaction even if it is empty. An empty control batch does not close one.
fn learn(producer: &mut Producer, rules: &CompactionRules, batch: &Batch, labels: &mut Labels) {
    let known = producer.exists;
    if batch.is_control() && batch.is_empty() {
        labels.mark(Label::EmptiedReplayed);
        match rules.emptied_marker {
            EmptiedMarker::ForgetsEpoch if known => {}
            EmptiedMarker::ForgetsEpoch => producer.epoch = UNKNOWN,
            EmptiedMarker::KeepsEpoch => enter(producer, batch.epoch),
        }
        producer.exists = true;
        return;
    }
    if batch.is_control() {
        let same = known && producer.epoch == batch.epoch;
        labels.mark(if same { Label::MarkerKeepsBatches } else { Label::MarkerClearsBatches });
        enter(producer, batch.epoch);
        producer.open = NONE;
    } else {
        enter(producer, batch.epoch);
        producer.last_data = batch.last();
        if batch.is_transactional_data() && producer.open == NONE {
            producer.open = batch.base;
        }
    }
    producer.exists = true;
}

/// Sets the producer's epoch. A different epoch clears its last data batch.
fn enter(producer: &mut Producer, epoch: u8) {
    if !producer.exists || producer.epoch != epoch {
        producer.epoch = epoch;
        producer.last_data = NONE;
    }
}

/// Returns true if the transaction index covers the batch, so that a `read_committed` consumer skips it as aborted.
#[must_use]
pub fn is_listed(log: &Log, batch: &Batch) -> bool {
    batch.is_transactional_data()
        && log
            .aborted
            .iter()
            .any(|entry| entry.producer == batch.producer() && entry.first <= batch.last() && batch.base <= entry.last)
}
