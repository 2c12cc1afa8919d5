//! Tests an unmodified group consumer: plays a scenario around it, and judges what the application receives and commits.
//!
//! ```text
//! scenario -> steps -> stage <- brokers <- server <- the user's program
//!                       | | `- application <- `read PARTITION OFFSET`
//!                       | `--- the reference's coordinator, with the other member
//!                       `----- a ledger per partition -> the rules
//! ```

mod application;
mod brokers;
mod history;
mod ledger;
mod rules;
mod stage;
mod steps;
mod traps;

use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Mutex, OnceLock};
use std::time::Instant;

use fencepost_fixtures::Protocol;

use self::application::Application;
use self::brokers::{Brokers, TICK};
use self::rules::{End, Harm, Violation};
use self::stage::Stage;
use super::coordinator::{GROUP, TOPIC};
use super::player::lock;
use super::server::Server;
use super::verdict::Judgement;
use super::{Options, Served, listen};
use crate::protocols::playable::Difference;
use crate::replay::annotation::Annotation;
use crate::replay::cause::{Cause, Mismatch};
use crate::replay::replayer::{Breakdown, Failure, PastStep, Verdict};
use crate::replay::runner::TraceResult;
use crate::scenarios::{GroupProtocol, Scenario};
use crate::targets::{Fault, FaultKind, Place};

/// The number of events that the text report shows before a violation.
const EVENTS_SHOWN: usize = 12;

#[derive(Clone, Copy)]
pub(crate) struct Plan {
    /// The number of plays per scenario.
    pub(crate) repeat: usize,
    /// The number of scenarios that run at once.
    pub(crate) jobs: usize,
}

struct Play {
    end: End,
    step: usize,
    events: Vec<PastStep>,
    /// The last error that the program printed, and any request that the brokers rejected.
    remarks: Vec<String>,
}

pub(crate) fn run(scenarios: &[Scenario], options: &Options<'_>, plan: Plan, on_played: &(dyn Fn() + Sync)) -> Served {
    let planned = |scenario: &Scenario| TraceResult::planned(&scenario.id, &scenario.title, Protocol::Fencing);
    let served = Mutex::new(Served::new(Protocol::Fencing, scenarios.iter().map(planned).collect()));
    let (next, is_hopeless, protocol) = (AtomicUsize::new(0), AtomicBool::new(false), OnceLock::new());
    let play_next = || {
        let index = next.fetch_add(1, Ordering::Relaxed);
        let Some(scenario) = scenarios.get(index).filter(|_| !is_hopeless.load(Ordering::Relaxed)) else {
            return false;
        };
        let begin = Instant::now();
        let judgement = judge(scenario, plan.repeat, || play(scenario, options, &protocol));
        let goes_on = lock(&served).record(index, judgement, begin.elapsed(), options);
        is_hopeless.fetch_or(!goes_on, Ordering::Relaxed);
        on_played();
        goes_on
    };
    // The first scenario runs alone. It shows whether the program works at all, and which protocol it uses.
    if play_next() {
        std::thread::scope(|scope| {
            for _ in 0..plan.jobs {
                scope.spawn(|| while play_next() {});
            }
        });
    }
    served.into_inner().expect("no thread has panicked").finish(options)
}

fn skip_for(scenario: &Scenario, client: Option<GroupProtocol>) -> Option<End> {
    let needed = scenario.protocol.filter(|needed| client.is_some_and(|client| client != *needed))?;
    Some(End::Inconclusive(format!("applies only to the {needed} protocol")))
}

fn play(scenario: &Scenario, options: &Options<'_>, protocol: &OnceLock<GroupProtocol>) -> Play {
    let unplayed = |end| Play { end, step: 0, events: Vec::new(), remarks: Vec::new() };
    if let Some(end) = skip_for(scenario, protocol.get().copied()) {
        return unplayed(end);
    }
    let server = match listen(Brokers(Mutex::new(Stage::new(scenario, options))), options) {
        Ok(server) => server,
        Err(fault) => return unplayed(End::Broken(fault)),
    };
    let end = loop {
        if let Some(end) = supervise(&server, scenario, options) {
            break end;
        }
        std::thread::sleep(TICK);
    };
    let traffic = std::mem::take(&mut *server.traffic());
    let mut stage = lock(&server.backend().0);
    let mut application = stage.application.take();
    let error = application.as_ref().and_then(|application| application.last_error.as_ref());
    let remarks =
        error.map(|error| format!("printed `error {error}`")).into_iter().chain(traffic.rejected.clone()).collect();
    let mut end = match end {
        End::Failed(Violation { harm: Harm::Stall | Harm::Exit, detail, .. }) if traffic.may_need_more() => {
            let kind = if traffic.has_reached_a_partition { FaultKind::Broken } else { FaultKind::NotStarted };
            End::Broken(application.as_ref().expect("the program has run").fault(kind, &detail))
        }
        end => end,
    };
    if let (End::Broken(fault), Some(application)) = (&mut end, &mut application) {
        traffic.explain(fault);
        fault.standard_error = application.kill();
    }
    if let Some(used) = stage.group.protocol() {
        protocol.get_or_init(|| used);
    }
    let partition = if let End::Failed(violation) = &end { violation.partition } else { None };
    Play { end, step: stage.history.step, events: stage.history.about(partition), remarks }
}

