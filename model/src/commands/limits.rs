//! The resource flags that `check` and `export` share.

use std::time::{Duration, Instant};

use clap::Args;
use fencepost_fixtures::program::interruption_flag;

use crate::engine::limits::{Limits, resident_bytes};

/// Resource limits. A run that reaches one is cut short and gives no verdict.
#[derive(Debug, Args)]
pub struct LimitArgs {
    /// Stop after this many seconds
    #[arg(long, value_name = "SECONDS")]
    pub time_limit: Option<u64>,
    /// Stop a search that exceeds this many unique states
    #[arg(long, value_name = "STATES")]
    pub state_limit: Option<u64>,
    /// Stop when the process uses more memory than this (Linux only)
    #[arg(long, value_name = "MB", default_value_t = 4096)]
    pub memory_limit: u64,
}

impl LimitArgs {
    /// The limits, counted from now. Ctrl-C ends the runs as well.
    pub(super) fn limits(&self) -> Limits {
        if resident_bytes().is_none() {
            super::warn("the memory limit is not enforced, because this system has no /proc/self/status");
        }
        Limits {
            interrupted: interruption_flag(),
            deadline: self.time_limit.and_then(|seconds| Instant::now().checked_add(Duration::from_secs(seconds))),
            states: self.state_limit,
            memory_bytes: Some(self.memory_limit.saturating_mul(1_000_000)),
        }
    }
}

pub(super) fn threads(asked: Option<u16>) -> usize {
    let processors = || std::thread::available_parallelism().map_or(1, std::num::NonZero::get);
    asked.map_or_else(processors, usize::from)
}
