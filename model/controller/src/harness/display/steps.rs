//! Tells a step: who takes it, whom it reaches, and the decisions in it.
//!
//! The model has one actor for all brokers, and one message for a response together with the new metadata. A reader sees
//! each broker by itself.

use super::{CONTROLLER, OPERATOR, PRODUCER, describe, leadership, name, records, set};
use crate::brokers::{Brokers, Process};
use crate::harness::protocol::labels_of;
use crate::labels::{Label, Labels};
use crate::message::{Error, Step, Update};
use crate::metadata::{Image, Partition, Set};
use crate::resend::Request;
use crate::setting::Bounds;
use crate::{Controller, QUORUM};
use fencepost_engine::protocol::Walk;
use fencepost_engine::scene::{Scene, last_step, when};
use fencepost_engine::world::{Action, WorldState};

pub(super) fn tell(scene: &mut Scene, model: &Controller, walk: &Walk<Controller>) {
    let Some((before, action, after)) = last_step(walk) else { return };
    let labels = labels_of(&model.setting, &before.actors, action);
    let (old, new) = (&before.actors.1, &after.actors.1);
    match *action {
        Action::Timeout(QUORUM, step) => {
            (scene.lane, scene.cause) = (Some(CONTROLLER.to_owned()), sender(step).map(str::to_owned));
            scene.action = Some(request(step, &before.actors.0.image, old));
            decisions(scene, &model.setting.bounds, step, labels, before, after);
        }
        Action::Timeout(_, step) => broker_step(scene, step, old, new),
        Action::Deliver(sent) | Action::Drop(sent) => {
            let earlier = &walk[..walk.len() - 1];
            let is_prompt = last_step(earlier).is_some_and(|(_, action, _)| action.actor() == QUORUM);
            let since = when(earlier, |state| state.network.contains(&sent)).replace("at ", " of ");
            delivery(scene, model, &sent.msg, if is_prompt { "" } else { &since }, (old, new));
        }
    }
    effects(scene, model, labels, old, new, &after.actors.0.image);
}

/// `A`, `A and B`, or `A, B and C`.
fn listed(brokers: Set) -> String {
    let all: Vec<_> = brokers.iter().map(name).collect();
    match all.split_last() {
        Some((last, others)) if !others.is_empty() => format!("{} and {last}", others.join(", ")),
        _ => all.concat(),
    }
}

/// The brokers as the subject of a verb, which is given in the singular and the plural.
fn subject(brokers: Set, one: &str, several: &str) -> String {
    format!("{} {}", listed(brokers), if brokers.len() == 1 { one } else { several })
}

/// The lane whose request the controller handles. A timer has none.
fn sender(step: Step) -> Option<&'static str> {
    match step {
        Step::AlterPartition(proposal) => Some(name(proposal.leader)),
        Step::Heartbeat { broker, .. }
        | Step::AssignDisk { broker, .. }
        | Step::Register { broker, .. }
        | Step::Stop { broker, .. } => Some(name(broker)),
        Step::Expire(_) | Step::Fence(_) | Step::ElectMissing | Step::ElectPreferred | Step::Recover(_) => None,
        Step::Resent(request) | Step::Abandoned(request) => sender(Request::first_step(request)),
        _ => Some(OPERATOR),
    }
}

/// A step of the controller, in words.
fn request(step: Step, image: &Image, brokers: &Brokers) -> String {
    match step {
        Step::AlterPartition(proposal) => {
            format!(
                "the controller receives {}'s AlterPartition for the ISR {}",
                name(proposal.leader),
                set(proposal.isr)
            )
        }
        Step::Heartbeat { broker, failed: None } => format!("{} sends a heartbeat, and is unfenced", name(broker)),
        Step::Heartbeat { broker, failed: Some(disk) } if image.broker(broker).fenced => {
            format!("{}'s heartbeat asks to be unfenced, and reports that disk {disk} has failed", name(broker))
        }
        Step::Register { broker, clean, disks } => {
            let disk = match brokers.broker(broker) {
                one if one.failed && one.disks.covers(disks) => " without its failed disk",
                one if one.failed => " with a new disk",
                one if one.disks != disks => " without its other, empty disk",
                _ => "",
            };
            let shutdown = if clean { "a clean" } else { "an unclean" };
            format!("{} restarts{disk}, and its registration reports {shutdown} shutdown", name(broker))
        }
        Step::Stop { broker, .. } => format!("{} begins a controlled shutdown, and is fenced", name(broker)),
        Step::SwitchElr => format!("the operator switches ELR {}", if image.elr { "off" } else { "on" }),
        Step::SetMinimum(minimum) => {
            let verb = if minimum > image.min_isr { "raises" } else { "lowers" };
            format!("the operator {verb} min.insync.replicas from {} to {minimum}", image.min_isr)
        }
        Step::Reassign(target) if image.partition.is_some_and(|partition| partition.is_reassigning()) => {
            format!("the operator changes the reassignment's target to {}", set(target))
        }
        _ => describe(step),
    }
}

