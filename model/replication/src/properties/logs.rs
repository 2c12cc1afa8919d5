//! The properties that compare the replicas' logs in one state, such as `leader-has-committed` and
//! `logs-match-by-epoch`.

use super::State;
use crate::Replication;
use crate::broker::Broker;
use crate::controller::{bit, members};
use crate::log::{Log, MAX_OFFSETS, Offset, Record};
use fencepost_engine::world::World;

pub(crate) fn lies_in(high: Offset, log: &Log) -> bool {
    log.start <= high && high <= log.end
}

pub(crate) fn pairs(state: &State) -> impl Iterator<Item = (&Broker, &Broker)> {
    let brokers = state.actors.brokers();
    (1..brokers.len()).flat_map(move |at| brokers[..at].iter().map(move |one| (one, &brokers[at])))
}

pub(crate) fn committed_end(state: &State) -> Offset {
    state.actors.brokers().iter().map(Broker::committed_end).max().unwrap_or(0)
}

pub(super) fn committed_agree(state: &State) -> bool {
    pairs(state).all(|(one, other)| {
        let mut both = one.committed.iter().zip(&other.committed);
        both.all(|(a, b)| a == b || *a == Record::NONE || *b == Record::NONE)
    })
}

/// Returns true if `log` has every committed record. Nothing deletes records in this model, so the log's own start offset
/// excuses none. `of` selects which of each leader's committed offsets to check.
fn holds(log: &Log, state: &State, of: fn(&Broker) -> u8) -> bool {
    state.actors.brokers().iter().all(|broker| {
        let offsets = of(broker);
        // Most brokers have committed nothing.
        broker.committed == [Record::NONE; MAX_OFFSETS]
            || (0..).zip(&broker.committed).all(|(offset, record)| {
                let asked = *record != Record::NONE && offsets >> offset & 1 == 1;
                !asked || log.get(offset) == Some(*record)
            })
    })
}

pub(super) fn leader_is_complete(state: &State, of: fn(&Broker) -> u8) -> bool {
    let now = &state.actors.controller.now;
    let Some(leader) = state.actors.brokers().get(usize::from(now.leader)) else { return true };
    !leader.leads() || leader.leader_epoch != now.epoch || holds(&leader.log, state, of)
}

/// Returns true if the controller has registered the broker's current epoch, which is false just after a restart.
pub(crate) fn has_returned(state: &State, id: u8, broker: &Broker) -> bool {
    state.actors.controller.now.broker_epochs[usize::from(id)] == broker.broker_epoch
}

pub(super) fn in_sync_is_complete(state: &State) -> bool {
    let now = &state.actors.controller.now;
    state.actors.numbered().all(|(id, broker)| {
        (now.isr | now.elr) & bit(id) == 0 || !has_returned(state, id, broker) || holds(&broker.log, state, |_| u8::MAX)
    })
}

pub(crate) fn logs_match(one: &Log, other: &Log) -> bool {
    let start = one.start.max(other.start);
    let end = one.end.min(other.end);
    let same_epoch = |offset: Offset| {
        one.get(offset).zip(other.get(offset)).is_some_and(|(a, b)| a.epoch() == b.epoch() && a.epoch() >= 0)
    };
    match (start..end).rev().find(|offset| same_epoch(*offset)) {
        Some(last) => one.common_end(other) > last,
        None => true,
    }
}

pub(super) fn in_sync_agree(state: &State) -> bool {
    let isr = state.actors.controller.now.isr;
    pairs_of(state).all(|((a, one), (b, other))| {
        let both = isr & bit(a) != 0 && isr & bit(b) != 0 && one.up && other.up;
        !both || one.log.common_end(&other.log) >= one.high.min(other.high)
    })
}

fn pairs_of(state: &State) -> impl Iterator<Item = ((u8, &Broker), (u8, &Broker))> {
    let brokers = state.actors.brokers();
    (0..).zip(brokers).flat_map(move |(b, other)| (0..b).zip(brokers).map(move |(a, one)| ((a, one), (b, other))))
}

pub(super) fn is_covered(state: &State, leader: &Broker) -> bool {
    !leader.leads()
        || members(leader.isr | leader.pending).all(|member| {
            let member = state.actors.brokers().get(usize::from(member));
            member.is_none_or(|member| leader.high <= member.log.end)
        })
}

/// Judges the current leader's response to a request for the latest offset. It may withhold that only while it has records
/// that its predecessor might have committed.
pub(super) fn latest_is_monotone(world: &World<Replication>, state: &State) -> bool {
    let now = &state.actors.controller.now;
    let Some(leader) = state.actors.brokers().get(usize::from(now.leader)) else { return true };
    if !leader.leads() || leader.leader_epoch != now.epoch {
        return true;
    }
    match leader.latest_offset(&world.protocol.setting) {
        Some(latest) => committed_end(state) <= latest && latest <= leader.high,
        None => leader.high < leader.log.end,
    }
}

pub(super) fn one_writer_per_epoch(state: &State) -> bool {
    let mut writers = [None; 8];
    state.actors.brokers().iter().flat_map(|broker| broker.log.iter()).all(|(_, record)| {
        let Some(writer) = usize::try_from(record.epoch()).ok().and_then(|epoch| writers.get_mut(epoch)) else {
            return true;
        };
        *writer.get_or_insert(record.writer()) == record.writer()
    })
}
