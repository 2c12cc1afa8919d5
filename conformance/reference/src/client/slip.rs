//! Single slips of a client, and of the brokers as far as a client sees them: each the undoing of one guard or one fix
//! (docs/consumers.md; docs/replication.md 8.4, 8.5). A slip is used at one place in the code.

#![expect(missing_docs, reason = "strum generates `into_str` without documentation")]

use strum::{Display, IntoStaticStr, VariantArray};

/// A mutant (a planted bug) of the client.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, Display, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "kebab-case", const_into_str)]
#[non_exhaustive]
pub enum Slip {
    // 1, 2: positions and metadata
    /// Metadata with an older leader epoch than the last seen are taken.
    OlderMetadataTaken,
    /// The epoch of a committed offset or of a seek does not raise the last seen one.
    SeenEpochNotRaised,
    /// KAFKA-9840: epochs of metadata that cannot be relied on are used.
    UnreliableEpochUsed,
    /// A new epoch of the same leader is not validated.
    SameLeaderNotValidated,
    /// A seek with an epoch is not validated.
    SeekNotValidated,
    /// A committed pair is not validated.
    CommittedNotValidated,
    /// KAFKA-10123: a partition without a position claims to have one, and a new leader makes the client fetch, from nowhere.
    #[strum(serialize = "reset-has-position")]
    ResetKeepsPosition,
    /// A new leader does not make the client forget its preferred replica.
    PreferredReplicaKept,
    // 3: validation
    /// KAFKA-8422: brokers are asked that do not understand.
    #[strum(serialize = "version-ignored")]
    OldBrokersAsked,
    /// KAFKA-9724: a position waits for brokers that cannot be asked.
    OldBrokersAwait,
    /// KAFKA-8429: an answer is used though the position is another one.
    #[strum(serialize = "reply-after-seek")]
    LateValidationUsed,
    /// KAFKA-9840: an answer without an end is taken for a confirmation.
    #[strum(serialize = "undefined-ignored")]
    UndefinedConfirms,
    /// KAFKA-10113: the exception has the divergent offset in the place of the position.
    #[strum(serialize = "divergent-as-position")]
    DivergentOffsetAsPosition,
    /// After the exception the client fetches on, as if it had been a warning.
    TruncationToldOnce,
    /// An epoch that ends exactly at the position does not confirm it.
    EndAtPositionDiverges,
    /// A refused validation ends the wait for it.
    RefusedValidationConfirms,
    // 4: fetching
    /// The client fetches while its position is not validated.
    FetchesWhileValidating,
    /// Records of another offset than the position are handed out.
    LateRecordsHandedOut,
    /// An offset that was out of range for an earlier position makes the client reset this one.
    LateOutOfRangeUsed,
    /// The epoch of a record that was read is not kept with the position.
    RecordEpochDropped,
    /// Out of range at a follower is taken for out of range.
    OutOfRangeAtFollowerBelieved,
    /// 9: records of an aborted transaction are handed out to a reader of what is committed.
    AbortedHandedOut,
    /// 9: an abort marker does not end the transaction.
    MarkerDoesNotEnd,
    // 5: commit, reset
    /// KAFKA-19902: an offset is committed without its epoch.
    CommitsWithoutEpoch,
    /// An offset that was asked for a reset is used though the application has sought since.
    LateOffsetUsed,
    // The brokers
    /// Redpanda #5435: a broker that does not lead tells where an epoch ends.
    #[strum(serialize = "follower-answers")]
    FollowerTellsEpochEnd,
    /// Redpanda #11864: an epoch that nobody had yet ends at the log's end.
    #[strum(serialize = "future-epoch-ends-at-log-end")]
    FutureEpochEnds,
    /// Redpanda #12063: an answer has the current epoch.
    CurrentEpochAnswered,
    /// Redpanda #26583: the start of the log has the current epoch.
    #[strum(serialize = "lists-current-epoch")]
    StartHasCurrentEpoch,
    /// The leader epoch of a client's request is not compared.
    ClientNotFenced,
    /// A client is handed records above the high watermark.
    ReadsAboveHighWatermark,
    /// 9: a reader of what is committed is handed what is not decided yet.
    ReadsOpenTransaction,
}

impl Slip {
    /// Every value, in declaration order.
    pub const ALL: &'static [Self] = Self::VARIANTS;

    /// The name in traces and reports.
    #[must_use]
    pub const fn name(self) -> &'static str {
        self.into_str()
    }
}
