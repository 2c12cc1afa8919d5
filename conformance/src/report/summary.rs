//! The exit code of a run and the reasons for it. Every report format shows the same summary.

use std::collections::BTreeSet;

use fencepost_fixtures::program::UNFINISHED;
use fencepost_fixtures::{Protocol, TraceId};

use super::Assessment;
use crate::exit::Exit;
use crate::replay::annotation::Annotations;
use crate::replay::cause::group_broken;
use crate::replay::expectations::is_listable;
use crate::replay::replayer::Verdict;
use crate::replay::runner::{Totals, TraceResult};

/// An assessment, with what only the command knows about the run.
pub(crate) struct Summary<'a> {
    pub(crate) assessment: &'a Assessment,
    pub(crate) annotations: &'a Annotations,
    /// What a fault is attributed to: `driver`, `broker` or `client`.
    pub(crate) target_noun: &'static str,
    /// Built-in traces that are newer than the expectation list. They do not affect the exit code.
    pub(crate) new_traces: BTreeSet<&'a TraceId>,
    /// Errors outside any trace: invalid input, a driver that did not start, a failed write.
    pub(crate) errors: Vec<String>,
    /// Information that does not affect the exit code.
    pub(crate) notes: Vec<String>,
    /// True for the report that a command writes before it runs.
    pub(crate) unfinished: bool,
}

impl<'a> Summary<'a> {
    pub(crate) fn new(assessment: &'a Assessment) -> Self {
        static NONE: Annotations = Annotations::new();
        Self {
            assessment,
            annotations: &NONE,
            target_noun: "driver",
            new_traces: BTreeSet::new(),
            errors: Vec::new(),
            notes: Vec::new(),
            unfinished: false,
        }
    }

    pub(crate) fn exit(&self) -> Exit {
        let of_traces = self.reported().filter(|result| self.fails_the_run(result));
        let of_traces = of_traces.map(|result| if result.is_broken() { Exit::Broken } else { Exit::NotAsExpected });
        self.problems().into_iter().map(|(exit, _)| exit).chain(of_traces).min().unwrap_or(Exit::AsExpected)
    }

    /// True if the results are too incomplete to update an expectation list.
    pub(crate) fn is_incomplete(&self) -> bool {
        self.problems().iter().any(|(exit, _)| matches!(exit, Exit::Broken | Exit::CutShort))
            || self.reported().any(|result| result.is_broken() && !is_listable(result, self.annotations))
    }

    pub(super) fn is_of_broker(&self) -> bool {
        self.target_noun == "broker"
    }

    /// The totals of each protocol that has a planned trace.
    pub(super) fn protocols(&self) -> impl Iterator<Item = (Protocol, Totals)> {
        let totals = |protocol| Totals::of(self.assessment.planned().filter(|result| result.protocol == protocol));
        Protocol::ALL.into_iter().map(move |protocol| (protocol, totals(protocol))).filter(|(_, all)| all.planned > 0)
    }

    /// For a broker, one sentence per protocol that says how much of it was tested.
    pub(super) fn coverage(&self) -> Vec<String> {
        let describe = |(protocol, totals): (Protocol, Totals)| {
            let Totals { planned, passed, broken, .. } = totals;
            let (failed, decided) = (totals.failed - broken, passed + totals.failed - broken);
            let mut sentence = match decided {
                0 => format!("{protocol}: NOT TESTED, 0 of {planned} traces decided."),
                _ => format!("{protocol}: {decided} of {planned} traces decided ({passed} passed, {failed} failed)."),
            };
            let reasons = self.inconclusive_among(|result| result.protocol == protocol);
            let of_protocol = self.assessment.planned().filter(|result| result.protocol == protocol);
            let faults = group_broken(of_protocol, self.annotations);
            let worst = faults.iter().max_by_key(|results| results.len()).filter(|_| broken > decided);
            if let Some(results) = worst
                && let Some(Verdict::Broken(breakdown)) = &results[0].verdict
                && reasons.first().is_none_or(|(_, ids)| ids.len() <= broken)
            {
                sentence = format!("{sentence} {} broken: {}.", results.len(), breakdown.fault);
            } else if let Some((reason, ids)) = reasons.first().filter(|(_, ids)| ids.len() > decided) {
                sentence =
                    format!("{sentence} {} inconclusive: {}.", ids.len(), reason.trim_start_matches("skipped: "));
            }
            sentence
        };
        self.protocols().filter(|_| self.is_of_broker()).map(describe).collect()
    }

    /// The reasons for a non-zero exit code, other than the verdicts of single traces.
    pub(super) fn problems(&self) -> Vec<(Exit, String)> {
        if self.unfinished {
            return vec![(Exit::CutShort, UNFINISHED.to_owned())];
        }
        let assessment = self.assessment;
        let mut problems: Vec<_> = self.errors.iter().map(|error| (Exit::Broken, error.clone())).collect();
        if let Some(fault) = &assessment.run.gave_up {
            let text = format!("The run stopped after repeated {} errors. The last was: {fault}", self.target_noun);
            problems.push((Exit::Broken, text));
        }
        let not_run = assessment.totals().not_run;
        if assessment.run.interrupted || not_run > 0 {
            problems.push((Exit::CutShort, format!("The run was cut short. Traces not run: {not_run}.")));
        }
        let counts = |result: &TraceResult| {
            result.verdict == Some(Verdict::Passed) || (result.was_compared() && !self.is_new(result))
        };
        if problems.is_empty() && !assessment.planned().any(counts) {
            let other = if self.target_noun == "driver" { "the target's hello" } else { "the reasons in this report" };
            let text = format!("Nothing was compared conclusively. Check the selected traces and {other}.");
            problems.push((Exit::Broken, text));
        }
        let stale = assessment.checked.iter().flat_map(|checked| &checked.stale);
        problems.extend(stale.map(|stale| (Exit::Stale, stale.clone())));
        problems
    }

    /// The planned traces, and any other trace on which the driver broke.
    pub(super) fn reported(&self) -> impl Iterator<Item = &'a TraceResult> {
        self.assessment.planned().chain(self.assessment.faults().filter(|result| result.is_broken()))
    }

    pub(super) fn is_new(&self, result: &TraceResult) -> bool {
        self.new_traces.contains(&result.id)
    }

    pub(super) fn fails_the_run(&self, result: &TraceResult) -> bool {
        matches!(result.verdict, Some(Verdict::Failed(_) | Verdict::Broken(_)))
            && !self.assessment.is_listed(result)
            && !self.is_new(result)
    }
}

/// Names the first `shown` ids and counts the rest.
pub(crate) fn some_ids<'a>(mut ids: impl Iterator<Item = &'a TraceId>, shown: usize) -> String {
    let first = ids.by_ref().take(shown).map(TraceId::as_str).collect::<Vec<_>>().join(", ");
    match ids.count() {
        0 => first,
        more => format!("{first} and {more} more"),
    }
}
