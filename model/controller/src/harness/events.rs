//! The faults and the requests of the controller model.

use crate::brokers::Brokers;
use crate::labels::Label;
use crate::message::Step;
use crate::quorum::Quorum;
use crate::{Controller, State};
use fencepost_engine::events::{Eventful, Fault, Marks};
use fencepost_engine::harness::tunable::faults_of;
use fencepost_engine::protocol::Walk;
use fencepost_engine::world::{Action, ActionOf};

#[derive(Clone, Copy, PartialEq, Eq, strum::IntoStaticStr, strum::VariantArray)]
pub enum Event {
    RecordAcknowledged,
    LateMetadata,
    Stop,
    Fence,
    Crash,
    LossyCrash,
    DiskFailure,
    Shrink,
    Election,
    Reassign,
    Resize,
    Cancel,
    SetMinimum,
    SwitchOff,
    SwitchOn,
    Switch,
    DeleteRecords,
    DeleteTopic,
    Resend,
    /// In a trigger: the controller handles an abandoned copy of a request.
    AbandonedCopy,
    /// In a trigger: the step makes the controller use a higher minimum.
    MinimumRaised,
    /// A partition stays without a leader, although an eligible replica has just been unfenced. Kafka elects that replica.
    EligibleNotElected,
    /// A broker registers without one of its disks, but with the one that has the replica.
    DropDisk,
}

impl Eventful for Controller {
    type Event = Event;
    type Label = Label;

    const WORK: &'static [(Event, &'static str)] = &[(Event::RecordAcknowledged, "No record was acknowledged")];

    fn faults(&self) -> Vec<Fault> {
        faults_of(self)
    }

    fn in_step(&self, before: &State, action: &ActionOf<Self>, after: &State, marks: &mut Marks<Event>) {
        match (before, after) {
            (_, State::Brokers(new)) => mark_brokers(new, marks),
            (State::Quorum(old), State::Quorum(new)) => mark_quorum(old, new, marks),
            _ => {}
        }
        self.mark_action(action, marks);
    }

    fn on_path(&self, walk: &Walk<Self>, marks: &mut Marks<Event>) {
        if let [.., (before, _), (after, _)] = walk {
            marks.add_if(after.actors.0.image.min_isr > before.actors.0.image.min_isr, Event::MinimumRaised);
            let (old, new) = (&before.actors.0.image, &after.actors.0.image);
            let is_back =
                |broker| old.broker(broker).fenced && !new.broker(broker).fenced && !new.is_on_offline_disk(broker);
            let is_passed_over = new.partition.is_some_and(|partition| {
                let eligible = partition.elr & partition.replicas.set();
                partition.leader.is_none() && partition.isr.is_empty() && eligible.iter().any(is_back)
            });
            marks.add_if(is_passed_over, Event::EligibleNotElected);
        }
    }
}

pub(super) fn mark_brokers(new: &Brokers, marks: &mut Marks<Event>) {
    marks.add_if(!new.history.acknowledged.is_empty(), Event::RecordAcknowledged);
}

pub(super) fn mark_quorum(old: &Quorum, new: &Quorum, marks: &mut Marks<Event>) {
    marks.add_if(old.image.elr != new.image.elr, if new.image.elr { Event::SwitchOn } else { Event::SwitchOff });
    for (id, (before, after)) in (0..).zip(old.image.brokers.iter().zip(&new.image.brokers)) {
        if after.epoch != before.epoch && !after.disks.covers(before.disks) {
            let own_disk = old.image.partition.and_then(|partition| partition.disk(id));
            marks.add_if(own_disk.is_some_and(|disk| after.disks.has(disk)), Event::DropDisk);
        }
    }
}

impl Controller {
    #[deny(clippy::wildcard_enum_match_arm)]
    pub(super) fn mark_action(&self, action: &ActionOf<Self>, marks: &mut Marks<Event>) {
        let Action::Timeout(_, mut step) = *action else { return };
        marks.add_if(matches!(step, Step::Resent(_) | Step::Abandoned(_)), Event::Resend);
        if let Step::Resent(request) = step {
            step = request.first_step();
        }
        marks.add_if(matches!(step, Step::Crash { lossy: true, .. }), Event::LossyCrash);
        marks.add_if(
            matches!(step, Step::Reassign(target) if target.len() != self.setting.bounds.replicas),
            Event::Resize,
        );
        marks.add(match step {
            Step::Apply(_) => Event::LateMetadata,
            Step::Stop { repairs: false, .. } => Event::Stop,
            Step::Fence(_) => Event::Fence,
            Step::Crash { .. } => Event::Crash,
            Step::FailDisk(_) => Event::DiskFailure,
            Step::Shrink { .. } => Event::Shrink,
            Step::ElectPreferred => Event::Election,
            Step::Reassign(_) => Event::Reassign,
            Step::Cancel => Event::Cancel,
            Step::SetMinimum(_) | Step::SetDefaultMinimum => Event::SetMinimum,
            Step::SwitchElr => Event::Switch,
            Step::DeleteRecords { .. } => Event::DeleteRecords,
            Step::DeleteTopic => Event::DeleteTopic,
            Step::Abandoned(_) => Event::AbandonedCopy,
            Step::Resent(_) => unreachable!("it is unwrapped above"),
            Step::AlterPartition(_)
            | Step::Heartbeat { .. }
            | Step::AssignDisk { .. }
            | Step::Expire(_)
            | Step::ElectMissing
            | Step::Recover(_)
            | Step::Register { .. }
            | Step::Stop { repairs: true, .. }
            | Step::Fetch(_)
            | Step::FetchWaits(_)
            | Step::Write(_) => return,
        });
    }
}
