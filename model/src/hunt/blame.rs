//! Decides quickly whether the user's change adds one violation.

#![expect(clippy::similar_names, reason = "a case has a cause")]

use std::time::Duration;

use fencepost_engine::effort;
use fencepost_engine::limits::Limits;
use fencepost_registry::config::Question;

use super::design::PinnedDesign;
use super::triage::Care;
use crate::cause::{Case, Cause};
use crate::compare::{Compared, Comparison, Effect, Origin, Side, Sides};

/// The time for the first experiments on one violation. Those that leave it undecided are repeated in the second phase.
pub(super) const FIRST_TIME: Duration = Duration::from_millis(300);

/// The user's design and its baseline.
#[derive(Clone, Copy)]
pub(super) struct Pair<'p> {
    pub(super) design: &'p PinnedDesign<'p>,
    pub(super) baseline: &'p PinnedDesign<'p>,
}

impl Pair<'_> {
    /// Both within the bounds of `question`; see [`Sides::new`].
    pub(super) fn sides(self, question: &Question) -> Option<Sides> {
        Sides::new(&self.baseline.searched(&[]), &self.design.searched(&[]), question)
    }

    /// False if the change consists only of settings, so that the two have different events.
    pub(super) fn has_same_events(self) -> bool {
        self.sides(&self.design.given).is_some()
    }

    /// If the steps violate the property in the user's design, but not in its baseline, returns them in that design.
    pub(super) fn beyond_baseline(self, case: &Case) -> Option<Case> {
        let diagnoser = &self.design.diagnoser;
        let counterparts = self.baseline.searched(&[]).counterparts(&self.design.searched(&[]), case);
        if counterparts.into_iter().any(|(question, _)| diagnoser.moved(case, question).is_some()) {
            return None;
        }
        diagnoser.moved(case, self.design.own(&case.question))
    }

    /// Shrinks a result of [`Self::beyond_baseline`], and returns it with its cause if the change adds it, or may add it.
    pub(super) fn added(self, case: &Case, care: Care) -> Option<(Cause, Case, Compared)> {
        let diagnoser = &self.design.diagnoser;
        // A long walk can fail to repeat because of steps that have nothing to do with its violation.
        let model = &case.config.instance;
        let script = model.shortened(&model.script(&case.path), case.property);
        let short = self.beyond_baseline(&diagnoser.case(case.question.clone(), case.property, &script)?);
        let added = |(cause, case): (Cause, Case)| {
            let compared = self.blame_briefly(&cause, &case);
            (compared.effect != Effect::Unchanged).then_some((cause, case, compared))
        };
        // Shrinking a stored path without a known cause can end at another violation, which the baseline has too.
        let whole = || {
            let cause = (care == Care::Brief).then(|| diagnoser.diagnose(case).cause);
            added((cause.filter(Cause::is_new)?, case.clone()))
        };
        short.and_then(|short| added(diagnoser.lowered_with_cause(&short))).or_else(whole)
    }

    /// The comparison of one of the design's violations, if the report would call it added.
    pub(super) fn if_added(self, case: &Case) -> Option<Compared> {
        self.beyond_baseline(case)?;
        let compared = self.blame_briefly(&self.design.diagnoser.diagnose(case).cause, case);
        (compared.effect == Effect::Added).then_some(compared)
    }

    fn blame_briefly(self, cause: &Cause, case: &Case) -> Compared {
        let limits = Limits { states: None, ..self.design.diagnoser.limits.clone() };
        let design = self.design.searched(&[]);
        let baseline = self.baseline.searched(&[]);
        let comparison = Comparison { design: &design, baseline: &baseline, limits: &limits };
        effort::within(FIRST_TIME, || comparison.judge(Origin::Design, cause, case))
    }
}
