//! Finds a run of each past bug whose fix only the design has. The baseline's brief searches can miss such a bug, because
//! another one fails the same steps sooner.

use fencepost_bugs::Bug;
use fencepost_engine::effort;

use super::Entry;
use super::blame::{FIRST_TIME, Pair};
use super::stored::Stored;
use crate::cause::{Case, Cause, Repair, repaired};

impl Pair<'_> {
    /// One violation of the baseline for each such bug that `is_wanted`, if its stored bounds have one.
    pub(super) fn bugs_with_new_fix(self, is_wanted: &dyn Fn(&Bug) -> bool) -> Vec<Entry> {
        let mut entries = Vec::new();
        for bug in Bug::past().filter(|bug| bug.protocol == self.design.config.model() && is_wanted(bug)) {
            let Some(fix) = Repair::within(bug, &self.baseline.config) else { continue };
            if Repair::within(bug, &self.design.config).is_some() {
                continue;
            }
            let is_about = |stored: &&Stored| stored.about == bug.name || Some(stored.about.as_str()) == bug.mutant;
            let mut paths = self.baseline.stored.iter().filter(|stored| !stored.is_boundary).filter(is_about);
            if let Some(case) = paths.find_map(|stored| effort::within(FIRST_TIME, || self.run_of(stored, &fix))) {
                entries.push(Entry { is_stored: true, ..Entry::new(Cause::FixedInKafka(bug, fix), case) });
            }
        }
        entries
    }

    /// A violation of the baseline in the path's bounds that `fix` removes, once all other known bugs are repaired.
    fn run_of(self, stored: &Stored, fix: &Repair) -> Option<Case> {
        let baseline = self.baseline;
        let diagnoser = &baseline.diagnoser;
        let others = self.design.repairs.iter().filter(|other| other.keeps_change(&self.design.config));
        let others: Vec<_> = others.filter(|other| other.harm().is_none()).collect();
        for (question, _) in baseline.bounds_of(&baseline.own_bounds(stored), &stored.config) {
            let alone = repaired(&question, others.iter().copied());
            let searched = || diagnoser.searched(alone.clone(), stored.property, &diagnoser.limits);
            let found = stored.case(diagnoser, alone.clone()).or_else(searched);
            let own = found.filter(|case| !diagnoser.survives(case, [fix]));
            if let Some(case) = own.and_then(|case| diagnoser.moved(&case, question)) {
                return Some(diagnoser.lowered(case));
            }
        }
        None
    }
}
