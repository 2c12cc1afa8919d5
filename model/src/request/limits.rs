//! The resource flags of the commands that search, and the watchdog that enforces them on a stuck search.

use std::sync::mpsc::{self, RecvTimeoutError};
use std::time::{Duration, Instant};

use clap::Args;
use fencepost_engine::limits::{Limits, resident_bytes};
use fencepost_run::interruption_flag;

pub(crate) const CUT_SHORT: u8 = 4;
const MEMORY_MB: u64 = 4096;
const WATCH_INTERVAL: Duration = Duration::from_millis(100);
/// The watchdog treats a search as stuck if it still runs this many polling intervals after it reached a limit.
const GRACE_INTERVALS: u32 = 40;

/// Resource limits. A run that reaches one is cut short and gives no verdict.
#[derive(Debug, Args)]
pub(crate) struct LimitArgs {
    /// Stop after this many seconds
    #[arg(long, value_name = "SECONDS")]
    pub time_limit: Option<u64>,
    /// Stop a search that exceeds this many unique states
    #[arg(long, value_name = "STATES")]
    pub state_limit: Option<u64>,
    /// Stop when the process uses more memory than this
    #[arg(long, value_name = "MB", default_value_t = MEMORY_MB)]
    pub memory_limit: u64,
    /// When the command line was read. The time limit covers everything from then on.
    #[arg(skip = Some(Instant::now()))]
    pub start: Option<Instant>,
}

impl LimitArgs {
    /// The flags' default values.
    pub(crate) const DEFAULT: Self = Self { time_limit: None, state_limit: None, memory_limit: MEMORY_MB, start: None };

    /// Builds the limits. Ctrl-C also stops the searches.
    pub(crate) fn limits(&self) -> Limits {
        Limits { interrupted: interruption_flag(), ..self.without_signals() }
    }

    /// The limits for a command that has nothing to save, so that a signal may end the process at once.
    pub(crate) fn without_signals(&self) -> Limits {
        if resident_bytes().is_none() {
            crate::terminal::warn(
                "the memory limit is not enforced, because this system does not report a process's memory",
            );
        }
        Limits {
            interrupted: std::sync::Arc::default(),
            deadline: self.time_limit.and_then(|seconds| self.start?.checked_add(Duration::from_secs(seconds))),
            states: self.state_limit,
            memory_bytes: Some(self.memory_limit.saturating_mul(1_000_000)),
        }
    }
}

/// Ends the process if a search ignores its limits. A search checks them between steps, and a step may never return.
pub struct Watchdog {
    _stop: mpsc::Sender<()>,
}

impl Watchdog {
    /// Watches until it is dropped. `before_exit` receives the error message.
    pub fn start(limits: &Limits, before_exit: impl FnOnce(&str) + Send + 'static) -> Self {
        let (limits, (stop, stopped)) = (limits.clone(), mpsc::channel());
        std::thread::spawn(move || {
            let mut overdue = 0;
            while stopped.recv_timeout(WATCH_INTERVAL) == Err(RecvTimeoutError::Timeout) {
                let cut = limits.reached(0);
                overdue = if cut.is_some() { overdue + 1 } else { 0 };
                if overdue > GRACE_INTERVALS
                    && let Some(cut) = cut
                {
                    let message = format!("cut short ({cut}), and the search did not stop; a step may be stuck");
                    before_exit(&message);
                    crate::terminal::warn(&message);
                    std::process::exit(CUT_SHORT.into());
                }
            }
        });
        Self { _stop: stop }
    }
}

pub(crate) fn threads(asked: Option<u16>) -> usize {
    let processors = || std::thread::available_parallelism().map_or(1, std::num::NonZero::get);
    asked.map_or_else(processors, usize::from)
}
