//! Finds the first offset at which two replicas of a partition diverge (the failure that KIP-279 fixed).
//!
//! Replicas may start and end at different offsets, and each is compacted on its own. They diverge where the same offset
//! holds different records, where their leader epochs cannot be of one log, where one lacks the latest value or
//! tombstone of a key, or where only one has a transaction open.

use std::collections::VecDeque;
use std::fmt;
use std::ops::Range;
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};

use fencepost_fixtures::program::printable;
use fencepost_reference::storage::digest;
use serde::Serialize;

use super::VerifyError;
use super::checkpoints::Checkpoints;
use super::epochs::Epochs;
use super::inspection::counted;
use super::keys::Keys;
use super::listing::{Listing, SegmentFile};
use super::live::ATTEMPTS;
use super::log_dir::topic_id;
use super::producers::{self, Hanging};
use super::segment_reader::{DECOMPRESSED_LIMIT, Item, SegmentReader, leader_epoch};
use crate::exit::Exit;

const COMPACTION: &str = "compaction-hides-divergence";
const LOG_START: &str = "log-start-hides-divergence";

#[derive(Debug, Default, Serialize)]
pub(crate) struct Comparison {
    replicas: [String; 2],
    /// Records that are the same in both replicas.
    equal: u64,
    /// Records that only one replica has, because of retention, compaction or lag.
    not_compared: u64,
    divergence: Option<Divergence>,
    /// Why the comparison ended early.
    incomplete: Option<String>,
    /// The offsets that one replica lacks just before one of its epochs starts, and that have an earlier epoch in the other.
    #[serde(skip)]
    before_epochs: Vec<Range<i64>>,
}

#[derive(Debug, Serialize)]
struct Divergence {
    offset: i64,
    text: String,
    /// True if the offset is below the checkpointed high watermarks of both replicas.
    committed: bool,
    /// The finding that leaves this kind of damage.
    resembles: Option<&'static str>,
}

pub(crate) fn compare(
    paths: [&Path; 2],
    checkpoints: &mut Checkpoints,
    stop: &AtomicBool,
) -> Result<Comparison, VerifyError> {
    let mut comparison = Comparison::default();
    for _ in 0..ATTEMPTS {
        let listings = [Listing::read(paths[0], checkpoints)?, Listing::read(paths[1], checkpoints)?];
        comparison = Comparison { replicas: paths.map(|path| path.display().to_string()), ..Comparison::default() };
        let starts = listings.each_ref().map(|listing| Replica::new(listing).start);
        let start = starts[0].max(starts[1]);
        match check_topic_ids(paths).and_then(|()| comparison.first_divergence(&listings, start, stop)) {
            Ok(None) if comparison.equal == 0 && comparison.not_compared > 0 => {
                comparison.incomplete = Some("they have no offset in common".to_owned());
            }
            Ok(None) => break,
            Ok(Some((offset, text))) => {
                let committed = listings.iter().all(|listing| Some(offset) < listing.high_watermark);
                let precedes_epoch = comparison.before_epochs.iter().any(|range| range.contains(&offset));
                let resembles = (offset < start).then_some(LOG_START).or(precedes_epoch.then_some(COMPACTION));
                comparison.divergence = Some(Divergence { offset, text, committed, resembles });
            }
            Err(reason) => comparison.incomplete = Some(reason),
        }
        if !listings.iter().flat_map(|listing| &listing.segments).any(SegmentFile::is_gone) {
            break;
        }
    }
    Ok(comparison)
}

/// A topic that was deleted and created again has the same name and offsets, but another id.
fn check_topic_ids(paths: [&Path; 2]) -> Result<(), String> {
    let id = |path: &Path| topic_id(path).map_err(|error| format!("{}/partition.metadata: {error}", path.display()));
    match id(paths[0])?.zip(id(paths[1])?) {
        Some((one, other)) if one != other => {
            Err(format!("they are not replicas of one topic: their topic ids are {one} and {other}"))
        }
        _ => Ok(()),
    }
}

impl Comparison {
    /// False for two empty replicas, and if the comparison ended before the first record.
    pub(crate) fn compared_anything(&self) -> bool {
        self.equal > 0 || self.divergence.is_some()
    }

    pub(crate) fn exit(&self) -> Exit {
        match (&self.divergence, &self.incomplete) {
            (Some(_), _) => Exit::NotAsExpected,
            (None, Some(_)) => Exit::CutShort,
            (None, None) => Exit::AsExpected,
        }
    }

