//! Our fixes (`docs/protocols/gaps.md`, Rules).
//!
//! Kafka's rules call each function at the place where its fix acts. Under Kafka's own rules, each does nothing or returns
//! false or `None`. A function has the name of its rule, or names the rule in its comment.

use super::cluster::Replica;
use super::log::{Batch, Log, Offset};
use super::setting::Rules;

/// `keeps_epoch_starts`: a new replica cannot know where in a leading gap the epoch began, so it takes the gap's start. If
/// that is too early, a follower only loses superseded records.
pub(super) fn first_epoch_start(rules: Rules, log: &Log) -> Option<Offset> {
    (rules.keeps_epoch_starts && log.epochs.is_empty() && log.start == log.end).then_some(log.end)
}

/// `keeps_epoch_starts`: the header of an epoch's first batch tells a replica that copies the log where the epoch began.
pub(super) fn keeps_epoch_start(rules: Rules, log: &Log, batch: Batch) -> bool {
    rules.keeps_epoch_starts && log.starts_epoch(batch)
}

/// The base of the high watermark's batch can be below the log start offset.
pub(super) fn clamps_watermark(rules: Rules, log: &mut Log) {
    if rules.clamps_watermark {
        log.high_watermark = log.high_watermark.max(log.start);
    }
}

/// `isr_needs_log_start`: a follower with a lower log start offset would serve deleted records if it were elected.
pub(super) fn lacks_log_start(rules: Rules, leader: &Log, follower: &Log) -> bool {
    rules.isr_needs_log_start && follower.start < leader.start
}

/// The leader has deleted all the offsets of this log, so the follower loses nothing with it.
pub(super) fn discards_unchecked_log(rules: Rules, follower: &mut Replica, leader_start: Offset) {
    if rules.discards_unchecked_log && follower.is_unchecked(leader_start) {
        follower.log = Log::at(leader_start);
    }
}

/// `discards_unchecked_log`: only this fix reads the flag, so setting it otherwise would only add states.
pub(super) fn note_checked(rules: Rules, follower: &mut Replica) {
    if rules.discards_unchecked_log {
        follower.checked = true;
    }
}

/// At a crash, the checkpoint file already has the current log start offset.
pub(super) fn checkpoints_log_start(rules: Rules, log: &Log, checkpointed_start: &mut Offset) {
    if rules.checkpoints_log_start {
        *checkpointed_start = log.checkpoint().0;
    }
}
