//! Conversions of leader epochs and offset queries that the replication and consumer adapters share.

use fencepost_fixtures::replication as trace;
use fencepost_reference::replica::message::OffsetSpec;
use fencepost_reference::replica::names::LeaderEpoch;
use fencepost_reference::storage::epoch_cache::{EpochCache, EpochEnd, EpochEntry};
use fencepost_reference::storage::names::{Millis, Offset};

use crate::targets::Fault;

/// Converts an epoch from the wire, where -1 means that there is none.
pub(crate) fn known(epoch: i32) -> Option<LeaderEpoch> {
    (epoch >= 0).then_some(LeaderEpoch(epoch))
}

pub(crate) fn number(epoch: Option<LeaderEpoch>) -> i32 {
    epoch.map_or(-1, |epoch| epoch.0)
}

pub(crate) fn spec(spec: trace::OffsetSpec) -> OffsetSpec {
    match spec {
        trace::OffsetSpec::Earliest => OffsetSpec::Earliest,
        trace::OffsetSpec::Latest => OffsetSpec::Latest,
        trace::OffsetSpec::Timestamp(timestamp) => OffsetSpec::Timestamp(Millis(timestamp)),
    }
}

pub(crate) fn told_epoch(entry: &EpochEntry) -> trace::EpochStart {
    trace::EpochStart(entry.epoch.0, entry.start_offset.0)
}

pub(crate) const fn told_spec(spec: OffsetSpec) -> trace::OffsetSpec {
    match spec {
        OffsetSpec::Earliest => trace::OffsetSpec::Earliest,
        OffsetSpec::Latest => trace::OffsetSpec::Latest,
        OffsetSpec::Timestamp(time) => trace::OffsetSpec::Timestamp(time.0),
    }
}

pub(crate) fn told_end(end: EpochEnd) -> trace::EpochEnd {
    trace::EpochEnd { epoch: end.epoch.0, end_offset: end.end_offset.0 }
}

pub(crate) fn epoch_entry(trace::EpochStart(epoch, start): &trace::EpochStart) -> EpochEntry {
    EpochEntry { epoch: LeaderEpoch(*epoch), start_offset: Offset(*start) }
}

pub(crate) fn epoch_cache(starts: Option<&[trace::EpochStart]>) -> Result<EpochCache, Fault> {
    let entries = starts.unwrap_or_default().iter().map(epoch_entry);
    EpochCache::from_entries(entries).map_err(|error| Fault::broken(error.to_string()))
}

pub(crate) fn epoch_end(epoch: i32, end_offset: i64) -> EpochEnd {
    EpochEnd { epoch: LeaderEpoch(epoch), end_offset: Offset(end_offset) }
}
