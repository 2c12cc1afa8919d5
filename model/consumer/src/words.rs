//! Names the messages and the actors, for the monitor's sentences and for every view.

use super::log::{Epoch, EpochEnd, Kind, Offset, Record, UNDEFINED};
use super::message::{Fetched, Heard, Msg, NOBODY, Position, Purpose, Refusal, Spec};
use fencepost_terms::KafkaError;

/// Returns the name of the broker with index `id`: A, B or C.
#[must_use]
pub fn broker(id: u8) -> String {
    char::from(b'A' + id.min(25)).to_string()
}

/// Returns the broker that sends or receives a message. For metadata, it returns the leader named there.
#[must_use]
pub fn place(msg: &Msg) -> u8 {
    match msg {
        Msg::Fetch(way, _)
        | Msg::FetchReply(way, ..)
        | Msg::EpochEnd(way, ..)
        | Msg::EpochEndReply(way, ..)
        | Msg::ListOffsets(way, ..)
        | Msg::ListOffsetsReply(way, ..) => way.broker,
        Msg::Metadata(heard) => heard.leader,
    }
}

pub(crate) fn epoch(epoch: Epoch) -> String {
    if epoch == UNDEFINED { "no epoch".to_owned() } else { format!("epoch {epoch}") }
}

pub(crate) fn leader(id: u8) -> String {
    if id == NOBODY { "nobody".to_owned() } else { broker(id) }
}

pub(crate) fn record((offset, record): (Offset, Record)) -> String {
    let kind = match record.kind() {
        Kind::Plain => "",
        Kind::Transactional => " in a transaction",
        Kind::Commit => " commit",
        Kind::Abort => " abort",
    };
    format!("{offset}@e{}{}{kind}", record.epoch(), if record.topic() == 1 { "'" } else { "" })
}

pub(crate) fn records(all: impl Iterator<Item = (Offset, Record)>) -> String {
    let words: Vec<String> = all.map(record).collect();
    format!("[{}]", words.join(" "))
}

/// Returns Kafka's name for an error.
#[must_use]
pub(crate) fn refusal(refusal: Refusal) -> &'static str {
    KafkaError::from(refusal).name()
}

pub(crate) fn at(at: EpochEnd) -> String {
    if at.end == UNDEFINED { "undefined".to_owned() } else { format!("{} ends at {}", epoch(at.epoch), at.end) }
}

pub(crate) fn spec(spec: Spec) -> String {
    match spec {
        Spec::Earliest => "earliest".to_owned(),
        Spec::Latest => "latest".to_owned(),
        Spec::At(time) => format!("time {time}"),
    }
}

pub(crate) fn heard(heard: &Heard) -> String {
    let topic = if heard.topic == 1 { " the new topic" } else { "" };
    format!("{} leads{topic} in {}", leader(heard.leader), epoch(heard.epoch))
}

pub(crate) fn position(position: &Position) -> String {
    if position.offset == UNDEFINED {
        return "no position".to_owned();
    }
    let Position { offset, epoch: of, leader: from, leader_epoch } = *position;
    format!("position {offset} ({}), from {} in {}", epoch(of), leader(from), epoch(leader_epoch))
}

/// Describes a message briefly enough to label an arrow in a diagram.
#[must_use]
pub fn message(msg: &Msg) -> String {
    match msg {
        Msg::Fetch(_, fetch) => {
            let last = if fetch.last_epoch == UNDEFINED {
                String::new()
            } else {
                format!(", last {}", epoch(fetch.last_epoch))
            };
            format!("fetch from offset {} ({}{last})", fetch.offset, epoch(fetch.leader_epoch))
        }
        Msg::FetchReply(_, fetch, fetched) => match fetched {
            Fetched::Records { log, high, to, .. } => {
                let sent = log.iter().filter(|(offset, _)| (fetch.offset..*to).contains(offset));
                format!("records {}, high watermark {high}", records(sent))
            }
            Fetched::Preferred(replica) => format!("fetch from {}", broker(*replica)),
            Fetched::Error(error) => refusal(*error).to_owned(),
        },
        Msg::EpochEnd(_, purpose, sent) => {
            let why = if *purpose == Purpose::Find { "look-up: " } else { "" };
            format!("{why}OffsetsForLeaderEpoch for {}, in {}", epoch(sent.epoch), epoch(sent.leader_epoch))
        }
        Msg::EpochEndReply(_, _, _, Ok((end, _))) => at(*end),
        Msg::ListOffsets(_, wanted, of) => format!("ListOffsets {}, in {}", spec(*wanted), epoch(*of)),
        Msg::ListOffsetsReply(_, wanted, _, Ok((offset, of))) => {
            format!("{} offset {offset} ({})", spec(*wanted), epoch(*of))
        }
        Msg::EpochEndReply(_, _, _, Err(error)) | Msg::ListOffsetsReply(_, _, _, Err(error)) => {
            refusal(*error).to_owned()
        }
        Msg::Metadata(of) => heard(of),
    }
}
