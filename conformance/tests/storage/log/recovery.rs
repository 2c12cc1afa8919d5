//! Tests of opening a damaged log (docs/protocols/compaction.md 2.8): partial writes, corrupt or missing indexes, and
//! unrelated files.

use std::sync::Arc;

use fencepost_reference::storage::fs::FileSystem;
use fencepost_reference::storage::log::Log;
use fencepost_reference::storage::log_read::Isolation::LogEnd;
use fencepost_reference::storage::memory_fs::{Loss, MemoryFs};
use fencepost_reference::storage::names::{Millis, Offset};
use fencepost_reference::storage::recovery::OpenLog;
use fencepost_reference::storage::rules::Rules;

use super::crash::{losses, three_segments};
use super::support::{
    NOW, Producer, all_batches, directory, end, file, new_log, open, opening, put, put_in_transaction, read, text,
    texts,
};

#[test]
fn recovery_truncates_at_the_first_incomplete_or_corrupt_batch() {
    let (fs, mut log) = new_log();
    for key in ["a", "b", "c"] {
        put(&mut log, key, Some("1"));
    }
    drop(log);
    let path = file("00000000000000000000.log");
    let bytes = fencepost_reference::storage::fs::read_all(&*fs, &path).expect("read");
    let one = bytes.len() / 3;
    for length in 0..=bytes.len() {
        let torn = Arc::new(fs.after_power_cut(Loss::Nothing));
        torn.damage(&path, |bytes| bytes.truncate(length));
        assert_eq!(read(&open(&torn), 0, LogEnd).records.len(), length / one, "{length}");
    }
    for bit in 0..bytes.len() * 8 {
        let flipped = Arc::new(fs.after_power_cut(Loss::Nothing));
        flipped.damage(&path, |bytes| bytes[bit / 8] ^= 1 << (bit % 8));
        let left = read(&open(&flipped), 0, LogEnd).records;
        let whole = bit / 8 / one;
        // The CRC does not cover the base offset or the leader epoch.
        let outside = (bit / 8 % one) < 16;
        assert!(left.len() == whole || (outside && left.len() > whole), "bit {bit}: {}", left.len());
        assert_eq!(left.iter().take(whole).map(text).collect::<Vec<_>>(), ["0 a=1", "1 b=1", "2 c=1"][..whole]);
    }
}

#[test]
fn a_missing_or_corrupt_index_is_rebuilt_without_losing_records() {
    let (fs, mut log) = new_log();
    let mut p = Producer::new(7);
    put_in_transaction(&mut log, &mut p, "a", Some("1"));
    put(&mut log, "b", Some("1"));
    end(&mut log, p, false).expect("appended");
    log.roll(NOW).expect("rolled");
    put(&mut log, "c", Some("1"));
    log.close().expect("closed");
    let (end_offset, size) = (log.end_offset(), log.size());
    drop(log);
    for name in ["index", "timeindex", "txnindex"] {
        let path = file(&format!("00000000000000000000.{name}"));
        let length = fencepost_reference::storage::fs::read_all(&*fs, &path).expect("read").len();
        for clean in [true, false] {
            let damaged = Arc::new(fs.after_power_cut(Loss::Nothing));
            damaged.damage(&path, |bytes| bytes.truncate(length - 1));
            let log = Log::open(damaged.clone(), &directory(), &opening(clean, 4)).expect("opens");
            let rebuilt = fencepost_reference::storage::fs::read_all(&*damaged, &path).expect("read");
            let whole = fencepost_reference::storage::fs::read_all(&*fs, &path).expect("read");
            assert_eq!(rebuilt, whole, "{name}");
            assert_eq!((log.end_offset(), log.size()), (end_offset, size));
        }
        if name != "txnindex" {
            let missing = Arc::new(fs.after_power_cut(Loss::Nothing));
            missing.remove(&path).expect("removed");
            let log = Log::open(missing, &directory(), &opening(true, 4)).expect("opens");
            assert_eq!(log.segments().next().expect("a segment").offset_index().entries().len(), 2, "{name}");
        }
    }
}

