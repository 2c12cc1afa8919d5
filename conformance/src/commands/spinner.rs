//! The line on which a terminal shows what a long run is doing. It goes to standard error, and a pipe gets nothing.

use std::time::Duration;

use indicatif::{ProgressBar, ProgressStyle};

const TICK: Duration = Duration::from_millis(200);

/// It keeps turning while the target is slow, and is erased when it is dropped.
pub(super) struct Spinner(ProgressBar);

impl Spinner {
    pub(super) fn start(phase: &str) -> Self {
        let spinner = Self(ProgressBar::no_length());
        spinner.phase(phase);
        if !spinner.0.is_hidden() {
            spinner.0.enable_steady_tick(TICK);
        }
        spinner
    }

    pub(super) fn phase(&self, name: &str) {
        self.show("{spinner} {elapsed} {wide_msg}", name);
    }

    /// Starts a phase in which [`Self::advance`] is called `count` times.
    pub(super) fn counted_phase(&self, name: &str, count: u64) {
        self.0.set_position(0);
        self.0.set_length(count);
        self.show("{spinner} {elapsed} {msg}: {pos}/{len}", name);
    }

    pub(super) fn advance(&self) {
        self.0.inc(1);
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
        self.0.set_style(ProgressStyle::with_template(template).expect("a valid template"));
        self.0.set_message(name.to_owned());
    }
}

impl Drop for Spinner {
    fn drop(&mut self) {
        self.0.finish_and_clear();
    }
}
