//! Handles `ConsumerGroupHeartbeat` (docs/protocols/fencing.md 2.4; Kafka's
//! `GroupMetadataManager#consumerGroupHeartbeat`). A classic member's `JoinGroup` shares most of this code.

use std::collections::BTreeSet;

use crate::coordinator::draft::{Context, Draft, TimerAction};
use crate::coordinator::error::ErrorCode;
use crate::coordinator::group::ConsumerGroup;
use crate::coordinator::membership;
use crate::coordinator::mutant::Mutant;
use crate::coordinator::names::{Epoch, MemberId, TopicPartition};
use crate::coordinator::reconciliation::{CurrentAssignment, Inputs, MemberState, Subscription, reconcile};
use crate::coordinator::records::{ConsumerGroupMemberMetadataValue, RecordFormat};
use crate::coordinator::request::{HeartbeatRequest, HeartbeatResponse};
use crate::coordinator::rules::PreferredAssignor;
use crate::coordinator::target::{self, preferred_assignor};
use crate::coordinator::timers::TimerKind;

/// Handles a heartbeat with an epoch of 0 or more. The caller has validated the request, and has found or created the
/// group.
pub(crate) fn heartbeat(
    context: &Context<'_>,
    draft: &mut Draft<'_>,
    request: &HeartbeatRequest,
    member_id: &MemberId,
) -> Result<HeartbeatResponse, ErrorCode> {
    membership::admit(context, draft, request, member_id)?;
    let joins = request.member_epoch == Epoch::JOIN;
    if joins && context.rules.has_mutant(Mutant::RejoinForgetsAssignment) && draft.member(member_id).is_some() {
        // Mutant: a member that rejoins loses its epoch and partitions.
        draft.current_assignment(member_id, &CurrentAssignment::joining())?;
    }

    let before = draft.member(member_id).map(crate::coordinator::group::Member::current_or_joining);
    let metadata = overlay(draft, request, member_id);
    let current = steady(context, draft, member_id, metadata, request.owned.as_ref())?;

    let is_full = request.rebalance_timeout_ms != -1
        && (request.subscribed_topic_names.is_some() || request.subscribed_topic_regex.is_some())
        && request.owned.is_some();
    let changed = before.is_none_or(|before| assignment_differs(context.rules.record_format, &before, &current));
    // After a join or a full heartbeat, the client may have missed a response, so the assignment is sent again.
    // Mutant: `AssignmentNotSent` sends it only after a join.
    let repeats = context.rules.repeats_revocation && current.state == MemberState::Unrevoked;
    let sends = joins || repeats || ((is_full || changed) && !context.rules.has_mutant(Mutant::AssignmentNotSent));
    Ok(HeartbeatResponse {
        member_id: member_id.clone(),
        member_epoch: current.member_epoch,
        heartbeat_interval_ms: context.config.heartbeat_interval_ms,
        assignment: sends.then(|| current.assigned.keys().copied().collect()),
    })
}

/// Compares the assigned partitions, and also their assignment epochs if the record format has them.
fn assignment_differs(format: RecordFormat, before: &CurrentAssignment, after: &CurrentAssignment) -> bool {
    match format {
        RecordFormat::WithAssignmentEpochs => before.assigned != after.assigned,
        RecordFormat::WithoutAssignmentEpochs => !before.assigned.keys().eq(after.assigned.keys()),
    }
}

/// Returns the stored member metadata, updated with the fields that the request sets. The member then uses the consumer
/// protocol.
fn overlay(draft: &Draft<'_>, request: &HeartbeatRequest, member_id: &MemberId) -> ConsumerGroupMemberMetadataValue {
    let mut metadata =
        draft.member(member_id).map_or_else(new_member, crate::coordinator::group::Member::metadata_or_default);
    if let Some(instance_id) = &request.instance_id {
        metadata.instance_id = Some(instance_id.as_str().to_owned());
    }
    if let Some(rack_id) = &request.rack_id {
        metadata.rack_id = Some(rack_id.clone());
    }
    if request.rebalance_timeout_ms != -1 {
        metadata.rebalance_timeout_ms = request.rebalance_timeout_ms;
    }
    if let Some(names) = &request.subscribed_topic_names {
        metadata.subscribed_topic_names = names.iter().map(|name| name.as_str().to_owned()).collect();
    }
    if let Some(regex) = &request.subscribed_topic_regex {
        metadata.subscribed_topic_regex = Some(regex.clone());
    }
    if let Some(assignor) = &request.server_assignor {
        metadata.server_assignor = Some(assignor.clone());
    }
    metadata.classic_member_metadata = None;
    metadata
}

/// Returns a new member's default metadata. Kafka stores an empty regex for a member that has none.
fn new_member() -> ConsumerGroupMemberMetadataValue {
    ConsumerGroupMemberMetadataValue {
        rebalance_timeout_ms: -1,
        subscribed_topic_regex: Some(String::new()),
        ..Default::default()
    }
}

