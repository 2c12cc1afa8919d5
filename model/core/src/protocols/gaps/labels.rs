//! Coverage labels: one for each kind of step, and for each branch of the brokers' decisions.

use strum::VariantArray as _;

#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr, strum::VariantArray, strum::VariantNames)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum Label {
    // The leader's response to a fetch.
    OutOfRange,
    Diverging,
    Accepted,
    /// The fetch's last epoch is older than every epoch in the leader's cache.
    EpochUnknown,
    /// The leader counts the follower at another offset than that of its fetch: across a gap, or at a batch's base.
    PositionMoved,
    Joins,
    JoinsBelowLogStart,
    // The follower's reaction.
    Truncates,
    TruncatesInsideBatch,
    TruncatesBelowLogStart,
    RestartsAtLogStart,
    RestartsAtBatch,
    AppendsAfterGap,
    AppendsEmptyBatch,
    /// The first batch that the follower copies of an epoch follows a gap.
    EpochAfterGap,
    FollowsLogStart,
    /// The follower's whole log is below the leader's log start offset at its first fetch of the epoch.
    LogUnchecked,
    FailsAtOverlap,
    FailsAtLogStart,
    // The log.
    BatchRemoved,
    BatchThinned,
    EpochStartCleaned,
    AbortedRecordRemoved,
    StartInsideBatch,
    StartInsideGap,
    EpochsDropped,
    WatermarkBelowStart,
    StartForgotten,
}

/// The labels of one step.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Labels(u32);

impl Labels {
    pub(super) fn add(&mut self, label: Label) {
        self.0 |= 1 << label as u8;
    }

    pub(super) fn add_if(&mut self, applies: bool, label: Label) {
        self.0 |= u32::from(applies) << label as u8;
    }

    pub(super) fn has(self, label: Label) -> bool {
        self.0 >> label as u8 & 1 == 1
    }

    pub(super) fn iter(self) -> impl Iterator<Item = Label> {
        Label::VARIANTS.iter().copied().filter(move |label| self.has(*label))
    }
}
