//! Rewrites a list after a run. A reason stays only with the failure for which it was given, so whatever is new or has
//! changed gets an entry of its own, which waits for the user's reason.

use fencepost_fixtures::program::pattern;

use super::file::{Block, Item};
use super::index::Results;
use super::{Entry, Expectations, TargetRecord, deviation, harms, is_listable, release_of, step_of};
use crate::replay::harms::Harms;
use crate::replay::reason::{LOST, Reason};
use crate::replay::result::TraceResult;
use crate::replay::verdict::Failure;

impl Expectations {
    /// Updates the entries to match `results`. Keeps comments, and the entries of traces that were not compared.
    /// After a `filtered` run a wildcard entry is kept, since it may match other traces too.
    pub fn with_entries_for(&self, results: &[&TraceResult], filtered: bool) -> Self {
        let indexed = Results::new(results);
        let mut blocks = Vec::new();
        for block in &self.blocks {
            blocks.extend(block.replaced_by(match &block.item {
                Some(Item::Entry(entry)) if !(filtered && pattern::has_wildcard(&entry.trace)) => {
                    self.replacements(entry, &indexed).into_iter().map(Item::Entry).collect()
                }
                other => other.iter().cloned().collect(),
            }));
        }
        let mut list = Self { path: self.path.clone(), blocks };
        list.inherit_reasons(self);
        let added = list.new_entries(results).into_iter().map(|entry| Block::new(Item::Entry(entry)));
        let is_record = |block: &Block| matches!(block.item, Some(Item::Pins { .. } | Item::Target { .. }));
        let end = list.blocks.iter().position(is_record).unwrap_or(list.blocks.len());
        list.blocks.splice(end..end, added);
        list
    }

    /// Removes the entries that match only traces of `apart`, which record a bug.
    pub(crate) fn without_entries_for(&self, apart: &[&TraceResult], planned: &[&TraceResult]) -> Self {
        let apart = Results::new(apart);
        let planned = Results::new(planned);
        let mut blocks = Vec::new();
        for block in &self.blocks {
            if let Some(Item::Entry(entry)) = &block.item
                && !apart.matching(entry).is_empty()
                && planned.matching(entry).is_empty()
            {
                blocks.extend(block.replaced_by(Vec::new()));
            } else {
                blocks.push(block.clone());
            }
        }
        let mut list = Self { path: self.path.clone(), blocks };
        list.inherit_reasons(self);
        list
    }

    /// The entries that replace this one. A wildcard that no longer fits all its traces becomes one entry per trace.
    fn replacements(&self, entry: &Entry, results: &Results<'_>) -> Vec<Entry> {
        let mut entries = Vec::new();
        let mut has_changed = false;
        for result in results.matching(entry) {
            let own = Entry { trace: result.id.to_string(), ..entry.clone() };
            let confirmed = self.confirmed(own.clone(), result);
            has_changed |= confirmed.as_ref() != Some(&own);
            entries.extend(confirmed.filter(|confirmed| !entries.contains(confirmed)));
        }
        if has_changed { entries } else { vec![entry.clone()] }
    }

    /// The part of the entry that the result still has.
    fn confirmed(&self, entry: Entry, result: &TraceResult) -> Option<Entry> {
        if result.verdict().is_pass() || result.verdict().reason().is_some_and(Reason::is_replaced) {
            return None;
        }
        // A time-out says nothing about a known failure, so that entry stays.
        let hides_failure = result.verdict().loss().is_some() && !entry.message.starts_with(LOST);
        if hides_failure || !is_listable(result) {
            return Some(entry);
        }
        // Release 0.2.0 reported a lost record even if a wrong read had preceded it.
        let is_recorded = |it: &Failure| step_of(it.at) == entry.step && it.message() == entry.message;
        let is_further = result.failure().is_some_and(|failure| failure.further.iter().any(is_recorded));
        if entry.mismatch(result).is_some() && !(is_further && self.targets().next().is_none()) {
            return None;
        }
        let found = harms(result);
        let harms = self.unrecorded(&entry, result, &found).unwrap_or_else(|| entry.harms.confirmed_by(&found));
        let is_about_first_step =
            |failure: &Failure| failure.harms.is_empty() && entry.harms.has(&failure.harm(), None);
        if harms.is_empty() && !entry.harms.is_empty() && !result.failure().is_some_and(is_about_first_step) {
            return None;
        }
        let (step, message) = deviation(result)?;
        Some(Entry { step, message, harms, release: release_of(result), ..entry })
    }

