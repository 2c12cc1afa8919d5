//! The remote tier: the segments in the object store, the metadata log, and each broker's index of that log
//! (`RemoteLogMetadataCache` and `RemoteLogLeaderEpochState`).
//!
//! An index is a function of the records that its broker has read. So the model keeps one index, for the slowest broker, and
//! the records after it.

use std::borrow::Cow;

use serde::{Deserialize, Serialize};
use smallvec::SmallVec;

use super::cluster::Broker;
use super::epochs::{Epoch, Epochs, MOST_EPOCHS, Offset};
use super::labels::Label;
use super::log::{Aborts, Records};
use super::producers::Producer;
use super::setting::{Bounds, Context, Mutant, Setting};
use fencepost_engine::copying::clone_by_field;

/// The segments are numbered in the order in which their copies started.
pub(crate) type SegmentId = u8;
pub(super) type SegmentIds = SmallVec<SegmentId, 16>;

/// A segment's metadata and files.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Segment {
    pub base: Offset,
    /// The uploader's records up to the segment's end. The segment has those from `base` on.
    pub(crate) records: Records,
    /// The epochs in the metadata. They come from the uploader's cache, so they can begin above `base`.
    pub(crate) epochs: Epochs,
    /// The uploader's whole epoch cache below the segment's end.
    pub(crate) checkpoint: Epochs,
    /// The producer snapshot at the segment's end.
    pub(crate) snapshot: Producer,
    pub(crate) aborts: Aborts,
}

impl Segment {
    /// The offset after the segment.
    #[must_use]
    pub fn next(&self) -> Offset {
        self.records.length()
    }

    /// True if the segment's file has this offset, whatever a lookup says.
    pub(crate) fn has(&self, offset: Offset) -> bool {
        (self.base..self.next()).contains(&offset)
    }

    pub(crate) fn size(&self) -> u8 {
        self.next() - self.base
    }

    /// The offset after the segment's records of `epoch`.
    fn end_of(&self, epoch: Epoch) -> Offset {
        self.epochs.after(epoch).map_or(self.next(), |(_, start)| start)
    }
}

/// `RemoteLogSegmentState`. A segment passes them in this order, and may skip `CopyFinished`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum State {
    #[default]
    CopyStarted,
    CopyFinished,
    DeleteStarted,
    DeleteFinished,
}

/// A record of the metadata log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Update {
    pub id: SegmentId,
    pub state: State,
}

/// What an index knows of one segment. The sets have one bit per epoch.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
struct Entry {
    state: State,
    /// The epochs whose `offsetToId` has the segment. Its key is the segment's first offset of that epoch.
    referenced: u16,
    /// The epochs whose `unreferencedSegmentIds` has the segment.
    unreferenced: u16,
}

#[derive(Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
struct Index {
    entries: SmallVec<Entry, 6>,
    /// For each epoch, the offset after its highest upload (`highestLogOffset` + 1), or 0. It never falls.
    highest: [Offset; MOST_EPOCHS],
}

clone_by_field!(Index: highest; lists: entries);

impl Index {
    fn apply(&mut self, segments: &[Segment], Update { id, state }: Update, context: &mut Context<'_>) {
        let (id, segment) = (usize::from(id), &segments[usize::from(id)]);
        let epochs = segment.epochs.set();
        if state == State::CopyStarted {
            assert_eq!(id, self.entries.len(), "a segment's first record starts its copy");
            return self.entries.push(Entry { state, referenced: 0, unreferenced: epochs });
        }
        // `RemoteLogSegmentState#isValidTransition`. A deletion cannot be undone.
        if state < self.entries[id].state || self.entries[id].state == State::DeleteFinished {
            return context.mark(Label::UpdateIgnored);
        }
        self.entries[id] = match state {
            State::CopyStarted => unreachable!("handled above"),
            State::CopyFinished => {
                segment
                    .epochs
                    .entries()
                    .for_each(|(epoch, start)| self.make_room(segments, segment, epoch, start, context));
                Entry { state, referenced: epochs, unreferenced: 0 }
            }
            State::DeleteStarted => Entry { state, referenced: 0, unreferenced: epochs },
            State::DeleteFinished => Entry { state, referenced: 0, unreferenced: 0 },
        };
    }

