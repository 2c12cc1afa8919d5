//! The states in which a property could fail. A run that reaches none of them reports the property as not exercised.
//!
//! A whole round can be one step, so most of these describe the state before the round that is put to the test.

use fencepost_terms::variants::HorizonRule;

use super::State;
use crate::batch::{Batch, Kind, NONE, Record};
use crate::bounds::{MAX_KEYS, MAX_PRODUCERS};
use crate::broker::Broker;
use crate::labels::Labels;
use crate::monitor::write_time;
use crate::{Compaction, log_selection, round};
use fencepost_engine::world::World;

type Model = World<Compaction>;

/// True if the running round, or one that can start now, has yet to copy a batch that passes `test`.
///
/// `test` also receives the round's time.
fn will_copy(world: &Model, state: &State, test: impl Fn(&Broker, &Batch, u8) -> bool) -> bool {
    let setting = &world.protocol.setting;
    let cleaners = state.actors.brokers().take(if setting.bounds.follower_cleans { 2 } else { 1 });
    cleaners.into_iter().any(|broker| {
        let now = broker.round.map_or(broker.clock, |round| round.now);
        let next = broker.round.map_or(0, |round| round.next);
        let first = broker.log.batches.iter().find(|batch| batch.base >= next && test(broker, batch, now));
        first.is_some_and(|batch| match &broker.round {
            Some(round) => batch.base < round.bound.min(round.cleaned_to),
            None => {
                log_selection::turn(setting, broker).this
                    && batch.base < round::bounds_of(setting, &broker.log, now, &mut Labels::default()).1
            }
        })
    })
}

/// The committed records of a batch that are in the log.
fn committed(broker: &Broker, batch: &Batch) -> impl Iterator<Item = (u8, Record)> {
    let visible = broker.truth.is_committed(broker.log.stable(), batch);
    batch.keyed().filter(move |(offset, _)| visible && *offset >= broker.log.start)
}

/// True if a record of `batch` replaces an older one that is still in the log.
fn supersedes(broker: &Broker, batch: &Batch) -> bool {
    let older = || broker.log.batches.iter().take_while(|older| older.base < batch.base);
    committed(broker, batch)
        .any(|(_, new)| older().flat_map(|older| committed(broker, older)).any(|(_, old)| old.key == new.key))
}

/// True if the cleaner is about to copy a key's latest value. This exercises `latest-value-kept`.
pub(super) fn copies_latest_value(world: &Model, state: &State) -> bool {
    will_copy(world, state, |broker, batch, _| {
        batch.keyed().any(|(offset, record)| broker.truth.newest(&broker.log, record.key) == Some((offset, false)))
    })
}

/// True if the tombstone of a deleted key has been removed. This exercises `deleted-key-stays-deleted`.
pub(super) fn removed_tombstone(_: &Model, state: &State) -> bool {
    state.actors.brokers().any(|broker| broker.truth.dead != [0; MAX_KEYS])
}

/// True if the consumer has read a value, and the cleaner removed its tombstone before the consumer got there. This
/// exercises `consumer-sees-deletion` and `deletion-visible-full-time`.
pub(super) fn removed_unread_tombstone(world: &Model, state: &State) -> bool {
    let (broker, reader) = (&state.actors.broker, &state.actors.reader);
    let unread = |dead: u8| dead > reader.at.max(broker.log.start);
    (world.protocol.setting.bounds.retention > 0 || broker.truth.raised != 0)
        && reader.view.iter().zip(broker.truth.dead).any(|(view, dead)| view.offset != 0 && unread(dead))
}

/// True if the cleaner is about to copy a batch that has records. This exercises `records-unaltered`.
pub(super) fn copies_record(world: &Model, state: &State) -> bool {
    will_copy(world, state, |_, batch, _| !batch.is_empty())
}

/// True if the cleaner is about to copy a batch that has a delete horizon. This exercises `horizon-never-changes`.
pub(super) fn copies_horizon(world: &Model, state: &State) -> bool {
    will_copy(world, state, |_, batch, _| batch.horizon != 0)
}

