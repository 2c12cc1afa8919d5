//! Converts a variant's name to the rules of the reference's log.

use fencepost_fixtures::Protocol;
use fencepost_fixtures::variants::added::ReferenceRules;
use fencepost_fixtures::variants::{
    self, AbortedRule, ClampRule, ClientHorizon, CompactionRules, EmptiedMarker, HorizonRule, LastOfRound, RemovalRule,
    StampRule, Worth,
};
use fencepost_reference::storage::log_rules::{EmptyMarker, LogRules};
use fencepost_reference::storage::mutation::Mutation;
use fencepost_reference::storage::rules as reference;

use crate::protocols::adapter::{Unavailable, mutant};

/// The variant to use if none is named.
const DEFAULT: &str = "delete-horizon-repaired";

/// The rules of `variant`, with the mutant `slip`.
pub(super) fn of(variant: Option<&str>, slip: Option<&str>) -> Result<LogRules, Unavailable> {
    let name = variant.unwrap_or(DEFAULT);
    let known = variants::find(Protocol::Compaction, name).map(|variant| variant.rules);
    let Some(variants::Rules::Compaction(rules)) = known else {
        return Err(Unavailable::variant(Protocol::Compaction, name));
    };
    let cleaner = reference::Rules {
        mutation: mutant(Mutation::ALL, slip)?,
        ..cleaner(&rules, ReferenceRules::of(Protocol::Compaction, name))
    };
    let empty_marker = match rules.emptied_marker {
        EmptiedMarker::ForgetsEpoch => EmptyMarker::Ignored,
        EmptiedMarker::KeepsEpoch => EmptyMarker::RestoresEpoch,
    };
    Ok(LogRules { cleaner, empty_marker })
}

fn cleaner(rules: &CompactionRules, own: ReferenceRules) -> reference::Rules {
    let removal = match (rules.tombstones, rules.markers) {
        (HorizonRule::BatchHeader, HorizonRule::BatchHeader) => reference::Removal::DeleteHorizon,
        (HorizonRule::BatchHeader, HorizonRule::SegmentMtime) => reference::Removal::DeleteHorizonOfTombstones,
        (HorizonRule::SegmentMtime, HorizonRule::SegmentMtime) => reference::Removal::SegmentMtime,
        (HorizonRule::CheckpointPair, HorizonRule::SegmentMtime) => reference::Removal::CheckpointPair,
        (HorizonRule::CheckpointList, HorizonRule::SegmentMtime) => reference::Removal::CheckpointList,
        (HorizonRule::RecordHeader, HorizonRule::SegmentMtime) => reference::Removal::RecordHeader,
        (tombstones, markers) => {
            panic!("the reference does not have {tombstones:?} for tombstones with {markers:?} for markers")
        }
    };
    let last_of_round = match rules.last_of_round {
        LastOfRound::Off => reference::LastOfRound::Off,
        LastOfRound::UpperBound => reference::LastOfRound::UpperBound,
        LastOfRound::HighWatermark => reference::LastOfRound::HighWatermark,
    };
    reference::Rules {
        removal,
        worth: match rules.worth {
            Worth::Dirty => reference::Worth::Dirty,
            Worth::PassedHorizon => reference::Worth::PassedHorizon,
        },
        stamping: match rules.stamp {
            StampRule::Retained => reference::Stamping::WhereverRetained,
            StampRule::Mapped => reference::Stamping::OnlyIfMapped,
            StampRule::Clean => reference::Stamping::OnlyIfClean,
        },
        last_of_round,
        legacy: if own.converts_old_formats {
            reference::LegacyBatches::Convert
        } else {
            reference::LegacyBatches::PassThrough
        },
        index_filter: match rules.aborted {
            AbortedRule::WholeSegment => reference::IndexFilter::LogStart,
            AbortedRule::FromFirstDirty => reference::IndexFilter::FirstDirty,
        },
        client_horizon: match rules.client_horizon {
            ClientHorizon::Kept => reference::ClientHorizon::Kept,
            ClientHorizon::Cleared => reference::ClientHorizon::Cleared,
        },
        checkpoint_clamp: match rules.clamp {
            ClampRule::Compacted => reference::CheckpointClamp::WhileCompacting,
            ClampRule::Always => reference::CheckpointClamp::Always,
        },
        mutation: None,
    }
}

/// True if the variant removes tombstones and markers only after every replica has them (docs/compaction.md 6.2).
pub(super) fn waits_for_replicas(variant: Option<&str>) -> bool {
    let known = variants::find(Protocol::Compaction, variant.unwrap_or(DEFAULT)).map(|variant| variant.rules);
    matches!(known, Some(variants::Rules::Compaction(rules)) if rules.removal == RemovalRule::Replicated)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The reference has no switches for these rules, and applies them with the fixed variant's others.
    #[test]
    fn exactly_the_fixed_variant_has_the_added_rules() {
        use variants::added::{CompactionRules, FirstSequence, OutdatedSnapshot, SnapshotReplay};
        for variant in variants::of(Protocol::Compaction) {
            let added = CompactionRules::of(variant.name);
            let fixes = [
                added.first_sequence == FirstSequence::ZeroInNewLog,
                added.snapshot_replay == SnapshotReplay::Always,
                added.outdated_snapshot == OutdatedSnapshot::Deleted,
            ];
            let is_fixed = of(Some(variant.name), None).unwrap() == LogRules::repaired();
            assert_eq!(fixes, [is_fixed; 3], "{}", variant.name);
        }
    }

    #[test]
    fn the_references_named_rules_match_the_variant_table() {
        use reference::Rules;
        // `kafka_4_0` predates the conversion of old formats, which the variant has.
        let kafka_4_1 = Rules { legacy: reference::LegacyBatches::Convert, ..Rules::kafka_4_0() };
        for (name, rules) in
            [("segment-mtime", Rules::kafka_3_0()), ("kafka-3.9", Rules::kafka_3_1()), ("kafka-4.1", kafka_4_1)]
        {
            assert_eq!(of(Some(name), None).unwrap().cleaner, rules, "{name}");
        }
        for (name, rules) in [("kafka-4.4", LogRules::kafka_4_4()), (DEFAULT, LogRules::repaired())] {
            assert_eq!(of(Some(name), None).unwrap(), rules, "{name}");
        }
    }
}
