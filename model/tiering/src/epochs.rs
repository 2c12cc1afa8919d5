//! A leader epoch cache (`LeaderEpochFileCache`). A remote segment's metadata and its epoch checkpoint have the same form.

use serde::{Deserialize, Serialize};

use fencepost_engine::parts::list::List;

pub type Offset = u8;
pub(super) type Epoch = u8;

/// The longest log.
pub(crate) const MOST_RECORDS: usize = 10;
/// The number of leader epochs that a run can have.
pub(super) const MOST_EPOCHS: usize = 16;

/// Each epoch with its start offset. Both rise strictly, so only the last epoch can be empty, and Kafka's
/// `buildFilteredLeaderEpochMap` would change nothing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Epochs(List<(Epoch, Offset), { MOST_RECORDS + 1 }>);

impl Epochs {
    pub fn entries(&self) -> impl DoubleEndedIterator<Item = (Epoch, Offset)> {
        self.0.iter().copied()
    }

    /// The epochs, one bit for each.
    pub(crate) fn set(&self) -> u16 {
        self.entries().fold(0, |set, (epoch, _)| set | 1 << epoch)
    }

    pub(crate) fn earliest(&self) -> Option<Epoch> {
        self.0.first().map(|(epoch, _)| *epoch)
    }

    pub(crate) fn latest(&self) -> Option<Epoch> {
        self.0.last().map(|(epoch, _)| *epoch)
    }

    pub(super) fn start_of(&self, epoch: Epoch) -> Option<Offset> {
        self.entries().find(|(other, _)| *other == epoch).map(|(_, start)| start)
    }

    /// The first entry of a later epoch.
    pub(crate) fn after(&self, epoch: Epoch) -> Option<(Epoch, Offset)> {
        self.entries().find(|(other, _)| *other > epoch)
    }

    /// `epochForOffset`. An offset below the first entry has no epoch.
    pub(crate) fn at(&self, offset: Offset) -> Option<Epoch> {
        self.entries().rfind(|(_, start)| *start <= offset).map(|(epoch, _)| epoch)
    }

    /// The largest cached epoch up to `epoch`, and the offset at which it ends (`endOffsetFor`).
    pub(super) fn end_of(&self, epoch: Epoch, log_end: Offset) -> Option<(Epoch, Offset)> {
        if self.latest() == Some(epoch) {
            return Some((epoch, log_end));
        }
        let (_, end) = self.after(epoch)?;
        // Without an earlier entry, Kafka supposes that the requested epoch lasted until the first one that it knows.
        let found = self.entries().rfind(|(other, _)| *other <= epoch).map_or(epoch, |(floor, _)| floor);
        Some((found, end))
    }

    pub(super) fn assign(&mut self, epoch: Epoch, offset: Offset) {
        if self.0.last().is_none_or(|(latest, start)| *latest != epoch || offset < *start) {
            self.0.retain(|(other, start)| other < epoch && start < offset);
            self.0.push((epoch, offset));
        }
    }

    /// Drops the epochs below `offset`, and moves the start of its own epoch up to it.
    pub(super) fn truncate_from_start(&mut self, offset: Offset) {
        let Some(first) = self.at(offset) else { return };
        self.0.retain(|(epoch, _)| epoch >= first);
        self.0[0].1 = offset;
    }

    pub(super) fn truncate_from_end(&mut self, offset: Offset) {
        self.0.retain(|(_, start)| start < offset);
    }
}