fn decisions(
    scene: &mut Scene,
    bounds: &Bounds,
    step: Step,
    labels: Labels,
    before: &WorldState<Controller>,
    after: &WorldState<Controller>,
) {
    let (old, new) = (&before.actors.0, &after.actors.0);
    if let (Some(was), Some(is)) = (&old.image.partition, &new.image.partition) {
        reassignment(scene, labels, (was, is));
        candidates(scene, step, labels, (was, is), &new.image);
        election(scene, step, labels, (was, is), &new.image);
    }
    let is_forgotten = |id| new.stale_entries[usize::from(id)] > old.stale_entries[usize::from(id)];
    let forgotten = Set::first(bounds.brokers).filter(|id| bounds.topic_deletion && is_forgotten(id));
    scene.note_if(!forgotten.is_empty(), format!("the controller's ELR index still lists {}", listed(forgotten)));
    let keeps_disks = bounds.disks().len() > 1 && new.stale_disks != old.stale_disks;
    scene.note_if(keeps_disks, "the ISR is empty, and the controller's directory index keeps the deleted partition");
    match after.network.first().and_then(|sent| sent.msg.error) {
        Some(Error::UnknownServerError) => {
            let reason = match old.image.partition {
                None => "its index names the deleted topic".to_owned(),
                Some(partition) => match partition.last_leader.broker() {
                    Some(last) => format!("the last known leader {} is no replica", name(last)),
                    None => "its candidate is no replica".to_owned(),
                },
            };
            scene.note(format!("the controller throws, because {reason}: UNKNOWN_SERVER_ERROR"));
        }
        Some(Error::NewLeaderElected) | None => {}
        Some(error) => scene.note(format!("the controller rejects the request with {error}")),
    }
}

fn reassignment(scene: &mut Scene, labels: Labels, (old, new): (&Partition, &Partition)) {
    let (removed, replicas) = (old.replicas.set() - new.replicas.set(), set(new.replicas.set()));
    if labels.has(Label::OfflineReplicaJoins) {
        scene.note(format!(
            "the controller admits {} to the ISR, although its directory is offline",
            listed(new.isr - old.isr)
        ));
    }
    if !removed.is_empty() {
        let end = if labels.has(Label::Cancelled) { "the cancellation" } else { "the reassignment completes, and" };
        scene.note(format!("{end} removes {}; the replicas are {replicas}", listed(removed)));
    }
    let dropped = (old.adding & new.replicas.set()) - new.adding;
    if labels.has(Label::ReassignmentChanged) && new.is_reassigning() && !dropped.is_empty() {
        scene.note(format!(
            "{} as an original replica now, and no longer as added",
            subject(dropped, "counts", "count")
        ));
    }
}

/// The changes of the ISR and the ELR.
fn candidates(scene: &mut Scene, step: Step, labels: Labels, (old, new): (&Partition, &Partition), image: &Image) {
    let (entered, left) = (new.elr - old.elr, (old.elr - new.elr) - new.isr);
    let (kept, removed) = (entered & new.replicas.set(), entered - new.replicas.set());
    let enters = |brokers| format!("{} the ELR", subject(brokers, "enters", "enter"));
    scene.note_if(
        !kept.is_empty(),
        format!("{}, because the ISR is below the minimum of {}", enters(kept), image.min_isr),
    );
    scene.note_if(!removed.is_empty(), format!("{}, although no longer a replica", enters(removed)));
    let is_setting = matches!(step, Step::SetMinimum(_) | Step::SetDefaultMinimum | Step::SwitchElr);
    if let Step::Register { broker, clean: false, .. } = step
        && ((old.isr | old.elr) - (new.isr | new.elr)).has(broker)
    {
        let is_last = (new.isr | new.elr).is_empty() && new.last_leader.broker().is_none();
        let rest = if is_last { "; no last known leader is recorded" } else { "" };
        scene
            .note(format!("{} may have lost records, so it is now in neither the ISR nor the ELR{rest}", name(broker)));
    } else if !left.is_empty() && new.isr.len() < image.min_isr || !left.is_empty() && is_setting {
        let last = if old.last_leader.broker().is_some() && new.last_leader.broker().is_none() && new.leader.is_none() {
            " and forgets the last known leader"
        } else {
            ""
        };
        let context = match (image.elr, new.isr.is_empty()) {
            (false, true) => " because ELR is off, although the ISR is empty",
            (true, true) => ", although the ISR is empty",
            (_, false) => "",
        };
        scene.note(format!("the controller removes {} from the ELR{last}{context}", listed(left)));
    } else if is_setting && !new.elr.is_empty() {
        scene.note(format!("the ELR stays {}", set(new.elr)));
    }
    if let Step::AssignDisk { broker, .. } = step
        && labels.has(Label::LostDiskReplaced)
        && (new.isr | new.elr).has(broker)
    {
        scene.note(format!("{0}'s old disk is gone, but {0} stays electable on the new one", name(broker)));
    }
}

