//! Defines the quiescent states, in which nothing is left to happen. `idle-log-drops-tombstones` is checked in them.

use super::State;
use crate::batch::{Batch, NONE};
use crate::broker::{Broker, Role};
use crate::labels::Labels;
use crate::message::Msg;
use crate::monitor::{first_dirty, write_time};
use crate::{Compaction, Setting, log_selection, round};
use fencepost_engine::world::World;

/// Returns true if no write or clock tick is left, and no log is being cleaned or is eligible for cleaning.
fn quiet(world: &World<Compaction>, state: &State) -> bool {
    let setting = &world.protocol.setting;
    state.actors.brokers().enumerate().all(|(id, broker)| {
        // The second replica has a clock and a cleaner only with `follower_cleans`.
        let is_passive = id > 0 && !setting.bounds.follower_cleans;
        // The first leader does not fetch after it resigns.
        let has_resigned = id == 0 && broker.role == Role::Follower;
        let is_eligible = || round::choose(setting, &broker.log, broker.clock, &mut Labels::default()).is_some();
        broker.round.is_none()
            && (has_resigned || log_selection::has_all_writes(&setting.bounds, id, broker))
            && (is_passive
                || log_selection::has_all_ticks(&setting.bounds, id, broker)
                    && (broker.is_uncleanable() || !is_eligible()))
            && !log_selection::other_is_written(setting, broker)
            && !log_selection::turn(setting, broker).other
    })
}

/// Returns true if no write, clock tick or cleaning round is left, and at most a follower's fetch is in flight.
#[must_use]
pub fn is_quiescent(world: &World<Compaction>, state: &State) -> bool {
    state.network.iter().all(|envelope| matches!(envelope.msg, Msg::Replicate { .. })) && quiet(world, state)
}

pub(crate) fn watched(world: &World<Compaction>, state: &State) -> bool {
    world.protocol.setting.bounds.watch && quiet(world, state)
}

pub(super) fn outlived(broker: &Broker) -> bool {
    broker.log.batches.iter().any(|batch| {
        batch.last() < broker.log.checkpoint
            && broker.log.checkpoint != NONE
            && !batch.is_empty()
            && batch.due != 0
            && batch.due <= broker.clock
            && (batch.is_control() || batch.has_tombstone())
    })
}

/// True if a dirty batch is more than `ticks` old, although its segment is closed, stable and past the minimum lag.
pub(crate) fn has_waited(setting: &Setting, Broker { log, clock, .. }: &Broker, ticks: u8) -> bool {
    let Some(oldest) = log.batches.iter().find(|batch| batch.base >= first_dirty(log)) else { return false };
    let Some(next) = log.segments.iter().find(|segment| segment.base > oldest.base) else { return false };
    let is_young = |batch: &Batch| write_time(log, batch) + setting.bounds.min_lag > *clock;
    write_time(log, oldest) + ticks < *clock
        && next.base <= log.stable()
        && !log.batches.iter().take_while(|batch| batch.base < next.base).any(is_young)
}
