//! Judges the responses in a trace: plays it as the plan says, and returns the one result.

pub(crate) mod runner;

use fencepost_fixtures::Document;

use crate::fuzz::replay_saved;
use crate::replay::compatibility::{Play, Release, compare};
use crate::replay::design::TargetDesign;
use crate::replay::plan::{Check, Planned, Request};
use crate::replay::regression::Regression;
use crate::replay::verdict::Replay;
use crate::subjects::Subject;
use crate::targets::Settings;
use crate::targets::implementation::Implementation;

pub(crate) struct TraceJudge<'a> {
    pub(crate) subject: &'a dyn Subject,
    pub(crate) request: &'a Request<'a>,
}

impl TraceJudge<'_> {
    /// If a trace has several checks, a failure outweighs a pass.
    pub(crate) fn judge(&self, planned: &Planned, target: &mut dyn Implementation) -> Replay {
        let checks = match &planned.checks {
            Ok(checks) => checks,
            Err(reason) => return Replay::inconclusive(reason.clone()),
        };
        let mut play =
            |trace: &Document, settings: Settings<'_>| self.subject.play(trace, &planned.hello, target, settings);
        let mut plays = Vec::new();
        for check in checks {
            let judged = self.check(planned, check, &mut play);
            if judged.verdict.breakdown().is_some() {
                return judged;
            }
            plays.push(judged);
        }
        let rank = |it: &Replay| (it.failure().is_some(), it.verdict.is_pass());
        plays.into_iter().max_by_key(rank).expect("an argument has selected the trace")
    }

    fn check(&self, planned: &Planned, check: &Check, play: Play<'_>) -> Replay {
        let Planned { trace, hello, .. } = planned;
        let view = self.request.view(hello, self.subject.abilities());
        match check {
            Check::Responses { designs, release, runs } => {
                let settings = under(runs.as_ref(), view.settings);
                let mut noting_kafkas_failures = |trace: &Document, settings: Settings<'_>| {
                    let played = play(trace, settings);
                    if release.is_some() || !hello.variants.is_empty() {
                        return played;
                    }
                    Release::baseline().compare_failure(trace, hello, settings, played)
                };
                let mut judged = compare(trace, designs, hello, settings, &mut noting_kafkas_failures);
                if let Some(release) = release {
                    judged = self.subject.qualify(trace, *release, judged);
                }
                if planned.must_be_whole() { judged.if_whole() } else { judged }
            }
            Check::Experiment(fixes) => {
                fixes.judge(trace, &self.request.choice, view.settings).unwrap_or_else(Replay::inconclusive)
            }
            Check::Twin { fix, runs: None, .. } => {
                Regression { twin: trace, fix }.weigh(view, None, play(trace, view.settings))
            }
            Check::Twin { fix, chosen, runs } => {
                let settings = under(runs.as_ref(), view.settings);
                Regression { twin: trace, fix }.judge(view, chosen.as_ref(), &mut |trace| play(trace, settings))
            }
            Check::Sequence(design) => replay_saved(trace, design, play).if_whole(),
        }
    }
}

fn under<'a>(design: Option<&'a TargetDesign>, settings: Settings<'a>) -> Settings<'a> {
    design.map_or(settings, |design| design.settings(settings))
}
