//! Coverage labels: one for each branch of the coordinator's decisions, and for the circumstances of a request.

#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr, strum::VariantArray, strum::VariantNames)]
#[strum(serialize_all = "kebab-case")]
pub enum Label {
    // The request or event.
    Join,
    Sync,
    Heartbeat,
    Leave,
    PlainCommit,
    TransactionalCommit,
    SessionTimeout,
    RebalanceTimeout,
    // The group's state before it.
    WhileEmpty,
    WhilePreparing,
    WhileCompleting,
    WhileStable,
    // The sender of a commit.
    FromOwner,
    FromZombie,
    ForUnownedPartition,
    WithoutMemberId,
    // The decision.
    Accepted,
    UnknownMember,
    UnknownInstance,
    FencedInstance,
    OldGeneration,
    Rebalancing,
    // The effects on the group.
    StaticMemberReplaced,
    WaitingRequestFails,
    GenerationStarts,
    StaticMemberStays,
    // Offsets.
    FetchUnstable,
    FetchAnswered,
    MarkerCommits,
    MarkerKeepsLaterCommit,
    MarkerAborts,
}
