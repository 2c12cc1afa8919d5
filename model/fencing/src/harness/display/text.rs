//! Formats states, steps and messages as text for the explorer, diagrams and the terminal.

use std::fmt::{self, Write as _};

use crate::Fencing;
use crate::actors::{COORDINATOR, Role};
use crate::consumer::{Consumer, Life};
use crate::coordinator::{AWAY, Coordinator, Member, Phase};
use crate::fail_over::MISSING;
use crate::message::{Msg, Timer};
use crate::properties::clients;
use crate::words::{member, message, message_words};
use fencepost_engine::parts::partitions::{Partitions, Topics};
use fencepost_engine::world::{Action, ActionOf, WorldState};

pub(super) fn phase(phase: Phase) -> &'static str {
    match phase {
        Phase::Stable => "stable",
        Phase::Unrevoked => "unrevoked",
        Phase::Unreleased => "unreleased",
    }
}

/// Formats partitions with their assignment epochs, as in `t-0@2`.
fn since(topics: Topics, partitions: Partitions, member: &Member) -> String {
    if partitions.is_empty() {
        return "nothing".to_owned();
    }
    let words: Vec<_> = partitions
        .iter()
        .map(|partition| match member.since[usize::from(partition)] {
            MISSING => topics.name(partition).to_string(),
            since => format!("{}@{since}", topics.name(partition)),
        })
        .collect();
    words.join(", ")
}

pub(super) fn plain(topics: Topics, partitions: Partitions) -> String {
    if partitions.is_empty() {
        return "nothing".to_owned();
    }
    partitions.iter().map(|partition| topics.name(partition).to_string()).collect::<Vec<_>>().join(", ")
}

fn coordinator_words(
    coordinator: &Coordinator,
    (members, topics): (u8, Topics),
    formatter: &mut fmt::Formatter<'_>,
) -> fmt::Result {
    let Coordinator { group_epoch, assignment_epoch, .. } = coordinator;
    writeln!(formatter, "group epoch {group_epoch}, target epoch {assignment_epoch}")?;
    for slot in coordinator.slots() {
        let one = coordinator.member(slot);
        let name = member(members, slot);
        if one.epoch == AWAY {
            write!(formatter, "member {name}: left temporarily, keeps {}", since(topics, one.assigned, one))?;
        } else {
            write!(
                formatter,
                "member {name}: epoch {}, {}, owns {}",
                one.epoch,
                phase(one.phase),
                since(topics, one.assigned, one)
            )?;
        }
        if !one.pending.is_empty() {
            write!(formatter, ", must revoke {}", since(topics, one.pending, one))?;
        }
        writeln!(formatter, " (target {})", plain(topics, coordinator.target[usize::from(slot)]))?;
    }
    let offsets = |ids: &[u8]| {
        (0..)
            .zip(ids)
            .filter(|(_, id)| **id != 0)
            .map(|(partition, id)| format!("{} = #{id}", topics.name(partition)))
            .collect::<Vec<_>>()
            .join(", ")
    };
    if coordinator.committed.iter().any(|id| *id != 0) {
        writeln!(formatter, "committed: {}", offsets(&coordinator.committed))?;
    }
    if coordinator.staged.iter().any(|id| *id != 0) {
        writeln!(formatter, "pending in a transaction: {}", offsets(&coordinator.staged))?;
    }
    if coordinator.run.is_active() {
        writeln!(formatter, "the assignor is computing the target for epoch {}", coordinator.run.epoch)?;
    }
    if coordinator.interval_runs {
        writeln!(formatter, "the assignment interval has not elapsed")?;
    }
    Ok(())
}

pub(super) fn client(topics: Topics, consumer: &Consumer) -> String {
    let life = match consumer.life {
        Life::Unused => return "unused".to_owned(),
        Life::Outside => return "has not joined yet".to_owned(),
        Life::Left => return "has left".to_owned(),
        Life::Crashed => return "has crashed".to_owned(),
        Life::Failed => return "has failed".to_owned(),
        Life::Active if consumer.epoch == 0 => "is joining".to_owned(),
        Life::Active => format!("epoch {}, owns {}", consumer.epoch, plain(topics, consumer.owned)),
    };
    let mut words = life;
    if consumer.owned != consumer.wanted {
        let _ = write!(words, ", new assignment {}", plain(topics, consumer.wanted));
    }
    if consumer.waiting {
        words += ", waiting for a response";
    }
    if consumer.refused {
        words += ", will retry its commit";
    }
    words
}

/// Writes a state: the coordinator, each client, and the messages in flight.
pub fn state(state: &WorldState<Fencing>, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
    let members = u8::try_from(clients(state).count()).unwrap_or(1).max(1);
    let topics = state.actors.topics;
    coordinator_words(&state.actors.broker.now, (members, topics), formatter)?;
    if let Some(held) = &state.actors.broker.held
        && state.actors.broker.now.persisted() != held.replicated
    {
        writeln!(formatter, "at the high watermark:")?;
        coordinator_words(&held.replicated, (members, topics), formatter)?;
    }
    for (index, consumer) in clients(state) {
        writeln!(formatter, "client {}: {}", member(members, index), client(topics, consumer))?;
    }
    for envelope in &state.network {
        let name = |id: u8| match id {
            COORDINATOR => "coordinator".to_owned(),
            id if id <= members => member(members, id - 1),
            id if id == members + 1 => "assignor".to_owned(),
            _ => "producer".to_owned(),
        };
        let words = message_words(members, &envelope.msg, |partitions| plain(topics, partitions));
        writeln!(formatter, "in flight from {} to {}: {words}", name(envelope.src), name(envelope.dst))?;
    }
    if state.violated != 0 {
        writeln!(formatter, "an earlier step violated a property")?;
    }
    Ok(())
}

