//! Heartbeat handling (`docs/protocols/fencing.md` 2.1 to 2.5 and 2.7; `GroupMetadataManager#consumerGroupHeartbeat`).

use fencepost_terms::KafkaError;
use fencepost_terms::variants::{FencingRules, RevocationSent, StaticRejoin};

use super::{AWAY, Coordinator, HeartbeatAnswer, HeartbeatRequest, Member, Phase};
use crate::Setting;
use crate::bounds::MAX_SLOTS;
use crate::fail_over::{MISSING, stores_assignment_epochs};
use crate::labels::{Label, Labels};
use crate::mutant::Mutant;
use crate::reconciliation::reconcile;
use fencepost_engine::parts::partitions::Partitions;

impl Coordinator {
    /// Handles a `ConsumerGroupHeartbeat` with an epoch of 0 or more. An error leaves the state unchanged.
    pub fn heartbeat(
        &mut self,
        setting: &Setting,
        rules: &FencingRules,
        request: &HeartbeatRequest,
        labels: &mut Labels,
    ) -> Result<HeartbeatAnswer, KafkaError> {
        let before = *self;
        let result = self.accept_heartbeat(setting, rules, request, labels);
        if result.is_err() {
            *self = before;
            // Mutant: `RefusalBumps` raises the group epoch, although a rejected request must change nothing.
            if setting.bugs.has(Mutant::RefusalBumps) {
                self.group_epoch += 1;
            }
        }
        result
    }

    fn accept_heartbeat(
        &mut self,
        setting: &Setting,
        rules: &FencingRules,
        request: &HeartbeatRequest,
        labels: &mut Labels,
    ) -> Result<HeartbeatAnswer, KafkaError> {
        // A joining member cannot own partitions (`docs/protocols/fencing.md` 2.1).
        if request.epoch == 0 && request.owned != Some(Partitions::NONE) {
            return Err(KafkaError::InvalidRequest);
        }
        let slot = self.find_or_create(setting, rules, request, labels)?;
        let index = usize::from(slot);
        assert!(self.members[index].exists(), "an accepted heartbeat has a member");
        assert!(self.assignment_epoch <= self.group_epoch, "a target is computed for an epoch that the group has had");
        // A change to the assignor's input raises the group epoch, which marks the target assignment as outdated
        // (`docs/protocols/fencing.md` 2.4).
        let subscription = self.members[index].topics;
        let topics = request.topics.unwrap_or(subscription);
        self.members[index].topics = topics;
        let changed = topics != subscription;
        let stale = self.noted_version != self.script_version;
        if changed || stale {
            labels.mark(match (changed, subscription) {
                (true, 0) => Label::BumpJoin,
                (true, _) => Label::BumpSubscription,
                (false, _) => Label::BumpMetadata,
            });
            self.group_epoch += 1;
            self.noted_version = self.script_version;
            self.cancel_reverted_run();
        }
        if self.assignment_epoch < self.group_epoch {
            self.update_target(setting, rules, labels);
        }
        // The rebalance timer runs only while the member must revoke partitions, because other members wait for them.
        let before = self.members[index];
        let reconciled = before.phase == Phase::Stable && before.epoch == self.assignment_epoch;
        if reconciled && !changed {
            labels.mark(Label::ReconcileSkipped);
        } else if reconcile(self, setting, rules, slot, request.owned, changed, labels) {
            let member = &mut self.members[index];
            member.armed = if member.phase == Phase::Unrevoked { member.epoch } else { 0 };
            member.heard = false;
            if !stores_assignment_epochs(rules) && setting.bounds.other.is_some() {
                // A broker older than 4.3 writes the member's record without assignment epochs
                // (`docs/protocols/fencing.md` 3.8).
                member.grant(member.owned(), MISSING);
            }
        } else {
            // The member is unchanged, so a running rebalance timer keeps its deadline and may now expire.
            // Mutant: `RebalanceRestarts` restarts the timer at every heartbeat, so it never expires.
            let member = &mut self.members[index];
            member.heard = member.armed != 0 && !setting.bugs.has(Mutant::RebalanceRestarts);
        }
        // The response includes the assignment if it changed, or if the client may have lost it.
        let member = &mut self.members[index];
        member.timed = true;
        // A changed assignment epoch also counts as a change, but only since 4.3, which introduced those epochs.
        let carries = request.epoch == 0
            || request.full
            // The client may have ignored the response that started its revocation.
            || rules.revocation_sent == RevocationSent::UntilRevoked && member.phase == Phase::Unrevoked
            || member.assigned != before.assigned
            // With KIP-1251, the assignment epochs are part of the assignment.
            || stores_assignment_epochs(rules)
                && member.assigned.iter().any(|p| member.since[usize::from(p)] != before.since[usize::from(p)]);
        labels.mark(if carries { Label::AnswerWithAssignment } else { Label::AnswerWithout });
        Ok(HeartbeatAnswer { epoch: member.epoch, assigned: carries.then_some(member.assigned) })
    }

