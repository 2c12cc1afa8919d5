//! The parameters of a run. `fencepost_terms::variants` defines the rules, and the value of each in every variant.

pub mod bounds;
pub mod mutant;

use fencepost_terms::variants::{ConsumerRules, Detection};

use self::bounds::Bounds;
use self::mutant::Mutant;
use fencepost_engine::parts::bugs::Bugs;

/// Everything that defines a run. Each actor holds it, and it never changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Setting {
    /// The design that the actors follow.
    pub rules: ConsumerRules,
    /// The planted bugs.
    pub bugs: Bugs<Mutant>,
    /// The initial state, and the limits that make the state space finite.
    pub bounds: Bounds,
}

impl Setting {
    /// True if requests carry the current leader epoch. With old brokers they do not, because those brokers report
    /// unreliable epochs.
    #[must_use]
    pub fn fenced(&self) -> bool {
        self.rules.detection != Detection::None && !self.bounds.old_brokers
    }

    /// True if the leader detects truncation during fetches, instead of the client during validation.
    #[must_use]
    pub fn leader_detects(&self) -> bool {
        matches!(self.rules.detection, Detection::Leader | Detection::LeaderNotAfterSeek)
    }
}
