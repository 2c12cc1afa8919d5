//! `fetch-returns-next-records`: the promise of a response to the consumer.

use super::logs::isolates;
use crate::Compaction;
use crate::batch::Batch;
use crate::bounds::Isolation;
use crate::broker::{Broker, Role};
use crate::message::Msg;

/// How a response breaks the promise.
#[derive(Clone, Copy)]
pub(crate) enum WrongFetch {
    /// It has a record at this offset that the consumer must not receive.
    Returned(u8),
    /// The consumer's position passes the record at this offset, but the response lacks it.
    Skipped(u8),
    /// The consumer's next position makes no progress, or passes the readable part of the log.
    Position(u8),
    /// The log has no batch between the consumer's position and this end of its readable part.
    Stalled(u8),
    /// It reports a wrong end of the readable log. This is the right one.
    End(u8),
}

/// Judges the response to a fetch from the offset `from`. It may have any number of records.
pub(crate) fn wrong_fetch(model: &Compaction, broker: &Broker, from: u8, response: Msg) -> Option<WrongFetch> {
    let Msg::Fetched { batch, next, end, .. } = response else { return Some(WrongFetch::Position(from)) };
    let (log, truth) = (&broker.log, &broker.truth);
    let is_isolated = model.setting.bounds.reader == Some(Isolation::ReadCommitted);
    let (first, limit) = (from.max(log.start), if is_isolated { truth.stable(log) } else { log.high });
    let records = |batch: &Batch| {
        let base = batch.base;
        batch.records().map(move |(at, record)| (base + at, record))
    };
    let visible = log.batches.iter().filter(|batch| !(batch.is_control() || is_isolated && truth.is_aborted(batch)));
    let mut owed = visible.flat_map(records).filter(|(offset, _)| (first..next.min(limit)).contains(offset));
    let difference = batch.iter().flat_map(records).find_map(|returned| match owed.next() {
        Some(record) if record == returned => None,
        Some((offset, _)) if offset < returned.0 => Some(WrongFetch::Skipped(offset)),
        _ => Some(WrongFetch::Returned(returned.0)),
    });
    let ends_in_gap = first < limit && !log.batches.iter().any(|batch| batch.last() >= first && batch.base < limit);
    // No cleaner can prevent such a gap after a truncation, or on a follower that has copied only a part of a cleaned log.
    let is_truncated = broker.world.cuts > 0 && !model.unconditional;
    let is_stalled = ends_in_gap && !is_truncated && broker.role == Role::Leader;
    let positions = if first < limit && !ends_in_gap { first + 1..=limit } else { from..=first };
    let wrong = difference
        .or_else(|| owed.next().map(|(offset, _)| WrongFetch::Skipped(offset)))
        .or_else(|| (!positions.contains(&next)).then_some(WrongFetch::Position(next)))
        .or_else(|| is_stalled.then_some(WrongFetch::Stalled(limit)))
        .or_else(|| (end != limit).then_some(WrongFetch::End(limit)))?;
    // No response can be right if the log itself is wrong, which `read-committed-isolated` reports.
    (!is_isolated || isolates(model, broker)).then_some(wrong)
}
