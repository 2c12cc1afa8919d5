//! The parameters of a run. `fencepost_terms::variants` defines the rules, and the value of each in every variant.

pub mod bounds;
pub mod mutant;

use fencepost_terms::variants::CompactionRules;

use self::bounds::Bounds;
use self::mutant::Mutant;
use fencepost_engine::parts::bugs::Bugs;

/// Everything that defines a run. Each actor holds it, and it never changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Setting {
    /// The design that the actors follow.
    pub rules: CompactionRules,
    /// The planted bugs.
    pub bugs: Bugs<Mutant>,
    /// The initial state, and the limits that make the state space finite.
    pub bounds: Bounds,
}
