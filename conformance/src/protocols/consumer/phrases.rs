//! Formats the parts of a consumer trace for reports and `show`. Different values must give different text.
//!
//! Stored expectation lists contain the text of answers, messages, states and outcomes, so that text must not change.

use fencepost_fixtures::consumer::functions::{LeaderPosition, Reaction, ResetChoice};
use fencepost_fixtures::consumer::messages::{Aborted, OffsetReply, Records};
use fencepost_fixtures::consumer::observed::{Exception, FetchState};
use fencepost_fixtures::open::consumer::{
    Answer, BrokerState, Call, ConsumerState, Content, Edge, Given, LogRecord, Message, Operation, Outcome, Position,
    Setup, State,
};

pub(super) use crate::protocols::formatting::never as completion;
use crate::protocols::formatting::{end, epochs, error, joined, list, nobody, option, role, spec, word};

/// Formats records as `OFFSET:ID/eEPOCH`, with the producer of a transactional record: `0:r0/e1, 1:r1/e1 of p`.
fn log(records: &[LogRecord]) -> String {
    let records = records.iter().map(|LogRecord { offset, epoch, id, producer }| {
        format!("{offset}:{id}/e{epoch}{}", option(" of ", producer.as_ref()))
    });
    joined(records, ", ", "none")
}

fn position(Position { offset, epoch }: Position) -> String {
    format!("{offset}{}", option(" behind a record of epoch ", epoch))
}

/// Formats an operation, as in `seek to offset 3, last epoch 1`.
pub(crate) fn operation(operation: &Operation) -> String {
    match operation {
        Operation::Lead(lead) => {
            let alone = if lead.alone { ", the only in-sync replica" } else { "" };
            format!("becomes leader in epoch {}{alone}", lead.leader_epoch)
        }
        Operation::Follow(follow) => format!(
            "follows in epoch {}: truncates to {}, then appends {}, epochs {}, high watermark {}",
            follow.leader_epoch,
            follow.truncate_to,
            log(&follow.records),
            epochs(&follow.epochs),
            follow.high_watermark
        ),
        Operation::Append(append) => {
            format!("append of {}{}", list(&append.records), option(" in a transaction of ", append.producer.as_ref()))
        }
        Operation::EndTransaction(end) => {
            format!("{} of {}'s transaction", if end.commit { "commit" } else { "abort" }, end.producer)
        }
        Operation::HighWatermark(offset) => format!("the high watermark moves to {offset}"),
        Operation::Recreate(recreate) => format!("the topic is recreated with id {}", recreate.topic_id),
        Operation::Deliver(name) => format!("{name} arrives"),
        Operation::Assign(assign) => {
            let committed = assign.committed.map_or_else(
                || "nothing committed".to_owned(),
                |at| format!("committed offset {}{}", at.offset, option(", last epoch ", at.epoch)),
            );
            format!(
                "the partition is assigned, {committed}{}",
                option(", history ", assign.history.as_deref().map(epochs))
            )
        }
        Operation::Seek(to) => format!("seek to offset {}{}", to.offset, option(", last epoch ", to.epoch)),
        Operation::SeekTo(Edge::Beginning) => "seek to the beginning".to_owned(),
        Operation::SeekTo(Edge::End) => "seek to the end".to_owned(),
        Operation::Poll(_) => "poll".to_owned(),
        Operation::Metadata(metadata) => {
            let topic =
                if metadata.topic_id == 1 { String::new() } else { format!(", topic id {}", metadata.topic_id) };
            let epoch = option(" epoch ", metadata.leader_epoch);
            format!("metadata: {} leads{epoch}{topic}", nobody(metadata.leader.as_ref()))
        }
        Operation::Fail(name) => format!("{name} fails"),
        Operation::Elapse(_) => "the consumer's timers expire".to_owned(),
        Operation::AdvanceMs(time_ms) => format!("{time_ms} ms pass"),
        Operation::Commit(_) => "commit".to_owned(),
        Operation::Position(_) => "position".to_owned(),
        Operation::Restart(_) => "the consumer restarts".to_owned(),
        Operation::FindOffset(record) => format!("find the offset {} of epoch {}", record.offset, record.epoch),
        Operation::SeekToNearest(record) => {
            format!("seek as close as possible to offset {} of epoch {}", record.offset, record.epoch)
        }
    }
}

/// Formats a setup operation, as in `the consumer reads from A up to 3`.
pub(crate) fn setup(setup: &Setup) -> String {
    match setup {
        Setup::Do { at, operation: done } => format!("at {}: {}", list(at), operation(done)),
        Setup::Read(read) => format!("the consumer reads from {} up to {}", read.from, read.up_to),
    }
}

