//! Handles `OffsetFetch` (docs/protocols/fencing.md 3.6; Kafka's `OffsetMetadataManager#fetchOffsets`).
//!
//! A member's fetch must have exactly its member epoch. KIP-1251 relaxed only the check for commits.

use crate::coordinator::commit_check::Protocol;
use crate::coordinator::error::ErrorCode;
use crate::coordinator::group::ConsumerGroup;
use crate::coordinator::mutant::Mutant;
use crate::coordinator::names::Epoch;
use crate::coordinator::records::Uuid;
use crate::coordinator::request::{FetchResponse, FetchedOffset, NamedPartition, OffsetFetchRequest};
use crate::coordinator::rules::Rules;
use crate::coordinator::state::State;
use crate::coordinator::topics::Topics;

/// Reads offsets from `state`. The caller passes the latest state if the request requires stable offsets, and otherwise
/// the state as of the high watermark.
pub(crate) fn fetch(
    rules: &Rules,
    topics: &Topics,
    state: &State,
    request: &OffsetFetchRequest,
) -> Result<FetchResponse, ErrorCode> {
    // An unknown group is not an error; it just has no offsets. A group that only stores offsets has no member to
    // check.
    if let Some(group) = state.groups.get(&request.group_id) {
        check(rules, group, request)?;
    }
    let all: Vec<NamedPartition>;
    let partitions = if let Some(partitions) = &request.partitions {
        partitions
    } else {
        all = state.offsets.committed(&request.group_id).map(|(partition, _)| partition.clone()).collect();
        &all
    };
    Ok(FetchResponse {
        partitions: partitions.iter().map(|partition| fetch_one(rules, topics, state, request, partition)).collect(),
    })
}

fn check(rules: &Rules, group: &ConsumerGroup, request: &OffsetFetchRequest) -> Result<(), ErrorCode> {
    let epoch = request.member_epoch;
    if request.member_id.is_none() && epoch < Epoch::JOIN {
        return Ok(());
    }
    let Some(member) = request.member_id.as_ref().and_then(|id| group.members.get(id)) else {
        // Mutant: accepts an unknown member.
        let passes = rules.has_mutant(Mutant::FetchAcceptsUnknownMember);
        return if passes { Ok(()) } else { Err(ErrorCode::UnknownMemberId) };
    };
    // Mutant: `FetchUnchecked` accepts an older epoch, and `FetchNotFenced` accepts any epoch.
    let older_passes = rules.has_mutant(Mutant::FetchUnchecked) && epoch < member.member_epoch();
    if epoch == member.member_epoch() || older_passes || rules.has_mutant(Mutant::FetchNotFenced) {
        return Ok(());
    }
    Err(match member.protocol() {
        Protocol::Consumer => ErrorCode::StaleMemberEpoch,
        Protocol::Classic => ErrorCode::IllegalGeneration,
    })
}

fn fetch_one(
    rules: &Rules,
    topics: &Topics,
    state: &State,
    request: &OffsetFetchRequest,
    partition: &NamedPartition,
) -> FetchedOffset {
    let none = FetchedOffset {
        partition: partition.clone(),
        offset: -1,
        leader_epoch: -1,
        metadata: String::new(),
        error: ErrorCode::None,
    };
    let unstable = request.require_stable && state.offsets.is_pending(&request.group_id, partition);
    // Mutant: `UnstableOffsetAnswered` returns an offset that the open transaction may replace.
    if unstable && !rules.has_mutant(Mutant::UnstableOffsetAnswered) {
        return FetchedOffset { error: ErrorCode::UnstableOffsetCommit, ..none };
    }
    // A recreated topic must not inherit the old one's offset. A fetch of all offsets names no topic id to compare with.
    let requested = if request.partitions.is_some() { topics.id(partition.topic.as_str()) } else { None };
    let same_topic = |stored: Uuid| stored == Uuid::ZERO || requested.is_none_or(|id| id == stored);
    match state.offsets.committed_at(&request.group_id, partition).filter(|stored| same_topic(stored.value.topic_id)) {
        Some(stored) => FetchedOffset {
            offset: stored.value.offset,
            leader_epoch: stored.value.leader_epoch,
            metadata: stored.value.metadata.clone(),
            ..none
        },
        None => none,
    }
}
