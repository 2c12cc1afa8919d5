//! Formats the parts of a fencing trace for reports and `show`.
//!
//! Stored expectation lists contain the text of answers, messages, states and outcomes, so that text must not change.

use std::collections::{BTreeMap, BTreeSet};

use fencepost_fixtures::names::{InstanceName, MemberName, MessageName, ProducerName, TopicPartition};
use fencepost_fixtures::open::fencing::{
    Answer, Call, ClassicRequest, Completion, Given, GivenMember, GroupPhase, GroupState, MemberPhase, MemberState,
    Offset, Operation, Outcome, State, Timer, TransactionResult,
};

pub(super) use self::operation as setup;
use super::Partitions;
pub(super) use crate::protocols::formatting::never as message;
use crate::protocols::formatting::{joined, option};

/// Formats partitions as `t-0 t-1`, or `nothing`.
fn partitions<'a>(partitions: impl IntoIterator<Item = &'a TopicPartition>) -> String {
    joined(partitions, " ", "nothing")
}

/// Formats partitions with their assignment epochs as `t-0@2 t-1@4`, or `nothing`.
fn with_epochs(partitions: &Partitions) -> String {
    joined(partitions.iter().map(|(partition, epoch)| format!("{partition}@{epoch}")), " ", "nothing")
}

fn offset(&Offset { offset, leader_epoch, metadata_bytes }: &Offset) -> String {
    let epoch = if leader_epoch == -1 { String::new() } else { format!(" (leader epoch {leader_epoch})") };
    let metadata = if metadata_bytes == 0 { String::new() } else { format!(" ({metadata_bytes} B of metadata)") };
    format!("{offset}{epoch}{metadata}")
}

fn offsets(offsets: &BTreeMap<TopicPartition, Offset>) -> String {
    joined(offsets.iter().map(|(partition, at)| format!("{partition} = {}", offset(at))), ", ", "nothing")
}

fn member(name: &MemberName) -> &str {
    if name.as_str().is_empty() { "nobody" } else { name.as_str() }
}

fn instance(instance: Option<&InstanceName>) -> String {
    instance.map(|instance| format!(", instance `{instance}`")).unwrap_or_default()
}

fn version(version: Option<i16>) -> String {
    option(", version ", version)
}

fn request(id: Option<&MessageName>) -> String {
    id.map(|id| format!(" ({id})")).unwrap_or_default()
}

fn reported(owned: Option<&BTreeSet<TopicPartition>>) -> String {
    option(", owns ", owned.map(partitions))
}

fn shares(assignment: &BTreeMap<MemberName, BTreeSet<TopicPartition>>) -> String {
    joined(assignment.iter().map(|(name, gets)| format!("{name} gets {}", partitions(gets))), ", ", "empty")
}

fn classic(what: &str, asked: &ClassicRequest) -> String {
    format!(
        "{what} from {}, generation {}{}{}{}",
        member(&asked.member),
        asked.generation,
        instance(asked.instance.as_ref()),
        option(", as leader: ", asked.assignment.as_ref().map(shares)),
        request(asked.id.as_ref())
    )
}

