//! Lists the model's branches (labels) that get a test trace. Each trace is the shortest path to its label.

use crate::labels::Label;
use fencepost_engine::harness::goal_list::Coverage;

/// Each configuration with the labels to search for in it.
pub(super) const COVERAGE: &Coverage<Label> = &[
    (
        "delete-horizon-repaired/abort-protocol-1",
        &[
            Label::ChosenDirty,
            Label::BoundStable,
            Label::BoundActive,
            Label::AbortedBefore,
            Label::AbortedBetween,
            Label::AbortedAfter,
            Label::MarkerKeepsBatches,
        ],
    ),
    ("kafka-4.4/lost-end", &[Label::CheckpointAboveEnd, Label::TruncatedUnclamped]),
    ("delete-horizon-repaired/minimum-lag", &[Label::BoundLag]),
    (
        "delete-horizon-repaired/pairs",
        &[
            Label::MapInside,
            Label::MapFull,
            Label::A2Header,
            Label::B1,
            Label::B2,
            Label::LastOfRound,
            Label::CheckpointedPartial,
        ],
    ),
    (
        "delete-horizon-repaired/away-follower-transactions",
        &[
            Label::MapAborted,
            Label::MapFullKnownKey,
            Label::MapGap,
            Label::A1Gone,
            Label::A3,
            Label::EndMovesIntoSet,
            Label::DataAborted,
            Label::DataCommitted,
            Label::AbortWithData,
            Label::CommitWithData,
            Label::OpenAcross,
        ],
    ),
    ("kafka-4.4/away-follower-transactions", &[Label::MapStaleEntry]),
    (
        "delete-horizon-repaired/empty-transactions",
        &[
            Label::GroupMerges,
            Label::A4,
            Label::A5,
            Label::A6Gone,
            Label::AbortWithoutData,
            Label::AbortWithoutEntry,
            Label::CommitWithoutData,
            Label::CommitOfEmpty,
            Label::AbortOfEmpty,
            Label::CommitExpired,
            Label::AbortExpired,
            Label::MarkerClearsBatches,
        ],
    ),
    (
        "delete-horizon-repaired/away-follower",
        &[
            Label::GroupOne,
            Label::A2Gone,
            Label::B3,
            Label::B3Tombstone,
            Label::B4,
            Label::B5,
            Label::CVerbatim,
            Label::Swapped,
            Label::Checkpointed,
            Label::FetchedGap,
            Label::Elected,
        ],
    ),
    (
        "delete-horizon-repaired/stale-abort-entry-protocol-1",
        &[Label::A1Header, Label::LastOfProducerData, Label::DataAbortedEmpty],
    ),
    ("delete-horizon-repaired/emptied-marker", &[Label::A6Header, Label::LastOfProducerMarker]),
    ("kafka-4.4/pairs", &[Label::B1Expired, Label::B6, Label::CStampedAbove]),
    ("kafka-4.4/client-horizon", &[Label::B7, Label::ReadEmptied, Label::HorizonFromClient]),
    ("kafka-4.4/away-follower", &[Label::CStamped, Label::FetchedStamped]),
    ("delete-horizon-repaired/lost-end", &[Label::Truncated, Label::TruncatedAbove]),
    (
        "delete-horizon-repaired/crash-merged-protocol-1",
        &[
            Label::CrashIdle,
            Label::CrashCleaned,
            Label::CrashSwap,
            Label::CrashDeleted,
            Label::CrashRenamed,
            Label::CrashUnchecked,
            Label::Replayed,
        ],
    ),
    ("delete-horizon-repaired/crash-merged-protocol-2", &[Label::CrashSuffix]),
    ("delete-horizon-repaired/compact-and-delete", &[Label::SegmentDeleted]),
    ("delete-horizon-repaired/expiry", &[Label::Expired]),
    ("delete-horizon-repaired/client-horizon", &[Label::ReadRecord, Label::ReadGap, Label::HorizonCleared]),
    ("kafka-4.4/pairs-map-of-two", &[Label::CRebuilt, Label::CRebuiltHorizon]),
    ("segment-mtime/late-first-round", &[Label::FileAge, Label::FileAgeOver]),
    ("horizon-makes-dirty/idle", &[Label::ChosenHorizon]),
    ("delete-horizon-repaired/pairs-map-of-two", &[Label::CStampedRebuilt]),
    ("delete-horizon-repaired/markers", &[Label::A7Gone, Label::A7Header, Label::LaterMarkerFirst]),
    ("delete-horizon-repaired/crash-protocol-1", &[Label::DataCommittedEmpty]),
    ("kafka-4.4/crash-protocol-2", &[Label::EmptiedReplayed]),
    ("delete-horizon-repaired/aborted-data-and-reader", &[Label::ReadAborted]),
];

/// Returns the reason why no generated trace reaches `label`, if that is intended.
#[must_use]
pub fn unreached(label: &str) -> Option<&'static str> {
    match label.parse() {
        Ok(Label::CheckpointBelowStart) => {
            Some("the bounds that delete a segment are too small to clean another one first; see fixtures/written")
        }
        Ok(Label::ChosenOverdue | Label::DirtierFirst) => {
            Some("the model's dirty ratio counts batches instead of bytes, and a trace has only one log")
        }
        _ => None,
    }
}