/// Applies an accepted heartbeat or classic join. Updates the member and the group epoch, computes a target assignment
/// if one is due, reconciles the member, and restarts its timers.
///
/// Adds the member to the group if it is new. Returns its resulting assignment.
pub(crate) fn steady(
    context: &Context<'_>,
    draft: &mut Draft<'_>,
    member_id: &MemberId,
    metadata: ConsumerGroupMemberMetadataValue,
    owned: Option<&BTreeSet<TopicPartition>>,
) -> Result<CurrentAssignment, ErrorCode> {
    let subscription = update_member(context, draft, member_id, metadata)?;

    // A target assignment from an older group epoch is outdated, but the assignment interval can delay the next one.
    let group = draft.group();
    let is_due = group.assignment_epoch() < group.group_epoch();
    if is_due && !target::is_delayed(context, group) {
        target::compute(context, draft)?;
    }
    advance(context, draft, member_id, subscription, owned)
}

/// Like [`steady`], for the request after which the group is downgraded. It computes no target assignment, and leaves the
/// member as it is if the classic group will rebalance (`GroupMetadataManager#classicGroupJoinToConsumerGroup`).
pub(crate) fn before_downgrade(
    context: &Context<'_>,
    draft: &mut Draft<'_>,
    member_id: &MemberId,
    metadata: ConsumerGroupMemberMetadataValue,
    owned: &BTreeSet<TopicPartition>,
) -> Result<CurrentAssignment, ErrorCode> {
    let generation = draft.group().group_epoch();
    let subscription = update_member(context, draft, member_id, metadata)?;
    if draft.group().rebalances_after_downgrade(context.rules, generation) {
        return Ok(current_of(draft, member_id));
    }
    advance(context, draft, member_id, subscription, Some(owned))
}

fn current_of(draft: &Draft<'_>, member_id: &MemberId) -> CurrentAssignment {
    draft
        .member(member_id)
        .map_or_else(CurrentAssignment::joining, crate::coordinator::group::Member::current_or_joining)
}

/// Moves the member one step towards its target, and writes a record only if that changes it.
fn advance(
    context: &Context<'_>,
    draft: &mut Draft<'_>,
    member_id: &MemberId,
    subscription: Subscription,
    owned: Option<&BTreeSet<TopicPartition>>,
) -> Result<CurrentAssignment, ErrorCode> {
    let before = current_of(draft, member_id);
    let after = reconciled(context, draft.group(), member_id, &before, subscription, owned)?;
    if after != before {
        draft.current_assignment(member_id, &after)?;
        note_revocation_epoch(draft, member_id, &before, &after);
    }
    restart_timers(context, draft, member_id, &before, &after);
    Ok(draft.member(member_id).map_or(after, crate::coordinator::group::Member::current_or_joining))
}

/// Writes the member's metadata if it changed. Bumps the group epoch if an input of the assignor changed.
fn update_member(
    context: &Context<'_>,
    draft: &mut Draft<'_>,
    member_id: &MemberId,
    metadata: ConsumerGroupMemberMetadataValue,
) -> Result<Subscription, ErrorCode> {
    let old = draft.member(member_id).and_then(|member| member.metadata.clone());
    let old_names: &[String] = old.as_ref().map_or(&[], |old| &old.subscribed_topic_names);
    let old_regex = subscribed_regex(old.as_ref());
    let new_regex = subscribed_regex(Some(&metadata));
    let names_changed = *old_names != *metadata.subscribed_topic_names;
    let regex_changed = old_regex != new_regex;
    let preferred = preferred_assignor(draft.group());

    if old.as_ref() != Some(&metadata) {
        draft.member_metadata(member_id, metadata)?;
    }
    if regex_changed
        && let Some(unused) = &old_regex
        && draft.group().regexes.contains_key(unused)
        && !draft.group().regex_is_used_by_others(unused, member_id)
    {
        draft.regular_expression(unused, None)?;
    }

    // An unresolved regex bumps the group epoch later, when it is resolved.
    let regex_resolved =
        regex_changed && new_regex.as_ref().is_none_or(|regex| draft.group().regexes.contains_key(regex));
    let assignor_changed = context.rules.preferred_assignor == PreferredAssignor::BumpsGroupEpoch
        && preferred != preferred_assignor(draft.group());
    // Mutant: `SubscriptionChangeUnnoticed` does not bump the group epoch for a new subscription.
    let subscription_bumps =
        (names_changed || regex_resolved) && !context.rules.has_mutant(Mutant::SubscriptionChangeUnnoticed);
    let mut bumps = subscription_bumps || assignor_changed;
    let mut hash = draft.group().metadata_hash();
    if bumps || context.refresh {
        let now = target::metadata_hash(context, draft.group());
        bumps |= now != hash;
        hash = now;
    }
    if bumps {
        let epoch = draft.group().group_epoch().next();
        draft.group_metadata(epoch, hash)?;
    }
    Ok(if names_changed || regex_changed { Subscription::Changed } else { Subscription::Unchanged })
}

