//! Chooses the tests for the user's names.

use std::collections::{BTreeMap, BTreeSet};

use fencepost_bugs::Bug;
use fencepost_fixtures::{Document, TraceId};

use super::plan::{Plan, history_test};
use crate::assessment::promises::BugTest;
use crate::replay::attribution::Controls;
use crate::replay::bugs::{bugs_of, names_bugs, protocol_of, traces_of};
use crate::replay::observed::View;
use crate::replay::plan::{Selected, Selector};

/// The tests of one bug that a whole run would also use on this target.
struct Route {
    fix: &'static Bug,
    traces: Vec<Document>,
    histories: Option<&'static BugTest>,
}

impl Route {
    /// `None` if only Kafka's exact responses could rule the bug out.
    fn of(fix: &'static Bug, plan: &Plan<'_>, view: View<'_>) -> Option<Self> {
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
    pub(super) traces: Vec<Selected>,
    /// See [`Request::bugs`](crate::assessment::kips::Request::bugs).
    pub(super) bugs: BTreeMap<&'static str, bool>,
    /// The bugs that random histories can decide.
    pub(super) by_histories: Vec<(&'static Bug, &'static BugTest)>,
}

impl Work {
    pub(super) fn of(traces: Vec<Document>) -> Self {
        let mut work = Self::default();
        work.add(traces, &Selector::BuiltIn);
        work
    }

    fn add(&mut self, traces: impl IntoIterator<Item = Document>, selector: &Selector) {
        let mut known: BTreeSet<_> = self.traces.iter().map(|it| it.trace.header().id.clone()).collect();
        let new = traces.into_iter().filter(|trace| known.insert(trace.header().id.clone()));
        self.traces.extend(new.map(|trace| Selected { trace, by: vec![selector.clone()] }));
    }

    /// Adds the tests that a name selects. A bug without a route gets all its traces, with Kafka's exact responses.
    pub(super) fn add_name(
        &mut self,
        name: &str,
        traces: &[Document],
        plan: &Plan<'_>,
        view: View<'_>,
    ) -> Vec<TraceId> {
        let (fixes, before) = (bugs_of(name), self.traces.len());
        let routes: Vec<_> = fixes.iter().filter_map(|fix| Route::of(fix, plan, view)).collect();
        // One KIP can have bugs in two protocols, and a driver may have only one.
        let can_have = |fix: &&&Bug| !plan.abilities.is_driven || plan.hello.protocols.contains(&protocol_of(fix));
        let needs_all = routes.is_empty() || routes.len() < fixes.iter().filter(can_have).count();
        for Route { fix, traces, histories } in routes {
            self.add(traces, &Selector::BuiltIn);
            // A trace that records a bug gets the responses of the fixed variant or of the named release.
            self.bugs.insert(fix.name, true);
            self.by_histories.extend(histories.map(|test| (fix, test)));
        }
        if needs_all {
            let selector = if names_bugs(name) { Selector::Bug(name.to_owned()) } else { Selector::BuiltIn };
            self.add(traces.iter().cloned(), &selector);
        } else {
            self.bugs.extend(fixes.iter().filter(|fix| !can_have(fix)).map(|fix| (fix.name, true)));
        }
        let selected = self.traces[before..].iter().map(|it| &it.trace).chain(traces.iter().filter(|_| needs_all));
        selected.map(|trace| trace.header().id.clone()).collect()
    }
}
