//! Look-ups between entries and results. Most entries name one trace, so neither side needs a scan of the other.

use std::collections::HashMap;

use fencepost_fixtures::TraceId;
use fencepost_fixtures::program::pattern;

use super::Entry;
use crate::replay::result::TraceResult;

/// The entries of a list.
#[derive(Default)]
pub struct Entries<'a> {
    exact: HashMap<&'a str, Vec<&'a Entry>>,
    wildcards: Vec<&'a Entry>,
}

impl<'a> Entries<'a> {
    pub(super) fn new(entries: impl Iterator<Item = &'a Entry>) -> Self {
        let mut index = Self::default();
        for entry in entries {
            if pattern::has_wildcard(&entry.trace) {
                index.wildcards.push(entry);
            } else {
                index.exact.entry(&entry.trace).or_default().push(entry);
            }
        }
        index
    }

    /// The entries that match `id`, those without a wildcard first.
    pub(super) fn all(&self, id: &TraceId) -> impl Iterator<Item = &'a Entry> {
        let wildcards = self.wildcards.iter().filter(|entry| pattern::matches(&entry.trace, id.as_str()));
        self.exact.get(id.as_str()).into_iter().flatten().chain(wildcards).copied()
    }

    pub fn get(&self, id: &TraceId) -> Option<&'a Entry> {
        self.all(id).next()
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
