//! States and actions as text. The submodules have the pictures, the steps as a reader sees them, and the violations.

mod harm;
mod scene;
mod steps;

use std::fmt;

pub(super) use self::harm::harm;
pub(super) use self::scene::{lanes, scene};
use crate::brokers::{Broker, Process};
use crate::message::{Step, Update};
use crate::metadata::{Image, Partition, Set};
use crate::resend::Request;
use crate::{Controller, QUORUM};
use fencepost_engine::world::{Action, ActionOf, WorldState};

pub(super) const NAMES: &[&str] = &["A", "B", "C", "D", "E"];

const CONTROLLER: &str = "controller";
const OPERATOR: &str = "operator";
const PRODUCER: &str = "producer";
const PENDING_DELETION: &str = "pending DeleteRecords";

#[must_use]
pub fn name(broker: u8) -> &'static str {
    NAMES[usize::from(broker)]
}

fn name_or_none(broker: Option<u8>) -> &'static str {
    broker.map_or("none", name)
}

fn names(brokers: impl Iterator<Item = u8>) -> String {
    brokers.map(name).collect::<Vec<_>>().join(",")
}

pub(super) fn set(brokers: Set) -> String {
    format!("{{{}}}", names(brokers.iter()))
}

fn records(records: Set) -> String {
    let all: Vec<_> = records.iter().map(|record| format!("r{record}")).collect();
    if all.is_empty() { "no record".to_owned() } else { all.join(", ") }
}

pub(super) fn action(action: &ActionOf<Controller>) -> String {
    let Action::Timeout(_, step) = *action else { return "the controller's update reaches the brokers".to_owned() };
    describe(step)
}

fn request(request: Request) -> String {
    match request {
        Request::AlterPartition(proposal) => {
            format!("{}'s proposal of the ISR {}", name(proposal.leader), set(proposal.isr))
        }
        Request::Heartbeat { broker, .. } => format!("{}'s heartbeat", name(broker)),
        Request::AssignDisk { broker, disk, .. } => format!("{}'s report of disk {disk}", name(broker)),
        Request::Register { broker, .. } => format!("{}'s registration", name(broker)),
        Request::ElectPreferred => "the request for a preferred election".to_owned(),
        Request::Reassign(target) => format!("the reassignment to [{}]", names(target.iter())),
        Request::Cancel => "the cancellation".to_owned(),
        Request::SetMinimum(minimum) => format!("the change of min.insync.replicas to {minimum}"),
        Request::SetDefaultMinimum => "the change of the default min.insync.replicas".to_owned(),
        Request::SetElr(is_on) => format!("the request to switch ELR {}", if is_on { "on" } else { "off" }),
    }
}

fn describe(step: Step) -> String {
    match step {
        Step::Resent(resent) => format!("{} (resent; the first copy is late)", describe(resent.first_step())),
        Step::Abandoned(copy) => format!("the controller receives an abandoned copy of {}", request(copy)),
        Step::AlterPartition(proposal) => {
            format!("the controller receives {}'s proposal of the ISR {}", name(proposal.leader), set(proposal.isr))
        }
        Step::Heartbeat { broker, failed: None } => format!("the controller receives {}'s heartbeat", name(broker)),
        Step::Heartbeat { broker, failed: Some(disk) } => {
            format!("{}'s heartbeat reports that disk {disk} has failed", name(broker))
        }
        Step::AssignDisk { broker, disk } => format!("{} reports that its replica is on disk {disk}", name(broker)),
        Step::Expire(broker) => format!("the controller fences {}, which is down", name(broker)),
        Step::ElectMissing => "the controller holds its periodic election".to_owned(),
        Step::Recover(longest) => format!("an unclean recovery finds the longest log on {}", name(longest)),
        Step::Register { broker, clean, .. } => {
            format!("{} restarts, and reports {} shutdown", name(broker), if clean { "a clean" } else { "an unclean" })
        }
        Step::Stop { broker, .. } => format!("{} shuts down cleanly", name(broker)),
        Step::Fence(broker) => format!("the controller fences {}, which is still running", name(broker)),
        Step::ElectPreferred => "the controller holds a preferred election".to_owned(),
        Step::Reassign(target) => format!("the operator reassigns the partition to [{}]", names(target.iter())),
        Step::Cancel => "the operator cancels the reassignment".to_owned(),
        Step::SetMinimum(minimum) => format!("the operator sets min.insync.replicas to {minimum}"),
        Step::SetDefaultMinimum => "the operator sets the cluster's default min.insync.replicas".to_owned(),
        Step::SwitchElr => "the operator switches the feature ELR".to_owned(),
        Step::DeleteTopic => "the operator deletes the topic".to_owned(),
        Step::Apply(broker) => format!("{} applies late metadata", name(broker)),
        Step::Fetch(broker) => format!("{} copies its leader's log", name(broker)),
        Step::FetchWaits(broker) => format!("{} sends a fetch request, whose response is late", name(broker)),
        Step::Write(broker) => format!("a producer sends a record with acks=all to {}", name(broker)),
        Step::Shrink { leader, isr } => format!("{} proposes to shrink the ISR to {}", name(leader), set(isr)),
        Step::DeleteRecords { leader, offset } => {
            format!("{} receives DeleteRecords below offset {offset}", name(leader))
        }
        Step::Crash { broker, lossy } => {
            format!("{} crashes{}", name(broker), if lossy { ", and loses its records" } else { "" })
        }
        Step::FailDisk(broker) => format!("the disk with {}'s replica fails", name(broker)),
    }
}

