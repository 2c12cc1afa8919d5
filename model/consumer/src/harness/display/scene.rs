//! The brokers' logs and the records that the consumer has read, aligned by offset.

use super::messages::offsets;
use super::text::{position_state, told};
use crate::client::{Client, State};
use crate::cluster::Cluster;
use crate::labels::Label;
use crate::log::{Kind, Log, Record, UNDEFINED};
use crate::message::{Fetched, Msg, NOBODY, Timer};
use crate::words::{broker, epoch, leader};
use crate::{Consumer, Done};
use fencepost_engine::diagram::Diagram;
use fencepost_engine::protocol::Walk;
use fencepost_engine::scene::{Row, Scene, last_step};
use fencepost_engine::world::{Action, ActionOf, Envelope};

pub(crate) const CONSUMER: &str = "consumer";
const APPLICATION: &str = "application";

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
        if one.leader_epoch != UNDEFINED {
            row.believes("leader epoch", one.leader_epoch, elected.epoch);
        }
        if one.leads {
            row.believes("leader", broker(id), leader(elected.leader));
        }
        row.removal = Some("truncated");
        row.pointers.push(("high watermark", one.high.unsigned_abs()));
        records(row, one.log, "record");
    }
    let (position, (committed, committed_epoch, _)) = (client.position, client.committed);
    let row = scene.add_row(CONSUMER);
    let [known, actual] = [client.known, elected].map(|one| format!("{} ({})", leader(one.leader), epoch(one.epoch)));
    row.believes("known leader", &known, actual)
        .fact("state", position_state(client.state))
        .fact("known leader", known)
        .fact_if(client.preferred != NOBODY, "preferred replica", leader(client.preferred))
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
    cluster_step(scene, action, &before.actors.cluster, cluster);
    let Some(Done::Consumer(effect)) = protocol.done(before, action) else { return };
    let position = client.position;
    if effect.labels.has(Label::ValidationHolds) {
        let other = match action {
            Action::Deliver(Envelope { msg: Msg::EpochEndReply(_, _, sent, Ok((end, _))), .. })
                if end.epoch != sent.epoch =>
            {
                format!(", although the response is about {}", epoch(end.epoch))
            }
            _ => String::new(),
        };
        scene.note(format!(
            "the consumer accepts its position {} ({}) as valid{other}",
            position.offset,
            epoch(position.epoch)
        ));
    }
    client_changes(scene, action, &before.actors.client, client);
    if effect.labels.has(Label::MetadataPassedOver)
        && matches!(action, Action::Timeout(_, Timer::Metadata(heard)) if *heard == cluster.elected())
    {
        scene.note("the consumer rejects this metadata as outdated, although it is current".to_owned());
    }
    if effect.labels.has(Label::FetchDropped) {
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
    if !effect.records.is_empty() {
        scene.output(APPLICATION, format!("poll returns {}", offsets(effect.records.iter().copied())));
    }
    for text in told(&effect).into_iter().skip(usize::from(!effect.records.is_empty())) {
        scene.output(APPLICATION, format!("the consumer {text}"));
    }
}

/// Tells a step of the actor that stands for the controller, the producers and all brokers.
fn cluster_step(scene: &mut Scene, action: &ActionOf<Consumer>, old: &Cluster, new: &Cluster) {
    let Action::Timeout(_, timer) = *action else { return };
    let (cause, text) = match timer {
        Timer::Elect(id) => {
            let how = if new.spent[1] > old.spent[1] { " uncleanly" } else { "" };
            ("controller", Some(format!("the controller elects {}{how} in {}", broker(id), epoch(new.elected().epoch))))
        }
        Timer::Append(id) => {
            let text = format!("{} appends a record at offset {}", broker(id), old.broker(id).log.end());
            ("producer", Some(text))
        }
        Timer::AppendTransactional(_) | Timer::EndTransaction(..) => ("producer", None),
        Timer::Follow(id) => ("controller", Some(format!("{} follows the leader, and catches up", broker(id)))),
        Timer::Lead(_) | Timer::Recreate(_) => ("controller", None),
        Timer::Tell(heard) => {
            let text = format!("a broker sends metadata: {} leads in {}", leader(heard.leader), epoch(heard.epoch));
            (scene.action, scene.lane) = (Some(text), Some(broker(heard.leader)));
            return;
        }
        _ => return,
    };
    (scene.cause, scene.action) = (Some(cause.to_owned()), text);
}

fn client_changes(scene: &mut Scene, action: &ActionOf<Consumer>, old: &Client, new: &Client) {
    let committed = new.committed.1;
    if new.known != old.known && new.known.leader != NOBODY && new.known.epoch < committed {
        scene.note(format!(
            "the consumer accepts this metadata, although its committed offset has {}",
            epoch(committed)
        ));
    }
    if old.preferred != NOBODY && new.preferred == NOBODY {
        scene.note(format!("the consumer forgets its preferred replica {}", broker(old.preferred)));
    }
    if new.state == State::AwaitReset && old.state != State::AwaitReset && old.position.offset != UNDEFINED {
        let Action::Deliver(envelope) = action else { return };
        if let Msg::FetchReply(way, _, Fetched::Error(_)) = envelope.msg
            && way.broker != old.position.leader
        {
            scene.note(format!(
                "the consumer takes {}'s error for that of the leader {}",
                broker(way.broker),
                leader(old.position.leader)
            ));
        }
        scene
            .note(format!("the consumer gives up its position {}, and applies auto.offset.reset", old.position.offset));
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
