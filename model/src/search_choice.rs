//! The choice among the searches.

use fencepost_engine::survey::Strategy;

/// A search of unknown size moves to the symbolic engine beyond this many states, which take about 0.1 seconds.
const SYMBOLIC_BEYOND_STATES: u64 = 100_000;
/// A configuration that is known to be at most this large stays with the explicit search, which uses all threads.
const EXPLICIT_STATES: u64 = 20_000_000;

/// Which search decides a configuration.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, clap::ValueEnum)]
pub(crate) enum Engine {
    /// Start with `fencepost`; if the search grows large, add random walks and move to `symbolic`
    #[default]
    Auto,
    /// One breadth-first pass with cached handlers
    Fencepost,
    /// Sets of states in a decision diagram, for protocols with several actors
    Symbolic,
    /// Without the data that no later step reads, for replication and the controller; counts fewer states
    Lean,
    /// Stateright's checkers: slower, but the depth-first search needs less memory
    Stateright,
}

impl Engine {
    /// Chooses the search, for every command. `states` is the size that the matrix has, if all threads can share the work.
    pub(crate) fn strategy(self, states: Option<u64>) -> Strategy {
        match self {
            Self::Auto if states.is_none_or(|states| !(1..=EXPLICIT_STATES).contains(&states)) => {
                Strategy::Beyond(SYMBOLIC_BEYOND_STATES)
            }
            Self::Symbolic | Self::Lean => Strategy::Symbolic,
            Self::Auto | Self::Fencepost | Self::Stateright => Strategy::Explicit,
        }
    }
}