fn exception(exception: &Exception) -> String {
    match exception {
        Exception::LogTruncation(truncated) => {
            let divergent = truncated.divergent.map_or_else(|| "not known where".to_owned(), end);
            format!("LogTruncationException at {}, {divergent}", truncated.offset)
        }
        Exception::OffsetOutOfRange(out) => format!("OffsetOutOfRangeException at {}", out.offset),
        Exception::NoOffset(_) => "NoOffsetForPartitionException".to_owned(),
    }
}

/// Formats the result of an operation, such as the records or the exception of a poll.
#[must_use]
pub fn answer(answer: &Answer) -> String {
    let Answer { offset, records, exception: thrown, committed, position: at, found } = answer;
    let parts = [
        offset.map(|offset| format!("offset {offset}")),
        records.as_deref().map(|records| format!("records {}", log(records))),
        thrown.as_ref().map(exception),
        committed.map(|committed| format!("committed {}", position(committed))),
        at.map(|at| format!("position {at}")),
        found.map(|found| format!("found {found}")),
    ];
    list(parts.into_iter().flatten())
}

/// Formats a request or response with its receiver, as in `to A: fetch at 3, leader epoch 1`.
#[must_use]
pub fn message(message: &Message) -> String {
    let to = &message.to;
    let content = match &message.content {
        Content::Fetch(fetch) => {
            let topic = if fetch.topic_id == 1 { String::new() } else { format!(", topic id {}", fetch.topic_id) };
            let last = option(", last epoch ", fetch.last_epoch);
            format!("fetch at {}, leader epoch {}{last}{topic}", fetch.offset, fetch.current_leader_epoch)
        }
        Content::FetchReply(Ok(Records { records, high_watermark, aborted, preferred_replica })) => {
            let aborted = aborted.iter().map(|Aborted(producer, first)| format!(", aborted {producer} from {first}"));
            let aborted: String = aborted.collect();
            let preferred = option(", to be fetched from ", preferred_replica.as_ref());
            format!("fetch reply: records {}, high watermark {high_watermark}{aborted}{preferred}", log(records))
        }
        Content::FetchReply(Err(refused)) => format!("fetch reply: {}", error(*refused)),
        Content::OffsetForLeaderEpoch(asked) => {
            format!("OffsetForLeaderEpoch: epoch {}, leader epoch {}", asked.epoch, asked.current_leader_epoch)
        }
        Content::OffsetForLeaderEpochReply(Ok(reply)) => {
            format!("OffsetForLeaderEpoch reply: epoch {} ends at {}", reply.epoch, reply.end_offset)
        }
        Content::OffsetForLeaderEpochReply(Err(refused)) => format!("OffsetForLeaderEpoch reply: {}", error(*refused)),
        Content::ListOffsets(asked) => {
            format!("ListOffsets: {}, leader epoch {}", spec(asked.timestamp), asked.current_leader_epoch)
        }
        Content::ListOffsetsReply(Ok(OffsetReply { offset, epoch })) => {
            format!("ListOffsets reply: {offset}, epoch {epoch}")
        }
        Content::ListOffsetsReply(Err(refused)) => format!("ListOffsets reply: {}", error(*refused)),
    };
    format!("to {to}: {content}")
}

fn fetch_state(state: FetchState) -> &'static str {
    match state {
        FetchState::Initializing => "has no position yet",
        FetchState::Fetching => "fetches",
        FetchState::AwaitReset => "waits for an offset to reset to",
        FetchState::AwaitValidation => "validates",
    }
}

/// Formats the consumer's fetch state, position, leader and epoch history.
#[must_use]
pub fn consumer(state: &ConsumerState) -> String {
    let parts = [
        Some(fetch_state(state.fetch_state).to_owned()),
        state.offset.map(|offset| format!("at {offset}")),
        state.offset_epoch.map(|epoch| format!("behind epoch {epoch}")),
        state.leader.as_ref().map(|leader| format!("leader {leader}")),
        state.leader_epoch.map(|epoch| format!("leader epoch {epoch}")),
        state.history.as_deref().map(|history| format!("history {}", epochs(history))),
    ];
    list(parts.into_iter().flatten())
}

/// Formats a broker's role, leader epoch, log, high watermark and epoch cache.
#[must_use]
pub fn broker(state: &BrokerState) -> String {
    let role = role(state.role);
    let topic = if state.topic_id == 1 { String::new() } else { format!(", topic id {}", state.topic_id) };
    format!(
        "{role} epoch {}, log {}, high watermark {}{}{topic}",
        state.leader_epoch,
        log(&state.log),
        state.high_watermark,
        option(", epochs ", state.epochs.as_deref().map(epochs))
    )
}

/// Formats a state: one line for the consumer, and one per broker.
#[must_use]
pub fn state(state: &State) -> Vec<String> {
    let reads = state.consumer.iter().map(|state| format!("consumer {}", consumer(state)));
    reads.chain(state.brokers.iter().map(|(name, state)| format!("{name} {}", broker(state)))).collect()
}