/// Does what no request triggers: timeouts, and the start and exit of the program. Returns the end of the play.
fn supervise(server: &Server<Brokers>, scenario: &Scenario, options: &Options<'_>) -> Option<End> {
    let mut stage = server.backend().enter();
    if options.cancelled.load(Ordering::Relaxed) {
        stage.finish(End::Broken(Fault::new(FaultKind::Interrupted, "interrupted")));
    } else if stage.end.is_none() && stage.progress.needs_start {
        if let Some(application) = &mut stage.application {
            application.kill();
            stage.catch_up();
            drop(stage);
            server.disconnect_all();
            stage = server.backend().enter();
            stage.forget_process();
        }
        match Application::start(options, &environment(server, scenario)) {
            Ok(application) => (stage.application, stage.progress.needs_start) = (Some(application), false),
            Err(fault) => stage.finish(End::Broken(fault)),
        }
        stage.progress.start_waiting();
    } else if let Some(status) =
        stage.application.as_mut().filter(|it| !it.is_closing).and_then(Application::exit_status)
    {
        stage.catch_up();
        let application = stage.application.as_ref().expect("it has just exited");
        let message = format!("the program ended early ({status})");
        let end = match (application.has_joined, &application.last_error) {
            (true, Some(_)) => End::Failed(Violation { harm: Harm::Exit, partition: None, detail: message }),
            (true, None) => End::Broken(application.fault(FaultKind::Died, &message)),
            (false, _) => {
                End::Broken(application.fault(FaultKind::NotStarted, &format!("{message}, before it joined $GROUP")))
            }
        };
        stage.finish(end);
    }
    stage.end.clone()
}

fn environment(server: &Server<Brokers>, scenario: &Scenario) -> Vec<(&'static str, String)> {
    let mut all = vec![("BOOTSTRAP", server.bootstrap().to_string()), ("TOPIC", TOPIC.into()), ("GROUP", GROUP.into())];
    all.extend(scenario.static_member.then(|| ("INSTANCE", "instance-1".to_owned())));
    all.extend(scenario.max_poll_ms.map(|interval_ms| ("MAX_POLL_MS", interval_ms.to_string())));
    all
}

/// Plays the scenario `repeat` times. A failure in any play outweighs a pass, and a pass outweighs "not reached".
fn judge(scenario: &Scenario, repeat: usize, play: impl Fn() -> Play) -> Judgement {
    let mut plays: Vec<Play> = Vec::new();
    while plays.len() < repeat && !plays.last().is_some_and(|last| matches!(last.end, End::Broken(_))) {
        plays.push(play());
    }
    let (count, failed) = (plays.len(), plays.iter().filter(|play| matches!(play.end, End::Failed(_))).count());
    let rank = |play: &Play| match play.end {
        End::Broken(_) => 0,
        End::Failed(_) => 1,
        End::Passed => 2,
        End::Inconclusive(_) => 3,
    };
    let Play { end, step, events, remarks } = plays.into_iter().min_by_key(rank).expect("`--repeat` is at least 1");
    let Violation { harm, mut detail, .. } = match end {
        End::Failed(violation) => violation,
        End::Passed => return Verdict::Passed.into(),
        End::Inconclusive(reason) => return Verdict::Inconclusive(reason).into(),
        End::Broken(fault) => {
            return Verdict::Broken(Box::new(Breakdown { at: Some(Place::step(step)), fault })).into();
        }
    };
    if count > 1 {
        detail = format!("{detail} (failed in {failed} of {count} plays)");
    }
    let (expected, got) = ("correct", <&str>::from(harm));
    let failure = Failure {
        // Expectation lists store the step and the message, so neither may depend on timing.
        at: Place::step(scenario.steps.len()),
        steps: scenario.steps.len(),
        doing: scenario.title.clone(),
        differences: vec![Difference { part: "outcome".into(), expected: expected.into(), got: got.into() }],
        before: events,
        state_before: Vec::new(),
        state_at: None,
    };
    let annotation = Annotation {
        cause: Some(Cause { operation: None, mismatch: Mismatch::Client { expected, got } }),
        rests_on: vec![harm.rule().to_owned()],
        explanation: [detail.clone()].into_iter().chain(remarks).collect(),
        steps_shown: Some(EVENTS_SHOWN),
        ..Annotation::default()
    };
    Judgement { verdict: Verdict::Failed(Box::new(failure)), outcome: Some(detail), annotation }
}
