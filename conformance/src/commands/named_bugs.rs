//! Concludes a replay on a user's target: the result of each named bug and of each KIP, and the release that it is like.

use std::collections::{BTreeMap, BTreeSet};

use fencepost_fixtures::Protocol;
use fencepost_fixtures::open::Document;
use fencepost_fixtures::variants::design::Fix;

use super::reporting::Outcome;
use crate::replay::attribution::Controls;
use crate::replay::bugs::{bugs_of, fixes, ids_of, protocol_of};
use crate::replay::cause::Promise;
use crate::replay::observed::{Observed, View};
use crate::replay::presence::Presence;
use crate::replay::replayer::Verdict;
use crate::replay::standard::{Standard, records_a_bug};
use crate::report::diagnosis::{BugResult, Diagnosis, KipResult, KipStatus};
use crate::report::some_ids;

/// The KIPs that a report covers. A target that breaks the promise beside one breaks that KIP, whatever its bug is.
const KIPS: [(&str, Option<Promise>); 5] = [
    ("KIP-101", None),
    ("KIP-279", None),
    ("KIP-320", None),
    ("KIP-534", Some(Promise::RetentionHonoured)),
    ("KIP-1251", None),
];

/// What the command line has asked of the target.
pub(super) struct Request<'a> {
    pub(super) view: View<'a>,
    /// The values of `--protocol`.
    pub(super) protocols: &'a [Protocol],
    /// The named bugs, each with what its traces were compared with.
    pub(super) bugs: BTreeMap<&'static str, &'a Standard>,
    pub(super) names_traces: bool,
}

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
    let kips = KIPS.into_iter().filter_map(|kip| request.judge_kip(kip, &bugs, &observed)).collect();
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

impl Request<'_> {
    /// `None` if the KIP belongs to none of the run's protocols.
    fn judge_kip(
        &self,
        (name, promise): (&'static str, Option<Promise>),
        named: &[BugResult],
        observed: &[Observed<'_>],
    ) -> Option<KipResult> {
        let own = Fix::named(fixes(), name);
        let known = |fix: &Fix| named.iter().find(|bug| bug.name == fix.name).cloned();
        let bugs = own.iter().filter_map(|fix| known(fix).or_else(|| self.judge(fix, observed).ok())).collect();
        let Some(mut kip) = KipResult::of_bugs(name, bugs) else {
            // A broker has every protocol, although its address does not show them all.
            let reason = self.why_left_out(own[0]).filter(|_| self.view.is_broker && self.protocols.is_empty())?;
            return Some(KipResult { name, result: KipStatus::NotTested, reason, bugs: Vec::new() });
        };
        let breach = promise.filter(|_| observed.iter().any(|trace| trace.annotation.promise() == promise));
        if let Some(promise) = breach.filter(|_| kip.result != KipStatus::Broken) {
            (kip.result, kip.reason) = (KipStatus::Broken, promise.breach().to_owned());
        }
        if kip.result == KipStatus::Kept {
            if own.iter().any(|fix| self.is_partial(fix)) {
                kip.reason += ", as far as the selected traces show";
            }
            if own.iter().all(|fix| self.why_left_out(fix).is_some()) {
                kip.reason += ", but only the leader's part was tested";
            }
        }
        Some(kip)
    }

    /// The error says why the bug does not concern this run.
    fn judge(&self, fix: &'static Fix, observed: &[Observed<'_>]) -> Result<BugResult, String> {
        let is_rerecorded = self.view.release.is_some()
            || matches!(
                self.bugs.get(fix.name),
                Some(Standard::Release(_) | Standard::Patched(_) | Standard::Extended(_))
            );
        let follows_traces = self.view.variant.is_none() && !self.view.hello.variants.is_empty();
        // A correct target fails a trace that expects a bug, unless it is set to that trace's variant.
        let is_evidence = |trace: &Observed<'_>| {
            is_rerecorded
                || !records_a_bug(trace.written)
                || (trace.result.verdict == Some(Verdict::Passed) && !follows_traces)
        };
        let ids = ids_of(fix);
        let own: Vec<_> = observed.iter().filter(|it| ids.contains(it.result.id.as_str()) && is_evidence(it)).collect();
        let controls = Controls::new(fix, self.view);
        let (mut result, grounds) = controls.judge(&own);
        let mut traces: Vec<_> = grounds.iter().map(|trace| trace.result.id.clone()).collect();
        if result == Presence::Undecided {
            traces.truncate(1);
        }
        let shown = some_ids(traces.iter(), 1);
        let reaches_leader =
            self.view.is_broker && (self.protocols.is_empty() || self.protocols.contains(&Protocol::Consumer));
        let reason = match result {
            // The traces that were left out could tell the bug from another mistake.
            Presence::Present if self.is_partial(fix) => {
                result = Presence::Undecided;
                format!("the selected traces fit the bug, and `replay {}` runs all that test it", fix.name)
            }
            Presence::Present => format!("the target responds as the reference does with this bug, in {shown}"),
            Presence::Absent => format!("the target passes the traces that fail with this bug, such as {}", traces[0]),
            Presence::Undecided if traces.is_empty() => match self.why_left_out(fix) {
                Some(why) if !(reaches_leader && controls.has_leaders_part()) => return Err(why),
                _ => self.advice(fix, &controls, &own),
            },
            Presence::Undecided => format!("the target's results fit neither the bug nor its fix; see {shown}"),
        };
        Ok(BugResult { name: fix.name, result, reason, traces })
    }

    /// True if the arguments may have selected only some of the bug's traces.
    fn is_partial(&self, fix: &Fix) -> bool {
        self.names_traces && !self.bugs.contains_key(fix.name)
    }

    /// Says what would test a bug that no trace has exercised.
    fn advice(&self, fix: &Fix, controls: &Controls<'_>, traces: &[&Observed<'_>]) -> String {
        if self.is_partial(fix) {
            return format!("`replay {}` selects the traces that test it", fix.name);
        }
        let declined = traces.iter().find_map(|trace| match &trace.result.verdict {
            Some(Verdict::Inconclusive(why)) if controls.can_rule_out(trace.written, self.view.hello) => {
                Some(format!("{} would test it, but {}", trace.result.id, why.lines().next()?))
            }
            _ => None,
        });
        declined.unwrap_or_else(|| {
            if self.view.is_broker {
                return "it needs a driver".to_owned();
            }
            let needs = controls.lacks(traces).map(|needs| format!("a driver with {needs} could decide it"));
            needs.unwrap_or_else(|| "no trace tells the bug from its fix on this target".to_owned())
        })
    }

    fn why_left_out(&self, fix: &Fix) -> Option<String> {
        let protocol = protocol_of(fix);
        if !self.protocols.is_empty() && !self.protocols.contains(&protocol) {
            Some(format!("--protocol leaves out {protocol}"))
        } else if self.view.is_broker && matches!(protocol, Protocol::Replication | Protocol::Consumer) {
            Some(format!("it needs a driver with the protocol {protocol}"))
        } else if self.view.hello.protocols.contains(&protocol) {
            None
        } else {
            Some(format!("the target does not have the protocol {protocol}"))
        }
    }
}
