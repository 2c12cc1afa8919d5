//! Formats the parts of a replication trace for reports and `show`. Different values must give different text.
//!
//! Stored expectation lists contain the text of answers, messages, states and outcomes, so that text must not change.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Display;

use fencepost_fixtures::names::BrokerName;
use fencepost_fixtures::open::control::{Control, Metadata};
use fencepost_fixtures::open::gaps::GapOperation;
use fencepost_fixtures::open::replication::functions::Remote;
use fencepost_fixtures::open::replication::messages::PartitionState;
use fencepost_fixtures::open::replication::observed::TruncatedBelow;
use fencepost_fixtures::open::replication::{
    Acks, Answer, BrokerChange, BrokerState, Call, Completion, Content, ControllerEvent, ControllerState, Fetch,
    FetchReply, Given, LogRecord, Message, Operation, Outcome, PartitionChange, Record, Setup, State,
};
use fencepost_fixtures::replication::Record as Change;

use super::tiering_phrases;
use crate::protocols::formatting::{end, epochs, error, joined, list, nobody, option, role, spec, word};

fn set(brokers: &BTreeSet<BrokerName>) -> String {
    format!("{{{}}}", list(brokers))
}

fn map<T: Display>(brokers: &BTreeMap<BrokerName, T>) -> String {
    format!("{{{}}}", list(brokers.iter().map(|(broker, value)| format!("{broker}: {value}"))))
}

/// Formats records as `OFFSET:ID/eEPOCH`, as in `0:r0/e1 1:r1/e1`.
pub(super) fn log(records: &[LogRecord]) -> String {
    let records = records.iter().map(|LogRecord(offset, epoch, id)| format!("{offset}:{id}/e{epoch}"));
    joined(records, " ", "empty")
}

fn record(record: &Record) -> String {
    let replicas = record.replicas.as_ref().map(|replicas| format!("[{}]", joined(replicas.iter(), ", ", "")));
    format!("{}{}", change(&record.change), option(", replicas ", replicas))
}

fn change(change: &Change) -> String {
    match change {
        Change::Partition(change) => partition_change(change),
        Change::Broker(BrokerChange { broker, broker_epoch, fenced, shutting_down }) => {
            let state = match (fenced, shutting_down) {
                (false, false) => "alive",
                (true, false) => "fenced",
                (false, true) => "shutting down",
                (true, true) => "fenced and shutting down",
            };
            format!("broker {broker} of broker epoch {broker_epoch} is {state}")
        }
    }
}

fn partition_change(change: &PartitionChange) -> String {
    let PartitionChange { leader, leader_epoch, isr, partition_epoch, elr, recovering } = change;
    let leader = nobody(leader.as_ref());
    let elr = if elr.is_empty() { String::new() } else { format!(", ELR {}", set(elr)) };
    let recovering = if *recovering { ", recovering" } else { "" };
    let epoch = option(", partition epoch ", *partition_epoch);
    format!("{leader} leads epoch {leader_epoch}, ISR {}{elr}{recovering}{epoch}", set(isr))
}

fn gap_operation(operation: &GapOperation) -> String {
    match operation {
        GapOperation::Lead(lead) => {
            format!(
                "leads epoch {}, ISR {}, partition epoch {}",
                lead.leader_epoch,
                set(&lead.isr),
                lead.partition_epoch
            )
        }
        GapOperation::Append(batch) => {
            let records = list(batch.records.iter().map(|(key, id)| format!("{key}={id}")));
            format!("appends {records}{}", if batch.transactional { " in a transaction" } else { "" })
        }
        GapOperation::Abort(_) => "appends an ABORT marker".to_owned(),
        GapOperation::Fetch(round) if round.response_lost => "fetches, but the response is lost".to_owned(),
        GapOperation::Fetch(_) => "fetches once".to_owned(),
        GapOperation::Clean(bound) => format!("cleans its log below {bound}"),
        GapOperation::Expire(offset) => format!("deletes its segments below {offset}"),
        GapOperation::ReplaceDisk(_) => "gets empty log directories".to_owned(),
        GapOperation::LastStableOffset(_) => "reports its last stable offset".to_owned(),
    }
}

