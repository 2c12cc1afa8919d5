//! Formats the states and steps of the TLA+ ports.
//!
//! Replicas are `r1`, `r2` and so on. `0@e1` is the record with id 0, written in leader epoch 1.

use std::fmt;

use super::base::presumes_leadership;
use super::state::{Id, Ids, Record, Replica, State};
use super::variants::{Disjunct, Reason, Step};
use fencepost_engine::scene::{Harm, Scene};

pub(super) const CONTROLLER: &str = "controller";

impl fmt::Display for Id {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "r{}", self.0 + 1)
    }
}

impl fmt::Display for Ids {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        list(formatter, ('{', '}'), self.iter())
    }
}

impl fmt::Display for Record {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}@e{}", self.id, self.epoch)
    }
}

/// Writes a comma-separated list between the given brackets.
pub(crate) fn list<T: fmt::Display>(
    formatter: &mut fmt::Formatter<'_>,
    (open, close): (char, char),
    items: impl Iterator<Item = T>,
) -> fmt::Result {
    write!(formatter, "{open}")?;
    for (number, item) in items.enumerate() {
        let comma = if number == 0 { "" } else { ", " };
        write!(formatter, "{comma}{item}")?;
    }
    write!(formatter, "{close}")
}

fn leader(leader: Option<Id>) -> String {
    leader.map_or_else(|| "no leader".to_owned(), |leader| format!("leader {leader}"))
}

fn epoch(epoch: Option<u8>) -> String {
    epoch.map_or_else(|| "no epoch".to_owned(), |epoch| format!("e{epoch}"))
}

fn replica(id: Id, replica: Replica, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
    write!(formatter, "{id}: ")?;
    list(formatter, ('<', '>'), (0..replica.end()).filter_map(|offset| replica.record(offset)))?;
    let (epoch, leader) = (epoch(replica.epoch()), leader(replica.leader()));
    writeln!(formatter, ", hw {}, {epoch}, {leader}, isr {}", replica.high_watermark(), replica.isr())
}

/// Writes one line for each replica that has left its initial state, one for the quorum, and one per `LeaderAndIsr`
/// request.
pub(crate) fn state(state: &State, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
    for id in Ids::first(super::state::ROOM).iter() {
        if state.replica(id) != Replica::default() {
            replica(id, state.replica(id), formatter)?;
        }
    }
    let (epoch, quorum_leader) = (epoch(state.quorum_epoch()), leader(state.quorum_leader()));
    writeln!(formatter, "quorum: {epoch}, {quorum_leader}, isr {}", state.quorum_isr())?;
    for request in state.requests() {
        writeln!(formatter, "request e{}: {}, isr {}", request.epoch, leader(request.leader), request.isr)?;
    }
    Ok(())
}

/// Describes a step, starting with the name of its TLA+ action.
pub(crate) fn step(step: Step) -> String {
    match step {
        Step::ControllerElectLeader(id) => format!("ControllerElectLeader: {id}"),
        Step::ControllerShrinkIsr(id) => format!("ControllerShrinkIsr: without {id}"),
        Step::BecomeLeader(epoch) => format!("BecomeLeader: by the request of e{epoch}"),
        Step::LeaderExpandIsr(leader, follower) => format!("LeaderExpandIsr: {leader} adds {follower}"),
        Step::LeaderShrinkIsr(leader, follower, reason) => {
            let reason = match reason {
                Reason::NotCaughtUp => "is not caught up",
                Reason::NotFollowing => "does not follow its epoch",
                Reason::Behind => "is behind",
            };
            format!("LeaderShrinkIsr: {leader} drops {follower}, which {reason}")
        }
        Step::LeaderWrite(id) => format!("LeaderWrite: {id}"),
        Step::LeaderIncHighWatermark(id) => format!("LeaderIncHighWatermark: {id}"),
        Step::BecomeFollower(epoch, id, disjunct) => {
            let empty = if disjunct == Disjunct::Empty { ", its log being empty" } else { "" };
            format!("BecomeFollower: {id}, by the request of e{epoch}{empty}")
        }
        Step::FollowerReplicate(leader, follower) => format!("FollowerReplicate: {follower} from {leader}"),
        Step::FollowerTruncate(leader, follower) => format!("FollowerTruncate: {follower} against {leader}"),
    }
}

