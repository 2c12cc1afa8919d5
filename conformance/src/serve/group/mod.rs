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
mod excuses;
mod history;
pub(crate) mod ledger;
mod log;
mod output;
pub(crate) mod rules;
mod seeks;
mod stage;
mod steps;
mod traps;
mod waste;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, OnceLock};
use std::time::{Duration, Instant};

use fencepost_fixtures::Protocol;

use self::application::Application;
use self::brokers::{Brokers, TICK};
use self::rules::{End, Harm, Violation};
use self::stage::Stage;
use self::waste::Waste;
use super::clock::Moment;
use super::player::lock;
use super::server::Server;
use super::verdict::Judgement;
use super::{Options, Served, listen, play_all};
use crate::protocols::panics::contain;
use crate::protocols::replayable::Difference;
use crate::replay::cause::Mismatch;
use crate::replay::reason::Reason;
use crate::replay::result::{Source, TraceResult};
use crate::replay::verdict::{Failure, PastStep, Replay, Verdict};
use crate::scenarios::{GroupProtocol, Scenario};
use crate::targets::{Fault, FaultKind, Place};

/// The most restarts of a program that exits after each error.
const RESTARTS_LIMIT: usize = 50;
/// The time that a second member gets to show that it is still there.
const SECOND_MEMBER_TIME: Duration = Duration::from_secs(4);

#[derive(Clone, Copy)]
pub(crate) struct Plan {
    /// The number of plays per scenario.
    pub(crate) repeat: usize,
    /// Accepts a release without a commit, and a commit that falls.
    pub(crate) allows_repeats: bool,
    /// False if the program never seeks, so that a repeat below its own commit fails.
    pub(crate) may_seek: bool,
}

/// What the plays so far have shown about the program.
#[derive(Default)]
struct Habits {
    protocol: OnceLock<GroupProtocol>,
    seeks: AtomicBool,
}

struct Play {
    /// If the play has failed, this has its first violation.
    end: End,
    /// The violations after the first.
    further: Vec<Violation>,
    step: usize,
    /// The events that concern the violation.
    events: Vec<PastStep>,
    all_events: Vec<PastStep>,
    restarts: usize,
    waste: Waste,
    /// The last error that the program printed, and any request that the brokers rejected.
    remarks: Vec<String>,
}

pub(crate) fn run(scenarios: &[Scenario], options: &Options<'_>, plan: Plan, on_played: &(dyn Fn() + Sync)) -> Served {
    let planned = |scenario: &Scenario| {
        TraceResult::new(&scenario.id, &scenario.title, Protocol::Fencing, Source::Trace, Replay::default())
    };
    let mut served = Served::new(Protocol::Fencing, scenarios.iter().map(planned).collect());
    let habits = Habits::default();
    // The scenarios whose failure a seek would explain.
    let doubtful = Mutex::new(BTreeSet::new());
    let wasted = Mutex::new(BTreeMap::new());
    let play_scenario = |index: usize| {
        let (scenario, begin) = (&scenarios[index], Instant::now());
        let (judgement, may_be_a_seek, waste) = judge(scenario, plan, || play(scenario, options, plan, &habits));
        lock(&wasted).insert(index, waste);
        lock(&doubtful).extend(may_be_a_seek.then_some(index));
        (index, judgement, begin.elapsed())
    };
    let play_and_count = |index| {
        let played = play_scenario(index);
        on_played();
        played
    };
    let mut record = |(index, judgement, elapsed)| served.record(index, judgement, elapsed, options);
    let is_whole = play_all(scenarios.len(), options, play_and_count, &mut record);
    // A verdict must not depend on which play showed the first seek.
    if is_whole && habits.seeks.load(Ordering::Relaxed) {
        let again = Vec::from_iter(std::mem::take(&mut *lock(&doubtful)));
        play_all(again.len(), options, |position| play_scenario(again[position]), record);
    }
    served.notes.extend(lock(&wasted).values().fold(Waste::default(), |sum, waste| sum + *waste).totals());
    served.finish(options)
}

fn skip_for(scenario: &Scenario, client: Option<GroupProtocol>) -> Option<End> {
    let needed = scenario.protocol.filter(|needed| client.is_some_and(|client| client != *needed))?;
    Some(End::Inconclusive(format!("applies only to the {needed} protocol")))
}

