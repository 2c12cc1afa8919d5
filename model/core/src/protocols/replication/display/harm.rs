//! States a violation of replication's properties in terms of brokers, offsets and steps.

use super::scene::{PRODUCER, committed};
use super::text::{broker, name, set};
use crate::engine::protocol::Walk;
use crate::engine::scene::{Harm, last_step, when};
use crate::engine::world::{Action, World, WorldState};
use crate::protocols::replication::Replication;
use crate::protocols::replication::controller::members;
use crate::protocols::replication::properties::at_rest;

/// Describes how the last step of `walk` violated `property`.
pub(crate) fn harm(protocol: &Replication, walk: &Walk<Replication>, property: &str) -> Option<Harm> {
    let (before, action, state) = last_step(walk)?;
    // The convergence properties judge the state after the periodic timers have run.
    let rest = matches!(property, "P7a" | "P7c").then(|| at_rest(&World::new(protocol.clone()), state)).flatten();
    let state = rest.as_ref().unwrap_or(state);
    let (actors, image) = (&state.actors, &state.actors.controller.now);
    let replica = |id: u8| actors.brokers().get(usize::from(id));
    let (actor, peer) = match action {
        Action::Timeout(id, _) => (*id, *id),
        Action::Deliver(envelope) | Action::Drop(envelope) => (envelope.dst, envelope.src),
    };
    let (who, leader) = (broker(actor), broker(image.leader));
    let text = match property {
        "P1b" | "P1d" => return missing(walk, image.leader, "the new leader", property == "P1d"),
        "P1c" => {
            let in_sync = members(image.isr).find_map(|id| missing(walk, id, "ISR member", false));
            return in_sync.or_else(|| members(image.elr).find_map(|id| missing(walk, id, "eligible replica", false)));
        }
        "P1a" | "P2a" | "P2b" => {
            return (0..actors.count).find_map(|other| diverged(state, actor, other));
        }
        "P3" => {
            return diverged(state, actor, peer).or_else(|| {
                Some(Harm::new(format!(
                    "{who} served a fetch by {} whose log is not a prefix of its own.",
                    broker(peer)
                )))
            });
        }
        "P3'" | "P4e" => {
            let (old, end) = (before.actors.brokers().get(usize::from(actor))?, replica(actor)?.log.end);
            let reason = if property == "P4e" {
                format!("its high watermark was {}", old.high)
            } else {
                format!("it matched {}'s log up to offset {}", broker(peer), old.log.common_end(&replica(peer)?.log))
            };
            return Some(Harm::new(format!("{who} truncated its log to offset {end}, although {reason}.")).mark(
                who,
                end.unsigned_abs(),
                "lost",
            ));
        }
        "P4a" => {
            let future = &replica(actor).filter(|one| one.future.high > one.future.log.end)?.future;
            format!(
                "{who}'s future replica has high watermark {}, but its log ends at {}.",
                future.high, future.log.end
            )
        }
        "P4b" => return uncovered(state),
        "P4d" => {
            let latest = committed(state, false).map(|(offset, _)| offset + 1).max()?;
            format!(
                "Clients could see the latest offset {latest}; the new leader {leader} reports {}.",
                replica(image.leader)?.high
            )
        }
        "P7a" => format!("Only fetches and the lag timer remain, and the ISR ends up as {}.", set(image.isr)),
        "P7b" => format!(
            "{who} is stuck at offset {}: {} keeps rejecting its position.",
            replica(actor)?.log.end,
            broker(peer)
        ),
        "P7c" => {
            let (high, end) = replica(image.leader).map(|one| (one.high, one.log.end))?;
            let text = format!(
                "{leader}'s log ends at {end} and the ISR is {}, but the high watermark stays at {high}.",
                set(image.isr)
            );
            return Some(Harm::new(text).mark(leader, high.unsigned_abs(), "never committed"));
        }
        _ => return None,
    };
    Some(Harm::new(text))
}

/// A committed or acknowledged record that the replica `id` lacks.
fn missing(walk: &Walk<Replication>, id: u8, role: &str, acknowledged: bool) -> Option<Harm> {
    let (state, _) = walk.last()?;
    let log = &state.actors.brokers().get(usize::from(id))?.log;
    let lost @ (offset, _) =
        committed(state, acknowledged).find(|(offset, record)| log.get(offset.cast_signed()) != Some(*record))?;
    let step = when(walk, |state| committed(state, acknowledged).any(|one| one == lost));
    let (who, verb) = (broker(id), if acknowledged { "acknowledged" } else { "committed" });
    let harm = Harm::new(format!("Offset {offset} was {verb} {step}; {role} {who} does not have it."))
        .mark(who, offset, "missing");
    Some(if acknowledged { harm.mark(PRODUCER, offset, "lost") } else { harm })
}

/// The first offset at which two replicas have different records.
fn diverged(state: &WorldState<Replication>, one: u8, other: u8) -> Option<Harm> {
    let log = |id: u8| state.actors.brokers().get(usize::from(id)).map(|replica| replica.log);
    let offset = log(one)?.common_end(&log(other)?);
    let (first, second) = (name(log(one)?.get(offset)?), name(log(other)?.get(offset)?));
    let (one, other, offset) = (broker(one), broker(other), offset.unsigned_abs());
    let text = format!("At offset {offset}, {one} has {first} and {other} has {second}.");
    Some(Harm::new(text).mark(one, offset, "diverged").mark(other, offset, "diverged"))
}

/// An ISR member whose log ends below its leader's high watermark.
fn uncovered(state: &WorldState<Replication>) -> Option<Harm> {
    state.actors.numbered().filter(|(_, one)| one.leads()).find_map(|(id, leader)| {
        let mut ends = members(leader.maximal_isr()).map(|id| (broker(id), state.actors.all[usize::from(id)].log.end));
        let (member, end) = ends.find(|(_, end)| *end < leader.high)?;
        let text = format!(
            "{}'s high watermark is {}, but the log of ISR member {member} ends at {end}.",
            broker(id),
            leader.high
        );
        Some(Harm::new(text).mark(member, end.unsigned_abs(), "missing"))
    })
}
