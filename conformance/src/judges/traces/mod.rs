//! Judges the responses in a trace: plays it with those of each acceptable design, and returns the one result.

pub(crate) mod runner;

use std::collections::BTreeSet;
use std::sync::Mutex;

use fencepost_bugs::Bug;
use fencepost_fixtures::names::BrokerName;
use fencepost_fixtures::{Document, TraceId};

use crate::assessment::named_bugs::TwinResult;
use crate::replay::accepted::Accepted;
use crate::replay::bugs::tested_by;
use crate::replay::compatibility::{Play, Release};
use crate::replay::design::Choice;
use crate::replay::document::is_edited;
use crate::replay::observed::View;
use crate::replay::presence::Presence;
use crate::replay::reason::Reason;
use crate::replay::regression::Regression;
use crate::replay::verdict::Replay;
use crate::subjects::Subject;
use crate::sync::lock;
use crate::targets::implementation::Implementation;
use crate::targets::{Hello, Settings};

/// What the flags ask of every trace.
pub(crate) struct TraceJudge<'a> {
    pub(crate) subject: &'a dyn Subject,
    /// The design that a target with variants runs.
    pub(crate) choice: Choice<'a>,
    /// The value of `--compatible-with`. No other release excuses a bug.
    pub(crate) release: Option<Release>,
    /// The value of `--at`.
    pub(crate) only: Option<&'a BrokerName>,
    /// `None` if `--hold-against` asks for the responses in the files.
    pub(crate) twins: Option<Twins>,
}

/// The regression tests in a run, which `fencepost-model export BUG` wrote.
#[derive(Default)]
pub(crate) struct Twins {
    /// The bugs that other judges decide if their twins cannot.
    pub(crate) delegated: Vec<&'static str>,
    /// The counterexamples that the twins name.
    counterexamples: Mutex<BTreeSet<TraceId>>,
    results: Mutex<Vec<TwinResult>>,
}

impl TraceJudge<'_> {
    pub(crate) fn view<'v>(&'v self, hello: &'v Hello) -> View<'v> {
        let settings = Settings { only: self.only, ..Settings::default() };
        View {
            hello,
            settings,
            release: self.release,
            variant: self.choice.variant,
            abilities: self.subject.abilities(),
        }
    }

    /// True if the reference runs each trace under the design that made it, and so passes a counterexample too.
    pub(crate) fn plays_own_designs(&self) -> bool {
        self.subject.abilities().plays_designs && self.choice.is_empty() && self.release.is_none()
    }

    /// Call this for each trace before any is judged. Returns the bug whose regression test the trace is.
    pub(crate) fn announce(&self, trace: &Document) -> Option<&'static Bug> {
        let (twins, (fix, counterexample)) = self.twins.as_ref().zip(tested_by(trace.header()))?;
        lock(&twins.counterexamples).extend((!self.plays_own_designs()).then(|| counterexample.clone()));
        Some(fix)
    }

    /// What the twins have shown of their bugs since the last call.
    pub(crate) fn take_twins(&self) -> Vec<TwinResult> {
        let mut all = self.twins.as_ref().map_or_default(|twins| std::mem::take(&mut *lock(&twins.results)));
        all.sort_by_key(|twin| twin.fix.name);
        all
    }

    /// Several arguments can select one trace, and each accepts its own designs. A failure then outweighs a pass.
    pub(crate) fn judge(
        &self,
        trace: &Document,
        accepted: &[Accepted],
        hello: &Hello,
        target: &mut dyn Implementation,
    ) -> Replay {
        let view = self.view(hello);
        let mut play = |trace: &Document, settings: Settings<'_>| self.subject.play(trace, hello, target, settings);
        if let Some(twins) = &self.twins {
            if lock(&twins.counterexamples).contains(&trace.header().id) && !is_edited(trace) {
                return Replay::inconclusive(Reason::HasTwin);
            }
            if let Some(test) = Regression::of(trace) {
                return self.judge_twin(twins, &test, view, &mut play);
            }
        }
        let mut plays = Vec::new();
        for accepted in accepted {
            let judged = accepted.judge(trace, view, &self.choice, &mut play);
            if judged.verdict.breakdown().is_some() {
                return judged;
            }
            plays.push(match accepted.release() {
                Some(release) => self.subject.qualify(trace, release, judged),
                None => judged,
            });
        }
        let rank = |it: &Replay| (it.failure().is_some(), it.verdict.is_pass());
        plays.into_iter().max_by_key(rank).expect("an argument has selected the trace")
    }

    fn judge_twin(&self, twins: &Twins, test: &Regression<'_>, view: View<'_>, play: Play<'_>) -> Replay {
        let chosen = match self.choice.chosen(test.twin) {
            Ok(chosen) => chosen,
            Err(why) => return Replay::inconclusive(why),
        };
        let mut tested = if self.plays_own_designs() {
            test.weigh(view, None, play(test.twin, view.settings))
        } else {
            let default = test.default_design(view);
            let settings = chosen.as_ref().unwrap_or(&default).settings(view.abilities.plays_designs, view.settings);
            test.judge(view, chosen.as_ref(), &mut |trace| play(trace, settings))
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
        let result = TwinResult::new(test, &tested, view);
        lock(&twins.results).push(TwinResult { is_open: result.is_open && !self.plays_own_designs(), ..result });
        tested.replay
    }
}
