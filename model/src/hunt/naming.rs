//! Gives each entry the cause that every other command names for its steps.
//!
//! While it searches, a hunt only guesses the cause of a stored path, and applies the fixes of the causes that it has found.

use super::{Entry, Hunt};
use crate::cause::{Lab, repaired};

impl Hunt<'_> {
    /// Returns `None` for a bug of a later release that only the hunt's own fixes have brought about.
    pub(super) fn diagnosed(&self, entry: &Entry) -> Option<Entry> {
        let (lab, mut case) = (Lab::quick(self.lab.registry), entry.case.clone());
        if entry.cause().is_later_than(&self.question) && !self.other_rules(&case.custom).is_empty() {
            case = lab.moved(&case, self.own(&case.question)).filter(|own| lab.diagnose(own).came_later)?;
        }
        let diagnosis = lab.diagnose(&case);
        // If these steps have another cause, the guessed one may still show once that is fixed.
        let behind = diagnosis.cause.repair().filter(|_| diagnosis.name() != entry.name()).and_then(|fix| {
            let case = lab.searched(repaired(&case.question, [&fix]), case.property, &lab.limits)?;
            let diagnosis = Some(lab.diagnose(&case)).filter(|own| own.name() == entry.name())?;
            Some(Entry { diagnosis, case, needs_fixes: true, ..entry.clone() })
        });
        behind.or_else(|| Some(Entry { diagnosis, case, ..entry.clone() }))
    }
}
