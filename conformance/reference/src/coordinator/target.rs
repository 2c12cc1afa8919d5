//! Computes a group's target assignment, and detects when it needs a new one (docs/protocols/fencing.md 2.4 and 2.10;
//! Kafka's `TargetAssignmentBuilder`).

use std::collections::{BTreeMap, BTreeSet};

use crate::coordinator::assignor::{Assignment, Assignor, Subscriber};
use crate::coordinator::config::ScriptedTarget;
use crate::coordinator::draft::{Context, Draft};
use crate::coordinator::error::ErrorCode;
use crate::coordinator::group::ConsumerGroup;
use crate::coordinator::mutant::Mutant;

/// Returns true if the assignment interval since the last target has not yet passed (KIP-1263). A group's first target
/// is never delayed.
pub(crate) fn is_delayed(context: &Context<'_>, group: &ConsumerGroup) -> bool {
    let last_ms = group.assignment_timestamp_ms();
    if context.rules.has_mutant(Mutant::TargetNeverRecomputed) && group.target_metadata.is_some() {
        // Mutant: keeps the first target forever.
        return true;
    }
    // Mutant: `AssignmentIntervalIgnored` never waits.
    context.config.assignment_interval_ms.is_some_and(|interval_ms| {
        last_ms != 0
            && context.rules.assignment_delay
            && context.assignor_now_ms < last_ms.saturating_add(interval_ms)
            && !context.rules.has_mutant(Mutant::AssignmentIntervalIgnored)
    })
}

/// Computes the target assignment for the current group epoch. Writes the members' changed targets and the new
/// assignment epoch.
pub(crate) fn compute(context: &Context<'_>, draft: &mut Draft<'_>) -> Result<(), ErrorCode> {
    let group = draft.group();
    let assignment = match context.script {
        Some((ScriptedTarget::Fail, _)) => return Err(ErrorCode::UnknownServerError),
        Some((ScriptedTarget::Assign(script), _)) => scripted(context, script),
        None => preferred_assignor(group).assign(&subscribers(context, group), &partition_counts(context)),
    };
    let epoch = group.group_epoch();
    let changed: Vec<_> = group
        .members
        .keys()
        .map(|id| (id.clone(), assignment.get(id).cloned().unwrap_or_default()))
        .filter(|(id, target)| group.target.get(id) != Some(target))
        .collect();
    for (member_id, target) in changed {
        draft.target_member(&member_id, &target)?;
    }
    draft.target_metadata(epoch, if context.rules.assignment_delay { context.assignor_now_ms } else { 0 })
}

fn scripted(
    context: &Context<'_>,
    script: &BTreeMap<crate::coordinator::MemberId, Vec<(crate::coordinator::TopicName, i32)>>,
) -> Assignment {
    script
        .iter()
        .map(|(member_id, partitions)| {
            let known =
                partitions.iter().filter_map(|(topic, partition)| context.topics.partition(topic.as_str(), *partition));
            (member_id.clone(), known.collect())
        })
        .collect()
}

fn subscribers(context: &Context<'_>, group: &ConsumerGroup) -> BTreeMap<crate::coordinator::MemberId, Subscriber> {
    group
        .members
        .iter()
        .map(|(id, member)| {
            let subscriber = Subscriber {
                instance_id: member.instance_id(),
                topics: group.subscribed_ids(member, context.topics),
                previous: group.target_of(id),
            };
            (id.clone(), subscriber)
        })
        .collect()
}

fn partition_counts(context: &Context<'_>) -> BTreeMap<crate::coordinator::records::Uuid, i32> {
    context.topics.iter().map(|(_, id, count)| (id, count)).collect()
}

/// Hashes the assignor's inputs other than the members: the subscribed topics, and the version of any target assignment
/// that a test has supplied. Returns 0 if there are none.
///
/// The group's record stores the hash. If a failover loses that record, the next heartbeat detects the change again.
pub(crate) fn metadata_hash(context: &Context<'_>, group: &ConsumerGroup) -> i64 {
    let topics = topics_hash(context, group);
    context.script.map_or(topics, |(_, version)| (version.cast_signed() << 32) | (topics & TOPIC_BITS))
}

/// Returns the metadata hash to store when members are removed (`GroupMetadataManager#consumerGroupFenceMembers`).
///
/// It covers the topics of the remaining members, so they cause no second epoch bump. A new test-supplied target
/// assignment stays pending until the next heartbeat.
pub(crate) fn hash_after_removal(context: &Context<'_>, group: &ConsumerGroup) -> i64 {
    let topics = topics_hash(context, group);
    context.script.map_or(topics, |_| (group.metadata_hash() & !TOPIC_BITS) | (topics & TOPIC_BITS))
}

/// The bits of the metadata hash that cover the topics, if a test has supplied the group's target assignment. The other
/// bits hold that assignment's version.
const TOPIC_BITS: i64 = 0xffff_ffff;

fn topics_hash(context: &Context<'_>, group: &ConsumerGroup) -> i64 {
    let names: BTreeSet<&str> = group.all_subscribed_names();
    let mut hash = 0_u64;
    for (name, id, count) in context.topics.iter() {
        if names.contains(name.as_str()) {
            hash = fnv(if hash == 0 { FNV_OFFSET } else { hash }, name.as_str().as_bytes());
            hash = fnv(hash, &id.0);
            hash = fnv(hash, &count.to_be_bytes());
        }
    }
    i64::from_ne_bytes(hash.to_ne_bytes())
}

const FNV_OFFSET: u64 = 0xcbf2_9ce4_8422_2325;

/// FNV-1a, which is short and gives the same result on every platform.
fn fnv(hash: u64, bytes: &[u8]) -> u64 {
    bytes.iter().fold(hash, |hash, byte| (hash ^ u64::from(*byte)).wrapping_mul(0x0000_0100_0000_01b3))
}

pub(crate) fn preferred_assignor(group: &ConsumerGroup) -> Assignor {
    let metadata = group.members.values().filter_map(|member| member.metadata.as_ref());
    Assignor::preferred(metadata.filter_map(|metadata| metadata.server_assignor.as_deref()))
}
