//! Look-ups between entries and results. Most entries name one trace, so neither side needs a scan of the other.

use std::collections::HashMap;

use fencepost_fixtures::TraceId;
use fencepost_fixtures::program::pattern;

use super::Entry;
use crate::replay::result::TraceResult;

/// The entries of a list, each with its position.
#[derive(Default)]
pub(super) struct Entries<'a> {
    exact: HashMap<&'a str, (usize, &'a Entry)>,
    wildcards: Vec<(usize, &'a Entry)>,
}

impl<'a> Entries<'a> {
    pub(super) fn new(entries: impl Iterator<Item = &'a Entry>) -> Self {
        let mut index = Self::default();
        for (position, entry) in entries.enumerate() {
            if pattern::has_wildcard(&entry.trace) {
                index.wildcards.push((position, entry));
            } else {
                index.exact.entry(&entry.trace).or_insert((position, entry));
            }
        }
        index
    }

    /// The first entry that matches `id`.
    pub(super) fn get(&self, id: &TraceId) -> Option<&'a Entry> {
        let wildcard = self.wildcards.iter().find(|(_, entry)| pattern::matches(&entry.trace, id.as_str()));
        let found = self.exact.get(id.as_str()).into_iter().chain(wildcard);
        found.min_by_key(|(position, _)| position).map(|(_, entry)| *entry)
    }
}

pub(super) struct Results<'a> {
    all: &'a [&'a TraceResult],
    by_id: HashMap<&'a str, Vec<&'a TraceResult>>,
}

impl<'a> Results<'a> {
    pub(super) fn new(all: &'a [&'a TraceResult]) -> Self {
        let mut by_id: HashMap<_, Vec<_>> = HashMap::new();
        for &result in all {
            by_id.entry(result.id.as_str()).or_default().push(result);
        }
        Self { all, by_id }
    }

    pub(super) fn matching(&self, entry: &Entry) -> Vec<&'a TraceResult> {
        if pattern::has_wildcard(&entry.trace) {
            return self
                .all
                .iter()
                .copied()
                .filter(|result| pattern::matches(&entry.trace, result.id.as_str()))
                .collect();
        }
        self.by_id.get(entry.trace.as_str()).cloned().unwrap_or_default()
    }
}
