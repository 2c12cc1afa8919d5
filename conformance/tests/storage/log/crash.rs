//! Crashes the log at each file operation, and checks what recovery finds. Each crash loses none, some or all of the
//! unsynced changes.

use std::sync::Arc;

use fencepost_reference::storage::log::Log;
use fencepost_reference::storage::log_error::LogError;
use fencepost_reference::storage::log_read::Isolation::LogEnd;
use fencepost_reference::storage::memory_fs::{Loss, MemoryFs};
use fencepost_reference::storage::names::Offset;
use fencepost_reference::storage::segment::Segment;
use fencepost_reference::storage::segment_files::FileStage;

use super::support::{
    NOW, Producer, all_batches, batch, batch_at, config, directory, end, new_log, open, opening, put,
    put_in_transaction, texts, try_append,
};

pub(crate) const SEEDS: u64 = 25;

pub(crate) fn losses() -> Vec<Loss> {
    let some = (0..SEEDS).map(|seed| Loss::Some { seed });
    [Loss::Nothing, Loss::Everything].into_iter().chain(some).collect()
}

/// Runs `work` on a log built by `prepare`, and cuts the power after 0, 1, 2, ... changes. For each crash and each kind
/// of loss, it reopens the log and calls `check`. Returns the number of changes in a complete run of `work`.
fn at_each_stop(
    prepare: impl Fn(&mut Log),
    work: impl Fn(&mut Log) -> Result<(), LogError>,
    check: impl Fn(&mut Log, &str),
) -> u64 {
    for changes in 0.. {
        let (fs, mut log) = new_log();
        prepare(&mut log);
        // Make the prepared log durable, so that a crash can lose only the changes of `work`.
        let fs = {
            log.flush(log.end_offset()).expect("flushed");
            fs
        };
        fs.power_off_after(changes);
        let result = work(&mut log);
        assert!(result.is_ok() || result.as_ref().is_err_and(LogError::is_power_cut), "{result:?}");
        drop(log);
        for loss in losses() {
            let left = Arc::new(fs.after_power_cut(loss));
            let context = format!("after {changes} changes, {loss:?}: {:?}", fs.history());
            let reopened = Log::open(left.clone(), &directory(), &opening(false, 0));
            let mut reopened = reopened.unwrap_or_else(|e| panic!("{e} {context}"));
            check(&mut reopened, &context);
            // Recovery is idempotent: reopening the log again changes nothing.
            let before = (all_batches(&reopened), reopened.end_offset());
            drop(reopened);
            let again = open(&left);
            assert_eq!((all_batches(&again), again.end_offset()), before, "{context}");
        }
        if result.is_ok() {
            return changes;
        }
    }
    0
}

#[test]
fn a_crash_while_appending_and_rolling_leaves_a_prefix() {
    let all = ["0 a=1", "1 b=2", "2 c=3", "3 d=4"];
    let stops = at_each_stop(
        |log| {
            put(log, "a", Some("1"));
        },
        |log| {
            try_append(log, &batch(None, &[("b", Some("2"))]))?;
            log.roll(NOW)?;
            try_append(log, &batch(None, &[("c", Some("3"))]))?;
            log.roll(NOW)?;
            try_append(log, &batch(None, &[("d", Some("4"))]))?;
            Ok(())
        },
        |log, context| {
            let left = texts(log, 0, LogEnd);
            assert!(!left.is_empty() && left == all[..left.len()], "{left:?} {context}");
            assert_eq!(log.end_offset().0, i64::try_from(left.len()).expect("small"), "{context}");
        },
    );
    assert!(stops > 20, "{stops}");
}

#[test]
fn a_rolled_segment_survives_any_crash() {
    let stops = at_each_stop(
        |log| {
            put(log, "a", Some("1"));
            log.roll(NOW).expect("rolled");
        },
        |log| {
            try_append(log, &batch(None, &[("b", Some("2"))]))?;
            Ok(())
        },
        |log, context| assert_eq!(texts(log, 0, LogEnd)[0], "0 a=1", "{context}"),
    );
    assert!(stops > 0);
}

