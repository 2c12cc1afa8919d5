//! The controller's checks of an `AlterPartition` request, in which a leader proposes a new ISR
//! (docs/protocols/replication.md 4.7; Kafka's `ReplicationControlManager#validateAlterPartitionData` and
//! `#ineligibleReplicasForIsr`; KIP-497, KIP-841 and KIP-903).

use super::election::PartitionState;
use super::error::ErrorCode;
use super::message::AlterPartitionRequest;
use super::metadata::Registrations;
use super::mutant::Mutant;
use super::names::{BrokerEpoch, BrokerId};
use crate::bugs::Bugs;

/// Returns the error of the first check that fails. There is only one partition, so it is never unknown.
pub fn validate_alter_partition(
    state: &PartitionState,
    brokers: &Registrations,
    requester: BrokerId,
    request: &AlterPartitionRequest,
    bugs: Bugs<Mutant>,
) -> Result<(), ErrorCode> {
    let registered = brokers.get(requester).map(|broker| broker.broker_epoch);
    let members = || request.isr.keys();
    match () {
        // The sender has restarted since it sent the request, so its view of the followers is obsolete.
        () if registered != Some(request.broker_epoch) => Err(ErrorCode::StaleBrokerEpoch),
        // Mutant: fences a leader that is ahead of this controller (KAFKA-14154).
        () if request.leader_epoch > state.leader_epoch && bugs.has(Mutant::StaleControllerFences) => {
            Err(ErrorCode::FencedLeaderEpoch)
        }
        // Only a newer controller can have issued a higher epoch, so the leader must retry there.
        () if request.leader_epoch > state.leader_epoch => Err(ErrorCode::NotController),
        // Mutant: treats a higher partition epoch as a failed compare-and-set (KAFKA-14154).
        () if request.partition_epoch > state.partition_epoch && bugs.has(Mutant::StaleControllerFences) => {
            Err(ErrorCode::InvalidUpdateVersion)
        }
        // A higher partition epoch also comes from a newer controller.
        () if request.partition_epoch > state.partition_epoch => Err(ErrorCode::NotController),
        // There has been an election since the request.
        () if request.leader_epoch < state.leader_epoch => Err(ErrorCode::FencedLeaderEpoch),
        // Only the leader may change the ISR.
        () if state.leader != Some(requester) => Err(ErrorCode::InvalidRequest),
        // The proposal is based on an outdated ISR, and could undo a later change.
        // Mutant: `PartitionEpochIgnored` accepts it.
        () if request.partition_epoch < state.partition_epoch && !bugs.has(Mutant::PartitionEpochIgnored) => {
            Err(ErrorCode::InvalidUpdateVersion)
        }
        // The ISR must consist of replicas, and must include the leader.
        () if !members().all(|member| state.replicas.contains(member)) => Err(ErrorCode::InvalidRequest),
        () if !request.isr.contains_key(&requester) => Err(ErrorCode::InvalidRequest),
        // A leader that is recovering from an unclean election must be the only member.
        () if !request.recovered && request.isr.len() > 1 => Err(ErrorCode::InvalidRequest),
        // Only an unclean election can start a recovery.
        () if !request.recovered && !state.recovering => Err(ErrorCode::InvalidRequest),
        // A member that is down or has restarted could be elected without the committed records.
        () if request.isr.iter().any(|(member, epoch)| !may_be_member(brokers, *member, *epoch, bugs)) => {
            Err(ErrorCode::IneligibleReplica)
        }
        () => Ok(()),
    }
}

/// Returns true if the broker is active and has not restarted since the leader saw it with broker epoch `epoch`.
fn may_be_member(brokers: &Registrations, member: BrokerId, epoch: BrokerEpoch, bugs: Bugs<Mutant>) -> bool {
    // Mutant: `BrokerEpochIgnored` admits a restarted broker, and `FencedReplicaJoins` a fenced one.
    let same =
        |registered| epoch == BrokerEpoch::UNKNOWN || epoch == registered || bugs.has(Mutant::BrokerEpochIgnored);
    (brokers.is_active(member) || bugs.has(Mutant::FencedReplicaJoins))
        && brokers.get(member).is_some_and(|broker| same(broker.broker_epoch))
}
