//! When each step of a log's history can run, and the operations that it stands for.

use fencepost_fixtures::compaction::{
    Alter, Append, Crash, EndTransaction, Isolation, LookUp, NewRecord, NoFields, Operation, Read,
};

use super::history::{Batch, Numbering, Record, Step, signed_ms};
use crate::judges::Obstacle;
use crate::replay::replayer::End;
use crate::replay::replayer::own_cleaner::contract::producers::Header;
use crate::replay::replayer::own_cleaner::ending::{LATEST_MS, filler};
use crate::replay::replayer::own_cleaner::play::Play;

/// The most records in one batch of `append_keys`.
const KEYS_PER_BATCH: usize = 35;

impl Play<'_, '_> {
    /// `None` if the step can run now. Only the first step can be `configure`.
    pub(super) fn obstacle(&self, step: &Step) -> Option<Obstacle> {
        let contract = &self.contract;
        let reason = match *step {
            Step::Configure(_) => "only the first step can set the log up",
            Step::Append(ref batch) => self.batch_obstacle(batch)?,
            Step::AppendKeys(0) => "a batch needs a record",
            Step::Retry { ref producer, .. } if contract.producers.numbered_batches(producer).next().is_none() => {
                "the log has no batch of this producer with a `header`"
            }
            Step::EndTransaction { ref producer, .. } if !contract.producers.is_in_transaction(producer) => {
                "this producer has no open transaction"
            }
            Step::Replicate { behind } if self.replicated_end(behind) < contract.high_watermark => {
                "the high watermark is already higher"
            }
            Step::WaitMs(wait_ms) if contract.now_ms.saturating_add_unsigned(wait_ms) > LATEST_MS => {
                "the clock would pass the year 9999"
            }
            Step::Read { behind, .. } if self.offset(behind) < 0 => "the log has fewer offsets",
            Step::Read { behind: ..0, .. } | Step::Truncate { .. } | Step::Crash { loses: 1.., .. }
                if contract.lowest_end < contract.end =>
            {
                "the log has restarted with a gap at its end, so only an append shows where it ends"
            }
            Step::Truncate { behind: 0 } => "it would remove nothing",
            Step::Truncate { behind } => self.cut_obstacle(self.offset(behind))?,
            Step::Crash { loses: loses @ 1.., .. } => self.loss_obstacle(contract.batch_start(self.offset(loses)))?,
            Step::Crash { .. } | Step::Restart {} => self.reload_obstacle(contract.end)?,
            Step::DeleteRecords { behind } if self.offset(behind) < 0 => "the log has fewer offsets",
            _ => return None,
        };
        Some(Obstacle::of_history(reason))
    }

