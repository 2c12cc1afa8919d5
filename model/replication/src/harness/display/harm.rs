//! States a violation of replication's properties in terms of brokers, offsets and steps.

use super::scene::{HIGH_WATERMARK, PRODUCER, committed, future_row};
use super::text::{broker, entry, leader, message, name, set};
use crate::broker::Broker;
use crate::controller::{bit, members};
use crate::log::Record;
use crate::properties::{Breach, CLAIMS, Observed, at_rest, has_returned, lies_in, logs_match, unfinished_move};
use crate::replica_state::Role;
use crate::{Done, Replication};
use fencepost_engine::protocol::Walk;
use fencepost_engine::scene::{Harm, last_step, when};
use fencepost_engine::world::{Action, World, WorldState};

/// Describes how `step`, the last one of `walk`, violated `property`.
pub(in crate::harness) fn harm(
    protocol: &Replication,
    walk: &Walk<Replication>,
    step: &Observed<'_>,
    property: &str,
) -> Option<Harm> {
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
    let has_registered = |id: &u8| replica(*id).is_some_and(|one| has_returned(state, *id, one));
    Some(match property {
        "P1b" | "P1d" => return missing(walk, image.leader, "the new leader", property == "P1d"),
        "P1c" => {
            let lacking =
                |brokers, role| members(brokers).filter(has_registered).find_map(|id| missing(walk, id, role, false));
            return lacking(image.isr, "ISR member").or_else(|| lacking(image.elr, "eligible replica"));
        }
        "P1a" => return committed_twice(before, state, actor),
        "P2a" => {
            return pair(state, |(_, one), (_, other)| !logs_match(&one.log, &other.log))
                .and_then(|(a, b)| diverged(state, a, b));
        }
        "P2b" => {
            let in_sync = |id: u8, one: &Broker| one.up && image.isr & bit(id) != 0;
            let (a, b) = pair(state, |(a, one), (b, other)| {
                in_sync(a, one) && in_sync(b, other) && one.log.common_end(&other.log) < one.high.min(other.high)
            })?;
            return diverged(state, a, b);
        }
        "P3" => diverged(state, peer, actor).unwrap_or_else(|| {
            let text = format!("{who} served a fetch by {} whose log is not a prefix of its own.", broker(peer));
            Harm::new(text).mark_fact(broker(peer), "role")
        }),
        "P3'" | "P4e" => {
            let (old, end) = (before.actors.brokers().get(usize::from(actor))?, replica(actor)?.log.end);
            let reason = if property == "P4e" {
                // The step itself may have raised it first.
                let Done::Broker(effect) = &step.output else { return None };
                format!("its high watermark was {}", effect.below_high.first().map_or(old.high, |(_, high)| *high))
            } else {
                format!("it matched {}'s log up to offset {}", broker(peer), old.log.common_end(&replica(peer)?.log))
            };
            let text = format!("{who} truncated its log to offset {end}, although {reason}.");
            Harm::new(text).mark(who, end.unsigned_abs(), "lost")
        }
        "P4a" | "P4c" => return wrong_watermark(before, state, actor, property),
        "P4b" => return uncovered(state),
        "P4d" => return wrong_latest(protocol, state),
        "P6a" | "P6b" | "P6c" => return wrong_epoch(before, state, actor, property),
        "P7a" => return left_behind(state).or_else(|| stalled_move(state)),
        "P7b" => {
            let text = format!(
                "{who} is stuck at offset {}: {} keeps rejecting its position.",
                replica(actor)?.log.end,
                broker(peer)
            );
            Harm::new(text).mark_fact(who, "role")
        }
        "P7c" => {
            let (high, end) = replica(image.leader).map(|one| (one.high, one.log.end))?;
            if high == end {
                let (id, one) = actors.numbered().find(|(_, one)| one.waiting != 0)?;
                let text =
                    format!("{} never answers the write at offset {}.", broker(id), one.waiting.trailing_zeros());
                return Some(Harm::new(text).mark_fact(broker(id), "role"));
            }
            let text = format!(
                "{leader}'s log ends at {end}, but its high watermark stays at {high} if only fetches follow. The ISR is then {}.",
                set(image.isr)
            );
            Harm::new(text).mark(&leader, high.unsigned_abs(), "never committed").mark_fact(leader, HIGH_WATERMARK)
        }
        _ => wrong_response(step, step.breach(1 << CLAIMS.iter().position(|claim| claim.id == property)?)?),
    })
}

