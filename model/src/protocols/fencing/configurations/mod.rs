//! The named configurations of the fencing protocol, in the order of the report.

mod keys;
pub mod scenarios;

use fencepost_fixtures::trace::Protocol as ProtocolName;
use fencepost_fixtures::variants::{FencingRules, Rules, find};

use super::Fencing;
use super::bounds::{Bounds, Setting};
use super::mutant::Mutant;
use crate::engine::protocol::{Catalogue, Configuration, Goal, Tier};
use crate::protocols::configuration_list::{Configurable, ConfigurationList};

/// The rules of a variant by name.
#[must_use]
pub fn rules(variant: &str) -> Option<FencingRules> {
    match find(ProtocolName::Fencing, variant)?.rules {
        Rules::Fencing(rules) => Some(rules),
        Rules::Compaction(_) | Rules::Replication(_) | Rules::Consumer(_) => None,
    }
}

type List = ConfigurationList<Fencing>;

impl Configurable for Fencing {
    type Mutant = Mutant;
    type Bounds = Bounds;

    fn configured(variant: &'static str, mutant: Mutant, bounds: Bounds) -> Option<Self> {
        Some(Self::new(Setting { rules: rules(variant)?, mutant, bounds }))
    }
}

const EIGHT: [&str; 8] = [
    "no-fencing",
    "kafka-4.0",
    "kafka-4.2",
    "revocation-epoch-bumped",
    "revocation-epoch-kept",
    "assignment-epoch-bumped",
    "kafka-4.3",
    "assignment-epoch-owned",
];

impl Catalogue for Fencing {
    fn configurations() -> Vec<Configuration<Self>> {
        let mut list = ConfigurationList(Vec::new());
        list.add_variants(
            Tier::Smoke,
            &EIGHT,
            "two-members-two-targets",
            "compares the commit checks with two members, two partitions, two target changes and one commit per member",
            Bounds::BASE,
        );
        scenarios::larger(&mut list);
        scenarios::mutants(&mut list);
        list.0
    }

    fn goals() -> Vec<Goal> {
        super::export::goals::goals()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    #[should_panic(expected = "unknown variant kafka-44")]
    fn a_misspelled_variant_panics() {
        ConfigurationList::<Fencing>(Vec::new()).add(Tier::Smoke, "kafka-44", Mutant::None, "base", "", Bounds::BASE);
    }
}
