//! Decides the bugs of the exported twins in a run, for `test` and for `replay`.
//!
//! A twin has Kafka's own messages and responses. If those cannot decide its bug on this target, the history in the same
//! file does. No test from outside the file stands in for it.

use std::path::Path;

use fencepost_fixtures::TraceId;
use fencepost_fixtures::trace::History;
use serde_json::json;

use super::plan::{Plan, history_test};
use crate::assessment::Requirements;
use crate::assessment::named_bugs::TwinResult;
use crate::assessment::promises::Judged;
use crate::judges::Mode;
use crate::judges::file::Saved;
use crate::replay::observed::View;
use crate::replay::presence::Presence;
use crate::replay::reason::Reason;
use crate::replay::result::{Run, TraceResult};

const ENDING: &str = "/history";

/// The text of the twin's history, if its steps have left the bug undecided. `--compatible-with` demands Kafka's exact
/// responses, so no history then makes up for a failure.
fn needed_history(result: &TraceResult, view: View<'_>) -> Option<String> {
    let proof = result.replay.proof.as_ref()?;
    let verdict = result.verdict();
    let differs = verdict.failure().is_some() && view.release.is_none();
    let is_declined = verdict.reason().is_some() && verdict.loss().is_none();
    if proof.presence != Presence::Undecided || !(differs || is_declined) {
        return None;
    }
    let History { promise, steps } = proof.history.as_ref()?;
    Some(json!({ "promise": promise, "saved_by": "export", "steps": steps }).to_string())
}

pub(in crate::runs) fn needs_histories(run: &Run, view: View<'_>) -> bool {
    run.results.iter().any(|result| needed_history(result, view).is_some())
}

fn id_of_history(twin: &TraceId) -> TraceId {
    let kept = twin.as_str().len().min(TraceId::LIMIT - ENDING.len());
    let start = twin.as_str()[..kept].trim_end_matches('/');
    format!("{start}{ENDING}").parse().expect("a word keeps an id valid")
}

/// The histories that the twins need and that the target can play. An invalid one adds to the `errors`.
pub(super) fn histories(
    run: &Run,
    view: View<'_>,
    plan: &Plan<'_>,
    requirements: &Requirements,
    errors: &mut Vec<String>,
) -> Vec<(TraceId, Saved)> {
    let mut all = Vec::new();
    for result in &run.results {
        let Some(text) = needed_history(result, view) else { continue };
        let Some((file, _)) = requirements.files.iter().find(|(_, ids)| ids.contains(&result.id)) else { continue };
        match Saved::parse(Path::new(file), text, &Mode::all()) {
            Ok(saved) if plan.fits(&saved.mode) => all.push((id_of_history(&result.id), saved)),
            Ok(_) => {}
            Err(error) => errors.push(format!("the `history` of {} is invalid: {error}", result.id)),
        }
    }
    all
}

/// What each twin has shown of its bug. The result of a history among the `judged` replaces that of its twin's steps.
pub(in crate::runs) fn results(run: &mut Run, judged: &[Judged], view: View<'_>) -> Vec<TwinResult> {
    let mut all = Vec::new();
    for result in &mut run.results {
        let Some(twin) = TwinResult::of_steps(result, view) else { continue };
        let id = id_of_history(&result.id);
        let Some(history) = judged.iter().find(|it| it.id.as_ref() == Some(&id)) else {
            all.push(twin);
            continue;
        };
        let why = match (result.failure(), result.verdict().reason()) {
            (Some(failure), _) => format!("the target differs from Kafka at {}", failure.at),
            (None, reason) => reason.map_or_default(Reason::heading).trim_start_matches("skipped: ").to_owned(),
        };
        result.replay = std::mem::take(&mut result.replay).void(Reason::HasHistory(why));
        all.push(of_history(&twin, history, id));
    }
    all.sort_by_key(|twin| twin.fix.name);
    all
}

fn of_history(twin: &TwinResult, history: &Judged, id: TraceId) -> TwinResult {
    let (fix, result) = (twin.fix, &history.promises[0]);
    let promise = result.promise.name;
    // Some judges can tell the bug from another mistake that breaks the same promise.
    let has_other_cause = history_test(fix).is_some_and(|(_, test)| !result.bugs.contains(&Some(test.bug)));
    let (presence, reason) = if !history.excused.is_empty() {
        (Presence::Present, format!("the target breaks {promise} in {id}, which --compatible-with allows"))
    } else if result.broken > 0 && has_other_cause {
        (Presence::Undecided, format!("the target breaks {promise} in another way; see {id}"))
    } else if result.broken > 0 {
        (Presence::Present, format!("the target breaks {promise} in {id}, as this bug does"))
    } else if history.results().iter().all(|it| it.verdict().is_pass()) {
        (Presence::Absent, format!("the target keeps {promise} in {id}, which fails with this bug"))
    } else {
        (Presence::Undecided, format!("{id} has not tested it"))
    };
    TwinResult::new(fix, presence, reason, vec![id], history.has_failure())
}
