//! The named configurations of the fencing protocol, in the order of the report.

mod keys;
pub(super) mod mutants;
pub mod scenarios;

use fencepost_terms::Protocol as ProtocolName;
use fencepost_terms::variants::{FencingRules, Rules, find};

use crate::bounds::Bounds;
use crate::message::Msg;
use crate::mutant::Mutant;
use crate::{Fencing, Setting};
use fencepost_engine::harness::scenario::{Scenario, Scenarios};
use fencepost_engine::parts::bugs::Bugs;
use fencepost_engine::parts::partitions::Topics;
use fencepost_engine::protocol::{Catalogue, Configuration, Goal};
use fencepost_engine::repeat::same_kind;
use fencepost_engine::world::{Action, ActionOf};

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

/// The name of the fixed variant. It supplies the correct responses for each counterexample.
pub const FIXED: &str = "assignment-epoch-owned";

/// The rules of the fixed variant.
#[must_use]
pub fn fixed_rules() -> FencingRules {
    rules(FIXED).expect("the fixed variant exists")
}

impl Catalogue for Fencing {
    fn configurations() -> Vec<Configuration<Self>> {
        let groups = [scenarios::base, scenarios::larger, mutants::scenarios];
        List::of(FIXED, &groups).with_general(GENERAL).with_starters("kafka-4.4", [STARTER; 2]).configurations(model)
    }

    fn goals() -> Vec<Goal> {
        super::goals::goals()
    }

    fn fixed(&self) -> Option<(&'static str, Self)> {
        let broken = self.setting;
        // The fixed variant changes only the coordinator, so a bug that is planted in the client stays.
        let setting = if broken.bugs.iter().any(Mutant::is_clients) {
            Setting { rules: FencingRules { client: broken.rules.client, ..fixed_rules() }, ..broken }
        } else {
            Setting { rules: fixed_rules(), bugs: Bugs::default(), ..broken }
        };
        Some((FIXED, Self::new(setting)))
    }

    /// True if two actions stand for the same choice. Commits must also have the same id, and new targets the same
    /// assignment.
    fn same_choice(one: &ActionOf<Self>, other: &ActionOf<Self>) -> bool {
        let identity = |action: &ActionOf<Self>| match action {
            Action::Deliver(envelope) | Action::Drop(envelope) => match envelope.msg {
                Msg::Commit(commit) | Msg::TxnCommit(commit) | Msg::Hand(commit) => u16::from(commit.id),
                Msg::Target(target) => target,
                _ => 0,
            },
            Action::Timeout(..) => 0,
        };
        same_kind(one, other) && identity(one) == identity(other)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use fencepost_engine::protocol::Tier::Smoke;

    fn list(variants: &[&'static str]) {
        let mut list = List::of(FIXED, &[]);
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
