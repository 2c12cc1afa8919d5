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

/// A difference, and the changed design within the bounds that show it.
pub(crate) struct FoundDifference {
    pub(crate) difference: Difference,
    pub(crate) configuration: String,
}

/// The differences between the two graphs of one comparison.
pub(super) fn of(outcome: &Outcome, limits: &Limits) -> Vec<Difference> {
    if !outcome.acts || outcome.states > MOST_STATES {
        return Vec::new();
    }
    effort::within(TIME, || differences(&outcome.baseline, &outcome.changed, limits))
}

/// Keeps the shortest difference of each kind.
pub(super) fn add(known: &mut Vec<FoundDifference>, differences: Vec<Difference>, configuration: &str) {
    for difference in differences {
        let found = FoundDifference { difference, configuration: configuration.to_owned() };
        match known.iter_mut().find(|one| one.difference.is_like(&found.difference)) {
            Some(longer) if found.difference.history.len() < longer.difference.history.len() => *longer = found,
            Some(_) => {}
            None => known.push(found),
        }
    }
}

/// Those that a report lists. Another result for the same request says most, and different nouns say more than one.
pub(super) fn most_telling(mut all: Vec<FoundDifference>) -> Vec<FoundDifference> {
    all.sort_by_key(|FoundDifference { difference: one, .. }| {
        let results = one.with.as_ref().zip(one.without.as_ref());
        (results.is_none_or(|(with, without)| with.result == without.result), one.with.is_none(), one.history.len())
    });
    let noun = |FoundDifference { difference: one, .. }: &FoundDifference| {
        one.with.as_ref().or(one.without.as_ref()).map(|output| output.noun.clone())
    };
    let mut ranked = Vec::<(usize, FoundDifference)>::new();
    for difference in all {
        let earlier = ranked.iter().filter(|(_, other)| noun(other) == noun(&difference)).count();
        ranked.push((earlier, difference));
    }
    ranked.sort_by_key(|(earlier, _)| *earlier);
    ranked.into_iter().take(MOST).map(|(_, difference)| difference).collect()
}
