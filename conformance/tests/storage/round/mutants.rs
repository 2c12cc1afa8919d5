//! Checks that each mutant of a cleaning round falsifies a claim that is true without the mutant.

use fencepost_reference::storage::batch::{BatchBuilder, BatchHeader, RecordBatch};
use fencepost_reference::storage::batch_reader::{BatchReader, LogBatch};
use fencepost_reference::storage::compression::{Compression, compress};
use fencepost_reference::storage::legacy;
use fencepost_reference::storage::mutant::Mutant;
use fencepost_reference::storage::names::{Millis, Offset};
use fencepost_reference::storage::record::Record;
use fencepost_reference::storage::rules::{LegacyBatches, Rules};

use super::log::Log;

type Claim = fn(Rules) -> bool;

const P: (i64, i16) = (7, 0);
const FAR: i64 = 1 << 31;

/// The mutants in log selection, checkpointing and swapping. An in-memory round does not run that code.
const OF_THE_DISK_SIDE: &[Mutant] = &[
    Mutant::CleansAboveHighWatermark,
    Mutant::BoundBelowFirstDirty,
    Mutant::CheckpointNotReset,
    Mutant::CorrectedCheckpointNotWritten,
    Mutant::UncleanableNotMarked,
    Mutant::MaxCompactionLagIgnored,
    Mutant::DirtyFromTheBound,
    Mutant::CheckpointFirst,
    Mutant::OldFilesDeletedLastFirst,
];

/// The mutants that are caught by traces (`conformance/tests/mutants.rs`).
const CAUGHT_BY_TRACES: &[Mutant] = &[
    Mutant::LastBatchNotKept,
    Mutant::ProducerNotKept,
    Mutant::ProducerByFirstSequence,
    Mutant::MarkersDroppedAtOnce,
    Mutant::AbortedUnknown,
    Mutant::StaysAtTheHorizon,
    Mutant::IndexNotCopied,
    Mutant::CheckpointBelowStartFails,
    Mutant::EmptyRangeCleaned,
    Mutant::ExpiresByData,
    Mutant::TruncationKeepsRound,
    Mutant::PolicyChangeKeepsRound,
    Mutant::DuplicatesNotDetected,
    Mutant::OnlyLastBatchRemembered,
    Mutant::DuplicateIgnoresEpoch,
    Mutant::SequenceGapAccepted,
    Mutant::SequenceDoesNotWrap,
    Mutant::NewEpochTakesAnySequence,
    Mutant::NewLogTakesAnySequence,
    Mutant::NewTransactionTakesAnySequence,
    Mutant::FencedProducerAccepted,
    Mutant::LateWriteAccepted,
    Mutant::BatchOvertakesVerification,
    Mutant::LateMarkerAccepted,
    Mutant::RepeatedMarkerRejected,
    Mutant::CoordinatorEpochIgnored,
    Mutant::RecordsRenumbered,
    Mutant::CleanSegmentsSkipped,
    Mutant::LargestEpochMarkerRejected,
];

#[test]
fn every_mutant_of_a_round_is_caught_by_a_claim_that_holds_without_it() {
    for mutant in Mutant::ALL {
        if let Some(claim) = claim(*mutant) {
            let rules = Rules::kafka_4_4();
            assert!(claim(rules), "{mutant}: the claim does not hold");
            assert!(!claim(rules.with(*mutant)), "{mutant}: nothing notices it");
        } else {
            let elsewhere = OF_THE_DISK_SIDE.contains(mutant) || CAUGHT_BY_TRACES.contains(mutant);
            assert!(elsewhere, "{mutant}: no claim");
        }
    }
}

fn claim(mutant: Mutant) -> Option<Claim> {
    of_the_map(mutant).or_else(|| of_recopy(mutant)).or_else(|| of_batches(mutant)).or_else(|| of_records(mutant))
}

/// Builds and rolls a log with one batch per key and value. A `None` value is a tombstone.
fn log(rules: Rules, records: &[(&str, Option<&str>)]) -> Log {
    let mut log = Log::new(rules);
    for record in records {
        log.append(&[*record]);
    }
    log.roll();
    log
}

