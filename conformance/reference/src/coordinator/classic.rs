//! Members of a consumer group that use the classic protocol (docs/protocols/fencing.md 2.11). Kafka has such members
//! while a group migrates between the two protocols.
//!
//! A classic member's generation is its member epoch. `JoinGroup` acts as a full heartbeat, and `REBALANCE_IN_PROGRESS`
//! makes the member rejoin.

use std::collections::BTreeSet;

use crate::coordinator::commit_check::Protocol;
use crate::coordinator::draft::{Context, Draft, TimerAction};
use crate::coordinator::error::ErrorCode;
use crate::coordinator::group::Member;
use crate::coordinator::heartbeat::{before_downgrade, session_timeout_ms, steady};
use crate::coordinator::leave;
use crate::coordinator::membership::check_size;
use crate::coordinator::mutant::Mutant;
use crate::coordinator::names::{Epoch, InstanceId, MemberId, TopicPartition};
use crate::coordinator::reconciliation::MemberState;
use crate::coordinator::records::{ClassicMemberMetadata, ConsumerGroupMemberMetadataValue};
use crate::coordinator::request::{
    ClassicHeartbeatRequest, JoinGroupRequest, JoinGroupResponse, LeaveGroupRequest, SyncGroupRequest,
};
use crate::coordinator::static_member;
use crate::coordinator::timers::TimerKind;

/// Handles `JoinGroup` like a full heartbeat. The owned partitions come from the member's subscription.
pub(crate) fn join(
    context: &Context<'_>,
    draft: &mut Draft<'_>,
    request: &JoinGroupRequest,
) -> Result<JoinGroupResponse, ErrorCode> {
    let Some(protocol) = request.protocols.first() else { return Err(ErrorCode::InconsistentGroupProtocol) };
    let is_first = request.member_id.is_empty();
    let member_id = if is_first {
        request.new_member_id.clone().filter(|id| !id.is_empty()).ok_or(ErrorCode::InvalidRequest)?
    } else {
        request.member_id.clone()
    };
    check_size(context, draft, &member_id, request.instance_id.as_ref())?;
    // The group may become a classic group again, which needs an assignor that all its members support.
    let all_support = |name: &String| {
        let mut others =
            draft.group().members.values().filter_map(|it| it.metadata.as_ref()?.classic_member_metadata.as_ref());
        others.all(|other| other.supported_protocols.iter().any(|it| it.name == *name))
    };
    if !request.protocols.iter().any(|it| all_support(&it.name)) {
        return Err(ErrorCode::InconsistentGroupProtocol);
    }
    let known = request.instance_id.as_ref().map(|id| draft.group().static_members.get(id).cloned());
    let is_last_consumer = |replaced: &MemberId| {
        let consumers =
            draft.group().members.iter().filter(|(_, it)| it.metadata_or_default().classic_member_metadata.is_none());
        consumers.map(|(id, _)| id).eq([replaced])
    };
    let downgrades = context.config.downgrades && known.iter().flatten().any(is_last_consumer);
    match known {
        Some(None) if !is_first => return Err(ErrorCode::UnknownMemberId),
        Some(Some(known)) if is_first => {
            static_member::replace(context, draft, &known, &member_id, Protocol::Classic)?;
        }
        Some(Some(known)) if known != member_id => return Err(ErrorCode::FencedInstanceId),
        // An unknown dynamic member is created: after `MEMBER_ID_REQUIRED` a client joins with an id that is not stored yet.
        _ => {}
    }

    let before = draft.member(&member_id).map_or_default(Member::metadata_or_default);
    let metadata = ConsumerGroupMemberMetadataValue {
        instance_id: request.instance_id.as_ref().map(|id| id.as_str().to_owned()).or(before.instance_id),
        subscribed_topic_names: request.topics.iter().map(|name| name.as_str().to_owned()).collect(),
        subscribed_topic_regex: Some(String::new()),
        rebalance_timeout_ms: request.rebalance_timeout_ms,
        classic_member_metadata: Some(ClassicMemberMetadata {
            session_timeout_ms: request.session_timeout_ms,
            supported_protocols: request.protocols.clone(),
        }),
        ..before
    };
    let current = if downgrades {
        before_downgrade(context, draft, &member_id, metadata, &request.owned)?
    } else {
        steady(context, draft, &member_id, metadata, Some(&request.owned))?
    };
    draft.timers.push(TimerAction::Cancel { member_id: member_id.clone(), kind: TimerKind::Join });
    draft.timers.push(TimerAction::Arm {
        member_id: member_id.clone(),
        kind: TimerKind::Sync,
        delay_ms: i64::from(request.rebalance_timeout_ms),
        epoch: None,
    });
    Ok(JoinGroupResponse { member_id, generation: current.member_epoch, protocol: protocol.name.clone() })
}

