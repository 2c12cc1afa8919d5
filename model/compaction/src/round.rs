//! The first half of a cleaning round: choosing the range to clean and building the offset map
//! (`docs/protocols/compaction.md` 2.2).
//!
//! See Kafka's `LogCleanerManager#grabFilthiestCompactedLog`, `#cleanableOffsets` and `Cleaner#buildOffsetMap`.

use fencepost_terms::variants::{AbortedRule, HorizonRule, Worth};
use serde::{Deserialize, Serialize};
use smallvec::SmallVec;

use super::batch::{Batch, Kind, NONE};
use super::bounds::MAX_KEYS;
use super::labels::{Label, Labels};
use super::log::Log;
use super::mutant::Mutant;
use super::transactions::{Tracker, waiting};
use super::{Setting, log_selection};
use fencepost_engine::parts::bugs::Bugs;

/// The size of [`Round::map`]: one slot per key, and one per marker type for the mutant that maps markers.
pub const MAP_SLOTS: usize = MAX_KEYS + 2;

/// A cleaning round in progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Round {
    /// The time at which the round started. The round uses it to set and to check all delete horizons.
    pub now: u8,
    /// The first dirty offset, from which the cleaner builds the offset map.
    pub from: u8,
    /// The upper bound: the segment boundary at which the round must stop.
    pub bound: u8,
    /// The end (exclusive) of the range that the offset map covers, or [`NONE`] until the map is built. It becomes the
    /// next first dirty offset.
    pub cleaned_to: u8,
    /// The offset map: each key's latest offset in the mapped range, or [`NONE`].
    pub map: [u8; MAP_SLOTS],
    /// The base offset of the next group of segments to rewrite.
    pub next: u8,
    /// The base offset of the log's first segment when the map was built.
    pub first: u8,
    /// Tracks which transactions have data in the groups rewritten so far.
    pub tracker: Tracker,
    /// The modification time of the last segment that starts below `from`, or 0. Only the rule before KIP-534 uses it.
    pub clean_mtime: u8,
}

impl Round {
    /// Returns true once the offset map is built.
    #[must_use]
    pub fn is_mapped(&self) -> bool {
        self.cleaned_to != NONE
    }

    /// Returns true if the map is built and a group of segments is still to be rewritten.
    #[must_use]
    pub fn has_group(&self) -> bool {
        self.is_mapped() && self.next < self.cleaned_to
    }
}

pub fn bounds_of(setting: &Setting, log: &Log, clock: u8, labels: &mut Labels) -> (u8, u8) {
    let from = match log.checkpoint {
        NONE => log.start,
        // Mutant: a checkpoint outside the log is used instead of being reset to the log start (KAFKA-8724).
        checkpoint if setting.bugs.has(Mutant::CheckpointNotReset) => checkpoint,
        checkpoint if checkpoint < log.start => {
            labels.mark(Label::CheckpointBelowStart);
            log.start
        }
        checkpoint if checkpoint > log.end => {
            labels.mark(Label::CheckpointAboveEnd);
            log.start
        }
        checkpoint => checkpoint,
    };
    // Records above the last stable offset can still be aborted or truncated, so they must not supersede others.
    // Mutant: `HighWatermarkIgnored` stops only at the first unstable transaction (KAFKA-13194).
    let stable =
        if setting.bugs.has(Mutant::HighWatermarkIgnored) { log.first_unstable().min(log.end) } else { log.stable() };
    let active = log.active();
    let mut bound = stable.min(active);
    labels.mark(if stable < active { Label::BoundStable } else { Label::BoundActive });
    if setting.bounds.min_lag > 0 {
        let young = clock.saturating_sub(setting.bounds.min_lag);
        let mut closed = log.segment_of(from)..log.segments.len() - 1;
        if let Some(segment) = closed.find(|at| log.largest_time(*at) > young).map(|at| log.segments[at])
            && segment.base < bound
        {
            labels.mark(Label::BoundLag);
            bound = segment.base;
        }
    }
    // The cleaner rewrites whole segments, so the bound is rounded down to a segment's base.
    let bound = bound.max(from);
    (from, log.segments[log.segment_of(bound)].base)
}

/// Returns the range whose segments count as dirty, given a round's first dirty offset and upper bound.
#[must_use]
pub fn dirty_range(bugs: Bugs<Mutant>, log: &Log, (from, bound): (u8, u8)) -> (u8, u8) {
    // Mutant: `EmptyRangeCleaned` counts the active segment if the first dirty offset is inside it.
    (from, if bugs.has(Mutant::EmptyRangeCleaned) && from > log.active() { from } else { bound })
}

pub(crate) fn choose(setting: &Setting, log: &Log, clock: u8, labels: &mut Labels) -> Option<(u8, u8)> {
    let (from, bound) = bounds_of(setting, log, clock, labels);
    if from < bound
        && let Some(row) = log_selection::worth(setting, log, (from, bound), clock)
    {
        labels.mark(row);
        return Some((from, bound));
    }
    // Mutant: a first dirty offset inside the active segment leaves nothing to clean, but two mutants pick the log
    // anyway.
    let inside = from > log.active() && from <= log.end && log.can_roll();
    let is_dirty =
        || log_selection::worth(setting, log, dirty_range(setting.bugs, log, (from, bound)), clock).is_some();
    if inside
        && (setting.bugs.has(Mutant::StartInsideActive) || setting.bugs.has(Mutant::EmptyRangeCleaned) && is_dirty())
    {
        return Some((from, log.active()));
    }
    let passed = |batch: &Batch| match batch.horizon {
        0 => false,
        horizon if setting.bugs.has(Mutant::StaysAtHorizon) => horizon < clock,
        horizon => horizon <= clock,
    };
    // The round copies every segment that starts below the first dirty offset, and must not copy the active one.
    if setting.rules.worth == Worth::PassedHorizon
        && from <= log.active()
        && log.batches.iter().take_while(|batch| batch.base < from).any(passed)
    {
        labels.mark(Label::ChosenHorizon);
        return Some((from, bound));
    }
    None
}

