//! Single slips of replication, each the undoing of one guard or one fix: what a test suite for replicas has to catch
//! (docs/replication.md 8, 10.3; the review of PR #4882).
//!
//! A slip is used at one place in the code. Where a fix is also a rule of some generation, the older value of that rule in
//! [`Rules`](super::rules::Rules) is the slip.

#![expect(missing_docs, reason = "strum generates `into_str` without documentation")]

use strum::{Display, IntoStaticStr, VariantArray};

/// A mutant (a planted bug) of a broker or of the controller.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, Display, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "kebab-case", const_into_str)]
#[non_exhaustive]
pub enum Slip {
    // 1.3, 1.4: the epoch cache
    /// KAFKA-7415: a leader does not mark its epoch before it writes.
    EpochNotMarked,
    /// KAFKA-10706: a truncation that cuts nothing leaves an empty epoch at the end.
    EmptyEpochKept,
    /// Redpanda #11864: an epoch that nobody had yet ends at the log's end.
    FutureEpochEndsAtLogEnd,
    /// Redpanda #12063: an answer has the current epoch instead of the one that ends.
    AnswerHasCurrentEpoch,
    // 2.2, 2.5 to 2.7: the follower
    /// KAFKA-7164: only another leader makes a follower begin anew, not a later epoch of the same.
    FollowsOnlyNewLeader,
    /// 2.11: the follower cuts at the leader's offset, whatever its own epochs say.
    OwnEpochsIgnored,
    /// PR #4882: an answer without an epoch sends the follower to its high watermark.
    NoEpochMeansHighWatermark,
    /// PR #4882: the same if the follower knows no epoch.
    NoOwnEpochMeansHighWatermark,
    /// PR #4882: the offset of an answer without an epoch is bounded by the high watermark.
    NoEpochBoundedByHighWatermark,
    /// PR #4882: a truncation that is not the last one is not bounded by the log's end.
    IntermediateUnbounded,
    /// PR #4882: the exchange ends after its first round.
    OneRound,
    /// PR #4882: a broker asks in the new version before the protocol is raised.
    AlwaysAsksInNewVersion,
    /// KAFKA-7786: the answer to a question of an earlier epoch is used.
    LateEpochAnswerUsed,
    /// KAFKA-18991: a late fetch reply is used if the offset is the same.
    LateFetchReplyUsed,
    /// KAFKA-14704: the high watermark of a diverging reply is used.
    DivergingHighWatermarkUsed,
    /// KAFKA-15510: an empty reply makes the follower forget its last epoch.
    EmptyReplyForgetsEpoch,
    /// KAFKA-18723: batches of a later epoch than the follower's own are appended.
    LaterEpochAppended,
    /// KAFKA-9491: the high watermark stays where it was when the whole log goes.
    FullTruncationKeepsHighWatermark,
    /// 2.7: a follower ahead of its leader's end does not cut.
    EndBeyondLeaderKept,
    /// 3.6: a fenced follower asks again and again.
    FencedRetries,
    // 3: requests
    /// KAFKA-6880: the leader epoch of a request is not compared.
    RequestsNotFenced,
    /// 3.1 row 2: a leader serves a requester that is in a later epoch.
    ZombieLeaderServes,
    /// Redpanda #5435: a broker that does not lead answers where an epoch ends.
    NonLeaderAnswersEpochEnd,
    /// KAFKA-12996: divergence is told before the offset is compared with the log's start.
    DivergenceBelowLogStart,
    /// 3.3 row 3: the offset alone is compared, not the epoch.
    DivergenceByOffsetAlone,
    /// 3.2: the reply has the high watermark after the request was counted.
    ReplyHasRaisedHighWatermark,
    /// KIP-207: the end is told before the high watermark is in the current epoch.
    LatestBeforeEpochStart,
    /// Redpanda #30101: the start of the log is told with the current epoch.
    EarliestHasCurrentEpoch,
    // 4.3 to 4.6: the leader
    /// KAFKA-13141: a fetch that diverges counts as progress.
    DivergingFetchCounted,
    /// KAFKA-8400: a fetch that fails counts as progress.
    FailedFetchCounted,
    /// KAFKA-15583: the high watermark rises with too few replicas in sync.
    RisesUnderMinIsr,
    /// KIP-497: the high watermark does not wait for a replica that is about to join.
    CommittedIsrOnly,
    /// KIP-497: the high watermark does not wait for a replica that is about to be removed.
    ShrinkNotAwaited,
    /// 4.3: the high watermark does not wait for a replica that has caught up.
    CaughtUpNotAwaited,
    /// KAFKA-7128: a replica joins at the high watermark, below the start of the epoch.
    JoinsBelowEpochStart,
    /// KAFKA-7152: a replica at the leader's end lags if it has not fetched for long.
    EqualEndLags,
    /// KIP-903: the incarnation of a replica is compared nowhere.
    BrokerEpochIgnored,
    /// KAFKA-13916: a fenced replica joins.
    FencedReplicaJoins,
    /// KAFKA-13091: an answer to `AlterPartition` does not raise the high watermark.
    IsrReplyRaisesNothing,
    /// KAFKA-14010: what may be tried again is not.
    IsrChangeNotRetried,
    /// KAFKA-12686: an answer is applied though the state it answers is gone.
    LateIsrReplyUsed,
    /// 4.5: a proposal goes out while an earlier one, which a record has settled, is not answered.
    ProposalNotAwaited,
    /// KAFKA-13790: the state of remote replicas is reset though the epoch is the same.
    SameEpochResetsRemotes,
    /// 4.6: acks=all is not refused under `min.insync.replicas`.
    MinIsrNotChecked,
    /// 4.6: a pending produce request survives the loss of leadership.
    PendingSurvivesDemotion,
    // 4.7: the controller
    /// KAFKA-14154: a controller that is behind fences a leader that is ahead.
    StaleControllerFences,
    /// 4.7 row 6: the partition epoch of a proposal is not compared.
    PartitionEpochIgnored,
    /// 4.7 rule 2: a current leader that is valid is replaced.
    ValidLeaderReplaced,
    /// KAFKA-19522: a last known leader is elected while it is fenced.
    FencedLastKnownElected,
    // 2.10: the future replica
    /// PR #4882: the high watermark of a future replica is not bounded by its end.
    FutureHighWatermarkUnbounded,
    /// KAFKA-15608: an epoch without records is lost with the swap.
    SwapLosesEmptyEpoch,
    /// 4.7: a restarted broker may register while its previous incarnation is still unfenced.
    RegistersUnfenced,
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