/// A running replica that stays behind its leader or outside the ISR, and the state that keeps it there.
fn stalled_move(state: &WorldState<Replication>) -> Option<Harm> {
    let (id, one) = unfinished_move(state)?;
    let text = format!(
        "If only fetches follow, the move of {}'s replica to another disk never ends. The latest epoch is {} in the future \
         replica, and {} in the current one.",
        broker(id),
        one.future.epochs.latest(),
        one.epochs.latest()
    );
    Some(Harm::new(text).mark_fact(future_row(id), "disk"))
}

fn left_behind(state: &WorldState<Replication>) -> Option<Harm> {
    let image = &state.actors.controller.now;
    let (leader, leading) = (broker(image.leader), state.actors.brokers().get(usize::from(image.leader))?);
    let end = leading.log.end;
    let is_behind =
        |id: u8, one: &Broker| one.up && image.is_active(id) && (image.isr & bit(id) == 0 || one.log.end != end);
    let (id, one) = state.actors.numbered().find(|(id, one)| is_behind(*id, one))?;
    let harm = if one.log.end == end { "ends up outside the ISR" } else { "never catches up" };
    let proposal = match (leading.pending, leading.in_flight) {
        (0, false) => "proposes no change".to_owned(),
        (0, true) => "still waits for an AlterPartition response".to_owned(),
        (pending, _) => format!("keeps its proposal {}", set(pending)),
    };
    let text = format!(
        "If only fetches and the lag timer follow, {who} {harm}: its log ends at {}, {leader}'s at {end}, and the ISR is {}. \
         {leader} leads in epoch {} and {proposal}. The fetcher of {who}: {}.",
        one.log.end,
        set(image.isr),
        leading.leader_epoch,
        entry(&one.entry),
        who = broker(id),
    );
    Some(Harm::new(text).mark_fact(broker(id), "role"))
}

fn wrong_response(step: &Observed<'_>, breach: Breach) -> Harm {
    match breach {
        Breach::Produce(offset, text) => {
            let who = broker(step.me);
            Harm::new(format!("At offset {offset}, {who} {text}.")).mark_fact(who, "role")
        }
        Breach::Response(to, msg, fact) => {
            let who = broker(step.me);
            Harm::new(format!("{who} sends {} \"{}\", but {fact}.", broker(to), message(&msg))).mark_fact(who, "role")
        }
        Breach::Metadata(text) => {
            let now = &step.after.controller.now;
            let text = format!(
                "The controller {text}. The leader is {}, and the ISR is {}.",
                leader(now.leader),
                set(now.isr)
            );
            Harm::new(text).mark_fact("controller", "leader").mark_fact("controller", "ISR")
        }
    }
}

fn wrong_latest(protocol: &Replication, state: &WorldState<Replication>) -> Option<Harm> {
    let id = state.actors.controller.now.leader;
    let (who, leader) = (broker(id), state.actors.brokers().get(usize::from(id))?);
    let seen = state.actors.brokers().iter().map(Broker::committed_end).max()?;
    let text = match leader.latest_offset(&protocol.setting) {
        Some(latest) if latest < seen => {
            format!("Clients could see the latest offset {seen}; the new leader {who} reports {latest}.")
        }
        Some(latest) => format!("{who} reports the latest offset {latest}, above its high watermark {}.", leader.high),
        None => format!("{who} withholds the latest offset, although its whole log is committed."),
    };
    Some(Harm::new(text).mark_fact(who, HIGH_WATERMARK))
}

/// The first two brokers that pass the test.
fn pair(state: &WorldState<Replication>, test: impl Fn((u8, &Broker), (u8, &Broker)) -> bool) -> Option<(u8, u8)> {
    let all = || state.actors.numbered();
    all().find_map(|one| all().find(|other| one.0 < other.0 && test(one, *other)).map(|other| (one.0, other.0)))
}

/// An offset at which the leader `id` has just committed another record than was committed before.
fn committed_twice(before: &WorldState<Replication>, state: &WorldState<Replication>, id: u8) -> Option<Harm> {
    let leader = state.actors.brokers().get(usize::from(id))?;
    let own = |offset: u8| if offset.cast_signed() < leader.high { leader.log.get(offset.cast_signed()) } else { None };
    let (offset, earlier, own) = committed(before, false)
        .find_map(|(offset, earlier)| Some((offset, earlier, own(offset).filter(|own| *own != earlier)?)))?;
    let text = format!(
        "{} commits {} at offset {offset}, where {} was already committed.",
        broker(id),
        name(own),
        name(earlier)
    );
    Some(with_holders(Harm::new(text).mark(broker(id), offset, "second commit"), state, (offset, earlier), "committed"))
}

