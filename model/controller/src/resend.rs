//! Requests that reach the controller twice (`docs/protocols/controller.md` 1.1).
//!
//! A broker or an admin client that times out closes its connection, and sends the same request on a new one. The
//! abandoned copy can arrive before or after the new one, and nobody receives its response.

use serde::{Deserialize, Serialize};

use super::brokers::{Brokers, Process};
use super::message::{Proposal, Step, broker_step};
use super::metadata::{Image, Set};
use super::quorum::Quorum;

/// The most copies that can be in flight.
pub(crate) const MOST_COPIES: u8 = 2;

/// A request that Kafka resends, and whose second copy can have an effect. `epoch` is the sender's broker epoch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Request {
    AlterPartition(Proposal),
    Heartbeat {
        broker: u8,
        epoch: u8,
        failed: Option<u8>,
    },
    AssignDisk {
        broker: u8,
        epoch: u8,
        disk: u8,
    },
    /// `epoch` is the one that the first copy receives.
    Register {
        broker: u8,
        epoch: u8,
        clean: bool,
        disks: Set,
    },
    ElectPreferred,
    Reassign(Set),
    Cancel,
    SetMinimum(u8),
    SetDefaultMinimum,
    SetElr(bool),
}

impl Request {
    /// The request that a step of the controller handles, if that can be resent.
    fn of(step: Step, image: &Image) -> Option<Self> {
        let epoch_of = |broker| image.broker(broker).epoch;
        Some(match step {
            Step::AlterPartition(proposal) => Self::AlterPartition(proposal),
            Step::Heartbeat { broker, failed } => Self::Heartbeat { broker, epoch: epoch_of(broker), failed },
            Step::AssignDisk { broker, disk } => Self::AssignDisk { broker, epoch: epoch_of(broker), disk },
            Step::Register { broker, clean, disks } => {
                Self::Register { broker, epoch: epoch_of(broker) + 1, clean, disks }
            }
            Step::ElectPreferred => Self::ElectPreferred,
            Step::Reassign(target) => Self::Reassign(target),
            Step::Cancel => Self::Cancel,
            Step::SetMinimum(minimum) => Self::SetMinimum(minimum),
            Step::SetDefaultMinimum => Self::SetDefaultMinimum,
            Step::SwitchElr => Self::SetElr(!image.elr),
            // A second copy of the first two finds the broker fenced or restarted, or the topic gone. The others are timers.
            Step::Stop { .. }
            | Step::DeleteTopic
            | Step::Expire(_)
            | Step::Fence(_)
            | Step::ElectMissing
            | Step::Recover(_) => return None,
            Step::Resent(_) | Step::Abandoned(_) => unreachable!("{step:?} is a copy already"),
            broker_step!() => unreachable!("{step:?} is a broker's step"),
        })
    }

    /// The step that handles the first copy to arrive.
    pub fn first_step(self) -> Step {
        match self {
            Self::AlterPartition(proposal) => Step::AlterPartition(proposal),
            Self::Heartbeat { broker, failed, .. } => Step::Heartbeat { broker, failed },
            Self::AssignDisk { broker, disk, .. } => Step::AssignDisk { broker, disk },
            Self::Register { broker, clean, disks, .. } => Step::Register { broker, clean, disks },
            Self::ElectPreferred => Step::ElectPreferred,
            Self::Reassign(target) => Step::Reassign(target),
            Self::Cancel => Step::Cancel,
            Self::SetMinimum(minimum) => Step::SetMinimum(minimum),
            Self::SetDefaultMinimum => Step::SetDefaultMinimum,
            Self::SetElr(_) => Step::SwitchElr,
        }
    }

    /// The step that an abandoned copy amounts to now. `None` if it changes no partition.
    pub fn late_step(self, image: &Image) -> Option<Step> {
        let is_current = |broker, epoch| image.broker(broker).epoch == epoch;
        let has_topic = image.partition.is_some();
        let has_effect = match self {
            Self::Heartbeat { broker, epoch, failed } => {
                // The controller ignores a failed disk that it already knows.
                let failed = failed.filter(|disk| image.broker(broker).disks.has(*disk));
                return is_current(broker, epoch).then_some(Step::Heartbeat { broker, failed });
            }
            // After a restart, the response is STALE_BROKER_EPOCH.
            Self::AssignDisk { broker, epoch, .. } => is_current(broker, epoch),
            // See `Quorum::amend_registration`.
            Self::Register { .. } => false,
            // The proposal's own epochs decide.
            Self::AlterPartition(_) => true,
            // An admin request has no epoch. It takes effect unless there is nothing to change.
            Self::ElectPreferred | Self::Reassign(_) | Self::SetDefaultMinimum => has_topic,
            Self::Cancel => image.partition.is_some_and(|partition| partition.is_reassigning()),
            Self::SetMinimum(minimum) => has_topic && minimum != image.min_isr,
            Self::SetElr(is_on) => is_on != image.elr,
        };
        has_effect.then(|| self.first_step())
    }
}

/// The abandoned copies in flight, sorted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(crate) struct Copies([Option<Request>; MOST_COPIES as usize]);

impl Copies {
    pub(crate) fn iter(self) -> impl Iterator<Item = Request> {
        self.0.into_iter().flatten()
    }

    /// The caller must keep their order.
    pub(crate) fn iter_mut(&mut self) -> impl Iterator<Item = &mut Request> {
        self.0.iter_mut().flatten()
    }

    fn has_room(self) -> bool {
        self.0[0].is_none()
    }

    pub(crate) fn add(&mut self, request: Request) {
        assert!(self.0[0].replace(request).is_none(), "a request is resent only if its copy has room");
        self.0.sort_unstable();
    }

    /// Returns false if no such copy is in flight.
    pub(crate) fn remove(&mut self, request: Request) -> bool {
        let found = self.0.iter_mut().find(|copy| **copy == Some(request)).and_then(Option::take);
        self.0.sort_unstable();
        found.is_some()
    }
}

impl Quorum {
    /// A registration with a known incarnation id keeps its broker epoch and its fenced state. It still replaces the list of
    /// log directories, so a failed disk counts as online until the next heartbeat (`ClusterControlManager#registerBroker`).
    pub(super) fn amend_registration(&mut self, request: Request) {
        if let Request::Register { broker, epoch, disks, .. } = request
            && self.image.broker(broker).epoch == epoch
        {
            self.image.brokers[usize::from(broker)].disks = disks;
        }
    }
}

/// The steps with copies, in ascending order. `first` has the controller's other steps, while the budget allows a new copy.
pub(crate) fn steps(quorum: &Quorum, brokers: &Brokers, first: &[Step]) -> Vec<Step> {
    let mut steps = Vec::new();
    assert!(first.is_empty() || quorum.left.resends > 0, "a new copy needs a budget");
    for request in first.iter().filter_map(|step| Request::of(*step, &quorum.image)) {
        // Only a budget of `any` lasts longer than the room for copies.
        if quorum.copies.has_room() {
            steps.push(Step::Resent(request));
        }
        // If the abandoned copy arrives first, only a leader acts differently, because it waits for the response.
        if matches!(request, Request::AlterPartition(_)) {
            steps.push(Step::Abandoned(request));
        }
    }
    // The metadata has no flag for a controlled shutdown, which decides what a heartbeat does after one.
    let is_modelled = |copy: &Request| !matches!(copy, Request::Heartbeat { broker, .. } if brokers.broker(*broker).process == Process::Stopped);
    steps.extend(quorum.copies.iter().filter(is_modelled).map(Step::Abandoned));
    steps.sort_unstable();
    steps.dedup();
    steps
}
