//! Verifies a transactional commit with the transaction coordinator before it is written
//! (docs/protocols/fencing.md 3.4; KIP-890; Kafka's `CoordinatorPartitionWriter#maybeStartTransactionVerification`).

use crate::coordinator::error::ErrorCode;
use crate::coordinator::machine::Coordinator;
use crate::coordinator::mutant::Mutant;
use crate::coordinator::request::Request;

/// The first `TxnOffsetCommit` version whose clients know `TRANSACTION_ABORTABLE`.
const ABORTABLE_SINCE: i16 = 4;

impl Coordinator {
    /// Rejects a transactional commit unless its producer has an open transaction that includes the group. Otherwise a
    /// late commit would open a transaction that no marker ends, and stable offset fetches would fail for ever.
    pub fn verify_transaction(&self, request: &Request, is_in_transaction: bool) -> Result<(), ErrorCode> {
        let Request::TxnOffsetCommit(commit) = request else { return Ok(()) };
        // Mutant: `TransactionNotVerified` accepts the late commit.
        if is_in_transaction || self.rules.has_mutant(Mutant::TransactionNotVerified) {
            Ok(())
        } else if commit.api_version >= ABORTABLE_SINCE {
            Err(ErrorCode::TransactionAbortable)
        } else {
            Err(ErrorCode::InvalidTxnState)
        }
    }
}
