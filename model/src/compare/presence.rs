//! Decides whether a design has a violation.
//!
//! A search finds only a property's shortest violation. If a rule removes its cause, the search therefore runs again with
//! that rule, until it finds the wanted cause, no violation is left, or a cause has no rule.

use fencepost_engine::limits::StopReason;
use fencepost_registry::config::Question;

use crate::cause::{Case, Diagnoser, Diagnosis, Repair, repaired};

/// Why an experiment is undecided.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Doubt {
    #[error("the search of its bounds was too large for this effort")]
    TooLarge,
    #[error("the comparison of its events was too large for this effort")]
    TooManyOrders,
    #[error("another violation of that property hides it from the search of its bounds")]
    Hidden,
    #[error("the settings still permit this loss, so larger bounds can have it")]
    Permitted,
    #[error("the settings rule out its bounds")]
    RuledOut,
    #[error("the design has it under other settings, so larger bounds can have it under yours")]
    OtherSettings,
    #[error("no search finds endless work")]
    Endless,
    #[error("these steps end in another violation there, and other bounds have this cause")]
    OtherViolation,
    #[error("the design still takes this bug's faulty step")]
    FaultyStep,
    #[error("only one of the two programs has that property")]
    OneSided,
    #[error("the patch changes no step on or near that path, so it may only have weakened the property")]
    OnlyJudged,
    /// The least bounds lack the cause, and this raised budget is in doubt.
    #[error("with {0}, {1}")]
    Beyond(String, Box<Self>),
}

impl Doubt {
    pub(crate) fn needs_effort(&self) -> bool {
        match self {
            Self::Beyond(_, doubt) => doubt.needs_effort(),
            _ => matches!(self, Self::TooLarge | Self::TooManyOrders),
        }
    }
}

/// Finds the shortest violation of one property under a question. An error means that a limit has ended the search.
pub(crate) type Search<'a> = &'a dyn Fn(&Question) -> Result<Option<Case>, StopReason>;

/// A violation to look for in another design.
pub(crate) struct Wanted<'a> {
    /// Its steps in the design that is known to have it.
    pub(crate) known: &'a Case,
    /// True for another violation of that property that has the same cause.
    pub(crate) is_same: &'a dyn Fn(&Diagnosis, &Case) -> bool,
    /// True for a fix of another cause that may be applied to look behind it.
    pub(crate) may_apply: &'a dyn Fn(&Repair) -> bool,
}

impl Wanted<'_> {
    /// The violation under the first of these questions in which its own steps lead there.
    pub(crate) fn repeated(&self, diagnoser: &Diagnoser<'_>, questions: &[Question]) -> Option<Case> {
        questions.iter().find_map(|question| diagnoser.moved(self.known, question.clone()))
    }

    /// Repeats its steps under each question, and then searches the last one for its cause. `None` means that the search
    /// was whole, and so that the design lacks the violation within those bounds.
    pub(crate) fn find(
        &self,
        diagnoser: &Diagnoser<'_>,
        questions: &[Question],
        search: Search<'_>,
    ) -> Result<Option<Case>, Doubt> {
        if let Some(same) = self.repeated(diagnoser, questions) {
            return Ok(Some(same));
        }
        let question = questions.last().ok_or(Doubt::RuledOut)?;
        if self.known.is_stall() {
            return Err(Doubt::Endless);
        }
        let Some(first) = search(question).map_err(|_| Doubt::TooLarge)? else { return Ok(None) };
        let goes_on = |diagnosis: &Diagnosis, case: &Case| {
            !(self.is_same)(diagnosis, case) && diagnosis.cause.repair().is_some_and(|fix| (self.may_apply)(&fix))
        };
        let Causes { found, cut, is_whole } = Causes::behind(first, diagnoser, search, &goes_on);
        // A diagnosis whose own searches were cut short can name any cause.
        if cut.is_some() || diagnoser.limits.stopped().is_some() {
            return Err(Doubt::TooLarge);
        }
        match found.into_iter().enumerate().find(|(_, (diagnosis, case))| (self.is_same)(diagnosis, case)) {
            Some((0, (_, case))) if case.question.rules == question.rules => Ok(Some(case)),
            Some((_, (_, case))) => diagnoser.moved(&case, question.clone()).map(Some).ok_or(Doubt::Hidden),
            None if is_whole => Ok(None),
            None => Err(Doubt::Hidden),
        }
    }
}

/// The causes of one property's violations.
pub(crate) struct Causes {
    /// Each cause with its violation, which has the rules of the causes before it.
    pub(crate) found: Vec<(Diagnosis, Case)>,
    /// The limit that ended the search for a further cause.
    pub(crate) cut: Option<StopReason>,
    /// True if the last search has found no violation, so that there is no other cause.
    pub(crate) is_whole: bool,
}

impl Causes {
    /// No cause, because the first search has found no violation, or was cut short.
    pub(crate) fn none(cut: Option<StopReason>) -> Self {
        Self { found: Vec::new(), cut, is_whole: cut.is_none() }
    }

    /// Starts from the shortest violation, and stops after a cause for which `goes_on` is false. `search` finds the
    /// same property's violation under other rules.
    pub(crate) fn behind(
        first: Case,
        diagnoser: &Diagnoser<'_>,
        search: Search<'_>,
        goes_on: &dyn Fn(&Diagnosis, &Case) -> bool,
    ) -> Self {
        let own = first.question.clone();
        let (mut found, mut applied, mut next) = (Vec::new(), Vec::new(), Ok(Some(first)));
        let mut is_whole = false;
        while let Ok(Some(case)) = next {
            let diagnosis = diagnoser.diagnose(&case);
            let cause = &diagnosis.cause;
            // A known limit that appears only with a fix belongs to that fix.
            let is_own = cause.limit().is_none() || diagnoser.moved(&case, own.clone()).is_some();
            let repair =
                cause.repair().filter(|repair| !applied.contains(repair) && (!is_own || goes_on(&diagnosis, &case)));
            found.extend(is_own.then_some((diagnosis, case)));
            next = Ok(None);
            if let Some(repair) = repair {
                applied.push(repair);
                next = search(&repaired(&own, &applied));
                is_whole = matches!(next, Ok(None));
            }
        }
        Self { found, cut: next.err(), is_whole }
    }
}
