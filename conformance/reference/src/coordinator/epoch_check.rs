//! Checks a heartbeat's member epoch (docs/protocols/fencing.md 2.3; Kafka's
//! `GroupMetadataManager#throwIfConsumerGroupMemberEpochIsInvalid`).
//!
//! The check tolerates one lost response. It accepts the previous epoch if every partition that the member reports is
//! still assigned to it.

use std::collections::BTreeSet;

use crate::coordinator::error::ErrorCode;
use crate::coordinator::mutant::Mutant;
use crate::coordinator::names::{Epoch, TopicPartition};
use crate::coordinator::reconciliation::CurrentAssignment;
use crate::coordinator::rules::{EpochZero, Rules};

/// Accepts a heartbeat with epoch `received`, or returns [`ErrorCode::FencedMemberEpoch`].
///
/// `owned` is the set of partitions that the heartbeat reports, or `None` if the field is absent. A negative epoch
/// means a leave, which the caller handles. Here it would count as an older epoch.
pub fn epoch_check(
    rules: &Rules,
    received: Epoch,
    member: &CurrentAssignment,
    owned: Option<&BTreeSet<TopicPartition>>,
) -> Result<(), ErrorCode> {
    let fenced = Err(ErrorCode::FencedMemberEpoch);
    // Mutant: `RejoinFenced` treats epoch 0 like any older epoch (KAFKA-19233).
    let zero_rejoins = rules.epoch_zero == EpochZero::Rejoins && !rules.has_mutant(Mutant::RejoinFenced);
    if received == Epoch::JOIN && zero_rejoins {
        // A client rejoins with epoch 0 after it has dropped its partitions, or if its join response was lost.
        Ok(())
    } else if received > member.member_epoch {
        // The member has not reached this epoch according to our log, so the client's assignment is unknown.
        // Mutant: `NewerHeartbeatAccepted` accepts it.
        if rules.has_mutant(Mutant::NewerHeartbeatAccepted) { Ok(()) } else { fenced }
    } else if received == member.member_epoch || rules.has_mutant(Mutant::AnyOlderHeartbeat) {
        // The client is up to date.
        // Mutant: `AnyOlderHeartbeat` also accepts every older epoch.
        Ok(())
    } else if received != member.previous_member_epoch {
        // One lost response cannot explain an epoch older than the previous one.
        fenced
    } else {
        // The response with the new epoch was lost. That is harmless if the client holds only assigned partitions.
        match owned {
            Some(owned) if owned.iter().all(|p| counts_as_assigned(rules, member, p)) => Ok(()),
            // Mutant: accepts a client that holds partitions that are no longer assigned to it.
            Some(_) if rules.has_mutant(Mutant::EpochCheckIgnoresOwned) => Ok(()),
            // Mutant: accepts a client that does not report its partitions.
            None if rules.has_mutant(Mutant::EpochCheckAcceptsAbsentOwned) => Ok(()),
            Some(_) | None => fenced,
        }
    }
}

fn counts_as_assigned(rules: &Rules, member: &CurrentAssignment, partition: &TopicPartition) -> bool {
    // Mutant: `EpochCheckCountsPending` also counts partitions pending revocation.
    member.assigned.contains_key(partition)
        || (rules.has_mutant(Mutant::EpochCheckCountsPending) && member.pending_revocation.contains_key(partition))
}
