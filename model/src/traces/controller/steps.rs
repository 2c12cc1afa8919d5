//! Runs requests on the model's controller, and writes them with its responses as the steps of a trace.

use std::num::{NonZeroU8, NonZeroU16};

use fencepost_controller::cluster::prelude;
use fencepost_controller::harness::display;
use fencepost_controller::labels::Labels;
use fencepost_controller::message::{Error, Step};
use fencepost_controller::metadata::{Image, Set};
use fencepost_controller::quorum::Quorum;
use fencepost_controller::setting::Setting;
use fencepost_engine::harness::goal_list::parsed;
use fencepost_fixtures::names::BrokerName;
use fencepost_fixtures::replication::control::{
    Control, ElectLeaders, Heartbeat, IsrChange, Metadata, Placement, Restart,
};
use fencepost_fixtures::replication::{
    Answer, CONTROLLER, Configure, ControllerState, NoFields, Operation, Replication, State,
};
use fencepost_fixtures::trace::{self, Behaviour};

use crate::traces::rendering::bare_step;

fn name(broker: u8) -> BrokerName {
    parsed(display::name(broker))
}

fn names<C: FromIterator<BrokerName>>(brokers: Set) -> C {
    brokers.iter().map(name).collect()
}

pub(super) fn behaviour(setting: &Setting, requests: &[Step]) -> Behaviour<Replication> {
    let (bounds, mut quorum) = (&setting.bounds, Quorum::new(setting));
    // A trace's partition has no leader until its first election.
    let mut steps = vec![step(Control::ElectPreferred(ElectLeaders::default()), &quorum.image, None)];
    for request in prelude(setting).chain(requests.iter().copied()) {
        let Some(request) = arriving(&quorum.image, request).filter(|request| fits(&quorum.image, *request)) else {
            continue;
        };
        if let Step::Register { broker, .. } = request
            && !quorum.image.broker(broker).fenced
        {
            steps.push(step(Control::ExpireSession(name(broker)), &quorum.image, None));
        }
        let update = quorum.handle(setting, as_handled(&quorum.image, request), &mut Labels::default());
        steps.push(step(control(request, &update.image, bounds.disks()), &update.image, update.error));
    }
    let configure = Configure {
        brokers: names(Set::first(bounds.replicas)),
        spare_brokers: names(Set::first(bounds.brokers) - Set::first(bounds.replicas)),
        log_directories: NonZeroU8::new(bounds.disks().len()).filter(|count| count.get() > 1),
        convergence_rounds: None,
        tiered_storage: None,
        min_isr: bounds.min_isr.into(),
        elr: bounds.elr,
        unclean_election: false,
        rules: [].into(),
        old_message_format: [].into(),
    };
    Behaviour { configure, setup: Vec::new(), start: State::default(), steps }
}

/// A trace has each copy of a request as a step of its own. It leaves out those that change no partition.
fn arriving(image: &Image, step: Step) -> Option<Step> {
    if let Step::Resent(request) = step {
        Some(request.first_step())
    } else if let Step::Abandoned(request) = step {
        request.late_step(image)
    } else {
        Some(step)
    }
}

/// The controller ignores a failed disk that it already knows. A path reports one twice only after a late registration,
/// which a trace leaves out.
fn as_handled(image: &Image, request: Step) -> Step {
    let Step::Heartbeat { broker, failed } = request else { return request };
    Step::Heartbeat { broker, failed: failed.filter(|disk| image.broker(broker).disks.has(*disk)) }
}

/// False for a request that no broker or operator of the model would send to this controller. Other rules than those of
/// the path can lead to such a state.
fn fits(image: &Image, request: Step) -> bool {
    let Some(partition) = image.partition else { return true };
    match request {
        Step::AlterPartition(proposal) => {
            let is_current = proposal.leader_epoch == partition.leader_epoch;
            proposal.leader_epoch <= partition.leader_epoch
                && proposal.partition_epoch <= partition.partition_epoch
                && (!is_current
                    || partition.leader == Some(proposal.leader) && partition.replicas.set().covers(proposal.isr))
        }
        Step::Cancel => partition.is_reassigning(),
        Step::ElectMissing | Step::ElectPreferred => partition.leader != partition.replicas.iter().next(),
        _ => true,
    }
}

