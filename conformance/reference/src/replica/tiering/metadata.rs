//! The remote segments, the log of their metadata, and a broker's index of it (Kafka's `RemoteLogMetadataCache` and
//! `RemoteLogLeaderEpochState`).

use std::collections::{BTreeMap, BTreeSet};

use super::{SegmentState, TierFixes};
use crate::storage::batch_reader::{BatchReader, LogBatch};
use crate::storage::epoch_cache::EpochEntry;
use crate::storage::log::Log;
use crate::storage::names::{LeaderEpoch, Offset};
use crate::storage::transaction_tracker::AbortedTxn;

/// A segment's position in [`Remote::segments`].
pub(super) type SegmentId = usize;

/// The metadata of an upload, which never changes.
#[derive(Debug)]
pub(super) struct Segment {
    pub(super) first: Offset,
    pub(super) last: Offset,
    /// The uploader's epochs within the segment. There is at least one.
    pub(super) epochs: Vec<EpochEntry>,
    pub(super) size: u64,
    pub(super) has_aborts: bool,
}

impl Segment {
    /// The first and the last offset of `epoch` in this segment.
    pub(super) fn range_of(&self, epoch: LeaderEpoch) -> Option<(Offset, Offset)> {
        let at = self.epochs.iter().position(|entry| entry.epoch == epoch)?;
        let last = self.epochs.get(at + 1).map_or(self.last, |next| Offset(next.start_offset.0 - 1));
        Some((self.epochs[at].start_offset, last))
    }
}

/// The files of a segment in the object store.
#[derive(Debug)]
pub(super) struct Files {
    pub(super) batches: Vec<u8>,
    pub(super) aborts: Vec<AbortedTxn>,
    /// The uploader's whole epoch cache up to the segment's end.
    pub(super) epochs: Vec<EpochEntry>,
    /// The producer snapshot at the segment's end.
    pub(super) snapshot: Vec<u8>,
}

impl Files {
    /// Each batch with its bytes.
    pub(super) fn batches(&self) -> impl Iterator<Item = (LogBatch<'_>, &[u8])> {
        let mut rest = &self.batches[..];
        BatchReader::new(&self.batches).map_while(Result::ok).map(move |batch| {
            let (bytes, later) = rest.split_at(batch.size());
            rest = later;
            (batch, bytes)
        })
    }
}

/// A record of the metadata log. Nothing fences it, so a deposed leader's record counts like any other.
#[derive(Debug, Clone, Copy)]
pub(super) struct Record(pub(super) SegmentId, pub(super) SegmentState);

/// What all brokers share.
#[derive(Debug, Default)]
pub(super) struct Remote {
    pub(super) segments: Vec<Segment>,
    pub(super) store: BTreeMap<SegmentId, Files>,
    pub(super) log: Vec<Record>,
    /// The records that were sent, but are not in the log yet.
    pub(super) delayed: Vec<Record>,
}

#[derive(Debug, Default)]
struct EpochIndex {
    /// The segments that lookups can find, by the epoch's first offset in them.
    referenced: BTreeMap<Offset, SegmentId>,
    /// The segments that are unfinished, superseded or being deleted. Kafka keeps them in a random order.
    unreferenced: BTreeSet<SegmentId>,
    /// It never falls, not even when all segments are deleted.
    highest: Option<Offset>,
}

impl EpochIndex {
    fn add_finished(&mut self, id: SegmentId, (first, last): (Offset, Offset), fixes: TierFixes) {
        // A segment that reaches furthest supersedes those that start within it.
        if self.highest <= Some(last) && !fixes.has(super::TierBug::OverlapsStayIndexed) {
            self.unreferenced.extend(self.referenced.split_off(&first).into_values());
        }
        // A shorter segment still replaces one with the same first offset, which Kafka then no longer lists for the epoch.
        let replaced = self.referenced.insert(first, id);
        // It did list it before KAFKA-15168.
        if fixes.finds_covering_segment || fixes.has(super::TierBug::OverlapsStayIndexed) {
            self.unreferenced.extend(replaced);
        }
        self.unreferenced.remove(&id);
        self.highest = self.highest.max(Some(last));
    }
}

/// One broker's view of the metadata log.
#[derive(Debug)]
pub(super) struct Cache {
    fixes: TierFixes,
    /// The number of records that it has applied.
    position: usize,
    pub(super) states: BTreeMap<SegmentId, SegmentState>,
    epochs: BTreeMap<LeaderEpoch, EpochIndex>,
}

