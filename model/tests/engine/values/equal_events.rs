//! The order in which a review compares two designs after the same events.

use fencepost_engine::comparison::Timing;
use fencepost_model::testing::hunt::equal_events::{Ladder, MOST_STATES, Point};
use std::collections::BTreeSet;

/// The points of the comparisons in a race, in their order.
fn order(mut ladder: Ladder, acts: &dyn Fn(&Point) -> bool) -> Vec<Point> {
    let mut all = Vec::new();
    while let Some(rung) = ladder.take() {
        ladder.finish(&rung, 1000, acts(&rung.point));
        all.extend((rung.timing == Timing::Any).then_some(rung.point));
    }
    all
}

#[test]
fn every_combination_of_a_size_comes_once_and_an_idle_seed_gets_no_fault() {
    let all = order(Ladder::new(1, 1, vec![1, 2]), &|_| false);
    assert_eq!(all.iter().collect::<BTreeSet<_>>().len(), all.len());
    assert_eq!(all.len(), 2 * 3 + 1);
    assert_eq!(all[0].0, 1, "the seed goes first");
}

#[test]
fn bounds_next_to_an_effect_come_before_the_other_pairs() {
    let all = order(Ladder::new(1, 0, vec![1; 6]), &|point| point.1[5] == 1);
    let pairs: Vec<_> = all.iter().filter(|point| point.1.iter().sum::<usize>() == 2).collect();
    assert!(pairs[..5].iter().all(|point| point.1[5] == 1), "{pairs:?}");
}

#[test]
fn a_graph_that_is_too_large_returns_with_a_higher_limit_until_the_most() {
    let mut ladder = Ladder::new(1, 0, Vec::new());
    let mut limits = Vec::new();
    while let Some(rung) = ladder.take() {
        limits.extend((rung.timing == Timing::Any).then_some(rung.limit()));
        ladder.retry(rung, || false);
    }
    assert!(limits.is_sorted_by(|one, next| one < next) && limits.last() == Some(&MOST_STATES), "{limits:?}");
}
