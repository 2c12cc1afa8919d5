//! The rules of one broker (`docs/protocols/replication.md` 0.1, 2.3 to 2.6, 10.3).
//!
//! `fencepost_fixtures::variants` defines which rules each variant has.

use fencepost_fixtures::{Protocol, variants};

/// The method by which a follower finds where its log diverges from the leader's.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(clippy::exhaustive_enums, reason = "released")]
pub enum Truncation {
    /// The follower compares nothing and truncates to its high watermark, as before KIP-101.
    HighWatermark,
    /// The follower requests the end of its latest epoch once, and receives only an offset (KIP-101).
    AsksOnce,
    /// The follower repeats that request until the response has an epoch that is in its own log (KIP-279).
    AsksOn,
    /// Each fetch carries the last fetched epoch, and the leader reports any divergence (KIP-595).
    OnFetch,
}

/// The epoch that a fetch carries so that the leader can detect a stale follower.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(clippy::exhaustive_enums, reason = "released")]
pub enum Fence {
    /// The fetch carries no epoch for this purpose.
    None,
    /// The epoch of the follower's last record, which the leader looks up in its log. KIP-320 proposed this at first.
    Expected,
    /// The follower's current leader epoch (KIP-320).
    Current,
}

/// The fields of a fetch request that must still match the fetcher's state for the response to be accepted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(clippy::exhaustive_enums, reason = "released")]
pub enum ReplyMatch {
    /// Only the fetch offset, as before KAFKA-18991.
    Offset,
    /// Both the fetch offset and the current leader epoch.
    OffsetAndEpoch,
}

/// The handling of stored follower positions when a leader is re-elected without becoming a follower in between.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(clippy::exhaustive_enums, reason = "released")]
pub enum RemoteState {
    /// The leader keeps the positions, as in Kafka 4.4.
    Kept,
    /// The leader keeps the positions only if the leader epoch increased by exactly one.
    KeptIfNext,
    /// The leader always resets the positions.
    Forgotten,
}

/// The handling of a metadata record whose partition epoch the leader already has from an `AlterPartition` response.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(clippy::exhaustive_enums, reason = "released")]
pub enum KnownRecord {
    /// The leader applies the record as usual, which discards any ISR change that it has proposed since.
    DropsProposal,
    /// The leader keeps its pending ISR change, because the record contains nothing new.
    KeepsProposal,
}

/// The method by which a future replica truncates (`docs/protocols/replication.md` 2.10).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(clippy::exhaustive_enums, reason = "released")]
pub enum FutureReplica {
    /// It looks up epochs in the current replica until both have the same one, like a follower under KIP-279.
    Asks,
    /// It truncates only when the current replica does, to the same offset.
    Marked,
    /// It looks up its latest epoch once, and uses only the end offset.
    AsksOnce,
}

/// The offset from which a follower fetches after truncating inside a batch (`docs/protocols/replication.md` 2.8).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(clippy::exhaustive_enums, reason = "released")]
pub enum BatchCut {
    /// The truncation offset, as in Kafka.
    Target,
    /// The base offset of the removed batch.
    Base,
}

/// The protocol rules that one broker follows. They differ between variants.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(clippy::struct_excessive_bools, reason = "each flag enables one rule")]
#[expect(clippy::exhaustive_structs, reason = "released")]
pub struct Rules {
    /// The method by which a follower finds the offset to truncate to.
    pub truncation: Truncation,
    /// True if a leader caches its epoch on election instead of on its first append (KAFKA-7415).
    pub marks: bool,
    /// The epoch that a fetch carries for fencing.
    pub fence: Fence,
    /// True if `OffsetsForLeaderEpoch` requests carry the current leader epoch.
    pub asks_fenced: bool,
    /// True if the broker sends `OffsetsForLeaderEpoch` v0, whose response has no epoch.
    pub asks_v0: bool,
    /// The condition for accepting a fetch response.
    pub reply: ReplyMatch,
    /// The handling of follower positions when a leader is re-elected.
    pub remote: RemoteState,
    /// True if a follower skips fetched batches from an epoch above its current leader epoch (KAFKA-18723).
    pub cuts_newer: bool,
    /// The handling of metadata that the leader already has.
    pub known_record: KnownRecord,
    /// The method by which a future replica truncates.
    pub future: FutureReplica,
    /// The fetch offset after a truncation inside a batch.
    pub batch_cut: BatchCut,
}

