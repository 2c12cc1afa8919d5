//! What producers and consumers see of a step and of a state, for the comparison of two designs.

use fencepost_engine::outcome::{Impact, Output};
use fencepost_engine::verbs::BROKERS;
use fencepost_engine::world::{ActionOf, WorldState};

use crate::log::Record;
use crate::{Done, Replication};

/// The responses to producers, or else the records that a leader lets consumers read from now on.
pub(super) fn of_step(
    model: &Replication,
    before: &WorldState<Replication>,
    action: &ActionOf<Replication>,
    after: &WorldState<Replication>,
) -> Option<Output> {
    let Done::Broker(effect) = model.done(before, action)? else { return None };
    let id = usize::from(action.actor());
    let name = BROKERS[id];
    let responses = [
        (effect.acked, "acknowledged", "acknowledges", ""),
        (effect.too_few, "rejected", "rejects", " with NOT_ENOUGH_REPLICAS_AFTER_APPEND"),
        (effect.disowned, "rejected", "rejects", " with NOT_LEADER_OR_FOLLOWER"),
    ];
    if let Some((batches, result, verb, error)) = responses.into_iter().find(|(batches, ..)| *batches != 0) {
        let offsets: Vec<_> =
            (0..8).filter(|offset| batches >> offset & 1 == 1).map(|offset| offset.to_string()).collect();
        let text = format!("{name} {verb} the write at offset {}{error}", offsets.join(" and "));
        return Some(Output::new("a write", result, text).about(format!("a write to {name}")));
    }
    let old = &before.actors.all[id];
    let new = &after.actors.all[id];
    if !new.leads() || old.leads() && old.high == new.high {
        return None;
    }
    let text = format!("{name} serves consumers up to offset {}", new.high);
    Some(Output::new("the log", "readable", text).about(format!("the log of {name}")))
}

/// The acknowledged records, by their ids. With `has_lost`, also those that the current leader lacks.
pub(super) fn records(state: &WorldState<Replication>, has_lost: bool) -> Impact {
    let brokers = state.actors.brokers();
    let mut impact = Impact::default();
    for broker in brokers.iter().filter(|broker| broker.acked != 0) {
        for (offset, record) in (0..).zip(broker.committed) {
            if record == Record::NONE || broker.acked >> offset & 1 == 0 {
                continue;
            }
            impact.acknowledged |= 1 << record.id();
            if has_lost && brokers[usize::from(state.actors.controller.now.leader)].log.get(offset) != Some(record) {
                impact.lost |= 1 << record.id();
            }
        }
    }
    impact
}