fn election(scene: &mut Scene, step: Step, labels: Labels, (old, new): (&Partition, &Partition), image: &Image) {
    match (new.leader, step) {
        (Some(leader), _) if new.leader != old.leader => {
            let source = match () {
                () if labels.has(Label::ElectedFromElr) => "from the ELR",
                () if labels.has(Label::LastLeaderElected) => "as a last resort",
                () => "from the ISR",
            };
            let is_offline = !image.broker(leader).is_online(new.disk(leader));
            let disk = if is_offline { ", although its directory is offline" } else { "" };
            scene.note(format!("the controller elects {} {source}{disk}", name(leader)));
            let is_met = new.is_reassigning() && new.isr.covers(new.replicas.set() - new.removing);
            scene.note_if(is_met, "the ISR now has every target replica, but the reassignment stays in progress");
        }
        (None, _) if old.leader.is_some() => scene.note("the partition has no leader".to_owned()),
        (None, Step::Heartbeat { broker, failed: None }) if !(new.isr | new.elr).has(broker) => {
            scene.note(format!("{} is in neither the ISR nor the ELR, so it is not elected", name(broker)));
        }
        _ => {}
    }
}

/// The arrival of the controller's response and metadata. `since` names the step that produced them, if it was not the last.
fn delivery(scene: &mut Scene, model: &Controller, update: &Update, since: &str, (old, new): (&Brokers, &Brokers)) {
    let bounds = &model.setting.bounds;
    let running = Set::first(bounds.brokers).filter(|id| new.broker(id).process == Process::Running);
    let cause = if let Step::Resent(request) = update.cause { request.first_step() } else { update.cause };
    // A broker without a replica has nothing to show for the metadata.
    let appliers = (running - bounds.late).filter(|id| old.broker(id).log.or(new.broker(id).log).is_some());
    let mut reached = appliers;
    let mut clauses = Vec::new();
    match cause {
        Step::AlterPartition(proposal) if running.has(proposal.leader) => {
            let result = update.error.map_or_else(|| format!("ISR {}", set(proposal.isr)), |error| error.to_string());
            clauses.push(format!("{} receives the AlterPartition response: {result}", name(proposal.leader)));
            reached = reached | Set::one(proposal.leader);
        }
        Step::Stop { broker, .. } | Step::Register { broker, .. }
            if old.broker(broker).process != new.broker(broker).process =>
        {
            clauses.push(format!("{} {}", name(broker), if running.has(broker) { "is up" } else { "stops" }));
            reached = reached | Set::one(broker);
        }
        _ => {}
    }
    let (was, is) = (&old.latest, &update.image);
    let news = match is.partition {
        None if was.partition.is_some() => ": the topic is deleted".to_owned(),
        _ if was.min_isr != is.min_isr => format!(": min.insync.replicas {}", is.min_isr),
        Some(partition) if was.partition.is_some_and(|one| one.replicas != partition.replicas) => {
            format!(": replicas {}", set(partition.replicas.set()))
        }
        Some(partition) if was.partition.is_some_and(|one| leadership(&one) != leadership(&partition)) => {
            format!(": {}", leadership(&partition))
        }
        _ => String::new(),
    };
    if !appliers.is_empty() && (clauses.is_empty() || !news.is_empty()) {
        clauses.push(format!("{} the metadata{since}{news}", subject(appliers, "applies", "apply")));
    }
    if clauses.is_empty() {
        clauses.push(format!("the controller publishes the metadata{since}{news}"));
    }
    (scene.action, scene.lane) = (Some(clauses.join("; ")), Some(CONTROLLER.to_owned()));
    scene.targets = reached.iter().map(|id| name(id).to_owned()).collect();
    let behind = (running & bounds.late).filter(|id| old.broker(id) == new.broker(id) && new.broker(id).log.is_some());
    scene.note_if(
        !behind.is_empty() && !news.is_empty(),
        format!("{} not applied this yet", subject(behind, "has", "have")),
    );
}

