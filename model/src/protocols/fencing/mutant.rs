//! Planted bugs that the properties must detect. Each removes a check or restores a publicly reported bug.
//!
//! Not among them is KAFKA-17507, a marker that is answered before its offsets count: the model's marker is one step.

use strum::{Display, EnumMessage, IntoStaticStr, VariantArray};

/// A planted bug. Each one-line comment is also the mutant's [summary](Self::summary).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Display, EnumMessage, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "kebab-case")]
pub enum Mutant {
    /// No bug.
    #[default]
    None,
    /// KAFKA-16147: a partition that is granted back in a revocation looks free.
    RegrantForgetsOwner,
    /// KAFKA-16249: a newer target is taken up without a look at what is owned.
    #[strum(serialize = "acknowledgement-missed")]
    AckMissed,
    /// KAFKA-19431: the target is not filtered by the subscription.
    #[strum(serialize = "unsubscribed-kept")]
    KeepUnsubscribed,
    /// KAFKA-19233: a known member may not join again with epoch 0.
    RejoinFenced,
    /// KAFKA-20442: the target of a group that became empty stays behind.
    EmptyGroupLags,
    /// KAFKA-14505, KAFKA-5247: a marker's offsets replace a newer plain commit.
    MarkerWins,
    /// KAFKA-20634: a commit is answered before it is replicated.
    #[strum(serialize = "answered-above-the-high-watermark")]
    AnswersEarly,
    /// crabka #521: a partition is granted while another member still owns it.
    #[strum(serialize = "granted-at-once")]
    GrantsAtOnce,
    /// PR 21325: STRIP does not set the previous epoch.
    #[strum(serialize = "strip-keeps-previous-epoch")]
    NotStrippedPrevious,
    /// 2.5: an absent owned set counts as an empty one.
    #[strum(serialize = "absent-owned-is-empty")]
    AbsentIsEmpty,
    /// 2.5 NEXT: what is asked back counts as given up.
    #[strum(serialize = "revoked-at-once")]
    RevokesAtOnce,
    /// 2.5: what another member has been asked to give up counts as free.
    PendingIsFree,
    /// 2.5 NEXT: a partition that is kept gets the target's epoch.
    #[strum(serialize = "kept-partition-renewed")]
    KeepRenews,
    /// 2.5 NEXT: a partition that is granted anew keeps its assignment epoch.
    #[strum(serialize = "regrant-keeps-epoch")]
    GrantKeepsOld,
    /// 2.5 NEXT: a partition that is asked back gets the target's epoch.
    #[strum(serialize = "pending-partition-renewed")]
    PendingRenews,
    /// 2.5 NEXT: the member epoch rises before partitions are given up.
    #[strum(serialize = "member-epoch-before-revocation")]
    UnreleasedEarly,
    /// 3.3 row 3: a commit of a member that is gone is accepted.
    #[strum(serialize = "unknown-member-accepted")]
    UnknownAccepted,
    /// 3.3 row 6: a commit from above the member epoch is accepted.
    #[strum(serialize = "newer-epoch-accepted")]
    NewerAccepted,
    /// 3.3 row 7: ownership is enough.
    #[strum(serialize = "assignment-epoch-ignored")]
    EpochIgnored,
    /// 3.3 row 7: a partition that is not the member's is accepted.
    OwnershipIgnored,
    /// 3.3 row 7: what was asked back is not looked at.
    PendingRefused,
    /// 3.3 row 7: the epoch must be above the assignment epoch.
    #[strum(serialize = "first-epoch-refused")]
    OffByOne,
    /// 3.2 row 6: partitions before the refused one are stored.
    PartialCommit,
    /// 2.8: a removal does not raise the group epoch.
    #[strum(serialize = "removal-without-bump")]
    RemovalSilent,
    /// 2.7: the old id of a static member still commits.
    #[strum(serialize = "replaced-member-accepted")]
    ReplacedAccepted,
    /// 2.6: a static member that leaves for a while keeps what was asked back.
    #[strum(serialize = "leave-keeps-pending")]
    StaticLeaveKeepsPending,
    /// KAFKA-16249: each heartbeat restarts the rebalance timer.
    #[strum(serialize = "rebalance-timer-restarted")]
    RebalanceRestarts,
    /// 2.9: loading does not arm the timers.
    TimersNotArmed,
    /// 3.6: a fetch with an older epoch is answered.
    #[strum(serialize = "fetch-unchecked")]
    FetchRelaxed,
    /// 3.6: an offset on which a transaction is open is answered.
    #[strum(serialize = "unstable-offset-answered")]
    FetchIgnoresStaged,
    /// 3.7: assignment epochs that are missing are loaded as 0.
    #[strum(serialize = "missing-epochs-are-zero")]
    LoadsZero,
    /// 4.3: the new coordinator loses the committed offsets below the high watermark.
    #[strum(serialize = "high-watermark-ignored")]
    LoadForgets,
    /// H3: a refused commit is sent again with the new epoch, owned or not.
    #[strum(serialize = "retry-without-listener")]
    RetryAnywhere,
    /// kafka-go #1308: a client commits what it does not hold any more.
    #[strum(serialize = "commit-without-ownership")]
    CommitsUnowned,
    /// 2.3 row 4: any older epoch is accepted.
    #[strum(serialize = "any-older-heartbeat")]
    OlderHeartbeat,
    /// 2.3 row 2: an epoch above the member epoch is accepted.
    #[strum(serialize = "newer-heartbeat-accepted")]
    NewerHeartbeat,
    /// 3.3: a refused heartbeat raises the group epoch.
    RefusalBumps,
    /// KAFKA-19449: what a member itself was asked to give up counts as taken.
    OwnPendingTaken,
    /// KAFKA-18060: a transactional commit that names no member is refused.
    #[strum(serialize = "transaction-needs-member")]
    TxnNeedsMember,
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

    /// Whether it is a client's, so that the coordinator does right all the same.
    #[must_use]
    pub fn is_clients(self) -> bool {
        matches!(self, Self::RetryAnywhere | Self::CommitsUnowned)
    }

    /// The reason why no property detects this mutant, if none does.
    #[must_use]
    pub fn unseen(self) -> Option<&'static str> {
        match self {
            Self::NotStrippedPrevious => {
                Some("the previous epoch decides who is fenced, and who is fenced joins again")
            }
            Self::OwnPendingTaken => Some("it costs one round more, and no property counts rounds"),
            Self::TxnNeedsMember => Some("every client of the model names its member"),
            Self::OlderHeartbeat => {
                Some("a report with the previous epoch, which is accepted, can be as outdated (H4); commits are fenced")
            }
            Self::NewerHeartbeat => Some(
                "no client knows an epoch above its member's, but one that left for a while and whose hold is gone",
            ),
            _ => None,
        }
    }

    /// Why no trace tells the slip from the right rules, though a property of the model does.
    #[must_use]
    pub fn untraced(self) -> Option<&'static str> {
        (self == Self::RebalanceRestarts)
            .then_some("a trace fires timers by name and has no clock: a timer that starts again is the same timer")
    }
}
