//! A hunt's one budget, and the share that each phase gets.
//!
//! With an effort, the budget is counted work (see [`effort`](fencepost_engine::effort)), and every share is a multiple of
//! that effort. Otherwise it is the time until the deadline. What a phase leaves unused goes to the next one.

use std::time::{Duration, Instant};

use super::Options;
use super::blame::Pair;

/// The shares of the phases with an effort, in quarters of it.
const QUARTERS: [u32; 4] = [4, 1, 11, 20];
/// Their shares of a time limit, in eighths of it, if the change has rules, and if it has only settings.
const EIGHTHS: [u32; 4] = [3, 1, 3, 1];
const EIGHTHS_FOR_SETTINGS: [u32; 4] = [6, 1, 0, 1];
/// A phase that starts after the time limit still gets this much of its share, because the hunt needs its evidence.
const OVERTIME: Duration = Duration::from_secs(1);

/// In their order.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Phase {
    /// The searches in the user's design.
    Design,
    Baseline,
    EqualEvents,
    /// The long experiments that decide whether a violation is fixed or added. Most reviews need none.
    Deciding,
}

/// What one phase may use.
#[derive(Clone, Copy)]
pub(super) struct Share {
    pub(super) time: Duration,
    /// True if that is counted work. The deadline then cuts the hunt short, and is otherwise the phase's normal end.
    pub(super) is_counted: bool,
    pub(super) deadline: Option<Instant>,
}

impl Share {
    pub(super) fn effort(self) -> Option<Duration> {
        self.is_counted.then_some(self.time)
    }
}

/// The result of a phase.
pub(super) trait Spent {
    /// Its counted work.
    fn spent(&self) -> Duration;
}

pub(super) struct Budget {
    shares: [Duration; 4],
    is_counted: bool,
    deadline: Option<Instant>,
    unused: Duration,
    /// The counted work so far.
    spent: Duration,
}

impl Budget {
    pub(super) fn new(options: &Options, pair: Option<Pair<'_>>) -> Self {
        let deadline = options.limits.deadline;
        let time = deadline.map_or(Duration::MAX, |end| end.saturating_duration_since(Instant::now()));
        let shares = match (options.effort, pair) {
            (Some(effort), _) => QUARTERS.map(|quarters| effort * quarters / 4),
            (None, None) => [time, Duration::ZERO, Duration::ZERO, Duration::ZERO],
            (None, Some(pair)) if pair.has_same_events() => EIGHTHS.map(|eighths| time / 8 * eighths),
            (None, Some(_)) => EIGHTHS_FOR_SETTINGS.map(|eighths| time / 8 * eighths),
        };
        Self { shares, is_counted: options.effort.is_some(), deadline, unused: Duration::ZERO, spent: Duration::ZERO }
    }

    /// Runs a phase. It keeps its whole share even if an earlier phase has overspent, as the stored paths can.
    pub(super) fn spend<T: Spent>(&mut self, phase: Phase, work: impl FnOnce(Share) -> T) -> T {
        let start = Instant::now();
        let share = self.share(phase, start);
        let result = work(share);
        let used = if self.is_counted { result.spent() } else { start.elapsed() };
        self.unused = share.time.saturating_sub(used);
        self.spent += result.spent();
        result
    }

    fn share(&self, phase: Phase, now: Instant) -> Share {
        let own = self.shares[phase as usize];
        let time = own.saturating_add(self.unused);
        let Some(end) = self.deadline.filter(|_| !self.is_counted) else {
            return Share { time, is_counted: self.is_counted, deadline: self.deadline };
        };
        let time = time.min(end.saturating_duration_since(now)).max(own.min(OVERTIME));
        Share { time, is_counted: false, deadline: now.checked_add(time) }
    }

    pub(super) fn spent(&self) -> Duration {
        self.spent
    }
}