    /// Returns the slot of the heartbeat's member after checking its ids and epoch. A join creates the member if
    /// necessary (`docs/protocols/fencing.md` 2.2).
    fn find_or_create(
        &mut self,
        setting: &Setting,

        rules: &FencingRules,
        request: &HeartbeatRequest,
        labels: &mut Labels,
    ) -> Result<u8, KafkaError> {
        let &HeartbeatRequest { slot, epoch, instance, .. } = request;
        if !self.group_exists() && epoch != 0 {
            return Err(KafkaError::GroupIdNotFound);
        }
        let known = (usize::from(slot) < MAX_SLOTS).then(|| self.members[usize::from(slot)]);
        let exists = known.is_some_and(|member| member.exists());
        let resident = if instance == 0 { None } else { self.static_member(instance) };
        let max_size = setting.bounds.max_size;
        // A full group readmits a static member with a known instance id (KAFKA-20601).
        let known_instance = resident.is_some() && rules.full_group_takes_successor;
        if !known_instance && max_size > 0 && !exists && self.slots().count() >= usize::from(max_size) {
            labels.mark(Label::GroupFull);
            return Err(KafkaError::GroupMaxSizeReached);
        }
        match (instance, epoch, resident) {
            (0, _, _) if !exists => {
                if epoch != 0 {
                    labels.mark(Label::MemberUnknown);
                    return Err(KafkaError::UnknownMemberId);
                }
                labels.mark(Label::MemberCreated);
                self.create(slot, instance);
                Ok(slot)
            }
            (0, _, _) => self.check_epoch(setting, rules, request, labels).map(|()| slot),
            (_, 0, None) => {
                labels.mark(Label::StaticCreated);
                if !exists {
                    self.create(slot, instance);
                }
                Ok(slot)
            }
            // Two running processes must not share an instance id.
            (_, 0, Some(resident)) if self.member(resident).epoch != AWAY => {
                // The fixed variant lets a static member repeat its own join, like a dynamic member. Kafka returns
                // `UNRELEASED_INSTANCE_ID` until the session expires.
                if resident == slot && rules.static_rejoin == StaticRejoin::Accepted {
                    return self.check_epoch(setting, rules, request, labels).map(|()| slot);
                }
                labels.mark(Label::StaticUnreleased);
                Err(KafkaError::UnreleasedInstanceId)
            }
            // A restarted static member takes over its partitions, which avoids a rebalance.
            (_, 0, Some(resident)) => {
                labels.mark(Label::StaticReplaced);
                self.replace(resident, slot);
                Ok(slot)
            }
            (_, _, None) => {
                labels.mark(Label::StaticUnknown);
                Err(KafkaError::UnknownMemberId)
            }
            // A newer process has taken over the instance id.
            (_, _, Some(resident)) if resident != slot => {
                labels.mark(Label::StaticFenced);
                Err(KafkaError::FencedInstanceId)
            }
            (_, _, Some(_)) => self.check_epoch(setting, rules, request, labels).map(|()| slot),
        }
    }

