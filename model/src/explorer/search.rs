//! "Run to completion": the search and the result of `check`, in a child process.
//!
//! The child has its own limits and its own memory, so that one search ends neither another nor the server. It prints one
//! [`Event`] per line, and exits when its standard input closes.

use std::collections::BTreeMap;
use std::io::{self, BufRead, BufReader, Write};
use std::process::ChildStdin;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use fencepost_engine::limits::{Limits, Progress, StopReason};
use fencepost_engine::path::Indices;
use fencepost_registry::Registry;
use indicatif::HumanCount;
use serde::{Deserialize, Serialize};

use super::backend::{exit_with_input, spawn};
use super::results::sentence;
use crate::cause::Length;
use crate::check::outcome::Run;
use crate::check::path::first_violations;
use crate::check::plan::Plan;
use crate::check::progress::Watcher;
use crate::check::schedule::Item;
use crate::check::scope::Standing;
use crate::check::verdict::Answer;
use crate::check::{CheckError, Checker, Options};
use crate::matrix::Matrix;
use crate::render::check::question::QuestionResult;
use crate::render::check::summary::Summary;
use crate::search_choice::Engine;

/// The flag that sets each limit, with its value.
pub(crate) type LimitFlags = Vec<(StopReason, String)>;

#[derive(Serialize, Deserialize)]
enum Event {
    Progress(Progress),
    Violation { property: usize, found: Violation },
    End(End),
}

#[derive(Serialize, Deserialize)]
pub(super) struct Violation {
    pub(super) path: Vec<usize>,
    /// Completes "Counterexample found at step 9".
    pub(super) remark: String,
}

#[derive(Serialize, Deserialize)]
enum End {
    /// What `check` says, starting with its word, and the [`doubt`] about each unviolated property.
    Complete(String, BTreeMap<String, Option<String>>),
    Cut(StopReason),
    /// The process ended without a result, with this exit status.
    Died(String),
}

/// The result of an unviolated property in words, unless it holds. `place` says where it was not exercised.
pub(super) fn doubt(standing: &Standing, place: &str) -> Option<String> {
    let words = format!("{standing}{}", if *standing == Standing::NotExercised { place } else { "" });
    (*standing != Standing::Holds).then(|| words[..1].to_uppercase() + &words[1..])
}

fn send(event: &Event) {
    // If the parent has ended, the input closes too.
    let _ = writeln!(io::stdout(), "{}", serde_json::to_string(event).expect("an event is plain data"));
}

fn violation(property: usize, path: &Indices, remark: &str) -> Event {
    Event::Violation { property, found: Violation { path: path.0.clone(), remark: remark.to_owned() } }
}

const SHORTEST: &str = "(the shortest)";
const SAMPLED: &str = "(from a random walk)";

/// Reports on the configuration with this name, and not on its baseline.
struct Sender(String);

impl Sender {
    fn send(&self, item: &Item, event: &Event) {
        if item.instance.name() == self.0 {
            send(event);
        }
    }
}

impl Watcher for Sender {
    fn begin(&self, _: &[Item]) {}
    fn progress(&self, _: usize, item: &Item, progress: Progress) {
        self.send(item, &Event::Progress(progress));
    }
    fn violation(&self, item: &Item, property: usize, path: &Indices) {
        self.send(item, &violation(property, path, if item.instance.walks().is_none() { SHORTEST } else { SAMPLED }));
    }
    fn sampled_violation(&self, item: &Item, property: usize, path: &Indices) {
        self.send(item, &violation(property, path, SAMPLED));
    }
    fn finished(&self, _: &Item) {}
    fn end(&self) {}
}

/// The child's side. `plan` has one job, which its baseline may follow.
pub(crate) fn run(plan: Plan, options: &Options, registry: &Registry) -> Result<(), CheckError> {
    exit_with_input();
    let name = plan.jobs[0].instance.name().to_owned();
    let checker = Checker {
        registry,
        options,
        engine: Engine::Auto,
        matrix_of: &|entry| Ok(Matrix::embedded(entry.model())),
        watcher: &|_| Box::new(Sender(name.clone())),
        explains: false,
        start: Instant::now(),
    };
    let outcome = checker.run(plan)?;
    results(&outcome.runs()[0], &Summary::new(&outcome, false).questions()[0]).iter().for_each(send);
    Ok(())
}

/// What a finished check has found.
fn results(run: &Run, question: &QuestionResult) -> Vec<Event> {
    let mut events = vec![Event::Progress(run.counted().progress)];
    for (property, id, path) in run.paths() {
        let source = match &question.story {
            Some(_) => "(in the story)",
            None if run.is_sampled(id) || run.instance.walks().is_some() => SAMPLED,
            None => SHORTEST,
        };
        // A story's run goes on after the violation.
        let step = run.instance.timeline(path).and_then(|timeline| first_violations(&timeline).get(id).copied());
        let path = &Indices(path.0[..=step.unwrap_or(path.steps())].to_vec());
        let cause = run.causes.get(id).and_then(|cause| cause.words(Length::Short));
        events.push(violation(
            property,
            path,
            &format!("{source}{}", cause.map_or_default(|cause| format!(", {cause}"))),
        ));
    }
    let cut =
        run.judged.verdicts.iter().find_map(|one| if let Answer::Cut(cut) = one.found { Some(cut) } else { None });
    if let Some(cut) = cut {
        events.push(Event::End(End::Cut(cut)));
        return events;
    }
    let mut sentences: Vec<_> = question.conclusion.iter().chain(&question.caveats).map(|one| sentence(one)).collect();
    sentences.extend((!question.not_covered.is_empty()).then(|| format!("Not covered: {}.", question.not_covered)));
    let untested = run.judged.untested.as_ref().map(|_| "Not tested".to_owned());
    let mut doubts = BTreeMap::new();
    if let Some(rest) = &run.unviolated {
        for id in rest.exercised.iter().chain(&rest.not_exercised) {
            doubts.insert((*id).to_owned(), doubt(&rest.standing(id), "").or_else(|| untested.clone()));
        }
    }
    events.push(Event::End(End::Complete(format!("{}  {}", question.result, sentences.join(" ")), doubts)));
    events
}

