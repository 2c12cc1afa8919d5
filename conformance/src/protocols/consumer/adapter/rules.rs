//! Converts a variant's name to the rules of the reference's client.

use fencepost_fixtures::Protocol;
use fencepost_fixtures::consumer::ResetPolicy;
use fencepost_fixtures::variants::{
    Confirmation, ConsumerRules, Detection, EpochMemory, LateFetch, Lookup, ResetEpoch, TopicIdentity, UndefinedAnswer,
    UnknownDivergence,
};
use fencepost_reference::client::rules as reference;

use crate::protocols::adapter::{Designs, Unavailable, checked_bugs};

/// The variant to use if none is named.
const DEFAULT: &str = "strict";

/// The rules of `variant`, with the mutant `slip`.
pub(crate) fn of(variant: Option<&str>, slip: Option<&str>) -> Result<reference::Rules, Unavailable> {
    static DESIGNS: Designs<ConsumerRules> = Designs::new(Protocol::Consumer);
    let rules = DESIGNS.rules(variant.unwrap_or(DEFAULT))?;
    Ok(reference::Rules {
        detection: match rules.detection {
            Detection::None => reference::Detection::None,
            Detection::Validation => reference::Detection::Validation,
            Detection::Leader => reference::Detection::Leader,
            Detection::LeaderNotAfterSeek => reference::Detection::LeaderNotAfterSeek,
        },
        confirmation: match rules.confirmation {
            Confirmation::EndOffset => reference::Confirmation::EndOffset,
            Confirmation::EndOffsetAndEpoch => reference::Confirmation::EndOffsetAndEpoch,
        },
        late_fetch: match rules.late_fetch {
            LateFetch::ByOffset => reference::LateFetch::ByOffset,
            LateFetch::ByLeaderEpoch => reference::LateFetch::ByLeaderEpoch,
        },
        memory: match rules.memory {
            EpochMemory::LastRecord => reference::EpochMemory::LastRecord,
            EpochMemory::UntilRestart => reference::EpochMemory::UntilRestart,
            EpochMemory::Kept => reference::EpochMemory::Kept,
        },
        lookup: match rules.lookup {
            Lookup::SeekWithEpoch => reference::Lookup::SeekWithEpoch,
            Lookup::FindThenSeek => reference::Lookup::FindThenSeek,
            Lookup::SeekToNearest => reference::Lookup::SeekToNearest,
        },
        reset_epoch: match rules.reset_epoch {
            ResetEpoch::Dropped => reference::ResetEpoch::Dropped,
            ResetEpoch::Taken => reference::ResetEpoch::Taken,
        },
        topic: match rules.topic {
            TopicIdentity::LeaderEpoch => reference::TopicIdentity::LeaderEpoch,
            TopicIdentity::PartitionEpoch => reference::TopicIdentity::PartitionEpoch,
            TopicIdentity::TopicIdOfMetadata => reference::TopicIdentity::IdOfMetadata,
            TopicIdentity::TopicId => reference::TopicIdentity::Id,
        },
        unknown: match rules.unknown {
            UnknownDivergence::EndOffset => reference::UnknownDivergence::EndOffset,
            UnknownDivergence::FirstLargerEpoch => reference::UnknownDivergence::FirstLargerEpoch,
            UnknownDivergence::Timestamp => reference::UnknownDivergence::Timestamp,
            UnknownDivergence::Earliest => reference::UnknownDivergence::Earliest,
            UnknownDivergence::Latest => reference::UnknownDivergence::Latest,
        },
        undefined: match rules.undefined {
            UndefinedAnswer::Truncated => reference::UndefinedAnswer::Truncated,
            UndefinedAnswer::CannotTell => reference::UndefinedAnswer::CannotTell,
        },
        classic_seek: rules.classic_seek,
        bugs: checked_bugs(variant, slip)?,
    })
}

pub(crate) const fn policy(policy: ResetPolicy) -> reference::ResetPolicy {
    match policy {
        ResetPolicy::Earliest => reference::ResetPolicy::Earliest,
        ResetPolicy::Latest => reference::ResetPolicy::Latest,
        ResetPolicy::None => reference::ResetPolicy::None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_references_named_rules_match_the_variant_table() {
        use reference::Rules;
        for (name, rules) in [("strict", Rules::STRICT), ("kip-320", Rules::KIP_320), ("no-epoch", Rules::NO_EPOCH)] {
            assert_eq!(of(Some(name), None).unwrap(), rules, "{name}");
        }
    }
}