fn records(records: &[Record]) -> String {
    joined(records.iter().map(record), "; then ", "nothing")
}

fn known(epoch: Option<i32>) -> String {
    option(", current leader epoch ", epoch)
}

/// Formats an operation, as in `checks the ISR for lagging replicas`.
pub(crate) fn operation(operation: &Operation) -> String {
    match operation {
        Operation::Metadata(applied) => format!("applies metadata: {}", records(applied)),
        Operation::Produce(produce) => {
            let acks = match produce.acks {
                Acks::All => "all",
                Acks::Leader => "leader",
                Acks::None => "none",
            };
            format!("produce request {} with {}, acks {acks}", produce.id, list(&produce.records))
        }
        Operation::Consume(consume) => {
            let follower = if consume.from_follower { ", follower reads allowed" } else { "" };
            format!("consumer fetch at offset {}{}{follower}", consume.offset, known(consume.current_leader_epoch))
        }
        Operation::ListOffsets(asked) => {
            let by = option(" of replica ", asked.replica.as_ref());
            format!("ListOffsets{by}: {}{}", spec(asked.timestamp), known(asked.current_leader_epoch))
        }
        Operation::OffsetForLeaderEpoch(asked) => {
            format!("OffsetForLeaderEpoch: epoch {}{}", asked.epoch, known(asked.current_leader_epoch))
        }
        Operation::Follow(follow) => format!("replicates its leader's log after: {}", record(&follow.record())),
        Operation::Poll(_) => "the replica fetcher runs".to_owned(),
        Operation::Deliver(name) => format!("{name} arrives"),
        Operation::Fail(name) => format!("request {name} fails"),
        Operation::Expire(name) => format!("request {name} times out"),
        Operation::ShrinkIsr(_) => "checks the ISR for lagging replicas".to_owned(),
        Operation::AwaitRecords(waiting) => {
            format!("{}, which may wait as {}", self::operation(&Operation::Consume(waiting.fetch.clone())), waiting.id)
        }
        Operation::CheckIsr(_) => "checks the ISR for lagging replicas, without waiting".to_owned(),
        Operation::Gaps(operation) => gap_operation(operation),
        Operation::Tiering(operation) => tiering_phrases::operation(operation),
        Operation::Checkpoint(_) => "checkpoints its high watermark".to_owned(),
        Operation::DeleteRecords(start) => format!("deletes the records below {start}"),
        Operation::Stop(_) => "shuts down cleanly".to_owned(),
        Operation::Crash(_) => "crashes".to_owned(),
        Operation::Start(start) => {
            let epoch = option(", broker epoch ", start.broker_epoch);
            let keep = option(", keeping its log below offset ", start.keep);
            let file = option(", leader-epoch-checkpoint ", start.epoch_checkpoint.as_ref().map(word));
            let rules = option(", running ", start.rules.as_ref());
            format!("starts{epoch}{keep}{file}{rules}")
        }
        Operation::AlterLogDirs(_) => "begins to move its replica to another log directory".to_owned(),
        Operation::Copy(_) => "its future replica fetches".to_owned(),
        Operation::DiskOffline(_) => "the future replica's disk goes offline".to_owned(),
        Operation::DiskOnline(_) => "the future replica's disk comes back online".to_owned(),
        Operation::Elect(election) => {
            format!("leader election: {}{}", word(&election.kind), option(" ", election.leader.as_ref()))
        }
        Operation::Control(request) => control(request),
        Operation::Fence(broker) => format!("fences {broker}"),
        Operation::Unfence(broker) => format!("unfences {broker}"),
        Operation::ShutDown(broker) => format!("{broker} requests a controlled shutdown"),
        Operation::Register(registers) => {
            let unclean = if registers.unclean { ", after an unclean shutdown" } else { "" };
            format!("{} registers with broker epoch {}{unclean}", registers.broker, registers.broker_epoch)
        }
    }
}

