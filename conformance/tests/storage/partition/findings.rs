//! Reproduces compaction bugs that this project found in Kafka 4.4.0, and checks their fixes. The tests are named after
//! the bugs' ids in docs/protocols/compaction.md 5.3.

use fencepost_reference::storage::batch_builder::{BatchBuilder, BatchHeader};
use fencepost_reference::storage::log::Log;
use fencepost_reference::storage::log_config::LogConfig;
use fencepost_reference::storage::log_error::{AppendError, LogError};
use fencepost_reference::storage::log_read::Isolation::{Committed, Uncommitted};
use fencepost_reference::storage::names::{Offset, ProducerEpoch, ProducerId};
use fencepost_reference::storage::partition::RoundEnd;
use fencepost_reference::storage::producer_append::{AppendOrigin, TransactionProtocol};
use fencepost_reference::storage::round::Progress;
use fencepost_reference::storage::rules::{CheckpointClamp, Rules};

use super::support::{Driven, Producer, config, record};

const RULES: [Rules; 2] = [Rules::kafka_4_4(), Rules::repaired()];

#[test]
fn n1_an_unmapped_tombstone_gets_its_horizon_while_the_old_value_is_readable() {
    for (rules, told) in RULES.into_iter().zip([false, true]) {
        let mut driven = Driven::new(rules, 1);
        driven.put("k", Some("v"));
        driven.put("k", None);
        assert_eq!(driven.clean_all(), (0, 1, 1));
        let tombstone = if told { "1-1 1:k=null" } else { "1-1 h=5100 1:k=null" };
        assert_eq!(driven.batches(), ["0-0 0:k=v", tombstone]);
        driven.clock(5099);
        assert_eq!(driven.texts(0, Uncommitted)[0], "0:k=v", "a reader that starts 1 ms before the horizon");
        driven.clock(5100);
        assert_eq!(driven.clean().cleaned_to, Offset(2));
        let rest: &[&str] = if told { &["1:k=null"] } else { &[] };
        assert_eq!(driven.texts(1, Uncommitted), rest, "what the reader is told 1 ms later");
    }
}

fn n2(rules: Rules, protocol: TransactionProtocol, config: LogConfig) -> Vec<String> {
    let mut driven = Driven::new(rules, 1);
    driven.partition.set_config(config);
    let mut p = Producer::new(7, protocol);
    driven.put("k", Some("v"));
    driven.put_as(&mut p, "x", Some("1")).expect("appended");
    driven.end(&mut p, false);
    driven.put_as(&mut p, "k", None).expect("appended");
    driven.end(&mut p, true);
    driven.settle();
    assert_eq!(driven.committed(), ["0:k=v", "3:k=null"]);
    driven.clean();
    driven.clock(5100);
    driven.clean();
    for now in [9000, 9900] {
        driven.clock(now);
        driven.put(&format!("filler{now}"), Some("1"));
        driven.settle();
        driven.round();
    }
    driven.committed().into_iter().filter(|line| line.contains(":k=")).collect()
}

#[test]
fn n2_a_stale_abort_entry_permanently_restores_a_deleted_key() {
    for protocol in [TransactionProtocol::One, TransactionProtocol::Two] {
        assert_eq!(n2(Rules::kafka_4_4(), protocol, config()), ["0:k=v"], "{protocol:?}");
        let repaired = n2(Rules::repaired(), protocol, config());
        assert!(!repaired.contains(&"0:k=v".to_owned()), "{protocol:?}: {repaired:?}");
    }
}

#[test]
fn n2_needs_an_index_entry_between_the_marker_and_the_first_dirty_offset() {
    let sparse = LogConfig { index_interval_bytes: 4096, ..config() };
    let left = n2(Rules::kafka_4_4(), TransactionProtocol::One, sparse);
    assert!(!left.contains(&"0:k=v".to_owned()), "{left:?}");
}

/// How the second cleaning round ends early. In both cases its first cleaned segment is swapped in, but the cleaner
/// checkpoint is unchanged.
#[derive(Debug, Clone, Copy)]
enum Ending {
    CrashBeforeTheCheckpoint,
    AbortInTheSecondGroup,
}

