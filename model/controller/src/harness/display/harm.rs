//! States a violation in terms of brokers and records. Each culprit is the one that the property's own test returns.

use super::scene::{DISK_INDEX, ELR_INDEX};
use super::{CONTROLLER, PENDING_DELETION, PRODUCER, name, records, set};
use crate::Controller;
use crate::cluster::Cluster;
use crate::message::Step;
use crate::metadata::Set;
use crate::monitor::Breach;
use crate::properties::cluster;
use fencepost_engine::protocol::Walk;
use fencepost_engine::scene::{Harm, last_step, when};
use fencepost_engine::world::Action;

pub(in crate::harness) fn harm(model: &Controller, walk: &Walk<Controller>, property: &str) -> Option<Harm> {
    let all = cluster(model, &walk.last()?.0);
    let partition = all.quorum.image.partition.unwrap_or_default();
    Some(match property {
        "C1" => return lacks(all, walk, all.leader()?.0, "is the leader"),
        "C2" => return lacks(all, walk, all.unsafe_candidate()?, "would be elected if the other brokers stopped"),
        "C3" => {
            let (id, deleted) = (all.undeleting_leader()?, all.brokers.history.deleted_below);
            let start = all.brokers.broker(id).log?.start;
            let text = format!(
                "The leader {} serves offset {start}, although DeleteRecords succeeded with offset {deleted}.",
                name(id)
            );
            Harm::new(text).mark(name(id), start, "was deleted")
        }
        "C4" => {
            let (replicas, target) = (partition.replicas.set(), all.quorum.told.target);
            let harm =
                Harm::new(format!("The replicas are {}, but the operator expects {}.", set(replicas), set(target)));
            mark_roles(harm.mark_fact(CONTROLLER, "replicas"), replicas - target)
        }
        "C5" => {
            let is_heartbeat = matches!(last_step(walk)?.1, Action::Timeout(_, Step::Heartbeat { .. }));
            let (fact, cause) = match all.quorum.image.partition {
                None if is_heartbeat => (DISK_INDEX, "its directory index still lists the deleted topic"),
                None => (ELR_INDEX, "its ELR index still lists the deleted topic"),
                Some(_) if partition.last_leader.broker().is_some() => {
                    ("last known leader", "it tries to elect a broker that is no replica")
                }
                Some(_) => ("ELR", "it tries to elect a broker that is no replica"),
            };
            let text = format!("The controller throws an exception, because {cause}. It does so again at every retry.");
            Harm::new(text).mark_fact(CONTROLLER, fact).mark_fact(CONTROLLER, "exception")
        }
        "C6" if partition.leader.is_none() => {
            let text = "Every replica is running, but the partition has no leader, and no election can give it one.";
            Harm::new(text.to_owned())
                .mark_fact(CONTROLLER, "leader")
                .mark_fact(CONTROLLER, "ISR")
                .mark_fact(CONTROLLER, "ELR")
        }
        "C6" => {
            let leader = partition.leader?;
            let reason =
                if all.brokers.broker(leader).failed { "its disk has failed" } else { "it cannot serve the partition" };
            let text = format!("{} stays the leader, although {reason}.", name(leader));
            Harm::new(text).mark_fact(name(leader), "role").mark_fact(name(leader), "log on disk")
        }
        "C7" => {
            let text = format!("The replicas {} are running, but never join the ISR.", set(all.outside_isr()));
            mark_roles(Harm::new(text), all.outside_isr())
        }
        "C9" => {
            Harm::new(format!("No broker has {} any more, although it was acknowledged.", records(all.destroyed())))
                .mark_fact(PRODUCER, "acknowledged")
        }
        "C10" => wrong_response(all, all.breach()?)?,
        "C11" => wrong_response(all, all.quorum.told.broker_breach?)?,
        _ => unfinished(all)?,
    })
}