impl Cache {
    pub(super) fn load(remote: &Remote, fixes: TierFixes) -> Self {
        let mut cache = Self { fixes, position: 0, states: BTreeMap::new(), epochs: BTreeMap::new() };
        cache.read(remote, usize::MAX);
        cache
    }

    /// Applies up to `count` more records.
    pub(super) fn read(&mut self, remote: &Remote, count: usize) {
        for record in remote.log.iter().skip(self.position).take(count) {
            self.apply(*record, &remote.segments[record.0]);
            self.position += 1;
        }
    }

    /// Commits a record. Its writer waits until it has applied the log up to there.
    pub(super) fn write(&mut self, remote: &mut Remote, record: Record) {
        remote.log.push(record);
        self.read(remote, usize::MAX);
    }

    fn apply(&mut self, Record(id, state): Record, segment: &Segment) {
        use SegmentState::{Copied, Copying, Deleted, Deleting};
        // `RemoteLogSegmentState#isValidTransition`. Other records are ignored.
        let ((None, Copying) | (Some(Copying), Copied) | (Some(_), Deleting) | (Some(Deleting), Deleted)) =
            (self.states.get(&id), state)
        else {
            return;
        };
        for entry in &segment.epochs {
            let index = self.epochs.entry(entry.epoch).or_default();
            match state {
                Copied => index.add_finished(id, segment.range_of(entry.epoch).expect("its own epoch"), self.fixes),
                Copying | Deleting => {
                    index.referenced.retain(|_, other| *other != id);
                    index.unreferenced.insert(id);
                }
                Deleted => index.unreferenced.retain(|other| *other != id),
            }
        }
        match state {
            Deleted => self.states.remove(&id),
            Copying | Copied | Deleting => self.states.insert(id, state),
        };
    }

    pub(super) fn finished(&self) -> impl Iterator<Item = SegmentId> {
        self.states.iter().filter(|(_, state)| **state == SegmentState::Copied).map(|(id, _)| *id)
    }

    /// The finished segment that has `offset` in `epoch` (`RemoteLogMetadataCache#remoteLogSegmentMetadata`).
    pub(super) fn find(&self, remote: &Remote, epoch: LeaderEpoch, offset: Offset) -> Option<SegmentId> {
        let covers = |id: &SegmentId| {
            remote.segments[*id].range_of(epoch).is_some_and(|(first, last)| first <= offset && offset <= last)
        };
        // Kafka tries only the segment that starts closest below the offset.
        let floor = self.epochs.get(&epoch)?.referenced.range(..=offset).next_back().map(|(_, id)| *id);
        let indexed = floor.filter(covers);
        if self.fixes.finds_covering_segment { indexed.or_else(|| self.finished().find(covers)) } else { indexed }
    }

    /// The finished segment that has `offset` in the epoch that `log` has there.
    pub(super) fn find_in(&self, remote: &Remote, log: &Log, offset: Offset) -> Option<SegmentId> {
        self.find(remote, log.epochs().cache().epoch_for_offset(offset)?, offset)
    }

    /// The first local offset, from the log start on, that no lookup finds, or the log end offset.
    pub(super) fn first_missing(&self, remote: &Remote, log: &Log) -> Offset {
        let mut local = (log.log_start().max(log.first_base()).0..log.end_offset().0).map(Offset);
        local.find(|offset| self.find_in(remote, log, *offset).is_none()).unwrap_or(log.end_offset())
    }

    /// The segments of `epoch` in any state, by first offset (`RemoteLogLeaderEpochState#listAllRemoteLogSegments`).
    pub(super) fn list(&self, remote: &Remote, epoch: LeaderEpoch) -> Vec<SegmentId> {
        let Some(index) = self.epochs.get(&epoch) else { return Vec::new() };
        let mut all: Vec<_> = index.referenced.values().chain(&index.unreferenced).copied().collect();
        if !index.unreferenced.is_empty() {
            all.sort_by_key(|id| remote.segments[*id].first);
        }
        all
    }

    /// The highest uploaded offset of `epoch` (`RemoteLogMetadataCache#highestOffsetForEpoch`).
    pub(super) fn highest(&self, remote: &Remote, epoch: LeaderEpoch) -> Option<Offset> {
        if self.fixes.forgets_deleted_uploads {
            return self.finished().filter_map(|id| remote.segments[id].range_of(epoch)).map(|(_, last)| last).max();
        }
        self.epochs.get(&epoch)?.highest
    }
}
