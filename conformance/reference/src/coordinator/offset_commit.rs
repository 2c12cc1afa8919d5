//! Decides `OffsetCommit` and `TxnOffsetCommit` requests (docs/protocols/fencing.md 3.1, 3.2 and 3.4; Kafka's
//! `OffsetMetadataManager#commitOffset` and `#commitTransactionalOffset`).

use crate::coordinator::classic_group;
use crate::coordinator::commit_check::{CommitCall, CommitMember, CommitValidator, commit_check};
use crate::coordinator::config::Config;
use crate::coordinator::error::ErrorCode;
use crate::coordinator::mutant::Mutant;
use crate::coordinator::names::{Epoch, GroupId, InstanceId, MemberId, TopicName, TopicPartition};
use crate::coordinator::reconciliation::MemberState;
use crate::coordinator::records::{OffsetCommitKey, OffsetCommitValue, Record};
use crate::coordinator::request::{
    CommitPartition, CommitResponse, NamedPartition, OffsetCommitRequest, TopicRef, TxnOffsetCommitRequest,
};
use crate::coordinator::rules::{CommitCheck, Rules, TxnErrors};
use crate::coordinator::state::State;
use crate::coordinator::topics::Topics;

/// The fields that `OffsetCommit` and `TxnOffsetCommit` have in common.
pub(crate) struct Commit<'a> {
    group_id: Option<&'a GroupId>,
    member_id: &'a MemberId,
    instance_id: Option<&'a InstanceId>,
    epoch: Epoch,
    transactional: bool,
    api_version: i16,
    partitions: &'a [CommitPartition],
}

impl<'a> From<&'a OffsetCommitRequest> for Commit<'a> {
    fn from(request: &'a OffsetCommitRequest) -> Self {
        Self {
            group_id: request.group_id.as_ref(),
            member_id: &request.member_id,
            instance_id: request.instance_id.as_ref(),
            epoch: request.member_epoch,
            transactional: false,
            api_version: request.api_version,
            partitions: &request.partitions,
        }
    }
}

impl<'a> From<&'a TxnOffsetCommitRequest> for Commit<'a> {
    fn from(request: &'a TxnOffsetCommitRequest) -> Self {
        Self {
            group_id: Some(&request.group_id),
            member_id: &request.member_id,
            instance_id: request.instance_id.as_ref(),
            epoch: request.member_epoch,
            transactional: true,
            api_version: request.api_version,
            partitions: &request.partitions,
        }
    }
}

/// The coordinator state that a commit reads.
pub(crate) struct CommitContext<'a> {
    pub(crate) rules: &'a Rules,
    pub(crate) config: &'a Config,
    pub(crate) topics: &'a Topics,
    pub(crate) state: &'a State,
    pub(crate) classic_group: Option<&'a classic_group::Group>,
    pub(crate) now_ms: i64,
    /// The member's revocation epoch, which only `CommitCheck::RevocationEpoch` uses.
    pub(crate) revocation_epoch: Option<Epoch>,
    /// True if the `ReplacedMemberAccepted` mutant is active and the sender is a replaced static member.
    pub(crate) replaced: bool,
}

/// The records and results of an accepted commit.
#[derive(Default)]
pub(crate) struct CommitDecision {
    pub(crate) records: Vec<Record>,
    /// One result per partition of the request.
    pub(crate) partitions: Vec<(TopicRef, i32, ErrorCode)>,
    /// Rejected partitions that the `OversizedMetadataLeavesPending` mutant leaves pending (KAFKA-16371).
    pub(crate) phantoms: Vec<NamedPartition>,
    /// The error of a request that the `PartialCommit` mutant stores in part.
    pub(crate) refused: Option<ErrorCode>,
}

impl CommitDecision {
    pub(crate) fn response(&self) -> CommitResponse {
        CommitResponse { partitions: self.partitions.clone() }
    }
}

/// A requested partition whose topic name and id are both known.
struct Resolved<'a> {
    name: TopicName,
    partition: TopicPartition,
    request: &'a CommitPartition,
}