impl Rules {
    /// Returns true if fetches carry the last fetched epoch, so that the leader can detect divergence.
    #[must_use]
    pub fn compares(&self) -> bool {
        self.truncation == Truncation::OnFetch || self.fence == Fence::Expected
    }
}

/// The name of the fixed variant.
pub const ORACLE: &str = "proposal-kept";
/// The name of the variant that fixes only the loss of acknowledged records after a leader's re-election
/// (docs/findings/lost-ack.md).
pub const RENEWED: &str = "remote-state-renewed";
/// The name of the variant that behaves like Kafka 4.4.
pub const KAFKA: &str = "kafka-4.4";

/// The rules of a variant, derived from the table of variants.
#[must_use]
pub fn rules(variant: &str) -> Option<Rules> {
    let variants::Rules::Replication(table) = variants::find(Protocol::Replication, variant)?.rules else {
        return None;
    };
    Some(table.into())
}

impl From<variants::ReplicationRules> for Rules {
    fn from(table: variants::ReplicationRules) -> Self {
        Self {
            truncation: match table.truncation {
                variants::TruncationRule::HighWatermark => Truncation::HighWatermark,
                variants::TruncationRule::Kip101 => Truncation::AsksOnce,
                variants::TruncationRule::Kip279 => Truncation::AsksOn,
                variants::TruncationRule::OnFetch => Truncation::OnFetch,
            },
            fence: match table.request_epoch {
                variants::RequestEpoch::None => Fence::None,
                variants::RequestEpoch::Expected => Fence::Expected,
                variants::RequestEpoch::Current => Fence::Current,
            },
            reply: match table.late_answer {
                variants::LateAnswer::ByOffset => ReplyMatch::Offset,
                variants::LateAnswer::ByOffsetAndEpoch => ReplyMatch::OffsetAndEpoch,
            },
            remote: match table.remote_state {
                variants::RemoteState::NewLeader => RemoteState::Kept,
                variants::RemoteState::SkippedEpoch => RemoteState::KeptIfNext,
                variants::RemoteState::NewEpoch => RemoteState::Forgotten,
            },
            known_record: match table.known_record {
                variants::KnownRecord::DropsProposal => KnownRecord::DropsProposal,
                variants::KnownRecord::KeepsProposal => KnownRecord::KeepsProposal,
            },
            future: match table.future_replica {
                variants::FutureReplica::Asks => FutureReplica::Asks,
                variants::FutureReplica::CurrentsOffset => FutureReplica::Marked,
                variants::FutureReplica::AsksOnce => FutureReplica::AsksOnce,
            },
            batch_cut: match table.batch_cut {
                variants::BatchCut::Target => BatchCut::Target,
                variants::BatchCut::BatchBase => BatchCut::Base,
            },
            marks: table.epoch_mark == variants::EpochMark::Election,
            // KIP-320 added the current leader epoch to Fetch and OffsetsForLeaderEpoch together.
            asks_fenced: table.request_epoch == variants::RequestEpoch::Current,
            asks_v0: table.answered_epoch == variants::AnsweredEpoch::Untold,
            // The table of variants has one rule for both fixes to late fetch responses, KAFKA-18991 and KAFKA-18723.
            cuts_newer: table.truncation == variants::TruncationRule::OnFetch
                && table.late_answer == variants::LateAnswer::ByOffsetAndEpoch,
        }
    }
}