fn stamps_tombstones(world: &Model) -> bool {
    matches!(world.protocol.setting.rules.tombstones, HorizonRule::BatchHeader | HorizonRule::RecordHeader)
}

/// True if the offset map filled up inside a segment, so that the cleaner copied a tombstone that was not in the map.
/// This exercises `no-early-horizon`.
pub(super) fn copied_unmapped_tombstone(world: &Model, state: &State) -> bool {
    stamps_tombstones(world)
        && state.actors.brokers().any(|broker| {
            let log = &broker.log;
            let at = log.segment_of(log.checkpoint);
            let unmapped = |(offset, record): (u8, Record)| record.tombstone && offset >= log.checkpoint;
            log.checkpoint != NONE
                && log.checkpoint > log.segments[at].base.max(log.start)
                && log.batches_of(at).flat_map(Batch::keyed).any(unmapped)
        })
}

/// True if the cleaner has removed a tombstone or a marker. This exercises `delete-retention-honoured` and
/// `idle-log-drops-tombstones`.
pub(super) fn removed_by_age(world: &Model, state: &State) -> bool {
    removed_marker(world, state)
        || state.actors.brokers().any(|broker| broker.truth.dead.iter().any(|dead| *dead > broker.log.start))
}

/// True if the cleaner has removed or emptied a transaction marker. This exercises `marker-outlives-data`.
pub(super) fn removed_marker(_: &Model, state: &State) -> bool {
    state.actors.brokers().any(|broker| broker.truth.ended != [0; MAX_PRODUCERS])
}

fn is_aborted(broker: &Broker, batch: &Batch) -> bool {
    broker.truth.is_aborted(batch) && !batch.is_empty() && batch.base >= broker.log.start
}

/// True if the leader has aborted records below the last stable offset. This exercises `aborted-records-indexed` and
/// `read-committed-isolated`.
pub(super) fn serves_aborted(_: &Model, state: &State) -> bool {
    state.actors.leaders().any(|broker| {
        broker.truth.aborted != 0
            && broker.log.batches.iter().any(|batch| is_aborted(broker, batch) && batch.base < broker.log.stable())
    })
}

/// True if the cleaner is about to copy an ABORT marker that has a transaction index entry. This exercises
/// `index-entry-has-marker`.
pub(super) fn copies_indexed_marker(world: &Model, state: &State) -> bool {
    state.actors.brokers().any(|broker| !broker.log.aborted.is_empty())
        && will_copy(world, state, |broker, batch, _| {
            batch.kind() == Kind::Abort && broker.log.aborted.iter().any(|entry| entry.last == batch.base)
        })
}

/// True if an inactive segment reaches above the last stable offset, or a cleaned log has been truncated. This
/// exercises `cleaner-below-lso`.
pub(super) fn could_pass_stable(_: &Model, state: &State) -> bool {
    state.actors.brokers().any(|broker| {
        broker.log.stable() < broker.log.active() || broker.world.cuts > 0 && broker.log.checkpoint != NONE
    })
}

/// True if the cleaner is about to copy a record that supersedes an older one. This exercises `clean-keys-unique`.
pub(super) fn copies_newer_record(world: &Model, state: &State) -> bool {
    will_copy(world, state, |broker, batch, _| supersedes(broker, batch))
}

/// True if the cleaner is about to copy a tombstone without a delete horizon while a superseded record lies below it.
/// This exercises `superseded-before-horizon`.
pub(super) fn copies_tombstone_above_superseded(world: &Model, state: &State) -> bool {
    stamps_tombstones(world)
        && will_copy(world, state, |broker, batch, _| {
            let mut up_to_it = broker.log.batches.iter().take_while(|other| other.base <= batch.base);
            batch.horizon == 0 && batch.has_tombstone() && up_to_it.any(|other| supersedes(broker, other))
        })
}

