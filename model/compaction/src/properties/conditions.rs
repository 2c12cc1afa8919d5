//! The events after which some properties are not claimed, because no cleaner could keep them.
//!
//! Each needs a fault or a changed setting. Where one also reads the log, that only narrows it to the fault's own effect,
//! and no step of the cleaner can make it true.

use crate::Compaction;
use crate::batch::NONE;
use crate::broker::Broker;
use fencepost_engine::condition::Condition;

/// Suspends `follower-reaches-end` after a truncation, because the log can then end in a gap that the cleaner left.
/// For the same reason, `fetch-returns-next-records` then lets that gap stop a consumer. Its other promises still apply.
pub(super) const TRUNCATED: Condition<Compaction> =
    Condition::new("after a truncation or the loss of the log's end", &["S17", "S19"], |_, state| {
        state.actors.brokers().any(|broker| broker.world.cuts > 0)
    });

/// Suspends `cleaner-below-lso` while a truncation has removed the marker of a transaction that was already cleaned.
/// That needs a truncation below the high watermark. It excuses the checkpoint, but never a round that passes the last
/// stable offset.
pub(super) const REOPENED: Condition<Compaction> = Condition::new(
    "while a truncation has reopened a transaction below the first dirty offset",
    &["S12"],
    |world, state| {
        let (model, Broker { log, world, .. }) = (&world.protocol, &state.actors.broker);
        let cuts_committed = !model.setting.bounds.above_watermark || model.setting.bounds.losses > 0;
        world.cuts > 0 && cuts_committed && log.first_unstable() < log.checkpoint && log.checkpoint <= log.high
    },
);

/// Suspends `producer-sequence-kept` and `producer-epoch-kept` once a producer's last batch is deleted, because only a
/// producer snapshot then has its state. It excuses no other producer.
pub(super) const PRODUCER_DELETED: Condition<Compaction> =
    Condition::new("after the log start has passed a producer's last batch", &["S16", "S16'"], |_, state| {
        state.actors.brokers().any(|broker| (1..).take(broker.log.producers.len()).any(|id| is_deleted(broker, id)))
    });

/// Suspends the same two properties after a truncation that loads a producer snapshot. The snapshot can name a batch as
/// its producer's last although the cleaner has removed that batch since.
pub(super) const RELOADED: Condition<Compaction> =
    Condition::new("after a truncation has loaded a producer snapshot", &["S16", "S16'"], |world, state| {
        world.protocol.setting.bounds.snapshots && state.actors.broker.world.cuts > 0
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

/// True if the log start has passed the last batch of the producer with this id.
pub(crate) fn is_deleted(Broker { log, truth, .. }: &Broker, id: u8) -> bool {
    let producer = log.producer(id);
    log.start > 0
        && producer.exists
        && match producer.last_data {
            // The producer has only markers. The history tells if it was the cleaner that removed the last one.
            NONE => {
                truth.ended[usize::from(id - 1)] <= log.start
                    && !log.batches.iter().any(|batch| batch.producer() == id && batch.base >= log.start)
            }
            last_data => last_data < log.start,
        }
}
