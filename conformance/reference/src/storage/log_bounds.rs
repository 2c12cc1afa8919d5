//! The offsets that bound a consumer's read: the high watermark and the last stable offset (Kafka's
//! `UnifiedLog#updateHighWatermark`, `#maybeIncrementFirstUnstableOffset` and `#maybeConvertToOffsetMetadata`).
//!
//! Kafka stores both with a file position. Looking up that position replaces the offset with the base offset of the batch
//! found there, so either can move down within a batch, or up across a gap. The fixed variant keeps them exact.

use super::log::Log;
use super::log_error::LogError;
use super::names::Offset;
use super::segment_files::FileKind;

/// Cached inputs to the last stable offset and the high watermark. Like Kafka, the log does not refresh them in every
/// operation, so clients can observe stale values.
#[derive(Debug, Default)]
pub(super) struct ReadBounds {
    /// The first offset of the oldest transaction that is open or whose marker is not replicated.
    first_unstable: Option<Offset>,
    /// The segment and the position that Kafka has cached for that offset, if the cleaner has rewritten the segment since.
    pub(super) outdated_position: Option<(Offset, u64)>,
    /// True if the high watermark's file position is known.
    high_watermark_aligned: bool,
}

impl Log {
    /// The offset below which all records are replicated and all transactions are complete
    /// (docs/protocols/compaction.md 2.2).
    ///
    /// Under Kafka's rules it can be below the log start, if that is inside a batch.
    #[must_use]
    pub fn last_stable_offset(&self) -> Offset {
        self.read_bounds.first_unstable.map_or(self.high_watermark, |first| first.min(self.high_watermark))
    }

    /// Sets the high watermark, clamped between the log start offset and the log end offset.
    pub fn set_high_watermark(&mut self, offset: Offset) {
        self.read_bounds.high_watermark_aligned = offset >= self.next_offset;
        self.store_high_watermark(offset.max(self.log_start).min(self.next_offset));
    }

    /// Moves the high watermark to a batch boundary, as Kafka does before it serves a consumer's fetch
    /// (`UnifiedLog#fetchHighWatermarkMetadata`). Fails if the log cannot be read.
    pub(crate) fn align_high_watermark(&mut self) -> Result<(), LogError> {
        if !self.read_bounds.high_watermark_aligned {
            self.store_high_watermark(self.locate(self.high_watermark)?);
            self.read_bounds.high_watermark_aligned = true;
        }
        Ok(())
    }

    fn store_high_watermark(&mut self, offset: Offset) {
        self.high_watermark = offset;
        self.producers.on_high_watermark(offset);
        self.update_first_unstable();
    }

    /// Recomputes the first unstable offset, which limits the last stable offset. Kafka knows the file position of a
    /// transaction that it appended itself. It looks up any other position on every call, which moves the offset to a
    /// batch boundary.
    pub(super) fn update_first_unstable(&mut self) {
        self.read_bounds.outdated_position = None;
        self.read_bounds.first_unstable = self.producers.first_unstable_offset().map(|first| {
            if first >= self.log_start && !self.producers.was_reloaded(first) {
                return first;
            }
            // The exact offset is a safe bound if the segment cannot be read. A fetch from there reports the error.
            let first = first.max(self.log_start);
            self.locate(first).unwrap_or(first)
        });
    }

    /// Call this before the cleaner replaces the segments `old`. They hold the first unstable offset only if a truncation
    /// has reopened a transaction during the round (docs/findings/truncated-marker.md).
    pub(super) fn keep_unstable_position(&mut self, old: &[Offset]) -> Result<(), LogError> {
        let Some(first) = self.read_bounds.first_unstable else { return Ok(()) };
        if !self.rules.swap_forgets_unstable_position
            && first < self.high_watermark
            && self.producers.was_reloaded(first)
            && let Some((base, segment)) = self.segments.range(..=first).next_back()
            && old.contains(base)
            && let Some(batch) = segment.find(&*self.fs, first)?
        {
            self.read_bounds.outdated_position = Some((*base, batch.position));
        }
        Ok(())
    }

    /// The base offset of the batch that contains `offset`, else of the next batch, else the log end offset.
    pub(crate) fn locate(&self, offset: Offset) -> Result<Offset, LogError> {
        // An offset in the remote tier has no position.
        if self.rules.exact_read_bounds || offset < self.first_base() {
            return Ok(offset);
        }
        for segment in self.segments_between(offset, self.next_offset) {
            if let Some(batch) = segment.find(&*self.fs, offset)? {
                return Ok(batch.view(&segment.path(FileKind::Log))?.base_offset());
            }
        }
        Ok(self.next_offset)
    }
}