/// Handles `SyncGroup`. Returns the assigned partitions, unless the member must rejoin to reach a newer target
/// assignment.
pub(crate) fn sync(
    context: &Context<'_>,
    draft: &mut Draft<'_>,
    request: &SyncGroupRequest,
) -> Result<BTreeSet<TopicPartition>, ErrorCode> {
    let member = classic_member(context, draft, &request.member_id, request.instance_id.as_ref(), request.generation)?;
    let current = member.current_or_joining();
    let is_behind = draft.group().assignment_epoch() > current.member_epoch && current.state != MemberState::Unrevoked;
    // Mutant: `ClassicMemberNotRebalanced` returns the outdated assignment.
    if is_behind && !context.rules.has_mutant(Mutant::ClassicMemberNotRebalanced) {
        let delay_ms = i64::from(member.metadata_or_default().rebalance_timeout_ms);
        draft.timers.push(await_join(&request.member_id, delay_ms));
        return Err(ErrorCode::RebalanceInProgress);
    }
    let session = restart_session(context, &request.member_id, &member.metadata_or_default());
    draft.timers.push(session);
    draft.timers.push(TimerAction::Cancel { member_id: request.member_id.clone(), kind: TimerKind::Sync });
    Ok(current.assigned.into_keys().collect())
}

/// Handles `Heartbeat`. Returns `REBALANCE_IN_PROGRESS` if rejoining would move the member towards its target
/// assignment.
///
/// The session timer restarts even then. This is the only error after which the caller still applies the timer changes
/// that the handler collected.
pub(crate) fn heartbeat(
    context: &Context<'_>,
    draft: &mut Draft<'_>,
    request: &ClassicHeartbeatRequest,
) -> Result<(), ErrorCode> {
    let member = classic_member(context, draft, &request.member_id, request.instance_id.as_ref(), request.generation)?;
    let current = member.current_or_joining();
    let metadata = member.metadata_or_default();
    let group = draft.group();
    let all_free = || {
        group
            .target_of(&request.member_id)
            .iter()
            .all(|p| current.assigned.contains_key(p) || group.partition_epochs.is_free(*p))
    };
    let rebalances = current.member_epoch < group.assignment_epoch()
        || current.state == MemberState::Unrevoked
        || (current.state == MemberState::Unreleased && all_free());
    draft.timers.push(restart_session(context, &request.member_id, &metadata));
    if rebalances {
        draft.timers.push(await_join(&request.member_id, i64::from(metadata.rebalance_timeout_ms)));
        return Err(ErrorCode::RebalanceInProgress);
    }
    Ok(())
}

fn restart_session(
    context: &Context<'_>,
    member_id: &MemberId,
    metadata: &ConsumerGroupMemberMetadataValue,
) -> TimerAction {
    let delay_ms = session_timeout_ms(context.config.session_timeout_ms, metadata);
    TimerAction::Arm { member_id: member_id.clone(), kind: TimerKind::Session, delay_ms, epoch: None }
}

/// Starts the join timer unless it is running, so that repeated heartbeats cannot extend the deadline.
fn await_join(member_id: &MemberId, delay_ms: i64) -> TimerAction {
    TimerAction::ArmIfIdle { member_id: member_id.clone(), kind: TimerKind::Join, delay_ms }
}

/// Handles `LeaveGroup`. Removes all valid members with one group epoch bump, and returns an error code per member.
pub(crate) fn leave_group(
    context: &Context<'_>,
    draft: &mut Draft<'_>,
    request: &LeaveGroupRequest,
) -> Result<Vec<ErrorCode>, ErrorCode> {
    let mut going: Vec<MemberId> = Vec::new();
    let mut errors = Vec::new();
    for (member_id, instance_id) in &request.members {
        let found = leaver(draft, member_id, instance_id.as_ref())
            .and_then(|id| if going.contains(&id) { Err(ErrorCode::UnknownMemberId) } else { Ok(id) });
        match found {
            Ok(id) => {
                going.push(id);
                errors.push(ErrorCode::None);
            }
            Err(error) => errors.push(error),
        }
    }
    if !going.is_empty() {
        leave::remove(context, draft, &going)?;
    }
    Ok(errors)
}

/// Checks one member that a `LeaveGroup` request names. It may use either group protocol. With an instance id, an
/// administrator may leave the member id empty.
fn leaver(draft: &Draft<'_>, member_id: &MemberId, instance_id: Option<&InstanceId>) -> Result<MemberId, ErrorCode> {
    match instance_id {
        None => draft.member(member_id).map(|_| member_id.clone()).ok_or(ErrorCode::UnknownMemberId),
        Some(instance_id) => match draft.group().static_members.get(instance_id) {
            None => Err(ErrorCode::UnknownMemberId),
            Some(known) if !member_id.is_empty() && known != member_id => Err(ErrorCode::FencedInstanceId),
            Some(known) => Ok(known.clone()),
        },
    }
}

/// Finds the sender of a `SyncGroup` or `Heartbeat` request, and checks its instance id and generation.
fn classic_member<'a>(
    context: &Context<'_>,
    draft: &'a Draft<'_>,
    member_id: &MemberId,
    instance_id: Option<&InstanceId>,
    generation: Epoch,
) -> Result<&'a Member, ErrorCode> {
    if let Some(instance_id) = instance_id {
        match draft.group().static_members.get(instance_id) {
            None => return Err(ErrorCode::UnknownMemberId),
            Some(known) if known != member_id => return Err(ErrorCode::FencedInstanceId),
            Some(_) => {}
        }
    }
    let member = draft
        .member(member_id)
        .filter(|member| member.protocol() == Protocol::Classic)
        .ok_or(ErrorCode::UnknownMemberId)?;
    // Mutant: `GenerationNotChecked` accepts any generation.
    if member.member_epoch() != generation && !context.rules.has_mutant(Mutant::GenerationNotChecked) {
        return Err(ErrorCode::IllegalGeneration);
    }
    Ok(member)
}