fn control(request: &Control) -> String {
    match request {
        Control::AlterIsr(change) => format!(
            "{} proposes the ISR {}, leader epoch {}, partition epoch {}",
            change.from,
            map(&change.isr),
            change.leader_epoch,
            change.partition_epoch
        ),
        Control::Heartbeat(beat) => {
            let epoch = option(", broker epoch ", beat.broker_epoch);
            let behind = if beat.behind { ", behind its registration" } else { "" };
            let fence = if beat.wants_fence { ", wants to be fenced" } else { "" };
            let failed = option(", failed directory ", beat.failed_directory);
            format!("heartbeat from {}{epoch}{behind}{fence}{failed}", beat.broker)
        }
        Control::AssignDirectory(placement) => {
            let epoch = option(", broker epoch ", placement.broker_epoch);
            format!("{} reports its replica in directory {}{epoch}", placement.broker, placement.directory)
        }
        Control::ExpireSession(broker) => format!("the session of {broker} expires"),
        Control::Fence(broker) => format!("the session of {broker} expires, and it is fenced"),
        Control::Stop(broker) => format!("{broker} completes a controlled shutdown"),
        Control::Register(restart) => {
            let unclean = if restart.unclean { ", after an unclean shutdown" } else { "" };
            let directories = if restart.directories.is_empty() { None } else { Some(list(&restart.directories)) };
            format!("{} registers{}{unclean}", restart.broker, option(" with the directories ", directories))
        }
        Control::ElectPreferred(_) => "preferred election".to_owned(),
        Control::ElectUnclean(_) => "unclean election".to_owned(),
        Control::Reassign(target) => format!("reassignment to [{}]", list(target)),
        Control::CancelReassignment(_) => "cancels the reassignment".to_owned(),
        Control::SetMinIsr(min_isr) => format!("sets min.insync.replicas to {min_isr}"),
        Control::SetDefaultMinIsr(min_isr) => format!("sets the cluster's default min.insync.replicas to {min_isr}"),
        Control::SetElr(enabled) => format!("switches ELR {}", if *enabled { "on" } else { "off" }),
        Control::DeleteTopic(_) => "deletes the topic".to_owned(),
    }
}

fn controller_metadata(metadata: &Metadata) -> String {
    let Metadata { partition, last_known_leader, replicas, adding, removing, directories, fenced } = metadata;
    let named = |name, brokers: &BTreeSet<_>| (!brokers.is_empty()).then(|| format!("{name} {}", set(brokers)));
    let parts = [
        Some(partition.as_ref().map_or_else(|| "no partition".to_owned(), controller)),
        last_known_leader.as_ref().map(|leader| format!("last known leader {leader}")),
        (!replicas.is_empty()).then(|| format!("replicas [{}]", list(replicas))),
        named("adding", adding),
        named("removing", removing),
        named("fenced", fenced),
    ];
    let directories = directories.iter().map(|(broker, directory)| match directory {
        Some(directory) => format!("{broker} in directory {directory}"),
        None => format!("{broker} in an unknown directory"),
    });
    list(parts.into_iter().flatten().chain(directories))
}

/// Formats a setup operation, as in `replicate to B, C from A until caught up`.
pub(crate) fn setup(setup: &Setup) -> String {
    match setup {
        Setup::Do { at, operation: done } => format!("at {}: {}", list(at), operation(done)),
        Setup::Replicate(replicate) => {
            format!("replicate to {} from {} until caught up", list(&replicate.to), replicate.from)
        }
    }
}

/// Formats the immediate result of an operation, as in `offset 3, epoch 1`.
pub(crate) fn answer(answer: &Answer) -> String {
    let Answer {
        offset,
        epoch,
        end_offset,
        records: read,
        high_watermark,
        appended,
        truncated_below_high_watermark,
        metadata,
        kept_below,
        snapshots: _,
    } = answer;
    let below = truncated_below_high_watermark.as_deref().map(|cuts| {
        let cuts = cuts.iter().map(|TruncatedBelow { to, high_watermark }| format!("to {to} below {high_watermark}"));
        list(cuts)
    });
    let parts = [
        offset.map(|offset| format!("offset {offset}")),
        epoch.map(|epoch| format!("epoch {epoch}")),
        end_offset.map(|end| format!("end offset {end}")),
        read.as_deref().map(|read| format!("records {}", log(read))),
        high_watermark.map(|high_watermark| format!("high watermark {high_watermark}")),
        appended.as_deref().map(|appended| format!("appends {}", records(appended))),
        metadata.as_ref().map(controller_metadata),
        kept_below.map(|offset| format!("kept its own log below offset {offset}")),
        below.map(|below| format!("truncated below the high watermark: {below}")),
    ];
    list(parts.into_iter().flatten())
}

