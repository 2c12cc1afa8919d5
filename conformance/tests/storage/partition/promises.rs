//! The properties that compare a log over time: a round's bound and progress, the result of a crash during a round,
//! idle rounds, and the guarantee for a lagging consumer (docs/protocols/compaction.md 6.4, 7.1, 7.2).

use std::collections::BTreeMap;

use fencepost_reference::storage::log_error::LogError;
use fencepost_reference::storage::log_read::Isolation;
use fencepost_reference::storage::names::{Millis, Offset};
use fencepost_reference::storage::partition::{DumpedBatch, DumpedSegment, Partition, Round};

use super::oracle::Oracle;

/// The `delete.retention.ms` that these tests use.
const RETENTION: i64 = 100;

fn batches(log: &[DumpedSegment]) -> impl Iterator<Item = &DumpedBatch> {
    log.iter().flat_map(|segment| &segment.batches)
}

/// Checks `cleaner-below-lso`: a cleaning round's upper bound is at most the last stable offset, and nothing at or
/// above it changed.
pub(crate) fn s12(
    before: &[DumpedSegment],
    after: &[DumpedSegment],
    round: &Round,
    stable: Offset,
) -> Result<(), String> {
    let bound = round.chosen.upper_bound;
    if bound > stable && round.chosen.first_dirty < bound {
        return Err(format!("S12: a round to {bound}, above the last stable offset {stable}"));
    }
    let above = |log| batches(log).filter(|batch| batch.last >= bound).map(|batch| &batch.bytes).collect::<Vec<_>>();
    if above(before) == above(after) { Ok(()) } else { Err(format!("S12: the log at {bound} or above has changed")) }
}

/// Checks `cleaner-advances`: a cleaning round advanced the first dirty offset or reached its upper bound.
pub(crate) fn l5(round: &Round, cleaned_to: Offset) -> Result<(), String> {
    let chosen = &round.chosen;
    if cleaned_to > chosen.first_dirty || cleaned_to == chosen.upper_bound {
        return Ok(());
    }
    Err(format!("L5: a round from {} to {} ends at {cleaned_to}", chosen.first_dirty, chosen.upper_bound))
}

/// Checks `swap-survives-crash`. After a crash during cleaning, the log must equal the result without the crash
/// (`whole`) below some offset, and the log `before` cleaning from there on. Each group of segments is then the old
/// segments, the new one, or the new one plus a suffix of the old ones.
pub(crate) fn s15(before: &[Vec<u8>], crashed: &[Vec<u8>], whole: &[Vec<u8>]) -> Result<(), String> {
    let offset = |batch: &[u8]| batch.first_chunk().map_or(0, |bytes| i64::from_be_bytes(*bytes));
    let ends = before.iter().chain(whole).map(|batch| offset(batch)).chain([i64::MAX]);
    let fits = |split: i64| {
        let new = whole.iter().filter(|batch| offset(batch) < split);
        let old = before.iter().filter(|batch| offset(batch) >= split);
        new.chain(old).eq(crashed)
    };
    if ends.into_iter().any(fits) {
        return Ok(());
    }
    let offsets = |log: &[Vec<u8>]| log.iter().map(|batch| (offset(batch), batch.len())).collect::<Vec<_>>();
    Err(format!("S15: {:?}, then {:?}; whole: {:?}", offsets(before), offsets(crashed), offsets(whole)))
}

/// The log without the empty marker batches whose producer epoch was lost in recovery
/// (docs/findings/epoch-of-an-emptied-marker.md). The cleaner may remove those at any time.
pub(crate) fn without_forgotten_markers(partition: &Partition) -> Result<Vec<DumpedSegment>, LogError> {
    let producers = partition.log().producers().producers();
    let forgotten =
        |batch: &DumpedBatch| producers.get(&batch.producer).is_some_and(|known| known.epoch < batch.producer_epoch);
    let mut segments = partition.dump()?;
    for segment in &mut segments {
        segment.batches.retain(|batch| !(batch.control && batch.records.is_empty() && forgotten(batch)));
    }
    Ok(segments)
}

/// Checks that a cleaning round changes nothing if no record is dirty and no delete horizon has expired. It may still
/// set the horizon of a tombstone that has just become clean, or of a marker that has just lost its data.
pub(crate) fn s18(before: &[DumpedSegment], after: &[DumpedSegment], now: Millis) -> Result<(), String> {
    if batches(before).any(|batch| batch.delete_horizon.is_some_and(|horizon| horizon <= now)) {
        return Ok(());
    }
    let (old, new): (Vec<_>, Vec<_>) = (batches(before).collect(), batches(after).collect());
    let same = old.len() == new.len()
        && old.iter().zip(&new).all(|(old, new)| {
            let stamped = old.delete_horizon.is_none() && new.delete_horizon.is_some();
            old.bytes == new.bytes || (stamped && (old.first, &old.records) == (new.first, &new.records))
        });
    if same { Ok(()) } else { Err(format!("S18: {old:?} became {new:?}")) }
}

/// A `read_committed` consumer that reads in small steps.
#[derive(Debug, Default)]
pub(crate) struct Consumer {
    position: i64,
    /// The last record that it read for each key, and the time of that read.
    seen: BTreeMap<String, Seen>,
}

#[derive(Debug)]
struct Seen {
    offset: usize,
    is_value: bool,
    at: Millis,
}

impl Consumer {
    pub(crate) fn position(&self) -> Offset {
        Offset(self.position)
    }

    /// Fetches once, and checks `consumer-sees-deletion`. If the consumer reaches a tombstone's offset within
    /// `delete.retention.ms` of reading the old value, it must see the tombstone or a newer record. Cleaning takes no
    /// time in these tests.
    pub(crate) fn read(
        &mut self,
        partition: &Partition,
        oracle: &Oracle,
        bytes: usize,
    ) -> Result<Result<(), String>, LogError> {
        let from = self.position.max(partition.log().log_start().0);
        let handed = partition.read(Offset(from), bytes, Isolation::Committed)?;
        let now = partition.now();
        for record in &handed.records {
            let key = String::from_utf8_lossy(record.key.as_deref().unwrap_or_default()).into_owned();
            let offset = usize::try_from(record.offset.0).unwrap_or(usize::MAX);
            self.seen.insert(key, Seen { offset, is_value: record.value.is_some(), at: now });
        }
        self.position = handed.position.0;
        let passed = |offset: usize| i64::try_from(offset).is_ok_and(|offset| (from..self.position).contains(&offset));
        for (key, deleted) in oracle.deleted() {
            if let Some(seen) = self.seen.get(key)
                && passed(deleted)
                && seen.is_value
                && seen.offset < deleted
                && now.0 - seen.at.0 < RETENTION
            {
                let (read, at) = (seen.offset, seen.at);
                return Ok(Err(format!(
                    "S3: {key} was read at {read}, time {at}; its deletion at {deleted} is gone at {now}"
                )));
            }
        }
        Ok(Ok(()))
    }
}
