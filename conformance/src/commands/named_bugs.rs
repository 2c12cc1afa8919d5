//! Concludes a replay on a user's target: the result of each named bug and of each KIP, and the release that it is like.

use std::collections::BTreeSet;

use fencepost_fixtures::open::Document;
use fencepost_fixtures::variants::design::Fix;

use super::reporting::Outcome;
use crate::replay::bugs::{bugs_of, fixes, protocol_of};
use crate::replay::observed::Observed;
use crate::replay::presence::Presence;
use crate::report::diagnosis::{BugResult, Diagnosis, KipStatus};
use crate::report::kips::Request;

pub(super) fn conclude(outcome: &mut Outcome, traces: &[Document], request: &Request<'_>) {
    let Outcome { assessment, annotations, subjects, notes, .. } = outcome;
    let observed = Observed::all(traces, &assessment.run.results, annotations);
    let mut bugs = Vec::new();
    for fix in fixes().iter().filter(|fix| request.bugs.contains_key(fix.name)) {
        match request.judge(fix, &observed) {
            Ok(bug) => bugs.push(bug),
            Err(why) => notes.push(format!("{} was not tested, because {why}.", fix.name)),
        }
    }
    let kips = request.judge_kips(&bugs, &observed);
    let diagnosis = Diagnosis { bugs, kips };
    // The responses in a streamed trace cannot be compared again.
    assessment.fingerprints.retain(|_| observed.len() == assessment.run.results.len());
    for fingerprint in &mut assessment.fingerprints {
        fingerprint.keep_equal(&observed, request.view);
        // A release's name would suggest that the target also has those of its KIPs that were not tested.
        let untested = diagnosis.kips.iter().filter(|kip| kip.result == KipStatus::NotTested);
        let mut untested = untested.flat_map(|kip| Fix::named(fixes(), kip.name));
        if request.bugs.is_empty() && untested.all(|fix| protocol_of(fix) != fingerprint.protocol) {
            notes.extend(fingerprint.likeness(&observed, request.view));
        }
    }
    for argument in subjects.arguments.keys() {
        subjects.undecided.extend(undecided(argument, &diagnosis));
    }
    if !diagnosis.bugs.is_empty() && assessment.totals().failed == 0 && subjects.undecided.is_empty() {
        notes.push("A name tests only for its own bugs. To find other mistakes, replay without it.".to_owned());
    }
    let all = diagnosis.bugs.iter().chain(diagnosis.kips.iter().flat_map(|kip| &kip.bugs));
    let present = all.filter(|bug| bug.result == Presence::Present);
    let blamed: BTreeSet<_> = present.flat_map(|bug| bug.traces.iter().map(|id| (id, bug.name))).collect();
    for (id, name) in blamed {
        if let Some(annotation) = annotations.get_mut(id) {
            annotation.explanation.push(format!("the difference is that of {name}"));
        }
    }
    subjects.diagnosis = diagnosis;
}

/// The argument's undecided bugs. Each has a flag that is true if the run has still shown that the argument's fix is missing.
fn undecided(argument: &str, diagnosis: &Diagnosis) -> Vec<(String, bool)> {
    let named = bugs_of(argument);
    let is_named = |bug: &BugResult| named.iter().any(|fix| fix.name == bug.name);
    let own: Vec<_> = diagnosis.bugs.iter().filter(|bug| is_named(bug)).collect();
    if own.is_empty() && !named.is_empty() {
        return vec![(argument.to_owned(), false)];
    }
    let is_broken = own.iter().any(|bug| bug.result == Presence::Present)
        || diagnosis.kips.iter().any(|kip| kip.result == KipStatus::Broken && kip.bugs.iter().all(is_named));
    own.iter().filter(|bug| bug.result == Presence::Undecided).map(|bug| (bug.name.to_owned(), is_broken)).collect()
}