/// Appends a new dirty record, and runs a round at time `now`.
fn another_round(log: &mut Log, now: i64) {
    log.value("more", "1");
    log.roll();
    log.clean_at(now);
}

fn one(log: &mut Log, key: Option<&str>, value: Option<&str>) {
    let record = Record::new(log.next, log.now, key.map(str::as_bytes), value.map(str::as_bytes));
    let bytes = BatchBuilder::new(BatchHeader::plain(log.next)).record(record).build().unwrap();
    log.feed(&bytes);
}

fn of_the_map(mutant: Mutant) -> Option<Claim> {
    Some(match mutant {
        Mutant::ControlRecordsKeyed => |rules| {
            let mut log = Log::new(rules);
            for key in ["a", "b"] {
                log.append_in(P, &[(key, Some("1"))]);
                log.end(P, true);
            }
            log.roll();
            log.clean_at(5000);
            log.has(1) && log.has(3)
        },
        Mutant::AbortedRecordsMapped => |rules| {
            let mut log = Log::new(rules);
            log.value("k", "v");
            log.append_in(P, &[("k", Some("x"))]);
            log.end(P, false);
            log.roll();
            log.clean_at(5000);
            log.has(0)
        },
        Mutant::TombstonesNotMapped => |rules| {
            let mut log = log(rules, &[("k", Some("v")), ("k", None)]);
            log.clean_at(5000);
            !log.has(0)
        },
        Mutant::FullMapFails => |rules| {
            let mut log = log(rules, &[("a", Some("1")), ("b", Some("1"))]);
            log.map = 1;
            log.clean().is_ok()
        },
        Mutant::FullMapTakesKnownKeys => |rules| {
            let mut log = log(rules, &[("a", Some("1")), ("a", Some("2"))]);
            log.map = 1;
            log.clean_at(5000) == 1
        },
        Mutant::GapHoldsFirstDirtyBack => |rules| {
            let mut log = Log::new(rules);
            log.value("a", "1");
            log.next = Offset(10);
            log.roll();
            log.clean_at(5000) == 10
        },
        Mutant::FullMapCoversItsBatch => |rules| {
            let mut log = Log::new(rules);
            log.map = 1;
            log.append(&[("a", Some("1")), ("b", Some("1"))]);
            log.roll();
            log.clean_at(5000) == 1
        },
        _ => return None,
    })
}

fn of_recopy(mutant: Mutant) -> Option<Claim> {
    Some(match mutant {
        Mutant::TrackerPerGroup => |rules| {
            let mut log = Log::new(rules);
            log.segment_bytes = 1;
            log.append_in(P, &[("a", Some("1"))]);
            log.roll();
            log.end(P, true);
            log.roll();
            log.clean_at(5000);
            log.horizon(1).is_none()
        },
        Mutant::AbortedListEndsAtMapped => |rules| {
            let mut log = Log::new(rules);
            log.map = 1;
            log.value("a", "1");
            log.value("b", "1");
            log.append_in(P, &[("x", Some("1"))]);
            log.end(P, false);
            log.roll();
            log.clean_at(5000);
            !log.has(2) && log.aborted().len() == 1
        },
        Mutant::GroupsIgnoreOffsetRange => |rules| {
            let mut log = log(rules, &[("a", Some("1"))]);
            log.next = Offset(FAR);
            log.value("b", "1");
            log.roll();
            log.clean().is_ok_and(|outcome| outcome.groups == 2)
        },
        Mutant::EmptySegmentsNotMerged => |rules| {
            let mut log = log(rules, &[("a", Some("1"))]);
            log.next = Offset(FAR + 10);
            log.roll();
            log.clean().is_ok_and(|outcome| outcome.groups == 1)
        },
        Mutant::DiscardedChunkLooksSmall => |rules| {
            let mut log = log(rules, &[("a", Some("1"))]);
            log.value("a", "2");
            log.roll();
            log.clean().is_ok()
        },
        Mutant::OversizedBatchFails => |rules| {
            let mut log = log(rules, &[("a", Some(&"x".repeat(1_200_000)))]);
            log.clean().is_ok()
        },
        Mutant::ChunkFilteredTwice => |rules| {
            let mut log = Log::new(rules);
            log.append_in(P, &[("x", Some("1"))]);
            log.end(P, false);
            log.roll();
            log.clean_at(5000);
            !log.has(0)
        },
        Mutant::EmptyHeadersNotCounted => |rules| {
            let mut log = Log::new(rules);
            log.append_in(P, &[("k", Some("old"))]);
            log.roll();
            log.end(P, true);
            log.value("k", "new");
            log.roll();
            log.clean().is_ok()
        },
        _ => return None,
    })
}

