//! Formats states, steps and messages as text for the explorer, diagrams and the terminal.
//!
//! `0@e1` is the record at offset 0 that was appended in leader epoch 1. A `'` marks a record of the recreated topic.

use std::fmt::{self, Write as _};

use crate::broker::Broker;
use crate::client::{Client, Effect, State, Thrown};
use crate::labels::description;
use crate::log::{Log, UNDEFINED};
use crate::message::{CONSUMER, Msg, NOBODY, Target, Timer};
use crate::words::{at, broker, epoch, heard, message, place, position, records, refusal};
use crate::{Consumer, Done};
use fencepost_engine::world::{Action, ActionOf, WorldState};

/// Returns the broker that a cluster action concerns.
pub(crate) fn place_of_timer(timer: &Timer) -> u8 {
    match timer {
        Timer::Elect(id)
        | Timer::Lead(id)
        | Timer::Follow(id)
        | Timer::Append(id)
        | Timer::AppendTransactional(id)
        | Timer::EndTransaction(id, _)
        | Timer::HighWatermark(id)
        | Timer::Recreate(id) => *id,
        _ => 0,
    }
}

fn log(log: Log) -> String {
    records(log.iter())
}

fn thrown(thrown: Thrown) -> String {
    match thrown {
        Thrown::Truncation(offset, of, parts) => {
            format!("LogTruncationException at {offset} ({}), divergent: {}", epoch(of), at(parts))
        }
        Thrown::OutOfRange(offset) => format!("OffsetOutOfRangeException at {offset}"),
        Thrown::NoOffset => "NoOffsetForPartitionException".to_owned(),
        Thrown::EpochError(error) => refusal(error).to_owned(),
    }
}

fn replica(one: &Broker) -> String {
    let role = if one.leads { "leads" } else { "follows" };
    let alone = if one.alone { ", only ISR member" } else { "" };
    let mut words = format!("{role} in {}{alone}, {}, hw {}", epoch(one.leader_epoch), log(one.log), one.high);
    let epochs: Vec<String> = one.epochs.iter().map(|(epoch, start)| format!("e{epoch} from {start}")).collect();
    if !epochs.is_empty() {
        let _ = write!(words, ", epochs {}", epochs.join(", "));
    }
    words
}

pub(super) fn position_state(state: State) -> &'static str {
    match state {
        State::Initializing => "INITIALIZING",
        State::Fetching => "FETCHING",
        State::AwaitReset => "AWAIT_RESET",
        State::AwaitValidation => "AWAIT_VALIDATION",
    }
}

fn client(one: &Client) -> String {
    let state = position_state(one.state);
    let mut words = format!("{state}, {}", position(&one.position));
    if one.known.leader != NOBODY {
        let _ = write!(words, ", metadata: {}", heard(&one.known));
    }
    if let Some(exception) = one.thrown {
        let _ = write!(words, ", threw {}", thrown(exception));
    }
    if one.committed.0 != UNDEFINED {
        let _ = write!(words, ", committed {} ({})", one.committed.0, epoch(one.committed.1));
    }
    let _ = write!(words, ", has read {}", log_with_gaps(one.view));
    words
}

fn log_with_gaps(log: Log) -> String {
    let known = (0..8).filter_map(|offset| Some((offset, log.get(offset)?)));
    records(known)
}

/// Writes a state: one line per broker, then the consumer and the messages in flight.
pub fn state(state: &WorldState<Consumer>, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
    let cluster = &state.actors.cluster;
    let elected = cluster.elected();
    writeln!(formatter, "last election: {}", heard(&elected))?;
    for (id, one) in (0..).zip(&cluster.all) {
        if one.leader_epoch != UNDEFINED {
            writeln!(formatter, "{}: {}", broker(id), replica(one))?;
        }
    }
    writeln!(formatter, "consumer: {}", client(&state.actors.client))?;
    for envelope in &state.network {
        let way = if envelope.dst == CONSUMER { "from" } else { "to" };
        writeln!(formatter, "in flight {way} {}: {}", broker(place(&envelope.msg)), message(&envelope.msg))?;
    }
    Ok(())
}

fn target(target: Target) -> String {
    match target {
        Target::Offset(offset) => format!("seeks to {offset}"),
        Target::Pair(offset, of) => format!("seeks to {offset} ({})", epoch(of)),
        Target::Beginning => "seeks to the beginning".to_owned(),
        Target::End => "seeks to the end".to_owned(),
        Target::Divergence => "seeks to the divergent offset".to_owned(),
        Target::DivergenceOffset => "seeks to the divergent offset, without the epoch".to_owned(),
        Target::Stored => "seeks to its stored offset and epoch".to_owned(),
        Target::StoredOffset => "seeks to the offset that it stored".to_owned(),
        Target::Found => "seeks to the offset that it looked up".to_owned(),
        Target::Nearest => "seeks to the offset nearest to its stored position".to_owned(),
    }
}

