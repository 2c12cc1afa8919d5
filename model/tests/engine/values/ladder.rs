//! The order in which a hunt searches its bounds.

use fencepost_model::testing::hunt::{Ladder, Rung};
use std::time::Duration;

#[test]
fn a_combination_waits_for_all_its_subsets() {
    let mut ladder = Ladder::new(1, vec![1, 2]);
    let mut order = Vec::new();
    while let Some(rung) = ladder.take() {
        order.push(rung.point.1.clone());
        if rung.point.1 == [0, 2] {
            assert!(!ladder.is_complete(0));
            ladder.skip(&rung);
        } else {
            ladder.finish(&rung, Duration::ZERO);
        }
    }
    assert_eq!(order, [[0, 0], [0, 1], [1, 0], [1, 1], [0, 2]]);
    assert!(ladder.is_done());
}

#[test]
fn the_opening_has_every_set_of_up_to_three_kinds_on_the_first_size() {
    let mut ladder = Ladder::new(2, vec![2; 6]);
    while let Some(rung) = ladder.take_opening() {
        assert!(!ladder.has_finished_opening());
        ladder.finish(&rung, Duration::ZERO);
    }
    assert_eq!(ladder.exhausted().count(), 1 + 6 + 15 + 20);
    assert!(ladder.has_finished_opening() && !ladder.is_complete(0));
}

#[test]
fn a_slow_single_fault_does_not_wait_for_all_the_fast_sets() {
    let (mut ladder, slow) = (Ladder::new(1, vec![1; 25]), Duration::from_millis(500));
    for _ in 0..1000 {
        let rung = ladder.take().expect("there are millions of sets");
        let needed = if rung.point.1[0] == 1 { slow } else { Duration::from_millis(5) };
        ladder.charge(&rung, needed.min(rung.time()));
        if needed <= rung.time() {
            ladder.finish(&rung, needed);
        } else {
            ladder.add(Rung { estimate: rung.time(), late: true, ..rung });
        }
    }
    assert!(ladder.exhausted().any(|point| point.1[0] == 1));
}
