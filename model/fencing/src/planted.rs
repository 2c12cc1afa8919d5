//! The mutants of the commit check. They change its inputs or its result here, so that [`check_partition`] has only Kafka's logic.

use fencepost_terms::variants::CommitCheck;

use super::commit::check_partition;
use super::coordinator::Member;
use super::labels::Labels;
use super::mutant::Mutant;
use super::partitions::Partitions;
use fencepost_engine::parts::bugs::Bugs;

/// True if [`check_partition`] accepts the commit's epoch, unless a mutant changes that.
#[inline]
pub(super) fn accepts_partition(
    bugs: Bugs<Mutant>,
    check: CommitCheck,
    member: &Member,
    epoch: i8,
    partition: u8,
    others: Partitions,
    labels: &mut Labels,
) -> bool {
    if bugs.is_empty() || epoch >= member.epoch {
        // `NewerAccepted` accepts an epoch of which the coordinator has no record.
        return check_partition(check, member, epoch, partition, others, labels).is_ok()
            || epoch > member.epoch && bugs.has(Mutant::NewerAccepted);
    }
    let mut seen = *member;
    // `PendingRefused` treats a partition that is pending revocation as released.
    if bugs.has(Mutant::PendingRefused) {
        (seen.assigned, seen.pending) = (member.assigned.minus(member.pending), Partitions::NONE);
    }
    // `EpochIgnored` accepts an epoch from an earlier ownership, and `OffByOne` rejects the assignment epoch itself.
    let since = &mut seen.since[usize::from(partition)];
    *since = if bugs.has(Mutant::EpochIgnored) { i8::MIN } else { *since + i8::from(bugs.has(Mutant::OffByOne)) };
    // `OwnershipIgnored` accepts a partition that the member does not own.
    let checks_ownership = matches!(check, CommitCheck::AssignmentEpoch | CommitCheck::AssignmentEpochOwned);
    check_partition(check, &seen, epoch, partition, others, labels).is_ok()
        || bugs.has(Mutant::OwnershipIgnored) && checks_ownership && !seen.owned().contains(partition)
}
