//! Writes the retained part of a batch (docs/protocols/compaction.md 1.7 and 1.8; Kafka's
//! `MemoryRecords#buildRetainedRecordsInto`, `DefaultRecordBatch#writeEmptyHeader`).
//!
//! Setting a delete horizon changes neither the record timestamps nor the max timestamp. The horizon replaces the base
//! timestamp, and each timestamp delta is recomputed from it.

use super::batch::{BatchBuilder, BatchHeader, RecordBatch, TimestampType};
use super::batch_reader::LogBatch;
use super::compression::Compression;
use super::error::{BatchError, Fault};
use super::legacy::{self, LegacyBatch};
use super::mutant::Mutant;
use super::names::{Millis, Offset};
use super::record_view::RecordView;
use super::retention::Output;
use super::rules::{LegacyBatches, Rules};

/// Appends `batch` to `out` in the form that `output` specifies.
///
/// Like Kafka, this fails if the record offsets do not increase, or if an empty batch is requested in format v0 or v1.
pub fn write(
    batch: &LogBatch<'_>,
    output: Output,
    retained: Vec<RecordView<'_>>,
    rules: Rules,
    out: &mut Vec<u8>,
) -> Result<(), BatchError> {
    match (output, batch) {
        (Output::Nothing, _) => {}
        (Output::Verbatim, _) => out.extend_from_slice(batch.bytes()),
        (Output::Header, LogBatch::V2(batch)) => out.extend_from_slice(&header(batch)?),
        (Output::Header, LogBatch::Legacy(_)) => {
            return Err(BatchError::new(0, Fault::Legacy("format 0 or 1 has no batch without records")));
        }
        (Output::Rebuild { horizon }, LogBatch::V2(batch)) => {
            out.extend_from_slice(&rebuild(batch, retained, horizon, rules)?);
        }
        (Output::Rebuild { horizon }, LogBatch::Legacy(batch)) => match rules.legacy {
            LegacyBatches::Convert => out.extend_from_slice(&convert(batch, &retained, horizon)?),
            LegacyBatches::PassThrough => {
                let append_time = append_time(batch);
                let retained: Vec<_> = retained.iter().map(RecordView::to_record).collect();
                legacy::write(out, batch.magic(), batch.compression()?, append_time, &retained)?;
            }
        },
    }
    Ok(())
}

/// Encodes the batch without its records. The result has no codec and no delete horizon, and keeps the max timestamp.
pub(crate) fn header(batch: &RecordBatch<'_>) -> Result<Vec<u8>, BatchError> {
    // `RecordBatch::header` fails on an unknown codec, but an empty batch needs no codec.
    let known = BatchHeader {
        base_offset: batch.base_offset(),
        leader_epoch: batch.leader_epoch(),
        compression: Compression::None,
        timestamp_type: batch.timestamp_type(),
        transactional: batch.is_transactional(),
        control: batch.is_control(),
        producer_id: batch.producer_id(),
        producer_epoch: batch.producer_epoch(),
        base_sequence: batch.base_sequence(),
    };
    BatchBuilder::new(known).last_offset(batch.last_offset()).max_timestamp(batch.max_timestamp()).build()
}

/// Encodes the batch with only the `retained` records and with this delete horizon.
pub(crate) fn rebuild(
    batch: &RecordBatch<'_>,
    mut retained: Vec<RecordView<'_>>,
    horizon: Option<Millis>,
    rules: Rules,
) -> Result<Vec<u8>, BatchError> {
    // Mutant: stores the delete horizon as the base timestamp but keeps the old timestamp deltas, so the records'
    // timestamps shift.
    if let (Some(horizon), true) = (horizon, rules.has_mutant(Mutant::DeltasKeptWhenStamped)) {
        for record in &mut retained {
            let delta = record.timestamp.0.wrapping_sub(batch.base_timestamp().0);
            record.timestamp = horizon.wrapping_add(Millis(delta));
        }
    }
    // Mutant: closes the gaps that the removed records leave.
    if rules.has_mutant(Mutant::RecordsRenumbered) {
        for (offset, record) in (batch.base_offset().0..).zip(&mut retained) {
            record.offset = Offset(offset);
        }
    }
    let keeps_max =
        batch.timestamp_type() == TimestampType::LogAppendTime || rules.has_mutant(Mutant::MaxTimestampKept);
    let mut builder = BatchBuilder::new(batch.header()?).delete_horizon(horizon);
    if !rules.has_mutant(Mutant::LastOffsetRecomputed) {
        builder = builder.last_offset(batch.last_offset());
    }
    if keeps_max {
        builder = builder.max_timestamp(batch.max_timestamp());
    }
    builder.build_with(&retained)
}

/// Converts the `retained` records of a v0 or v1 batch into a v2 batch. Its offset range covers only those records.
pub(crate) fn convert(
    batch: &LegacyBatch<'_>,
    retained: &[RecordView<'_>],
    horizon: Option<Millis>,
) -> Result<Vec<u8>, BatchError> {
    let base = retained.first().map_or(batch.last_offset(), |record| record.offset);
    let header = BatchHeader {
        compression: batch.compression()?,
        timestamp_type: batch.timestamp_type(),
        ..BatchHeader::plain(base)
    };
    let mut builder = BatchBuilder::new(header).delete_horizon(horizon);
    if let Some(time) = append_time(batch) {
        builder = builder.max_timestamp(time);
    }
    builder.build_with(retained)
}

fn append_time(batch: &LegacyBatch<'_>) -> Option<Millis> {
    (batch.timestamp_type() == TimestampType::LogAppendTime).then(|| batch.max_timestamp())
}