fn fetch_reply(reply: &FetchReply) -> String {
    match reply {
        FetchReply::Records { records, high_watermark, log_start } => {
            let start = if *log_start == 0 { String::new() } else { format!(", log start {log_start}") };
            format!("records {}, high watermark {high_watermark}{start}", log(records))
        }
        FetchReply::Diverging { diverging, high_watermark } => {
            format!("diverges: {}, high watermark {high_watermark}", end(*diverging))
        }
        FetchReply::Error(refused) => error(*refused),
    }
}

fn partition_state(state: &PartitionState) -> String {
    let PartitionState { leader, leader_epoch, isr, partition_epoch } = state;
    let leader = nobody(leader.as_ref());
    format!("{leader} leads epoch {leader_epoch}, ISR {}, partition epoch {partition_epoch}", set(isr))
}

/// Formats a request or response with its receiver, as in `to A: fetch at 2, last epoch 1, leader epoch 2`.
pub(crate) fn message(message: &Message) -> String {
    let to = &message.to;
    let content = match &message.content {
        Content::Fetch(Fetch { offset, last_fetched_epoch, current_leader_epoch, broker_epoch }) => {
            let process = if *broker_epoch == 1 { String::new() } else { format!(", broker epoch {broker_epoch}") };
            format!("fetch at {offset}, last epoch {last_fetched_epoch}, leader epoch {current_leader_epoch}{process}")
        }
        Content::FetchReply(reply) => format!("fetch reply: {}", fetch_reply(reply)),
        Content::OffsetForLeaderEpoch(asked) => {
            format!("OffsetForLeaderEpoch: epoch {}, leader epoch {}", asked.epoch, asked.current_leader_epoch)
        }
        Content::OffsetForLeaderEpochReply(Ok(reply)) => {
            let epoch = reply.epoch.map_or_else(|| "(untold)".to_owned(), |epoch| epoch.to_string());
            format!("OffsetForLeaderEpoch reply: epoch {epoch} ends at {}", reply.end_offset)
        }
        Content::OffsetForLeaderEpochReply(Err(refused)) => format!("OffsetForLeaderEpoch reply: {}", error(*refused)),
        Content::ListOffsets(asked) => {
            format!("ListOffsets: {}, leader epoch {}", spec(asked.timestamp), asked.current_leader_epoch)
        }
        Content::ListOffsetsReply(Ok(offset)) => format!("ListOffsets reply: {offset}"),
        Content::ListOffsetsReply(Err(refused)) => format!("ListOffsets reply: {}", error(*refused)),
        Content::AlterPartition(proposal) => format!(
            "AlterPartition: ISR {}, leader epoch {}, partition epoch {}, broker epoch {}",
            map(&proposal.isr),
            proposal.leader_epoch,
            proposal.partition_epoch,
            proposal.broker_epoch
        ),
        Content::AlterPartitionReply(Ok(state)) => format!("AlterPartition reply: {}", partition_state(state)),
        Content::AlterPartitionReply(Err(refused)) => format!("AlterPartition reply: {}", error(*refused)),
    };
    format!("to {to}: {content}")
}

/// Formats the delayed response to a produce or fetch request, as in `acknowledged at 3`.
pub(crate) fn completion(completion: &Completion) -> String {
    match completion {
        Completion::Acknowledged { offset } => format!("acknowledged at {offset}"),
        Completion::Refused { error: refused } => error(*refused),
        Completion::Fetched { to, reply } => format!("to {to}: fetch reply: {}", fetch_reply(reply)),
    }
}

