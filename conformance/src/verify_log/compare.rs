//! Finds the first offset at which two replicas of a partition diverge (the failure that KIP-279 fixed).
//!
//! Replicas may start and end at different offsets, and each is compacted on its own. They diverge where the same offset
//! holds different records, where their leader epochs cannot be of one log, or where one lacks the latest value of a key.

use std::collections::VecDeque;
use std::fmt;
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
use super::segment_reader::{DECOMPRESSED_LIMIT, Item, SegmentReader, leader_epoch};
use crate::exit::Exit;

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
}

#[derive(Debug, Serialize)]
struct Divergence {
    offset: i64,
    text: String,
    /// True if the offset is below the checkpointed high watermarks of both replicas.
    committed: bool,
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
        match check_topic_ids(paths).and_then(|()| comparison.merge(listings.each_ref().map(Replica::new), stop)) {
            Ok(None) if comparison.equal == 0 && comparison.not_compared > 0 => {
                comparison.incomplete = Some("they have no offset in common".to_owned());
            }
            Ok(None) => break,
            Ok(Some((offset, text))) => {
                let committed = listings.iter().all(|listing| Some(offset) < listing.high_watermark);
                comparison.divergence = Some(Divergence { offset, text, committed });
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

    /// Reads both logs in offset order, and returns the first divergence.
    fn merge(&mut self, mut replicas: [Replica<'_>; 2], stop: &AtomicBool) -> Result<Option<(i64, String)>, String> {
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
                for keys in &mut unexplained {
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
                match entry.key {
                    _ if entry.epoch.is_some() && !epochs.iter().flatten().is_sorted() => {
                        difference =
                            Some(format!("its leader epoch in {} does not fit the other log", self.replicas[side]));
                    }
                    Some(key) if entry.is_plain_value && found.is_none() => {
                        unexplained[side].insert(key, entry.offset);
                    }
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
            (Some(Divergence { offset, text, committed }), _) => {
                writeln!(out, "DIVERGE at offset {offset}: {}", printable(text))?;
                if !committed {
                    writeln!(
                        out,
                        "The offset may be uncommitted. If so, the follower truncates it when it next fetches."
                    )?;
                }
                writeln!(out, "Impact: Consumers read different records, depending on which replica serves them.")?;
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
        let start =
            listing.start().max(Epochs::read(&listing.path).ok().and_then(|epochs| epochs.start()).unwrap_or(0));
        let entries = VecDeque::new();
        Self { listing, start, end: 0, segment: 0, reader: None, entries, last: None, missed_a_gap: false }
    }

    fn peek(&mut self) -> Result<Option<Entry>, String> {
        while let Some(segment) = self.listing.segments.get(self.segment).filter(|_| self.entries.is_empty()) {
            self.read_batch(segment).map_err(|error| format!("{}: {error}", segment.log.display()))?;
        }
        Ok(self.entries.front().copied())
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
            self.entries.push_back(Entry {
                offset: record.offset.0,
                epoch: leader_epoch(&batch),
                key: record.key.map(digest::of_key),
                digest: digest::of_record(&record, batch.producer_id().0),
                is_plain_value: record.value.is_some() && !batch.is_transactional() && record.offset.0 >= self.start,
            });
        }
        Ok(())
    }
}