pub(crate) fn lanes(replicas: Ids) -> Vec<String> {
    std::iter::once(CONTROLLER.to_owned()).chain(replicas.iter().map(|id| id.to_string())).collect()
}

pub(crate) fn scene(replicas: Ids, log_size: u8, state: &State, step: Option<Step>) -> Scene {
    let mut scene = Scene::of_offsets(log_size);
    let named = |id: Option<Id>| id.map_or_else(|| "none".to_owned(), |id| id.to_string());
    let (elected, latest) = (named(state.quorum_leader()), epoch(state.quorum_epoch()));
    scene.add_row(CONTROLLER).fact("leader", &elected).fact("leader epoch", &latest).fact("ISR", state.quorum_isr());
    for id in replicas.iter() {
        let (one, row) = (state.replica(id), scene.add_row(id));
        row.fact("leader", named(one.leader())).fact("leader epoch", epoch(one.epoch())).fact("ISR", one.isr());
        row.believes("leader", named(one.leader()), &elected).believes("leader epoch", epoch(one.epoch()), &latest);
        row.removal = Some("truncated");
        row.pointers.push(("high watermark", one.high_watermark()));
        for (offset, record) in (0..one.end()).filter_map(|offset| Some((offset, one.record(offset)?))) {
            row.add_cell(
                offset,
                record.epoch,
                format!("record {}", record.id),
                vec![format!("epoch {}", record.epoch)],
            );
        }
    }
    let (actor, cause) = match step {
        None | Some(Step::ControllerElectLeader(_) | Step::ControllerShrinkIsr(_)) => (None, None),
        Some(Step::BecomeLeader(epoch)) => {
            (state.request(epoch).and_then(|request| request.leader), Some(CONTROLLER.to_owned()))
        }
        Some(Step::BecomeFollower(_, id, _)) => (Some(id), Some(CONTROLLER.to_owned())),
        Some(
            Step::LeaderExpandIsr(id, _)
            | Step::LeaderShrinkIsr(id, ..)
            | Step::LeaderWrite(id)
            | Step::LeaderIncHighWatermark(id),
        ) => (Some(id), None),
        Some(Step::FollowerReplicate(leader, id) | Step::FollowerTruncate(leader, id)) => {
            (Some(id), Some(leader.to_string()))
        }
    };
    (scene.lane, scene.cause) = (actor.map(|id| id.to_string()), cause);
    scene
}

pub(crate) fn harm(replicas: Ids, state: &State, property: &str) -> Option<Harm> {
    if !matches!(property, "WeakIsr" | "StrongIsr") {
        let text = format!("The controller has {}, and the ISR {}.", leader(state.quorum_leader()), state.quorum_isr());
        return (property != "TypeOk").then(|| Harm::new(text).mark_fact(CONTROLLER, "ISR"));
    }
    replicas.iter().filter(|id| presumes_leadership(state, *id)).find_map(|id| {
        let own = state.replica(id);
        let isr = if property == "WeakIsr" { own.isr() } else { state.quorum_isr() };
        let lacks = |member: Id, offset: u8| {
            own.record(offset).is_none() || own.record(offset) != state.replica(member).record(offset)
        };
        let (member, offset) = isr
            .iter()
            .find_map(|member| Some((member, (0..own.high_watermark()).find(|offset| lacks(member, *offset))?)))?;
        let text = format!(
            "{id}'s high watermark is {}, but ISR member {member} lacks its record at offset {offset}.",
            own.high_watermark()
        );
        Some(Harm::new(text).mark(member, offset, "lacks it").compare(id, offset, "committed"))
    })
}
