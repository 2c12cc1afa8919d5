//! Errors from replaying the coordinator's log.

use crate::coordinator::names::{Epoch, MemberId, TopicPartition};

/// A record that does not fit the state before it.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum ReplayError {
    /// A partition is given to a member while another has it at an epoch that is not older.
    #[error("partition {} of topic {:?} is given away while {holder} has it at epoch {epoch}", partition.partition, partition.topic_id)]
    AlreadyHeld {
        /// The partition.
        partition: TopicPartition,
        /// Who has it.
        holder: MemberId,
        /// The member epoch at which it has it.
        epoch: Epoch,
    },
    /// A partition is released by a member that does not have it. A slip: see [`super::Mutation::ReplayRefusesTakeover`].
    #[error("partition {} of topic {:?} is released by a member that does not have it", partition.partition, partition.topic_id)]
    NotHeld {
        /// The partition.
        partition: TopicPartition,
    },
    /// A tombstone came before those that have to precede it.
    #[error("the tombstone of {0} came while parts of it are there")]
    OutOfOrder(
        /// What was to be deleted.
        String,
    ),
    /// A tombstone for something that is not there. A slip: see [`super::Mutation::ReplayRefusesAbsent`].
    #[error("the tombstone of {0} came without anything to delete")]
    Absent(
        /// What was to be deleted.
        String,
    ),
    /// A consumer group's record follows a classic group's record with no tombstone in between (KAFKA-21117).
    #[error("group {0} is not a consumer group")]
    NotConsumerGroup(
        /// The group id.
        String,
    ),
}
