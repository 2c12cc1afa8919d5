//! The client rules in which the variants differ (`docs/protocols/consumers.md`).

use fencepost_fixtures::{Protocol, variants};

/// The way in which log truncation is detected (`docs/protocols/consumers.md` 3 and 7a to 7c).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(clippy::exhaustive_enums, reason = "released")]
pub enum Detection {
    /// The position is never checked, as in clients before 2.3.
    None,
    /// The client sends `OffsetsForLeaderEpoch` whenever the leader or leader epoch changes.
    Validation,
    /// The leader checks every fetch, which carries the epoch of the record before the fetch offset (drafts of
    /// KIP-320).
    Leader,
    /// The leader checks fetches, but a fetch after `seek(offset)` carries no epoch (the draft of July 2018).
    LeaderNotAfterSeek,
}

/// The condition that an `OffsetsForLeaderEpoch` response must meet to confirm a position.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(clippy::exhaustive_enums, reason = "released")]
pub enum Check {
    /// The end offset is at least the position's offset. Released clients check only this.
    EndAlone,
    /// The end offset is at least the position's offset, and the response has the requested epoch.
    EpochAndEnd,
}

/// The offset at which the client resumes if the response has a different epoch than requested. One offset and epoch
/// cannot locate the divergence then, so each option is a guess (`docs/protocols/consumers.md` 7j).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(clippy::exhaustive_enums, reason = "released")]
pub enum OnePair {
    /// The response's end offset if it is below the position. Otherwise the reset policy applies.
    EndOffset,
    /// The start of the leader's next larger epoch, but not beyond the position.
    FirstLargerEpoch,
    /// The leader's first record whose timestamp is at least that of the last record read.
    Timestamp,
    /// The log start offset.
    Earliest,
    /// The leader's high watermark.
    Latest,
}

/// The leader epochs that the client remembers (`docs/protocols/consumers.md` 7c and 7d).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(clippy::exhaustive_enums, reason = "released")]
pub enum History {
    /// Only the epoch of the position.
    OnePair,
    /// Every epoch that it has read, with the first offset read in it. A restart loses this history.
    Cache,
    /// Every epoch that it has read, with the first offset. The application stores this history with its commits.
    Kept,
}

/// The way in which the client distinguishes a recreated topic from the original (`docs/protocols/consumers.md` 8).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(clippy::exhaustive_enums, reason = "released")]
pub enum Identity {
    /// The client compares only leader epochs, so it cannot distinguish them.
    LeaderEpoch,
    /// Metadata and fetches carry the topic id (KIP-516), but the position survives the topic's deletion.
    IdOfMetadata,
    /// The position and the committed offset also carry the topic id.
    Id,
    /// Metadata carries a partition epoch that never falls, and is compared before the leader epoch (KIP-232).
    PartitionEpoch,
}

/// The client rules of one variant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(clippy::struct_excessive_bools, reason = "each is a row in which variants differ")]
#[expect(clippy::exhaustive_structs, reason = "released")]
pub struct Rules {
    /// True if requests carry the current leader epoch, and the client rejects metadata with an older epoch.
    pub fenced: bool,
    /// The way in which log truncation is detected.
    pub detection: Detection,
    /// The condition under which a validation response confirms the position.
    pub check: Check,
    /// True if the client discards a fetch response when the leader, leader epoch or topic id has changed since the
    /// request.
    pub late_fetch_checked: bool,
    /// True if the client keeps its position when the leader returns an undefined epoch or end offset.
    pub undefined_is_fine: bool,
    /// True if a committed offset's epoch sets the last seen epoch even before the first metadata arrives.
    pub committed_is_seen: bool,
    /// The leader epochs that the client remembers.
    pub history: History,
    /// True if the application calls the proposed `findOffsets` after a truncation, and seeks to the result.
    pub finds_offsets: bool,
    /// True if the application uses the proposed `seekToNearest`.
    pub seeks_nearest: bool,
    /// True if a position from `ListOffsets` takes the response's leader epoch.
    pub listed_epoch: bool,
    /// The way in which the client recognises a recreated topic.
    pub identity: Identity,
    /// The offset at which the client resumes if one offset and epoch cannot locate the divergence.
    pub one_pair: OnePair,
}

/// The name of the fixed variant.
pub const ORACLE: &str = "strict";
/// The name of the variant that models the Java client, from 2.3 to 4.4.
pub const KIP_320: &str = "kip-320";

/// The rules of a variant, derived from the table of variants.
#[must_use]
pub fn rules(variant: &str) -> Option<Rules> {
    let variants::Rules::Consumer(table) = variants::find(Protocol::Consumer, variant)?.rules else { return None };
    Some(table.into())
}

impl From<variants::ConsumerRules> for Rules {
    fn from(table: variants::ConsumerRules) -> Self {
        Self {
            fenced: table.detection != variants::Detection::None,
            detection: match table.detection {
                variants::Detection::None => Detection::None,
                variants::Detection::Validation => Detection::Validation,
                variants::Detection::Leader => Detection::Leader,
                variants::Detection::LeaderNotAfterSeek => Detection::LeaderNotAfterSeek,
            },
            check: match table.confirmation {
                variants::Confirmation::EndOffset => Check::EndAlone,
                variants::Confirmation::EndOffsetAndEpoch => Check::EpochAndEnd,
            },
            late_fetch_checked: table.late_fetch == variants::LateFetch::ByLeaderEpoch,
            undefined_is_fine: table.undefined == variants::UndefinedAnswer::CannotTell,
            committed_is_seen: table.confirmation == variants::Confirmation::EndOffsetAndEpoch,
            history: match table.memory {
                variants::EpochMemory::LastRecord => History::OnePair,
                variants::EpochMemory::UntilRestart => History::Cache,
                variants::EpochMemory::Kept => History::Kept,
            },
            finds_offsets: table.lookup == variants::Lookup::FindThenSeek,
            seeks_nearest: table.lookup == variants::Lookup::SeekToNearest,
            listed_epoch: table.reset_epoch == variants::ResetEpoch::Taken,
            identity: match table.topic {
                variants::TopicIdentity::LeaderEpoch => Identity::LeaderEpoch,
                variants::TopicIdentity::PartitionEpoch => Identity::PartitionEpoch,
                variants::TopicIdentity::TopicIdOfMetadata => Identity::IdOfMetadata,
                variants::TopicIdentity::TopicId => Identity::Id,
            },
            one_pair: match table.unknown {
                variants::UnknownDivergence::EndOffset => OnePair::EndOffset,
                variants::UnknownDivergence::FirstLargerEpoch => OnePair::FirstLargerEpoch,
                variants::UnknownDivergence::Timestamp => OnePair::Timestamp,
                variants::UnknownDivergence::Earliest => OnePair::Earliest,
                variants::UnknownDivergence::Latest => OnePair::Latest,
            },
        }
    }
}

impl Rules {
    /// True if the leader detects truncation during fetches, instead of the client during validation.
    #[must_use]
    pub fn leader_detects(&self) -> bool {
        matches!(self.detection, Detection::Leader | Detection::LeaderNotAfterSeek)
    }
}