/// Returns the display name of the actor with index `id`.
#[must_use]
pub fn actor(protocol: &Fencing, id: u8) -> String {
    match protocol.role(id) {
        Role::Coordinator => "coordinator".to_owned(),
        Role::Consumer(consumer) => member(protocol.setting.bounds.members, consumer),
        Role::Assignor => "assignor".to_owned(),
        Role::Producer => "producer".to_owned(),
    }
}

/// Describes an action in one line, without its effects.
#[must_use]
pub fn action(protocol: &Fencing, action: &ActionOf<Fencing>) -> String {
    let setting = &protocol.setting;
    let members = setting.bounds.members;
    match action {
        Action::Drop(envelope) => format!("the network drops: {}", message(setting, &envelope.msg)),
        Action::Deliver(envelope) => {
            let (src, dst) = (actor(protocol, envelope.src), actor(protocol, envelope.dst));
            format!("{dst} receives from {src}: {}", message(setting, &envelope.msg))
        }
        Action::Timeout(id, timer) => {
            let who = actor(protocol, *id);
            let topics = |set: u8| setting.bounds.topics.words(setting.bounds.topics.of(set));
            let words = |set: Partitions| setting.bounds.topics.words(set);
            match *timer {
                Timer::Heartbeat => format!("member {who} sends a heartbeat"),
                Timer::Reconcile => format!("member {who} applies its new assignment"),
                Timer::Commit(set) => format!("member {who} sends a commit for {}", words(set)),
                Timer::Move(target) => format!("the assignor computes {}", message(setting, &Msg::Target(target))),
                Timer::GiveUp => format!("the heartbeat of member {who} times out"),
                Timer::Leave(AWAY) => format!("member {who} leaves temporarily"),
                Timer::Leave(_) => format!("member {who} leaves"),
                Timer::Return => format!("member {who} rejoins"),
                Timer::Crash => format!("member {who} crashes"),
                Timer::Restart => format!("member {who} restarts with a new member id"),
                Timer::Subscribe(set) => format!("member {who} subscribes to the topics of {}", topics(set)),
                Timer::Fetch(partition) => {
                    format!("member {who} fetches the committed offset of {}", words(Partitions::one(partition)))
                }
                Timer::Transaction(set) => format!("member {who} passes the offset of {} to its producer", words(set)),
                Timer::End { commit: true } => "the producer commits its transaction".to_owned(),
                Timer::End { commit: false } => "the producer aborts its transaction".to_owned(),
                Timer::Session(slot) => format!("the session timeout of member {} expires", member(members, slot)),
                Timer::Rebalance(slot) => format!("the rebalance timeout of member {} expires", member(members, slot)),
                Timer::Interval => "the assignment interval elapses".to_owned(),
                Timer::Replicate => "the high watermark advances to the log end offset".to_owned(),
                Timer::FailOver { other: false } => "the coordinator fails over to another broker".to_owned(),
                Timer::FailOver { other: true } => {
                    "the coordinator fails over to a broker that runs the other release".to_owned()
                }
                Timer::FailOverWithLog { other } => {
                    let release = if other { " and runs the other release" } else { "" };
                    format!("the coordinator fails over to a broker that has its whole log{release}")
                }
                Timer::FailWrite => "the coordinator's write fails, and is reverted".to_owned(),
                Timer::Install => "the assignor finishes in the background".to_owned(),
                Timer::GiveUpCommit => format!("the commit of member {who} times out"),
                Timer::Retry => format!("member {who} retries its commit with its latest epoch"),
            }
        }
    }
}

/// Describes an action, the members that it changed, and the outcome if it delivered a commit.
#[must_use]
pub fn step(
    protocol: &Fencing,
    before: &WorldState<Fencing>,
    taken: &ActionOf<Fencing>,
    after: &WorldState<Fencing>,
) -> String {
    let mut words = action(protocol, taken);
    let (old, new) = (&before.actors.broker.now, &after.actors.broker.now);
    let members = protocol.setting.bounds.members;
    let topics = protocol.setting.bounds.topics;
    for slot in 0..protocol.setting.bounds.slots() {
        let (from, to) = (old.member(slot), new.member(slot));
        if from == to {
            continue;
        }
        let name = member(members, slot);
        if !to.exists() {
            let _ = write!(words, "; {name} is removed");
        } else if to.epoch == AWAY {
            let _ = write!(words, "; {name} has left temporarily");
        } else {
            let set = |partitions: Partitions| {
                if partitions.is_empty() {
                    return "nothing".to_owned();
                }
                let each: Vec<_> = partitions
                    .iter()
                    .map(|partition| format!("{}@{}", topics.name(partition), to.since[usize::from(partition)]))
                    .collect();
                each.join(", ")
            };
            let _ = write!(words, "; {name}: epoch {}, {}, owns {}", to.epoch, phase(to.phase), set(to.assigned));
            if !to.pending.is_empty() {
                let _ = write!(words, ", must revoke {}", set(to.pending));
            }
        }
    }
    if let Action::Deliver(envelope) = taken
        && let (COORDINATOR, Msg::Commit(_) | Msg::TxnCommit(_)) = (envelope.dst, envelope.msg)
    {
        let refused = before.actors.broker.clone().receive(&protocol.setting, envelope.src, envelope.msg).refused;
        words += if refused { "; rejected" } else { "; accepted" };
    }
    words
}