/// The child's last words if a step does not return after a limit.
pub(crate) fn report_stuck(limits: &Limits) {
    limits.reached(0).into_iter().for_each(|cut| send(&Event::End(End::Cut(cut))));
}

/// What the search of one configuration has found so far. The default stands for a search that has not started.
#[derive(Default)]
pub(super) struct Found {
    pub(super) progress: Progress,
    /// The counterexample of each property, by its index.
    pub(super) violations: BTreeMap<usize, Violation>,
    /// `None` if the check ran before the server started.
    start: Option<Instant>,
    end: Option<(End, Duration)>,
    limits: LimitFlags,
    /// The child runs while this is open.
    input: Option<ChildStdin>,
}

impl Found {
    pub(super) fn is_running(&self) -> bool {
        self.input.is_some()
    }

    pub(super) fn is_complete(&self) -> bool {
        matches!(self.end, Some((End::Complete(..), _)))
    }

    /// The [`doubt`] about the property with this id. `None` unless a complete search has left it unviolated.
    #[expect(clippy::option_option, reason = "a decided property may have no doubt")]
    pub(super) fn standing(&self, id: &str) -> Option<Option<&str>> {
        let Some((End::Complete(_, doubts), _)) = &self.end else { return None };
        doubts.get(id).map(Option::as_deref)
    }

    /// The progress, or how the search ended.
    pub(super) fn words(&self) -> String {
        let Some((end, time)) = &self.end else {
            let Some(start) = self.start else { return "no search is running".to_owned() };
            let (seconds, states) = (start.elapsed().as_secs(), HumanCount(self.progress.unique));
            return format!("Searching for {seconds} s, with {states} states so far.");
        };
        let time = self.start.map_or_default(|_| format!(" after {:.1} s", time.as_secs_f64()));
        let how = match end {
            End::Complete(result, _) if self.start.is_none() => return result.clone(),
            End::Complete(result, _) => return format!("{result} The search of the whole configuration ended{time}."),
            End::Cut(StopReason::Interrupted) => "You stopped the search".to_owned(),
            End::Cut(cut) => match self.limits.iter().find(|(limit, _)| limit == cut) {
                Some((_, flag)) => format!("The {cut} ({}) ended the search", flag.replace('=', " ")),
                None => format!("The search ended because {cut}"),
            },
            End::Died(status) => format!("The search's process ended without a result ({status})"),
        };
        format!("ERROR  {how}{time}. A property without a counterexample is undecided.")
    }

    /// Ends a search that still runs.
    pub(super) fn stop(&mut self) {
        if self.is_running() {
            self.finish(End::Cut(StopReason::Interrupted));
        }
    }

    fn finish(&mut self, end: End) {
        self.input = None;
        self.end.get_or_insert((end, self.start.map_or_default(|start| start.elapsed())));
    }

    fn receive(&mut self, event: Event) {
        match event {
            Event::Progress(progress) => self.progress = progress,
            Event::Violation { property, found } => drop(self.violations.insert(property, found)),
            Event::End(end) => self.finish(end),
        }
    }
}

/// The parent's side. All tabs with one configuration share its search.
#[derive(Clone, Default)]
pub(super) struct Search(Arc<Mutex<Found>>);

impl Search {
    /// The result of a check that has already run.
    pub(super) fn finished(run: &Run, question: &QuestionResult) -> Self {
        let mut found = Found::default();
        for event in results(run, question) {
            found.receive(event);
        }
        Self(Arc::new(Mutex::new(found)))
    }

    /// `question` has the child's arguments: `--search` with a configuration, and the flags that change it.
    pub(super) fn start(question: &[String], limits: &LimitFlags) -> io::Result<Self> {
        let flags = limits.iter().map(|(_, flag)| flag);
        let mut child = spawn(&flags.chain(question).cloned().collect::<Vec<_>>())?;
        let (input, output) = (child.stdin.take(), child.stdout.take().expect("the output is piped"));
        let found = Found { start: Some(Instant::now()), limits: limits.clone(), input, ..Found::default() };
        let search = Self(Arc::new(Mutex::new(found)));
        let shared = search.clone();
        std::thread::spawn(move || {
            // A user's model may print lines of its own.
            let lines = BufReader::new(output).split(b'\n').map_while(Result::ok);
            for event in lines.filter_map(|line| serde_json::from_slice(&line).ok()) {
                shared.found().receive(event);
            }
            let status = child.wait().map_or_else(|error| error.to_string(), |status| status.to_string());
            shared.found().finish(End::Died(status));
        });
        Ok(search)
    }

    pub(super) fn found(&self) -> MutexGuard<'_, Found> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
