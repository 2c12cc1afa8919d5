//! Chooses between the explicit search, which visits states one by one, and the symbolic search on decision diagrams.
//!
//! The explicit search is the faster one for small state spaces and shallow bugs, so it always starts. If the space turns
//! out to be large, the symbolic search takes over. If that one exceeds its limits, the explicit search gets the rest of
//! the time, because it reports every violation up to the depth that it reaches.

use std::time::Instant;

use super::{Request, StateSpace, Survey};
use crate::engine::limits::{Cut, Limits};
use crate::engine::symbolic::{Findings, Symbolic};

/// Up to this many states, the explicit search is repeated if its count would differ from the symbolic one.
const RECOUNT_STATES: u64 = 20_000_000;

/// Which search decides.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Strategy {
    Explicit,
    /// Falls back to the explicit search only where the symbolic one does not apply.
    Symbolic,
    /// Switches to the symbolic search after this many states, if that search is expected to be faster for the model.
    Beyond(u64),
}

impl StateSpace {
    pub(super) fn run(&self, request: &Request<'_>, survey: &mut Survey) {
        // A user who sets a state limit wants the first states in breadth-first order, so do not switch to the symbolic
        // search.
        let pays = |symbolic: &Symbolic| symbolic.pays && request.limits.states.is_none();
        let (symbolic, first_states) = match (&self.symbolic, request.strategy) {
            (Ok(symbolic), Strategy::Symbolic) => (symbolic, 0),
            (Ok(symbolic), Strategy::Beyond(states)) if pays(symbolic) => (symbolic, states),
            _ => return self.explicit.search(request, survey),
        };
        let forced = request.strategy == Strategy::Symbolic;
        // Only the explicit search collects coverage labels, so it must visit at least `label_states` states first.
        let first_states = first_states.max(request.label_states as u64);
        let enough = |survey: &Survey| survey.progress.unique > first_states || (request.enough)(survey);
        self.explicit.search(&Request { enough: &enough, ..*request }, survey);
        if survey.cut.is_some() || !forced && (survey.complete || (request.enough)(survey)) {
            return;
        }
        if forced {
            (survey.violations, survey.applied) = Default::default();
        }
        // A lean search is too large for the explicit one to repeat.
        let (last, now) = (forced || request.lean, Instant::now());
        let halfway = request.limits.deadline.map(|end| now + end.saturating_duration_since(now) / 2);
        let limits =
            Limits { deadline: if last { request.limits.deadline } else { halfway }, ..request.limits.clone() };
        let known = survey.counted().failed;
        let mut findings = Findings { lean: symbolic.lean.filter(|_| request.lean), ..Findings::default() };
        let cut = symbolic.run((request.properties, known), &limits, request.observer, &mut findings).err();
        let recount = cut.is_none() && findings.unmarked && findings.progress.unique <= RECOUNT_STATES;
        if !last && (recount || matches!(cut, Some(Cut::Time | Cut::Memory))) {
            // The allocator may keep what the symbolic search has freed, and the explicit search reuses it.
            let kept = crate::engine::limits::resident_bytes().unwrap_or(0);
            let memory_bytes = request.limits.memory_bytes.map(|limit| limit.max(kept + kept / 50));
            *survey = Survey::default();
            return self
                .explicit
                .search(&Request { limits: &Limits { memory_bytes, ..request.limits.clone() }, ..*request }, survey);
        }
        survey.cut = cut;
        survey.progress = findings.progress;
        survey.applied = (survey.applied | findings.facts.applied) & !findings.lean.unwrap_or(0);
        survey.ignored = survey.ignored.take().or(findings.ignored.take());
        survey.symbolic = Some(findings);
    }
}
