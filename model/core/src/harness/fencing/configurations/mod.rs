//! The named configurations of the fencing protocol, in the order of the report.

mod keys;
pub(super) mod mutants;
pub mod scenarios;

use fencepost_fixtures::trace::Protocol as ProtocolName;
use fencepost_fixtures::variants::{FencingRules, Rules, find};

use super::export::ORACLE;
use crate::engine::protocol::{Catalogue, Configuration, Goal};
use crate::harness::shared::scenario::{Scenario, Scenarios};
use crate::protocols::fencing::bounds::Bounds;
use crate::protocols::fencing::mutant::Mutant;
use crate::protocols::fencing::partitions::Topics;
use crate::protocols::fencing::{Fencing, Setting};
use crate::protocols::shared::bugs::Bugs;

/// Returns the rules of the fencing variant with this name, or `None` if there is no such variant.
#[must_use]
pub fn rules(variant: &str) -> Option<FencingRules> {
    match find(ProtocolName::Fencing, variant)?.rules {
        Rules::Fencing(rules) => Some(rules),
        Rules::Compaction(_) | Rules::Replication(_) | Rules::Consumer(_) => None,
    }
}

type List = Scenarios<Mutant, Bounds>;

fn model(variant: &'static str, mutant: Mutant, scenario: &Scenario<Mutant, Bounds>) -> Option<Fencing> {
    let setting = Setting { rules: rules(variant)?, bugs: Bugs::of(&[mutant]), bounds: scenario.bounds };
    Some(Fencing::new(setting))
}

const GENERAL: Bounds = Bounds { topics: Topics { t: 1, u: 0 }, targets: 0, commits: 0, ..Bounds::BASE };
/// A partition moves, and a session times out, while commits are in flight.
const STARTER: Bounds = Bounds { targets: 1, sessions: 1, ..Bounds::BASE };

impl Catalogue for Fencing {
    fn configurations() -> Vec<Configuration<Self>> {
        let groups = [scenarios::base, scenarios::larger, mutants::scenarios];
        List::of(ORACLE, &groups).with_general(GENERAL).with_starters("kafka-4.4", [STARTER; 2]).configurations(model)
    }

    fn goals() -> Vec<Goal> {
        super::export::goals::goals()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::engine::protocol::Tier::Smoke;

    fn list(variants: &[&'static str]) {
        let mut list = List::of(ORACLE, &[]);
        list.add(Smoke, "base", Bounds::BASE).about("a test").under(variants);
        list.configurations(model);
    }

    #[test]
    #[should_panic(expected = "unknown variant kafka-44")]
    fn a_misspelled_variant_panics() {
        list(&["kafka-44"]);
    }

    #[test]
    #[should_panic(expected = "scenario base has no variant")]
    fn a_scenario_without_a_variant_panics() {
        list(&[]);
    }
}
