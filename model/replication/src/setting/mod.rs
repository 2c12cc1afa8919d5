//! The parameters of a run. `fencepost_terms::variants` defines the rules, and the value of each in every variant.

pub mod bounds;
pub mod mutant;

use fencepost_terms::variants::{FutureMark, FutureReplica, ReplicationRules, RequestEpoch, TruncationRule};

use self::bounds::Bounds;
use self::mutant::Mutant;
use super::controller::bit;
use super::log::MAX_BROKERS;
use fencepost_engine::parts::bugs::Bugs;

/// Everything that defines a run. Each actor holds it, and it never changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Setting {
    /// The rules of each broker, indexed by broker id.
    pub rules: [ReplicationRules; MAX_BROKERS],
    /// In a cluster of mixed versions, the variant of each broker that does not run the configuration's variant.
    pub others: [Option<&'static str>; MAX_BROKERS],
    /// The planted bugs.
    pub bugs: Bugs<Mutant>,
    /// The initial state, and the limits that make the state space finite.
    pub bounds: Bounds,
}

impl Setting {
    /// Returns the rules that `broker` follows.
    #[must_use]
    pub fn rules(&self, broker: u8) -> &ReplicationRules {
        &self.rules[usize::from(broker)]
    }

    /// Changes the configuration's rules. In a cluster of mixed versions, the other version's brokers keep theirs.
    #[must_use]
    pub fn with_rules(self, rules: ReplicationRules) -> Self {
        Self { rules: std::array::from_fn(|id| self.others[id].map_or(rules, |_| self.rules[id])), ..self }
    }

    /// Returns true if `broker` uses a message format without leader epochs.
    #[must_use]
    pub fn is_old_format(&self, broker: u8) -> bool {
        self.bounds.old_formats & bit(broker) != 0
    }
}

/// True if fetches carry the last fetched epoch under these rules, so that the leader can detect divergence.
#[must_use]
pub fn compares(rules: &ReplicationRules) -> bool {
    rules.truncation == TruncationRule::OnFetch || rules.request_epoch == RequestEpoch::Expected
}

/// True if the future replica's fetcher reads a batch and appends it in two steps. [`crate::future_replica`] has the reason.
#[must_use]
pub fn splits_copy(rules: &ReplicationRules) -> bool {
    rules.future_mark == FutureMark::Never || rules.future_replica == FutureReplica::OnFetch
}
