//! The mutants of the delete horizon. They change the inputs of its rules here, so that those have only Kafka's logic.

use super::batch::{Batch, Record, UNKEYED};
use super::mutant::Mutant;
use super::recopy::Pass;

impl Pass<'_> {
    /// The time that the cleaner compares with a delete horizon. `StaysAtHorizon` keeps a record in a round that starts
    /// exactly at its horizon.
    pub(super) fn start_time(&self) -> u8 {
        self.round.now.saturating_sub(self.setting.bugs.has(Mutant::StaysAtHorizon).into())
    }

    /// The batch's header as the cleaner reads it. `HorizonRenewed` misses its horizon, and so sets one in every round.
    pub(crate) fn header(&self, mut batch: Batch) -> Batch {
        if self.setting.bugs.has(Mutant::HorizonRenewed) {
            batch.horizon = 0;
        }
        batch
    }

    /// True if `TombstonesAtOnce` removes a record that only its retention would keep. A consumer that has read the old
    /// value can then miss the deletion.
    #[inline]
    pub(super) fn skips_retention(&self, record: Record, offset: u8) -> bool {
        self.setting.bugs.has(Mutant::TombstonesAtOnce)
            && record.tombstone
            && record.key != UNKEYED
            && offset < self.round.cleaned_to
            && !self.is_superseded(record.key, offset)
    }
}