/// A partly rebuilt index looks like a valid sparse index, and an empty transaction index looks like a segment without
/// aborts.
#[test]
fn a_crash_during_an_index_rebuild_loses_no_aborted_transaction() {
    let (fs, mut log) = new_log();
    let mut p = Producer::new(7);
    put_in_transaction(&mut log, &mut p, "a", Some("1"));
    end(&mut log, p, false).expect("appended");
    log.roll(NOW).expect("rolled");
    put(&mut log, "b", Some("1"));
    log.flush(log.end_offset()).expect("flushed");
    let aborted = log.aborted_transactions(Offset(0), Offset(9));
    assert_eq!(aborted.len(), 1);
    drop(log);
    for damaged in ["timeindex", "index", "txnindex"] {
        for changes in 0.. {
            let stopped = Arc::new(fs.after_power_cut(Loss::Nothing));
            stopped.damage(&file(&format!("00000000000000000000.{damaged}")), |bytes| bytes.truncate(7));
            stopped.power_off_after(changes);
            // The segment is below the recovery point, so only the state of its indexes can trigger a rebuild.
            let recovered = Log::open(stopped.clone(), &directory(), &opening(false, 3)).is_ok();
            for loss in losses() {
                let left = Arc::new(stopped.after_power_cut(loss));
                let log = Log::open(left, &directory(), &opening(false, 3)).expect("opens");
                let found = log.aborted_transactions(Offset(0), Offset(9));
                assert_eq!(found, aborted, "{damaged} {changes} {loss:?} {:?}", stopped.history());
            }
            if recovered {
                break;
            }
        }
    }
}

#[test]
fn unrelated_files_are_ignored_and_orphaned_log_files_are_removed() {
    let (fs, mut log) = new_log();
    put(&mut log, "a", Some("1"));
    drop(log);
    for name in ["partition.metadata", "00000000000000000000.log.tmp", "x.log", "notes.txt"] {
        fs.create(&file(name)).expect("created");
    }
    for name in ["00000000000000000007.index", "00000000000000000009.log.deleted", "00000000000000000003.log.cleaned"] {
        fs.create(&file(name)).expect("created");
    }
    let log = open(&fs);
    assert_eq!(texts(&log, 0, LogEnd), ["0 a=1"]);
    let names = fs.list(&directory()).expect("listed");
    for name in ["partition.metadata", "00000000000000000000.log.tmp", "x.log", "notes.txt"] {
        assert!(names.contains(&name.to_owned()), "{name}");
    }
    assert!(
        !names.iter().any(|name| name.contains("07.index") || name.contains("deleted") || name.contains("cleaned"))
    );
}

#[test]
fn a_swap_file_above_the_lowest_cleaned_file_is_removed_with_it() {
    let (fs, mut log) = new_log();
    three_segments(&mut log);
    drop(log);
    fs.create(&file("00000000000000000000.log.cleaned")).expect("created");
    fs.create(&file("00000000000000000002.log.swap")).expect("created");
    let log = open(&fs);
    assert_eq!(all_batches(&log).len(), 6);
    assert!(!fs.exists(&file("00000000000000000002.log.swap")).expect("asked"));
}

#[test]
fn a_clean_shutdown_leaves_nothing_to_recover() {
    let (fs, mut log) = new_log();
    let mut p = Producer::new(7);
    put_in_transaction(&mut log, &mut p, "a", Some("1"));
    log.close().expect("closed");
    drop(log);
    let lost = Arc::new(fs.after_power_cut(Loss::Everything));
    let log = Log::open(lost.clone(), &directory(), &opening(true, 1)).expect("opens");
    assert_eq!(texts(&log, 0, LogEnd), ["0 a=1"]);
    assert_eq!(log.producers().first_unstable_offset(), Some(Offset(0)));
    let again: &MemoryFs = &lost;
    assert_eq!(again.history(), Vec::<String>::new(), "not a byte was changed");
}

