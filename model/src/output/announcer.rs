//! Prints each violation of a `check` as soon as it is found, and adds it to the report files.

use std::io::IsTerminal;
use std::sync::Mutex;
use std::time::{Duration, Instant};

use fencepost_engine::limits::Progress;
use fencepost_engine::path::Indices;

use super::reports::Reports;
use crate::check::Options;
use crate::check::outcome::PERHAPS_FEWER;
use crate::check::plan::{Expects, Job};
use crate::check::progress::{Bars, Periodic, Watcher};
use crate::check::rows::Columns;
use crate::check::schedule::Item;
use crate::check::verdict::Answer;
use crate::report::{Found, Unjudged};
use crate::request::watchdog::Searching;

/// A check that ends sooner than this leaves its violations to the summary.
const PATIENCE: Duration = Duration::from_secs(5);

/// Shows the progress on standard error.
enum Display {
    Terminal(Bars),
    Log(Periodic),
}

impl Display {
    fn watcher(&self) -> &dyn Watcher {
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
    /// True if no violation is unexpected, because the matrix is rewritten, or the searches decide nothing.
    is_silent: bool,
    /// The columns of the bugs' tables. Without a row, their violations are not known to be unexpected.
    compared: Vec<String>,
    /// Those with the user's own bounds. Their failing rows are news, although they fail no check.
    columns: Columns,
    /// True if a quick check leaves its violations to the summary.
    is_patient: bool,
    start: Instant,
    waiting: Mutex<Vec<String>>,
    /// True if only one configuration runs. Otherwise the violations that the matrix expects would hide the others.
    is_single: bool,
    _stage: Searching,
}

impl Announcer {
    pub(crate) fn new(jobs: &[Job], reports: &Reports, options: &Options, is_patient: bool, columns: Columns) -> Self {
        let compared = jobs.iter().filter(|job| job.expects == Expects::Anything || job.is_changed_column());
        let start = Instant::now();
        Self {
            display: if std::io::stderr().is_terminal() {
                Display::Terminal(Bars::default())
            } else {
                Display::Log(Periodic::since(start))
            },
            reports: reports.clone(),
            is_silent: options.bless || !jobs.iter().any(Job::is_judged),
            compared: compared.map(|job| job.instance.name().to_owned()).collect(),
            columns,
            is_patient,
            start,
            waiting: Mutex::default(),
            is_single: jobs.len() == 1,
            _stage: Searching::start(),
        }
    }
}

impl Watcher for Announcer {
    fn begin(&self, items: &[Item]) {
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
        let (instance, steps) = (&item.instance, path.steps() as u64);
        let is_row = self.columns.get(instance.name()).is_some_and(|rows| rows.shown >> property & 1 == 1);
        let property = instance.properties()[property];
        let is_expected = item.row.as_ref().map_or_else(
            || self.compared.iter().any(|name| name == instance.name()),
            |row| row.fails.contains_key(property.id),
        );
        let (title, configuration) = (instance.property_title(property.id), instance.name());
        let caveat = if is_sampled { PERHAPS_FEWER } else { "" };
        let brief = format!("found: {title} fails in {steps} steps{caveat} in {configuration}");
        if self.is_silent || is_expected && !self.is_single {
            if is_row {
                self.say_later(brief);
            }
            return;
        }
        let sentence = format!("{brief}, path {path}");
        let found = Unjudged {
            configuration: configuration.to_owned(),
            property: property.id.to_owned(),
            name: instance.property_name(property.id).to_owned(),
            statement: property.statement.to_owned(),
            found: Answer::FailsIn(steps),
            path: path.to_string(),
            steps: instance.narrate(path).expect("the search found this path"),
            shortest: is_sampled.then_some(false),
        };
        self.reports.add_violation(sentence.clone(), Found::ByCheck(found));
        if self.is_patient { self.say_later(brief) } else { self.say(&sentence) }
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
