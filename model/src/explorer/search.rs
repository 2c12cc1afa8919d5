//! "Run to completion": the search of `check`, in a child process.
//!
//! The child has its own limits and its own memory, so that one search ends neither another nor the server. It prints one
//! [`Event`] per line, and exits when its standard input closes.

use std::collections::BTreeMap;
use std::io::{self, BufRead, BufReader, Write};
use std::path::PathBuf;
use std::process::ChildStdin;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use fencepost_engine::limits::{Limits, Progress, StopReason};
use fencepost_engine::path::Indices;
use fencepost_registry::{ModelInstance, Registry};
use indicatif::HumanCount;
use serde::{Deserialize, Serialize};

use super::backend::{exit_with_input, spawn};
use crate::check::Options;
use crate::check::effects::idle_rules;
use crate::check::progress::Watcher;
use crate::check::schedule::{Item, execute};
use crate::check::scope::{Standing, Unviolated};
use crate::matrix::Matrix;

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

/// The child's side.
pub(crate) fn run(instance: Arc<dyn ModelInstance>, limits: Limits, threads: usize, registry: &Registry) {
    exit_with_input();
    let weight = Matrix::embedded(instance.model()).row(instance.name()).map_or(u64::MAX, |row| row.unique);
    let items = [Item { protocol: instance.model(), instance, row: None, weight }];
    let matrix = PathBuf::new();
    let options = Options { all: false, threads, bless: false, matrix, limits, spread: None };
    let (instance, results) = (items[0].instance.as_ref(), execute(&items, &options, false, &Sender).remove(0));
    let counted = results.counted.as_ref().expect("every configuration is counted");
    send(&Event::Progress(counted.progress));
    for (property, found) in &results.shortest {
        if let Some(path) = &found.path {
            send_violation(*property, path, found.cut.is_none() && instance.walks().is_none());
        }
    }
    if let Some(cut) = results.cut() {
        return send(&Event::End(End::Cut(cut)));
    }
    let idle = match idle_rules(instance.question(), registry, &options.limits) {
        Ok(sentences) => sentences,
        Err(cut) => return send(&Event::End(End::Cut(cut))),
    };
    let rest = Unviolated::of(instance, counted).expect("the search was not cut short");
    let scope =
        if rest.sampled { "Random walks took only a sample of the states." } else { "Every state was checked." };
    let untested = (!idle.is_empty()).then(|| "Not tested under your rule".to_owned());
    let sentences = [idle, vec![scope.to_owned()], rest.warnings(&|_| true)].concat().join(" ");
    let ids = rest.exercised.iter().chain(&rest.not_exercised);
    let doubts = ids.map(|id| ((*id).to_owned(), doubt(&rest.standing(id), "").or_else(|| untested.clone())));
    send(&Event::End(End::Complete(sentences, doubts.collect())));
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
