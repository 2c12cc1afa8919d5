//! The mutants of replication. Each disables one check or reverts one fix, and a good test suite must detect it
//! (docs/protocols/replication.md 8 and 10.3). Several come from the review of Kafka PR 4882, which implemented
//! KIP-279.
//!
//! If a fix also distinguishes two variants, the older value in [`Rules`](super::rules::Rules) has the same effect as
//! its mutant.

#![expect(missing_docs, reason = "strum generates `into_str` without documentation")]

use strum::{Display, IntoStaticStr, VariantArray};

/// A mutant (a planted bug) of a broker or of the controller.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, Display, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "kebab-case", const_into_str)]
pub enum Mutant {
    // The epoch cache (docs/protocols/replication.md 1.3 and 1.4).
    /// A new leader does not cache its epoch until its first append (KAFKA-7415).
    EpochNotMarked,
    /// A truncation that removes no record leaves an empty epoch in the cache (KAFKA-10706).
    EmptyEpochKept,
    /// An epoch above the leader's latest ends at the log end, instead of being undefined (Redpanda issue 11864).
    FutureEpochEndsAtLogEnd,
    /// An epoch end offset is returned with the current leader epoch instead of the one that ends (Redpanda issue
    /// 12063).
    AnswerHasCurrentEpoch,
    // The follower (docs/protocols/replication.md 2.2 and 2.5 to 2.7).
    /// A follower does not check for divergence when the same broker leads in a new epoch (KAFKA-7164).
    FollowsOnlyNewLeader,
    /// A follower truncates to the leader's end offset without consulting its own epoch cache.
    OwnEpochsIgnored,
    /// A follower truncates to its high watermark if the response has no epoch (PR 4882).
    NoEpochMeansHighWatermark,
    /// A follower truncates to its high watermark if its own cache has no end for the response's epoch (PR 4882).
    NoOwnEpochMeansHighWatermark,
    /// A follower truncates at least to its high watermark if the response has no epoch (PR 4882).
    NoEpochBoundedByHighWatermark,
    /// An intermediate truncation is not limited by the follower's log end offset (PR 4882).
    IntermediateUnbounded,
    /// A follower starts fetching after one response, even if its log lacks that response's epoch (PR 4882).
    OneRound,
    /// A follower sends its newest `OffsetsForLeaderEpoch` version regardless of the inter-broker protocol (PR 4882).
    AlwaysAsksInNewVersion,
    /// A follower uses an `OffsetsForLeaderEpoch` response from an earlier leader epoch (KAFKA-7786).
    LateEpochAnswerUsed,
    /// A follower uses a fetch response from an earlier leader epoch if the offset matches (KAFKA-18991).
    LateFetchReplyUsed,
    /// A follower takes the high watermark from a diverging response (KAFKA-14704).
    DivergingHighWatermarkUsed,
    /// An empty fetch response clears the follower's last fetched epoch (resembles KAFKA-15510).
    EmptyReplyForgetsEpoch,
    /// A follower appends batches with an epoch above its current leader epoch (KAFKA-18723).
    LaterEpochAppended,
    /// A follower keeps its old high watermark when it resets its log (KAFKA-9491).
    FullTruncationKeepsHighWatermark,
    /// After `OFFSET_OUT_OF_RANGE`, a follower that is ahead of the leader does not truncate.
    EndBeyondLeaderKept,
    /// A follower retries after `FENCED_LEADER_EPOCH` instead of waiting for metadata.
    FencedRetries,
    // Requests (docs/protocols/replication.md 3).
    /// A broker does not check a request's leader epoch (KAFKA-6880).
    RequestsNotFenced,
    /// A stale leader serves a request with a newer leader epoch.
    ZombieLeaderServes,
    /// A follower responds to `OffsetsForLeaderEpoch` (Redpanda issue 5435).
    NonLeaderAnswersEpochEnd,
    /// A fetch below the log start offset gets a diverging epoch instead of `OFFSET_OUT_OF_RANGE` (KAFKA-12996).
    DivergenceBelowLogStart,
    /// The divergence check compares only offsets, and misses an epoch that the leader never had.
    DivergenceByOffsetAlone,
    /// A fetch response has the high watermark from after the follower's position was recorded.
    ReplyHasRaisedHighWatermark,
    /// A leader returns the latest offset before its high watermark has reached the epoch start (KIP-207).
    LatestBeforeEpochStart,
    /// `ListOffsets` returns the current leader epoch for the earliest offset (Redpanda issue 30101).
    EarliestHasCurrentEpoch,
    // The leader (docs/protocols/replication.md 4.2 to 4.6).
    /// The leader records the position of a diverging fetch (KAFKA-13141).
    DivergingFetchCounted,
    /// The leader records the position of a failed fetch (KAFKA-8400).
    FailedFetchCounted,
    /// The high watermark rises while the ISR is below `min.insync.replicas` (KAFKA-15583).
    RisesUnderMinIsr,
    /// The high watermark does not wait for a follower whose addition to the ISR is pending (KIP-497).
    CommittedIsrOnly,
    /// The high watermark does not wait for a follower whose removal from the ISR is pending (KIP-497).
    ShrinkNotAwaited,
    /// The high watermark does not wait for a caught-up follower outside the ISR.
    CaughtUpNotAwaited,
    /// A follower joins the ISR at the high watermark, before it has reached the epoch start (KAFKA-7128).
    JoinsBelowEpochStart,
    /// A follower with all of the leader's records counts as lagging if it has not fetched recently (resembles KAFKA-7152).
    EqualEndLags,
    /// Neither the leader nor the controller checks broker epochs (KIP-903).
    BrokerEpochIgnored,
    /// A fenced broker can join the ISR (KAFKA-13916).
    FencedReplicaJoins,
    /// The high watermark is not recomputed after an `AlterPartition` response (KAFKA-13091).
    IsrReplyRaisesNothing,
    /// An `AlterPartition` request is not retried after a retriable error (KAFKA-14010).
    IsrChangeNotRetried,
    /// An `AlterPartition` response is applied although its change is no longer pending (KAFKA-12686).
    LateIsrReplyUsed,
    /// A second `AlterPartition` request is sent while an obsolete one is still in flight.
    ProposalNotAwaited,
    /// The leader resets its followers' positions although the leader epoch is unchanged (KAFKA-13790).
    SameEpochResetsRemotes,
    /// An `acks=all` request is appended while the ISR is below `min.insync.replicas`.
    MinIsrNotChecked,
    /// A produce request keeps waiting after the broker loses leadership.
    PendingSurvivesDemotion,
    // The controller (docs/protocols/replication.md 4.7).
    /// A stale controller fences a leader with newer epochs instead of returning `NOT_CONTROLLER` (KAFKA-14154).
    StaleControllerFences,
    /// The controller accepts an ISR change with an outdated partition epoch.
    PartitionEpochIgnored,
    /// An election replaces the current leader although it is still a valid candidate.
    ValidLeaderReplaced,
    /// The last known leader is elected while it is fenced (KAFKA-19522).
    FencedLastKnownElected,
    // The future replica (docs/protocols/replication.md 2.10).
    /// A future replica's high watermark is not limited by its log end offset (PR 4882).
    FutureHighWatermarkUnbounded,
    /// Swapping in a future replica loses an epoch that has no records yet (KAFKA-15608).
    SwapLosesEmptyEpoch,
    // Broker registration (docs/protocols/replication.md 4.7).
    /// A broker can register while its previous process is unfenced, and then stays in the ISR (KAFKA-18106).
    RegistersUnfenced,
    // The lag check (docs/protocols/replication.md 4.2).
    /// A new leader epoch does not restart the followers' lag time (Fluss issue 3698).
    LagTimeNotRestarted,
    // Roles and appends (docs/protocols/replication.md 2.2, 2.7 and 4.2).
    /// A follower sets its high watermark to its log end offset instead of the leader's high watermark.
    WatermarkAtLogEnd,
    /// A leader that loses an election takes the new leader epoch, but does not become a follower.
    LeaderKeepsRole,
    /// A leader writes its records with the epoch of its last record instead of its own leader epoch.
    AppendKeepsLastEpoch,
    /// A broker applies a metadata record that is older than its last `AlterPartition` response.
    OldMetadataApplied,
    // The log start offset (docs/protocols/gaps.md).
    /// An empty follower rejects the batch around the leader's log start offset (KAFKA-6975).
    BatchAroundStartRejected,
    /// A follower ignores the leader's log start offset.
    LogStartIgnored,
    // Settings, reassignment and deletion (docs/protocols/controller.md 2 and 3).
    /// A change of `min.insync.replicas` keeps the ELR (KAFKA-16540).
    MinimumKeepsElr,
    /// A reassignment completes only when every replica of the target is in the ISR (KAFKA-19975).
    CompletionNeedsAll,
    /// A cancelled reassignment keeps the replicas that it added.
    CancelKeepsAdded,
    /// An election ignores the ELR.
    ElrNotElected,
    /// Deleting a topic leaves its ELR in the controller's index.
    DeletionKeepsElrIndex,
    /// A broker keeps a replica that a reassignment has removed (KAFKA-13198).
    RemovedReplicaKept,
    /// The report of a replica's directory clears the ELR (PR-20716).
    DirectoryClearsElr,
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
