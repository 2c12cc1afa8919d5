//! States, steps and violations as text and pictures.

use std::fmt;

use crate::consumer::{Consumer, Status};
use crate::coordinator::{Coordinator, Input, Phase};
use crate::message::{Choice, Event, MemberId, Request, Timer};
use crate::monitor::judge;
use crate::properties::{CLAIMS, commit_in, commit_of, consumers, double_owners, group};
use crate::words::{kind, message, origin, owners, words};
use crate::{Classic, input_of};
use fencepost_engine::parts::partitions::Partitions;
use fencepost_engine::protocol::{Protocol, Walk};
use fencepost_engine::scene::{self, Harm, Scene, last_step, when};
use fencepost_engine::world::{Action, ActionOf, WorldState};

const OFFSETS: &str = "offsets";

pub(super) fn action(protocol: &Classic, action: &ActionOf<Classic>) -> String {
    let name = |id| protocol.actor_name(id);
    match *action {
        Action::Deliver(sent) => format!("{} receives from {}: {}", name(sent.dst), name(sent.src), message(sent.msg)),
        Action::Drop(_) => unreachable!("the network loses no message"),
        Action::Timeout(_, Timer::Coordinator(event)) => match event {
            Event::SessionTimeout(member) => format!("the session of member {member} times out"),
            Event::RebalanceTimeout => "the rebalance times out".to_owned(),
            Event::Marker { offset, commit } => {
                format!("the transaction with offset {offset} {}", if commit { "commits" } else { "aborts" })
            }
        },
        Action::Timeout(id, Timer::Consumer(choice)) => {
            let what = match choice {
                Choice::Join => "sends JoinGroup",
                Choice::Assign(assignment) => &format!("assigns {}", owners(assignment)),
                Choice::Heartbeat => "sends a heartbeat",
                Choice::Commit { transactional: false } => "sends a commit",
                Choice::Commit { transactional: true } => "sends a transactional commit",
                Choice::Fetch => "fetches its offsets",
                Choice::Leave => "leaves",
                Choice::Restart => "restarts",
            };
            format!("{} {what}", name(id))
        }
    }
}

/// The coordinator's decision on a commit or an offset fetch. The model sends no response to those.
pub(super) fn outcome(protocol: &Classic, before: &WorldState<Classic>, action: &ActionOf<Classic>) -> Option<String> {
    let input = input_of(action)?;
    let effects = group(before).clone().handle(&protocol.setting, input);
    match (input, effects.error) {
        (Input::Request(Request::Commit(_)), None) => Some("the commit is accepted".to_owned()),
        (Input::Request(Request::Commit(_)), Some(error)) => Some(format!("the commit is rejected with {error}")),
        _ if effects.unstable.is_empty() => None,
        _ => Some(format!("the fetch fails for {} with UNSTABLE_OFFSET_COMMIT", words(effects.unstable))),
    }
}

fn client(consumer: &Consumer) -> String {
    let status = match consumer.status {
        Status::Idle => "",
        Status::Waiting => ", waiting",
        Status::Leading(_) => ", choosing the assignment",
        Status::Fenced => return "fenced".to_owned(),
        Status::Standalone => return "outside the group".to_owned(),
    };
    let member = consumer.member.map_or_else(|| "no member id".to_owned(), |member| format!("member {member}"));
    let generation = consumer.generation.map_or_default(|generation| format!(", generation {generation}"));
    format!("{member}{generation}{status}")
}

fn members(group: &Coordinator) -> String {
    let waiting = if group.phase == Phase::PreparingRebalance { " (rejoined)" } else { " (awaits sync)" };
    let all: Vec<_> = group
        .members
        .iter()
        .map(|member| format!("{}{}", member.id, if member.waits { waiting } else { "" }))
        .collect();
    if all.is_empty() { "none".to_owned() } else { all.join(", ") }
}

pub(super) fn state(state: &WorldState<Classic>, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
    let group @ Coordinator { generation, phase, assignment, offsets, .. } = group(state);
    writeln!(formatter, "group: generation {generation}, {phase:?}, members {}", members(group))?;
    writeln!(formatter, "assigned: {}", owners(*assignment))?;
    for (partition, offset) in (0..).zip(offsets.committed).filter_map(|(at, offset)| Some((at, offset?))) {
        writeln!(formatter, "committed: {offset} for {}", words(Partitions::one(partition)))?;
    }
    for commit in offsets.pending.iter().map(|pending| pending.commit) {
        writeln!(formatter, "in an open transaction: {} for {}", commit.offset, words(commit.partitions))?;
    }
    for consumer in consumers(state) {
        writeln!(formatter, "{}: {}, holds {}", client_row(consumer.index), client(consumer), words(consumer.owned))?;
    }
    state.network.iter().try_for_each(|envelope| writeln!(formatter, "in flight: {}", message(envelope.msg)))
}

