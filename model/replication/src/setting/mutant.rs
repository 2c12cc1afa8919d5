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
    /// A leader caches its epoch on its first append instead of on election (KAFKA-7415).
    EpochNotMarked,
    /// A truncation that removes no records leaves empty epochs in the cache (KAFKA-10706).
    CacheNotCleaned,
    /// A follower skips truncation if a new epoch has the same leader (KAFKA-7164).
    FollowsNewLeaderOnly,
    /// A replica joins the ISR at the high watermark, even below the leader's epoch start (KAFKA-7128).
    EpochStartIgnored,
    /// The leader records the offset of a diverging fetch as the follower's position (KAFKA-13141).
    #[strum(serialize = "diverging-fetch-counted")]
    DivergingCounted,
    /// A follower takes the high watermark from a diverging fetch response (KAFKA-14704).
    DivergingHighWatermark,
    /// The high watermark does not wait for a replica that is being added to the ISR (KIP-497).
    CommittedIsr,
    /// Neither the leader nor the controller checks the broker epochs of ISR members (KIP-903).
    BrokerEpochUnchecked,
    /// A fenced broker can join the ISR (KAFKA-13916).
    FencedMayJoin,
    /// The controller accepts an AlterPartition request with an outdated partition epoch.
    PartitionEpochUnchecked,
    /// The high watermark advances while the ISR is smaller than min.insync.replicas (KAFKA-15583).
    HighWatermarkBelowMinIsr,
    /// The controller keeps no eligible leader replicas, so only the last ISR member can lead (KIP-966).
    NoElr,
    /// A lookup of an epoch that is newer than the log returns the log end offset (Redpanda #11864).
    FutureEpochEndsAtLogEnd,
    /// A broker that is not the leader serves OffsetsForLeaderEpoch requests (Redpanda #5435).
    #[strum(serialize = "follower-answers-epoch-end")]
    FollowerAnswers,
    /// A restarted leader registers without being fenced first, and continues in its old leader epoch.
    RegistersUnfenced,
    /// The leader removes a follower from the ISR although it has every record (resembles KAFKA-7152).
    #[strum(serialize = "equal-end-lags")]
    LagUnseenAtEqualEnd,
    /// A new leader reports the latest offset before its high watermark reaches its epoch start (KIP-207).
    LatestAtOnce,
    /// An empty fetch response clears the follower's last fetched epoch (resembles KAFKA-15510).
    LastEpochLost,
    /// A follower truncates to its high watermark if the response has no epoch (review of KIP-279).
    NoEpochToHighWatermark,
    /// A follower truncates to its high watermark if it cannot look up the response's epoch (review of KIP-279).
    UnknownEpochToHighWatermark,
    /// A follower keeps no records above its high watermark if the response has no epoch (review of KIP-279).
    MinWithHighWatermark,
    /// An intermediate truncation offset is not limited to the follower's log end offset (review of KIP-279).
    StepUnbounded,
    /// A follower stops truncating after one response, even if it lacks that epoch (review of KIP-279).
    OneRound,
    /// A follower uses an OffsetsForLeaderEpoch response from an earlier leader epoch (KAFKA-7786).
    AnswerOfAnyEpoch,
    /// A future replica's high watermark can exceed its log end offset (review of KIP-279).
    #[strum(serialize = "future-high-watermark-unbounded")]
    FutureHighUnbounded,
    /// A follower sets its high watermark to its log end offset instead of the leader's high watermark.
    WatermarkAtLogEnd,
    /// A leader that loses an election takes the new leader epoch, but does not become a follower.
    LeaderKeepsRole,
    /// A leader writes its records with the epoch of its last record instead of its own leader epoch.
    AppendKeepsLastEpoch,
    /// A leader applies a metadata record that is older than its last AlterPartition response.
    OldMetadataApplied,
}

impl Mutant {
    /// The reason why no property detects this mutant, if none does.
    #[must_use]
    pub fn unseen(self) -> Option<&'static str> {
        match self {
            Self::FutureEpochEndsAtLogEnd => {
                Some("a leader caches its epoch on election, so only consumers ever request a newer one")
            }
            Self::FencedMayJoin => Some("a fenced ISR member only delays writes until replica.lag.time.max.ms elapses"),
            Self::FollowerAnswers => {
                Some("a follower only sends the request to the leader of the epoch that the request carries")
            }
            Self::LagUnseenAtEqualEnd => Some("the ISR becomes smaller than necessary, which no property forbids"),
            Self::UnknownEpochToHighWatermark => {
                Some("a follower without epochs sends no request, and a response never exceeds the requested epoch")
            }
            Self::StepUnbounded => Some("a follower's epochs never end beyond its log, because startup trims them"),
            Self::LastEpochLost => {
                Some("logs cannot diverge after an epoch's first successful fetch, and a new epoch resets the value")
            }
            _ => None,
        }
    }
}