fn timer(timer: &Timer) -> String {
    match timer {
        Timer::Elect(id) => format!("{} is elected", broker(*id)),
        Timer::Lead(id) => format!("{} learns that it is the leader", broker(*id)),
        Timer::Follow(id) => format!("{} follows", broker(*id)),
        Timer::Append(id) => format!("{} appends", broker(*id)),
        Timer::AppendTransactional(id) => format!("{} appends a transactional record", broker(*id)),
        Timer::EndTransaction(id, commit) => {
            format!("{} appends the marker of {}", broker(*id), if *commit { "a commit" } else { "an abort" })
        }
        Timer::HighWatermark(id) => format!("the high watermark rises at {}", broker(*id)),
        Timer::Recreate(id) => format!("the topic is recreated, {} leads", broker(*id)),
        Timer::Tell(of) => format!("sends metadata: {}", heard(of)),
        Timer::Metadata(of) => format!("receives metadata: {}", heard(of)),
        Timer::Poll => "polls".to_owned(),
        Timer::Elapse => "finishes its back-off".to_owned(),
        Timer::Fail(id) => format!("loses its connection to {}", broker(*id)),
        Timer::Seek(to) => target(*to),
        Timer::Find => "looks up the offset to resume from".to_owned(),
        Timer::Commit => "commits".to_owned(),
        Timer::Restart => "restarts".to_owned(),
    }
}

/// Describes an action in one line, without its effects.
#[must_use]
pub fn action(action: &ActionOf<Consumer>) -> String {
    match action {
        Action::Deliver(envelope) if envelope.dst == CONSUMER => {
            format!("{} -> consumer: {}", broker(place(&envelope.msg)), message(&envelope.msg))
        }
        Action::Deliver(envelope) => {
            format!("consumer -> {}: {}", broker(place(&envelope.msg)), message(&envelope.msg))
        }
        Action::Drop(envelope) => format!("lost: {}", message(&envelope.msg)),
        Action::Timeout(CONSUMER, event) => format!("consumer {}", timer(event)),
        Action::Timeout(_, event) => timer(event),
    }
}

/// Describes the results of a step that the application can observe.
pub(in crate::harness) fn told(effect: &Effect) -> Vec<String> {
    let mut lines = Vec::new();
    if !effect.records.is_empty() {
        lines.push(format!("poll returns {}", records(effect.records.iter().copied())));
    }
    if let Some(exception) = effect.exception {
        lines.push(format!("throws {}", thrown(exception)));
    }
    if let Some(offset) = effect.moved {
        lines.push(format!("resumes at offset {offset}"));
    }
    if let Some(offset) = effect.found {
        lines.push(format!("finds offset {offset}"));
    }
    lines
}

/// Describes a step: the action, the actor's new state, its results and messages, and the labels reached.
#[must_use]
pub fn step(
    protocol: &Consumer,
    before: &WorldState<Consumer>,
    taken: &ActionOf<Consumer>,
    after: &WorldState<Consumer>,
) -> String {
    let mut words = action(taken);
    let (sends, said, labels): (Vec<Msg>, _, _) = match protocol.done(before, taken) {
        Some(Done::Consumer(effect)) => {
            let _ = write!(words, "\n  consumer: {}", client(&after.actors.client));
            (effect.sends.to_vec(), told(&effect), effect.labels)
        }
        Some(Done::Cluster(answered)) => {
            let id = match taken {
                Action::Timeout(_, event) => place_of_timer(event),
                Action::Deliver(envelope) | Action::Drop(envelope) => place(&envelope.msg),
            };
            let _ = write!(words, "\n  {}: {}", broker(id), replica(after.actors.cluster.broker(id)));
            (answered.sends.to_vec(), Vec::new(), answered.labels)
        }
        None => return words,
    };
    for line in said {
        let _ = write!(words, "\n  {line}");
    }
    for msg in &sends {
        let is_request = matches!(msg, Msg::Fetch(..) | Msg::EpochEnd(..) | Msg::ListOffsets(..));
        let to = if is_request { broker(place(msg)) } else { "consumer".to_owned() };
        let _ = write!(words, "\n  to {to}: {}", message(msg));
    }
    let rows: Vec<&str> = labels.iter().map(description).collect();
    if !rows.is_empty() {
        let _ = write!(words, "\n  {}", rows.join("; "));
    }
    words
}
