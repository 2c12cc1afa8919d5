//! Decodes, re-encodes and cleans batches, and compares the results with bytes from the record classes of Kafka 4.4.0
//! (docs/protocols/compaction.md 1.9).

mod bytes;

use std::fmt::Write as _;

use bytes::*;
use fencepost_reference::storage::batch::{BatchBuilder, RecordBatch, TimestampType};
use fencepost_reference::storage::batch_builder::clear_delete_horizon;
use fencepost_reference::storage::batch_reader::{BatchReader, LogBatch};
use fencepost_reference::storage::clean_times::NOTHING_KNOWN;
use fencepost_reference::storage::compression::{Compression, DEFAULT_LIMIT};
use fencepost_reference::storage::control::Marker;
use fencepost_reference::storage::filter::filter_batch;
use fencepost_reference::storage::legacy;
use fencepost_reference::storage::names::{LeaderEpoch, Millis, Offset, ProducerEpoch, ProducerId};
use fencepost_reference::storage::offset_map::{ExactOffsetMap, OffsetMap};
use fencepost_reference::storage::record::Record;
use fencepost_reference::storage::retention::{ActiveProducers, LastRecord, Pass};
use fencepost_reference::storage::rules::{LegacyBatches, Rules};

const ALL_V2: [&str; 26] = [
    A0,
    A1,
    A3,
    A4,
    A5,
    A6,
    A9,
    A10,
    B0,
    B1,
    B2,
    C0,
    C1,
    C2,
    D0,
    D0_ABORT,
    D2,
    D4,
    GZIP_ORIGINAL,
    GZIP_STAMPED,
    LZ4_ORIGINAL,
    LZ4_STAMPED,
    SNAPPY_ORIGINAL,
    SNAPPY_STAMPED,
    ZSTD_ORIGINAL,
    ZSTD_STAMPED,
];

fn unhex(text: &str) -> Vec<u8> {
    (0..text.len()).step_by(2).map(|at| u8::from_str_radix(&text[at..at + 2], 16).expect("hex")).collect()
}

pub(crate) fn hex(bytes: &[u8]) -> String {
    bytes.iter().fold(String::new(), |mut text, byte| {
        let _ = write!(text, "{byte:02x}");
        text
    })
}

/// The inputs for cleaning one batch. By default the time is 5000, `delete.retention.ms` is 100, the offset map covers
/// the whole batch and no producer is active.
struct Setting {
    rules: Rules,
    now: i64,
    delete_retention: i64,
    producers: ActiveProducers,
    keep_last: bool,
    can_discard: bool,
    young_file: bool,
    superseded: &'static [&'static str],
}

impl Default for Setting {
    fn default() -> Self {
        Self {
            rules: Rules::kafka_4_4(),
            now: 5000,
            delete_retention: 100,
            producers: ActiveProducers::new(),
            keep_last: false,
            can_discard: false,
            young_file: true,
            superseded: &[],
        }
    }
}

impl Setting {
    fn pass(&self, input: &str) -> String {
        let input = unhex(input);
        let batch = only(&input);
        let mut map = ExactOffsetMap::new(16);
        for key in self.superseded {
            map.put(key.as_bytes(), Offset(1000));
        }
        let pass = Pass {
            rules: self.rules,
            now: Millis(self.now),
            delete_retention: Millis(self.delete_retention),
            first_dirty: Offset(1000),
            mapped: Offset(1000),
            upper_bound: Offset(2000),
            high_watermark: if self.keep_last { batch.next_offset() } else { Offset(2000) },
            young_file: self.young_file,
            clean_times: &NOTHING_KNOWN,
            replicated: Offset(i64::MAX),
            producers: &self.producers,
        };
        let mut out = Vec::new();
        filter_batch(&batch, self.can_discard, &map, &pass, DEFAULT_LIMIT, &mut out).expect("a batch");
        hex(&out)
    }
}

fn only(bytes: &[u8]) -> LogBatch<'_> {
    let mut reader = BatchReader::new(bytes);
    let batch = reader.next().expect("a batch").expect("a sound one");
    assert!(reader.next().is_none() && reader.tail().bytes == 0, "one batch alone");
    batch
}

/// Formats a batch's header and records, without the sizes and CRCs that depend on the codec's output.
fn meaning(text: &str) -> String {
    let bytes = unhex(text);
    let batch = RecordBatch::new(&bytes).expect("a batch of format 2");
    let header = format!(
        "{:?} last {} base time {} max {} horizon {:?} count {}",
        batch.header().expect("a codec"),
        batch.last_offset(),
        batch.base_timestamp(),
        batch.max_timestamp(),
        batch.delete_horizon(),
        batch.count()
    );
    format!("{header}\n{:?}", batch.records().expect("records"))
}

#[test]
fn every_checksum_is_the_one_that_kafka_computed() {
    for text in ALL_V2 {
        RecordBatch::new(&unhex(text)).expect("a batch").check_crc().expect("its checksum");
    }
    only(&unhex(M1)).check_crc().expect("its checksum");
}

