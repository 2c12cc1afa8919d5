//! The values from which the cleaner decides what expires, in the designs without delete horizons.

use fencepost_terms::variants::HorizonRule;

use super::scene::{entries, removed};
use crate::Compaction;
use crate::broker::Broker;
use crate::round::Round;
use fencepost_engine::scene::{Row, Scene};

fn reads_times(protocol: &Compaction) -> bool {
    [protocol.setting.rules.tombstones, protocol.setting.rules.markers].contains(&HorizonRule::SegmentMtime)
}

pub(super) fn of_broker(row: &mut Row, protocol: &Compaction, broker: &Broker) {
    let times: Vec<_> = broker.log.segments.iter().map(|one| one.mtime.to_string()).collect();
    row.input_if(reads_times(protocol), "segments last modified at", times.join(", "));
    for ((label, _), time) in row.spans.iter_mut().zip(&times).filter(|_| reads_times(protocol)) {
        *label = format!("modified at {time}");
    }
    let rounds: Vec<_> = broker.pairs.iter().map(|(end, time)| format!("below {end} at time {time}")).collect();
    row.input_if(!rounds.is_empty(), "cleaned", rounds.join(", "));
}

/// Notes the modification times that a rewrite has compared and changed.
pub(super) fn of_rewrite(scene: &mut Scene, protocol: &Compaction, old: &Broker, new: &Broker, round: &Round) {
    let rules = &protocol.setting.rules;
    for (offset, text, batch) in entries(&old.log).filter(|(offset, ..)| *offset < round.cleaned_to) {
        let is_tombstone = batch.keyed().any(|(at, record)| at == offset && record.tombstone);
        let rule = if batch.is_control() { Some(rules.markers) } else { is_tombstone.then_some(rules.tombstones) };
        if rule != Some(HorizonRule::SegmentMtime) {
            continue;
        }
        let [before, after] = [old, new].map(|one| one.log.segments[one.log.segment_of(offset)].mtime);
        let (clean, retention) = (round.clean_mtime, old.world.retention);
        if clean > 0 {
            let state = if before + retention > clean { "has not expired" } else { "has expired" };
            scene.note(format!(
                "by the cleaner's rule, {text} {state}: its segment was modified at time {before}, the last clean one at {clean}, and delete.retention.ms is {retention}"
            ));
        }
        if after > before && removed(&old.log, &new.log).all(|(gone, ..)| gone != offset) {
            scene.note(format!("merging moves the modification time of {text}'s segment from {before} to {after}"));
        }
    }
}
