//! Follows a transaction marker from round to round until it is removed (docs/protocols/compaction.md 3.2).

use fencepost_reference::storage::names::{Millis, Offset, ProducerEpoch};

use super::log::Log;

const P: (i64, i16) = (7, 0);

/// Writes a one-record transaction and a newer record with the same key. The producer then expires, so no empty batch
/// is kept.
fn superseded(commit: bool) -> Log {
    let mut log = Log::kafka();
    log.append_in(P, &[("k", Some("old"))]);
    log.end(P, commit);
    log.value("k", "new");
    log.value("z", "1");
    log.roll();
    log.expire(P.0);
    log
}

/// Appends and rolls a new record, because a round does nothing without dirty data.
fn more(log: &mut Log) {
    log.value("more", "1");
    log.roll();
}

#[test]
fn a_marker_outlives_the_data_of_its_transaction_by_two_rounds() {
    for commit in [true, false] {
        let mut log = superseded(commit);
        // The first round removes the data. The marker stays, without a delete horizon.
        log.clean_at(5000);
        assert_eq!((log.has(0), log.has(1), log.horizon(1)), (false, true, None));
        assert_eq!(log.aborted().len(), usize::from(!commit), "the entry stays as long as this pass saw data");
        // The second round finds no data, so it sets the horizon and removes the index entry.
        more(&mut log);
        log.clean_at(6000);
        assert_eq!((log.has(1), log.horizon(1)), (true, Some(6100)));
        assert!(log.aborted().is_empty());
        // A round before the horizon keeps the marker.
        more(&mut log);
        log.clean_at(6099);
        assert_eq!((log.has(1), log.horizon(1)), (true, Some(6100)));
        // A round at the horizon removes it.
        more(&mut log);
        log.clean_at(6100);
        assert!(!log.has(1) && !log.batches_at().contains(&1));
    }
}

#[test]
fn the_marker_of_an_empty_transaction_is_removed_one_round_earlier() {
    let mut log = Log::kafka();
    log.end(P, true);
    log.expire(P.0);
    log.value("k", "v");
    log.roll();
    log.clean_at(5000);
    assert_eq!(log.horizon(0), Some(5100));
    more(&mut log);
    log.clean_at(5100);
    assert!(!log.batches_at().contains(&0));
}

#[test]
fn an_empty_batch_kept_for_its_producer_also_keeps_the_marker() {
    let mut log = Log::kafka();
    log.append_in(P, &[("k", Some("old"))]);
    log.end(P, true);
    log.value("k", "new");
    log.roll();
    for now in [5000, 6000, 7000] {
        log.clean_at(now);
        assert!(log.batches_at().contains(&0) && !log.has(0), "an empty batch holds the last sequence");
        assert_eq!((log.has(1), log.horizon(1)), (true, None));
        more(&mut log);
    }
    // After the producer expires, one cleaning round removes the empty batch but still counts it as data. The next
    // round sets the marker's delete horizon.
    log.expire(P.0);
    log.clean_at(8000);
    assert_eq!((log.batches_at().contains(&0), log.horizon(1)), (false, None));
    more(&mut log);
    log.clean_at(9000);
    assert_eq!(log.horizon(1), Some(9100));
}

// Under transaction protocol 2 (KIP-890), the marker has the bumped epoch, so it is kept instead of the data batch.
#[test]
fn a_marker_with_a_bumped_epoch_is_emptied_and_kept_while_that_epoch_is_current() {
    let mut log = Log::kafka();
    log.append_in(P, &[("k", Some("old"))]);
    log.end((7, 1), true);
    log.value("k", "new");
    log.roll();
    assert!(log.producers.values().all(|last| last.last_data_offset.is_none()));
    log.clean_at(5000);
    assert!(!log.batches_at().contains(&0), "no data batch of the epoch in force");
    more(&mut log);
    log.clean_at(6000);
    more(&mut log);
    log.clean_at(6100);
    let emptied = |log: &Log| log.dump().into_iter().find(|batch| batch.first == 1).map(|batch| batch.records.len());
    assert_eq!(emptied(&log), Some(0));
    more(&mut log);
    log.clean_at(9000);
    assert_eq!(emptied(&log), Some(0));
    // Once the producer has a newer epoch, the emptied marker is removed.
    for last in log.producers.values_mut() {
        last.producer_epoch = ProducerEpoch(2);
    }
    more(&mut log);
    log.clean_at(9000);
    assert_eq!(emptied(&log), None);
}

// Regression test for KAFKA-17076 and KAFKA-20452.
#[test]
fn the_batch_that_ends_at_the_high_watermark_leaves_its_header() {
    let mut log = Log::kafka();
    log.value("k", "v");
    log.tombstone("k");
    log.roll();
    log.clean_at(5000);
    log.first_dirty = Offset(0);
    log.clean_at(5100);
    assert_eq!(log.batches_at(), [1]);
    assert!(log.records().is_empty());
    // Once the high watermark advances, the empty batch is removed.
    more(&mut log);
    log.clean_at(5100);
    assert_eq!(log.batches_at(), [2]);
}

#[test]
fn a_marker_survives_the_round_that_stamps_it_even_with_zero_retention() {
    let mut log = superseded(true);
    log.delete_retention = Millis(0);
    log.clean_at(5000);
    more(&mut log);
    log.clean_at(5000);
    assert_eq!(log.horizon(1), Some(5000));
    more(&mut log);
    log.clean_at(5000);
    assert!(!log.has(1));
}
