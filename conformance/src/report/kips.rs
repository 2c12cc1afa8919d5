//! Judges each bug and each KIP by a target's results in the built-in traces.

use std::collections::BTreeMap;

use fencepost_fixtures::Protocol;
use fencepost_fixtures::variants::design::Fix;

use super::diagnosis::{BugResult, KipResult, KipStatus};
use super::some_ids;
use crate::replay::attribution::Controls;
use crate::replay::bugs::{fixes, ids_of, protocol_of};
use crate::replay::cause::Promise;
use crate::replay::observed::{Observed, View};
use crate::replay::presence::Presence;
use crate::replay::replayer::Verdict;
use crate::replay::standard::{Standard, records_a_bug};

/// The KIPs that a report covers. A target that breaks the promise beside one breaks that KIP, whatever its bug is.
const KIPS: [(&str, Option<Promise>); 5] = [
    ("KIP-101", None),
    ("KIP-279", None),
    ("KIP-320", None),
    ("KIP-534", Some(Promise::RetentionHonoured)),
    ("KIP-1251", None),
];

/// What the command line has asked of the target.
pub(crate) struct Request<'a> {
    pub(crate) view: View<'a>,
    /// The values of `--protocol`.
    pub(crate) protocols: &'a [Protocol],
    /// The named bugs, each with what its traces were compared with.
    pub(crate) bugs: BTreeMap<&'static str, &'a Standard>,
    pub(crate) names_traces: bool,
}

/// The KIPs that fix a bug in one of these protocols.
pub(crate) fn kips_of(protocols: &[Protocol]) -> Vec<&'static str> {
    let applies = |kip: &&str| Fix::named(fixes(), kip).iter().any(|fix| protocols.contains(&protocol_of(fix)));
    KIPS.into_iter().map(|(name, _)| name).filter(applies).collect()
}

impl Request<'_> {
    /// One result for each KIP of the run's protocols. `named` has the bugs that were judged already.
    pub(crate) fn judge_kips(&self, named: &[BugResult], observed: &[Observed<'_>]) -> Vec<KipResult> {
        KIPS.into_iter().filter_map(|kip| self.judge_kip(kip, named, observed)).collect()
    }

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
    pub(crate) fn judge(&self, fix: &'static Fix, observed: &[Observed<'_>]) -> Result<BugResult, String> {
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
