//! The checks that fence a classic group's former members (docs/protocols/fencing.md 6.2).

use super::group::{Group, Phase};
use crate::bugs::Bugs;
use crate::coordinator::commit_check::CommitCall;
use crate::coordinator::error::ErrorCode;
use crate::coordinator::mutant::Mutant;
use crate::coordinator::names::{Epoch, InstanceId, MemberId};

impl Group {
    /// Kafka's `ClassicGroup#validateMember`.
    pub(super) fn check_member(&self, member_id: &MemberId, instance_id: Option<&InstanceId>) -> Result<(), ErrorCode> {
        match instance_id.map(|instance_id| self.holder_of(instance_id)) {
            // The instance has restarted, and this is its previous process.
            Some(Some(holder)) if holder != member_id => Err(ErrorCode::FencedInstanceId),
            Some(Some(_)) => Ok(()),
            None if self.members.contains_key(member_id) => Ok(()),
            Some(None) | None => Err(ErrorCode::UnknownMemberId),
        }
    }

    pub(super) fn check_generation(&self, generation: Epoch) -> Result<(), ErrorCode> {
        if generation == self.generation { Ok(()) } else { Err(ErrorCode::IllegalGeneration) }
    }

    /// The checks of `GroupCoordinator#doCommitOffsets` and `#doTxnCommitOffsets` in Kafka 2.8.
    fn check_given_ids(&self, call: &CommitCall<'_>) -> Result<(), ErrorCode> {
        let known_instance = call.instance_id.filter(|instance_id| self.holder_of(instance_id).is_some());
        if !call.transactional || !call.member_id.is_empty() || known_instance.is_some() {
            self.check_member(call.member_id, known_instance)?;
        }
        if call.transactional && call.epoch < Epoch::JOIN { Ok(()) } else { self.check_generation(call.epoch) }
    }

    /// Kafka's `ClassicGroup#validateOffsetCommit`. The coordinator cannot read assignments, so it checks no partition.
    pub(crate) fn check_commit(&self, bugs: Bugs<Mutant>, call: &CommitCall<'_>) -> Result<(), ErrorCode> {
        let has_generation = call.epoch >= Epoch::JOIN;
        // An empty group has no owner to protect, so an administrator or a consumer with manual assignment may commit.
        if !has_generation && self.phase == Phase::Empty {
            return Ok(());
        }
        if call.transactional && bugs.has(Mutant::ClassicTransactionNotChecked) {
            return Ok(());
        }
        if bugs.has(Mutant::ClassicPartialChecks) {
            self.check_given_ids(call)?;
        } else if has_generation || !call.member_id.is_empty() || call.instance_id.is_some() {
            match self.check_member(call.member_id, call.instance_id) {
                Err(ErrorCode::UnknownMemberId) if bugs.has(Mutant::ClassicMemberNotChecked) => {}
                Err(ErrorCode::FencedInstanceId) if bugs.has(Mutant::ClassicInstanceNotChecked) => {}
                checked => checked?,
            }
            if !bugs.has(Mutant::ClassicGenerationNotChecked) {
                self.check_generation(call.epoch)?;
            }
        } else if !call.transactional && !bugs.has(Mutant::ClassicAnonymousCommit) {
            // Only a producer from before KIP-447 has a reason to commit for a live group without naming a member.
            return Err(ErrorCode::UnknownMemberId);
        }
        let is_rebalancing = match self.phase {
            // The member has the new generation but not its assignment, so it may commit a partition that has moved.
            Phase::CompletingRebalance => !bugs.has(Mutant::ClassicCommitWhileCompleting),
            // The members still own their partitions, and commit them before they rejoin.
            Phase::PreparingRebalance => bugs.has(Mutant::ClassicCommitRefusedWhilePreparing),
            Phase::Empty | Phase::Stable => false,
        };
        // Kafka does not apply this check to a transactional commit.
        if is_rebalancing && !call.transactional { Err(ErrorCode::RebalanceInProgress) } else { Ok(()) }
    }
}
