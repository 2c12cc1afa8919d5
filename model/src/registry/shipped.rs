//! The one list of the protocols that fencepost ships.

use super::Registry;
use super::custom::{self, Custom, Question, QuestionError};
use crate::engine::protocol::Goal;
use crate::engine::survey::StateSpace;
use crate::protocols::classic::Classic;
use crate::protocols::compaction::Compaction;
use crate::protocols::consumer::Consumer;
use crate::protocols::controller::Controller;
use crate::protocols::fencing::Fencing;
use crate::protocols::gaps::Gaps;
use crate::protocols::replication::{Replication, SplitFetch};
use crate::protocols::tla::{self, Tla, async_isr::AsyncIsr};
use crate::protocols::tunable::{Tunable, Variant};

/// A protocol with its embedded data, so that an installed program needs no sources.
pub(crate) struct Shipped {
    pub(crate) name: &'static str,
    /// The expected verdicts, as YAML.
    pub(crate) matrix: &'static str,
    /// The list of traces that `export` omits because they are a prefix of another trace, as YAML.
    pub(crate) goals: &'static str,
    pub(crate) open_goals: fn() -> Vec<Goal>,
    pub(crate) fixed: &'static str,
    pub(crate) variants: fn() -> Vec<Variant>,
    /// Returns the name and summary of each of the protocol's mutants (planted bugs).
    pub(crate) mutants: fn() -> Vec<(String, &'static str)>,
    pub(super) register: fn(Registry) -> Registry,
    pub(super) customize: fn(&Question) -> Result<Custom, QuestionError>,
}

macro_rules! shipped {
    ($name:literal, $protocol:ty, $space:expr) => {
        Shipped {
            name: $name,
            matrix: include_str!(concat!("../../matrix/", $name, ".yaml")),
            goals: include_str!(concat!("../../goals/", $name, ".yaml")),
            open_goals: <$protocol>::open_goals,
            fixed: <$protocol>::FIXED,
            variants: <$protocol>::variants,
            mutants: || <$protocol>::mutants().into_iter().skip(1).map(|(_, name, summary)| (name, summary)).collect(),
            register: |registry| registry.with_space::<$protocol>($space),
            customize: |question| custom::build::<$protocol>(question, $space),
        }
    };
}

// This is a `const`, because a `static` would compile every protocol's searches into the unit tests too.
pub(crate) const SHIPPED: &[Shipped] = &[
    shipped!("fencing", Fencing, StateSpace::cached),
    shipped!("compaction", Compaction, Compaction::state_space),
    Shipped {
        register: |registry| registry.with_cached::<Replication>().with_more_configurations::<SplitFetch>(),
        customize: custom::build_replication,
        ..shipped!("replication", Replication, StateSpace::cached)
    },
    shipped!("consumer", Consumer, StateSpace::cached),
    shipped!("tla-parity", Tla<tla::variants::Replication>, StateSpace::single),
    shipped!("tla-parity-async-isr", Tla<AsyncIsr>, StateSpace::single),
    shipped!("classic", Classic, StateSpace::cached),
    shipped!("gaps", Gaps, StateSpace::single),
    shipped!("controller", Controller, StateSpace::unshared),
];

impl Shipped {
    /// Returns `None` for a protocol that is defined outside this crate.
    pub(crate) fn named(protocol: &str) -> Option<&'static Self> {
        SHIPPED.iter().find(|shipped| shipped.name == protocol)
    }
}
