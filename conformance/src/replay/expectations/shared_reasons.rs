//! One reason covers all entries of a cause: the other entries have the reason `same cause as TRACE`.

use std::collections::BTreeMap;

use fencepost_fixtures::TraceId;

use super::file::Item;
use super::index::Entries;
use super::{Entry, Expectations, UNEXPLAINED, is_listable};
use crate::replay::result::{TraceResult, by_cause, by_fault};

const PREFIX: &str = "same cause as ";

impl Entry {
    /// If this entry's reason is `same cause as TRACE`, returns that trace's id.
    fn refers_to(&self) -> Option<TraceId> {
        self.reason.strip_prefix(PREFIX)?.parse().ok()
    }
}

impl<'a> Entries<'a> {
    fn explanation(&self, id: &TraceId) -> Option<&'a Entry> {
        self.get(id).filter(|entry| entry.refers_to().is_none())
    }

    /// The trace that `entry` refers to, if that trace has no entry with a reason of its own.
    pub(super) fn dangling_reference(&self, entry: &Entry) -> Option<TraceId> {
        entry.refers_to().filter(|id| self.explanation(id).is_none())
    }
}

impl Expectations {
    /// The reasons for the failures that have no entry yet. Only the first of each cause asks for an explanation.
    pub(super) fn new_reasons<'a>(&self, results: &[&'a TraceResult]) -> BTreeMap<&'a TraceId, String> {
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
        reasons
    }

    /// Moves the reason of each entry that was removed from `old` to the first entry that refers to it.
    pub(super) fn inherit_reasons(&mut self, old: &Self) {
        let mut heirs: BTreeMap<TraceId, String> = BTreeMap::new();
        let (entries, old) = (self.index(), old.index());
        let blocks = self.blocks.iter().flat_map(|block| {
            if let Some(Item::Entry(entry)) = &block.item
                && let Some(id) = entries.dangling_reference(entry)
                && let Some(removed) = old.explanation(&id)
            {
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
