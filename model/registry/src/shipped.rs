//! The one list of the protocols that fencepost ships.

use std::sync::LazyLock;

use super::Registry;
use super::config::{self, Question, QuestionError, ResolvedConfig};
use super::registration::Registration;
use crate::engine::state_space::StateSpace;
use crate::harness::shared::tunable::{Tunable, Variant};
use crate::protocols::classic::Classic;
use crate::protocols::compaction::Compaction;
use crate::protocols::consumer::Consumer;
use crate::protocols::controller::Controller;
use crate::protocols::fencing::Fencing;
use crate::protocols::gaps::Gaps;
use crate::protocols::replication::Replication;
use crate::protocols::tiering::Tiering;
use crate::protocols::tla::{self, Tla, async_isr::AsyncIsr};

/// A built-in protocol.
pub struct Shipped {
    pub name: &'static str,
    pub fixed: &'static str,
    pub variants: fn() -> &'static [Variant],
    /// Returns the name and summary of each of the protocol's mutants (planted bugs).
    pub mutants: fn() -> Vec<(String, &'static str)>,
    pub(super) register: fn(Registry) -> Registry,
    pub(super) configure: fn(&Question) -> Result<ResolvedConfig, QuestionError>,
}

macro_rules! shipped {
    ($name:literal, $protocol:ty, $registration:expr) => {
        Shipped {
            name: $name,
            fixed: <$protocol>::FIXED,
            variants: || {
                static VARIANTS: LazyLock<Vec<Variant>> = LazyLock::new(<$protocol>::variants);
                &VARIANTS
            },
            mutants: || <$protocol>::mutants().into_iter().skip(1).map(|(_, name, summary)| (name, summary)).collect(),
            register: |registry| registry.with_registration::<$protocol>(&$registration),
            configure: |question| config::build::<$protocol>(question, $registration),
        }
    };
}

// This is a `const`, because a `static` would compile every protocol's searches into the unit tests too.
pub(super) const SHIPPED: &[Shipped] = &[
    shipped!("fencing", Fencing, Registration::with_stories(StateSpace::cached)),
    shipped!("compaction", Compaction, Registration::with_stories(Compaction::state_space)),
    shipped!("replication", Replication, Registration::with_stories(StateSpace::cached)),
    shipped!("consumer", Consumer, Registration::with_stories(StateSpace::cached)),
    shipped!("tla-parity", Tla<tla::variants::Replication>, Registration::built_in(StateSpace::single)),
    shipped!("tla-parity-async-isr", Tla<AsyncIsr>, Registration::built_in(StateSpace::single)),
    shipped!("classic", Classic, Registration::built_in(StateSpace::cached)),
    shipped!("gaps", Gaps, Registration::built_in(StateSpace::replayed)),
    shipped!("controller", Controller, Registration::built_in(StateSpace::reducible)),
    shipped!("tiering", Tiering, Registration::built_in(StateSpace::replayed)),
];

// Inlining `all` would compile every search again in the calling crate, which is not optimised.
impl Shipped {
    /// In the order of the report.
    #[inline(never)]
    #[must_use]
    pub fn all() -> &'static [Self] {
        SHIPPED
    }

    /// `model` is the result of `ModelInstance::model`, or a name in a built-in data file.
    #[must_use]
    pub fn named(model: &str) -> Option<&'static Self> {
        Self::all().iter().find(|shipped| shipped.name == model)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::engine::parity::compare_path;
    use crate::engine::protocol::{Catalogue, Configuration};
    use crate::engine::simulate::random_path;

    fn steps_alike<P: Catalogue>() {
        for Configuration { name, protocol, .. } in P::configurations() {
            for seed in 0..12 {
                assert_eq!(compare_path(&protocol, &random_path(&protocol, seed, 0, 40)), Ok(()), "{name}");
            }
        }
    }

    fn is_refused<P: Catalogue>() {
        for Configuration { name, protocol, .. } in P::configurations() {
            let result = compare_path(&protocol, &random_path(&protocol, 0, 0, 1));
            assert!(result.is_err_and(|error| error.contains("cannot express")), "{name}");
        }
    }

    #[test]
    fn every_configuration_steps_alike_in_an_actor_model_or_is_refused() {
        let tests: [fn(); SHIPPED.len()] = [
            steps_alike::<Fencing>,
            steps_alike::<Compaction>,
            is_refused::<Replication>,
            is_refused::<Consumer>,
            steps_alike::<Tla<tla::variants::Replication>>,
            steps_alike::<Tla<AsyncIsr>>,
            steps_alike::<Classic>,
            steps_alike::<Gaps>,
            is_refused::<Controller>,
            steps_alike::<Tiering>,
        ];
        for test in tests {
            test();
        }
    }
}
