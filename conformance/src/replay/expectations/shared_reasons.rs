//! One reason covers all entries of a cause: the other entries have the reason `same cause as TRACE`.

use std::collections::BTreeMap;

use fencepost_fixtures::{Protocol, TraceId};

use super::file::Item;
use super::index::Entries;
use super::{Entry, Expectations, UNEXPLAINED, is_listable};
use crate::replay::result::{TraceResult, by_cause, by_fault};

const PREFIX: &str = "same cause as ";

impl Entry {
    /// If this entry's reason is `same cause as TRACE`, returns that trace's id.
    pub(super) fn refers_to(&self) -> Option<TraceId> {
        self.reason.strip_prefix(PREFIX)?.parse().ok()
    }
}

impl<'a> Entries<'a> {
    /// The entry with the reason to which `entry` refers. Of a trace's entries, it prefers the one with the same harm.
    fn explanation(&self, entry: &Entry) -> Option<&'a Entry> {
        let id = entry.refers_to()?;
        let explained = self.all(&id).filter(|other| other.refers_to().is_none());
        explained.min_by_key(|other| !other.harms.shares_a_harm_with(&entry.harms))
    }

    /// The trace that `entry` refers to, if that trace has no entry with a reason of its own.
    pub(super) fn dangling_reference(&self, entry: &Entry) -> Option<TraceId> {
        entry.refers_to().filter(|_| self.explanation(entry).is_none())
    }
}

/// The reasons of an update's new entries. Only the first of each cause, and of each harm, asks for an explanation.
pub(super) struct NewReasons<'a> {
    by_cause: BTreeMap<&'a TraceId, String>,
    /// The first test with each harm.
    first: BTreeMap<(Protocol, String), &'a TraceId>,
}

impl<'a> NewReasons<'a> {
    /// `None` if the test has an entry already.
    pub(super) fn of_first_failure(&mut self, id: &TraceId) -> Option<String> {
        self.by_cause.remove(id)
    }

    pub(super) fn of_harm(&mut self, result: &'a TraceResult, harm: String) -> String {
        let first = *self.first.entry((result.protocol, harm)).or_insert(&result.id);
        if *first == result.id { UNEXPLAINED.to_owned() } else { format!("{PREFIX}{first}") }
    }
}

impl Expectations {
    pub(super) fn new_reasons<'a>(&self, results: &[&'a TraceResult]) -> NewReasons<'a> {
        let (mut reasons, entries) = (BTreeMap::new(), self.index());
        let unlisted = || results.iter().copied().filter(|result| entries.get(&result.id).is_none());
        let broken = by_fault(unlisted().filter(|result| is_listable(result)));
        let mut lost: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for (why, result) in unlisted().filter_map(|result| Some((result.verdict().loss()?, result))) {
            lost.entry(why).or_default().push(result);
        }
        for group in by_cause(unlisted()).into_iter().chain(broken).chain(lost.into_values()) {
            let first = &group[0].id;
            reasons.extend(group.iter().map(|result| (&result.id, format!("{PREFIX}{first}"))));
            reasons.insert(first, UNEXPLAINED.to_owned());
        }
        NewReasons { by_cause: reasons, first: BTreeMap::new() }
    }

    /// Moves the reason of each entry that was removed from `old` to the first entry that refers to it.
    pub(super) fn inherit_reasons(&mut self, old: &Self) {
        let mut heirs: BTreeMap<(TraceId, &str), String> = BTreeMap::new();
        let (entries, old) = (self.index(), old.index());
        let blocks = self.blocks.iter().flat_map(|block| {
            if let Some(Item::Entry(entry)) = &block.item
                && let Some(id) = entry.refers_to()
                && let Some(removed) = old.explanation(entry)
                && entries.all(&id).all(|other| other.reason != removed.reason)
            {
                let id = (id, removed.reason.as_str());
                let mut entry = entry.clone();
                if let Some(heir) = heirs.get(&id) {
                    entry.reason = format!("{PREFIX}{heir}");
                } else {
                    entry.reason.clone_from(&removed.reason);
                    entry.link = entry.link.or_else(|| removed.link.clone());
                    heirs.insert(id, entry.trace.clone());
                }
                return block.replaced_by(vec![Item::Entry(entry)]);
            }
            vec![block.clone()]
        });
        self.blocks = blocks.collect();
    }
}