fn aborted(rules: Rules) -> Log {
    let mut log = Log::new(rules);
    log.append_in(P, &[("x", Some("1"))]);
    log.end(P, false);
    log.roll();
    log.expire(P.0);
    log.clean_at(5000);
    log
}

/// A log with the marker of an empty transaction, whose delete horizon is 5100.
fn stamped_marker(rules: Rules) -> Log {
    let mut log = Log::new(rules);
    log.end(P, true);
    log.value("k", "v");
    log.roll();
    log.clean_at(5000);
    log
}

/// A log whose marker has been emptied, and is kept only for its producer's epoch.
fn emptied_marker(rules: Rules) -> Log {
    let mut log = stamped_marker(rules);
    another_round(&mut log, 5100);
    log
}

fn superseded_data(rules: Rules) -> Log {
    let mut log = Log::new(rules);
    log.append_in(P, &[("k", Some("old"))]);
    log.end(P, true);
    log.value("k", "new");
    log.roll();
    log.clean_at(5000);
    log
}

fn of_batches(mutant: Mutant) -> Option<Claim> {
    Some(match mutant {
        Mutant::AbortedRecordsKept | Mutant::AbortedDataStamped => |rules| !aborted(rules).has(0),
        Mutant::MarkerIgnoresData => |rules| aborted(rules).horizon(1).is_none(),
        Mutant::AbortedEntryDropped => |rules| aborted(rules).aborted().len() == 1,
        Mutant::MarkerNotStamped => |rules| stamped_marker(rules).has(0),
        Mutant::MarkerIgnoresHorizon => |rules| {
            let mut log = stamped_marker(rules);
            another_round(&mut log, 5099);
            log.has(0)
        },
        Mutant::MarkerStaysAtHorizon => |rules| {
            let mut log = stamped_marker(rules);
            another_round(&mut log, 5100);
            !log.has(0)
        },
        Mutant::EmptyControlBatchRead => |rules| {
            let mut log = emptied_marker(rules);
            log.value("more", "1");
            log.roll();
            log.clean().is_ok()
        },
        Mutant::LastMarkerOfProducerDropped => |rules| emptied_marker(rules).batches_at().contains(&0),
        Mutant::OtherControlDiscarded => |rules| {
            let mut log = Log::new(rules);
            let record = Record::new(Offset(0), Millis(5000), Some(&[0, 0, 0, 2]), Some(&[]));
            let header = BatchHeader { control: true, ..BatchHeader::plain(Offset(0)) };
            log.feed(&BatchBuilder::new(header).record(record).build().unwrap());
            log.roll();
            log.clean_at(5000);
            log.has(0) && log.horizon(0).is_none()
        },
        Mutant::LastDataOfProducerDropped => |rules| superseded_data(rules).batches_at().contains(&0),
        Mutant::EmptyBatchesAreNoData => |rules| {
            let mut log = superseded_data(rules);
            another_round(&mut log, 6000);
            log.horizon(1).is_none()
        },
        _ => return None,
    })
}

/// A log with two tombstones and an empty value in one batch, whose delete horizon is 5100.
fn stamped(rules: Rules) -> Log {
    let mut log = Log::new(rules);
    log.now = Millis(1000);
    log.append(&[("a", None), ("b", None), ("empty", Some(""))]);
    log.value("z", "1");
    log.roll();
    log.clean_at(5000);
    log
}

/// The log from `stamped`, after one tombstone was superseded and removed before the horizon.
fn rebuilt(rules: Rules) -> Log {
    let mut log = stamped(rules);
    log.value("a", "1");
    log.roll();
    log.clean_at(5050);
    log
}

