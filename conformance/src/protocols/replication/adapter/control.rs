//! Runs the operation `control` on the reference's controller.

use fencepost_fixtures::names::BrokerName;
use fencepost_fixtures::open::control::{Control, Metadata};
use fencepost_fixtures::open::replication::{Answer, Replication};
use fencepost_reference::replica::administration::Request;
use fencepost_reference::replica::controller::Controller;
use fencepost_reference::replica::election::ElectionKind;
use fencepost_reference::replica::message::AlterPartitionRequest;
use fencepost_reference::replica::names::{BrokerEpoch, LeaderEpoch, PartitionEpoch};

use super::convert::Brokers;
use crate::targets::{Answered, Fault};

pub(super) fn apply(
    controller: &mut Controller,
    names: &Brokers,
    control: &Control,
) -> Result<Answered<Replication>, Fault> {
    let id = |name: &BrokerName| names.id(name);
    let request = match control {
        Control::AlterIsr(change) => {
            let from = id(&change.from)?;
            let request = AlterPartitionRequest {
                leader_epoch: LeaderEpoch(change.leader_epoch),
                partition_epoch: PartitionEpoch(change.partition_epoch),
                isr: names.incarnations(&change.isr)?,
                broker_epoch: controller.brokers().get(from).map_or(BrokerEpoch::UNKNOWN, |known| known.broker_epoch),
                recovered: true,
            };
            Request::AlterIsr(from, request)
        }
        Control::Heartbeat(beat) => {
            Request::Heartbeat { broker: id(&beat.broker)?, failed_directory: beat.failed_directory }
        }
        Control::AssignDirectory(placement) => Request::AssignDirectory(id(&placement.broker)?, placement.directory),
        Control::ExpireSession(broker) => Request::ExpireSession(id(broker)?),
        Control::Fence(broker) => Request::Fence(id(broker)?),
        Control::Stop(broker) => Request::Stop(id(broker)?),
        Control::Register(restart) => {
            let directories = restart.directories.clone();
            Request::Register { broker: id(&restart.broker)?, unclean: restart.unclean, directories }
        }
        Control::ElectPreferred(_) => Request::Elect(ElectionKind::Preferred),
        Control::ElectUnclean(_) => Request::Elect(ElectionKind::Unclean),
        Control::Reassign(target) => Request::Reassign(target.iter().map(id).collect::<Result<_, _>>()?),
        Control::CancelReassignment(_) => Request::CancelReassignment,
        Control::SetMinIsr(min_isr) => Request::SetMinIsr(usize::from(min_isr.get())),
        Control::SetDefaultMinIsr(_) => Request::SetDefaultMinIsr,
        Control::SetElr(enabled) => Request::SetElr(*enabled),
        Control::DeleteTopic(_) => Request::DeleteTopic,
    };
    Ok(match controller.request(&request) {
        Ok(()) => Answered::Answer(Answer { metadata: Some(metadata(controller, names)?), ..Answer::default() }),
        Err(error) => Answered::Error(error.name().to_owned()),
    })
}

fn metadata(controller: &Controller, names: &Brokers) -> Result<Metadata, Fault> {
    let (state, books) = (controller.state(), controller.books());
    let fenced: Vec<_> =
        controller.brokers().all().values().filter(|known| known.fenced).map(|known| known.broker).collect();
    let fenced = names.names_of(&fenced)?;
    if books.is_deleted {
        return Ok(Metadata { fenced, ..Metadata::default() });
    }
    let directories = state.replicas.iter().map(|broker| (broker, books.directories.get(broker).copied()));
    let elsewhere = directories.filter(|(_, directory)| *directory != Some(0));
    Ok(Metadata {
        partition: Some(names.told_controller(state)?),
        last_known_leader: state.last_known.map(|broker| names.name(broker)).transpose()?,
        replicas: names.names_of(&state.replicas)?,
        adding: names.names_of(&books.adding)?,
        removing: names.names_of(&books.removing)?,
        directories: elsewhere
            .map(|(broker, directory)| Ok((names.name(*broker)?, directory)))
            .collect::<Result<_, Fault>>()?,
        fenced,
    })
}
