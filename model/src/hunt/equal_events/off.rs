//! Tries the hunt's small sizes with the events that are otherwise off, such as unclean elections, and then with one
//! fault too.
//!
//! Those events permit losses, so only one harm counts here: a property that the baseline keeps in all of those bounds.

use std::time::Duration;

use fencepost_engine::comparison::{Avoided, Harmful, Timing};
use fencepost_engine::effort;
use fencepost_engine::limits::Limits;

use crate::compare::Sides;
use crate::hunt::blame::Pair;
use crate::hunt::plan::Plan;

/// The limit of the baseline's graph.
const STATES: u64 = 10_000;

impl Pair<'_> {
    /// Compares until that has cost `budget`. Returns the harms, and the cost.
    pub(super) fn broken_with_more_events(
        self,
        budget: Duration,
        limits: &Limits,
    ) -> (Vec<(Sides, Harmful)>, Duration) {
        let mut found = Vec::new();
        let mut spent = Duration::ZERO;
        let Some(events) = self.design.plan.events_left_off() else { return (found, spent) };
        let limits = Limits { states: Some(STATES), ..limits.clone() };
        let Plan { sizes, faults, .. } = &self.design.plan;
        let single = faults.values().filter_map(|levels| levels.first());
        let with_fault = single.flat_map(|fault| sizes.iter().map(move |size| size.clone().with(fault)));
        for bounds in sizes.iter().cloned().chain(with_fault) {
            if spent >= budget {
                break;
            }
            let within = self.design.within(bounds.with(&events));
            let Some(sides) = within.and_then(|(question, _)| self.sides(&question)) else { continue };
            let (outcome, cost) = effort::measured(|| sides.compared(Timing::Any, None, &limits));
            let harms = outcome.into_iter().flat_map(|outcome| outcome.comparison.harms);
            found.extend(harms.filter(|it| it.avoided == Avoided::InTheBounds).map(|it| (sides.clone(), it)));
            spent += cost;
        }
        (found, spent)
    }
}