/// Producer `p` aborts a transaction. Under protocol 1, its emptied data batch stays as the producer's last, and so
/// does the transaction index entry. A later round swaps segments but does not write its checkpoint, so the first dirty
/// offset ends up inside a segment that has this entry.
fn n2_without_a_full_map(rules: Rules, protocol: TransactionProtocol, ending: Ending) -> Vec<String> {
    let mut driven = Driven::new(rules, 1000);
    driven.partition.set_config(LogConfig { segment_bytes: 1000, ..config() });
    let mut p = Producer::new(7, protocol);
    driven.put_as(&mut p, "x", Some("1")).expect("appended");
    driven.end(&mut p, false);
    driven.put("k", Some("v"));
    driven.clean_all();
    driven.put("y", Some("1"));
    driven.partition.roll().expect("rolled");
    driven.put("large", Some(&"z".repeat(900)));
    driven.settle();
    let mut recopied = 0;
    let mut hook = |_: &mut Log, progress: Progress| {
        recopied += usize::from(matches!(progress, Progress::RecopyChunk(..)));
        let stop = matches!(ending, Ending::AbortInTheSecondGroup) && recopied == 3;
        if stop { Err(LogError::CleaningAborted) } else { Ok(()) }
    };
    let end = match ending {
        Ending::CrashBeforeTheCheckpoint => RoundEnd::WithoutCheckpoint,
        Ending::AbortInTheSecondGroup => RoundEnd::Checkpointed,
    };
    driven.partition.clean_with(&mut hook, end).expect("no file failed");
    let first_dirty = driven.partition.first_dirty().expect("read").expect("written");
    let merged = driven.partition.log().segments().next().expect("a segment").base();
    assert!(merged < first_dirty, "F lies inside of a merged segment");
    let mut driven = match ending {
        Ending::CrashBeforeTheCheckpoint => driven.crash(),
        Ending::AbortInTheSecondGroup => driven,
    };
    driven.put_as(&mut p, "k", None).expect("appended");
    driven.end(&mut p, true);
    driven.clean_all();
    for now in [6000, 7000] {
        driven.clock(now);
        driven.put("y", Some("2"));
        driven.clean_all();
    }
    driven.committed().into_iter().filter(|line| line.contains(":k=")).collect()
}

/// The stale abort entry bug (docs/findings/stale-abort-entry.md) needs no full offset map. It also occurs if a
/// cleaning round swaps segments but does not write its checkpoint.
#[test]
fn n2_needs_no_full_map_where_a_round_loses_its_checkpoint_under_protocol_1() {
    for ending in [Ending::CrashBeforeTheCheckpoint, Ending::AbortInTheSecondGroup] {
        let kafka = n2_without_a_full_map(Rules::kafka_4_4(), TransactionProtocol::One, ending);
        assert_eq!(kafka, ["2:k=v"], "the deleted key is back for good: {ending:?}");
        let repaired = n2_without_a_full_map(Rules::repaired(), TransactionProtocol::One, ending);
        assert_eq!(repaired, [""; 0], "{ending:?}");
        let next_epoch = n2_without_a_full_map(Rules::kafka_4_4(), TransactionProtocol::Two, ending);
        assert_eq!(next_epoch, [""; 0], "protocol 2 keeps the marker instead of the data, and no entry: {ending:?}");
    }
}

/// The delete horizon counts from the start of the cleaning round, but the deleted value stays readable until its
/// segment is replaced.
#[test]
fn n3_a_slow_round_shortens_the_time_that_a_consumer_has_to_see_a_tombstone() {
    let mut driven = Driven::new(Rules::kafka_4_4(), 10);
    driven.put("k", Some("v"));
    driven.put("k", None);
    driven.put("y", Some("1"));
    driven.settle();
    let mut seen = Vec::new();
    let mut hook = |log: &mut Log, progress: Progress| {
        if matches!(progress, Progress::RecopyChunk(..)) {
            // This read stands for a consumer at time 5099. The round still uses its start time of 5000.
            seen = log.read(Offset(0), usize::MAX, Uncommitted)?.batches;
        }
        Ok(())
    };
    driven.partition.clean_with(&mut hook, RoundEnd::Checkpointed).expect("no file failed");
    let first = fencepost_reference::storage::reader::hand_out(&seen, &[], Offset(0), Uncommitted).expect("it reads");
    assert_eq!(first.records.len(), 3, "in the middle of the round the value is there");
    assert_eq!(driven.batches()[0], "1-1 h=5100 1:k=null");
    driven.clock(5100);
    driven.put("z", Some("1"));
    driven.settle();
    driven.clean();
    assert_eq!(driven.texts(1, Uncommitted), ["2:y=1", "3:z=1"]);
}

