//! Tests one scan of directories in Kafka's format: healthy logs, and logs with one planted defect.

use std::path::{Path, PathBuf};
use std::sync::atomic::AtomicBool;

use fencepost_conformance::testing::verify_log::{Check, Checkpoints, Inspection, Listing, VerifyError, scan};
use fencepost_reference::storage::batch::{BatchBuilder, BatchHeader};
use fencepost_reference::storage::control::Marker;
use fencepost_reference::storage::names::{LeaderEpoch, Millis, Offset, ProducerEpoch, ProducerId, Sequence};
use fencepost_reference::storage::record::Record;
use fencepost_reference::storage::transaction_tracker::AbortedTxn;
use proptest::prelude::*;

const PRODUCER: i64 = 7;

/// A non-transactional batch with one record.
fn plain(offset: i64, key: &str) -> Vec<u8> {
    BatchBuilder::new(BatchHeader::plain(Offset(offset))).record(record(offset, key)).build().expect("a batch")
}

fn record(offset: i64, key: &str) -> Record {
    Record::new(Offset(offset), Millis(5000), Some(key.as_bytes()), Some(b"v"))
}

fn header(offset: i64, epoch: i16) -> BatchHeader {
    BatchHeader {
        transactional: true,
        producer_id: ProducerId(PRODUCER),
        producer_epoch: ProducerEpoch(epoch),
        base_sequence: Sequence(0),
        ..BatchHeader::plain(Offset(offset))
    }
}

fn transactional(offset: i64, epoch: i16, key: &str) -> Vec<u8> {
    BatchBuilder::new(header(offset, epoch)).record(record(offset, key)).build().expect("a batch")
}

fn marker(offset: i64, epoch: i16, commit: bool) -> Vec<u8> {
    Marker { commit, coordinator_epoch: 0 }
        .batch(Offset(offset), Millis(5000), LeaderEpoch(0), ProducerId(PRODUCER), ProducerEpoch(epoch))
        .expect("a marker")
}

fn emptied_marker(offset: i64, epoch: i16) -> Vec<u8> {
    let header = BatchHeader { control: true, base_sequence: Sequence::NONE, ..header(offset, epoch) };
    BatchBuilder::new(header).last_offset(Offset(offset)).max_timestamp(Millis(5000)).build().expect("a batch")
}

fn entry(first: i64, last: i64) -> Vec<u8> {
    AbortedTxn {
        producer_id: ProducerId(PRODUCER),
        first_offset: Offset(first),
        last_offset: Offset(last),
        last_stable_offset: Offset(last + 1),
    }
    .to_bytes()
    .to_vec()
}

/// A partition directory inside a temporary log directory.
struct Log {
    root: tempfile::TempDir,
}

impl Log {
    fn new(segments: &[(i64, &[Vec<u8>])], index: &[(i64, &[Vec<u8>])], checkpoint: Option<i64>) -> Self {
        let log = Self { root: tempfile::tempdir().expect("a directory") };
        std::fs::create_dir(log.partition()).expect("a directory");
        for (files, extension) in [(segments, "log"), (index, "txnindex")] {
            for (base, parts) in files {
                std::fs::write(log.file(*base, extension), parts.concat()).expect("a file");
            }
        }
        if let Some(offset) = checkpoint {
            let text = format!("0\n2\nother 3 9\na-b 0 {offset}\n");
            std::fs::write(log.root.path().join("cleaner-offset-checkpoint"), text).expect("a file");
        }
        log
    }

    fn partition(&self) -> PathBuf {
        self.root.path().join("a-b-0")
    }

    fn file(&self, base: i64, extension: &str) -> PathBuf {
        self.partition().join(format!("{base:020}.{extension}"))
    }

    fn damage(path: &Path, at: usize, byte: u8) {
        let mut bytes = std::fs::read(path).expect("the file");
        bytes[at] = byte;
        std::fs::write(path, bytes).expect("the file");
    }

