//! The invariants of a log. The replayer checks them after each step of a trace that has no mutant.
//!
//! Most hold under every variant. Kafka's known bugs break the last few, so only the fixed variant must satisfy those.

use std::collections::BTreeSet;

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
        let mut markers = BTreeSet::new();
        for segment in self.segments() {
            self.validate_segment(segment, &mut markers).expect("every segment is readable");
        }
        self.validate_producers(&markers);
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

    /// Also adds the producer and offset of each control batch to `markers`.
    fn validate_segment(
        &self,
        segment: &Segment,
        markers: &mut BTreeSet<(ProducerId, Offset)>,
    ) -> Result<(), LogError> {
        let (base, end, path) = (segment.base(), self.end_of(segment.base()), segment.path(FileKind::Log));
        assert_eq!(self.fs.len(&path)?, segment.size(), "segment {base} must have the size of its file");
        let (mut next, mut batch_ends) = (base, BTreeSet::new());
        for stored in segment.batches(&*self.fs, 0) {
            let stored = stored?;
            let batch = stored.view(&path)?;
            let (first, last) = (batch.base_offset(), batch.last_offset());
            assert!(next <= first && first <= last, "the batch at {first} is out of order in segment {base}");
            assert!(last < end, "the batch at {first} ends beyond segment {base}");
            assert!(batch.check_crc().is_ok(), "the batch at {first} has a wrong CRC");
            if matches!(&batch, LogBatch::V2(batch) if batch.is_control()) {
                markers.insert((batch.producer_id(), first));
            }
            batch_ends.insert((last, stored.position));
            next = batch.next_offset();
        }
        for entry in segment.offset_index().entries() {
            let is_right = batch_ends.contains(&(entry.offset, entry.position.into()));
            assert!(is_right, "the offset index of segment {base} has no batch for {entry:?}");
        }
        let times = segment.time_index().entries();
        let ascends = times.is_sorted_by(|one, next| one.timestamp < next.timestamp && one.offset <= next.offset);
        assert!(ascends, "the time index of segment {base} is out of order");
        assert!(times.iter().all(|entry| entry.offset < end), "the time index of segment {base} points beyond it");
        let aborted = segment.transaction_index().entries();
        let ascends = aborted.is_sorted_by(|one, next| one.last_offset < next.last_offset);
        assert!(ascends, "the transaction index of segment {base} is out of order");
        for entry in aborted {
            let has_marker = entry.last_offset >= base && markers.contains(&(entry.producer_id, entry.last_offset));
            assert!(has_marker, "segment {base} has no marker for {entry:?}");
        }
        Ok(())
    }

    fn validate_producers(&self, markers: &BTreeSet<(ProducerId, Offset)>) {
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
                let marker = markers.range((producer, first)..(producer, end)).next();
                assert!(marker.is_none(), "the transaction at {first} is open although the log has its marker");
            }
        }
    }
}