/// Points to the replicas that have the record.
fn with_holders(harm: Harm, state: &WorldState<Replication>, (offset, record): (u8, Record), label: &str) -> Harm {
    let holders = state.actors.numbered().filter(|(_, one)| one.log.get(offset.cast_signed()) == Some(record));
    holders.fold(harm, |harm, (id, _)| harm.compare(broker(id), offset, label))
}

fn wrong_watermark(
    before: &WorldState<Replication>,
    state: &WorldState<Replication>,
    id: u8,
    property: &str,
) -> Option<Harm> {
    let (who, old, new) =
        (broker(id), before.actors.brokers().get(usize::from(id))?, state.actors.brokers().get(usize::from(id))?);
    if property == "P4a" && !lies_in(new.future.high, &new.future.log) {
        let text = format!(
            "{who}'s future replica has high watermark {}, but its log ends at {}.",
            new.future.high, new.future.log.end
        );
        return Some(Harm::new(text).mark_fact(future_row(id), HIGH_WATERMARK));
    }
    let problem = if property == "P4c" && new.role == Role::Follower {
        format!(
            "but no leader has committed beyond offset {}",
            state.actors.brokers().iter().map(Broker::committed_end).max()?
        )
    } else if lies_in(new.high, &new.log) {
        format!("but was {} in the same leader epoch", old.high)
    } else {
        format!("but its log is {} to {}", new.log.start, new.log.end)
    };
    Some(Harm::new(format!("{who}'s high watermark is {}, {problem}.", new.high)).mark_fact(who, HIGH_WATERMARK))
}

fn wrong_epoch(
    before: &WorldState<Replication>,
    state: &WorldState<Replication>,
    id: u8,
    property: &str,
) -> Option<Harm> {
    let (who, old, new) =
        (broker(id), before.actors.brokers().get(usize::from(id))?, state.actors.brokers().get(usize::from(id))?);
    Some(match property {
        "P6a" => {
            let (a, b) = pair(state, |(_, one), (_, other)| {
                one.leads() && other.leads() && one.leader_epoch == other.leader_epoch
            })?;
            let text = format!("{} and {} both lead in epoch {}.", broker(a), broker(b), new.leader_epoch);
            Harm::new(text).mark_fact(broker(a), "role").mark_fact(broker(b), "role")
        }
        "P6b" => {
            let (offset, own) = new.log.iter().last()?;
            let mut all = state.actors.brokers().iter().flat_map(|one| one.log.iter());
            let (at, other) = all.find(|(_, other)| other.epoch() == own.epoch() && other.writer() != own.writer())?;
            let text =
                format!("{who} and {} have both appended records in epoch {}.", broker(other.writer()), own.epoch());
            with_holders(
                Harm::new(text).mark(who, offset.unsigned_abs(), "second writer"),
                state,
                (at.unsigned_abs(), other),
                "same epoch",
            )
        }
        _ => {
            let text = format!(
                "{who}'s leader epoch goes from {} to {}, and its partition epoch from {} to {}.",
                old.leader_epoch, new.leader_epoch, old.partition_epoch, new.partition_epoch
            );
            Harm::new(text).mark_fact(&who, "leader epoch").mark_fact(who, "partition epoch")
        }
    })
}

/// A committed or acknowledged record that the replica `id` lacks.
fn missing(walk: &Walk<Replication>, id: u8, role: &str, acknowledged: bool) -> Option<Harm> {
    let (state, _) = walk.last()?;
    let log = &state.actors.brokers().get(usize::from(id))?.log;
    let mut kept = committed(state, acknowledged).filter(|(offset, _)| offset.cast_signed() >= log.start);
    let lost @ (offset, record) = kept.find(|(offset, record)| log.get(offset.cast_signed()) != Some(*record))?;
    let step = when(walk, |state| committed(state, acknowledged).any(|one| one == lost));
    let (who, verb) = (broker(id), if acknowledged { "acknowledged" } else { "committed" });
    let harm = Harm::new(format!("Offset {offset} was {verb} {step}; {role} {who} does not have it.")).mark_as(
        who,
        offset,
        format!("lacks {}", name(record)),
    );
    Some(with_holders(harm, state, lost, verb).compare(PRODUCER, offset, ""))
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
        Some(Harm::new(text).mark(member, end.unsigned_abs(), "missing").mark_fact(broker(id), HIGH_WATERMARK))
    })
}
