//! Weighs a target's results in traces and in histories as evidence about each bug and each KIP.

use std::collections::BTreeMap;

use fencepost_bugs::Bug;
use fencepost_fixtures::{Document, Protocol, TraceId};

use super::diagnosis::{BugResult, Evidence, KipResult, Weight};
use super::parts::{has_replicas, missing_fault, untested};
use super::promises::Judged;
use super::some_ids;
use crate::replay::attribution::Controls;
use crate::replay::bugs::{fixes, ids_of, is_own_trace, protocol_of, records_a_bug};
use crate::replay::cause::Promise;
use crate::replay::observed::{Observed, View};
use crate::replay::presence::Presence;
use crate::replay::verdict::Verdict;

pub const KIP_1251: &str = "KIP-1251";

/// The KIPs that a report covers. A target that breaks the promise beside one breaks that KIP, whatever its bug is.
const KIPS: [(&str, Option<Promise>); 5] = [
    ("KIP-101", None),
    ("KIP-279", None),
    ("KIP-320", None),
    ("KIP-534", Some(Promise::RetentionHonoured)),
    (KIP_1251, None),
];

/// What the command line has asked of the target.
pub(crate) struct Request<'a> {
    pub(crate) view: View<'a>,
    /// The values of `--protocol`.
    pub(crate) protocols: &'a [Protocol],
    /// The named bugs. The flag is true if a trace that records a bug got the responses of a design without it.
    pub(crate) bugs: BTreeMap<&'static str, bool>,
    pub(crate) names_traces: bool,
    /// True if `test` has left out the traces that need Kafka's exact responses.
    pub(crate) lacks_exact_traces: bool,
}

/// What a judge's histories can show of one KIP. A *situation* is something that the judge counts.
#[derive(Debug)]
pub(crate) struct Criterion {
    pub(crate) kip: &'static str,
    /// The KIP is kept if all of these situations have occurred.
    pub(crate) kept_in: &'static [&'static str],
    /// Those situations in words.
    pub(crate) cases: &'static str,
    /// The outcome of the KIP's bug, and that of its fix. The first breaks the KIP, unless the second occurs too.
    pub(crate) outcomes: Option<[&'static str; 2]>,
    /// A breach of these promises can hide the result.
    pub(crate) hidden_by: &'static [&'static str],
}

impl Criterion {
    fn weigh(&self, judged: &Judged) -> Evidence {
        let has = |situation: &str| judged.situations.get(situation).is_some_and(|count| *count > 0);
        let mut broken = judged.promises.iter().filter(|it| it.broken > 0).map(|it| it.promise.name);
        if let Some([bug, _]) = self.outcomes.filter(|[bug, fix]| has(bug) && !has(fix)) {
            (Weight::Broken, bug.to_owned())
        } else if let Some(promise) = broken.find(|name| self.hidden_by.contains(name)) {
            (Weight::Doubt, format!("repair {promise} first, because its breach can hide the result"))
        } else if judged.fault.is_some() {
            (Weight::Doubt, "the target failed in a history".to_owned())
        } else if let Some(gap) = &judged.gap {
            (Weight::Nothing, gap.clone())
        } else if !self.kept_in.is_empty() && self.kept_in.iter().all(|situation| has(situation)) {
            (Weight::Kept, format!("the target was right in each case of {}", self.cases))
        } else {
            (Weight::Nothing, format!("no history had {}", self.cases))
        }
    }
}

fn of_histories(name: &str, judged: &[Judged]) -> impl Iterator<Item = Evidence> {
    judged.iter().flat_map(move |it| it.kips.iter().filter(move |own| own.kip == name).map(|own| own.weigh(it)))
}

const REPAIR_RECORDS_FIRST: &str = "repair record-kept first, because it can also cost a tombstone";

fn is_about_horizons(fix: &Bug) -> bool {
    let mut kips = KIPS.into_iter().filter(|(_, promise)| *promise == Some(Promise::RetentionHonoured));
    kips.any(|(kip, _)| Bug::among(fixes(), kip).iter().any(|own| own.name == fix.name))
}

