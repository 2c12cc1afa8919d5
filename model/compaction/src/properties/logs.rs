//! The properties that inspect one replica's log in one state, such as `marker-outlives-data` and `clean-keys-unique`.

use smallvec::SmallVec;

use super::conditions::is_deleted;
use crate::Compaction;
use crate::batch::{Batch, Kind, NONE};
use crate::broker::Broker;
use crate::labels::Labels;
use crate::log::is_listed;
use crate::recopy::Pass;
use crate::round::{MAP_SLOTS, Round};
use crate::transactions::Tracker;
use fencepost_engine::world::World;

pub(crate) fn resurrected(world: &World<Compaction>, broker: &Broker) -> bool {
    (0..world.protocol.setting.bounds.keys).any(|key| broker.truth.is_resurrected(&broker.log, key))
}

/// Returns true unless a data batch remains whose transaction's marker was removed or emptied (S8).
///
/// Batches above their producer's last removed marker need no check.
pub(super) fn markers_outlive_data(broker: &Broker) -> bool {
    let log = &broker.log;
    broker.truth.ended == [0; 2]
        || log.batches.iter().filter(|batch| batch.is_transactional_data() && batch.base >= log.start).all(|data| {
            let ended = broker.truth.ended[usize::from(data.producer() - 1)];
            data.base + 1 >= ended
                || log.batches.iter().any(|marker| {
                    marker.is_control()
                        && marker.producer() == data.producer()
                        && !marker.is_empty()
                        && data.base < marker.base
                        && marker.base < ended
                })
        })
}

pub(super) fn index_complete(broker: &Broker) -> bool {
    let (log, stable) = (&broker.log, broker.log.stable());
    broker.truth.aborted == 0
        || log
            .batches
            .iter()
            .filter(|batch| {
                (log.start..stable).contains(&batch.base) && !batch.is_empty() && broker.truth.is_aborted(batch)
            })
            .filter(|batch| batch.is_transactional_data())
            .all(|batch| is_listed(log, batch))
}

/// Returns true if a `read_committed` consumer skips exactly the aborted records, and stops exactly at an open transaction (S10).
///
/// It checks a fetch from every batch to the end of that batch's segment, and a fetch of that batch alone.
pub(super) fn isolates(model: &Compaction, broker: &Broker) -> bool {
    let log = &broker.log;
    let stable = log.stable();
    if broker.truth.stable(log) < stable || broker.truth.withheld(log).is_some() {
        return false;
    }
    // Without aborted data or transaction index entries, a consumer skips no record, which is correct.
    if broker.truth.aborted == 0 && log.aborted.is_empty() || !log.batches.iter().any(Batch::is_transactional_data) {
        return true;
    }
    unlisted_abort(model, broker).is_none()
        && (0..log.segments.len()).all(|at| {
            let batches = log.segment_batches(at);
            (0..batches.len())
                .filter(|from| batches[*from].last() >= log.start)
                .all(|from| response_is_right(broker, &batches[from..], stable))
        })
}

/// Returns a readable aborted batch whose index entry a fetch does not reach, and the marker at which its search stops.
#[must_use]
pub fn unlisted_abort<'a>(model: &Compaction, Broker { log, truth, .. }: &'a Broker) -> Option<(&'a Batch, &'a Batch)> {
    let is_readable = |batch: &Batch| !batch.is_empty() && (log.start..log.stable()).contains(&batch.base);
    let mut aborted = log.batches.iter().filter(|batch| truth.is_aborted(batch) && is_readable(batch));
    aborted.find_map(|batch| Some((batch, log.search_stops_before(&model.setting, batch)?)))
}

fn response_is_right(broker: &Broker, batches: &[Batch], stable: u8) -> bool {
    let Some(from) = batches.first().map(|batch| batch.base) else { return true };
    let mut listed: SmallVec<_, 3> = broker.log.aborted.iter().filter(|entry| entry.last >= from).copied().collect();
    let mut hidden = 0_u8;
    for batch in batches.iter().take_while(|batch| batch.base < stable) {
        listed.retain(|entry| {
            let begun = entry.first <= batch.last();
            hidden |= u8::from(begun) << entry.producer;
            !begun
        });
        if batch.kind() == Kind::Abort && !batch.is_empty() {
            hidden &= !(1 << batch.producer());
        }
        if batch.is_transactional_data() && !batch.is_empty() {
            let hides = hidden >> batch.producer() & 1 == 1;
            if hides != broker.truth.is_aborted(batch) {
                return false;
            }
        }
    }
    true
}

