//! Runs a phase on a thread of its own, reports its progress, and records why it has ended early.

use std::collections::HashSet;
use std::fmt::Write;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, mpsc};
use std::time::Duration;

use fencepost_engine::assertion::FailedAssertion;
use fencepost_engine::limits::StopReason;

use super::found::Found;
use super::{Hunt, Judged};

const WATCH_INTERVAL: Duration = Duration::from_millis(100);

/// Receives a line of text, and the new causes since its last call.
pub(super) type Progress<'a> = dyn FnMut(&str, &[Judged]) + 'a;

pub(super) fn locked<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Why a phase could not go on.
#[derive(Clone, Default)]
pub(super) struct Ending {
    pub(super) cut: Option<String>,
    pub(super) has_panicked: bool,
    /// The steps to that panic, if they are known.
    pub(super) failed_assertion: Option<FailedAssertion>,
}

impl Ending {
    /// Both endings, of which this one came first.
    pub(super) fn then(&self, later: &Self) -> Self {
        Self {
            cut: self.cut.clone().or_else(|| later.cut.clone()),
            has_panicked: self.has_panicked || later.has_panicked,
            failed_assertion: self.failed_assertion.clone().or_else(|| later.failed_assertion.clone()),
        }
    }
}

/// Lets any thread end the searches of one phase.
#[derive(Default)]
pub(super) struct Halt {
    pub(super) flag: Arc<AtomicBool>,
    ending: Mutex<Ending>,
}

impl Halt {
    pub(super) fn ending(&self) -> Ending {
        locked(&self.ending).clone()
    }

    /// `place` is reported if the steps are unknown.
    pub(super) fn panicked(&self, place: &str, failed: Option<FailedAssertion>) {
        let failed = failed.filter(|failed| !failed.configuration.is_empty());
        let place = failed.as_ref().map_or(place, |failed| &failed.configuration);
        self.cut_short(format!("{} in {place}", StopReason::Panicked));
        let mut ending = locked(&self.ending);
        ending.has_panicked = true;
        if let Some(failed) = failed {
            ending.failed_assertion.get_or_insert(failed);
        }
    }

    /// More time does not help the search, and the searches that name a cause would be cut short too.
    pub(super) fn out_of_memory(&self) {
        self.cut_short(format!("{}; raise --memory-limit, or lower --threads", StopReason::Memory));
    }

    pub(super) fn out_of_time(&self) {
        self.cut_short(format!("{} before the effort was spent; raise --time-limit", StopReason::Time));
    }

    fn cut_short(&self, reason: String) {
        locked(&self.ending).cut.get_or_insert(reason);
        self.flag.store(true, Ordering::Relaxed);
    }
}

pub(super) struct Watcher<'w, 'p> {
    hunt: &'w Hunt<'w>,
    progress: &'w mut Progress<'p>,
}

/// The part of a running phase that the watcher reads.
pub(super) struct Watched<'w> {
    pub(super) halt: &'w Halt,
    /// The entries of the user's design. `None` while the baseline is searched.
    pub(super) found: Option<&'w Mutex<Found>>,
    /// What the phase has done so far, in words.
    pub(super) status: &'w dyn Fn() -> String,
}

impl<'w, 'p> Watcher<'w, 'p> {
    pub(super) fn new(hunt: &'w Hunt<'w>, progress: &'w mut Progress<'p>) -> Self {
        Self { hunt, progress }
    }

    /// A phase counts its work, which needs a thread that has counted nothing else.
    pub(super) fn watch<T: Send>(&mut self, watched: &Watched<'_>, work: impl FnOnce() -> T + Send) -> T {
        let mut announced: HashSet<_> = self.new_causes(watched).iter().map(|one| one.entry.name()).collect();
        std::thread::scope(|scope| {
            let (running, ended) = mpsc::channel::<()>();
            let worker = scope.spawn(move || {
                let _running = running;
                work()
            });
            let mut is_running = true;
            while is_running {
                is_running = ended.recv_timeout(WATCH_INTERVAL) == Err(mpsc::RecvTimeoutError::Timeout);
                match self.hunt.options.limits.reached(0) {
                    Some(StopReason::Memory) => watched.halt.out_of_memory(),
                    Some(StopReason::Interrupted) => watched.halt.cut_short(StopReason::Interrupted.to_string()),
                    _ => {}
                }
                let mut news = self.new_causes(watched);
                let mut line = format!("{} s: {}", self.hunt.start.elapsed().as_secs(), (watched.status)());
                if let Some(found) = watched.found {
                    let _ = write!(line, "; causes: {} ({} new)", locked(found).shown().count(), news.len());
                }
                news.retain(|one| announced.insert(one.entry.name()));
                (self.progress)(&line, &news);
            }
            worker.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))
        })
    }

    fn new_causes(&self, watched: &Watched<'_>) -> Vec<Judged> {
        let Some(found) = watched.found.map(locked) else { return Vec::new() };
        let judged = found.shown().filter(|entry| entry.is_new()).map(|entry| found.judged(entry, &self.hunt.policy));
        judged.filter(Judged::is_new).collect()
    }
}
