//! Names a message after its Kafka request, for the steps and the diagrams.

use fencepost_terms::variants::{AnsweredEpoch, RequestEpoch};

use super::text::{broker, epoch, message};
use crate::Replication;
use crate::controller::members;
use crate::leader::ReadFetch;
use crate::log::UNDEFINED;
use crate::message::Msg;
use crate::mutant::Mutant;
use crate::setting::compares;

/// A request with the fields that the release of the broker `src` sends. `None` if those are the usual ones.
pub(crate) fn as_sent(protocol: &Replication, src: u8, msg: &Msg) -> Option<String> {
    let setting = &protocol.setting;
    let rules = setting.rules.get(usize::from(src))?;
    Some(match msg {
        Msg::Fetch { sent, .. } => {
            let current = (rules.request_epoch == RequestEpoch::Current).then(|| epoch(sent.epoch));
            let last = (compares(rules) && sent.last != UNDEFINED).then(|| format!("last fetched epoch {}", sent.last));
            let fields = current.into_iter().chain(last).reduce(|current, last| format!("{current}, {last}"));
            format!("fetch from offset {}{}", sent.offset, fields.map_or_default(|all| format!(" ({all})")))
        }
        Msg::EpochEndRequest { sent }
            if rules.answered_epoch == AnsweredEpoch::Untold || rules.request_epoch != RequestEpoch::Current =>
        {
            format!("OffsetsForLeaderEpoch for {}", epoch(sent.last))
        }
        Msg::ListOffsets { earliest, .. } if rules.request_epoch != RequestEpoch::Current => {
            format!("ListOffsets {}", if *earliest { "earliest" } else { "latest" })
        }
        Msg::AlterPartition { isr, broker_epochs, .. }
            if can_lose_records(protocol) && !setting.bugs.has(Mutant::BrokerEpochUnchecked) =>
        {
            format!("{}, broker epochs {}", message(msg), of_brokers(*isr, broker_epochs))
        }
        _ => return None,
    })
}

/// True if a broker can restart without its records. Only then do the pictures show broker epochs.
pub(super) fn can_lose_records(protocol: &Replication) -> bool {
    protocol.setting.bounds.lossy != 0
}

/// The value of each of these brokers, as in `A=1 B=2`.
pub(super) fn of_brokers(brokers: u8, values: &[u8]) -> String {
    members(brokers).map(|id| format!("{}={}", broker(id), values[usize::from(id)])).collect::<Vec<_>>().join(" ")
}

pub(crate) fn named(msg: &Msg) -> String {
    let request = match msg {
        Msg::FetchReply { .. } => "fetch",
        Msg::EpochEndReply { .. } => "OffsetsForLeaderEpoch",
        Msg::ListOffsetsReply { .. } => "ListOffsets",
        Msg::AlterPartitionReply { .. } => "AlterPartition",
        _ => return message(msg),
    };
    format!("{request} response ({})", message(msg))
}

/// Completes the description of a resent proposal, of its response, or of a clean registration.
pub(crate) fn circumstances(msg: &Msg) -> String {
    match (msg, msg.connection()) {
        (Msg::Register { claims_clean_start: true, .. }, _) => ", after a clean shutdown".to_owned(),
        (_, 0) => String::new(),
        (_, connection) => format!(", on connection {}", connection + 1),
    }
}

pub(super) fn fetch_in_progress(fetch: &ReadFetch) -> String {
    let orphan = if fetch.is_orphan { ", for a discarded Replica object" } else { "" };
    format!("{} at offset {} in epoch {}{orphan}", broker(fetch.from), fetch.sent.offset, fetch.sent.epoch)
}
