//! Rebuilds the producer state after a start or a truncation (docs/protocols/compaction.md 3.4; Kafka's
//! `UnifiedLog#rebuildProducerState`).
//!
//! It matters which snapshots exist. A snapshot remembers batches that the cleaner removes later, and loading one drops
//! expired producers, while a replay brings them back.

use std::collections::BTreeSet;

use super::batch_reader::LogBatch;
use super::log::Log;
use super::log_error::LogError;
use super::names::{Millis, Offset, ProducerId};
use super::producer_append::AppendOrigin;
use super::segment::Segment;
use super::segment_files::FileKind;

impl Log {
    /// Loads the producer state of a log that is being opened.
    pub(super) fn load_producers(&mut self, clean_shutdown: bool, now: Millis) -> Result<(), LogError> {
        // Kafka removes stray snapshots only at startup (`LogLoader#load`). A truncation can therefore reload the
        // snapshot of an earlier clean shutdown.
        self.remove_stray_snapshots()?;
        // Kafka assumes that a cleanly closed log without snapshots was written before producer state existed.
        if clean_shutdown && self.producers.snapshots(&*self.fs)?.is_empty() && !self.rules.replays_without_snapshot {
            let mut offsets = self.last_two_bases().into_iter().chain([self.next_offset]);
            return offsets.try_for_each(|offset| self.snapshot_producers_at(offset));
        }
        self.rebuild_producers(self.next_offset, now)
    }

    /// Loads the newest valid snapshot at or below `end`, replays the batches up to `end`, and takes a snapshot there.
    pub(super) fn rebuild_producers(&mut self, end: Offset, now: Millis) -> Result<(), LogError> {
        // Kafka assumes that a log without producers has none after a truncation either. It still loads the snapshot, so a
        // transaction that was open there stays open although its marker is in the log.
        let skips_replay = self.producers.is_empty() && self.producers.map_end() >= end && !self.rules.always_replays;
        self.producers.truncate_and_reload(&*self.fs, self.log_start, end, now)?;
        if !skips_replay {
            let from = self.producers.map_end().max(self.log_start);
            let snapshot_bases = self.last_two_bases();
            for segment in self.segments_between(from, end).cloned().collect::<Vec<_>>() {
                let from = from.max(segment.base());
                if snapshot_bases.contains(&segment.base()) {
                    self.snapshot_producers_at(from)?;
                }
                self.replay_producers(&segment, from)?;
            }
        }
        self.snapshot_producers_at(end)
    }

    /// Records that the producer state covers the log below `offset`, and writes a snapshot unless it has one that recent.
    pub(super) fn snapshot_producers_at(&mut self, offset: Offset) -> Result<(), LogError> {
        self.producers.set_map_end(offset);
        self.producers.take_snapshot(&*self.fs)
    }

    fn replay_producers(&mut self, segment: &Segment, from: Offset) -> Result<(), LogError> {
        let path = segment.path(FileKind::Log);
        let before = self.producers.producers().clone();
        for batch in segment.batches(&*self.fs, segment.start_of(&*self.fs, from)?) {
            // A batch whose marker cannot be parsed leaves the state unchanged.
            if let LogBatch::V2(batch) = batch?.view(&path)?
                && batch.last_offset() >= from
                && let Ok(Some(completed)) = self.producers.append(AppendOrigin::Replay, &batch)
            {
                self.producers.complete(&completed);
            }
        }
        if !self.rules.replay_sees_every_epoch {
            self.producers.keep_batches_of_unchanged_epochs(before, from);
        }
        Ok(())
    }

    /// Removes the snapshots with an open transaction whose marker is in the `old` segments but not in `cleaned`. A replay from
    /// such a snapshot would never complete the transaction. Kafka keeps them.
    pub(super) fn remove_outdated_snapshots(&self, old: &[Offset], cleaned: &Segment) -> Result<(), LogError> {
        if !self.rules.deletes_outdated_snapshots {
            return Ok(());
        }
        let old: Vec<&Segment> = old.iter().filter_map(|base| self.segments.get(base)).collect();
        let Some(last) = old.last() else { return Ok(()) };
        let open = self.producers.open_in_snapshots(&*self.fs, last.next_offset(&*self.fs)?)?;
        // Reading the segments again is needed only if a transaction spans a snapshot.
        if open.is_empty() {
            return Ok(());
        }
        let retained = self.markers(cleaned)?;
        for segment in old {
            for (marker, producer) in self.markers(segment)?.difference(&retained) {
                for (snapshot, _) in open.iter().filter(|(snapshot, of)| snapshot <= marker && of == producer) {
                    self.producers.remove_snapshot(&*self.fs, *snapshot)?;
                }
            }
        }
        Ok(())
    }

    /// The offset and producer of each transaction marker that still has its record.
    fn markers(&self, segment: &Segment) -> Result<BTreeSet<(Offset, ProducerId)>, LogError> {
        let path = segment.path(FileKind::Log);
        let mut markers = BTreeSet::new();
        for batch in segment.batches(&*self.fs, 0) {
            if let LogBatch::V2(batch) = batch?.view(&path)?
                && batch.is_control()
                && batch.count() > 0
            {
                markers.insert((batch.base_offset(), batch.producer_id()));
            }
        }
        Ok(markers)
    }

    /// The base offsets of the segments that a truncation is most likely to reach, in ascending order.
    fn last_two_bases(&self) -> Vec<Offset> {
        self.segments.keys().skip(self.segments.len().saturating_sub(2)).copied().collect()
    }

    /// Removes the snapshots that belong to no segment, except the newest one in the active segment.
    fn remove_stray_snapshots(&mut self) -> Result<(), LogError> {
        let last = self.active_base();
        let mut strays = self.producers.snapshots(&*self.fs)?;
        strays.retain(|snapshot| !self.segments.contains_key(snapshot));
        let newest = strays.last().copied().filter(|newest| *newest >= last);
        for stray in strays.into_iter().filter(|stray| Some(*stray) != newest) {
            self.producers.remove_snapshot(&*self.fs, stray)?;
        }
        Ok(())
    }
}
