//! The named configurations of the compaction protocol, in the order of the report.

mod keys;
pub mod scenarios;

use fencepost_fixtures::trace::Protocol as ProtocolName;
use fencepost_fixtures::variants::{CompactionRules, Rules, find};

use super::Compaction;
use super::bounds::{Bounds, Setting};
use super::mutant::{self, Mutant};
use crate::engine::protocol::{Catalogue, Configuration, Goal};
use crate::protocols::scenario::{Scenario, Scenarios};

/// The name of the fixed variant, which is KIP-534 with our fixes.
pub const ORACLE: &str = "delete-horizon-repaired";

/// Returns the rules of the named variant, or `None` if compaction has no such variant.
#[must_use]
pub fn rules(variant: &str) -> Option<CompactionRules> {
    match find(ProtocolName::Compaction, variant)?.rules {
        Rules::Compaction(rules) => Some(rules),
        Rules::Fencing(_) | Rules::Replication(_) | Rules::Consumer(_) => None,
    }
}

type List = Scenarios<Mutant, Bounds>;

fn model(variant: &'static str, mutant: Mutant, scenario: &Scenario<Mutant, Bounds>) -> Option<Compaction> {
    Some(Compaction::new(Setting { rules: rules(variant)?, mutant, bounds: scenario.bounds }))
}

impl Catalogue for Compaction {
    fn configurations() -> Vec<Configuration<Self>> {
        let groups = [
            scenarios::findings,
            scenarios::cuts,
            scenarios::questions,
            scenarios::behaviours,
            scenarios::choices,
            scenarios::designs,
            scenarios::larger,
            mutant::scenarios,
        ];
        List::of(ORACLE, &groups).configurations(model)
    }

    fn goals() -> Vec<Goal> {
        super::export::goals::goals()
    }
}