    fn verify(&self) -> Inspection {
        let listing = Listing::read(&self.partition(), &mut Checkpoints::default()).expect("a directory with segments");
        let inspection = scan(&listing, &AtomicBool::new(false), &mut |_| {});
        assert!(inspection.errors.is_empty() && !inspection.cut_short, "{inspection:?}");
        inspection
    }

    fn broken(&self) -> Vec<(Check, Option<i64>)> {
        self.verify().problems.kept.into_iter().map(|finding| (finding.check, finding.offset)).collect()
    }
}

/// A healthy log with two segments, one aborted and one committed transaction, and a first dirty offset of 5.
fn sound() -> Log {
    Log::new(
        &[
            (0, &[plain(0, "k"), transactional(1, 0, "x"), marker(2, 1, false), plain(3, "l")]),
            (4, &[transactional(4, 1, "m"), marker(5, 2, true), plain(6, "k")]),
        ],
        &[(0, &[entry(1, 2)])],
        Some(5),
    )
}

#[test]
fn a_healthy_log_has_no_findings() {
    let report = sound().verify();
    assert!(report.problems.kept.is_empty(), "{report:?}");
    assert_eq!((report.counts.segments, report.counts.batches, report.counts.records), (2, 7, 7));
    assert_eq!(report.counts.keys, 3, "k, l and m are below the checkpoint and committed; x is not");
    assert_eq!((report.log_end, report.first_dirty, report.first_open), (7, Some(5), None));
}

#[test]
fn an_index_entry_must_not_end_the_search_before_a_later_abort() {
    let with_stable_offset = |stable: i64, split: usize| {
        let batches = [transactional(0, 0, "k"), marker(1, 1, false), transactional(2, 1, "k"), marker(3, 2, false)];
        let mut first = entry(0, 1);
        first[26..].copy_from_slice(&stable.to_be_bytes());
        let (early, late) = batches.split_at(split);
        let base = i64::try_from(split).unwrap();
        let log = if late.is_empty() {
            Log::new(&[(0, early)], &[(0, &[first, entry(2, 3)])], None)
        } else {
            Log::new(&[(0, early), (base, late)], &[(0, &[first]), (base, &[entry(2, 3)])], None)
        };
        let findings = log.verify().problems.kept.into_iter();
        findings.map(|it| (it.check, it.offset, it.file == log.file(0, "txnindex"))).collect::<Vec<_>>()
    };
    assert_eq!(with_stable_offset(2, 4), []);
    assert_eq!(with_stable_offset(4, 4), [(Check::S9, Some(2), true)]);
    assert_eq!(with_stable_offset(3, 3), [(Check::S9, Some(2), true)], "the later marker may be in another segment");
    assert_eq!(with_stable_offset(4, 2), [], "a search starts at the segment of the fetched batch");
}

#[test]
fn a_corrupt_record_fails_the_checksum() {
    let log = sound();
    Log::damage(&log.file(4, "log"), 65, 0xff);
    assert!(log.broken().contains(&(Check::Checksum, Some(4))));
}

#[test]
fn an_invalid_length_or_magic_byte_is_a_malformed_batch() {
    for (at, byte) in [(8, 0x7f), (8, 0xff), (16, 9)] {
        let log = sound();
        Log::damage(&log.file(0, "log"), at, byte);
        let report = log.verify();
        assert_eq!(report.problems.kept.first().map(|finding| finding.check), Some(Check::Batch), "{at}: {report:?}");
    }
}

#[test]
fn a_truncated_last_batch_is_reported() {
    let log = sound();
    let path = log.file(4, "log");
    let bytes = std::fs::read(&path).expect("the file");
    std::fs::write(&path, &bytes[..bytes.len() - 1]).expect("the file");
    assert_eq!(log.broken(), [(Check::Batch, None)]);
}

#[test]
fn offsets_that_repeat_or_leave_their_segment_are_reported() {
    let back = Log::new(&[(0, &[plain(1, "a"), plain(1, "b")])], &[], None);
    assert_eq!(back.broken(), [(Check::Offsets, Some(1))]);
    let beyond = Log::new(&[(0, &[plain(0, "a"), plain(5, "b")]), (4, &[plain(6, "c")])], &[], None);
    assert_eq!(beyond.broken(), [(Check::Offsets, Some(5))]);
    let below = Log::new(&[(3, &[plain(2, "a")])], &[], None);
    assert_eq!(below.broken(), [(Check::Offsets, Some(2))]);
}

