//! Gives each entry of a hunt and of its baseline's hunt its comparison, within the time that there is.

#![expect(clippy::similar_names, reason = "a case has a cause")]

use std::time::Duration;

use fencepost_engine::effort;
use fencepost_engine::limits::Limits;

use super::triage::Care;
use super::{Entry, Hunt};
use crate::cause::{Case, Cause};
use crate::compare::{Compared, Comparison, Effect, Origin, Presence, Side};

/// The time for the first experiments on one violation. Those that leave it undecided are repeated at the end of the hunt.
const FIRST_TIME: Duration = Duration::from_millis(300);

impl Hunt<'_> {
    /// If the steps violate the property in the user's design, but not in its baseline, returns them in that design.
    pub(super) fn beyond_baseline(&self, case: &Case) -> Option<Case> {
        let mut there = self.baseline.as_ref()?.counterparts(self, case).into_iter();
        there.all(|(question, _)| self.diagnoser.moved(case, question).is_none()).then_some(())?;
        self.diagnoser.moved(case, self.own(&case.question))
    }

    /// Shrinks a result of [`Self::beyond_baseline`], and returns it with its cause if the change adds it, or may add it.
    pub(super) fn added(&self, case: &Case, care: Care) -> Option<(Cause, Case, Compared)> {
        // A long walk can fail to repeat because of steps that have nothing to do with its violation.
        let model = &case.config.instance;
        let script = model.shortened(&model.script(&case.path), case.property);
        let short = self.beyond_baseline(&self.diagnoser.case(case.question.clone(), case.property, &script)?);
        let added = |(cause, case): (Cause, Case)| {
            let compared = self.blame_briefly(&cause, &case)?;
            (compared.effect != Effect::Unchanged).then_some((cause, case, compared))
        };
        // Shrinking a stored path without a known cause can end at another violation, which the baseline has too.
        let whole = || {
            let cause = (care == Care::Brief).then(|| self.diagnoser.diagnose(case).cause);
            added((cause.filter(Cause::is_new)?, case.clone()))
        };
        short.and_then(|short| added(self.diagnoser.lowered_with_cause(&short))).or_else(whole)
    }

    /// The comparison of one of the design's violations, if the report would call it added.
    pub(super) fn if_added(&self, case: &Case) -> Option<Compared> {
        self.beyond_baseline(case)?;
        self.blame_briefly(&self.diagnoser.diagnose(case).cause, case).filter(|one| one.effect == Effect::Added)
    }

    fn blame_briefly(&self, cause: &Cause, case: &Case) -> Option<Compared> {
        let (baseline, limits) = (self.baseline.as_ref()?, Limits { states: None, ..self.diagnoser.limits.clone() });
        let comparison = Comparison { design: self, baseline: baseline.as_ref(), limits: &limits };
        Some(effort::within(FIRST_TIME, || comparison.judge(Origin::Design, cause, case)))
    }

    /// Gives each entry its comparison, and returns those of the baseline that the design may not have. The longer
    /// experiments on those share the time `crediting`, and the ones on the design's own share `blaming`.
    pub(super) fn compare_with(
        &self,
        baseline: &Self,
        crediting: Duration,
        blaming: Duration,
        limits: &Limits,
    ) -> Vec<Entry> {
        let mut missing = baseline.entries();
        missing.retain(|entry| self.shown(&entry.name()).is_none());
        let comparison = Comparison { design: self, baseline, limits };
        decide(&mut missing, crediting, &|entry| comparison.judge(Origin::Baseline, entry.cause(), &entry.case));
        let mut fixed = Vec::new();
        for entry in missing {
            if let Some(Presence::Same(case) | Presence::Elsewhere(case)) =
                entry.compared.as_ref().map(|one| &one.presence)
            {
                self.record(Entry {
                    diagnosis: self.diagnoser.diagnose(case),
                    case: case.clone(),
                    compared: None,
                    ..entry.clone()
                });
            } else {
                fixed.push(entry);
            }
        }
        let mut entries = self.entries();
        decide(&mut entries, blaming, &|entry| comparison.judge(Origin::Design, entry.cause(), &entry.case));
        for entry in &mut entries {
            // The change can hide a known cause from the experiments, for example if it permits the same steps too.
            if let Some(Compared { presence: Presence::Same(there), .. }) = &entry.compared
                && entry.diagnosis.known().is_none()
                && let Some(known) = Some(baseline.diagnoser.diagnose(there)).filter(|one| !one.cause.is_new())
            {
                entry.diagnosis = known;
            }
        }
        self.found().entries.clear();
        for entry in entries {
            self.record(entry);
        }
        fixed
    }

    /// Marks each added violation whose cause the baseline has too.
    pub(super) fn note_sooner(&self, baseline: &Self) {
        let mut entries = std::mem::take(&mut self.found().entries);
        for Entry { diagnosis, case, compared, .. } in &mut entries {
            if let Some(compared) = compared.as_mut().filter(|one| one.effect == Effect::Added) {
                compared.is_sooner = baseline.elsewhere(&diagnosis.cause, case).is_some();
            }
        }
        self.found().entries = entries;
    }
}

/// Gives each entry its comparison. The entries that the first experiments leave undecided share `budget`.
fn decide(entries: &mut [Entry], mut budget: Duration, compare: &dyn Fn(&Entry) -> Compared) {
    let is_avoided = |compared: &Compared| matches!(compared.presence, Presence::Avoided { .. });
    for entry in entries.iter_mut().filter(|entry| !entry.compared.iter().any(is_avoided)) {
        entry.set_comparison(effort::within(FIRST_TIME, || compare(entry)));
    }
    let mut open: Vec<_> =
        entries.iter_mut().filter(|entry| entry.compared.iter().any(Compared::needs_effort)).collect();
    while let Some(entry) = open.pop().filter(|_| !budget.is_zero()) {
        let share = budget / u32::try_from(open.len() + 1).expect("a hunt has few entries");
        let (compared, cost) = effort::measured(|| effort::within(share, || compare(entry)));
        entry.set_comparison(compared);
        budget = budget.saturating_sub(cost);
    }
}
