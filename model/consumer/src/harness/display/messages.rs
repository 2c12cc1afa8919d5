//! Names a message after its Kafka request, for the steps and the diagrams.

use super::scene::origin;
use crate::log::{Offset, Record, UNDEFINED};
use crate::message::{Fetched, Msg};
use crate::words::{broker, message};

pub(crate) fn named(msg: &Msg) -> String {
    match msg {
        Msg::FetchReply(_, fetch, Fetched::Records { log, to, .. }) => {
            format!(
                "fetch response with {}",
                offsets(log.iter().filter(|(offset, _)| (fetch.offset..*to).contains(offset)))
            )
        }
        Msg::FetchReply(_, _, Fetched::Preferred(replica)) => {
            format!("fetch response (the preferred read replica is {})", broker(*replica))
        }
        Msg::FetchReply(..) => format!("fetch response ({})", message(msg)),
        Msg::EpochEndReply(_, _, _, Ok((end, _))) if end.end == UNDEFINED => {
            "OffsetsForLeaderEpoch response (the epoch is unknown)".to_owned()
        }
        Msg::EpochEndReply(..) => format!("OffsetsForLeaderEpoch response ({})", message(msg)),
        Msg::ListOffsetsReply(..) => format!("ListOffsets response ({})", message(msg)),
        Msg::Metadata(_) => format!("metadata ({})", message(msg)),
        _ => message(msg),
    }
}

pub(super) fn offsets(records: impl Iterator<Item = (Offset, Record)>) -> String {
    let all: Vec<_> = records.map(|(offset, record)| format!("offset {offset} ({})", origin(record))).collect();
    if all.is_empty() { "no records".to_owned() } else { all.join(", ") }
}
