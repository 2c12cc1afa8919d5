//! The resource flags of the commands that search.

use std::time::{Duration, Instant};

use clap::{ArgMatches, Args};
use fencepost_engine::limits::{Limits, resident_bytes};
use fencepost_run::interruption_flag;

use super::watchdog;

pub(crate) const CUT_SHORT: u8 = 4;
const MEMORY_MB: u64 = 4096;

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
        let interrupted = interruption_flag();
        watchdog::watch_signals(&interrupted);
        Limits { interrupted, ..self.without_signals() }
    }

    /// The limits for a command that has nothing to save, so that a signal may end the process at once.
    pub(crate) fn without_signals(&self) -> Limits {
        if resident_bytes().is_none() {
            crate::terminal::warn(
                "the memory limit is not enforced, because this system does not report a process's memory",
            );
        }
        self.of_flags()
    }

    /// The limits of the whole process, if its command has these flags.
    pub(crate) fn of_process(flags: &ArgMatches) -> Option<Limits> {
        let memory_limit = *flags.try_get_one("memory_limit").ok()??;
        let time_limit = flags.try_get_one("time_limit").ok()?.copied();
        Some(Self { time_limit, state_limit: None, memory_limit, start: Some(Instant::now()) }.of_flags())
    }

    fn of_flags(&self) -> Limits {
        Limits {
            interrupted: std::sync::Arc::default(),
            deadline: self.time_limit.and_then(|seconds| self.start?.checked_add(Duration::from_secs(seconds))),
            states: self.state_limit,
            memory_bytes: Some(self.memory_limit.saturating_mul(1_000_000)),
        }
    }
}

pub(crate) fn threads(asked: Option<u16>) -> usize {
    let processors = || std::thread::available_parallelism().map_or(1, std::num::NonZero::get);
    asked.map_or_else(processors, usize::from)
}
