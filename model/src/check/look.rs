//! The short search that each question of unknown size gets before any gets a long one.
//!
//! A time limit or Ctrl-C then leaves every question with its shallow violations, and a small question with its verdict.

use fencepost_engine::flags::ones;
use fencepost_engine::limits::{Limits, StopReason};
use fencepost_engine::runs::Shortest;

use super::Options;
use super::schedule::Results;

/// The states of a short search. They take about 0.1 seconds in the replication model.
pub(super) const LOOK_STATES: u64 = 100_000;
/// The states of a second one, which is enough for a starter question.
const SECOND_LOOK_STATES: u64 = 1_000_000;

/// The options of a short search. `None` if the user's own limit keeps every search as short.
pub(super) fn options(options: &Options) -> Option<Options> {
    within(options, LOOK_STATES)
}

/// The options of a second short search. It is worth its time only if one large question could use up a time limit.
pub(super) fn second(options: &Options) -> Option<Options> {
    options.limits.deadline.and(within(options, SECOND_LOOK_STATES))
}

fn within(options: &Options, states: u64) -> Option<Options> {
    let limits = Limits { states: Some(states), ..options.limits.clone() };
    options.limits.states.is_none_or(|own| own > states).then(|| Options { limits, ..options.clone() })
}

impl Results {
    pub(super) fn states(&self) -> u64 {
        self.counted.as_ref().map_or(0, |counted| counted.progress.unique)
    }

    /// The properties that have failed, one bit each.
    pub(super) fn failed(&self) -> u64 {
        self.counted.as_ref().map_or(0, |counted| counted.failed)
    }

    /// True if a longer search could say more.
    pub(super) fn is_open(&self) -> bool {
        matches!(self.cut(), Some(StopReason::States | StopReason::Memory))
    }

    /// Adds the shortest counterexamples that the short search before this one has found for properties other than `rows`.
    pub(super) fn add_others(&mut self, look: &Self, rows: u64) {
        let Some(counted) = &mut self.counted else { return };
        for property in ones(!rows & !counted.failed) {
            if look.shortest.get(&property).is_some_and(|found| found.path.is_some() && found.cut.is_none()) {
                counted.failed |= 1 << property;
                self.shortest.extend(look.shortest.get(&property).map(|found| (property, found.clone())));
                self.narrated.extend(look.narrated.get(&property).map(|steps| (property, steps.clone())));
            }
        }
    }

    /// Adds the time of the short search before this one. If a limit has ended this one, also adds what that has found.
    pub(super) fn add_look(&mut self, mut look: Self) {
        self.seconds += look.seconds;
        let got_further = look.states() > self.states();
        let Some((own, other)) = self.counted.as_mut().zip(look.counted).filter(|(own, _)| own.cut.is_some()) else {
            return;
        };
        own.failed |= other.failed;
        if got_further {
            own.progress = other.progress;
        }
        // A path that comes with a cut is from a random walk.
        let worth = |found: &Shortest| (found.path.is_some(), found.cut.is_none());
        for (property, found) in look.shortest {
            if self.shortest.get(&property).is_none_or(|own| worth(own) < worth(&found)) {
                self.shortest.insert(property, Shortest { cut: found.cut.and(own.cut), ..found });
                self.narrated.extend(look.narrated.remove_entry(&property));
            }
        }
    }
}
