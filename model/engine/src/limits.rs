//! The time, state and memory limits of a search.
//!
//! Stateright has its own limits, but a search that reaches one reports that it is complete. So every search uses
//! these instead. A search that reaches one is *cut short*, whatever it found.

use std::fmt;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Instant;

use serde::{Deserialize, Serialize};

use crate::path::Indices;

/// The reason why a search stopped before it was complete.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, schemars::JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum StopReason {
    /// The user pressed Ctrl-C.
    Interrupted,
    /// The time limit expired.
    Time,
    /// The search found more unique states than the limit allows.
    States,
    /// The process used more memory than the limit allows.
    Memory,
    /// The protocol's code panicked, which is a bug in the model.
    Panicked,
}

impl fmt::Display for StopReason {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Self::Interrupted => "interrupted",
            Self::Time => "time limit",
            Self::States => "state limit",
            Self::Memory => "memory limit",
            Self::Panicked => "the model panicked",
        })
    }
}

/// The resource limits of a command, and the flag that Ctrl-C sets. `None` means no limit.
#[derive(Clone, Debug, Default)]
pub struct Limits {
    /// The signal handler sets this flag on Ctrl-C.
    pub interrupted: Arc<AtomicBool>,
    /// The time at which the command must stop.
    pub deadline: Option<Instant>,
    /// The maximum number of unique states per search.
    pub states: Option<u64>,
    /// The maximum resident memory of the process, in bytes.
    pub memory_bytes: Option<u64>,
}

impl Limits {
    /// Returns the limit that has been reached, if any, given that the search has found `unique` states.
    #[must_use]
    pub fn reached(&self, unique: u64) -> Option<StopReason> {
        self.stopped().or(self.exceeded(unique)).or_else(|| {
            let limit = self.memory_bytes?;
            (resident_bytes()? > limit).then_some(StopReason::Memory)
        })
    }

    /// Checks only the signal, the clock and the counted work, which is cheap.
    #[must_use]
    pub fn stopped(&self) -> Option<StopReason> {
        if self.interrupted.load(Ordering::Relaxed) {
            return Some(StopReason::Interrupted);
        }
        let is_late = self.deadline.is_some_and(|deadline| Instant::now() >= deadline);
        (is_late || super::effort::is_used_up()).then_some(StopReason::Time)
    }

    /// Checks only the state limit.
    ///
    /// It also applies to a finished search. Otherwise the result would depend on whether the search finished between
    /// two checks.
    #[must_use]
    pub fn exceeded(&self, unique: u64) -> Option<StopReason> {
        self.states.is_some_and(|limit| unique > limit).then_some(StopReason::States)
    }
}

/// Returns the resident memory of the process in bytes, or `None` if the system does not report it.
#[must_use]
pub fn resident_bytes() -> Option<u64> {
    memory_stats::memory_stats().map(|stats| stats.physical_mem as u64)
}

/// Returns the peak resident memory of the process in bytes. Only Linux reports it.
#[must_use]
pub fn peak_bytes() -> Option<u64> {
    let status = std::fs::read_to_string("/proc/self/status").ok()?;
    let line = status.lines().find_map(|line| line.strip_prefix("VmHWM:"))?;
    let kibibytes: u64 = line.split_whitespace().next()?.parse().ok()?;
    Some(kibibytes * 1024)
}

/// The counters of a search.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Progress {
    /// The number of distinct states found.
    pub unique: u64,
    /// The number of states generated, including duplicates and the initial state. This is the number of transitions
    /// plus one.
    pub generated: u64,
    /// The number of states on the longest path so far. Random walks count steps instead.
    pub depth: u64,
}

/// Receives the progress of one search.
pub trait Observer: Sync {
    /// Called periodically, and once when the search ends.
    fn progress(&self, progress: Progress);

    /// Called as soon as the search has a counterexample for the property with this index. A search that starts again with
    /// another engine does not repeat the call. Stateright's checkers do not make it.
    fn violation(&self, property: usize, path: &Indices) {
        let _ = (property, path);
    }

    /// Like [`Self::violation`], for a random walk beside the search. That call follows if the search gets far enough.
    fn sampled_violation(&self, property: usize, path: &Indices) {
        let _ = (property, path);
    }
}

/// An [`Observer`] that ignores all progress.
#[derive(Clone, Copy, Debug)]
pub struct Silent;

impl Observer for Silent {
    fn progress(&self, _: Progress) {}
}
