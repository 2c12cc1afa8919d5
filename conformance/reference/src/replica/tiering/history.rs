//! The bugs of tiered storage that Kafka has fixed. `fixtures/history.yaml` describes them.

use std::collections::BTreeSet;

use super::metadata::{Record, Segment, SegmentId};
use super::{Context, Log, LogError, Offset, SegmentState, TierFixes};

/// A bug, under the name of its mutant.
#[derive(Debug, Clone, Copy, PartialEq, Eq, strum::EnumString, strum::IntoStaticStr, strum::VariantArray)]
#[strum(serialize_all = "kebab-case")]
pub enum TierBug {
    /// KAFKA-15168.
    OverlapsStayIndexed,
    /// KAFKA-15241.
    CursorPassesEpoch,
    /// KAFKA-15351.
    RestartDropsRemoteRange,
    /// KAFKA-15352.
    DeletesBeforeStartMoves,
    /// The mistake that PR 13561 guards against.
    SegmentCountedPerEpoch,
    /// KAFKA-15695.
    LocalStartLeftBehind,
    /// KAFKA-16146.
    StartNotCheckpointed,
    /// KAFKA-16511.
    OverlapNeverExpires,
    /// KAFKA-16890.
    LastSegmentSetsStart,
    /// KAFKA-17062.
    FailedCopyCounted,
    /// KAFKA-20732.
    BothTiersCounted,
    /// KAFKA-20977.
    LastUploadCountedTwice,
}

impl TierFixes {
    pub(super) fn has(self, bug: TierBug) -> bool {
        self.bugs.has(bug)
    }

    /// Gives a log that was just loaded the start offset that it has with the bug.
    pub(super) fn after_loading(self, log: &mut Log) {
        if !log.is_tiered() {
            return;
        }
        if self.has(TierBug::RestartDropsRemoteRange) {
            log.log_start = log.local_start();
        } else if self.has(TierBug::StartNotCheckpointed) && log.log_start() <= log.first_base() {
            log.log_start = Offset(0);
        }
    }

    /// Takes back a bootstrap's change of the local log start offset, which was `before`.
    pub(super) fn after_bootstrap(self, log: &mut Log, before: Offset) {
        if let Some(tier) = log.tier.as_mut().filter(|_| self.has(TierBug::LocalStartLeftBehind)) {
            tier.local_start = before;
        }
    }
}

impl Context<'_> {
    /// The bytes that retention counts too many. `listed` has each segment once for each of its epochs.
    pub(super) fn miscounted(&self, listed: &[SegmentId]) -> u64 {
        let (mut seen, mut bytes) = (BTreeSet::new(), 0);
        for id in listed {
            let (is_repeated, has_failed) = (!seen.insert(*id), self.cache.states[id] != SegmentState::Copied);
            let is_skipped = is_repeated && !self.fixes.has(TierBug::SegmentCountedPerEpoch)
                || has_failed && !self.fixes.has(TierBug::FailedCopyCounted);
            if (is_repeated || has_failed) && !is_skipped {
                bytes += self.remote.segments[*id].size;
            }
        }
        if self.fixes.has(TierBug::LastUploadCountedTwice)
            && let Some(last) = self.log.segments().find(|segment| segment.base() == self.log.highest_remote())
        {
            bytes += last.size();
        }
        bytes
    }

    /// True if retention passes over the segment, because it starts below the epoch cache.
    pub(super) fn overlooks(&self, segment: &Segment) -> bool {
        let first = self.log.epochs().entries().first();
        self.fixes.has(TierBug::OverlapNeverExpires) && first.is_some_and(|entry| segment.first < entry.start_offset)
    }

    /// Moves the log start offset past a segment whose deletion has finished.
    pub(super) fn after_deletion(&mut self, Record(id, state): Record) -> Result<(), LogError> {
        if self.fixes.has(TierBug::DeletesBeforeStartMoves) && state == SegmentState::Deleted {
            self.raise_log_start(self.remote.segments[id].last.next())?;
        }
        Ok(())
    }
}
