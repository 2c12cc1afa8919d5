//! The bugs of tiered storage that Kafka has fixed. `fixtures/bugs/history.yaml` describes them.

use std::collections::BTreeSet;

use super::metadata::{Record, Segment, SegmentId};
use super::{Context, Log, LogError, SegmentState, TierFixes};
use crate::storage::log_tier::{TierSetup, TopicTiering};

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

crate::bugs::impl_mutant!(TierBug);

impl TierFixes {
    pub(super) fn has(self, bug: TierBug) -> bool {
        self.bugs.has(bug)
    }

    /// The settings of a log of this topic, with the bugs that are the log's own.
    pub(in crate::replica) fn setup(self, topic: TopicTiering) -> TierSetup {
        let leaves_local_start = self.has(TierBug::LocalStartLeftBehind);
        TierSetup { topic, leaves_local_start, omits_log_start: self.has(TierBug::StartNotCheckpointed) }
    }

    /// Gives a log that was just loaded the start offset that it has with the bugs.
    pub(super) fn after_loading(self, log: &mut Log) {
        if log.is_tiered() && self.has(TierBug::RestartDropsRemoteRange) {
            log.log_start = log.local_start();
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

    /// True if the finished segments alone do not give the size that retention counts.
    pub(super) fn counts_listed(&self) -> bool {
        self.fixes.has(TierBug::SegmentCountedPerEpoch) || self.fixes.has(TierBug::FailedCopyCounted)
    }

    /// True if retention passes over the segment, because its epochs start below the epoch cache. The segment's first
    /// offset can be lower still, if the log started inside the segment when it was uploaded.
    pub(super) fn overlooks(&self, segment: &Segment) -> bool {
        let firsts = segment.epochs.first().zip(self.log.epochs().entries().first());
        self.fixes.has(TierBug::OverlapNeverExpires)
            && firsts.is_some_and(|(its, own)| (its.epoch, its.start_offset) < (own.epoch, own.start_offset))
    }

    /// Moves the log start offset past a segment whose deletion has finished.
    pub(super) fn after_deletion(&mut self, Record(id, state): Record) -> Result<(), LogError> {
        if self.fixes.has(TierBug::DeletesBeforeStartMoves) && state == SegmentState::Deleted {
            self.raise_log_start(self.remote.segments[id].last.next())?;
        }
        Ok(())
    }
}