fn play(scenario: &Scenario, options: &Options<'_>, plan: Plan, habits: &Habits) -> Play {
    let unplayed = |end| Play {
        end,
        further: Vec::new(),
        step: 0,
        events: Vec::new(),
        all_events: Vec::new(),
        restarts: 0,
        waste: Waste::default(),
        remarks: Vec::new(),
    };
    if let Some(end) = skip_for(scenario, habits.protocol.get().copied()) {
        return unplayed(end);
    }
    let stage = contain(None, || Stage::new(scenario, options, plan, habits.seeks.load(Ordering::Relaxed)));
    let server = match stage.and_then(|stage| listen(Brokers(Mutex::new(stage)), options)) {
        Ok(server) => server,
        Err(fault) => return unplayed(End::Broken(fault)),
    };
    let played = server.guard(|| play_on(&server, scenario, options, habits));
    played.unwrap_or_else(|fault| {
        let mut stage = lock(&server.backend().0);
        // This releases the waiting requests, so that the server can close.
        stage.end = Some(End::Broken(fault.clone()));
        Play { step: stage.history.step, ..unplayed(End::Broken(fault)) }
    })
}

fn play_on(server: &Server<Brokers>, scenario: &Scenario, options: &Options<'_>, habits: &Habits) -> Play {
    let end = loop {
        if let Some(end) = supervise(server, scenario, options) {
            break end;
        }
        std::thread::sleep(TICK);
    };
    // Two members in one program look like one that breaks the rules, until the first sends its next request.
    let (ended, may_have_second) = (Moment::now(), !lock(&server.backend().0).superseded.is_empty());
    while may_have_second
        && (matches!(end, End::Failed(_)) || !lock(&server.backend().0).violations.is_empty())
        && unsupported(server).is_none()
        && ended.elapsed() < SECOND_MEMBER_TIME
    {
        std::thread::sleep(TICK);
    }
    let unsupported = unsupported(server);
    let traffic = std::mem::take(&mut *server.traffic());
    let mut stage = lock(&server.backend().0);
    let mut application = stage.application.take();
    let error = application.as_ref().and_then(|application| application.last_error.as_ref());
    let remarks =
        error.map(|error| format!("printed `error {error}`")).into_iter().chain(traffic.rejected.clone()).collect();
    let is_supported = unsupported.is_none();
    let mut end = match unsupported.unwrap_or(end) {
        End::Failed(Violation { harm: Harm::Stall | Harm::Exit, detail, .. }) if traffic.may_need_more() => {
            let kind = if traffic.has_reached_a_partition { FaultKind::Broken } else { FaultKind::NotStarted };
            End::Broken(application.as_ref().expect("the program has run").fault(kind, &detail))
        }
        end => end,
    };
    if let (End::Broken(fault), Some(application)) = (&mut end, &mut application) {
        if is_supported {
            traffic.explain(fault);
        }
        fault.free_text = application.kill();
    }
    if let Some(used) = stage.group.protocol() {
        habits.protocol.get_or_init(|| used);
    }
    habits.seeks.fetch_or(stage.program_seeks, Ordering::Relaxed);
    let mut violations = std::mem::take(&mut stage.violations);
    if let End::Failed(last) = &end {
        violations.push((last.clone(), stage.history.about(last.partition)));
    }
    let (mut violations, mut events) = (violations.into_iter(), Vec::new());
    if !matches!(end, End::Broken(_))
        && let Some((first, before)) = violations.next()
    {
        (end, events) = (End::Failed(first), before);
    }
    let (further, all_events) = (violations.map(|(violation, _)| violation).collect(), stage.history.about(None));
    let (step, restarts, waste) = (stage.history.step, stage.restarts, stage.waste);
    Play { end, further, step, events, all_events, restarts, waste, remarks }
}

/// Ends the run if the program needs something that no scenario offers.
fn unsupported(server: &Server<Brokers>) -> Option<End> {
    let second = "the program has a second member in $GROUP; only one member is supported";
    let second = lock(&server.backend().0).has_second_member().then(|| second.to_owned());
    let traffic = server.traffic();
    let message = traffic.unsupported.map(str::to_owned).or(traffic.wrong_group()).or(second)?;
    Some(End::Broken(Fault::new(FaultKind::NotStarted, message)))
}