fn broker_step(scene: &mut Scene, step: Step, old: &Brokers, new: &Brokers) {
    let leader_of = |follower| old.leader_of(follower).map_or("its leader", name);
    let (id, text) = match step {
        Step::Apply(id) if old.broker(id).min_isr != new.broker(id).min_isr => {
            (id, format!("{} applies the delayed setting: min.insync.replicas {}", name(id), new.broker(id).min_isr))
        }
        Step::Apply(id) => {
            let news = new.latest.partition.map_or_else(|| "the topic is deleted".to_owned(), |one| leadership(&one));
            let (own, latest) = (new.broker(id).min_isr, new.latest.min_isr);
            scene.note_if(
                own != latest,
                format!(
                    "{} applies the partition before the settings: its minimum is still {own}, not {latest}",
                    name(id)
                ),
            );
            (id, format!("{} applies the delayed metadata: {news}", name(id)))
        }
        Step::Fetch(id) => (id, format!("{} fetches from {}, and catches up", name(id), leader_of(id))),
        Step::FetchWaits(id) => (
            id,
            format!(
                "{} receives a fetch from {}; its response with the log start offset is delayed",
                leader_of(id),
                name(id)
            ),
        ),
        Step::Write(id) => {
            let record = records(new.broker(id).records() - old.broker(id).records());
            (id, format!("the producer sends {record} to {} with acks=all", name(id)))
        }
        Step::Shrink { leader, isr } => {
            let lagging = old.broker(leader).leader.map_or(Set::EMPTY, |one| one.isr - isr);
            (leader, format!("{}, so {} proposes the ISR {}", subject(lagging, "lags", "lag"), name(leader), set(isr)))
        }
        Step::DeleteRecords { leader, offset } => {
            (leader, format!("the operator sends DeleteRecords below offset {offset} to {}", name(leader)))
        }
        Step::Crash { broker: id, .. } | Step::FailDisk(id) => (id, describe(step)),
        _ => unreachable!("{step:?} is the controller's step"),
    };
    let (lane, cause) = match step {
        Step::Apply(_) => (name(id), Some(CONTROLLER)),
        Step::Fetch(_) => (name(id), old.leader_of(id).map(name)),
        Step::FetchWaits(_) => (old.leader_of(id).map_or(name(id), name), Some(name(id))),
        Step::Write(_) => (name(id), Some(PRODUCER)),
        Step::DeleteRecords { .. } => (name(id), Some(OPERATOR)),
        _ => (name(id), None),
    };
    (scene.action, scene.lane, scene.cause) = (Some(text), Some(lane.to_owned()), cause.map(str::to_owned));
}

/// What the brokers do in a step.
fn effects(scene: &mut Scene, model: &Controller, labels: Labels, old: &Brokers, new: &Brokers, image: &Image) {
    for id in 0..model.setting.bounds.brokers {
        let (who, was, is) = (name(id), old.broker(id), new.broker(id));
        if was.failed && is.is_healthy() && is.log.is_some() {
            scene.note(format!("{who} creates an empty log on a working disk"));
        } else if was.log.is_none() && is.log.is_some() {
            scene.note(format!("{who} creates an empty log"));
        }
        scene.note_if(!was.records().is_empty() && is.log.is_none(), format!("{who} deletes its log"));
        let Some(leader) = is.leader else { continue };
        if was.leader.is_some_and(|one| one.proposal.is_none())
            && let Some(proposal) = leader.proposal
            && let Some((joiner, _)) = proposal.joiner
        {
            let start = |id| new.broker(id).log.map_or(0, |log| log.start);
            let lag = if start(joiner) < start(id) {
                format!(", although {}'s log still starts at {}", name(joiner), start(joiner))
            } else {
                String::new()
            };
            scene.note(format!("{who} proposes the ISR {}{lag}", set(proposal.isr)));
        }
        let acknowledged = new.history.acknowledged - old.history.acknowledged;
        let has_risen = was.log.map(|log| log.high_watermark) != is.log.map(|log| log.high_watermark);
        if !acknowledged.is_empty() && has_risen {
            let minimum = if is.min_isr < image.min_isr { "its old" } else { "the" };
            let text = format!(
                "{who} acknowledges {} with the ISR {}, under {minimum} minimum of {}",
                records(acknowledged),
                set(leader.isr),
                is.min_isr
            );
            scene.output_from(who, PRODUCER, text);
        }
        let deleted = new.history.deleted_below;
        if labels.has(Label::DeletionAnswered) && is.log.is_some_and(|log| log.start >= deleted) {
            let skipped = leader.replicas.filter(|other| new.broker(other).log.is_some_and(|log| log.start < deleted));
            let kind = if labels.has(Label::ProposedReplicaSkipped) {
                "fenced, but proposed for the ISR"
            } else if skipped.iter().all(|other| leader.alive[usize::from(other)].is_none()) {
                "fenced"
            } else {
                "running"
            };
            let without = if skipped.is_empty() {
                String::new()
            } else {
                format!(" without waiting for {} ({kind})", listed(skipped))
            };
            scene.output_from(who, OPERATOR, format!("{who} reports that DeleteRecords succeeded{without}"));
        }
    }
}
