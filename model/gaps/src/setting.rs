//! The parameters of a run: rules, bugs and bounds.

pub use fencepost_terms::variants::gaps::GapRules as Rules;
use serde::{Deserialize, Serialize};
use strum::{Display, EnumMessage, VariantArray};

use fencepost_engine::parts::bugs::Bugs;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Setting {
    pub rules: Rules,
    pub bugs: Bugs<Mutant>,
    pub bounds: Bounds,
}

/// A planted bug. Each comment is also its summary. The reference has a mutant of each name.
#[derive(Debug, Default, Display, EnumMessage, VariantArray, enumset::EnumSetType)]
#[enumset(no_ops)]
#[strum(serialize_all = "kebab-case")]
pub enum Mutant {
    /// No bug.
    #[default]
    None,
    /// The leader compares only offsets, and ignores that it lacks the follower's last epoch.
    DivergenceByOffsetAlone,
    /// A truncation that removes no record leaves an empty epoch in the cache (KAFKA-10706).
    EmptyEpochKept,
    /// A follower joins the ISR at the high watermark, even below the start of the leader's epoch (KAFKA-7128).
    JoinsBelowEpochStart,
    /// A follower that restarts its log at the leader's log start offset keeps its high watermark (KAFKA-9491).
    FullTruncationKeepsHighWatermark,
    /// An empty follower rejects the batch around the leader's log start offset (KAFKA-6975).
    BatchAroundStartRejected,
    /// A follower ignores the leader's log start offset.
    LogStartIgnored,
}

/// The size of the cluster and the budget for each kind of event. `keys` in `configurations.rs` describes the fields.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "each is a key of its own")]
pub struct Bounds {
    pub brokers: u8,
    pub(crate) outside: u8,
    pub min_isr: u8,
    pub(crate) keys: u8,
    pub(crate) committed: bool,
    pub unclean: bool,
    pub(crate) in_turn: bool,
    pub(crate) epoch_records: [u8; 4],
    pub transaction: bool,
    pub(crate) budget: Budget,
}

/// How often each kind of event can still happen.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(crate) struct Budget {
    pub(crate) writes: u8,
    pub(crate) pairs: u8,
    pub(crate) elections: u8,
    pub(crate) shrinks: u8,
    pub(crate) cleanings: u8,
    pub(crate) deletions: u8,
    pub(crate) retentions: u8,
    pub(crate) new_replicas: u8,
    pub(crate) restarts: u8,
    pub(crate) crashes: u8,
    pub(crate) lost_responses: u8,
}

impl Budget {
    pub(crate) const NONE: Self = Self {
        writes: 0,
        pairs: 0,
        elections: 0,
        shrinks: 0,
        cleanings: 0,
        deletions: 0,
        retentions: 0,
        new_replicas: 0,
        restarts: 0,
        crashes: 0,
        lost_responses: 0,
    };
}

impl Bounds {
    /// More than all budgets together allow.
    pub(crate) const MOST_RECORDS: u8 = 20;

    /// Two brokers, and no work or fault.
    pub(crate) const IDLE: Self = Self {
        brokers: 2,
        outside: 0,
        min_isr: 1,
        keys: 1,
        committed: false,
        unclean: false,
        in_turn: false,
        epoch_records: [Self::MOST_RECORDS; 4],
        transaction: false,
        budget: Budget::NONE,
    };
}
