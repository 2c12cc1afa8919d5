//! Builds a round's offset map, which gives the newest offset of each key in the dirty section
//! (docs/protocols/compaction.md 2.4; Kafka's `Cleaner#buildOffsetMap`).

use super::batch_reader::{BatchReader, LogBatch};
use super::chunks::Chunks;
use super::error::BatchError;
use super::grouping::SourceSegment;
use super::mutant::Mutant;
use super::names::Offset;
use super::offset_map::OffsetMap;
use super::round::{Progress, RoundError, RoundInput, RoundStorage, aborted_from};
use super::rules::IndexFilter;
use super::transaction_tracker::TransactionTracker;

/// Adds record keys to the offset map, from the first dirty offset until the upper bound or until the map is full.
/// Returns the last offset that the map covers.
pub(super) fn build<S: RoundStorage>(
    storage: &mut S,
    input: &RoundInput,
    map: &mut dyn OffsetMap,
) -> Result<Option<Offset>, RoundError<S::Error>> {
    let all = storage.segments();
    let holds_first_dirty = all.iter().rfind(|segment| segment.base <= input.first_dirty);
    let start = holds_first_dirty.or(all.first()).map_or(input.first_dirty, |segment| segment.base);
    let dirty: Vec<_> =
        all.iter().filter(|segment| (start..input.upper_bound).contains(&segment.base)).copied().collect();
    let mut mapping =
        Mapping { input, map, tracker: TransactionTracker::within(input.max_decompressed_bytes), mapped: None };
    let from = match input.rules.index_filter {
        // Kafka also loads aborted transactions whose marker is below the first dirty offset. The scan starts after
        // those markers and never ends the transactions, so the producer's later committed data can look aborted
        // (docs/findings/stale-abort-entry.md).
        IndexFilter::LogStart => input.log_start,
        IndexFilter::FirstDirty => input.first_dirty,
    };
    let aborted = aborted_from(storage, &all, start, from, input.upper_bound)?;
    if !input.rules.has_mutant(Mutant::AbortedUnknown) {
        mapping.tracker.add(aborted);
    }
    for (index, segment) in dirty.iter().enumerate() {
        storage.check(Progress::MapSegment(segment.base))?;
        let end = dirty.get(index + 1).map_or(input.upper_bound, |next| next.base);
        if mapping.segment(storage, segment, end)? {
            // Mutant: fails when the offset map is full, instead of cleaning only the range that the map covers.
            if input.rules.has_mutant(Mutant::FullMapFails) {
                return Err(RoundError::MapFull(segment.base));
            }
            break;
        }
    }
    Ok(mapping.mapped)
}

struct Mapping<'a> {
    input: &'a RoundInput,
    map: &'a mut dyn OffsetMap,
    tracker: TransactionTracker,
    mapped: Option<Offset>,
}

impl Mapping<'_> {
    /// Adds one segment's record keys to the offset map. Returns true if it stopped because the map is full.
    fn segment<S: RoundStorage>(
        &mut self,
        storage: &mut S,
        segment: &SourceSegment,
        end: Offset,
    ) -> Result<bool, RoundError<S::Error>> {
        let position = storage.position_of(segment.base, self.input.first_dirty)?;
        let mut chunks = Chunks::new(segment, position, self.input);
        while chunks.more() {
            storage.check(Progress::MapChunk(segment.base, chunks.position()))?;
            let position = chunks.position();
            let chunk = chunks.read(storage)?;
            let full =
                self.chunk(&chunk).map_err(|error| RoundError::Batch { segment: segment.base, position, error })?;
            if full {
                return Ok(true);
            }
        }
        // The offset gap between the last batch and the next segment has no records, so the offset map covers it too.
        // Otherwise the first dirty offset would stall there (KAFKA-8764).
        if !self.input.rules.has_mutant(Mutant::GapHoldsFirstDirtyBack) {
            self.mapped = Some(Offset(end.0.saturating_sub(1)));
        }
        Ok(false)
    }

    fn chunk(&mut self, chunk: &[u8]) -> Result<bool, BatchError> {
        let mut reader = BatchReader::new(chunk);
        loop {
            let position = reader.position();
            let Some(batch) = reader.next() else { return Ok(false) };
            let batch = batch?;
            if self.batch(&batch).map_err(|error| error.within(position))? {
                // Mutant: claims that the offset map covers the whole batch, although some of the batch's keys did not
                // fit.
                if self.input.rules.has_mutant(Mutant::FullMapCoversItsBatch) {
                    self.mapped = Some(batch.last_offset());
                }
                return Ok(true);
            }
            if batch.last_offset() >= self.input.first_dirty {
                self.mapped = Some(batch.last_offset());
            }
        }
    }

    fn batch(&mut self, batch: &LogBatch<'_>) -> Result<bool, BatchError> {
        let can_discard = self.tracker.read(batch, self.input.rules)?;
        // Control records and aborted data must not supersede committed records, so only mutants add them to the offset
        // map.
        let is_mapped = match (batch.is_control(), can_discard) {
            (true, _) => self.input.rules.has_mutant(Mutant::ControlRecordsKeyed),
            (false, aborted) => !aborted || self.input.rules.has_mutant(Mutant::AbortedRecordsMapped),
        };
        if !is_mapped {
            return Ok(false);
        }
        let unpacked = batch.unpacked(self.input.max_decompressed_bytes)?;
        for record in unpacked.records()? {
            let Some(key) = record.key else { continue };
            if record.offset < self.input.first_dirty
                || (record.value.is_none() && self.input.rules.has_mutant(Mutant::TombstonesNotMapped))
            {
                continue;
            }
            // A full offset map accepts no further record, even one whose key it already has.
            let takes_it = self.input.rules.has_mutant(Mutant::FullMapTakesKnownKeys) && self.map.get(key).is_some();
            if self.map.is_full() && !takes_it {
                return Ok(true);
            }
            self.map.put(key, record.offset);
            self.mapped = Some(record.offset);
        }
        Ok(false)
    }
}
