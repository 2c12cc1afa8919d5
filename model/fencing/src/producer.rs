//! The transactional producer of the first consumer's application. It has its own connection, so its requests are not
//! ordered with the consumer's heartbeats.

use serde::{Deserialize, Serialize};

use super::message::Msg;

/// The progress of the producer's transaction.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[repr(u8)]
pub enum Stage {
    /// No transaction is open.
    #[default]
    Idle,
    /// The producer waits for the `TxnOffsetCommit` response.
    Adding,
    /// The coordinator has staged the offsets.
    Added,
    /// The coordinator rejected the offsets.
    Refused,
    /// The producer waits for the transaction marker to be written.
    Ending,
}

/// The state of the transactional producer, which runs one transaction at a time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Producer {
    /// The progress of the current transaction.
    pub stage: Stage,
    /// The id of the commit in the current transaction, or 0 for none.
    pub id: u8,
}

impl Producer {
    /// Starts to end the transaction, and returns the marker request for the coordinator.
    pub(crate) fn end(&mut self, commit: bool) -> Msg {
        self.stage = Stage::Ending;
        Msg::EndTransaction { commit }
    }

    /// Handles a message and returns the next one to send. [`Msg::Handed`] goes to the consumer, and all others to the
    /// coordinator.
    #[deny(clippy::wildcard_enum_match_arm)]
    pub(crate) fn receive(&mut self, msg: Msg) -> Option<Msg> {
        match msg {
            Msg::Hand(commit) => {
                self.stage = Stage::Adding;
                self.id = commit.id;
                Some(Msg::TxnCommit(commit))
            }
            Msg::TxnAnswer { error, .. } => {
                self.stage = if error.is_none() { Stage::Added } else { Stage::Refused };
                None
            }
            // The transaction coordinator retries a marker until it is written.
            Msg::EndTransaction { .. } => Some(msg),
            Msg::TransactionEnded { commit } => {
                let id = self.id;
                *self = Self::default();
                Some(Msg::Handed { id, committed: commit })
            }
            Msg::Heartbeat(_)
            | Msg::HeartbeatAnswer { .. }
            | Msg::HeartbeatRefusal { .. }
            | Msg::Commit(_)
            | Msg::CommitAnswer { .. }
            | Msg::Target(_)
            | Msg::Leave { .. }
            | Msg::Fetch(_)
            | Msg::FetchAnswer { .. }
            | Msg::TxnCommit(_)
            | Msg::Handed { .. } => None,
        }
    }
}
