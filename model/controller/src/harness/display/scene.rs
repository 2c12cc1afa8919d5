//! The controller's record beside each broker's log and beliefs.

use super::{CONTROLLER, OPERATOR, PRODUCER, broker_facts, controller_facts, name, name_or_none, records, set, steps};
use crate::Controller;
use crate::brokers::{Broker, Process};
use crate::metadata::{Image, Set};
use crate::quorum::Quorum;
use crate::setting::Bounds;
use fencepost_engine::protocol::Walk;
use fencepost_engine::scene::{Row, Scene, Status};

pub(super) const ELR_INDEX: &str = "stale entries in the ELR index";
pub(super) const DISK_INDEX: &str = "stale entries in the directory index";
pub(super) const DIRECTORIES: &str = "directories";

pub(in crate::harness) fn lanes(model: &Controller) -> Vec<String> {
    [CONTROLLER].into_iter().chain((0..model.setting.bounds.brokers).map(name)).map(str::to_owned).collect()
}

pub(in crate::harness) fn scene(model: &Controller, walk: &Walk<Controller>) -> Scene {
    let ((quorum, brokers), bounds) = (&walk[walk.len() - 1].0.actors, &model.setting.bounds);
    let mut scene = Scene::of_offsets(bounds.records + bounds.cluster.writes);
    controller(scene.add_row(CONTROLLER), bounds, quorum);
    for (id, broker) in (0..bounds.brokers).zip(&brokers.all) {
        let row = scene.add_row(name(id));
        (row.facts, row.removal) = (broker_facts(broker, bounds.disks().len() > 1), Some("removed"));
        row.status = match broker.process {
            Process::Stopped => Status::Stopped,
            Process::Crashed => Status::Crashed,
            Process::Running if quorum.image.broker(id).fenced => Status::Fenced,
            Process::Running => Status::Running,
        };
        beliefs(row, id, broker, &quorum.image);
        let Some(log) = broker.log else { continue };
        row.pointers.extend((log.start > 0).then_some(("log start", log.start)));
        for (offset, record) in (0..).zip(log.records.iter()).skip(log.start.into()) {
            row.add_cell(offset, record, format!("r{record}"), Vec::new());
        }
    }
    scene.add_row(PRODUCER).fact("acknowledged", records(brokers.history.acknowledged));
    let (reassigns, deletes) = (bounds.controller.reassignments > 0, bounds.cluster.deletions > 0);
    if reassigns || deletes {
        let below = format!("below offset {}", brokers.history.deleted_below);
        scene.add_row(OPERATOR).fact_if(reassigns, "expects the replicas", set(quorum.told.target)).fact_if(
            brokers.history.deleted_below > 0,
            "DeleteRecords succeeded",
            below,
        );
    }
    steps::tell(&mut scene, model, walk);
    scene
}

fn controller(row: &mut Row, bounds: &Bounds, quorum: &Quorum) {
    let (image, all) = (&quorum.image, Set::first(bounds.brokers));
    row.facts = controller_facts(image);
    if bounds.disks().len() > 1
        && let Some(partition) = image.partition
    {
        let directory = |id: u8| match partition.disk(id) {
            Some(disk) if image.broker(id).is_online(Some(disk)) => format!("{} on disk {disk}", name(id)),
            Some(disk) => format!("{} on disk {disk} (offline)", name(id)),
            None => format!("{} unknown", name(id)),
        };
        row.fact(DIRECTORIES, partition.replicas.iter().map(directory).collect::<Vec<_>>().join(", "));
    }
    let in_elr_index = all.filter(|id| quorum.stale_entries[usize::from(id)] > 0);
    // Only a deleted topic makes a stale entry harmful.
    row.fact_if(bounds.topic_deletion && !in_elr_index.is_empty(), ELR_INDEX, set(in_elr_index));
    let stale_disk = |id: u8| Some(format!("{} on disk {}", name(id), quorum.stale_disks[usize::from(id)]?));
    let disks: Vec<_> = all.iter().filter_map(stale_disk).collect();
    row.fact_if(!disks.is_empty() && bounds.disks().len() > 1, DISK_INDEX, disks.join(", "));
    let copies: Vec<_> = quorum.copies.iter().map(super::request).collect();
    row.fact_if(!copies.is_empty(), "late copy in flight", copies.join(" and "));
    row.fact_if(quorum.told.exception, "exception", "UNKNOWN_SERVER_ERROR");
}

fn beliefs(row: &mut Row, id: u8, broker: &Broker, image: &Image) {
    let Some(partition) = image.partition else { return };
    if !broker.is_healthy() || broker.log.is_none() {
        return;
    }
    row.believes("leader epoch", broker.leader_epoch, partition.leader_epoch);
    if let Some(leader) = broker.leader {
        row.believes("leader", name(id), name_or_none(partition.leader));
        row.believes("ISR", set(leader.isr), set(partition.isr)).believes("min ISR", broker.min_isr, image.min_isr);
        let fenced = leader.replicas.filter(|other| leader.alive[usize::from(other)].is_none());
        row.believes("fenced", set(fenced), set(leader.replicas.filter(|other| image.broker(other).fenced)));
    }
}
