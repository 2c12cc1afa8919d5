//! Collects what clients see differently, from the graphs that the comparison of equal events builds anyway.

use std::time::Duration;

use fencepost_engine::comparison::{Difference, differences};
use fencepost_engine::effort;
use fencepost_engine::limits::Limits;

use crate::compare::Outcome;

/// A report lists this many.
const MOST: usize = 3;
/// The shortest differences show in small graphs.
const MOST_STATES: u64 = 50_000;
/// The time for one pair of graphs.
const TIME: Duration = Duration::from_millis(60);

/// The differences between the two graphs of one comparison.
pub(super) fn of(outcome: &Outcome, limits: &Limits) -> Vec<Difference> {
    if !outcome.acts || outcome.states > MOST_STATES {
        return Vec::new();
    }
    effort::within(TIME, || differences(&outcome.baseline, &outcome.changed, limits))
}

/// Keeps the shortest difference of each kind.
pub(super) fn add(known: &mut Vec<Difference>, found: Vec<Difference>) {
    for difference in found {
        match known.iter_mut().find(|one| one.is_like(&difference)) {
            Some(longer) if difference.history.len() < longer.history.len() => *longer = difference,
            Some(_) => {}
            None => known.push(difference),
        }
    }
}

/// Those that a report lists. Another result for the same request says most, and different nouns say more than one.
pub(super) fn most_telling(mut all: Vec<Difference>) -> Vec<Difference> {
    all.sort_by_key(|one| {
        let results = one.with.as_ref().zip(one.without.as_ref());
        (results.is_none_or(|(with, without)| with.result == without.result), one.with.is_none(), one.history.len())
    });
    let noun = |one: &Difference| one.with.as_ref().or(one.without.as_ref()).map(|output| output.noun.clone());
    let mut ranked = Vec::<(usize, Difference)>::new();
    for difference in all {
        let earlier = ranked.iter().filter(|(_, other)| noun(other) == noun(&difference)).count();
        ranked.push((earlier, difference));
    }
    ranked.sort_by_key(|(earlier, _)| *earlier);
    ranked.into_iter().take(MOST).map(|(_, difference)| difference).collect()
}