pub(super) fn clean_is_stable(broker: &Broker) -> bool {
    broker.log.checkpoint == NONE || broker.log.checkpoint <= broker.truth.stable(&broker.log)
}

pub(super) fn clean_is_unique(broker: &Broker) -> bool {
    let log = &broker.log;
    // The cleaner resets a checkpoint above the log end offset before using it.
    if log.checkpoint == NONE || log.checkpoint > log.end {
        return true;
    }
    let stable = log.stable();
    let mut seen = 0_u8;
    let clean = log.batches.iter().filter(|batch| broker.truth.is_committed(stable, batch));
    // Records below the log start offset can remain in a segment file, but are no longer part of the log.
    let clean = clean.flat_map(Batch::keyed).skip_while(|(offset, _)| *offset < log.start);
    clean.take_while(|(offset, _)| *offset < log.checkpoint).all(|(_, record)| {
        let new = seen >> record.key & 1 == 0;
        seen |= 1 << record.key;
        new
    })
}

/// True if a replay restores each producer's sequence or epoch. `skips_deleted` leaves out those whose last batch was deleted.
pub(crate) fn replays(world: &World<Compaction>, broker: &Broker, sequence: bool, skips_deleted: bool) -> bool {
    let live = &broker.log.producers;
    if live.iter().all(|producer| !producer.exists) {
        return true;
    }
    let replayed = broker.log.replayed(&world.protocol.setting.rules, &mut Labels::default());
    (1..).zip(live.iter().zip(&replayed)).all(|(id, (live, replayed))| {
        !live.exists
            || skips_deleted && is_deleted(broker, id)
            || if sequence {
                // A producer that expired and then ended an empty transaction has no sequence to restore.
                let none = live.last_data == NONE && live.epoch == replayed.epoch;
                none || live.last_data == replayed.last_data
            } else {
                replayed.exists && live.epoch == replayed.epoch
            }
    })
}

pub(super) fn end_is_known(broker: &Broker) -> bool {
    let log = &broker.log;
    log.high <= log.start || log.batches.last().is_some_and(|batch| batch.next() >= log.high)
}

/// Checks `idle-round-changes-nothing`: a cleaning round with an empty offset map and no expired delete horizon would
/// keep every record.
pub(super) fn idle_round_is_idle(Compaction { setting, .. }: &Compaction, broker: &Broker) -> bool {
    let log = &broker.log;
    if broker.round.is_some() || log.checkpoint == NONE || log.checkpoint > log.end {
        return true;
    }
    let mut probe = Round {
        now: 0,
        from: log.checkpoint,
        bound: log.checkpoint,
        cleaned_to: log.checkpoint,
        map: [NONE; MAP_SLOTS],
        next: log.segments[0].base,
        first: log.segments[0].base,
        tracker: Tracker::default(),
        clean_mtime: 0,
    };
    let mut tracker = Tracker::default();
    while probe.has_group() {
        let pass = Pass {
            setting,
            log,
            round: &probe,
            truth: &broker.truth,
            retention: broker.world.retention,
            replicated: NONE,
            pairs: &[],
        };
        let mut output = pass.clean(&mut tracker, &mut Labels::default());
        let same = |old: &&Batch, new: &&Batch| {
            let stamped = old.horizon == 0 && (old.is_control() || old.has_tombstone());
            old.has_same_identity(new) && old.has_same_records(new) && (stamped || old.horizon == new.horizon)
        };
        // The same segment can also hold batches that no round has seen: dirty ones, or ones below the log start.
        let clean = output.base.max(log.start)..output.end.min(log.checkpoint);
        output.batches.retain(|batch| clean.contains(&batch.base));
        let sources = log.batches.iter().filter(|batch| clean.contains(&batch.base));
        let left: SmallVec<&Batch, 8> = sources.collect();
        // An empty batch may be removed, because its producer may have written a newer batch since the last round.
        let kept = left.iter().filter(|old| !old.is_empty() || output.batches.iter().any(|new| new.base == old.base));
        let kept: SmallVec<&Batch, 8> = kept.copied().collect();
        if kept.len() != output.batches.len() || !kept.iter().zip(&output.batches).all(|(old, new)| same(old, &new)) {
            return false;
        }
        let end = output.end;
        probe.next = end;
    }
    true
}
