//! Leave requests, and the removal of members after a timeout (`docs/protocols/fencing.md` 2.6, 2.8 and 2.9).

use fencepost_terms::KafkaError;
use fencepost_terms::variants::{FencingRules, StaticLeave};

use super::{ABSENT, AWAY, Coordinator, Member, Run};
use crate::Setting;
use crate::bounds::MAX_SLOTS;
use crate::fail_over::{MISSING, stores_assignment_epochs};
use crate::labels::{Label, Labels};
use crate::mutant::Mutant;
use fencepost_engine::parts::partitions::Partitions;

impl Coordinator {
    /// Handles a heartbeat with the epoch -1 or -2, and returns the epoch of its response.
    pub fn leave(
        &mut self,
        setting: &Setting,
        rules: &FencingRules,
        slot: u8,
        epoch: i8,
        instance: u8,
        labels: &mut Labels,
    ) -> Result<i8, KafkaError> {
        if epoch == AWAY && instance == 0 {
            return Err(KafkaError::InvalidRequest);
        }
        if epoch < AWAY {
            return Err(KafkaError::InvalidRequest);
        }
        if !self.group_exists() {
            return Err(KafkaError::GroupIdNotFound);
        }
        let exists = usize::from(slot) < MAX_SLOTS && self.member(slot).exists();
        if instance == 0 {
            if !exists {
                labels.mark(Label::LeaveUnknown);
                return Err(KafkaError::UnknownMemberId);
            }
            labels.mark(Label::Left);
            self.remove(setting, rules, slot, labels);
            return Ok(ABSENT);
        }
        match self.static_member(instance) {
            None => {
                labels.mark(Label::LeaveUnknown);
                Err(KafkaError::UnknownMemberId)
            }
            Some(resident) if resident != slot => {
                labels.mark(Label::LeaveFenced);
                Err(KafkaError::FencedInstanceId)
            }
            Some(_) if epoch == ABSENT => {
                labels.mark(Label::StaticLeft);
                self.remove(setting, rules, slot, labels);
                Ok(ABSENT)
            }
            Some(_) => {
                labels.mark(if self.member(slot).pending.is_empty() {
                    Label::StaticLeftForNow
                } else {
                    Label::StaticLeftUnrevoked
                });
                let member = &mut self.members[usize::from(slot)];
                member.epoch = AWAY;
                // The client has stopped consuming, so its pending partitions are free. It keeps the assigned ones for
                // its return.
                // Mutant: `StaticLeaveKeepsPending` keeps the pending partitions too, which blocks their next owner.
                if !setting.bugs.has(Mutant::StaticLeaveKeepsPending) {
                    member.pending = Partitions::NONE;
                }
                if !stores_assignment_epochs(rules) && setting.bounds.other.is_some() {
                    // A broker before 4.3 writes the member's record without assignment epochs
                    // (`docs/protocols/fencing.md` 3.8).
                    member.grant(member.assigned, MISSING);
                } else if rules.static_leave == StaticLeave::ResetsEpochs {
                    // Kafka expects a return with a new member id, which has no earlier commits. With the same id, this
                    // revives them (docs/findings/static-return.md).
                    member.grant(member.assigned, 0);
                }
                member.forget_released();
                Ok(AWAY)
            }
        }
    }

    /// Removes a member and frees its partitions (`docs/protocols/fencing.md` 2.8).
    fn remove(&mut self, setting: &Setting, rules: &FencingRules, slot: u8, labels: &mut Labels) {
        self.members[usize::from(slot)] = Member::NONE;
        self.target[usize::from(slot)] = Partitions::NONE;
        // A higher group epoch triggers a new target, which reassigns the member's partitions.
        // Mutant: `RemovalSilent` keeps the epoch, so those partitions stay unassigned.
        if !setting.bugs.has(Mutant::RemovalSilent) {
            self.group_epoch += 1;
            self.cancel_reverted_run();
        }
        if self.is_empty() {
            labels.mark(Label::GroupEmptied);
            // No heartbeat will compute a target for an empty group, so the target epoch catches up here (KAFKA-20442).
            // Mutant: `EmptyGroupLags` leaves the target epoch behind.
            if rules.empty_group_catches_up && !setting.bugs.has(Mutant::EmptyGroupLags) {
                self.assignment_epoch = self.group_epoch;
                self.interval_runs = false;
                self.run = Run::NONE;
            }
        }
    }

    /// Removes a member whose session has expired.
    pub fn expire_session(&mut self, setting: &Setting, rules: &FencingRules, slot: u8, labels: &mut Labels) {
        labels.mark(Label::SessionExpired);
        self.remove(setting, rules, slot, labels);
    }

    /// Removes a member that has not revoked its partitions in time.
    pub fn expire_rebalance(&mut self, setting: &Setting, rules: &FencingRules, slot: u8, labels: &mut Labels) {
        let member = self.member(slot);
        if member.epoch == member.armed {
            labels.mark(Label::RebalanceExpired);
            self.remove(setting, rules, slot, labels);
        } else {
            labels.mark(Label::RebalanceOutdated);
            self.members[usize::from(slot)].armed = 0;
        }
    }
}
