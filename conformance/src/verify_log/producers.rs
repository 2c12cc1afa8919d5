//! Finds a transaction that only one replica takes to be open (docs/findings/log-start-hides-divergence.md).
//!
//! Its records are below the log start offset and may be gone, so this reads the producer snapshots.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Read as _;

use fencepost_reference::storage::producer_entry::ProducerEntry;
use fencepost_reference::storage::producer_snapshot;
use fencepost_reference::storage::segment_files::{FileKind, FileStage};

use super::listing::{Listing, open};
use super::segment_reader::{Item, SegmentReader};

/// The default of `transaction.max.timeout.ms`. The coordinator aborts a transaction that is older.
const LONGEST_TRANSACTION_MS: i64 = 15 * 60 * 1000;

/// A transaction that is open in only one replica.
pub(super) struct Hanging {
    pub(super) side: usize,
    pub(super) producer: i64,
    pub(super) first_offset: i64,
}

/// Returns the oldest such transaction that starts below `log_start`. A later one is compared record by record.
pub(super) fn hanging(listings: &[Listing; 2], log_start: i64) -> Option<Hanging> {
    let latest = listings.each_ref().map(|listing| Producers::at(listing, i64::MAX));
    if latest.iter().all(|producers| producers.open.values().all(|open| open.first_offset >= log_start)) {
        return None;
    }
    // A replica that lags has not received the later markers yet.
    let end = latest[0].end.min(latest[1].end);
    if listings.iter().any(|listing| listing.segments[0].base > end) {
        return None;
    }
    let both = listings.each_ref().map(|listing| Producers::at(listing, end));
    let of_side = |side: usize| {
        let (own, other) = (&both[side], &both[1 - side]);
        let is_hanging = move |(producer, open): &(&i64, &Open)| {
            // A replica that was copied after the deletion has never seen the producer, even if the transaction is in progress.
            let is_overdue = own.timestamp.saturating_sub(open.timestamp) > LONGEST_TRANSACTION_MS;
            open.first_offset < log_start
                && !other.open.contains_key(producer)
                && (other.known.contains(producer) || is_overdue)
        };
        let hanging = own.open.iter().filter(is_hanging);
        hanging.map(move |(&producer, open)| Hanging { side, producer, first_offset: open.first_offset })
    };
    (0..2).flat_map(of_side).min_by_key(|hanging| hanging.first_offset)
}

struct Open {
    first_offset: i64,
    /// The timestamp of its latest batch.
    timestamp: i64,
}

/// A replica's producer state at one offset.
#[derive(Default)]
struct Producers {
    open: BTreeMap<i64, Open>,
    known: BTreeSet<i64>,
    end: i64,
    /// The largest timestamp that was read.
    timestamp: i64,
}

impl Producers {
    /// Loads the latest snapshot up to `until`, and applies the batches after it. The comparison of records reports damage.
    fn at(listing: &Listing, until: i64) -> Self {
        let (from, entries) = snapshot(listing, until).unwrap_or_default();
        let mut state = Self { end: from, ..Self::default() };
        for entry in entries {
            state.note(entry.producer.0, entry.transaction_start.map(|first| first.0), entry.last_timestamp.0);
        }
        // The segment before an empty active one has the latest timestamp.
        let first = listing.segments.iter().rposition(|segment| segment.base < from).unwrap_or(0);
        for segment in listing.segments[first..].iter().take_while(|segment| segment.base <= until) {
            state.end = state.end.max(segment.base);
            let Ok(mut reader) = SegmentReader::open(&segment.log) else { break };
            while let Ok((_, Item::Batch(batch))) = reader.read()
                && batch.next_offset().0 <= until
            {
                state.timestamp = state.timestamp.max(batch.max_timestamp().0);
                state.end = state.end.max(batch.next_offset().0);
                if batch.is_transactional() && batch.base_offset().0 >= from {
                    let first = (!batch.is_control()).then_some(batch.base_offset().0);
                    state.note(batch.producer_id().0, first, batch.max_timestamp().0);
                }
            }
        }
        state
    }

    /// Records that the producer has a transaction open since `first_offset` or earlier, or that it has none.
    fn note(&mut self, producer: i64, first_offset: Option<i64>, timestamp: i64) {
        self.known.insert(producer);
        match first_offset {
            Some(first_offset) => {
                self.open.entry(producer).or_insert(Open { first_offset, timestamp }).timestamp = timestamp;
            }
            None => _ = self.open.remove(&producer),
        }
    }
}

/// Like Kafka, this skips a snapshot that cannot be read.
fn snapshot(listing: &Listing, until: i64) -> Option<(i64, Vec<ProducerEntry>)> {
    let names = listing.files.keys().filter(|name| (name.kind, name.stage) == (FileKind::Snapshot, FileStage::Final));
    let offsets: BTreeSet<_> = names.map(|name| name.base_offset.0).filter(|offset| *offset <= until).collect();
    offsets.into_iter().rev().find_map(|offset| {
        let (path, mut bytes) = (listing.file(offset, FileKind::Snapshot), Vec::new());
        open(&path).ok()?.read_to_end(&mut bytes).ok()?;
        Some((offset, producer_snapshot::decode(&path, &bytes).ok()?))
    })
}
