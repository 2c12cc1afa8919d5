//! The named configurations of the replication protocol, in the order of the report.

pub mod combined;
mod formats;
mod keys;
mod moves;
pub mod scenarios;
mod simulated;

use super::Replication;
use super::bounds::{Bounds, Setting};
use super::log::MAX_BROKERS;
use super::mutant::{self, Mutant};
use super::rules::rules;
use crate::engine::protocol::{Catalogue, Configuration, Goal};
use crate::protocols::scenario::{Scenario, Scenarios};

pub use super::rules::ORACLE;

type List = Scenarios<Mutant, Bounds>;

fn model(variant: &'static str, mutant: Mutant, scenario: &Scenario<Mutant, Bounds>) -> Option<Replication> {
    let mut setting =
        Setting { rules: [rules(variant)?; MAX_BROKERS], others: [None; MAX_BROKERS], mutant, bounds: scenario.bounds };
    if let Some((broker, other)) = scenario.mixed {
        assert!(broker < usize::from(scenario.bounds.brokers), "a scenario names the missing broker {broker}");
        setting.rules[broker] = rules(other).unwrap_or_else(|| panic!("a scenario names the unknown variant {other}"));
        setting.others[broker] = Some(other);
    }
    Some(Replication::new(setting))
}

impl Catalogue for Replication {
    fn configurations() -> Vec<Configuration<Self>> {
        let groups = [
            scenarios::truncation,
            scenarios::fencing,
            scenarios::in_sync_set,
            moves::moves,
            formats::formats,
            combined::larger,
            combined::mixed,
            simulated::simulated,
            mutant::scenarios,
        ];
        List::of(ORACLE, &groups).configurations(model)
    }

    fn goals() -> Vec<Goal> {
        super::export::goals::goals()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::engine::protocol::Tier::Smoke;

    #[test]
    #[should_panic(expected = "crashes includes broker C")]
    fn a_bound_for_a_missing_broker_panics() {
        let mut list = List::of(ORACLE, &[]);
        list.add(Smoke, "base", Bounds { crashes: [0, 0, 1, 0], ..Bounds::BASE }).about("a test").under(&[ORACLE]);
        list.configurations(model);
    }

    #[test]
    #[should_panic(expected = "missing broker 2")]
    fn a_variant_for_a_missing_broker_panics() {
        let mut list = List::of(ORACLE, &[]);
        list.add(Smoke, "base", Bounds::BASE).about("a test").under(&[ORACLE]).with_broker(2, "kip-101");
        list.configurations(model);
    }
}