    /// `start` is the higher of the two log start offsets.
    fn first_divergence(
        &mut self,
        listings: &[Listing; 2],
        start: i64,
        stop: &AtomicBool,
    ) -> Result<Option<(i64, String)>, String> {
        if let Some(Hanging { side, producer, first_offset }) = producers::hanging(listings, start) {
            let text = format!(
                "only {} has producer {producer}'s transaction open, so read_committed stalls there",
                self.replicas[side]
            );
            return Ok(Some((first_offset, text)));
        }
        let mut tombstones = [Keys::default(), Keys::default()];
        if let Some(found) = self.merge(listings.each_ref().map(Replica::new), &mut tombstones, stop)? {
            return Ok(Some(found));
        }
        for side in (0..2).filter(|side| tombstones[*side].count() > 0) {
            if let Some(offset) = Replica::new(&listings[1 - side]).first_missed(&tombstones[side], stop)? {
                let text = format!(
                    "only {} has the tombstone, and the other replica still has the value",
                    self.replicas[side]
                );
                return Ok(Some((offset, text)));
            }
        }
        Ok(None)
    }

    /// Reads both logs in offset order, and returns the first divergence. For each replica, it collects in `tombstones` those
    /// that the other lacks, and that are the last record of their key.
    fn merge(
        &mut self,
        mut replicas: [Replica<'_>; 2],
        tombstones: &mut [Keys; 2],
        stop: &AtomicBool,
    ) -> Result<Option<(i64, String)>, String> {
        // For each replica, the keys of the records that the other lacks. A later record with the same key shows that
        // compaction removed them.
        let mut unexplained = [Keys::default(), Keys::default()];
        let mut found: Option<(i64, String)> = None;
        while found.is_none() || unexplained.iter().any(|keys| keys.count() > 0) {
            if stop.load(Ordering::Relaxed) {
                return Err("the run was interrupted".to_owned());
            }
            let heads = [replicas[0].peek()?, replicas[1].peek()?];
            let sides = (0..2).filter_map(|side| Some((side, heads[side]?)));
            let Some((side, entry)) = sides.min_by_key(|(_, entry)| entry.offset) else { break };
            let follows_a_gap = replicas[side].advance(entry);
            let twin = heads[1 - side].filter(|twin| twin.offset == entry.offset);
            for key in [entry.key, twin.and_then(|twin| twin.key)].iter().flatten() {
                for keys in unexplained.iter_mut().chain(&mut *tombstones) {
                    keys.remove(*key);
                }
            }
            let other = &mut replicas[1 - side];
            let mut difference = None;
            if let Some(twin) = twin {
                other.advance(twin);
                difference = entry.difference(&twin);
                self.equal += u64::from(difference.is_none());
            } else if entry.offset < other.start || (heads[1 - side].is_none() && entry.offset >= other.end) {
                self.not_compared += 1;
                // This replica has a compacted gap beyond the other's log end. It may have held tombstones, which would
                // explain the records that only the other has.
                if follows_a_gap && entry.offset > other.end && !std::mem::replace(&mut other.missed_a_gap, true) {
                    unexplained[1 - side] = Keys::default();
                }
            } else {
                self.not_compared += 1;
                let epochs =
                    [other.last.and_then(|last| last.epoch), entry.epoch, heads[1 - side].and_then(|next| next.epoch)];
                if let Some(next) = heads[1 - side].filter(|next| entry.epoch.is_some() && entry.epoch < next.epoch)
                    && self.before_epochs.last().is_none_or(|range| range.end != next.offset)
                {
                    self.before_epochs.push(entry.offset..next.offset);
                }
                let fits = |epoch| epochs.iter().flatten().is_sorted() && !other.epochs.has_ended(epoch, entry.offset);
                match entry.key {
                    _ if !entry.epoch.is_none_or(fits) => {
                        difference =
                            Some(format!("its leader epoch in {} does not fit the other log", self.replicas[side]));
                    }
                    Some(key) if entry.is_plain_value && found.is_none() => {
                        unexplained[side].insert(key, entry.offset);
                    }
                    Some(key) if entry.is_plain_tombstone => _ = tombstones[side].insert(key, entry.offset),
                    None if other.listing.first_dirty.is_none() => difference = Some(self.only_in(side)),
                    _ => {}
                }
            }
            found = found.or(difference.map(|text| (entry.offset, text)));
        }
        let first = (0..2).filter_map(|side| Some((unexplained[side].lowest_offset()?, side))).min();
        Ok(first.map(|(offset, side)| (offset, self.only_in(side))).or(found))
    }

    fn only_in(&self, side: usize) -> String {
        format!("only {} has the record, and no later record replaces it", self.replicas[side])
    }
}

impl fmt::Display for Comparison {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{} and {} ", printable(&self.replicas[0]), printable(&self.replicas[1]))?;
        let equal = counted(self.equal, "record", "records");
        match (&self.divergence, &self.incomplete) {
            (Some(Divergence { offset, text, committed, resembles }), _) => {
                writeln!(out, "DIVERGE at offset {offset}: {}", printable(text))?;
                if let Some(finding) = resembles {
                    writeln!(out, "Possible cause: {finding} (`fencepost-model show {finding}`).")?;
                }
                if !committed && *resembles != Some(LOG_START) {
                    writeln!(
                        out,
                        "The offset may be uncommitted. If so, the follower truncates it when it next fetches."
                    )?;
                }
                writeln!(out, "Impact: Consumers read different records, depending on which replica serves them.")?;
                if self.replicas.iter().any(|path| path.contains("__cluster_metadata-")) {
                    return writeln!(
                        out,
                        "Action: Back up both. Do not move a controller's directory: it holds the vote."
                    );
                }
                writeln!(out, "Action: Back up both, make the right one the leader, and replicate the other again.")
            }
            (None, Some(reason)) if self.equal == 0 => writeln!(out, "were not compared: {}", printable(reason)),
            (None, Some(reason)) => writeln!(out, "were not compared after the first {equal}: {}", printable(reason)),
            (None, None) if self.equal == 0 => writeln!(out, "are both empty"),
            (None, None) => writeln!(out, "agree on {equal} ({} more in only one replica)", self.not_compared),
        }
    }
}

