//! The brokers' logs and the records that the consumer has read, aligned by offset.

use super::text::{broker, epoch, leader, position_state, told};
use crate::engine::protocol::{Protocol, Walk};
use crate::engine::scene::{Row, Scene, last_step};
use crate::engine::world::Action;
use crate::protocols::consumer::labels::Label;
use crate::protocols::consumer::log::{Kind, Log, Record, UNDEFINED};
use crate::protocols::consumer::{Consumer, Done};

pub(super) const CONSUMER: &str = "consumer";

pub(crate) fn scene(protocol: &Consumer, walk: &Walk<Consumer>) -> Scene {
    let actors = &walk[walk.len() - 1].0.actors;
    let (cluster, client) = (&actors.cluster, &actors.client);
    let ends = walk.iter().flat_map(|(state, _)| &state.actors.cluster.all).map(|one| one.log.end());
    let mut scene =
        Scene::of_offsets(ends.fold(client.view.end().max(client.position.offset), Ord::max).unsigned_abs());
    let elected = cluster.elected();
    scene
        .add_row("controller")
        .fact("leader", leader(elected.leader))
        .fact("leader epoch", elected.epoch)
        .fact_if(cluster.topic == 1, "topic", "recreated")
        .fact_if(cluster.topic == 0, "elections", if cluster.unclean { "unclean" } else { "clean" });
    for id in 0..protocol.setting.bounds.brokers {
        let (one, row) = (cluster.broker(id), scene.add_row(broker(id)));
        let role = match one.leads {
            true if (one.topic, one.leader_epoch) < (elected.topic, elected.epoch) => "stale leader",
            true => "leader",
            false => "follower",
        };
        row.fact("role", role).fact_if(one.leader_epoch != UNDEFINED, "leader epoch", one.leader_epoch).fact_if(
            one.leads,
            "ISR",
            if one.alone { "only itself" } else { "has followers" },
        );
        row.removal = Some("truncated");
        row.pointers.push(("high watermark", one.high.unsigned_abs()));
        records(row, one.log, "record");
    }
    let (position, (committed, committed_epoch, _)) = (client.position, client.committed);
    let row = scene.add_row(CONSUMER);
    row.fact("state", position_state(client.state))
        .fact("known leader", format!("{} ({})", leader(client.known.leader), epoch(client.known.epoch)))
        .fact_if(position.epoch != UNDEFINED, "position's epoch", position.epoch)
        .fact_if(committed != UNDEFINED, "committed offset", format!("{committed} ({})", epoch(committed_epoch)));
    row.pointers.extend(u8::try_from(position.offset).map(|offset| ("position", offset)));
    records(row, client.view, "read");
    add_events(&mut scene, protocol, walk);
    scene
}

/// Notes the decisions of the last step.
fn add_events(scene: &mut Scene, protocol: &Consumer, walk: &Walk<Consumer>) {
    let Some((before, action, after)) = last_step(walk) else { return };
    let (cluster, client) = (&after.actors.cluster, &after.actors.client);
    if cluster.topic == 0 && cluster.unclean && !before.actors.cluster.unclean {
        scene.note(format!(
            "an unclean election: {} leads in epoch {}",
            leader(cluster.elected().leader),
            cluster.elected().epoch
        ));
    }
    let Some(Done::Consumer(effect)) = protocol.done(before, action) else { return };
    let position = client.position;
    if effect.trail.has(Label::ValidationHolds) {
        scene.note(format!(
            "the consumer accepts its position {} ({}) as valid",
            position.offset,
            epoch(position.epoch)
        ));
    }
    if effect.trail.has(Label::FetchDropped) {
        scene.note("the consumer discards this outdated response".to_owned());
    }
    if let Action::Deliver(envelope) = action
        && client.view != before.actors.client.view
        && let sender = protocol.lane(envelope.src, &envelope.msg)
        && cluster.broker(sender).leads
        && cluster.broker(sender).leader_epoch < client.known.epoch
    {
        scene.note(format!(
            "the consumer accepts this late response, although it knows that {} no longer leads",
            broker(sender)
        ));
    }
    for text in told(&effect) {
        scene.output("app", text);
    }
}

/// A leader epoch identifies the record at an offset.
pub(super) fn origin(record: Record) -> String {
    format!("epoch {}{}", record.epoch(), if record.topic() == 1 { " of the new topic" } else { "" })
}

fn records(row: &mut Row, log: Log, plain: &str) {
    for (offset, record) in log.iter() {
        let text = match record.kind() {
            Kind::Plain => plain,
            Kind::Transactional => "txn record",
            Kind::Commit => "COMMIT",
            Kind::Abort => "ABORT",
        };
        row.add_cell(
            offset.unsigned_abs(),
            record.epoch().unsigned_abs() + 4 * record.topic(),
            text,
            vec![origin(record)],
        );
    }
}
