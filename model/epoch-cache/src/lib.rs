//! The leader epoch cache, which maps each epoch to its start offset (`docs/protocols/replication.md` 1.2,
//! `LeaderEpochFileCache`).
//!
//! An epoch starts at its first record. On a leader, it starts at the log end offset at the time of the election, so an
//! epoch can be *empty*. The brokers of the models `replication` and `consumer` both have this cache.

#![allow(missing_docs, reason = "the code that marks a case describes it")]

use enumset::EnumSetType;
use fencepost_engine::parts::label_set::LabelSet;
use serde::{Deserialize, Serialize};

/// A log offset, or [`UNDEFINED`].
pub type Offset = i8;
/// A leader epoch or a partition epoch, or [`UNDEFINED`].
pub type Epoch = i8;
/// Kafka's value for an unknown offset or epoch.
pub const UNDEFINED: i8 = -1;
/// The maximum log end offset.
pub const MAX_OFFSETS: usize = 8;
/// The maximum number of leader epochs on a path. Epochs start at 0.
pub const MAX_EPOCHS: usize = 7;

/// The cases of the cache's two decision tables, which a model can count among its labels.
#[derive(Debug, EnumSetType)]
pub enum Case {
    AssignFirst,
    AssignKnown,
    AssignNext,
    AssignOverEmpty,
    AssignConflict,
    EndLatest,
    EndFuture,
    EndOlder,
    EndExact,
    EndFloor,
}

/// The result of an epoch lookup: the largest cached epoch at or below the requested one, and its end offset.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct EpochEnd {
    /// The epoch that was found. It is [`UNDEFINED`] if the lookup failed, and in an `OffsetsForLeaderEpoch` v0
    /// response.
    pub epoch: Epoch,
    /// The offset after the epoch's last record, or [`UNDEFINED`] if the lookup failed.
    pub end: Offset,
}

impl EpochEnd {
    /// The result of a failed lookup.
    pub const UNDEFINED: Self = Self { epoch: UNDEFINED, end: UNDEFINED };
}

/// A leader epoch cache: each epoch's start offset, or [`UNDEFINED`] if the epoch has no entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Epochs([Offset; MAX_EPOCHS]);

impl Default for Epochs {
    #[inline]
    fn default() -> Self {
        Self([UNDEFINED; MAX_EPOCHS])
    }
}