#[test]
fn a_gap_between_batches_is_allowed() {
    assert_eq!(Log::new(&[(0, &[plain(0, "a"), plain(5, "b")])], &[], Some(6)).broken(), []);
}

/// The leader has compacted offsets 2 to 8 while the follower was down, and the follower rolls at its first append.
#[test]
fn a_gap_between_segments_is_a_loss_only_in_a_log_that_is_not_compacted() {
    let log =
        |checkpoint| Log::new(&[(0, &[plain(0, "a")]), (1, &[plain(1, "b")]), (9, &[plain(9, "b")])], &[], checkpoint);
    assert_eq!(log(None).broken(), [(Check::Missing, Some(2))]);
    let problems = log(Some(1)).verify().problems;
    assert!(
        problems.kept.is_empty() && problems.unchecked(Check::Missing).contains(&"compaction can hide a lost segment")
    );
}

#[test]
fn an_empty_segment_is_a_loss_if_its_index_has_entries() {
    let log = Log::new(&[(0, &[plain(0, "a")]), (1, &[]), (9, &[plain(9, "b")])], &[], Some(9));
    assert_eq!(log.broken(), []);
    std::fs::write(log.file(1, "timeindex"), [0, 0, 0, 0, 0, 0, 0, 1, 0, 0, 0, 7]).expect("a file");
    assert!(log.broken().contains(&(Check::Missing, Some(1))), "{:?}", log.broken());
}

#[test]
fn a_marker_removed_before_its_data_is_reported() {
    let emptied = Log::new(&[(0, &[transactional(0, 0, "x"), emptied_marker(1, 1)])], &[], Some(2));
    assert_eq!(emptied.broken(), [(Check::S8, Some(1))]);
    let gone = Log::new(&[(0, &[transactional(0, 0, "x"), plain(2, "k")])], &[], Some(3));
    assert_eq!(gone.broken(), [(Check::S8, Some(0))]);
    let overtaken =
        Log::new(&[(0, &[transactional(0, 0, "x"), transactional(2, 1, "y"), marker(3, 2, true)])], &[], None);
    assert_eq!(overtaken.broken(), [(Check::S8, Some(0))]);
    let open = Log::new(&[(0, &[plain(0, "k"), transactional(1, 0, "x")])], &[], Some(1));
    assert_eq!(open.broken(), [], "an open transaction above the checkpoint is only open");
}

#[test]
fn aborted_records_need_an_index_entry_and_an_entry_needs_a_marker() {
    let unlisted = Log::new(&[(0, &[transactional(0, 0, "x"), marker(1, 1, false)])], &[], None);
    assert_eq!(unlisted.broken(), [(Check::S9, Some(1))]);
    let listed = |entry: Vec<u8>, batches: &[Vec<u8>]| Log::new(&[(0, batches)], &[(0, &[entry])], None).broken();
    assert_eq!(listed(entry(0, 1), &[plain(0, "k"), emptied_marker(1, 1)]), [(Check::S11, Some(1))]);
    assert_eq!(listed(entry(0, 1), &[transactional(0, 0, "x"), marker(1, 1, true)]), [(Check::S11, Some(1))]);
    assert_eq!(listed(entry(0, 1), &[marker(1, 1, false)]), [], "the data may have gone before the entry");
}

#[test]
fn a_duplicate_key_below_the_cleaner_checkpoint_is_reported() {
    let batches = [plain(0, "k"), plain(1, "l"), plain(2, "k")];
    assert_eq!(Log::new(&[(0, &batches)], &[], Some(3)).broken(), [(Check::S13, Some(2))]);
    assert_eq!(Log::new(&[(0, &batches)], &[], Some(2)).broken(), []);
    assert_eq!(Log::new(&[(0, &batches)], &[], None).broken(), []);
    let aborted = [plain(0, "k"), transactional(1, 0, "k"), marker(2, 1, false)];
    assert_eq!(Log::new(&[(0, &aborted)], &[(0, &[entry(1, 2)])], Some(3)).broken(), []);
    let committed = [plain(0, "k"), transactional(1, 0, "k"), marker(2, 1, true)];
    assert_eq!(Log::new(&[(0, &committed)], &[], Some(3)).broken(), [(Check::S13, Some(1))]);
}

