//! The parameters of a run: rules, bugs and bounds.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use strum::{Display, EnumMessage, VariantArray};

use super::message::MemberId;
use fencepost_engine::parts::bugs::Bugs;
use fencepost_engine::parts::partitions::Topics;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Setting {
    pub rules: Rules,
    pub bugs: Bugs<Mutant>,
    pub bounds: Bounds,
}

/// The client's rules. The coordinator is the same in all variants.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Rules {
    /// A transactional commit carries the member id and generation (KIP-447).
    pub(crate) transaction_metadata: bool,
    /// An offset fetch fails while a transaction has a pending offset for the partition (KIP-447).
    pub(crate) stable_fetch: bool,
    /// A member that learns that it has missed a generation treats its partitions as lost.
    pub(crate) gap_loses_partitions: bool,
}

/// A planted bug. Each comment is also its summary.
#[derive(Debug, Default, Display, EnumMessage, VariantArray, enumset::EnumSetType)]
#[enumset(no_ops)]
#[strum(serialize_all = "kebab-case")]
pub enum Mutant {
    /// No bug.
    #[default]
    None,
    /// A commit from an unknown member id is accepted if it has the current generation.
    MemberNotChecked,
    /// A commit with a known instance id is accepted from any member id.
    InstanceNotChecked,
    /// A member's commit is accepted with any generation.
    GenerationNotChecked,
    /// A plain commit is accepted before the leader has sent the generation's assignment.
    CommitWhileCompleting,
    /// A plain commit is rejected while the coordinator waits for the members to rejoin.
    CommitRefusedWhilePreparing,
    /// A plain commit without a member id is accepted although the group has members.
    AnonymousCommit,
    /// A transactional commit skips all checks.
    TransactionNotChecked,
    /// A stable offset fetch ignores open transactions.
    UnstableOffsetAnswered,
    /// A transaction's offset replaces a later commit.
    MarkerWins,
    /// The cooperative leader moves a partition without waiting for its owner to revoke it.
    RevocationSkipped,
}

/// The size of the group and the budget for each kind of event. `keys` in `configurations.rs` describes the fields.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bounds {
    pub(crate) members: u8,
    pub partitions: u8,
    pub(crate) outside: u8,
    pub(crate) statics: u8,
    pub(crate) cooperative: bool,
    pub(crate) joins: u8,
    pub(crate) heartbeats: u8,
    pub(crate) commits: u8,
    pub(crate) transactions: u8,
    pub(crate) standalone_commits: u8,
    pub leader_epochs: bool,
    pub(crate) fetches: u8,
    pub(crate) leaves: u8,
    pub(crate) restarts: u8,
    pub(crate) sessions: u8,
    pub(crate) rebalances: u8,
}

impl Bounds {
    /// Two members, and no work or fault.
    pub(crate) const IDLE: Self = Self {
        members: 2,
        partitions: 1,
        outside: 0,
        statics: 0,
        cooperative: false,
        joins: 0,
        heartbeats: 0,
        commits: 0,
        transactions: 0,
        standalone_commits: 0,
        leader_epochs: false,
        fetches: 0,
        leaves: 0,
        restarts: 0,
        sessions: 0,
        rebalances: 0,
    };

    #[must_use]
    pub fn is_static(&self, member: MemberId) -> bool {
        self.statics >> member.consumer() & 1 == 1
    }

    #[must_use]
    pub fn topics(&self) -> Topics {
        Topics { t: self.partitions, u: 0 }
    }
}
