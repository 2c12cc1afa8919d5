//! Decides if a log is eligible for cleaning, and which of two logs the cleaner takes first
//! (`docs/protocols/compaction.md` 2.1).
//!
//! See Kafka's `LogCleanerManager#grabFilthiestCompactedLog`, `#maxCompactionDelay`, `#calculateCleanableBytes` and
//! `LogToClean`, and KIP-354 for the maximum lag. The second log only competes for the cleaner. It has one clean batch,
//! and a number of dirty batches with the same key.

use fencepost_terms::variants::FirstLog;

use super::batch::Batch;
use super::bounds::Bounds;
use super::broker::{Broker, Role};
use super::labels::{Label, Labels};
use super::log::Log;
use super::{Setting, round};

/// A log's dirty ratio. Sizes count batches instead of bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Share {
    /// The size of the segments from which a cleaning round would build its offset map.
    pub dirty: u16,
    /// `dirty` plus the size of the segments that start below the first dirty offset. A segment can count in both.
    pub total: u16,
}

impl Share {
    /// Returns the dirty ratio of `log`, for the first dirty offset `from` and the upper bound `bound`.
    #[must_use]
    pub fn of(log: &Log, from: u8, bound: u8) -> Self {
        Self::weighed(log, from, bound, |_| 1)
    }

    /// Like [`Self::of`], with a weight for each batch.
    #[inline]
    pub fn weighed(log: &Log, from: u8, bound: u8, weight: impl Fn(&Batch) -> u16) -> Self {
        let base = |at: usize| log.segments.get(at).map_or(log.end, |segment| segment.base);
        let next_base = |offset: u8| base(log.segments.partition_point(|segment| segment.base < offset));
        let (clean_offsets, dirty_offsets) = (base(0)..next_base(from), base(log.segment_of(from))..next_base(bound));
        let (mut clean, mut dirty) = (0, 0);
        for batch in &log.batches {
            clean += u16::from(clean_offsets.contains(&batch.base)) * weight(batch);
            dirty += u16::from(dirty_offsets.contains(&batch.base)) * weight(batch);
        }
        Self { dirty, total: clean + dirty }
    }

    /// Returns the dirty ratio of the competing partition's log, which has one clean batch and `dirty` dirty batches.
    pub(crate) fn of_other(dirty: u8) -> Self {
        Self { dirty: dirty.into(), total: u16::from(dirty) + 1 }
    }

    /// Returns true if the ratio is strictly above `percent` per cent.
    #[must_use]
    pub fn is_above(self, percent: u8) -> bool {
        self.dirty * 100 > u16::from(percent) * self.total
    }

    /// Returns true if this ratio is strictly higher than `that`.
    #[must_use]
    pub fn outdoes(self, that: Self) -> bool {
        self.dirty * that.total > that.dirty * self.total
    }
}

/// Returns true if an inactive dirty segment starts with a record that is older than `max.compaction.lag.ms`.
pub(crate) fn is_overdue(setting: &Setting, log: &Log, from: u8, clock: u8) -> bool {
    let Some(lag) = setting.bounds.max_lag else { return false };
    let closed = log.segment_of(from)..log.segments.len() - 1;
    closed.filter_map(|at| log.batches_of(at).next()).any(|first| log.written_at(first.base) + lag < clock)
}

/// Returns the label for the reason why the log is eligible for cleaning, or `None` if it is not eligible.
#[must_use]
pub fn worth(setting: &Setting, log: &Log, (from, bound): (u8, u8), clock: u8) -> Option<Label> {
    let share = Share::of(log, from, bound);
    match (share.dirty, share.is_above(setting.bounds.dirty_percent)) {
        (0, _) => None,
        (_, true) => Some(Label::ChosenDirty),
        (_, false) => is_overdue(setting, log, from, clock).then_some(Label::ChosenOverdue),
    }
}

/// The logs that the cleaner may take next. Both flags are set if two eligible logs have the same dirty ratio.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Turn {
    /// True if the cleaner may take the modelled log.
    pub this: bool,
    /// True if the cleaner may take the other partition's log, which competes for the cleaner thread.
    pub other: bool,
}

pub(crate) fn turn(setting: &Setting, broker: &Broker) -> Turn {
    let this = (broker.world.compacts && !broker.is_uncleanable())
        .then(|| round::choose(setting, &broker.log, broker.clock, &mut Labels::default()))
        .flatten();
    if setting.bounds.other == 0 {
        return Turn { this: this.is_some(), other: false };
    }
    // Kafka gives an overdue log no priority, so it can wait forever (docs/findings/overdue-log-waits.md).
    let is_late = |(from, _)| is_overdue(setting, &broker.log, from, broker.clock);
    if setting.rules.first_log == FirstLog::Overdue && this.is_some_and(is_late) {
        return Turn { this: true, other: false };
    }
    let this = this.map(|(from, bound)| Share::of(&broker.log, from, bound));
    let other = Share::of_other(broker.world.other);
    match (this, other.is_above(setting.bounds.dirty_percent)) {
        (None, other) => Turn { this: false, other },
        (Some(_), false) => Turn { this: true, other: false },
        (Some(this), true) => Turn { this: !other.outdoes(this), other: !this.outdoes(other) },
    }
}

/// Returns true if the configuration allows another write to the partition that competes for the cleaner thread.
pub(crate) fn other_is_written(setting: &Setting, broker: &Broker) -> bool {
    broker.world.other < setting.bounds.other
        && setting.bounds.other_writes.is_none_or(|most| broker.world.other_writes < most)
}

pub(super) fn is_left_alone(setting: &Setting, broker: &Broker) -> bool {
    let bounds = &setting.bounds;
    let turn = turn(setting, broker);
    broker.round.is_none()
        && has_all_writes(bounds, 0, broker)
        && has_all_ticks(bounds, 0, broker)
        && !turn.this
        && (bounds.other_writes.is_none() || !turn.other && !other_is_written(setting, broker))
}

/// Returns true if a batch in `from..bound` was written more than `patience` ticks ago.
pub(crate) fn has_waited(setting: &Setting, broker: &Broker, from: u8, bound: u8) -> bool {
    let Some(patience) = setting.bounds.patience else { return false };
    let log = &broker.log;
    let mut closed = log.batches.iter().filter(|batch| from <= batch.base && batch.base < bound);
    closed.any(|batch| log.written_at(batch.base) + patience < broker.clock)
}

/// True if the replica `id` will get no further write. With `idle_at`, that includes the roll after the last one.
pub(super) fn has_all_writes(bounds: &Bounds, id: usize, broker: &Broker) -> bool {
    let (log, [end, _, _, cuts]) = (&broker.log, bounds.idle_at);
    if bounds.idle_at == [0; 4] {
        return log.end >= bounds.offsets;
    }
    let rolls = (id == 0 || bounds.follower_cleans) && log.can_roll();
    let lags = bounds.lagging && broker.role == Role::Leader && log.high < log.end;
    log.end >= end && broker.world.cuts >= cuts && !rolls && !lags
}

/// True if the clock of the replica `id` will not advance.
pub(super) fn has_all_ticks(bounds: &Bounds, id: usize, broker: &Broker) -> bool {
    broker.clock >= if bounds.idle_at == [0; 4] { bounds.clock } else { bounds.idle_at[1 + id] }
}
