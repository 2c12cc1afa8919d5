//! Formatting functions that the protocols' phrases share.

use std::fmt::Display;

use fencepost_fixtures::KafkaError;
use fencepost_fixtures::names::BrokerName;
use fencepost_fixtures::replication::{EpochEnd, EpochStart, OffsetSpec};

pub(super) fn list<T: Display>(items: impl IntoIterator<Item = T>) -> String {
    let items: Vec<String> = items.into_iter().map(|item| item.to_string()).collect();
    items.join(", ")
}

pub(super) fn word<T: serde::Serialize>(value: &T) -> String {
    serde_json::to_string(value).unwrap_or_default().replace('"', "").replace('_', " ")
}

pub(super) fn option<T: Display>(prefix: &str, value: Option<T>) -> String {
    value.map(|value| format!("{prefix}{value}")).unwrap_or_default()
}

pub(super) fn nobody(leader: Option<&BrokerName>) -> String {
    // A name has no parentheses.
    leader.map_or_else(|| "(nobody)".to_owned(), ToString::to_string)
}

pub(super) fn end(EpochEnd { epoch, end_offset }: EpochEnd) -> String {
    format!("epoch {epoch} ends at {end_offset}")
}

pub(super) fn epochs(epochs: &[EpochStart]) -> String {
    format!("{{{}}}", list(epochs.iter().map(|EpochStart(epoch, start)| format!("e{epoch} from {start}"))))
}

pub(super) fn error(error: KafkaError) -> String {
    format!("error {error}")
}

pub(super) fn spec(spec: OffsetSpec) -> String {
    match spec {
        OffsetSpec::Earliest => "earliest".to_owned(),
        OffsetSpec::Latest => "latest".to_owned(),
        OffsetSpec::Timestamp(timestamp) => format!("the first from timestamp {timestamp} on"),
    }
}
