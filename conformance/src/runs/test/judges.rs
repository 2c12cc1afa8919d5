//! Runs the judges that the plan has chosen.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, OnceLock};
use std::task::Poll;

use fencepost_fixtures::TraceId;

use super::Request;
use super::plan::Plan;
use crate::assessment::promises::{BugTest, Judged};
use crate::fuzz::{Fuzzer, Workload};
use crate::judges::campaign::{Entrant, Tournament};
use crate::judges::file::Saved;
use crate::judges::replicas::WATERMARK;
use crate::judges::smoke::run_checks;
use crate::judges::traces::TraceJudge;
use crate::judges::traces::runner::{self, Options};
use crate::judges::{Excuses, Mode, Venue, sequences};
use crate::replay::cause::Mismatch;
use crate::replay::design::TargetDesign;
use crate::replay::expectations::Expectations;
use crate::replay::plan::Planned;
use crate::replay::result::{Run, TraceResult};
use crate::replay::verdict::Failure;
use crate::runs::spinner::Spinner;
use crate::saving::Output;
use crate::subjects::{Instance, Instances, Subject};
use crate::targets::implementation::Implementation;
use crate::targets::{Fault, Feature, Hello, Settings};

// The defaults of `--count`. The histories of a subject that is not live have their own, in each judge.
const LIVE_SEEDS: u64 = 20;
const COMPARISON_SEEDS: u64 = 100;
/// A sequence of tiering starts brokers, which costs about ten times as much as another.
const TIERING_SEEDS: u64 = 10;

pub(super) struct Judges<'a> {
    pub(super) request: &'a Request<'a>,
    pub(super) plan: &'a Plan<'a>,
    pub(super) subject: &'a dyn Subject,
    pub(super) cancelled: &'a AtomicBool,
    pub(super) spinner: &'a Spinner,
    pub(super) output: Output<'a>,
    /// True once `--fail-fast` has ended the run.
    pub(super) has_failed_fast: bool,
}

impl<'a> Judges<'a> {
    fn jobs(&self) -> usize {
        self.request.jobs.or(self.subject.parallel_tests()).unwrap_or(1)
    }

    /// The basic checks that apply to a driver.
    pub(super) fn smoke(&self) -> Vec<TraceResult> {
        if !self.plan.abilities.is_driven || !self.plan.is_whole {
            return Vec::new();
        }
        self.spinner.phase("Smoke checks");
        let is_exact = self.request.release.is_some() && self.plan.design(Workload::Fencing).is_ok();
        run_checks(self.subject, &self.plan.protocols, is_exact)
    }

    pub(super) fn traces(&self, judge: &TraceJudge<'_>, traces: &[Planned]) -> Result<Run, Fault> {
        let Self { plan, subject, spinner, cancelled, .. } = *self;
        let judge_one = |planned: &Planned, target: &mut dyn Implementation| {
            let played = judge.judge(planned, target);
            let is_allowed = |failure: &Failure| promise_of(failure).is_some_and(|name| plan.allows(name));
            played.excusing(is_allowed, |failure| {
                let name = promise_of(failure).expect("only a promise can be allowed");
                format!("the target breaks {name}, which is allowed to fail")
            })
        };
        spinner.counted_phase("Traces", traces.len() as u64);
        let options = Options { jobs: self.jobs(), cancelled, on_played: &|| spinner.advance() };
        Ok(runner::run_with_stream(traces, &mut || Poll::Ready(None), subject, subject.start()?, &judge_one, &options))
    }

