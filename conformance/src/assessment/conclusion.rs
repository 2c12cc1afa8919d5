//! The exit code of a run, the reasons for it, and the conclusion in a sentence. Every format shows the same.

use fencepost_bugs::Bug;
use fencepost_fixtures::Protocol;
use fencepost_fixtures::program::counted;
use fencepost_run::UNFINISHED;
use fencepost_run::ledger::{Cause, Conclusion, Ledger};

use super::diagnosis::{BugResult, KipResult, KipStatus};
use super::{Assessment, Word};
use crate::exit::Exit;
use crate::replay::bugs::{fixes, protocol_of};
use crate::replay::expectations::is_listable;
use crate::replay::reason::LOST;
use crate::replay::result::{Totals, TraceResult, by_fault};

impl Assessment {
    pub(crate) fn exit(&self) -> Exit {
        Exit::of(&self.conclusion())
    }

    /// The exit code, and its reasons other than the verdicts of single traces.
    pub(crate) fn conclusion(&self) -> Conclusion {
        let mut ledger = Ledger::default();
        if self.is_unfinished {
            ledger.add(Cause::CutShort, UNFINISHED);
        }
        self.errors.iter().for_each(|error| ledger.add(Cause::Error, error));
        if let Some(fault) = &self.run.gave_up {
            let text = format!("The run stopped after repeated {} errors. The last was: {fault}", self.target.kind);
            ledger.add(Cause::Error, text);
        }
        let not_run = self.totals().not_run;
        if self.run.interrupted || not_run > 0 {
            let left = if not_run > 0 { format!(" Traces not run: {not_run}.") } else { String::new() };
            ledger.add(Cause::CutShort, format!("The run was cut short.{left}"));
        }
        self.require_evidence(&mut ledger);
        for (reason, ids) in self.inconclusive(|result| self.word(result) == Word::Error) {
            let (count, reason) = (ids.len(), reason.trim_start_matches(LOST));
            let advice = match self.new_failures().next() {
                None => "Fix that, raise the timeout, or accept them with --expect and --update-expect.",
                Some(_) => "Fix that, or raise the timeout.",
            };
            ledger.add(Cause::Lost, format!("Traces that timed out: {count}, because {reason}. {advice}"));
        }
        self.checked.iter().flat_map(|checked| &checked.stale).for_each(|stale| ledger.add(Cause::Stale, stale));
        for result in self.reported() {
            match self.word(result) {
                Word::Error if result.is_broken() => ledger.mark(Cause::Broken),
                Word::Fail => ledger.mark(Cause::Unexpected),
                _ => {}
            }
        }
        ledger.close()
    }

    /// The messages of [`Self::conclusion`].
    pub(crate) fn problems(&self) -> Vec<String> {
        self.conclusion().problems().iter().map(|problem| problem.message.clone()).collect()
    }

    /// True if the results are too incomplete to update an expectation list.
    pub(crate) fn is_incomplete(&self) -> bool {
        let is_gap = |cause| matches!(cause, Cause::Error | Cause::Untested | Cause::CutShort);
        self.conclusion().problems().iter().any(|problem| is_gap(problem.cause))
            || self.reported().any(|result| result.is_broken() && !is_listable(result))
    }

    /// Every reason why the run is red, the worst first. The exit code shows only one of them.
    pub(crate) fn reasons_for_exit(&self) -> String {
        let (count, conclusion) = (self.new_failures().count(), self.conclusion());
        let [one, many] =
            if self.checked.is_some() { ["new failure", "new failures"] } else { ["failure", "failures"] };
        let has = |cause| conclusion.problems().iter().any(|problem| problem.cause == cause);
        let all = [
            (count > 0, &*counted(count, one, many)),
            (Exit::of(&conclusion) == Exit::Broken, "a target or file error, or something was not tested"),
            (has(Cause::CutShort) || has(Cause::Lost), "cut short"),
            (has(Cause::Stale), &format!("the expectation list {}", self.fault_of_list())),
        ];
        all.into_iter().filter_map(|(applies, reason)| applies.then_some(reason)).collect::<Vec<_>>().join("; ")
    }

