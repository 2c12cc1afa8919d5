//! The events after which some properties are not claimed, because no cleaner could keep them.

use crate::engine::condition::Condition;
use crate::protocols::compaction::Compaction;
use crate::protocols::compaction::batch::NONE;
use crate::protocols::compaction::log::Log;

/// Suspends `follower-reaches-end` after a truncation, because the log can then end in a gap that the cleaner left.
pub(super) const TRUNCATED: Condition<Compaction> =
    Condition::new("after a truncation or the loss of the log's end", &["S17"], |_, state| {
        state.actors.brokers().any(|broker| broker.world.cuts > 0)
    });

/// Suspends `cleaner-below-lso` while a truncation has removed the marker of a transaction that was already cleaned.
pub(super) const REOPENED: Condition<Compaction> = Condition::new(
    "while a truncation has reopened a transaction below the first dirty offset",
    &["S12"],
    |_, state| {
        let (world, log) = (&state.actors.broker.world, &state.actors.broker.log);
        world.cuts > 0 && log.first_unstable() < log.checkpoint && log.checkpoint <= log.high
    },
);

/// Suspends `producer-sequence-kept` and `producer-epoch-kept` once a producer's last batch is deleted, because only a
/// producer snapshot then has its state.
pub(super) const PRODUCER_DELETED: Condition<Compaction> =
    Condition::new("after the log start has passed a producer's last batch", &["S16", "S16'"], |_, state| {
        state.actors.brokers().any(|broker| broker.log.start > 0 && has_deleted_producer(&broker.log))
    });

/// Suspends the same two properties after a truncation that loads a producer snapshot. The snapshot can name a batch as
/// its producer's last although the cleaner has removed that batch since.
pub(super) const RELOADED: Condition<Compaction> =
    Condition::new("after a truncation has loaded a producer snapshot", &["S16", "S16'"], |world, state| {
        world.protocol.added.bounds.snapshots && state.actors.broker.world.cuts > 0
    });

/// Suspends the properties about timing once `delete.retention.ms` is lowered. A new delete horizon then gives a
/// consumer less time than it expected, and an old one outlasts the new retention.
pub(super) const LOWERED: Condition<Compaction> =
    Condition::new("after delete.retention.ms was lowered", &["S3", "S3'", "L2", "L4"], |world, state| {
        state.actors.brokers().any(|broker| broker.world.retention < world.protocol.setting.bounds.retention)
    });

pub(super) const NOT_COMPACTED: Condition<Compaction> =
    Condition::new("while cleanup.policy is delete", &["L7"], |_, state| {
        state.actors.brokers().any(|broker| !broker.world.compacts)
    });

fn has_deleted_producer(log: &Log) -> bool {
    (1..).zip(&log.producers).filter(|(_, producer)| producer.exists).any(|(id, producer)| match producer.last_data {
        NONE => !log.batches.iter().any(|batch| batch.producer() == id && batch.base >= log.start),
        last_data => last_data < log.start,
    })
}
