//! The named configurations of the compaction protocol, in the order of the report.

mod keys;
pub(super) mod mutants;
pub mod scenarios;

use fencepost_terms::Protocol as ProtocolName;
use fencepost_terms::variants::{CompactionRules, Rules, find};

use crate::bounds::{Bounds, Isolation};
use crate::mutant::Mutant;
use crate::{Compaction, Setting};
use fencepost_engine::harness::scenario::{Scenario, Scenarios};
use fencepost_engine::parts::bugs::Bugs;
use fencepost_engine::protocol::{Catalogue, Configuration, Goal};
use fencepost_engine::repeat::same_kind;
use fencepost_engine::world::ActionOf;

/// The name of the fixed variant, which is KIP-534 with our fixes.
pub const FIXED: &str = "delete-horizon-repaired";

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
    Some(Compaction::new(Setting { rules: rules(variant)?, bugs: Bugs::of(&[mutant]), bounds: scenario.bounds }))
}

const GENERAL: Bounds = Bounds { offsets: 1, rolls: 0, clock: 1, retention: 1, ..Bounds::BASE };
/// A consumer reads while the cleaner runs and the broker crashes.
const STARTER: Bounds = Bounds {
    offsets: 3,
    keys: 2,
    clock: 3,
    reader: Some(Isolation::ReadCommitted),
    crashes: true,
    replays: true,
    ..Bounds::BASE
};
/// With a third roll, a tombstone can first be cleaned in an old segment (KIP-534). The high watermark also lags.
const STARTER_2: Bounds = Bounds { rolls: 3, lagging: true, unkeyed: true, clock: 2, retention: 1, ..STARTER };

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
            mutants::scenarios,
        ];
        let list = List::of(FIXED, &groups).with_general(GENERAL).with_starters("kafka-4.4", [STARTER, STARTER_2]);
        let mut configurations = list.configurations(model);
        let untraced = List::of(FIXED, &[scenarios::snapshots, scenarios::round_events, mutants::untraced_scenarios]);
        configurations.extend(untraced.configurations(model));
        configurations
    }

    fn goals() -> Vec<Goal> {
        super::goals::goals()
    }

    fn fixed(&self) -> Option<(&'static str, Self)> {
        let rules = rules(FIXED).expect("the fixed variant exists");
        Some((FIXED, Self::new(Setting { rules, bugs: Bugs::default(), ..self.setting })))
    }

    fn same_choice(one: &ActionOf<Self>, other: &ActionOf<Self>) -> bool {
        same_kind(one, other)
    }
}
