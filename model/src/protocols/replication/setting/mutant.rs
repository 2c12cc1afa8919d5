//! Planted bugs that the properties must detect. Each removes a check or restores a publicly reported bug.

use strum::{Display, EnumMessage, IntoStaticStr, VariantArray};

/// A planted bug. Each one-line comment is also the mutant's [summary](Self::summary).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Display, EnumMessage, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "kebab-case")]
pub enum Mutant {
    /// No bug.
    #[default]
    None,
    /// KAFKA-7415: a leader notes its epoch only when it appends.
    EpochNotMarked,
    /// KAFKA-10706: a truncation that cuts nothing leaves the epochs as they are.
    CacheNotCleaned,
    /// KAFKA-7164: a follower whose leader stays the same does not begin anew.
    FollowsNewLeaderOnly,
    /// KAFKA-7128: a replica joins the in-sync set at the high watermark.
    EpochStartIgnored,
    /// KAFKA-13141: a fetch that diverges counts as the follower's position.
    #[strum(serialize = "diverging-fetch-counted")]
    DivergingCounted,
    /// KAFKA-14704: the high watermark of a diverging answer is taken.
    DivergingHighWatermark,
    /// KIP-497: the high watermark does not wait for a replica that is being added.
    CommittedIsr,
    /// KIP-903: broker epochs are compared nowhere.
    BrokerEpochUnchecked,
    /// KAFKA-13916: a fenced broker may join the in-sync set.
    FencedMayJoin,
    /// 4.7 row 6: an old proposal is applied.
    PartitionEpochUnchecked,
    /// KAFKA-15583: the high watermark rises below min.insync.replicas.
    HighWatermarkBelowMinIsr,
    /// KIP-966: no eligible leader replicas, the last in-sync replica stays the only one.
    NoElr,
    /// Redpanda #11864: an epoch in the future is answered with the log's end.
    FutureEpochEndsAtLogEnd,
    /// Redpanda #5435: a broker that does not lead answers where an epoch ends.
    #[strum(serialize = "follower-answers-epoch-end")]
    FollowerAnswers,
    /// 4.7: a new life registers while the old one leads, and goes on in its epoch.
    RegistersUnfenced,
    /// KAFKA-7152: a member that has everything counts as lagging.
    #[strum(serialize = "equal-end-lags")]
    LagUnseenAtEqualEnd,
    /// KIP-207: a new leader tells clients a latest offset below what they were told before.
    LatestAtOnce,
    /// KAFKA-15510: an empty answer makes the follower forget its last fetched epoch.
    LastEpochLost,
    /// Review of KIP-279: an answer without an epoch means the high watermark.
    NoEpochToHighWatermark,
    /// Review of KIP-279: where the follower knows no epoch, the high watermark is meant.
    UnknownEpochToHighWatermark,
    /// Review of KIP-279: the offset is bounded by the high watermark.
    MinWithHighWatermark,
    /// Review of KIP-279: a step of the loop is not bounded by the log's end.
    StepUnbounded,
    /// Review of KIP-279: the loop ends after its first round.
    OneRound,
    /// KAFKA-7786: an answer about epochs is used although the leader epoch has changed.
    AnswerOfAnyEpoch,
    /// Review of KIP-279: a future replica's high watermark is not bounded by its own log's end.
    #[strum(serialize = "future-high-watermark-unbounded")]
    FutureHighUnbounded,
}

impl Mutant {
    /// Every mutant except [`Mutant::None`].
    pub const ALL: &'static [Self] = Self::VARIANTS.split_at(1).1;

    /// The name that configurations use.
    #[must_use]
    pub fn name(self) -> &'static str {
        self.into()
    }

    /// The bug and its source, in one line.
    #[must_use]
    pub fn summary(self) -> &'static str {
        self.get_documentation().filter(|_| self != Self::None).unwrap_or_default()
    }

    /// The reason why no property detects this mutant, if none does.
    #[must_use]
    pub fn unseen(self) -> Option<&'static str> {
        match self {
            Self::FutureEpochEndsAtLogEnd => {
                Some("a leader that marks its epoch is asked by replicas for none above it; by consumers it is")
            }
            Self::FencedMayJoin => Some("a dead replica in the set makes writers wait until the lag time has passed"),
            Self::FollowerAnswers => {
                Some("a follower's question carries its leader epoch, in which the broker that it asks does lead")
            }
            Self::LagUnseenAtEqualEnd => {
                Some("the in-sync set is smaller than need be, which nothing promises against")
            }
            Self::UnknownEpochToHighWatermark => {
                Some("a follower without an epoch does not ask, and a leader answers with none above what it was asked")
            }
            Self::StepUnbounded => Some("the follower's own epochs end within its log, since loading trims them"),
            Self::LastEpochLost => {
                Some("within an epoch nothing diverges once a fetch was answered, and the next begins from the cache")
            }
            _ => None,
        }
    }
}
