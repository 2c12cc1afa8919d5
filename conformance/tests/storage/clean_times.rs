//! The times at which the parts of a log were first cleaned.

use fencepost_reference::storage::clean_times::CleanTimes;
use fencepost_reference::storage::names::{Millis, Offset};
use fencepost_reference::storage::rules::Removal;

#[test]
fn a_single_pair_restarts_the_retention_and_a_list_keeps_the_first_time() {
    let mut pair = CleanTimes::default();
    let mut list = CleanTimes::default();
    for (end, time) in [(3, 10), (5, 20)] {
        pair.add(Offset(end), Millis(time), Removal::CheckpointPair);
        list.add(Offset(end), Millis(time), Removal::CheckpointList);
    }
    assert_eq!((pair.since(Offset(2)), list.since(Offset(2))), (Some(Millis(20)), Some(Millis(10))));
    assert_eq!((pair.since(Offset(4)), list.since(Offset(4))), (Some(Millis(20)), Some(Millis(20))));
    assert_eq!((pair.since(Offset(5)), list.since(Offset(5))), (None, None));
}
