//! Errors from replaying the coordinator's log.

use crate::coordinator::names::{Epoch, MemberId, TopicPartition};

/// A record is inconsistent with the state that the earlier records produced.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ReplayError {
    /// A partition is assigned to a member while another member owns it at the same or a newer epoch.
    #[error("partition {} of topic {:?} is given away while {holder} has it at epoch {epoch}", partition.partition, partition.topic_id)]
    AlreadyHeld {
        /// The partition that would have two owners.
        partition: TopicPartition,
        /// The current owner.
        holder: MemberId,
        /// The current owner's member epoch.
        epoch: Epoch,
    },
    /// A member releases a partition that it does not own. Only the mutant [`super::Mutant::ReplayRefusesTakeover`]
    /// reports this.
    #[error("partition {} of topic {:?} is released by a member that does not have it", partition.partition, partition.topic_id)]
    NotHeld {
        /// The released partition.
        partition: TopicPartition,
    },
    /// A group, target assignment or member is deleted before the records that depend on it.
    #[error("the tombstone of {0} came while parts of it are there")]
    OutOfOrder(
        /// The group id or member id in the tombstone.
        String,
    ),
    /// A tombstone deletes something that does not exist. Only the mutant [`super::Mutant::ReplayRefusesAbsent`]
    /// reports this.
    #[error("the tombstone of {0} came without anything to delete")]
    Absent(
        /// The group id or member id in the tombstone.
        String,
    ),
    /// A consumer group's record follows a classic group's record with no tombstone in between (KAFKA-21117).
    #[error("group {0} is not a consumer group")]
    NotConsumerGroup(
        /// The group id.
        String,
    ),
}
