//! Decides whether the changed design is worse than its baseline after the same events.

use fencepost_terms::service::Service;
use strum::VariantArray;

use super::graph::Node;
use super::side::Phase;
use crate::flags::ones;

/// How a change is worse than its baseline.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Harm {
    #[error("loses a record that the baseline keeps")]
    Loses,
    #[error("ends without {0}")]
    Lacks(Service),
    #[error("violates {0}")]
    Violates(&'static str),
}

impl Harm {
    /// Lower is worse.
    #[must_use]
    pub fn rank(self) -> u8 {
        match self {
            Self::Loses => 0,
            Self::Lacks(_) => 1,
            Self::Violates(_) => 2,
        }
    }
}

/// What can have gone wrong in the baseline so far.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash)]
pub(super) struct Failures {
    lost: u16,
    pub(super) violated: u64,
    /// True if it has violated a property within that property's conditions.
    has_bug: bool,
}

impl Failures {
    pub(super) fn with(self, phase: &Phase) -> Self {
        Self {
            lost: self.lost | phase.lost,
            violated: self.violated | phase.violated,
            has_bug: self.has_bug || phase.claimed != 0,
        }
    }
}

/// What shows a harm in a state of the changed design.
#[derive(Clone, Copy)]
pub(super) enum Sign {
    /// One of these records is lost.
    Lost(u16),
    Lacking(Service),
    /// The property with this index is violated within its conditions.
    Violated(usize),
}

impl Sign {
    pub(super) fn harm(self, properties: &[&'static str]) -> Harm {
        match self {
            Self::Lost(_) => Harm::Loses,
            Self::Lacking(service) => Harm::Lacks(service),
            Self::Violated(property) => Harm::Violates(properties[property]),
        }
    }

    pub(super) fn is_in(self, node: &Node) -> bool {
        match self {
            Self::Lost(records) => node.facts.outcome.lost & records != 0,
            Self::Lacking(service) => node.is_at_rest && !has(node.prospects, service),
            Self::Violated(property) => node.facts.claimed >> property & 1 == 1,
        }
    }
}

fn has(services: u8, service: Service) -> bool {
    services >> service as u8 & 1 == 1
}

/// The services without which the system does no other work, one bit each.
pub(super) fn essential() -> u8 {
    Service::VARIANTS.iter().map(|service| u8::from(service.is_essential()) << *service as u8).sum()
}

/// The services that only the change can provide, or that only the change is sure to provide.
pub(super) fn gained(baseline: &Phase, changed: &Phase) -> u8 {
    changed.possible & !baseline.possible | changed.certain & !baseline.certain
}

/// Every harm of the changed design in this phase. `failures` includes the baseline's phase.
pub(super) fn signs(baseline: &Phase, changed: &Phase, failures: Failures) -> Vec<Sign> {
    let mut signs = Vec::new();
    // An outage can be ended later, but a loss is final. So no other bug of the baseline excuses it.
    let lost = changed.lost & baseline.acknowledged & !failures.lost;
    if lost != 0 {
        signs.push(Sign::Lost(lost));
    }
    // Where the baseline has a bug, a fix may have to wait, and the properties no longer describe the baseline.
    if failures.has_bug {
        return signs;
    }
    // A loss that the settings permit justifies that only if the change avoids it.
    let avoids_a_violation = failures.violated & !changed.violated != 0;
    if !avoids_a_violation {
        let lacking = baseline.certain & !changed.certain;
        signs.extend(Service::VARIANTS.iter().copied().filter(|service| has(lacking, *service)).map(Sign::Lacking));
    }
    // A system that runs again also meets the baseline's other bugs.
    if gained(baseline, changed) != 0 {
        return signs;
    }
    // A permitted violation of the baseline excuses only its own property.
    signs.extend(ones(changed.claimed & !failures.violated).map(Sign::Violated));
    signs
}
