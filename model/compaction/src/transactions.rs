//! Tracks which transactions still have data while the cleaner scans the log (`docs/protocols/compaction.md` 3.1).
//!
//! This is Kafka's `CleanedTransactionMetadata`. The cleaner passes every batch to `Tracker::see`, in offset order.

use serde::{Deserialize, Serialize};
use smallvec::SmallVec;

use super::batch::{Batch, Kind, NONE};
use super::bounds::MAX_PRODUCERS;
use super::labels::{Label, Labels};
use super::log::Entry;
use super::mutant::Mutant;
use fencepost_engine::parts::bugs::Bugs;

/// An aborted transaction whose first offset the scan has reached, but not yet its marker.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
struct Ongoing {
    /// The transaction's first offset, or [`NONE`] if the producer has no such transaction.
    first: u8,
    /// The offset of the ABORT marker.
    last: u8,
    /// True if the scan has seen one of the transaction's data batches.
    saw: bool,
}

const NOT_ONGOING: Ongoing = Ongoing { first: NONE, last: NONE, saw: false };

/// The state of each producer's transaction at the current position of a scan.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Tracker {
    aborted: [Ongoing; MAX_PRODUCERS],
    /// A bit mask of the producers that have transactional data, not aborted, since their last COMMIT marker.
    committed: u8,
}

impl Default for Tracker {
    fn default() -> Self {
        Self { aborted: [NOT_ONGOING; MAX_PRODUCERS], committed: 0 }
    }
}

/// The aborted transactions that the scan has not reached yet, ordered by first offset.
pub type Waiting = SmallVec<Entry, 3>;

/// Sorts transaction index entries into the order in which a scan reaches them.
#[inline]
#[must_use]
pub fn waiting(entries: impl Iterator<Item = Entry>) -> Waiting {
    let mut waiting = Waiting::new();
    entries.for_each(|entry| waiting.push(entry));
    waiting.sort_unstable_by_key(|entry| (entry.first, entry.last));
    waiting
}

impl Tracker {
    /// Returns the fields as bytes, for hashing.
    #[must_use]
    #[deny(unused_variables)]
    pub fn image(&self) -> [u8; 1 + 3 * MAX_PRODUCERS] {
        let Self { aborted, committed } = *self;
        let mut image = [0; 1 + 3 * MAX_PRODUCERS];
        image[0] = committed;
        for (slot, Ongoing { first, last, saw }) in image[1..].chunks_mut(3).zip(aborted) {
            slot.copy_from_slice(&[first, last, u8::from(saw)]);
        }
        image
    }

    pub(crate) fn from_image([committed, rest @ ..]: [u8; 1 + 3 * MAX_PRODUCERS]) -> Self {
        let ongoing = |at: usize| Ongoing { first: rest[3 * at], last: rest[3 * at + 1], saw: rest[3 * at + 2] != 0 };
        Self { aborted: std::array::from_fn(ongoing), committed }
    }

    /// Returns true if the scan is currently inside an aborted transaction of `producer`.
    #[must_use]
    pub fn is_aborted(&self, producer: u8) -> bool {
        producer != 0 && self.aborted[usize::from(producer - 1)].first != NONE
    }

    /// Returns true if the scan has seen data of the transaction that `marker` would end.
    pub(super) fn has_data(&self, marker: &Batch) -> bool {
        let slot = usize::from(marker.producer() - 1);
        if marker.kind() == Kind::Commit { self.committed >> slot & 1 == 1 } else { self.aborted[slot].saw }
    }

    /// Moves the aborted transactions that start at or before `offset` from `waiting` into the tracker.
    #[inline]
    pub(super) fn meet(&mut self, waiting: &mut Waiting, offset: u8, labels: &mut Labels) {
        while waiting.first().is_some_and(|entry| entry.first <= offset) {
            let entry = waiting.remove(0);
            let ongoing = &mut self.aborted[usize::from(entry.producer - 1)];
            if ongoing.first == NONE {
                labels.mark(Label::EndMovesIntoSet);
                *ongoing = Ongoing { first: entry.first, last: entry.last, saw: false };
            }
        }
    }

    #[inline]
    pub(crate) fn see(
        &mut self,
        bugs: Bugs<Mutant>,
        waiting: &mut Waiting,
        batch: &Batch,
        kept: &mut SmallVec<Entry, 3>,
        labels: &mut Labels,
    ) -> bool {
        self.meet(waiting, batch.last(), labels);
        let producer = batch.producer();
        if producer == 0 {
            return false;
        }
        let slot = usize::from(producer - 1);
        // An empty data batch counts as data: replaying it opens a transaction, which only the marker can close.
        // Mutant: `EmptyDataUnseen` ignores it.
        let unseen = bugs.has(Mutant::EmptyDataUnseen) && batch.is_empty();
        match batch.kind() {
            Kind::Plain => false,
            Kind::Transactional if self.is_aborted(producer) => {
                labels.mark(if batch.is_empty() { Label::DataAbortedEmpty } else { Label::DataAborted });
                self.aborted[slot].saw |= !unseen;
                true
            }
            Kind::Transactional => {
                labels.mark(if batch.is_empty() { Label::DataCommittedEmpty } else { Label::DataCommitted });
                if !unseen {
                    self.committed |= 1 << slot;
                }
                false
            }
            // An emptied marker no longer shows its type, so it ends no transaction.
            Kind::Commit | Kind::Abort if batch.is_empty() => true,
            Kind::Abort => {
                let ongoing = std::mem::replace(&mut self.aborted[slot], NOT_ONGOING);
                if ongoing.first != NONE && ongoing.saw {
                    // Consumers need the marker and its index entry to skip the data. Both stay even if this round
                    // removes that data, because a consumer may have just fetched it.
                    labels.mark(Label::AbortWithData);
                    kept.push(Entry { last: ongoing.last, first: ongoing.first, producer });
                    return false;
                }
                let entry = ongoing.first != NONE;
                labels.mark(if entry { Label::AbortWithoutData } else { Label::AbortWithoutEntry });
                true
            }
            Kind::Commit => {
                // A COMMIT marker can expire only after a scan finds none of its transaction's data.
                let had = self.committed >> slot & 1 == 1;
                self.committed &= !(1 << slot);
                labels.mark(if had { Label::CommitWithData } else { Label::CommitWithoutData });
                !had
            }
        }
    }
}