    /// Removes the entries of `epoch` that a finished copy replaces (`handleSegmentWithCopySegmentFinishedState`).
    fn make_room(
        &mut self,
        segments: &[Segment],
        new: &Segment,
        epoch: Epoch,
        start: Offset,
        context: &mut Context<'_>,
    ) {
        let (bit, end, highest) = (1 << epoch, new.end_of(epoch), &mut self.highest[usize::from(epoch)]);
        let covers_the_rest = *highest <= end && !context.has(Mutant::OverlapsStayIndexed);
        // Before KAFKA-15168, only a segment with the same start was superseded, and it stayed listed.
        let keeps_replaced = context.rules().finds_covering_segment || context.has(Mutant::OverlapsStayIndexed);
        for (entry, old) in self.entries.iter_mut().zip(segments).filter(|(entry, _)| entry.referenced & bit != 0) {
            let key = old.epochs.start_of(epoch).expect("a segment is indexed only under its own epochs");
            // A lookup takes the entry with the highest key, and does not look behind it.
            context.mark_if(key <= start && end < old.end_of(epoch), Label::LongerSegmentHidden);
            if key >= start && covers_the_rest || key == start && keeps_replaced {
                // The old segment stays listed, so that it expires.
                (entry.referenced, entry.unreferenced) = (entry.referenced & !bit, entry.unreferenced | bit);
                context.mark(Label::SegmentSuperseded);
            } else if key == start {
                // The map overwrites the entry, even though it reaches further. No listing has that segment any more.
                entry.referenced &= !bit;
            }
        }
        *highest = end.max(*highest);
    }
}

#[derive(Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Remote {
    /// Every segment whose copy has started, by its id.
    pub(crate) segments: Vec<Segment>,
    /// The index of the records that all brokers have read.
    index: Index,
    /// The rest of the metadata log.
    recent: SmallVec<Update, 8>,
    /// For each broker, the number of records that it has yet to read.
    lags: [u8; Bounds::MOST_BROKERS as usize],
    /// The records that a task has sent, but no longer waits for. Each can still reach the log.
    pub in_flight: SmallVec<Update, 8>,
}

clone_by_field!(Remote: segments, index, lags; lists: recent, in_flight);

impl Remote {
    pub(crate) fn segment(&self, id: SegmentId) -> &Segment {
        &self.segments[usize::from(id)]
    }

    #[must_use]
    pub fn lag(&self, broker: Broker) -> u8 {
        self.lags[usize::from(broker)]
    }

    /// The record that a lagging broker reads next.
    pub(crate) fn unread(&self, broker: Broker) -> Update {
        self.recent[self.recent.len() - usize::from(self.lag(broker))]
    }

    /// Appends a record. A task that writes one waits until its own broker has read it.
    pub(crate) fn write(&mut self, update: Update, writer: Option<Broker>, context: &mut Context<'_>) {
        let Bounds { brokers, late_metadata, .. } = context.setting.bounds;
        if late_metadata && update.state == State::CopyFinished {
            // The shared index takes the record only after the slowest broker, but its labels belong to this step.
            self.latest(context.setting).index.to_mut().apply(&self.segments, update, context);
        }
        self.recent.push(update);
        for (broker, lag) in (0..brokers).zip(&mut self.lags) {
            *lag = if late_metadata && Some(broker) != writer { *lag + 1 } else { 0 };
        }
        self.forget_read_records(context);
    }

    /// The broker reads all records but the last `lag`.
    pub(crate) fn read(&mut self, broker: Broker, lag: u8, context: &mut Context<'_>) {
        assert!(lag <= self.lag(broker), "a broker reads forwards");
        self.lags[usize::from(broker)] = lag;
        self.forget_read_records(context);
    }

    fn forget_read_records(&mut self, context: &mut Context<'_>) {
        let read = self.recent.len() - usize::from(self.lags.into_iter().max().unwrap_or(0));
        self.recent.drain(..read).for_each(|update| self.index.apply(&self.segments, update, context));
    }

    /// True if every broker has read the whole log, and finds a finished copy in it.
    pub(super) fn has_known_copy(&self) -> bool {
        self.recent.is_empty() && self.index.entries.iter().any(|entry| entry.state == State::CopyFinished)
    }

    /// The broker's index.
    #[must_use]
    pub fn view<'a>(&'a self, broker: Broker, setting: &'a Setting) -> View<'a> {
        self.view_before(self.lag(broker), setting)
    }