    /// A list that an update has just written is not out of date. It only waits for the user's reasons.
    fn fault_of_list(&self) -> &'static str {
        if self.checked.as_ref().is_some_and(|it| it.unexplained == it.stale.len()) {
            "needs reasons"
        } else {
            "is stale"
        }
    }

    /// The answer to the user's question: the result of each named bug, or else the worst thing that the run has shown.
    pub(crate) fn sentences(&self) -> Vec<String> {
        if !self.diagnosis.bugs.is_empty() {
            return self.diagnosis.bugs.iter().map(BugResult::sentence).collect();
        }
        let (target, causes) = (self.run.hello.title(), self.causes());
        let count = |word| self.planned().filter(|result| self.word(result) == word).count();
        let tests = |word| counted(count(word), "test", "tests");
        let new = || causes.iter().filter(|cause| self.word(cause.shortest) == Word::Fail);
        let blamed = self.diagnosis.kips.iter().find(|kip| self.kip_word(kip) == Word::Fail).map(|kip| {
            let shows_it = |id| kip.bugs.iter().any(|bug| bug.traces.contains(id));
            let cause = new().find(|cause| cause.traces.iter().copied().any(shows_it));
            (kip.name, cause.map_or(&kip.reason, |cause| &cause.headline))
        });
        vec![match (blamed, new().next(), self.exit()) {
            (Some((kip, harm)), ..) => format!("{target} has the bug that {kip} fixed: {harm}."),
            (_, Some(cause), _) => format!("{target} fails {}: {}.", tests(Word::Fail), cause.headline),
            (.., Exit::AsExpected) if count(Word::Known) > 0 => {
                format!(
                    "{target} passes {}, and fails {} that you have accepted.",
                    tests(Word::Pass),
                    count(Word::Known)
                )
            }
            (.., Exit::AsExpected) => format!("{target} passes {}.", tests(Word::Pass)),
            (.., Exit::Stale) => {
                format!("{target} has no new failure, but its expectation list {}.", self.fault_of_list())
            }
            _ if self.reported().any(|result| result.is_broken() && !self.is_listed(result)) => {
                format!("{target} was not tested completely, because of a {} error.", self.target.kind)
            }
            _ => format!("{target} was not tested completely."),
        }]
    }

    /// A broken KIP fails nothing by itself, so it is accepted unless one of its protocols has a new failure.
    pub(crate) fn kip_word(&self, kip: &KipResult) -> Word {
        match kip.result {
            KipStatus::Kept => Word::Pass,
            KipStatus::Broken if self.new_failures().any(|result| is_about(kip, result)) => Word::Fail,
            KipStatus::Broken => Word::Known,
            KipStatus::NotTested => Word::Skip,
        }
    }

    /// The totals of each protocol that has a planned result.
    pub(crate) fn protocols(&self) -> impl Iterator<Item = (Protocol, Totals)> {
        let totals = |protocol| Totals::of(self.planned().filter(|result| result.protocol == protocol));
        Protocol::ALL.into_iter().map(move |protocol| (protocol, totals(protocol))).filter(|(_, all)| all.planned > 0)
    }

    /// If only client requests reach the target, one sentence per protocol that says how much of it was tested.
    pub(crate) fn coverage(&self) -> Vec<String> {
        let describe = |(protocol, totals): (Protocol, Totals)| {
            let Totals { planned, passed, broken, .. } = totals;
            let (failed, decided) = (totals.failed - broken, passed + totals.failed - broken);
            let mut sentence = match decided {
                0 => format!("{protocol}: NOT TESTED, 0 of {planned} traces decided."),
                _ => format!("{protocol}: {decided} of {planned} traces decided ({passed} passed, {failed} failed)."),
            };
            let reasons = self.inconclusive(|result| result.protocol == protocol);
            let faults = by_fault(self.planned().filter(|result| result.protocol == protocol));
            if let Some(results) = faults.iter().max_by_key(|results| results.len()).filter(|_| broken > decided)
                && let Some(breakdown) = results[0].verdict().breakdown()
                && reasons.first().is_none_or(|(_, ids)| ids.len() <= broken)
            {
                sentence = format!("{sentence} {} broken: {}.", results.len(), breakdown.fault);
            } else if let Some((reason, ids)) = reasons.first().filter(|(_, ids)| ids.len() > decided) {
                let reason = reason.trim_start_matches("skipped: ").trim_start_matches(LOST);
                sentence = format!("{sentence} {} inconclusive: {reason}.", ids.len());
            }
            sentence
        };
        if self.target.is_driven || self.target.runs_consumer {
            Vec::new()
        } else {
            self.protocols().map(describe).collect()
        }
    }
}

fn is_about(kip: &KipResult, result: &TraceResult) -> bool {
    Bug::among(fixes(), kip.name).iter().any(|fix| protocol_of(fix) == result.protocol)
}