pub(super) fn update(update: &Update) -> String {
    match (update.error, update.image.partition) {
        (Some(error), _) => error.to_string(),
        (None, None) => "no topic".to_owned(),
        (None, Some(partition)) => leadership(&partition),
    }
}

fn leadership(partition: &Partition) -> String {
    format!("leader {}, ISR {}, ELR {}", name_or_none(partition.leader), set(partition.isr), set(partition.elr))
}

/// The response that the step gave to a client, an operator or a broker.
pub(super) fn outcome(
    before: &WorldState<Controller>,
    action: &ActionOf<Controller>,
    after: &WorldState<Controller>,
) -> Option<String> {
    let (old, new) = (before.actors.1.history, after.actors.1.history);
    if let Action::Timeout(QUORUM, _) = action {
        after.network.first()?.msg.error.map(|error| format!("the response is {error}"))
    } else if new.acknowledged != old.acknowledged {
        Some(format!("the producer receives the acknowledgement of {}", records(new.acknowledged - old.acknowledged)))
    } else {
        (new.deleted_below != old.deleted_below)
            .then(|| format!("DeleteRecords succeeds with offset {}", new.deleted_below))
    }
}

fn controller_facts(image: &Image) -> Vec<(&'static str, String)> {
    let mut facts = Vec::new();
    if let Some(partition) = image.partition {
        facts.push(("leader", name_or_none(partition.leader).to_owned()));
        facts.extend([("ISR", set(partition.isr)), ("ELR", set(partition.elr))]);
        facts.extend(partition.last_leader.broker().map(|last| ("last known leader", name(last).to_owned())));
        if !partition.last_known_elr.is_empty() {
            facts.push(("last known ELR", set(partition.last_known_elr)));
        }
        facts.push(("replicas", format!("[{}]", names(partition.replicas.iter()))));
        if partition.is_reassigning() {
            facts.extend([("adding", set(partition.adding)), ("removing", set(partition.removing))]);
        }
        facts.push(("leader epoch", partition.leader_epoch.to_string()));
        facts.push(("partition epoch", partition.partition_epoch.to_string()));
    } else {
        facts.push(("topic", "deleted".to_owned()));
    }
    let feature = if image.elr { "on" } else { "off" };
    facts.extend([("min ISR", image.min_isr.to_string()), ("ELR feature", feature.to_owned())]);
    facts.push(("fenced", set(Set::first(5).filter(|broker| image.broker(broker).fenced))));
    facts
}

fn broker_facts(broker: &Broker, has_two_disks: bool) -> Vec<(&'static str, String)> {
    let role = match (broker.process, broker.leader, broker.log) {
        (Process::Stopped, ..) => "stopped",
        (Process::Crashed, ..) => "crashed",
        _ if broker.failed => "offline",
        (_, Some(_), _) => "leader",
        (_, None, Some(_)) => "follower",
        (_, None, None) => "no replica",
    };
    let mut facts = vec![("role", role.to_owned())];
    if let Some(leader) = broker.leader {
        facts.extend([("ISR", set(leader.isr)), ("min ISR", broker.min_isr.to_string())]);
        facts.extend(leader.proposal.map(|proposal| ("proposed ISR", set(proposal.isr))));
        facts.extend(leader.deletion.map(|(offset, _)| (PENDING_DELETION, format!("below offset {offset}"))));
    }
    if has_two_disks {
        let disks: Vec<_> = broker.disks.iter().map(|disk| disk.to_string()).collect();
        facts.push(("disks", disks.join(",")));
        let failed = if broker.failed { " (failed)" } else { "" };
        facts.extend(broker.log.map(|log| ("log on disk", format!("{}{failed}", log.disk))));
    }
    facts
}

pub(super) fn state(state: &WorldState<Controller>, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
    let (quorum, brokers) = &state.actors;
    let line = |facts: Vec<(&str, String)>| {
        facts.iter().map(|(name, value)| format!("{name} {value}")).collect::<Vec<_>>().join(", ")
    };
    writeln!(formatter, "controller: {}", line(controller_facts(&quorum.image)))?;
    for (id, broker) in (0..).zip(&brokers.all).filter(|(_, broker)| !broker.disks.is_empty()) {
        let log = broker.log.map(|log| {
            format!("; has {}, log start {}, high watermark {}", records(log.records), log.start, log.high_watermark)
        });
        let facts = line(broker_facts(broker, broker.disks != Set::one(0)));
        writeln!(formatter, "{}: {facts}{}", name(id), log.unwrap_or_default())?;
    }
    writeln!(formatter, "acknowledged: {}", records(brokers.history.acknowledged))?;
    quorum.copies.iter().try_for_each(|copy| writeln!(formatter, "in flight: a copy of {}", request(copy)))?;
    state.network.iter().try_for_each(|sent| writeln!(formatter, "in flight: {}", update(&sent.msg)))
}
