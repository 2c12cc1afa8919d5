//! Tests of `verify_log::transactions`.

use fencepost_conformance::testing::verify_log::{Check, Transactions};

fn data(transactions: &mut Transactions, producer: i64, epoch: i16, offset: i64) -> Option<Check> {
    transactions.data(producer, epoch, (offset, offset), 1, std::iter::empty()).map(|(rule, ..)| rule)
}

#[test]
fn emptying_a_marker_before_its_data_is_removed_is_a_violation() {
    let mut log = Transactions::default();
    assert_eq!(data(&mut log, 7, 0, 3), None);
    assert_eq!(log.emptied_marker(7, 4).map(|(rule, ..)| rule), Some(Check::S8));
    assert_eq!(log.emptied_marker(7, 4), None, "a marker without data may be emptied");
}

#[test]
fn data_with_a_later_epoch_shows_that_an_open_transaction_lost_its_marker() {
    let mut log = Transactions::default();
    assert_eq!(data(&mut log, 7, 0, 3), None);
    assert_eq!(data(&mut log, 7, 0, 4), None);
    assert_eq!(data(&mut log, 7, 1, 5), Some(Check::S8));
}

#[test]
fn an_open_transaction_below_the_checkpoint_has_lost_its_marker() {
    let mut log = Transactions::default();
    data(&mut log, 7, 0, 3);
    assert_eq!(log.end(Some(4)).len(), 1);
    assert_eq!(log.end(Some(3)), []);
    assert_eq!(log.end(None), []);
}

#[test]
fn aborted_records_need_an_index_entry_and_an_entry_needs_a_marker() {
    let mut log = Transactions::default();
    data(&mut log, 7, 0, 3);
    assert_eq!(log.abort(7, 4, false).map(|(rule, ..)| rule), Some(Check::S9));
    assert_eq!(log.end_of_segment([(7, 4)].into_iter()), []);
    assert_eq!(log.end_of_segment([(7, 4)].into_iter()).len(), 1, "the marker was in the segment before");
}

#[test]
fn a_commit_returns_the_keys_of_its_transaction_once() {
    let mut log = Transactions::default();
    log.data(7, 0, (3, 3), 1, std::iter::once((Box::from(&b"k"[..]), 3)));
    assert_eq!(log.commit(7), [(Box::from(&b"k"[..]), 3)]);
    assert_eq!(log.commit(7), []);
}
