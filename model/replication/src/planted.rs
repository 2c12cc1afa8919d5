//! The mutants of the truncation rule. They change its result here, so that [`Handler::truncation_target`] has only Kafka's
//! logic. All five were proposed in the review of KIP-279.

use super::broker::Handler;
use super::epochs::EpochEnd;
use super::log::{Offset, UNDEFINED};
use super::mutant::Mutant;
use super::truncation::Replica;

impl Handler<'_> {
    /// The result of [`Self::truncation_target`], unless a mutant changes it.
    pub(super) fn choose_truncation(&mut self, replica: Replica, reply: EpochEnd) -> (Offset, bool) {
        let (bugs, (to, is_complete)) = (self.setting.bugs, self.truncation_target(replica, reply));
        if bugs.is_empty() || reply.end == UNDEFINED {
            return (to, is_complete);
        }
        if reply.epoch == UNDEFINED {
            // Both mutants truncate to the high watermark, which lags.
            let to = if bugs.has(Mutant::MinWithHighWatermark) { to.min(replica.high) } else { to };
            return (if bugs.has(Mutant::NoEpochToHighWatermark) { replica.high } else { to }, true);
        }
        let own = self.epoch_end_in(&replica.epochs, replica.end, reply.epoch);
        if own.end == UNDEFINED && bugs.has(Mutant::UnknownEpochToHighWatermark) {
            return (replica.high, true);
        }
        if is_complete {
            return (to, true);
        }
        // `StepUnbounded` does not limit the offset to the log end. `OneRound` stops here, and so keeps any earlier divergence.
        (if bugs.has(Mutant::StepUnbounded) { own.end } else { to }, bugs.has(Mutant::OneRound))
    }
}
