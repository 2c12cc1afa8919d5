//! The named configurations of the compaction protocol, in the order of the report.

mod keys;
pub mod scenarios;

use fencepost_fixtures::trace::Protocol as ProtocolName;
use fencepost_fixtures::variants::{CompactionRules, Rules, find};

use super::Compaction;
use super::added::{self, Added, AddedMutant, AllBounds};
use super::bounds::{Bounds, Isolation, Setting};
use super::mutant::{self, Mutant};
use crate::engine::protocol::{Catalogue, Configuration, Goal};
use crate::protocols::shared::scenario::{Scenario, Scenarios};
use crate::protocols::shared::tunable::AnyMutant;
use crate::protocols::shared::tunable::Bugs;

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
/// The scenarios that need an added mutant or bound.
type AddedList = Scenarios<AnyMutant<Mutant, AddedMutant>, AllBounds>;

fn model(variant: &'static str, mutant: Mutant, scenario: &Scenario<Mutant, Bounds>) -> Option<Compaction> {
    Some(Compaction::with_added(
        Setting { rules: rules(variant)?, mutant, bounds: scenario.bounds },
        Added::of(variant),
    ))
}

fn added_model<M: Into<AnyMutant<Mutant, AddedMutant>>>(
    variant: &'static str,
    mutant: M,
    scenario: &Scenario<M, AllBounds>,
) -> Option<Compaction> {
    let ((mutant, added_mutant), (bounds, added_bounds)) = (mutant.into().split(), scenario.bounds);
    let added = Added { planted: Bugs::of(added_mutant), bounds: added_bounds, ..Added::of(variant) };
    Some(Compaction::with_added(Setting { rules: rules(variant)?, mutant, bounds }, added))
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
            mutant::scenarios,
        ];
        let list = List::of(ORACLE, &groups).with_general(GENERAL).with_starters("kafka-4.4", [STARTER, STARTER_2]);
        let mut configurations = list.configurations(model);
        let added = AddedList::of(ORACLE, &[scenarios::snapshots, scenarios::round_events, added::scenarios]);
        configurations.extend(added.configurations(added_model));
        configurations
    }

    fn goals() -> Vec<Goal> {
        super::export::goals::goals()
    }
}