/// Formats a replica's role, leader epoch, log and high watermark, and any optional fields that are present.
pub(crate) fn replica(state: &BrokerState) -> String {
    let role = role(state.role);
    let parts = [
        Some(format!("{role} epoch {}", state.leader_epoch)),
        state.partition_epoch.map(|epoch| format!("partition epoch {epoch}")),
        Some(format!("log {}", log(&state.log))),
        state.log_start.map(|start| format!("log start {start}")),
        state.log_end.map(|end| format!("log end {end}")),
        Some(format!("high watermark {}", state.high_watermark)),
        state.isr.as_ref().map(|isr| format!("ISR {}", set(isr))),
        state.pending_isr.as_ref().map(|isr| format!("proposed ISR {}", set(isr))),
        state.remote.as_ref().map(|remote| format!("remote ends {}", map(remote))),
        state.epochs.as_deref().map(|cache| format!("epochs {}", epochs(cache))),
        state.failed.map(|failed| if failed { "fetcher failed" } else { "fetcher not failed" }.to_owned()),
        state
            .future
            .as_ref()
            .map(|future| format!("future replica {}, its high watermark {}", log(&future.log), future.high_watermark)),
    ];
    list(parts.into_iter().flatten())
}

/// Formats the controller's partition state, as in `A leads epoch 1, ISR {A, B}, partition epoch 4`.
pub(crate) fn controller(state: &ControllerState) -> String {
    let ControllerState { leader, leader_epoch, partition_epoch, isr, elr, recovering } = state;
    partition_change(&PartitionChange {
        leader: leader.clone(),
        leader_epoch: *leader_epoch,
        isr: isr.clone(),
        partition_epoch: Some(*partition_epoch),
        elr: elr.clone(),
        recovering: *recovering,
    })
}

/// Formats a state: one line per broker, and one for the controller.
pub(crate) fn state(state: &State) -> Vec<String> {
    let brokers = state.brokers.iter().map(|(broker, state)| match state {
        Some(state) => format!("{broker} {}", replica(state)),
        None => format!("{broker} is down"),
    });
    let tiers = state.tiers.iter().map(|(broker, state)| format!("{broker}: {}", tiering_phrases::state(state)));
    brokers
        .chain(tiers)
        .chain(state.controller.iter().map(|state| format!("controller: {}", controller(state))))
        .collect()
}

fn remote(remote: &Remote) -> String {
    let caught_up = if remote.caught_up { "caught up" } else { "lagging" };
    let eligible = if remote.eligible { "eligible" } else { "not eligible" };
    let pending = if remote.pending { ", proposed" } else { "" };
    format!("{} ({caught_up}, {eligible}{pending})", remote.end)
}

/// Formats the state that a function call reads, one line per field that is present.
pub(crate) fn given(given: &Given) -> Vec<String> {
    let parts = [
        given.role.map(|role| format!("role {}", word(&role))),
        given.leader_epoch.map(|epoch| format!("leader epoch {epoch}")),
        given.partition_epoch.map(|epoch| format!("partition epoch {epoch}")),
        given.leader_epoch_start.map(|start| format!("the leader epoch started at {start}")),
        given.epochs.as_deref().map(|cache| format!("epochs {}", epochs(cache))),
        given.log_start.map(|start| format!("log start {start}")),
        given.log_end.map(|end| format!("log end {end}")),
        given.high_watermark.map(|high_watermark| format!("high watermark {high_watermark}")),
        given.min_isr.map(|min| format!("min.insync.replicas {min}")),
        given.isr.as_ref().map(|isr| format!("ISR {}", set(isr))),
        given.remote.as_ref().map(|known| {
            let known = known.iter().map(|(broker, known)| format!("{broker} at {}", remote(known)));
            format!("remote replicas {}", list(known))
        }),
        given.replicas.as_ref().map(|replicas| format!("replicas {}", list(replicas))),
        given.partition.as_ref().map(|partition| format!("partition: {}", controller(partition))),
        given.last_known_leader.as_ref().map(|leader| format!("last known leader {leader}")),
        given.brokers.as_ref().map(|brokers| {
            let brokers = brokers.iter().map(|(broker, known)| {
                change(&Change::Broker(BrokerChange {
                    broker: broker.clone(),
                    broker_epoch: known.broker_epoch,
                    fenced: known.fenced,
                    shutting_down: known.shutting_down,
                }))
            });
            brokers.collect::<Vec<_>>().join("; ")
        }),
    ];
    parts.into_iter().flatten().collect()
}

