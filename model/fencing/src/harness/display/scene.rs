//! Draws a state as a table of members and partitions, with epochs, committed offsets and commits in flight.

use fencepost_terms::variants::CommitCheck;

use super::harm::completed;
use super::text::{self, client, phase};
use crate::Fencing;
use crate::actors::{Input, Role};
use crate::consumer::{Consumer, Life};
use crate::coordinator::{AWAY, Coordinator, Member};
use crate::fail_over::MISSING;
use crate::message::{Commit, Heartbeat, Msg, Timer};
use crate::words::{self, member};
use fencepost_engine::parts::partitions::Topics;
use fencepost_engine::protocol::{Protocol, Walk};
use fencepost_engine::scene::{Row, Scene, Status, last_step, when};
use fencepost_engine::world::{Action, Envelope, WorldState};

pub(super) const OFFSETS: &str = "offsets";

pub(crate) fn scene(protocol: &Fencing, walk: &Walk<Fencing>) -> Scene {
    let (state, bounds) = (&walk[walk.len() - 1].0, &protocol.setting.bounds);
    let (group, topics) = (&state.actors.broker.now, bounds.topics);
    let columns = (0..topics.count()).map(|partition| topics.name(partition).to_string()).collect();
    let mut scene = Scene { columns, ..Scene::default() };
    scene.add_row("group").fact("group epoch", group.group_epoch).fact("target epoch", group.assignment_epoch);
    for slot in 0..bounds.slots() {
        let (one, consumer) = (group.member(slot), &state.actors.consumers[usize::from(bounds.consumer(slot))]);
        if one.exists() || consumer.slot == slot || slot < bounds.members {
            let row = scene.add_row(name(protocol, slot));
            membership(row, one);
            row.fact_if(one.exists(), "target", topics.words(group.target[usize::from(slot)]));
            row.fact_if(consumer.slot == slot, "client", client(topics, &Consumer { waiting: false, ..*consumer }));
            if consumer.slot == slot {
                client_state(row, topics, one, consumer);
                row.lane = Some(name(protocol, bounds.consumer(slot)));
            } else {
                // The lane belongs to the client's current member id.
                row.lane = Some(String::new());
            }
        }
    }
    offsets(scene.add_row(OFFSETS), protocol, walk);
    for (envelope, commit) in state.network.iter().filter_map(|envelope| Some((envelope, commit_in(envelope)?))) {
        let row = scene.add_row(format!("commit #{}", commit.id));
        row.fact("on arrival", outcome(protocol, state, envelope));
        let required = required_epoch(protocol, group.member(commit.slot), commit);
        row.input_if(required.is_some(), "its epoch must be", required.unwrap_or_default());
        let notes = vec![
            format!("from {}", name(protocol, commit.slot)),
            format!("member epoch {}", commit.epoch),
            format!("sent {}", when(walk, |state| state.network.contains(envelope))),
        ];
        for partition in commit.partitions.iter() {
            row.add_cell(partition, 3, "in flight", notes.clone());
        }
    }
    if let Some((before, action, _)) = last_step(walk) {
        hand_overs(&mut scene, protocol, &before.actors.broker.now, group);
        if let Action::Deliver(Envelope { dst, msg, .. }) = action
            && let Msg::HeartbeatAnswer { seq, .. } | Msg::HeartbeatRefusal { seq, .. } = msg
            && before.actors.consumers[usize::from(dst - 1)].seq != *seq
        {
            scene.note("the client ignores this response to an earlier heartbeat".to_owned());
        }
        if let Action::Deliver(Envelope { src, msg: Msg::Heartbeat(heartbeat), .. }) = action
            && before.actors.consumers[usize::from(src - 1)].seq != heartbeat.seq
        {
            scene.note("the coordinator handles this heartbeat, although the client has given up on it".to_owned());
        }
        if let Action::Timeout(id, Timer::Subscribe(subscription)) = *action
            && let consumer = &before.actors.consumers[usize::from(id - 1)]
            && subscription & !consumer.topics == 0
        {
            let dropped = topics.words(topics.of(consumer.topics & !subscription));
            scene.action = Some(format!("{} unsubscribes from the topic of {dropped}", name(protocol, id - 1)));
        }
        scene.outcomes = completed(protocol, walk);
        if let Action::Deliver(envelope) = action
            && let Some(commit) = commit_in(envelope)
        {
            scene.note(format!("commit #{} is {}", commit.id, outcome_with_error(protocol, before, envelope)));
        }
    }
    scene
}

