//! Finds the first offset at which two replicas of a partition diverge (the failure that KIP-279 fixed).
//!
//! Replicas may start and end at different offsets, and each is compacted on its own. They diverge where the same offset
//! holds different records, where their leader epochs cannot be of one log, where one lacks the latest value or
//! tombstone of a key, or where only one has a transaction open.

use std::fmt;
use std::ops::Range;
use std::path::Path;
use std::sync::atomic::AtomicBool;

use fencepost_fixtures::program::counted;
use fencepost_fixtures::program::printable;
use fencepost_reference::storage::comparison::{Merge, Records, Replica, Source};
use serde::Serialize;

use super::VerifyError;
use super::checkpoints::Checkpoints;
use super::epochs::Epochs;
use super::listing::{Listing, SegmentFile};
use super::live::ATTEMPTS;
use super::log_dir::topic_id;
use super::producers::{self, Hanging};
use super::segment_reader::{DECOMPRESSED_LIMIT, Item, SegmentReader, leader_epoch};
use crate::exit::Exit;

const COMPACTION: &str = "compaction-hides-divergence";
const LOG_START: &str = "log-start-hides-divergence";

#[derive(Debug, Default, Serialize, schemars::JsonSchema)]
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

#[derive(Debug, Serialize, schemars::JsonSchema)]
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
        let starts = listings.each_ref().map(|listing| Segments::new(listing).start());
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
    pub(super) fn has_divergence(&self) -> bool {
        self.divergence.is_some()
    }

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
        let mut merge = Merge::new(&self.replicas, stop);
        let found = merge.first_divergence(&|side| Replica::new(Box::new(Segments::new(&listings[side]))));
        (self.equal, self.not_compared, self.before_epochs) = (merge.equal, merge.not_compared, merge.before_epochs);
        found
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

/// Reads one replica's batches.
struct Segments<'a> {
    listing: &'a Listing,
    epochs: Epochs,
    segment: usize,
    reader: Option<SegmentReader>,
}

impl<'a> Segments<'a> {
    fn new(listing: &'a Listing) -> Self {
        Self { listing, epochs: Epochs::read(&listing.path).unwrap_or_default(), segment: 0, reader: None }
    }

    fn read_from(&mut self, segment: &SegmentFile, records: &mut Records) -> Result<(), Box<dyn std::error::Error>> {
        let Some(reader) = &mut self.reader else {
            (self.reader, records.end) = (Some(SegmentReader::open(&segment.log)?), segment.base);
            return if segment.is_gone() { Err("a running broker replaced the segment".into()) } else { Ok(()) };
        };
        let is_active = self.segment + 1 == self.listing.segments.len();
        match (reader.read()?.1, is_active) {
            (Item::Batch(batch), _) => {
                batch.check_crc().map_err(|error| error.fault)?;
                records.add(&batch, leader_epoch(&batch), DECOMPRESSED_LIMIT)?;
            }
            (Item::End, _) | (Item::Zeros | Item::Incomplete(_), true) => {
                (self.reader, self.segment) = (None, self.segment + 1);
            }
            _ => return Err("the segment is damaged".into()),
        }
        Ok(())
    }
}

impl Source for Segments<'_> {
    fn start(&self) -> i64 {
        self.listing.start().max(self.epochs.start().unwrap_or(0))
    }

    fn is_compacted(&self) -> bool {
        self.listing.first_dirty.is_some()
    }

    fn has_epoch_ended(&self, epoch: i32, offset: i64) -> bool {
        self.epochs.has_ended(epoch, offset)
    }

    fn read(&mut self, records: &mut Records) -> Result<bool, String> {
        let Some(segment) = self.listing.segments.get(self.segment) else { return Ok(false) };
        self.read_from(segment, records).map_err(|error| format!("{}: {error}", segment.log.display()))?;
        Ok(true)
    }
}