/// Formats the call of a function trace.
pub(crate) fn call(call: &Call) -> String {
    match call {
        Call::EndOffsetForEpoch { epoch } => format!("where does epoch {epoch} end?"),
        Call::AssignEpoch { epoch, offset } => format!("epoch {epoch} starts at {offset}"),
        Call::TruncateEpochsFromEnd { offset } => format!("the log is truncated to {offset}"),
        Call::TruncateEpochsFromStart { offset } => format!("the log start offset moves to {offset}"),
        Call::TruncationTarget { fetch_offset, epoch, end_offset } => {
            let epoch = epoch.map_or_else(|| "(untold)".to_owned(), |epoch| epoch.to_string());
            format!("find the truncation offset: fetch offset {fetch_offset}, epoch {epoch} ends at {end_offset}")
        }
        Call::CheckLeaderEpoch { current_leader_epoch, leader_required } => {
            let who = if *leader_required { "the leader" } else { "any replica" };
            format!("may a request of leader epoch {current_leader_epoch} to {who} proceed?")
        }
        Call::CheckDivergence { fetch_offset, last_fetched_epoch } => {
            format!("does a follower at {fetch_offset}, last epoch {last_fetched_epoch}, diverge?")
        }
        Call::LeaderHighWatermark {} => "what is the leader's high watermark?".to_owned(),
        Call::FollowerHighWatermark { leader } => {
            format!("the leader's high watermark is {leader}: what is the follower's?")
        }
        Call::MayJoinIsr { broker } => format!("is {broker} proposed for the ISR?"),
        Call::Lagging {} => "which members of the ISR lag?".to_owned(),
        Call::OnAlterPartitionReply { error: refused, leader_epoch, partition_epoch } => {
            let refused = option("error ", *refused);
            let epochs = option("leader epoch ", *leader_epoch) + &option(", partition epoch ", *partition_epoch);
            format!("handle the AlterPartition response: {refused}{epochs}")
        }
        Call::AlterPartition { from, broker_epoch, leader_epoch, partition_epoch, isr, recovering } => {
            let recovering = if *recovering { ", recovering" } else { "" };
            format!(
                "AlterPartition from {from}, broker epoch {broker_epoch}, leader epoch {leader_epoch}, partition epoch \
                 {partition_epoch}, ISR {}{recovering}",
                map(isr)
            )
        }
        Call::ControllerEvent(event) => match event {
            ControllerEvent::Fence(broker) => format!("the controller fences {broker}"),
            ControllerEvent::Unfence(broker) => format!("the controller unfences {broker}"),
            ControllerEvent::ShutDown(broker) => format!("{broker} requests a controlled shutdown"),
            ControllerEvent::RegisterUnclean(broker) => format!("{broker} registers after an unclean shutdown"),
            ControllerEvent::AlterIsr(isr) => format!("the leader proposes the ISR {}", set(isr)),
            ControllerEvent::ElectUnclean(_) => "leader election: unclean".to_owned(),
        },
        Call::Elect { kind } => format!("leader election: {}", word(kind)),
        Call::OffsetForLeaderEpochVersion { inter_broker_protocol } => {
            format!("which version of OffsetsForLeaderEpoch with inter-broker protocol {inter_broker_protocol}?")
        }
    }
}

/// Formats the result of a function call.
pub(crate) fn outcome(outcome: &Outcome) -> String {
    match outcome {
        Outcome::EpochEnd(found) => end(*found),
        Outcome::Epochs(cache) => format!("epochs {}", epochs(cache)),
        Outcome::Truncation(truncation) => {
            let then = if truncation.finished { "then fetch" } else { "then ask again" };
            format!("truncate to {}, {then}", truncation.offset)
        }
        Outcome::Allowed(true) => "yes".to_owned(),
        Outcome::Allowed(false) => "no".to_owned(),
        Outcome::Offset(offset) => format!("offset {offset}"),
        Outcome::Brokers(brokers) => format!("brokers {}", set(brokers)),
        Outcome::Reaction(reaction) => word(reaction),
        Outcome::Partition(state) => partition_state(state),
        Outcome::Controller(state) => {
            controller(&state.partition) + &option(", last known leader ", state.last_known_leader.as_ref())
        }
        Outcome::Version(version) => format!("version {version}"),
    }
}