    fn create(&mut self, slot: u8, instance: u8) {
        assert!(!self.member(slot).exists(), "a new member must not erase the partitions of another");
        self.members[usize::from(slot)] = Member {
            epoch: 0,
            instance,
            // `mark` is the revocation epoch: variants that use it accept only commits above it. This value rejects
            // commits from an earlier member with the same id.
            mark: self.group_epoch,
            timed: true,
            ..Member::NONE
        };
    }

    /// Checks a heartbeat's member epoch (`docs/protocols/fencing.md` 2.3).
    fn check_epoch(
        &self,
        setting: &Setting,
        rules: &FencingRules,
        request: &HeartbeatRequest,
        labels: &mut Labels,
    ) -> Result<(), KafkaError> {
        let member = self.member(request.slot);
        assert!(member.exists(), "only a member has an epoch to compare");
        let fenced = Err(KafkaError::FencedMemberEpoch);
        let received = request.epoch;
        // Mutant: `RejoinFenced` fences a known member that rejoins, as releases with KAFKA-19233 do.
        let rejoins = rules.epoch_zero_rejoins && !setting.bugs.has(Mutant::RejoinFenced);
        // A client that was fenced or lost the response to its join knows no epoch, and must be able to return.
        if received == 0 && rejoins {
            labels.mark(Label::EpochZero);
            return Ok(());
        }
        // The coordinator has no record of this epoch, so the client's assignment cannot be trusted.
        if received > member.epoch {
            labels.mark(Label::EpochAbove);
            // Mutant: `NewerHeartbeat` accepts the unknown epoch.
            return if setting.bugs.has(Mutant::NewerHeartbeat) { Ok(()) } else { fenced };
        }
        if received == member.epoch {
            labels.mark(Label::EpochEqual);
            return Ok(());
        }
        // Mutant: `OlderHeartbeat` accepts every older epoch, without the checks below.
        if setting.bugs.has(Mutant::OlderHeartbeat) {
            return Ok(());
        }
        // One lost response leaves the client at the previous epoch. That is safe only if it reports no foreign partition.
        let refused = match request.owned {
            _ if received == 0 => Label::EpochZeroFenced,
            _ if received != member.previous => Label::EpochNotPrevious,
            None => Label::EpochPreviousSilent,
            Some(owned) if !owned.within(member.assigned) => Label::EpochPreviousForeign,
            Some(_) => {
                labels.mark(Label::EpochPrevious);
                return Ok(());
            }
        };
        // Before 4.2, epoch 0 is treated like any older epoch, so it passes if it is the previous epoch.
        if received == 0 && member.previous == 0 {
            labels.mark(Label::EpochPrevious);
            return Ok(());
        }
        labels.mark(refused);
        fenced
    }

    /// Moves the state and target of the static member `old` to the member id `new` (`docs/protocols/fencing.md` 2.7).
    fn replace(&mut self, old: u8, new: u8) {
        let (from, to) = (usize::from(old), usize::from(new));
        let mut member = self.members[from];
        assert!(member.epoch == AWAY, "only a static member that has left is replaced");
        member.epoch = 0;
        member.previous = 0;
        member.armed = 0;
        member.heard = false;
        self.members[from] = Member::NONE;
        self.members[to] = member;
        self.target[to] = self.target[from];
        if from != to {
            self.target[from] = Partitions::NONE;
            // Kafka moves a static member's part of a run to its new member id when it installs the result.
            self.run.target[to] = std::mem::replace(&mut self.run.target[from], Partitions::NONE);
        }
    }

    /// Ends the assignment interval, so that the next heartbeat can compute a new target (KIP-1263).
    pub fn expire_interval(&mut self, labels: &mut Labels) {
        labels.mark(Label::IntervalOver);
        self.interval_runs = false;
    }
}
