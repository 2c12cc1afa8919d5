//! Finds the member that sent a heartbeat, and decides if it may join or stay in the group
//! (docs/protocols/fencing.md 2.2).

use crate::coordinator::commit_check::Protocol;
use crate::coordinator::draft::{Context, Draft};
use crate::coordinator::epoch_check::epoch_check;
use crate::coordinator::error::ErrorCode;
use crate::coordinator::mutant::Mutant;
use crate::coordinator::names::{Epoch, InstanceId, MemberId};
use crate::coordinator::request::HeartbeatRequest;
use crate::coordinator::rules::FullGroup;
use crate::coordinator::static_member;

/// Checks the group size, member id, instance id and epoch of a heartbeat whose epoch is 0 or more. If a static member
/// joins under a known instance id, this also replaces the previous holder.
pub(crate) fn admit(
    context: &Context<'_>,
    draft: &mut Draft<'_>,
    request: &HeartbeatRequest,
    member_id: &MemberId,
) -> Result<(), ErrorCode> {
    check_size(context, draft, member_id, request.instance_id.as_ref())?;
    let owned = request.owned.as_ref();
    let Some(instance_id) = &request.instance_id else {
        return match draft.member(member_id) {
            Some(member) => epoch_check(context.rules, request.member_epoch, &member.current_or_joining(), owned),
            None if request.member_epoch == Epoch::JOIN => Ok(()),
            None => Err(ErrorCode::UnknownMemberId),
        };
    };
    let known = draft.group().static_members.get(instance_id).cloned();
    let takes_other_id = draft.member(member_id).is_some() && known.as_ref() != Some(member_id);
    if context.rules.refuses_other_instance_id && request.member_epoch == Epoch::JOIN && takes_other_id {
        return Err(ErrorCode::InvalidRequest);
    }
    match known {
        None if request.member_epoch == Epoch::JOIN => Ok(()),
        None => Err(ErrorCode::UnknownMemberId),
        // `ConsumerGroup#staticMember` throws if the instance id maps to a member that has left (KAFKA-20747).
        Some(known) if draft.member(&known).is_none() => Err(ErrorCode::UnknownMemberId),
        Some(known) if request.member_epoch == Epoch::JOIN && !rejoins(context, draft, &known, member_id) => {
            static_member::replace(context, draft, &known, member_id, Protocol::Consumer)
        }
        // Mutant: `InstanceIdNotFenced` does not notice that another member id now holds the instance id.
        Some(known) if known != *member_id && !context.rules.has_mutant(Mutant::InstanceIdNotFenced) => {
            Err(ErrorCode::FencedInstanceId)
        }
        Some(_) => match draft.member(member_id) {
            Some(member) => epoch_check(context.rules, request.member_epoch, &member.current_or_joining(), owned),
            None => Err(ErrorCode::UnknownMemberId),
        },
    }
}

/// True if the active holder of an instance id repeats its own join, and the rules treat that like a dynamic member's rejoin.
fn rejoins(context: &Context<'_>, draft: &Draft<'_>, holder: &MemberId, member_id: &MemberId) -> bool {
    context.rules.repeated_static_join
        && holder == member_id
        && draft.member(holder).is_some_and(|member| {
            member.protocol() == Protocol::Consumer && member.member_epoch() != Epoch::LEAVE_TEMPORARILY
        })
}

/// Rejects a new member if the group is full. Since Kafka 4.3.2, a static member with a known instance id is exempt,
/// because it replaces its predecessor.
pub(crate) fn check_size(
    context: &Context<'_>,
    draft: &Draft<'_>,
    member_id: &MemberId,
    instance_id: Option<&InstanceId>,
) -> Result<(), ErrorCode> {
    let group = draft.group();
    let takes_successors = context.rules.full_group == FullGroup::TakesSuccessors;
    let known = takes_successors && instance_id.is_some_and(|id| group.static_members.contains_key(id));
    let full = group.members.len() >= context.config.max_group_size;
    // Mutant: `GroupSizeUnlimited` ignores the limit.
    if full && !known && !group.members.contains_key(member_id) && !context.rules.has_mutant(Mutant::GroupSizeUnlimited)
    {
        return Err(ErrorCode::GroupMaxSizeReached);
    }
    Ok(())
}
