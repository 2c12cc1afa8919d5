//! The named configurations of the compaction protocol, in the order of the report.

mod keys;
pub mod mutants;
pub mod scenarios;

use fencepost_fixtures::trace::Protocol as ProtocolName;
use fencepost_fixtures::variants::{CompactionRules, Rules, find};

use super::Compaction;
use super::bounds::{Bounds, Setting};
use super::mutant::Mutant;
use crate::engine::protocol::{Catalogue, Configuration, Goal};
use crate::protocols::configuration_list::{Configurable, ConfigurationList};

/// The name of the oracle: KIP-534 with every repair.
pub const ORACLE: &str = "delete-horizon-repaired";

/// The rules of a variant by name.
#[must_use]
pub fn rules(variant: &str) -> Option<CompactionRules> {
    match find(ProtocolName::Compaction, variant)?.rules {
        Rules::Compaction(rules) => Some(rules),
        Rules::Fencing(_) | Rules::Replication(_) | Rules::Consumer(_) => None,
    }
}

type List = ConfigurationList<Compaction>;

impl Configurable for Compaction {
    type Mutant = Mutant;
    type Bounds = Bounds;

    fn configured(variant: &'static str, mutant: Mutant, bounds: Bounds) -> Option<Self> {
        Some(Self::new(Setting { rules: rules(variant)?, mutant, bounds }))
    }
}

impl Catalogue for Compaction {
    fn configurations() -> Vec<Configuration<Self>> {
        let mut list = ConfigurationList(Vec::new());
        scenarios::findings(&mut list);
        scenarios::cuts(&mut list);
        scenarios::questions(&mut list);
        scenarios::behaviours(&mut list);
        scenarios::choices(&mut list);
        scenarios::designs(&mut list);
        scenarios::larger(&mut list);
        mutants::slips(&mut list);
        list.0
    }

    fn goals() -> Vec<Goal> {
        super::export::goals::goals()
    }
}
