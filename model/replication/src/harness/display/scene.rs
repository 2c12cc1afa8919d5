//! The replicas' logs, aligned by offset, with the controller's view and the acknowledged records.

use super::inputs;
use super::messages::{can_lose_records, fetch_in_progress, of_brokers};
use super::text::{broker, end, epoch, leader, message, name, set};
use crate::actors::Actors;
use crate::broker::Broker;
use crate::controller::{bit, members};
use crate::future_replica::Disk;
use crate::labels::{Label, Labels};
use crate::log::{Log, Offset, Record, UNDEFINED};
use crate::message::{Msg, Timer};
use crate::replica_state::Role;
use crate::{Done, Replication};
use fencepost_engine::protocol::{Protocol, Walk};
use fencepost_engine::scene::{Row, Scene, Status, last_step, when};
use fencepost_engine::world::{Action, ActionOf, Envelope, WorldState};

pub(super) const PRODUCER: &str = "producer";
pub(super) const HIGH_WATERMARK: &str = "high watermark";

pub(super) fn future_row(id: u8) -> String {
    format!("{} (future)", broker(id))
}

pub(crate) fn scene(protocol: &Replication, walk: &Walk<Replication>) -> Scene {
    let state = &walk[walk.len() - 1].0;
    let ends = walk.iter().flat_map(|(state, _)| state.actors.brokers()).map(|one| one.log.end.max(one.high));
    let mut scene = Scene::of_offsets(ends.max().unwrap_or(0).unsigned_abs());
    let image = &state.actors.controller.now;
    scene
        .add_row("controller")
        .fact("leader", leader(image.leader))
        .fact("leader epoch", image.epoch)
        .fact("partition epoch", image.partition_epoch)
        .fact("ISR", set(image.isr))
        .fact_if(image.elr != 0, "ELR", set(image.elr))
        .fact_if(image.fenced != 0, "fenced", set(image.fenced))
        .input_if(
            can_lose_records(protocol),
            "broker epochs",
            of_brokers((1 << state.actors.count) - 1, &image.broker_epochs),
        )
        .fact("min.insync.replicas", protocol.setting.bounds.min_isr);
    for (id, one) in state.actors.numbered() {
        let row = scene.add_row(broker(id));
        replica(row, id, one, &state.actors);
        inputs::of_broker(row, protocol, id, one);
        let fetches: Vec<_> = one.fetches.iter().map(fetch_in_progress).collect();
        row.fact_if(!fetches.is_empty(), "fetch in progress", fetches.join(" and "));
        if one.future.disk != Disk::None {
            let row = scene.add_row(future_row(id));
            row.fact("disk", if one.future.disk == Disk::Away { "offline" } else { "online" });
            row.fact_if(one.future.truncating && one.future.log.end > 0, "truncation", "pending");
            row.fact_if(one.future.fetched.is_some(), "fetch", "read, but not yet appended");
            inputs::epoch_cache(row, one.future.epochs);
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
        if let Action::Timeout(id, _) = action
            && *id == state.actors.count
        {
            scene.action = Some(format!("the {}", protocol.describe_action(action)));
        }
        if let Action::Timeout(id, Timer::Start { .. }) = *action
            && before.actors.all[usize::from(id)].up
        {
            scene.note(format!("the controller does not notice that {} was down", broker(id)));
        }
        events(&mut scene, protocol.done(before, action), before, action, after);
        if let Action::Deliver(Envelope { dst, msg: Msg::AlterPartitionReply { connection, .. }, .. }) = *action
            && connection != before.actors.all[usize::from(dst)].connection
        {
            scene.note(format!("the response is lost, because {} has closed that connection", broker(dst)));
        }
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
    row.pointers.push((HIGH_WATERMARK, high_watermark.max(0).unsigned_abs()));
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
        row.fact("partition epoch", one.partition_epoch).fact("follower offsets", offsets.join(" "));
    }
    let image = &actors.controller.now;
    row.status = match (one.up, image.fenced & bit(id) != 0) {
        (false, _) if one.clean => Status::Stopped,
        (false, _) => Status::Crashed,
        (true, true) => Status::Fenced,
        (true, false) => Status::Running,
    };
    if one.up && one.role != Role::None {
        row.believes("leader", leader(if one.leads() { id } else { one.leader }), leader(image.leader));
        row.believes("leader epoch", one.leader_epoch, image.epoch);
    }
    if one.leads() {
        row.believes("ISR", set(one.isr), set(image.isr));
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
    let effect = match done {
        Some(Done::Broker(effect)) => effect,
        Some(Done::Controller(ruling)) => return decision(scene, &ruling.sends, before, after),
        None => return,
    };
    let id = match action {
        Action::Timeout(id, _) => *id,
        Action::Deliver(envelope) | Action::Drop(envelope) => envelope.dst,
    };
    let (who, old, new) = (broker(id), &before.actors.all[usize::from(id)], &after.actors.all[usize::from(id)]);
    scene.cause = match action {
        Action::Timeout(_, Timer::Produce | Timer::ProducePair) => Some(PRODUCER.to_owned()),
        Action::Timeout(_, Timer::Apply(_)) => Some("controller".to_owned()),
        Action::Timeout(_, Timer::AlterLogDirs) => Some("operator".to_owned()),
        _ => None,
    };
    scene.note_if(!old.up && matches!(action, Action::Deliver(_)), format!("{who} is down, so the message is lost"));
    inputs::of_response(scene, action, &effect, old, new);
    if new.log.end < old.log.end {
        scene.note(format!("{who} truncates its log to offset {}", new.log.end));
    }
    future_events(scene, &who, &effect.labels, old, new);
    if effect.labels.has(Label::LeadAgainSkipped) {
        scene.note(format!("{who} stays leader without having seen epoch {}", old.leader_epoch + 1));
    }
    if effect.labels.has(Label::AlterRolledBack) {
        scene.note(format!("{who} drops its proposal, and no longer waits for {}", set(old.pending & !old.isr)));
        let is_replicated = members(new.isr & !bit(id)).all(|member| new.remotes[usize::from(member)].end > new.high);
        let is_stalled = new.high < new.log.end
            && new.high == old.high
            && is_replicated
            && old.pending & !new.isr & !new.inactive == 0;
        scene.note_if(
            is_stalled,
            format!("{who} leaves its high watermark at {}, although the whole ISR is beyond it", new.high),
        );
    }
    if effect.labels.has(Label::LeadWithPending) && new.pending == 0 {
        let known = if new.partition_epoch == old.partition_epoch {
            ", although it already had this partition epoch"
        } else {
            ""
        };
        scene.note(format!("{who} forgets its proposed ISR {}{known}", set(old.pending)));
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

/// The controller's response to an `AlterPartition` request.
fn decision(scene: &mut Scene, sends: &[(u8, Msg)], before: &WorldState<Replication>, after: &WorldState<Replication>) {
    let (old, new) = (&before.actors.controller.now, &after.actors.controller.now);
    for (to, msg) in sends {
        match msg {
            Msg::AlterPartitionReply { answer: Ok(altered), .. } => {
                let sender = &after.actors.all[usize::from(*to)];
                let unawaited = altered.isr & !old.isr & !sender.maximal_isr();
                let rest = if sender.leads() && unawaited != 0 {
                    format!(", although {} no longer waits for {}", broker(*to), set(unawaited))
                } else {
                    String::new()
                };
                scene.note(format!("the controller accepts the ISR {}{rest}", set(altered.isr)));
            }
            Msg::AlterPartitionReply { answer: Err(_), .. } => {
                let verb = if old.partition_epoch == new.partition_epoch { "stays" } else { "becomes" };
                let epoch = new.partition_epoch;
                scene
                    .note(format!("the controller responds with {}; the partition epoch {verb} {epoch}", message(msg)));
            }
            _ => {}
        }
    }
}

fn future_events(scene: &mut Scene, who: &str, labels: &Labels, old: &Broker, new: &Broker) {
    let (future, end) = (&new.future, new.log.end);
    if end < old.log.end && future.disk == Disk::Here && future.log.end > end {
        let fate = if future.truncating {
            "is marked for truncation"
        } else {
            "is not marked for truncation, and keeps a removed record"
        };
        scene.note(format!("{who}'s future replica {fate}"));
    }
    if let Some(fetch) = future.fetched.filter(|_| old.future.fetched.is_none()) {
        let text = format!("{who}'s future replica reads up to offset {}, and appends nothing yet", fetch.batch.end);
        scene.note(text);
    }
    let text = format!("both logs end at offset {end}, so the future replica replaces {who}'s log");
    scene.note_if(labels.has(Label::FutureReplaces), text);
}