fn leader_position(position: &LeaderPosition) -> String {
    let LeaderPosition { offset, offset_epoch, leader, leader_epoch } = position;
    let epoch = option(", last epoch ", *offset_epoch);
    let leader = option(", leader ", leader.as_ref());
    format!("{offset}{epoch}{leader}{}", option(", leader epoch ", *leader_epoch))
}

/// Formats the state that a function call reads, one line per field that is present.
#[must_use]
pub fn given(given: &Given) -> Vec<String> {
    let yes = |yes: bool| if yes { "" } else { "not " };
    let parts = [
        given.fetch_state.map(|state| format!("the client {}", fetch_state(state))),
        given.position.as_ref().map(|position| format!("position {}", leader_position(position))),
        given.sent.as_ref().map(|sent| format!("position at the time of the request {}", leader_position(sent))),
        given.reset.map(|reset| format!("auto.offset.reset {}", word(&reset))),
        given.from_follower.map(|follower| format!("{}from a preferred replica", yes(follower))),
        given.last_seen_epoch.map(|epoch| format!("last seen leader epoch {epoch}")),
        given.topic_id.map(|topic| format!("topic id {topic}")),
        given.history.as_deref().map(|history| format!("history {}", epochs(history))),
        given.epochs.as_deref().map(|cache| format!("the leader's epochs {}", epochs(cache))),
        given.log.as_deref().map(|records| format!("the leader's log {}", log(records))),
        given.can_validate.map(|can| format!("the leader does {}support OffsetForLeaderEpoch", yes(can))),
    ];
    parts.into_iter().flatten().collect()
}

fn reset_choice(choice: ResetChoice) -> &'static str {
    match choice {
        ResetChoice::FirstLargerEpoch => "the start of the first larger epoch",
        ResetChoice::Timestamp => "the timestamp of the last record",
        ResetChoice::Earliest => "the log's start",
        ResetChoice::Latest => "the log's end",
    }
}

/// Formats the call of a function trace.
#[must_use]
pub fn call(call: &Call) -> String {
    match call {
        Call::OnValidationReply { error: refused, epoch, end_offset } => {
            let refused = option("error ", *refused);
            let told = option("epoch ", *epoch) + &option(" ends at ", *end_offset);
            format!("handle the OffsetForLeaderEpoch response: {refused}{told}")
        }
        Call::OnFetchReply { error: refused } => {
            let refused = refused.map_or_else(|| "records".to_owned(), error);
            format!("handle the fetch response: {refused}")
        }
        Call::AcceptMetadata { leader_epoch, topic_id } => {
            let epoch = leader_epoch.map_or_else(|| "(absent)".to_owned(), |epoch| epoch.to_string());
            format!("metadata with leader epoch {epoch}, topic id {topic_id}: is it accepted?")
        }
        Call::OnLeader { leader, leader_epoch } => {
            format!("handle a leader change: {} leads{}", nobody(leader.as_ref()), option(" epoch ", *leader_epoch))
        }
        Call::Transition { to } => format!("may the fetch state change to {}?", word(to)),
        Call::Divergence { offset, epoch, end_offset } => {
            format!(
                "at {offset}, the leader reports that epoch {epoch} ends at {end_offset}: where do the logs diverge?"
            )
        }
        Call::DetectTruncation { fetch_offset, last_epoch } => {
            format!("a fetch at {fetch_offset}, last epoch {last_epoch}: was the log truncated?")
        }
        Call::ResetTarget { choice, offset, epoch } => {
            format!("at offset {offset}, last epoch {epoch}: where is {}?", reset_choice(*choice))
        }
    }
}

fn reaction(reaction: &Reaction) -> String {
    match reaction {
        Reaction::MovesTo(to) => format!("moves to {}", position(*to)),
        Reaction::ThrowsLogTruncation(divergent) => {
            let divergent = divergent.map_or_else(|| "not known where".to_owned(), end);
            format!("throws LogTruncationException, {divergent}")
        }
        Reaction::ThrowsOutOfRange => "throws OffsetOutOfRangeException".to_owned(),
        other => word(other),
    }
}

/// Formats the result of a function call.
#[must_use]
pub fn outcome(outcome: &Outcome) -> String {
    match outcome {
        Outcome::Reaction(done) => reaction(done),
        Outcome::Allowed(true) => "yes".to_owned(),
        Outcome::Allowed(false) => "no".to_owned(),
        Outcome::Divergence(found) => {
            let then = if found.finished { "exactly" } else { "at most" };
            format!("{then} at {}", found.offset)
        }
        Outcome::Offset(offset) => format!("offset {offset}"),
    }
}