pub(crate) fn start(setting: &Setting, log: &mut Log, clock: u8, labels: &mut Labels) -> Option<Round> {
    let (from, bound) = choose(setting, log, clock, labels)?;
    if log.checkpoint != NONE {
        log.checkpoint = from;
    }
    let by_file = [setting.rules.tombstones, setting.rules.markers].contains(&HorizonRule::SegmentMtime);
    let clean = log.segments.iter().take_while(|segment| segment.base < from).last();
    let clean_mtime = if by_file { clean.map_or(0, |segment| segment.mtime) } else { 0 };
    Some(Round {
        now: clock,
        from,
        bound,
        cleaned_to: NONE,
        map: [NONE; MAP_SLOTS],
        next: log.segments[0].base,
        first: log.segments[0].base,
        tracker: Tracker::default(),
        clean_mtime,
    })
}

pub(crate) fn build_map(setting: &Setting, log: &Log, round: &mut Round, entries: u8, labels: &mut Labels) -> bool {
    // Mutant: the invalid range that these two mutants allow makes the cleaner fail.
    if setting.bugs.has(Mutant::CheckpointNotReset) && round.from < log.start
        || setting.bugs.has(Mutant::StartInsideActive) && round.from >= round.bound
    {
        return false;
    }
    let first = log.segment_of(round.from);
    let segment = log.segments[first].base;
    // Kafka's offset index lookup finds the last batch that ends at or below the first dirty offset. That is an earlier
    // batch if the offset is in a gap.
    let floor = || log.batches_of(first).map(Batch::last).take_while(|last| *last <= round.from).last();
    let reads_from = setting.bounds.indexed.then(floor).flatten().unwrap_or(segment);
    if setting.bounds.indexed && round.from > segment && round.from < round.bound {
        labels.mark(Label::MapInside);
    }
    let least = match setting.rules.aborted {
        AbortedRule::WholeSegment => segment.max(log.start),
        AbortedRule::FromFirstDirty => round.from.max(segment),
    };
    // Mutant: `AbortedUnknown` ignores the transaction index, so aborted records are mapped.
    let index = if setting.bugs.has(Mutant::AbortedUnknown) { &[] } else { log.aborted.as_slice() };
    let mut queue = waiting(index.iter().copied().filter(|entry| entry.last >= least && entry.first < round.bound));
    if queue.iter().any(|entry| entry.last < reads_from) {
        // The cleaner starts reading after this transaction's ABORT marker, so the transaction never appears to end.
        // The producer's later data then counts as aborted and is left out of the offset map
        // (docs/findings/stale-abort-entry.md).
        labels.mark(Label::MapStaleEntry);
    }
    let mut tracker = Tracker::default();
    let mut unused = SmallVec::new();
    let mut mapped = 0;
    // `cleaned_to` always holds the end (exclusive) of the range that the offset map covers so far.
    round.cleaned_to = round.from;
    for at in first..log.segments.len() {
        if log.segments[at].base >= round.bound {
            break;
        }
        for batch in log.batches_of(at).filter(|batch| batch.last() >= reads_from) {
            tracker.see(setting.bugs, &mut queue, batch, &mut unused, labels);
            let aborted = batch.is_transactional_data() && tracker.is_aborted(batch.producer());
            if aborted && !batch.is_empty() {
                labels.mark(Label::MapAborted);
            }
            if setting.bugs.has(Mutant::MarkersMapped)
                && batch.is_control()
                && !batch.is_empty()
                && batch.base >= round.from
            {
                // Mutant: a marker enters the map, with its type as the key.
                if mapped == entries {
                    return true;
                }
                let slot = &mut round.map[MAX_KEYS + usize::from(batch.kind() == Kind::Abort)];
                mapped += u8::from(*slot == NONE);
                *slot = batch.base;
            }
            // An aborted record must not supersede a committed one.
            // Mutant: `AbortedMapped` maps it anyway.
            if !batch.is_control() && (!aborted || setting.bugs.has(Mutant::AbortedMapped)) {
                for (offset, record) in batch.keyed().filter(|(offset, _)| *offset >= round.from) {
                    if record.tombstone && setting.bugs.has(Mutant::TombstoneNotMapped) {
                        // Mutant: the tombstone does not supersede its key's older records.
                        continue;
                    }
                    let slot = &mut round.map[usize::from(record.key)];
                    if mapped == entries {
                        // As in Kafka, a full map ends mapping even if it already has this key. The next round
                        // continues here.
                        // Mutant: `SegmentMustFit` fails instead (KAFKA-3587).
                        labels.mark(if *slot == NONE { Label::MapFull } else { Label::MapFullKnownKey });
                        return !setting.bugs.has(Mutant::SegmentMustFit);
                    }
                    mapped += u8::from(*slot == NONE);
                    *slot = offset;
                    round.cleaned_to = offset + 1;
                }
            }
            if batch.last() >= round.from {
                round.cleaned_to = batch.next();
            }
        }
        let end = log.segment_end(at).min(round.bound);
        if end > round.cleaned_to {
            if setting.bugs.has(Mutant::GapNotSkipped) {
                // Mutant: the offset map's range stops before a gap at the segment's end, so the checkpoint stalls
                // (KAFKA-8764).
                continue;
            }
            labels.mark(Label::MapGap);
        }
        round.cleaned_to = round.cleaned_to.max(end);
    }
    true
}