/// Does what no request triggers: timeouts, and the start and exit of the program. Returns the end of the play.
fn supervise(server: &Server<Brokers>, scenario: &Scenario, options: &Options<'_>) -> Option<End> {
    let unsupported = unsupported(server);
    let mut stage = server.backend().enter();
    if let Some(end) = server.panic().map(End::Broken).or(unsupported) {
        stage.finish(end);
    } else if options.cancelled.load(Ordering::Relaxed) {
        stage.finish(End::Broken(Fault::new(FaultKind::Interrupted, "interrupted")));
    } else if stage.end.is_none() && stage.progress.needs_start {
        let trap = stage.application.as_ref().and_then(|application| application.trap);
        if let Some(application) = &mut stage.application {
            application.kill();
            stage.catch_up();
            drop(stage);
            server.disconnect_all();
            stage = server.backend().enter();
            stage.forget_process();
        }
        match Application::start(options, &environment(server, scenario)) {
            Ok(mut application) => {
                application.trap = trap;
                (stage.application, stage.progress.needs_start) = (Some(application), false);
            }
            Err(fault) => stage.finish(End::Broken(fault)),
        }
        stage.progress.note_progress();
    } else if let Some(status) =
        stage.application.as_mut().filter(|it| !it.is_closing).and_then(Application::exit_status)
    {
        stage.catch_up();
        if stage.excuses.may_exit && stage.restarts < RESTARTS_LIMIT {
            stage.history.add([], "the application", format!("exits ({status}), and is restarted"));
            (stage.restarts, stage.progress.needs_start) = (stage.restarts + 1, true);
            return stage.end.clone();
        }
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
    let mut all = vec![
        ("BOOTSTRAP", server.bootstrap().to_string()),
        ("TOPIC", server.name().into()),
        ("GROUP", server.name().into()),
    ];
    all.extend(scenario.static_member.then(|| ("INSTANCE", "instance-1".to_owned())));
    all.extend(scenario.max_poll_ms.map(|interval_ms| ("MAX_POLL_MS", interval_ms.to_string())));
    all
}

/// Plays the scenario `repeat` times. A failure in any play outweighs a pass, and a pass outweighs "not reached".
/// Also returns true for a failure that a seek would explain, and the waste of all plays.
fn judge(
    scenario: &Scenario,
    Plan { repeat, may_seek, .. }: Plan,
    play: impl Fn() -> Play,
) -> (Judgement, bool, Waste) {
    let mut plays: Vec<Play> = Vec::new();
    while plays.len() < repeat && !plays.last().is_some_and(|last| matches!(last.end, End::Broken(_))) {
        plays.push(play());
    }
    let (count, failed) = (plays.len(), plays.iter().filter(|play| matches!(play.end, End::Failed(_))).count());
    let rank = |play: &Play| match play.end {
        End::Broken(_) => 0,
        End::Failed(_) => 1,
        End::Passed => 2,
        End::Lost(_) => 3,
        End::Inconclusive(_) => 4,
    };
    let restarts: usize = plays.iter().map(|play| play.restarts).sum();
    let waste = plays.iter().fold(Waste::default(), |sum, play| sum + play.waste);
    let mut play = plays.into_iter().min_by_key(rank).expect("`--repeat` is at least 1");
    let events = std::mem::take(&mut play.all_events);
    let first = if let End::Failed(violation) = &play.end { Some(violation) } else { None };
    let may_be_a_seek = may_seek && first.into_iter().chain(&play.further).any(|it| it.harm.may_be_a_seek());
    if may_be_a_seek {
        play.remarks.push("no play showed a seek; if the application seeks back, use --allow-repeats".to_owned());
    }
    let mut judgement = describe(scenario, play, count, failed);
    judgement.events = events;
    let restarted = (restarts > 0).then(|| format!("restarts after an error that the scenario caused: {restarts}"));
    for note in restarted.into_iter().chain(waste.remarks()) {
        judgement.outcome = Some(judgement.outcome.map_or(note.clone(), |outcome| format!("{outcome}; {note}")));
    }
    (judgement, may_be_a_seek, waste)
}

/// The verdict for the worst of `count` plays, of which `failed` failed.
fn describe(
    scenario: &Scenario,
    Play { end, further, step, events, remarks, .. }: Play,
    count: usize,
    failed: usize,
) -> Judgement {
    let Violation { harm, mut detail, .. } = match end {
        End::Failed(violation) => violation,
        End::Passed => return Verdict::Passed.into(),
        End::Lost(why) => return Verdict::Inconclusive(Reason::Lost(why)).into(),
        End::Inconclusive(reason) => return Verdict::Inconclusive(reason.into()).into(),
        End::Broken(fault) => return Verdict::broken(Some(Place::step(step)), fault).into(),
    };
    if count > 1 {
        detail = format!("{detail} (failed in {failed} of {count} plays)");
    }
    let (expected, got) = ("correct", <&str>::from(harm));
    let others: BTreeSet<_> = further.iter().map(|it| <&str>::from(it.harm)).filter(|other| *other != got).collect();
    let difference = |got: &str| Difference { part: "outcome".into(), expected: expected.into(), got: got.into() };
    let (differences, steps) = ([got].into_iter().chain(others).map(difference).collect(), scenario.steps.len());
    let cause = Mismatch::Client { expected, got }.into();
    // Expectation lists store the step and the message, so neither may depend on timing.
    let failure = Failure::new(Place::step(steps), steps, scenario.title.clone(), differences, cause);
    let notes = [detail.clone()].into_iter().chain(further.into_iter().map(|it| it.detail)).chain(remarks).collect();
    let failure = Failure { before: events, rule: Some(harm.rule().to_owned()), notes, ..failure };
    Judgement { outcome: Some(detail), ..Verdict::from(failure).into() }
}
