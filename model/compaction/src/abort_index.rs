//! The last stable offset in an entry of the transaction index, and the search that trusts it
//! (`docs/protocols/compaction.md` 3.2; `ProducerStateManager#lastStableOffset`, `TransactionIndex#collectAbortedTxns`).
//!
//! A follower appends a whole response at once. Kafka first opens all transactions of its batches, and then writes the index
//! entries. An entry can therefore name a transaction that begins after its marker (docs/findings/follower-hides-abort.md):
//!
//! ```text
//! offset  0  1      2  3      4     one response
//! batch   p  ABORT  p  ABORT  q     the first entry says that all transactions below 4 are listed by now
//! ```
//!
//! The model delivers a response batch by batch, so a marker carries what the rest of its response implies. That response
//! has the rest of the leader's segment. A shorter one gives the same value, or the harmless offset after the marker.

use fencepost_terms::variants::{IndexedStableOffset, OffsetIndexing};

use super::Setting;
use super::batch::{Batch, Kind, NONE};
use super::log::{Entry, Log};

impl Log {
    /// Returns one of the log's batches as a follower receives it.
    #[must_use]
    pub fn in_response(&self, batch: &Batch) -> Batch {
        let is_later_transaction = |later: &&Batch| {
            later.base > batch.base && later.is_transactional_data() && later.producer() != batch.producer()
        };
        let is_abort = batch.kind() == Kind::Abort && !batch.is_empty();
        let rest = if is_abort { self.segment_batches(self.segment_of(batch.base)) } else { &[] };
        let ahead = rest.iter().find(is_later_transaction).map(|later| later.base);
        batch.with_stable_ahead(ahead.filter(|offset| *offset > batch.next()).unwrap_or(0))
    }

    /// Returns a received batch as this follower stores it. The log does not have it yet.
    pub(super) fn as_indexed(&self, setting: &Setting, batch: Batch) -> Batch {
        let is_open = |producer: u8| self.producer(producer).open != NONE;
        // Only a marker that ends a transaction gets an entry, and an older open transaction comes first.
        let looks_ahead = batch.stable_ahead != 0
            && setting.rules.indexed_stable_offset == IndexedStableOffset::OfAppend
            && (1..).take(self.producers.len()).all(|producer| is_open(producer) == (producer == batch.producer()));
        if looks_ahead { batch } else { batch.with_stable_ahead(0) }
    }

    /// The entry's last stable offset, if that is above the offset after its marker.
    #[must_use]
    pub fn stable_ahead(&self, entry: &Entry) -> Option<u8> {
        let marker = self.batches.iter().find(|marker| marker.base == entry.last)?;
        (marker.stable_ahead != 0).then_some(marker.stable_ahead)
    }

    /// Recovery reads the active segment one batch at a time, which corrects its entries (`LogSegment#recover`).
    pub(super) fn reindex_active_segment(&mut self) {
        let active = self.active();
        self.batches.iter_mut().filter(|batch| batch.base >= active).for_each(|batch| batch.stable_ahead = 0);
    }

    /// If a response has only `batch`, returns the marker at whose entry the search for its aborted transactions ends too early.
    #[must_use]
    pub fn search_stops_before(&self, setting: &Setting, batch: &Batch) -> Option<&Batch> {
        // The search ends at the next entry of the offset index. Without one inside the append, no value is high enough.
        if !setting.bounds.indexed || setting.rules.offset_index == OffsetIndexing::PerAppend {
            return None;
        }
        let earlier = self.batches.iter().take_while(|earlier| earlier.base < batch.base);
        let has_entry = |marker: &&Batch| self.aborted.iter().any(|entry| entry.last == marker.base);
        earlier.filter(|marker| marker.stable_ahead > batch.last()).find(has_entry)
    }
}