    fn batch_obstacle(&self, batch: &Batch) -> Option<&'static str> {
        if batch.records.is_empty() {
            return Some("a batch needs a record");
        }
        let Some(producer) = &batch.producer else {
            return (batch.transactional || batch.header.is_some())
                .then_some("`transactional` and `header` need a `producer`");
        };
        let producers = &self.contract.producers;
        match batch.header? {
            Numbering::OldEpoch if producers.next_header(producer).epoch == 0 => {
                Some("the producer has its first epoch")
            }
            Numbering::NewEpoch if producers.is_in_transaction(producer) => {
                Some("a producer gets a new epoch only after its transaction has ended")
            }
            _ => None,
        }
    }

    fn cut_obstacle(&self, offset: i64) -> Option<&'static str> {
        if offset < 0 {
            Some("the log has fewer offsets")
        } else if self.contract.splits_cleaned_batch(offset) {
            Some("it splits a batch whose bounds the cleaner may have changed")
        } else {
            self.contract.doubt_about_cut(offset).or_else(|| self.reload_obstacle(self.contract.batch_start(offset)))
        }
    }

    fn loss_obstacle(&self, offset: i64) -> Option<&'static str> {
        if offset >= 0 && (offset < self.contract.flushed || self.has_segment_size()) {
            return Some("the log may have flushed these records");
        }
        self.cut_obstacle(offset)
    }

    /// Kafka rebuilds its open transactions from its batches whenever it has no snapshot above the log start.
    fn reload_obstacle(&self, end: i64) -> Option<&'static str> {
        let is_deleted = self.contract.producers.first_open_below(end).is_some_and(|first| first < self.contract.start);
        is_deleted.then_some("a batch of an open transaction lies below the log start")
    }

    fn offset(&self, behind: impl Into<i64>) -> i64 {
        self.contract.lowest_end - behind.into()
    }

    fn replicated_end(&self, behind: u32) -> i64 {
        self.contract.batch_start(self.offset(behind))
    }

    pub(super) fn step(&mut self, step: &Step) -> Result<(), End> {
        let now_ms = self.contract.now_ms;
        let operation = match *step {
            Step::Configure(_) => unreachable!("it has an obstacle"),
            Step::CleanUp {} => return self.ending(),
            Step::AppendKeys(count) => return self.append_keys(count),
            Step::Tidy {} => {
                self.step(&Step::Roll {})?;
                self.replicate_all()?;
                Operation::Clean(NoFields {})
            }
            Step::Append(ref batch) => Operation::Append(self.append_of(batch)),
            Step::Retry { ref producer, skip } => {
                let batches: Vec<_> = self.contract.producers.numbered_batches(producer).collect();
                Operation::Append(batches[skip % batches.len()].clone())
            }
            Step::EndTransaction { ref producer, result } => {
                let producer = producer.clone();
                Operation::EndTransaction(EndTransaction { producer, result, epoch: None, coordinator_epoch: None })
            }
            Step::Roll {} => Operation::Roll(NoFields {}),
            Step::Replicate { behind } => Operation::HighWatermark(self.replicated_end(behind)),
            Step::Clean {} => Operation::Clean(NoFields {}),
            Step::WaitMs(wait_ms) => Operation::ClockMs(now_ms.saturating_add_unsigned(wait_ms)),
            Step::Read { behind, committed, batches } => {
                let isolation = if committed { Isolation::ReadCommitted } else { Isolation::ReadUncommitted };
                Operation::Read(Read { isolation, from: self.offset(behind), batches })
            }
            Step::LookUp { age_ms, isolation } => return self.look_up(now_ms.saturating_sub(age_ms).max(0), isolation),
            Step::LookUpMaxTimestamp(isolation) => Operation::LookUpMaxTimestamp(isolation),
            Step::Restart {} => Operation::Restart(NoFields {}),
            Step::Crash { loses, loses_snapshots } => {
                let loses_from = (loses > 0).then(|| self.contract.batch_start(self.offset(loses)));
                Operation::Crash(Crash { loses_from, loses_snapshots, ..Crash::default() })
            }
            Step::Truncate { behind } => Operation::Truncate(self.offset(behind)),
            Step::Alter(ref change) => Operation::Alter(Alter {
                delete_retention_ms: change.delete_retention_ms.map(signed_ms),
                min_compaction_lag_ms: change.min_compaction_lag_ms.map(signed_ms),
                cleanup_policy: change.cleanup_policy.clone(),
                ..Alter::default()
            }),
            Step::DeleteRecords { behind } => Operation::DeleteRecords(self.offset(behind)),
            Step::DeleteSegments {} => Operation::DeleteSegments(NoFields {}),
            Step::ExpireProducers {} => Operation::ExpireProducers(NoFields {}),
        };
        self.perform_next(&operation)?;
        let may_move_start = matches!(
            operation,
            Operation::DeleteRecords(_) | Operation::Restart(_) | Operation::Crash(_) | Operation::Truncate(_)
        );
        if may_move_start && self.contract.start > 0 {
            // The reads that follow each step begin at the log start, so they do not show whether it has fallen.
            let below = Read { isolation: Isolation::ReadUncommitted, from: self.contract.start - 1, batches: None };
            self.perform_next(&Operation::Read(below))?;
        }
        Ok(())
    }

    /// Makes every record readable, which also reads the log back.
    pub(super) fn replicate_all(&mut self) -> Result<(), End> {
        if self.contract.high_watermark >= self.contract.lowest_end {
            return Ok(());
        }
        self.perform_next(&Operation::HighWatermark(self.contract.lowest_end))
    }

    fn look_up(&mut self, timestamp_ms: i64, isolation: Option<Isolation>) -> Result<(), End> {
        let operation = match isolation {
            Some(isolation) => Operation::LookUp(LookUp { timestamp_ms, isolation }),
            None => Operation::LookUpMs(timestamp_ms),
        };
        self.perform_next(&operation)?;
        // The ending repeats them after each of its cleanings.
        self.look_ups = vec![operation];
        Ok(())
    }

    /// The last batch has a new value and a tombstone for two keys that a full offset map has not taken.
    fn append_keys(&mut self, count: u16) -> Result<(), End> {
        let record = |number: u16, value: Option<&str>| Record {
            key: format!("w{number}").parse().ok(),
            value: value.and_then(|value| value.parse().ok()),
            age_ms: None,
        };
        let first: Vec<_> = (0..count).map(|number| record(number, Some("v"))).collect();
        let last = [record(count - 1, Some("w")), record(count.saturating_sub(2), None), record(0, Some("w"))];
        for records in first.chunks(KEYS_PER_BATCH).chain([&last[..]]) {
            self.step(&Step::Append(Batch { records: records.to_vec(), ..Batch::default() }))?;
        }
        Ok(())
    }

    fn append_of(&self, batch: &Batch) -> Append {
        let record = |record: &Record| NewRecord {
            key: record.key.clone(),
            value: record.value.clone(),
            timestamp_ms: record.age_ms.map(|age_ms| self.contract.now_ms.saturating_sub(age_ms).max(0)),
        };
        let numbered = batch.producer.as_ref().zip(batch.header);
        let header =
            numbered.map(|(producer, numbering)| header(self.contract.producers.next_header(producer), numbering));
        let Operation::Append(plain) = filler(None, None) else { unreachable!("a filler is an append") };
        Append {
            records: batch.records.iter().map(record).collect(),
            producer: batch.producer.clone(),
            transactional: batch.transactional,
            epoch: header.map(|header| header.epoch),
            sequence: header.map(|header| header.sequence),
            ..plain
        }
    }
}

fn header(next: Header, numbering: Numbering) -> Header {
    match numbering {
        Numbering::Next => next,
        Numbering::Gap => next.plus(1),
        Numbering::Overlap => next.plus(-1),
        Numbering::Highest => Header { sequence: i32::MAX, ..next },
        Numbering::OldEpoch => Header { epoch: next.epoch - 1, ..next },
        Numbering::NewEpoch => Header { epoch: next.epoch.saturating_add(1), sequence: 0 },
        Numbering::NewEpochWithGap => Header { epoch: next.epoch.saturating_add(1), sequence: 1 },
    }
}
