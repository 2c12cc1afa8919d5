//! The replicas' logs, aligned by offset, with the controller's view and the acknowledged records.

use super::text::{broker, end, epoch, leader, name, set};
use crate::engine::protocol::Walk;
use crate::engine::scene::{Row, Scene, last_step, when};
use crate::engine::world::{Action, ActionOf, WorldState};
use crate::protocols::replication::actors::Actors;
use crate::protocols::replication::broker::Broker;
use crate::protocols::replication::controller::members;
use crate::protocols::replication::future_replica::Disk;
use crate::protocols::replication::labels::Label;
use crate::protocols::replication::log::{Log, Offset, Record, UNDEFINED};
use crate::protocols::replication::message::Timer;
use crate::protocols::replication::replica_state::Role;
use crate::protocols::replication::{Done, Replication};

pub(super) const PRODUCER: &str = "producer";

pub(crate) fn scene(protocol: &Replication, walk: &Walk<Replication>) -> Scene {
    scene_after(protocol, walk, last_step(walk).and_then(|(before, action, _)| protocol.done(before, action)))
}

/// `done` has the outputs of the last step.
pub(crate) fn scene_after(protocol: &Replication, walk: &Walk<Replication>, done: Option<Done>) -> Scene {
    let state = &walk[walk.len() - 1].0;
    let ends = walk.iter().flat_map(|(state, _)| state.actors.brokers()).map(|one| one.log.end.max(one.high));
    let mut scene = Scene::of_offsets(ends.max().unwrap_or(0).unsigned_abs());
    let image = &state.actors.controller.now;
    scene
        .add_row("controller")
        .fact("leader", leader(image.leader))
        .fact("leader epoch", image.epoch)
        .fact("ISR", set(image.isr))
        .fact_if(image.elr != 0, "ELR", set(image.elr))
        .fact_if(image.fenced != 0, "fenced", set(image.fenced))
        .fact("min.insync.replicas", protocol.setting.bounds.min_isr);
    for (id, one) in state.actors.numbered() {
        replica(scene.add_row(broker(id)), id, one, &state.actors);
        if one.future.disk != Disk::None {
            let row = scene.add_row(format!("{} (future)", broker(id)));
            row.fact("disk", if one.future.disk == Disk::Away { "offline" } else { "online" });
            log(row, &one.future.log, one.future.high);
        }
    }
    let row = scene.add_row(PRODUCER);
    for (offset, record) in committed(state, true) {
        if row.cell(offset).is_none() {
            let step = when(walk, |state| committed(state, true).any(|one| one == (offset, record)));
            row.add_cell(offset, record.epoch().unsigned_abs(), name(record), vec![format!("acknowledged {step}")]);
        }
    }
    if let Some((before, action, after)) = last_step(walk) {
        if before.actors.controller.now.epoch != image.epoch {
            scene.note(format!("{} leads in epoch {}", leader(image.leader), image.epoch));
        }
        events(&mut scene, done, before, action, after);
    }
    scene
}

/// The records that any leader has committed, or only those that it also acknowledged.
pub(super) fn committed(state: &WorldState<Replication>, acknowledged: bool) -> impl Iterator<Item = (u8, Record)> {
    state.actors.brokers().iter().flat_map(move |one| {
        (0..)
            .zip(one.committed)
            .filter(move |(offset, record)| *record != Record::NONE && (!acknowledged || one.acked >> offset & 1 == 1))
    })
}

fn log(row: &mut Row, log: &Log, high_watermark: Offset) {
    row.removal = Some("truncated");
    row.pointers.push(("high watermark", high_watermark.max(0).unsigned_abs()));
    for (offset, record) in log.iter() {
        row.add_cell(offset.unsigned_abs(), record.epoch().unsigned_abs(), name(record), vec![epoch(record.epoch())]);
    }
}

fn replica(row: &mut Row, id: u8, one: &Broker, actors: &Actors) {
    let role = match one.role {
        _ if !one.up => "down".to_owned(),
        Role::None => "unassigned".to_owned(),
        Role::Leader if one.leader_epoch < actors.controller.now.epoch => "stale leader".to_owned(),
        Role::Leader => "leader".to_owned(),
        Role::Follower => format!("follower of {}", leader(one.leader)),
    };
    row.fact("role", role).fact_if(one.leader_epoch != UNDEFINED, "leader epoch", one.leader_epoch);
    if one.leads() {
        let offset = |other| format!("{}={}", broker(other), end(one.remotes[usize::from(other)].end));
        let offsets: Vec<_> = (0..actors.count).filter(|other| *other != id).map(offset).collect();
        row.fact("ISR", set(one.isr)).fact_if(one.pending != 0, "proposed ISR", set(one.pending));
        row.fact("follower offsets", offsets.join(" "));
    }
    log(row, &one.log, one.high);
}

fn events(
    scene: &mut Scene,
    done: Option<Done>,
    before: &WorldState<Replication>,
    action: &ActionOf<Replication>,
    after: &WorldState<Replication>,
) {
    let Some(Done::Broker(effect)) = done else { return };
    let id = match action {
        Action::Timeout(id, _) => *id,
        Action::Deliver(envelope) | Action::Drop(envelope) => envelope.dst,
    };
    let (who, old, new) = (broker(id), &before.actors.all[usize::from(id)], &after.actors.all[usize::from(id)]);
    scene.cause = match action {
        Action::Timeout(_, Timer::Produce | Timer::ProducePair) => Some(PRODUCER),
        Action::Timeout(_, Timer::Apply(_)) => Some("controller"),
        _ => None,
    };
    if new.log.end < old.log.end {
        scene.note(format!("{who} truncates its log to offset {}", new.log.end));
    }
    if effect.trail.has(Label::LeadAgainSkipped) {
        scene.note(format!("{who} stays leader without having seen epoch {}", old.leader_epoch + 1));
    }
    if effect.trail.has(Label::LeadWithPending) && new.pending == 0 {
        scene.note(format!("{who} forgets its proposed ISR {}", set(old.pending)));
    }
    if new.pending != 0 && new.pending != old.pending {
        scene.note(format!("{who} proposes ISR {}", set(new.pending)));
    }
    if new.leads() && new.high > old.high {
        for follower in members(new.isr).filter(|member| *member != id) {
            let (known, real) =
                (new.remotes[usize::from(follower)].end, after.actors.all[usize::from(follower)].log.end);
            if known > real {
                let follower = broker(follower);
                scene.note(format!(
                    "{who} still counts {follower} at offset {known}, but {follower}'s log ends at {real}"
                ));
            }
        }
    }
    for offset in (0..8).filter(|offset| effect.acked >> offset & 1 == 1) {
        scene.output(PRODUCER, format!("{who} acknowledges offset {offset} (acks=all)"));
    }
}
