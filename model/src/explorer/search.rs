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
use crate::check::plan::Plan;
use crate::check::progress::Watcher;
use crate::check::schedule::Item;
use crate::check::scope::Standing;
use crate::check::verdict::Answer;
use crate::check::{CheckError, Checker, Options};
use crate::matrix::Matrix;
use crate::render::check::summary::Summary;
use crate::search_choice::Engine;

/// The flag that sets each limit, with its value.
pub(crate) type LimitFlags = Vec<(StopReason, String)>;

#[derive(Serialize, Deserialize)]
enum Event {
    Progress(Progress),
    Violation { property: usize, path: Vec<usize>, is_shortest: bool },
    End(End),
}

#[derive(Serialize, Deserialize)]
enum End {
    /// The result in sentences, and the [`doubt`] about each unviolated property.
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

fn send_violation(property: usize, path: &Indices, is_shortest: bool) {
    send(&Event::Violation { property, path: path.0.clone(), is_shortest });
}

struct Sender;

impl Watcher for Sender {
    fn begin(&self, _: &[Item]) {}
    fn progress(&self, _: usize, _: &Item, progress: Progress) {
        send(&Event::Progress(progress));
    }
    fn violation(&self, item: &Item, property: usize, path: &Indices) {
        send_violation(property, path, item.instance.walks().is_none());
    }
    fn sampled_violation(&self, _: &Item, property: usize, path: &Indices) {
        send_violation(property, path, false);
    }
    fn finished(&self, _: &Item) {}
    fn end(&self) {}
}

/// The child's side. `plan` has one job.
pub(crate) fn run(plan: Plan, options: &Options, registry: &Registry) -> Result<(), CheckError> {
    exit_with_input();
    let checker = Checker {
        registry,
        options,
        engine: Engine::Auto,
        matrix_of: &|entry| Ok(Matrix::embedded(entry.model())),
        watcher: &|_| Box::new(Sender),
        explains: false,
        start: Instant::now(),
    };
    let outcome = checker.run(plan)?;
    let run = &outcome.runs()[0];
    send(&Event::Progress(run.counted().progress));
    for (property, id, path) in run.paths() {
        send_violation(property, path, !run.is_sampled(id) && run.instance.walks().is_none());
    }
    let cut =
        run.judged.verdicts.iter().find_map(|one| if let Answer::Cut(cut) = one.found { Some(cut) } else { None });
    if let Some(cut) = cut {
        send(&Event::End(End::Cut(cut)));
        return Ok(());
    }
    let rest = run.unviolated.as_ref().expect("the search was not cut short");
    let question = Summary::new(&outcome, false).questions().remove(0);
    let mut sentences = [question.conclusion, question.caveats].concat();
    sentences.extend((!question.not_covered.is_empty()).then(|| format!("Not covered: {}.", question.not_covered)));
    let untested = run.judged.untested.as_ref().map(|_| "Not tested".to_owned());
    let ids = rest.exercised.iter().chain(&rest.not_exercised);
    let doubts = ids.map(|id| ((*id).to_owned(), doubt(&rest.standing(id), "").or_else(|| untested.clone())));
    send(&Event::End(End::Complete(sentences.join(" "), doubts.collect())));
    Ok(())
}

/// The child's last words if a step does not return after a limit.
pub(crate) fn report_stuck(limits: &Limits) {
    limits.reached(0).into_iter().for_each(|cut| send(&Event::End(End::Cut(cut))));
}

/// What the search of one configuration has found so far. The default stands for a search that has not started.
#[derive(Default)]
pub(super) struct Found {
    pub(super) progress: Progress,
    /// The counterexample of each property, by its index, and whether it is a shortest one.
    pub(super) violations: BTreeMap<usize, (Indices, bool)>,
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
        let Some(start) = self.start else { return "no search is running".to_owned() };
        let Some((end, time)) = &self.end else {
            let (seconds, states) = (start.elapsed().as_secs(), HumanCount(self.progress.unique));
            return format!("Searching for {seconds} s, with {states} states so far.");
        };
        let seconds = time.as_secs_f64();
        let how = match end {
            End::Complete(sentences, _) => return format!("Done in {seconds:.1} s. {sentences}"),
            End::Cut(StopReason::Interrupted) => "You stopped the search".to_owned(),
            End::Cut(cut) => match self.limits.iter().find(|(limit, _)| limit == cut) {
                Some((_, flag)) => format!("The {cut} ({}) ended the search", flag.replace('=', " ")),
                None => format!("The search ended because {cut}"),
            },
            End::Died(status) => format!("The search's process ended without a result ({status})"),
        };
        format!("{how} after {seconds:.1} s. A property without a counterexample is undecided.")
    }

    /// Ends a search that still runs.
    pub(super) fn stop(&mut self) {
        self.finish(End::Cut(StopReason::Interrupted));
    }

    fn finish(&mut self, end: End) {
        if let Some(start) = self.input.take().and(self.start) {
            self.end = Some((end, start.elapsed()));
        }
    }
}

/// The parent's side. All tabs with one configuration share its search.
#[derive(Clone, Default)]
pub(super) struct Search(Arc<Mutex<Found>>);

impl Search {
    pub(super) fn start(configuration: &str, limits: &LimitFlags) -> io::Result<Self> {
        let flags = limits.iter().map(|(_, flag)| flag.clone());
        let mut child = spawn(&flags.chain([format!("--search={configuration}")]).collect::<Vec<_>>())?;
        let (input, output) = (child.stdin.take(), child.stdout.take().expect("the output is piped"));
        let found = Found { start: Some(Instant::now()), limits: limits.clone(), input, ..Found::default() };
        let search = Self(Arc::new(Mutex::new(found)));
        let shared = search.clone();
        std::thread::spawn(move || {
            // A user's model may print lines of its own.
            let lines = BufReader::new(output).split(b'\n').map_while(Result::ok);
            for event in lines.filter_map(|line| serde_json::from_slice(&line).ok()) {
                let mut found = shared.found();
                match event {
                    Event::Progress(progress) => found.progress = progress,
                    Event::Violation { property, path, is_shortest } => {
                        found.violations.insert(property, (Indices(path), is_shortest));
                    }
                    Event::End(end) => found.finish(end),
                }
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
