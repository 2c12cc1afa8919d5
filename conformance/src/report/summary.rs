//! The exit code of a run and the reasons for it. Every report format shows the same summary.

use std::collections::BTreeSet;

use fencepost_fixtures::program::UNFINISHED;
use fencepost_fixtures::program::ledger::{Cause, Conclusion, Ledger};
use fencepost_fixtures::{Protocol, TraceId};

use super::{Assessment, Subjects};
use crate::exit::Exit;
use crate::replay::annotation::{Annotations, loss};
use crate::replay::cause::group_broken;
use crate::replay::expectations::is_listable;
use crate::replay::reason::LOST;
use crate::replay::replayer::Verdict;
use crate::replay::runner::{Totals, TraceResult};

/// An assessment, with what only the command knows about the run.
pub(crate) struct Summary<'a> {
    pub(crate) assessment: &'a Assessment,
    pub(crate) annotations: &'a Annotations,
    pub(crate) subjects: &'a Subjects,
    /// What a fault is attributed to: `driver`, `broker` or `client`.
    pub(crate) target_noun: &'static str,
    /// Built-in traces that are newer than the expectation list. It does not pin them.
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
        static ONLY_THE_RUN: Subjects = Subjects::NONE;
        Self {
            assessment,
            annotations: &NONE,
            subjects: &ONLY_THE_RUN,
            target_noun: "driver",
            new_traces: BTreeSet::new(),
            errors: Vec::new(),
            notes: Vec::new(),
            unfinished: false,
        }
    }

    pub(crate) fn exit(&self) -> Exit {
        Exit::of(&self.conclusion())
    }

    /// True if the results are too incomplete to update an expectation list.
    pub(crate) fn is_incomplete(&self) -> bool {
        let is_gap = |cause| matches!(cause, Cause::Error | Cause::Untested | Cause::CutShort);
        self.conclusion().problems().iter().any(|problem| is_gap(problem.cause))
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
            let worst = if broken > decided { faults.iter().max_by_key(|results| results.len()) } else { None };
            if let Some(results) = worst
                && let Some(Verdict::Broken(breakdown)) = &results[0].verdict
                && reasons.first().is_none_or(|(_, ids)| ids.len() <= broken)
            {
                sentence = format!("{sentence} {} broken: {}.", results.len(), breakdown.fault);
            } else if let Some((reason, ids)) = reasons.first().filter(|(_, ids)| ids.len() > decided) {
                let reason = reason.trim_start_matches("skipped: ").trim_start_matches(LOST);
                sentence = format!("{sentence} {} inconclusive: {reason}.", ids.len());
            }
            sentence
        };
        if self.is_of_broker() { self.protocols().map(describe).collect() } else { Vec::new() }
    }

    /// The exit code, and its reasons other than the verdicts of single traces.
    pub(crate) fn conclusion(&self) -> Conclusion {
        let (assessment, mut ledger) = (self.assessment, Ledger::default());
        if self.unfinished {
            ledger.add(Cause::CutShort, UNFINISHED);
        }
        self.errors.iter().for_each(|error| ledger.add(Cause::Error, error));
        if let Some(fault) = &assessment.run.gave_up {
            let text = format!("The run stopped after repeated {} errors. The last was: {fault}", self.target_noun);
            ledger.add(Cause::Error, text);
        }
        let not_run = assessment.totals().not_run;
        if assessment.run.interrupted || not_run > 0 {
            ledger.add(Cause::CutShort, format!("The run was cut short. Traces not run: {not_run}."));
        }
        self.require_evidence(&mut ledger);
        for (reason, ids) in self.inconclusive_among(|result| self.is_lost(result)) {
            let (count, reason) = (ids.len(), reason.trim_start_matches(LOST));
            let advice = match self.new_failures().next() {
                None => "Fix that, raise the limit, or accept them with --expect and --update-expect.",
                Some(_) => "Fix that, or raise the limit.",
            };
            ledger.add(Cause::Lost, format!("Traces lost: {count}, because {reason}. {advice}"));
        }
        assessment.checked.iter().flat_map(|checked| &checked.stale).for_each(|stale| ledger.add(Cause::Stale, stale));
        for result in self.reported().filter(|result| self.fails_the_run(result)) {
            ledger.mark(if result.is_broken() { Cause::Broken } else { Cause::Unexpected });
        }
        ledger.close()
    }

    /// The traces with a wrong response or state that the expectation list does not allow.
    pub(crate) fn new_failures(&self) -> impl Iterator<Item = &'a TraceResult> {
        self.reported().filter(|result| result.failure().is_some() && self.fails_the_run(result))
    }

    /// Every reason why the run is red, the worst first. The exit code shows only one of them.
    pub(super) fn reasons_for_exit(&self) -> String {
        let adjective = if self.assessment.checked.is_some() { "new " } else { "" };
        let failures = match self.new_failures().count() {
            0 => None,
            1 => Some(format!("1 {adjective}failure")),
            count => Some(format!("{count} {adjective}failures")),
        };
        let conclusion = self.conclusion();
        let has = |cause| conclusion.problems().iter().any(|problem| problem.cause == cause);
        let others = [
            (self.exit() == Exit::Broken, "a target or file error, or something was not tested"),
            (has(Cause::CutShort) || has(Cause::Lost), "cut short"),
            (has(Cause::Stale), "the expectation list is stale"),
        ];
        let others = others.into_iter().filter(|(applies, _)| *applies).map(|(_, reason)| reason.to_owned());
        failures.into_iter().chain(others).collect::<Vec<_>>().join("; ")
    }

    /// The messages of [`Self::conclusion`].
    pub(super) fn problems(&self) -> Vec<String> {
        self.conclusion().problems().iter().map(|problem| problem.message.clone()).collect()
    }

    /// True if the trace was lost to a time-out or a limit, and the expectation list does not excuse that.
    pub(super) fn is_lost(&self, result: &TraceResult) -> bool {
        loss(self.annotations, &result.id).is_some() && !self.assessment.is_listed(result)
    }

    /// The planned traces, and any other trace on which the driver broke.
    pub(super) fn reported(&self) -> impl Iterator<Item = &'a TraceResult> {
        self.assessment.planned().chain(self.assessment.faults().filter(|result| result.is_broken()))
    }

    pub(super) fn fails_the_run(&self, result: &TraceResult) -> bool {
        matches!(result.verdict, Some(Verdict::Failed(_) | Verdict::Broken(_))) && !self.assessment.is_listed(result)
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