fn client_row(consumer: u8) -> String {
    format!("client {}", char::from(b'a' + consumer))
}

pub(super) fn client_lane(protocol: &Classic, consumer: u8) -> String {
    if consumer == protocol.setting.bounds.members { "standalone".to_owned() } else { client_row(consumer) }
}

pub(super) fn scene(protocol: &Classic, walk: &Walk<Classic>) -> Scene {
    let (state, count) = (&walk[walk.len() - 1].0, protocol.setting.bounds.partitions);
    let group = group(state);
    let mut scene = Scene::new((0..count).map(|partition| words(Partitions::one(partition))));
    let row = scene.add_row("group");
    row.fact("generation", group.generation)
        .fact("state", format!("{:?}", group.phase))
        .fact("members", members(group));
    if protocol.setting.bounds.cooperative {
        let each: Vec<_> = group.members.iter().map(|one| format!("{}: {}", one.id, words(one.reported))).collect();
        row.fact_if(!each.is_empty(), "last reported as owned", each.join("; "));
    }
    for (partition, owner) in (0..count).filter_map(|partition| Some((partition, group.assignment.owner(partition)?))) {
        row.add_cell(partition, 1, format!("assigned to {owner}"), Vec::new());
    }
    for consumer in consumers(state).filter(|consumer| consumer.status != Status::Standalone) {
        let row = scene.add_row(client_row(consumer.index));
        row.fact("member id", consumer.member.map_or_else(|| "none".to_owned(), |member| member.to_string()));
        row.fact("generation", consumer.generation.map_or_else(|| "none".to_owned(), |number| number.to_string()));
        row.fact_if(consumer.status == Status::Fenced, "state", "fenced");
        let is_static = consumer.member.is_some_and(|member| protocol.setting.bounds.is_static(member));
        row.fact_if(is_static, "membership", "static");
        if let Some((member, generation)) = consumer.member.zip(consumer.generation) {
            row.believes("generation", generation, group.generation);
            row.status = if group.has(member) { scene::Status::Running } else { scene::Status::Fenced };
        }
        row.removal = Some("released");
        consumer.owned.iter().for_each(|partition| row.add_cell(partition, 0, "holds", Vec::new()));
    }
    let row = scene.add_row(OFFSETS);
    for (partition, offset) in (0..count).zip(group.offsets.committed) {
        let pending = group.offsets.pending.iter().filter(|pending| pending.commit.partitions.contains(partition));
        let notes = pending.map(|pending| format!("{} in an open txn", pending.commit.offset)).collect();
        let text = offset.map_or_else(|| "none committed".to_owned(), |offset| format!("offset {offset}"));
        row.add_cell(partition, 2, text, notes);
    }
    for commit in state.network.iter().filter_map(|envelope| commit_in(envelope.msg)) {
        let row = scene.add_row(format!("commit of {}", commit.offset));
        commit.partitions.iter().for_each(|partition| row.add_cell(partition, 3, "in flight", vec![origin(&commit)]));
    }
    if let Some((before, action, after)) = last_step(walk) {
        tell(&mut scene, protocol, before, action, after);
    }
    scene
}

