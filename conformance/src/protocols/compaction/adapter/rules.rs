//! Converts a variant's name to the rules of the reference's log.

use fencepost_fixtures::Protocol;
use fencepost_fixtures::variants::reference::LogRules;
use fencepost_fixtures::variants::{
    AbortedRule, ClampRule, ClientHorizon, CompactionRules, EmptiedMarker, FirstSequence, HorizonRule,
    IndexedStableOffset, LastBatchBefore, LastOfRound, OffsetIndexing, OutdatedSnapshot, RemovalRule, RoundAbort,
    SnapshotReplay, StampRule, Worth,
};
use fencepost_reference::bugs::Bugs;
use fencepost_reference::storage::leader_epoch_checkpoint::EpochAssignment;
use fencepost_reference::storage::mutant::Mutant;
use fencepost_reference::storage::rules as reference;
use serde::Deserialize;

use crate::protocols::adapter::{self, Unavailable, checked_bugs, design_in, mutants_in};
use crate::protocols::same_names;
use crate::targets::Settings;

/// The variant to use if none is named.
pub const DEFAULT: &str = "delete-horizon-repaired";

/// Everything that a variant decides about the reference's replicas.
#[derive(Clone, Copy, Debug)]
pub struct ReplicaRules {
    pub log: reference::Rules,
    /// True if tombstones and markers are removed only after every replica has them (docs/protocols/compaction.md 6.2).
    pub(super) waits_for_replicas: bool,
}

#[derive(Clone, Copy, Deserialize)]
struct Table {
    #[serde(flatten)]
    shared: CompactionRules,
    #[serde(flatten)]
    own: LogRules,
}

/// The rules and the mutants that the settings ask for.
pub fn of(settings: Settings<'_>) -> Result<ReplicaRules, Unavailable> {
    let Table { shared, own } = adapter::rules_of(Protocol::Compaction, &design_in(settings, DEFAULT))?;
    let log = of_log(&shared, own, checked_bugs(mutants_in(settings))?);
    Ok(ReplicaRules { log, waits_for_replicas: shared.removal == RemovalRule::Replicated })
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

/// `first_log` is left out: it chooses between two logs, and a trace has only one.
fn of_log(rules: &CompactionRules, own: LogRules, bugs: Bugs<Mutant>) -> reference::Rules {
    let last_of_round =
        same_names!(rules.last_of_round, LastOfRound => reference::LastOfRound: Off, UpperBound, HighWatermark);
    reference::Rules {
        tombstones: removal(rules.tombstones),
        markers: removal(rules.markers),
        worth: same_names!(rules.worth, Worth => reference::Worth: Dirty, PassedHorizon),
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
        client_horizon: same_names!(rules.client_horizon, ClientHorizon => reference::ClientHorizon: Kept, Cleared),
        checkpoint_clamp: match rules.clamp {
            ClampRule::Compacted => reference::CheckpointClamp::WhileCompacting,
            ClampRule::Always => reference::CheckpointClamp::Always,
        },
        empty_marker: match rules.emptied_marker {
            EmptiedMarker::ForgetsEpoch => reference::EmptyMarker::Ignored,
            EmptiedMarker::KeepsEpoch => reference::EmptyMarker::RestoresEpoch,
        },
        epoch_assignment: EpochAssignment::Replacing,
        cleans_epochs_at_end: true,
        new_log_starts_at_zero: rules.first_sequence == FirstSequence::ZeroInNewLog,
        always_replays: rules.snapshot_replay == SnapshotReplay::Always,
        deletes_outdated_snapshots: rules.outdated_snapshot == OutdatedSnapshot::Deleted,
        always_aborts_round: rules.round_abort == RoundAbort::Always,
        limits_indexed_stable_offset: rules.indexed_stable_offset == IndexedStableOffset::AtMarker,
        indexes_each_batch: rules.offset_index == OffsetIndexing::PerBatch,
        keeps_last_stable_batch: rules.last_batch_before == LastBatchBefore::LastStable,
        lookup_continues: own.lookup_continues,
        truncation_loads_timestamp: own.truncation_loads_timestamp,
        truncation_keeps_stable_offset: own.truncation_keeps_stable_offset,
        swap_forgets_unstable_position: own.swap_forgets_unstable_position,
        exact_read_bounds: own.exact_read_bounds,
        replays_without_snapshot: own.replays_without_snapshot,
        replay_sees_every_epoch: own.replay_sees_every_epoch,
        retry_blocks_no_batch: own.retry_blocks_no_batch,
        follower_exceeds_segment: own.follower_exceeds_segment,
        bugs,
    }
}