/// The fields of a record that are compared between replicas. The cleaner changes none of them.
#[derive(Clone, Copy)]
struct Entry {
    offset: i64,
    epoch: Option<i32>,
    key: Option<u128>,
    digest: u64,
    /// False for a tombstone or part of a transaction, which the cleaner can remove without a successor.
    is_plain_value: bool,
    is_plain_tombstone: bool,
}

impl Entry {
    fn difference(&self, twin: &Self) -> Option<String> {
        match self.epoch.zip(twin.epoch) {
            Some((one, other)) if one != other => Some(format!("the records have leader epochs {one} and {other}")),
            _ => (self.digest != twin.digest).then(|| "the records differ".to_owned()),
        }
    }
}

struct Replica<'a> {
    listing: &'a Listing,
    epochs: Epochs,
    start: i64,
    /// The end of what has been read.
    end: i64,
    segment: usize,
    reader: Option<SegmentReader>,
    entries: VecDeque<Entry>,
    last: Option<Entry>,
    missed_a_gap: bool,
}

impl<'a> Replica<'a> {
    fn new(listing: &'a Listing) -> Self {
        let epochs = Epochs::read(&listing.path).unwrap_or_default();
        let start = listing.start().max(epochs.start().unwrap_or(0));
        let entries = VecDeque::new();
        Self { listing, epochs, start, end: 0, segment: 0, reader: None, entries, last: None, missed_a_gap: false }
    }

    fn peek(&mut self) -> Result<Option<Entry>, String> {
        while let Some(segment) = self.listing.segments.get(self.segment).filter(|_| self.entries.is_empty()) {
            self.read_batch(segment).map_err(|error| format!("{}: {error}", segment.log.display()))?;
        }
        Ok(self.entries.front().copied())
    }

    /// The offset of the first of these tombstones whose key has a value as its last record here. The cleaner removes the value first.
    fn first_missed(mut self, tombstones: &Keys, stop: &AtomicBool) -> Result<Option<i64>, String> {
        let mut missed = Keys::default();
        while let Some(entry) = self.peek()? {
            if stop.load(Ordering::Relaxed) {
                return Err("the run was interrupted".to_owned());
            }
            self.advance(entry);
            match entry.key.and_then(|key| Some((key, tombstones.get(key)?))) {
                Some((key, offset)) if entry.is_plain_value && entry.offset < offset => _ = missed.insert(key, offset),
                Some((key, _)) => missed.remove(key),
                None => {}
            }
        }
        Ok(missed.lowest_offset())
    }

    /// Moves past `entry`. Returns true if the offset before it is absent.
    fn advance(&mut self, entry: Entry) -> bool {
        self.entries.pop_front();
        self.last.replace(entry).is_none_or(|last| last.offset.saturating_add(1) < entry.offset)
    }

    fn read_batch(&mut self, segment: &SegmentFile) -> Result<(), Box<dyn std::error::Error>> {
        let Some(reader) = &mut self.reader else {
            (self.reader, self.end) = (Some(SegmentReader::open(&segment.log)?), segment.base);
            return if segment.is_gone() { Err("a running broker replaced the segment".into()) } else { Ok(()) };
        };
        let is_active = self.segment + 1 == self.listing.segments.len();
        let batch = match (reader.read()?.1, is_active) {
            (Item::Batch(batch), _) => batch,
            (Item::End, _) | (Item::Zeros | Item::Incomplete(_), true) => {
                (self.reader, self.segment) = (None, self.segment + 1);
                return Ok(());
            }
            _ => return Err("the segment is damaged".into()),
        };
        batch.check_crc().map_err(|error| error.fault)?;
        self.end = batch.next_offset().0;
        for record in batch.unpacked(DECOMPRESSED_LIMIT)?.records()? {
            let is_plain = !batch.is_transactional() && record.offset.0 >= self.start;
            self.entries.push_back(Entry {
                offset: record.offset.0,
                epoch: leader_epoch(&batch),
                key: record.key.map(digest::of_key),
                digest: digest::of_record(&record, batch.producer_id().0),
                is_plain_value: is_plain && record.value.is_some(),
                is_plain_tombstone: is_plain && record.value.is_none(),
            });
        }
        Ok(())
    }
}
