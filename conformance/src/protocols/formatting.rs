//! Formatting functions that the protocols' phrases share.

use std::fmt::Display;

use fencepost_fixtures::KafkaError;
use fencepost_fixtures::names::BrokerName;
use fencepost_fixtures::replication::{EpochEnd, EpochStart, OffsetSpec, Role};
use fencepost_fixtures::trace::Never;

pub(super) fn joined<T: Display>(items: impl IntoIterator<Item = T>, separator: &str, empty: &str) -> String {
    let items: Vec<_> = items.into_iter().map(|item| item.to_string()).collect();
    if items.is_empty() { empty.to_owned() } else { items.join(separator) }
}

pub(super) fn list<T: Display>(items: impl IntoIterator<Item = T>) -> String {
    joined(items, ", ", "")
}

/// Stands in for the phrase of a part that a protocol does not have.
pub(super) fn never(part: &Never) -> String {
    match *part {}
}

pub(super) fn role(role: Role) -> &'static str {
    match role {
        Role::Leader => "leads",
        Role::Follower => "follows",
        Role::None => "has no role,",
    }
}

pub(super) fn word<T: serde::Serialize>(value: &T) -> String {
    serde_json::to_string(value).unwrap_or_default().replace('"', "").replace('_', " ")
}

pub(super) fn option<T: Display>(prefix: &str, value: Option<T>) -> String {
    value.map(|value| format!("{prefix}{value}")).unwrap_or_default()
}

pub(super) fn nobody(leader: Option<&BrokerName>) -> String {
    // Names cannot contain parentheses, so this differs from every broker's name.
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
