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
use super::mutant::Mutant;
use super::rules::rules;
use crate::engine::protocol::{Catalogue, Configuration, Goal, Tier};
use crate::engine::walks::Walks;
use crate::protocols::configuration_list::{Configurable, ConfigurationList};

pub use super::rules::ORACLE;

type List = ConfigurationList<Replication>;

impl Configurable for Replication {
    type Mutant = Mutant;
    type Bounds = Bounds;

    fn configured(variant: &'static str, mutant: Mutant, bounds: Bounds) -> Option<Self> {
        Some(Self::new(Setting { rules: [rules(variant)?; MAX_BROKERS], others: [None; MAX_BROKERS], mutant, bounds }))
    }
}

impl List {
    /// A configuration of mixed versions: `other` runs other rules than the configuration's.
    pub(super) fn mixed(
        &mut self,
        tier: Tier,
        (variant, mutant): (&'static str, Mutant),
        (broker, other): (u8, &'static str),
        name: &str,
        reason: &'static str,
        bounds: Bounds,
    ) {
        self.add(tier, variant, mutant, name, reason, bounds);
        let rules = rules(other).unwrap_or_else(|| panic!("unknown variant {other} in the catalogue"));
        let last = self.0.last_mut().expect("a configuration was just added");
        let mut setting = last.protocol.setting;
        setting.rules[usize::from(broker)] = rules;
        setting.others[usize::from(broker)] = Some(other);
        last.protocol = Replication::new(setting);
    }

    /// A configuration that is not exhausted: its walks say what they met.
    pub(super) fn simulated(
        &mut self,
        variant: &'static str,
        walks: Walks,
        name: &str,
        reason: &'static str,
        bounds: Bounds,
    ) {
        self.add(Tier::Full, variant, Mutant::None, name, reason, bounds);
        if let Some(last) = self.0.last_mut() {
            last.walks = Some(walks);
        }
    }
}

impl Catalogue for Replication {
    fn configurations() -> Vec<Configuration<Self>> {
        let mut list = ConfigurationList(Vec::new());
        scenarios::truncation(&mut list);
        scenarios::fencing(&mut list);
        scenarios::in_sync_set(&mut list);
        moves::moves(&mut list);
        formats::formats(&mut list);
        combined::larger(&mut list);
        combined::mixed(&mut list);
        simulated::simulated(&mut list);
        list.0
    }

    fn goals() -> Vec<Goal> {
        super::export::goals::goals()
    }
}
