//! Judges one trace for `test` and `replay`: works out its acceptable responses, plays it, and returns the one result.

use std::collections::BTreeSet;
use std::sync::Mutex;

use fencepost_bugs::Bug;
use fencepost_fixtures::names::BrokerName;
use fencepost_fixtures::{Document, Protocol, TraceId, corpus};

use crate::assessment::named_bugs::TwinResult;
use crate::bootstrap::Cluster;
use crate::fuzz::replay_saved;
use crate::replay::bugs::{records_a_bug, tested_by};
use crate::replay::compatibility::Release;
use crate::replay::design::{Choice, TargetDesign};
use crate::replay::document::{is_edited, replay_document};
use crate::replay::observed::View;
use crate::replay::presence::Presence;
use crate::replay::reason::Reason;
use crate::replay::regression::Regression;
use crate::replay::standard::Standard;
use crate::replay::verdict::{Expected, Replay};
use crate::sync::lock;
use crate::targets::implementation::Implementation;
use crate::targets::{Hello, Settings};

/// What the flags ask of every trace.
pub(super) struct Judge<'a> {
    pub(super) cluster: Option<&'a Cluster>,
    pub(super) is_reference: bool,
    /// The design that a target with variants runs.
    pub(super) choice: Choice<'a>,
    /// The value of `--compatible-with`. No other release excuses a bug.
    pub(super) release: Option<Release>,
    /// The value of `--at`.
    pub(super) only: Option<&'a BrokerName>,
    /// `None` if `--hold-against` asks for the responses in the files.
    pub(super) twins: Option<Twins>,
}

/// The regression tests in a run, which `fencepost-model export BUG` wrote.
#[derive(Default)]
pub(super) struct Twins {
    /// The bugs that other judges decide if their twins cannot.
    pub(super) delegated: Vec<&'static str>,
    /// The counterexamples that the twins name.
    counterexamples: Mutex<BTreeSet<TraceId>>,
    results: Mutex<Vec<TwinResult>>,
}

