//! Reproduces bugs from docs/protocols/compaction.md 5.3 under the rules of Kafka 4.4.0, and checks their fixes.

use fencepost_reference::storage::names::Millis;
use fencepost_reference::storage::round::Progress;
use fencepost_reference::storage::rules::{IndexFilter, Removal, Rules, Stamping};

use super::log::Log;

/// Sets up the early delete horizon bug (docs/findings/early-stamp.md). The offset map holds one key, so the first
/// cleaning round adds a value to it but not the tombstone that follows.
fn early_stamp(rules: Rules) -> Log {
    let mut log = Log::new(rules);
    log.map = 1;
    log.value("k", "v");
    log.tombstone("k");
    log.value("z", "1");
    log.roll();
    assert_eq!(log.clean_at(5000), 1);
    log
}

#[test]
fn n1_an_unmapped_tombstone_is_stamped_while_the_old_value_remains() {
    let mut log = early_stamp(Rules::kafka_4_4());
    assert_eq!((log.has(0), log.horizon(1)), (true, Some(5100)));
    assert_eq!(log.clean_at(5100), 2);
    assert!(!log.has(0) && !log.has(1), "value and tombstone went in one round: nobody had time to see the deletion");
}

#[test]
fn n1_is_fixed_by_stamping_only_mapped_batches() {
    let mut log = early_stamp(Rules { stamping: Stamping::OnlyIfMapped, ..Rules::kafka_4_4() });
    assert_eq!((log.has(0), log.horizon(1)), (true, None));
    assert_eq!(log.clean_at(5100), 2);
    assert_eq!((log.has(0), log.has(1), log.horizon(1)), (false, true, Some(5200)));
    log.clean_at(5199);
    assert!(log.has(1));
    log.value("y", "1");
    log.roll();
    log.clean_at(5200);
    assert!(!log.has(1));
}

#[test]
fn n1_also_occurs_within_one_batch_and_the_round_reports_its_progress() {
    let mut log = Log::kafka();
    log.map = 1;
    log.append(&[("k", Some("v")), ("k", None)]);
    log.roll();
    log.clean_at(5000);
    assert_eq!((log.has(0), log.horizon(0)), (true, Some(5100)));
    let base = log.segments[0].base;
    let all = [Progress::MapSegment(base), Progress::MapChunk(base, 0), Progress::RecopyChunk(base, 0)];
    assert_eq!(log.checks, all);
}

/// Sets up the stale abort entry bug (docs/findings/stale-abort-entry.md). The offset map holds one key, so the first
/// cleaning round ends just after an ABORT marker.
fn stale_abort_entry(rules: Rules, second_epoch: i16, indexed: bool) -> Log {
    let mut log = Log::new(rules);
    log.map = 1;
    log.indexed = indexed;
    log.value("k", "v");
    log.append_in((7, 0), &[("x", Some("1"))]);
    log.end((7, second_epoch), false);
    log.append_in((7, second_epoch), &[("k", None)]);
    log.end((7, 2 * second_epoch), true);
    log.roll();
    assert_eq!(log.clean_at(5000), 3);
    log
}

#[test]
fn n2_a_committed_tombstone_counts_as_aborted_and_the_deleted_key_comes_back() {
    // Under transaction protocol 1 the epoch stays the same. Under protocol 2 each marker bumps it.
    for raised in [0, 1] {
        let mut log = stale_abort_entry(Rules::kafka_4_4(), raised, true);
        assert_eq!(log.horizon(3), Some(5100), "N1 starts the clock in the first round");
        assert_eq!(log.clean_at(5100), 5);
        assert_eq!(log.outcome.map(|outcome| outcome.map_entries), Some(0));
        assert_eq!((log.has(0), log.has(3)), (true, false));
        for now in [9000, 9900] {
            log.value("y", "1");
            log.roll();
            log.clean_at(now);
        }
        assert!(log.has(0), "the first dirty offset is past the tombstone: no later round looks again");
    }
}

