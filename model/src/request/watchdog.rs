//! The process's one watchdog. It starts when the flags are read, and ends a run that outlasts its limits.
//!
//! A search checks its limits between steps, but a step may never return, and the baseline's program may never respond.

use std::sync::atomic::AtomicBool;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use fencepost_engine::limits::{Limits, StopReason};
use fencepost_registry::baseline;

use super::limits::CUT_SHORT;

const WATCH_INTERVAL: Duration = Duration::from_millis(100);
/// The time in which a search must notice that it has reached a limit.
const SEARCH_GRACE: Duration = Duration::from_secs(4);
/// The time in which a command may still shrink, explain and save what it has found, after a limit and after a signal.
const FINISHING_GRACE: Duration = Duration::from_secs(60);
const SIGNAL_GRACE: Duration = Duration::from_secs(10);

/// What the command is doing.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Stage {
    /// It prepares or runs searches, which stop at a limit.
    Searching,
    /// It may go on after a limit, to report what it has found.
    Finishing,
    /// It searches no more, and waits for a reader or a browser.
    Waiting,
}

type LastWords = Box<dyn FnOnce(&str) + Send>;

struct State {
    limits: Limits,
    stage: Stage,
    /// When it first saw a limit in this stage.
    overdue_since: Option<Instant>,
    before_exit: Option<LastWords>,
}

/// `None` in a program that only calls the library.
static STATE: Mutex<Option<State>> = Mutex::new(None);

fn state() -> MutexGuard<'static, Option<State>> {
    STATE.lock().unwrap_or_else(PoisonError::into_inner)
}

fn update(change: impl FnOnce(&mut State)) {
    if let Some(state) = state().as_mut() {
        change(state);
    }
}

pub(crate) fn start(limits: Limits) {
    *state() = Some(State { limits, stage: Stage::Searching, overdue_since: None, before_exit: None });
    std::thread::spawn(|| {
        loop {
            std::thread::sleep(WATCH_INTERVAL);
            let mut guard = state();
            let state = guard.as_mut().expect("it has started");
            if let Some(message) = state.verdict() {
                if let Some(before_exit) = state.before_exit.take() {
                    before_exit(&message);
                }
                crate::terminal::warn(&message);
                baseline::end_processes_and_exit(CUT_SHORT.into());
            }
        }
    });
}

impl State {
    /// Returns the error message once the run must end.
    fn verdict(&mut self) -> Option<String> {
        if self.stage == Stage::Waiting {
            return None;
        }
        if self.limits.memory_bytes.is_some_and(|limit| baseline::largest_process_bytes() > limit) {
            return Some(format!("cut short ({}) in the baseline's program", StopReason::Memory));
        }
        let Some(cut) = self.limits.reached(0) else {
            self.overdue_since = None;
            return None;
        };
        let grace = match (self.stage, cut) {
            (Stage::Finishing, StopReason::Interrupted) => SIGNAL_GRACE,
            (Stage::Finishing, _) => FINISHING_GRACE,
            _ => SEARCH_GRACE,
        };
        let suspect = if baseline::has_processes() { "a step or the baseline's program" } else { "a step" };
        let is_overdue = self.overdue_since.get_or_insert_with(Instant::now).elapsed() > grace;
        is_overdue.then(|| format!("cut short ({cut}), and the search did not stop; {suspect} may be stuck"))
    }
}

/// The end of `--time-limit`.
pub(crate) fn deadline() -> Option<Instant> {
    state().as_ref()?.limits.deadline
}

/// For a command whose default time limit depends on its arguments.
pub(crate) fn set_deadline(deadline: Option<Instant>) {
    update(|state| state.limits.deadline = deadline);
}

/// For a command that handles signals, and so outlives one.
pub(super) fn watch_signals(flag: &Arc<AtomicBool>) {
    update(|state| state.limits.interrupted = Arc::clone(flag));
}

/// `last_words` receives the error message if the watchdog ends the process.
pub(crate) fn before_exit(last_words: impl FnOnce(&str) + Send + 'static) {
    update(|state| state.before_exit = Some(Box::new(last_words)));
}

pub(crate) fn enter(stage: Stage) {
    update(|state| {
        state.stage = stage;
        state.overdue_since = None;
    });
}

/// The stage is [`Stage::Searching`] while this lives, and [`Stage::Finishing`] afterwards.
pub(crate) struct Searching(());

impl Searching {
    pub(crate) fn start() -> Self {
        enter(Stage::Searching);
        Self(())
    }
}

impl Drop for Searching {
    fn drop(&mut self) {
        enter(Stage::Finishing);
    }
}