/// True if the broker can crash while the cleaner merges several segments. This exercises `swap-survives-crash`,
/// because a single segment has no deletion order to get wrong.
pub(super) fn may_crash_in_a_merge(world: &Model, state: &State) -> bool {
    let setting = &world.protocol.setting;
    let merges = |broker: &Broker| {
        broker.rewritten(setting, &mut Labels::default()).is_some_and(|(output, _)| output.sources.len() > 1)
    };
    setting.bounds.crashes && state.actors.leaders().any(merges)
}

/// True if only the header is left of the batch from which a log replay restores a producer's state. This exercises
/// `producer-sequence-kept` and `producer-epoch-kept`.
pub(super) fn emptied_last_of_producer(state: &State, sequence: bool) -> bool {
    state.actors.brokers().any(|broker| {
        (1..).zip(&broker.log.producers).filter(|(_, producer)| producer.exists).any(|(id, producer)| {
            let mut own = broker.log.batches.iter().filter(|batch| batch.producer() == id);
            if sequence {
                own.any(|batch| batch.last() == producer.last_data && batch.is_empty())
            } else {
                own.next_back().is_some_and(Batch::is_empty)
            }
        })
    })
}

/// True if the cleaner has emptied the leader's last batch. This exercises `follower-reaches-end`.
pub(super) fn emptied_last_batch(_: &Model, state: &State) -> bool {
    state.actors.leaders().any(|broker| broker.log.batches.last().is_some_and(Batch::is_empty))
}

/// True if a log has a batch below the first dirty offset. This exercises `idle-round-changes-nothing`, if the
/// configuration checks it.
pub(super) fn has_clean_batch(world: &Model, state: &State) -> bool {
    world.protocol.setting.bounds.idempotence
        && state.actors.brokers().any(|broker| {
            broker.log.checkpoint <= broker.log.end
                && broker.log.batches.first().is_some_and(|batch| batch.base < broker.log.checkpoint)
        })
}

/// True if the cleaner is about to copy an empty batch, or a record that supersedes another. This exercises
/// `superseded-records-removed`.
pub(super) fn copies_removable(world: &Model, state: &State) -> bool {
    will_copy(world, state, |broker, batch, _| batch.is_empty() || supersedes(broker, batch))
}

/// True if the cleaner is about to process a tombstone (or a marker, if `marker` is true) whose removal is due. This
/// exercises `tombstone-removed` or `marker-removed`.
pub(super) fn copies_overdue(world: &Model, state: &State, marker: bool) -> bool {
    world.protocol.setting.bounds.watch
        && will_copy(world, state, |_, batch, now| batch.is_control() == marker && (2..=now + 1).contains(&batch.late))
}

/// True if the cleaner is about to process aborted records. This exercises `aborted-records-removed`.
pub(super) fn copies_aborted(world: &Model, state: &State) -> bool {
    state.actors.brokers().any(|broker| broker.truth.aborted != 0)
        && will_copy(world, state, |broker, batch, _| is_aborted(broker, batch))
}

/// True if the cleaner has written a checkpoint. This exercises `cleaner-advances`.
pub(crate) fn cleaned(_: &Model, state: &State) -> bool {
    state.actors.brokers().any(|broker| broker.log.checkpoint != NONE)
}

/// True if the consumer has received a value. This exercises `fetch-returns-next-records`.
pub(super) fn has_read(_: &Model, state: &State) -> bool {
    state.actors.reader.view.iter().any(|view| view.offset != 0)
}

/// True if a closed segment has a recent record that supersedes another. This exercises `minimum-lag-honoured`.
pub(super) fn could_clean_early(world: &Model, state: &State) -> bool {
    let lag = world.protocol.setting.bounds.min_lag;
    lag > 0
        && state.actors.brokers().any(|broker| {
            let mut closed = broker.log.batches.iter().take_while(|batch| batch.base < broker.log.active());
            closed.any(|batch| write_time(&broker.log, batch) + lag > broker.clock && supersedes(broker, batch))
        })
}
