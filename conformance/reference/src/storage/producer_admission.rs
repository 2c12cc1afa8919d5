//! The checks that a leader applies to a client's batch before it applies the batch to the producer's entry
//! (docs/protocols/compaction-producers.md; Kafka's `UnifiedLog#analyzeAndValidateProducerState` and
//! `ProducerAppendInfo#checkSequence`).
//!
//! The first batch of a transaction needs the coordinator's confirmation (KIP-890). Otherwise a batch that arrives after
//! its transaction's marker would open a transaction that nobody ends. The marker can also arrive while the broker waits:
//!
//! ```text
//! the batch arrives       the log issues a guard, and the broker asks the coordinator
//! a marker is appended    the log forgets the guard
//! the coordinator agrees  the batch has a guard that the log no longer knows: INVALID_TXN_STATE
//! ```

use std::collections::BTreeMap;

use super::batch::RecordBatch;
use super::log::Log;
use super::log_append::Appended;
use super::log_error::AppendError;
use super::mutant::Mutant;
use super::names::{Millis, Offset, ProducerEpoch, ProducerId, Sequence};
use super::producer_append::TransactionProtocol;
use super::producer_entry::ProducerEntry;

/// Identifies one verification. It is valid until the producer's next transactional batch or marker.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Guard(u64);

impl Guard {
    /// The guard of a batch that was not verified. It admits the batch only to an open transaction.
    pub const NONE: Self = Self(0);
}

/// A producer's pending verification (Kafka's `VerificationStateEntry`).
#[derive(Debug, Clone, Copy)]
struct Verification {
    guard: Guard,
    started: Millis,
    protocol: TransactionProtocol,
    epoch: ProducerEpoch,
    /// The lowest first sequence number among the batches of `epoch` that wait for this verification.
    lowest_sequence: Sequence,
}

/// The pending verifications of a log. They are not stored on disk.
#[derive(Debug, Clone, Default)]
pub(super) struct Verifications {
    pending: BTreeMap<ProducerId, Verification>,
    issued: u64,
}

impl Verifications {
    /// Ends the producer's verification after one of its transactional batches or markers was appended.
    pub(super) fn end(&mut self, batch: &RecordBatch<'_>) {
        // Under protocol 2, a marker has the epoch of the next transaction, which may already be waiting.
        let is_for_next_transaction = |pending: &Verification| {
            batch.is_control()
                && pending.protocol == TransactionProtocol::Two
                && pending.epoch == batch.producer_epoch()
        };
        if !self.pending.get(&batch.producer_id()).is_some_and(is_for_next_transaction) {
            self.pending.remove(&batch.producer_id());
        }
    }

    pub(super) fn remove_expired(&mut self, now: Millis, expiration: Millis) {
        self.pending.retain(|_, pending| now.0.wrapping_sub(pending.started.0) < expiration.0);
    }
}

impl Log {
    /// Starts to verify a transactional batch (`UnifiedLog#maybeStartTransactionVerification`). Returns [`Guard::NONE`] if
    /// the producer's transaction is already open, so that the coordinator need not be asked.
    pub(super) fn start_verification(
        &mut self,
        producer: ProducerId,
        epoch: ProducerEpoch,
        sequence: Sequence,
        protocol: TransactionProtocol,
        now: Millis,
    ) -> Result<Guard, AppendError> {
        if let Some(entry) = self.producers.producers().get(&producer) {
            if epoch < entry.epoch {
                return Err(entry.invalid_epoch(epoch));
            }
            if entry.is_in_transaction(epoch) {
                return Ok(Guard::NONE);
            }
        }
        let Verifications { pending, issued } = &mut self.producers.verifications;
        let verification = pending.entry(producer).or_insert_with(|| {
            *issued += 1;
            Verification { guard: Guard(*issued), started: now, protocol, epoch, lowest_sequence: sequence }
        });
        if epoch > verification.epoch || (epoch == verification.epoch && sequence < verification.lowest_sequence) {
            (verification.epoch, verification.lowest_sequence) = (epoch, sequence);
        }
        Ok(verification.guard)
    }

    /// Returns the original offsets if `batch` repeats one of its producer's last five batches
    /// (`ProducerStateEntry#findDuplicateBatch`).
    pub(super) fn find_duplicate(&self, batch: &RecordBatch<'_>) -> Option<Appended> {
        let has_mutant = |mutant| self.rules().has_mutant(mutant);
        let entry = self.producers.producers().get(&batch.producer_id())?;
        let epoch = if has_mutant(Mutant::DuplicateIgnoresEpoch) { entry.epoch } else { batch.producer_epoch() };
        let found = entry.find_duplicate(epoch, batch.base_sequence(), batch.last_sequence())?;
        if has_mutant(Mutant::DuplicatesNotDetected)
            || (has_mutant(Mutant::OnlyLastBatchRemembered) && entry.batches.back() != Some(&found))
        {
            return None;
        }
        Some(Appended { first_offset: found.first_offset(), last_offset: found.last_offset, duplicate: true })
    }

    /// Checks a client's batch against the pending verifications and the rules for a first batch. Without a `guard`,
    /// verification is turned off.
    pub(super) fn admit(&self, batch: &RecordBatch<'_>, guard: Option<Guard>) -> Result<(), AppendError> {
        let has_mutant = |mutant| self.rules().has_mutant(mutant);
        let (producer, epoch, sequence) = (batch.producer_id(), batch.producer_epoch(), batch.base_sequence());
        let unknown = ProducerEntry::empty(producer);
        let entry = self.producers.producers().get(&producer).unwrap_or(&unknown);
        // A fenced producer gets INVALID_PRODUCER_EPOCH from its entry, whatever else is wrong with the batch.
        if producer == ProducerId::NONE || epoch < entry.epoch {
            return Ok(());
        }
        let pending = self.producers.verifications.pending.get(&producer);
        if batch.is_transactional()
            && !entry.is_in_transaction(epoch)
            && let Some(guard) = guard
            && pending.is_none_or(|pending| pending.guard != guard)
            && !has_mutant(Mutant::LateWriteAccepted)
        {
            return Err(AppendError::Unverified { producer });
        }
        let is_unknown = entry.epoch == ProducerEpoch::NONE;
        // A log that never held a record cannot have lost the producer's earlier batches (KAFKA-15591).
        let is_new_log = self.rules.new_log_starts_at_zero
            && self.next_offset == Offset(0)
            && !has_mutant(Mutant::NewLogTakesAnySequence);
        // Under protocol 2, each transaction has a new epoch and so starts at 0 (KAFKA-18202).
        let is_new_epoch = pending.is_some_and(|pending| pending.protocol == TransactionProtocol::Two)
            && !has_mutant(Mutant::NewTransactionTakesAnySequence);
        let must_be_first = is_unknown && (is_new_log || is_new_epoch);
        // A batch must not overtake an earlier one that waits for the coordinator. Kafka also applies this to a known
        // producer, whose sequence numbers already prevent it. A verified retry then blocks the producer's next batch.
        let overtakes = pending.is_some_and(|pending| sequence > pending.lowest_sequence)
            && (is_unknown || !self.rules.retry_blocks_no_batch)
            && !has_mutant(Mutant::BatchOvertakesVerification);
        if overtakes || (must_be_first && sequence != Sequence(0)) {
            return Err(AppendError::OutOfOrderSequence { producer, given: sequence, last: entry.last_sequence() });
        }
        Ok(())
    }
}
