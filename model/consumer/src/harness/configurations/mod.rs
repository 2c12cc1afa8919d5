//! The named configurations of the consumer protocol, in the order of the report.

mod keys;
pub(super) mod mutants;
pub mod scenarios;

use fencepost_terms::Protocol;
use fencepost_terms::variants::{self, ConsumerRules, Detection, EpochMemory, Lookup, Rules, find};

use crate::bounds::{Bounds, Start};
use crate::message::{Target, Timer};
use crate::mutant::Mutant;
use crate::words::place;
use crate::{Consumer, Setting};
use fencepost_engine::harness::scenario::{Scenario, Scenarios};
use fencepost_engine::parts::bugs::Bugs;
use fencepost_engine::protocol::{Catalogue, Configuration, Goal};
use fencepost_engine::repeat::same_kind;
use fencepost_engine::world::{Action, ActionOf};

/// The name of the fixed variant.
pub const FIXED: &str = "strict";
/// The name of the variant that models the Java client, from 2.3 to 4.4.
pub const KIP_320: &str = "kip-320";

/// The rules of the named variant.
#[must_use]
pub fn rules(variant: &str) -> Option<ConsumerRules> {
    let Rules::Consumer(rules) = find(Protocol::Consumer, variant)?.rules else { return None };
    Some(rules)
}

type List = Scenarios<Mutant, Bounds>;

fn model(variant: &'static str, mutant: Mutant, scenario: &Scenario<Mutant, Bounds>) -> Option<Consumer> {
    let setting = Setting { rules: rules(variant)?, bugs: Bugs::of(&[mutant]), bounds: scenario.bounds };
    Some(Consumer::new(variant, setting))
}

const GENERAL: Bounds = Bounds {
    start: Start { ends: [0; 3], high: 0, read: 0, ..Bounds::BASE.start },
    unclean: 0,
    appends: [0; 3],
    metadata: 0,
    elapses: 0,
    ..Bounds::BASE
};

/// The leader changes and a connection is lost, while the third replica is still behind.
const STARTER: Bounds = Bounds {
    brokers: 3,
    start: Start { alone: false, ..Bounds::BASE.start },
    clean: 1,
    unclean: 0,
    follows: [1; 3],
    appends: [0, 1, 0],
    metadata: 2,
    fails: 1,
    ..Bounds::BASE
};
/// Stale metadata can send the consumer back to the old leader, which only a leader epoch prevents (KIP-320).
const STARTER_2: Bounds = Bounds { stale: 1, late_hearing: true, ..STARTER };

impl Catalogue for Consumer {
    fn configurations() -> Vec<Configuration<Self>> {
        let groups = [
            scenarios::clients,
            scenarios::positions,
            scenarios::divergence,
            scenarios::others,
            scenarios::late_error,
            mutants::scenarios,
        ];
        List::of(FIXED, &groups)
            .with_general(GENERAL)
            .with_starters(KIP_320, [STARTER, STARTER_2])
            .configurations(model)
    }

    fn goals() -> Vec<Goal> {
        super::goals::goals()
    }

    fn fixed(&self) -> Option<(&'static str, Self)> {
        let variant = fixed_variant(self);
        Some((variant, Self::new(variant, under(&self.setting, variant))))
    }

    fn same_choice(one: &ActionOf<Self>, other: &ActionOf<Self>) -> bool {
        match (one, other) {
            (Action::Timeout(_, Timer::Seek(Target::Nearest)), Action::Timeout(_, Timer::Seek(Target::Stored))) => true,
            // All brokers are one actor, so compare the broker that each message names instead of its destination.
            (Action::Deliver(one), Action::Deliver(other)) if place(&one.msg) != place(&other.msg) => false,
            _ => same_kind(one, other),
        }
    }
}

/// The same bounds under another variant, without a mutant.
#[must_use]
pub fn under(setting: &Setting, variant: &'static str) -> Setting {
    Setting { rules: rules(variant).expect("every variant has rules"), bugs: Bugs::default(), ..*setting }
}

/// Returns the variant that supplies the correct responses for a counterexample. It is not always the fixed variant,
/// which remembers only one epoch and offset.
fn fixed_variant(Consumer { setting, variant, .. }: &Consumer) -> &'static str {
    let broken = ConsumerRules { classic_seek: false, ..setting.rules };
    let repaired = match broken.detection {
        _ if !setting.bugs.is_empty() => return variant,
        // The fetch after a seek needs a leader epoch. After `findOffsets`, only a client that remembers past epochs
        // can supply one.
        Detection::LeaderNotAfterSeek => {
            let memory = if broken.lookup == Lookup::FindThenSeek { EpochMemory::UntilRestart } else { broken.memory };
            ConsumerRules { detection: Detection::Leader, memory, ..broken }
        }
        _ if broken.memory == EpochMemory::UntilRestart => {
            ConsumerRules { detection: Detection::Validation, memory: EpochMemory::Kept, ..broken }
        }
        _ => return FIXED,
    };
    let mut names = variants::of(Protocol::Consumer).map(|variant| variant.name);
    names.find(|name| rules(name) == Some(repaired)).unwrap_or(FIXED)
}
