//! What each variant does: the rows in which the rules of `docs/consumers.md` differ.

use fencepost_fixtures::{Protocol, variants};

/// How a position is checked against a new leader (3, 7a to 7c).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Detection {
    /// Not at all.
    None,
    /// By `OffsetsForLeaderEpoch`, when the client hears of another leader or leader epoch.
    Validation,
    /// By the leader, at each fetch: the request carries the epoch of the record before the offset (KIP-320's drafts).
    Leader,
    /// The same; but a fetch after a seek to an offset carries no epoch (July 2018).
    LeaderNotAfterSeek,
}

/// What an answer to the question for an epoch's end must say.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Check {
    /// The end is not below the position (the clients of today).
    EndAlone,
    /// And the epoch is the one that was asked for.
    EpochAndEnd,
}

/// What becomes of a position whose divergence one pair of epoch and offset does not tell: the epoch of the answer is
/// not the one that was asked for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OnePair {
    /// Where the epoch of the answer ends, if that is below the position; else as if nothing were known.
    EndOffset,
    /// Where the leader's first larger epoch starts.
    FirstLargerEpoch,
    /// Where the leader's first record is that is not older than the last one read.
    Timestamp,
    /// The beginning.
    Earliest,
    /// The high watermark.
    Latest,
}

/// What the client remembers of the epochs that it read (7c, 7d).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum History {
    /// The epoch of its position.
    OnePair,
    /// Each epoch with the first offset that it read of it, until it restarts.
    Cache,
    /// The same; the application keeps it with its committed offset.
    Kept,
}

/// What tells a topic from one of the same name (8).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Identity {
    /// Nothing: leader epochs alone are compared.
    LeaderEpoch,
    /// The topic's id, in metadata and in fetches; a position outlives its topic.
    IdOfMetadata,
    /// The topic's id, which a position carries, and a committed offset too.
    Id,
    /// An epoch of the partition, which only rises and is compared before the leader epoch (KIP-232).
    PartitionEpoch,
}

/// The rules of a variant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(clippy::struct_excessive_bools, reason = "each is a row in which variants differ")]
pub struct Rules {
    /// Whether requests carry the leader epoch that the client knows, and metadata that goes back is passed over.
    pub fenced: bool,
    /// How a position is checked.
    pub detection: Detection,
    /// What an answer must say.
    pub check: Check,
    /// Whether records are taken only if the position still has the leader epoch of the request.
    pub late_fetch_checked: bool,
    /// Whether an undefined answer means that nothing can be told, and the position stays.
    pub undefined_is_fine: bool,
    /// Whether an epoch that was committed counts as seen although no metadata came before.
    pub committed_is_seen: bool,
    /// What is remembered.
    pub history: History,
    /// Whether the application looks an offset up, and seeks to it.
    pub finds_offsets: bool,
    /// Whether the application seeks to the nearest place.
    pub seeks_nearest: bool,
    /// Whether a position that `ListOffsets` gave has the epoch of its answer.
    pub listed_epoch: bool,
    /// What tells topics apart.
    pub identity: Identity,
    /// What is done where one pair does not tell.
    pub one_pair: OnePair,
}

/// The name of the variant against which the others are held.
pub const ORACLE: &str = "strict";
/// The Java client.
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
    /// Whether the leader sees truncations.
    #[must_use]
    pub fn leader_detects(&self) -> bool {
        matches!(self.detection, Detection::Leader | Detection::LeaderNotAfterSeek)
    }
}