/// True if the log loses live records. A tombstone that goes early then says nothing about its delete horizon.
fn loses_records(observed: &[Observed<'_>], judged: &[Judged]) -> bool {
    let mut promises = judged.iter().flat_map(|it| &it.promises);
    promises.any(|it| it.broken > 0 && it.promise.name == Promise::RecordKept.name())
        || observed.iter().any(|trace| trace.replay.verdict.promises().any(|it| it == Promise::RecordKept))
}

/// One present bug breaks the KIP, and it is kept only if all are absent.
fn of_bugs(name: &str, bugs: &[BugResult]) -> Option<Evidence> {
    let weigh = |bug: &BugResult| match bug.result {
        Presence::Present => (0, Weight::Broken),
        Presence::Undecided if !bug.traces.is_empty() => (1, Weight::Doubt),
        Presence::Undecided => (2, Weight::Nothing),
        Presence::Absent => (3, Weight::Kept),
    };
    let worst = bugs.iter().min_by_key(|bug| weigh(bug))?;
    let alike = bugs.iter().filter(|bug| bug.result == worst.result);
    let names = alike.map(|bug| if bug.name == name { "it" } else { bug.name }).collect::<Vec<_>>().join(" and ");
    let reason = match worst.result {
        Presence::Undecided => worst.reason.clone(),
        Presence::Present => format!("the traces show {names}"),
        Presence::Absent => format!("the traces rule {names} out"),
    };
    Some((weigh(worst).1, reason))
}

/// The lines of `fuzz`, which replays no trace: one for each KIP of these protocols.
pub(crate) fn judge_histories(protocols: &[Protocol], judged: &[Judged]) -> Vec<KipResult> {
    let applies = |kip: &&str| Bug::among(fixes(), kip).iter().any(|fix| protocols.contains(&protocol_of(fix)));
    let mut kips: Vec<_> = (KIPS.into_iter().map(|(name, _)| name).filter(applies))
        .map(|name| KipResult::decide(name, of_histories(name, judged), Vec::new()))
        .collect();
    kips.iter_mut().for_each(KipResult::lack_judges);
    kips
}

impl Request<'_> {
    /// One result for each KIP of the run's protocols. `named` has the bugs that were judged already.
    pub(crate) fn judge_kips(
        &self,
        named: &[BugResult],
        observed: &[Observed<'_>],
        judged: &[Judged],
    ) -> Vec<KipResult> {
        let has_replication = observed.iter().any(|it| matches!(it.written, Document::Replication(_)))
            || judged.iter().any(|it| it.protocol == Protocol::Replication);
        let judge = |(name, promise): (&'static str, Option<Promise>)| {
            let own = Bug::among(fixes(), name);
            let known = |fix: &Bug| named.iter().find(|bug| bug.name == fix.name).cloned();
            let bugs: Vec<_> =
                own.iter().filter_map(|fix| known(fix).or_else(|| self.judge(fix, observed).ok())).collect();
            let mut evidence = Vec::from_iter(self.of_traces(name, &own, &bugs));
            let breach =
                observed.iter().flat_map(|trace| trace.replay.verdict.promises()).find(|it| Some(*it) == promise);
            evidence.extend(breach.map(|promise| (Weight::Broken, promise.breach().to_owned())));
            evidence.extend(of_histories(name, judged));
            if loses_records(observed, judged) {
                for it in evidence.iter_mut().filter(|it| Some(it.1.as_str()) == promise.map(Promise::breach)) {
                    *it = (Weight::Doubt, REPAIR_RECORDS_FIRST.to_owned());
                }
            }
            let result = (!evidence.is_empty()).then(|| KipResult::decide(name, evidence, bugs))?;
            let untested = untested(name, self.view, observed, judged);
            // A KIP that no test has touched has its own advice, unless the target's replicas could show it.
            let applies = !result.is_untouched() || has_replicas(self.view);
            let missing = if applies && has_replication { missing_fault(&untested, self.view) } else { None };
            Some(result.requiring_its_fault(missing).without(|| untested))
        };
        KIPS.into_iter().filter_map(judge).collect()
    }

    /// `None` if the KIP belongs to none of the run's protocols.
    fn of_traces(&self, name: &str, own: &[&Bug], bugs: &[BugResult]) -> Option<Evidence> {
        let Some((weight, mut reason)) = of_bugs(name, bugs) else {
            // A broker has every protocol, although its address does not show them all.
            let reason =
                self.why_left_out(own[0]).filter(|_| !self.view.abilities.is_driven && self.protocols.is_empty())?;
            return Some((Weight::Nothing, reason));
        };
        if weight == Weight::Kept && own.iter().any(|fix| self.is_partial(fix)) {
            reason += ", as far as the selected traces show";
        }
        if weight == Weight::Kept && own.iter().all(|fix| self.why_left_out(fix).is_some()) {
            reason += ", but only the leader's part was tested";
        }
        Some((weight, reason))
    }

    /// The error says why the bug does not concern this run.
    pub(crate) fn judge(&self, fix: &'static Bug, observed: &[Observed<'_>]) -> Result<BugResult, String> {
        let is_rerecorded = self.view.release.is_some() || self.bugs.get(fix.name) == Some(&true);
        let follows_traces = self.view.variant.is_none() && !self.view.hello.variants.is_empty();
        // A correct target fails a trace that expects a bug, unless it is set to that trace's variant.
        let is_evidence = |trace: &Observed<'_>| {
            is_rerecorded || !records_a_bug(trace.written) || (trace.is_pass() && !follows_traces)
        };
        let ids = ids_of(fix);
        let own: Vec<_> = observed.iter().filter(|it| ids.contains(it.id().as_str()) && is_evidence(it)).collect();
        let controls = Controls::new(fix, self.view);
        let (mut result, grounds) = controls.judge(&own);
        let mut traces: Vec<_> = grounds.iter().map(|trace| trace.id().clone()).collect();
        if result == Presence::Undecided {
            traces.truncate(1);
        }
        let shown = some_ids(traces.iter(), 1);
        let reaches_leader = !self.view.abilities.runs_consumer
            && (self.protocols.is_empty() || self.protocols.contains(&Protocol::Consumer));
        let lost = observed.iter().find(|it| ids.contains(it.id().as_str()) && is_lost(it));
        let reason = match result {
            Presence::Absent if lost.is_some() => {
                (result, traces) = (Presence::Undecided, Vec::from_iter(lost.map(|it| it.id().clone())));
                format!("some of its traces have no result, such as {}", traces[0])
            }
            // The traces that were left out could tell the bug from another mistake.
            Presence::Present if self.is_partial(fix) => {
                result = Presence::Undecided;
                format!("the selected traces fit the bug, and `replay {}` runs all that test it", fix.name)
            }
            Presence::Present
                if self.view.hello.has_own_cleaner() && is_about_horizons(fix) && loses_records(observed, &[]) =>
            {
                result = Presence::Undecided;
                REPAIR_RECORDS_FIRST.to_owned()
            }
            // Bugs can share a rule, and a release from before a finding can have only the others.
            Presence::Present if fix.as_past().is_none() && lacks_own_outcome(fix, &own, &traces) => {
                result = Presence::Undecided;
                format!("the target lacks its fix, but does not show it in its own trace; see {shown}")
            }
            Presence::Present => format!("the target responds as the reference does with this bug, in {shown}"),
            Presence::Absent => format!("the target passes the traces that fail with this bug, such as {}", traces[0]),
            Presence::Undecided if traces.is_empty() => match self.why_left_out(fix) {
                Some(why) if !(reaches_leader && controls.has_leaders_part()) => return Err(why),
                _ => self.advice(fix, &controls, &own),
            },
            Presence::Undecided if grounds.iter().all(|trace| is_lost(trace)) => {
                format!("some of its traces have no result, such as {}", traces[0])
            }
            Presence::Undecided => format!("the target's results fit neither the bug nor its fix; see {shown}"),
        };
        Ok(BugResult { name: fix.name, result, reason, traces })
    }

    /// True if the arguments may have selected only some of the bug's traces.
    fn is_partial(&self, fix: &Bug) -> bool {
        self.names_traces && !self.bugs.contains_key(fix.name)
    }

    /// Says what would test a bug that no trace has exercised.
    fn advice(&self, fix: &Bug, controls: &Controls<'_>, traces: &[&Observed<'_>]) -> String {
        if self.is_partial(fix) {
            return format!("`replay {}` selects the traces that test it", fix.name);
        }
        if self.lacks_exact_traces && traces.is_empty() && self.bugs.contains_key(fix.name) {
            return "no history has reached the situation in which it shows".to_owned();
        }
        if self.lacks_exact_traces && traces.is_empty() && self.view.abilities.is_driven {
            return format!(
                "only Kafka's exact responses show it, which --compatible-with or `test {}` compares",
                fix.name
            );
        }
        let declined = traces.iter().find_map(|trace| {
            let why =
                trace.replay.verdict.reason().filter(|_| controls.can_rule_out(trace.written, self.view.hello))?;
            Some(format!("{} would test it, but {}", trace.id(), why.to_string().lines().next()?))
        });
        declined.unwrap_or_else(|| {
            if !self.view.abilities.is_driven {
                return "it needs a driver".to_owned();
            }
            let needs = controls.lacks(traces).map(|needs| format!("a driver with {needs} could decide it"));
            needs.unwrap_or_else(|| "no trace tells the bug from its fix on this target".to_owned())
        })
    }

    fn why_left_out(&self, fix: &Bug) -> Option<String> {
        let protocol = protocol_of(fix);
        if !self.protocols.is_empty() && !self.protocols.contains(&protocol) {
            Some(format!("--protocol leaves out {protocol}"))
        } else if !self.view.abilities.is_driven && matches!(protocol, Protocol::Replication | Protocol::Consumer) {
            Some(format!("it needs a driver with the protocol {protocol}"))
        } else if self.view.hello.protocols.contains(&protocol) {
            None
        } else {
            Some(format!("the target does not have the protocol {protocol}"))
        }
    }
}

/// True if the target has played the bug's own traces, and none of them is among those that have `shown` the bug.
fn lacks_own_outcome(fix: &Bug, played: &[&Observed<'_>], shown: &[TraceId]) -> bool {
    played.iter().any(|it| it.replay.verdict.was_compared() && is_own_trace(fix, it.id().as_str()))
        && !shown.iter().any(|id| is_own_trace(fix, id.as_str()))
}

/// True if a crash, a time-out or the end of the run has cost the trace its result.
fn is_lost(trace: &Observed<'_>) -> bool {
    matches!(trace.replay.verdict, Verdict::NotRun | Verdict::Broken(_)) || trace.replay.verdict.loss().is_some()
}
