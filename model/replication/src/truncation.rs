//! Chooses the truncation offset and truncates the log (`docs/protocols/replication.md` 2.5).
//!
//! Followers and future replicas choose the offset in the same way. See Kafka's
//! `AbstractFetcherThread#getOffsetTruncationState` and `UnifiedLog#truncateTo`.

use fencepost_terms::variants::{BatchCut, FutureMark};

use super::broker::Handler;
use super::epochs::{EpochEnd, Epochs};
use super::labels::Label;
use super::log::{Offset, UNDEFINED};
use super::mutant::Mutant;

/// The parts of a replica's state that determine its truncation offset.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Replica {
    /// The log end offset.
    pub(crate) end: Offset,
    /// The offset to truncate to if the leader cannot look up the epoch.
    pub(crate) fallback: Offset,
    /// The high watermark. Only mutants read it.
    pub(crate) high: Offset,
    pub(crate) epochs: Epochs,
}

impl Handler<'_> {
    /// Returns the truncation inputs of the broker's current replica, as opposed to its future replica.
    pub(crate) fn follower(&self) -> Replica {
        let broker = &*self.broker;
        Replica { end: broker.log.end, fallback: broker.entry.offset, high: broker.high, epochs: broker.epochs }
    }

    /// Returns the offset to truncate to, given the leader's epoch lookup `reply` (KIP-279).
    ///
    /// The flag is true if truncation is then complete, and false if the replica must ask the leader again.
    ///
    /// ```text
    /// offset    0  1  2  3
    /// leader    e0 e2 e2 e4
    /// follower  e0 e1 e3       requests e3, receives "e2 ends at 3", has no e2: truncates to 2
    /// follower  e0 e1          requests e1, receives "e0 ends at 1", has e0:    truncates to 1, complete
    /// ```
    pub(super) fn truncation_target(&mut self, replica: Replica, reply: EpochEnd) -> (Offset, bool) {
        let Replica { end, fallback, epochs, .. } = replica;
        if reply.end == UNDEFINED {
            // The leader could not look up the epoch, so the logs cannot be compared.
            self.mark(Label::TargetFallback);
            return (fallback, true);
        }
        if reply.epoch == UNDEFINED {
            // A v0 response has only an offset, so truncate to it as KIP-101 does. The follower's high watermark lags,
            // so using it here would remove committed records.
            self.mark(Label::TargetOffsetOnly);
            return (reply.end.min(end), true);
        }
        let own = self.epoch_end_in(&epochs, end, reply.epoch);
        if own.end == UNDEFINED {
            // The replica cannot look up the leader's epoch, so only the leader's offset is available.
            return (reply.end.min(end), true);
        }
        if own.epoch != reply.epoch {
            assert!(own.epoch < reply.epoch, "each round asks for an earlier epoch, so the rounds end");
            // The replica lacks the leader's epoch, and the leader lacks all of the replica's later epochs, so those
            // diverge. The logs may also diverge earlier, so the replica must ask about the epoch that remains.
            self.mark(Label::TargetAgain);
            return (own.end.min(end), false);
        }
        // Both logs have this epoch, so they match up to the point where it ends first.
        self.mark(Label::TargetFound);
        (own.end.min(reply.end).min(end), true)
    }

    /// Truncates the log, the epoch cache and the high watermark to `to`. Returns the next fetch offset.
    ///
    /// `finished` means that this is the final truncation offset.
    pub(crate) fn truncate(&mut self, to: Offset, finished: bool) -> Offset {
        let batch_cut = self.setting.rules(self.me).batch_cut;
        let broker = &mut *self.broker;
        if to < broker.high {
            self.effect.below_high.push((to, broker.high));
            self.effect.labels.mark(Label::CutBelowHigh);
        }
        let mut on = to;
        if to >= broker.log.end {
            // No record is removed, but an empty epoch at the log end must be. Otherwise the follower would send the
            // same epoch and receive the same response forever.
            // Mutant: `CacheNotCleaned` keeps the empty epoch (KAFKA-10706).
            if !self.setting.bugs.has(Mutant::CacheNotCleaned) {
                broker.epochs.truncate_from_end(broker.log.end);
            }
            self.effect.labels.mark(Label::CutNothing);
        } else {
            let base = broker.log.base_of(to);
            if base < to {
                // The whole batch is removed, which leaves a gap from its base offset to `to`
                // (`docs/protocols/replication.md` 2.8).
                self.effect.labels.mark(Label::CutInsideBatch);
            }
            if batch_cut == BatchCut::BatchBase {
                on = base;
            }
            broker.log.cut(base);
            broker.log.end_at(on);
            broker.epochs.truncate_from_end(on);
            self.effect.labels.mark(Label::Cut);
            if broker.high > on {
                broker.high = on;
                self.effect.labels.mark(Label::HighCut);
            }
        }
        // Kafka marks the future replica only after the final truncation. With truncation on fetch, the next fetch can
        // succeed instead, and the future replica keeps the removed records (docs/findings/stale-future-replica.md).
        let marks = match self.setting.rules(self.me).future_mark {
            FutureMark::CompleteTruncation => finished,
            FutureMark::EveryTruncation => true,
            FutureMark::Never => false,
        };
        if marks {
            self.mark_future(on);
        }
        on
    }
}