    /// One entry for each failure, and for each further harm, that the list lacks.
    fn new_entries(&self, results: &[&TraceResult]) -> Vec<Entry> {
        let index = self.index();
        let mut reasons = self.new_reasons(results);
        let mut entries = Vec::new();
        for result in results.iter().filter(|result| is_listable(result)) {
            let (step, message) = deviation(result).expect("a listable result deviates");
            let entry = |harms, reason| Entry {
                trace: result.id.to_string(),
                step: step.clone(),
                message: message.clone(),
                harms,
                release: release_of(result),
                reason,
                link: None,
            };
            let mut accepted = Harms::default();
            index.all(&result.id).for_each(|entry| accepted.extend(&entry.harms));
            let mut new: Vec<_> = harms(result).beyond(&accepted).split().collect();
            // A promise or a check has no failure apart from its harms.
            let is_check = result.failure().is_some_and(|failure| !failure.harms.is_empty());
            if let Some(reason) = reasons.of_first_failure(&result.id).filter(|_| !is_check) {
                let first = result.failure().map(Failure::harm);
                let repeats = new.extract_if(.., |(harm, _)| Some(&*harm) == first.as_ref()).next();
                entries.push(entry(repeats.map_or_default(|(_, harms)| harms), reason));
            }
            entries.extend(new.into_iter().map(|(harm, harms)| entry(harms, reasons.of_harm(result, harm))));
        }
        entries
    }

    /// The entries of whose reason `updated` has nothing left.
    pub(crate) fn entries_removed_by(&self, updated: &Self) -> Vec<&Entry> {
        let is_kept = |old: &Entry| {
            updated.entries().any(|(new, _)| {
                let is_same_test = new.trace == old.trace || pattern::matches(&old.trace, &new.trace);
                is_same_test && (new.reason == old.reason || old.refers_to().is_some())
            })
        };
        self.entries().map(|(entry, _)| entry).filter(|entry| !is_kept(entry)).collect()
    }

    /// Updates the `pinned` item, so that later runs must compare every trace that was compared in `results`.
    pub(crate) fn with_pins_for(mut self, results: &[&TraceResult]) -> Self {
        let old = self.pins().next().map_or_default(|(pins, _)| pins.clone());
        let new = old.updated(results).map(|pinned| Item::Pins { pinned });
        if let Some(index) = self.pins_index() {
            let blocks = self.blocks[index].replaced_by(new.into_iter().collect());
            self.blocks.splice(index..=index, blocks);
        } else {
            self.blocks.extend(new.map(Block::new));
        }
        self
    }

    /// Updates the `target` item, which precedes the long `pinned` one.
    pub(crate) fn with_target(mut self, now: TargetRecord, is_whole: bool) -> Self {
        let old = self.targets().next().map_or_default(|(target, _)| target.clone());
        let new = Item::Target { target: old.updated(now, is_whole) };
        if let Some(index) = self.blocks.iter().position(|block| matches!(block.item, Some(Item::Target { .. }))) {
            let blocks = self.blocks[index].replaced_by(vec![new]);
            self.blocks.splice(index..=index, blocks);
        } else {
            self.blocks.insert(self.pins_index().unwrap_or(self.blocks.len()), Block::new(new));
        }
        self
    }

    fn pins_index(&self) -> Option<usize> {
        self.blocks.iter().position(|block| matches!(block.item, Some(Item::Pins { .. })))
    }
}