impl Judge<'_> {
    pub(super) fn view<'v>(&'v self, hello: &'v Hello) -> View<'v> {
        let settings = Settings { only: self.only, ..Settings::default() };
        View { hello, settings, release: self.release, variant: self.choice.variant, is_broker: self.cluster.is_some() }
    }

    /// True if the reference runs each trace under the design that made it, and so passes a counterexample too.
    pub(super) fn plays_own_designs(&self) -> bool {
        self.is_reference && self.choice.is_empty() && self.release.is_none()
    }

    /// Call this for each trace before any is judged. Returns the bug whose regression test the trace is.
    pub(super) fn announce(&self, trace: &Document) -> Option<&'static Bug> {
        let (twins, (fix, counterexample)) = self.twins.as_ref().zip(tested_by(trace.header()))?;
        lock(&twins.counterexamples).extend((!self.plays_own_designs()).then(|| counterexample.clone()));
        Some(fix)
    }

    /// What the twins have shown of their bugs since the last call.
    pub(super) fn take_twins(&self) -> Vec<TwinResult> {
        let mut all = self.twins.as_ref().map_or_default(|twins| std::mem::take(&mut *lock(&twins.results)));
        all.sort_by_key(|twin| twin.fix.name);
        all
    }

    /// Several arguments can select one trace, each with its standard. A failure then outweighs a pass.
    pub(super) fn judge(
        &self,
        trace: &Document,
        standards: &[Standard],
        hello: &Hello,
        target: &mut dyn Implementation,
    ) -> Replay {
        if let Some(twins) = &self.twins {
            if lock(&twins.counterexamples).contains(&trace.header().id) && !is_edited(trace) {
                return Replay::inconclusive(Reason::HasTwin);
            }
            if let Some(test) = Regression::of(trace) {
                return self.judge_twin(twins, &test, hello, target);
            }
        }
        let mut plays = Vec::<Replay>::new();
        for standard in standards {
            if plays.iter().all(|played| played.verdict.breakdown().is_none()) {
                plays.push(self.judge_by(standard, trace, hello, target));
            }
        }
        let rank = |it: &Replay| (it.verdict.breakdown().is_some(), it.failure().is_some(), it.verdict.is_pass());
        plays.into_iter().max_by_key(rank).expect("a trace has a standard")
    }

    fn chosen(&self, trace: &Document) -> Result<Option<TargetDesign>, String> {
        (!self.choice.is_empty()).then(|| self.choice.played(trace)).transpose()
    }

    fn judge_by(
        &self,
        standard: &Standard,
        trace: &Document,
        hello: &Hello,
        target: &mut dyn Implementation,
    ) -> Replay {
        let (protocol, settings) = (trace.header().protocol, self.view(hello).settings);
        let chosen = match (standard, self.chosen(trace)) {
            (Standard::Fixed(fixes), _) => {
                return fixes.judge(trace, &self.choice, settings).unwrap_or_else(Replay::inconclusive);
            }
            (Standard::Sequence(design), _) => return replay_saved(trace, design, hello, target),
            (_, Ok(chosen)) => chosen,
            (_, Err(why)) => return Replay::inconclusive(why),
        };
        let settings = chosen.as_ref().map_or(settings, |chosen| chosen.settings(self.is_reference, settings));
        let mut play = |trace: &Document, settings: Settings<'_>| match self.cluster {
            Some(cluster) => cluster.judge(trace, None),
            None => replay_document(trace, hello, target, settings),
        };
        // A broker plays only its own part of a consumer's trace, which no variant changes.
        let shows_bug = || {
            (self.cluster.is_none() || protocol != Protocol::Consumer)
                && records_a_bug(trace)
                && corpus::ids().any(|id| id == trace.header().id.as_str())
                && !is_edited(trace)
        };
        match (standard, self.cluster, &chosen) {
            (Standard::Extended(fixes), ..) => fixes.extending(protocol).require(trace, |it| play(it, settings)),
            (Standard::WithoutBugs, ..) if shows_bug() => {
                Expected::fixed(protocol).require(trace, |it| play(it, settings))
            }
            (_, Some(cluster), _) => cluster.judge(trace, standard.release()),
            (Standard::Patched(fixes), _, Some(chosen)) => {
                fixes.applied_to(protocol, chosen).judge(trace, hello, settings, &mut play)
            }
            (Standard::Release(release), ..) => release.judge(trace, hello, settings, &mut play),
            _ if hello.variants.is_empty() => {
                Release::baseline().compare_failure(trace, hello, settings, play(trace, settings))
            }
            _ => play(trace, settings),
        }
    }

    fn judge_twin(
        &self,
        twins: &Twins,
        test: &Regression<'_>,
        hello: &Hello,
        target: &mut dyn Implementation,
    ) -> Replay {
        let view = self.view(hello);
        let chosen = match self.chosen(test.twin) {
            Ok(chosen) => chosen,
            Err(why) => return Replay::inconclusive(why),
        };
        let mut tested = if self.plays_own_designs() {
            test.weigh(view, None, replay_document(test.twin, hello, target, view.settings))
        } else {
            let default = test.default_design(view);
            let settings = chosen.as_ref().unwrap_or(&default).settings(self.is_reference, view.settings);
            test.judge(view, chosen.as_ref(), &mut |trace| match self.cluster {
                Some(cluster) => cluster.judge(trace, None),
                None => replay_document(trace, hello, target, settings),
            })
        };
        // A twin has Kafka's exact responses, which only `--compatible-with` demands of a target that fails it otherwise.
        let verdict = &tested.replay.verdict;
        let differs = verdict.failure().filter(|_| self.release.is_none());
        let differs = differs.map(|failure| format!("the target differs from Kafka at {}", failure.at));
        let declined = verdict.reason().filter(|_| verdict.loss().is_none()).map(Reason::heading);
        if let Some(why) = differs.or(declined)
            && tested.presence == Presence::Undecided
            && twins.delegated.contains(&test.fix.name)
        {
            tested.replay = tested.replay.void(Reason::Delegated(why.trim_start_matches("skipped: ").to_owned()));
        }
        let result = TwinResult::new(test, &tested, view, self.is_reference);
        lock(&twins.results).push(TwinResult { is_open: result.is_open && !self.plays_own_designs(), ..result });
        tested.replay
    }
}
