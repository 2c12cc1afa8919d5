//! The invariants of a log. The replayer checks them after each step of a trace that has no mutant.
//!
//! Most hold under every variant. Kafka's known bugs break the last few, so only the fixed variant must satisfy those.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::PoisonError;

use super::batch_reader::LogBatch;
use super::cleaner_manager::CleaningState;
use super::log::Log;
use super::log_error::LogError;
use super::names::{Offset, ProducerId};
use super::partition::Partition;
use super::producer_entry::BATCHES_TO_RETAIN;
use super::rules::{CheckpointClamp, Rules};
use super::segment::Segment;
use super::segment_files::FileKind;

/// What earlier validations have read. It stays true while files only grow, so a long trace reads each batch once.
#[derive(Debug, Default)]
pub(super) struct Validated {
    /// The file system's count of other changes, at the last validation.
    rewrites: Option<u64>,
    segments: BTreeMap<Offset, Prefix>,
}

/// The validated start of a segment.
#[derive(Debug, Default)]
struct Prefix {
    bytes: u64,
    /// The last offset and the position of each batch.
    batch_ends: BTreeSet<(Offset, u64)>,
    /// The producer and the offset of each control batch.
    markers: BTreeSet<(ProducerId, Offset)>,
    /// The numbers of entries in the offset, time and transaction indexes.
    entries: [usize; 3],
}

/// The entries that follow the `validated` ones, after the last of those.
fn new_entries<T>(all: &[T], validated: usize) -> &[T] {
    all.get(validated.saturating_sub(1)..).expect("an index shrinks only together with its file")
}

impl Partition {
    /// Checks the invariants of the log and the cleaner. `has_round` is true if the caller holds an open round.
    ///
    /// # Panics
    ///
    /// If an invariant is broken.
    pub fn validate(&self, has_round: bool) {
        let log = self.log();
        log.validate();
        let expected = has_round.then_some(CleaningState::InProgress);
        assert_eq!(self.manager().state(log.partition()), expected, "the cleaner's state must match its round");
        if log.rules.checkpoint_clamp == CheckpointClamp::Always {
            let first_dirty = self.first_dirty().expect("the cleaner's checkpoint is readable");
            assert!(first_dirty <= Some(log.next_offset), "the cleaner's checkpoint is above the log end offset");
        }
    }
}

impl Log {
    /// Checks that the offsets, the files and the producer state are consistent.
    ///
    /// # Panics
    ///
    /// If an invariant is broken, or a file cannot be read.
    pub(crate) fn validate(&self) {
        self.validate_offsets();
        let mut validated = self.validated.lock().unwrap_or_else(PoisonError::into_inner);
        let rewrites = self.fs.rewrites();
        if rewrites.is_none() || rewrites != validated.rewrites {
            *validated = Validated { rewrites, segments: BTreeMap::new() };
        }
        for segment in self.segments() {
            let prefix = validated.segments.entry(segment.base()).or_default();
            self.validate_segment(segment, prefix).expect("every segment is readable");
        }
        self.validate_producers(&validated);
    }

    fn validate_offsets(&self) {
        let (start, end) = (self.log_start, self.next_offset);
        let first = self.segments().next().expect("a log has an active segment").base();
        assert!(first <= start, "the log start offset {start} is below the first segment, {first}");
        for (name, offset) in [
            ("log start offset", start),
            ("active segment's base offset", self.active_base()),
            ("high watermark", self.high_watermark),
            ("recovery point", self.recovery_point),
        ] {
            assert!(offset <= end, "the {name} {offset} is above the log end offset {end}");
        }
        if self.rules.exact_read_bounds {
            let last_stable = self.last_stable_offset();
            assert!(start <= last_stable, "the last stable offset {last_stable} is below the log start offset {start}");
        }
    }

    /// Checks what follows the prefix, and extends the prefix to the whole segment.
    fn validate_segment(&self, segment: &Segment, prefix: &mut Prefix) -> Result<(), LogError> {
        let Prefix { bytes, batch_ends, markers, entries } = prefix;
        let (base, end, path) = (segment.base(), self.end_of(segment.base()), segment.path(FileKind::Log));
        assert_eq!(self.fs.len(&path)?, segment.size(), "segment {base} must have the size of its file");
        for stored in segment.batches(&*self.fs, *bytes) {
            let stored = stored?;
            let batch = stored.view(&path)?;
            let (first, last) = (batch.base_offset(), batch.last_offset());
            let follows = batch_ends.last().map_or(base <= first, |(previous, _)| *previous < first);
            assert!(follows && first <= last, "the batch at {first} is out of order in segment {base}");
            assert!(batch.check_crc().is_ok(), "the batch at {first} has a wrong CRC");
            if matches!(&batch, LogBatch::V2(batch) if batch.is_control()) {
                markers.insert((batch.producer_id(), first));
            }
            batch_ends.insert((last, stored.position));
        }
        assert!(batch_ends.last().is_none_or(|(last, _)| *last < end), "the last batch ends beyond segment {base}");
        let (offsets, times) = (segment.offset_index().entries(), segment.time_index().entries());
        let aborted = segment.transaction_index().entries();
        let validated = std::mem::replace(entries, [offsets.len(), times.len(), aborted.len()]);
        *bytes = segment.size();
        for entry in new_entries(offsets, validated[0]) {
            let is_right = batch_ends.contains(&(entry.offset, entry.position.into()));
            assert!(is_right, "the offset index of segment {base} has no batch for {entry:?}");
        }
        let times = new_entries(times, validated[1]);
        let ascends = times.is_sorted_by(|one, next| one.timestamp < next.timestamp && one.offset <= next.offset);
        assert!(ascends, "the time index of segment {base} is out of order");
        assert!(times.iter().all(|entry| entry.offset < end), "the time index of segment {base} points beyond it");
        let aborted = new_entries(aborted, validated[2]);
        let ascends = aborted.is_sorted_by(|one, next| one.last_offset < next.last_offset);
        assert!(ascends, "the transaction index of segment {base} is out of order");
        for entry in aborted {
            let has_marker = entry.last_offset >= base && markers.contains(&(entry.producer_id, entry.last_offset));
            assert!(has_marker, "segment {base} has no marker for {entry:?}");
        }
        Ok(())
    }

    fn validate_producers(&self, validated: &Validated) {
        let end = self.next_offset;
        assert_eq!(self.producers.map_end(), end, "the producer state must cover exactly the log");
        let snapshots = self.producers.snapshots(&*self.fs).expect("the log's directory is readable");
        assert!(snapshots.last() <= Some(&end), "a producer snapshot is above the log end offset {end}");
        let mut open = BTreeSet::new();
        for (producer, entry) in self.producers.producers() {
            assert!(entry.batches.len() <= BATCHES_TO_RETAIN, "producer {producer} has too many batches");
            assert!(entry.last_data_offset() < Some(end), "producer {producer} has a batch beyond the log");
            open.extend(entry.transaction_start.map(|first| (first, *producer)));
        }
        assert!(open.iter().copied().eq(self.producers.open_transactions()), "the open transactions must be {open:?}");
        if self.rules == Rules::repaired() {
            for (first, producer) in open {
                let own = (producer, first)..(producer, end);
                let marker = validated.segments.values().find_map(|prefix| prefix.markers.range(own.clone()).next());
                assert!(marker.is_none(), "the transaction at {first} is open although the log has its marker");
            }
        }
    }
}
