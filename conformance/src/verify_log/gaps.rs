//! Tells offsets that were lost from offsets that the cleaner removed.
//!
//! A lost segment leaves a gap before the next segment's base offset. So does compaction, and not only below the cleaner
//! checkpoint: a cleaning writes the checkpoint last, and a follower copies its leader's gaps and can roll at one. So a gap
//! is a loss only in a log without any sign of compaction: a cleaner checkpoint, a gap inside a segment, or files that wait for
//! a swap or deletion.

use std::collections::BTreeSet;
use std::ops::Range;

use fencepost_reference::storage::names::Offset;
use fencepost_reference::storage::segment_files::{FileKind, FileName, FileStage};

use super::listing::{Listing, SegmentFile};
use super::problems::{Check, Problem, Problems};

#[derive(Default)]
pub(super) struct Gaps {
    /// From the end of a segment's last batch to the next base offset.
    pub(super) between_segments: Vec<Range<i64>>,
    /// The highest offset that is absent inside a segment.
    pub(super) last_compacted: Option<i64>,
}

impl Gaps {
    /// Reports what a partition without any segment has lost.
    pub(super) fn report_all(listing: &Listing, problems: &mut Problems) {
        let start = listing.start();
        let text = match listing.high_watermark.filter(|end| *end > start) {
            Some(end) => format!("acknowledged offsets {start} to {} are missing: no segment is left", end - 1),
            None if listing.orphans().next().is_some() => "no segment is left, but indexes are still there".to_owned(),
            // The broker may be creating the partition.
            None => return,
        };
        problems.add(Problem::new(Check::Missing, &listing.path, 0, Some(start), text));
    }

    /// Reports what is missing, and returns those offsets. `log_end` is `None` if the end could not be read.
    pub(super) fn report(&self, listing: &Listing, log_end: Option<i64>, problems: &mut Problems) -> Vec<Range<i64>> {
        let is_valid =
            |checkpoint: &i64| log_end.is_none_or(|end| *checkpoint <= end.max(listing.high_watermark.unwrap_or(0)));
        let first_dirty = listing.first_dirty.filter(is_valid);
        let is_cleaning = listing.files.keys().any(|name| match name.stage {
            FileStage::Final => false,
            FileStage::Cleaned | FileStage::Swap => true,
            FileStage::Deleted => name.base_offset.0 >= listing.segments[0].base,
        });
        let was_cleaned = first_dirty.is_some() || self.last_compacted.is_some() || is_cleaning;
        if self.last_compacted >= Some(first_dirty.unwrap_or(0).max(listing.start())) {
            problems.skip(Check::Missing, "a segment has gaps that no cleaner checkpoint explains");
        }
        // A segment that the cleaner has emptied has empty indexes too.
        let has_bytes =
            |base, kind| listing.files.get(&FileName::new(Offset(base), kind)).is_some_and(|it| it.bytes > 0);
        let was_emptied = |segment: &&SegmentFile| {
            segment.stamp.bytes == 0
                && [FileKind::OffsetIndex, FileKind::TimeIndex].iter().any(|kind| has_bytes(segment.base, *kind))
        };
        let emptied: BTreeSet<_> = listing.segments.iter().filter(was_emptied).map(|segment| segment.base).collect();
        let mut lost = Vec::new();
        for gap in self.between_segments.iter().filter(|gap| gap.end > listing.start()) {
            if was_cleaned && (is_cleaning || emptied.range(gap.clone()).next().is_none()) {
                problems.skip(Check::Missing, "compaction can hide a lost segment");
            } else {
                let text = format!("offsets {} to {} are missing, and were not compacted", gap.start, gap.end - 1);
                problems.add(Problem::new(Check::Missing, &listing.path, 0, Some(gap.start), text));
                lost.push(gap.clone());
            }
        }
        match (listing.high_watermark, log_end) {
            (None, _) => problems.skip(Check::Missing, "no entry in replication-offset-checkpoint"),
            (Some(high_watermark), Some(end)) if high_watermark > end => {
                let newest = high_watermark - 1;
                let text = format!(
                    "acknowledged offsets {end} to {newest} are missing: the high watermark is above the log end"
                );
                problems.add(Problem::new(Check::Missing, &listing.path, 0, Some(end), text));
                lost.push(end..i64::MAX);
            }
            _ => {}
        }
        let gaps = lost.len();
        for base in listing.orphans() {
            let next = listing.segments.partition_point(|segment| segment.base <= base);
            let end = listing.segments.get(next).map_or(i64::MAX, |segment| segment.base);
            // Avoid reporting a lost segment twice. Index files without a log come in offset order, so only a gap or
            // the last reported range can contain `base`.
            let gap = lost[..gaps].get(lost[..gaps].partition_point(|range| range.end <= base));
            if Some(end) > listing.log_start && !gap.into_iter().chain(lost.last()).any(|range| range.contains(&base)) {
                let text = "the segment is missing, but its indexes are still there".to_owned();
                problems.add(Problem::new(Check::Missing, &listing.file(base, FileKind::Log), 0, Some(base), text));
                lost.push(base..end);
            }
        }
        lost
    }
}