/// Returns the records and a result per partition, or an error for the whole request.
pub(crate) fn commit(context: &CommitContext<'_>, commit: &Commit<'_>) -> Result<CommitDecision, ErrorCode> {
    let resolved: Vec<Result<Resolved<'_>, ErrorCode>> =
        commit.partitions.iter().map(|partition| resolve(context.topics, partition)).collect();
    let mut decision = CommitDecision::default();

    // If every partition is unknown, the broker responds without involving the coordinator, so no epoch is checked.
    let validator = if resolved.iter().any(Result::is_ok) { Some(admit(context, commit)?) } else { None };
    // `admit` has rejected a missing group id, if any partition needs one.
    let group_id = commit.group_id.cloned().unwrap_or_default();
    for (request, resolved) in commit.partitions.iter().zip(resolved) {
        let error = match (resolved, &validator) {
            (Err(error), _) => error,
            (Ok(resolved), Some(validator)) => {
                match commit_partition(context, &group_id, &resolved, *validator, commit, &mut decision) {
                    Ok(error) => error,
                    // Mutant: the request fails, but the offsets of the partitions before the rejected one are still
                    // stored.
                    Err(error) if context.rules.has_mutant(Mutant::PartialCommit) => {
                        decision.refused = Some(error);
                        return Ok(decision);
                    }
                    Err(error) => return Err(error),
                }
            }
            (Ok(_), None) => ErrorCode::UnknownServerError,
        };
        decision.partitions.push((request.topic.clone(), request.partition, error));
    }
    Ok(decision)
}

/// Looks up the partition, as the broker does before it passes the request to the coordinator.
fn resolve<'a>(topics: &Topics, request: &'a CommitPartition) -> Result<Resolved<'a>, ErrorCode> {
    let (name, topic_id) = match &request.topic {
        TopicRef::Name(name) => (name.clone(), topics.id(name.as_str()).ok_or(ErrorCode::UnknownTopicOrPartition)?),
        TopicRef::Id(id) => (topics.name(*id).ok_or(ErrorCode::UnknownTopicId)?.clone(), *id),
    };
    let count = topics.partition_count(name.as_str()).unwrap_or(0);
    if request.partition < 0 || request.partition >= count {
        return Err(ErrorCode::UnknownTopicOrPartition);
    }
    Ok(Resolved { name, partition: TopicPartition { topic_id, partition: request.partition }, request })
}

/// Checks the request as a whole, and returns the validator for its partitions.
fn admit<'a>(context: &CommitContext<'a>, commit: &Commit<'_>) -> Result<CommitValidator<'a>, ErrorCode> {
    let rules = context.rules;
    let group_id = commit.group_id.ok_or(ErrorCode::InvalidGroupId)?;
    let call = CommitCall {
        member_id: commit.member_id,
        instance_id: commit.instance_id,
        epoch: commit.epoch,
        transactional: commit.transactional,
        api_version: commit.api_version,
    };
    if let Some(group) = context.classic_group {
        return group.check_commit(rules.bugs, &call).map(|()| CommitValidator::AcceptAll);
    }
    let Some(group) = context.state.groups.get(group_id) else {
        let simple = context.state.offsets.has_any(group_id);
        let outcome = match (simple, commit.epoch < Epoch::JOIN) {
            // A consumer with manual assignment, or an admin client, has no epoch. Its commit creates or updates a
            // simple group, which only stores offsets.
            (_, true) => Ok(()),
            // Mutant: creates the group for a commit that has an epoch.
            (false, false) if rules.has_mutant(Mutant::CommitCreatesGroup) => Ok(()),
            // An epoch implies membership, but the group does not exist. Clients before version 9 expect the older
            // error.
            (false, false) if commit.transactional || commit.api_version >= 9 => Err(ErrorCode::GroupIdNotFound),
            (false, false) => Err(ErrorCode::IllegalGeneration),
            // A simple group has no members.
            (true, false) => Err(ErrorCode::UnknownMemberId),
        };
        return outcome.map(|()| CommitValidator::AcceptAll).map_err(|error| client_error(rules, commit, error));
    };
    let member = group.members.get(commit.member_id);
    if member.is_none() && context.replaced && commit.epoch >= Epoch::JOIN {
        // Mutant: accepts the commit of a replaced static member.
        return Ok(CommitValidator::AcceptAll);
    }
    let current = member.and_then(|member| member.current.as_ref());
    let member = member.map(|member| CommitMember {
        member_epoch: member.member_epoch(),
        protocol: member.protocol(),
        assigned: current.map_or(&NOTHING, |current| &current.assigned),
        pending_revocation: current.map_or(&NOTHING, |current| &current.pending_revocation),
        revocation_epoch: context.revocation_epoch,
    });
    // A newer target may have given a released partition to another member, although this member's epoch is unchanged.
    let is_behind = member.as_ref().is_some_and(|member| member.member_epoch < group.assignment_epoch());
    let is_revoking = current.is_some_and(|current| current.state == MemberState::Unrevoked);
    let needs_ownership = rules.ownership_while_behind && is_behind || rules.ownership_while_revoking && is_revoking;
    let rules = &match rules.commit_check {
        CommitCheck::AssignmentEpoch if needs_ownership => {
            Rules { commit_check: CommitCheck::AssignmentEpochOwned, ..rules.clone() }
        }
        _ => rules.clone(),
    };
    commit_check(rules, group.members.is_empty(), member, &call).map_err(|error| client_error(rules, commit, error))
}