    /// The index of a broker that has read the whole log.
    pub(crate) fn latest<'a>(&'a self, setting: &'a Setting) -> View<'a> {
        self.view_before(0, setting)
    }

    #[inline]
    fn view_before<'a>(&'a self, lag: u8, setting: &'a Setting) -> View<'a> {
        let read = &self.recent[..self.recent.len() - usize::from(lag)];
        let index =
            if read.is_empty() { Cow::Borrowed(&self.index) } else { Cow::Owned(self.index_after(read, setting)) };
        View { segments: &self.segments, index, setting }
    }

    fn index_after(&self, updates: &[Update], setting: &Setting) -> Index {
        let mut index = self.index.clone();
        for update in updates {
            index.apply(&self.segments, *update, &mut Context::new(setting));
        }
        index
    }
}

/// The queries of `RemoteLogMetadataManager` on one broker.
pub struct View<'a> {
    segments: &'a [Segment],
    index: Cow<'a, Index>,
    setting: &'a Setting,
}

impl<'a> View<'a> {
    #[must_use]
    pub fn segment(&self, id: SegmentId) -> &'a Segment {
        &self.segments[usize::from(id)]
    }

    #[must_use]
    pub fn state(&self, id: SegmentId) -> State {
        self.index.entries[usize::from(id)].state
    }

    /// True if a lookup can find the segment under at least one of its epochs.
    pub(crate) fn is_referenced(&self, id: SegmentId) -> bool {
        self.index.entries[usize::from(id)].referenced != 0
    }

    fn ids(&self, has: impl Fn(&Entry) -> bool) -> impl Iterator<Item = SegmentId> {
        (0..).zip(&self.index.entries).filter(move |(_, entry)| has(entry)).map(|(id, _)| id)
    }

    /// `listRemoteLogSegments` for the partition.
    pub fn all(&self) -> impl Iterator<Item = SegmentId> {
        self.ids(|entry| entry.state != State::DeleteFinished)
    }

    pub(crate) fn finished(&self) -> impl Iterator<Item = SegmentId> {
        self.ids(|entry| entry.state == State::CopyFinished)
    }

    /// `listRemoteLogSegments` for one epoch: the segments in every state, by their base offsets.
    pub(crate) fn list(&self, epoch: Epoch) -> SegmentIds {
        let mut ids: SegmentIds = self.ids(|entry| entry.referenced >> epoch & 1 == 1).collect();
        ids.sort_by_key(|id| self.segment(*id).epochs.start_of(epoch));
        let referenced = ids.len();
        ids.extend(self.ids(|entry| entry.unreferenced >> epoch & 1 == 1));
        if ids.len() > referenced {
            ids.sort_by_key(|id| self.segment(*id).base);
        }
        ids
    }

    /// The segment that has `offset` in `epoch` (`remoteLogSegmentMetadata`).
    pub(super) fn lookup(&self, epoch: Epoch, offset: Offset) -> Option<SegmentId> {
        let key = |id: &SegmentId| self.segment(*id).epochs.start_of(epoch).filter(|start| *start <= offset);
        let reaches = |id: &SegmentId| offset < self.segment(*id).end_of(epoch);
        let floor = self.ids(|entry| entry.referenced >> epoch & 1 == 1).filter(|id| key(id).is_some()).max_by_key(key);
        let found = floor.filter(reaches);
        if found.is_none() && self.setting.rules.tiering.finds_covering_segment {
            return self.finished().find(|id| key(id).is_some() && reaches(id));
        }
        found
    }

    /// The offset after the epoch's highest upload (`highestOffsetForEpoch` + 1).
    pub(crate) fn highest(&self, epoch: Epoch) -> Option<Offset> {
        if self.setting.rules.tiering.forgets_deleted_uploads {
            return self.highest_stored(epoch);
        }
        Some(self.index.highest[usize::from(epoch)]).filter(|next| *next > 0)
    }

    /// Like [`Self::highest`], but only of the segments that still exist.
    pub(super) fn highest_stored(&self, epoch: Epoch) -> Option<Offset> {
        let segments = self.finished().map(|id| self.segment(id));
        segments.filter(|segment| segment.epochs.start_of(epoch).is_some()).map(|segment| segment.end_of(epoch)).max()
    }
}
