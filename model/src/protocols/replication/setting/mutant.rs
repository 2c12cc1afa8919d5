//! Planted bugs that the properties must detect. Each removes a check or restores a publicly reported bug.

use strum::{Display, EnumMessage, IntoStaticStr, VariantArray};

use super::bounds::{Bounds, LATE_RESPONSE, LOST_MESSAGE, Start, led_by};
use super::rules::ORACLE;
use crate::engine::protocol::Tier::{Full, Smoke};
use crate::protocols::scenario::Scenarios;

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

/// The bounds that expose each mutant. They also run without it, to show that the mutant causes the violation.
#[allow(clippy::too_many_lines, reason = "it is a table")]
pub(in crate::protocols) fn scenarios(list: &mut Scenarios<Mutant, Bounds>) {
    list.add(Smoke, "lost-message", LOST_MESSAGE)
        .about("S1: what an answer without an epoch means")
        .mutant("kip-320-below-ibp-2.0", Mutant::NoEpochToHighWatermark)
        .violates(
            &["P1b", "P1c", "P1d", "P3'", "P4b", "P4d", "P4e"],
            "An answer without an epoch is taken for the high watermark",
        )
        .citing(&["KIP-279"])
        .mutant("kip-320-below-ibp-2.0", Mutant::MinWithHighWatermark)
        .violates(
            &["P1b", "P1c", "P1d", "P3'", "P4b", "P4d", "P4e"],
            "An answer without an epoch is bounded by the high watermark",
        )
        .citing(&["KIP-279"])
        .under(&["kip-320-below-ibp-2.0"]);
    let bounds = Bounds { chosen: 4, epochs: 4, writes: [2, 2, 0, 0], offsets: 3, ..Bounds::BASE };
    list.add(Full, "several-elections", bounds)
        .about("S4: one exchange is not enough")
        .mutant("kip-320", Mutant::OneRound)
        .violates(
            &["P1a", "P1b", "P1c", "P1d", "P2a", "P2b", "P3", "P4e"],
            "The search for where the logs part ends after its first answer",
        )
        .citing(&["KIP-279"])
        .under(&["kip-320", ORACLE]);
    list.add(Smoke, "leader-without-records", Bounds { chosen: 2, epochs: 2, writes: [1, 1, 0, 0], ..Bounds::BASE })
        .about("S5 (KAFKA-7415): a leader has not written in its epoch")
        .mutant("kip-320", Mutant::EpochNotMarked)
        .violates(&["P1c", "P4b"], "A leader that has not written in its epoch does not know that epoch")
        .citing(&["KAFKA-7415"])
        .under(&["kip-320", ORACLE]);
    let bounds = Bounds { chosen: 2, epochs: 2, writes: [1, 1, 0, 0], expires: true, ..Bounds::BASE };
    list.add(Smoke, "leader-without-records-on-fetch", bounds)
        .about("S5 where fetches carry the last epoch: the same refusal again and again")
        .mutant(ORACLE, Mutant::EpochNotMarked)
        .under(&[ORACLE]);
    let bounds = Bounds { chosen: 2, epochs: 2, writes: [0; 4], start: led_by(0, 1, 0b11), ..Bounds::BASE };
    list.add(Smoke, "empty-epochs", bounds)
        .about("S6 (KAFKA-10706): both have an empty epoch that the other has not")
        .mutant(ORACLE, Mutant::CacheNotCleaned)
        .violates(
            &["P7b"],
            "A truncation that cuts nothing leaves an empty epoch, and the follower asks for it for ever",
        )
        .citing(&["KAFKA-10706"])
        .under(&[ORACLE]);
    let bounds = Bounds { chosen: 1, preferred: 1, epochs: 2, writes: [3, 0, 0, 0], offsets: 2, ..Bounds::THREE };
    list.add(Full, "missed-epoch", bounds)
        .about("S7 (KAFKA-7164): a follower misses an epoch, and its leader leads again")
        .mutant("kip-320", Mutant::FollowsNewLeaderOnly)
        .violates(
            &["P1c", "P2a", "P2b", "P3"],
            "A follower that misses an epoch goes on with a leader that it followed before",
        )
        .citing(&["KAFKA-7164"])
        .under(&["kip-320", ORACLE]);
    let bounds = Bounds { start: led_by(0, 0, 0b011), chosen: 1, epochs: 1, ..Bounds::THREE };
    list.add(Smoke, "joins-at-high-watermark", bounds)
        .about("S9 (KAFKA-7128): a new leader's high watermark lags")
        .mutant(ORACLE, Mutant::EpochStartIgnored)
        .violates(&["P1c"], "A replica joins the in-sync set at a high watermark that lags")
        .citing(&["KAFKA-7128"])
        .under(&[ORACLE]);
    list.add(Smoke, "diverging-fetch", Bounds { chosen: 1, epochs: 1, writes: [1, 1, 0, 0], ..Bounds::BASE })
        .about("S11 (KAFKA-13141): where a log that diverges ends")
        .mutant(ORACLE, Mutant::DivergingCounted)
        .violates(&["P1c", "P4b"], "The end of a log that diverges counts as the follower's position")
        .citing(&["KAFKA-13141"])
        .under(&[ORACLE]);
    let bounds = Bounds { fences: 1, fenced: 0b01, epochs: 1, writes: [1, 1, 0, 0], ..Bounds::BASE };
    list.add(Smoke, "diverging-high-watermark", bounds)
        .about("S12 (KAFKA-14704): the high watermark of a diverging answer")
        .mutant(ORACLE, Mutant::DivergingHighWatermark)
        .violates(&["P4e"], "The high watermark of a diverging answer is taken before the truncation")
        .citing(&["KAFKA-14704"])
        .under(&[ORACLE]);
    list.add(Full, "late-epoch-end", LATE_RESPONSE)
        .about("KAFKA-7786: an answer about epochs comes late, when its leader leads again")
        .mutant("kip-320", Mutant::AnswerOfAnyEpoch)
        .under(&["kip-320", ORACLE]);
    let bounds = Bounds { start: led_by(0, 0, 0b01), shrinks: 1, writes: [1, 0, 0, 0], ..Bounds::BASE };
    list.add(Smoke, "maximal-set", bounds)
        .about("S17 (KIP-497): the controller has added a replica, and the leader does not know yet")
        .mutant(ORACLE, Mutant::CommittedIsr)
        .violates(&["P1c", "P4b"], "The high watermark does not wait for a replica that is being added")
        .citing(&["KIP-497"])
        .under(&[ORACLE]);
    let bounds = Bounds {
        start: led_by(0, 1, 0b01),
        writes: [0; 4],
        crashes: [0, 1, 0, 0],
        lossy: 0b10,
        unfences: 1,
        epochs: 5,
        ..Bounds::BASE
    };
    list.add(Smoke, "wiped-replica", bounds)
        .about("S18 (KIP-903): a proposal arrives after the replica that it adds has lost its disk")
        .mutant(ORACLE, Mutant::BrokerEpochUnchecked)
        .violates(&["P1c"], "A proposal arrives after the replica that it adds has lost its disk")
        .citing(&["KIP-903"])
        .under(&[ORACLE]);
    let bounds = Bounds {
        min_isr: 2,
        elr: true,
        start: led_by(0, 1, 0b11),
        fences: 1,
        fenced: 0b10,
        crashes: [1, 0, 0, 0],
        lossy: 0b01,
        unfences: 1,
        epochs: 3,
        writes: [1, 0, 0, 0],
        ..Bounds::BASE
    };
    list.add(Smoke, "last-replica-standing", bounds)
        .about("S19 (KIP-966): the last in-sync replica loses power")
        .mutant(ORACLE, Mutant::NoElr)
        .mutant(ORACLE, Mutant::HighWatermarkBelowMinIsr)
        .violates(&["P1b", "P1c", "P4d"], "The high watermark rises below min.insync.replicas")
        .citing(&["KIP-966", "KAFKA-15583"])
        .under(&[ORACLE]);
    list.add(Smoke, "visible-end", Bounds { chosen: 1, epochs: 1, writes: [1, 0, 0, 0], ..Bounds::BASE })
        .about("KIP-207: a new leader's high watermark lags, and a client asks for the latest offset")
        .mutant(ORACLE, Mutant::LatestAtOnce)
        .under(&[ORACLE]);
    let bounds = Bounds {
        crashes: [1, 0, 0, 0],
        lossy: 0b01,
        writes: [2, 0, 0, 0],
        offsets: 2,
        unfences: 1,
        epochs: 2,
        ..Bounds::BASE
    };
    list.add(Smoke, "goes-on-in-its-epoch", bounds)
        .about("4.7: a leader that lost records comes back in the epoch that it led")
        .mutant(ORACLE, Mutant::RegistersUnfenced)
        .under(&[ORACLE]);
    let bounds =
        Bounds { fences: 1, fenced: 0b010, unfences: 1, epochs: 0, writes: [2, 0, 0, 0], shrinks: 1, ..Bounds::THREE };
    list.add(Full, "old-proposal", bounds)
        .about("4.7 row 6: a proposal arrives after the set has changed")
        .mutant(ORACLE, Mutant::PartitionEpochUnchecked)
        .under(&[ORACLE]);
    let bounds = Bounds { start: Start { records: 2, ..Bounds::BASE.start }, moves: 0b01, ..Bounds::BASE };
    list.add(Smoke, "takes-over", bounds)
        .about("2.10: a move of the leader's replica, to its end")
        .mutant(ORACLE, Mutant::FutureHighUnbounded)
        .violates(&["P4a"], "A future replica takes the current one's high watermark")
        .citing(&["PR #4882", "ReplicaAlterLogDirsThread"])
        .under(&[ORACLE]);
}
