//! Planted bugs that the properties must detect. Each removes a check or restores a publicly reported bug.

use strum::{Display, EnumMessage, IntoStaticStr, VariantArray};

/// A planted bug. Each one-line comment is also the mutant's summary.
#[derive(Debug, Default, Display, EnumMessage, IntoStaticStr, VariantArray, enumset::EnumSetType)]
#[enumset(no_ops)]
#[strum(serialize_all = "kebab-case")]
pub enum Mutant {
    /// No bug.
    #[default]
    None,
    /// KAFKA-8422: the client sends `OffsetsForLeaderEpoch` in a version that the broker lacks.
    VersionIgnored,
    /// KAFKA-8429: a validation response is applied although the application has called `seek` since the request.
    ReplyAfterSeek,
    /// With old brokers, the position waits for a validation request that is never sent (resembles KAFKA-9724).
    OldBrokersAwait,
    /// KAFKA-9840: the position passes validation when the leader returns an undefined epoch and offset.
    UndefinedIgnored,
    /// `LogTruncationException` reports the divergent offset as the fetch position (resembles KAFKA-10113).
    DivergentAsPosition,
    /// KAFKA-10123: a partition that awaits an offset reset is treated as if it had a position.
    ResetHasPosition,
    /// `FENCED_LEADER_EPOCH` and `UNKNOWN_LEADER_EPOCH` reach the application instead of being retried.
    EpochErrorThrown,
    /// Redpanda #11864: `OffsetsForLeaderEpoch` returns the log end offset for a future epoch.
    FutureEpochEndsAtLogEnd,
    /// Redpanda #11864: `OffsetsForLeaderEpoch` returns the current epoch instead of the requested older one.
    CurrentEpochAnswered,
    /// Redpanda #30101: `ListOffsets` returns the leader's current epoch with the earliest offset.
    ListsCurrentEpoch,
    /// Redpanda #5435: a broker that is not the leader responds to `OffsetsForLeaderEpoch`.
    FollowerAnswers,
}

impl Mutant {
    /// The reason why no property detects this mutant, if none does.
    #[must_use]
    pub fn unseen(self) -> Option<&'static str> {
        match self {
            Self::FollowerAnswers => {
                Some("the request carries an epoch in which its broker leads, so a follower fails the epoch check")
            }
            _ => None,
        }
    }
}
