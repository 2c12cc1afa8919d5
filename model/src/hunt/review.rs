//! The comparison that follows the searches of both sides, and its share of the time.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::time::{Duration, Instant};

use fencepost_engine::assertion::FailedAssertion;
use fencepost_engine::effort;
use fencepost_engine::limits::{Limits, StopReason};

use super::equal_events::EqualEvents;
use super::{Entry, Hunt};

/// The experiments that decide whether a violation is fixed get this much besides the hunt's effort. So do those that decide
/// whether one is added.
const DECIDING_TIME: Duration = Duration::from_secs(4);
/// The same for the comparison of equal events.
const COMPARING_TIME: Duration = Duration::from_secs(1);
/// Without an effort, each kind of those experiments gets one part in this many of the time that the searches have left.
const DECIDING_SHARE: u32 = 4;

#[derive(Default)]
pub(super) struct Review {
    /// The baseline's violations that the change fixes, or for which that is undecided.
    pub(super) fixed: Vec<Entry>,
    /// `None` if the hunt has ended early, or if the change consists of settings.
    pub(super) equal_events: Option<EqualEvents>,
    /// The counted work.
    pub(super) spent: Duration,
}

impl Hunt<'_> {
    /// It counts its work, so it needs a thread of its own. `is_whole` is false if the searches have ended early.
    pub(super) fn review(&self, baseline: &Self, is_whole: bool) -> Review {
        effort::set_prices(self.plan.prices());
        match catch_unwind(AssertUnwindSafe(|| self.run_experiments(baseline, is_whole))) {
            Ok(review) => review,
            Err(panic) => {
                self.panicked("the comparison with the baseline", Some(FailedAssertion::of(&*panic)));
                Review::default()
            }
        }
    }

    fn run_experiments(&self, baseline: &Self, is_whole: bool) -> Review {
        let limits = &self.options.limits;
        let left = limits.deadline.map_or_default(|end| end.saturating_duration_since(Instant::now()));
        let deciding = match self.options.effort {
            Some(effort) => effort + DECIDING_TIME,
            None => (left / DECIDING_SHARE).max(DECIDING_TIME),
        };
        // A hunt that has ended early claims no fix.
        let crediting = match self.options.effort {
            _ if !is_whole => Duration::ZERO,
            Some(effort) if self.options.is_second => effort,
            _ => deciding,
        };
        let untimed = Limits { deadline: None, ..limits.clone() };
        let (fixed, decided) = effort::measured(|| self.compare_with(baseline, crediting, deciding, &untimed));
        let equal_events = if is_whole { self.compare_in_time(baseline) } else { None };
        self.note_sooner(baseline);
        let compared = equal_events.as_ref().map_or_default(|one| one.spent);
        Review { fixed, equal_events, spent: decided + compared }
    }

    fn compare_in_time(&self, baseline: &Self) -> Option<EqualEvents> {
        let limits = &self.options.limits;
        let Some(effort) = self.options.effort else {
            let deadline = limits.deadline.map(|end| end.max(Instant::now() + COMPARING_TIME));
            return self.compare_events(baseline, Duration::MAX, &Limits { deadline, ..limits.clone() });
        };
        let equal_events = self.compare_events(baseline, effort + COMPARING_TIME, limits)?;
        if limits.stopped() == Some(StopReason::Time) {
            self.out_of_time();
        }
        Some(equal_events)
    }
}