impl Epochs {
    /// Returns each cached epoch with its start offset, in ascending order.
    #[inline]
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (Epoch, Offset)> + '_ {
        self.0
            .iter()
            .enumerate()
            .filter(|(_, start)| **start != UNDEFINED)
            .map(|(epoch, start)| (Epoch::try_from(epoch).unwrap_or(UNDEFINED), *start))
    }

    #[inline]
    fn set(&mut self, epoch: Epoch, start: Offset) {
        if let Some(place) = usize::try_from(epoch).ok().and_then(|epoch| self.0.get_mut(epoch)) {
            *place = start;
        }
    }

    /// Returns the largest cached epoch, even if it has no records. Returns [`UNDEFINED`] if the cache is empty.
    #[must_use]
    #[inline]
    pub fn latest(&self) -> Epoch {
        self.iter().next_back().map_or(UNDEFINED, |(epoch, _)| epoch)
    }

    /// Returns the number of cached epochs.
    #[must_use]
    #[inline]
    pub fn len(&self) -> usize {
        self.iter().count()
    }

    /// Returns true if no epoch is cached.
    #[must_use]
    #[inline]
    pub fn is_empty(&self) -> bool {
        self.latest() == UNDEFINED
    }

    /// Records that `epoch` starts at `start`, and removes conflicting entries (`LeaderEpochFileCache#assign`).
    #[inline]
    pub fn assign(&mut self, epoch: Epoch, start: Offset, labels: &mut LabelSet<impl EnumSetType + From<Case>>) {
        if epoch < 0 || start < 0 {
            return;
        }
        match self.iter().next_back() {
            None => labels.mark(Case::AssignFirst.into()),
            Some((latest, from)) if latest == epoch && start >= from => {
                labels.mark(Case::AssignKnown.into());
                return;
            }
            Some((latest, from)) if epoch > latest && start > from => labels.mark(Case::AssignNext.into()),
            Some((latest, from)) if epoch > latest && start == from => labels.mark(Case::AssignOverEmpty.into()),
            Some(_) => labels.mark(Case::AssignConflict.into()),
        }
        // Epochs and start offsets must both increase. The entries that would break this form a suffix of the cache.
        for (known, from) in (0..).zip(&mut self.0) {
            if known >= epoch || *from >= start {
                *from = UNDEFINED;
            }
        }
        self.set(epoch, start);
    }

    /// Records that `epoch` starts at `start` as KIP-101 did: an entry that conflicts with the latest one is ignored.
    #[inline]
    pub fn assign_rising(&mut self, epoch: Epoch, start: Offset) {
        let rises = self.iter().next_back().is_none_or(|(latest, from)| epoch > latest && start >= from);
        if epoch >= 0 && rises {
            self.set(epoch, start);
        }
    }

    /// Removes the epochs that start at or after `end` (`LeaderEpochFileCache#truncateFromEnd`).
    #[inline]
    pub fn truncate_from_end(&mut self, end: Offset) {
        for start in &mut self.0 {
            if *start >= end {
                *start = UNDEFINED;
            }
        }
    }

    /// Removes the entry for `epoch`, if there is one.
    #[inline]
    pub fn remove(&mut self, epoch: Epoch) {
        self.set(epoch, UNDEFINED);
    }

    /// Returns the smallest cached epoch, or [`UNDEFINED`] if the cache is empty.
    #[must_use]
    #[inline]
    pub fn oldest(&self) -> Epoch {
        self.iter().next().map_or(UNDEFINED, |(epoch, _)| epoch)
    }

    /// Removes all entries.
    #[inline]
    pub fn clear(&mut self) {
        *self = Self::default();
    }

    /// Looks up the end of `epoch` in a log that ends at `end` (`LeaderEpochFileCache#endOffsetFor`).
    ///
    /// ```text
    /// offset   0  1  2  3  4
    /// log      e1 e1 e3 e3 e3
    ///
    /// request  e0       e1       e2       e3       e4
    /// result   (e0, 0)  (e1, 2)  (e1, 2)  (e3, 5)  undefined
    /// ```
    #[must_use]
    #[inline]
    pub fn end_of(&self, epoch: Epoch, end: Offset, labels: &mut LabelSet<impl EnumSetType + From<Case>>) -> EpochEnd {
        if epoch == UNDEFINED {
            return EpochEnd::UNDEFINED;
        }
        // The latest epoch has no successor, so it extends to the end of the log.
        if epoch == self.latest() {
            labels.mark(Case::EndLatest.into());
            return EpochEnd { epoch, end };
        }
        let floor = self.iter().rev().find(|(known, _)| *known <= epoch);
        let higher = self.iter().find(|(known, _)| *known > epoch);
        match (floor, higher) {
            (_, None) => {
                // The epoch is newer than this log. Returning the log end would claim that the log covers that epoch.
                labels.mark(Case::EndFuture.into());
                EpochEnd::UNDEFINED
            }
            (None, Some((_, start))) => {
                // The epoch is older than every entry, so it ended no later than the start of the first one.
                labels.mark(Case::EndOlder.into());
                EpochEnd { epoch, end: start }
            }
            (Some((floor, _)), Some((_, start))) => {
                // An epoch ends where the next one starts. Returning `floor` shows if the requested epoch is missing.
                let case = if floor == epoch { Case::EndExact } else { Case::EndFloor };
                labels.mark(case.into());
                EpochEnd { epoch: floor, end: start }
            }
        }
    }

    /// Looks up the end of `epoch` as KIP-101 did. The result has no epoch, and is undefined outside the cached range.
    #[must_use]
    #[inline]
    pub fn end_of_kip101(&self, epoch: Epoch, end: Offset) -> EpochEnd {
        let first = self.iter().next().map_or(UNDEFINED, |(first, _)| first);
        let end = match self.iter().find(|(known, _)| *known > epoch) {
            _ if epoch == UNDEFINED || epoch < first => UNDEFINED,
            _ if epoch == self.latest() => end,
            Some((_, start)) => start,
            None => UNDEFINED,
        };
        EpochEnd { epoch: UNDEFINED, end }
    }

    /// Returns the start offsets as bytes, for hashing.
    #[must_use]
    #[inline]
    pub fn image(&self) -> [u8; MAX_EPOCHS] {
        self.0.map(i8::cast_unsigned)
    }
}