#[test]
fn an_old_index_entry_that_could_abort_a_later_transaction_is_a_warning() {
    let batches =
        [plain(0, "k"), transactional(1, 0, "x"), marker(2, 1, false), transactional(3, 1, "k"), marker(4, 2, true)];
    let report = Log::new(&[(0, &batches)], &[(0, &[entry(1, 2)])], Some(3)).verify();
    assert_eq!(report.problems.kept.iter().map(|finding| finding.check).collect::<Vec<_>>(), [Check::N2]);
    assert!(!report.problems.has_faults());
    assert_eq!(Log::new(&[(0, &batches)], &[(0, &[entry(1, 2)])], Some(5)).broken(), [(Check::S13, Some(3))]);
}

#[test]
fn an_empty_or_missing_directory_is_an_error() {
    let empty = tempfile::tempdir().expect("a directory");
    let read = |path: &Path| Listing::read_any(path, &mut Checkpoints::default());
    assert!(matches!(read(empty.path()), Err(VerifyError::NoSegments(_))));
    assert!(matches!(read(&empty.path().join("absent")), Err(VerifyError::Io { .. })));
}

#[test]
fn a_malformed_index_or_checkpoint_is_reported() {
    let log = sound();
    std::fs::write(log.file(0, "txnindex"), [0; 35]).expect("a file");
    assert_eq!(log.broken(), [(Check::Indexes, None)]);
    let log = sound();
    std::fs::write(log.root.path().join("cleaner-offset-checkpoint"), "0\n1\na-b 0 x\n").expect("a file");
    assert_eq!(log.broken(), [(Check::Checkpoints, None)]);
}

#[test]
fn a_batch_that_is_larger_than_the_buffer_is_read() {
    let value = vec![b'v'; 5 * 1024 * 1024];
    let record = Record::new(Offset(0), Millis(5000), Some(b"k"), Some(&value));
    let large = BatchBuilder::new(BatchHeader::plain(Offset(0))).record(record).build().expect("a batch");
    let report = Log::new(&[(0, &[large, plain(1, "l")])], &[], Some(2)).verify();
    assert_eq!((report.problems.kept.len(), report.counts.keys), (0, 2));
}

/// The checksum covers neither the base offset nor the leader epoch. Only `leader-epoch-checkpoint` shows a wrong
/// epoch, and this log has none.
#[test]
fn damage_to_any_byte_but_a_leader_epoch_is_a_finding() {
    const LEADER_EPOCH: std::ops::Range<usize> = 12..16;
    let log = sound();
    let path = log.file(0, "log");
    let bytes = std::fs::read(&path).expect("the file");
    let mut start = 0;
    while start < bytes.len() {
        let length = 12 + usize::from(bytes[start + 11]);
        for (at, mask) in (0..length).flat_map(|at| [1, 0x10, 0x80].map(|mask| (at, mask))) {
            Log::damage(&path, start + at, bytes[start + at] ^ mask);
            let report = log.verify();
            assert_eq!(
                report.problems.has_faults(),
                !LEADER_EPOCH.contains(&at),
                "byte {at} of the batch at {start}: {report:?}"
            );
            Log::damage(&path, start + at, bytes[start + at]);
        }
        start += length;
    }
}

proptest! {
    #[test]
    fn arbitrary_segment_bytes_give_a_report(bytes in proptest::collection::vec(any::<u8>(), 0..300)) {
        // An active segment may be padded with zeros.
        let is_padding = bytes.iter().all(|byte| *byte == 0);
        prop_assert_eq!(Log::new(&[(0, &[bytes])], &[], None).verify().problems.has_faults(), !is_padding);
    }
}