/// An operation, as in `commit from a, epoch 2: t-1 = 50`.
pub(crate) fn operation(operation: &Operation) -> String {
    match operation {
        Operation::Target(target) => format!("target assignment: {}", shares(target)),
        Operation::Topics(topics) => {
            let topics = topics.iter().map(|(topic, count)| format!("{topic} with {count} partitions"));
            format!("topics: {}", joined(topics, ", ", "none"))
        }
        Operation::Heartbeat(heartbeat) => {
            let mut text = format!("heartbeat from {}, epoch {}", member(&heartbeat.member), heartbeat.epoch);
            text += &reported(heartbeat.owned.as_ref());
            text += &instance(heartbeat.instance.as_ref());
            text += &option(", subscribes to ", heartbeat.topics.as_ref().map(|topics| joined(topics, " ", "nothing")));
            text += &option(", rebalance timeout ", heartbeat.rebalance_timeout_ms.map(|ms| format!("{ms} ms")));
            text += &option(", assignor ", heartbeat.assignor.as_ref());
            text + &version(heartbeat.version) + &request(heartbeat.id.as_ref())
        }
        Operation::Leave(leave) => format!(
            "{} leaves, epoch {}{}{}",
            member(&leave.member),
            leave.epoch,
            instance(leave.instance.as_ref()),
            request(leave.id.as_ref())
        ),
        Operation::Commit(commit) => format!(
            "commit from {}, epoch {}: {}{}{}{}",
            member(&commit.member),
            commit.epoch,
            offsets(&commit.offsets),
            instance(commit.instance.as_ref()),
            version(commit.version),
            request(commit.id.as_ref())
        ),
        Operation::TxnCommit(commit) => format!(
            "{}transactional commit by {} for {}, epoch {}: {}{}{}{}",
            if commit.late { "late " } else { "" },
            commit.producer,
            member(&commit.member),
            commit.epoch,
            offsets(&commit.offsets),
            instance(commit.instance.as_ref()),
            version(commit.version),
            request(commit.id.as_ref())
        ),
        Operation::EndTransaction(end) => {
            let result = match end.result {
                TransactionResult::Commit => "committed",
                TransactionResult::Abort => "aborted",
            };
            format!("the transaction of {} is {result}{}", end.producer, request(end.id.as_ref()))
        }
        Operation::Fetch(fetch) => format!(
            "offset fetch from {}, epoch {}: {}{}{}",
            fetch.member.as_ref().map_or("nobody", member),
            fetch.epoch,
            partitions(&fetch.partitions),
            if fetch.require_stable { ", stable only" } else { "" },
            request(fetch.id.as_ref())
        ),
        Operation::Expire(expire) => {
            let timer = match expire.timer {
                Timer::Session => "session timer",
                Timer::Rebalance => "rebalance timer",
                Timer::Join => "join timer",
                Timer::Sync => "sync timer",
                Timer::AssignmentInterval => "assignment interval",
                Timer::OffsetsRetention => "offset retention period",
            };
            let whose = expire.member.as_ref().map(|name| format!(" of {name}")).unwrap_or_default();
            format!("the {timer}{whose} expires")
        }
        Operation::Replicate(replicate) => match &replicate.through {
            None => "the high watermark advances to the log end".to_owned(),
            Some(through) => format!("the high watermark advances past {through}"),
        },
        Operation::FailOver(fail_over) => match &fail_over.variant {
            None => "the coordinator fails over".to_owned(),
            Some(variant) => format!("the coordinator fails over to a {variant} broker"),
        },
        Operation::JoinGroup(join) => {
            let mut text = format!("JoinGroup from {}{}", member(&join.member), reported(Some(&join.owned)));
            text += &instance(join.instance.as_ref());
            text += &option(", subscribes to ", join.topics.as_ref().map(|topics| joined(topics, " ", "nothing")));
            if let Some(options) = &join.options {
                text += &option(", session timeout ", options.session_timeout_ms);
                text += &option(", rebalance timeout ", options.rebalance_timeout_ms);
                text += &option(", assignors ", options.assignors.as_ref().map(|names| joined(names, " ", "none")));
                text += if options.unchanged { ", unchanged" } else { "" };
                text += if options.id_only { ", only to get an id" } else { "" };
            }
            text + &request(join.id.as_ref())
        }
        Operation::SyncGroup(asked) => classic("SyncGroup", asked),
        Operation::ClassicHeartbeat(asked) => classic("classic heartbeat", asked),
        Operation::AdvanceMs(time_ms) => format!("{time_ms} ms pass"),
        Operation::LeaveGroup(leave) => {
            format!("LeaveGroup from {}{}", member(&leave.member), instance(leave.instance.as_ref()))
        }
    }
}

/// Formats a response, as in `committed t-1`.
pub(crate) fn answer(answer: &Answer) -> String {
    let fetched =
        |(partition, at): (_, &Option<_>)| format!("{partition} = {}", at.as_ref().map_or("none".into(), offset));
    let refused = answer.refused.iter().map(|(partition, error)| format!("{partition}: {error}"));
    let parts = [
        answer.epoch.map(|epoch| format!("epoch {epoch}")),
        answer.generation.map(|generation| format!("generation {generation}")),
        answer.assigned.as_ref().map(|assigned| match assigned {
            None => "no assignment sent".to_owned(),
            Some(assigned) => format!("assigned {}", partitions(assigned)),
        }),
        answer.committed.as_ref().map(|committed| format!("committed {}", partitions(committed))),
        answer.staged.as_ref().map(|staged| format!("staged {}", partitions(staged))),
        answer.offsets.as_ref().map(|offsets| joined(offsets.iter().map(fetched), ", ", "no offsets")),
        (!answer.refused.is_empty()).then(|| format!("refused {}", joined(refused, ", ", ""))),
    ];
    joined(parts.into_iter().flatten(), ", ", "ok")
}

/// Formats the delayed response or error of an earlier request.
pub(crate) fn completion(completion: &Completion) -> String {
    match (&completion.answer, completion.error) {
        (_, Some(error)) => format!("error {error}"),
        (Some(given), None) => answer(given),
        (None, None) => "neither answer nor error".to_owned(),
    }
}

fn assignment(phase: MemberPhase, assigned: &Partitions, pending_revocation: &Partitions) -> String {
    let phase = match phase {
        MemberPhase::Stable => "stable",
        MemberPhase::Unrevoked => "unrevoked",
        MemberPhase::Unreleased => "unreleased",
        MemberPhase::Unknown => "of unknown state",
    };
    let revoking = option(", gives up ", (!pending_revocation.is_empty()).then(|| with_epochs(pending_revocation)));
    format!("{phase}, owns {}{revoking}", with_epochs(assigned))
}

/// Formats a member's state, as in `epoch 4, stable, owns t-1@4`. `None` is a member that is not in the group.
pub(crate) fn member_state(state: Option<&MemberState>) -> String {
    let Some(state) = state else {
        return "not in the group".to_owned();
    };
    format!("epoch {}, {}", state.epoch, assignment(state.state, &state.assigned, &state.pending_revocation))
}