    /// With `--fail-fast`, ends the run if one of these results is a failure that the user's list does not accept.
    pub(super) fn note_results<'r>(&mut self, results: impl Iterator<Item = &'r TraceResult>) {
        if !self.request.fails_fast {
            return;
        }
        let failed: Vec<_> = results.filter(|result| result.failure().is_some()).collect();
        let list = self.request.list.and_then(|path| Expectations::read(path).ok());
        let listed = list.map_or(0, |list| list.check(&failed, &[], true).listed.len());
        self.has_failed_fast |= listed < failed.len();
    }

    /// Plays the saved histories, the random ones, and the random sequences. A run that is not whole plays random
    /// histories only for the `bugs`.
    pub(super) fn histories(
        &mut self,
        saved: &[(TraceId, Saved)],
        bugs: &[&'static BugTest],
    ) -> Result<Vec<Judged>, Fault> {
        let Self { request, plan, subject, cancelled, spinner, .. } = *self;
        let is_running = || !cancelled.load(Ordering::Relaxed);
        spinner.phase("Histories");
        let hello = &subject.hello_in_histories(&plan.hello);
        let truncating = &hello.with(Feature::Followers);
        let hello_for =
            |mode: &Mode| if plan.truncates && mode.workload == Workload::Compaction { truncating } else { hello };
        let instances = &Instances::new(subject);
        // The errors of the list were reported before the run.
        let list = request.list.and_then(|path| Expectations::read(path).ok());
        let mut all = Vec::new();
        for (id, file) in saved.iter().take_while(|_| is_running()) {
            if self.has_failed_fast {
                break;
            }
            let mode = &file.mode;
            match self.design_for_file(mode, hello) {
                Ok(design) => {
                    spinner.phase(&format!("The saved history {id}"));
                    let venue = self.venue(mode, hello_for(mode), &design, Vec::new(), list.as_ref());
                    let judged = Judged { id: Some(id.clone()), ..(mode.repeat)(venue, instances, file) };
                    self.note_results(judged.results().iter());
                    all.push(judged);
                }
                Err(why) => {
                    let path = file.path.display();
                    let error = format!("{path} cannot be played, because it is about {}, and {why}", mode.protocol());
                    self.output.errors.push(error);
                }
            }
        }
        let designs = Mode::all().map(|mode| (mode, plan.design(mode.workload)));
        let mut entrants = Vec::new();
        for (mode, design) in designs.iter().filter(|_| !self.has_failed_fast) {
            let is_its = |test: &&BugTest| mode.bug_tests.iter().any(|own| own.bug == test.bug);
            let named = if plan.plays(mode) { Vec::new() } else { bugs.iter().copied().filter(is_its).collect() };
            if !plan.plays(mode) && named.is_empty() {
                continue;
            }
            let design = design.as_ref().expect("the judge fits the plan");
            let venue = self.venue(mode, hello_for(mode), design, named, list.as_ref());
            let count = request.count.unwrap_or(if venue.live.is_some() { LIVE_SEEDS } else { mode.count });
            entrants.push(Entrant { mode: *mode, venue, count });
        }
        spinner.counted_phase("Histories, seed", entrants.iter().fold(0, |sum, it| it.count.saturating_add(sum)));
        let tournament = Tournament {
            instances,
            first_seed: request.seed,
            fails_fast: request.fails_fast,
            on_seed: &|| spinner.advance(),
            on_shrinking: &|| spinner.phase("Shrinking the failures"),
        };
        let standings = tournament.play(&entrants, &mut self.output);
        self.has_failed_fast |= standings.has_failed_fast;
        all.extend(standings.judged);
        for workload in plan.sequences().take_while(|_| is_running()) {
            if self.has_failed_fast {
                break;
            }
            let judged = self.sequences(workload, instances)?;
            self.note_results(judged.results().iter());
            all.push(judged);
        }
        Ok(all)
    }

    /// The design whose bugs are excused in a saved history, or the reason why its judge does not fit the subject.
    fn design_for_file(&self, mode: &Mode, hello: &Hello) -> Result<TargetDesign, String> {
        if let Some(why) = self.subject.lacks_histories(mode.protocol()) {
            return Err(why);
        }
        if !hello.protocols.contains(&mode.protocol()) {
            return Err("the target does not have it".to_owned());
        }
        if let Some(feature) = mode.features.iter().find(|feature| !hello.features.contains(feature)) {
            return Err(format!("the target lacks the feature {feature}"));
        }
        self.plan.design(mode.workload)
    }

    /// A venue at which the bugs of `design` are excused. A target that has variants runs that design.
    /// If bugs are `named`, it judges no other.
    fn venue<'v>(
        &self,
        mode: &Mode,
        hello: &'v Hello,
        design: &'v TargetDesign,
        named: Vec<&'static BugTest>,
        list: Option<&Expectations>,
    ) -> Venue<'v>
    where
        'a: 'v,
    {
        let mut settings = Settings::default();
        if !hello.variants.is_empty() {
            settings = design.alone();
        }
        let mut excuses = Excuses { bugs: (mode.bugs)(&design.design), ..Excuses::default() };
        if !named.is_empty() {
            let known = mode.bug_tests.iter().map(|test| test.bug);
            excuses.unnamed = known.filter(|bug| named.iter().all(|test| test.bug != *bug)).collect();
        }
        if let Some(list) = list {
            let harms_of = |name| list.harms_of(&format!("{}/promise/{name}", mode.protocol()));
            excuses.listed = mode.promises.iter().map(|promise| (promise.name, harms_of(promise.name))).collect();
        }
        Venue {
            jobs: self.jobs(),
            hello,
            settings,
            excuses,
            named,
            allowed: self.request.allowed,
            live: self.subject.live(),
            cancelled: self.cancelled,
            pace: Mutex::default(),
            has_own_assignor: OnceLock::new(),
            fetches_at_once: OnceLock::new(),
        }
    }

    fn sequences(&mut self, workload: Workload, instances: &Instances<'a>) -> Result<Judged, Fault> {
        // Where a log's response may be Kafka's or the fixed variant's, a promise is never excused.
        let name = self.plan.release_of_sequences();
        let Instance { target, hello } = instances.take()?;
        let mut fuzzer = Fuzzer {
            subject: self.subject,
            target,
            hello: self.plan.hello.clone(),
            workload,
            name,
            design: self.plan.design_of_sequences(workload.protocol()).map_err(Fault::broken)?.stated,
            mutant: None,
            accepts_fixed: true,
            cancelled: self.cancelled,
        };
        let default = match workload {
            Workload::Tiering => TIERING_SEEDS,
            _ => COMPARISON_SEEDS,
        };
        let phase = format!("Sequences of {workload}");
        let count = self.request.count.unwrap_or(default);
        let campaign = fuzzer.run(&mut self.spinner.seeds(&phase, self.request.seed, count))?;
        let judged = sequences::judged(&fuzzer, &campaign, self.request.allowed, Some(&mut self.output));
        if judged.fault.is_none() {
            instances.put_back(Instance { target: fuzzer.target, hello });
        }
        Ok(judged)
    }
}

/// The promise that a trace's failure breaks, by its name for `--allow`.
fn promise_of(failure: &Failure) -> Option<&'static str> {
    match failure.cause.mismatch {
        Mismatch::Promise(promise) => Some(promise.name()),
        Mismatch::Rule(_) => Some(WATERMARK),
        _ => None,
    }
}
