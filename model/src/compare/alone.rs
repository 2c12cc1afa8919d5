//! Judges a known bug by itself. If another known bug fails the same steps on the other side, both sides get that bug's fix.

#![expect(clippy::similar_names, reason = "a case has a cause")]

use fencepost_engine::limits::{Limits, StopReason};
use fencepost_registry::config::{ComparedConfig, Question};

use super::{Compared, Comparison, Effect, Origin, Presence, Side};
use crate::cause::{Case, Cause, Diagnoser, Repair, repaired};

/// A side with the fixes of other bugs.
struct Repaired<'a, S> {
    side: &'a S,
    fixes: &'a [Repair],
}

impl<S: Side> Comparison<'_, S> {
    /// Continues from `first`, which is the result of [`Self::judge`]. Returns `None` unless the designs differ in the bug.
    pub(crate) fn judge_alone(&self, origin: Origin, cause: &Cause, case: &Case, first: &Compared) -> Option<Compared> {
        let (own, other) = match origin {
            Origin::Design => (self.design, self.baseline),
            Origin::Baseline => (self.baseline, self.design),
        };
        let name = cause.name(case.property_name());
        let mut fixes = Vec::new();
        let mut compared = first.clone();
        while let Presence::Same(there) = &compared.presence {
            let hiding = other.diagnoser().diagnose(there);
            if hiding.cause.is_new() || hiding.name() == name {
                return None;
            }
            fixes.push(hiding.cause.repair().filter(|fix| self.design.keeps_change(fix) && !fixes.contains(fix))?);
            let alone = self.find(own, cause, case, &[repaired(&case.question, &fixes)]).ok()??;
            compared = self.judge_with(&fixes, origin, cause, &alone);
        }
        if fixes.is_empty() || compared.effect == Effect::Unchanged {
            return None;
        }
        // A report shows the user's own designs, and not the repaired ones.
        if let Presence::Avoided { witness, .. } = &mut compared.presence {
            *witness = case.clone();
        }
        Some(Compared { other: first.other.clone(), parting: None, ..compared })
    }

    /// Like [`Self::judge`], for a violation that its side has with these fixes. The other side gets them too.
    pub(crate) fn judge_with(&self, fixes: &[Repair], origin: Origin, cause: &Cause, case: &Case) -> Compared {
        let design = Repaired { side: self.design, fixes };
        let baseline = Repaired { side: self.baseline, fixes };
        let comparison = Comparison { design: &design, baseline: &baseline, limits: self.limits };
        Compared { shared_fixes: fixes.to_vec(), ..comparison.judge(origin, cause, case) }
    }
}

impl<S: Side> Side for Repaired<'_, S> {
    fn diagnoser(&self) -> &Diagnoser<'_> {
        self.side.diagnoser()
    }

    fn own(&self, question: &Question) -> Question {
        repaired(&self.side.own(question), self.fixes)
    }

    fn counterparts(&self, other: &Self, case: &Case) -> Vec<(Question, ComparedConfig)> {
        let mut all = Vec::new();
        for (question, _) in self.side.counterparts(other.side, case) {
            let question = repaired(&question, self.fixes);
            all.extend(self.diagnoser().registry.compared(&question).ok().map(|config| (question, config)));
        }
        all
    }

    fn keeps_change(&self, repair: &Repair) -> bool {
        self.side.keeps_change(repair)
    }

    fn violation(&self, question: &Question, property: usize, limits: &Limits) -> Result<Option<Case>, StopReason> {
        self.side.violation(question, property, limits)
    }

    fn elsewhere(&self, cause: &Cause, case: &Case) -> Option<Case> {
        self.side.elsewhere(cause, case)
    }

    fn has_own_settings(&self, case: &Case) -> bool {
        self.side.has_own_settings(case)
    }

    fn raised_budgets(&self, config: &ComparedConfig) -> Vec<(String, String)> {
        self.side.raised_budgets(config)
    }
}
