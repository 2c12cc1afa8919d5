//! Coverage labels: one for each kind of step, and for each branch of the brokers' decisions.

use super::fetch::Response;
use super::log::{Batch, Kind, Log, Offset};
use fencepost_engine::parts::label_set::LabelSet;

#[derive(Debug, enumset::EnumSetType, strum::IntoStaticStr, strum::VariantArray, strum::VariantNames)]
#[enumset(no_ops)]
#[strum(serialize_all = "kebab-case")]
pub enum Label {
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
pub type Labels = LabelSet<Label>;

pub(super) fn note_refusal(labels: &mut Labels, refusal: Response) {
    labels.mark(if matches!(refusal, Response::Diverging { .. }) { Label::Diverging } else { Label::OutOfRange });
}

/// Labels an accepted fetch, after which the leader counts the follower at `position`.
pub(super) fn note_fetch(labels: &mut Labels, leader: &Log, follower: &Log, position: Offset, joins: bool) {
    labels.mark(Label::Accepted);
    labels.mark_if(position != follower.end, Label::PositionMoved);
    labels.mark_if(joins, Label::Joins);
    labels.mark_if(joins && follower.start < leader.start, Label::JoinsBelowLogStart);
}

/// Labels a batch that a follower is about to append.
pub(super) fn note_copy(labels: &mut Labels, log: &Log, batch: Batch) {
    labels.mark_if(batch.base > log.end, Label::AppendsAfterGap);
    labels.mark_if(batch.base > log.end && log.latest_epoch() != Some(batch.epoch), Label::EpochAfterGap);
    labels.mark_if(batch.kind == Kind::Plain && batch.keys == [None; 2], Label::AppendsEmptyBatch);
}

/// Labels a truncation that is about to remove records.
pub(super) fn note_truncation(labels: &mut Labels, log: &Log, offset: Offset) {
    labels.mark(Label::Truncates);
    labels.mark_if(log.locate(offset) < offset, Label::TruncatesInsideBatch);
    labels.mark_if(offset < log.start, Label::TruncatesBelowLogStart);
}

pub(super) fn note_new_start(labels: &mut Labels, log: &Log, has_dropped_epochs: bool) {
    let located = log.locate(log.start);
    labels.mark_if(located < log.start, Label::StartInsideBatch);
    labels.mark_if(located > log.start, Label::StartInsideGap);
    labels.mark_if(has_dropped_epochs, Label::EpochsDropped);
}

/// Labels what the cleaner has done to one batch of `log`.
pub(super) fn note_cleaning(labels: &mut Labels, log: &Log, (before, after): (Batch, Batch), stays: bool) {
    let is_plain = before.kind == Kind::Plain;
    labels.mark_if(after != before, if is_plain { Label::BatchThinned } else { Label::AbortedRecordRemoved });
    labels.mark_if(is_plain && after.keys == [None; 2] && log.starts_epoch(after), Label::EpochStartCleaned);
    labels.mark_if(!stays, Label::BatchRemoved);
}
