//! Gives each entry the cause that every other command names for its steps.
//!
//! While it searches, a hunt only guesses the cause of a stored path.

use super::{Entry, Hunt};
use crate::cause::{Diagnoser, repaired};
use crate::compare::Side;

impl Hunt<'_> {
    pub(super) fn name_causes(&self) {
        let (diagnoser, entries) = (Diagnoser::quick(self.diagnoser.registry), self.entries());
        self.found().entries.clear();
        for entry in entries {
            let (diagnosis, case) = (diagnoser.diagnose(&entry.case), &entry.case);
            // If these steps have another cause, a search with its fix may still find the guessed one.
            if let Some(fix) = diagnosis.cause.repair().filter(|_| diagnosis.name() != entry.name())
                && self.keeps_change(&fix)
                && let Some(other) =
                    diagnoser.searched(repaired(&case.question, [&fix]), case.property, &diagnoser.limits)
                && let Some(case) = diagnoser.moved(&other, case.question.clone())
                && let Some(diagnosis) = Some(diagnoser.diagnose(&case)).filter(|own| own.name() == entry.name())
            {
                self.record(Entry { diagnosis, case, compared: None, ..entry.clone() });
            }
            self.record(Entry { diagnosis, ..entry });
        }
    }
}
