//! Replaces a static member when its instance rejoins with a new member id (docs/protocols/fencing.md 2.7).

use crate::coordinator::commit_check::Protocol;
use crate::coordinator::draft::{Context, Draft};
use crate::coordinator::error::ErrorCode;
use crate::coordinator::log::{Entry, Log};
use crate::coordinator::mutant::Mutant;
use crate::coordinator::names::{Epoch, GroupId, MemberId};
use crate::coordinator::reconciliation::CurrentAssignment;
use crate::coordinator::records::Record;

/// Moves the old member's subscription, state, partitions and assignment epochs to `new_id`, with member epoch 0. The
/// caller then handles the join as usual, which moves the successor to the target's epoch.
///
/// Fails with `UNRELEASED_INSTANCE_ID` if the old member has not left and both use the consumer protocol. This applies
/// even if the two ids are equal, which is a known Kafka hazard (docs/protocols/fencing.md 7). The old member's timers
/// keep running, and expire without effect.
pub(crate) fn replace(
    context: &Context<'_>,
    draft: &mut Draft<'_>,
    old_id: &MemberId,
    new_id: &MemberId,
    joiner: Protocol,
) -> Result<(), ErrorCode> {
    let rules = context.rules;
    // Before Kafka 4.4, an instance id can map to a member that no longer exists (KAFKA-20747).
    let old = draft.member(old_id).cloned().ok_or(ErrorCode::UnknownMemberId)?;
    let both_consumer = old.protocol() == Protocol::Consumer && joiner == Protocol::Consumer;
    let has_left = old.member_epoch() == Epoch::LEAVE_TEMPORARILY;
    // Mutant: `InstanceIdNeverUnreleased` replaces a member that is still active.
    if both_consumer && !has_left && !rules.has_mutant(Mutant::InstanceIdNeverUnreleased) {
        return Err(ErrorCode::UnreleasedInstanceId);
    }
    let target = draft.group().target_of(old_id);
    // Mutant: `ReplacedMemberStays` leaves the old member in the group.
    if !rules.has_mutant(Mutant::ReplacedMemberStays) {
        draft.remove_member(old_id)?;
    }
    draft.member_metadata(new_id, old.metadata_or_default())?;
    draft.target_member(new_id, &target)?;
    let current = if rules.has_mutant(Mutant::ReplacementForgetsAssignment) {
        // Mutant: the successor starts without partitions.
        CurrentAssignment::joining()
    } else {
        old.current_or_joining()
    };
    let successor = CurrentAssignment { member_epoch: Epoch::JOIN, previous_member_epoch: Epoch::JOIN, ..current };
    draft.current_assignment(new_id, &successor)
}

/// True if another member later joined with this member's instance id. Only [`Mutant::ReplacedMemberAccepted`] needs it.
pub(crate) fn has_successor(log: &Log, group_id: &GroupId, member_id: &MemberId) -> bool {
    let mut holders = log.entries().iter().filter_map(|(_, entry)| match entry {
        Entry::Record { record: Record::ConsumerGroupMemberMetadata { key, value: Some(value) }, .. }
            if key.group_id == group_id.as_str() =>
        {
            Some((key.member_id.as_str(), value.instance_id.as_deref()?))
        }
        _ => None,
    });
    let own = holders.find(|(holder, _)| *holder == member_id.as_str());
    own.is_some_and(|(member, instance)| holders.any(|(holder, held)| held == instance && holder != member))
}
