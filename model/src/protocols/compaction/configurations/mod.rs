//! The configurations.

pub mod mutants;
pub mod scenarios;

use fencepost_fixtures::trace::Protocol as ProtocolName;
use fencepost_fixtures::variants::{CompactionRules, Rules, find};

use super::Compaction;
use super::bounds::{Bounds, Setting};
use super::mutant::Mutant;
use crate::engine::protocol::{Catalogue, Configuration, Goal, Tier};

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

/// The configurations in the making.
pub(super) struct List(Vec<Configuration<Compaction>>);

impl List {
    pub(super) fn add(
        &mut self,
        tier: Tier,
        variant: &str,
        mutant: Mutant,
        name: &str,
        reason: &'static str,
        bounds: Bounds,
    ) {
        let rules =
            rules(variant).unwrap_or_else(|| panic!("configuration {name} names the unknown variant {variant}"));
        let plus = if mutant == Mutant::None { String::new() } else { format!("+{mutant}") };
        self.0.push(Configuration {
            name: format!("compaction/{variant}{plus}/{name}"),
            tier,
            reason,
            walks: None,
            protocol: Compaction::new(Setting { rules, mutant, bounds }),
        });
    }
}

impl Catalogue for Compaction {
    fn configurations() -> Vec<Configuration<Self>> {
        let mut list = List(Vec::new());
        self::scenarios::findings(&mut list);
        self::scenarios::cuts(&mut list);
        self::scenarios::questions(&mut list);
        self::scenarios::behaviours(&mut list);
        self::scenarios::choices(&mut list);
        self::scenarios::designs(&mut list);
        self::scenarios::larger(&mut list);
        self::mutants::slips(&mut list);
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
        List(Vec::new()).add(Tier::Smoke, "kafka-44", Mutant::None, "base", "", Bounds::BASE);
    }
}