/// The epochs with which the coordinator compares a commit's, under Kafka's checks before and after KIP-1251.
fn required_epoch(protocol: &Fencing, one: &Member, commit: Commit) -> Option<String> {
    if !one.exists() || one.epoch == AWAY || protocol.setting.bounds.fail_overs > 0 {
        return None;
    }
    let since = commit.partitions.iter().map(|partition| one.since[usize::from(partition)]).max()?;
    match protocol.setting.rules.commit_check {
        CommitCheck::AssignmentEpoch | CommitCheck::AssignmentEpochOwned if commit.partitions.within(one.owned()) => {
            Some(format!("between assignment epoch {since} and member epoch {}", one.epoch))
        }
        CommitCheck::Strict | CommitCheck::AssignmentEpoch => Some(format!("member epoch {}", one.epoch)),
        _ => None,
    }
}

pub(crate) fn lanes(protocol: &Fencing) -> Vec<String> {
    let lane = |(id, _)| match protocol.role(id) {
        Role::Consumer(consumer) => name(protocol, consumer),
        _ => text::actor(protocol, id),
    };
    (0..).zip(protocol.actors()).map(lane).collect()
}

/// A message with the fields that [`words::message`] leaves out.
pub(crate) fn message(protocol: &Fencing, msg: &Msg) -> String {
    let (words, topics) = (words::message(&protocol.setting, msg), protocol.setting.bounds.topics);
    match *msg {
        Msg::Heartbeat(Heartbeat { topics: Some(subscription), .. }) if has_several(topics) => {
            format!("{words}, subscribing to {}", topics.words(topics.of(subscription)))
        }
        Msg::HeartbeatAnswer { assigned: None, .. } => format!("{words} without an assignment"),
        _ => words,
    }
}

fn has_several(topics: Topics) -> bool {
    topics.all().count_ones() > 1
}

/// Adds the subscription, and what the client believes in spite of the coordinator's record.
fn client_state(row: &mut Row, topics: Topics, one: &Member, consumer: &Consumer) {
    row.status = match consumer.life {
        Life::Crashed => Status::Crashed,
        Life::Left | Life::Failed => Status::Stopped,
        Life::Active if consumer.epoch > 0 && !one.exists() => Status::Fenced,
        Life::Active | Life::Unused | Life::Outside => Status::Running,
    };
    if consumer.life != Life::Active || !one.exists() || consumer.epoch == 0 {
        return;
    }
    let [wanted, known] = [consumer.topics, one.topics].map(|subscription| topics.words(topics.of(subscription)));
    row.fact_if(has_several(topics), "subscription", &known).believes("client's subscription", wanted, known);
    row.believes("client's epoch", consumer.epoch, one.epoch);
    row.believes("client's assignment", topics.words(consumer.wanted), topics.words(one.assigned));
}

pub(super) fn name(protocol: &Fencing, slot: u8) -> String {
    format!("member {}", member(protocol.setting.bounds.members, slot))
}

pub(super) fn commit_in(envelope: &Envelope<Msg>) -> Option<Commit> {
    if let Msg::Commit(commit) | Msg::TxnCommit(commit) = envelope.msg { Some(commit) } else { None }
}

fn accepts(protocol: &Fencing, state: &WorldState<Fencing>, envelope: &Envelope<Msg>) -> bool {
    !state.actors.broker.clone().receive(&protocol.setting, envelope.src, envelope.msg).refused
}

