//! The user's rules and mutant that took no effect in the bounds of a hunt.

use fencepost_engine::limits::Limits;
use fencepost_engine::protocol::Walks;
use fencepost_engine::simulate::Random;
use fencepost_registry::config::Question;

use super::plan::{Change, more_events};
use super::{Hunt, HuntResult};
use crate::question::change::{OwnChange, Reach, own_changes, takes_effect};

/// An effect is sought on these walks in each set of random bounds, or in this many states of a violation's bounds.
const WALKS: Walks = Walks { seed: 0, number: 20, steps: 60 };
const STATES: u64 = 20_000;
/// The number of random sets of bounds.
const DRAWS: u64 = 200;

/// One sentence per change.
pub(super) fn idle_changes(hunt: &Hunt<'_>, outcome: &HuntResult) -> Vec<String> {
    let design = hunt.design();
    let registry = design.diagnoser.registry;
    let limits = Limits { states: Some(STATES), ..design.diagnoser.limits.clone() };
    let shows_effect = |change: &OwnChange, (bounds, reach): (Change, Reach<'_>)| {
        let (question, with) = design.within(bounds)?;
        let Question { base, rules, .. } = change.without.clone();
        let without = registry.compared(&Question { base, rules, ..question }).ok()?;
        takes_effect(&with, &without, reach, &limits).ok()
    };
    let mut changes =
        own_changes(&design.given, &design.config, &|question| registry.compared(question).ok(), registry);
    changes.retain(|change| hunt.policy.needs_effect_of(&change.key));
    changes.retain(|change| places(hunt, outcome).into_iter().all(|place| shows_effect(change, place) != Some(true)));
    changes
        .iter()
        .map(|change| format!("{} took no effect in any search.", change.words.replacen('t', "T", 1)))
        .collect()
}

/// The bounds in which to look, the likeliest first.
fn places<'o>(hunt: &Hunt<'_>, outcome: &'o HuntResult) -> Vec<(Change, Reach<'o>)> {
    let design = hunt.design();
    let added = outcome.entries.iter().filter(|one| one.entry.is_added());
    let differing: Vec<_> = outcome.fixed.iter().chain(added).map(|one| &one.entry).collect();
    let mut all: Vec<_> = differing.iter().map(|entry| (entry.bounds(), Reach::Steps(&entry.case))).collect();
    all.extend(differing.iter().map(|entry| (entry.bounds(), Reach::Bounds)));
    // The comparison of equal events has bounds of its own, which the draws can lack.
    all.extend(outcome.costs.iter().map(|cost| (Change(cost.sides.changed.question().bounds.clone()), Reach::Bounds)));
    for number in 0..DRAWS {
        let (size, levels) = design.plan.draw(&mut Random::new(hunt.options.seed, number), None);
        all.push((design.plan.combine(size, &levels), Reach::Walks(WALKS)));
    }
    all.extend(design.stored.iter().map(|stored| (design.own_bounds(stored), Reach::Bounds)));
    if hunt.options.more_events {
        let events = Change(more_events(design.config.model()));
        let with_events: Vec<_> = all.iter().map(|(bounds, reach)| (bounds.clone().with(&events), *reach)).collect();
        all.extend(with_events);
    }
    all
}