#[test]
fn decoding_and_encoding_reproduces_kafkas_bytes() {
    for text in ALL_V2 {
        let bytes = unhex(text);
        let batch = RecordBatch::new(&bytes).expect("a batch");
        let records = batch.records().expect("records");
        // The batch `B0` uses `LogAppendTime`, so decoding replaces its stored timestamps. Take the records from `A0`,
        // which has the original ones.
        let records = if text == B0 { RecordBatch::new(&unhex(A0)).unwrap().records().unwrap() } else { records };
        let written = BatchBuilder::new(batch.header().expect("a codec"))
            .delete_horizon(batch.delete_horizon())
            .last_offset(batch.last_offset())
            .max_timestamp(batch.max_timestamp())
            .records(records)
            .build()
            .expect("a batch");
        if batch.compression() == Ok(Compression::None) {
            assert_eq!(hex(&written), text);
        } else {
            assert_eq!(meaning(&hex(&written)), meaning(text));
        }
    }
}

#[test]
fn retaining_a_tombstone_sets_the_delete_horizon_of_its_batch() {
    assert_eq!(Setting::default().pass(A0), A1);
    assert_eq!(Setting::default().pass(C0), C1);
}

#[test]
fn a_second_pass_before_the_horizon_changes_no_byte() {
    for text in [A1, A10, B1, C1, GZIP_STAMPED, LZ4_STAMPED, SNAPPY_STAMPED, ZSTD_STAMPED] {
        assert_eq!(Setting { now: 5050, ..Setting::default() }.pass(text), text);
    }
}

#[test]
fn a_tombstone_is_removed_exactly_at_its_horizon() {
    assert_eq!(Setting { now: 5099, ..Setting::default() }.pass(A1), A1);
    assert_eq!(Setting { now: 5100, ..Setting::default() }.pass(A1), A3);
}

#[test]
fn a_rebuilt_batch_keeps_its_horizon() {
    assert_eq!(Setting { now: 5050, superseded: &["k1"], ..Setting::default() }.pass(A1), A4);
}

#[test]
fn a_batch_without_retained_tombstones_gets_no_horizon_and_a_new_base_timestamp() {
    assert_eq!(Setting { superseded: &["k1", "k2"], ..Setting::default() }.pass(A0), A5);
    assert_eq!(Setting { superseded: &["k1", "k2"], ..Setting::default() }.pass(B0), B2);
}

#[test]
fn an_empty_batch_loses_its_horizon_and_keeps_its_max_timestamp() {
    let nothing = Setting { now: 5100, superseded: &["k1", "k3"], keep_last: true, ..Setting::default() };
    assert_eq!(nothing.pass(A1), A6);
    let gone = Setting { keep_last: false, ..nothing };
    assert_eq!(gone.pass(A1), "");
}

#[test]
fn a_horizon_that_overflows_leaves_the_batch_unchanged() {
    assert_eq!(Setting { delete_retention: i64::MAX, ..Setting::default() }.pass(A0), A0);
}

#[test]
fn a_record_without_a_timestamp_has_none_after_stamping() {
    assert_eq!(Setting::default().pass(A9), A10);
    let records = RecordBatch::new(&unhex(A10)).unwrap().records().unwrap();
    assert!(records.iter().all(|record| record.timestamp == Millis::NONE));
}

#[test]
fn under_log_append_time_records_have_the_batch_timestamp_before_and_after_stamping() {
    assert_eq!(Setting::default().pass(B0), B1);
    for text in [B0, B1] {
        let bytes = unhex(text);
        let batch = RecordBatch::new(&bytes).unwrap();
        assert_eq!((batch.timestamp_type(), batch.max_timestamp()), (TimestampType::LogAppendTime, Millis(4000)));
        assert!(batch.records().unwrap().iter().all(|record| record.timestamp == Millis(4000)));
    }
}

#[test]
fn the_last_batch_of_an_active_producer_leaves_its_header() {
    let last = LastRecord { last_data_offset: Some(Offset(22)), producer_epoch: ProducerEpoch(3) };
    let active = ActiveProducers::from([(ProducerId(42), last)]);
    let superseded =
        Setting { now: 6000, superseded: &["k1", "k2", "k3"], producers: active.clone(), ..Setting::default() };
    assert_eq!(superseded.pass(C0), C2);
    assert_eq!(superseded.pass(C1), C2);
    // Aborted records are removed immediately, even if their keys are not superseded.
    assert_eq!(Setting { can_discard: true, producers: active, ..Setting::default() }.pass(C0), C2);
    assert_eq!(Setting { can_discard: true, ..Setting::default() }.pass(C0), "");
}

#[test]
fn markers_have_kafkas_bytes() {
    for (commit, text) in [(true, D0), (false, D0_ABORT)] {
        let marker = Marker { commit, coordinator_epoch: 9 };
        let (offset, time, epoch) = (Offset(23), Millis(1010), LeaderEpoch(7));
        let written = marker.batch(offset, time, epoch, ProducerId(42), ProducerEpoch(3)).unwrap();
        assert_eq!(hex(&written), text);
        assert_eq!(Marker::of(&only(&written).records().unwrap()[0]), Ok(Some(marker)));
    }
}