#[test]
fn recovered_producer_state_and_aborted_transactions_match_the_surviving_records() {
    at_each_stop(
        |log| {
            let mut p = Producer::new(7);
            put_in_transaction(log, &mut p, "a", Some("1"));
        },
        |log| {
            let mut p = Producer { sequence: 1, ..Producer::new(7) };
            end(log, p, false)?;
            log.roll(NOW)?;
            try_append(log, &batch(Some((p, true)), &[("b", Some("2"))]))?;
            p.sequence += 1;
            end(log, p, true).map(drop)
        },
        |log, context| {
            // Compare with a log that receives the same batches and never crashes.
            let (_, mut oracle) = new_log();
            for segment in log.segments() {
                for stored in segment.batches(&**log.fs(), 0) {
                    oracle.append_as_follower(&stored.expect("a batch").bytes, NOW).expect("appended");
                }
            }
            let aborted = |log: &Log| log.aborted_transactions(Offset(0), Offset(100));
            assert_eq!(aborted(log), aborted(&oracle), "{context}");
            let producers = |log: &Log| {
                let entries = log.producers().producers().values();
                // Compare only the last batch, because a snapshot stores no others.
                let entry = |entry: &fencepost_reference::storage::producer_entry::ProducerEntry| {
                    (entry.epoch, entry.last_sequence(), entry.last_data_offset(), entry.transaction_start)
                };
                entries.map(entry).collect::<Vec<_>>()
            };
            assert_eq!(producers(log), producers(&oracle), "{context}");
            for log in [&mut *log, &mut oracle] {
                log.set_high_watermark(log.end_offset());
            }
            assert_eq!(log.last_stable_offset(), oracle.last_stable_offset(), "{context}");
        },
    );
}

/// Writes three segments of two records each. The second segment supersedes both records of the first.
pub(crate) fn three_segments(log: &mut Log) {
    for (key, value) in [("a", "1"), ("b", "1"), ("a", "2"), ("b", "2"), ("c", "1"), ("d", "1")] {
        let appended = put(log, key, Some(value));
        if appended.first_offset.0 % 2 == 1 {
            log.roll(NOW).expect("rolled");
        }
    }
}

fn swap(log: &mut Log, kept: &[(i64, &str, &str)], old: &[i64]) -> Result<(), LogError> {
    let fs = log.fs().clone();
    let base = Offset(old[0]);
    let mut cleaned = Segment::create(&*fs, log.directory(), base, FileStage::Cleaned, &config(), NOW)?;
    for (offset, key, value) in kept {
        cleaned.append(&*fs, &batch_at(*offset, None, &[(key, Some(value))]), NOW)?;
    }
    cleaned.close(&*fs)?;
    let old: Vec<Offset> = old.iter().copied().map(Offset).collect();
    log.replace_segments(cleaned, &old, NOW)
}

#[test]
fn a_crash_during_a_swap_leaves_the_old_segments_or_the_new_one() {
    let old = ["0 a=1", "1 b=1", "2 a=2", "3 b=2", "4 c=1", "5 d=1"];
    let new = ["2 a=2", "3 b=2", "4 c=1", "5 d=1"];
    let stops = at_each_stop(
        three_segments,
        |log| swap(log, &[(2, "a", "2"), (3, "b", "2")], &[0, 2]),
        |log, context| {
            let left = texts(log, 0, LogEnd);
            assert!(left == old || left == new, "{left:?} {context}");
            assert_eq!(log.end_offset(), Offset(6));
        },
    );
    assert!(stops >= 20, "each rename and sync is a stop of its own: {stops}");
}

/// Recovery takes a swap file's next offset from its contents, so old segments above that offset can survive
/// (docs/protocols/compaction.md 2.8).
#[test]
fn a_crash_during_a_swap_can_restore_only_a_suffix_of_the_old_segments() {
    let old = ["0 a=1", "1 b=1", "2 a=2", "3 b=2", "4 c=1", "5 d=1"];
    let new = ["1 b=1", "4 c=1", "5 d=1"];
    let with_suffix = ["1 b=1", "2 a=2", "3 b=2", "4 c=1", "5 d=1"];
    let came_back = std::cell::Cell::new(0);
    at_each_stop(
        three_segments,
        // Drop offsets 2 and 3, as if they belonged to an aborted transaction.
        |log| swap(log, &[(1, "b", "1")], &[0, 2]),
        |log, context| {
            let left = texts(log, 0, LogEnd);
            came_back.set(came_back.get() + usize::from(left == with_suffix));
            assert!(left == old || left == new || left == with_suffix, "{left:?} {context}");
        },
    );
    assert!(came_back.get() > 0, "the case is reached");
}

