//! Prints each violation of a `check` as soon as it is found, and adds it to the report files.

use std::io::IsTerminal;
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use fencepost_core::engine::limits::Progress;
use fencepost_core::engine::path::Indices;
use serde_json::json;

use super::reports::Reports;
use crate::check::outcome::PERHAPS_FEWER;
use crate::check::plan::Item;
use crate::check::progress::{Bars, Periodic, Watcher};
use crate::check::rows::Columns;
use crate::check::verdict::Answer;

/// A check that ends sooner than this leaves its violations to the summary.
const PATIENCE: Duration = Duration::from_secs(5);

/// Shows the progress on standard error.
pub(crate) enum Display {
    Terminal(Bars),
    Log(Periodic),
}

impl Display {
    pub(crate) fn start() -> Self {
        if std::io::stderr().is_terminal() {
            Self::Terminal(Bars::default())
        } else {
            Self::Log(Periodic::since(Instant::now()))
        }
    }

    pub(crate) fn watcher(&self) -> &dyn Watcher {
        match self {
            Self::Terminal(bars) => bars,
            Self::Log(lines) => lines,
        }
    }
}

/// Shows the progress and the violations on standard error.
pub(crate) struct Announcer {
    display: Display,
    reports: Reports,
    blessing: bool,
    /// The configurations that a bug's name has selected. Without a row, they have no unexpected violation.
    compared: Vec<String>,
    /// Those with the user's own bounds. Their failing rows are news, although they fail no check.
    columns: Columns,
    /// True if the check ends with a short summary.
    is_brief: bool,
    start: Instant,
    waiting: Mutex<Vec<String>>,
    /// True if only one configuration runs. Otherwise the violations that the matrix expects would hide the others.
    single: AtomicBool,
}

impl Announcer {
    pub(crate) fn new(
        reports: Reports,
        blessing: bool,
        is_brief: bool,
        compared: Vec<String>,
        columns: Columns,
    ) -> Self {
        Self {
            display: Display::start(),
            reports,
            blessing,
            compared,
            columns,
            is_brief,
            start: Instant::now(),
            waiting: Mutex::default(),
            single: AtomicBool::new(false),
        }
    }
}

impl Watcher for Announcer {
    fn begin(&self, items: &[Item]) {
        self.single.store(items.len() == 1, Ordering::Relaxed);
        self.display.watcher().begin(items);
    }

    fn progress(&self, run: usize, item: &Item, progress: Progress) {
        self.say_waiting();
        self.display.watcher().progress(run, item, progress);
    }

    fn violation(&self, item: &Item, property: usize, path: &Indices) {
        self.announce(item, property, path, false);
    }

    fn sampled_violation(&self, item: &Item, property: usize, path: &Indices) {
        self.announce(item, property, path, true);
    }

    fn finished(&self, item: &Item) {
        self.display.watcher().finished(item);
    }

    fn end(&self) {
        self.display.watcher().end();
    }
}

impl Announcer {
    fn announce(&self, item: &Item, property: usize, path: &Indices, is_sampled: bool) {
        let (subject, steps) = (&item.subject, path.steps() as u64);
        let is_row = self.columns.get(subject.name()).is_some_and(|rows| rows.shown >> property & 1 == 1);
        let property = subject.properties()[property];
        let is_expected = item.row.as_ref().map_or_else(
            || self.compared.iter().any(|name| name == subject.name()),
            |row| row.fails.contains_key(property.id),
        );
        let (title, configuration) = (subject.property_title(property.id), subject.name());
        let caveat = if is_sampled { PERHAPS_FEWER } else { "" };
        let brief = format!("found: {title} fails in {steps} steps{caveat} in {configuration}");
        if self.blessing || is_expected && !self.single.load(Ordering::Relaxed) {
            if is_row {
                self.say_later(brief);
            }
            return;
        }
        let sentence = format!("{brief}, path {path}");
        let mut verdict = json!({
            "configuration": configuration,
            "property": property.id,
            "name": subject.property_name(property.id),
            "statement": property.statement,
            "found": Answer::FailsIn(steps),
            "path": path.to_string(),
            "steps": subject.narrate(path).expect("the search found this path"),
        });
        if is_sampled {
            verdict["shortest"] = json!(false);
        }
        self.reports.add_violation(sentence.clone(), verdict);
        if self.is_brief { self.say_later(brief) } else { self.say(&sentence) }
    }

    fn say_later(&self, line: String) {
        self.waiting.lock().expect("no thread panics with the lock").push(line);
        self.say_waiting();
    }

    fn say_waiting(&self) {
        if self.start.elapsed() > PATIENCE {
            self.waiting.lock().expect("no thread panics with the lock").drain(..).for_each(|line| self.say(&line));
        }
    }

    fn say(&self, sentence: &str) {
        match &self.display {
            Display::Terminal(bars) => bars.say(sentence),
            Display::Log(lines) => lines.say(sentence),
        }
    }
}
