//! Leaving a group, permanently or temporarily, and removing members (docs/protocols/fencing.md 2.6 and 2.8).

use std::collections::BTreeMap;

use crate::coordinator::draft::{Context, Draft, TimerAction};
use crate::coordinator::error::ErrorCode;
use crate::coordinator::mutant::Mutant;
use crate::coordinator::names::{Epoch, InstanceId, MemberId};
use crate::coordinator::reconciliation::CurrentAssignment;
use crate::coordinator::request::{HeartbeatRequest, HeartbeatResponse};
use crate::coordinator::rules::EmptyGroup;
use crate::coordinator::target;

/// Handles a heartbeat with epoch -1 (leave) or -2 (leave temporarily). There is no epoch check, so a delayed leave
/// removes a member that has since rejoined. This is a known Kafka hazard (docs/protocols/fencing.md 7).
pub(crate) fn leave(
    context: &Context<'_>,
    draft: &mut Draft<'_>,
    request: &HeartbeatRequest,
) -> Result<HeartbeatResponse, ErrorCode> {
    let member_id = match &request.instance_id {
        None if draft.member(&request.member_id).is_some() => request.member_id.clone(),
        None => return Err(ErrorCode::UnknownMemberId),
        Some(instance_id) => static_leaver(context, draft, instance_id, &request.member_id)?,
    };
    if request.member_epoch == Epoch::LEAVE_TEMPORARILY {
        leave_temporarily(context, draft, &member_id)?;
    } else {
        remove(context, draft, std::slice::from_ref(&member_id))?;
    }
    Ok(HeartbeatResponse {
        member_id,
        member_epoch: request.member_epoch,
        heartbeat_interval_ms: context.config.heartbeat_interval_ms,
        assignment: None,
    })
}

/// Returns the member that holds the instance id, if it is the request's sender.
fn static_leaver(
    context: &Context<'_>,
    draft: &Draft<'_>,
    instance_id: &InstanceId,
    member_id: &MemberId,
) -> Result<MemberId, ErrorCode> {
    match draft.group().static_members.get(instance_id).filter(|known| draft.member(known).is_some()) {
        None => Err(ErrorCode::UnknownMemberId),
        // Mutant: `LeaveIgnoresMemberId` lets a replaced member remove its successor.
        Some(known) if known != member_id && !context.rules.has_mutant(Mutant::LeaveIgnoresMemberId) => {
            Err(ErrorCode::FencedInstanceId)
        }
        Some(known) => Ok(known.clone()),
    }
}

/// Marks a static member as temporarily away. It keeps its assigned partitions with assignment epoch 0, and its
/// partitions pending revocation become free. The group epoch stays the same, and the session timer keeps running.
fn leave_temporarily(context: &Context<'_>, draft: &mut Draft<'_>, member_id: &MemberId) -> Result<(), ErrorCode> {
    let Some(member) = draft.member(member_id) else { return Err(ErrorCode::UnknownMemberId) };
    let current = member.current_or_joining();
    // Kafka resets the assignment epochs, which lets a member that returns with the same id commit with any older epoch.
    // Mutant: keeps them, although the rules reset them.
    let keeps_epochs =
        context.rules.leave_keeps_epochs || context.rules.has_mutant(Mutant::StaticLeaveKeepsAssignmentEpochs);
    let assigned = current.assigned.iter().map(|(&p, &a)| (p, if keeps_epochs { a } else { Epoch(0) })).collect();
    // Mutant: keeps the partitions pending revocation, so no other member can get them.
    let keeps_pending = context.rules.has_mutant(Mutant::LeaveKeepsPending);
    let pending_revocation = if keeps_pending { current.pending_revocation } else { BTreeMap::new() };
    let left = CurrentAssignment { member_epoch: Epoch::LEAVE_TEMPORARILY, assigned, pending_revocation, ..current };
    draft.current_assignment(member_id, &left)
}

/// Writes the members' tombstones and bumps the group epoch once. If the group becomes empty, its assignment epoch
/// catches up with the group epoch (KAFKA-20442).
pub(crate) fn remove(context: &Context<'_>, draft: &mut Draft<'_>, member_ids: &[MemberId]) -> Result<(), ErrorCode> {
    for member_id in member_ids {
        let regex = draft.member(member_id).and_then(|member| member.metadata_or_default().subscribed_topic_regex);
        draft.remove_member(member_id)?;
        if let Some(regex) = regex
            && draft.group().regexes.contains_key(&regex)
            && !draft.group().regex_is_used_by_others(&regex, member_id)
        {
            draft.regular_expression(&regex, None)?;
        }
        draft.timers.push(TimerAction::CancelAll { member_id: member_id.clone() });
    }
    let (epoch, hash) = (draft.group().group_epoch().next(), target::hash_after_removal(context, draft.group()));
    // Mutant: `RemovalWithoutBump` keeps the group epoch, so the freed partitions are not reassigned.
    if !context.rules.has_mutant(Mutant::RemovalWithoutBump) {
        draft.group_metadata(epoch, hash)?;
    }
    // Mutant: `EmptyGroupLags` leaves the assignment epoch behind.
    let catches_up =
        context.rules.empty_group == EmptyGroup::CatchesUp && !context.rules.has_mutant(Mutant::EmptyGroupLags);
    if draft.group().members.is_empty() && catches_up {
        draft.target_metadata(draft.group().group_epoch(), 0)?;
    }
    Ok(())
}
