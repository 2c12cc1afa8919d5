//! Shows on standard error what a long run is doing. A terminal gets one line that changes, and a log gets a line twice
//! a minute.

use std::io::Write;
use std::sync::mpsc::{self, Receiver, RecvTimeoutError, Sender};
use std::time::Duration;

use indicatif::{ProgressBar, ProgressStyle};

const TICK: Duration = Duration::from_millis(200);
const LOG_PERIOD: Duration = Duration::from_secs(30);

/// It keeps turning while the target is slow, and is erased when it is dropped.
pub struct Spinner {
    pub bar: ProgressBar,
    /// The log's lines end when this is dropped.
    pub running: Sender<()>,
}

impl Spinner {
    pub(super) fn start(phase: &str) -> Self {
        let (running, ended) = mpsc::channel();
        let spinner = Self { bar: ProgressBar::no_length(), running };
        spinner.phase(phase);
        if spinner.bar.is_hidden() {
            let mut lines = log_lines(spinner.bar.clone(), LOG_PERIOD, ended);
            std::thread::spawn(move || lines.try_for_each(|line| writeln!(std::io::stderr(), "{line}")));
        } else {
            spinner.bar.enable_steady_tick(TICK);
        }
        spinner
    }

    pub fn phase(&self, name: &str) {
        self.bar.unset_length();
        self.show("{spinner} {elapsed} {wide_msg}", name);
    }

    /// Starts a phase in which [`Self::advance`] is called `count` times.
    pub fn counted_phase(&self, name: &str, count: u64) {
        self.bar.set_position(0);
        self.bar.set_length(count);
        self.show("{spinner} {elapsed} {msg}: {pos}/{len}", name);
    }

    pub fn advance(&self) {
        self.bar.inc(1);
    }

    /// Yields `count` seeds from `first` on. What follows the last seed is the shrinking of its run's failures.
    pub(super) fn seeds(&self, name: &str, first: u64, count: u64) -> impl Iterator<Item = u64> {
        self.counted_phase(&format!("{name}, seed"), count);
        let shrinking = std::iter::from_fn(|| {
            self.phase("Shrinking the failures");
            None
        });
        (0..count).map(move |index| first.wrapping_add(index)).inspect(|_| self.advance()).chain(shrinking)
    }

    fn show(&self, template: &str, name: &str) {
        self.bar.set_style(ProgressStyle::with_template(template).expect("a valid template"));
        self.bar.set_message(name.to_owned());
    }
}

impl Drop for Spinner {
    fn drop(&mut self) {
        self.bar.finish_and_clear();
    }
}

/// Waits for `period` before each line, so a short run has none.
pub fn log_lines(bar: ProgressBar, period: Duration, ended: Receiver<()>) -> impl Iterator<Item = String> {
    std::iter::from_fn(move || {
        (ended.recv_timeout(period) == Err(RecvTimeoutError::Timeout)).then(|| {
            let count = bar.length().map_or_default(|length| format!(": {}/{length}", bar.position()));
            format!("[{} s] {}{count}", bar.elapsed().as_secs(), bar.message())
        })
    })
}
