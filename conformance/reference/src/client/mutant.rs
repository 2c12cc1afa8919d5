//! The mutants of the consumer and its brokers. Each disables one check or reverts one fix
//! (docs/protocols/consumers.md 10; docs/protocols/replication-scenarios.md 8.5).

#![expect(missing_docs, reason = "strum generates `into_str` without documentation")]

use strum::{Display, IntoStaticStr, VariantArray};

/// A mutant (a planted bug) of the client.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, Display, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "kebab-case", const_into_str)]
pub enum Mutant {
    // Positions and metadata (docs/protocols/consumers.md 1 and 2).
    /// Metadata is accepted although its leader epoch is below the last seen one.
    OlderMetadataTaken,
    /// The epoch of a committed offset, a seek or a `ListOffsets` response does not raise the last seen epoch.
    SeenEpochNotRaised,
    /// The unreliable epochs in old brokers' metadata are used (KAFKA-9840).
    UnreliableEpochUsed,
    /// The position is not validated when the same broker leads in a new epoch.
    SameLeaderNotValidated,
    /// A seek with an epoch is not validated.
    SeekNotValidated,
    /// A committed offset with an epoch is not validated.
    CommittedNotValidated,
    /// A pending reset counts as a position, so a leader change cancels the reset (KAFKA-10123).
    #[strum(serialize = "reset-has-position")]
    ResetKeepsPosition,
    /// The client keeps its preferred replica after a leader change.
    PreferredReplicaKept,
    // Validation (docs/protocols/consumers.md 3).
    /// The client sends `OffsetsForLeaderEpoch` to brokers that lack the required version (KAFKA-8422).
    #[strum(serialize = "version-ignored")]
    OldBrokersAsked,
    /// The position awaits validation forever if the brokers are too old for it (resembles KAFKA-9724).
    OldBrokersAwait,
    /// A validation response is applied although the position has changed (KAFKA-8429).
    #[strum(serialize = "reply-after-seek")]
    LateValidationUsed,
    /// An undefined end offset counts as a successful validation (KAFKA-9840).
    #[strum(serialize = "undefined-ignored")]
    UndefinedConfirms,
    /// `LogTruncationException` reports the divergent offset as the position (resembles KAFKA-10113).
    #[strum(serialize = "divergent-as-position")]
    DivergentOffsetAsPosition,
    /// The client resumes fetching after it throws `LogTruncationException`.
    TruncationToldOnce,
    /// An epoch that ends exactly at the position counts as a truncation.
    EndAtPositionDiverges,
    /// An error response counts as a successful validation.
    RefusedValidationConfirms,
    // Fetching and transactions (docs/protocols/consumers.md 4 and 9).
    /// The client fetches while its position awaits validation.
    FetchesWhileValidating,
    /// Records that were fetched for an earlier position are returned.
    LateRecordsHandedOut,
    /// `OFFSET_OUT_OF_RANGE` for an earlier position is applied to the current one.
    LateOutOfRangeUsed,
    /// The position does not store the epoch of the last consumed record.
    RecordEpochDropped,
    /// `OFFSET_OUT_OF_RANGE` from a follower is treated as if it came from the leader.
    OutOfRangeAtFollowerBelieved,
    /// A `read_committed` consumer receives aborted records.
    AbortedHandedOut,
    /// A producer's records after its ABORT marker are also skipped as aborted.
    MarkerDoesNotEnd,
    // Commits and resets (docs/protocols/consumers.md 5).
    /// An offset is committed without its epoch (KAFKA-19902).
    CommitsWithoutEpoch,
    /// A `ListOffsets` response resets the position although the application has sought since the request.
    LateOffsetUsed,
    // The brokers.
    /// A follower responds to `OffsetsForLeaderEpoch` (Redpanda issue 5435).
    #[strum(serialize = "follower-answers")]
    FollowerTellsEpochEnd,
    /// An epoch above the leader's latest ends at the log end, instead of being undefined (Redpanda issue 11864).
    #[strum(serialize = "future-epoch-ends-at-log-end")]
    FutureEpochEnds,
    /// An `OffsetsForLeaderEpoch` response has the current leader epoch instead of the one that ends (Redpanda issue
    /// 12063).
    CurrentEpochAnswered,
    /// `ListOffsets` returns the current leader epoch for the earliest offset (Redpanda issue 26583).
    #[strum(serialize = "lists-current-epoch")]
    StartHasCurrentEpoch,
    /// The broker does not check the leader epoch in a client's request.
    ClientNotFenced,
    /// The broker serves records above the high watermark.
    ReadsAboveHighWatermark,
    /// The broker serves records of open transactions to a `read_committed` consumer.
    ReadsOpenTransaction,
}

crate::bugs::impl_mutant!(Mutant);

impl Mutant {
    /// Every value, in declaration order.
    pub const ALL: &'static [Self] = Self::VARIANTS;

    /// The name in traces and reports.
    #[must_use]
    pub const fn name(self) -> &'static str {
        self.into_str()
    }
}
