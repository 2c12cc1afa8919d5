//! Costly steps that are sure to have the same result as an earlier step from the same state. `audit` checks them.

use crate::Compaction;
use crate::batch::Batch;
use crate::broker::Broker;
use crate::log::Log;
use crate::message::Timer;
use crate::mutant::Mutant;
use crate::recovery::Moment;

impl Compaction {
    #[inline]
    pub(in crate::harness) fn repeats_earlier_timer(&self, broker: &Broker, timer: Timer) -> bool {
        match timer {
            // A larger offset map changes nothing unless the smaller one fills up.
            Timer::Clean { entries } if entries > self.setting.bounds.map_least => {
                !self.setting.bugs.has(Mutant::MarkersMapped) && !may_fill_map(&broker.log, entries - 1)
            }
            Timer::Crash { moment, .. } if !self.setting.bounds.snapshots => match moment {
                Moment::Between | Moment::SwapNamed => false,
                // Recovery discards the `.cleaned` files, and completes a swap whose sources are all deleted.
                Moment::Cleaned | Moment::Renamed => true,
                // The first source never survives a swap.
                Moment::FirstDeleted | Moment::AllDeleted => !self.may_merge(broker),
            },
            _ => false,
        }
    }

    /// False if the round's next group has only one segment.
    fn may_merge(&self, Broker { log, round, .. }: &Broker) -> bool {
        let Some(round) = round else { return false };
        let first = log.segment_of(round.next);
        log.segment_end(first) < round.cleaned_to
            && log.segment_batches(first).len() + log.segment_batches(first + 1).len()
                <= self.setting.bounds.capacity.into()
    }
}

/// False if no dirty record follows records with `entries` different keys.
fn may_fill_map(log: &Log, entries: u8) -> bool {
    let dirty = if log.checkpoint > log.end { 0 } else { log.checkpoint }..log.active();
    let mut keys = 0_u8;
    log.batches.iter().flat_map(Batch::keyed).filter(|(offset, _)| dirty.contains(offset)).any(|(_, record)| {
        let is_full = keys.count_ones() >= entries.into();
        keys |= 1 << record.key;
        is_full
    })
}
