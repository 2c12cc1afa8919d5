//! Gives each entry the cause that every other command names for its steps.
//!
//! While it searches, a hunt only guesses the cause of a stored path, and applies the fixes of the causes that it has found.

use super::{Entry, Hunt};
use crate::cause::{Lab, repaired};

impl Hunt<'_> {
    /// Drops a bug of a later release that only the hunt's own fixes have brought about. Says so if `--until` names it.
    pub(super) fn name_causes(&self) -> Option<String> {
        // The experiments that name a cause would meet a failed assertion again.
        let entries = if self.work().has_panicked { Vec::new() } else { std::mem::take(&mut self.found().entries) };
        let (lab, mut missed) = (Lab::quick(self.lab.registry), None);
        for entry in entries {
            let own = || lab.moved(&entry.case, self.own(&entry.case.question));
            let is_later = entry.cause().is_later_than(&self.question);
            let later = || own().filter(|own| lab.diagnose(own).came_later);
            let has_fixes = !self.other_rules(&entry.case.custom).is_empty();
            let Some(case) = (if is_later && has_fixes { later() } else { Some(entry.case.clone()) }) else {
                missed = missed.or(Some(entry.name()).filter(|name| self.wanted.contains(name)));
                continue;
            };
            let diagnosis = lab.diagnose(&case);
            // If these steps have another cause, the guessed one may still show once that is fixed.
            if let Some(fix) = diagnosis.cause.repair().filter(|_| diagnosis.name() != entry.name() && !is_later)
                && let Some(case) = lab.searched(repaired(&case.question, [&fix]), case.property, &lab.limits)
                && let Some(diagnosis) = Some(lab.diagnose(&case)).filter(|own| own.name() == entry.name())
            {
                self.record(Entry { diagnosis, case, needs_fixes: true, ..entry.clone() });
            }
            self.record(Entry { diagnosis, case, ..entry });
        }
        missed.map(|name| format!("{name} needs other fixes, and is known only from later releases."))
    }
}