fn step(control: Control, image: &Image, error: Option<Error>) -> trace::Step<Replication> {
    let answer = error.is_none().then(|| Answer { metadata: Some(metadata(image)), ..Answer::default() });
    let error = error.map(|error| parsed(&error.to_string()));
    trace::Step { answer, error, ..bare_step(Some(parsed(CONTROLLER)), Operation::Control(control)) }
}

fn control(request: Step, after: &Image, first_disks: Set) -> Control {
    let minimum = |value: u8| NonZeroU16::new(value.into()).expect("a minimum is positive");
    match request {
        Step::AlterPartition(proposal) => {
            let epoch =
                |member| proposal.joiner.filter(|(joiner, _)| *joiner == member).map_or(-1, |(_, epoch)| epoch.into());
            Control::AlterIsr(IsrChange {
                from: name(proposal.leader),
                leader_epoch: proposal.leader_epoch.into(),
                partition_epoch: proposal.partition_epoch.into(),
                isr: proposal.isr.iter().map(|member| (name(member), epoch(member))).collect(),
            })
        }
        Step::Heartbeat { broker, failed } => Control::Heartbeat(Heartbeat::ready(name(broker), failed)),
        Step::AssignDisk { broker, disk } => {
            Control::AssignDirectory(Placement { broker: name(broker), directory: disk, broker_epoch: None })
        }
        Step::Expire(broker) | Step::Fence(broker) => Control::Fence(name(broker)),
        Step::ElectMissing | Step::ElectPreferred => Control::ElectPreferred(ElectLeaders::default()),
        Step::Register { broker, clean, disks } => {
            let listed = if first_disks.len() == 1 { Set::EMPTY } else { disks };
            Control::Register(Restart { broker: name(broker), unclean: !clean, directories: listed.iter().collect() })
        }
        Step::Stop { broker, .. } => Control::Stop(name(broker)),
        Step::Reassign(target) => Control::Reassign(names(target)),
        Step::Cancel => Control::CancelReassignment(NoFields {}),
        Step::SetMinimum(value) => Control::SetMinIsr(minimum(value)),
        Step::SetDefaultMinimum => Control::SetDefaultMinIsr(minimum(1)),
        Step::SwitchElr => Control::SetElr(after.elr),
        Step::DeleteTopic => Control::DeleteTopic(NoFields {}),
        Step::Resent(_) | Step::Abandoned(_) => unreachable!("`arriving` has unwrapped it"),
        Step::Recover(_) => unreachable!("a design with unclean recovery has no traces"),
        _ => unreachable!("{request:?} is a broker's step"),
    }
}

fn metadata(image: &Image) -> Metadata {
    let fenced = (0..).zip(image.brokers).filter(|(_, broker)| broker.fenced).map(|(id, _)| name(id)).collect();
    let Some(partition) = image.partition else { return Metadata { fenced, ..Metadata::default() } };
    let directories = partition.replicas.iter().map(|broker| (name(broker), partition.disk(broker)));
    Metadata {
        partition: Some(ControllerState {
            leader: partition.leader.map(name),
            leader_epoch: partition.leader_epoch.into(),
            partition_epoch: partition.partition_epoch.into(),
            isr: names(partition.isr),
            elr: names(partition.elr),
            recovering: partition.recovering,
        }),
        last_known_leader: partition.last_leader.broker().map(name),
        replicas: partition.replicas.iter().map(name).collect(),
        adding: names(partition.adding),
        removing: names(partition.removing),
        directories: directories.filter(|(_, disk)| *disk != Some(0)).collect(),
        fenced,
    }
}
