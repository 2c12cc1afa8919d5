//! The controller (`docs/protocols/controller.md` 3; Kafka's `QuorumController`). It passes a broker's requests to
//! [`super::requests`] and an operator's to [`super::admin`], and writes the records for their changes.

use serde::{Deserialize, Serialize};

use super::admin::{cancelled, reassigned};
use super::change::{Change, merged};
use super::labels::{Labels, note_record, note_request};
use super::message::{Error, Step, Update, broker_step};
use super::metadata::{Image, MOST_BROKERS, Partition, Registration, Replicas, Set};
use super::monitor::{self, ControllerGhostState};
use super::resend::Copies;
use super::setting::{ControllerBudget, Setting};
#[cfg(test)]
use fencepost_unit_tests::corruption;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Quorum {
    pub image: Image,
    /// For each broker, the entries of `BrokersToElrs` that no ELR accounts for.
    pub(crate) stale_entries: [u8; MOST_BROKERS],
    /// The directories for which `directoriesToPartitions` still lists the deleted partition.
    pub(crate) stale_disks: [Option<u8>; MOST_BROKERS],
    pub(crate) copies: Copies,
    pub(crate) left: ControllerBudget,
    pub(crate) told: ControllerGhostState,
}

impl Quorum {
    #[must_use]
    pub fn new(setting: &Setting) -> Self {
        let bounds = &setting.bounds;
        let replicas = Set::first(bounds.replicas);
        let mut partition = Partition {
            replicas: Replicas::of(replicas.iter()),
            isr: replicas,
            leader: Some(0),
            ..Partition::default()
        };
        partition.disks[..usize::from(bounds.replicas)].fill(Some(0));
        let mut image =
            Image { partition: Some(partition), min_isr: bounds.min_isr, elr: bounds.elr, ..Image::default() };
        image.brokers[..usize::from(bounds.brokers)].fill(Registration {
            epoch: 1,
            fenced: false,
            disks: bounds.disks(),
        });
        Self {
            image,
            stale_entries: [0; MOST_BROKERS],
            stale_disks: [None; MOST_BROKERS],
            copies: Copies::default(),
            left: bounds.controller,
            told: ControllerGhostState::new(replicas),
        }
    }

    /// The controller's entry point: it runs the step's handler, and then the monitor.
    pub fn handle(&mut self, setting: &Setting, step: Step, labels: &mut Labels) -> Update {
        // The controller cannot tell that a request was resent, and the sender receives the response as usual.
        let step = if let Step::Resent(request) = step { request.first_step() } else { step };
        let before = *self;
        #[cfg_attr(not(test), expect(unused_mut, reason = "the tests corrupt it"))]
        let mut error = self.decide(setting, step, labels).err();
        note_request(labels, setting, step, (&before.image, &self.image), error);
        // An exception discards all the records of its request.
        if error == Some(Error::UnknownServerError) {
            *self = before;
        }
        #[cfg(test)]
        corruption::apply(&before, &step, &mut error, self);
        monitor::observe_quorum(&before.image, step, error, self);
        self.image.turn ^= self.image == before.image;
        Update { image: self.image, cause: step, error }
    }

    #[deny(clippy::wildcard_enum_match_arm)]
    fn decide(&mut self, setting: &Setting, step: Step, labels: &mut Labels) -> Result<(), Error> {
        let image = self.image;
        let change = image.partition.as_ref().map(|old| Change::of(setting, &image, old));
        match (step, change) {
            (Step::Heartbeat { broker, failed }, _) => self.heartbeat(setting, change, broker, failed, labels),
            (Step::Register { broker, clean, disks }, _) => {
                self.register(setting, change, (broker, clean, disks), labels)
            }
            (Step::Expire(broker) | Step::Fence(broker) | Step::Stop { broker, .. }, _) => {
                self.fence(change, broker, labels)
            }
            (Step::SwitchElr, _) => {
                self.image.elr = !image.elr;
                Ok(())
            }
            (Step::Abandoned(request), _) => {
                self.amend_registration(request);
                request.late_step(&image).map_or(Ok(()), |step| self.decide(setting, step, labels))
            }
            (Step::Resent(_), _) => unreachable!("`handle` has unwrapped it"),
            (_, None) => Err(Error::UnknownTopicId),
            (Step::AlterPartition(proposal), Some(change)) => self.alter_partition(change, proposal, labels),
            (Step::AssignDisk { broker, disk }, Some(change)) => self.assign_disk(change, broker, disk, labels),
            (Step::ElectMissing | Step::ElectPreferred, Some(mut change)) => {
                change.preferred = true;
                self.apply(change, labels)
            }
            (Step::Recover(longest), Some(mut change)) => {
                change.longest_log = Some(longest);
                self.apply(change, labels)
            }
            (Step::Reassign(target), Some(change)) => self.apply(reassigned(change, target), labels),
            (Step::Cancel, Some(change)) => self.apply(cancelled(change)?, labels),
            (Step::SetMinimum(minimum), Some(change)) => {
                self.image.min_isr = minimum;
                self.handle_new_minimum(setting, change.old);
                Ok(())
            }
            (Step::SetDefaultMinimum, Some(change)) => {
                self.handle_new_minimum(setting, change.old);
                Ok(())
            }
            (Step::DeleteTopic, Some(change)) => {
                self.delete_topic(setting, change.old);
                Ok(())
            }
            (broker_step!(), _) => unreachable!("{step:?} is a broker's step"),
        }
    }

    /// Writes the record for a change, if that has an effect. It follows the records that the request has written so far.
    pub(crate) fn apply(&mut self, change: Change<'_>, labels: &mut Labels) -> Result<(), Error> {
        let current = self.image.partition.as_mut().expect("a request that changes a partition does not delete it");
        let new = change.build(labels)?;
        *current = merged(change.old, current, &new);
        note_record(labels, change.old, &new);
        Ok(())
    }

    /// True if the controller would make `broker` the leader if all other brokers stopped now.
    pub(super) fn would_elect(mut self, setting: &Setting, broker: u8) -> bool {
        let leader = self.image.partition.and_then(|partition| partition.leader);
        let others = (0..setting.bounds.brokers).filter(|other| Some(*other) != leader).chain(leader);
        let stops = others.filter(|other| *other != broker).map(Step::Fence);
        for step in [Step::Heartbeat { broker, failed: None }].into_iter().chain(stops).chain([Step::ElectMissing]) {
            self.handle(setting, step, &mut Labels::default());
        }
        self.image.partition.is_some_and(|partition| partition.leader == Some(broker))
    }
}
