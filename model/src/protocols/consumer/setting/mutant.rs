//! Planted bugs that the properties must detect. Each removes a check or restores a publicly reported bug.

use strum::{Display, EnumMessage, IntoStaticStr, VariantArray};

use super::bounds::{Bounds, LOST, REACTS, RECREATED, Start, read};
use super::rules::{KIP_320, ORACLE};
use crate::engine::protocol::Tier::Smoke;
use crate::protocols::consumer::message::Target;
use crate::protocols::scenario::Scenarios;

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

/// The bounds that expose each mutant. They also run without it, to show that the mutant causes the violation.
pub(in crate::protocols) fn scenarios(list: &mut Scenarios<Mutant, Bounds>) {
    let bounds = Bounds { start: read(2, 1, 0), unclean: 2, metadata: 2, appends: [0, 1, 0], ..Bounds::BASE };
    list.add(Smoke, "log-start", bounds)
        .about("Redpanda #30101: the first offset is answered with the leader's epoch")
        .mutant("list-offsets-epoch", Mutant::ListsCurrentEpoch)
        .violates(&["P5-calm"], "The first offset comes with the leader's epoch")
        .citing(&["KIP-320"])
        .under(&["list-offsets-epoch"]);
    let bounds = Bounds { start: Start { epoch: 2, ..read(2, 2, 2) }, unclean: 0, metadata: 1, stale: 0, ..RECREATED };
    list.add(Smoke, "epoch-of-the-deleted-topic", bounds)
        .about("KAFKA-9840, Redpanda #11864: the leader does not know so late an epoch")
        .mutant(KIP_320, Mutant::UndefinedIgnored)
        .violates(&["P5-java", "P5-told"], "An undefined answer leaves the position as it is")
        .citing(&["KAFKA-9840"])
        .mutant(KIP_320, Mutant::FutureEpochEndsAtLogEnd)
        .violates(&["P5-told", "P5-ALO"], "An epoch in the future is answered with the log's end")
        .citing(&["KIP-320"])
        .under(&[KIP_320]);
    let bounds = Bounds {
        start: read(2, 1, 2),
        seeks: 1,
        targets: &[Target::Offset(1), Target::Beginning],
        appends: [0, 2, 0],
        ..Bounds::BASE
    };
    list.add(Smoke, "answer-after-a-seek", bounds)
        .about("KAFKA-8429: the application seeks while it is asked where an epoch ends")
        .mutant(ORACLE, Mutant::ReplyAfterSeek)
        .violates(&["P5-calm"], "An answer is used for a position that was sought after the question")
        .citing(&["KAFKA-8429"])
        .under(&[ORACLE]);
    list.add(Smoke, "old-brokers", Bounds { old_brokers: true, ..LOST })
        .about("KAFKA-8422, KAFKA-9724: brokers can't be asked where an epoch ends")
        .mutant(ORACLE, Mutant::VersionIgnored)
        .mutant(ORACLE, Mutant::OldBrokersAwait)
        .under(&[ORACLE]);
    let bounds = Bounds { reset: None, seeks: 1, targets: REACTS, metadata: 1, stale: 0, ..LOST };
    list.add(Smoke, "where-the-logs-part", bounds)
        .about("KAFKA-10113: what the exception says")
        .mutant(ORACLE, Mutant::DivergentAsPosition)
        .violates(&["P5-exception"], "The exception names the place where the logs part as the position")
        .citing(&["KAFKA-10113"])
        .under(&[ORACLE]);
    list.add(Smoke, "new-leader-during-a-reset", Bounds { start: read(2, 1, 0), metadata: 2, ..LOST })
        .about("KAFKA-10123: another leader while the position waits for an offset")
        .mutant(ORACLE, Mutant::ResetHasPosition)
        .under(&[ORACLE]);
    let bounds =
        Bounds { late_hearing: true, start: read(2, 2, 1), appends: [1, 1, 0], metadata: 2, stale: 1, ..Bounds::BASE };
    list.add(Smoke, "epochs-at-odds", bounds)
        .about("a leader that does not know yet that it leads, and one that does not know that it does not")
        .mutant(ORACLE, Mutant::EpochErrorThrown)
        .mutant(ORACLE, Mutant::CurrentEpochAnswered)
        .violates(&["P5-calm"], "The answer about an older epoch names the current one")
        .citing(&["KIP-320"])
        .mutant(ORACLE, Mutant::FollowerAnswers)
        .under(&[ORACLE]);
}