/// Adds the decisions of a step.
fn tell(
    scene: &mut Scene,
    protocol: &Classic,
    before: &WorldState<Classic>,
    taken: &ActionOf<Classic>,
    after: &WorldState<Classic>,
) {
    let (old, new) = (group(before), group(after));
    if let Action::Timeout(id, Timer::Consumer(_)) = *taken
        && id <= protocol.setting.bounds.members
    {
        scene.action = Some(format!("client {}", action(protocol, taken)));
    }
    if let Some(outcome) = outcome(protocol, before, taken) {
        scene.note(outcome);
    }
    if let Action::Timeout(_, Timer::Coordinator(Event::RebalanceTimeout)) = taken {
        for member in old.members.iter().filter(|member| !member.waits && new.has(member.id)) {
            let (id, reported) = (member.id, words(member.reported));
            scene.note(format!(
                "the static member {id} has not rejoined, but stays in the group with its old report of {reported}"
            ));
        }
    }
    if let Some(Input::Request(Request::Fetch { partitions, .. })) = input_of(taken)
        && scene.events.is_empty()
        && let Some(open) = old.offsets.pending.iter().find(|pending| pending.commit.partitions.meets(partitions))
    {
        scene.note(format!(
            "the coordinator responds, although offset {} is in an open transaction",
            open.commit.offset
        ));
    }
    for (was, is) in consumers(before).zip(consumers(after)).filter(|(_, is)| is.status != Status::Standalone) {
        let taken_away = is.owned & new.assignment.owned_by(|owner| Some(owner) != is.member);
        let (who, lost) = (client_row(is.index), words(taken_away));
        scene.note_if(old.assignment != new.assignment && !taken_away.is_empty(), format!("{who} still holds {lost}"));
        if let Some((from, to)) =
            was.generation.zip(is.generation).filter(|(from, to)| from + 1 < *to && !is.owned.is_empty())
        {
            scene.note(format!("{who} goes from generation {from} to {to}, and keeps {}", words(is.owned)));
        }
    }
    if let Some(input @ Input::Event(Event::Marker { commit: true, .. })) = input_of(taken)
        && let Some(commit) = commit_of(old, input)
        && let Some(at) = old.foreign(&commit).iter().next()
        && let Some(owner) = old.assignment.owner(at)
        && let [earlier, now] = [old, new].map(|group| group.offsets.committed[usize::from(at)])
        && earlier != now
    {
        let replaced = earlier.map_or_default(|offset| format!(" It overwrites offset {offset}."));
        let what = words(Partitions::one(at));
        let text = format!(
            "Offset {} ({}) takes effect, although {what} belongs to member {owner}.{replaced}",
            commit.offset,
            origin(&commit)
        );
        let harm = Harm::new(text).mark(OFFSETS, at, "wrong commit").compare(client_row(owner.consumer()), at, "owner");
        scene.outcomes.push(("S3", harm));
    }
}

pub(super) fn harm(protocol: &Classic, walk: &Walk<Classic>, property: &str) -> Option<Harm> {
    let (before, action, after) = last_step(walk)?;
    let (_, breaches) = judge(&protocol.setting, before, action);
    if let Some(text) = breaches.text(CLAIMS.iter().position(|claim| claim.id == property)?) {
        return Some(Harm::new(text));
    }
    if property == "S1" {
        let (one, other, shared) = double_owners(after)?;
        let text =
            format!("Members {one} and {other} both hold {} in generation {}.", words(shared), group(after).generation);
        let mark = |harm: Harm, id: MemberId| {
            shared.iter().fold(harm, |harm, partition| harm.mark(client_row(id.consumer()), partition, "held twice"))
        };
        return Some([one, other].into_iter().fold(Harm::new(text), mark));
    }
    let (old, input) = (group(before), input_of(action)?);
    let Some(commit) = commit_of(old, input) else {
        let taken = |id, reported| reported & group(after).assignment.owned_by(|owner| owner != id);
        let member = old.members.iter().find(|member| !taken(member.id, member.reported).is_empty())?;
        let partitions = taken(member.id, member.reported);
        let harm =
            Harm::new(format!("The leader reassigned {}, which member {} still holds.", words(partitions), member.id));
        return Some(partitions.iter().fold(harm, |harm, partition| {
            harm.mark("group", partition, "not released").compare(client_row(member.id.consumer()), partition, "holder")
        }));
    };
    let foreign =
        old.foreign(&commit).iter().next().and_then(|at| Some((words(Partitions::one(at)), old.assignment.owner(at)?)));
    let result = match (property, foreign, commit.identity) {
        ("S3", Some((partition, owner)), _) => format!("was accepted, but {partition} belongs to member {owner}"),
        ("S4", ..) => "was rejected, although the member owns the partitions in that generation".to_owned(),
        ("S7", _, Some((_, generation))) if generation < old.generation => {
            format!("was accepted in generation {}", old.generation)
        }
        ("S7", ..) => "was accepted before that generation had an assignment".to_owned(),
        ("S9", Some((partition, owner)), _) => {
            format!("took effect after member {owner} had fetched the offset of {partition}")
        }
        ("S11", _, Some((member, _))) => {
            format!("was accepted, but the member was removed {}", when(walk, |state| !group(state).has(member)))
        }
        ("S12", ..) => "replaced a later commit".to_owned(),
        _ => return None,
    };
    let harm = Harm::new(format!("The {} of offset {} ({}) {result}.", kind(&commit), commit.offset, origin(&commit)));
    let label = if property == "S4" { "not updated" } else { "wrong commit" };
    Some(commit.partitions.iter().fold(harm, |harm, partition| harm.mark(OFFSETS, partition, label)))
}