/// Returns the member's subscribed regex. An empty string means none.
fn subscribed_regex(metadata: Option<&ConsumerGroupMemberMetadataValue>) -> Option<String> {
    metadata.and_then(|metadata| metadata.subscribed_topic_regex.clone()).filter(|regex| !regex.is_empty())
}

/// Returns the member's assignment after one reconciliation step.
fn reconciled(
    context: &Context<'_>,
    group: &ConsumerGroup,
    member_id: &MemberId,
    before: &CurrentAssignment,
    subscription: Subscription,
    owned: Option<&BTreeSet<TopicPartition>>,
) -> Result<CurrentAssignment, ErrorCode> {
    let target_epoch = group.assignment_epoch();
    if subscription == Subscription::Unchanged && before.is_reconciled_to(target_epoch) {
        return Ok(before.clone());
    }
    let empty = BTreeSet::new();
    let subscribed = group.members.get(member_id).map_or_default(|member| group.subscribed_ids(member, context.topics));
    // Mutant: `PendingIsFree` grants a partition before its owner has revoked it.
    let inputs = Inputs {
        target_epoch,
        target: group.target.get(member_id).unwrap_or(&empty),
        owned,
        is_free: &|partition| {
            group.partition_epochs.is_free(partition)
                || (context.rules.has_mutant(Mutant::PendingIsFree) && is_pending(group, partition))
        },
        is_subscribed: &|topic_id| subscribed.contains(&topic_id),
        subscription,
    };
    reconcile(context.rules, before, &inputs)
}

/// Returns true if any member has this partition pending revocation.
fn is_pending(group: &ConsumerGroup, partition: TopicPartition) -> bool {
    let mut assignments = group.members.values().filter_map(|member| member.current.as_ref());
    assignments.any(|current| current.pending_revocation.contains_key(&partition))
}

/// Tracks the member's revocation epoch for `CommitCheck::RevocationEpoch`.
///
/// A member that leaves UNREVOKED for a new epoch revoked a partition at its old epoch. A joining member gets the epoch
/// before its first one, because it owned nothing then.
fn note_revocation_epoch(
    draft: &mut Draft<'_>,
    member_id: &MemberId,
    before: &CurrentAssignment,
    after: &CurrentAssignment,
) {
    let joined = before.member_epoch == Epoch::JOIN;
    let leaves_unrevoked = before.state == MemberState::Unrevoked && after.member_epoch != before.member_epoch;
    if joined {
        draft.revocation_epochs.push((member_id.clone(), Epoch(after.member_epoch.0.saturating_sub(1))));
    } else if leaves_unrevoked {
        draft.revocation_epochs.push((member_id.clone(), before.member_epoch));
    }
}

/// Restarts the session timer. If the assignment changed, also restarts the rebalance timer of an UNREVOKED member, or
/// cancels it for any other.
fn restart_timers(
    context: &Context<'_>,
    draft: &mut Draft<'_>,
    member_id: &MemberId,
    before: &CurrentAssignment,
    after: &CurrentAssignment,
) {
    let rules = context.rules;
    let Some(member) = draft.member(member_id) else { return };
    let metadata = member.metadata_or_default();
    let is_new = before.member_epoch == Epoch::JOIN;
    let mut timers = Vec::new();
    if metadata.classic_member_metadata.is_some() {
        // The join and sync timers bound a classic member's rebalance (`GroupMetadataManager#maybeReconcile`).
    } else if after.state == MemberState::Unrevoked {
        // Mutant: `RebalanceTimerRestarted` lets every heartbeat extend the deadline (KAFKA-16249).
        if after != before || rules.has_mutant(Mutant::RebalanceTimerRestarted) {
            timers.push(TimerAction::Arm {
                member_id: member_id.clone(),
                kind: TimerKind::Rebalance,
                delay_ms: i64::from(metadata.rebalance_timeout_ms),
                epoch: Some(after.member_epoch),
            });
        }
    } else if after != before && !rules.has_mutant(Mutant::RebalanceTimerNotCancelled) {
        // Mutant: `RebalanceTimerNotCancelled` leaves the timer running after the revocation.
        timers.push(TimerAction::Cancel { member_id: member_id.clone(), kind: TimerKind::Rebalance });
    }
    // Mutant: `SessionNotRestarted` starts the session timer only when the member joins.
    if is_new || !rules.has_mutant(Mutant::SessionNotRestarted) {
        timers.push(TimerAction::Arm {
            member_id: member_id.clone(),
            kind: TimerKind::Session,
            delay_ms: session_timeout_ms(context.config.session_timeout_ms, &metadata),
            epoch: None,
        });
    }
    draft.timers.extend(timers);
}

/// Returns a classic member's own session timeout, or `default_ms` for a member of the consumer protocol.
pub(crate) fn session_timeout_ms(default_ms: i64, metadata: &ConsumerGroupMemberMetadataValue) -> i64 {
    metadata.classic_member_metadata.as_ref().map_or(default_ms, |classic| i64::from(classic.session_timeout_ms))
}