pub(super) fn outcome(protocol: &Fencing, state: &WorldState<Fencing>, envelope: &Envelope<Msg>) -> &'static str {
    if accepts(protocol, state, envelope) { "accepted" } else { "rejected" }
}

/// Like [`outcome`], as in "rejected with `STALE_MEMBER_EPOCH`".
pub(super) fn outcome_with_error(protocol: &Fencing, state: &WorldState<Fencing>, envelope: &Envelope<Msg>) -> String {
    let effect = state.actors.broker.clone().step(&protocol.setting, Input::Message(envelope.src, envelope.msg));
    let error = effect.sends.iter().find_map(|(_, response)| response.error());
    error.map_or_else(|| outcome(protocol, state, envelope).to_owned(), |error| format!("rejected with {error}"))
}

fn membership(row: &mut Row, one: &Member) {
    let state = match one.epoch {
        _ if !one.exists() => "not in the group",
        AWAY => "left temporarily",
        _ => phase(one.phase),
    };
    row.fact_if(one.exists(), "member epoch", one.epoch).fact("state", state);
    row.removal = Some("released");
    for partition in one.owned().iter() {
        let (pending, since) = (one.pending.contains(partition), one.since[usize::from(partition)]);
        let notes = (since != MISSING).then(|| format!("assignment epoch {since}")).into_iter().collect();
        row.add_cell(partition, u8::from(pending), if pending { "must revoke" } else { "owns" }, notes);
    }
}

/// The id of each partition's latest commit, or 0.
pub(super) fn committed(protocol: &Fencing, walk: &Walk<Fencing>) -> Vec<u8> {
    let ((last, _), earlier) = walk.split_last().expect("a path has a state");
    let mut committed = last.actors.broker.now.committed.to_vec();
    // Most configurations leave the offsets out of the state, to keep it small.
    if !protocol.setting.bounds.tracks_offsets() {
        for (state, action) in earlier {
            if let Some(Action::Deliver(envelope @ Envelope { msg: Msg::Commit(commit), .. })) = action
                && accepts(protocol, state, envelope)
            {
                commit.partitions.iter().for_each(|partition| committed[usize::from(partition)] = commit.id);
            }
        }
    }
    committed
}

fn offsets(row: &mut Row, protocol: &Fencing, walk: &Walk<Fencing>) {
    let (committed, staged) = (committed(protocol, walk), walk[walk.len() - 1].0.actors.broker.now.staged);
    for (partition, (id, staged)) in (0..protocol.setting.bounds.topics.count()).zip(committed.into_iter().zip(staged))
    {
        let text = if id == 0 { "none committed".to_owned() } else { format!("commit #{id}") };
        row.add_cell(
            partition,
            2,
            text,
            (staged != 0).then(|| format!("#{staged} in an open txn")).into_iter().collect(),
        );
    }
}

fn hand_overs(scene: &mut Scene, protocol: &Fencing, old: &Coordinator, new: &Coordinator) {
    let topics = protocol.setting.bounds.topics;
    for slot in new.slots() {
        let (who, was, is) = (name(protocol, slot), old.member(slot), new.member(slot));
        let epoch =
            format!("its member epoch {} {}", if was.epoch == is.epoch { "stays" } else { "becomes" }, is.epoch);
        for (verb, partitions) in
            [("releases", was.owned().minus(is.owned())), ("gets", is.assigned.minus(was.assigned))]
        {
            if !partitions.is_empty() {
                scene.note(format!("{who} {verb} {}; {epoch}", topics.words(partitions)));
            }
        }
        if was.exists() && is.exists() && was.topics != is.topics {
            scene.note(format!("{who}'s subscription becomes {}", topics.words(topics.of(is.topics))));
        }
        if !is.pending.within(was.pending) {
            scene.note(format!("{who} must revoke {}", topics.words(is.pending)));
        }
        let mut kept = is.assigned.iter().map(usize::from);
        if is.epoch == AWAY && kept.any(|partition| is.since[partition] == 0 && was.since[partition] > 0) {
            scene.note(format!("the coordinator resets {who}'s assignment epochs to 0"));
        }
    }
}
