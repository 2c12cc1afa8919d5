//! A marker stays until its transaction has no record left, and then for `delete.retention.ms`.
//!
//! A fetch returns markers, although a consumer passes on only data. A driver shows them in its state, or in its reads.

use fencepost_fixtures::compaction::{Batch, LogRecord, TransactionResult};

use super::{Contract, Marker, Owed};
use crate::replay::cause::Promise;
use crate::replay::situations::MARKER_KEPT;

impl Marker {
    /// True if the record is this marker, as a log with the feature `markers` returns it.
    fn is_shown_by(&self, LogRecord(offset, key, value): &LogRecord) -> bool {
        let result = match self.result {
            TransactionResult::Commit => "commit",
            TransactionResult::Abort => "abort",
        };
        *offset == self.offset && key.is_none() && value.as_ref().is_some_and(|value| value.as_str() == result)
    }
}

impl Contract {
    /// The records of a read that are no markers.
    pub(crate) fn without_markers(&self, records: &[LogRecord]) -> Vec<LogRecord> {
        records.iter().filter(|record| !self.markers.iter().any(|marker| marker.is_shown_by(record))).cloned().collect()
    }

    /// Judges the markers among the log's batches.
    pub(crate) fn check_markers_in_state(&mut self, log: &[Batch]) -> Vec<Owed> {
        let data = log.iter().filter(|it| it.transactional && it.records.iter().any(|record| record.0 >= self.start));
        let needed: Vec<_> =
            data.filter_map(|it| Some(self.marker_after(it.first, it.producer.as_ref())?.offset)).collect();
        let is_shown =
            |marker: &Marker| log.iter().any(|it| it.first == marker.offset && it.marker == Some(marker.result));
        self.check_markers(i64::MAX, &needed, is_shown)
    }

    /// Judges the markers in a `read_uncommitted` read of the whole log, whose other records have been judged.
    pub(crate) fn check_markers_in_read(&mut self, records: &[LogRecord]) -> Vec<Owed> {
        let data = self.entries.iter().filter(|it| it.is_transactional && !it.is_gone && it.offset() >= self.start);
        let needed: Vec<_> =
            data.filter_map(|it| Some(self.marker_after(it.offset(), it.producer.as_ref())?.offset)).collect();
        self.check_markers(self.high_watermark, &needed, |marker| records.iter().any(|it| marker.is_shown_by(it)))
    }

    /// Judges the markers below `end`. The transactions of those at the offsets `needed` still have records.
    fn check_markers(&mut self, end: i64, needed: &[i64], is_shown: impl Fn(&Marker) -> bool) -> Vec<Owed> {
        let mut breaches = Vec::new();
        for marker in self.markers.iter_mut().filter(|marker| marker.offset < end) {
            let offset = marker.offset;
            let was_shown = marker.is_shown;
            marker.is_shown = is_shown(marker);
            if needed.contains(&offset) {
                marker.retention.postpone();
            }
            if offset < self.start || marker.retention.may_be_over(self.now_ms, self.retention_ms) {
                continue;
            }
            if marker.is_shown && marker.retention.started_ms().is_some() {
                self.situations.insert(MARKER_KEPT);
            } else if was_shown && !marker.is_shown {
                let expected = format!("the marker at {offset} stays for delete.retention.ms after its data is gone");
                breaches.push((Promise::RetentionHonoured, expected));
            }
        }
        breaches
    }
}
