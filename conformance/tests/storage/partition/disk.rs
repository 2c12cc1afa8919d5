//! Runs a partition on the real file system.

use std::path::Path;
use std::sync::Arc;

use fencepost_reference::storage::batch_builder::BatchHeader;
use fencepost_reference::storage::fs::RealFs;
use fencepost_reference::storage::log_read::Isolation;
use fencepost_reference::storage::names::{Millis, Offset};
use fencepost_reference::storage::partition::Partition;
use fencepost_reference::storage::rules::Rules;

use super::support::{NOW, record, setup, text};

fn open(directory: &Path, now: Millis) -> Partition {
    Partition::open(Arc::new(RealFs), directory, setup(Rules::kafka_4_4(), 100), now).expect("opens")
}

fn put(partition: &mut Partition, key: &str, value: Option<&str>) {
    let record = record(key, value, partition.now());
    partition.append(BatchHeader::plain(Offset(0)), vec![record]).expect("appended");
}

fn lines(partition: &Partition) -> Vec<String> {
    let handed = partition.read_all(Offset(0), Isolation::Committed).expect("it reads");
    handed.records.iter().map(text).collect()
}

#[test]
fn a_partition_on_disk_is_cleaned_closed_and_opened_again() {
    let directory = tempfile::tempdir().expect("a directory");
    let mut partition = open(directory.path(), NOW);
    put(&mut partition, "k", Some("v"));
    put(&mut partition, "k", None);
    put(&mut partition, "y", Some("1"));
    partition.roll().expect("rolled");
    partition.set_high_watermark(Offset(3));
    let round = partition.clean().expect("no file failed").expect("chosen");
    assert_eq!(round.outcome.expect("a whole round").cleaned_to, Offset(3));
    assert_eq!(lines(&partition), ["1:k=null", "2:y=1"]);
    partition.close().expect("closed");

    let log_dir = directory.path();
    assert_eq!(std::fs::read_to_string(log_dir.join("cleaner-offset-checkpoint")).expect("read"), "0\n1\nt 0 3\n");
    assert!(log_dir.join(".kafka_cleanshutdown").exists());
    let mut partition = open(log_dir, Millis(5100));
    assert!(!log_dir.join(".kafka_cleanshutdown").exists(), "from now on a stop is an unclean one");
    assert!(!log_dir.join("t-0/00000000000000000000.log.deleted").exists(), "what waited for its removal is gone");
    partition.set_high_watermark(Offset(3));
    put(&mut partition, "z", Some("1"));
    partition.roll().expect("rolled");
    partition.set_high_watermark(Offset(4));
    partition.clean().expect("no file failed").expect("chosen").outcome.expect("a whole round");
    assert_eq!(lines(&partition), ["2:y=1", "3:z=1"]);
    drop(partition);

    let mut partition = open(log_dir, Millis(5200));
    partition.set_high_watermark(Offset(4));
    assert_eq!(lines(&partition), ["2:y=1", "3:z=1"], "after an unclean stop too");
}

/// It has a cleaned segment with a tombstone, an aborted transaction and one more record.
#[test]
fn the_log_directory_of_the_first_release_opens_with_its_records() {
    let stored = Path::new(env!("CARGO_MANIFEST_DIR")).join("../.ci/released/log-directory");
    let directory = tempfile::tempdir().expect("a directory");
    std::fs::create_dir(directory.path().join("t-0")).expect("created");
    for folder in ["", "t-0"] {
        for entry in std::fs::read_dir(stored.join(folder)).expect("listed").map(|entry| entry.expect("an entry")) {
            if entry.path().is_file() {
                std::fs::copy(entry.path(), directory.path().join(folder).join(entry.file_name())).expect("copied");
            }
        }
    }
    let mut partition = open(directory.path(), NOW);
    partition.set_high_watermark(Offset(6));
    assert_eq!(lines(&partition), ["1:deleted=null", "2:kept=2", "5:last=4"]);
}
