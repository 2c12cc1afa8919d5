//! The bounds from which the comparison of equal events starts, adapted to the user's size and settings.

use fencepost_registry::config::{ComparedConfig, Question};
use indexmap::IndexSet;

use crate::hunt::Entry;
use crate::hunt::design::PinnedDesign;
use crate::hunt::plan::Change;

/// A size or a seed of the ladder.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(super) struct Start {
    bounds: Change,
    /// A *scout* ignores the size that the user has pinned, because its graphs are then far smaller. The events of its
    /// harms are then compared in the user's size.
    pub(super) is_scout: bool,
}

impl PinnedDesign<'_> {
    /// The sizes of the hunt's own searches, and the smaller ones that only a comparison has.
    pub(super) fn compared_sizes(&self) -> IndexSet<Start> {
        let own = self.plan.sizes.iter().map(|size| Start { bounds: size.clone(), is_scout: false });
        own.chain(self.plan.compared_sizes.iter().flat_map(|size| self.starts(size))).collect()
    }

    /// The plan's probes, and the least bounds of these counterexamples.
    pub(super) fn seeds(&self, entries: &[Entry], with_probes: bool) -> IndexSet<Start> {
        let probes = self.plan.compared_probes.iter().filter(|_| with_probes);
        let least = entries.iter().flat_map(|entry| self.seeds_of(entry));
        probes.flat_map(|bounds| self.starts(bounds)).chain(least).collect()
    }

    pub(super) fn seeds_of(&self, entry: &Entry) -> Vec<Start> {
        self.in_own_size(&entry.case.config).iter().map(|(_, config)| self.start_of(config)).collect()
    }

    fn start_of(&self, config: &ComparedConfig) -> Start {
        Start { bounds: Change::between(&self.general, config), is_scout: false }
    }

    /// The bounds in the user's size, after their scout if that is another size.
    fn starts(&self, bounds: &Change) -> Vec<Start> {
        let Ok(small) = self.diagnoser.registry.compared(&self.unsized_question(bounds.clone())) else {
            // Only the user's size can make these bounds valid.
            return vec![Start { bounds: bounds.clone(), is_scout: false }];
        };
        let own: Vec<_> = self.in_own_size(&small).iter().map(|(_, config)| self.start_of(config)).collect();
        let scout = (!own.contains(&self.start_of(&small))).then(|| Start { bounds: bounds.clone(), is_scout: true });
        scout.into_iter().chain(own).collect()
    }

    /// The design in the bounds of `small`, raised as far as the pins need. Further replicas start both idle and running,
    /// because "every replica is down" and "two replicas are down" each have their own harms.
    pub(super) fn in_own_size(&self, small: &ComparedConfig) -> Vec<(Question, ComparedConfig)> {
        self.bounds_of(&Change::between(&self.general, small), small)
    }

    /// The design within `bounds`, with only those pins that are not about its size.
    fn unsized_question(&self, Change(mut bounds): Change) -> Question {
        bounds.extend(self.question.bounds.iter().filter(|(key, _)| !self.plan.is_size(key)).cloned());
        Question { bounds, ..self.question.clone() }
    }

    /// The design on a start with these levels of the faults. `None` if those bounds are invalid.
    pub(super) fn question_at(&self, start: &Start, levels: &[usize]) -> Option<Question> {
        let bounds = self.plan.combine(start.bounds.clone(), levels);
        Some(if start.is_scout { self.unsized_question(bounds) } else { self.within(bounds)?.0 })
    }
}
