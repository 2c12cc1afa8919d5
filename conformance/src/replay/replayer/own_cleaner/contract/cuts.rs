//! Truncations, lost records and restarts: what they leave of the log, and where it ends afterwards.

use super::Contract;

impl Contract {
    /// The reason why two right logs can differ after losing their records from `offset` on.
    pub(crate) fn doubt_about_cut(&self, offset: i64) -> Option<&'static str> {
        let cut = self.batch_start(offset);
        if cut < self.start {
            Some("a cut below the log start leaves what the segments happen to hold")
        } else if self.producers.reopened_by(cut).any(|transaction| transaction.end <= self.cleaned_below) {
            Some("a transaction opens again only if the cleaner has kept one of its batches")
        } else {
            None
        }
    }

    /// True if `offset` lies inside a batch whose bounds the cleaner may have changed.
    pub(crate) fn splits_cleaned_batch(&self, offset: i64) -> bool {
        self.batch_start(offset) < offset.min(self.cleaned_below)
    }

    /// The log loses the whole batch that `offset` splits, but ends at `offset`.
    pub(crate) fn truncate(&mut self, offset: i64) {
        if offset >= self.end {
            return;
        }
        let cut = self.batch_start(offset);
        // The record that replaced a removed one may be cut off here.
        self.entries.retain(|entry| entry.offset() < cut && !entry.is_gone);
        self.markers.retain(|marker| marker.offset < cut);
        self.producers.truncate(cut, self.has_cleaned);
        let kept = self.entries.iter().filter(|entry| !entry.may_be_gone || entry.offset() >= self.cleaned_below);
        let markers = self.markers.iter().map(|marker| marker.offset).filter(|offset| *offset >= self.cleaned_below);
        self.stored_end =
            kept.map(super::Entry::offset).chain(markers).max().map_or(0, |last| last + 1).max(self.start);
        for bound in [&mut self.end, &mut self.lowest_end, &mut self.high_watermark] {
            *bound = offset.min(*bound);
        }
        self.decided = cut;
        for bound in [&mut self.replicated, &mut self.flushed, &mut self.cleaned_below] {
            *bound = cut.min(*bound);
        }
    }

    /// Kafka finds its log end in its last batch, so it forgets a gap after that.
    pub(crate) fn restart(&mut self) {
        self.high_watermark = self.start;
        self.lowest_end = self.lowest_end.min(self.stored_end);
        self.replicated = self.replicated.min(self.lowest_end);
        self.decided = self.end;
        self.flushed = self.end;
        self.producers.reload(self.has_cleaned);
    }
}
