//! Chooses the tests for the user's names and files, and for a bug whose exported twin the target cannot play.

use std::collections::{BTreeMap, BTreeSet};

use fencepost_bugs::Bug;
use fencepost_fixtures::{Document, TraceId};

use super::plan::{Plan, history_test};
use crate::assessment::Requirements;
use crate::assessment::promises::BugTest;
use crate::fuzz::is_saved_by_test;
use crate::judges::traces::TraceJudge;
use crate::replay::accepted::Accepted;
use crate::replay::attribution::Controls;
use crate::replay::bugs::{bugs_of, names_bugs, protocol_of, records_a_bug, tested_by, traces_of};
use crate::replay::design::Choice;
use crate::replay::observed::View;

/// The tests of one bug that a whole run would also use on this target.
pub(super) struct Route {
    pub(super) fix: &'static Bug,
    pub(super) traces: Vec<Document>,
    pub(super) histories: Option<&'static BugTest>,
}

impl Route {
    /// `None` if only Kafka's exact responses could rule the bug out.
    pub(super) fn of(fix: &'static Bug, plan: &Plan<'_>, view: View<'_>) -> Option<Self> {
        let histories = history_test(fix).filter(|(mode, test)| plan.fits(mode) && !plan.allows(test.promise));
        let traces = traces_of(&fix.name.replace(' ', "-")).into_iter().map(|fixture| fixture.document);
        let (traces, controls) =
            (traces.filter(|trace| plan.suits(trace)).collect::<Vec<_>>(), Controls::new(fix, view));
        let can_decide = histories.is_some() || traces.iter().any(|trace| controls.can_rule_out(trace, view.hello));
        can_decide.then(|| Self { fix, traces, histories: histories.map(|(_, test)| test) })
    }
}

/// The traces of a run, and the bugs that it must decide.
#[derive(Default)]
pub(super) struct Work {
    pub(super) traces: Vec<Document>,
    /// The traces that accept other designs than the run does.
    pub(super) accepted: BTreeMap<TraceId, Accepted>,
    /// The sequences that `test` has saved, each with the design under which it judges a new one.
    pub(super) sequences: BTreeMap<TraceId, String>,
    /// See [`Request::bugs`](crate::assessment::kips::Request::bugs).
    pub(super) bugs: BTreeMap<&'static str, bool>,
    pub(super) routes: Vec<Route>,
    /// The traces that come from the user's files.
    pub(super) files: Vec<TraceId>,
}

impl Work {
    pub(super) fn of(traces: Vec<Document>) -> Self {
        Self { traces, ..Self::default() }
    }

    fn add(&mut self, traces: impl IntoIterator<Item = Document>) {
        let mut known: BTreeSet<_> = self.traces.iter().map(|it| it.header().id.clone()).collect();
        self.traces.extend(traces.into_iter().filter(|trace| known.insert(trace.header().id.clone())));
    }

    pub(super) fn follow(&mut self, mut route: Route) {
        self.add(std::mem::take(&mut route.traces));
        // A trace that records a bug gets the responses of the fixed variant or of the named release.
        self.bugs.insert(route.fix.name, true);
        self.routes.push(route);
    }

    /// Adds the tests that a name selects. A bug without a route gets all its traces, with Kafka's exact responses.
    pub(super) fn add_name(
        &mut self,
        name: &str,
        traces: &[Document],
        plan: &Plan<'_>,
        judge: &TraceJudge<'_>,
    ) -> Vec<TraceId> {
        let (fixes, before) = (bugs_of(name), self.traces.len());
        let routes: Vec<_> = fixes.iter().filter_map(|fix| Route::of(fix, plan, judge.view(&plan.hello))).collect();
        // One KIP can have bugs in two protocols, and a driver may have only one.
        let can_have = |fix: &&&Bug| !plan.abilities.is_driven || plan.hello.protocols.contains(&protocol_of(fix));
        let needs_all = routes.is_empty() || routes.len() < fixes.iter().filter(can_have).count();
        for route in routes {
            self.follow(route);
        }
        for fix in fixes.iter().filter(|fix| !can_have(fix) && !needs_all) {
            self.bugs.entry(fix.name).or_insert(true);
        }
        if needs_all {
            let implied = || Accepted::implied_by(name, &Vec::from_iter(traces), &Choice::new(None, &[]), false);
            let accepted = judge.release.map(Accepted::compatible_with).or_else(|| names_bugs(name).then(implied));
            let is_twins = accepted.as_ref().is_some_and(|it| it.wants_only_twins);
            let is_routed = self.traces.len();
            self.add(traces.iter().filter(|trace| !(is_twins && records_a_bug(trace))).cloned());
            if let Some(accepted) = accepted {
                self.accepted
                    .extend(self.traces[is_routed..].iter().map(|it| (it.header().id.clone(), accepted.clone())));
                for fix in &fixes {
                    self.bugs.entry(fix.name).or_insert(accepted.records_again());
                }
            }
        }
        let selected = self.traces[before..].iter().chain(traces.iter().filter(|_| needs_all));
        selected.map(|trace| trace.header().id.clone()).collect()
    }

    /// Adds the traces of the user's files. Returns the exported twins that it leaves out.
    pub(super) fn add_files(
        &mut self,
        mut files: Vec<Document>,
        plan: &Plan<'_>,
        judge: &TraceJudge<'_>,
        requirements: &mut Requirements,
    ) -> Vec<TraceId> {
        let pairs = of_other_protocol(&files, plan);
        let is_left_out = |id: &TraceId| pairs.iter().any(|pair| pair.contains(id));
        files.retain(|trace| !is_left_out(&trace.header().id));
        requirements.files.retain(|_, ids| !ids.iter().all(is_left_out));
        for header in files.iter().map(Document::header) {
            if plan.abilities.is_driven
                && is_saved_by_test(header)
                && let Ok(design) = plan.design_of_sequences(header.protocol)
            {
                self.sequences.insert(header.id.clone(), design.name);
            }
            let accepted = judge.release.map_or_else(Accepted::as_written, Accepted::compatible_with);
            self.accepted.insert(header.id.clone(), accepted);
            self.files.push(header.id.clone());
        }
        self.add(files);
        pairs.into_iter().map(|[twin, _]| twin).collect()
    }
}

/// One KIP can have bugs in two protocols, and a driver may have only one. Returns each twin of the other,
/// with its counterexample.
fn of_other_protocol(files: &[Document], plan: &Plan<'_>) -> Vec<[TraceId; 2]> {
    let kips = |fix: &'static Bug| fix.other_names().chain([fix.name]).filter(|it| it.starts_with("KIP-"));
    let twins: Vec<_> = files.iter().filter_map(|trace| Some((trace.header(), tested_by(trace.header())?))).collect();
    let has = |fix: &Bug| plan.hello.protocols.contains(&protocol_of(fix));
    let tested: Vec<_> = twins.iter().filter(|(_, (fix, _))| has(fix)).flat_map(|(_, (fix, _))| kips(fix)).collect();
    let others = twins.iter().filter(|(_, (fix, _))| !has(fix) && kips(fix).any(|kip| tested.contains(&kip)));
    others.map(|(twin, (_, counterexample))| [twin.id.clone(), (*counterexample).clone()]).collect()
}
