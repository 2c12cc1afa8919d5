//! States a violation of the consumer's properties in terms of records, offsets and epochs.

use super::scene::{CONSUMER, origin};
use super::text::{position_state, told};
use crate::log::Kind;
use crate::message::{Fetched, Msg};
use crate::monitor::judge;
use crate::properties::{CLAIMS, out_of_range_from};
use crate::words::{broker, epoch, leader};
use crate::{Consumer, Done};
use fencepost_engine::protocol::Walk;
use fencepost_engine::scene::{Harm, last_step};
use fencepost_engine::world::{Action, Envelope, WorldState};

/// Describes how the last step of `walk` violated `property`.
pub(crate) fn harm(protocol: &Consumer, walk: &Walk<Consumer>, property: &str) -> Option<Harm> {
    let (before, action, state) = last_step(walk)?;
    let index = CLAIMS.iter().position(|claim| claim.id == property)?;
    if let Some(text) = judge(protocol, &before.actors, action, &state.network).text(index) {
        return Some(Harm::new(text).mark_fact(CONSUMER, "state"));
    }
    let (client, cluster, old) = (&state.actors.client, &state.actors.cluster, before.actors.client.position);
    let position = format!("position {} ({})", old.offset, epoch(old.epoch));
    let response = match action {
        Action::Deliver(Envelope { msg: Msg::FetchReply(way, _, Fetched::Records { log, ghost, .. }), .. }) => {
            Some((broker(way.broker), *log, *ghost))
        }
        _ => None,
    };
    let false_alarm = |text: String| {
        let last = old.offset.unsigned_abs().saturating_sub(1);
        Harm::new(text).mark_fact(CONSUMER, "state").compare(leader(cluster.elected().leader), last, "not lost")
    };
    Some(match property {
        "P5-told" => {
            let (source, log, _) = response?;
            let (offset, read) = client.view.iter().find(|(offset, read)| log.get(*offset) != Some(*read))?;
            let text = format!(
                "At offset {offset} the consumer read a record from {}, but {source} has one from {}. The consumer continued at offset {} without reporting a truncation.",
                origin(read),
                origin(log.get(offset)?),
                old.offset
            );
            Harm::new(text).mark(CONSUMER, offset.unsigned_abs(), "replaced").compare(
                source,
                offset.unsigned_abs(),
                "never read",
            )
        }
        "P5-ALO" => {
            let (source, log, _) = response?;
            let (offset, record) =
                log.iter().find(|(offset, record)| *offset >= client.base && !client.seen.has(*offset, *record))?;
            let text = format!(
                "The consumer is at offset {} and never read {source}'s record at offset {offset} ({}).",
                client.position.offset,
                origin(record)
            );
            Harm::new(text).mark(source, offset.unsigned_abs(), "skipped")
        }
        "P5-zombie" => {
            let (source, _, (topic, served)) = response?;
            let known = if topic < client.heard.0 { "the recreated topic".to_owned() } else { epoch(client.heard.1) };
            let text = format!(
                "The consumer returned offset {}, which {source} served in epoch {served}, although it already knew of {known}.",
                old.offset
            );
            Harm::new(text).mark(CONSUMER, old.offset.unsigned_abs(), "stale")
        }
        "P5-java" => Harm::new(format!(
            "The {position} passed validation, but {} has fewer records up to that epoch.",
            leader(old.leader)
        ))
        .mark_fact(CONSUMER, "position"),
        "P5-CL" | "P5-once" | "P5-blocked" => return in_leader_log(state, property),
        "P5-state" => {
            Harm::new(format!("The consumer is in the state {}, but has no position.", position_state(client.state)))
                .mark_fact(CONSUMER, "state")
        }
        "P5-calm" => {
            let text = format!(
                "The response from {} made the consumer report a truncation at {position}, although no record that it read was lost.",
                leader(old.leader)
            );
            false_alarm(text)
        }
        "P5-range" if !client.had_early_out_of_range() => false_alarm(format!(
            "{} sent OFFSET_OUT_OF_RANGE, and the consumer gave up {position}, although the leader has every record that it read.",
            broker(out_of_range_from(action)?)
        )),
        "P5-range" => {
            Harm::new(format!("The consumer received OFFSET_OUT_OF_RANGE at {position}, although it had read nothing."))
                .mark_fact(CONSUMER, "state")
        }
        "P5-exception" | "P5-errors" => {
            let Done::Consumer(effect) = protocol.done(before, action)? else { return None };
            Harm::new(format!("At {position}, the consumer {}.", told(&effect).join(" and ")))
                .mark_fact(CONSUMER, "state")
        }
        "P7d" => {
            Harm::new(format!("The consumer waits forever to validate its {position}.")).mark_fact(CONSUMER, "state")
        }
        _ => return None,
    })
}

/// A violation that the current leader's log shows.
fn in_leader_log(state: &WorldState<Consumer>, property: &str) -> Option<Harm> {
    let (client, cluster) = (&state.actors.client, &state.actors.cluster);
    Some(match property {
        "P5-CL" => {
            let (who, log) = (leader(cluster.elected().leader), cluster.leader()?.log);
            let (offset, read) = client.view.iter().find(|(offset, read)| log.get(*offset) != Some(*read))?;
            let text = format!(
                "The consumer read offset {offset} ({}), but the leader {who} does not have that record.",
                origin(read)
            );
            Harm::new(text).mark(who, offset.unsigned_abs(), "lacks it").compare(
                CONSUMER,
                offset.unsigned_abs(),
                "consumed",
            )
        }
        "P5-once" | "P5-blocked" => {
            let (offset, _) = cluster.leader()?.log.iter().find(|(_, record)| record.kind() == Kind::Transactional)?;
            let (who, past) = (
                leader(cluster.elected().leader),
                if property == "P5-once" { "was read as committed" } else { "has ended" },
            );
            Harm::new(format!("The transaction at offset {offset} {past}, but the new leader {who} lacks its marker."))
                .mark(who, offset.unsigned_abs(), "no marker")
        }
        _ => return None,
    })
}
