//! Chooses between the explicit search, which visits states one by one, and the symbolic search on decision diagrams.
//!
//! The explicit search is the faster one for small state spaces and shallow bugs, so it always starts. If the space turns
//! out to be large, the symbolic search takes over. If that one runs out of memory, the explicit search gets the rest of
//! the time. No change of engine drops a violation or a completed depth.

use super::StateSpace;
use super::scout::Scout;
use crate::flags::PropertyFlags;
use crate::limits::{Limits, StopReason};
use crate::survey::{Request, SearchResult, Searchable, Strategy};
use crate::symbolic::{Findings, Share, Symbolic, Task};

/// Up to this many states, the explicit search is repeated if its count would differ from the symbolic one.
const RECOUNT_STATES: u64 = 20_000_000;

impl StateSpace {
    pub(super) fn run(&self, request: &Request<'_>, scout: Option<&Scout<'_>>, survey: &mut SearchResult) {
        if let Some(reduced) = &self.reduced
            && (request.lean || request.forgets || self.is_unlimited)
        {
            survey.is_reduced = true;
            return reduced.search(&Request { expected_states: 0, ..*request }, survey);
        }
        let forgetful = self.forgetful.as_ref().filter(|_| request.forgets).map(|all| all.space(request.properties));
        let explicit = forgetful.as_deref().unwrap_or(self.explicit.as_ref());
        // A user who sets a state limit wants the first states in breadth-first order, so do not switch to the symbolic
        // search.
        let pays = |symbolic: &Symbolic| symbolic.pays && request.limits.states.is_none();
        let (symbolic, first_states) = match (&self.symbolic, request.strategy) {
            (Ok(symbolic), Strategy::Symbolic) => (symbolic, 0),
            (Ok(symbolic), Strategy::Beyond(states)) if pays(symbolic) => (symbolic, states),
            _ => return explicit.search(request, survey),
        };
        let forced = request.strategy == Strategy::Symbolic;
        // Only the explicit search collects coverage labels, so it must visit at least `label_states` states first.
        let first_states = first_states.max(request.label_states as u64);
        let enough = |survey: &SearchResult| survey.progress.unique > first_states || (request.enough)(survey);
        explicit.search(&Request { enough: &enough, expected_states: 0, ..*request }, survey);
        if survey.cut.is_some() || !forced && (survey.complete || (request.enough)(survey)) {
            return;
        }
        survey.keep_violations();
        // The symbolic search has no count until it ends, so the walks learn here that the question is large.
        request.observer.progress(survey.progress);
        // If the user has chosen the symbolic search, it finds its own counterexamples.
        let known = if forced {
            PropertyFlags::default()
        } else {
            PropertyFlags { failed: survey.with_paths(), applied: survey.applied }
        };
        // A lean search is too large for the explicit one to repeat.
        let last = forced || request.lean;
        let limits = if last { request.limits.clone() } else { leaving_room(request.limits) };
        let lean = if request.lean { symbolic.lean } else { None };
        let mut findings = Findings { lean, progress: survey.progress, ..Findings::default() };
        let mut found = |property, path, states| {
            // This path can replace one that the explicit search has announced.
            self.explicit.verify(property, &path);
            survey.kept.insert(property, (path, states));
            survey.announce(self.explicit.as_ref(), request.observer);
            (request.enough)(survey)
        };
        let mut in_doubt = request.stops_at & !known.failed;
        if let Some(scout) = scout {
            in_doubt &= scout.open();
        }
        in_doubt &= !(request.known_to_fail)(in_doubt);
        let portion = || {
            if request.stops_at != 0 && in_doubt & scout.map_or(u64::MAX, Scout::open) == 0 {
                Share::All
            } else if request.expects_violations {
                Share::Half
            } else {
                Share::Tenth
            }
        };
        let task = Task {
            properties: request.properties,
            known,
            forgets: request.forgets,
            stops_early: request.stops_at != 0,
        };
        let mut search = || symbolic.run(task, &portion, &limits, request.observer, &mut findings, &mut found);
        let cut = match scout.zip(request.spare_threads) {
            Some((scout, spare)) => scout.beside(spare, search),
            None => search(),
        };
        let is_miscounted = findings.complete && findings.unmarked && request.stops_at == 0 && !request.forgets;
        let recount = is_miscounted && findings.progress.unique <= RECOUNT_STATES;
        let satisfied = cut.is_none() && (request.enough)(survey);
        let falls_back = !last && !satisfied && cut.map_or(recount, |cut| cut == StopReason::Memory);

        survey.cut = cut;
        survey.progress = findings.progress;
        survey.proven = findings.flags.failed;
        survey.applied = (known.applied | findings.flags.applied) & !findings.lean.unwrap_or(0);
        survey.ignored = survey.ignored.take().or(findings.ignored.take());
        let complete = findings.complete;
        survey.symbolic = Some(findings);
        if falls_back {
            Self::fall_back(explicit, request, survey, complete, recount);
        }
    }

    /// Repeats the search with the explicit engine. If the symbolic search has decided every property, and is right about
    /// the count, this one only looks for the missing counterexamples.
    fn fall_back(
        explicit: &dyn Searchable,
        request: &Request<'_>,
        survey: &mut SearchResult,
        decided: bool,
        recount: bool,
    ) {
        let SearchResult { proven, announced, .. } = *survey;
        let has_all_paths = |again: &SearchResult| proven & !again.with_paths() == 0;
        let enough = |again: &SearchResult| decided && !recount && has_all_paths(again) || (request.enough)(again);
        let again = SearchResult { kept: survey.kept.clone(), proven, announced, ..SearchResult::default() };
        // The search writes to `survey`, so that its violations outlive a panic too.
        let first = std::mem::replace(survey, again);
        explicit.search(&Request { enough: &enough, ..*request }, survey);
        if decided && !survey.complete {
            survey.keep_violations();
            let cut = if has_all_paths(survey) { None } else { survey.cut };
            *survey = SearchResult { kept: std::mem::take(&mut survey.kept), cut, ..first };
        } else if !survey.complete {
            survey.progress.depth = survey.progress.depth.max(first.progress.depth);
        }
    }
}

/// The limits of a symbolic search that the explicit one may follow. That one reuses the memory that the allocator has
/// kept, but must not start above the limit.
fn leaving_room(limits: &Limits) -> Limits {
    Limits { memory_bytes: limits.memory_bytes.map(|limit| limit - limit / 50), ..limits.clone() }
}
