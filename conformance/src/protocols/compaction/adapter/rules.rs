//! Converts a variant's name to the rules of the reference's log.

use fencepost_fixtures::Protocol;
use fencepost_fixtures::variants::reference::LogRules as OwnRules;
use fencepost_fixtures::variants::{
    AbortedRule, ClampRule, ClientHorizon, CompactionRules, EmptiedMarker, HorizonRule, LastOfRound, RemovalRule,
    StampRule, Worth,
};
use fencepost_fixtures::variants::{
    FirstSequence, IndexedStableOffset, LastBatchBefore, OffsetIndexing, OutdatedSnapshot, RoundAbort, SnapshotReplay,
};
use fencepost_reference::storage::log_rules::{AddedLogRules, EmptyMarker, LogFixes, LogRules};
use fencepost_reference::storage::mutation::Mutation;
use fencepost_reference::storage::rules as reference;

use crate::protocols::adapter::{Designs, Unavailable, bugs, mutant};

/// The variant to use if none is named.
const DEFAULT: &str = "delete-horizon-repaired";

#[derive(Clone, Copy, serde::Deserialize)]
struct Table {
    #[serde(flatten)]
    rules: CompactionRules,
    #[serde(flatten)]
    own: OwnRules,
}

/// Everything that a variant decides about the reference's replicas.
#[derive(Clone, Copy, Debug)]
pub(super) struct ReplicaRules {
    pub(super) log: LogRules,
    pub(super) added: AddedLogRules,
    /// True if tombstones and markers are removed only after every replica has them (docs/protocols/compaction.md 6.2).
    pub(super) waits_for_replicas: bool,
}

/// The rules of `variant`, with the mutant `slip`.
pub(super) fn of(variant: Option<&str>, slip: Option<&str>) -> Result<ReplicaRules, Unavailable> {
    static DESIGNS: Designs<Table> = Designs::new(Protocol::Compaction);
    let Table { rules, own } = DESIGNS.rules(variant.unwrap_or(DEFAULT))?;
    let cleaner = reference::Rules { mutation: mutant(Mutation::ALL, slip)?, ..cleaner(&rules, own) };
    let empty_marker = match rules.emptied_marker {
        EmptiedMarker::ForgetsEpoch => EmptyMarker::Ignored,
        EmptiedMarker::KeepsEpoch => EmptyMarker::RestoresEpoch,
    };
    // `first_log` chooses between two logs, and a trace has only one.
    let CompactionRules {
        first_sequence,
        snapshot_replay,
        outdated_snapshot,
        round_abort,
        indexed_stable_offset,
        offset_index,
        last_batch_before,
        ..
    } = rules;
    let added = AddedLogRules {
        new_log_starts_at_zero: first_sequence == FirstSequence::ZeroInNewLog,
        always_replays: snapshot_replay == SnapshotReplay::Always,
        deletes_outdated_snapshots: outdated_snapshot == OutdatedSnapshot::Deleted,
        always_aborts_round: round_abort == RoundAbort::Always,
        limits_indexed_stable_offset: indexed_stable_offset == IndexedStableOffset::AtMarker,
        indexes_each_batch: offset_index == OffsetIndexing::PerBatch,
        keeps_last_stable_batch: last_batch_before == LastBatchBefore::LastStable,
        markers: removal(rules.markers),
        fixes: LogFixes {
            lookup_continues: own.lookup_continues,
            truncation_loads_timestamp: own.truncation_loads_timestamp,
            truncation_keeps_stable_offset: own.truncation_keeps_stable_offset,
            swap_forgets_unstable_position: own.swap_forgets_unstable_position,
            exact_read_bounds: own.exact_read_bounds,
            replays_without_snapshot: own.replays_without_snapshot,
            replay_sees_every_epoch: own.replay_sees_every_epoch,
            retry_blocks_no_batch: own.retry_blocks_no_batch,
            follower_exceeds_segment: own.follower_exceeds_segment,
        },
        bugs: bugs(variant, slip),
    };
    let waits_for_replicas = rules.removal == RemovalRule::Replicated;
    Ok(ReplicaRules { log: LogRules { cleaner, empty_marker }, added, waits_for_replicas })
}

fn removal(rule: HorizonRule) -> reference::Removal {
    match rule {
        HorizonRule::BatchHeader => reference::Removal::DeleteHorizon,
        HorizonRule::SegmentMtime => reference::Removal::SegmentMtime,
        HorizonRule::CheckpointPair => reference::Removal::CheckpointPair,
        HorizonRule::CheckpointList => reference::Removal::CheckpointList,
        HorizonRule::RecordHeader => reference::Removal::RecordHeader,
    }
}

fn cleaner(rules: &CompactionRules, own: OwnRules) -> reference::Rules {
    let removal = match rules.tombstones {
        HorizonRule::BatchHeader if rules.markers != HorizonRule::BatchHeader => {
            reference::Removal::DeleteHorizonOfTombstones
        }
        tombstones => removal(tombstones),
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

#[cfg(test)]
mod tests {
    use fencepost_fixtures::variants;

    use super::*;

    #[test]
    fn a_library_user_gets_the_added_rules_of_each_variant() {
        for variant in variants::of(Protocol::Compaction) {
            let rules = of(Some(variant.name), None).unwrap();
            assert_eq!(rules.added, AddedLogRules::implied_by(&rules.log), "{}", variant.name);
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
            assert_eq!(of(Some(name), None).unwrap().log.cleaner, rules, "{name}");
        }
        for (name, rules) in [("kafka-4.4", LogRules::kafka_4_4()), (DEFAULT, LogRules::repaired())] {
            assert_eq!(of(Some(name), None).unwrap().log, rules, "{name}");
        }
    }
}
