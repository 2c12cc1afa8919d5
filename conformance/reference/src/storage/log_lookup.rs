//! Looks up an offset by timestamp (`ListOffsets`; Kafka's `UnifiedLog#fetchOffsetByTimestamp`,
//! `LogSegment#findOffsetByTimestamp`).

use super::log::Log;
use super::log_error::LogError;
use super::names::{Millis, Offset};
use super::segment_files::FileKind;

/// The result of a lookup by timestamp.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[expect(clippy::exhaustive_structs, reason = "released")]
pub struct FoundByTime {
    /// The matching record's offset.
    pub offset: Offset,
    /// The matching record's timestamp.
    pub timestamp: Millis,
}

impl Log {
    /// Finds the first record at or after `timestamp`. Returns `None` if there is none below the high watermark.
    ///
    /// Kafka searches only the first segment whose largest timestamp is late enough (`UnifiedLog#searchOffsetInLocalLog`). It
    /// finds nothing if that segment is empty or its matches are below the log start. The fixed variant searches on.
    pub fn offset_for_timestamp(&self, timestamp: Millis) -> Result<Option<FoundByTime>, LogError> {
        let fs = &**self.fs();
        for segment in self.segments() {
            if segment.largest_timestamp(fs)? < timestamp {
                continue;
            }
            let path = segment.path(FileKind::Log);
            let indexed = segment.time_index().lookup(timestamp).map_or(segment.base(), |entry| entry.offset);
            let from = indexed.max(self.log_start());
            for batch in segment.batches(fs, segment.offset_index().lookup(from)) {
                let batch = batch?;
                let view = batch.view(&path)?;
                if view.max_timestamp() < timestamp {
                    continue;
                }
                let records = view
                    .records()
                    .map_err(|error| LogError::corrupt(&path, batch.position + error.position as u64, error.fault))?;
                let found =
                    records.iter().find(|record| record.timestamp >= timestamp && record.offset >= self.log_start());
                if let Some(record) = found {
                    let found = FoundByTime { offset: record.offset, timestamp: record.timestamp };
                    return Ok((found.offset < self.high_watermark()).then_some(found));
                }
            }
            if !self.rules.is_fixed() {
                break;
            }
        }
        Ok(None)
    }
}