#[test]
fn n2_is_fixed_by_ignoring_aborts_below_the_first_dirty_offset_while_mapping() {
    let repaired = Rules { index_filter: IndexFilter::FirstDirty, ..Rules::kafka_4_4() };
    for raised in [0, 1] {
        let mut log = stale_abort_entry(repaired, raised, true);
        assert_eq!(log.clean_at(5100), 5);
        assert_eq!(log.outcome.map(|outcome| outcome.map_entries), Some(1));
        assert!(!log.has(0));
    }
}

#[test]
fn n2_does_not_occur_if_mapping_starts_reading_before_the_marker() {
    let mut log = stale_abort_entry(Rules::kafka_4_4(), 0, false);
    assert_eq!(log.clean_at(5100), 5);
    assert!(!log.has(0), "from the first byte of the segment the marker is read, and ends the transaction");
}

#[test]
fn n2_still_occurs_one_round_later_if_only_n1_is_fixed() {
    let mut log = stale_abort_entry(Rules { stamping: Stamping::OnlyIfMapped, ..Rules::kafka_4_4() }, 0, true);
    assert_eq!((log.clean_at(5100), log.horizon(3)), (5, Some(5200)));
    log.value("y", "1");
    log.roll();
    log.clean_at(5200);
    assert_eq!((log.has(0), log.has(3)), (true, false));
}

#[test]
fn n9_a_horizon_that_overflows_is_never_set_so_the_tombstone_stays() {
    let mut log = Log::kafka();
    log.delete_retention = Millis(i64::MAX);
    log.tombstone("k");
    log.value("z", "1");
    log.roll();
    for now in [5000, 9000, i64::MAX] {
        log.clean_at(now);
        assert_eq!((log.has(0), log.horizon(0)), (true, None));
        log.value("y", "1");
        log.roll();
    }
}

/// Cleans a small partition nine times, merging each new segment into its only clean one. Returns true if the tombstone
/// survives.
fn small_partition(rules: Rules) -> bool {
    let mut log = Log::new(rules);
    log.tombstone("k");
    log.roll();
    for day in 1..10 {
        log.clean_at(5000 + 1000 * day);
        log.value("more", "1");
        log.roll();
    }
    log.has(0)
}

#[test]
fn kafka_8522_expiry_by_modification_time_keeps_a_tombstone_in_a_small_log_forever() {
    assert!(small_partition(Rules::kafka_3_0()));
    assert!(!small_partition(Rules::kafka_4_4()));
}

/// Cleans an old tombstone for the first time at 200,000, and then runs a round every 100 ms. Returns the time of its
/// removal.
fn removed_after(rules: Rules) -> Option<i64> {
    let mut log = Log::new(rules);
    log.delete_retention = Millis(24_000);
    log.segment_bytes = 200;
    log.now = Millis(100_000);
    log.value("k", "v");
    log.now = Millis(101_000);
    log.tombstone("k");
    log.roll();
    log.now = Millis(199_000);
    log.value("large", &"x".repeat(300));
    log.roll();
    log.clean_at(200_000);
    assert!(!log.has(0) && log.has(1));
    (1..400).map(|tenth| 200_000 + 100 * tenth).find(|now| {
        log.now = Millis(*now);
        log.value("more", "1");
        log.roll();
        log.clean_at(*now);
        !log.has(1)
    })
}

#[test]
fn kafka_4545_expiry_by_modification_time_can_remove_a_tombstone_right_after_its_first_round() {
    assert_eq!(removed_after(Rules::kafka_3_0()), Some(200_100));
    assert_eq!(removed_after(Rules::kafka_4_4()), Some(224_000));
}

#[test]
fn with_horizons_only_for_tombstones_markers_still_expire_by_modification_time() {
    let rules = Rules { markers: Removal::SegmentMtime, ..Rules::kafka_4_4() };
    let mut log = Log::new(rules);
    log.end((7, 0), true);
    log.expire(7);
    log.tombstone("k");
    log.roll();
    for now in [5000, 6000, 7000] {
        log.clean_at(now);
        assert!(log.has(0) && log.horizon(0).is_none());
        log.value("more", "1");
        log.roll();
    }
    assert!(!log.has(1));
}
