//! The named configurations of the replication protocol, in the order of the report.

pub mod combined;
mod formats;
mod keys;
mod moves;
pub(super) mod mutants;
pub mod scenarios;
mod simulated;

use fencepost_terms::Protocol;
use fencepost_terms::variants::{ReplicationRules, Rules, find};

use crate::bounds::{Bounds, led_by};
use crate::log::MAX_BROKERS;
use crate::message::Timer;
use crate::mutant::Mutant;
use crate::{Replication, Setting};
use fencepost_engine::harness::THREE_BROKER_STARTER;
use fencepost_engine::harness::scenario::{Scenario, Scenarios};
use fencepost_engine::parts::bugs::Bugs;
use fencepost_engine::protocol::{Catalogue, Configuration, Goal, Tier};
use fencepost_engine::repeat::same_kind;
use fencepost_engine::world::{Action, ActionOf};

/// The name of the fixed variant.
pub const FIXED: &str = "proposal-kept";
/// The name of the variant that fixes only the loss of acknowledged records after a leader's re-election
/// (docs/findings/lost-ack.md).
pub const RENEWED: &str = "remote-state-renewed";
/// The name of the variant that behaves like Kafka 4.4.
pub const KAFKA: &str = "kafka-4.4";

/// The rules of the named variant.
#[must_use]
pub fn rules(variant: &str) -> Option<ReplicationRules> {
    let Rules::Replication(rules) = find(Protocol::Replication, variant)?.rules else { return None };
    Some(rules)
}

type List = Scenarios<Mutant, Bounds>;

fn model(variant: &'static str, mutant: Mutant, scenario: &Scenario<Mutant, Bounds>) -> Option<Replication> {
    let mut setting = Setting {
        rules: [rules(variant)?; MAX_BROKERS],
        others: [None; MAX_BROKERS],
        bugs: Bugs::of(&[mutant]),
        bounds: scenario.bounds,
    };
    if let Some((broker, other)) = scenario.mixed {
        assert!(broker < usize::from(scenario.bounds.brokers), "a scenario names the missing broker {broker}");
        setting.rules[broker] = rules(other).unwrap_or_else(|| panic!("a scenario names the unknown variant {other}"));
        setting.others[broker] = Some(other);
    }
    Some(Replication::new(setting))
}

const GENERAL: Bounds = Bounds { writes: [0; MAX_BROKERS], fenced: 0, ..Bounds::BASE };
/// Both ISR members can be fenced while the third replica is still behind.
const STARTER: Bounds = Bounds { elr: true, start: led_by(0, 0, 0b11), fences: 2, fenced: 0b11, ..Bounds::THREE };
const BELOW_THE_MINIMUM: Bounds = Bounds { acks_one: true, ..STARTER };
/// Both brokers write while the leader changes three times, so their logs diverge (KIP-101, KIP-279 and KIP-320). The first
/// leader can be fenced before the other broker has joined the ISR.
const STARTER_2: Bounds = Bounds {
    start: led_by(0, 0, 0b1),
    writes: [2, 1, 0, 0],
    chosen: 3,
    epochs: 3,
    fences: 1,
    fenced: 0b1,
    ..Bounds::BASE
};
/// B and C write while the leader changes twice, and fencing can take the ISR below its minimum. Only A can lead again after
/// another broker, and it writes nothing, so the finding `lost-ack` cannot occur.
const STARTER_3_BROKERS: Bounds = Bounds {
    brokers: 3,
    min_isr: 2,
    elr: true,
    start: led_by(0, 0, 0b111),
    writes: [0, 1, 1, 0],
    chosen: 2,
    epochs: 2,
    fences: 3,
    fenced: 0b111,
    ..Bounds::BASE
};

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
            mutants::scenarios,
        ];
        let mut list = List::of(FIXED, &groups).with_general(GENERAL).with_starters(KAFKA, [STARTER, STARTER_2]);
        list.add(Tier::Full, THREE_BROKER_STARTER, STARTER_3_BROKERS)
            .about("a starter with three brokers and min.insync.replicas=2")
            .under(&[KAFKA]);
        list.add(Tier::Smoke, "below-the-minimum", BELOW_THE_MINIMUM)
            .about("three brokers with eligible leader replicas; the ISR falls below its minimum, and writes go on with acks=1")
            .under(&[KAFKA]);
        let mut configurations = list.configurations(model);
        configurations.extend(
            Scenarios::of(FIXED, &[mutants::untraced_scenarios, scenarios::split_fetches, scenarios::resends])
                .configurations(model),
        );
        configurations
    }

    fn goals() -> Vec<Goal> {
        super::goals::goals()
    }

    fn fixed(&self) -> Option<(&'static str, Self)> {
        // Turn off the old message formats too, because the fixed variant needs leader epochs in the records.
        let bounds = Bounds { old_formats: 0, ..self.setting.bounds };
        let rules = [rules(FIXED).expect("the fixed variant exists"); MAX_BROKERS];
        let setting = Setting { rules, others: [None; MAX_BROKERS], bugs: Bugs::default(), bounds };
        Some((FIXED, Self::new(setting)))
    }

    fn same_choice(one: &ActionOf<Self>, other: &ActionOf<Self>) -> bool {
        match (one, other) {
            (Action::Timeout(id, Timer::Apply(image)), Action::Timeout(other_id, Timer::Apply(other))) => {
                id == other_id && image.index == other.index
            }
            (Action::Deliver(sent), Action::Deliver(other)) if sent.msg.connection() != other.msg.connection() => false,
            _ => same_kind(one, other),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use fencepost_engine::protocol::Tier::Smoke;

    #[test]
    #[should_panic(expected = "crashes includes broker C")]
    fn a_bound_for_a_missing_broker_panics() {
        let mut list = List::of(FIXED, &[]);
        list.add(Smoke, "base", Bounds { crashes: [0, 0, 1, 0], ..Bounds::BASE }).about("a test").under(&[FIXED]);
        list.configurations(model);
    }

    #[test]
    #[should_panic(expected = "missing broker 2")]
    fn a_variant_for_a_missing_broker_panics() {
        let mut list = List::of(FIXED, &[]);
        list.add(Smoke, "base", Bounds::BASE).about("a test").under(&[FIXED]).with_broker(2, "kip-101");
        list.configurations(model);
    }
}
