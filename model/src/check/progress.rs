//! What is shown while the runs go on: bars on a terminal, a plain line every few seconds elsewhere.

use std::collections::BTreeMap;
use std::io::Write;
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use fencepost_engine::limits::{Observer, Progress};
use fencepost_engine::path::Indices;
use fencepost_fixtures::program::counted;
use indicatif::{MultiProgress, ProgressBar, ProgressDrawTarget, ProgressStyle};

use super::schedule::Item;

/// Receives progress events from a check.
pub trait Watcher: Sync {
    /// Called once with all configurations that will run.
    fn begin(&self, items: &[Item]);
    /// Reports the progress of the configuration with index `run`.
    fn progress(&self, run: usize, item: &Item, progress: Progress);
    /// Called as soon as a search has a counterexample for the property with this index.
    fn violation(&self, item: &Item, property: usize, path: &Indices) {
        let _ = (item, property, path);
    }
    /// Like [`Self::violation`], for a random walk beside the search. That call follows if the search gets far enough.
    fn sampled_violation(&self, item: &Item, property: usize, path: &Indices) {
        let _ = (item, property, path);
    }
    /// Called when all searches of a configuration have ended.
    fn finished(&self, item: &Item);
    /// Called once when all configurations have ended.
    fn end(&self);
}

/// A [`Watcher`] that displays nothing.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Nothing;

impl Watcher for Nothing {
    fn begin(&self, _: &[Item]) {}
    fn progress(&self, _: usize, _: &Item, _: Progress) {}
    fn finished(&self, _: &Item) {}
    fn end(&self) {}
}

/// Draws one progress bar per protocol on standard error.
pub(crate) struct Bars {
    all: MultiProgress,
    state: Mutex<BTreeMap<&'static str, Bar>>,
}

struct Bar {
    shown: ProgressBar,
    start: Instant,
    unique: BTreeMap<usize, u64>,
}

impl Default for Bars {
    fn default() -> Self {
        Self { all: MultiProgress::with_draw_target(ProgressDrawTarget::stderr_with_hz(10)), state: Mutex::default() }
    }
}

impl Bars {
    /// Prints a line above the bars.
    pub(crate) fn say(&self, line: &str) {
        let _ = self.all.suspend(|| writeln!(std::io::stderr(), "{line}"));
    }
}

impl Watcher for Bars {
    fn begin(&self, items: &[Item]) {
        let mut lengths = BTreeMap::<&'static str, u64>::new();
        let mut order = Vec::new();
        for item in items {
            if !lengths.contains_key(item.protocol) {
                order.push(item.protocol);
            }
            *lengths.entry(item.protocol).or_default() += 1;
        }
        let mut state = self.state.lock().unwrap_or_else(PoisonError::into_inner);
        for protocol in order {
            let bar = self.all.add(ProgressBar::new(lengths[protocol]));
            // An invalid template would be our bug, but is harmless: the bar keeps its default style.
            if let Ok(style) = ProgressStyle::with_template("{prefix:12} {bar:20} {pos:>3} of {len:3} {spinner} {msg}")
            {
                bar.set_style(style.progress_chars("██░"));
            }
            bar.set_prefix(protocol);
            state.insert(protocol, Bar { shown: bar, start: Instant::now(), unique: BTreeMap::new() });
        }
    }

    fn progress(&self, run: usize, item: &Item, progress: Progress) {
        let mut state = self.state.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(bar) = state.get_mut(item.protocol) {
            bar.unique.insert(run, progress.unique);
            let unique: u64 = bar.unique.values().sum();
            #[expect(clippy::cast_precision_loss, reason = "for people")]
            let rate = unique as f64 / bar.start.elapsed().as_secs_f64().max(0.001);
            let name = item.instance.name();
            bar.shown.set_message(format!(
                "{:>6} states {:>6}/s   {name}  depth {}",
                short(unique),
                short_float(rate),
                progress.depth
            ));
            bar.shown.tick();
        }
    }

    fn finished(&self, item: &Item) {
        let state = self.state.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(bar) = state.get(item.protocol) {
            bar.shown.inc(1);
        }
    }

    fn end(&self) {
        let state = self.state.lock().unwrap_or_else(PoisonError::into_inner);
        for bar in state.values() {
            bar.shown.finish_and_clear();
        }
    }
}

/// One line every few seconds, for a log.
pub struct Periodic(Mutex<Tally>);

pub struct Tally {
    pub start: Instant,
    pub due: Instant,
    pub done: usize,
    pub all: usize,
    pub unique: BTreeMap<usize, u64>,
}

const PERIOD: Duration = Duration::from_secs(5);

impl Tally {
    /// Starts each line.
    fn finished(&self) -> String {
        format!("[{} of {}]", self.done, counted(self.all, "configuration", "configurations"))
    }

    pub fn line(&mut self, now: Instant, run: usize, name: &str, progress: Progress) -> Option<String> {
        self.unique.insert(run, progress.unique);
        (now >= self.due).then(|| {
            self.due = now + PERIOD;
            let states = short(self.unique.values().sum());
            // The count stands still while a symbolic search evaluates the properties.
            let seconds = (now - self.start).as_secs();
            format!("{} {states} states after {seconds} s; {name} is at depth {}", self.finished(), progress.depth)
        })
    }
}

impl Periodic {
    pub fn since(start: Instant) -> Self {
        Self(Mutex::new(Tally { start, due: start + PERIOD, done: 0, all: 0, unique: BTreeMap::new() }))
    }

    /// Prints a line at once, in the form of the others.
    pub(crate) fn say(&self, line: &str) {
        let _ = writeln!(std::io::stderr(), "{} {line}", self.tally().finished());
    }

    pub fn tally(&self) -> std::sync::MutexGuard<'_, Tally> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Watcher for Periodic {
    fn begin(&self, items: &[Item]) {
        self.tally().all = items.len();
        self.say("checking");
    }

    fn progress(&self, run: usize, item: &Item, progress: Progress) {
        if let Some(line) = self.tally().line(Instant::now(), run, item.instance.name(), progress) {
            let _ = writeln!(std::io::stderr(), "{line}");
        }
    }

    fn finished(&self, _: &Item) {
        self.tally().done += 1;
    }

    fn end(&self) {}
}

/// The progress of a search that is not part of a check.
impl Observer for Periodic {
    fn progress(&self, progress: Progress) {
        if self.tally().line(Instant::now(), 0, "", progress).is_some() {
            let (states, depth) = (short(progress.unique), progress.depth);
            let seconds = self.tally().start.elapsed().as_secs();
            let _ = writeln!(std::io::stderr(), "searching: {states} states after {seconds} s, depth {depth}");
        }
    }
}

/// Abbreviates a state count, for example as `8.4M`, `612k` or `84`.
#[must_use]
pub(crate) fn short(number: u64) -> String {
    #[expect(clippy::cast_precision_loss, reason = "for people")]
    short_float(number as f64)
}

fn short_float(number: f64) -> String {
    if number >= 999_950_000.0 {
        format!("{:.1}G", number / 1e9)
    } else if number >= 999_500.0 {
        format!("{:.1}M", number / 1e6)
    } else if number >= 10_000.0 {
        format!("{:.0}k", number / 1e3)
    } else {
        format!("{number:.0}")
    }
}