#[test]
fn n5_a_replay_loses_the_producer_epoch_of_an_emptied_marker() {
    for (rules, fenced) in RULES.into_iter().zip([false, true]) {
        let mut driven = Driven::new(rules, 10);
        let mut p = Producer { epoch: 3, ..Producer::new(7, TransactionProtocol::Two) };
        driven.put_as(&mut p, "k", Some("1")).expect("appended");
        driven.end(&mut p, true);
        driven.put("k", Some("2"));
        driven.clean_all();
        for now in [6000, 7000, 8000] {
            driven.clock(now);
            driven.put("filler", Some("1"));
            driven.clean_all();
        }
        assert_eq!(driven.batches()[0], "1-1 empty marker");
        let epoch = |driven: &Driven| driven.partition.log().producers().producers()[&ProducerId(7)].epoch;
        assert_eq!(epoch(&driven), ProducerEpoch(4));
        let directory = driven.partition.log().directory().to_owned();
        let snapshots = driven.partition.log().producers().snapshots(&*driven.fs).expect("listed");
        for snapshot in snapshots {
            let file = directory.join(format!("{snapshot:020}.snapshot", snapshot = snapshot.0));
            fencepost_reference::storage::fs::FileSystem::remove(&*driven.fs, &file).expect("removed");
        }
        let mut driven = driven.crash();
        assert_eq!(epoch(&driven), ProducerEpoch(if fenced { 4 } else { -1 }));
        let mut zombie = Producer { epoch: 3, ..Producer::new(7, TransactionProtocol::Two) };
        let result = driven.put_as(&mut zombie, "k", Some("zombie"));
        let refused = matches!(result, Err(LogError::Refused(AppendError::InvalidProducerEpoch { .. })));
        assert_eq!(refused, fenced, "{result:?}");
    }
}

#[test]
fn n6_a_client_sends_a_tombstone_that_has_expired_already() {
    for (rules, told) in RULES.into_iter().zip([false, true]) {
        let mut driven = Driven::new(rules, 10);
        driven.put("k", Some("v"));
        let expired = BatchBuilder::new(BatchHeader::plain(Offset(0)))
            .delete_horizon(Some(fencepost_reference::storage::names::Millis(5)))
            .record(record("k", None, driven.partition.now()))
            .build()
            .expect("a batch");
        driven.partition.append_batches(&expired, AppendOrigin::Client).expect("appended");
        driven.put("z", Some("1"));
        driven.clean_all();
        let rest: &[&str] = if told { &["1:k=null", "2:z=1"] } else { &["2:z=1"] };
        assert_eq!(driven.texts(0, Uncommitted), rest);
    }
}

#[test]
fn n8_records_appended_below_the_checkpoint_after_a_truncation_are_never_mapped() {
    // Enable only the fix that lowers the cleaner checkpoint on truncation. The fix for slow rounds would set the
    // tombstone's delete horizon one round later.
    let kafka = Rules::kafka_4_4();
    let clamped = Rules { checkpoint_clamp: CheckpointClamp::Always, ..kafka };
    for (rules, back) in [(kafka, true), (clamped, false)] {
        let mut driven = Driven::new(rules, 10);
        driven.put("k", Some("v"));
        driven.put("a", Some("1"));
        driven.put("b", Some("1"));
        assert_eq!(driven.clean_all(), (0, 3, 3));
        driven.partition.set_config(LogConfig { compact: false, delete: true, ..config() });
        driven.partition.truncate(Offset(1)).expect("cut");
        let first_dirty = driven.partition.first_dirty().expect("read");
        assert_eq!(first_dirty, Some(Offset(if back { 3 } else { 0 })));
        driven.put("k", None);
        driven.put("c", Some("1"));
        driven.put("d", Some("1"));
        driven.partition.set_config(config());
        driven.clean_all();
        driven.clock(6000);
        driven.put("z", Some("1"));
        driven.clean_all();
        let rest: &[&str] = if back { &["0:k=v", "2:c=1", "3:d=1", "4:z=1"] } else { &["2:c=1", "3:d=1", "4:z=1"] };
        assert_eq!(driven.texts(0, Committed), rest);
    }
}

#[test]
fn n8_does_not_arise_while_the_policy_is_compact() {
    let mut driven = Driven::new(Rules::kafka_4_4(), 10);
    for key in ["k", "a", "b"] {
        driven.put(key, Some("v"));
    }
    driven.clean_all();
    driven.partition.truncate(Offset(1)).expect("cut");
    assert_eq!(driven.partition.first_dirty().expect("read"), Some(Offset(0)));
}
