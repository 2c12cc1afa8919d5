//! Formatting functions that the protocols' phrases share.

use std::fmt::Display;

use fencepost_fixtures::names::BrokerName;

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
