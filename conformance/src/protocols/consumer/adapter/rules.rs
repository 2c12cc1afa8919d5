//! Converts a variant's name to the rules of the reference's client.

use fencepost_fixtures::Protocol;
use fencepost_fixtures::consumer::ResetPolicy;
use fencepost_fixtures::variants::{
    Confirmation, ConsumerRules, Detection, EpochMemory, LateFetch, Lookup, ResetEpoch, TopicIdentity, UndefinedAnswer,
    UnknownDivergence,
};
use fencepost_reference::client::rules as reference;

use crate::protocols::adapter::{self, Unavailable, checked_bugs, design_in, mutants_in};
use crate::protocols::same_names;
use crate::targets::Settings;

/// The variant to use if none is named.
const DEFAULT: &str = "strict";

/// The rules and the mutants that the settings ask for.
pub fn of(settings: Settings<'_>) -> Result<reference::Rules, Unavailable> {
    let rules: ConsumerRules = adapter::rules_of(Protocol::Consumer, &design_in(settings, DEFAULT))?;
    Ok(reference::Rules {
        detection: same_names!(rules.detection, Detection => reference::Detection:
            None, Validation, Leader, LeaderNotAfterSeek),
        confirmation: same_names!(rules.confirmation, Confirmation => reference::Confirmation:
            EndOffset, EndOffsetAndEpoch),
        late_fetch: same_names!(rules.late_fetch, LateFetch => reference::LateFetch: ByOffset, ByLeaderEpoch),
        memory: same_names!(rules.memory, EpochMemory => reference::EpochMemory: LastRecord, UntilRestart, Kept),
        lookup: same_names!(rules.lookup, Lookup => reference::Lookup: SeekWithEpoch, FindThenSeek, SeekToNearest),
        reset_epoch: same_names!(rules.reset_epoch, ResetEpoch => reference::ResetEpoch: Dropped, Taken),
        topic: match rules.topic {
            TopicIdentity::LeaderEpoch => reference::TopicIdentity::LeaderEpoch,
            TopicIdentity::PartitionEpoch => reference::TopicIdentity::PartitionEpoch,
            TopicIdentity::TopicIdOfMetadata => reference::TopicIdentity::IdOfMetadata,
            TopicIdentity::TopicId => reference::TopicIdentity::Id,
        },
        unknown: same_names!(rules.unknown, UnknownDivergence => reference::UnknownDivergence:
            EndOffset, FirstLargerEpoch, Timestamp, Earliest, Latest),
        undefined: same_names!(rules.undefined, UndefinedAnswer => reference::UndefinedAnswer: Truncated, CannotTell),
        classic_seek: rules.classic_seek,
        keeps_early_epoch: rules.keeps_early_epoch,
        bugs: checked_bugs(mutants_in(settings))?,
    })
}

pub(crate) const fn policy(policy: ResetPolicy) -> reference::ResetPolicy {
    same_names!(policy, ResetPolicy => reference::ResetPolicy: Earliest, Latest, None)
}
