//! The bugs of Kafka's history whose fix only one of the two designs has. Each gets a row, even if the searches have missed
//! it because another bug fails the same steps sooner.

use fencepost_bugs::Bug;

use super::Entry;
use super::blame::Pair;
use super::design::PinnedDesign;
use super::stored::Stored;
use crate::cause::{Case, Cause, Repair, repaired};

impl PinnedDesign<'_> {
    /// The change that removes the bug, if this design has it.
    pub(super) fn fix_of(&self, bug: &'static Bug) -> Option<Repair> {
        let is_planted = bug.mutant.is_some() && self.question.parts().mutant == bug.mutant;
        if is_planted { Repair::of(bug) } else { Repair::within(bug, &self.config) }
    }

    /// The bugs that this design has, and that `other` lacks.
    pub(super) fn bugs_beyond(&self, other: &Self) -> Vec<&'static Bug> {
        let own = Bug::past().filter(|bug| bug.protocol == self.config.model() && Repair::of(bug).is_some());
        own.filter(|bug| self.fix_of(bug).is_some() && other.fix_of(bug).is_none()).collect()
    }

    fn paths_of(&self, bug: &Bug) -> impl Iterator<Item = &Stored> {
        let is_about = |stored: &&Stored| stored.about == bug.name || Some(stored.about.as_str()) == bug.mutant;
        self.stored.iter().filter(|stored| !stored.is_boundary).filter(is_about)
    }

    /// False if the model has the bug's faulty step, but no known run in which that breaks a property.
    pub(super) fn can_show(&self, bug: &Bug) -> bool {
        self.paths_of(bug).next().is_some()
    }
}

impl Pair<'_> {
    /// A violation of the baseline that only the bug causes, and the fixes of other bugs with which it does.
    pub(super) fn run_of(self, bug: &'static Bug) -> Option<(Entry, Vec<Repair>)> {
        let baseline = self.baseline;
        let diagnoser = &baseline.diagnoser;
        let fix = baseline.fix_of(bug)?;
        let is_shared = |other: &&Repair| other.keeps_change(&self.design.config) && other.harm().is_none();
        let all: Vec<_> = self.design.repairs.iter().filter(is_shared).cloned().collect();
        // One of our own fixes can remove the bug too, so Kafka's come first.
        let mut of_kafka = all.clone();
        of_kafka.retain(|other| !other.kafka_bugs(&self.design.config).is_empty());

        let mut places = Vec::new();
        for stored in baseline.paths_of(bug) {
            let bounds = baseline.bounds_of(&baseline.own_bounds(stored), &stored.config);
            places.extend(bounds.into_iter().map(|(question, _)| (stored, question)));
        }
        let is_own = |case: &Case| !diagnoser.survives(case, [&fix]);
        for is_searching in [false, true] {
            for fixes in [&of_kafka, &all] {
                for (stored, question) in &places {
                    let alone = repaired(question, fixes);
                    let found = if is_searching {
                        diagnoser.decided(&alone, stored.property, &diagnoser.limits).ok().flatten()
                    } else {
                        stored.case(diagnoser, alone)
                    };
                    let Some(mut case) = found.filter(is_own) else { continue };
                    let mut needed = fixes.clone();
                    for index in (0..needed.len()).rev() {
                        let dropped = needed.remove(index);
                        match diagnoser.moved(&case, repaired(question, &needed)).filter(is_own) {
                            Some(plainer) => case = plainer,
                            None => needed.insert(index, dropped),
                        }
                    }
                    let entry = Entry::new(Cause::FixedInKafka(bug, fix.clone()), diagnoser.lowered(case));
                    return Some((Entry { is_stored: true, ..entry }, needed));
                }
            }
        }
        None
    }
}