#[test]
fn a_crash_during_truncation_keeps_at_least_the_records_below_the_target() {
    let old = ["0 a=1", "1 b=1", "2 a=2", "3 b=2", "4 c=1", "5 d=1"];
    at_each_stop(
        three_segments,
        |log| log.truncate_to(Offset(3), NOW),
        |log, context| {
            let left = texts(log, 0, LogEnd);
            assert!(left.len() >= 3 && left == old[..left.len()], "{left:?} {context}");
        },
    );
}

#[test]
#[ignore = "runs in the release pass"]
fn a_crash_during_recovery_from_a_swap_leaves_the_old_segments_or_the_new_one() {
    let (fs, mut log) = new_log();
    three_segments(&mut log);
    log.flush(log.end_offset()).expect("flushed");
    // Crash at every step of a swap, and for each of those at every step of the recovery.
    let new = ["2 a=2", "3 b=2", "4 c=1", "5 d=1"];
    let old = ["0 a=1", "1 b=1", "2 a=2", "3 b=2", "4 c=1", "5 d=1"];
    for changes in 0.. {
        let fs = Arc::new(fs.after_power_cut(Loss::Nothing));
        let mut log = open(&fs);
        fs.power_off_after(changes);
        let swapped = swap(&mut log, &[(2, "a", "2"), (3, "b", "2")], &[0, 2]).is_ok();
        for again in 0.. {
            let stopped = Arc::new(fs.after_power_cut(Loss::Nothing));
            stopped.power_off_after(again);
            let recovered = Log::open(stopped.clone(), &directory(), &opening(false, 0)).is_ok();
            for loss in [Loss::Nothing, Loss::Everything, Loss::Some { seed: changes + 1 }, Loss::Some { seed: again }]
            {
                let left = texts(&open(&Arc::new(stopped.after_power_cut(loss))), 0, LogEnd);
                assert!(left == old || left == new, "{changes} {again} {loss:?}: {left:?} {:?}", stopped.history());
            }
            if recovered {
                break;
            }
        }
        if swapped {
            break;
        }
    }
}

#[test]
fn a_crash_during_a_swap_never_restores_a_segment_without_the_later_ones() {
    let prepare = |log: &mut Log| {
        for key in ["a", "b", "c", "d"] {
            put(log, key, Some("1"));
            log.roll(NOW).expect("rolled");
        }
    };
    let all = ["0 a=1", "1 b=1", "2 c=1", "3 d=1"];
    at_each_stop(
        prepare,
        |log| swap(log, &[(0, "a", "1")], &[0, 1, 2, 3]),
        |log, context| {
            let left = texts(log, 0, LogEnd);
            assert_eq!(left[0], all[0], "{context}");
            assert!(all.ends_with(&left[1..].iter().map(String::as_str).collect::<Vec<_>>()), "{left:?} {context}");
        },
    );
}

#[test]
fn a_crash_while_deleting_old_segments_leaves_a_suffix() {
    let all = ["0 a=1", "1 b=1", "2 a=2", "3 b=2", "4 c=1", "5 d=1"];
    at_each_stop(
        |log| {
            three_segments(log);
            log.set_config(fencepost_reference::storage::log_config::LogConfig { delete: true, ..config() });
            log.set_high_watermark(Offset(6));
        },
        |log| {
            log.delete_records(Offset(4))?;
            log.delete_old_segments(NOW).map(drop)
        },
        |log, context| {
            let left = texts(log, log.log_start().0, LogEnd);
            assert!(
                left.len() >= 2 && all.ends_with(&left.iter().map(String::as_str).collect::<Vec<_>>()),
                "{left:?} {context}"
            );
        },
    );
}

#[test]
fn a_crash_while_writing_a_checkpoint_leaves_the_old_or_the_new_one() {
    use fencepost_reference::storage::checkpoint::{CheckpointFile, CheckpointKind, TopicPartition};
    let offsets = |offset| std::collections::BTreeMap::from([(TopicPartition::new("t", 0), Offset(offset))]);
    let checkpoint = CheckpointFile::new(std::path::Path::new("/logs"), CheckpointKind::Cleaner);
    for changes in 0.. {
        let fs = MemoryFs::new();
        checkpoint.write(&fs, &offsets(3)).expect("written");
        fs.power_off_after(changes);
        let written = checkpoint.write(&fs, &offsets(7)).is_ok();
        for loss in losses() {
            let left = checkpoint.read(&fs.after_power_cut(loss)).expect("it reads");
            assert!(left == offsets(3) && !written || left == offsets(7), "{changes} {loss:?} {left:?}");
        }
        if written {
            break;
        }
    }
}