static NOTHING: std::collections::BTreeMap<TopicPartition, Epoch> = std::collections::BTreeMap::new();

/// Checks one partition and adds its record. `Ok` holds the partition's error code, and `Err` fails the whole request.
fn commit_partition(
    context: &CommitContext<'_>,
    group_id: &GroupId,
    resolved: &Resolved<'_>,
    validator: CommitValidator<'_>,
    commit: &Commit<'_>,
    decision: &mut CommitDecision,
) -> Result<ErrorCode, ErrorCode> {
    let rules = context.rules;
    let request = resolved.request;
    // Oversized metadata fails only this partition, and skips its epoch check.
    // Mutant: `MetadataLimitIgnored` stores it anyway.
    let metadata = request.metadata.clone().unwrap_or_default();
    let too_large = metadata.encode_utf16().count() > context.config.offset_metadata_max_size;
    if too_large && !rules.has_mutant(Mutant::MetadataLimitIgnored) {
        if rules.has_mutant(Mutant::OversizedMetadataLeavesPending) {
            // Mutant: the rejected partition stays pending forever (KAFKA-16371).
            decision.phantoms.push(NamedPartition { topic: resolved.name.clone(), partition: request.partition });
        }
        return Ok(ErrorCode::OffsetMetadataTooLarge);
    }
    // A stale epoch for any partition fails the whole request, and nothing is written.
    if let Err(error) = validator.check(resolved.partition) {
        let error = client_error(rules, commit, error);
        // Mutant: `CommitFencedByPartition` fails only this partition.
        return if rules.has_mutant(Mutant::CommitFencedByPartition) { Ok(error) } else { Err(error) };
    }
    // Mutant: `LeaderEpochLost` stores the offset without its leader epoch.
    decision.records.push(Record::OffsetCommit {
        key: OffsetCommitKey {
            group_id: group_id.as_str().to_owned(),
            topic: resolved.name.as_str().to_owned(),
            partition: request.partition,
            legacy: false,
        },
        value: Some(OffsetCommitValue {
            offset: request.offset,
            leader_epoch: if rules.has_mutant(Mutant::LeaderEpochLost) { -1 } else { request.leader_epoch },
            metadata,
            commit_timestamp_ms: context.now_ms,
            expire_timestamp_ms: -1,
            topic_id: resolved.partition.topic_id,
        }),
    });
    Ok(ErrorCode::None)
}

/// Maps an error to one that the client understands. Before `TxnOffsetCommit` version 6 (KIP-1319), a producer gets
/// `ILLEGAL_GENERATION` for both a stale epoch and an unknown group.
fn client_error(rules: &Rules, commit: &Commit<'_>, error: ErrorCode) -> ErrorCode {
    let newer = rules.txn_errors == TxnErrors::StaleMemberEpoch && commit.api_version >= 6;
    match error {
        ErrorCode::StaleMemberEpoch | ErrorCode::GroupIdNotFound if commit.transactional && !newer => {
            ErrorCode::IllegalGeneration
        }
        other => other,
    }
}