#[test]
fn a_crash_during_a_recovery_that_truncates_leaves_no_gap() {
    let (fs, mut log) = new_log();
    three_segments(&mut log);
    log.flush(log.end_offset()).expect("flushed");
    drop(log);
    // Corrupt the second record of the second segment.
    fs.damage(&file("00000000000000000002.log"), |bytes| *bytes.last_mut().expect("bytes") ^= 1);
    for changes in 0.. {
        let stopped = Arc::new(fs.after_power_cut(Loss::Nothing));
        stopped.power_off_after(changes);
        let recovered = Log::open(stopped.clone(), &directory(), &opening(false, 0)).is_ok();
        for loss in losses() {
            let left = texts(&open(&Arc::new(stopped.after_power_cut(loss))), 0, LogEnd);
            assert_eq!(left, ["0 a=1", "1 b=1", "2 a=2"], "{changes} {loss:?} {:?}", stopped.history());
        }
        if recovered {
            break;
        }
    }
}

/// Kafka calls `removeStraySnapshots` in `LogLoader#load`, but not in `UnifiedLog#truncateTo`.
#[test]
fn a_truncation_keeps_the_producer_snapshot_of_an_earlier_clean_stop() {
    let (fs, mut log) = new_log();
    put_in_transaction(&mut log, &mut Producer::new(7), "a", Some("1"));
    log.close().expect("closed");
    let mut log = Log::open(fs.clone(), &directory(), &opening(true, 1)).expect("the log opens");
    put(&mut log, "b", Some("1"));
    put(&mut log, "c", Some("1"));
    log.roll(NOW).expect("rolled");
    log.truncate_to(Offset(2), NOW).expect("truncated");
    assert!(fs.exists(&file("00000000000000000001.snapshot")).expect("readable"));
}

/// Kafka's `UnifiedLog#rebuildProducerState` treats a clean shutdown without snapshots as an upgrade from a release
/// without producer state.
#[test]
fn kafka_forgets_its_producers_after_a_clean_stop_without_snapshots() {
    for (rules, producers) in [(Rules::kafka_4_4(), 0), (Rules::repaired(), 1)] {
        let (fs, mut log) = new_log();
        put_in_transaction(&mut log, &mut Producer::new(7), "a", Some("1"));
        log.close().expect("closed");
        fs.remove(&file("00000000000000000001.snapshot")).expect("removed");
        let log = Log::open(fs, &directory(), &OpenLog { rules, ..opening(true, 1) }).expect("the log opens");
        assert_eq!(log.producers().producers().len(), producers);
    }
}

/// `LogSegment#bytesSinceLastIndexEntry` is not restored.
#[test]
fn the_index_interval_starts_again_when_a_log_is_opened() {
    for clean_shutdown in [true, false] {
        let (fs, mut log) = new_log();
        put(&mut log, "a", Some("1"));
        log.close().expect("closed");
        let mut log = Log::open(fs.clone(), &directory(), &opening(clean_shutdown, 0)).expect("the log opens");
        put(&mut log, "b", Some("1"));
        assert_eq!(fs.len(&file("00000000000000000000.index")).expect("readable"), 0);
    }
}

/// `LocalLog#roll` replaces the segment (KAFKA-6388).
#[test]
fn rolling_an_empty_segment_renews_its_file() {
    let (fs, mut log) = new_log();
    log.roll(Millis(9000)).expect("rolled");
    assert_eq!(fs.modified(&file("00000000000000000000.log")).expect("readable"), Millis(9000));
}

#[test]
fn a_clean_stop_makes_an_empty_active_segment_and_its_snapshot_durable() {
    let (fs, mut log) = new_log();
    put(&mut log, "a", Some("1"));
    log.flush(Offset(1)).expect("flushed");
    log.roll(NOW).expect("rolled");
    log.close().expect("closed");
    let fs = fs.after_power_cut(Loss::Everything);
    for name in ["00000000000000000001.log", "00000000000000000001.snapshot"] {
        assert!(fs.exists(&file(name)).expect("readable"), "{name}");
    }
}
