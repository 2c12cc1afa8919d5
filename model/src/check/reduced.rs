//! Decides for `--bless` whether a row of the matrix gets reduced counts, and so the search that forgets.

use fencepost_engine::limits::Silent;
use fencepost_engine::survey::{Request, Strategy};
use fencepost_registry::ModelInstance;

use super::SMOKE_LABEL_STATES;
use super::schedule::Results;
use crate::matrix::Counts;

/// A reduced search must save this many states, and a fifth of all, to pay for the audit that precedes it.
const LEAST_SAVED_STATES: u64 = 10_000;

/// The counts of the reduced search, if it is worth running and confirms all that the `full` one has found.
pub(super) fn counts(instance: &dyn ModelInstance, full: &Results, request: &Request<'_>) -> Option<Counts> {
    let expected = full.counted.as_ref()?;
    let space = instance.state_space()?;
    if expected.progress.unique <= LEAST_SAVED_STATES || !space.can_forget() || !space.may_forget(u64::MAX) {
        return None;
    }
    let survey = space.survey(&Request {
        forgets: true,
        strategy: Strategy::Explicit,
        label_states: if full.smoke_labels.is_some() { SMOKE_LABEL_STATES } else { 0 },
        expected_states: 0,
        walks: false,
        observer: &Silent,
        ..*request
    });
    let found = survey.counted();
    let saved = expected.progress.unique.saturating_sub(found.progress.unique);
    if found.cut.is_some() || saved < LEAST_SAVED_STATES.max(expected.progress.unique / 5) {
        return None;
    }
    let has_verdicts = (found.failed, found.applied) == (expected.failed, expected.applied);
    let has_paths = full.shortest.iter().all(|(property, one)| survey.violation(*property) == one.path);
    let has_labels = full.smoke_labels.as_ref().is_none_or(|labels| {
        let own = survey.labels(labels.met.len(), SMOKE_LABEL_STATES);
        labels.met.iter().zip(own).all(|(is_met, is_met_here)| is_met_here || !is_met)
    });
    let counts = Counts { unique: found.progress.unique, generated: found.progress.generated };
    (has_verdicts && has_paths && has_labels).then_some(counts)
}