/// Cleans a batch with timestamps 1000 and 2000 whose second record is superseded. Returns the segment's bytes.
fn shortened(rules: Rules) -> Vec<u8> {
    let mut log = Log::new(rules);
    let record = |offset: i64, key: &str| {
        Record::new(Offset(offset), Millis(1000 * (offset + 1)), Some(key.as_bytes()), Some(b"v"))
    };
    let batch = BatchBuilder::new(BatchHeader::plain(Offset(0))).records([record(0, "a"), record(1, "b")]);
    log.feed(&batch.build().unwrap());
    log.value("b", "1");
    log.roll();
    log.clean_at(5000);
    log.segments[0].bytes.clone()
}

fn first(bytes: &[u8]) -> RecordBatch<'_> {
    match BatchReader::new(bytes).next() {
        Some(Ok(LogBatch::V2(batch))) => batch,
        other => panic!("{other:?}"),
    }
}

/// A v1 wrapper around a v0 record.
fn mixed() -> Vec<u8> {
    let mut inner = Vec::new();
    let record = Record::new(Offset(0), Millis::NONE, Some(b"k"), Some(b"v"));
    legacy::write(&mut inner, 0, Compression::None, None, &[record]).unwrap();
    let packed = compress(Compression::Gzip, inner).unwrap();
    let wrapper = Record::new(Offset(0), Millis(1000), None, Some(&packed));
    let mut bytes = Vec::new();
    legacy::write(&mut bytes, 1, Compression::None, None, &[wrapper]).unwrap();
    bytes[17] = 1;
    bytes
}

fn of_records(mutant: Mutant) -> Option<Claim> {
    Some(match mutant {
        Mutant::UnmappedJudged => |rules| {
            let mut log = log(rules, &[("a", Some("1")), ("b", Some("1"))]);
            log.map = 1;
            log.segments.pop();
            one(&mut log, None, Some("v"));
            log.roll();
            log.clean_at(5000);
            log.has(2)
        },
        Mutant::UnkeyedKept => |rules| {
            let mut log = Log::new(rules);
            one(&mut log, None, Some("v"));
            log.value("z", "1");
            log.roll();
            log.clean_at(5000);
            !log.has(0)
        },
        Mutant::SupersededTombstoneWaits => |rules| {
            let mut log = log(rules, &[("k", None), ("k", Some("v"))]);
            log.clean_at(5000);
            !log.has(0)
        },
        Mutant::EmptyValueIsTombstone => |rules| {
            let mut log = stamped(rules);
            another_round(&mut log, 5100);
            log.has(2)
        },
        Mutant::UnstampedTombstoneDropped => |rules| stamped(rules).has(0),
        Mutant::TombstoneIgnoresHorizon => |rules| {
            let mut log = stamped(rules);
            another_round(&mut log, 5099);
            log.has(0)
        },
        Mutant::TombstoneStaysAtHorizon => |rules| {
            let mut log = stamped(rules);
            another_round(&mut log, 5100);
            !log.has(0)
        },
        Mutant::HorizonRenewed | Mutant::HorizonLostInRebuild => |rules| rebuilt(rules).horizon(1) == Some(5100),
        Mutant::HorizonFromRecordTimes => |rules| stamped(rules).horizon(0) == Some(5100),
        Mutant::DeltasKeptWhenStamped => |rules| {
            let log = stamped(rules);
            let records = first(&log.segments[0].bytes).records().unwrap();
            records.iter().all(|record| record.timestamp == Millis(1000))
        },
        Mutant::InnerMagicIgnored => |rules| {
            let mut log = Log::new(Rules { legacy: LegacyBatches::PassThrough, ..rules });
            log.feed(&mixed());
            log.value("z", "1");
            log.roll();
            log.clean_at(5000);
            match BatchReader::new(&log.segments[0].bytes).next() {
                Some(Ok(LogBatch::Legacy(batch))) => !batch.mixes_formats(),
                other => panic!("{other:?}"),
            }
        },
        Mutant::LastOffsetRecomputed => |rules| first(&shortened(rules)).last_offset() == Offset(1),
        Mutant::MaxTimestampKept => |rules| first(&shortened(rules)).max_timestamp() == Millis(1000),
        _ => return None,
    })
}
