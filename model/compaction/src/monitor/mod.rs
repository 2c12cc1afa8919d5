//! The observer of a replica. It alone writes the ghost state: `Broker::truth`, `Broker::wrong`, and each batch's `due`
//! and `late`.
//!
//! After each handler, it compares the replica with its earlier state and with the input, and sets a bit in
//! `Broker::wrong` for each broken promise. No handler calls it, and no decision of a broker depends on it.

mod copies;
mod requests;
mod rounds;

pub(crate) use self::copies::Scanned;
use super::Setting;
use super::batch::Batch;
use super::broker::Broker;
use super::log::Log;

/// The bits of `Broker::wrong`, one per property that is checked during a step. A bit's index is the property's
/// position in `properties::CLAIMS`.
pub mod bit {
    /// `latest-value-kept`: a key's latest committed value was removed.
    pub const S1: u32 = 1;
    /// `deleted-key-stays-deleted`: a follower removed a tombstone, but kept an older record of its key.
    pub(crate) const S2: u32 = 1 << 1;
    /// `consumer-sees-deletion`: a consumer missed a tombstone within the retention minus the round's duration.
    pub const S3: u32 = 1 << 2;
    /// `deletion-visible-full-time`: a consumer missed a tombstone within the full retention.
    pub const S3_FULL: u32 = 1 << 3;
    /// `records-unaltered`: the cleaner added, changed or reordered records.
    pub const S4: u32 = 1 << 4;
    /// `horizon-never-changes`: a batch with records got a different delete horizon.
    pub const S5: u32 = 1 << 5;
    /// `no-early-horizon`: a tombstone got its delete horizon before it was in the offset map.
    pub const S6: u32 = 1 << 6;
    /// `delete-retention-honoured`: a tombstone or a marker was removed too early.
    pub const S7: u32 = 1 << 7;
    /// `cleaner-below-lso`: a round's range went past the last stable offset.
    pub const S12: u32 = 1 << 12;
    /// `superseded-before-horizon`: a new delete horizon became visible while a superseded record remained below it.
    pub const S14: u32 = 1 << 14;
    /// `swap-survives-crash`: the old segments that survived a crash were not a suffix of their group.
    pub const S15: u32 = 1 << 15;
    /// `superseded-records-removed`: a round kept a superseded record or an unneeded empty batch.
    pub const L1: u32 = 1 << 20;
    /// `tombstone-removed`: a round kept a tombstone after its deadline.
    pub const L2: u32 = 1 << 21;
    /// `aborted-records-removed`: a round kept aborted records.
    pub const L3: u32 = 1 << 22;
    /// `marker-removed`: a round kept a marker after its deadline.
    pub const L4: u32 = 1 << 23;
    /// `cleaner-advances`: a round failed or made no progress.
    pub const L5: u32 = 1 << 24;
    /// `fetch-returns-next-records`: the consumer received a wrong response.
    pub(crate) const S19: u32 = 1 << 27;
    /// `write-takes-effect`: a batch was not appended, replicated or published as it was sent.
    pub(crate) const S20: u32 = 1 << 28;
    /// `log-changes-as-requested`: an event changed more or less than it asked for.
    pub(crate) const S21: u32 = 1 << 29;
    /// `minimum-lag-honoured`: the cleaner removed a record that was too recent.
    pub(crate) const S22: u32 = 1 << 30;
}

impl Broker {
    #[inline]
    fn require(&mut self, property: u32, is_kept: bool) {
        if !is_kept {
            self.wrong |= property;
        }
    }

    /// Records the tombstones that have left the log since `before`, and checks that no key lost its latest value.
    fn observe_removals(&mut self, setting: &Setting, before: &Log) {
        let has_lost = self.truth.note_losses(setting.bounds.keys, before, &self.log);
        self.require(bit::S1, !has_lost);
    }

    pub(super) fn tidy_history(&mut self, setting: &Setting) {
        self.truth.tidy(setting.bounds.keys, setting.bounds.replicas == 1, &self.log);
    }
}

/// The time at which a batch was written. If the log records no such times, it is that of the segment's last write.
pub(crate) fn write_time(log: &Log, batch: &Batch) -> u8 {
    let of_segment = || log.segments.iter().rfind(|segment| segment.base <= batch.base).map_or(0, |one| one.mtime);
    log.times.get(usize::from(batch.base)).copied().unwrap_or_else(of_segment)
}

/// The offset from which the log has not been cleaned.
pub(crate) fn first_dirty(log: &Log) -> u8 {
    if (log.start..=log.end).contains(&log.checkpoint) { log.checkpoint } else { log.start }
}