#[test]
fn a_marker_without_data_is_stamped_and_then_removed_or_emptied_at_its_horizon() {
    let marker = |now| Setting { can_discard: true, now, ..Setting::default() };
    assert_eq!(marker(5000).pass(D0), D2);
    assert_eq!(marker(5099).pass(D2), D2);
    assert_eq!(marker(5100).pass(D2), "");
    let last = LastRecord { last_data_offset: None, producer_epoch: ProducerEpoch(3) };
    let producers = ActiveProducers::from([(ProducerId(42), last)]);
    assert_eq!(Setting { producers: producers.clone(), ..marker(5100) }.pass(D2), D4);
    // The empty control batch stays only while its producer is active.
    assert_eq!(Setting { producers, ..marker(5100) }.pass(D4), D4);
    assert_eq!(marker(5000).pass(D4), "");
}

#[test]
fn a_marker_whose_transaction_has_data_is_unchanged() {
    assert_eq!(Setting { now: 9000, ..Setting::default() }.pass(D0), D0);
}

#[test]
fn stamping_works_with_every_codec() {
    for (original, stamped) in [
        (GZIP_ORIGINAL, GZIP_STAMPED),
        (LZ4_ORIGINAL, LZ4_STAMPED),
        (SNAPPY_ORIGINAL, SNAPPY_STAMPED),
        (ZSTD_ORIGINAL, ZSTD_STAMPED),
    ] {
        assert_eq!(meaning(&Setting::default().pass(original)), meaning(stamped));
    }
}

#[test]
fn stamping_preserves_record_timestamps_and_the_max_timestamp() {
    for text in [A0, A9, B0, C0, GZIP_ORIGINAL] {
        let (before, after) = (unhex(text), unhex(&Setting::default().pass(text)));
        let (before, after) = (RecordBatch::new(&before).unwrap(), RecordBatch::new(&after).unwrap());
        assert_eq!(before.records(), after.records());
        assert_eq!(before.max_timestamp(), after.max_timestamp());
        assert_eq!(after.delete_horizon(), Some(Millis(5100)));
    }
}

#[test]
fn a_v1_tombstone_is_converted_and_stamped_in_one_round() {
    assert_eq!(Setting::default().pass(M1), M1_CONVERTED);
    let passed = Rules { legacy: LegacyBatches::PassThrough, ..Rules::kafka_4_4() };
    assert_eq!(Setting { rules: passed, ..Setting::default() }.pass(M1), M1);
    assert_eq!(Setting { young_file: false, ..Setting::default() }.pass(M1), "");
}

// An older broker or a client that drops attribute bit 6 produces a batch whose base timestamp matches none of its
// records.
#[test]
fn clearing_the_horizon_bit_preserves_record_timestamps() {
    let mut bytes = unhex(A1);
    clear_delete_horizon(&mut bytes).unwrap();
    let unstamped = hex(&bytes);
    assert_eq!(RecordBatch::new(&bytes).unwrap().records(), RecordBatch::new(&unhex(A0)).unwrap().records());
    // The batch gets a new horizon of 6100 instead of 5100, and its record timestamps are unchanged.
    let stamped = Setting { now: 6000, ..Setting::default() }.pass(&unstamped);
    let times = |text: &str| -> Vec<i64> {
        RecordBatch::new(&unhex(text)).unwrap().records().unwrap().iter().map(|record| record.timestamp.0).collect()
    };
    assert_eq!(times(&stamped), [1000, 1005, 1003]);
    assert_eq!(RecordBatch::new(&unhex(&stamped)).unwrap().delete_horizon(), Some(Millis(6100)));
    // Without its tombstone, the batch is rebuilt with the first record's timestamp as its base.
    assert_eq!(Setting { superseded: &["k1", "k2"], ..Setting::default() }.pass(&unstamped), A5);
}

// Format v0 wrongly included the frame's magic in the LZ4 header checksum, which gives 0x1a instead of 0x82.
#[test]
fn the_lz4_header_checksum_is_ignored_only_in_v0() {
    let record = Record::new(Offset(5), Millis::NONE, Some(b"k"), Some(b"v"));
    for (magic, sound) in [(0, true), (1, false)] {
        let mut bytes = Vec::new();
        legacy::write(&mut bytes, magic, Compression::Lz4, None, std::slice::from_ref(&record)).unwrap();
        let checksum = bytes.windows(3).position(|header| header == [0x60, 0x40, 0x82]).expect("a header") + 2;
        bytes[checksum] = 0x1a;
        assert_eq!(only(&bytes).records().is_ok(), sound);
    }
}

#[test]
fn a_tombstone_survives_the_round_that_stamps_it_even_with_zero_retention() {
    let none = Setting { delete_retention: 0, ..Setting::default() };
    let stamped = none.pass(A0);
    assert_eq!(RecordBatch::new(&unhex(&stamped)).unwrap().delete_horizon(), Some(Millis(5000)));
    assert_eq!(RecordBatch::new(&unhex(&none.pass(&stamped))).unwrap().count(), 2);
}