/// Formats the group's epoch, target assignment epoch and state.
pub(crate) fn group_state(state: Option<&GroupState>) -> String {
    let Some(state) = state else {
        return "not reported".to_owned();
    };
    let phase = match state.state {
        GroupPhase::Empty => "empty",
        GroupPhase::Assigning => "assigning",
        GroupPhase::Reconciling => "reconciling",
        GroupPhase::Stable => "stable",
    };
    format!("epoch {}, target of epoch {}, {phase}", state.epoch, state.assignment_epoch)
}

/// Formats the committed offsets, as in `t-1 = 50`.
pub(crate) fn committed(state: Option<&BTreeMap<TopicPartition, Offset>>) -> String {
    state.map_or_else(|| "not reported".to_owned(), offsets)
}

/// Formats each producer's pending transactional offsets, as in `p: t-1 = 50`.
pub(crate) fn staged(state: Option<&BTreeMap<ProducerName, BTreeMap<TopicPartition, Offset>>>) -> String {
    match state {
        None => "not reported".to_owned(),
        Some(staged) => {
            let staged = staged.iter().map(|(producer, waiting)| format!("{producer}: {}", offsets(waiting)));
            joined(staged, "; ", "nothing")
        }
    }
}

/// Formats a state: one line each for the group, every member, the committed offsets and the staged offsets.
pub(crate) fn state(state: &State) -> Vec<String> {
    let mut lines = Vec::new();
    if state.group.is_some() {
        lines.push(format!("group: {}", group_state(state.group.as_ref())));
    }
    for (name, member) in &state.members {
        lines.push(format!("{name}: {}", member_state(member.as_ref())));
    }
    if state.offsets.is_some() {
        lines.push(format!("committed: {}", committed(state.offsets.as_ref())));
    }
    if state.staged.is_some() {
        lines.push(format!("staged: {}", staged(state.staged.as_ref())));
    }
    lines
}

fn given_member(state: &GivenMember) -> String {
    let assignment = assignment(state.state, &state.assigned, &state.pending_revocation);
    let classic = if state.classic { ", classic protocol" } else { "" };
    format!("epoch {} (before: {}), {assignment}{classic}", state.epoch, state.previous_epoch)
}

/// Formats the state that a function call reads, one line per member.
pub(crate) fn given(given: &Given) -> Vec<String> {
    given.members.iter().map(|(name, state)| format!("{name}: {}", given_member(state))).collect()
}

/// Formats the call of a function trace.
pub(crate) fn call(call: &Call) -> String {
    match call {
        Call::EpochCheck { member: name, epoch, owned } => {
            format!("is a heartbeat from {} with epoch {epoch}{} accepted?", member(name), reported(owned.as_ref()))
        }
        Call::CommitCheck { member: name, epoch, partitions: asked, transactional, version: number, instance: id } => {
            format!(
                "is a {}commit from {} with epoch {epoch} for {}{}{} accepted?",
                if *transactional { "transactional " } else { "" },
                member(name),
                partitions(asked),
                instance(id.as_ref()),
                version(*number)
            )
        }
        Call::Next { member: name, epoch, target_epoch, target, owned, taken } => format!(
            "next assignment of {name} at epoch {epoch}: target {} of epoch {target_epoch}{}, other members own {}",
            partitions(target),
            reported(owned.as_ref()),
            partitions(taken)
        ),
        Call::Reconcile { member: name, target_epoch, target, topics, subscription_changed, owned, taken } => format!(
            "reconcile {name}: target {} of epoch {target_epoch}, subscribed to {}{}{}, other members own {}",
            partitions(target),
            joined(topics, " ", "nothing"),
            if *subscription_changed { " (changed)" } else { "" },
            reported(owned.as_ref()),
            partitions(taken)
        ),
        Call::LoadAssignment { value } => format!("load {value}"),
        Call::LoadLog { records } => format!("load a log of {} records", records.len()),
        Call::WriteAssignment { member: name } => format!("write the assignment of {name}"),
    }
}

/// Formats the result of a function call.
pub(crate) fn outcome(outcome: &Outcome) -> String {
    match outcome {
        Outcome::Accepted(accepted) if accepted.is_empty() => "accepted".to_owned(),
        Outcome::Accepted(accepted) => format!("accepted for {}", partitions(accepted)),
        Outcome::Member(state) => given_member(state),
        Outcome::Bytes(bytes) => bytes.clone(),
        Outcome::State(state) => {
            let members =
                state.members.iter().map(|(name, member)| format!("{name}: {}", member_state(member.as_ref())));
            let parts = std::iter::once(group_state(state.group.as_ref())).chain(members);
            let committed = format!("committed {}", committed(state.offsets.as_ref()));
            parts.chain([committed, format!("staged {}", staged(state.staged.as_ref()))]).collect::<Vec<_>>().join("; ")
        }
    }
}
