//! Decides when Kafka is allowed to lose acknowledged records (`docs/protocols/controller.md` 1.2).
//!
//! It reads only the faults that have occurred and the operator's settings. It must never read the ISR or the ELR, because a
//! bug that drops a complete replica from those would then excuse itself.

use serde::{Deserialize, Serialize};

use super::metadata::{Image, Set};
use super::setting::Bounds;

/// A summary of the faults so far. It stays at its default in bounds without data loss, so it adds no states there.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(crate) struct Faults {
    /// The replicas that have lost records.
    lost: Set,
    /// The lowest minimum ISR so far. It counts as 1 while ELR is off, because a single replica is electable then.
    minimum: u8,
    /// True once `lost` has reached `minimum`. KIP-966 promises to survive only one loss fewer.
    exceeds_promise: bool,
    /// The first replicas that no fault or reassignment has affected. They stay in the ISR, so they have every record.
    spared: Set,
}

impl Faults {
    pub(crate) fn new(bounds: &Bounds) -> Self {
        if !bounds.lossy && bounds.cluster.disk_failures == 0 {
            return Self::default();
        }
        let minimum = if bounds.elr { bounds.min_isr.min(bounds.replicas) } else { 1 };
        Self { minimum, spared: Set::first(bounds.replicas), ..Self::default() }
    }

    /// True if no design with these settings has to keep every acknowledged record.
    pub(super) fn permit_loss(self) -> bool {
        self.exceeds_promise && self.spared.is_empty()
    }

    /// For the lean search. The losses and the minimum only decide whether the promise is exceeded, which is final.
    pub(crate) fn forget_losses_beyond_promise(&mut self) {
        if self.exceeds_promise {
            (self.lost, self.minimum) = (Set::EMPTY, 1);
        }
    }

    pub(super) fn note_settings(&mut self, image: &Image) {
        self.minimum = self.minimum.min(if image.elr { image.min_isr } else { 1 });
    }

    /// The minimum ISR is never above the number of replicas.
    pub(super) fn note_reassignment(&mut self, target: Set) {
        self.minimum = self.minimum.min(target.len());
        self.spared = self.spared & target;
    }

    /// These brokers have stopped, crashed, lost their session or a disk, or fallen behind the leader.
    pub(super) fn note_outage(&mut self, brokers: Set) {
        self.spared = self.spared - brokers;
    }

    pub(super) fn note_loss(&mut self, broker: u8) {
        assert!(self.minimum > 0, "the bounds allow a loss");
        assert!(!self.spared.has(broker), "every loss comes with an outage");
        self.lost = self.lost | Set::one(broker);
        self.compare(Set::one(broker));
    }

    /// Compares the losses with the minimum, if a broker that has lost records is still `down`. The controller cannot know
    /// of a loss before that broker returns. Once it has, lowering the minimum excuses nothing.
    pub(crate) fn compare(&mut self, down: Set) {
        if !(self.lost & down).is_empty() {
            self.exceeds_promise |= self.lost.len() >= self.minimum;
        }
    }
}