fn wrong_response(all: Cluster<'_>, breach: Breach) -> Option<Harm> {
    let image = &all.quorum.image;
    let partition = image.partition.unwrap_or_default();
    let text = match breach {
        Breach::Settings => format!(
            "The minimum ISR is {} and ELR is {}, which the operator did not request.",
            image.min_isr,
            if image.elr { "on" } else { "off" }
        ),
        Breach::Topic if image.partition.is_some() => "DeleteTopics succeeded, but the topic still exists.".to_owned(),
        Breach::Topic => "The topic is gone, although no DeleteTopics request succeeded.".to_owned(),
        Breach::Replicas => format!(
            "The replicas are {} with {} being added and {} being removed, which the operator did not request.",
            set(partition.replicas.set()),
            set(partition.adding),
            set(partition.removing)
        ),
        Breach::PreferredLeader => {
            format!(
                "The preferred election skips {}, although that is in sync.",
                name(partition.replicas.iter().next()?)
            )
        }
        Breach::NotStored(id) => format!("The controller accepts {}'s request, but does not store it.", name(id)),
        Breach::NotFenced(id) => format!("{}'s session has ended, but the controller does not fence it.", name(id)),
        Breach::FalseError(error) => format!("The controller returns {error}, which does not apply to the request."),
        Breach::RefusalHasEffect(error) => format!("The controller returns {error}, but changes the partition."),
        Breach::UnrequestedAck(acks) => {
            format!("A broker acknowledges {}, for which no producer waits.", records(acks))
        }
        Breach::Write(id) => {
            format!("{}'s log and waiting writes do not match the requests and its responses.", name(id))
        }
        Breach::Deletion(id) => format!("{} drops a DeleteRecords request, or answers with another offset.", name(id)),
        Breach::LogStart(id) => {
            let start = all.brokers.broker(id).log?.start;
            format!("{} deletes the records below offset {start}, which the operator did not request.", name(id))
        }
    };
    Some(match breach {
        Breach::Write(id) | Breach::Deletion(id) | Breach::LogStart(id) => Harm::new(text).mark_fact(name(id), "role"),
        Breach::UnrequestedAck(_) => Harm::new(text).mark_fact(PRODUCER, "acknowledged"),
        _ => Harm::new(text).mark_fact(CONTROLLER, "replicas"),
    })
}

fn mark_roles(harm: Harm, brokers: Set) -> Harm {
    brokers.iter().fold(harm, |harm, id| harm.mark_fact(name(id), "role"))
}

/// The gap in the log of a broker that lacks an acknowledged record, beside the brokers that have it.
fn lacks(all: Cluster<'_>, walk: &Walk<Controller>, id: u8, role: &str) -> Option<Harm> {
    let record = all.missing(id).iter().next()?;
    let time = when(walk, |state| state.actors.1.history.acknowledged.has(record));
    let offset = |id: u8| (all.brokers.broker(id).records() & Set::first(record)).len();
    let harm = Harm::new(format!("{} {role}, but lacks r{record}, which was acknowledged {time}.", name(id)));
    let holders = (0..all.setting.bounds.brokers).filter(|other| all.brokers.broker(*other).records().has(record));
    let harm = harm.mark_as(name(id), offset(id), format!("lacks r{record}"));
    Some(holders.fold(harm, |harm, other| harm.compare(name(other), offset(other), "acknowledged")))
}

fn unfinished(all: Cluster<'_>) -> Option<Harm> {
    let request = all.unfinished_request()?;
    let harm = Harm::new(format!("Nothing more happens, but {request} has not finished."));
    let partition = all.quorum.image.partition.unwrap_or_default();
    if request == "the reassignment" {
        return Some(harm.mark_fact(CONTROLLER, "adding").mark_fact(CONTROLLER, "removing"));
    }
    let healthy = (0..all.setting.bounds.brokers).filter(|id| all.brokers.broker(*id).is_healthy());
    Some(healthy.fold(harm, |harm, id| match all.brokers.broker(id) {
        broker if broker.log.is_some() && !partition.replicas.set().has(id) => harm.mark_fact(name(id), "role"),
        broker if broker.min_isr != all.quorum.image.min_isr => harm.mark_fact(name(id), "min ISR"),
        broker if broker.leader.is_some_and(|one| one.deletion.is_some()) => harm.mark_fact(name(id), PENDING_DELETION),
        broker if broker.has_waiting_writes() => harm.mark_fact(name(id), "role"),
        _ => harm,
    }))
}
