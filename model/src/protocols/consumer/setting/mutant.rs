//! Planted bugs that the properties must detect. Each removes a check or restores a publicly reported bug.

use strum::{Display, EnumMessage, IntoStaticStr, VariantArray};

/// A planted bug. Each one-line comment is also the mutant's [summary](Self::summary).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Display, EnumMessage, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "kebab-case")]
pub enum Mutant {
    /// No bug.
    #[default]
    None,
    /// KAFKA-8422: brokers are asked in a version that they do not have.
    VersionIgnored,
    /// KAFKA-8429: an answer is used for a position that was sought after the question.
    ReplyAfterSeek,
    /// KAFKA-9724: with old brokers a position waits for a validation that is never asked for.
    OldBrokersAwait,
    /// KAFKA-9840: an undefined answer leaves the position as it is.
    UndefinedIgnored,
    /// KAFKA-10113: the exception names the place where the logs part as the position.
    DivergentAsPosition,
    /// KAFKA-10123: a position that waits for its reset counts as one.
    ResetHasPosition,
    /// The application is told of a leader epoch that is old or not known.
    EpochErrorThrown,
    /// Redpanda #11864: an epoch in the future is answered with the log's end.
    FutureEpochEndsAtLogEnd,
    /// Redpanda #11864: the answer about an older epoch names the current one.
    CurrentEpochAnswered,
    /// Redpanda #30101: the earliest offset is answered with the leader's epoch.
    ListsCurrentEpoch,
    /// Redpanda #5435: a broker that does not lead answers where an epoch ends.
    FollowerAnswers,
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
            Self::FollowerAnswers => {
                Some("a question carries the leader epoch of the broker that it goes to, in which that one does lead")
            }
            _ => None,
        }
    }
}
